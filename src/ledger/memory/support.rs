//! Counts the heads behind a proposal, and applies the [`SupportRule`] to an outcome.

use serde::Serialize;

use crate::count::Weight;
use crate::memory::{OutstandingVotes, TallyRules};
use crate::rules::{SupportRule, more_than_a_third, round_ms};
use crate::tables::{ElectorRights, FrozenTerms, Safeguards, Sanction, Tally};
use crate::types::{AgentId, Choice, Outcome, PowerSource, SafeguardEdition, Tie};

/// In a smaller group, a suspension would leave too few electors.
const OVERRULING_ELECTORS_MIN: u64 = 4;

/// The supporters and opponents of a proposal, by heads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Support {
    /// The electors who count as `for`, or for an option.
    pub(crate) supporters: u64,
    /// The electors who count as `against`, or who abstain from all options. Their ballots may be excluded.
    pub(crate) opponents: u64,
    /// The count without delegations.
    pub(crate) own: Tally,
    /// The electors without a ballot of their own, even if they can no longer vote, and the most power that they have.
    pub(crate) missing: OutstandingVotes,
    /// The electors who do not count because of a setting of the author.
    pub(crate) left_out: u64,
    /// `None` unless the proposal suspends one of its electors.
    pub(crate) without_target: Option<CountWithoutTarget>,
}

/// A count without the target of a suspension, and without those for whom its ballot counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CountWithoutTarget {
    pub(crate) tally: Tally,
    pub(crate) removed: Weight,
}

impl CountWithoutTarget {
    /// Returns the rules for the remaining electors. The quorum is a matter of the whole count.
    pub(crate) const fn rules<'a>(&self, rules: &TallyRules<'a>) -> TallyRules<'a> {
        TallyRules {
            electorate_size: rules.electorate_size.saturating_sub(self.removed.heads),
            power_total: rules.power_total.saturating_sub(self.removed.power),
            quorum_required: 0,
            ..*rules
        }
    }
}

/// The field `support` of a full result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SupportFigures {
    pub supporters: u64,
    pub opponents: u64,
    pub needed: u64,
}

impl Support {
    /// Returns the support in a tally without delegations and evidence, in which a ballot has the elector's power.
    pub(crate) fn of(tally: &Tally, rules: &TallyRules<'_>) -> Self {
        let missing = OutstandingVotes {
            heads: rules.electorate_size.saturating_sub(tally.heads_cast()),
            power: rules.power_total.saturating_sub(tally.power_cast()),
            trusted: 0,
        };
        let opponents = tally.heads_of(rules.opposition());
        Self { supporters: tally.supporters(), opponents, own: *tally, missing, ..Self::default() }
    }

    pub(crate) fn figures(&self, rule: SupportRule) -> SupportFigures {
        let supporters = if rule.own_ballots { self.own.supporters() } else { self.supporters };
        let needed = rule.supporters.max(self.left_out_under(rule).saturating_add(1));
        SupportFigures { supporters, opponents: self.opponents, needed }
    }

    const fn left_out_under(&self, rule: SupportRule) -> u64 {
        if rule.outnumbers_left_out { self.left_out } else { 0 }
    }

    pub(crate) fn is_backed(&self, rule: SupportRule) -> bool {
        self.figures(rule).supporters >= rule.supporters
    }

    /// Returns the outcome that takes the place of one that the threshold and the quorum give.
    pub(crate) fn decide(&self, outcome: Outcome, rules: &TallyRules<'_>) -> Outcome {
        match (outcome, rules.support) {
            (Outcome::Approved, Some(rule)) => self.failure(rule, rules).unwrap_or(outcome),
            (Outcome::Rejected | Outcome::NoConsensus | Outcome::Escalated, _) if self.overrules_target(rules) => {
                Outcome::Approved
            }
            _ => outcome,
        }
    }

