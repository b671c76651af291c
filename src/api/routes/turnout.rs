//! Lists who has voted in the current round of a proposal, and who has not.

use std::collections::BTreeMap;

use aegis_answers::schema;
use aegis_answers::votes::{self, NonVoter, NonVoterList, VoteList};
use aegis_ledger::query::ROWS_SCANNED_MAX;
use aegis_ledger::{
    AgentId, Archive, ArchiveError, BallotRecord, BodyReport, Elector, HOPS_MAX, ProposalNo, ProposalRecord, Refusal,
    Role, VoteId, query,
};

use super::deleted::require_ballots;
use super::votes::entries;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::{BallotNo, encode};
use crate::server::reply::HandlerResult;

/// The number of electors, or ballots of a voter, that are read at once.
const ROWS_PER_READ: usize = 250;

/// List the current votes on a proposal
///
/// One vote for each voter in the current or last round, in the order in which they were recorded. Votes that were
/// changed later are left out, and so are voters that you may not see. A page with a cursor can be empty.
#[utoipa::path(
    get,
    path = votes::CURRENT.template(),
    operation_id = "list_current_votes",
    tag = "votes",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = VoteList)),
)]
pub(crate) async fn current(call: &Call) -> HandlerResult {
    current_votes(call, |_| true).await
}

/// List how the bodies of a federation have voted
///
/// Like the current votes, but only those that bodies have cast. Each has the count of the body's members in `body`, unless
/// its reason was erased. A page with a cursor can be empty.
#[utoipa::path(
    get,
    path = votes::OF_BODIES.template(),
    operation_id = "list_votes_of_bodies",
    tag = "votes",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = VoteList)),
)]
pub(crate) async fn bodies(call: &Call) -> HandlerResult {
    current_votes(call, |ballot| BodyReport::statement_in(&ballot.jti).is_some()).await
}

async fn current_votes(call: &Call, is_wanted: fn(&BallotRecord) -> bool) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let page = parameters.page::<BallotNo>()?;
    let read = move |archive: &dyn Archive| {
        let mut round = CurrentRound::read(archive, no)?;
        let after = page.after.map_or(0, |BallotNo(number)| number);
        let mut next = Some(after.max(round.proposal.earlier_ballots));
        let (mut found, mut scanned) = (Vec::new(), 0);
        while next.is_some() && found.len() < page.limit && scanned < ROWS_SCANNED_MAX {
            let ballots = query::ballots(archive, no, next, page.limit - found.len())?;
            (next, scanned) = (ballots.next, scanned + ballots.items.len());
            for (vote, ballot) in ballots.items {
                if is_wanted(&ballot) && round.vote_of(&ballot.voter)? == Some(vote) {
                    found.push((vote, ballot));
                }
            }
        }
        entries(archive, found, next.map(BallotNo), |vote| BallotNo(vote.number))
    };
    call.answer(parameters.finish()?, read).await
}

