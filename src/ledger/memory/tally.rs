//! Counting: turns a tally into an outcome. The cost does not depend on the number of ballots. The functions are pure,
//! so tests can compare them with a naive implementation.

use crate::rules::{FALLBACK_ROUND, Policy, Requirement, ShareBase, SupportRule, more_than_a_third};
use crate::tables::{FrozenTerms, ProposalRecord, Tally};
use crate::types::{Choice, Level, Majority, Method, Outcome, Ppb, PresentRule, Ratio, SafeguardEdition};

/// With fewer voters, the share of flagged ones says nothing.
pub const FLAGGED_SHARE_VOTERS_MIN: u64 = 5;

impl Choice {
    const fn slot<T: Copy>(self, [favour, against, abstain]: [T; 3]) -> T {
        match self {
            Self::For => favour,
            Self::Against => against,
            Self::Abstain => abstain,
        }
    }

    const fn slot_of<T>(self, [favour, against, abstain]: &mut [T; 3]) -> &mut T {
        match self {
            Self::For => favour,
            Self::Against => against,
            Self::Abstain => abstain,
        }
    }
}

/// The rules by which a tally is judged.
#[derive(Clone, Copy, Debug)]
pub struct TallyRules<'a> {
    pub policy: &'a Policy,
    pub method: Method,
    /// The share of votes that `for` must reach.
    pub threshold: Ratio,
    /// Whether the author has raised the threshold. Then neither a later round nor an arbiter can approve without it.
    pub is_threshold_raised: bool,
    /// The number of electors.
    pub electorate_size: u64,
    /// The voting power of all electors.
    pub power_total: u128,
    /// The share of their power with which absent electors count as `against`.
    pub absent: Option<Ratio>,
    /// `None` unless `for` needs a share of all who are present.
    pub present: Option<PresentRule>,
    /// The power of those who are present without a ballot.
    pub silent: u128,
    /// The number of electors who must vote.
    pub quorum_required: u64,
    /// Whether the decision also needs the votes of most trusted agents.
    pub critical: bool,
    /// The round, from 1.
    pub round: u32,
    /// The maximum number of rounds that the proposal can have.
    pub max_rounds: u32,
    /// Whether voters mark options, and do not take sides.
    pub has_options: bool,
    /// Whether the vote has [safeguards](crate::Safeguards).
    pub is_safeguarded: bool,
    pub support: Option<SupportRule>,
}

impl TallyRules<'_> {
    /// Returns the answer with which a voter opposes the proposal.
    pub(crate) const fn opposition(&self) -> Choice {
        if self.has_options { Choice::Abstain } else { Choice::Against }
    }

    /// Returns these rules of a vote without the safeguards of later editions.
    pub(crate) fn in_edition(&self, edition: SafeguardEdition, frozen: &FrozenTerms) -> Self {
        let is_safeguarded = self.is_safeguarded && edition != SafeguardEdition::Without;
        Self { is_safeguarded, support: frozen.support_rule_in(edition), ..*self }
    }

    /// Returns true if a round in which neither side reaches the threshold is undecided, and not rejected.
    fn can_be_undecided(&self) -> bool {
        (self.method == Method::ConfidenceWeighted || self.max_rounds > 1) && !self.is_threshold_raised
    }

    fn requirement(&self) -> Requirement {
        let first = self.policy.requirement(self.method, self.threshold, self.present);
        if self.round >= FALLBACK_ROUND && self.can_be_undecided() { first.or_lead() } else { first }
    }
}

impl ProposalRecord {
    /// Returns the requirement of the present round. Approvals, votes on options and unopened votes have none.
    pub fn requirement(&self) -> Option<Requirement> {
        self.frozen.as_ref()?.requirement(self.round_of_series())
    }

    /// Returns the rules for the present round, once voting has opened.
    pub fn rules(&self) -> Option<TallyRules<'_>> {
        let frozen = self.frozen.as_ref();
        frozen.map(|frozen| frozen.rules(self.round_of_series()))
    }
}

