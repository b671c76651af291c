//! Runs that a seed alone chooses. `make soak` runs many more.

use std::collections::BTreeSet;
use std::process::Command;

use aegis_simulation::faults::Fault;
use aegis_simulation::invariants::Invariant;
use aegis_simulation::lies::Lie;
use aegis_simulation::plan::Plan;
use aegis_simulation::run::Run;

use crate::support::seconds;

fn trace(plan: Plan, duration_s: u64) -> String {
    let mut run = Run::new(plan);
    run.play(seconds(duration_s));
    run.cluster.trace.text().to_owned()
}

/// Three voting nodes and a witness at the newest level, without faults.
pub fn calm_plan(seed: u64) -> Plan {
    Plan {
        voters: 3,
        witnesses: 1,
        has_committee: true,
        level: aegis_ledger::Level::LATEST.number(),
        rises: false,
        secret_votes: false,
        idle_ms_max: 0,
        faults: Vec::new(),
        suspect: 1,
        lies: Vec::new(),
        rotated: None,
        replaced: None,
        founds: false,
        deletes: false,
        restores: false,
        follows: false,
        sets_back: false,
        has_lulls: false,
        inspects_disks: false,
        slowness: None,
        ..Plan::of(seed)
    }
}

#[test]
fn the_invariants_hold_for_some_seeds() {
    for seed in [2, 4, 5] {
        let trace = trace(Plan::of(seed), 20);
        // An invariant whose line is not logged any more would always hold.
        for line in ["leader changed", "applying an entry", "is acknowledged", "a read shows"] {
            assert!(trace.contains(line), "seed {seed} has no line with `{line}`");
        }
    }
}

#[test]
fn the_invariants_hold_for_three_seats_and_a_wrong_clock() {
    let plan = Plan { faults: vec![Fault::WrongClock, Fault::Kill], suspect: 2, has_lulls: true, ..calm_plan(3) };
    assert!(trace(plan.without_witness(), 30).contains("WrongClock begins"));
}

#[test]
fn two_runs_really_test_every_invariant() {
    trace(Plan { inspects_disks: true, pause_ms_max: 2_000, ..calm_plan(1) }, 25);
    let rotated = trace(Plan { rotated: Some(2), deletes: true, follows: true, ..calm_plan(1) }, 5);
    assert!(rotated.contains(" certify_change"), "the replay has met no change of the committee");
    let tested = Invariant::take_counts();
    assert_eq!(tested.len(), Invariant::COUNT, "{tested:?}");
}

#[test]
fn the_unscripted_liar_uses_every_method_as_a_voter_a_witness_and_a_standby() {
    for suspect in [1, 4, 5] {
        let trace = trace(Plan { suspect, unscripted: Some(300), kept_entries: 20, ..calm_plan(suspect) }, 20);
        for path in aegis_node::peer_methods().map(|method| method.path()) {
            assert!(trace.contains(&format!("lies: Request {path} ")), "{path}");
        }
    }
}

#[test]
fn ballots_that_went_to_honest_nodes_count_beside_a_voting_node_that_lies() {
    let is_tested = |seed| {
        trace(Plan { suspect: 1, unscripted: Some(100), ..calm_plan(seed) }, 25);
        Invariant::take_counts().contains_key(&Invariant::BallotsCount)
    };
    // In some runs, the liar stops the cluster.
    assert!((1..5).any(is_tested));
}

#[test]
fn the_unscripted_liar_meets_a_rotation_a_replacement_and_a_founding() {
    let plan = Plan { suspect: 4, unscripted: Some(300), pause_ms_max: 2_000, ..calm_plan(1) };
    for plan in [
        Plan { rotated: Some(2), ..plan.clone() },
        Plan { replaced: Some(2), ..plan.clone() },
        Plan { replaced: Some(4), ..plan.clone() },
        Plan { founds: true, ..plan },
    ] {
        assert!(trace(plan, 15).contains("epoch=1"));
    }
}

#[test]
fn members_leave_before_and_after_the_ballots_of_their_delegates() {
    for has_committee in [true, false] {
        let plan = Plan { has_committee, witnesses: has_committee.into(), ..calm_plan(1) };
        let trace = trace(plan, 20);
        for line in ["must be approved", "must not be approved"] {
            assert!(trace.contains(line), "there is no line with `{line}`");
        }
    }
}

#[test]
fn appeals_are_granted_dismissed_and_left_undecided() {
    for has_committee in [true, false] {
        let mut run = Run::new(Plan { has_committee, witnesses: has_committee.into(), ..calm_plan(1) });
        run.play(seconds(15));
        let appealed = run.cluster.invariants.clients.appeals.clone();
        let revote = |(proposal, _): &(String, String)| {
            run.cluster.get(1, &format!("/proposals/{proposal}/appeals")).is(200)["decision"]["revote"].as_bool()
        };
        assert_eq!(BTreeSet::from_iter(appealed.iter().map(revote)), [None, Some(false), Some(true)].into());
    }
}

#[test]
fn a_liar_ends_appeal_windows_early_until_the_time_is_corrected() {
    for unscripted in [None, Some(20)] {
        let plan = Plan { lies: vec![Lie::EarlyVerdicts], unscripted, pause_ms_max: 3_000, ..calm_plan(1) };
        // In some runs, the false entry is not committed.
        assert!((1..5).any(|seed| trace(Plan { seed, ..plan.clone() }, 15).contains("cluster correct-time")));
    }
}

#[test]
fn ballots_and_a_space_are_deleted_during_crashes_and_again_after_a_restore() {
    let plan = Plan {
        deletes: true,
        restores: true,
        faults: vec![Fault::PowerLoss, Fault::Transfer],
        pause_ms_max: 2_000,
        ..calm_plan(1)
    };
    // In some runs, the faults leave no time for an export.
    let has_all = |trace: String| {
        ["Waiting begins", "PowerLoss begins", " restore saved-"].iter().all(|line| trace.contains(line))
    };
    assert!((2..7).any(|seed| has_all(trace(Plan { seed, ..plan.clone() }, 15))));
}

#[test]
fn the_follower_meets_elections_a_purge_and_a_restore_from_its_files() {
    let plan = Plan {
        follows: true,
        restores: true,
        kept_entries: 5,
        faults: vec![Fault::Blackout, Fault::Transfer],
        pause_ms_max: 2_000,
        ..calm_plan(1)
    };
    let has_all = |trace: String| ["are purged", "restore followed"].iter().all(|line| trace.contains(line));
    assert!((1..9).any(|seed| has_all(trace(Plan { seed, ..plan.clone() }, 15))));
}

#[test]
fn the_same_seed_gives_the_same_trace() {
    let plan = Plan {
        kept_entries: 5,
        secret_votes: true,
        faults: Fault::ALL.into(),
        lies: Lie::ALL.into(),
        pause_ms_max: 1_000,
        rotated: Some(2),
        ..calm_plan(1)
    };
    let [first, second] = [plan.clone(), plan].map(|plan| trace(plan, 15));
    assert_eq!(first.lines().zip(second.lines()).find(|(a, b)| a != b), None);
    assert_eq!(first.len(), second.len());
    for line in ["sending a signed vote", "hashed the tables"] {
        assert!(first.contains(line), "there is no line with `{line}`");
    }
}

#[test]
fn a_guest_does_not_run_without_a_driver() {
    let output = Command::new(env!("CARGO_BIN_EXE_aegis-guest")).output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
}
