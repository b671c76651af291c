//! Writes random elections with their results to a file. `tests/count_beside.py` compares them with public libraries.

use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use serde_json::{Value, json};

use super::*;

/// The comparison skips the elections in which a library's rules differ, and needs 1,000 others for each rule.
const ELECTIONS: u64 = 4_000;

#[test]
#[ignore = "`make count-beside` runs it, with libraries of PyPI"]
fn write_elections_for_other_libraries() {
    let file = std::env::var("AEGIS_ELECTIONS").expect("AEGIS_ELECTIONS must name the output file");
    let lines = (1..=ELECTIONS).map(|seed| format!("{}\n", random_election(seed)));
    std::fs::write(file, lines.collect::<String>()).unwrap();
}

fn random_election(seed: u64) -> Value {
    let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..config() });
    // Few voters make many ties, and many voters make long transfers.
    let heads_max: u64 = if seed.is_multiple_of(3) { 2 } else { 40 };
    let drawn = (3..8_usize).prop_flat_map(|count| {
        let ranking = rankings(count).prop_filter("a ballot is not blank", |it| !it.is_empty());
        let votes = vec((ranking, 1..=heads_max, 0..3_000_000_000_u128), 1..16);
        let money = (vec(1..30 * heads_max, count), 1..70 * heads_max);
        (Just(count), 2..=count, 1..=count, votes, money)
    });
    let (count, seats, choose, votes, (costs, budget)) = drawn.new_tree(&mut runner).unwrap().current();
    let results = |weight: fn(u64, u128) -> Weight| {
        let votes = votes.iter();
        let votes = votes.map(|(ranking, heads, power)| (ranking.clone(), weight(*heads, *power)));
        let votes: Vec<_> = votes.collect();
        let first = votes.iter().map(|(ranking, weight)| (ranking[0], *weight));
        let chosen = slices(&votes).map(|(all, weight)| (&all[..all.len().min(choose)], weight));
        let groups = || slices(&votes).map(|(ranking, weight)| (ranking.chunks(1), weight));
        let of_totals = |totals: Totals| with_winners((SeatTotals::from(totals.clone()), totals.winners(seats)));
        json!({
            "plurality": of_totals(plurality(count, first)),
            "approval": of_totals(approval(count, chosen)),
            "runoff": with_winners(runoff_winners(count, slices(&votes))),
            "stv": with_winners(stv(count, seats, slices(&votes))),
            "condorcet": schulze(count, groups()).winners,
            "order": with_winners(schulze_seats(count, seats, groups())),
            "budget": shares(&costs, budget, slices(&votes)),
            "completed": shares_completed(&costs, budget, slices(&votes)),
            "committee": shares(&vec![1; count], seats as u64, slices(&votes)),
        })
    };
    json!({
        "options": count, "seats": seats, "choose": choose, "costs": costs, "budget": budget, "ballots": votes,
        "equal": results(|heads, _| people(heads)),
        "weighted": results(|heads, power| weight(heads, power * u128::from(heads))),
    })
}

fn with_winners((count, winners): (impl Serialize, Winners)) -> Value {
    json!({"count": count, "elected": winners.elected, "tied": winners.tied})
}
