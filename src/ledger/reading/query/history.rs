//! Reads past votes for the [analysis](crate::analysis).

use std::collections::{BTreeMap, BTreeSet};

use super::{agents, ballots, closing, closings, conduct, core, deleted_ballots, electorate, round, rounds};
use crate::analysis::{ClusterTotals, ElectorVote, Ending, Health, History, RollCall, Side};
use crate::tables::{
    Archive, ArchiveError, BallotRecord, ClosingRecord, FrozenTerms, ProposalRecord, Record, RoundRecord,
};
use crate::types::{AgentId, Category, Outcome, ProposalNo, position_in_round};

/// Once a history has this many ballots, no further proposal is read.
pub const HISTORY_BALLOTS_MAX: u64 = 1_000_000;
/// The number of closings and ballots that are read at once.
const ITEMS_PER_READ: usize = 1_000;

/// Returns the roll calls of the newest proposals that were voted on, at most `count`. It leaves out those whose
/// ballots were deleted.
pub fn history(archive: &dyn Archive, count: usize) -> Result<History, ArchiveError> {
    let (mut history, mut seen, mut read) = (History::default(), BTreeSet::new(), 0_u64);
    let mut before = None;
    loop {
        let page = closings(archive, before, ITEMS_PER_READ)?;
        for (_, closing) in page.items {
            // A later closing of the same proposal replaces this one.
            if seen.contains(&closing.proposal) || closing.followed {
                continue;
            }
            let Some(ending) = Ending::of(closing.outcome) else {
                continue;
            };
            seen.insert(closing.proposal);
            if deleted_ballots(archive, closing.proposal)?.is_none() {
                read = read.saturating_add(closing.ballots);
                let call = roll_call(archive, &closing, ending)?;
                history.add(call).map_err(|error| ArchiveError { reason: error.to_string() })?;
            }
            if seen.len() >= count || read >= HISTORY_BALLOTS_MAX {
                return Ok(history);
            }
        }
        match page.next {
            Some(next) => before = Some(next),
            None => return Ok(history),
        }
    }
}

fn roll_call(archive: &dyn Archive, closing: &ClosingRecord, ending: Ending) -> Result<RollCall, ArchiveError> {
    let no = closing.proposal;
    let missing = |what: &str| ArchiveError { reason: format!("{no} was voted on and has no {what}") };
    let closed = round(archive, no, closing.round)?.ok_or_else(|| missing("record of its round"))?;
    let record = ProposalRecord::read(archive, no)?;
    let frozen = record.and_then(|record| record.frozen).ok_or_else(|| missing("record of its opening"))?;
    let electors = electorate(archive, no)?.ok_or_else(|| missing("electorate"))?.electors.into_iter();
    let mut electors: BTreeMap<AgentId, Option<ElectorVote>> = electors.map(|elector| (elector.id, None)).collect();
    for (voter, ballot) in counted(archive, &frozen, &closed, closing)? {
        let answer = ElectorVote { side: ballot.marks.side().map_or(Side::Neither, Side::from), cast_at: ballot.time };
        electors.insert(voter, Some(answer));
    }
    Ok(RollCall {
        proposal: no,
        ending,
        rounds: rounds_to(archive, no, closing.round)?,
        opened_at: closed.opened_at,
        deadline: closed.deadline,
        closed_at: closing.at,
        electors,
    })
}

/// Returns the ballot that counted in a round, for each voter.
pub(super) fn counted(
    archive: &dyn Archive,
    frozen: &FrozenTerms,
    round: &RoundRecord,
    closing: &ClosingRecord,
) -> Result<BTreeMap<AgentId, BallotRecord>, ArchiveError> {
    let mut counted: BTreeMap<AgentId, BallotRecord> = BTreeMap::new();
    each_ballot(archive, round, closing, |ballot| {
        let before = counted.get(&ballot.voter);
        if frozen.counts_after(before.map(|before| before.seq), ballot.seq) {
            counted.insert(ballot.voter.clone(), ballot);
        }
    })?;
    Ok(counted)
}

/// Passes all ballots of a closed round to `take`, in the order of their acceptance.
pub(super) fn each_ballot(
    archive: &dyn Archive,
    round: &RoundRecord,
    closing: &ClosingRecord,
    mut take: impl FnMut(BallotRecord),
) -> Result<(), ArchiveError> {
    let earlier = round.earlier_ballots;
    let mut after = earlier;
    while position_in_round(after, earlier) < closing.ballots {
        let page = ballots(archive, closing.proposal, Some(after), ITEMS_PER_READ)?;
        for (vote, ballot) in page.items {
            if position_in_round(vote.number, earlier) > closing.ballots {
                return Ok(());
            }
            take(ballot);
        }
        match page.next {
            Some(next) => after = next,
            None => break,
        }
    }
    Ok(())
}

/// Returns the number of rounds up to round `last`, without contested ones.
fn rounds_to(archive: &dyn Archive, no: ProposalNo, last: u32) -> Result<u32, ArchiveError> {
    let (mut count, mut after) = (0_u32, None);
    loop {
        let page = rounds(archive, no, after, ITEMS_PER_READ)?;
        for (number, round) in page.items {
            let closed = closing(archive, round.closing)?;
            let is_uncontested = closed.is_some_and(|closed| closed.outcome != Outcome::Contested);
            if number <= last && is_uncontested {
                count = count.saturating_add(1);
            }
        }
        match page.next {
            Some(next) => after = Some(next),
            None => return Ok(count),
        }
    }
}

/// Returns key figures about the cluster's voters.
pub fn health(archive: &dyn Archive) -> Result<Health, ArchiveError> {
    let core = core(archive)?;
    let totals = ClusterTotals {
        agents: core.agents.into(),
        // The number of the last proposal is not their count, since a restore skips numbers.
        proposals: core.statuses.iter().sum(),
        ballots: core.votes,
    };
    let mut reputations = Vec::new();
    let mut after: Option<AgentId> = None;
    loop {
        let page = agents(archive, after.as_ref(), ITEMS_PER_READ)?;
        let voters = page.items.iter().filter(|agent| agent.weight > 0);
        for agent in voters.filter(|agent| agent.standing.may_vote()) {
            reputations.push(conduct(archive, agent.no)?.reputation(core.time));
        }
        match page.next {
            Some(next) => after = Some(next),
            None => {
                let policies = super::policies(archive)?;
                return Ok(Health::new(totals, &reputations, policies.for_category(Category::Standard)));
            }
        }
    }
}