impl FrozenTerms {
    /// Returns the requirement of a round. Approvals and votes on options have none.
    pub fn requirement(&self, round: u32) -> Option<Requirement> {
        (self.options.is_empty() && self.method != Method::KOfN).then(|| self.rules(round).requirement())
    }

    /// Returns the rules for a round with these terms.
    pub fn rules(&self, round: u32) -> TallyRules<'_> {
        TallyRules {
            policy: &self.policy,
            method: self.method,
            threshold: self.threshold,
            is_threshold_raised: self.counting.threshold.is_some(),
            electorate_size: self.electorate_size,
            power_total: self.power_total,
            absent: self.counting.absent,
            present: (self.counting.later.majority == Some(Majority::Present))
                .then(|| Level::of_tally(self.tally_version).present_rule()),
            silent: self.meeting.map_or(0, |meeting| meeting.silent.power),
            quorum_required: self.quorum_required,
            critical: self.critical,
            round,
            max_rounds: self.max_rounds,
            has_options: !self.options.is_empty(),
            is_safeguarded: self.safeguards.is_some(),
            support: self.support_rule(),
        }
    }
}

/// The electors who can still vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutstandingVotes {
    /// The number of these electors.
    pub heads: u64,
    /// The total voting power of these electors.
    pub power: u128,
    /// The number of trusted agents among these electors.
    pub trusted: u64,
}

/// The result of comparing both sides, if there is a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TallyVerdict {
    Approved,
    Rejected,
    /// Neither side reaches the threshold.
    Undecided,
}

impl Tally {
    /// Counts a ballot that takes a side or abstains.
    pub const fn add(&mut self, choice: Choice, power: Ppb) {
        let heads = choice.slot_of(&mut self.heads);
        *heads = heads.saturating_add(1);
        let sum = choice.slot_of(&mut self.power);
        *sum = sum.saturating_add(power.0 as u128);
    }

    /// Removes a ballot that was counted.
    pub(crate) const fn take(&mut self, choice: Choice, power: Ppb) {
        let heads = choice.slot_of(&mut self.heads);
        *heads = heads.saturating_sub(1);
        let sum = choice.slot_of(&mut self.power);
        *sum = sum.saturating_sub(power.0 as u128);
    }

    /// The number of voters for a choice.
    pub const fn heads_of(&self, choice: Choice) -> u64 {
        choice.slot(self.heads)
    }

    /// The voting power for a choice.
    pub(crate) const fn power_of(&self, choice: Choice) -> u128 {
        choice.slot(self.power)
    }

    /// The number of all ballots, including excluded ones.
    pub fn heads_cast(&self) -> u64 {
        let [sides, abstained] = self.excluded;
        self.heads
            .iter()
            .fold(self.options.heads, |sum, heads| sum.saturating_add(*heads))
            .saturating_add(sides)
            .saturating_add(abstained)
    }

    /// The voting power of all ballots that are not excluded, including abstentions.
    pub(crate) fn power_cast(&self) -> u128 {
        self.power.iter().fold(self.options.power, |sum, power| sum.saturating_add(*power))
    }

    /// The share of a choice in the voting power of all counted ballots, truncated to nine decimals.
    pub fn share_of(&self, choice: Choice) -> Ppb {
        Ppb::fraction(self.power_of(choice), self.power_cast())
    }

    fn quorum_heads(&self, policy: &Policy) -> u64 {
        if policy.abstain_counts_quorum {
            return self.heads_cast();
        }
        let [excluded, _] = self.excluded;
        self.heads_of(Choice::For)
            .saturating_add(self.heads_of(Choice::Against))
            .saturating_add(self.options.heads)
            .saturating_add(excluded)
    }

    /// Returns true if enough electors voted.
    pub fn has_quorum(&self, rules: &TallyRules<'_>) -> bool {
        self.quorum_heads(rules.policy) >= rules.quorum_required
    }

    /// Returns the outcome of a round that ends without comparing the sides.
    pub(crate) fn outcome_without_sides(&self, rules: &TallyRules<'_>) -> Option<Outcome> {
        if self.is_halted(rules) {
            Some(Outcome::Halted)
        } else if self.has_quorum(rules) {
            None
        } else {
            Some(Outcome::NoQuorum)
        }
    }

