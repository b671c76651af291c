//! What follows a closing: another round, arbitration, or carrying out the decision.
//!
//! In a cluster with a committee, nothing follows before the closing's certificate is recorded.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_crypto::claims::Step;
use serde::{Deserialize, Serialize};

use crate::approvals::check_required_rule;
use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input, written};
use crate::documents::{ProposalSettings, read_document};
use crate::memory::{Ledger, SignerEffect};
use crate::refusals::{OracleTask, Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, ArchiveError, ChangesRecord, ClosingRecord, CommandError, CommandResult, CommitteeChange, Effect,
    GivenKeyBallots, ProposalRecord, SignerUse, Tally, Transaction, UndoRecord, key, outcome_of, record,
};
use crate::types::{
    AuthorizedGroup, Category, LedgerTime, Level, Ordinal, Outcome, Principal, ProposalNo, ProposalType, RoundCause,
    Status,
};

/// An arbiter's ruling.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RulingRecord {
    /// The document of the arbiter's act. The closing's statement contains its digest.
    pub document: String,
    /// The arbiter's signed statement. Present in clusters with a committee.
    pub statement: Option<String>,
}

record!(RulingRecord in Rulings, "ruling", key::closing(ordinal: Ordinal));

/// A report on the results of a decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EffectivenessRecord {
    /// Whether the decision had the intended effect.
    pub effective: bool,
    pub report: String,
    /// Who reported.
    pub by: Principal,
    /// When it was reported.
    pub at: LedgerTime,
}

record!(EffectivenessRecord in Effectiveness, "effectiveness report", key::proposal(no: ProposalNo));

impl ProposalRecord {
    /// Returns the change of the committee that the proposal asks for.
    pub(crate) const fn committee_change(&self) -> Option<&CommitteeChange> {
        match &self.effect {
            Some(Effect::Committee(change)) => Some(change),
            _ => None,
        }
    }

    /// Returns the time until which an approved decision can be appealed. The second decision after an appeal is final
    /// at once.
    pub fn final_after(&self, closed_at: LedgerTime) -> LedgerTime {
        match &self.frozen {
            Some(frozen) if !self.is_second => closed_at.plus_s(frozen.policy.appeal_window_s),
            _ => closed_at,
        }
    }

    /// Returns the beginning of the appeal window, once voting has ended.
    pub(crate) fn appeals_begin(&self) -> Option<LedgerTime> {
        self.closed.as_ref().map(|closed| self.appeals_from.unwrap_or(closed.at))
    }

    pub(crate) fn appeals_end(&self) -> Option<LedgerTime> {
        self.appeals_begin().map(|begin| self.final_after(begin))
    }

    /// Returns the first time at which an approved decision can be carried out.
    pub(crate) fn executable_from(&self) -> LedgerTime {
        let delay_s = self.frozen.as_ref().map_or(0, |frozen| frozen.policy.implementation_delay_s);
        let from = self.implemented_from.or_else(|| self.appeals_end());
        from.map_or(LedgerTime(u64::MAX), |from| from.plus_s(delay_s))
    }
}

input! {
    /// Approve or reject a proposal on which voters reached no consensus, as the arbiter that the policy names
    ///
    /// This is possible after the last round of voting, while the proposal has the status `escalated`.
    Rule {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// Whether the proposal is approved. If not, it is rejected.
        approve: bool,
        /// The reason for the ruling.
        reason: String,
    }
}

impl Operation for Rule {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "rule",
        "POST /proposals/{id}/ruling",
        AuthorizedGroup::Arbiter,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no, approve, .. } = self;
        let ruling = RulingRecord {
            document: written(&BTreeMap::from([(Self::DECLARED.name, &self)])),
            statement: caller.statement.map(str::to_owned),
        };
        let record = ledger.proposal_in_status(tx, no, &[Status::Escalated], Reason::RuledOn)?;
        let arbiter = record.frozen.as_ref().and_then(|frozen| frozen.policy.arbiter.clone());
        let refused = Reason::Rule { proposal: no, arbiter };
        Self::admit(ledger, tx, caller, PermissionSubject::Proposal(&record), refused)?;
        let outcome = if approve { Outcome::Approved } else { Outcome::Rejected };
        let digest = Digest::of(&ruling.document);
        ledger.close_again(tx, record, outcome, Some(digest))?;
        tx.put(Ordinal(ledger.core.closings), &ruling);
        Ok(Receipt::Stepped { proposal: no, status: outcome.status() })
    }
}

