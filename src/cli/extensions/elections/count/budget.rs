//! Funds the projects of a file.

use aegis_elections::{BudgetScoring, Election, ElectionBudget};
use aegis_explain::{FundedOption, Funding, GreedyFunding, RaisedShares};
use aegis_ledger::Ppb;
use aegis_ledger::count::{self, GreedyRule};

/// The names that Pabulib and `--method` have for the greedy rules.
const GREEDY: [&str; 2] = ["greedy-no-skip", "greedy"];

pub(super) fn equal_shares(
    election: &Election,
    budget: &ElectionBudget,
    choose: Option<usize>,
    complete: bool,
) -> Funding {
    let counted = election.equal_shares(budget, choose, complete);
    let scale = u128::from(budget.scale);
    let funded = counted.funded.iter().map(|funded| FundedOption {
        option: funded.option,
        supporters: funded.supporters,
        paid_ppb: funded.paid_ppb / scale,
    });
    Funding {
        funded: funded.collect(),
        left_ppb: counted.left_ppb / scale,
        completion: counted
            .completion
            .map(RaisedShares::from)
            .map(|raise| RaisedShares { added_ppb: raise.added_ppb / scale, budget_ppb: raise.budget_ppb / scale }),
        greedy: None,
    }
}

pub(super) fn greedy(election: &Election, budget: &ElectionBudget, skips: bool) -> Funding {
    let rule = GreedyRule { skips, score_min: budget.score_min };
    let scores = election.scores(&budget.scoring);
    let winners = count::greedy(&budget.costs, budget.amount, &scores, rule);
    let ballots = election.ballots.iter().map(|(ranking, voters)| (ranking.named(), voters));
    let supporters = count::approval(budget.costs.len(), ballots).options;
    let in_ppb = |amount: u64| u128::from(amount) * u128::from(Ppb::ONE.0) / u128::from(budget.scale);
    let funded = winners.elected.iter().map(|option| FundedOption {
        option: *option,
        supporters: supporters[usize::from(option.0)],
        paid_ppb: in_ppb(budget.costs[usize::from(option.0)]),
    });
    let funded: Vec<_> = funded.collect();
    Funding {
        left_ppb: in_ppb(budget.amount) - funded.iter().map(|funded| funded.paid_ppb).sum::<u128>(),
        funded,
        completion: None,
        greedy: Some(GreedyFunding { rule, scores, tied: winners.tied }),
    }
}

/// The name of the rule by which projects were funded.
pub(super) fn rule_name(funding: &Funding) -> &'static str {
    funding.greedy.as_ref().map_or("equalshares", |greedy| GREEDY[usize::from(greedy.rule.skips)])
}

/// Says where the count differs from what the file asks for.
pub(super) fn remarks(budget: &ElectionBudget, funding: &Funding) -> Vec<String> {
    let used = rule_name(funding);
    let is_used = |rule: &&str| *rule == used || (budget.is_completed && funding.greedy.is_none());
    let rule = budget.rule.as_deref().filter(|rule| !is_used(rule)).map(|rule| {
        let advice = match GREEDY.into_iter().find(|greedy| rule.starts_with(greedy)) {
            Some(greedy) if greedy == rule => format!(" For that rule, add --method {greedy}."),
            Some(greedy) if funding.greedy.is_none() => format!(" The nearest rule is --method {greedy}."),
            _ => String::new(),
        };
        format!("The file names the rule {rule:?}, so the official result can differ from this one.{advice}")
    });
    let points = (budget.scoring != BudgetScoring::Votes && funding.greedy.is_none()).then(|| {
        "The ballots rank the projects or give them points, but with equal shares a ballot supports all its projects alike.".to_owned()
    });
    rule.into_iter().chain(points).collect()
}
