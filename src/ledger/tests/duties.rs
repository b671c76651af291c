//! Checks what each table declares about texts and answers. `src/api/tests/exports.rs` checks the exports, and
//! `restore/ended/tests.rs` the restores. All play the sample of every operation in a private space with a hidden vote.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use aegis_ledger::duties::{Answers, Texts};
use aegis_ledger::*;
use aegis_testkit::samples::{played, sample, status_for};
use aegis_testkit::scene::*;
use aegis_testkit::*;

/// The tables that no sample writes. Only the tests of their features check their declarations.
const WITHOUT_SAMPLE: &[Table] = &[
    Table::Requests,
    Table::RequestExpiry,
    Table::Justifications,
    Table::Certificates,
    Table::Uncertified,
    Table::Tree,
    Table::Omissions,
    Table::Parameters,
    Table::Modules,
    Table::Undo,
    Table::Results,
    Table::Chores,
    Table::ClusterProposals,
    Table::Schedules,
    Table::GuestKeys,
    Table::MovedReasons,
    Table::CleanedNodes,
    Table::JointKeys,
    Table::KeyCertificates,
    Table::EncryptedSums,
    Table::PartialDecryptions,
    Table::Logos,
    Table::TierWindows,
    Table::Signers,
    Table::SignerSlots,
    Table::Signings,
    Table::Signatures,
    Table::PostQuantumKeys,
    Table::KeyLists,
];

const WEEK_S: u64 = 7 * 86_400;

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

/// Ends every proposal, and erases it and the texts of the agent that the samples concern.
fn erase_all(scene: &mut Scene) {
    let (agent, ground) = (scene.id(scene.place, ITSELF), None);
    let proposals = (1..=scene.world.ledger.core().proposals).map(ProposalNo);
    for proposal in proposals.clone() {
        let ending = match scene.world.status(proposal) {
            Status::Appealed => ["review_appeal", "hear_appeal", "decide_appeal"].as_slice(),
            _ => &["cancel"],
        };
        scene.proposal = proposal;
        for kind in ending {
            for (who, _) in CALLERS {
                let call = sample(scene, kind);
                scene.ask(scene.place, who, call);
            }
        }
    }
    let world = &mut scene.world;
    wait_for_erasures(world);
    for proposal in proposals {
        let erase = acts::EraseProposal { proposal, ground };
        world.act(Principal::Administrator, erase.into()).ok();
    }
    let proposal = None;
    let erase = acts::EraseTexts {
        agent,
        proposal,
        ground,
    };
    world.act(Principal::Administrator, erase.into()).ok();
    wait_for_erasures(world);
    wait_for_erasures(world);
}

#[test]
fn the_samples_write_all_other_tables() {
    let mut unwritten = BTreeSet::from(Table::ALL);
    for played in played() {
        unwritten.retain(|table| played.after.world.tables.rows(*table) == 0);
    }
    assert_eq!(unwritten, WITHOUT_SAMPLE.iter().copied().collect());
}

#[test]
fn texts_are_only_where_declared_and_erasures_remove_them() {
    let mut wrong = BTreeSet::new();
    for played in played() {
        let (kind, mut scene) = (played.operation.kind, played.after);
        let undeclared = marked(&scene.world.tables).filter(|it| it.texts() == Texts::None);
        wrong.extend(undeclared.map(|table| format!("{table:?} has a text")));
        // The new committee certifies nothing here, so no decision becomes final.
        if kind == "found_committee" {
            continue;
        }
        erase_all(&mut scene);
        let left = marked(&scene.world.tables).filter(|it| it.texts() == Texts::Erased);
        wrong.extend(left.map(|table| format!("{table:?} keeps a text after {kind}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn outsiders_read_no_text_of_a_private_space() {
    let mut wrong = BTreeSet::new();
    for played in played() {
        let outsider = ReadAccess {
            is_default_closed: true,
            ..ReadAccess::default()
        };
        let visible = Visible::new(Box::new(played.after.world.tables), outsider);
        // Each event names its space, and the routes for events leave out those of other spaces.
        wrong.extend(marked(&visible).filter(|table| *table != Table::Events));
    }
    assert_eq!(wrong, BTreeSet::new());
}

/// Returns the faults that two scenes show, which differ only in the answers of a hidden vote.
fn revealing(scenes: &[Scene; 2]) -> impl Iterator<Item = String> {
    let stored = scenes.each_ref().map(|scene| &scene.world.tables);
    let read = stored.map(|it| Visible::new(Box::new(it.clone()), ReadAccess::everything()));
    let changed = stored[0].changed_since(stored[1]);
    assert!(changed.contains(&Table::Ballots));
    changed.into_iter().filter_map(move |table| {
        let is_shown = rows(&read[0], table) != rows(&read[1], table);
        let is_wrong = is_shown && !matches!(table.answers(), Answers::Shown(_));
        is_wrong.then(|| format!("{table:?} shows answers"))
    })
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
        wrong.extend(revealing(&scenes));
    }
    assert_eq!(scenes[0].world.view(scenes[0].proposal).record.round, 2);
    // `tally` ends the vote, and the others use the hash of the audit log, which differs.
    let operations = OperationSpec::all().map(|operation| operation.kind);
    let operations =
        operations.filter(|kind| !["tally", "found_committee", "create_space"].contains(kind));
    for kind in operations.filter(|kind| status_for(kind) == Some(Status::Voting)) {
        let after = scenes.each_ref().map(|scene| {
            let mut scene = scene.again();
            for (who, _) in CALLERS {
                let call = sample(&scene, kind);
                scene.ask(scene.place, who, call);
            }
            scene
        });
        wrong.extend(revealing(&after).map(|fault| format!("{fault} after {kind}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
