use super::*;

pub(super) type Groups = Vec<Vec<OptionNo>>;

/// Converts rankings to groups of one option each.
pub(super) fn strict(votes: &[CountedVote<Vec<OptionNo>>]) -> Vec<CountedVote<Groups>> {
    let groups = |ranking: &Vec<OptionNo>| ranking.iter().map(|option| vec![*option]).collect();
    votes.iter().map(|(ranking, weight)| (groups(ranking), *weight)).collect()
}

/// Generates rankings with groups of equal options. Some options may be left out.
fn grouped(count: usize) -> impl Strategy<Value = (usize, Vec<CountedVote<Groups>>)> {
    (0..=count).prop_flat_map(|count| {
        let ballot = vec(0..=count, count).prop_map(move |levels| {
            let at = |level| {
                let options = OptionNo::all(count).zip(&levels);
                options.filter(move |(_, l)| **l == level).map(|(option, _)| option).collect()
            };
            (0..count).map(at).filter(|group: &Vec<_>| !group.is_empty()).collect()
        });
        (Just(count), vec((ballot, weights()), 0..10))
    })
}

/// Returns true if a ballot ranks option `a` above option `b`.
fn prefers(ballot: &Groups, a: usize, b: usize) -> bool {
    let rank = |option: usize| {
        let group = ballot.iter().position(|group| group.contains(&option_number(option)));
        group.unwrap_or(usize::MAX)
    };
    rank(a) < rank(b)
}

fn pairwise(votes: &[CountedVote<Groups>], a: usize, b: usize) -> u128 {
    let preferring = votes.iter().filter(|(ballot, _)| prefers(ballot, a, b));
    preferring.map(|(_, weight)| weight.power).sum()
}

/// The support and the opposition of a link.
type LinkStrength = (u128, u128);

/// Returns true if the first link is stronger than the second: the four conditions for winning votes in section 2.1 of
/// the paper.
#[expect(clippy::nonminimal_bool, reason = "so they stand in the paper")]
fn is_stronger((ef, fe): LinkStrength, (gh, hg): LinkStrength) -> bool {
    (ef > fe && gh <= hg)
        || (ef >= fe && gh < hg)
        || (ef > fe && gh > hg && ef > gh)
        || (ef > fe && gh > hg && ef == gh && fe < hg)
}

/// Returns true if the first link is stronger than the second when only the support counts.
fn has_more_support((ef, fe): LinkStrength, (gh, hg): LinkStrength) -> bool {
    ef > fe && (gh <= hg || ef > gh)
}

type IsStronger = fn(LinkStrength, LinkStrength) -> bool;

/// Returns the weakest link of the strongest path, found by trying all paths. The initial value is weaker than any
/// link, even one with more opposition than support.
fn strongest(
    votes: &[CountedVote<Groups>],
    visited: &[usize],
    to: usize,
    count: usize,
    is_stronger: IsStronger,
) -> LinkStrength {
    let from = *visited.last().unwrap();
    let mut best = (0, u128::MAX);
    for next in (0..count).filter(|next| !visited.contains(next)) {
        let link = (pairwise(votes, from, next), pairwise(votes, next, from));
        let weakest = if next == to {
            link
        } else {
            let rest = strongest(votes, &[visited, &[next]].concat(), to, count, is_stronger);
            if is_stronger(link, rest) { rest } else { link }
        };
        if is_stronger(weakest, best) {
            best = weakest;
        }
    }
    best
}

