//! Counts the heads behind a proposal, and applies the [`SupportRule`] to an outcome.

use serde::Serialize;

use crate::memory::{OutstandingVotes, TallyRules};
use crate::rules::{SupportRule, more_than_a_third};
use crate::tables::{FrozenTerms, Safeguards, Tally};
use crate::types::{Choice, Outcome, PowerSource};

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
        Self { supporters: tally.supporters(), opponents: tally.heads_of(rules.opposition()), own: *tally, missing }
    }

    pub(crate) const fn figures(&self, rule: SupportRule) -> SupportFigures {
        let supporters = if rule.own_ballots { self.own.supporters() } else { self.supporters };
        SupportFigures { supporters, opponents: self.opponents, needed: rule.supporters }
    }

    /// Returns the outcome that takes the place of one that the threshold and the quorum give.
    pub(crate) fn decide(&self, outcome: Outcome, rules: &TallyRules<'_>) -> Outcome {
        let is_backed = |rule: SupportRule| self.figures(rule).supporters >= rule.supporters;
        let Some(rule) = rules.support.filter(|rule| outcome == Outcome::Approved && !is_backed(*rule)) else {
            return outcome;
        };
        // With the author's method, all others could outnumber a third.
        let could_fail = || rule.has_authors_method || !self.own.passes_against(rules, self.missing);
        if rule.is_short && self.missing.heads > 0 && could_fail() {
            Outcome::NoQuorum
        } else if rule.has_authors_method && self.opponents > self.supporters {
            Outcome::Rejected
        } else {
            outcome
        }
    }

    /// Returns true if the rule lets the proposal pass, however the missing electors vote.
    pub(crate) fn is_enough_for_good(&self, rules: &TallyRules<'_>) -> bool {
        rules.support.is_none_or(|rule| {
            let is_usual = !rule.has_authors_method && (!rule.is_short || self.own.passes_against(rules, self.missing));
            is_usual || self.own.supporters() >= rule.supporters
        })
    }
}

impl FrozenTerms {
    /// A meeting has its own notice, quorum and last call.
    pub(crate) fn safeguards_outside_meetings(&self) -> Option<Safeguards> {
        self.safeguards.filter(|_| self.meeting.is_none())
    }

    /// Returns true if the electors must still speak for the members when voting ends.
    pub(crate) fn needs_present_electors(&self) -> bool {
        self.safeguards_outside_meetings().is_some_and(|it| it.changes_cluster)
    }

    /// Returns `None` if the policy sets its own limits, since it gives the voters weights or lets the author end the vote.
    pub fn support_rule(&self) -> Option<SupportRule> {
        let policy = &self.policy;
        let is_in_meeting = self.meeting.is_some();
        let applies = !is_in_meeting || (self.offers_no_refusal_in_meeting() && self.counts_all_opponents());
        let safeguards = self.safeguards.filter(|_| applies);
        let Safeguards { changes_cluster, .. } = safeguards
            .filter(|_| matches!(policy.power, PowerSource::Equal | PowerSource::Record) && !policy.tally_closes)?;
        let hold_ms = self.counting.hold_s.map_or(u64::MAX, |hold_s| hold_s.saturating_mul(1_000));
        Some(SupportRule {
            supporters: if changes_cluster {
                (self.electorate_size / 2).saturating_add(1)
            } else {
                more_than_a_third(self.electorate_size)
            },
            own_ballots: changes_cluster,
            is_short: !is_in_meeting && self.round_ms().min(hold_ms) < policy.fair_time_ms(changes_cluster),
            has_authors_method: self.method != policy.method || !self.options.is_empty(),
        })
    }

    pub(crate) const fn round_ms(&self) -> u64 {
        self.deadline.since_ms(self.opened_at)
    }

    /// Returns the least time that a round gives to the electors. `is_second` is true after an appeal.
    pub(crate) fn round_ms_min(&self, is_second: bool) -> u64 {
        self.safeguards_outside_meetings().filter(|_| is_second).map_or(0, |_| self.policy.fair_time_ms(false))
    }

    /// Returns true if the round lasts longer than the document says. Released verifiers refuse that.
    pub(crate) fn is_lengthened(&self) -> bool {
        self.safeguards.and_then(|it| it.round_ms).is_some_and(|asked_ms| self.round_ms() > asked_ms)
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
