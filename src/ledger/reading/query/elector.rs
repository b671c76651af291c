//! The electors of a proposal.

use super::rows::{Page, Rows};
use super::{ProposalView, agent, last_number, newest_committee, with_tally};
use crate::decisions::{check_standing, ineligibility_of};
use crate::memory::HOPS_MAX;
use crate::refusals::Refusal;
use crate::tables::proposal_index::IndexTerm;
use crate::tables::{
    AgentRecord, AgentSummary, Archive, ArchiveError, Elector, ElectorIndex, ElectorateRecord, Genesis, Index,
    ProposalRecord, Record, Table, Transaction, key,
};
use crate::types::{AgentId, ProposalNo, Status, VoteId};

/// An elector, and the delegate who votes for it unless it votes itself.
pub type ElectorWithDelegate = (Elector, Option<AgentId>);

/// Returns all electors of a proposal.
pub fn electorate(archive: &dyn Archive, no: ProposalNo) -> Result<Option<ElectorateRecord>, ArchiveError> {
    Transaction::reading(archive).electorate(no)
}

/// Returns up to `limit` electors of a proposal, sorted by id, from the index `first` on.
pub fn electors(archive: &dyn Archive, no: ProposalNo, first: u32, limit: usize) -> Result<Vec<Elector>, ArchiveError> {
    Transaction::reading(archive).electors(no, first, limit)
}

/// Returns the index of the first elector whose id comes after `after`.
pub fn elector_index_after(
    archive: &dyn Archive,
    proposal: &ProposalRecord,
    after: Option<&AgentId>,
) -> Result<u32, ArchiveError> {
    let Some(after) = after else { return Ok(0) };
    let found = Transaction::reading(archive).elector_index(proposal, after)?;
    Ok(found.map_or_else(|next| next, |own| own.saturating_add(1)))
}

/// Lists the electors of a proposal, sorted by id. The list begins after `after`. Empty before voting opens.
pub fn electors_after(
    archive: &dyn Archive,
    proposal: &ProposalRecord,
    after: Option<&AgentId>,
    limit: usize,
) -> Result<Page<ElectorWithDelegate, AgentId>, ArchiveError> {
    let view = Transaction::reading(archive);
    let first = elector_index_after(archive, proposal, after)?;
    let mut found = view.electors(proposal.no, first, limit.saturating_add(1))?;
    let has_more = found.len() > limit;
    found.truncate(limit);
    let next = found.last().filter(|_| has_more).map(|elector| elector.id.clone());
    let items = found.into_iter().map(|elector| {
        let delegate = delegate_of(&view, proposal, &elector)?;
        Ok((elector, delegate))
    });
    Ok(Page { items: items.collect::<Result<_, ArchiveError>>()?, next })
}

/// Returns an elector's delegate. While voting is open, the delegates who neither can vote nor have voted are passed over.
fn delegate_of(
    view: &Transaction<'_>,
    proposal: &ProposalRecord,
    elector: &Elector,
) -> Result<Option<AgentId>, ArchiveError> {
    let open = proposal.frozen.as_ref().filter(|_| proposal.status == Status::Voting);
    let mut next = elector.delegate;
    for _ in 0..HOPS_MAX {
        let delegate = next.map(|index| at(view, proposal.no, index)).transpose()?;
        let Some(delegate) = delegate.flatten().filter(|it| it.id != elector.id) else {
            break;
        };
        let Some(frozen) = open else {
            return Ok(Some(delegate.id));
        };
        let agent = agent(view.before, &delegate.id)?.map(|it| AgentSummary::from(&it));
        let may_vote = agent.is_some_and(|it| it.departure_cause().is_none() && check_standing(&it, frozen).is_ok());
        if may_vote || has_voted(view.before, &delegate.id, proposal)? {
            return Ok(Some(delegate.id));
        }
        next = delegate.delegate;
    }
    Ok(None)
}

