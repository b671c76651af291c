//! Approvers who leave while a request is open, or before the approval is used.
//!
//! An approval is valid while its approver may vote and is in one of the groups of the request's rule, and while the key
//! that signed it has not been revoked. A request is approved as soon as it has enough valid approvals. The step
//! [`Execute`](crate::Step::Execute) checks this again. A refusal stays valid when its author leaves. Otherwise somebody
//! could remove an objector to get a request approved.
//!
//! The signed ballots and their tally do not change. If they contain enough approvals but too few are valid, the
//! request is closed as cancelled, an outcome that released verifiers accept without a recount.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::documents::{CheckedBallot, read_document_text};
use crate::memory::{Ledger, Voting};
use crate::refusals::{Reason, Refusal};
use crate::results::RoundResult;
use crate::tables::{
    AgentSummary, ArchiveError, CommandError, DepartureCause, FrozenTerms, ProposalRecord, RetiredKeyRecord,
    Transaction,
};
use crate::types::{AgentId, AgentNo, Choice, Level, Method, Name, Outcome, ProposalNo, Status, VoteId};

/// The reason why an approval is no longer valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Lapse {
    /// The approver was removed.
    Removed,
    /// The approver may not vote at present.
    Suspended,
    /// The approver has only the role `reader`.
    Reader,
    /// The key that signed the approval was revoked.
    KeyEnded,
    /// The approver is no longer in one of the groups of the request's rule.
    LeftGroup,
}

/// The groups of which a request's approvers must be members. `None` if their groups do not matter.
pub(crate) struct RuleGroups(Option<Vec<Name>>);

impl RuleGroups {
    pub(crate) fn of(tx: &Transaction<'_>, no: ProposalNo, level: Level) -> Result<Self, ArchiveError> {
        Ok(Self(if level.requires_approvers_in_groups() { tx.rule_of(no)?.map(|rule| rule.groups) } else { None }))
    }

    pub(crate) fn admit(&self, agent: &AgentSummary) -> bool {
        self.0.as_ref().is_none_or(|groups| agent.is_in_any(groups))
    }
}

impl AgentSummary {
    /// Returns true if the agent can approve requests at present.
    pub(crate) fn can_approve(&self) -> bool {
        Lapse::of(self).is_none() && !self.is_guest()
    }
}

impl Lapse {
    /// Returns why an agent cannot approve anything at present, or `None` if it can.
    fn of(agent: &AgentSummary) -> Option<Self> {
        agent.departure_cause().map(|cause| match cause {
            DepartureCause::Removed => Self::Removed,
            DepartureCause::Suspended => Self::Suspended,
            DepartureCause::Reader => Self::Reader,
        })
    }
}

/// An approver and the ballot with which it has approved.
type GivenApproval<'a> = (&'a AgentSummary, VoteId);

impl Transaction<'_> {
    /// Returns why an agent's approval is no longer valid, or `None` if it is valid.
    pub(crate) fn lapse(&self, agent: &AgentSummary, vote: VoteId) -> Result<Option<Lapse>, ArchiveError> {
        if let Some(lapse) = Lapse::of(agent) {
            return Ok(Some(lapse));
        }
        let ballot = CheckedBallot::parse(&self.ballot(vote)?.jws);
        let ballot = ballot
            .map_err(|refusal| ArchiveError { reason: format!("{vote} was admitted and cannot be read: {refusal}") })?;
        let retired = self.read::<RetiredKeyRecord>(&ballot.kid)?;
        let is_ended = retired.is_some_and(|retired| retired.is_ended);
        Ok(is_ended.then_some(Lapse::KeyEnded))
    }
}

impl FrozenTerms {
    /// Returns true if the proposal is a request for an approval.
    pub(crate) fn is_approval(&self) -> bool {
        self.method == Method::KOfN
    }
}

impl Ledger {
    /// Cancels an approved request that is not used yet. A new closing replaces the one that approved it, so its
    /// certificate and its bundle say that it was cancelled.
    pub(crate) fn withdraw_approval(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
    ) -> Result<(), ArchiveError> {
        let (text, _) = read_document_text(tx, record.no)?;
        let is_erased = Digest::of(text) != record.digest;
        let predates_committee = self.committee.is_some() && !record.is_certified();
        // Validators could not check such a closing, and would then certify no later one either.
        if is_erased || predates_committee {
            self.move_to(tx, &mut record, Status::Cancelled);
            return Ok(());
        }
        self.close_again(tx, record, Outcome::Cancelled, None)
    }

