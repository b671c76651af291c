//! Counts the ballots of a file with the ledger's code. Each method takes the part of a ranking that it can use.

use aegis_ledger::Winners;
use aegis_ledger::count::{
    self, FundedOptions, OptionNo, Preferences, Runoff, Schulze, SchulzeOrder, Stv, Totals, Weight,
};

use super::{BudgetScoring, Election, ElectionBudget};

impl Election {
    /// Counts the first choices. A ballot with several is not counted.
    pub fn plurality(&self) -> Totals {
        let ballots = self.ballots.iter();
        let ballots = ballots.filter_map(|(ranking, voters)| match ranking.first() {
            [one] => Some((*one, voters)),
            _ => None,
        });
        count::plurality(self.candidates.len(), ballots)
    }

    /// Counts the first rank of each ballot as approvals. With a limit of choices, further ranks count as far as they fit
    /// into it, and a ballot with too many first choices is not counted.
    pub fn approval(&self, choose: Option<usize>) -> Totals {
        count::approval(self.candidates.len(), self.approvals(choose))
    }

    /// The power of the ballots that [`Self::approval`] counts for somebody.
    pub fn approving_power(&self, choose: Option<usize>) -> u128 {
        let valid = self.approvals(choose).filter(|(approved, _)| !approved.is_empty());
        valid.map(|(_, voters)| voters.power).sum()
    }

    fn approvals(&self, choose: Option<usize>) -> impl Iterator<Item = (&[OptionNo], Weight)> {
        self.ballots.iter().map(move |(ranking, voters)| {
            let first = ranking.first();
            let approved = match choose {
                Some(most) if self.has_categories => ranking.best(most.min(first.len())),
                Some(most) => ranking.best(most),
                None => first,
            };
            (approved, voters)
        })
    }

    pub fn runoff(&self) -> (Runoff, Winners) {
        count::runoff_winners(self.candidates.len(), self.strict_rankings())
    }

    pub fn stv(&self, seats: usize) -> (Stv, Winners) {
        count::stv(self.candidates.len(), seats, self.strict_rankings())
    }

    pub fn schulze(&self) -> Schulze {
        self.preferences().schulze()
    }

    pub fn schulze_seats(&self, seats: usize) -> (SchulzeOrder, Winners) {
        self.preferences().seats(seats)
    }

    /// Funds projects. A ballot supports all projects that it ranks, as far as they fit into the limit of choices.
    pub fn equal_shares(&self, budget: &ElectionBudget, choose: Option<usize>, complete: bool) -> FundedOptions {
        let most = choose.unwrap_or(usize::MAX);
        let ballots = self.ballots.iter().map(|(ranking, voters)| (ranking.best(most), voters));
        // A ballot that is over the limit is invalid, and gets no share of the budget.
        let ballots = ballots.filter(|(supported, _)| !supported.is_empty());
        if complete {
            count::shares_completed(&budget.costs, budget.amount, ballots)
        } else {
            count::shares(&budget.costs, budget.amount, ballots)
        }
    }

    /// Returns the votes or points of each project.
    pub fn scores(&self, scoring: &BudgetScoring) -> Vec<u128> {
        let mut scores = vec![0_u128; self.candidates.len()];
        for (ranking, voters) in self.ballots.iter() {
            for (above, option) in (0..).zip(ranking.named()) {
                let points = match scoring {
                    BudgetScoring::Votes => 1,
                    BudgetScoring::Places(first) => first.saturating_sub(above),
                    BudgetScoring::Points(points) => return points.clone(),
                };
                let score = &mut scores[usize::from(option.0)];
                *score = score.saturating_add(voters.power.saturating_mul(points));
            }
        }
        scores
    }

    fn preferences(&self) -> Preferences {
        let mut preferences = Preferences::new(self.candidates.len());
        for (ranking, voters) in self.ballots.iter() {
            preferences.add(ranking.ranks(), ranking.unjudged(), voters);
        }
        preferences
    }

    fn strict_rankings(&self) -> impl Iterator<Item = (&[OptionNo], Weight)> {
        self.ballots.iter().map(|(ranking, voters)| (ranking.until_overvote(), voters))
    }
}
