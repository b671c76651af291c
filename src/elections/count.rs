//! Counts the ballots of a file with the ledger's code. Each method takes the part of a ranking that it can use.

use aegis_ledger::Winners;
use aegis_ledger::count::{
    self, FundedOptions, OptionNo, Runoff, Schulze, SchulzeOrder, Stv, Totals, Weight,
};

use super::{Election, ElectionBudget};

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
        let ballots = self.ballots.iter().map(|(ranking, voters)| {
            let first = ranking.first();
            let approved = match choose {
                Some(most) if self.has_categories => ranking.best(most.min(first.len())),
                Some(most) => ranking.best(most),
                None => first,
            };
            (approved, voters)
        });
        count::approval(self.candidates.len(), ballots)
    }

    pub fn runoff(&self) -> (Runoff, Winners) {
        count::runoff_winners(self.candidates.len(), self.strict_rankings())
    }

    pub fn stv(&self, seats: usize) -> (Stv, Winners) {
        count::stv(self.candidates.len(), seats, self.strict_rankings())
    }

    pub fn schulze(&self) -> Schulze {
        count::schulze(self.candidates.len(), self.rankings())
    }

    pub fn schulze_seats(&self, seats: usize) -> (SchulzeOrder, Winners) {
        count::schulze_seats(self.candidates.len(), seats, self.rankings())
    }

    /// Funds projects. A ballot supports all projects that it ranks, as far as they fit into the limit of choices.
    pub fn equal_shares(
        &self,
        budget: &ElectionBudget,
        choose: Option<usize>,
        complete: bool,
    ) -> FundedOptions {
        let most = choose.unwrap_or(usize::MAX);
        let ballots = self
            .ballots
            .iter()
            .map(|(ranking, voters)| (ranking.best(most), voters));
        // A ballot that is over the limit is invalid, and gets no share of the budget.
        let ballots = ballots.filter(|(supported, _)| !supported.is_empty());
        match complete {
            true => count::shares_completed(&budget.costs, budget.amount, ballots),
            false => count::shares(&budget.costs, budget.amount, ballots),
        }
    }

    fn rankings(&self) -> impl Iterator<Item = (impl Iterator<Item = &[OptionNo]>, Weight)> {
        let ballots = self.ballots.iter();
        ballots.map(|(ranking, voters)| (ranking.ranks(), voters))
    }

    fn strict_rankings(&self) -> impl Iterator<Item = (&[OptionNo], Weight)> {
        let ballots = self.ballots.iter();
        ballots.map(|(ranking, voters)| (ranking.until_overvote(), voters))
    }
}
