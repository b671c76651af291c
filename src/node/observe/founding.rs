//! Raises an alarm when administrators replace a committee that works.
//!
//! The ledger cannot know which seats answer, so each node judges by what it sees. The alarm is a file in the data
//! folder: it survives a restart, and somebody who has stolen the operator's folder cannot end it.

use std::collections::BTreeSet;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_crypto::{SeatCount, SeatNo};
use aegis_ledger::query::{self, EventsPage};
use aegis_ledger::{Archive, ArchiveError, EventKind, Genesis, LedgerTime};
use aegis_storage::Store;
use anyhow::{Context as _, Result};

use super::targets;

const REPLACED_FLAG: &str = "committee-replaced";
const EVENTS_PER_READ: usize = 1_024;

/// A committee of which a quorum of seats answers this node.
#[derive(Clone, Copy)]
pub(super) struct WorkingCommittee {
    epoch: u64,
    /// Since when the committee has worked without interruption.
    since: LedgerTime,
    /// The number of events that the ledger had when the committee was last seen.
    events: u64,
}

/// Compares the committee with the one that worked at the last sample, and returns the one that works now. `held` must
/// have been read before this call, since seats fall silent once the ledger has replaced them.
pub(super) fn sample(
    store: &Store,
    genesis: &Genesis,
    held: &BTreeSet<SeatNo>,
    before: Option<WorkingCommittee>,
    now: LedgerTime,
) -> Result<Option<WorkingCommittee>> {
    let view = store.view();
    let Some(committee) = query::newest_committee(&view, genesis)? else {
        return Ok(None);
    };
    if let Some(before) = before
        && before.epoch != committee.epoch
        && was_replaced(&view, before)?
    {
        tracing::error!(
            target: targets::FOUNDING,
            epoch = committee.epoch,
            "administrators replaced a committee that worked"
        );
        store.mark(REPLACED_FLAG, true).context("cannot save an alarm")?;
    }
    let seats = committee.seats.len();
    let answering = held.iter().filter(|seat| usize::from(seat.0) < seats).count();
    let works = SeatCount::new(seats).is_some_and(|seats| answering >= usize::from(seats.quorum()));
    let working = WorkingCommittee {
        epoch: committee.epoch,
        since: before.map_or(now, |before| before.since),
        events: query::core(&view)?.events,
    };
    Ok(works.then_some(working))
}

/// A node that catches up finds foundings from before it saw the committee work. They do not count.
fn was_replaced(archive: &dyn Archive, working: WorkingCommittee) -> Result<bool, ArchiveError> {
    let mut from = working.events;
    while let EventsPage::Page { events, next } = query::events(archive, from, EVENTS_PER_READ)?
        && next > from
    {
        let mut later = events.iter().filter(|event| event.time >= working.since);
        if later.any(|event| matches!(event.kind, EventKind::CommitteeFounded { .. })) {
            return Ok(true);
        }
        from = next;
    }
    Ok(false)
}

/// Returns the alarm `committee_replaced`, if this node has raised it.
pub(crate) fn alarm(store: &Store) -> Option<Alarm> {
    store.is_marked(REPLACED_FLAG).then(|| {
        let file = store.mark_file(REPLACED_FLAG);
        let path = std::path::absolute(&file).unwrap_or(file);
        let remove = RemedyCommand::RemoveFile { path: &path.to_string_lossy() };
        let problem = "administrators have replaced the committee while it was working";
        Alarm::new(Condition::CommitteeReplaced, problem).with_remedy(format!(
            "if they did not intend this, their keys are stolen: see \"Appoint a new committee\" in \
             docs/operations/committee.md; otherwise end this alarm with {remove} on this node's machine"
        ))
    })
}
