use std::collections::{BTreeMap, BTreeSet};

use super::super::shares::portion;
use super::*;

const BILLION: u128 = 1_000_000_000;

/// All ballots that approve the same options, as one voter with its weight and the money that it has left.
type Voters = BTreeMap<BTreeSet<OptionNo>, (Weight, u128)>;

fn voters(budget: u64, votes: &[CountedVote<Vec<OptionNo>>]) -> Voters {
    let cast: u128 = votes.iter().map(|(_, weight)| weight.power).sum();
    let mut voters = Voters::new();
    for (approved, w) in votes {
        let (sum, _) = voters.entry(approved.iter().copied().collect()).or_default();
        *sum = weight(sum.heads + w.heads, sum.power + w.power);
    }
    for (weight, money) in voters.values_mut() {
        *money = (u128::from(budget) * BILLION * weight.power).checked_div(cast).unwrap_or(0);
    }
    voters
}

/// Returns the price `a / b` for each part of power at which the supporters pay exactly the cost. Some of them pay all
/// that they have, and the others share the rest.
fn price(supporters: &[(Weight, u128)], cost: u128) -> Option<(u128, u128)> {
    let able: Vec<_> = supporters.iter().filter(|(weight, _)| weight.power > 0).collect();
    able.iter().find_map(|(weight, money)| {
        let poorer = |(w, m): &&&(Weight, u128)| m * weight.power < money * w.power;
        let given: u128 = able.iter().filter(poorer).map(|(_, money)| money).sum();
        let sharing = able.iter().filter(|other| !poorer(other));
        let (a, b) = (cost.checked_sub(given)?, sharing.map(|(w, _)| w.power).sum::<u128>());
        let paid: u128 = able.iter().map(|(w, money)| (money * b).min(a * w.power)).sum();
        (paid == cost * b).then_some((a, b))
    })
}

/// A naive implementation that computes all prices in each round.
fn naive(costs: &[u64], budget: u64, votes: &[CountedVote<Vec<OptionNo>>]) -> FundedOptions {
    let mut voters = voters(budget, votes);
    let mut open: Vec<_> = (0..costs.len()).map(option_number).collect();
    let mut result =
        FundedOptions { completion: None, exact: None, funded: Vec::new(), left_ppb: u128::from(budget) * BILLION };
    loop {
        let mut best = None;
        for option in &open {
            let cost = u128::from(costs[usize::from(option.0)]);
            let supporters = voters.iter().filter(|(approved, _)| approved.contains(option));
            let supporters: Vec<_> = supporters.map(|(_, voter)| *voter).collect();
            let Some((a, b)) = price(&supporters, cost * BILLION) else {
                continue;
            };
            let rho = (a, b * cost.max(1));
            let is_less = |(_, _, least): (_, _, (u128, u128))| rho.0 * least.1 < least.0 * rho.1;
            if best.is_none_or(is_less) {
                best = Some((*option, (a, b), rho));
            }
        }
        let Some((option, (a, b), rho)) = best else {
            return result;
        };
        open.retain(|other| *other != option);
        let mut funded = Funded { option, rho: fraction(rho), supporters: Weight::default(), paid_ppb: 0 };
        for (_, (w, money)) in voters.iter_mut().filter(|(approved, _)| approved.contains(&option)) {
            let payment = (a * w.power).div_ceil(b).min(*money);
            *money -= payment;
            result.left_ppb -= payment;
            funded.paid_ppb += payment;
            let sum = funded.supporters;
            funded.supporters = weight(sum.heads + w.heads, sum.power + w.power);
        }
        result.funded.push(funded);
    }
}

pub(super) fn fraction((a, b): (u128, u128)) -> Fraction {
    let gcd = |mut a: u128, mut b: u128| {
        while b > 0 {
            (a, b) = (b, a % b);
        }
        a
    };
    let divisor = gcd(a, b);
    Fraction { numerator: (a / divisor).into(), denominator: (b / divisor).into() }
}

pub(super) type Budgeting = (Vec<u64>, u64, Vec<CountedVote<Vec<OptionNo>>>);

