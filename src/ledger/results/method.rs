//! Counts the ballots of a vote on options with its voting method.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::count::{
    self, FundedOptions, OptionNo, Runoff, Schulze, SchulzeOrder, SeatTotals, Stv, TieRule, TiedRunoff, Totals, Weight,
    Winners,
};
use crate::tables::{FrozenTerms, Tally};
use crate::types::{Choice, Level, Majority, Marks, Method, NONE_OPTION, Outcome, Ranking};

/// The field `count` of a full result.
///
/// Released programs print one winner from the first three forms. So they are not used if there are several seats, or
/// if a tie is undecided or the seat stays empty.
#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum MethodResult {
    Totals(Totals),
    Runoff(Runoff),
    Schulze(Schulze),
    Shares(FundedOptions),
    SeatTotals(SeatTotals),
    TiedRunoff(TiedRunoff),
    SchulzeOrder(SchulzeOrder),
    Stv(Stv),
}

/// The count of a vote on options.
pub(super) struct CountedOptions {
    pub(super) count: MethodResult,
    pub(super) winners: Winners,
    /// The options for a run-off, if a seat stays empty for lack of a majority.
    pub(super) run_off: Vec<OptionNo>,
    /// The outcome if the round has a quorum and is not halted.
    pub(super) outcome: Outcome,
}

impl CountedOptions {
    /// `profile` has the ballots that mark options, grouped by their content.
    pub(super) fn of(frozen: &FrozenTerms, tally: &Tally, profile: &BTreeMap<Marks, Weight>) -> Self {
        let election = OptionVote { frozen, profile };
        let ((count, winners), run_off) = match frozen.method {
            Method::RankedChoice => (election.ranked_choice(), None),
            Method::Condorcet => (election.condorcet(), None),
            Method::Budget => ((MethodResult::Shares(election.budget()), Winners::default()), None),
            Method::SimpleMajority
            | Method::SuperMajority
            | Method::Unanimous
            | Method::ConfidenceWeighted
            | Method::Quadratic
            | Method::Plurality
            | Method::Approval
            | Method::KOfN => election.totals(tally),
        };
        let mut winners = winners.under(frozen.counting.tie);
        winners.stop_at(|option| election.is_none(option));
        let outcome = if matches!(&count, MethodResult::Shares(shares) if !shares.funded.is_empty()) {
            Outcome::Approved
        } else if election.is_undecided(&winners) {
            Outcome::NoConsensus
        } else if !winners.elected.is_empty() {
            Outcome::Approved
        } else if run_off.is_some() {
            Outcome::NoConsensus
        } else {
            Outcome::Rejected
        };
        Self { count, winners, run_off: run_off.unwrap_or_default(), outcome }
    }
}

struct OptionVote<'v> {
    frozen: &'v FrozenTerms,
    profile: &'v BTreeMap<Marks, Weight>,
}