/// Returns true if a voter has a ballot in the present round of a vote.
pub fn has_voted(archive: &dyn Archive, voter: &AgentId, proposal: &ProposalRecord) -> Result<bool, ArchiveError> {
    let first = VoteId { proposal: proposal.no, number: proposal.earlier_ballots.saturating_add(1) };
    let (from, own) = (key::voter_vote(voter, first), key::voter_proposal(voter, proposal.no));
    Ok(!Transaction::reading(archive).rows(Table::VotesByVoter, &from, &own)?.is_empty())
}

fn at(view: &Transaction<'_>, no: ProposalNo, index: ElectorIndex) -> Result<Option<Elector>, ArchiveError> {
    Ok(view.electors(no, index, 1)?.pop())
}

/// Lists the open votes in which an agent can take part, newest first, each with the agent's delegate. The list begins
/// before `before`.
pub fn open_votes(
    archive: &dyn Archive,
    agent: &AgentRecord,
    before: Option<ProposalNo>,
    limit: usize,
) -> Result<Page<(ProposalView, Option<AgentId>), ProposalNo>, ArchiveError> {
    let view = Transaction::reading(archive);
    let rows = if Index::Proposals.is_complete(archive)? {
        Rows::of_proposals(vec![vec![IndexTerm::Status(Status::Voting)]], before)
    } else {
        Rows::before(Table::Open, before.map(key::proposal))
    };
    let found = rows.page(archive, limit, |row_key, _| {
        let no = ProposalNo(last_number(row_key, "proposal")?);
        let record = ProposalRecord::read_row(archive, row_key)?.filter(|record| record.status == Status::Voting);
        let (Some(record), Some(frozen)) = (&record, record.as_ref().and_then(|r| r.frozen.as_ref())) else {
            return Ok((no, None));
        };
        // A secret vote that waits for its decryption takes no ballots.
        if check_standing(&AgentSummary::from(agent), frozen).is_err() || archive.get(Table::Open, row_key)?.is_none() {
            return Ok((no, None));
        }
        let elector = match view.elector_index(record, &agent.id)? {
            Ok(index) => at(&view, no, index)?,
            Err(_) => None,
        };
        let Some(elector) = elector else {
            return Ok((no, None));
        };
        let delegate = delegate_of(&view, record, &elector)?;
        Ok((no, Some((record.clone(), delegate))))
    })?;
    let items = found.items.into_iter().map(|(record, delegate)| Ok((with_tally(archive, record)?, delegate)));
    Ok(Page { items: items.collect::<Result<_, ArchiveError>>()?, next: found.next })
}

/// Returns an agent as an elector of a proposal, or the refusal that its ballot would get.
pub fn elector(
    archive: &dyn Archive,
    genesis: &Genesis,
    no: ProposalNo,
    id: &AgentId,
) -> Result<Result<ElectorWithDelegate, Refusal>, ArchiveError> {
    let Some(proposal) = ProposalRecord::read(archive, no)? else {
        return Ok(Err(Refusal::unknown_proposal(no)));
    };
    let Some(agent) = agent(archive, id)? else {
        return Ok(Err(Refusal::unknown_agent(id)));
    };
    let Some(frozen) = &proposal.frozen else {
        let status = proposal.status;
        return Ok(Err(Refusal::NotOpen { proposal: no, status }));
    };
    let view = Transaction::reading(archive);
    let found = match view.elector_index(&proposal, id)? {
        Ok(index) => at(&view, no, index)?,
        Err(_) => None,
    };
    let reason = match found {
        Some(elector) => match check_standing(&AgentSummary::from(&agent), frozen) {
            Ok(()) => {
                let delegate = delegate_of(&view, &proposal, &elector)?;
                return Ok(Ok((elector, delegate)));
            }
            Err(reason) => reason,
        },
        None => {
            let has_committee = newest_committee(archive, genesis)?.is_some();
            ineligibility_of(archive, &agent, &proposal, has_committee)?
        }
    };
    Ok(Err(Refusal::ineligible(id, no, reason)))
}
