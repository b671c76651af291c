//! Notices entries whose timestamps are too old. With one, a leader could open a vote of an hour 59 minutes in the past.
//!
//! An old timestamp alone shows nothing, since this node may have been behind. But the leader confirms its commit index
//! about once a second. If a later entry has a much earlier time than that confirmation, the entry was backdated.

use aegis_ledger::query::{self, VotingPeriod};
use aegis_ledger::{Archive, ArchiveError, LedgerTime, LogIndex};
use serde::{Deserialize, Serialize};

/// An honest leader can take this long from an entry's timestamp to its commit.
const COMMIT_MS_MAX: u64 = 5_000;
/// A vote is not repeated if it has lost less than its length divided by this number.
const LOST_DIVISOR: u64 = 100;
/// Beyond this number of spans, the oldest ones are merged.
const SPANS_MAX: usize = 64;

/// The leader's word that nothing after an index was committed at a time on this node's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitReport {
    pub index: LogIndex,
    pub at: LedgerTime,
}

/// A span of ledger time whose entries were committed much later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BackdatedSpan {
    from: LedgerTime,
    until: LedgerTime,
    /// The time on this node's clock at which these entries were not committed yet.
    missing_at: LedgerTime,
}

#[derive(Debug)]
pub(crate) struct Backdating {
    /// The next entry may be this much older than a report if all clocks are within the tolerance.
    margin_ms: u64,
    /// The report with which the next entries are compared.
    report: Option<CommitReport>,
    spans: Vec<BackdatedSpan>,
}

impl Backdating {
    pub(crate) const fn new(tolerance_ms: u64, spans: Vec<BackdatedSpan>) -> Self {
        Self { margin_ms: tolerance_ms.saturating_mul(2).saturating_add(COMMIT_MS_MAX), report: None, spans }
    }

    pub(crate) fn spans(&self) -> &[BackdatedSpan] {
        &self.spans
    }

    /// Compares the entries up to `applied` with the last report, and then goes on with the `newest` one. Without one, this
    /// node's clock may be wrong, so the last report is dropped too. Returns true if the spans have changed.
    pub(crate) fn check(
        &mut self,
        archive: &dyn Archive,
        applied: LogIndex,
        newest: Option<CommitReport>,
    ) -> Result<bool, ArchiveError> {
        let mut has_changed = false;
        if let Some(report) = self.report
            && let Some(first) = query::first_time_after(archive, report.index)?
        {
            has_changed = self.compare(report, first, query::core(archive)?.time);
        }
        self.report = newest.and_then(|newest| Some(newest).filter(|it| it.index <= applied).or(self.report));
        Ok(has_changed)
    }

    /// `first` and `last` are the times of the entries that have followed a report.
    fn compare(&mut self, report: CommitReport, first: LedgerTime, last: LedgerTime) -> bool {
        let earliest = LedgerTime(report.at.0.saturating_sub(self.margin_ms));
        let span = BackdatedSpan { from: first, until: last.min(earliest), missing_at: report.at };
        if first >= earliest || self.spans.last() == Some(&span) {
            return false;
        }
        if self.spans.len() == SPANS_MAX {
            let oldest = self.spans.remove(0);
            let next = &mut self.spans[0];
            *next = BackdatedSpan {
                from: oldest.from.min(next.from),
                until: oldest.until.max(next.until),
                missing_at: oldest.missing_at.max(next.missing_at),
            };
        }
        self.spans.push(span);
        true
    }

    /// Returns true if a period can have begun with a backdated entry, and has lost a relevant part of its length.
    pub(crate) fn has_shortened(&self, period: &VotingPeriod) -> bool {
        self.spans.iter().any(|span| {
            let begun = span.from.max(period.begun_from);
            begun <= span.until.min(period.begun_until)
                && span.missing_at.since_ms(begun) > period.length_ms / LOST_DIVISOR
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: u64 = 60_000;

    fn report(at: u64) -> CommitReport {
        CommitReport { index: LogIndex(9), at: LedgerTime(at) }
    }

    fn vote(opened_at: u64, length_ms: u64) -> VotingPeriod {
        VotingPeriod { begun_from: LedgerTime(opened_at), begun_until: LedgerTime(opened_at), length_ms }
    }

    #[test]
    fn an_entry_within_the_margin_is_not_backdated() {
        let mut backdating = Backdating::new(5_000, Vec::new());
        assert!(!backdating.compare(report(MINUTE), LedgerTime(MINUTE - 15_000), LedgerTime(MINUTE)));
        assert!(backdating.compare(report(MINUTE), LedgerTime(MINUTE - 15_001), LedgerTime(MINUTE)));
    }

    #[test]
    fn only_a_vote_that_a_backdated_entry_has_opened_is_shortened() {
        let mut backdating = Backdating::new(5_000, Vec::new());
        backdating.compare(report(60 * MINUTE), LedgerTime(MINUTE), LedgerTime(61 * MINUTE));
        assert!(backdating.has_shortened(&vote(MINUTE, 60 * MINUTE)));
        assert!(!backdating.has_shortened(&vote(MINUTE - 1, 60 * MINUTE)));
        assert!(!backdating.has_shortened(&vote(60 * MINUTE, MINUTE)));
        assert!(!backdating.has_shortened(&vote(MINUTE, 7 * 24 * 60 * MINUTE)));
        let hold = VotingPeriod { begun_from: LedgerTime(0), ..vote(62 * MINUTE, 60 * MINUTE) };
        assert!(backdating.has_shortened(&hold));
    }

    #[test]
    fn many_backdated_entries_do_not_push_out_the_first() {
        let mut backdating = Backdating::new(5_000, Vec::new());
        for minute in 1..500 {
            let stamp = LedgerTime(minute * MINUTE);
            backdating.compare(report((minute + 59) * MINUTE), stamp, stamp);
        }
        assert_eq!(backdating.spans().len(), SPANS_MAX);
        assert!(backdating.has_shortened(&vote(MINUTE, 60 * MINUTE)));
    }
}
