//! Explains the count of a budget.

use aegis_ledger::count::{Completion, GreedyRule, OptionNo, Weight};
use serde::Deserialize;

use super::{CountSheet, Figure, FigureColumn, FigureTable, OptionNames, VOTE_PPB, votes};

/// The count of a budget vote.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Funding {
    pub funded: Vec<FundedOption>,
    pub left_ppb: u128,
    pub completion: Option<RaisedShares>,
    /// Absent with equal shares.
    #[serde(skip)]
    pub greedy: Option<GreedyFunding>,
}

/// The figures of a count that funds the options with the most votes first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GreedyFunding {
    pub rule: GreedyRule,
    /// The votes or points of each option.
    pub scores: Vec<u128>,
    pub tied: Vec<OptionNo>,
}

/// The completion of a budget. Its amounts have decimals if they are from an election file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(from = "Completion")]
pub struct RaisedShares {
    /// The money that was added for each ballot.
    pub added_ppb: u128,
    /// The raised budget.
    pub budget_ppb: u128,
}

impl From<Completion> for RaisedShares {
    fn from(Completion { added, budget }: Completion) -> Self {
        let [added_ppb, budget_ppb] = [added, budget].map(|units| u128::from(units) * VOTE_PPB);
        Self {
            added_ppb,
            budget_ppb,
        }
    }
}

impl Funding {
    /// The number of ballots that approve an option. `None` if it is not funded, since the count has no figure then.
    #[must_use]
    pub fn supporters(&self, option: OptionNo) -> Option<u64> {
        let funded = self.funded.iter().find(|funded| funded.option == option);
        funded.map(|funded| funded.supporters.heads)
    }

    /// Says how much of the budget is not spent, and what was done to spend more.
    #[must_use]
    pub fn left(&self) -> String {
        let left = format!("{} of the budget is left.", votes(self.left_ppb));
        match &self.completion {
            None => left,
            Some(RaisedShares { added_ppb: 0, .. }) => {
                format!("{left} Larger shares would fund nothing more that fits into it.")
            }
            Some(raise) => format!(
                "{left} To spend more of it, the shares were raised by {} for each ballot, as if the budget were {}.",
                votes(raise.added_ppb),
                votes(raise.budget_ppb)
            ),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct FundedOption {
    pub option: OptionNo,
    pub supporters: Weight,
    pub paid_ppb: u128,
}

impl Funding {
    pub(super) fn sheet(&self, names: OptionNames<'_>) -> CountSheet {
        let is_funded = |option: &OptionNo| self.supporters(*option).is_some();
        let others = (0..).map(OptionNo).take(names.names.len());
        let others: Vec<_> = others.filter(|option| !is_funded(option)).collect();
        let others = (!others.is_empty())
            .then(|| format!("Not funded: {}. {}", names.list(&others), self.rule()));
        let tied = self
            .greedy
            .as_ref()
            .filter(|greedy| !greedy.tied.is_empty());
        let tie = tied.map(|greedy| {
            format!(
                "{} have equal scores, so {} has decided between them.",
                names.list(&greedy.tied),
                names.tie_order()
            )
        });
        CountSheet {
            conclusion: others.into_iter().chain(tie).chain([self.left()]).collect(),
            ..CountSheet::of(self.table(names))
        }
    }

    fn rule(&self) -> String {
        let Some(GreedyFunding { rule, .. }) = &self.greedy else {
            return "The option that costs its supporters least is funded first (of equals, the first by id), as long as \
                    the supporters can pay from their shares."
                .to_owned();
        };
        let end = match rule.skips {
            true => "and one that does not fit is skipped",
            false => "until one does not fit",
        };
        let least = match rule.score_min {
            0 => String::new(),
            least => format!(" An option needs a score of {}.", votes(least)),
        };
        format!("The option with the highest score is funded first, {end}.{least}")
    }

    fn table(&self, names: OptionNames<'_>) -> FigureTable {
        let column = |heading: &str, cell: &dyn Fn(&FundedOption) -> String| FigureColumn {
            heading: heading.to_owned(),
            cells: self
                .funded
                .iter()
                .map(|funded| Figure::plain(cell(funded)))
                .collect(),
        };
        let mut columns = vec![
            column("Paid", &|funded| votes(funded.paid_ppb)),
            column("Supporters", &|funded| funded.supporters.heads.to_string()),
        ];
        columns.extend(self.greedy.as_ref().map(|greedy| {
            column("Score", &|funded| {
                votes(greedy.scores[usize::from(funded.option.0)])
            })
        }));
        FigureTable {
            heading: "Funded",
            rows: self
                .funded
                .iter()
                .map(|funded| names.of(funded.option))
                .collect(),
            columns,
        }
    }
}
