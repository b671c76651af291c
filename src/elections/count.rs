//! Counts the ballots of a file with the ledger's code. Each method takes the part of a ranking that it can use.

use aegis_ledger::count::{self, FundedOptions, OptionNo, Runoff, Schulze, Totals, Weight};

use super::{Election, ElectionBudget, FileRanking};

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

    pub fn runoff(&self) -> Runoff {
        count::runoff(self.candidates.len(), self.strict_rankings())
    }

    pub fn schulze(&self) -> Schulze {
        let all: Vec<(Vec<Vec<OptionNo>>, Weight)> = self
            .ballots
            .iter()
            .map(|(ranking, voters)| {
                (
                    FileRanking::ranks(ranking).map(<[_]>::to_vec).collect(),
                    voters,
                )
            })
            .collect();
        count::schulze(
            self.candidates.len(),
            all.iter().map(|(r, w)| (r.as_slice(), *w)),
        )
    }

    /// Funds projects. A ballot supports all projects that it ranks.
    pub fn equal_shares(&self, budget: &ElectionBudget) -> FundedOptions {
        let ballots = self
            .ballots
            .iter()
            .map(|(ranking, voters)| (ranking.named(), voters));
        count::shares(&budget.costs, budget.amount, ballots)
    }

    fn strict_rankings(&self) -> impl Iterator<Item = (&[OptionNo], Weight)> + Clone {
        let ballots = self.ballots.iter();
        ballots.map(|(ranking, voters)| (ranking.until_overvote(), voters))
    }
}
