use super::*;

type Votes = [CountedVote<Vec<OptionNo>>];

fn cost_of(result: &FundedOptions, costs: &[u64]) -> u64 {
    result.winners().iter().map(|it| costs[it.index()]).sum()
}

/// Raises the shares by one unit at a time, however long it takes.
fn add1(costs: &[u64], budget: u64, votes: &Votes) -> (u64, Vec<Funded>) {
    let ballots: u64 = votes.iter().map(|(_, weight)| weight.heads).sum();
    let count = |added| shares(costs, budget + added * ballots, slices(votes));
    let with_power = votes.iter().filter(|(_, weight)| weight.power > 0);
    let supported: Vec<_> = with_power.flat_map(|(approved, _)| approved).collect();
    let (mut added, mut result) = (0, count(0));
    loop {
        let left = budget - cost_of(&result, costs);
        let fits = |it: &&OptionNo| !result.winners().contains(it) && costs[it.index()] <= left;
        let next = count(added + 1);
        if !supported.iter().any(fits) || cost_of(&next, costs) > budget {
            return (added, result.funded);
        }
        (added, result) = (added + 1, next);
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_small_election_is_completed_as_by_add1(
        (options, votes) in elections(5),
        costs in vec(1..30_u64, 5),
        budget in 1..60_u64,
    ) {
        let costs = &costs[..options];
        let result = shares_completed(costs, budget, slices(&votes));
        let added = result.completion.unwrap().added;
        prop_assert_eq!((added, result.funded.clone()), add1(costs, budget, &votes));
        let left = budget - cost_of(&result, costs);
        prop_assert_eq!(result.left_ppb, u128::from(left) * 1_000_000_000);
        prop_assert_eq!(&shares_completed(costs, budget, slices(&votes).collect::<Vec<_>>().into_iter().rev()), &result);
        assert_json_round_trip(&result);
    }
}

#[test]
fn the_largest_amounts_are_completed_by_a_binary_search() {
    const UNIT: u64 = 10_000_000_000_000;
    let votes = cast(&[(3, "A"), (1, "B")]);
    let result = shares_completed(&[50 * UNIT, 40 * UNIT], 100 * UNIT, slices(&votes));
    let completion = Completion { added: 15 * UNIT, budget: 160 * UNIT };
    assert_eq!(result.completion, Some(completion));
    assert_eq!(result.winners().len(), 2);
}

#[test]
fn an_option_with_hardly_any_support_ends_the_search_at_the_greatest_amount() {
    let votes = [(options("A"), weight(1, POWER_MAX)), (options("B"), weight(1, 1))];
    let result = shares_completed(&[1, 1_000], 2_000, slices(&votes));
    assert_eq!(result.winners(), [OptionNo(0)].into());
    assert_eq!(result.completion.unwrap().budget, 100_000_000_000_000_000);
}