    /// Returns the outcome that the quorum and the threshold give if the round ended now, for methods with two sides.
    pub fn outcome(&self, rules: &TallyRules<'_>) -> Outcome {
        if rules.method == Method::KOfN {
            return if self.heads_of(Choice::For) >= rules.quorum_required {
                Outcome::Approved
            } else {
                Outcome::Rejected
            };
        }
        if let Some(outcome) = self.outcome_without_sides(rules) {
            return outcome;
        }
        match self.verdict(rules, OutstandingVotes::default()) {
            TallyVerdict::Approved => Outcome::Approved,
            TallyVerdict::Rejected => Outcome::Rejected,
            TallyVerdict::Undecided if rules.round < rules.max_rounds => Outcome::NoConsensus,
            TallyVerdict::Undecided if rules.policy.arbiter.is_some() => Outcome::Escalated,
            TallyVerdict::Undecided => Outcome::NoConsensus,
        }
    }

    /// Returns true if so many voters are flagged that an administrator must look into it: more than 40 % of at least
    /// five voters. With safeguards, they must also be more than a third of the electors.
    const fn is_halted(&self, rules: &TallyRules<'_>) -> bool {
        self.is_flagged_beyond(40)
            && (!rules.is_safeguarded || self.flagged >= more_than_a_third(rules.electorate_size))
    }

    /// Returns true if the detection rules should be reviewed: more than 30 % of at least five voters are flagged.
    pub const fn needs_recalibration(&self) -> bool {
        self.is_flagged_beyond(30)
    }

    const fn is_flagged_beyond(&self, percent: u64) -> bool {
        self.cast >= FLAGGED_SHARE_VOTERS_MIN && self.flagged.saturating_mul(100) > self.cast.saturating_mul(percent)
    }

    /// Compares the sides, assuming that all electors in `opposed` also vote `against`.
    fn verdict(&self, rules: &TallyRules<'_>, opposed: OutstandingVotes) -> TallyVerdict {
        if self.approves(rules, opposed) {
            return if self.is_trusted(rules) { TallyVerdict::Approved } else { TallyVerdict::Rejected };
        }
        if !rules.can_be_undecided() {
            return TallyVerdict::Rejected;
        }
        let favour = self.power_of(Choice::For);
        let against = self.against(rules, opposed);
        let is_reached = rules.threshold.is_reached_by(against, self.denominator(rules, opposed));
        if against > favour && (is_reached || rules.round >= FALLBACK_ROUND) {
            TallyVerdict::Rejected
        } else {
            TallyVerdict::Undecided
        }
    }

    /// Returns true if `for` wins even if all electors in `opposed` vote `against`.
    pub(crate) fn passes_against(&self, rules: &TallyRules<'_>, opposed: OutstandingVotes) -> bool {
        self.verdict(rules, opposed) == TallyVerdict::Approved
    }

    /// Returns true if most of the trusted agents voted `for`, or if the decision does not need them.
    fn is_trusted(&self, rules: &TallyRules<'_>) -> bool {
        let trusted = u128::try_from(rules.policy.trusted.len()).unwrap_or(u128::MAX);
        !rules.critical || trusted == 0 || Ratio::is_majority(u128::from(self.trusted_for), trusted)
    }

    /// The power that counts as `against`, assuming that all electors in `opposed` also vote `against`.
    fn against(&self, rules: &TallyRules<'_>, opposed: OutstandingVotes) -> u128 {
        let counted = self.power_cast().saturating_add(opposed.power);
        let absent = rules.power_total.saturating_sub(counted);
        self.power_of(Choice::Against)
            .saturating_add(opposed.power)
            .saturating_add(rules.absent.map_or(0, |share| share.ceil_of_power(absent)))
    }

    /// Returns the share of the votes cast that `for` must reach at this turnout. Absent electors can raise it above 1.
    pub fn threshold_at_turnout(&self, rules: &TallyRules<'_>) -> Ppb {
        let (nobody, absent) = (OutstandingVotes::default(), None);
        let cast = self.denominator(&TallyRules { absent, ..*rules }, nobody);
        // The factor is 0 if nobody has voted, or if it is too great to be written.
        let factor = Ppb::fraction(self.denominator(rules, nobody), cast);
        rules.requirement().share.ppb().times(match factor {
            Ppb(0) if cast > 0 => Ppb(u64::MAX),
            factor => factor.max(Ppb::ONE),
        })
    }

