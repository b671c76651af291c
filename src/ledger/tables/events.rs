//! Finds events by their numbers, which may have gaps.

use std::ops::ControlFlow;

use crate::tables::{
    Archive, ArchiveError, CoreRecord, EventRecord, Record as _, ScanOrder, Table, Visitor, key, last_number,
};
use crate::types::{Event, EventPosition};

/// Returns the number and the position of the event with which the history begins.
pub(crate) fn oldest_event(archive: &dyn Archive) -> Result<Option<(u64, EventPosition)>, ArchiveError> {
    let mut first = None;
    archive.scan(Table::Events, &[], None, ScanOrder::Ascending, &mut |row_key, value| {
        first = Some((last_number(row_key, "event"), EventRecord::decode(value)));
        ControlFlow::Break(())
    })?;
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
    let (mut high, mut stride) = (CoreRecord::read(archive, ())?.unwrap_or_default().events, 1_u64);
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

/// Collects the events from a number on.
pub(crate) struct EventReader {
    pub(crate) from: u64,
    pub(crate) limit: usize,
    pub(crate) events: Vec<Event>,
    /// The number after the last of `events`.
    pub(crate) next: u64,
}

impl EventReader {
    pub(crate) fn all(archive: &dyn Archive, from: u64, limit: usize) -> Result<Self, ArchiveError> {
        let first = key::number(from);
        Self::read(from, limit, |visit| archive.scan(Table::Events, &first, None, ScanOrder::Ascending, visit))
    }

    pub(crate) fn read(
        from: u64,
        limit: usize,
        scan: impl FnOnce(Visitor<'_>) -> Result<(), ArchiveError>,
    ) -> Result<Self, ArchiveError> {
        let (mut reader, mut fault) = (Self { from, limit, events: Vec::new(), next: from }, Ok(()));
        scan(&mut |row_key, value| {
            fault = reader.add(row_key, value);
            if fault.is_ok() && reader.events.len() < limit {
                ControlFlow::Continue(())
            } else {
                ControlFlow::Break(())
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
}

pub(crate) fn as_u64(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}
