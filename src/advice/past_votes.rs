//! Reads the closed votes from which forecasts learn.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use aegis_answers::advice::NoForecast;
use aegis_ledger::{
    Archive, ArchiveError, BallotRecord, Choice, ClosingRecord, FrozenTerms, LedgerTime, Marks, Method, Outcome,
    ProposalNo, ProposalRecord, ProposalType, SpaceId, Tally, query,
};

use crate::cache::AdviceCache;
use crate::forecast::outcome::{SideHeads, TwoSides};
use crate::forecast::{CHECKPOINTS, EARLIER_MAX, PastSides, PastVote, REPLAYED};
use crate::numbers::{count, float};

/// All ballots of a vote are read up to this number. Of a larger vote, [`SAMPLE`] evenly spaced ones are read.
pub(crate) const BALLOTS_MAX: usize = 1_000;
const SAMPLE: u64 = 200;

/// Returns the last complete votes among the proposals of a space, sorted by their end, newest first.
pub(crate) fn past_votes<'r>(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    records: &'r [ProposalRecord],
    cache: &AdviceCache,
) -> Result<Vec<(&'r ProposalRecord, Arc<PastVote>)>, ArchiveError> {
    let closed = records.iter().filter_map(|record| {
        let (closed, frozen) = (record.closed.as_ref()?, record.frozen.as_ref()?);
        let is_counted =
            matches!(closed.outcome, Outcome::Approved | Outcome::Rejected | Outcome::NoQuorum | Outcome::NoConsensus);
        let is_vote = record.kind != ProposalType::Approval && !frozen.is_standing();
        (is_counted && is_vote).then_some((closed.ordinal, record, frozen))
    });
    let mut closed: Vec<_> = closed.collect();
    closed.sort_by_key(|(ordinal, ..)| Reverse(*ordinal));
    let known = cache.with(space, |cached| cached.votes.clone());
    let (mut votes, mut used) = (Vec::new(), HashMap::new());
    for (ordinal, record, frozen) in closed {
        if votes.len() == REPLAYED + EARLIER_MAX {
            break;
        }
        let vote = match known.get(&ordinal) {
            Some(vote) => vote.clone(),
            None => match query::closing(archive, ordinal)? {
                Some(closing) => read(archive, record, frozen, &closing)?.map(Arc::new),
                // The answers are still hidden.
                None => continue,
            },
        };
        votes.extend(vote.clone().map(|vote| (record, vote)));
        used.insert(ordinal, vote);
    }
    cache.with(space, |cached| cached.votes = used);
    Ok(votes)
}

/// Returns `None` for a vote that ended early although not all had voted, since its later ballots never came, and
/// for one whose ballots were deleted.
fn read(
    archive: &dyn Archive,
    record: &ProposalRecord,
    frozen: &FrozenTerms,
    closing: &ClosingRecord,
) -> Result<Option<PastVote>, ArchiveError> {
    let turnout = closing.tally.heads_cast();
    let have_all_voted = turnout >= frozen.electorate_size && closing.ruling.is_none();
    let is_complete = have_all_voted || closing.has_run_out(Some(frozen));
    if !is_complete || query::deleted_ballots(archive, record.no)?.is_some() {
        return Ok(None);
    }
    let ballots = ballots(archive, record, closing.ballots)?;
    let mut arrivals = BTreeMap::new();
    for ballot in &ballots {
        #[expect(clippy::cast_possible_truncation, reason = "a share needs few digits")]
        let share = share_of_period(frozen, ballot.time) as f32;
        arrivals.entry(&ballot.voter).or_insert(share);
    }
    let mut arrivals: Vec<f32> = arrivals.into_values().collect();
    arrivals.sort_by(f32::total_cmp);
    let voters = count(arrivals.len()).max(1);
    let rules = two_sides(record, frozen, &closing.tally).ok();
    let sides = rules.map(|rules| PastSides {
        rules,
        heads: CHECKPOINTS.map(|share| heads_at(frozen, &ballots, share).map(|heads| heads * turnout / voters)),
        is_approved: closing.outcome == Outcome::Approved,
    });
    Ok(Some(PastVote {
        opened: frozen.opened_at.0,
        deadline: frozen.deadline.0,
        ended: closing.at.0,
        electorate_size: frozen.electorate_size,
        quorum: quorum(frozen, &closing.tally),
        turnout,
        arrivals,
        sides,
    }))
}

