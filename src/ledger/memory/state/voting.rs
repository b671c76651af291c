//! The votes in progress.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_crypto::merkle::Frontier;

use crate::memory::Poll;
use crate::memory::poll::OwnBallot;
use crate::memory::voting_rights::VotingRights;
use crate::refusals::{Reason, Refusal};
use crate::rules::SECRET_REPLACEMENTS_MAX;
use crate::tables::{ElectorIndex, ElectorateRecord, EvidenceRecord, FrozenTerms};
use crate::types::{AgentNo, Marks, Ppb, tally_version_with_departures};

/// A vote in progress.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Voting {
    pub(crate) frozen: FrozenTerms,
    pub(crate) poll: Poll,
    /// The agent numbers of the electors, in ascending order. An elector's index in the poll is its index here.
    electors: Vec<AgentNo>,
    /// The ballot that counts, for each elector who voted.
    casts: BTreeMap<ElectorIndex, RecordedBallot>,
    /// The numbers of ballots that were replaced by another ballot of the same voter.
    overtaken: BTreeMap<(ElectorIndex, StatementId), u64>,
    /// The number of the last ballot before this round.
    pub(crate) earlier: u64,
    /// The Merkle tree over the accepted ballots of this round.
    pub(crate) ballots: Frontier,
    /// Whether the answers stay hidden until voting has ended.
    pub(crate) hides_answers: bool,
}

impl Voting {
    /// Creates a vote in which nobody has voted yet. `earlier` is the number of the last ballot before this round.
    pub(crate) fn new(frozen: FrozenTerms, electorate: &ElectorateRecord, earlier: u64, hides_answers: bool) -> Self {
        let all = &electorate.electors;
        let mut by_number: Vec<_> = all.iter().collect();
        by_number.sort_unstable_by_key(|elector| elector.agent);
        let electors: Vec<AgentNo> = by_number.iter().map(|elector| elector.agent).collect();
        let mut poll = Poll::new(frozen.method);
        for elector in by_number {
            let delegate = elector.delegate.and_then(|at| usize::try_from(at).ok());
            let delegate = delegate.and_then(|at| position_of(&electors, all.get(at)?.agent));
            poll.admit(elector, delegate, &frozen);
        }
        Self {
            poll,
            electors,
            casts: BTreeMap::new(),
            frozen,
            overtaken: BTreeMap::new(),
            earlier,
            ballots: Frontier::default(),
            hides_answers,
        }
    }

    /// Returns an agent's index in the electorate, or `None` if it is not an elector.
    pub(crate) fn index_of(&self, agent: AgentNo) -> Option<ElectorIndex> {
        position_of(&self.electors, agent)
    }

    /// Returns the ballot that counts for an elector who voted.
    pub(crate) fn cast_of(&self, index: ElectorIndex) -> Option<RecordedBallot> {
        self.casts.get(&index).copied()
    }

    /// Returns the number of the ballot that an elector cast with a certain `jti`, even if another ballot replaced it.
    pub(crate) fn ballot_with_id(&self, index: ElectorIndex, statement: StatementId) -> Option<u64> {
        match self.cast_of(index)? {
            cast if cast.statement == statement => Some(cast.number),
            _ => self.overtaken.get(&(index, statement)).copied(),
        }
    }

    /// Checks that an elector may replace its ballot once more. Only secret votes have a limit.
    pub(crate) fn check_replacements(&self, index: ElectorIndex) -> Result<(), Refusal> {
        let replaced = self.overtaken.range((index, StatementId(0))..);
        let replaced = replaced.take_while(|((elector, _), _)| *elector == index);
        if self.frozen.joint_key.is_none() || replaced.count() < SECRET_REPLACEMENTS_MAX {
            return Ok(());
        }
        let max = SECRET_REPLACEMENTS_MAX;
        Err(Refusal::violation("vote_change", Reason::Replacements { max }))
    }

    /// Returns the number of an agent's ballot that counts.
    pub(crate) fn vote_of(&self, agent: AgentNo) -> Option<u64> {
        let cast = self.cast_of(self.index_of(agent)?)?;
        Some(cast.number)
    }

