//! Recognizes a voter's first ballot before it is in the log.

use super::elector::{elector, has_voted};
use super::{agent, core};
use crate::approvals::RuleGroups;
use crate::authority::check_times;
use crate::decisions::can_vote_with;
use crate::documents::CheckedBallot;
use crate::tables::{AgentSummary, Archive, ArchiveError, Genesis, ProposalRecord, Record as _, Transaction};
use crate::types::{LedgerTime, Marks, Status};

/// Returns true if a ballot fits an open round in which its voter may vote and has not voted. The caller verifies the
/// signature.
pub fn is_first_ballot(
    archive: &dyn Archive,
    genesis: &Genesis,
    ballot: &CheckedBallot,
    reason: Option<&str>,
    now: LedgerTime,
) -> Result<bool, ArchiveError> {
    let (no, voter) = (ballot.proposal, &ballot.voter);
    let record = ProposalRecord::read(archive, no)?;
    let Some(record) = record.filter(|it| it.status == Status::Voting && it.round == ballot.round) else {
        return Ok(false);
    };
    let (Some(frozen), Ok((elector, _)), Some(agent)) =
        (&record.frozen, elector(archive, genesis, no, voter)?, agent(archive, voter)?)
    else {
        return Ok(false);
    };
    let groups = RuleGroups::of(&Transaction::reading(archive), no, core(archive)?.level)?;
    Ok(ballot.cluster_id == genesis.cluster_id()
        && ballot.digest == frozen.voting_digest
        && Marks::read(&ballot.said, frozen, elector.credits).is_ok()
        && check_times(ballot.iat, ballot.exp, now).is_ok()
        && ballot.check_justification(reason).is_ok()
        && groups.admit(&AgentSummary::from(&agent))
        && can_vote_with(archive, &record, ballot, now)?
        && !has_voted(archive, voter, &record)?)
}
