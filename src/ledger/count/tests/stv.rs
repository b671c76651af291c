use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::*;

const VOTE: u128 = 1_000_000_000;

/// The votes of each option, in hundred-thousandths.
type Votes = BTreeMap<OptionNo, u128>;

/// A naive count of single voters with a power of one. Returns the elected options and the votes of each stage.
fn naive(seats: usize, rankings: &[&[OptionNo]]) -> (Vec<OptionNo>, Vec<Votes>) {
    let mut papers: Vec<_> = rankings.iter().map(|it| (*it, it.first(), 100_000)).collect();
    let valid = papers.iter().filter(|(_, at, _)| at.is_some()).count();
    let quota = (valid / (seats + 1) + 1) as u128 * 100_000;
    let mut continuing = rankings.concat();
    continuing.sort_unstable();
    continuing.dedup();
    let (mut elected, mut transferred, mut stages) = (Vec::new(), Vec::new(), Vec::<Votes>::new());
    loop {
        let votes_of = |option: &OptionNo| {
            if transferred.contains(option) {
                quota
            } else {
                papers.iter().filter(|it| it.1 == Some(option)).map(|it| it.2).sum()
            }
        };
        let all = continuing.iter().chain(&elected);
        let votes: Votes = all.map(|option| (*option, votes_of(option))).collect();
        stages.push(votes.clone());
        let fills_seats = continuing.len() + elected.len() <= seats;
        let has_won = |option: &mut OptionNo| fills_seats || votes[option] >= quota;
        let mut won: Vec<_> = continuing.extract_if(.., has_won).collect();
        won.sort_by_key(|option| Reverse(votes[option]));
        elected.extend(won);
        if elected.len() == seats || continuing.is_empty() {
            return (elected, stages);
        }
        let rank = |option: &&OptionNo| {
            let history: Vec<_> = stages.iter().rev().map(|votes| votes[option]).collect();
            (history, Reverse(**option))
        };
        let with_surplus = elected.iter().filter(|option| votes[option] > quota);
        let (option, surplus) = match with_surplus.max_by_key(rank) {
            Some(option) => (*option, Some(votes[option] - quota)),
            None => (*continuing.iter().min_by_key(rank).unwrap(), None),
        };
        continuing.retain(|other| *other != option);
        transferred.push(option);
        for (ranking, at, value) in papers.iter_mut().filter(|it| it.1 == Some(&option)) {
            *at = ranking.iter().find(|next| continuing.contains(next));
            *value = surplus.map_or(*value, |surplus| surplus * *value / votes[&option]);
        }
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn the_count_equals_a_naive_one((options, votes) in elections(6), seats in 1..5_usize) {
        let votes: Vec<_> = votes.into_iter().map(|(it, weight)| (it, people(weight.heads))).collect();
        let voters = slices(&votes).flat_map(|(it, weight)| (0..weight.heads).map(move |_| it));
        let (elected, stages) = naive(seats, &voters.collect::<Vec<_>>());
        let (count, winners) = stv(options, seats, slices(&votes));
        prop_assert_eq!(winners.elected, elected);
        let five_decimals = |stage: &Stage| -> Votes {
            stage.votes.iter().map(|(option, votes)| (*option, votes / 10_000)).collect()
        };
        prop_assert_eq!(count.stages.iter().map(five_decimals).collect::<Vec<_>>(), stages);
        assert_json_round_trip(&count);
    }

    #[test]
    fn every_vote_is_accounted_for((options, votes) in elections(6), seats in 1..5_usize) {
        let votes = scaled(&votes, VOTE);
        let (count, _) = stv(options, seats, slices(&votes));
        let valid = votes.iter().filter(|(ranking, _)| !ranking.is_empty());
        let total: u128 = valid.map(|(_, weight)| weight.power).sum();
        for stage in &count.stages {
            prop_assert_eq!(stage.votes.values().sum::<u128>() + stage.exhausted + stage.lost, total);
        }
        for (before, stage) in count.stages.iter().zip(&count.stages[1..]) {
            let transfer = stage.transfer.as_ref().unwrap();
            for (option, received) in &transfer.to {
                prop_assert_eq!(before.votes[option] + received.power, stage.votes[option]);
            }
            prop_assert_eq!(before.exhausted + transfer.exhausted.power, stage.exhausted);
            let kept = stage.votes.get(&transfer.option).unwrap_or(&0);
            prop_assert_eq!(before.votes[&transfer.option], kept + transfer.votes);
        }
    }
}

#[test]
fn a_surplus_moves_at_a_value_with_five_decimals() {
    let votes = cast(&[(7, "AB"), (2, "A"), (3, "B"), (4, "C"), (1, "DC")]);
    let (count, found) = stv(4, 2, slices(&votes));
    assert_eq!((count.quota, found), (6 * VOTE, winners("AB", "")));
    // Each of the nine ballots carries on 3 / 9 = 0.33333.
    let expected = StageTransfer {
        kind: TransferKind::Surplus,
        option: OptionNo(0),
        votes: 3 * VOTE,
        to: [(OptionNo(1), weight(7, 2_333_310_000))].into(),
        exhausted: weight(2, 666_660_000),
        tie: None,
    };
    assert_eq!(count.stages[1].transfer, Some(expected));
    assert_eq!(count.stages[1].lost, 30_000);
    assert_eq!(count.stages.len(), 4);
}

#[test]
fn an_earlier_stage_breaks_a_tie_before_the_ids_do() {
    let votes = cast(&[(4, "A"), (2, "B"), (3, "C"), (1, "DB")]);
    let (count, found) = stv(4, 2, slices(&votes));
    assert_eq!(found, winners("AC", ""));
    let tie = StageTie { options: options("BC"), stages: vec![1], by_id: false };
    assert_eq!(count.stages[2].transfer.as_ref().unwrap().tie, Some(tie));
}

#[test]
fn fractions_of_votes_have_a_quota_below_one_vote() {
    let tenth = |heads: u64| weight(heads, u128::from(heads) * VOTE / 10);
    let votes = [(options("AB"), tenth(7)), (options("C"), tenth(2))];
    let (count, found) = stv(3, 2, slices(&votes));
    assert_eq!((count.quota, found), (300_000_001, winners("AB", "")));
}

#[test]
fn the_greatest_powers_are_counted_exactly() {
    let million = |heads: u64| weight(heads, u128::from(heads) * POWER_MAX * 1_000_000);
    let votes = [(options("AB"), million(700_000)), (options("C"), million(300_000))];
    let (count, found) = stv(3, 2, slices(&votes));
    assert_eq!(found, winners("AB", ""));
    assert_eq!(count.stages[1].votes[&OptionNo(1)], million(700_000).power / 100_000 * 52_380);
}