    /// The total voting power of which a side must reach the threshold.
    fn denominator(&self, rules: &TallyRules<'_>, opposed: OutstandingVotes) -> u128 {
        let abstained = self.power_of(Choice::Abstain);
        let others = match rules.requirement().of {
            ShareBase::Present => abstained.saturating_add(rules.silent),
            ShareBase::Votes => abstained,
            // Only `for` needs all electors.
            ShareBase::Electors if rules.policy.abstain_in_threshold => abstained,
            ShareBase::Electors | ShareBase::ForAndAgainst => 0,
        };
        self.power_of(Choice::For).saturating_add(self.against(rules, opposed)).saturating_add(others)
    }

    /// Returns true if `for` meets the requirement, assuming that all electors in `opposed` also vote `against`.
    pub fn approves(&self, rules: &TallyRules<'_>, opposed: OutstandingVotes) -> bool {
        let (requirement, favour) = (rules.requirement(), self.power_of(Choice::For));
        if requirement.of == ShareBase::Electors {
            return opposed.heads == 0 && self.heads_of(Choice::For) == rules.electorate_size && favour > 0;
        }
        requirement.is_met(favour, self.against(rules, opposed), self.denominator(rules, opposed))
    }

    /// Returns true if the outcome depends on the version of the rule for those present.
    pub fn depends_on_present_rule(&self, rules: &TallyRules<'_>) -> bool {
        let under = |rule| self.outcome(&TallyRules { present: Some(rule), ..*rules });
        rules.present.is_some() && under(PresentRule::HalfIsEnough) != under(PresentRule::MoreThanHalf)
    }

    /// Returns true if no further ballot can change the outcome.
    ///
    /// For methods with two sides and a single round, the result is exact. The number of voters only grows, and
    /// approval is monotone in the voting power of both sides, so it is enough to check the two extremes: all remaining
    /// electors vote `for`, or all vote `against`. A round that another one can follow is settled only when all
    /// electors have voted. `is_supported` is true if the proposal cannot lack supporters.
    pub(crate) fn is_settled(&self, rules: &TallyRules<'_>, outstanding: OutstandingVotes, is_supported: bool) -> bool {
        if outstanding.heads == 0 {
            return true;
        }
        if rules.method == Method::KOfN {
            // In an approval, a refusal is final, so `most` is the greatest possible number of approvals.
            let yes = self.heads_of(Choice::For);
            let most = yes.saturating_add(outstanding.heads);
            return yes >= rules.quorum_required || most < rules.quorum_required;
        }
        // A quadratic ballot can weigh more than the power of its elector.
        let is_unbounded = rules.is_safeguarded && rules.method == Method::Quadratic;
        if rules.max_rounds > 1 || rules.method == Method::ConfidenceWeighted || is_unbounded {
            return false;
        }
        let heads = self.quorum_heads(rules.policy);
        if heads.saturating_add(outstanding.heads) < rules.quorum_required {
            return true;
        }
        if heads < rules.quorum_required {
            return false;
        }
        (is_supported && self.passes_against(rules, outstanding))
            || !self.with_all_for(outstanding).passes_against(rules, OutstandingVotes::default())
    }

    /// Returns the tally if all electors in `outstanding` vote `for`.
    fn with_all_for(&self, outstanding: OutstandingVotes) -> Self {
        let mut best = *self;
        let [heads, _, _] = &mut best.heads;
        *heads = heads.saturating_add(outstanding.heads);
        let [power, _, _] = &mut best.power;
        *power = power.saturating_add(outstanding.power);
        best.trusted_for = best.trusted_for.saturating_add(outstanding.trusted);
        best
    }
}

