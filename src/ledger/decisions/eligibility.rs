//! Checks whether an agent can vote on a proposal, and finds the reason if it cannot.
//!
//! The electorate is fixed when voting opens, and contains only the agents that can vote. The reason why an agent is
//! missing is derived from the proposal's document and the agent's present state.

use crate::documents::{CheckedBallot, Electorate, read_document};
use crate::memory::Ledger;
use crate::people::is_decided_by_deciders;
use crate::refusals::{Ineligibility, Refusal};
use crate::tables::{
    AgentRecord, AgentSummary, Archive, ArchiveError, FrozenTerms, ProposalRecord, Record, RoundRecord, Transaction,
};
use crate::types::{AgentId, LedgerTime, Level, ProposalNo};

impl Refusal {
    /// Creates the refusal for an agent that cannot vote on a proposal.
    pub(crate) fn ineligible(agent: &AgentId, proposal: ProposalNo, reason: Ineligibility) -> Self {
        Self::NotEligible { agent: agent.clone(), proposal, reason }
    }
}

impl Ledger {
    /// Returns the reason why an agent is not an elector of a proposal.
    pub(crate) fn ineligibility_of(
        &self,
        tx: &Transaction<'_>,
        agent: &AgentId,
        proposal: &ProposalRecord,
    ) -> Result<Ineligibility, ArchiveError> {
        let record = tx.read::<AgentRecord>(agent)?;
        match record.filter(|_| self.core.level.explains_ineligibility()) {
            Some(agent) => ineligibility_of(tx.before, &agent, proposal, self.committee.is_some()),
            None => Ok(Ineligibility::NotInElectorate),
        }
    }
}

/// Returns the reason why an agent cannot vote. If there are several, returns the one that must be resolved first.
pub(crate) fn ineligibility_of(
    archive: &dyn Archive,
    agent: &AgentRecord,
    proposal: &ProposalRecord,
    has_committee: bool,
) -> Result<Ineligibility, ArchiveError> {
    if !agent.standing.may_vote() {
        return Ok(if agent.standing.is_final() { Ineligibility::Removed } else { Ineligibility::Suspended });
    }
    if is_decided_by_deciders(archive, proposal)? {
        return Ok(Ineligibility::NotDecider);
    }
    let electorate = read_document(archive, proposal.no)?.electorate;
    Ok(match electorate {
        Some(Electorate::Agents(ids)) if !ids.contains(&agent.id) => Ineligibility::NotNamed,
        Some(Electorate::Filter(filter)) if !filter.matches(&agent.into()) => Ineligibility::FilteredOut,
        _ if has_committee && !agent.is_attested() => Ineligibility::NotAttested,
        _ if Some(agent.registered_at) >= frozen_at(archive, proposal)? => Ineligibility::RegisteredLater,
        _ => Ineligibility::NotInElectorate,
    })
}

/// Returns the time at which a proposal's electorate was fixed: the opening of its first round. Later rounds have the
/// same electors.
fn frozen_at(archive: &dyn Archive, proposal: &ProposalRecord) -> Result<Option<LedgerTime>, ArchiveError> {
    let first = RoundRecord::read(archive, (proposal.no, 1))?.map(|round| round.opened_at);
    Ok(first.or(proposal.frozen.as_ref().map(|frozen| frozen.opened_at)))
}

/// Returns true if the key that signed a ballot can be used for its proposal. For decisions that affect all spaces or
/// a signer, a key that somebody else gave to the voter counts only after seven days.
pub(crate) fn can_vote_with(
    archive: &dyn Archive,
    proposal: &ProposalRecord,
    ballot: &CheckedBallot,
    at: LedgerTime,
) -> Result<bool, ArchiveError> {
    if proposal.signer_use.is_none() && !is_decided_by_deciders(archive, proposal)? {
        return Ok(true);
    }
    let voter = AgentRecord::read(archive, &ballot.voter)?;
    Ok(voter.is_some_and(|voter| voter.can_decide_with(&ballot.kid, at)))
}

/// Checks a voter's standing and awareness when its ballot arrives. Both may have changed since the electorate was
/// fixed.
pub(crate) fn check_standing(voter: &AgentSummary, frozen: &FrozenTerms) -> Result<(), Ineligibility> {
    match voter.standing {
        standing if standing.may_vote() => {}
        standing if standing.is_final() => return Err(Ineligibility::Removed),
        _ => return Err(Ineligibility::Suspended),
    }
    let floor = frozen.policy.awareness_floor;
    let reaches = if Level::of_tally(frozen.tally_version).requires_eligible_voters() {
        voter.reaches(floor)
    } else {
        voter.awareness() >= floor
    };
    if !reaches {
        return Err(Ineligibility::BelowAwarenessFloor);
    }
    Ok(())
}
