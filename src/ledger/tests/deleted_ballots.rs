//! The retention of ballots.

use aegis_crypto::{Digest, merkle};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::erasures::{after_days, all_orders, restore_orders, settle};
use crate::space_index::{add_space, check_index, decide, events, rows};

const EXPORT: &str = "the manifest";

fn name(space: &str) -> Name {
    space.parse().unwrap()
}

fn keep_for(world: &mut World, space: &str, days: Option<u32>) {
    let act = acts::SetBallotRetention { space: name(space), days };
    world.act(Principal::Administrator, act.into()).unwrap();
}

fn record_export(world: &mut World, space: &str, last_closing: u64) -> Result<Receipt, Refusal> {
    let last_closing = u32::try_from(last_closing).unwrap();
    let act = acts::RecordExport {
        space: name(space),
        digest: Digest::of(EXPORT),
        last_closing,
        ballots_root: None,
        after_closing: None,
    };
    world.act(Principal::Administrator, act.into())
}

/// Sets the shortest rule for `default`, and records an export of all its decisions.
fn expire_all(world: &mut World) {
    keep_for(world, DEFAULT_SPACE, Some(7));
    record_export(world, DEFAULT_SPACE, world.ledger.core().closings).unwrap();
}

/// Checks that the ledger accepts the ballots that a reader sees as a complete export, unless some are deleted.
pub fn check_exports(mut world: World) {
    settle(&mut world);
    if world.tables.rows(Table::DeletedBallots) > 0 {
        return;
    }
    let board = query::space(&world.tables, &name("board")).unwrap();
    for (space, id) in board.map(|it| (it.name, Some(it.id))).into_iter().chain([(name(DEFAULT_SPACE), None)]) {
        let only = Some(id);
        let view = Visible::new(Box::new(world.tables.clone()), ReadAccess { only, ..ReadAccess::everything() });
        let closings = query::closings(&view, None, 1_000).unwrap().items;
        let Some((last, _)) = closings.first() else {
            continue;
        };
        let roots = closings.iter().rev().map(|(ordinal, closing)| {
            let ballots = query::ballots(&view, closing.proposal, None, 1_000).unwrap().items;
            let of_round = ballots.iter().filter(|(_, it)| it.round == closing.round);
            (*ordinal, (closing.tally.heads_cast() > 0).then(|| merkle::root(of_round.map(|(_, it)| &it.jws))))
        });
        let act = acts::RecordExport {
            space,
            digest: Digest::ZERO,
            last_closing: last.0.try_into().unwrap(),
            ballots_root: Some(acts::RecordExport::root(roots)),
            after_closing: None,
        };
        world.act(Principal::Administrator, act.into()).unwrap();
    }
}

fn with_reason(world: &World, voter: u32, no: ProposalNo) -> Ballot {
    let reason = format!("reason {voter}");
    let mut claims = world.vote(voter, no, Choice::For);
    claims.justification_sha256 = Some(Digest::of(&reason));
    Ballot { justification: Some(reason), ..world.sign(voter, &claims) }
}

fn decided(world: &mut World, voters: u32) -> ProposalNo {
    let no = world.propose();
    let ballots: Vec<_> = (1..=voters).map(|voter| with_reason(world, voter, no)).collect();
    for batch in ballots.chunks(100) {
        world.run(Principal::Voters, Command::Cast(batch.to_vec())).unwrap();
    }
    no
}

fn has_ballots(world: &World, no: ProposalNo) -> bool {
    let has_ballots = !query::ballots(&world.tables, no, None, 1).unwrap().items.is_empty();
    assert_eq!(has_ballots, world.view(no).deleted_ballots.is_none(), "{no}");
    has_ballots
}

/// Checks that a cleaning would rewrite every row with a text or a ballot that was changed or deleted.
pub fn check_erased_rows(before: &Tables, after: &Tables) {
    let ranges = erased_rows(after, None).unwrap();
    let is_checked = |table: &Table| {
        matches!(table.texts(), duties::Texts::Erased | duties::Texts::ErasedExcept(_)) || *table == Table::Ballots
    };
    for table in Table::ALL.into_iter().filter(is_checked) {
        for (key, value) in rows(before, table, ScanOrder::Ascending) {
            let has_changed = after.get(table, &key).unwrap() != Some(value.clone());
            let has_text = table != Table::Proposals || scene::is_marked(&value);
            assert!(
                !(has_changed && has_text) || ranges.iter().any(|it| it.contains(table, &key)),
                "{table:?} {key:?}"
            );
        }
    }
}