input! {
    /// Vote again on a proposal that was halted because too many ballots were suspicious
    ///
    /// First find out why the ballots were suspicious. To give up the proposal instead, cancel it.
    ///
    /// A secret vote can be repeated as well, if its ballots were not decrypted within a day.
    Resume {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
    }
}

impl Operation for Resume {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "resume",
        "POST /proposals/{id}/resume",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::ResumeProposals)?;
        ledger.check_is_not_minuted(tx, no)?;
        let record = match ledger.undecrypted_vote(tx, no)? {
            Some(record) => record,
            None => ledger.proposal_in_status(tx, no, &[Status::Halted], Reason::Resumed)?,
        };
        let ordinal = record.closed.as_ref().map_or(Ordinal(0), |closed| closed.ordinal);
        ledger.begin_round(tx, record, ordinal, RoundCause::Replacement)?;
        Ok(Receipt::Stepped { proposal: no, status: ledger.stored_proposal(tx, no)?.status })
    }
}

input! {
    /// Report whether a decision had the intended effect, and close the proposal
    ///
    /// This is the last step of a proposal that was carried out.
    ReportEffect {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// Whether the decision had the intended effect.
        effective: bool,
        /// A description of the effect.
        report: String,
    }
}

impl Operation for ReportEffect {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "report_effect",
        "POST /proposals/{id}/effectiveness",
        AuthorizedGroup::AuthorOrOracle,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no, effective, report } = self;
        let mut record = ledger.proposal_in_status(tx, no, &[Status::Monitoring], Reason::ReportedOn)?;
        let refused = ledger.only_oracles(OracleTask::ReportOn(no));
        Self::admit(ledger, tx, caller, PermissionSubject::Proposal(&record), refused)?;
        let at = tx.time;
        let by = caller.by.clone();
        tx.put(no, &EffectivenessRecord { effective, report, by, at });
        ledger.move_to(tx, &mut record, Status::Closed);
        Ok(Receipt::Stepped { proposal: no, status: Status::Closed })
    }
}

impl Ledger {
    /// Returns true if the committee still has to certify the proposal's last closing.
    pub(crate) fn awaits_certificate(&self, record: &ProposalRecord) -> bool {
        self.committee.is_some() && record.awaits_certificate(self.certified_from)
    }

    /// Starts what follows a final closing: another round, arbitration, or carrying out the decision.
    pub(crate) fn follow_closing(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        ordinal: Ordinal,
        closing: &ClosingRecord,
        certified: bool,
    ) -> Result<(), ArchiveError> {
        // `end_proposal` sets `next_at` if ledger time was set back to before the opening of this round. The round is
        // then repeated.
        if record.next_at.is_some() {
            return self.begin_round(tx, record, ordinal, RoundCause::Replacement);
        }
        let frozen = record.frozen.as_ref();
        // The ballots of a secret vote say nothing about the conduct of its voters.
        if frozen.is_some_and(|frozen| frozen.joint_key.is_none()) {
            self.core.unsettled.push(ordinal);
        }
        if closing.followed {
            return self.begin_round(tx, record, ordinal, RoundCause::Next);
        }
        match closing.outcome {
            Outcome::Halted => {
                tx.put(record.no, &record);
                return Ok(());
            }
            Outcome::Escalated => {
                let review_s = record.frozen.as_ref().map_or(0, |frozen| frozen.policy.review_period_s);
                record.next_at = Some(tx.time.plus_s(review_s));
                return self.store_pending(tx, record);
            }
            Outcome::Approved
            | Outcome::Rejected
            | Outcome::NoQuorum
            | Outcome::Expired
            | Outcome::Cancelled
            | Outcome::Contested
            | Outcome::NoConsensus
            | Outcome::Sealed => {}
        }
        if closing.outcome == Outcome::Approved {
            tx.record_conflict(&record)?;
        }
        self.add_consensus_event(tx, closing, record.frozen.as_ref(), certified);
        self.sign_with_certificate(tx, &record)?;
        match closing.outcome {
            // An approval can be used at once.
            Outcome::Approved if record.kind == ProposalType::Approval => self.implement(tx, record, tx.time),
            Outcome::Approved => self.begin_implementation(tx, record, &closing.tally),
            Outcome::Rejected
            | Outcome::NoQuorum
            | Outcome::Expired
            | Outcome::Cancelled
            | Outcome::Contested
            | Outcome::NoConsensus
            | Outcome::Escalated
            | Outcome::Halted
            | Outcome::Sealed => self.undo_emergency_action(tx, record),
        }
    }

