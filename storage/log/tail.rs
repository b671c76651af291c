//! The bounds of the log and its newest entries.

use std::collections::VecDeque;
use std::ops::Range;

use bytes::Bytes;

use super::{LogBounds, LogRecord};
use crate::codec::Purged;

/// The number of an item in the writer's queue.
pub(crate) type WriteNumber = u64;

/// Entries that were appended together and are not written yet.
#[derive(Debug)]
struct UnwrittenEntries {
    entries: Range<u64>,
    ticket: WriteNumber,
}

/// The bounds of the log and its newest entries, as if all items in the writer's queue were already written.
#[derive(Debug)]
pub(crate) struct LogTail {
    purged: Option<Purged>,
    /// The index after the last entry, even if that entry was purged. The entries in `tail` end before this index.
    next: u64,
    /// The index after the last purged entry. If no entry was purged, the index of the first entry.
    first: u64,
    /// The newest entries, without a gap.
    tail: VecDeque<Bytes>,
    tail_bytes: usize,
    tail_bytes_max: usize,
    unwritten: VecDeque<UnwrittenEntries>,
    /// Increases with every truncation and purge, so a read can detect them and start again.
    epoch: u64,
}

/// The error if appended entries do not continue the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogGap {
    pub(crate) expected: u64,
    pub(crate) found: u64,
}

/// The result of a search for entries in memory.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum TailRead {
    /// All existing entries of the range were added, as far as the budget allows.
    All,
    /// The first entries of the range are only in RocksDB.
    Disk(Range<u64>),
}

impl LogTail {
    /// Creates the state of a log whose entries are all on disk.
    pub(crate) fn new(purged: Option<Purged>, entries: Range<u64>, tail_bytes_max: usize) -> Self {
        Self {
            purged,
            next: entries.end,
            first: entries.start,
            tail: VecDeque::new(),
            tail_bytes: 0,
            tail_bytes_max,
            unwritten: VecDeque::new(),
            epoch: 0,
        }
    }

    pub(crate) fn bounds(&self) -> LogBounds {
        LogBounds {
            purged: self.purged.as_ref().map(|purged| purged.id.clone()),
            first: (self.first < self.next).then_some(self.first),
            last: self.next.checked_sub(1),
        }
    }

    fn tail_start(&self) -> u64 {
        self.next - self.tail.len() as u64
    }

    /// Adds entries that continue the log. An empty log without purged entries accepts any first index.
    pub(crate) fn append(&mut self, records: &[LogRecord], ticket: WriteNumber) -> Result<(), LogGap> {
        let Some(head) = records.first() else {
            return Ok(());
        };
        let mut expected = if self.next == 0 { head.index } else { self.next };
        let start = expected;
        for record in records {
            if record.index != expected {
                return Err(LogGap { expected, found: record.index });
            }
            expected += 1;
        }
        if self.next == 0 {
            self.first = start;
        }
        self.next = expected;
        for record in records {
            self.tail_bytes += record.payload.len();
            self.tail.push_back(record.payload.clone());
        }
        self.unwritten.push_back(UnwrittenEntries { entries: start..expected, ticket });
        Ok(())
    }

    /// Removes the entries from `from` on, and returns their range; `None` if there are no such entries.
    pub(crate) fn truncate(&mut self, from: u64) -> Option<Range<u64>> {
        let truncated = from.max(self.first)..self.next;
        if truncated.is_empty() {
            return None;
        }
        let from = truncated.start;
        self.epoch += 1;
        while self.next > from {
            self.next -= 1;
            if let Some(payload) = self.tail.pop_back() {
                self.tail_bytes -= payload.len();
            }
        }
        while let Some(last) = self.unwritten.back_mut() {
            last.entries.end = last.entries.end.min(from);
            if !last.entries.is_empty() {
                break;
            }
            self.unwritten.pop_back();
        }
        Some(truncated)
    }

