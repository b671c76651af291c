use std::collections::BTreeMap;

use super::*;

type Powers = BTreeMap<OptionNo, Weight>;

/// Returns the option for which a ballot counts.
fn top(ranking: &[OptionNo], continuing: &[OptionNo]) -> Option<OptionNo> {
    ranking.iter().copied().find(|option| continuing.contains(option))
}

fn count(votes: &[CountedVote<Vec<OptionNo>>], of: impl Fn(&[OptionNo]) -> bool) -> Weight {
    let counted = votes.iter().filter(|(ranking, _)| of(ranking));
    counted.fold(Weight::default(), |sum, (_, w)| weight(sum.heads + w.heads, sum.power + w.power))
}

/// Breaks a tie: the latest earlier round that separates the tied options leaves those with the least power, which are
/// then compared again. If no round separates them, the option with the greatest id is eliminated.
fn break_tie(earlier: &[Powers], tied: &[OptionNo], rounds: &mut Vec<u8>) -> OptionNo {
    let power = |round: &Powers, option: &OptionNo| round[option].power;
    let separates = |round: &Powers| {
        let first = power(round, &tied[0]);
        tied.iter().any(|option| power(round, option) != first)
    };
    let Some(latest) = earlier.iter().rposition(separates) else {
        return *tied.iter().max().unwrap();
    };
    rounds.push(u8::try_from(latest + 1).unwrap());
    let round = &earlier[latest];
    let least = tied.iter().map(|option| power(round, option)).min().unwrap();
    let left: Vec<_> = tied.iter().copied().filter(|option| power(round, option) == least).collect();
    break_tie(earlier, &left, rounds)
}

