//! Finds out whether a round needs no further ballots.

use super::Poll;
use crate::memory::{OutstandingVotes, TallyRules};
use crate::tables::ElectorIndex;
use crate::types::EarlyClose;

impl Poll {
    /// Returns true if the policy lets the round close before its deadline now.
    pub(crate) fn can_close_early(&self, rules: &TallyRules<'_>, hides_answers: bool) -> bool {
        match rules.policy.early_close {
            EarlyClose::Never => false,
            _ if self.outstanding.heads == 0 => true,
            // An open vote would reveal that its outcome is still undecided.
            _ if hides_answers || rules.has_options => false,
            EarlyClose::Settled => self.is_settled(rules),
            EarlyClose::AllVoted => {
                self.outstanding.heads == 1
                    && self.target.is_some_and(|target| self.may_still_vote(target))
                    && self.tally().outcome_without_sides(rules).is_none()
                    && self.support(rules).overrules_target(rules)
            }
        }
    }

    fn may_still_vote(&self, index: ElectorIndex) -> bool {
        self.states.get(&index).is_none_or(|state| state.own.is_none() && !state.cannot_vote)
    }

    /// Returns true if no further ballot can change the outcome. Ballots that count through a delegate are treated as
    /// open, since their electors can still vote themselves.
    pub(crate) fn is_settled(&self, rules: &TallyRules<'_>) -> bool {
        if self.outstanding.heads == 0 {
            return true;
        }
        let (open, support) = (self.open_votes(None), self.support(rules));
        let is_settled = self.own_tally.is_settled(rules, open, support.is_enough_for_good(rules));
        let Some((target, rule)) = self.target.zip(rules.support.filter(|rule| rule.overrules_target)) else {
            return is_settled;
        };
        let own = |poll: &Self, index| poll.contribution(index).filter(|it| !it.delegated);
        let (others, open_others) = (self.count_without(self.own_tally, [target], own), self.open_votes(Some(target)));
        let rules_of_others = others.rules(rules);
        let have_others_settled = others.tally.is_settled(&rules_of_others, open_others, true);
        if is_settled && self.own_tally.passes_against(rules, open) {
            true
        } else if others.tally.passes_against(&rules_of_others, open_others) {
            have_others_settled && support.is_backed(rule) && self.own_tally.has_quorum(rules)
        } else {
            have_others_settled && is_settled
        }
    }

    /// Returns the electors for whom another ballot can still count, without the one that `except` names.
    fn open_votes(&self, except: Option<ElectorIndex>) -> OutstandingVotes {
        let is_open =
            |it: &ElectorIndex| self.may_still_vote(*it) || (!self.has_voted(*it) && self.voting_rights.delegates(*it));
        let (own, delegated) = (self.outstanding, self.only_delegated);
        let except = except.filter(is_open).map_or_else(OutstandingVotes::default, |index| OutstandingVotes {
            heads: 1,
            power: self.voting_rights.power(index).0.into(),
            trusted: self.voting_rights.is_trusted(index).into(),
        });
        OutstandingVotes {
            heads: own.heads.saturating_add(delegated.heads).saturating_sub(except.heads),
            power: own.power.saturating_add(delegated.power).saturating_sub(except.power),
            trusted: own.trusted.saturating_add(delegated.trusted).saturating_sub(except.trusted),
        }
    }
}
