//! A suspension can be carried out before it is final, and takes its target's vote away. The rules here keep others from
//! using that: an author cannot make the second vote depend on the target, and no removal is decided without it.

use crate::documents::{Document, LedgerChange, ProposalSettings};
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::tables::{ArchiveError, CommandError, Effect, FrozenTerms, ProposalRecord, Transaction};
use crate::types::{AgentId, Level, ProposalNo, Standing, Status};

impl Document {
    /// Fails if a suspension has a setting with which the missing ballot of its target could make it fail.
    pub(crate) fn check_suspension(&self, settings: &ProposalSettings, level: Level) -> Result<(), Refusal> {
        let counting = &settings.counting;
        let demands = [
            ("quorum", self.quorum),
            ("metadata.aegis.threshold", counting.threshold),
            ("metadata.aegis.absent", counting.absent),
        ];
        let Some((field, _)) = demands.into_iter().find(|(_, share)| share.is_some()) else {
            return Ok(());
        };
        let suspends = matches!(self.change(), Some(LedgerChange::Standing(it)) if it.is_suspension());
        // A meeting has its own rules.
        if suspends && level.has_elector_rights() && counting.later.meeting.is_none() {
            return Err(Refusal::invalid(field, Reason::DemandOfSuspension));
        }
        Ok(())
    }
}

impl Ledger {
    /// Fails if the vote is on a removal, and a member of its space is suspended by a decision that is not final.
    pub(crate) fn check_removal_can_open(
        &self,
        tx: &Transaction<'_>,
        document: &Document,
        frozen: &FrozenTerms,
    ) -> Result<(), CommandError> {
        if !frozen.is_removal() {
            return Ok(());
        }
        let is_member = |id| self.spaces.space_of(id).map(|space| &space.id) == document.space.as_ref();
        match self.provisional_suspensions(tx)?.iter().find(|(_, id)| is_member(id)) {
            Some((no, _)) => Err(Refusal::violation("suspension", Reason::SuspensionNotFinal(*no)).into()),
            None => Ok(()),
        }
    }

    /// Returns true if the vote is on a removal, and lacks the ballot of an elector whose suspension is not final.
    pub(super) fn misses_suspended_elector(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
    ) -> Result<bool, ArchiveError> {
        if !record.frozen.as_ref().is_some_and(FrozenTerms::is_removal) {
            return Ok(false);
        }
        let suspensions = self.provisional_suspensions(tx)?;
        if suspensions.is_empty() {
            return Ok(false);
        }
        // A secret vote has left the agenda when it is decrypted.
        let answers = match self.agenda.voting(record.no) {
            Some((_, voting)) => self.answers_of(voting),
            None => tx.answers(record.no)?,
        };
        let electors = tx.electorate(record.no)?.map(|it| it.electors).unwrap_or_default();
        let mut suspended = electors.iter().filter(|elector| suspensions.iter().any(|(_, id)| *id == elector.id));
        Ok(suspended.any(|elector| answers.iter().all(|answered| answered.agent != elector.agent)))
    }

    /// Returns the decisions that have taken an agent's vote away and are not final, each with its target. A release does not
    /// end one, since it could come too late for the target to vote.
    fn provisional_suspensions(&self, tx: &Transaction<'_>) -> Result<Vec<(ProposalNo, AgentId)>, ArchiveError> {
        let mut found = Vec::new();
        // The agenda lacks a second vote that waits for its certificate.
        for no in self.verdicts.proposals() {
            if let Some(record) = self.proposal_record(tx, no)?
                && record.executed_at.is_some()
                && !matches!(record.status, Status::Monitoring | Status::Closed)
                && let Some(Effect::Standing(id, Standing::Quarantined | Standing::Escalated)) = record.effect
                && self.present_agent(&id).is_ok()
            {
                found.push((no, id));
            }
        }
        Ok(found)
    }
}
