//! The events. Level 1 has dropped the oldest ones, and deletions leave gaps between the numbers of the others.

use std::ops::ControlFlow;

use super::{ROWS_SCANNED_MAX, core};
use crate::reading::visible::ReadAccess;
use crate::tables::proposal_index::event_key;
use crate::tables::{
    Archive, ArchiveError, EventReader, Index, IndexedRange, ScanOrder, Table, Visitor, as_u64, first_event_number,
    key, oldest_event,
};
use crate::types::{Event, EventPosition, ProposalNo};

/// A page of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventsPage {
    Page {
        /// The events, in order.
        events: Vec<Event>,
        /// The number of the next event, which may not have happened yet. The next page begins with it.
        next: u64,
    },
    /// The requested events are no longer stored.
    Gone {
        /// The position of the oldest stored event.
        oldest: EventPosition,
    },
}

/// Returns the number from which on the events are at or after `position`. Returns `Err` with the oldest stored position
/// if earlier events are no longer stored.
pub fn event_number(
    archive: &dyn Archive,
    position: EventPosition,
) -> Result<Result<u64, EventPosition>, ArchiveError> {
    Ok(match oldest_event(archive)? {
        Some((1.., oldest)) if position < oldest => Err(oldest),
        oldest => Ok(first_event_number(archive, oldest.map_or(0, |(number, _)| number), position)?),
    })
}

/// Lists events from number `from` on.
pub fn events(archive: &dyn Archive, from: u64, limit: usize) -> Result<EventsPage, ArchiveError> {
    EventReader::all(archive, from, limit.clamp(1, ROWS_SCANNED_MAX))?.page(archive)
}

/// Like [`events`], but skips most events of spaces that a reader does not see. The caller must leave out the rest.
pub fn events_for(
    archive: &dyn Archive,
    reader: &ReadAccess,
    from: u64,
    limit: usize,
) -> Result<EventsPage, ArchiveError> {
    let Some(spaces) = reader.indexed_spaces(archive)? else {
        return events(archive, from, limit);
    };
    let rows = IndexedRange::new(Table::Events, &key::number(from), None, ScanOrder::Ascending);
    EventReader::read(from, limit.clamp(1, ROWS_SCANNED_MAX), |visit| rows.scan(archive, &spaces, visit))?.page(archive)
}

/// Like [`events_for`], but skips most events of other proposals, too.
pub fn events_of_proposal(
    archive: &dyn Archive,
    reader: &ReadAccess,
    no: ProposalNo,
    from: u64,
    limit: usize,
) -> Result<EventsPage, ArchiveError> {
    if !Index::Proposals.is_complete(archive)? {
        return events_for(archive, reader, from, limit);
    }
    // A row has at least one event, and its key is the number of the last one.
    let (limit, first) = (limit.clamp(1, ROWS_SCANNED_MAX), event_key(no, &key::number(from)));
    let (end, mut rows) = (key::after_prefix(&key::proposal(no)), Vec::new());
    archive.scan(Table::EventIndex, &first, end.as_deref(), ScanOrder::Ascending, &mut |index_key, _| {
        rows.extend(index_key.last_chunk::<8>().copied());
        if rows.len() < limit { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    })?;
    let scan = |visit: Visitor<'_>| {
        for row_key in &rows {
            if archive.get(Table::Events, row_key)?.is_some_and(|value| visit(row_key, &value).is_break()) {
                break;
            }
        }
        Ok(())
    };
    EventReader::read(from, limit, scan)?.page(archive)
}

impl EventReader {
    fn page(self, archive: &dyn Archive) -> Result<EventsPage, ArchiveError> {
        let next = if self.events.len() < self.limit { core(archive)?.events.max(self.from) } else { self.next };
        let has_gap = next.saturating_sub(self.from) > as_u64(self.events.len());
        let oldest = if has_gap { oldest_event(archive)? } else { None };
        Ok(match oldest {
            Some((number, oldest)) if self.from < number => EventsPage::Gone { oldest },
            _ => EventsPage::Page { events: self.events, next },
        })
    }
}