/// Generates costs, a budget and approvals.
pub(super) fn budgetings() -> impl Strategy<Value = Budgeting> {
    elections(6).prop_flat_map(|(options, votes)| (vec(0..30_u64, options), 0..70_u64, Just(votes)))
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn rounded_shares_equal_a_naive_count((costs, budget, votes) in budgetings()) {
        let result = shares_rounded(&costs, budget, slices(&votes));
        prop_assert_eq!(result, naive(&costs, budget, &votes));
    }

    #[test]
    fn nobody_pays_more_than_its_share((costs, budget, votes) in budgetings()) {
        let result = shares_rounded(&costs, budget, slices(&votes));
        let paid: u128 = result.funded.iter().map(|funded| funded.paid_ppb).sum();
        prop_assert_eq!(paid + result.left_ppb, u128::from(budget) * BILLION);
        for funded in &result.funded {
            prop_assert!(funded.paid_ppb >= u128::from(costs[usize::from(funded.option.0)]) * BILLION);
        }
        // The cost of any set of funded options is paid from the shares of voters who approve at least one of them.
        let voters = voters(budget, &votes);
        for chosen in 0..1_u32 << result.funded.len() {
            let chosen = (0..).zip(&result.funded).filter(|(index, _)| chosen >> index & 1 == 1);
            let chosen: BTreeMap<_, _> = chosen.map(|(_, funded)| (funded.option, funded)).collect();
            let approving = voters.iter().filter(|(a, _)| a.iter().any(|o| chosen.contains_key(o)));
            let shares: u128 = approving.map(|(_, (_, money))| money).sum();
            prop_assert!(chosen.values().map(|funded| funded.paid_ppb).sum::<u128>() <= shares);
        }
    }

    #[test]
    fn voters_without_a_funded_option_cannot_pay_for_one((costs, budget, votes) in budgetings()) {
        let winners = shares_rounded(&costs, budget, slices(&votes)).winners();
        let voters = voters(budget, &votes);
        for (option, cost) in OptionNo::all(costs.len()).zip(&costs) {
            let supporters = voters.iter().filter(|(approved, _)| approved.contains(&option));
            let passed_over = supporters.filter(|(approved, _)| approved.is_disjoint(&winners));
            let shares: u128 = passed_over.map(|(_, (_, money))| money).sum();
            let cost = u128::from(*cost) * BILLION;
            prop_assert!(winners.contains(&option) || shares < cost || cost == 0);
        }
    }

    #[test]
    fn scaling_all_power_does_not_change_the_funding((costs, budget, votes) in budgetings()) {
        const FACTOR: u128 = 1_000_000_000_000_000_000;
        let small = shares(&costs, budget, slices(&votes));
        let great = shares(&costs, budget, slices(&scaled(&votes, FACTOR)));
        prop_assert_eq!(small.left_ppb, great.left_ppb);
        prop_assert_eq!(small.funded.len(), great.funded.len());
        for (small, great) in small.funded.iter().zip(&great.funded) {
            prop_assert_eq!((small.option, small.paid_ppb), (great.option, great.paid_ppb));
            prop_assert_eq!(&small.rho.numerator * &great.rho.denominator,
                &great.rho.numerator * &small.rho.denominator * FACTOR);
        }
    }

    #[test]
    fn a_portion_is_exact(
        amount in 0..=10_u128.pow(24),
        (power, whole) in (1..=10_u128.pow(20)).prop_flat_map(|whole| (0..=whole, Just(whole))),
    ) {
        let (quotient, rest) = portion(amount, power, whole);
        prop_assert!(rest < whole);
        prop_assert_eq!(quotient.carrying_mul(whole, rest), amount.carrying_mul(power, 0));
    }
}

/// The costs of a bike path, an outdoor gym, a new park, a new playground and a library for kids.
const COSTS: [u64; 5] = [700, 400, 250, 200, 100];

/// Eleven voters divide a budget of 1,100. All amounts are multiplied by `money`.
fn count_votes(ballots: [&str; 11], money: u64, power: u128) -> FundedOptions {
    let votes: Vec<_> = ballots.iter().map(|approved| (options(approved), weight(1, power))).collect();
    shares(&COSTS.map(|cost| cost * money), 1_100 * money, slices(&votes))
}

