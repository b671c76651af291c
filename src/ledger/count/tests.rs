//! Tests that compare each voting method with a naive implementation of its definition, which shares no code with it.
//! `AEGIS_COUNT_CASES` sets the number of elections for each property.

use proptest::collection::vec;
use proptest::prelude::*;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::*;

mod completion;
mod exact;
mod export;
mod greedy;
mod runoff;
mod schulze;
mod seats;
mod shares;
mod stv;
mod ties;
mod totals;

const ELECTORS: u64 = crate::types::level::ELECTORATE_MAX as u64;
/// The greatest power of an elector, in parts per billion.
const POWER_MAX: u128 = 1_000_000_000_000_000;

fn config() -> ProptestConfig {
    let cases = std::env::var("AEGIS_COUNT_CASES");
    ProptestConfig {
        failure_persistence: None,
        ..ProptestConfig::with_cases(cases.map_or(256, |cases| cases.parse().unwrap()))
    }
}

/// A ballot with the number and power of its voters.
type CountedVote<B> = (B, Weight);

const fn weight(heads: u64, power: u128) -> Weight {
    Weight { heads, power }
}

/// The weight of `heads` electors with a power of one each.
fn people(heads: u64) -> Weight {
    weight(heads, u128::from(heads) * 1_000_000_000)
}

fn option_number(index: usize) -> OptionNo {
    OptionNo(u8::try_from(index).unwrap())
}

/// Converts pairs of a number of voters and the letters of their options.
fn cast(votes: &[(u64, &str)]) -> Vec<CountedVote<Vec<OptionNo>>> {
    let vote = |(heads, letters): &(u64, &str)| (options(letters), people(*heads));
    votes.iter().map(vote).collect()
}

fn winners(elected: &str, tied: &str) -> Winners {
    Winners { elected: options(elected), tied: options(tied) }
}

/// Converts letters to option numbers: `A` is option 0.
fn options(letters: &str) -> Vec<OptionNo> {
    letters.bytes().map(|letter| OptionNo(letter - b'A')).collect()
}

fn slices<T>(votes: &[CountedVote<Vec<T>>]) -> impl Iterator<Item = (&[T], Weight)> {
    votes.iter().map(|(ballot, weight)| (ballot.as_slice(), *weight))
}

/// Generates small weights, so ties are frequent.
fn weights() -> impl Strategy<Value = Weight> {
    (1..4_u64, 0..5_u128).prop_map(|(heads, power)| Weight { heads, power })
}

/// Generates rankings of some options. Tests also use them as sets of approved options.
fn rankings(options: usize) -> impl Strategy<Value = Vec<OptionNo>> {
    let all: Vec<_> = OptionNo::all(options).collect();
    (Just(all).prop_shuffle(), 0..=options).prop_map(|(mut ranking, named)| {
        ranking.truncate(named);
        ranking
    })
}

/// Generates elections with up to `options` options, together with their number.
fn elections(options: usize) -> impl Strategy<Value = (usize, Vec<CountedVote<Vec<OptionNo>>>)> {
    (0..=options).prop_flat_map(|options| {
        let votes = vec((rankings(options), weights()), 0..12);
        (Just(options), votes)
    })
}

/// Multiplies the power of all votes.
fn scaled<B: Clone>(votes: &[CountedVote<B>], factor: u128) -> Vec<CountedVote<B>> {
    let scale = |(ballot, w): &CountedVote<B>| (ballot.clone(), weight(w.heads, w.power * factor));
    votes.iter().map(scale).collect()
}

/// Returns 100,000 different ballots over 20 options, each cast by ten electors with the greatest power. The bits of
/// a ballot's number determine which options it contains.
fn largest_election() -> Vec<CountedVote<Vec<OptionNo>>> {
    const HEADS: u64 = 10;
    let ballot = |number: u64| {
        let named = OptionNo::all(20).filter(|option| number >> option.0 & 1 == 1);
        (named.collect(), weight(HEADS, u128::from(HEADS) * POWER_MAX))
    };
    (0..ELECTORS / HEADS).map(ballot).collect()
}

/// Checks that a result can be written to JSON and read again.
fn assert_json_round_trip<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(result: &T) {
    let text = serde_json::to_string(result).unwrap();
    assert_eq!(&serde_json::from_str::<T>(&text).unwrap(), result);
}

#[test]
fn the_capital_of_tennessee_depends_on_the_method() {
    // The options are Memphis, Nashville, Chattanooga and Knoxville. Each voter ranks them by distance.
    let votes = [(42, "ABCD"), (26, "BCDA"), (15, "CDBA"), (17, "DCBA")]
        .map(|(heads, ranking)| (options(ranking), people(heads)));
    let first = votes.iter().map(|(ranking, weight)| (ranking[0], *weight));
    assert_eq!(plurality(4, first).winner(), Some(OptionNo(0)));
    assert_eq!(runoff(4, slices(&votes)).winner(), Some(OptionNo(3)));
    let groups = schulze::strict(&votes);
    assert_eq!(schulze(4, slices(&groups)).winner(), Some(OptionNo(1)));
}

#[test]
fn option_sets_ignore_invalid_options() {
    let all: OptionSet = OptionNo::all(usize::MAX).collect();
    assert_eq!(all.0, u64::MAX);
    let none: OptionSet = [OptionNo(64), OptionNo(255)].into_iter().collect();
    assert_eq!(none.0, 0);
    assert!(!all.contains(OptionNo(64)));
    assert!(!all.without(OptionSet(1 << 63)).contains(OptionNo(63)));
}