fn naive(count: usize, votes: &[CountedVote<Groups>], is_stronger: IsStronger) -> Schulze {
    let table = |cell: &dyn Fn(usize, usize) -> u128| -> Vec<Vec<u128>> {
        (0..count).map(|a| (0..count).map(|b| cell(a, b)).collect()).collect()
    };
    let path = |a: usize, b: usize| strongest(votes, &[a], b, count, is_stronger);
    // A path without a winning link is published as 0.
    let figure = |figure: fn(LinkStrength) -> u128| {
        table(&move |a, b| match path(a, b) {
            (support, opposition) if a != b && support > opposition => figure((support, opposition)),
            _ => 0,
        })
    };
    let ranked = votes.iter().any(|(ballot, weight)| !ballot.is_empty() && weight.power > 0);
    let beats = |b: usize, a: usize| a != b && is_stronger(path(b, a), path(a, b));
    let wins = |a: &usize| ranked && !(0..count).any(|b| beats(b, *a));
    Schulze {
        pairwise: table(&|a, b| pairwise(votes, a, b)),
        winners: (0..count).filter(wins).map(option_number).collect(),
        paths: figure(|(support, _)| support),
        opposition: Some(figure(|(_, opposition)| opposition)),
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn schulze_equals_a_naive_count((count, votes) in grouped(5)) {
        let result = schulze(count, slices(&votes));
        prop_assert_eq!(&result, &naive(count, &votes, is_stronger));
        let by_support = Schulze {
            opposition: None,
            ..naive(count, &votes, has_more_support)
        };
        prop_assert_eq!(schulze_by_support(count, slices(&votes)), by_support);
        let ranked = votes.iter().any(|(ballot, weight)| !ballot.is_empty() && weight.power > 0);
        prop_assert_eq!(result.winner().is_some(), ranked);
    }

    #[test]
    fn an_option_that_beats_all_others_wins_alone((count, votes) in grouped(6)) {
        let beats = |a, b| a == b || pairwise(&votes, a, b) > pairwise(&votes, b, a);
        if count > 1 && let Some(best) = (0..count).find(|a| (0..count).all(|b| beats(*a, b))) {
            let result = schulze(count, slices(&votes));
            prop_assert_eq!(result.winners, vec![option_number(best)]);
        }
    }

    #[test]
    fn the_order_of_ballots_does_not_matter(
        (count, votes, shuffled) in grouped(6).prop_flat_map(|(count, votes)| {
            (Just(count), Just(votes.clone()), Just(votes).prop_shuffle())
        }),
    ) {
        let result = schulze(count, slices(&votes));
        prop_assert_eq!(result, schulze(count, slices(&shuffled)));
    }
}

fn count_votes(votes: &[(u64, &str)], count: usize) -> Schulze {
    let votes: Vec<_> =
        votes.iter().map(|(heads, ranking)| (options(ranking), weight(*heads, u128::from(*heads)))).collect();
    schulze(count, slices(&strict(&votes)))
}

#[test]
fn the_example_of_45_voters_of_schulzes_paper() {
    let votes = [
        (5, "ACBED"),
        (5, "ADECB"),
        (8, "BEDAC"),
        (3, "CABED"),
        (7, "CAEBD"),
        (2, "CBADE"),
        (7, "DCEBA"),
        (8, "EBADC"),
    ];
    let result = count_votes(&votes, 5);
    let pairwise =
        [[0, 20, 26, 30, 22], [25, 0, 16, 33, 18], [19, 29, 0, 17, 24], [15, 12, 28, 0, 14], [23, 27, 21, 31, 0]];
    let paths =
        [[0, 28, 28, 30, 24], [25, 0, 28, 33, 24], [25, 29, 0, 29, 24], [25, 28, 28, 0, 24], [25, 28, 28, 31, 0]];
    assert_eq!(result.pairwise, pairwise);
    assert_eq!(result.paths, paths);
    assert_eq!(result.winners, options("E"));
    assert_json_round_trip(&result);
}

#[test]
fn equal_support_makes_less_opposition_stronger() {
    // A beats B by 5 to 2, B beats C by 4 to 3, and C beats A by 4 to 2. The weakest link is the second one.
    let votes = [(2, "ABC"), (1, "BCA"), (3, "CAB"), (1, "B")];
    assert_eq!(count_votes(&votes, 3).winners, options("C"));
    let votes: Vec<_> = votes.iter().map(|(heads, ranking)| (options(ranking), people(*heads))).collect();
    let by_support = schulze_by_support(3, slices(&strict(&votes)));
    assert_eq!(by_support.winners, options("AC"));
}

#[test]
fn the_winner_with_the_least_id_is_chosen() {
    let circle = count_votes(&[(1, "CAB"), (1, "ABC"), (1, "BCA")], 4);
    assert_eq!(circle.winners, options("ABC"));
    assert_eq!(circle.winner(), Some(OptionNo(0)));
}

#[test]
fn no_rankings_have_no_winner_and_equal_options_tie() {
    for result in [count_votes(&[], 0), count_votes(&[], 3), count_votes(&[(5, "")], 3), count_votes(&[(0, "A")], 3)] {
        assert_eq!(result.winners, []);
    }
    assert_eq!(count_votes(&[(5, "A")], 1).winner(), Some(OptionNo(0)));
    let equal = [vec![OptionNo(1), OptionNo(0)]];
    let result = schulze(2, [(&equal[..], people(1))]);
    assert_eq!(result.winners, options("AB"));
}

#[test]
fn the_largest_electorate_is_counted_exactly() {
    let result = schulze(20, slices(&strict(&largest_election())));
    // Each ballot ranks its options in the order of their ids. Half of the ballots contain the first option, which they
    // rank above all others. A quarter contain the second option but not the first.
    let whole = u128::from(ELECTORS) * POWER_MAX;
    assert_eq!(result.pairwise[0][1], whole / 2);
    assert_eq!(result.pairwise[1][0], whole / 4);
    assert_eq!(result.winners, options("A"));
}