#[test]
fn the_first_example_of_equalshares_net() {
    let ballots = ["AB", "ABC", "AB", "ABC", "ABC", "AB", "CDE", "D", "DE", "CDE", "A"];
    let result = count_votes(ballots, 1, BILLION);
    let funded: Vec<_> = result.funded.iter().map(|funded| (funded.option, funded.rho.clone())).collect();
    // `rho` is 1 divided by what the example calls the effective vote count.
    assert_eq!(
        funded,
        [(OptionNo(0), fraction((1, 7))), (OptionNo(3), fraction((1, 4))), (OptionNo(4), fraction((1, 3)))]
    );
    assert_eq!(result.funded[1].supporters, people(4));
    assert_eq!(result.funded[2].paid_ppb, 100 * BILLION);
    assert_eq!(result.left_ppb, 100 * BILLION);
    assert_json_round_trip(&result);
}

#[test]
fn the_second_example_of_equalshares_net() {
    let ballots = ["AB", "ABC", "AB", "ABC", "ABC", "AB", "CDE", "D", "DE", "CDE", "B"];
    // Repeated with almost the largest budget and power, where products exceed 128 bits.
    for (money, power) in [(1, BILLION), (900_000_000_000, 9 * 10_u128.pow(18))] {
        let result = count_votes(ballots, money, power);
        let funded: Vec<_> = result.funded.iter().map(|funded| funded.option).collect();
        assert_eq!(funded, options("BCD"));
        let tenths_of_votes = result.funded.iter().map(|funded| {
            let Fraction { numerator, denominator } = &funded.rho;
            denominator * 10_u8 / numerator / (power / BILLION)
        });
        assert_eq!(tenths_of_votes.collect::<Vec<_>>(), [70_u8, 41, 32].map(Into::into));
    }
}

#[test]
fn of_equal_options_the_least_id_is_funded_first() {
    let approved = options("CBA");
    let result = shares(&[6, 6, 6], 12, [(&approved[..], people(3))]);
    assert_eq!(result.winners(), options("AB").into_iter().collect());
    assert_eq!(result.left_ppb, 0);
}

#[test]
fn a_free_option_needs_one_supporter() {
    let approved = options("A");
    let result = shares(&[0, 0], 0, [(&approved[..], people(1))]);
    assert_eq!(result.winners(), options("A").into_iter().collect());
}

#[test]
fn without_approvals_the_budget_is_not_spent() {
    let nothing = FundedOptions { completion: None, exact: Some(true), funded: Vec::new(), left_ppb: 9 * BILLION };
    let approved = options("A");
    assert_eq!(shares(&[], 9, []), nothing);
    assert_eq!(shares(&[1], 9, []), nothing);
    assert_eq!(shares(&[1], 9, [(&[][..], people(1))]), nothing);
    assert_eq!(shares(&[1], 9, [(&approved[..], weight(1, 0))]), nothing);
    assert_eq!(shares(&[10], 9, [(&approved[..], people(1))]), nothing);
}

#[test]
fn the_share_of_a_voter_without_approvals_is_not_spent() {
    let approved = options("A");
    let votes = [(&approved[..], people(1)), (&[][..], people(1))];
    assert!(shares(&[6], 10, votes).funded.is_empty());
    assert_eq!(shares(&[5], 10, votes).funded.len(), 1);
}

/// The largest budget.
const AMOUNT: u64 = 1_000_000_000_000_000;

#[test]
fn the_least_difference_in_power_counts_at_the_largest_costs() {
    let (both, second) = (options("AB"), options("B"));
    let whole = u128::from(ELECTORS) * POWER_MAX;
    let votes = [(&both[..], weight(ELECTORS - 1, whole - 1)), (&second[..], weight(1, 1))];
    let result = shares(&[AMOUNT / 10 * 6; 2], AMOUNT, votes);
    assert_eq!(result.winners(), options("B").into_iter().collect());
}

#[test]
fn the_largest_electorate_pays_the_largest_budget() {
    let mut votes = largest_election();
    for (approved, _) in &mut votes {
        approved.push(OptionNo(20));
    }
    let result = shares(&[AMOUNT; 21], AMOUNT, slices(&votes));
    assert_eq!(result.winners(), [OptionNo(20)].into());
    assert_eq!(result.left_ppb, 0);
    // The power is 10^6 for each of 10^6 electors.
    assert_eq!(result.funded[0].rho, fraction((1, 10_u128.pow(12))));
}
