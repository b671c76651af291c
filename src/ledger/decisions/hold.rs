//! Standing votes: a proposal is approved once it has been passing for its whole hold.
//!
//! A vote is *passing* while it would be approved if it closed. The ledger checks this after each ballot and each piece
//! of evidence. The end of the hold is treated like a deadline: the first later log entry marks the proposal, and voting
//! closes [`INCLUSION_GRACE_MS`] after that, unless a ballot makes it fail in between.

use crate::memory::Ledger;
use crate::tables::{FrozenTerms, INCLUSION_GRACE_MS, ProposalRecord, Transaction};
use crate::types::{LedgerTime, Outcome, ProposalNo};

impl FrozenTerms {
    pub const fn is_standing(&self) -> bool {
        self.counting.hold_s.is_some()
    }

    /// Returns the end of a hold that begins at `since`. It does not shorten the least time of a second vote.
    pub(crate) fn hold_ends(&self, since: LedgerTime, hold_s: u64, is_second: bool) -> LedgerTime {
        since.plus_s(hold_s).max(self.opened_at.plus_ms(self.second_vote_ms_min(is_second)))
    }

    /// Returns the time until which a closing at `closed_at` must count the ballots that were signed. Only the ledger
    /// knows when a hold ended, but that was at least the grace period before the closing.
    pub(crate) fn counts_ballots_until(&self, closed_at: LedgerTime) -> LedgerTime {
        let hold_ended = LedgerTime(closed_at.0.saturating_sub(INCLUSION_GRACE_MS));
        if self.is_standing() { self.deadline.min(hold_ended) } else { self.ends() }
    }
}

impl ProposalRecord {
    /// Returns the time at which the hold of a standing vote ends if it keeps passing. This can be after the deadline.
    pub(crate) fn hold_ends(&self) -> Option<LedgerTime> {
        let frozen = self.frozen.as_ref()?;
        Some(frozen.hold_ends(self.passing_since?, frozen.counting.hold_s?, self.is_second))
    }

    /// Begins the hold of a passing vote again at `since`, or ends it with `None`.
    pub(crate) fn set_passing_since(&mut self, since: Option<LedgerTime>) {
        self.passing_since = since;
        // The grace period after the deadline continues, but that after a hold does not.
        let deadline = self.frozen.as_ref().map(|frozen| frozen.deadline);
        self.closing_since = self.closing_since.filter(|marked| Some(*marked) > deadline);
    }

    /// Lets a vote that is passing wait for its whole hold again.
    pub(crate) fn restart_hold(&mut self, now: LedgerTime) {
        if self.passing_since.is_some() {
            self.set_passing_since(Some(now));
        }
    }
}

impl Ledger {
    /// Begins or ends the hold of a standing vote whose count has changed. Does nothing for other proposals.
    pub(crate) fn watch_hold(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) {
        let voting = self.agenda.voting(no);
        let Some((record, voting)) = voting.filter(|(_, voting)| voting.frozen.is_standing()) else {
            return;
        };
        let (poll, rules) = (&voting.poll, voting.frozen.rules(record.round_of_series()));
        let is_passing = poll.support(&rules).decide(poll.tally().outcome(&rules), &rules) == Outcome::Approved;
        if is_passing != record.passing_since.is_some() {
            let mut record = record.clone();
            record.set_passing_since(is_passing.then_some(tx.time));
            self.agenda.update_record(tx, record);
        }
    }

    /// Restarts all holds after a restore. Ballots against a proposal may be lost, and nobody could vote meanwhile.
    pub(crate) fn restart_holds(&mut self, tx: &mut Transaction<'_>) {
        let records = self.agenda.records();
        let held = records.filter(|record| record.closed.is_none() && record.passing_since.is_some());
        for mut record in held.cloned().collect::<Vec<_>>() {
            record.restart_hold(tx.time);
            self.agenda.update_record(tx, record);
        }
    }
}