/// A naive implementation that counts all ballots again in each round.
fn naive(options: usize, votes: &[CountedVote<Vec<OptionNo>>]) -> Runoff {
    let mut continuing: Vec<_> = (0..options).map(option_number).collect();
    let mut earlier: Vec<Powers> = Vec::new();
    let mut rounds = Vec::new();
    loop {
        let powers: Powers =
            continuing.iter().map(|option| (*option, count(votes, |r| top(r, &continuing) == Some(*option)))).collect();
        let exhausted = count(votes, |r| top(r, &continuing).is_none());
        let whole: u128 = powers.values().map(|weight| weight.power).sum();
        let decided = powers.values().any(|weight| 2 * weight.power > whole);
        if decided || whole == 0 {
            rounds.push(RunoffRound { continuing: powers, exhausted, elimination: None });
            return Runoff { rounds };
        }
        let least = powers.values().map(|weight| weight.power).min().unwrap();
        let tied: Vec<_> = continuing.iter().copied().filter(|option| powers[option].power == least).collect();
        let mut separated = Vec::new();
        let option = break_tie(&earlier, &tied, &mut separated);
        // The id decides if several options were equal in every round.
        let equal = |other: &&OptionNo| earlier.iter().all(|r| r[*other].power == r[&option].power);
        let by_id = tied.iter().filter(equal).count() > 1;
        let rest: Vec<_> = continuing.iter().copied().filter(|o| *o != option).collect();
        let moved = |to: Option<OptionNo>| count(votes, |r| top(r, &continuing) == Some(option) && top(r, &rest) == to);
        let to = rest.iter().map(|option| (*option, moved(Some(*option))));
        let transfers = Transfers { to: to.filter(|(_, weight)| weight.heads > 0).collect(), exhausted: moved(None) };
        let tie = (tied.len() > 1).then_some(BrokenTie { options: tied, rounds: separated, by_id });
        rounds.push(RunoffRound {
            continuing: powers.clone(),
            exhausted,
            elimination: Some(Elimination { option, tie, transfers }),
        });
        earlier.push(powers);
        continuing = rest;
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_runoff_equals_a_naive_count((options, votes) in elections(7)) {
        let result = runoff(options, slices(&votes));
        prop_assert_eq!(&result, &naive(options, &votes));
        let ranked = count(&votes, |ranking| !ranking.is_empty()).power;
        prop_assert_eq!(result.winner().is_some(), ranked > 0);
    }

    #[test]
    fn the_first_choice_of_a_majority_wins((options, votes) in elections(5)) {
        let ranked = count(&votes, |ranking| !ranking.is_empty()).power;
        for option in OptionNo::all(options) {
            if 2 * count(&votes, |ranking| ranking.first() == Some(&option)).power > ranked {
                let result = runoff(options, slices(&votes));
                prop_assert_eq!(result.winner(), Some(option));
                prop_assert_eq!(result.rounds.len(), 1);
            }
        }
    }
}

fn count_votes(votes: &[(u64, &str)], count: usize) -> Runoff {
    let votes: Vec<_> = votes.iter().map(|(heads, ranking)| (options(ranking), people(*heads))).collect();
    runoff(count, slices(&votes))
}

fn eliminations(result: &Runoff) -> Vec<&Elimination> {
    result.rounds.iter().filter_map(|round| round.elimination.as_ref()).collect()
}

#[test]
fn an_earlier_round_breaks_a_tie() {
    let result = count_votes(&[(5, "A"), (2, "B"), (3, "C"), (1, "DB")], 4);
    let left = eliminations(&result);
    assert_eq!(left[0].option, OptionNo(3));
    assert_eq!(left[0].tie, None);
    assert_eq!(left[0].transfers.to, [(OptionNo(1), people(1))].into());
    assert_eq!(left[1].option, OptionNo(1), "the earlier round did not break the tie");
    let tie = left[1].tie.as_ref().unwrap();
    assert_eq!((&tie.options, &tie.rounds, tie.by_id), (&options("BC"), &vec![1], false));
    assert_eq!(left[1].transfers.exhausted, people(3));
    assert_eq!(result.winner(), Some(OptionNo(0)));
    assert_json_round_trip(&result);
}

#[test]
fn two_earlier_rounds_break_a_tie_of_three() {
    let votes = [
        (6, "A"),
        (7, "B"),
        (9, "C"),
        (20, "F"),
        // Eliminating the first option makes A and B equal, but not C.
        (2, "EA"),
        (1, "EB"),
        // Eliminating the second option makes all three equal.
        (2, "DA"),
        (2, "DB"),
        (1, "DC"),
    ];
    let result = count_votes(&votes, 6);
    let third = eliminations(&result)[2];
    assert_eq!(third.option, OptionNo(0));
    let tie = third.tie.as_ref().unwrap();
    assert_eq!((&tie.options, &tie.rounds, tie.by_id), (&options("ABC"), &vec![2, 1], false));
}

#[test]
fn the_greatest_id_is_eliminated_if_no_earlier_round_decides() {
    let result = count_votes(&[(1, "A"), (1, "B"), (1, "C")], 3);
    let left: Vec<_> = eliminations(&result).iter().map(|left| left.option).collect();
    assert_eq!(left, options("CB"));
    assert!(eliminations(&result)[0].tie.as_ref().unwrap().by_id);
    assert_eq!(result.winner(), Some(OptionNo(0)));
}

#[test]
fn without_a_ranking_there_is_one_round_and_no_winner() {
    for result in [count_votes(&[], 0), count_votes(&[], 3), count_votes(&[(5, "")], 3), count_votes(&[(0, "A")], 3)] {
        assert_eq!(result.rounds.len(), 1);
        assert_eq!(result.winner(), None);
    }
    assert_eq!(count_votes(&[(5, "A")], 1).winner(), Some(OptionNo(0)));
}

#[test]
fn the_largest_electorate_gets_the_result_of_a_small_one() {
    let votes = largest_election();
    let result = runoff(20, slices(&votes));
    let small: Vec<_> = votes.iter().map(|(r, w)| (r.clone(), weight(w.heads, w.heads.into()))).collect();
    let expected = runoff(20, slices(&small));
    assert_eq!(result.rounds.len(), expected.rounds.len());
    for (round, expected) in result.rounds.iter().zip(&expected.rounds) {
        let powers = expected.continuing.iter();
        let powers = powers.map(|(o, w)| (*o, weight(w.heads, w.power * POWER_MAX)));
        assert_eq!(round.continuing, powers.collect());
    }
}
