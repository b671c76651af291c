use super::*;

/// A naive implementation: sums up the options one by one, and finds those with the most power.
fn naive<B>(count: usize, votes: &[B], behind: impl Fn(&B, OptionNo) -> Weight) -> Totals {
    let mut totals = Totals { options: Vec::new(), leaders: Vec::new() };
    for option in (0..count).map(option_number) {
        let sum = votes.iter().fold((0, 0), |(heads, power), vote| {
            let more = behind(vote, option);
            (heads + more.heads, power + more.power)
        });
        totals.options.push(weight(sum.0, sum.1));
    }
    let most = totals.options.iter().map(|total| total.power).max();
    for (option, total) in totals.options.iter().enumerate() {
        if total.power > 0 && Some(total.power) == most {
            totals.leaders.push(option_number(option));
        }
    }
    totals
}

/// Generates ballots for one option each.
fn marks() -> impl Strategy<Value = (usize, Vec<CountedVote<OptionNo>>)> {
    (1..6_usize).prop_flat_map(|options| {
        let option = (0..options).prop_map(option_number);
        (Just(options), vec((option, weights()), 0..12))
    })
}

type Spending = (Vec<(OptionNo, u32)>, u64);

fn spendings() -> impl Strategy<Value = (usize, Vec<Spending>)> {
    (1..6_usize).prop_flat_map(|options| {
        let credits = prop_oneof![0..10_u32, any::<u32>()];
        let ballot = (rankings(options), vec(credits, options))
            .prop_map(|(named, credits)| named.into_iter().zip(credits).collect());
        (Just(options), vec((ballot, 1..4_u64), 0..12))
    })
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn plurality_equals_a_naive_count((options, votes) in marks()) {
        let behind = |(mark, weight): &CountedVote<OptionNo>, option| {
            if *mark == option { *weight } else { Weight::default() }
        };
        prop_assert_eq!(plurality(options, votes.clone()), naive(options, &votes, behind));
    }

    #[test]
    fn approval_equals_a_naive_count((options, votes) in elections(6)) {
        let behind = |(approved, weight): &CountedVote<Vec<OptionNo>>, option| {
            if approved.contains(&option) { *weight } else { Weight::default() }
        };
        let totals = approval(options, slices(&votes));
        prop_assert_eq!(totals, naive(options, &votes, behind));
    }

    #[test]
    fn quadratic_equals_a_naive_count((options, ballots) in spendings()) {
        let behind = |(spent, heads): &Spending, option| {
            let given = spent.iter().find(|(to, credits)| *to == option && *credits > 0);
            given.map_or(Weight::default(), |(_, credits)| {
                weight(*heads, strength_ppb(*credits) * u128::from(*heads))
            })
        };
        let slices = ballots.iter().map(|(spent, heads)| (spent.as_slice(), *heads));
        prop_assert_eq!(quadratic(options, slices), naive(options, &ballots, behind));
    }

    #[test]
    fn strength_is_the_square_root_rounded_down(credits in any::<u32>()) {
        let strength = strength_ppb(credits);
        let square = u128::from(credits) * 10_u128.pow(18);
        prop_assert!(strength.pow(2) <= square && square < (strength + 1).pow(2));
    }

    #[test]
    fn another_vote_for_the_winner_keeps_it_winning(
        (options, mut votes) in marks(),
        at in any::<prop::sample::Index>(),
    ) {
        if let Some(winner) = plurality(options, votes.clone()).winner() {
            let at = at.index(votes.len());
            votes[at].0 = winner;
            prop_assert_eq!(plurality(options, votes).winner(), Some(winner));
        }
    }

    #[test]
    fn another_approval_of_the_winner_keeps_it_winning(
        (options, mut votes) in elections(6),
        at in any::<prop::sample::Index>(),
    ) {
        if let Some(winner) = approval(options, slices(&votes)).winner() {
            let at = at.index(votes.len());
            let approved = &mut votes[at].0;
            if !approved.contains(&winner) {
                approved.push(winner);
            }
            prop_assert_eq!(approval(options, slices(&votes)).winner(), Some(winner));
        }
    }
}

#[test]
fn the_tied_option_with_the_least_id_wins() {
    let votes = [(OptionNo(2), people(3)), (OptionNo(0), people(1)), (OptionNo(1), people(3))];
    let totals = plurality(4, votes);
    assert_eq!(totals.leaders, options("BC"));
    assert_eq!(totals.winner(), Some(OptionNo(1)));
    assert_json_round_trip(&totals);
}

#[test]
fn without_power_no_option_wins() {
    assert_eq!(plurality(0, []).winner(), None);
    assert_eq!(plurality(3, []).winner(), None);
    assert_eq!(plurality(3, [(OptionNo(1), weight(5, 0))]).winner(), None);
    assert_eq!(approval(3, [(&[][..], people(5))]).winner(), None);
    assert_eq!(quadratic(3, [(&[(OptionNo(1), 0)][..], 5)]).winner(), None);
}

#[test]
fn unknown_options_are_ignored() {
    let totals = approval(2, [(&[OptionNo(2), OptionNo(255), OptionNo(1)][..], people(1))]);
    assert_eq!(totals.options, [Weight::default(), people(1)]);
}

#[test]
fn four_times_the_credits_are_twice_the_strength() {
    assert_eq!(strength_ppb(0), 0);
    assert_eq!(strength_ppb(2), 1_414_213_562);
    assert_eq!(strength_ppb(25), 5_000_000_000);
    assert_eq!(strength_ppb(100), 10_000_000_000);
}

#[test]
fn the_largest_electorate_counts_exactly() {
    let whole = u128::from(ELECTORS) * POWER_MAX;
    let all = plurality(64, [(OptionNo(63), weight(ELECTORS, whole))]);
    assert_eq!(all.options[63].power, whole);
    assert_json_round_trip(&all);
    let votes = largest_election();
    assert_eq!(approval(20, slices(&votes)).options[0].power, whole / 2);
    let spent = [(OptionNo(0), 100_000_000)];
    let totals = quadratic(1, (0..ELECTORS).map(|_| (&spent[..], 1)));
    assert_eq!(totals.options, [weight(ELECTORS, u128::from(ELECTORS) * 10_u128.pow(13))]);
}
