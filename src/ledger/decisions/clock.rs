//! Correcting ledger time after clocks were wrong.
//!
//! Ledger time never goes back by itself. If the clocks of all nodes were ahead, it stands still until they have caught
//! up, and no deadline passes until then. To end this, an administrator signs a command that corrects it, after the
//! clocks were fixed. Ledger time then becomes the leader's timestamp of that command, so nobody can choose it freely.
//! The command contains the wrong ledger time, so it has an effect only once, and only while that time is in force.
//!
//! Closed votes stay closed, used approvals stay used, and verdicts stay. Everything that began under the wrong time and has
//! not ended begins again: rounds of voting, and the periods for appeals, reviews and objections. Seats sign nothing
//! for a decision whose waits the wrong time has ended, until these waits have passed once more.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, AgentRecord, AgentSummary, AppealRecord, Archive, ArchiveError, CommandResult, ProposalRecord,
    Record, Transaction,
};
use crate::types::{AuthorizedGroup, LedgerTime, Level, Outcome, ProposalNo, Status};
use crate::verdicts::heads::UnsignedHead;

input! {
    /// Set the cluster's time back to real time, after the clocks of all nodes were ahead
    ///
    /// Correct the clocks first. Voting rounds that opened while the clocks were ahead start again.
    CorrectTime {
        /// The current, wrong time of the cluster (`ledger_time` in `/status`).
        #[serde(with = "crate::refusals::moment")]
        ledger_time: LedgerTime,
    }
}

impl Operation for CorrectTime {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "correct_time",
        "POST /cluster/time",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { ledger_time: wrong_time } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::CorrectTime)?;
        if wrong_time != tx.time {
            let (named, now) = (wrong_time.rfc3339(), tx.time.rfc3339());
            return Err(Refusal::mismatch("ledger_time", named, now).into());
        }
        tx.time = tx.stamp;
        ledger.core.time = tx.time;
        ledger.core.corrected_at = tx.time;
        let open: Vec<_> = ledger.agenda.records().map(|record| record.no).collect();
        for no in open {
            ledger.restart_period(tx, no)?;
        }
        ledger.key_stock.correct_time(tx);
        ledger.correct_objections(tx)?;
        ledger.correct_unacknowledged(tx)?;
        ledger.correct_reports(tx)?;
        UnsignedHead::correct_all(tx)?;
        ledger.conduct.correct_time(wrong_time, tx.time);
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Restarts the period for which an open proposal waits, if it began later than the corrected time.
    fn restart_period(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let now = tx.time;
        let opened_later = |record: &ProposalRecord| {
            let opened_at = record.frozen.as_ref().map(|frozen| frozen.opened_at);
            record.status == Status::Voting && opened_at > Some(now)
        };
        let Some(open) = self.agenda.get(no) else {
            return Ok(());
        };
        // A round that opened later than the corrected time is closed, and repeated.
        if opened_later(&open.record) {
            return self.close(tx, no, Outcome::Cancelled);
        }
        let mut record = open.record.clone();
        if matches!(record.status, Status::Draft | Status::Review) {
            return self.reschedule_next_vote(tx, record);
        }
        if record.status == Status::Voting {
            // The deadline may have passed only because of the wrong time.
            record.closing_since = None;
            record.passing_since = record.passing_since.map(|since| since.min(now));
        } else {
            let latest = now.plus_s(record.period_s());
            record.next_at = record.next_at.map(|at| at.min(latest));
            record.implemented_from = record.implemented_from.map(|from| from.min(now));
        }
        if record.status == Status::Appealed
            && let Some(mut appeal) = tx.read::<AppealRecord>(no)?
        {
            appeal.until = record.next_at.unwrap_or(appeal.until);
            tx.put(no, &appeal);
        }
        self.agenda.update_record(tx, record);
        Ok(())
    }

    /// Corrects decisions that wait until somebody acknowledges them. They have no automatic step, so they are not on
    /// the agenda.
    fn correct_unacknowledged(&self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let now = tx.time;
        let mut waiting = Vec::new();
        ProposalRecord::each(tx.before, &[], None, |_, record: ProposalRecord| {
            if record.status == Status::Implementation
                && record.next_at.is_none()
                && record.implemented_from > Some(now)
            {
                waiting.push(record);
            }
            Ok(())
        })?;
        for mut record in waiting {
            record.implemented_from = Some(now);
            tx.put(record.no, &record);
        }
        Ok(())
    }

    /// Corrects reports whose time is in the future. Until that time, all new reports would be refused because they are
    /// older.
    fn correct_reports(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let now = tx.time.0;
        let is_ahead = |agent: &&AgentSummary| {
            let (report, stake) = (agent.report(), agent.stake());
            report.is_some_and(|report| report.measured_at > now) || stake.is_some_and(|stake| stake.measured_at > now)
        };
        let ahead: Vec<_> = self.agents.iter().filter(is_ahead).map(|agent| agent.id.clone()).collect();
        for id in ahead {
            let Some(mut agent) = tx.read::<AgentRecord>(&id)? else {
                continue;
            };
            if let Some(report) = &mut agent.report {
                report.measured_at = report.measured_at.min(now);
            }
            if let Some(stake) = &mut agent.stake {
                stake.measured_at = stake.measured_at.min(now);
            }
            self.store_agent(tx, &agent);
        }
        Ok(())
    }
}

impl ProposalRecord {
    /// Returns the end of an approval's appeal window, review and delay, if they begin at a correction of the time.
    pub(crate) fn waits_end_after(&self, archive: &dyn Archive, now: LedgerTime) -> Result<LedgerTime, ArchiveError> {
        let is_approved = self.closed.as_ref().is_some_and(|it| it.outcome == Outcome::Approved);
        let Some(policy) = self.frozen.as_ref().filter(|_| is_approved).map(|it| &it.policy) else {
            return Ok(now);
        };
        let mut end = now.plus_s(policy.implementation_delay_s);
        if !self.is_second {
            let review_s = AppealRecord::read(archive, self.no)?.map_or(0, |_| policy.review_period_s);
            end = end.plus_s(policy.appeal_window_s).plus_s(review_s);
        }
        Ok(end)
    }

    /// Returns the length of the period for which a decided proposal waits, in seconds.
    fn period_s(&self) -> u64 {
        let Some(frozen) = &self.frozen else { return 0 };
        let policy = &frozen.policy;
        match self.status {
            Status::Approved | Status::Executed if !self.is_second => policy.appeal_window_s,
            Status::Appealed if frozen.elector_rights().is_some() => policy.review_period_s.max(policy.appeal_window_s),
            Status::Escalated | Status::Appealed => policy.review_period_s,
            Status::Implementation => policy.implementation_delay_s,
            Status::Draft
            | Status::Review
            | Status::Voting
            | Status::Halted
            | Status::Approved
            | Status::Rejected
            | Status::NoQuorum
            | Status::NoConsensus
            | Status::Expired
            | Status::Cancelled
            | Status::Executed
            | Status::Monitoring
            | Status::Closed => 0,
        }
    }
}
