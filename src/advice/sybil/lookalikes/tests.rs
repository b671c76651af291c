//! Searches among the U.S. House of Representatives of 1984, with and without puppets.

use aegis_testkit::house::{self, Accusations, Conduct, HouseVoter, Joining};

use super::*;

const DAY_MS: u64 = 86_400_000;
/// The answers that most Republicans gave.
const PARTY_LINE: &str = "nynyyynnnnnyyyny";

/// A voter who joined on this day. The first vote opens during day 0.
fn voter(day: usize, answers: &str) -> VotingRecord {
    let answers = answers.chars().enumerate();
    let answers = answers.filter_map(|(decision, answer)| Some((decision, "yn".find(answer)?)));
    VotingRecord { joined_at: LedgerTime(day as u64 * DAY_MS), answers: answers.collect() }
}

fn record(voter: &HouseVoter) -> VotingRecord {
    let answers = voter.answers.iter().enumerate();
    VotingRecord {
        joined_at: LedgerTime(voter.day * DAY_MS),
        answers: answers.filter_map(|(bill, it)| Some((bill, usize::from(!(*it)?)))).collect(),
    }
}

/// `day` gets the number of each member, and whether it is a Republican.
fn house(day: impl Fn(u64, bool) -> u64) -> Vec<VotingRecord> {
    let joined = |(number, it): (u64, HouseVoter)| record(&HouseVoter { day: day(number, it.is_republican), ..it });
    (0..).zip(house::members()).map(joined).collect()
}

fn accusations(draw: impl Fn(usize, u64) -> Vec<HouseVoter>) -> Accusations {
    let mut all = Accusations::default();
    for (size, seeds) in [(10, 40), (30, 20), (100, 8)] {
        for voters in (0..seeds).map(|seed| draw(size, seed)) {
            let accused = groups(&Vec::from_iter(voters.iter().map(record))).concat();
            for (index, voter) in voters.iter().enumerate() {
                all.add(voter, accused.contains(&index));
            }
        }
    }
    all
}

fn with_puppets(mut voters: Vec<VotingRecord>, count: usize, answers: &str) -> Vec<VotingRecord> {
    voters.extend((0..count).map(|_| voter(10, answers)));
    voters
}

fn findings(voters: &[VotingRecord], steps_max: usize) -> Findings {
    search(voters, LedgerTime(1), &NewcomerCriteria::default(), steps_max)
}

fn groups(voters: &[VotingRecord]) -> Vec<Vec<usize>> {
    let found = findings(voters, usize::MAX);
    found.groups.into_iter().map(|it| it.members).collect()
}

#[test]
fn a_party_that_joins_at_once_is_counted_and_not_accused() {
    for late in [true, false] {
        let found = findings(&house(|_, party| 10 * u64::from(party == late)), usize::MAX);
        assert!(found.groups.is_empty() && found.partisans.len() > 100, "{found:?}");
    }
}

#[test]
fn few_honest_voters_are_accused_however_they_join() {
    use Joining::*;
    for joining in [QuarterLater, OneByOne, RepublicansLater, DemocratsLater] {
        let all = accusations(|size, seed| house::honest(size, joining, seed));
        assert!(all.false_positives().unwrap() <= 0.042, "{joining:?}: {all:?}");
    }
}

#[test]
fn noisy_copies_are_found_even_if_they_join_one_by_one() {
    for conduct in [Conduct::Copy, Conduct::JoinOneByOne] {
        let noise = |seed: u64| u8::try_from(seed % 4 * 5).unwrap();
        let all = accusations(|size, seed| house::planted(size, conduct(noise(seed)), seed));
        assert!(all.precision() >= Some(0.93) && all.recall() >= Some(0.87), "{all:?}");
    }
}

#[test]
fn the_criteria_narrow_a_group_at_their_boundaries() {
    let founders = (0..20).map(|_| voter(0, "nnnnnnnnnn"));
    let mut voters = with_puppets(founders.collect(), 18, "yyyyyyyyyy");
    voters.extend([voter(10, "yyyyyyyyyn"), voter(11, "yyyyyyyyy?")]);
    let accused = |per_mille, answers_min, within_s| {
        let threshold = Some(Ratio::per_mille(per_mille));
        let criteria = NewcomerCriteria { within_s: Some(within_s), threshold, answers_min };
        search(&voters, LedgerTime(1), &criteria, usize::MAX).groups[0].members.len()
    };
    assert_eq!(accused(900, 9, DAY_S), 20);
    assert_eq!(accused(901, 9, DAY_S), 19);
    assert_eq!(accused(900, 10, DAY_S), 19);
    assert_eq!(accused(900, 9, DAY_S - 1), 19);
}

#[test]
fn puppets_are_found_even_if_they_follow_a_party() {
    for answers in [PARTY_LINE, "yyyyyyyynnnnnnnn", "??????????ynnyyn"] {
        let voters = with_puppets(house(|_, _| 0), 10, answers);
        assert_eq!(groups(&voters), [Vec::from_iter(435..445)], "{answers}");
    }
}

#[test]
fn puppets_are_told_from_honest_newcomers_of_the_same_day() {
    let voters = house(|number, _| 10 * u64::from(number >= 405));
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
    let voters = house(|number, _| 10 * u64::from(number >= 100));
    let voters = with_puppets(voters, 30, "yyyyyyyynnnnnnnn");
    let found = findings(&voters, 1);
    assert!(found.is_cut_short);
    assert_eq!(found.groups[0].members, Vec::from_iter(435..465));
}