    /// Stores a proposal, and adds it to the agenda if it has an automatic step.
    fn store_pending(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord) -> Result<(), ArchiveError> {
        tx.put(record.no, &record);
        if record.next_at.is_some() {
            let space = tx.space_of(record.no)?;
            self.agenda.add(tx, record, space);
        }
        Ok(())
    }

    /// Starts to carry out an approved decision. Emergency actions that are backed are carried out at once. If the decision
    /// was already carried out, only monitoring follows. All other decisions wait until the appeal window ends.
    fn begin_implementation(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        tally: &Tally,
    ) -> Result<(), ArchiveError> {
        self.restart_window_if_late(&mut record, tx.time);
        let final_after = record.appeals_begin().map(|begin| record.final_after(begin.min(tx.time)));
        let is_urgent = record.category == Category::Emergency && tx.is_backed(&record, tally)?;
        if is_urgent || record.executed_at.is_some() {
            if record.executed_at.is_none() {
                self.carry_out_effect(tx, &mut record)?;
            }
            self.move_to(tx, &mut record, Status::Executed);
            return self.monitor_after(tx, record, final_after);
        }
        record.next_at = final_after;
        self.store_pending(tx, record)
    }

    /// Starts to monitor a decision that was carried out, as soon as it can no longer be appealed.
    fn monitor_after(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        final_after: Option<LedgerTime>,
    ) -> Result<(), ArchiveError> {
        if final_after.is_some_and(|final_after| final_after > tx.time) {
            record.next_at = final_after;
        } else {
            record.next_at = None;
            self.move_to(tx, &mut record, Status::Monitoring);
        }
        self.store_pending(tx, record)
    }

    /// Undoes the changes of an emergency action that was carried out at once but not approved again after an appeal.
    fn undo_emergency_action(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord) -> Result<(), ArchiveError> {
        let no = record.no;
        let undo = tx.read::<UndoRecord>(no)?;
        if let Some(undo) = undo.filter(|_| record.executed_at.is_some()) {
            let is_replaced = tx.decision_after(no)?.is_some();
            tx.remove::<UndoRecord>(no);
            if !is_replaced {
                self.apply_effect(tx, no, undo.effect)?;
            }
            let payload = Digest::of(no.to_string());
            let space = tx.space_of(record.no)?;
            self.add_audit_entry(tx, "system", "compensation", payload, "ok", space);
        }
        tx.put(no, &record);
        Ok(())
    }

    fn carry_out_effect(&mut self, tx: &mut Transaction<'_>, record: &mut ProposalRecord) -> Result<(), ArchiveError> {
        let no = record.no;
        tx.record_conflict(record)?;
        record.executed_at = Some(tx.time);
        let Some(effect) = record.effect.clone() else {
            return Ok(());
        };
        if let Some(changes @ ChangesRecord { found_conflict: Some((later, _)), .. }) = tx.read::<ChangesRecord>(no)? {
            tx.put(no, &ChangesRecord { conflict: Some(later), ..changes });
            return Ok(());
        }
        if self.core.level.records_executions() {
            let space = tx.space_of(record.no)?;
            self.add_audit_entry(tx, "system", "execution", record.digest, "ok", space);
        }
        if let Some(effect) = self.apply_effect(tx, no, effect)? {
            tx.put(no, &UndoRecord { effect });
        }
        Ok(())
    }