#[test]
fn a_cleaning_covers_the_reasons_of_one_agent_and_no_other_ballots() {
    let mut world = World::new().and_agents(3);
    let no = decided(&mut world, 3);
    after_days(&mut world, 10);
    let erase = acts::EraseTexts { agent: id(2), proposal: None, ground: None };
    world.act(Principal::Administrator, erase.into()).unwrap();
    let before = world.tables.clone();
    after_days(&mut world, 7);
    check_erased_rows(&before, &world.tables);
    let ranges = erased_rows(&world.tables, None).unwrap();
    let is_covered =
        |number| ranges.iter().any(|it| it.contains(Table::Ballots, &key::vote(VoteId { proposal: no, number })));
    assert_eq!([1, 2, 3].map(is_covered), [false, true, false]);
    assert!(ranges.iter().any(|it| it.contains(Table::Answers, &key::proposal(no))));

    let cleaned = CleanedNodeRecord { index: world.ledger.last_erasure(), at: LedgerTime(world.now + 86_400_000) };
    assert_eq!(erased_rows(&world.tables, Some(cleaned)).unwrap(), []);
}

#[test]
fn ballots_go_only_with_a_rule_an_export_and_after_both_times() {
    let mut world = World::new().and_agents(3);
    let [first, second] = [0; 2].map(|_| decided(&mut world, 3));
    keep_for(&mut world, DEFAULT_SPACE, Some(30));
    after_days(&mut world, 40);
    assert_eq!(all_orders(&world), [], "ordered without an export");

    let third = decided(&mut world, 3);
    record_export(&mut world, DEFAULT_SPACE, 1).unwrap();
    after_days(&mut world, 6);
    assert!(has_ballots(&world, first), "deleted before the order had waited");
    after_days(&mut world, 1);
    assert_eq!([first, second].map(|no| has_ballots(&world, no)), [false, true]);

    record_export(&mut world, DEFAULT_SPACE, 3).unwrap();
    after_days(&mut world, 22);
    assert_eq!([second, third].map(|no| has_ballots(&world, no)), [false, true]);
    after_days(&mut world, 2);
    assert!(!has_ballots(&world, third));
    assert_eq!(world.view(third).deleted_ballots.unwrap().export, Digest::of(EXPORT));
    assert_eq!(world.ledger.next_due(), None);
    assert_eq!(record_export(&mut world, DEFAULT_SPACE, 4).unwrap_err().code(), "invalid_field");
}

#[test]
fn a_large_vote_goes_step_by_step_and_leaves_less_than_a_tenth() {
    let mut world = World::new();
    for first in [1, 201, 401] {
        world.register((first..first + 200).map(unattested).collect());
    }
    let no = decided(&mut world, 600);
    let old_ballot = query::ballots(&world.tables, no, None, 1).unwrap().items.remove(0).1;
    after_days(&mut world, 10);
    expire_all(&mut world);
    after_days(&mut world, 6);
    let (before, result) = (world.tables.clone(), world.result(no));
    world.now += 86_400_000;
    let mut entries = 0;
    while world.ledger.is_due(LedgerTime(world.now)) {
        let left = world.tables.rows(Table::Ballots);
        world.tick_at(world.now);
        world.restart();
        assert!(left - world.tables.rows(Table::Ballots) <= 256);
        assert_eq!(world.tables.rows(Table::Ballots), world.tables.rows(Table::VotesByVoter));
        assert_eq!(query::history(&world.tables, 10).unwrap().participation().proposals.len(), 0);
        entries += 1;
    }
    assert_eq!(entries, 3);
    let gone = [
        Table::Ballots,
        Table::Texts,
        Table::Answers,
        Table::SharedElectorates,
        Table::ElectorateParts,
        Table::PartUses,
    ];
    assert_eq!(gone.map(|table| world.tables.rows(table)), [0; 6]);
    assert_eq!((world.result(no), all_orders(&world)[0].1.texts), (result, 600));
    assert_eq!(query::verify_audit(&world.tables).unwrap().fault, None);
    check_erased_rows(&before, &world.tables);
    check_index(&world.tables);

    let of_members =
        [Table::Agents, Table::AgentSummaries, Table::Conduct, Table::Audit, Table::Tree, Table::SpaceIndex];
    let size = |tables: &Tables| -> usize {
        let all = Table::ALL.into_iter().filter(|table| !of_members.contains(table));
        all.flat_map(|table| rows(tables, table, ScanOrder::Ascending))
            .map(|(key, value)| key.len() + value.len())
            .sum()
    };
    assert!(size(&world.tables) * 10 < size(&before));

    let again = Ballot { jws: old_ballot.jws, justification: Some("reason 1".to_owned()) };
    assert_eq!(world.cast_ballot(again).unwrap_err().code(), "voting_closed");
}

