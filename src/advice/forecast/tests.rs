use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use aegis_answers::advice::{NoForecast, TurnoutForecast};

use super::*;
use crate::numbers::count;

/// A vote that was open to anybody, with the shares of its period at which its voters arrived.
fn of_arrivals(opened: u64, deadline: u64, mut arrivals: Vec<f32>) -> PastVote {
    arrivals.sort_by(f32::total_cmp);
    PastVote {
        opened,
        deadline,
        ended: deadline,
        electorate_size: u64::MAX,
        quorum: 0,
        turnout: count(arrivals.len()),
        arrivals,
        sides: None,
    }
}

/// A vote on its own day, with voters in the first and in the last tenth of its period.
fn vote(day: u64, early: usize, late: usize) -> PastVote {
    let arrivals = [vec![0.1; early], vec![0.9; late]].concat();
    of_arrivals(day * 100, day * 100 + 100, arrivals)
}

fn quorum_score(oldest_first: &[PastVote], quorum: u64) -> ForecastScore {
    let votes: Vec<_> = oldest_first.iter().rev().collect();
    replay(&votes, REPLAYED, |_, _| quorum).quorum
}

#[test]
fn a_scenario_scales_the_late_voters_and_ends_at_the_electorate() {
    let earlier: Vec<_> = (1..=20).map(|late| vote(0, 3, late)).collect();
    let now = VoteProgress { share: 0.5, voted: 15, electorate_size: 50 };
    let scenarios = TurnoutScenarios::new(now, &Vec::from_iter(&earlier));
    // Each scenario is 15 + late × √(16 / 4).
    let expected = TurnoutForecast { low: 19, high: 50, scenarios: 20, reaching_quorum: 8 };
    assert_eq!(scenarios.forecast(40), Some(expected));
}

#[test]
fn a_forecast_is_shown_only_where_it_has_beaten_the_baseline() {
    let score = |voters: fn(u64) -> (usize, usize), days| {
        let votes = (0..days).map(|day| vote(day, voters(day).0, voters(day).1));
        quorum_score(&votes.collect::<Vec<_>>(), 12).objection()
    };
    let early_voters_tell = |day| if day % 2 == 0 { (8, 8) } else { (1, 1) };
    let early_voters_mislead = |day| if day % 2 == 0 { (8, 1) } else { (1, 11) };
    assert_eq!(score(early_voters_tell, 30), None);
    assert_eq!(score(early_voters_tell, 13), Some(NoForecast::TooLittleHistory));
    assert_eq!(score(early_voters_mislead, 30), Some(NoForecast::NoBetterThanBaseline));
}

#[test]
fn a_replay_uses_only_votes_that_had_ended_before_the_forecast() {
    let mut votes: Vec<_> = (0..10).map(|day| vote(day, 2, 2)).collect();
    // This vote ends after the last checkpoint of the next one, which is the only one that is replayed.
    votes.push(of_arrivals(0, 1_076, Vec::new()));
    votes.push(vote(10, 2, 9));
    let score = |votes: &[PastVote]| {
        let votes: Vec<_> = votes.iter().rev().collect();
        replay(&votes, 1, |_, _| 5).quorum
    };
    let without_voters = score(&votes);
    assert_eq!(without_voters.forecasts, 3);
    votes[10] = of_arrivals(0, 1_076, vec![0.9; 50]);
    assert_eq!(score(&votes), without_voters);
    votes[10] = of_arrivals(0, 1_075, vec![0.9; 50]);
    assert_ne!(score(&votes), without_voters);
}

/// Reads lines like `vote,opens,closes,share_of_period,...`. A vote without ballots has a line without a share.
fn votes_in(file: &Path) -> Vec<PastVote> {
    let unpacked = Command::new("xz").arg("-dc").arg(file).output().unwrap();
    assert!(unpacked.status.success(), "{unpacked:?}");
    let mut votes: BTreeMap<[u64; 3], Vec<f32>> = BTreeMap::new();
    for line in str::from_utf8(&unpacked.stdout).unwrap().lines().skip(1) {
        let fields: Vec<_> = line.split(',').collect();
        let key = [2, 1, 0].map(|column| fields[column].parse().unwrap());
        let share = (!fields[3].is_empty()).then(|| fields[3].parse::<f32>().unwrap());
        votes.entry(key).or_default().extend(share);
    }
    let votes = votes.into_iter().rev();
    let vote = |([closes, opens, _], arrivals): ([u64; 3], _)| of_arrivals(opens, closes, arrivals);
    votes.map(vote).collect()
}

/// These organisations have quorums of tokens, so the recent median of the turnout stands in for one of voters.
fn median_turnout(_: &PastVote, earlier: &[&PastVote]) -> u64 {
    let mut turnouts: Vec<_> = earlier.iter().map(|vote| vote.turnout).collect();
    turnouts.sort_unstable();
    (turnouts[(turnouts.len() - 1) / 2] + turnouts[turnouts.len() / 2]).div_ceil(2)
}

#[test]
#[ignore = "`make forecast-check DATA=folder` runs it, with other people's data"]
#[expect(clippy::print_stdout, reason = "it prints a table of the scores")]
fn quorum_forecasts_reach_the_known_scores_on_real_votes() {
    let folder = std::env::var("AEGIS_VOTES").expect("AEGIS_VOTES must name the folder");
    let known = [("compound", 0.093, 0.213), ("aave", 0.152, 0.235), ("lido", 0.280, 0.261)];
    println!("| data | votes | forecasts | model | baseline | shown |");
    for (name, model, baseline) in known {
        let votes = votes_in(&Path::new(&folder).join(format!("{name}.csv.xz")));
        let votes = Vec::from_iter(&votes);
        let score = replay(&votes, usize::MAX, median_turnout).quorum;
        // The gate is asked before each vote, if it has enough history.
        let gates = votes.iter().filter_map(|vote| {
            let ended = votes.iter().filter(|other| other.ended <= vote.opened);
            let ended: Vec<_> = ended.take(REPLAYED + EARLIER_MAX).copied().collect();
            let objection = replay(&ended, REPLAYED, median_turnout).quorum.objection();
            (objection != Some(NoForecast::TooLittleHistory)).then_some(objection.is_none())
        });
        let shown = 100 * gates.clone().filter(|is_shown| *is_shown).count() / gates.count();
        let (all, scored) = (votes.len(), score.forecasts);
        let (brier, baseline_brier) = (score.brier, score.baseline_brier);
        println!("| {name} | {all} | {scored} | {brier} | {baseline_brier} | {shown} % |");
        for (found, expected) in [(brier, model), (baseline_brier, baseline)] {
            assert!((float(found.0.0) / 1e9 - expected).abs() <= 0.02, "{name}");
        }
    }
}
