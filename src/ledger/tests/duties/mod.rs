//! Checks what each table declares about texts, answers and people. `src/api/tests/exports.rs` checks the exports, and
//! `restore/ended/tests.rs` the restores. All play the sample of every operation in a private space with a hidden vote.
//! These tests also play [`stories`], so that every table has rows.

pub mod stories;

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::LazyLock;

use aegis_ledger::duties::{Answers, Person, Texts};
use aegis_ledger::*;
use aegis_testkit::samples::{played, sample, status_for};
use aegis_testkit::scene::*;
use aegis_testkit::*;

use crate::deleted_ballots::{check_erased_rows, check_exports};
use stories::{hidden_votes, stories, wait_for_decisions};

const WEEK_S: u64 = 7 * 86_400;

/// The tables after each sample, and after each entry of each story.
static STATES: LazyLock<Vec<Tables>> = LazyLock::new(|| {
    let samples = played().into_iter().map(|it| it.after.world.tables);
    let stories = stories().into_iter().flat_map(|(_, world)| states(&world));
    samples.chain(stories).collect()
});

fn states(recorded: &World) -> Vec<Tables> {
    let mut world = World::empty(recorded.genesis.clone());
    let apply = |(now, entry): &(u64, Entry)| {
        world.now = *now;
        world.apply(entry.clone());
        world.tables.clone()
    };
    recorded.recorded().iter().map(apply).collect()
}

fn rows(archive: &dyn Archive, table: Table) -> Vec<Vec<u8>> {
    let mut rows = Vec::new();
    let mut visit = |key: &[u8], value: &[u8]| {
        rows.push([key, value].concat());
        ControlFlow::Continue(())
    };
    let order = ScanOrder::Ascending;
    archive.scan(table, &[], None, order, &mut visit).unwrap();
    rows
}

fn marked(archive: &dyn Archive) -> impl Iterator<Item = Table> {
    let has_mark = move |table: &Table| rows(archive, *table).iter().any(|row| is_marked(row));
    Table::ALL.into_iter().filter(has_mark)
}

fn wait_for_erasures(world: &mut World) {
    world.wait_s(WEEK_S + 1);
    while (world.ledger.next_erasure_at()).is_some_and(|due| due.0 <= world.now) {
        world.tick_at(world.now);
    }
}

fn proposals(world: &World) -> impl Iterator<Item = ProposalNo> + use<> {
    (1..=world.ledger.core().proposals).map(ProposalNo)
}

/// Ends every proposal, and erases it and the texts of the agent that the samples concern.
fn erase_scene(mut scene: Scene) -> World {
    for proposal in proposals(&scene.world) {
        let ending = match scene.world.status(proposal) {
            Status::Appealed => ["review_appeal", "hear_appeal", "decide_appeal"].as_slice(),
            _ => &["cancel"],
        };
        scene.proposal = proposal;
        for kind in ending {
            for (who, _) in CALLERS {
                let call = sample(&scene, kind);
                scene.ask(scene.place, who, call);
            }
        }
    }
    let erase = acts::EraseTexts { agent: scene.id(scene.place, ITSELF), proposal: None, ground: None };
    let mut world = scene.world;
    wait_for_erasures(&mut world);
    world.act(Principal::Administrator, erase.into()).ok();
    erase_proposals(world)
}

fn erase_story(mut world: World) -> World {
    for proposal in proposals(&world) {
        let step = Step::Cancel;
        world.administer(Ordered::Step { proposal, step }).ok();
    }
    world.certify_waiting();
    wait_for_decisions(&mut world);
    erase_proposals(world)
}

fn erase_proposals(mut world: World) -> World {
    check_exports(world.again());
    for proposal in proposals(&world) {
        let ground = None;
        let erase = acts::EraseProposal { proposal, ground };
        world.act(Principal::Administrator, erase.into()).ok();
    }
    let before = world.tables.clone();
    wait_for_erasures(&mut world);
    wait_for_erasures(&mut world);
    check_erased_rows(&before, &world.tables);
    world
}