#[test]
fn events_of_other_spaces_stay_even_in_a_shared_row() {
    let mut world = World::new().and_agents(2);
    let spaces = [(1, [id(1), id(2)]), (11, add_space(&mut world, 11, true)), (21, add_space(&mut world, 21, false))];
    for _ in 0..70 {
        decide(&mut world, &spaces);
    }
    after_days(&mut world, 10);
    let space = spaces[1].1[0].space().unwrap();
    let stored = |world: &World| query::stored_bytes(&world.tables, &space).unwrap().unwrap();
    let counted = |world: &World| query::space(&world.tables, &name("s11")).unwrap().unwrap().bytes;
    let (stored_before, counted_before) = (stored(&world), counted(&world));
    assert!(stored_before > counted_before);
    assert_eq!(record_export(&mut world, "s11", 210).unwrap_err().code(), "invalid_field");
    keep_for(&mut world, "s11", Some(7));
    record_export(&mut world, "s11", 209).unwrap();
    settle(&mut world);
    let all = |world: &World| events(&world.tables, &ReadAccess::everything(), 0);
    let mut expected = all(&world);
    after_days(&mut world, 7);

    expected
        .retain(|it| !matches!(&it.kind, EventKind::VoteCast { voter, .. } if voter.space().as_ref() == Some(&space)));
    let found = all(&world);
    assert_eq!(found[..found.len() - 1], expected);
    for (skipped, event) in found.iter().enumerate().step_by(11) {
        let number = query::event_number(&world.tables, event.position).unwrap().unwrap();
        assert_eq!(events(&world.tables, &ReadAccess::everything(), number), found[skipped..]);
    }
    check_index(&world.tables);
    assert_eq!(world.tables.rows(Table::Ballots), 2 * 2 * 70);
    assert!(stored(&world) < stored_before && counted(&world) < counted_before / 2);
}

#[test]
fn ballots_stay_where_somebody_still_needs_them() {
    let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(4);
    let hidden = world.propose_with(json!({"metadata": {"aegis": {"results": "at_end"}}})).unwrap();
    world.cast(1, hidden, Choice::For).unwrap();
    world.administer(Ordered::Step { proposal: hidden, step: Step::Cancel }).unwrap();
    let change =
        world.propose_with(json!({"type": "emergency_action", "action": "quarantine", "target": "a4"})).unwrap();
    world.cast(1, change, Choice::Against).unwrap();
    let usual = decided(&mut world, 4);
    after_days(&mut world, 8);
    world.certify_waiting();
    let uncertified = decided(&mut world, 4);
    expire_all(&mut world);
    after_days(&mut world, 30);
    assert_eq!([hidden, change, usual, uncertified].map(|no| has_ballots(&world, no)), [true, true, false, true]);
    let open = |world: &World| all_orders(world).into_iter().map(|(_, order)| order.is_open()).collect::<Vec<_>>();
    assert_eq!(open(&world), [true, false]);

    world.certify_waiting();
    after_days(&mut world, 10);
    assert!(!has_ballots(&world, uncertified));
    assert!(!open(&world).contains(&true));
    assert!(query::certificate(&world.tables, Ordinal(2)).unwrap().is_some());
}