    /// Returns those answers that are approvals, and whose approvers can still approve.
    fn approvals_among(
        &self,
        no: ProposalNo,
        groups: &RuleGroups,
        answers: impl Iterator<Item = (AgentNo, u64, Option<Choice>, bool)>,
    ) -> Vec<GivenApproval<'_>> {
        let approvals = answers.filter(|(_, _, side, excluded)| *side == Some(Choice::For) && !excluded);
        let approvals = approvals.filter_map(|(agent, number, _, _)| {
            let proposal = no;
            Some((self.approver(agent, groups)?, VoteId { proposal, number }))
        });
        approvals.collect()
    }

    /// Returns an agent that can approve a request at present.
    fn approver(&self, agent: AgentNo, groups: &RuleGroups) -> Option<&AgentSummary> {
        let agent = self.agents.get(self.agents.id(agent)?)?;
        Some(agent).filter(|agent| agent.can_approve() && groups.admit(agent))
    }

    fn approvals_in(&self, no: ProposalNo, groups: &RuleGroups, voting: &Voting) -> Vec<GivenApproval<'_>> {
        let answers = voting.casts().map(|(agent, cast, own)| (agent, cast.number, own.side, own.excluded));
        self.approvals_among(no, groups, answers)
    }

    /// Counts the valid approvals. Reads no ballot if even all approvals together would be too few.
    fn count_valid(tx: &Transaction<'_>, approvals: &[GivenApproval<'_>], need: u64) -> Result<u64, ArchiveError> {
        let mut valid = count(approvals.len());
        if valid < need {
            return Ok(valid);
        }
        for (agent, vote) in approvals {
            let lapsed = tx.lapse(agent, *vote)?.is_some();
            valid = valid.saturating_sub(u64::from(lapsed));
        }
        Ok(valid)
    }

    /// Closes a request if it has enough valid approvals, or can no longer get enough.
    pub(crate) fn close_approval(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let Some((record, voting)) = self.agenda.voting(no) else {
            return Ok(());
        };
        let need = voting.frozen.quorum_required;
        let groups = RuleGroups::of(tx, no, self.core.level)?;
        let approvals = self.approvals_in(no, &groups, voting);
        let mut counted = voting.count(record.round_of_series());
        if Self::count_valid(tx, &approvals, need)? >= need {
            // The request is approved, even if its rule lets a single refusal end it.
        } else if Self::is_vetoed(tx, no, voting)? {
            counted.outcome = Outcome::Cancelled;
        } else {
            let awaited = voting.not_voted().filter(|agent| self.approver(*agent, &groups).is_some());
            // An approver who has revoked the key of its approval can approve again with another key.
            let most = approvals.len().saturating_add(awaited.count());
            if count(most) >= need {
                return Ok(());
            }
            let rules = voting.frozen.rules(record.round_of_series());
            // Validators and verifiers recount a rejection, so it must follow from the ballots alone.
            let is_rejected = counted.outcome == Outcome::Rejected && voting.poll.is_settled(&rules);
            if !is_rejected {
                counted.outcome = Outcome::Cancelled;
            }
        }
        self.store_tally(tx, no);
        self.end_proposal(tx, no, counted)
    }

    /// Returns the count of a request at its deadline. The outcome is `Cancelled` if enough agents have approved, but
    /// too few of these approvals are still valid.
    pub(crate) fn without_lapsed_approvals(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
        voting: &Voting,
        counted: RoundResult,
    ) -> Result<RoundResult, ArchiveError> {
        let need = voting.frozen.quorum_required;
        let groups = RuleGroups::of(tx, no, self.core.level)?;
        let approvals = self.approvals_in(no, &groups, voting);
        let has_lapsed = counted.outcome == Outcome::Approved && Self::count_valid(tx, &approvals, need)? < need;
        let outcome = if has_lapsed { Outcome::Cancelled } else { counted.outcome };
        Ok(RoundResult { outcome, ..counted })
    }

    /// Fails if too few approvals are still valid when an approved request is used.
    pub(crate) fn check_approvals_are_valid(
        &self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
    ) -> Result<(), CommandError> {
        let frozen = record.frozen.as_ref();
        let need = frozen.map_or(0, |frozen| frozen.quorum_required);
        let answers = tx.answers(record.no)?.into_iter();
        let answers = answers.map(|answer| (answer.agent, answer.number, answer.choice, answer.excluded));
        let groups = RuleGroups::of(tx, record.no, self.core.level)?;
        let approvals = self.approvals_among(record.no, &groups, answers);
        let found = Self::count_valid(tx, &approvals, need)?;
        if found < need {
            Err(Refusal::violation("approvals", Reason::TooFewStand { found, need }).into())
        } else {
            Ok(())
        }
    }

    /// Checks the open requests that ask this agent, whose role or groups have changed, and closes those that have a
    /// result now.
    pub(crate) fn review_approvals_of(&mut self, tx: &mut Transaction<'_>, id: &AgentId) -> Result<(), ArchiveError> {
        let Some(agent) = self.agents.get(id).map(|agent| agent.no) else {
            return Ok(());
        };
        let affected = self.agenda.votings_mut().filter_map(|(no, voting)| {
            let is_asked = voting.frozen.is_approval() && voting.index_of(agent).is_some();
            is_asked.then_some(no)
        });
        for no in affected.collect::<Vec<_>>() {
            self.close_early(tx, no)?;
        }
        Ok(())
    }
}

fn count(len: usize) -> u64 {
    u64::try_from(len).unwrap_or(u64::MAX)
}
