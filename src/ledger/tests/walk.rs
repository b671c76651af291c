//! Checks the life cycle after each entry of random histories. Proposals change only as the table of transitions
//! allows, automatic steps happen once and in order, no proposal gets stuck, and recounts agree with the statements
//! that the committee certifies.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

use crate::driver::check;
use crate::random_acts::*;

fn every_proposal(world: &World) -> Vec<ProposalRecord> {
    let page = query::proposals(&world.tables, &Default::default(), None, 1_000).unwrap();
    page.items.into_iter().map(|view| view.record).collect()
}

/// Returns the time of a proposal's next automatic step.
fn due(record: &ProposalRecord) -> Option<LedgerTime> {
    match (record.status, &record.frozen) {
        (Status::Draft | Status::Review, _) => record.asked_deadline,
        (Status::Voting, Some(frozen)) => Some(match record.closing_since {
            Some(since) => since.plus_ms(INCLUSION_GRACE_MS),
            None => frozen.deadline,
        }),
        _ => record.next_at,
    }
}

/// Returns true if a proposal that has not ended can still continue, either automatically or by a command.
fn goes_on(world: &World, record: &ProposalRecord) -> bool {
    let waits_for_somebody =
        [Status::Draft, Status::Review, Status::Halted, Status::Implementation, Status::Monitoring];
    let waits_for_a_certificate =
        world.genesis.committee().is_some() && record.closed.is_some() && !record.is_certified();
    due(record).is_some() || waits_for_a_certificate || waits_for_somebody.contains(&record.status)
}

/// Replays a log, and calls `see` with the state before and after each entry.
fn walk(
    seats: u32,
    log: Log,
    mut see: impl FnMut(&[ProposalRecord], &World, &[EventKind]) -> Result<(), TestCaseError>,
) -> Result<World, TestCaseError> {
    let mut world = World::empty(genesis_with(seats));
    for (now, entry) in log {
        let before = every_proposal(&world);
        let events_before = world.events.len();
        world.now = now;
        world.apply(entry);
        see(&before, &world, &world.events[events_before..])?;
    }
    Ok(world)
}

#[test]
fn status_changes_follow_the_table_of_transitions() {
    check(
        || (beginnings(), acts(1..120)),
        |(beginning, acts)| {
            let mut statuses: BTreeMap<ProposalNo, Status> = BTreeMap::new();
            let world = walk(beginning.seats, play(beginning, &acts).log.unwrap(), |_, _, events| {
                for event in events {
                    match event {
                        EventKind::ProposalCreated { proposal, status, .. } => {
                            prop_assert_eq!(statuses.insert(*proposal, *status), None);
                        }
                        EventKind::ProposalUpdated { proposal, status } => {
                            let from = statuses.insert(*proposal, *status).unwrap();
                            let step = TRANSITIONS.iter().find(|step| (step.from, step.to) == (from, *status));
                            prop_assert!(step.is_some(), "{:?} to {:?}", from, status);
                        }
                        _ => {}
                    }
                }
                Ok(())
            })?;
            for record in every_proposal(&world) {
                prop_assert_eq!(statuses.get(&record.no), Some(&record.status));
                let ends = record.status.is_final();
                prop_assert!(ends || goes_on(&world, &record), "stuck: {:?}", record);
            }
            Ok(())
        },
    );
}

#[test]
fn automatic_steps_happen_once_and_in_order() {
    check(
        || (beginnings(), acts(1..120)),
        |(beginning, acts)| {
            let world = walk(beginning.seats, play(beginning, &acts).log.unwrap(), |before, world, events| {
                let now = query::core(&world.tables).unwrap().time;
                let waited: BTreeMap<_, _> = before
                    .iter()
                    .filter_map(|record| Some((record.no, due(record)?)))
                    .filter(|(_, due)| *due < now)
                    .collect();
                let mut moved = BTreeSet::new();
                let mut last = None;
                for event in events {
                    let EventKind::ProposalUpdated { proposal, .. } = event else {
                        continue;
                    };
                    if let Some(due) = waited.get(proposal)
                        && moved.insert(*proposal)
                    {
                        let this = Some((*due, *proposal));
                        prop_assert!(last < this, "{:?} before {:?}", last, this);
                        last = this;
                    }
                }
                for record in every_proposal(world) {
                    if let Some(waited) = waited.get(&record.no) {
                        let again = due(&record);
                        prop_assert!(again.is_none_or(|due| due > *waited), "{:?}", record);
                    }
                }
                Ok(())
            })?;
            // A round closes once. Only a ruling, its absence, or a cancellation closes it again.
            let closings = query::closings(&world.tables, None, 1_000).unwrap().items;
            let mut rounds = BTreeMap::new();
            for (ordinal, closing) in closings.into_iter().rev() {
                let round = (closing.proposal, closing.round);
                if let Some((before, outcome)) = rounds.insert(round, (ordinal, closing.outcome)) {
                    prop_assert_eq!(closing.supersedes, Some(before));
                    prop_assert!(matches!(outcome, Outcome::Escalated | Outcome::Halted));
                }
            }
            Ok(())
        },
    );
}

#[test]
fn recounts_agree_with_the_statements_of_random_histories() {
    check(
        || (prop_oneof![Just(1), Just(4)], levels(), acts(1..120)),
        |(seats, level, acts)| recount_every_closing(seats, play(Beginning { seats, level }, &acts).log.unwrap()),
    );
}

/// Replays a log, and recounts each closing that the committee must certify.
pub fn recount_every_closing(seats: u32, log: Log) -> Result<(), TestCaseError> {
    let mut waiting = BTreeSet::new();
    let mut seen = 0;
    walk(seats, log, |_, world, _| {
        let closings = query::core(&world.tables).unwrap().closings;
        let first = query::certified_from(&world.tables, &world.genesis).unwrap();
        if world.ledger.committee().is_some() {
            waiting.extend(first.0.max(seen + 1)..=closings);
        }
        seen = closings;
        for ordinal in waiting.clone() {
            // The epoch of a closing can be undecided for a while.
            if let Some(statement) = world.statement(ordinal) {
                waiting.remove(&ordinal);
                recount(world, &statement)?;
            }
        }
        Ok(())
    })?;
    Ok(())
}

fn recount(world: &World, statement: &Statement) -> Result<(), TestCaseError> {
    let (tables, no) = (&world.tables, statement.proposal);
    let closed = world.view(no).record.closed.map(|closed| closed.ordinal);
    prop_assert_eq!(closed, Some(statement.ordinal));
    let Some(recount) = query::begin_recount(tables, &world.genesis, no).unwrap() else {
        prop_assert_eq!(&statement.voting, &None);
        return Ok(());
    };
    let mut recount = recount.unwrap();
    let mut keys = query::KnownKeys::default();
    query::continue_recount(tables, &world.genesis, &mut recount, &mut keys).unwrap().unwrap();
    let evidence = query::round_evidence(tables, no).unwrap();
    prop_assert_eq!(recount.finish(&evidence).check(statement), Ok(()));
    Ok(())
}