impl OptionVote<'_> {
    const fn options(&self) -> usize {
        self.frozen.options.len()
    }

    fn seats(&self) -> usize {
        usize::try_from(self.frozen.counting.seats).unwrap_or(usize::MAX)
    }

    fn is_undecided(&self, winners: &Winners) -> bool {
        self.frozen.counting.tie == TieRule::Undecided && !winners.tied.is_empty()
    }

    fn has_one_winner(&self, winners: &Winners) -> bool {
        let is_empty = winners.elected.iter().any(|option| self.is_none(*option));
        self.seats() == 1 && !self.is_undecided(winners) && !is_empty
    }

    fn is_none(&self, option: OptionNo) -> bool {
        let option = self.frozen.options.get(option.index());
        self.frozen.counting.later.none_of_these && option.is_some_and(|it| it.id.as_str() == NONE_OPTION)
    }

    /// Returns the power of which a winner needs more than half, if it needs a majority.
    fn majority_of(&self, tally: &Tally) -> Option<u128> {
        Some(match self.frozen.counting.later.majority? {
            Majority::Absolute => tally.options.power,
            Majority::Present => tally
                .options
                .power
                .saturating_add(tally.power_of(Choice::Abstain))
                .saturating_add(self.frozen.meeting?.silent.power),
        })
    }

    fn counts_exactly(&self) -> bool {
        Level::of_tally(self.frozen.tally_version).counts_exactly()
    }

    fn approvals(&self) -> impl Iterator<Item = (&[OptionNo], Weight)> {
        let profile = self.profile.iter();
        profile.filter_map(|(marks, weight)| {
            let Marks::Approved(options) = marks else { return None };
            Some((options.as_slice(), *weight))
        })
    }

    fn rankings(&self) -> impl Iterator<Item = (&Ranking, Weight)> {
        let profile = self.profile.iter();
        profile.filter_map(|(marks, weight)| {
            let Marks::Ranked(ranking) = marks else { return None };
            Some((ranking, *weight))
        })
    }

    fn totals(&self, tally: &Tally) -> ((MethodResult, Winners), Option<Vec<OptionNo>>) {
        let totals = if self.frozen.method == Method::Quadratic {
            let profile = self.profile.iter();
            let spent = profile.filter_map(|(marks, weight)| {
                let Marks::Allocated(spent) = marks else { return None };
                Some((spent.as_slice(), weight.heads))
            });
            count::quadratic(self.options(), spent)
        } else {
            count::approval(self.options(), self.approvals())
        };
        let (winners, run_off) = match self.majority_of(tally) {
            Some(valid) => totals.winners_by_majority(self.seats(), valid, |option| self.is_none(option)),
            None => (totals.winners(self.seats()), None),
        };
        let count = if run_off.is_none() && self.has_one_winner(&winners) {
            MethodResult::Totals(totals)
        } else {
            MethodResult::SeatTotals(totals.into())
        };
        ((count, winners), run_off)
    }

    fn ranked_choice(&self) -> (MethodResult, Winners) {
        let rankings = self.rankings();
        let ballots = rankings.map(|(ranking, weight)| (ranking.options(), weight));
        if self.seats() > 1 {
            let (stv, winners) = count::stv(self.options(), self.seats(), ballots);
            return (MethodResult::Stv(stv), winners);
        }
        // Results of the earlier tally versions name no ties, so one count is enough.
        if self.frozen.counting.is_default() {
            let runoff = count::runoff(self.options(), ballots);
            let (elected, tied) = (runoff.winner().into_iter().collect(), Vec::new());
            return (MethodResult::Runoff(runoff), Winners { elected, tied });
        }
        let (runoff, winners) = count::runoff_winners(self.options(), ballots);
        if self.has_one_winner(&winners) {
            (MethodResult::Runoff(runoff), winners)
        } else {
            (MethodResult::TiedRunoff(runoff.into()), winners)
        }
    }

    fn condorcet(&self) -> (MethodResult, Winners) {
        let rankings = self.rankings();
        let ballots = rankings.map(|(ranking, weight)| (ranking.ranks(), weight));
        if self.seats() > 1 {
            let (order, winners) = count::schulze_seats(self.options(), self.seats(), ballots);
            return (MethodResult::SchulzeOrder(order), winners);
        }
        let schulze = if self.counts_exactly() {
            count::schulze(self.options(), ballots)
        } else {
            count::schulze_by_support(self.options(), ballots)
        };
        let winners = Winners::of_order([schulze.winners.clone()], 1);
        if self.has_one_winner(&winners) {
            (MethodResult::Schulze(schulze), winners)
        } else {
            (MethodResult::SchulzeOrder(schulze.into()), winners)
        }
    }

    fn budget(&self) -> FundedOptions {
        let options = self.frozen.options.iter();
        let costs: Vec<_> = options.map(|option| option.cost).collect();
        let (budget, ballots) = (self.frozen.budget, self.approvals());
        if self.frozen.counting.complete {
            count::shares_completed(&costs, budget, ballots)
        } else if self.counts_exactly() {
            count::shares(&costs, budget, ballots)
        } else {
            count::shares_rounded(&costs, budget, ballots)
        }
    }
}
