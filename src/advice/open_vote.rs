//! The turnout of an open vote, and its forecasts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use aegis_answers::advice::{ForecastQuality, ForecastScore, Likelihood, NoForecast, OutcomeAdvice, TurnoutAdvice};
use aegis_ledger::query::{self, ProposalView};
use aegis_ledger::{AgentId, Archive, ArchiveError, Elector, FrozenTerms, LedgerTime, ProposalRecord, Role};

use crate::forecast::outcome::likelihood;
use crate::forecast::turnout::TurnoutScenarios;
use crate::forecast::{PastVote, REPLAYED, VoteProgress, ended_before, replay};
use crate::numbers::count;
use crate::past_votes::{BALLOTS_MAX, ballots_after, quorum, share_of_period, two_sides};

/// Missing voters are named only in an electorate up to this size.
const ELECTORS_MAX: usize = 1_000;
/// Somebody usually votes who has voted in [`USUAL_MIN`] of the last [`USUAL_OF`] votes.
const USUAL_MIN: usize = 3;
const USUAL_OF: usize = 5;

/// Tells whether a vote still waits for the reader's ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReaderPart {
    Unknown,
    Awaited,
    /// The reader has voted, or may not vote.
    Done,
}

pub(crate) struct ForecastSubject<'a> {
    pub(crate) archive: &'a dyn Archive,
    pub(crate) view: &'a ProposalView,
    pub(crate) frozen: &'a FrozenTerms,
    /// The complete votes of the space, newest first.
    pub(crate) past: &'a [(&'a ProposalRecord, Arc<PastVote>)],
}

pub(crate) fn quality(past: &[(&ProposalRecord, Arc<PastVote>)]) -> ForecastQuality {
    let votes: Vec<&PastVote> = past.iter().map(|(_, vote)| &**vote).collect();
    replay(&votes, REPLAYED, |vote, _| vote.quorum)
}

impl ForecastSubject<'_> {
    pub(crate) fn advise(
        &self,
        reader: ReaderPart,
        now: LedgerTime,
    ) -> Result<(TurnoutAdvice, OutcomeAdvice), ArchiveError> {
        let (frozen, tally) = (self.frozen, &self.view.tally);
        let electors = query::electors(self.archive, self.view.record.no, 0, ELECTORS_MAX)?;
        let progress = VoteProgress {
            share: share_of_period(frozen, now),
            voted: tally.heads_cast(),
            electorate_size: frozen.electorate_size,
        };
        let votes: Vec<&PastVote> = self.past.iter().map(|(_, vote)| &**vote).collect();
        let earlier = ended_before(&votes, u64::MAX).unwrap_or_default();
        let scenarios = TurnoutScenarios::new(progress, &earlier);
        let (quality, quorum) = (quality(self.past), quorum(frozen, tally));
        let withheld = quality.quorum.objection();
        let turnout = TurnoutAdvice {
            voted: progress.voted,
            electorate_size: frozen.electorate_size,
            quorum,
            missing: self.missing(&electors)?,
            forecast: scenarios.forecast(quorum).filter(|_| withheld.is_none()),
            withheld: withheld.map(Into::into),
            score: quality.quorum,
        };
        let forecast = self.outcome(&electors, quality.outcome, &scenarios, reader);
        let outcome = OutcomeAdvice {
            forecast: forecast.ok().map(Into::into),
            withheld: forecast.err().map(Into::into),
            score: quality.outcome,
        };
        Ok((turnout, outcome))
    }

    fn outcome(
        &self,
        electors: &[Elector],
        score: ForecastScore,
        scenarios: &TurnoutScenarios,
        reader: ReaderPart,
    ) -> Result<Likelihood, NoForecast> {
        let view = self.view;
        if view.is_hidden {
            return Err(NoForecast::Hidden);
        }
        let rules = two_sides(&view.record, self.frozen, &view.tally)?;
        let differs = |it: &Elector| it.delegate.is_some() || it.power != electors[0].power;
        if electors.iter().any(differs) {
            return Err(NoForecast::UnequalPower);
        }
        match (score.objection(), reader) {
            (Some(objection), _) => Err(objection),
            // Voting with the majority raises an agent's reputation, so agents would profit from following a forecast.
            (None, ReaderPart::Awaited) => Err(NoForecast::NotVoted),
            (None, ReaderPart::Unknown) => Err(NoForecast::UnknownReader),
            (None, ReaderPart::Done) if view.tally.heads == [0; 3] => Err(NoForecast::NoBallots),
            (None, ReaderPart::Done) => Ok(likelihood(rules.chance(view.tally.heads, &scenarios.0))),
        }
    }

    /// Returns the electors who usually vote and have not voted yet.
    fn missing(&self, electors: &[Elector]) -> Result<Vec<AgentId>, ArchiveError> {
        if self.frozen.electorate_size > count(ELECTORS_MAX) || self.past.len() < USUAL_OF {
            return Ok(Vec::new());
        }
        let mut votes_of: BTreeMap<AgentId, usize> = BTreeMap::new();
        for (record, _) in &self.past[..USUAL_OF] {
            for voter in self.voters(record)? {
                *votes_of.entry(voter).or_default() += 1;
            }
        }
        let voters = self.voters(&self.view.record)?;
        let is_complete = count(voters.len()) >= self.view.tally.cast;
        let mut missing = Vec::new();
        for Elector { id, .. } in electors {
            let is_usual = votes_of.get(id).is_some_and(|votes| *votes >= USUAL_MIN);
            if is_usual
                && !voters.contains(id)
                && (is_complete || !query::has_voted(self.archive, id, &self.view.record)?)
                && may_vote(self.archive, id)?
            {
                missing.push(id.clone());
            }
        }
        Ok(missing)
    }

    /// Returns the voters of the first ballots in the last round of a proposal.
    fn voters(&self, record: &ProposalRecord) -> Result<BTreeSet<AgentId>, ArchiveError> {
        let ballots = ballots_after(self.archive, record.no, record.earlier_ballots, BALLOTS_MAX)?;
        Ok(ballots.into_iter().map(|ballot| ballot.voter).collect())
    }
}

fn may_vote(archive: &dyn Archive, id: &AgentId) -> Result<bool, ArchiveError> {
    let agent = query::agent(archive, id)?;
    Ok(agent.is_some_and(|agent| agent.standing.may_vote() && agent.role != Role::Reader))
}
