//! The properties that all methods with seats share.

use std::collections::BTreeSet;

use super::*;

type Votes = [CountedVote<Vec<OptionNo>>];
type SeatMethod = fn(usize, usize, &Votes) -> Winners;

const METHODS: [SeatMethod; 3] = [by_approval, by_schulze, by_transfers];

fn by_approval(options: usize, seats: usize, votes: &Votes) -> Winners {
    approval(options, slices(votes)).winners(seats)
}

fn by_schulze(options: usize, seats: usize, votes: &Votes) -> Winners {
    let ballots = slices(votes).map(|(ranking, weight)| (ranking.chunks(1), weight));
    schulze_seats(options, seats, ballots).1
}

fn by_transfers(options: usize, seats: usize, votes: &Votes) -> Winners {
    match seats {
        1 => runoff_winners(options, slices(votes)).1,
        _ => stv(options, seats, slices(votes)).1,
    }
}

fn set(options: impl IntoIterator<Item = OptionNo>) -> BTreeSet<OptionNo> {
    options.into_iter().collect()
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn all_seats_are_filled_unless_too_few_are_chosen_or_a_tie_is_reported(
        (options, votes) in elections(6),
        seats in 1..5_usize,
    ) {
        let with_power = votes.iter().filter(|(_, weight)| weight.power > 0);
        let chosen = set(with_power.flat_map(|(ranking, _)| ranking.clone()));
        for method in METHODS {
            let found = method(options, seats, &votes);
            prop_assert_eq!(found.elected.len(), seats.min(chosen.len()));
            prop_assert_eq!(set(found.elected.clone()).len(), found.elected.len());
            prop_assert!(found.elected.iter().chain(&found.tied).all(|it| chosen.contains(it)));
            let clear = found.clone().under(TieRule::Undecided).elected.len();
            let open = found.elected.len() - clear;
            prop_assert_eq!(open == 0, found.tied.is_empty());
            prop_assert!(open == 0 || open < found.tied.len());
        }
    }

    #[test]
    fn neither_the_order_nor_the_grouping_of_ballots_matters(
        (options, votes, shuffled) in elections(6).prop_flat_map(|(options, votes)| {
            // One voter of each group has all of its power.
            let parts = votes.iter().flat_map(|(ranking, all)| {
                [weight(1, all.power), weight(all.heads - 1, 0)].map(|part| (ranking.clone(), part))
            });
            let parts: Vec<_> = parts.filter(|(_, part)| part.heads > 0).collect();
            (Just(options), Just(votes), Just(parts).prop_shuffle())
        }),
        seats in 1..5_usize,
    ) {
        for method in METHODS {
            prop_assert_eq!(method(options, seats, &votes), method(options, seats, &shuffled));
        }
        prop_assert_eq!(stv(options, seats, slices(&votes)), stv(options, seats, slices(&shuffled)));
    }

    /// With five options, all ways to break the ties are tried.
    #[test]
    fn the_ids_decide_nothing_if_ties_are_undecided(
        (options, votes) in elections(5),
        ids in Just(OptionNo::all(5).collect::<Vec<_>>()).prop_shuffle(),
        seats in 1..4_usize,
    ) {
        let ids: Vec<_> = ids.into_iter().filter(|id| id.index() < options).collect();
        let rename = |options: &[OptionNo]| options.iter().map(|it| ids[it.index()]).collect::<Vec<_>>();
        let renamed: Vec<_> = votes.iter().map(|(ranking, weight)| (rename(ranking), *weight)).collect();
        for method in METHODS {
            let one = method(options, seats, &votes).under(TieRule::Undecided);
            let other = method(options, seats, &renamed).under(TieRule::Undecided);
            prop_assert_eq!(set(rename(&one.elected)), set(other.elected));
            prop_assert_eq!(set(rename(&one.tied)), set(other.tied));
        }
    }

    #[test]
    fn one_seat_has_the_winner_of_the_plain_method((options, votes) in elections(6)) {
        let winner = |method: SeatMethod| method(options, 1, &votes).elected.first().copied();
        prop_assert_eq!(winner(by_approval), approval(options, slices(&votes)).winner());
        prop_assert_eq!(winner(by_schulze), schulze(options, slices(&schulze::strict(&votes))).winner());
        prop_assert_eq!(runoff_winners(options, slices(&votes)).0, runoff(options, slices(&votes)));
    }

    #[test]
    fn no_option_beats_one_of_an_earlier_or_the_same_group((options, votes) in elections(6)) {
        let counted = schulze(options, slices(&schulze::strict(&votes)));
        let opposition = counted.opposition.as_ref().unwrap();
        let path = |a: OptionNo, b: OptionNo| {
            (counted.paths[a.index()][b.index()], u128::MAX - opposition[a.index()][b.index()])
        };
        let beats = |a: &OptionNo, b: &OptionNo| path(*a, *b) > path(*b, *a);
        let order = counted.order();
        prop_assert_eq!(set(order.concat()), set(OptionNo::all(options)));
        for (place, group) in order.iter().enumerate() {
            for option in group {
                prop_assert!(!order[place..].concat().iter().any(|other| beats(other, option)));
                prop_assert!(place == 0 || order[place - 1].iter().any(|other| beats(other, option)));
            }
        }
    }
}

#[test]
fn only_a_tie_for_the_last_seat_is_reported() {
    let votes = cast(&[(5, "AB"), (4, "CD"), (1, "E")]);
    for (seats, elected, tied) in [(2, "AB", ""), (3, "ABC", "CD"), (4, "ABCD", ""), (6, "ABCDE", "")] {
        assert_eq!(by_approval(6, seats, &votes), winners(elected, tied));
    }
}

#[test]
fn a_tie_between_losers_is_reported_only_if_it_changes_the_winner() {
    let harmless = cast(&[(4, "A"), (3, "B"), (1, "CA"), (1, "DA")]);
    assert_eq!(by_transfers(4, 1, &harmless), winners("A", ""));
    // Whoever of B and C stays in the count beats A.
    let decisive = cast(&[(3, "A"), (2, "BC"), (2, "CB")]);
    assert_eq!(by_transfers(3, 1, &decisive), winners("B", "BC"));
}

#[test]
fn equal_votes_in_the_last_round_of_a_runoff_are_a_tie() {
    let votes = cast(&[(3, "A"), (4, "B"), (1, "CA")]);
    assert_eq!(by_transfers(3, 1, &votes), winners("B", "AB"));
}

#[test]
fn a_tie_of_all_options_is_found_within_the_limit_of_counts() {
    let votes: Vec<_> = OptionNo::all(16).map(|it| (vec![it], people(1))).collect();
    for seats in [1, 5] {
        assert_eq!(by_transfers(16, seats, &votes).tied.len(), 16);
    }
}