impl Outcome {
    /// Returns true if another round follows this outcome.
    pub const fn is_followed(self, rules: &TallyRules<'_>) -> bool {
        match self {
            Self::Contested => true,
            Self::NoQuorum | Self::NoConsensus => rules.round < rules.max_rounds,
            Self::Approved
            | Self::Rejected
            | Self::Expired
            | Self::Cancelled
            | Self::Escalated
            | Self::Halted
            | Self::Sealed => false,
        }
    }
}

/// Returns the side that more voters take than the other one, with their number.
pub(crate) fn side_of_most(choices: impl Iterator<Item = Choice> + Clone) -> Option<(Choice, usize)> {
    let with_heads = |side| (side, choices.clone().filter(|choice| *choice == side).count());
    let (favour, against) = (with_heads(Choice::For), with_heads(Choice::Against));
    (favour.1 != against.1).then_some(if favour.1 > against.1 { favour } else { against })
}

/// Returns true if the smaller side has at least a fifth of the votes for and against.
pub(crate) fn is_contested(tally: &Tally) -> bool {
    let sides = [tally.heads_of(Choice::For), tally.heads_of(Choice::Against)];
    let all = sides.iter().fold(0_u64, |sum, heads| sum.saturating_add(*heads));
    let smaller = sides.into_iter().min().unwrap_or(0);
    all > 0 && smaller.saturating_mul(5) >= all
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::types::{Category, EarlyClose, Ratio, Tie};

    /// Collects the outcomes of all possible continuations.
    fn reachable(tally: Tally, rules: &TallyRules<'_>, left: &[Ppb], seen: &mut Vec<Outcome>) {
        let outcome = tally.outcome(rules);
        if !seen.contains(&outcome) {
            seen.push(outcome);
        }
        for (i, power) in left.iter().enumerate() {
            let rest: Vec<_> = left.iter().enumerate().filter(|(j, _)| *j > i).map(|(_, p)| *p).collect();
            for choice in Choice::ALL {
                let mut next = tally;
                next.add(choice, *power);
                reachable(next, rules, &rest, seen);
            }
        }
    }

    fn policy() -> impl Strategy<Value = Policy> {
        (0u64..=6, any::<bool>(), any::<bool>(), any::<bool>(), 0u64..4).prop_map(
            |(sixths, quorum, denominator, tie, heads)| Policy {
                threshold: Ratio::new(sixths, 6).unwrap(),
                abstain_counts_quorum: quorum,
                abstain_in_threshold: denominator,
                tie: if tie { Tie::Approve } else { Tie::Reject },
                quorum_heads_min: heads,
                early_close: EarlyClose::Settled,
                ..Policy::initial(Category::Standard)
            },
        )
    }

    proptest! {
        #[test]
        fn a_settled_tally_has_only_one_possible_outcome(
            policy in policy(),
            method in 0usize..3,
            absent in proptest::option::of(1u64..=3),
            cast in proptest::collection::vec((0usize..3, 1u64..4), 0..4),
            left in proptest::collection::vec(1u64..4, 0..4),
        ) {
            let mut tally = Tally::default();
            for (choice, power) in &cast {
                tally.add(Choice::ALL[*choice], Ppb(*power));
            }
            let electorate_size = (cast.len() + left.len()) as u64;
            let rules = TallyRules {
                policy: &policy,
                method: Method::ALL[method],
                present: None,
                silent: 0,
                threshold: policy.threshold,
                is_threshold_raised: false,
                electorate_size,
                power_total: tally.power_cast() + u128::from(left.iter().sum::<u64>()),
                absent: absent.map(|thirds| Ratio::new(thirds, 3).unwrap()),
                quorum_required: policy.quorum_of(electorate_size, None),
                critical: false,
                round: 1,
                max_rounds: 1,
                has_options: false,
                is_safeguarded: false,
                support: None,
            };
            let outstanding = OutstandingVotes {
                heads: left.len() as u64,
                power: left.iter().map(|p| u128::from(*p)).sum(),
                trusted: 0,
            };
            let left: Vec<_> = left.into_iter().map(Ppb).collect();
            let mut seen = Vec::new();
            reachable(tally, &rules, &left, &mut seen);
            prop_assert_eq!(tally.is_settled(&rules, outstanding, true), seen.len() == 1, "{:?}", seen);
        }
    }
}
