//! Appeals against approved decisions.
//!
//! An elector can appeal once, within the appeal window, and must give reasons. Further electors join the same appeal.
//! The decision is not carried out until the appeal is decided. The policy's reviewers and administrators can record
//! their findings and a hearing. They either uphold the decision or have the proposal voted on again. If they do not
//! decide within the review period, the electors vote again if [enough have appealed](appellants). Otherwise the
//! decision is upheld. The decision after a second vote is final.
//!
//! With [elector rights](crate::ElectorRights), a dismissal answers only those who have appealed so far. The others can
//! begin a new appeal until the window ends.

mod appellants;

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, AppealDecision, AppealRecord, Appellant, ArchiveError, CommandError, CommandResult, ProposalRecord,
    Transaction,
};
use crate::types::{AuthorizedGroup, LedgerTime, Level, Ordinal, Principal, ProposalNo, RoundCause, Status};

/// The number of appellants whose grounds are kept.
pub const APPELLANTS_MAX: usize = 100;
const APPEALABLE: [Status; 3] = [Status::Approved, Status::Executed, Status::Appealed];
/// A certificate that takes longer than this, or than a tenth of the appeal window, begins the window again.
const CERTIFICATE_MS_MAX: u64 = 1_000;

input! {
    /// Appeal against an approved decision
    ///
    /// This is possible until the appeal window of the policy ends. The decision is not carried out until a reviewer
    /// has decided on the appeal. If nobody decides in time, and as many electors have appealed as supported the decision,
    /// all vote again.
    Appeal {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The reasons for the appeal.
        grounds: String,
    }
}

impl Operation for Appeal {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "appeal",
        "POST /proposals/{id}/appeals",
        AuthorizedGroup::Elector,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no, grounds } = self;
        let record = ledger.proposal_in_status(tx, no, &APPEALABLE, Reason::AppealedAgainst)?;
        Self::admit(ledger, tx, caller, PermissionSubject::Proposal(&record), Reason::Appeal(no))?;
        let agent = caller.agent(Reason::Appeal(no))?.clone();
        let until = record.appeals_end().unwrap_or_default();
        if record.is_second || tx.time > until {
            return Err(Refusal::TooLate { proposal: no, action: Reason::AppealedAgainst, until }.into());
        }
        let joins_appeal = record.status == Status::Appealed;
        let mut appeal = match tx.read::<AppealRecord>(no)? {
            Some(pending) if joins_appeal => pending,
            earlier => AppealRecord::after(earlier, review_deadline(&record, tx.time)),
        };
        if tx.has_appealed(no, &appeal, &agent)? {
            return Err(Refusal::AlreadyAppealed { agent, proposal: no }.into());
        }
        if appeal.appellants.len() < APPELLANTS_MAX {
            appeal.appellants.push(Appellant { agent, grounds, at: tx.time });
            tx.put(no, &appeal);
        } else if ledger.core.level.counts_further_appellants() {
            tx.add_further_appellant(no, &appeal, &agent);
        } else {
            let max = APPELLANTS_MAX;
            return Err(Refusal::violation("appellants_max", Reason::Appellants { max }).into());
        }
        if !joins_appeal {
            ledger.wait_in(tx, record, Status::Appealed, appeal.until)?;
        }
        Ok(Receipt::Stepped { proposal: no, status: Status::Appealed })
    }
}

input! {
    /// Record what you found out about an appeal, before you decide on it
    ///
    /// This step is optional. An appeal has the id of its proposal.
    ReviewAppeal {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// Your findings.
        findings: String,
    }
}

impl Operation for ReviewAppeal {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "review_appeal",
        "POST /appeals/{id}/review",
        AuthorizedGroup::Reviewer,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        ledger.update_appeal::<Self>(tx, caller, self.proposal, |appeal| {
            appeal.findings = Some(self.findings);
        })
    }
}

input! {
    /// Record the minutes of the hearing about an appeal, before you decide on it
    ///
    /// This step is optional. An appeal has the id of its proposal.
    HearAppeal {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The minutes of the hearing.
        minutes: String,
    }
}

impl Operation for HearAppeal {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "hear_appeal",
        "POST /appeals/{id}/hearing",
        AuthorizedGroup::Reviewer,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        ledger.update_appeal::<Self>(tx, caller, self.proposal, |appeal| {
            appeal.minutes = Some(self.minutes);
        })
    }
}

input! {
    /// Decide on an appeal: confirm the decision, or let the electors vote again
    ///
    /// If you confirm it, those who have not appealed yet can do so until the appeal window ends. The electors can vote
    /// again only once. There is no appeal against the second result.
    DecideAppeal {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// Whether the electors vote again. If not, the decision is confirmed.
        revote: bool,
        /// The reason for the decision.
        reason: String,
    }
}

impl Operation for DecideAppeal {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "decide_appeal",
        "POST /appeals/{id}/decision",
        AuthorizedGroup::Reviewer,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no, revote, reason } = self;
        let (record, mut appeal) = ledger.appeal_under_review::<Self>(tx, caller, no)?;
        let (by, at) = (caller.by.clone(), tx.time);
        appeal.decision = Some(AppealDecision { revote, reason, by, at });
        tx.put(no, &appeal);
        ledger.agenda.remove_proposal(tx, no);
        let status = if revote {
            ledger.vote_again(tx, record)?;
            Status::Voting
        } else if let Some(until) = record.appeals_go_on_until(at) {
            let status = if record.executed_at.is_some() { Status::Executed } else { Status::Approved };
            ledger.wait_in(tx, record, status, until)?;
            status
        } else {
            let executed = record.executed_at.is_some();
            ledger.implement(tx, record, at)?;
            if executed { Status::Monitoring } else { Status::Implementation }
        };
        Ok(Receipt::Stepped { proposal: no, status })
    }
}