    /// Counts a ballot unless the voter has one that ranks higher. Returns whether it counts.
    pub(crate) fn count_ballot(
        &mut self,
        index: ElectorIndex,
        cast: RecordedBallot,
        marks: Marks,
        confidence: Ppb,
    ) -> bool {
        let before = self.cast_of(index);
        let counts = self.frozen.counts_after(before.map(|before| before.seq), cast.seq);
        let overtaken = if counts { self.casts.insert(index, cast) } else { Some(cast) };
        let ballot_with_id = overtaken.map(|cast| ((index, cast.statement), cast.number));
        self.overtaken.extend(ballot_with_id);
        if counts {
            self.poll.cast(index, marks, confidence);
        }
        counts
    }

    /// All ballots that count, in the order of the agents' numbers.
    pub(crate) fn casts(&self) -> impl Iterator<Item = (AgentNo, RecordedBallot, OwnBallot)> {
        self.casts.iter().filter_map(|(index, cast)| {
            let agent = self.electors.get(usize::try_from(*index).ok()?)?;
            Some((*agent, *cast, self.poll.own_ballot(*index)?))
        })
    }

    /// The electors who have not voted.
    pub(crate) fn not_voted(&self) -> impl Iterator<Item = AgentNo> {
        let electors = (0..).zip(&self.electors);
        let not_voted = electors.filter(|(index, _)| !self.casts.contains_key(index));
        not_voted.map(|(_, agent)| *agent)
    }

    /// The voting rights of the electors.
    pub(crate) const fn voting_rights(&self) -> &VotingRights {
        self.poll.voting_rights()
    }

    /// Applies evidence against an agent to the count.
    pub(crate) fn apply_evidence(&mut self, agent: AgentNo, piece: &EvidenceRecord) {
        if let Some(index) = self.index_of(agent) {
            self.poll.apply_evidence(index, piece);
        }
    }

    /// Sets whether an agent can vote, if it is an elector.
    pub(crate) fn set_may_vote(&mut self, agent: AgentNo, may_vote: bool) {
        if let Some(index) = self.index_of(agent) {
            self.poll.set_may_vote(index, may_vote);
        }
    }

    /// Records that an elector has departed after this many ballots, or with `None` that it has returned.
    pub(crate) fn set_departure(&mut self, index: ElectorIndex, after_ballots: Option<u64>) {
        self.poll.set_may_vote(index, after_ballots.is_none());
        if tally_version_with_departures(self.frozen.tally_version).is_some() {
            self.poll.set_departure(index, after_ballots);
        }
    }

    /// Returns the agent whose ballot counts for an elector.
    pub(crate) fn counted_through(&self, index: ElectorIndex) -> Option<AgentNo> {
        let by = usize::try_from(self.poll.counted_through(index)?).ok()?;
        self.electors.get(by).copied()
    }
}

fn position_of(electors: &[AgentNo], agent: AgentNo) -> Option<ElectorIndex> {
    let index = electors.binary_search(&agent).ok()?;
    ElectorIndex::try_from(index).ok()
}

/// The ballot of an elector who voted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RecordedBallot {
    pub(crate) number: u64,
    pub(crate) statement: StatementId,
    /// The signed `seq`, by which the voter's ballots are ranked where votes may change.
    pub(crate) seq: Option<u64>,
    /// The first half of the digest of the normalized justification.
    pub(crate) words: Option<u128>,
}

/// The `jti` of a signed statement, hashed to 128 bits. Collisions could only occur between statements of the same
/// signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StatementId(u128);

impl StatementId {
    pub(crate) fn of(jti: &str) -> Self {
        Self(half(&Digest::of(jti)))
    }
}

/// Returns the first half of a digest, which is enough to avoid accidental collisions.
pub(crate) fn half(digest: &Digest) -> u128 {
    let (half, _) = digest.as_bytes().split_first_chunk::<16>().expect("a digest has 32 bytes");
    u128::from_be_bytes(*half)
}
