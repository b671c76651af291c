//! Deletes events. Their numbers are not used again, so the table has gaps afterwards.

use std::collections::BTreeSet;
use std::ops::{ControlFlow, Range};

use crate::tables::proposal_index::event_key;
use crate::tables::{
    ArchiveError, EventRecord, Record as _, ScanOrder, Table, Transaction, first_event_number, index_key, key,
    last_number, oldest_event,
};
use crate::types::{EventKind, EventPosition, LogIndex, ProposalNo, SpaceId};

/// Deletes the events of the votes on a proposal in one log entry, none of which has a number below `low`. Returns the
/// numbers of that entry's events.
pub(super) fn delete_vote_events(
    tx: &mut Transaction<'_>,
    space: Option<&SpaceId>,
    proposal: ProposalNo,
    index: LogIndex,
    low: u64,
) -> Result<Range<u64>, ArchiveError> {
    let first = first_event_number(tx.before, low, EventPosition { index, ordinal: 0 })?;
    let (mut rows, mut fault) = (Vec::new(), Ok(()));
    let mut visit = |row_key: &[u8], value: &[u8]| {
        match EventRecord::decode(value) {
            Ok(row) if row.first_position().is_some_and(|it| it.index > index) => {
                return ControlFlow::Break(());
            }
            Ok(_) => rows.push(row_key.to_vec()),
            Err(error) => fault = Err(error),
        }
        ControlFlow::Continue(())
    };
    tx.before.scan(Table::Events, &key::number(first), None, ScanOrder::Ascending, &mut visit)?;
    fault?;
    let mut end = first;
    for row_key in rows {
        end = last_number(&row_key, "event")?.saturating_add(1);
        delete_events(tx, space, row_key, |_, event| {
            Ok(matches!(event, EventKind::VoteCast { vote, .. } if vote.proposal == proposal))
        })?;
    }
    Ok(first..end)
}

/// Deletes some of a space's events from a row.
pub(super) fn delete_events(
    tx: &mut Transaction<'_>,
    space: Option<&SpaceId>,
    row_key: Vec<u8>,
    is_deleted: impl Fn(&Transaction<'_>, &EventKind) -> Result<bool, ArchiveError>,
) -> Result<(), ArchiveError> {
    let events = tx.read_row::<EventRecord>(&row_key)?.map(EventRecord::into_events).unwrap_or_default();
    let (mut kept, mut all_deleted) = (Vec::new(), Vec::new());
    for event in events {
        if is_deleted(tx, &event.kind)? { all_deleted.push(event) } else { kept.push(event) }
    }
    let Some(deleted) = all_deleted.first() else {
        return Ok(());
    };
    for no in BTreeSet::from_iter(all_deleted.iter().filter_map(|event| event.kind.proposal())) {
        let index_key = event_key(no, &row_key);
        if tx.before.get(Table::EventIndex, &index_key)?.is_some() {
            tx.delete(Table::EventIndex, index_key);
        }
    }
    // The index gets this row again if the space still has an event in it.
    tx.delete(Table::SpaceIndex, index_key(space, Table::Events, &row_key));
    if !kept.is_empty() {
        tx.put_row(row_key, &EventRecord::Votes(kept));
    } else if oldest_event(tx.before)?.is_some_and(|(_, oldest)| oldest == deleted.position) {
        tx.put_row(row_key, &EventRecord::Deleted(deleted.position));
    } else {
        tx.delete(Table::Events, row_key);
    }
    Ok(())
}