/// Reads the `total` ballots of the last round, or a sample of them.
fn ballots(archive: &dyn Archive, record: &ProposalRecord, total: u64) -> Result<Vec<BallotRecord>, ArchiveError> {
    if total <= count(BALLOTS_MAX) {
        return ballots_after(archive, record.no, record.earlier_ballots, BALLOTS_MAX);
    }
    let mut sample = Vec::new();
    for index in 0..SAMPLE {
        let after = record.earlier_ballots + (2 * index + 1) * total / (2 * SAMPLE);
        sample.extend(ballots_after(archive, record.no, after, 1)?);
    }
    Ok(sample)
}

pub(crate) fn ballots_after(
    archive: &dyn Archive,
    no: ProposalNo,
    after: u64,
    limit: usize,
) -> Result<Vec<BallotRecord>, ArchiveError> {
    let page = query::ballots(archive, no, Some(after), limit)?;
    Ok(page.items.into_iter().map(|(_, ballot)| ballot).collect())
}

fn heads_at(frozen: &FrozenTerms, ballots: &[BallotRecord], share: f64) -> SideHeads {
    let is_cast = |ballot: &&BallotRecord| share_of_period(frozen, ballot.time) <= share;
    let cast = ballots.iter().filter(is_cast);
    // A voter's later ballot replaces the earlier one.
    let answers: BTreeMap<_, &Marks> = cast.map(|it| (&it.voter, &it.marks)).collect();
    Choice::ALL.map(|choice| {
        let heads = answers.values().filter(|it| it.side() == Some(choice));
        count(heads.count())
    })
}

pub(crate) fn share_of_period(frozen: &FrozenTerms, time: LedgerTime) -> f64 {
    let period = frozen.deadline.since_ms(frozen.opened_at).max(1);
    float(time.since_ms(frozen.opened_at).min(period)) / float(period)
}

/// Returns the turnout that makes a quorum, given the abstentions that do not count towards it.
pub(crate) fn quorum(frozen: &FrozenTerms, tally: &Tally) -> u64 {
    let [_, excluded_abstentions] = tally.excluded;
    if frozen.policy.abstain_counts_quorum {
        frozen.quorum_required
    } else {
        frozen.quorum_required + tally.heads_of(Choice::Abstain) + excluded_abstentions
    }
}

/// Returns the rules of a vote whose outcome follows from the number of heads on two sides.
pub(crate) fn two_sides(record: &ProposalRecord, frozen: &FrozenTerms, tally: &Tally) -> Result<TwoSides, NoForecast> {
    if frozen.joint_key.is_some() {
        return Err(NoForecast::Hidden);
    }
    if !frozen.options.is_empty() || frozen.is_standing() {
        return Err(NoForecast::NotTwoSides);
    }
    let counts_heads = matches!(frozen.method, Method::SimpleMajority | Method::SuperMajority | Method::Unanimous);
    let needs_trusted = frozen.critical && !frozen.policy.trusted.is_empty();
    let size = u128::from(frozen.electorate_size);
    let mut sides = tally.heads.into_iter().zip(tally.power);
    let is_equal =
        sides.all(|(heads, power)| power.saturating_mul(size) == frozen.power_total.saturating_mul(heads.into()));
    if !counts_heads || needs_trusted || !is_equal || tally.delegated > 0 {
        return Err(NoForecast::UnequalPower);
    }
    Ok(TwoSides { terms: frozen.clone(), round: record.round_of_series() })
}
