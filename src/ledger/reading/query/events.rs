//! The events. Level 1 has dropped the oldest ones, and deletions leave gaps between the numbers of the others.

use std::ops::ControlFlow;

use super::{ROWS_SCANNED_MAX, core, last_number};
use crate::reading::visible::ReadAccess;
use crate::tables::archive::{Archive, ArchiveError, ScanOrder, Visitor};
use crate::tables::record::{EventRecord, Record as _, key};
use crate::tables::space_index::IndexedRange;
use crate::tables::table::Table;
use crate::types::event::{Event, EventPosition};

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
        oldest => Ok(first_event_number(
            archive,
            oldest.map_or(0, |(number, _)| number),
            position,
        )?),
    })
}

/// Returns the number and the position of the event with which the history begins.
pub(crate) fn oldest_event(
    archive: &dyn Archive,
) -> Result<Option<(u64, EventPosition)>, ArchiveError> {
    let mut first = None;
    archive.scan(
        Table::Events,
        &[],
        None,
        ScanOrder::Ascending,
        &mut |row_key, value| {
            first = Some((last_number(row_key, "event"), EventRecord::decode(value)));
            ControlFlow::Break(())
        },
    )?;
    let Some((last, row)) = first else {
        return Ok(None);
    };
    let (last, row) = (last?, row?);
    let position = row.first_position();
    let earlier = as_u64(row.into_events().len().saturating_sub(1));
    Ok(position.map(|position| (last.saturating_sub(earlier), position)))
}

/// Returns the lowest number, from `low` on, from which on all events are at or after `position`. The search takes longer
/// the further away that number is.
pub(crate) fn first_event_number(
    archive: &dyn Archive,
    mut low: u64,
    position: EventPosition,
) -> Result<u64, ArchiveError> {
    let (mut high, mut stride) = (core(archive)?.events, 1_u64);
    while low < high {
        let probe = low.midpoint(high).min(low.saturating_add(stride));
        stride = stride.saturating_mul(2);
        match EventReader::all(archive, probe, 1)?.events.first() {
            Some(event) if event.position < position => low = probe.saturating_add(1),
            _ => high = probe,
        }
    }
    Ok(low)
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
    let rows = IndexedRange::new(
        Table::Events,
        &key::number(from),
        None,
        ScanOrder::Ascending,
    );
    EventReader::read(from, limit.clamp(1, ROWS_SCANNED_MAX), |visit| {
        rows.scan(archive, &spaces, visit)
    })?
    .page(archive)
}

/// Collects the events from a number on.
struct EventReader {
    from: u64,
    limit: usize,
    events: Vec<Event>,
    /// The number after the last of `events`.
    next: u64,
}

impl EventReader {
    fn all(archive: &dyn Archive, from: u64, limit: usize) -> Result<Self, ArchiveError> {
        let first = key::number(from);
        Self::read(from, limit, |visit| {
            archive.scan(Table::Events, &first, None, ScanOrder::Ascending, visit)
        })
    }

    fn read(
        from: u64,
        limit: usize,
        scan: impl FnOnce(Visitor<'_>) -> Result<(), ArchiveError>,
    ) -> Result<Self, ArchiveError> {
        let (mut reader, mut fault) = (
            Self {
                from,
                limit,
                events: Vec::new(),
                next: from,
            },
            Ok(()),
        );
        scan(&mut |row_key, value| {
            fault = reader.add(row_key, value);
            match fault.is_ok() && reader.events.len() < limit {
                true => ControlFlow::Continue(()),
                false => ControlFlow::Break(()),
            }
        })?;
        fault.map(|()| reader)
    }

    fn add(&mut self, row_key: &[u8], value: &[u8]) -> Result<(), ArchiveError> {
        let row = EventRecord::decode(value)?.into_events();
        let end = last_number(row_key, "event")?.saturating_add(1);
        let numbered = (end.saturating_sub(as_u64(row.len()))..end).zip(row);
        let wanted = numbered.filter(|(number, _)| *number >= self.from);
        for (number, event) in wanted.take(self.limit.saturating_sub(self.events.len())) {
            self.events.push(event);
            self.next = number.saturating_add(1);
        }
        Ok(())
    }

    fn page(self, archive: &dyn Archive) -> Result<EventsPage, ArchiveError> {
        let next = match self.events.len() < self.limit {
            true => core(archive)?.events.max(self.from),
            false => self.next,
        };
        let has_gap = next.saturating_sub(self.from) > as_u64(self.events.len());
        let oldest = if has_gap {
            oldest_event(archive)?
        } else {
            None
        };
        Ok(match oldest {
            Some((number, oldest)) if self.from < number => EventsPage::Gone { oldest },
            _ => EventsPage::Page {
                events: self.events,
                next,
            },
        })
    }
}

fn as_u64(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}
