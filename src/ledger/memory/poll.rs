//! The running count of a round.
//!
//! An elector's own ballot counts for it. If it has none, the ballot of the nearest delegate who voted counts. The
//! count depends only on the ballots and not on their order, so counting again gives the same result.
//!
//! An elector who has departed keeps the ballot that counted for it then. The poll remembers the earlier ballots of
//! delegates, so it can learn of a departure at any later time.

mod early_close;

use std::collections::{BTreeMap, BTreeSet};
use std::iter;

use crate::count::Weight;
use crate::memory::voting_rights::VotingRights;
use crate::memory::{CountWithoutTarget, OutstandingVotes, Support, TallyRules};
use crate::tables::{Departure, Elector, ElectorIndex, EvidenceRecord, FrozenTerms, Tally};
use crate::types::{AgentId, Choice, Marks, Method, Ppb, tally_version_with_departures};

/// The greatest number of delegations between an elector and the delegate who votes for it.
pub const HOPS_MAX: usize = 16;

/// The state of an elector in this round.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ElectorState {
    own: Option<CastBallot>,
    /// The elector whose ballot counts for this one unless it has departed. It can be the elector itself.
    through: Option<ElectorIndex>,
    /// Whether the elector's ballot is excluded from the count.
    excluded: bool,
    flagged: bool,
    /// Whether the elector can no longer vote.
    cannot_vote: bool,
}

/// The ballot that an elector cast itself.
#[derive(Clone, Debug, PartialEq, Eq)]
struct CastBallot {
    marks: Marks,
    confidence: Ppb,
}

/// A delegate, and its ballot that an elector has kept at its departure.
type KeptBallot = (ElectorIndex, CastBallot);

/// A summary of the ballot that an elector cast itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OwnBallot {
    /// The side that the ballot takes. `None` if it marks options.
    pub(crate) side: Option<Choice>,
    /// Whether the ballot is excluded because of evidence.
    pub(crate) excluded: bool,
}

/// The contribution of a ballot to the count, for one elector.
struct Contribution {
    marks: Marks,
    power: Ppb,
    excluded: bool,
    delegated: bool,
    trusted: bool,
}

/// The running count of a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Poll {
    method: Method,
    voting_rights: VotingRights,
    /// The state of electors, unless it is the default. Most electors may never vote.
    states: BTreeMap<ElectorIndex, ElectorState>,
    tally: Tally,
    /// Like `tally`, but without ballots that count through a delegate, since those electors can still vote themselves.
    own_tally: Tally,
    /// The ballots that mark options, grouped by their content.
    profile: BTreeMap<Marks, Weight>,
    /// The electors who can still vote.
    outstanding: OutstandingVotes,
    /// The electors who can no longer vote, but for whom a delegate can still vote.
    only_delegated: OutstandingVotes,
    /// The electors who have not voted themselves, with the most power that their ballots can have.
    missing: Weight,
    /// The electors with an ignored delegate who have not voted themselves.
    left_out: BTreeSet<ElectorIndex>,
    /// The elector whom the proposal suspends.
    target: Option<ElectorIndex>,
    /// The number of electors for whom an excluded ballot would count as `against`.
    excluded_against: u64,
    /// The number of electors who voted themselves, and how many of them are flagged.
    cast: u64,
    flagged: u64,
    /// The number of ballots, with those that were replaced.
    ballots: u64,
    /// All ballots of each delegate, with their numbers from 1.
    ballots_of_delegates: BTreeMap<ElectorIndex, Vec<(u64, CastBallot)>>,
    /// The electors with a delegate who have departed.
    departures: BTreeMap<ElectorIndex, Option<KeptBallot>>,
}

impl Poll {
    /// Creates a count without electors.
    pub(crate) fn new(method: Method) -> Self {
        Self {
            method,
            voting_rights: VotingRights::default(),
            states: BTreeMap::new(),
            tally: Tally::default(),
            own_tally: Tally::default(),
            profile: BTreeMap::new(),
            outstanding: OutstandingVotes::default(),
            only_delegated: OutstandingVotes::default(),
            missing: Weight::default(),
            left_out: BTreeSet::new(),
            target: None,
            excluded_against: 0,
            cast: 0,
            flagged: 0,
            ballots: 0,
            ballots_of_delegates: BTreeMap::new(),
            departures: BTreeMap::new(),
        }
    }