#[test]
fn the_samples_and_stories_write_every_table() {
    let mut unwritten = Vec::from(Table::ALL);
    unwritten.retain(|table| STATES.iter().all(|state| state.rows(*table) == 0));
    assert_eq!(unwritten, []);
}

#[test]
fn the_index_by_space_follows_every_operation() {
    let indexed = STATES.iter().filter(|state| state.rows(Table::IndexProgress) > 0);
    indexed.for_each(crate::space_index::check_index);
}

#[test]
fn texts_are_only_where_declared() {
    let mut with_texts: BTreeSet<_> = STATES.iter().flat_map(|state| marked(state)).collect();
    with_texts.retain(|table| table.texts() == Texts::None);
    assert_eq!(with_texts, BTreeSet::new());
}

#[test]
fn erasures_remove_texts_as_declared() {
    // The new committee certifies nothing here, so no decision becomes final.
    let samples = played().into_iter().filter(|it| it.operation.kind != "found_committee");
    let samples = samples.map(|it| (it.operation.kind, erase_scene(it.after)));
    let stories = stories().into_iter().map(|(name, world)| (name, erase_story(world)));
    let mut wrong = Vec::new();
    for (name, world) in samples.chain(stories) {
        let left = marked(&world.tables).filter(|it| !matches!(it.texts(), Texts::Kept(_)));
        wrong.extend(left.map(|table| format!("{table:?} keeps a text after {name}")));
    }
    // This is the declared exception.
    assert_eq!(
        wrong,
        ["changes of the cluster", "parameters of level 9"].map(|it| format!("Proposals keeps a text after {it}"))
    );
}