    /// Removes the entries up to `upto`, and returns the range to delete on disk; `None` if the log was already purged
    /// up to `upto`. If the log ends before `upto`, it is empty after this call, and its next entry has the index after
    /// `upto`.
    pub(crate) fn purge(&mut self, upto: u64, id: &Bytes) -> Option<Range<u64>> {
        if self.purged.as_ref().is_some_and(|purged| purged.index >= upto) {
            return None;
        }
        let deleted = self.first..upto + 1;
        self.epoch += 1;
        self.purged = Some(Purged { index: upto, id: id.clone() });
        self.first = upto + 1;
        while self.tail_start() < self.first
            && let Some(payload) = self.tail.pop_front()
        {
            self.tail_bytes -= payload.len();
        }
        self.next = self.next.max(self.first);
        Some(deleted)
    }

    /// Records that all items up to `ticket` are written, and removes written entries from memory until the rest fits.
    pub(crate) fn written(&mut self, ticket: WriteNumber) {
        while self.unwritten.front().is_some_and(|front| front.ticket <= ticket) {
            self.unwritten.pop_front();
        }
        let evict_before = self.unwritten.front().map_or(self.next, |front| front.entries.start);
        while self.tail_bytes > self.tail_bytes_max
            && self.tail_start() < evict_before
            && let Some(payload) = self.tail.pop_front()
        {
            self.tail_bytes -= payload.len();
        }
    }

    /// Returns the ticket of the item that must be written before the tables with the applied position `applied`;
    /// `None` if that entry is already written.
    pub(crate) fn ticket_of(&self, applied: u64) -> Option<WriteNumber> {
        self.unwritten
            .iter()
            .rev()
            .find(|unwritten| unwritten.entries.start <= applied)
            .map(|unwritten| unwritten.ticket)
    }

    pub(crate) fn epoch(&self) -> u64 {
        self.epoch
    }

    /// Adds the entries of `range` to `records` if they are in memory.
    pub(crate) fn find(&self, range: Range<u64>, budget: &mut Budget, records: &mut Vec<LogRecord>) -> TailRead {
        let range = range.start.max(self.first)..range.end.min(self.next);
        if range.is_empty() {
            return TailRead::All;
        }
        let tail_start = self.tail_start();
        if range.start < tail_start {
            return TailRead::Disk(range.start..range.end.min(tail_start));
        }
        let skip = usize::try_from(range.start - tail_start).expect("the tail is in memory");
        let entries = range
            .zip(self.tail.iter().skip(skip))
            .take_while(|(_, payload)| budget.admits(payload.len()))
            .map(|(index, payload)| LogRecord { index, payload: payload.clone() });
        records.extend(entries);
        TailRead::All
    }
}

/// Limits the size of the entries that are read. The first entry is always allowed.
#[derive(Debug)]
pub(crate) struct Budget {
    left: usize,
    is_fresh: bool,
    pub(crate) is_spent: bool,
}

impl Budget {
    pub(crate) fn new(bytes: usize) -> Self {
        Self { left: bytes, is_fresh: true, is_spent: false }
    }