    /// Adds the next elector. `delegate` is the index of its delegate.
    pub(crate) fn admit(&mut self, elector: &Elector, delegate: Option<ElectorIndex>, frozen: &FrozenTerms) {
        let index = self.voting_rights.push(elector, delegate, frozen.policy.trusted.contains(&elector.id));
        self.left_out.extend(elector.ignored_delegate.map(|_| index));
        if frozen.target() == Some(&elector.id) {
            self.target = Some(index);
        }
        self.set_outstanding(index, true);
        self.set_missing(index, true);
    }

    fn set_missing(&mut self, index: ElectorIndex, is_missing: bool) {
        let power = if self.method == Method::Quadratic {
            Ppb::sqrt_of(self.voting_rights.credits(index))
        } else {
            self.voting_rights.power(index)
        };
        weigh(&mut self.missing, power, is_missing);
    }

    /// Adds an elector to the electors who can still vote or for whom a delegate can, or removes it.
    fn set_outstanding(&mut self, index: ElectorIndex, is_outstanding: bool) {
        let power = u128::from(self.voting_rights.power(index).0);
        let trusted = u64::from(self.voting_rights.is_trusted(index));
        let cannot_vote = self.states.get(&index).is_some_and(|state| state.cannot_vote);
        let group = match (cannot_vote, self.voting_rights.delegates(index)) {
            (false, _) => &mut self.outstanding,
            (true, true) => &mut self.only_delegated,
            (true, false) => return,
        };
        *group = if is_outstanding {
            OutstandingVotes {
                heads: group.heads.saturating_add(1),
                power: group.power.saturating_add(power),
                trusted: group.trusted.saturating_add(trusted),
            }
        } else {
            OutstandingVotes {
                heads: group.heads.saturating_sub(1),
                power: group.power.saturating_sub(power),
                trusted: group.trusted.saturating_sub(trusted),
            }
        };
    }

    /// Changes the state of an elector. A state that is the default afterwards is not stored.
    fn change(&mut self, index: ElectorIndex, change: impl FnOnce(&mut ElectorState)) {
        let state = self.states.entry(index).or_default();
        change(state);
        if *state == ElectorState::default() {
            self.states.remove(&index);
        }
    }

    /// The voting rights of the electors.
    pub(crate) const fn voting_rights(&self) -> &VotingRights {
        &self.voting_rights
    }

    /// Returns true if the elector has cast a ballot itself.
    pub(crate) fn has_voted(&self, index: ElectorIndex) -> bool {
        let state = self.states.get(&index);
        state.is_some_and(|state| state.own.is_some())
    }

    /// Returns the ballot that an elector cast itself.
    pub(crate) fn own_ballot(&self, index: ElectorIndex) -> Option<OwnBallot> {
        let state = self.states.get(&index)?;
        let own = state.own.as_ref()?;
        Some(OwnBallot { side: own.marks.side(), excluded: state.excluded })
    }

    /// Counts an elector's ballot. It replaces an earlier ballot of the elector.
    pub(crate) fn cast(&mut self, index: ElectorIndex, marks: Marks, confidence: Ppb) {
        let followers = self.followers(index);
        self.count(&followers, false);
        if !self.has_voted(index) {
            self.cast = self.cast.saturating_add(1);
            self.set_outstanding(index, false);
            self.set_missing(index, false);
            self.left_out.remove(&index);
        }
        let ballot = CastBallot { marks, confidence };
        self.ballots = self.ballots.saturating_add(1);
        if !self.voting_rights.delegators(index).is_empty() {
            let all = self.ballots_of_delegates.entry(index).or_default();
            all.push((self.ballots, ballot.clone()));
        }
        self.change(index, |state| state.own = Some(ballot));
        for follower in &followers {
            self.change(*follower, |state| state.through = Some(index));
        }
        self.count(&followers, true);
    }

    /// The number of ballots, with those that were replaced.
    pub(crate) const fn ballots(&self) -> u64 {
        self.ballots
    }