impl Transaction<'_> {
    fn appeal(&self, no: ProposalNo) -> Result<AppealRecord, ArchiveError> {
        let appeal = self.read::<AppealRecord>(no)?;
        appeal.ok_or_else(|| ArchiveError {
            reason: format!("{no} has the status `appealed` and no record of an appeal"),
        })
    }
}

impl AppealRecord {
    /// Begins an appeal that reviewers can decide until `until`.
    fn after(dismissed: Option<Self>, until: LedgerTime) -> Self {
        let dismissed = dismissed.map_or_else(Vec::new, |mut last| {
            let mut all = std::mem::take(&mut last.dismissed);
            all.push(last);
            all
        });
        Self { appellants: Vec::new(), until, findings: None, minutes: None, decision: None, dismissed }
    }
}

impl ProposalRecord {
    /// Returns the end of the appeal window, if further electors can appeal after a dismissal at `now`.
    pub(crate) fn appeals_go_on_until(&self, now: LedgerTime) -> Option<LedgerTime> {
        self.frozen.as_ref()?.elector_rights()?;
        // The closing can be in the future if ledger time was set back.
        Some(self.final_after(self.appeals_begin()?.min(now))).filter(|until| now <= *until)
    }
}

impl Ledger {
    /// Begins the appeal window again if the certificate is late, since appeals are refused until it is recorded. After a
    /// prompt certificate, the window ends at the `final_after` of the statement.
    pub(crate) fn restart_window_if_late(&self, record: &mut ProposalRecord, certified_at: LedgerTime) {
        let Some((begin, end)) = record.appeals_begin().zip(record.appeals_end()) else {
            return;
        };
        let prompt_ms = (end.0.saturating_sub(begin.0) / 10).min(CERTIFICATE_MS_MAX);
        if self.core.level.has_verdicts() && begin < end && certified_at > begin.plus_ms(prompt_ms) {
            record.appeals_from = Some(certified_at);
        }
    }

    /// Begins the appeal windows again that were open in a snapshot, since the restore may have lost appeals.
    pub(crate) fn restart_appeal_windows(
        &mut self,
        tx: &mut Transaction<'_>,
        snapshot_at: LedgerTime,
    ) -> Result<(), ArchiveError> {
        for no in self.verdicts.proposals() {
            let is_open = |record: &ProposalRecord| {
                APPEALABLE.contains(&record.status)
                    && record.appeals_end() > record.appeals_begin()
                    && record.appeals_end() >= Some(snapshot_at)
            };
            let Some(mut record) = self.proposal_record(tx, no)?.filter(is_open) else {
                continue;
            };
            record.appeals_from = Some(tx.time);
            if !self.awaits_certificate(&record) {
                record.next_at = record.next_at.max(record.appeals_end());
            }
            if let (Status::Appealed, Some(until)) = (record.status, record.next_at) {
                tx.put(no, &AppealRecord { until, ..tx.appeal(no)? });
            }
            self.agenda.update_record(tx, record);
        }
        Ok(())
    }

    /// Grants an appeal that no reviewer has decided.
    pub(crate) fn grant_appeal(
        &mut self,
        tx: &mut Transaction<'_>,
        record: ProposalRecord,
    ) -> Result<(), ArchiveError> {
        let decision = AppealDecision { revote: true, reason: String::new(), by: Principal::System, at: tx.time };
        let appeal = AppealRecord { decision: Some(decision), ..tx.appeal(record.no)? };
        tx.put(record.no, &appeal);
        self.vote_again(tx, record)
    }

    fn vote_again(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord) -> Result<(), ArchiveError> {
        let ordinal = record.closed.as_ref().map_or(Ordinal(0), |closed| closed.ordinal);
        self.undo_accuracy_changes(tx, record.no)?;
        self.begin_round(tx, record, ordinal, RoundCause::Appeal)
    }

    /// Lets a decision wait for the end of a review or of its appeal window.
    fn wait_in(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        status: Status,
        until: LedgerTime,
    ) -> Result<(), ArchiveError> {
        record.next_at = Some(until);
        self.move_to(tx, &mut record, status);
        let space = tx.space_of(record.no)?;
        self.agenda.add(tx, record, space);
        Ok(())
    }

    /// Lets a reviewer add information to an appeal.
    fn update_appeal<O: Operation>(
        &mut self,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        no: ProposalNo,
        update: impl FnOnce(&mut AppealRecord),
    ) -> CommandResult {
        let (_, mut appeal) = self.appeal_under_review::<O>(tx, caller, no)?;
        update(&mut appeal);
        tx.put(no, &appeal);
        Ok(Receipt::Done)
    }

    fn appeal_under_review<O: Operation>(
        &self,
        tx: &Transaction<'_>,
        caller: Caller<'_>,
        no: ProposalNo,
    ) -> Result<(ProposalRecord, AppealRecord), CommandError> {
        let record = self.proposal_in_status(tx, no, &[Status::Appealed], Reason::Reviewed)?;
        O::admit(self, tx, caller, PermissionSubject::Proposal(&record), Reason::Review(no))?;
        Ok((record, tx.appeal(no)?))
    }
}

fn review_deadline(record: &ProposalRecord, now: LedgerTime) -> LedgerTime {
    let review_s = record.frozen.as_ref().map_or(0, |frozen| frozen.policy.review_period_s);
    now.plus_s(review_s).max(record.appeals_go_on_until(now).unwrap_or(now))
}
