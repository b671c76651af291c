//! The audit log and the events.

use std::ops::ControlFlow;

use aegis_crypto::Digest;

use super::rows::{Page, Rows};
use super::{ROWS_SCANNED_MAX, core};
use crate::reading::visible::ReadAccess;
use crate::tables::archive::{Archive, ArchiveError, ScanOrder};
use crate::tables::record::{EventRecord, Record, key};
use crate::tables::space_index::IndexedRange;
use crate::tables::table::Table;
use crate::types::audit::{AuditEntry, ChainError, ChainVerifier};
use crate::types::event::{Event, EventPosition};

/// Lists audit entries from number `from` on.
pub fn audit(
    archive: &dyn Archive,
    from: u64,
    limit: usize,
) -> Result<Page<AuditEntry, u64>, ArchiveError> {
    let rows = Rows::since(Table::Audit, key::number(from));
    rows.page(archive, limit, |_, value| {
        let entry = AuditEntry::decode(value)?;
        Ok((entry.seq, Some(entry)))
    })
}

/// The result of verifying the whole audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditVerdict {
    /// The number of valid entries before the first error.
    pub entries: u64,
    /// The hash of the last valid entry.
    pub head: Digest,
    /// The first error, if there is one.
    pub fault: Option<ChainError>,
}

/// Verifies the audit log from its first entry on, in constant memory.
pub fn verify_audit(archive: &dyn Archive) -> Result<AuditVerdict, ArchiveError> {
    let mut verifier = ChainVerifier::default();
    let mut fault = None;
    let mut unreadable = None;
    archive.scan(
        Table::Audit,
        &[],
        None,
        ScanOrder::Ascending,
        &mut |_, value| {
            match AuditEntry::decode(value) {
                Ok(entry) => fault = verifier.push(&entry).err(),
                Err(error) => unreadable = Some(error),
            }
            if fault.is_none() && unreadable.is_none() {
                ControlFlow::Continue(())
            } else {
                ControlFlow::Break(())
            }
        },
    )?;
    match unreadable {
        Some(error) => Err(error),
        None => Ok(AuditVerdict {
            entries: verifier.entries(),
            head: verifier.head(),
            fault,
        }),
    }
}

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

/// Returns the number of the first event at or after `position`. Returns `Err` with the oldest stored position if
/// earlier events are no longer stored.
pub fn event_number(
    archive: &dyn Archive,
    position: EventPosition,
) -> Result<Result<u64, EventPosition>, ArchiveError> {
    let first = events_from(archive, 0, 1)?.pop();
    if first.is_some_and(|first| first.position >= position) {
        return Ok(Ok(0));
    }
    let end = core(archive)?.events;
    let kept_from = first_event(archive, end, |_| true)?;
    let number = first_event(archive, end, |event| event.position >= position)?;
    if number == kept_from && number > 0 {
        let oldest = kept_event(archive, number)?.position;
        if position < oldest {
            return Ok(Err(oldest));
        }
    }
    Ok(Ok(number))
}

/// Returns the number of the first event for which `holds` returns true, or `end` if there is none. `holds` must then
/// be true for all later events too. Stored events have consecutive numbers.
fn first_event(
    archive: &dyn Archive,
    end: u64,
    holds: impl Fn(&Event) -> bool,
) -> Result<u64, ArchiveError> {
    let (mut low, mut high) = (0, end);
    while low < high {
        let middle = low.midpoint(high);
        if events_from(archive, middle, 1)?.first().is_some_and(&holds) {
            high = middle;
        } else {
            low = middle.saturating_add(1);
        }
    }
    Ok(low)
}

fn kept_event(archive: &dyn Archive, number: u64) -> Result<Event, ArchiveError> {
    events_from(archive, number, 1)?
        .pop()
        .ok_or_else(|| ArchiveError {
            reason: format!("event {number} is missing"),
        })
}

/// Lists events from number `from` on.
pub fn events(archive: &dyn Archive, from: u64, limit: usize) -> Result<EventsPage, ArchiveError> {
    let end = core(archive)?.events;
    let events = events_from(archive, from, limit.clamp(1, ROWS_SCANNED_MAX))?;
    if from < end && events.is_empty() {
        let kept_from = first_event(archive, end, |_| true)?;
        return Ok(EventsPage::Gone {
            oldest: kept_event(archive, kept_from)?.position,
        });
    }
    let count = u64::try_from(events.len()).unwrap_or(u64::MAX);
    Ok(EventsPage::Page {
        events,
        next: from.saturating_add(count),
    })
}

/// Like [`events`], but skips most events of spaces that a reader does not see. The caller must leave out the rest. The
/// page can be empty, and can have a few hundred events more than `limit`.
pub fn events_for(
    archive: &dyn Archive,
    reader: &ReadAccess,
    from: u64,
    limit: usize,
) -> Result<EventsPage, ArchiveError> {
    let is_stored = !events_from(archive, from, 1)?.is_empty();
    let Some(spaces) = reader.indexed_spaces(archive)?.filter(|_| is_stored) else {
        return events(archive, from, limit);
    };
    let (mut events, mut next, mut fault) = (Vec::new(), core(archive)?.events, Ok(()));
    let mut read = |row_key: &[u8], value: &[u8]| {
        let end = super::last_number(row_key, "event")?.saturating_add(1);
        let row = EventRecord::decode(value)?.into_events();
        let wanted = usize::try_from(end.saturating_sub(from)).unwrap_or(usize::MAX);
        let earlier = row.len().saturating_sub(wanted);
        events.extend(row.into_iter().skip(earlier));
        if events.len() >= limit {
            next = end;
        }
        Ok(events.len() < limit)
    };
    let rows = IndexedRange::new(
        Table::Events,
        &key::number(from),
        None,
        ScanOrder::Ascending,
    );
    rows.scan(archive, &spaces, &mut |row_key, value| {
        match read(row_key, value) {
            Ok(true) => return ControlFlow::Continue(()),
            ended => fault = ended.map(drop),
        }
        ControlFlow::Break(())
    })?;
    fault.map(|()| EventsPage::Page { events, next })
}

/// Returns up to `limit` events from number `from` on, or none if that event is not stored.
fn events_from(archive: &dyn Archive, from: u64, limit: usize) -> Result<Vec<Event>, ArchiveError> {
    let (mut events, mut fault) = (Vec::new(), Ok(()));
    let mut read = |row_key: &[u8], value: &[u8]| {
        let mut row = EventRecord::decode(value)?.into_events();
        if events.is_empty() {
            let later = super::last_number(row_key, "event")?.saturating_sub(from);
            let later = usize::try_from(later).unwrap_or(usize::MAX);
            let Some(earlier) = row.len().checked_sub(later.saturating_add(1)) else {
                return Ok(false);
            };
            row.drain(..earlier);
        }
        events.append(&mut row);
        Ok(events.len() < limit)
    };
    let (first, order) = (key::number(from), ScanOrder::Ascending);
    archive.scan(Table::Events, &first, None, order, &mut |row_key, value| {
        match read(row_key, value) {
            Ok(true) => return ControlFlow::Continue(()),
            ended => fault = ended.map(drop),
        }
        ControlFlow::Break(())
    })?;
    events.truncate(limit);
    fault.map(|()| events)
}