#[test]
fn deleting_a_space_leaves_no_text_after_any_operation() {
    let mut wrong = Vec::new();
    // The new committee certifies nothing here.
    for played in played().into_iter().filter(|it| it.operation.kind != "found_committee") {
        let (kind, mut scene) = (played.operation.kind, played.after);
        let agents = [OPERATOR, ITSELF].map(|n| scene.id(scene.place, n));
        let space = query::space_of_agent(&scene.world.tables, &agents[0]).unwrap().unwrap();
        for agent in agents {
            scene.world.act(Principal::Administrator, acts::DismissOperator { agent }.into()).ok();
        }
        let delete = acts::DeleteSpace { space: space.name };
        assert_eq!(scene.world.act(Principal::Administrator, delete.into()).is_ok(), kind != "delete_space", "{kind}");
        let (spaces, mut world) = (BTreeSet::from([space.id]), scene.world);
        wait_for_erasures(&mut world);
        world.restart();
        crate::space_index::check_index(&world.tables);
        let others = WithoutSpaces { archive: &world.tables, owners: &world.tables, spaces: &spaces };
        let of_space = |table: &Table| -> Vec<_> {
            let foreign = rows(&others, *table);
            rows(&world.tables, *table).into_iter().filter(|row| !foreign.contains(row)).collect()
        };
        for table in Table::ALL.iter().filter(|table| **table != Table::SpaceIndex) {
            let (left, is_kept) = (of_space(table), crate::deleted_spaces::KEPT.contains(table));
            if left.iter().any(|row| !is_kept || is_marked(row)) {
                wrong.push(format!("{table:?} after {kind}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn outsiders_read_no_text_of_a_private_space() {
    let mut shown = BTreeSet::new();
    for state in STATES.iter() {
        let outsider = ReadAccess { is_default_closed: true, ..ReadAccess::default() };
        shown.extend(marked(&Visible::new(Box::new(state.clone()), outsider)));
    }
    let expected = [
        // Only the sender gets an answer again.
        Table::Requests,
        // Each event names its space, and the routes for events leave out those of other spaces.
        Table::Events,
        // A reader needs the digest from a ballot to find a row.
        Table::Justifications,
        // All spaces share them, up to level 9.
        Table::Parameters,
    ];
    assert_eq!(shown, expected.into());
}

#[test]
fn agents_are_named_only_where_declared() {
    let mut naming = BTreeSet::new();
    for state in STATES.iter() {
        let mut ids = Vec::new();
        AgentRecord::each(state, &[], None, |_, agent| {
            ids.push(agent.id.to_string());
            Ok(())
        })
        .unwrap();
        // Any digest could contain a short id.
        ids.retain(|id| id.len() >= 7);
        let names_agent = |row: &Vec<u8>| {
            let row = String::from_utf8_lossy(row);
            ids.iter().any(|id| row.contains(id))
        };
        let impersonal = Table::ALL.into_iter().filter(|it| it.person() == Person::None);
        naming.extend(impersonal.filter(|table| rows(state, *table).iter().any(names_agent)));
    }
    assert_eq!(naming, BTreeSet::new());
}

/// Returns the tables in which readers can tell two states apart, although their declarations do not allow that.
fn revealing(stored: [&Tables; 2]) -> impl Iterator<Item = Table> + use<> {
    let read = stored.map(|it| Visible::new(Box::new(it.clone()), ReadAccess::everything()));
    let changed = stored[0].changed_since(stored[1]).into_iter();
    let strict = changed.filter(|table| !matches!(table.answers(), Answers::Shown(_)));
    strict.filter(move |table| rows(&read[0], *table) != rows(&read[1], *table))
}

/// Returns the faults that two scenes show, which differ only in the answers of a hidden vote.
fn faults(scenes: &[Scene; 2]) -> impl Iterator<Item = String> {
    let stored = scenes.each_ref().map(|scene| &scene.world.tables);
    assert_ne!(rows(stored[0], Table::Ballots), rows(stored[1], Table::Ballots));
    revealing(stored).map(|table| format!("{table:?} shows answers"))
}

#[test]
fn readers_learn_nothing_from_the_answers_of_a_hidden_vote() {
    let mut scenes = [false, true].map(|is_reversed| {
        let mut scene = Scene::new(SpaceNo::Board);
        scene.is_reversed = is_reversed;
        scene.at(Status::Voting)
    });
    let mut wrong = BTreeSet::new();
    let (first, others) = (*OTHER_ELECTORS.start(), OTHER_ELECTORS.skip(1));
    let choices = [Choice::For, Choice::For, Choice::Against, Choice::Against];
    // These ballots end the first round without a decision, and begin the second.
    let ballots = others.chain([ELECTOR]).zip(choices);
    for (voter, choice) in ballots.chain([(first, Choice::For)]) {
        for scene in &mut scenes {
            let ballot = scene.ballot(scene.place, TestCaller::Agent(voter), choice);
            scene.world.cast_ballot(ballot).unwrap();
            scene.world.settle();
        }
        wrong.extend(faults(&scenes));
    }
    assert_eq!(scenes[0].world.view(scenes[0].proposal).record.round, 2);
    // `tally` ends the vote, and the others use the hash of the audit log, which differs.
    let operations = OperationSpec::all().map(|operation| operation.kind);
    let operations = operations.filter(|kind| !["tally", "found_committee", "create_space"].contains(kind));
    for kind in operations.filter(|kind| status_for(kind) == Some(Status::Voting)) {
        let after = scenes.each_ref().map(|scene| {
            let mut scene = scene.again();
            for (who, _) in CALLERS {
                let call = sample(&scene, kind);
                scene.ask(scene.place, who, call);
            }
            scene
        });
        wrong.extend(faults(&after).map(|fault| format!("{fault} after {kind}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn readers_learn_nothing_from_a_hidden_vote_before_its_result_is_certified() {
    let mut shown = BTreeSet::new();
    for (name, worlds) in hidden_votes() {
        let [one, other] = worlds.each_ref().map(states);
        assert_eq!(one.len(), other.len());
        assert_ne!(one.last(), other.last());
        for (one, other) in one.iter().zip(&other) {
            shown.extend(revealing([one, other]).map(|table| (name, table)));
        }
    }
    // Everybody may read encrypted ballots.
    assert_eq!(shown, [("a secret election", Table::Ballots)].into());
}