    /// Lets no ballot after the first `after_ballots` count for an elector through a delegate. `None` lets all count again.
    pub(crate) fn set_departure(&mut self, index: ElectorIndex, after_ballots: Option<u64>) {
        if !self.voting_rights.delegates(index) {
            return;
        }
        self.count(&[index], false);
        match after_ballots.map(|ballots| self.delegated_ballot(index, ballots)) {
            Some(kept) => self.departures.insert(index, kept),
            None => self.departures.remove(&index),
        };
        self.count(&[index], true);
    }

    /// Replaces all departures, unless the round is counted by rules that know none.
    pub(crate) fn apply_departures(
        &mut self,
        frozen: &FrozenTerms,
        departures: &[Departure],
        index_of: impl Fn(&AgentId) -> Option<ElectorIndex>,
    ) {
        if tally_version_with_departures(frozen.tally_version).is_none() {
            return;
        }
        for index in self.departures.keys().copied().collect::<Vec<_>>() {
            self.set_departure(index, None);
        }
        for departure in departures {
            if let Some(index) = index_of(&departure.elector) {
                self.set_departure(index, Some(departure.after_ballots));
            }
        }
    }

    /// Returns the ballot of the nearest delegate who had voted when the round had this many ballots.
    fn delegated_ballot(&self, index: ElectorIndex, ballots: u64) -> Option<KeptBallot> {
        let delegate_of = |at: &ElectorIndex| self.voting_rights.delegate(*at);
        let mut delegates = iter::successors(delegate_of(&index), delegate_of).take(HOPS_MAX);
        delegates.find_map(|delegate| {
            let all = self.ballots_of_delegates.get(&delegate)?;
            let cast = all.partition_point(|(number, _)| *number <= ballots);
            let (_, ballot) = all.get(cast.checked_sub(1)?)?;
            Some((delegate, ballot.clone()))
        })
    }

    /// Returns true if the count would differ without the departures.
    pub(crate) fn departures_change_count(&self) -> bool {
        let count = |ballot_of: &dyn Fn(ElectorIndex) -> Option<Contribution>| {
            let mut poll = Self::new(self.method);
            for contribution in self.departures.keys().filter_map(|index| ballot_of(*index)) {
                poll.count_one(contribution, true);
            }
            (poll.tally, poll.profile)
        };
        let without = |index| self.contribution_of(index, self.newest_ballot(index)?);
        count(&|index| self.contribution(index)) != count(&without)
    }

    /// Applies evidence against a voter to the count.
    pub(crate) fn apply_evidence(&mut self, index: ElectorIndex, piece: &EvidenceRecord) {
        if !piece.kind.is_for_review() {
            self.flag(index);
        }
        if piece.excludes {
            self.exclude(index);
        }
    }

    /// Excludes an elector's ballot from the count. It still counts towards the quorum.
    fn exclude(&mut self, index: ElectorIndex) {
        let affected = self.dependents(index);
        self.count(&affected, false);
        self.change(index, |state| state.excluded = true);
        self.count(&affected, true);
    }

    /// Like [`Self::followers`], with the departed electors who have kept a ballot of this one.
    fn dependents(&self, index: ElectorIndex) -> Vec<ElectorIndex> {
        let departed = self.departures.keys().copied().filter(|elector| self.counted_through(*elector) == Some(index));
        Vec::from_iter(BTreeSet::from_iter(departed.chain(self.followers(index))))
    }

    /// Records that there is evidence against a voter.
    fn flag(&mut self, index: ElectorIndex) {
        let mut was_flagged = false;
        self.change(index, |state| {
            was_flagged = std::mem::replace(&mut state.flagged, true);
        });
        if !was_flagged {
            self.flagged = self.flagged.saturating_add(1);
        }
    }

    /// Records whether an elector can vote, and so whether the round waits for it.
    pub(crate) fn set_may_vote(&mut self, index: ElectorIndex, may_vote: bool) {
        let is_outstanding = !self.has_voted(index);
        if is_outstanding {
            self.set_outstanding(index, false);
        }
        self.change(index, |state| state.cannot_vote = !may_vote);
        if is_outstanding {
            self.set_outstanding(index, true);
        }
    }

