//! Counts a finished vote again without some of its electors, to see whether they tipped it.

use std::collections::BTreeSet;

use super::history::{counted, each_ballot};
use super::{closing, counted_departures, electorate, round};
use crate::documents::read_document;
use crate::memory::Poll;
use crate::results::{chosen_options, count_poll};
use crate::tables::{
    Archive, ArchiveError, BallotRecord, Departure, Elector, ElectorIndex, EvidenceRecord, FrozenTerms, ProposalRecord,
    Transaction,
};
use crate::types::{AgentId, Marks, Method, OptionId, Outcome, Ppb, Ratio};

/// The last round of a vote whose ballots have decided it.
pub struct ClosedVote {
    frozen: FrozenTerms,
    round_of_series: u32,
    /// The share of electors that the author asked for.
    asked_quorum: Option<Ratio>,
    electors: Vec<Elector>,
    /// The ballot that counted for each voter, with its confidence.
    ballots: Vec<(AgentId, Marks, Ppb)>,
    /// The departures that have changed the count.
    departures: Vec<Departure>,
    /// All ballots in the order of their acceptance, if there are such departures.
    history: Vec<(AgentId, Marks, Ppb)>,
    evidence: Vec<(AgentId, EvidenceRecord)>,
}

/// The result of a count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountResult {
    pub outcome: Outcome,
    /// The options that are elected or funded.
    pub chosen: BTreeSet<OptionId>,
}

impl CountResult {
    /// Returns true if the same is decided. It makes no difference for what reason a proposal fails.
    pub fn has_same_effect(&self, other: &Self) -> bool {
        let approves = |result: &Self| result.outcome == Outcome::Approved;
        approves(self) == approves(other) && self.chosen == other.chosen
    }
}

impl ClosedVote {
    /// Returns `None` if voting has not ended, if the answers are hidden or deleted, and if the proposal was halted, cancelled or
    /// decided by an arbiter.
    pub fn read(archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<Self>, ArchiveError> {
        let (Some(closed), Some(frozen)) = (&record.closed, &record.frozen) else {
            return Ok(None);
        };
        let is_decided =
            matches!(closed.outcome, Outcome::Approved | Outcome::Rejected | Outcome::NoQuorum | Outcome::NoConsensus);
        let closing = closing(archive, closed.ordinal)?;
        let Some(closing) = closing.filter(|closing| is_decided && closing.ruling.is_none()) else {
            return Ok(None);
        };
        let no = record.no;
        if super::deleted_ballots(archive, no)?.is_some() {
            return Ok(None);
        }
        let missing = |what: &str| ArchiveError { reason: format!("{no} was voted on and has no {what}") };
        let round = round(archive, no, closing.round)?;
        let round = round.ok_or_else(|| missing("record of its round"))?;
        let electorate = electorate(archive, no)?.ok_or_else(|| missing("electorate"))?;
        let answer = |ballot: BallotRecord| (ballot.voter, ballot.marks, ballot.confidence);
        let ballots = counted(archive, frozen, &round, &closing)?.into_values();
        let (departures, mut history) = (counted_departures(archive, closed.ordinal, &closing)?, Vec::new());
        if !departures.is_empty() {
            each_ballot(archive, &round, &closing, |ballot| history.push(answer(ballot)))?;
        }
        Ok(Some(Self {
            frozen: frozen.clone(),
            round_of_series: record.round_of_series(),
            asked_quorum: read_document(archive, no)?.quorum,
            electors: electorate.electors,
            ballots: ballots.map(answer).collect(),
            departures,
            history,
            evidence: Transaction::reading(archive).round_evidence(no, closing.round)?,
        }))
    }

    pub const fn is_secret(&self) -> bool {
        self.frozen.joint_key.is_some()
    }

    pub fn electors(&self) -> &[Elector] {
        &self.electors
    }

    /// The voters who cast a ballot themselves, with their answers.
    pub fn answers(&self) -> impl Iterator<Item = (&AgentId, &Marks)> {
        self.ballots.iter().map(|(voter, marks, _)| (voter, marks))
    }

    /// Counts the vote as if these agents had never been electors. Their ballots and the delegations to them are left
    /// out, and the quorum follows from the remaining electors. An approval still needs as many approvers.
    ///
    /// The outcome of a secret vote is [`Outcome::Sealed`] if it keeps its quorum.
    pub fn count_without(&self, agents: &BTreeSet<AgentId>) -> CountResult {
        let electors: Vec<_> = self.electors.iter().filter(|it| !agents.contains(&it.id)).collect();
        let index_of = |id: &AgentId| {
            let index = electors.binary_search_by(|elector| elector.id.cmp(id));
            ElectorIndex::try_from(index.ok()?).ok()
        };
        let frozen = self.terms_for(&electors, agents);
        let mut poll = Poll::new(frozen.method);
        for elector in &electors {
            let delegate = elector.delegate.and_then(|index| self.electors.get(index as usize));
            let delegate = delegate.and_then(|delegate| index_of(&delegate.id));
            poll.admit(elector, delegate, &frozen);
        }
        let ballots = if self.departures.is_empty() { &self.ballots } else { &self.history };
        // The number of ballots that remain of the first 0, 1, 2, and so on.
        let mut remaining = vec![0];
        for (voter, marks, confidence) in ballots {
            if let Some(index) = index_of(voter) {
                poll.cast(index, marks.clone(), *confidence);
            }
            remaining.push(poll.ballots());
        }
        for departure in &self.departures {
            let after = usize::try_from(departure.after_ballots).ok().and_then(|it| remaining.get(it));
            if let Some(index) = index_of(&departure.elector) {
                poll.set_departure(index, after.copied());
            }
        }
        for (agent, piece) in &self.evidence {
            if let Some(index) = index_of(agent) {
                poll.apply_evidence(index, piece);
            }
        }
        let outcome = count_poll(&poll, &frozen, self.round_of_series).outcome;
        CountResult {
            outcome,
            chosen: if outcome == Outcome::Approved { chosen_options(&poll, &frozen) } else { BTreeSet::new() },
        }
    }

    fn terms_for(&self, electors: &[&Elector], left_out: &BTreeSet<AgentId>) -> FrozenTerms {
        let mut frozen = self.frozen.clone();
        frozen.policy.trusted.retain(|id| !left_out.contains(id));
        if electors.len() == self.electors.len() {
            return frozen;
        }
        frozen.electorate_size = u64::try_from(electors.len()).unwrap_or(u64::MAX);
        let powers = electors.iter().map(|elector| u128::from(elector.power.0));
        frozen.power_total = powers.fold(0, u128::saturating_add);
        if frozen.method != Method::KOfN {
            frozen.quorum_required = frozen.quorum_of(self.asked_quorum);
        }
        frozen
    }
}