    /// Carries out the automatic step that is due for a proposal.
    pub(crate) fn advance_proposal(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let Some(open) = self.agenda.remove_proposal(tx, no) else {
            return Ok(());
        };
        let mut record = open.record;
        let due = record.next_at.take().unwrap_or(tx.time);
        match record.status {
            Status::Appealed if tx.has_enough_appellants(&record)? => self.grant_appeal(tx, record),
            Status::Approved | Status::Appealed => self.implement(tx, record, due),
            Status::Implementation => match outcome_of(self.signer_effect(tx, &record))? {
                Ok(for_signer) => self.execute(tx, record, for_signer),
                // The signer does not accept the decision. The step `execute` returns the reason.
                Err(_) => {
                    tx.put(no, &record);
                    Ok(())
                }
            },
            Status::Executed => {
                self.move_to(tx, &mut record, Status::Monitoring);
                Ok(())
            }
            Status::Escalated => self.close_again(tx, record, Outcome::NoConsensus, None),
            status @ (Status::Draft
            | Status::Review
            | Status::Voting
            | Status::Halted
            | Status::Rejected
            | Status::NoQuorum
            | Status::NoConsensus
            | Status::Expired
            | Status::Cancelled
            | Status::Monitoring
            | Status::Closed) => {
                Err(ArchiveError { reason: format!("{no} is {} and has no automatic step", status.as_str()) })
            }
        }
    }

    /// Makes a decision final. The decision is carried out after the policy's delay. If its effects are outside the
    /// ledger, the proposal waits until somebody acknowledges that the decision was carried out.
    pub(crate) fn implement(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        from: LedgerTime,
    ) -> Result<(), ArchiveError> {
        if record.executed_at.is_some() {
            record.next_at = None;
            self.move_to(tx, &mut record, Status::Monitoring);
            return Ok(());
        }
        tx.record_conflict(&record)?;
        record.implemented_from = Some(from);
        let acts = record.effect.is_some() || record.signer_use == Some(SignerUse::Define);
        record.next_at = acts.then(|| record.executable_from());
        self.move_to(tx, &mut record, Status::Implementation);
        self.store_pending(tx, record)
    }

    fn execute(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        for_signer: Option<SignerEffect>,
    ) -> Result<(), ArchiveError> {
        if let Some(effect) = for_signer {
            self.apply_signer_effect(tx, effect)?;
        }
        self.carry_out_effect(tx, &mut record)?;
        self.move_to(tx, &mut record, Status::Executed);
        self.monitor_after(tx, record, None)
    }

    /// Acknowledges that a decision was carried out outside the ledger. This is possible after the appeal window and
    /// the policy's delay.
    pub(crate) fn acknowledge(
        &mut self,
        tx: &mut Transaction<'_>,
        record: ProposalRecord,
    ) -> Result<Status, CommandError> {
        let no = record.no;
        if record.kind == ProposalType::Approval && no.0 <= self.core.proposals_restored {
            return Err(Refusal::violation("once", Reason::UseForgotten).into());
        }
        self.check_use_until(tx, no)?;
        if self.awaits_certificate(&record) {
            return Err(Refusal::NotCertified { proposal: no }.into());
        }
        if record.kind == ProposalType::Approval && self.core.level.ignores_lapsed_approvals() {
            self.check_approvals_are_valid(tx, &record)?;
            let settings = tx.read::<ProposalSettings>(no)?;
            let space = tx.space_of(no)?;
            check_required_rule(tx.before, space.as_ref(), &settings.unwrap_or_default())?;
        }
        let until = record.executable_from();
        if tx.time < until || record.status == Status::Approved {
            return Err(Refusal::TooEarly { proposal: no, action: Reason::Stepped(Step::Execute), until }.into());
        }
        let for_signer = self.signer_effect(tx, &record)?;
        // The proposal may still have an automatic step. Remove it, since it would carry out the decision a second
        // time.
        let open = self.agenda.remove_proposal(tx, no);
        let record = open.map_or(record, |open| open.record);
        self.execute(tx, record, for_signer)?;
        Ok(Status::Monitoring)
    }