    /// Returns an elector and all electors for whom its ballot counts: those who delegate to it, directly or through
    /// others, with no nearer delegate who voted.
    fn followers(&self, index: ElectorIndex) -> Vec<ElectorIndex> {
        let mut all = vec![index];
        if self.voting_rights.delegators(index).is_empty() {
            return all;
        }
        let mut newest = vec![index];
        for _ in 0..HOPS_MAX {
            let mut next = Vec::new();
            for at in &newest {
                for delegator in self.voting_rights.delegators(*at) {
                    if !self.has_voted(*delegator) && *delegator != index {
                        next.push(*delegator);
                    }
                }
            }
            if next.is_empty() {
                break;
            }
            all.extend_from_slice(&next);
            newest = next;
        }
        all
    }

    /// Returns the ballot that counts for an elector unless it has departed, and who has cast it.
    fn newest_ballot(&self, index: ElectorIndex) -> Option<(ElectorIndex, &CastBallot)> {
        let by = self.states.get(&index)?.through?;
        Some((by, self.states.get(&by)?.own.as_ref()?))
    }

    fn counted_ballot(&self, index: ElectorIndex) -> Option<(ElectorIndex, &CastBallot)> {
        match self.departures.get(&index) {
            Some(kept) if !self.has_voted(index) => kept.as_ref().map(|(by, ballot)| (*by, ballot)),
            _ => self.newest_ballot(index),
        }
    }

    /// Returns the elector whose ballot counts for this one. It can be the elector itself.
    pub(crate) fn counted_through(&self, index: ElectorIndex) -> Option<ElectorIndex> {
        self.counted_ballot(index).map(|(by, _)| by)
    }

    /// Returns the weight of those of these electors for whom no ballot counts.
    pub(crate) fn without_ballot(&self, electors: impl Iterator<Item = ElectorIndex>) -> Weight {
        let mut weight = Weight::default();
        for index in electors.filter(|index| self.counted_through(*index).is_none()) {
            weigh(&mut weight, self.voting_rights.power(index), true);
        }
        weight
    }

    /// Returns what an elector adds to the count.
    fn contribution(&self, index: ElectorIndex) -> Option<Contribution> {
        self.contribution_of(index, self.counted_ballot(index)?)
    }

    fn contribution_of(&self, index: ElectorIndex, (by, own): (ElectorIndex, &CastBallot)) -> Option<Contribution> {
        let caster = self.states.get(&by)?;
        let credits = |index| self.voting_rights.credits(index);
        let marks = if by == index { own.marks.clone() } else { own.marks.with_credits(credits(by), credits(index)) };
        let power = self.voting_rights.power(index);
        let power = match self.method {
            Method::ConfidenceWeighted => power.times(own.confidence),
            Method::Quadratic if let Marks::Credits(_, spent) = &marks => Ppb::sqrt_of(*spent),
            Method::SimpleMajority
            | Method::SuperMajority
            | Method::Unanimous
            | Method::Quadratic
            | Method::Plurality
            | Method::Approval
            | Method::RankedChoice
            | Method::Condorcet
            | Method::Budget
            | Method::KOfN => power,
        };
        Some(Contribution {
            marks,
            power,
            excluded: caster.excluded,
            delegated: by != index,
            trusted: self.voting_rights.is_trusted(index),
        })
    }

    /// Adds the contributions for these electors to the count, or subtracts them.
    fn count(&mut self, indices: &[ElectorIndex], adds: bool) {
        for index in indices {
            if let Some(contribution) = self.contribution(*index) {
                self.count_one(contribution, adds);
            }
        }
    }

    fn count_one(&mut self, contribution: Contribution, adds: bool) {
        contribution.count(&mut self.tally, adds);
        if !contribution.delegated {
            contribution.count(&mut self.own_tally, adds);
        }
        if contribution.excluded && contribution.marks.side() == Some(Choice::Against) {
            adjust(&mut self.excluded_against, adds);
        }
        if !contribution.excluded && contribution.marks.side().is_none() {
            self.group(contribution, adds);
        }
    }

