//! Tests the exact method of equal shares against a naive implementation that handles each voter separately.

use super::shares::{Budgeting, budgetings, fraction};
use super::*;

const BILLION: u128 = 1_000_000_000;

/// A voter: the options that it approves, its power, and its money as a fraction.
struct ExactVoter<'a> {
    approved: &'a [OptionNo],
    power: u128,
    money: (u128, u128),
}

fn lowest((a, b): (u128, u128)) -> (u128, u128) {
    let (mut divisor, mut rest) = (a, b);
    while rest > 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    (a / divisor, b / divisor)
}

fn sum(fractions: impl Iterator<Item = (u128, u128)>) -> (u128, u128) {
    fractions.fold((0, 1), |(a, b), (c, d)| lowest((a * d + c * b, b * d)))
}

fn is_less((a, b): (u128, u128), (c, d): (u128, u128)) -> bool {
    a * d < c * b
}

/// Returns what each unit of power pays for an option, so the supporters pay its cost together and nobody pays
/// more than it has. Returns `None` if they cannot.
fn price(supporters: &[&ExactVoter<'_>], cost: u64) -> Option<(u128, u128)> {
    // The supporters who cannot pay the full price are those with the least money for each unit of power.
    let able = supporters.iter().filter(|voter| voter.power > 0);
    let mut able: Vec<_> = able.map(|voter| (voter, lowest((voter.money.0, voter.money.1 * voter.power)))).collect();
    able.sort_by(|(_, (a, b)), (_, (c, d))| (a * d).cmp(&(c * b)));
    (0..able.len()).find_map(|poor| {
        let (poor, rich) = able.split_at(poor);
        let (given, whole) = sum(poor.iter().map(|(voter, _)| voter.money));
        let power: u128 = rich.iter().map(|(voter, _)| voter.power).sum();
        let owed = (u128::from(cost) * whole).checked_sub(given)?;
        let price = lowest((owed, whole * power));
        let (_, least) = rich[0];
        (!is_less(least, price)).then_some(price)
    })
}

fn naive((costs, budget, votes): &Budgeting) -> Vec<(OptionNo, Fraction)> {
    let cast: u128 = votes.iter().map(|(_, weight)| weight.power).sum();
    let mut voters: Vec<_> = votes
        .iter()
        .map(|(approved, weight)| ExactVoter {
            approved,
            power: weight.power,
            money: lowest((u128::from(*budget) * weight.power, cast.max(1))),
        })
        .collect();
    let mut open: Vec<_> = (0..costs.len()).map(option_number).collect();
    let mut funded = Vec::new();
    loop {
        let mut best: Option<(OptionNo, _, _)> = None;
        for option in &open {
            let cost = costs[usize::from(option.0)];
            let supporters: Vec<_> = voters.iter().filter(|voter| voter.approved.contains(option)).collect();
            let Some(price) = price(&supporters, cost) else {
                continue;
            };
            let rho = lowest((price.0, price.1 * u128::from(cost.max(1))));
            if best.is_none_or(|(_, _, least)| is_less(rho, least)) {
                best = Some((*option, price, rho));
            }
        }
        let Some((option, price, rho)) = best else {
            return funded;
        };
        open.retain(|other| *other != option);
        // The result counts power in billionths, this implementation in units.
        funded.push((option, fraction((rho.0 * BILLION, rho.1))));
        for voter in &mut voters {
            if voter.approved.contains(&option) {
                let asked = lowest((price.0 * voter.power, price.1));
                voter.money = if is_less(asked, voter.money) {
                    let (a, b) = voter.money;
                    lowest((a * asked.1 - asked.0 * b, b * asked.1))
                } else {
                    (0, 1)
                };
            }
        }
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn exact_shares_equal_a_naive_count(budgeting in budgetings()) {
        let (costs, budget, votes) = &budgeting;
        let result = shares(costs, *budget, slices(votes));
        let funded = result.funded.iter().map(|funded| (funded.option, funded.rho.clone()));
        prop_assert_eq!(funded.collect::<Vec<_>>(), naive(&budgeting));
        prop_assert_eq!(result.exact, Some(true));
        let spent: u64 = result.winners().iter().map(|option| costs[usize::from(option.0)]).sum();
        prop_assert_eq!(result.left_ppb, u128::from(budget - spent) * BILLION);
    }
}

#[test]
fn a_project_that_costs_exactly_what_its_supporters_have_is_funded() {
    // The budget is divided by 3 here, so a share is not a whole number of billionths.
    let (ours, theirs) = (options("A"), options("B"));
    let votes = [(&ours[..], people(1)), (&ours[..], people(1)), (&theirs[..], people(1)), (&ours[..], people(3))];
    let costs = [250, 50];
    let exact = shares(&costs, 300, votes);
    assert_eq!(exact.winners(), options("AB").into_iter().collect());
    assert_eq!(exact.left_ppb, 0);

    let thirds = [(&ours[..], people(2)), (&theirs[..], people(1))];
    assert!(shares(&[200, 300], 300, thirds).winners().contains(&OptionNo(0)));
}

#[test]
fn large_elections_are_rounded_and_marked_as_not_exact() {
    let votes = largest_election();
    let costs = [AMOUNT / 40; 20];
    assert!(votes.len() * costs.len() > EXACT_MAX);
    let result = shares(&costs, AMOUNT, slices(&votes));
    assert_eq!(result.exact, Some(false));
    let rounded = shares_rounded(&costs, AMOUNT, slices(&votes));
    assert_eq!(result.funded, rounded.funded);
}

/// The largest budget.
const AMOUNT: u64 = 1_000_000_000_000_000;