    /// Returns the outcome of a proposal that has enough votes, if it has too few supporters.
    fn failure(&self, rule: SupportRule, rules: &TallyRules<'_>) -> Option<Outcome> {
        let (is_backed, SupportFigures { supporters, needed, .. }) = (self.is_backed(rule), self.figures(rule));
        // With the author's method, all others could outnumber a third.
        let could_fail = || rule.has_authors_method || !self.own.passes_against(rules, self.missing);
        let is_outnumbered = self.opponents.saturating_add(rule.needs_lead.into()) > self.supporters;
        if !is_backed && rule.is_short && self.missing.heads > 0 && could_fail() {
            Some(Outcome::NoQuorum)
        } else if !is_backed && rule.has_authors_method && is_outnumbered {
            Some(Outcome::Rejected)
        } else {
            (self.left_out_under(rule) > 0 && supporters < needed).then_some(Outcome::NoQuorum)
        }
    }

    /// Returns true if a suspension is backed, and has enough votes without its target.
    pub(crate) fn overrules_target(&self, rules: &TallyRules<'_>) -> bool {
        let passes = |it: CountWithoutTarget| it.tally.passes_against(&it.rules(rules), OutstandingVotes::default());
        rules.support.is_some_and(|rule| rule.overrules_target && self.is_backed(rule))
            && self.without_target.is_some_and(passes)
    }

    /// Returns true if the rule lets the proposal pass, however the missing electors vote.
    pub(crate) fn is_enough_for_good(&self, rules: &TallyRules<'_>) -> bool {
        rules.support.is_none_or(|rule| {
            let is_usual = !rule.has_authors_method
                && self.left_out_under(rule) == 0
                && (!rule.is_short || self.own.passes_against(rules, self.missing));
            is_usual || self.own.supporters() >= self.figures(rule).needed
        })
    }
}

impl FrozenTerms {
    /// A meeting has its own notice, quorum and last call.
    pub(crate) fn safeguards_outside_meetings(&self) -> Option<&Safeguards> {
        self.safeguards.as_ref().filter(|_| self.meeting.is_none())
    }

    pub fn elector_rights(&self) -> Option<&ElectorRights> {
        self.safeguards_outside_meetings()?.rights.as_ref()
    }

    /// Returns the agent whom the proposal suspends.
    pub(crate) fn target(&self) -> Option<&AgentId> {
        match self.elector_rights()?.sanction.as_ref()? {
            Sanction::Suspension(target) => Some(target),
            Sanction::Removal => None,
        }
    }

    /// Returns true if the proposal removes an agent, and its electors have rights.
    pub(crate) fn is_removal(&self) -> bool {
        self.elector_rights().is_some_and(|it| it.sanction == Some(Sanction::Removal))
    }

    /// Returns true if the electors must still speak for the members when voting ends.
    pub(crate) fn needs_present_electors(&self) -> bool {
        self.safeguards_outside_meetings().is_some_and(|it| it.changes_cluster)
            || self.elector_rights().is_some_and(|it| it.asks_all_members)
    }

    /// Returns true if a ballot without a proper reason costs no reputation, since only the author asks for reasons.
    pub fn forgives_missing_reasons(&self) -> bool {
        self.method != self.policy.method && self.safeguards.as_ref().is_some_and(|it| it.rights.is_some())
    }

    /// Returns `None` if the policy sets its own limits, since it gives the voters weights or lets the author end the vote.
    pub fn support_rule(&self) -> Option<SupportRule> {
        self.support_rule_in(SafeguardEdition::LATEST)
    }

