//! Searches among the U.S. House of Representatives of 1984, with and without puppets.

use super::*;

const VOTES: &str = include_str!("../../../../../tests/data/house-votes-84.csv");
const DAY_MS: u64 = 86_400_000;
/// The answers that most Republicans gave.
const PARTY_LINE: &str = "nynyyynnnnnyyyny";

/// A voter who joined on this day. The first vote opens during day 0.
fn voter(day: usize, answers: &str) -> VotingRecord {
    let answers = answers.chars().enumerate();
    let answers = answers.filter_map(|(decision, answer)| Some((decision, "yn".find(answer)?)));
    VotingRecord {
        joined_at: LedgerTime(day as u64 * DAY_MS),
        answers: answers.collect(),
    }
}

/// The members with their answers to the first bills. `day` gets the number and the party of each.
fn house(bills: usize, day: impl Fn(usize, &str) -> usize) -> Vec<VotingRecord> {
    let members = VOTES.lines().enumerate().map(|(number, line)| {
        let (party, answers) = line.split_once(',').unwrap();
        voter(day(number, party), &answers.replace(',', "")[..bills])
    });
    members.collect()
}

fn with_puppets(mut voters: Vec<VotingRecord>, count: usize, answers: &str) -> Vec<VotingRecord> {
    voters.extend((0..count).map(|_| voter(10, answers)));
    voters
}

fn search(voters: &[VotingRecord], steps_max: usize) -> (Vec<Vec<usize>>, bool) {
    let criteria = NewcomerCriteria::default();
    let (groups, complete) = LookalikeSearch::new(voters, LedgerTime(1), &criteria).run(steps_max);
    (groups.into_iter().map(|it| it.members).collect(), complete)
}

fn groups(voters: &[VotingRecord]) -> Vec<Vec<usize>> {
    let (groups, complete) = search(voters, usize::MAX);
    assert!(complete);
    groups
}

#[test]
fn the_house_is_not_accused_whenever_its_parties_join() {
    let is_innocent = |voters: Vec<VotingRecord>| groups(&voters).is_empty();
    assert!(is_innocent(house(16, |_, _| 0)));
    assert!(is_innocent(house(16, |_, _| 10)));
    assert!(is_innocent(
        house(16, |number, _| 10 * usize::from(number > 2))
    ));
    assert!(is_innocent(house(16, |number, _| number / 20 * 10)));
    for late in ["republican", "democrat"] {
        for bills in [8, 16] {
            let voters = house(bills, |_, party| 10 * usize::from(party == late));
            assert!(is_innocent(voters), "{late}, {bills} bills");
        }
    }
}

#[test]
fn puppets_are_found_even_if_they_follow_a_party() {
    for answers in [PARTY_LINE, "yyyyyyyynnnnnnnn", "??????????ynnyyn"] {
        let voters = with_puppets(house(16, |_, _| 0), 10, answers);
        assert_eq!(groups(&voters), [Vec::from_iter(435..445)], "{answers}");
    }
}

#[test]
fn puppets_are_told_from_honest_newcomers_of_the_same_day() {
    let voters = house(16, |number, _| 10 * usize::from(number >= 405));
    let voters = with_puppets(voters, 30, "yyyyyyyynnnnnnnn");
    assert_eq!(groups(&voters), [Vec::from_iter(435..465)]);
}

#[test]
fn puppets_are_found_if_they_outnumber_everybody_else() {
    let founders = ["nnnnnn", "nynnnn", "nnnynn", "ynnnny"].map(|answers| voter(0, answers));
    let voters = with_puppets(founders.into(), 5_000, "yyyyyy");
    assert_eq!(groups(&voters), [Vec::from_iter(4..5_004)]);
}

#[test]
fn founders_and_newcomers_who_vote_with_everybody_are_not_accused() {
    let party = |answers: &'static str| (0..20).map(move |_| voter(0, answers));
    let founders = party("ynynynyn").chain(party("nynynyny"));
    assert!(groups(&Vec::from_iter(founders)).is_empty());
    let unanimous = with_puppets(party("yyyyyyyy").collect(), 20, "yyyyyyyy");
    assert!(groups(&unanimous).is_empty());
}

#[test]
fn a_search_that_is_cut_short_begins_with_the_most_common_answers() {
    let voters = house(16, |number, _| 20 * usize::from(number >= 100));
    let voters = with_puppets(voters, 30, "yyyyyyyynnnnnnnn");
    assert_eq!(search(&voters, 1), (vec![Vec::from_iter(435..465)], false));
}

#[test]
fn the_binomial_tail_is_exact_for_small_and_large_numbers() {
    assert!((binomial_tail(4, 3, 0.5) - 5.0 / 16.0).abs() < 1e-12);
    assert!((binomial_tail(100_001, 50_001, 0.5) - 0.5).abs() < 1e-6);
}