/// List the electors that have not voted
///
/// The electors without a ballot of their own in the current or last round, sorted by id. Electors that you may not see
/// are left out.
#[utoipa::path(
    get,
    path = votes::NON_VOTERS.template(),
    operation_id = "list_non_voters",
    tag = "votes",
    params(
        ("id" = String, Path, description = "The proposal's id"),
        ("agent" = inline(Option<schema::AgentId>), Query, description = "Only this agent. The list is empty if it has voted or may not vote."),
        ("delegate" = inline(Option<schema::AgentId>), Query, description = "Only those for whom a ballot of this agent would count now, also through other delegates"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = NonVoterList)),
)]
pub(crate) async fn non_voters(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let only = parameters.take_parsed("agent", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let delegate = parameters.take_parsed("delegate", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let page = parameters.page::<AgentId>()?;
    let genesis = call.backend().genesis().clone();
    let read = move |archive: &dyn Archive| {
        let mut round = CurrentRound::read(archive, no)?;
        let Some(agent) = only else {
            return Ok(round.non_voters(delegate.as_ref(), page.after, page.limit)?);
        };
        let found = match query::elector(archive, &genesis, no, &agent)? {
            Ok((elector, _)) => round.non_voter(elector, delegate.as_ref())?,
            Err(_) => None,
        };
        Ok(NonVoterList { non_voters: found.into_iter().collect(), next_cursor: None })
    };
    call.answer(parameters.finish()?, read).await
}

/// Finds the ballots that count in the current round of a proposal.
struct CurrentRound<'a> {
    archive: &'a dyn Archive,
    proposal: ProposalRecord,
    /// Whether a later ballot always replaces an earlier one. Otherwise the one with the highest `seq` counts.
    last_counts: bool,
    /// The voters that were looked up during this request.
    known: BTreeMap<AgentId, Option<VoteId>>,
}

impl<'a> CurrentRound<'a> {
    fn read(archive: &'a dyn Archive, no: ProposalNo) -> Result<Self, Problem> {
        let proposal = query::proposal(archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?.record;
        require_ballots(archive, no)?;
        let frozen = proposal.frozen.as_ref().ok_or_else(|| Problem::not_open(&proposal))?;
        Ok(Self { archive, last_counts: frozen.last_counts(), proposal, known: BTreeMap::new() })
    }

    fn vote_of(&mut self, voter: &AgentId) -> Result<Option<VoteId>, ArchiveError> {
        if let Some(vote) = self.known.get(voter) {
            return Ok(*vote);
        }
        let (no, round) = (self.proposal.no, self.proposal.round);
        let (mut counting, mut after) = (None, None);
        loop {
            let ballots = query::voter_ballots(self.archive, voter, Some(no), after, ROWS_PER_READ)?;
            for (vote, ballot) in ballots.items {
                let replaces = counting.is_none_or(|(_, seq)| self.last_counts || seq < ballot.seq);
                if ballot.round == round && replaces {
                    counting = Some((vote, ballot.seq));
                }
            }
            after = ballots.next;
            if after.is_none() {
                break;
            }
        }
        let vote = counting.map(|(vote, _)| vote);
        self.known.insert(voter.clone(), vote);
        Ok(vote)
    }

    fn non_voters(
        &mut self,
        delegate: Option<&AgentId>,
        mut after: Option<AgentId>,
        limit: usize,
    ) -> Result<NonVoterList, ArchiveError> {
        let mut non_voters = Vec::new();
        let mut index = query::elector_index_after(self.archive, &self.proposal, after.as_ref())?;
        let size = self.proposal.frozen.as_ref().map_or(0, |it| it.electorate_size);
        'scan: for _ in 0..ROWS_SCANNED_MAX / ROWS_PER_READ {
            for elector in query::electors(self.archive, self.proposal.no, index, ROWS_PER_READ)? {
                if non_voters.len() == limit {
                    break 'scan;
                }
                index += 1;
                after = Some(elector.id.clone());
                non_voters.extend(self.non_voter(elector, delegate)?);
            }
            if u64::from(index) >= size {
                after = None;
                break;
            }
        }
        Ok(NonVoterList { non_voters, next_cursor: after.as_ref().map(encode) })
    }

    /// Returns `None` if the elector has voted, or if a ballot of `delegate` would not count for it.
    fn non_voter(&mut self, elector: Elector, delegate: Option<&AgentId>) -> Result<Option<NonVoter>, ArchiveError> {
        if let Some(id) = delegate
            && (elector.id == *id || self.nearest_voter(elector.delegate, delegate)?.as_ref() != delegate)
        {
            return Ok(None);
        }
        if self.vote_of(&elector.id)?.is_some() {
            return Ok(None);
        }
        let Some(agent) = query::agent(self.archive, &elector.id)? else {
            return Ok(None);
        };
        let departed = query::departure(self.archive, self.proposal.no, self.proposal.round, &elector.id)?;
        if departed.is_some() && delegate.is_some() {
            return Ok(None);
        }
        Ok(Some(NonVoter {
            counted_through: match departed {
                Some(departed) => departed.counted_through,
                None => self.nearest_voter(elector.delegate, None)?,
            },
            may_vote: agent.standing.may_vote() && agent.role != Role::Reader,
            agent_id: elector.id,
        }))
    }

    /// Follows a chain of delegations to the first delegate that has voted, as the count does. `assumed` counts as
    /// having voted.
    fn nearest_voter(
        &mut self,
        mut next: Option<u32>,
        assumed: Option<&AgentId>,
    ) -> Result<Option<AgentId>, ArchiveError> {
        for _ in 0..HOPS_MAX {
            let Some(index) = next else { break };
            let Some(delegate) = query::electors(self.archive, self.proposal.no, index, 1)?.pop() else {
                break;
            };
            if assumed == Some(&delegate.id) || self.vote_of(&delegate.id)?.is_some() {
                return Ok(Some(delegate.id));
            }
            next = delegate.delegate;
        }
        Ok(None)
    }
}