    /// Opens another round for the same electors with the same voting power. It has the same length, unless that is too short
    /// for a second vote. If the previous round took place before the cluster had a committee, only attested electors remain.
    pub(crate) fn begin_round(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        ordinal: Ordinal,
        begins: RoundCause,
    ) -> Result<(), ArchiveError> {
        let no = record.no;
        if !self.can_meeting_repeat(tx, &record)? {
            return self.cancel_unrepeatable(tx, record);
        }
        if !self.renew_key(tx, &mut record, ordinal, begins) {
            return Ok(());
        }
        let missing = |what: &str| ArchiveError { reason: format!("{no} is voted on again and has no {what}") };
        let closing = tx.read::<ClosingRecord>(ordinal)?.ok_or_else(|| missing("closing"))?;
        let mut electorate = tx.electorate(no)?.ok_or_else(|| missing("electorate"))?;
        let frozen = record.frozen.as_mut().ok_or_else(|| missing("record of its opening"))?;
        let period_ms = frozen.round_ms().max(frozen.round_ms_min(begins == RoundCause::Appeal));
        frozen.opened_at = tx.time;
        if frozen.meeting.is_none() {
            frozen.deadline = tx.time.plus_ms(period_ms);
        }
        if self.committee.is_some() && ordinal < self.certified_from {
            electorate = self.only_attested(electorate);
            let quorum = read_document(tx.before, no)?.quorum;
            frozen.set_electorate(&electorate, quorum);
            tx.put_electorate(no, &electorate.electors, self.core.level)?;
        }
        frozen.voting_digest = frozen.binding(record.digest);
        let frozen = frozen.clone();
        record.enter_round(begins);
        record.earlier_ballots = self.ballot_number(no, record.earlier_ballots, closing.ballots);
        (record.closing_since, record.closed, record.next_at) = (None, None, None);
        (record.passing_since, record.appeals_from) = (None, None);
        let given_since = record.given_keys.map(|given| given.since.min(tx.time));
        record.given_keys = given_since.map(GivenKeyBallots::since);
        record.supersedes = match begins {
            RoundCause::Next => None,
            RoundCause::Replacement | RoundCause::Appeal => Some(ordinal),
        };
        record.is_verified &= begins != RoundCause::Appeal;
        let space = tx.space_of(record.no)?;
        self.agenda.add(tx, record.clone(), space);
        self.keep_voting(tx, &mut record);
        self.use_key(tx, no, record.round, &frozen);
        let hides_answers = self.hides_answers(tx, no)?;
        let earlier = record.earlier_ballots;
        let mut voting = self.fresh_voting(&electorate, frozen, earlier, hides_answers);
        self.record_absent_electors(tx, &record, &electorate, &mut voting);
        tx.put(no, &voting.poll.tally());
        self.agenda.begin_voting(record, voting);
        self.repeat_in_meeting(tx, no)
    }

    /// Cancels a vote whose meeting cannot repeat it.
    fn cancel_unrepeatable(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
    ) -> Result<(), ArchiveError> {
        self.release_key(tx, record.frozen.as_ref());
        if record.status != Status::Cancelled {
            let last = record.closed.as_ref().map(|closed| closed.ordinal);
            if self.committee.is_none() || last >= Some(self.certified_from) {
                return self.close_again(tx, record, Outcome::Cancelled, None);
            }
            // A new closing would need a certificate, but the committee cannot recount ballots from before its founding.
            self.move_to(tx, &mut record, Status::Cancelled);
        }
        record.next_at = None;
        tx.put(record.no, &record);
        Ok(())
    }

    /// Returns the record of a proposal, whether it is open or not.
    pub(crate) fn proposal_record(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
    ) -> Result<Option<ProposalRecord>, ArchiveError> {
        match self.agenda.get(no) {
            Some(open) => Ok(Some(open.record.clone())),
            None => tx.read::<ProposalRecord>(no),
        }
    }

    /// Like [`Ledger::proposal_record`], but refuses an unknown proposal.
    pub(crate) fn stored_proposal(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<ProposalRecord, CommandError> {
        let record = self.proposal_record(tx, no)?;
        Ok(record.ok_or_else(|| Refusal::unknown_proposal(no))?)
    }

    /// Returns a proposal that has one of these statuses. Fails if its last closing still needs a certificate.
    pub(crate) fn proposal_in_status(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
        statuses: &[Status],
        action: Reason,
    ) -> Result<ProposalRecord, CommandError> {
        let record = self.stored_proposal(tx, no)?;
        if !statuses.contains(&record.status) {
            return Err(Refusal::IllegalTransition { proposal: no, status: record.status, action }.into());
        }
        if self.awaits_certificate(&record) {
            return Err(Refusal::NotCertified { proposal: no }.into());
        }
        Ok(record)
    }
}