#[test]
fn a_ballot_is_refused_when_it_comes_again_in_an_entry_that_deletes_it() {
    for deletes_space in [false, true] {
        let mut world = World::new();
        let spaces = [(11, add_space(&mut world, 11, false))];
        decide(&mut world, &spaces);
        let (_, ballot) = query::ballots(&world.tables, ProposalNo(1), None, 1).unwrap().items.remove(0);
        after_days(&mut world, 10);
        if deletes_space {
            let act = acts::DeleteSpace { space: name("s11") };
            world.act(Principal::Administrator, act.into()).unwrap();
        } else {
            keep_for(&mut world, "s11", Some(7));
            record_export(&mut world, "s11", 1).unwrap();
        }
        after_days(&mut world, 6);
        world.now += 86_400_000;
        for _ in 0..30 {
            let again = Ballot { jws: ballot.jws.clone(), justification: None };
            let answer = world.cast_ballot(again);
            assert!(answer.is_err() || world.tables.rows(Table::Ballots) == 2);
        }
        assert_eq!(world.tables.rows(Table::Ballots), 0);
    }
}

#[test]
fn a_late_verification_is_refused_and_stops_no_node() {
    let mut world = World::with_policy(0, 3, standard(|it| it.accuracy_when_verified = true));
    let proposal = decided(&mut world, 3);
    expire_all(&mut world);
    after_days(&mut world, 20);
    assert!(!has_ballots(&world, proposal));
    let refusal = world.act(Principal::Administrator, acts::VerifyOutcome { proposal, right: true }.into());
    assert!(refusal.unwrap_err().to_string().contains(&Digest::of(EXPORT).to_string()));
}

#[test]
fn an_order_follows_a_suspension_a_longer_rule_and_the_end_of_the_rule() {
    let mut world = World::new().and_agents(3);
    let no = decided(&mut world, 3);
    after_days(&mut world, 10);
    expire_all(&mut world);
    settle(&mut world);
    let (erasure, until) = (ErasureNo(1), LedgerTime(world.now + 20 * 86_400_000));
    world.act(Principal::Administrator, acts::SuspendErasure { erasure, until }.into()).unwrap();
    keep_for(&mut world, DEFAULT_SPACE, Some(8));
    after_days(&mut world, 19);
    assert!(has_ballots(&world, no), "a second order got around the suspension");

    keep_for(&mut world, DEFAULT_SPACE, Some(100));
    after_days(&mut world, 30);
    keep_for(&mut world, DEFAULT_SPACE, None);
    after_days(&mut world, 100);
    assert!(has_ballots(&world, no));
    let orders = all_orders(&world);
    assert!(matches!(orders[..], [(_, ErasureRecord { state: ErasureState::Withdrawn(_), .. })]), "{orders:?}");
}

/// Marks the tables as a restore does.
pub fn mark_as_restored(world: &mut World) {
    let mut core = world.ledger.core().clone();
    core.skip_numbers(1, 0);
    world.tables.write(vec![core.put(())]);
    world.ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
}

#[test]
fn a_restore_repeats_a_deletion_and_keeps_the_ballots_of_new_closings() {
    let mut world = World::new().and_agents(3);
    let old = decided(&mut world, 3);
    after_days(&mut world, 10);
    let mut snapshot = world.again();
    decided(&mut world, 3);
    expire_all(&mut world);
    settle(&mut world);
    let waiting = all_orders(&world);
    after_days(&mut world, 20);

    let mut repeated = snapshot.again();
    assert_eq!(restore_orders(&mut repeated, &all_orders(&world)), 1);
    assert!(!has_ballots(&repeated, old));
    let retention = query::ballot_retention(&repeated.tables, None).unwrap();
    assert_eq!(retention.unwrap().export.unwrap().last_closing, Ordinal(1));

    keep_for(&mut snapshot, DEFAULT_SPACE, Some(7));
    assert_eq!(restore_orders(&mut snapshot, &waiting), 1);
    mark_as_restored(&mut snapshot);
    snapshot.tick_at(world.now);
    let new = decided(&mut snapshot, 3);
    after_days(&mut snapshot, 6);
    assert!(has_ballots(&snapshot, old), "a waiting order did not wait again");
    after_days(&mut snapshot, 30);
    assert_eq!([old, new].map(|no| has_ballots(&snapshot, no)), [false, true]);
}