    fn group(&mut self, contribution: Contribution, adds: bool) {
        let group = self.profile.entry(contribution.marks.clone()).or_default();
        weigh(group, contribution.power, adds);
        if group.heads == 0 {
            self.profile.remove(&contribution.marks);
        }
    }

    pub(crate) fn tally(&self) -> Tally {
        Tally { cast: self.cast, flagged: self.flagged, ..self.tally }
    }

    pub(crate) const fn own_tally(&self) -> Tally {
        self.own_tally
    }

    pub(crate) fn support(&self, rules: &TallyRules<'_>) -> Support {
        let [_, excluded_abstentions] = self.tally.excluded;
        let excluded = if rules.has_options { excluded_abstentions } else { self.excluded_against };
        let weighs_by_choice = self.method == Method::ConfidenceWeighted && self.method != rules.policy.method;
        let unheard = if weighs_by_choice { self.excluded_against } else { 0 };
        Support {
            left_out: u64::try_from(self.left_out.len()).unwrap_or(u64::MAX).saturating_add(unheard),
            without_target: self.target.map(|target| {
                let follows = |it: &ElectorIndex| *it == target || self.counted_through(*it) == Some(target);
                self.count_without(self.tally, self.dependents(target).into_iter().filter(follows), Self::contribution)
            }),
            supporters: self.tally.supporters(),
            opponents: self.tally.heads_of(rules.opposition()).saturating_add(excluded),
            own: self.own_tally,
            missing: OutstandingVotes { heads: self.missing.heads, power: self.missing.power, trusted: 0 },
        }
    }

    /// Takes electors out of a tally, in which each has the contribution that `counted` returns.
    fn count_without(
        &self,
        mut tally: Tally,
        electors: impl IntoIterator<Item = ElectorIndex>,
        counted: impl Fn(&Self, ElectorIndex) -> Option<Contribution>,
    ) -> CountWithoutTarget {
        let mut removed = Weight::default();
        for index in electors {
            weigh(&mut removed, self.voting_rights.power(index), true);
            if let Some(contribution) = counted(self, index) {
                contribution.count(&mut tally, false);
            }
        }
        CountWithoutTarget { tally, removed }
    }

    /// The electors who can still vote.
    pub(crate) const fn outstanding(&self) -> OutstandingVotes {
        self.outstanding
    }

    /// The number of electors who can no longer vote, and for whom no ballot counts.
    pub(crate) fn departed(&self) -> u64 {
        let states = self.states.iter();
        let departed = states.filter(|(index, state)| state.cannot_vote && self.counted_through(**index).is_none());
        u64::try_from(departed.count()).unwrap_or(u64::MAX)
    }

    /// The ballots that mark options, grouped by their content.
    pub(crate) const fn profile(&self) -> &BTreeMap<Marks, Weight> {
        &self.profile
    }
}

const fn adjust(number: &mut u64, adds: bool) {
    *number = if adds { number.saturating_add(1) } else { number.saturating_sub(1) };
}

/// Adds one ballot to a weight, or subtracts it.
fn weigh(weight: &mut Weight, power: Ppb, adds: bool) {
    let power = u128::from(power.0);
    *weight = if adds {
        Weight { heads: weight.heads.saturating_add(1), power: weight.power.saturating_add(power) }
    } else {
        Weight { heads: weight.heads.saturating_sub(1), power: weight.power.saturating_sub(power) }
    };
}

impl Contribution {
    fn count(&self, tally: &mut Tally, adds: bool) {
        if self.delegated {
            adjust(&mut tally.delegated, adds);
        }
        let side = self.marks.side();
        if self.excluded {
            let [took_part, abstained] = &mut tally.excluded;
            adjust(if side == Some(Choice::Abstain) { abstained } else { took_part }, adds);
            return;
        }
        if self.trusted && side == Some(Choice::For) {
            adjust(&mut tally.trusted_for, adds);
        }
        match (side, adds) {
            (Some(choice), true) => tally.add(choice, self.power),
            (Some(choice), false) => tally.take(choice, self.power),
            (None, adds) => weigh(&mut tally.options, self.power, adds),
        }
    }
}
