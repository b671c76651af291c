//! Explains the count of a budget.

use aegis_language::{Text, ToText, t};
use aegis_ledger::count::{Completion, GreedyRule, OptionNo, Weight};
use serde::Deserialize;

use super::{CountSheet, Figure, FigureColumn, FigureTable, OptionNames, VOTE_PPB, vote_count};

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
        Self { added_ppb, budget_ppb }
    }
}

impl Funding {
    /// The number of ballots that approve an option. `None` if it is not funded, since the count has no figure then.
    pub fn supporters(&self, option: OptionNo) -> Option<u64> {
        let funded = self.funded.iter().find(|funded| funded.option == option);
        funded.map(|funded| funded.supporters.heads)
    }

    /// Says how much of the budget is not spent, and what was done to spend more.
    pub fn left(&self) -> Text {
        let left = t!("count-budget-left", amount = vote_count(self.left_ppb));
        let raised = self.completion.map(|raise| match raise.added_ppb {
            0 => t!("count-larger-shares-would"),
            added => t!("count-spend-more-shares", added = vote_count(added), budget = vote_count(raise.budget_ppb)),
        });
        Text::paragraph([Some(left), raised])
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
        let others: Vec<_> = (0..).map(OptionNo).take(names.names.len()).filter(|option| !is_funded(option)).collect();
        let others = (!others.is_empty())
            .then(|| Text::paragraph([t!("count-not-funded", names = names.list(&others)), self.rule()]));
        let tied = self.greedy.as_ref().filter(|greedy| !greedy.tied.is_empty());
        let tie = tied
            .map(|greedy| t!("count-equal-scores-decided", tied = names.list(&greedy.tied), order = names.tie_order()));
        CountSheet {
            conclusion: others.into_iter().chain(tie).chain([self.left()]).collect(),
            ..CountSheet::of(self.table(names))
        }
    }

    fn rule(&self) -> Text {
        let Some(GreedyFunding { rule, .. }) = &self.greedy else {
            return t!("count-option-costs-supporters");
        };
        let order = if rule.skips { t!("count-option-highest-score") } else { t!("count-option-highest-score-funded") };
        let least = (rule.score_min > 0).then(|| t!("count-option-needs-score", least = vote_count(rule.score_min)));
        Text::paragraph([Some(order), least])
    }

    fn table(&self, names: OptionNames<'_>) -> FigureTable {
        let column = |heading, cell: &dyn Fn(&FundedOption) -> Text| FigureColumn {
            heading,
            cells: self.funded.iter().map(|funded| Figure::plain(cell(funded))).collect(),
        };
        let mut columns = vec![
            column(t!("count-paid"), &|funded| vote_count(funded.paid_ppb)),
            column(t!("count-supporters"), &|funded| funded.supporters.heads.to_text()),
        ];
        columns.extend(self.greedy.as_ref().map(|greedy| {
            column(t!("count-score"), &|funded| vote_count(greedy.scores[usize::from(funded.option.0)]))
        }));
        FigureTable {
            heading: t!("count-funded"),
            rows: self.funded.iter().map(|funded| names.of(funded.option)).collect(),
            columns,
        }
    }
}