#[test]
fn an_export_that_lacks_a_decision_or_a_ballot_is_not_recorded() {
    let mut world = World::new().and_agents(3);
    let first = decided(&mut world, 3);
    let proposal = world.propose_with(json!({"metadata": {"aegis": {"results": "at_end"}}})).unwrap();
    world.cast(1, proposal, Choice::For).unwrap();
    world.admin(Command::Step { proposal, step: Step::Cancel }).unwrap();
    let third = decided(&mut world, 3);
    let exported = |ordinal, no, count| {
        let ballots = query::ballots(&world.tables, no, None, count).unwrap().items;
        (Ordinal(ordinal), Some(merkle::root(ballots.iter().map(|(_, it)| &it.jws))))
    };
    let (first, short, third) = (exported(1, first, 3), exported(1, first, 2), exported(3, third, 3));
    let mut record = |after_closing, last_closing, closings: &[_]| {
        let act = acts::RecordExport {
            space: name(DEFAULT_SPACE),
            digest: Digest::of(EXPORT),
            last_closing,
            ballots_root: Some(acts::RecordExport::root(closings.to_vec())),
            after_closing,
        };
        world.act(Principal::Administrator, act.into()).map_or_else(|it| it.to_string(), |_| String::new())
    };
    for closings in [&[third][..], &[short, third], &[(first.0, None), third]] {
        assert!(record(None, 3, closings).contains("the export lacks"));
    }
    assert!(record(Some(1), 3, &[third]).contains("no recorded export reaches closing 1"));
    assert_eq!(record(None, 1, &[first]), "");
    assert_eq!(record(Some(1), 3, &[third]), "");
}

#[test]
fn an_old_snapshot_rises_only_for_a_deletion_that_concerns_it() {
    let empty = World::at(Level::Six).and_agents(3);
    let mut snapshot = empty.again();
    decided(&mut snapshot, 3);
    let mut world = snapshot.again().raised_to(Level::LATEST);
    settle(&mut world);
    after_days(&mut world, 10);
    expire_all(&mut world);
    settle(&mut world);
    let waiting = all_orders(&world);
    world.act(Principal::Administrator, acts::WithdrawErasure { erasure: ErasureNo(1) }.into()).unwrap();
    let withdrawn = [waiting.clone(), all_orders(&world)].concat();
    let kept = |it: &World, orders| it.ledger.orders_to_restore(&it.tables, orders).unwrap().len();
    assert_eq!([kept(&snapshot, &waiting), kept(&snapshot, &withdrawn), kept(&empty, &waiting)], [1, 1, 0]);
}

#[test]
fn an_export_is_compared_only_with_a_whole_index_and_in_parts() {
    let mut world = World::at(Level::Six).and_agents(1);
    for _ in 0..10_001 {
        let (proposal, step) = (world.propose(), Step::Cancel);
        world.admin(Command::Step { proposal, step }).unwrap();
    }
    world.apply(raising(Level::Seven));
    let record = |world: &mut World, after: u32, last_closing: u32| {
        let closings = (after + 1..=last_closing).map(|it| (Ordinal(it.into()), None));
        let act = acts::RecordExport {
            space: name(DEFAULT_SPACE),
            digest: Digest::of(EXPORT),
            last_closing,
            ballots_root: Some(acts::RecordExport::root(closings)),
            after_closing: Some(after),
        };
        let answer = world.act(Principal::Administrator, act.into());
        answer.map_or_else(|it| it.to_string(), |_| String::new())
    };
    assert!(record(&mut world, 0, 1).contains("still indexing"));
    while world.ledger.is_due(LedgerTime(world.now)) {
        world.tick_at(world.now);
    }
    assert!(record(&mut world, 0, 10_001).contains("at most 10000 closings"));
    assert_eq!(record(&mut world, 0, 10_000), "");
    assert_eq!(record(&mut world, 10_000, 10_001), "");
}