    pub(crate) fn admits(&mut self, len: usize) -> bool {
        self.is_spent |= len > self.left && !self.is_fresh;
        self.is_fresh = false;
        self.left = self.left.saturating_sub(len);
        !self.is_spent
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn records(indices: Range<u64>, len: usize) -> Vec<LogRecord> {
        indices
            .map(|index| LogRecord { index, payload: Bytes::from(vec![u8::try_from(index % 251).unwrap(); len]) })
            .collect()
    }

    fn find(tail: &LogTail, range: Range<u64>, bytes_max: usize) -> (Vec<u64>, TailRead) {
        let mut found = Vec::new();
        let outcome = tail.find(range, &mut Budget::new(bytes_max), &mut found);
        (found.into_iter().map(|record| record.index).collect(), outcome)
    }

    #[test]
    fn only_written_entries_are_removed_from_memory() {
        let mut tail = LogTail::new(None, 0..0, 30);
        tail.append(&records(0..5, 10), 1).unwrap();
        tail.append(&records(5..10, 10), 2).unwrap();
        assert_eq!(find(&tail, 0..10, usize::MAX).0.len(), 10);

        tail.written(1);
        assert_eq!(find(&tail, 4..10, usize::MAX).1, TailRead::Disk(4..5));
        assert_eq!(
            find(&tail, 5..10, usize::MAX),
            ((5..10).collect(), TailRead::All),
            "an unwritten entry was removed from memory"
        );

        tail.written(2);
        assert_eq!(find(&tail, 0..10, usize::MAX).1, TailRead::Disk(0..7));
        assert_eq!(find(&tail, 7..10, usize::MAX).0, [7, 8, 9]);
    }

    #[test]
    fn an_applied_position_waits_for_the_current_entry() {
        let mut tail = LogTail::new(None, 0..0, 0);
        tail.append(&records(0..10, 1), 1).unwrap();
        tail.written(1);
        assert_eq!(tail.ticket_of(9), None);

        assert_eq!(tail.truncate(5), Some(5..10));
        tail.append(&records(5..8, 1), 3).unwrap();
        tail.append(&records(8..9, 1), 4).unwrap();
        assert_eq!(tail.ticket_of(4), None);
        assert_eq!(tail.ticket_of(6), Some(3), "the ticket is not that of the new entry");
        assert_eq!(tail.ticket_of(8), Some(4));

        assert_eq!(tail.truncate(7), Some(7..9));
        assert_eq!(tail.ticket_of(6), Some(3));
        tail.written(3);
        assert_eq!(tail.ticket_of(6), None);
    }

    #[test]
    fn an_append_with_a_gap_is_refused() {
        let mut tail = LogTail::new(None, 0..0, 0);
        tail.append(&records(3..5, 1), 1).unwrap();
        let gap = |found| Err(LogGap { expected: 5, found });
        assert_eq!(tail.append(&records(6..7, 1), 2), gap(6));
        assert_eq!(tail.append(&records(4..6, 1), 2), gap(4));
        let mut torn = records(5..7, 1);
        torn[1].index = 8;
        assert_eq!(tail.append(&torn, 2), Err(LogGap { expected: 6, found: 8 }));
        assert_eq!(tail.bounds().last, Some(4), "the refused append changed the log");
    }

    #[test]
    fn purging_beyond_the_end_moves_the_end() {
        let mut tail = LogTail::new(None, 0..0, usize::MAX);
        tail.append(&records(0..4, 1), 1).unwrap();
        assert_eq!(tail.purge(1, &Bytes::from_static(b"1")), Some(0..2));
        assert_eq!(tail.purge(1, &Bytes::from_static(b"1")), None);
        assert_eq!(find(&tail, 0..4, usize::MAX).0, [2, 3]);

        assert_eq!(tail.purge(9, &Bytes::from_static(b"9")), Some(2..10));
        let bounds = LogBounds { purged: Some(Bytes::from_static(b"9")), first: None, last: Some(9) };
        assert_eq!(tail.bounds(), bounds);
        assert_eq!(tail.truncate(0), None, "entries were truncated that had been purged");
        tail.append(&records(10..11, 1), 2).unwrap();
        assert_eq!(tail.bounds().first, Some(10));
    }

    #[test]
    fn a_read_has_at_least_one_entry() {
        let mut tail = LogTail::new(None, 0..0, usize::MAX);
        tail.append(&records(0..5, 10), 1).unwrap();
        assert_eq!(find(&tail, 1..5, 0).0, [1]);
        assert_eq!(find(&tail, 1..5, 20).0, [1, 2]);
        assert_eq!(find(&tail, 1..5, 29).0, [1, 2]);
        assert_eq!(find(&tail, 5..9, 100).0, [0; 0]);
    }
}