    /// Like [`Self::support_rule`], without the safeguards of later editions.
    pub(crate) fn support_rule_in(&self, edition: SafeguardEdition) -> Option<SupportRule> {
        let (policy, is_in_meeting) = (&self.policy, self.meeting.is_some());
        let applies = edition != SafeguardEdition::Without
            && (!is_in_meeting || (self.offers_no_refusal_in_meeting() && self.counts_all_opponents()))
            && matches!(policy.power, PowerSource::Equal | PowerSource::Record)
            && !policy.tally_closes;
        let changes_cluster = self.safeguards.as_ref().filter(|_| applies)?.changes_cluster;
        let rights = self.elector_rights().filter(|_| edition == SafeguardEdition::Rights);
        let hold_ms = self.counting.hold_s.map_or(u64::MAX, |hold_s| hold_s.saturating_mul(1_000));
        let is_hasty = self.round_ms().min(hold_ms) < policy.fair_time_ms(changes_cluster);
        let is_short = !is_in_meeting && (is_hasty || (rights.is_some() && policy.has_only_short_votes()));
        let is_short_removal = is_short && rights.is_some_and(|it| it.sanction == Some(Sanction::Removal));
        let for_removal = if is_short_removal { policy.share_needed().ceil_of(self.electorate_size) } else { 0 };
        let has_sides = self.options.is_empty();
        Some(SupportRule {
            supporters: self.backers(changes_cluster, rights.is_some()).max(for_removal),
            own_ballots: changes_cluster,
            is_short,
            has_authors_method: self.method != policy.method || !has_sides,
            needs_lead: rights.is_some() && has_sides && policy.tie == Tie::Reject,
            outnumbers_left_out: rights.is_some(),
            overrules_target: rights.and(self.target()).is_some()
                && has_sides
                && self.joint_key.is_none()
                && self.electorate_size >= OVERRULING_ELECTORS_MIN,
        })
    }

    /// Returns the number of supporters who back a proposal. With elector rights, nobody does that alone for another.
    pub(crate) fn backers(&self, changes_cluster: bool, has_rights: bool) -> u64 {
        let all = self.electorate_size;
        let share = if changes_cluster { (all / 2).saturating_add(1) } else { more_than_a_third(all) };
        if has_rights { share.max(all.min(2)) } else { share }
    }

    /// Returns true if the author's choice of a secret vote, a type or a category keeps a delegation from counting.
    pub fn ignores_delegations(&self) -> bool {
        self.elector_rights().is_some_and(|it| it.ignores_delegations)
    }

    pub(crate) const fn round_ms(&self) -> u64 {
        self.deadline.since_ms(self.opened_at)
    }

    /// Returns the least time that a round gives to the electors. `is_second` is true after an appeal.
    pub(crate) fn round_ms_min(&self, is_second: bool) -> u64 {
        if self.keeps_policys_period() { self.policy.fair_time_ms(false) } else { self.second_vote_ms_min(is_second) }
    }

    pub(crate) fn second_vote_ms_min(&self, is_second: bool) -> u64 {
        self.safeguards_outside_meetings().filter(|_| is_second).map_or(0, |_| self.policy.fair_time_ms(false))
    }

    /// Returns true if the author has not shortened the period. The rounds of the author's method must not shorten it either.
    fn keeps_policys_period(&self) -> bool {
        let asked_ms = self.safeguards.as_ref().and_then(|it| it.round_ms);
        self.elector_rights().is_some() && asked_ms >= Some(round_ms(self.policy.voting_period_s, self.max_rounds))
    }

    /// Returns the first edition that allows this round. Without safeguards, none lasts longer than its document says.
    pub(crate) fn least_edition(&self) -> SafeguardEdition {
        match self.safeguards.as_ref().and_then(|it| it.round_ms).filter(|asked_ms| self.round_ms() > *asked_ms) {
            Some(_) if self.keeps_policys_period() => SafeguardEdition::Rights,
            Some(_) => SafeguardEdition::Support,
            None => SafeguardEdition::Without,
        }
    }
}

impl Tally {
    /// The number of electors who count as `for`, or for an option.
    pub const fn supporters(&self) -> u64 {
        self.heads_of(Choice::For).saturating_add(self.options.heads)
    }

    /// Like [`Self::outcome`], with the support that the vote needs. The tally must have no delegations and no evidence.
    pub fn supported_outcome(&self, rules: &TallyRules<'_>) -> Outcome {
        Support::of(self, rules).decide(self.outcome(rules), rules)
    }
}
