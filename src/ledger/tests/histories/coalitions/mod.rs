//! A search for ways in which fewer than a third of the members decide for the group.
//!
//! A [coalition](moves) makes random moves with every command, and with [documents] of every kind. It follows no
//! script. The other members are [honest](group). After each log entry, the search checks the [promise].

mod documents;
mod group;
mod moves;
mod promise;
mod setups;

use std::collections::BTreeSet;
use std::ops::Range;
use std::panic::catch_unwind;

use aegis_ledger::Level;
use fastrand::Rng;
use serde_json::Value;

use self::group::Group;
use self::promise::{Breach, Harm};
use crate::driver::{SEED, chosen_seed};
use crate::proofs::assert_proofs_verify;

const MOVES: usize = 12;

/// Plays the history of a seed until it ends, or until the promise is broken.
fn search(level: Level, seed: u64) -> Group {
    let mut random = Rng::with_seed(seed);
    let mut group = Group::draw(level, &mut random);
    let mut moves = Vec::new();
    while moves.len() < MOVES {
        moves.push(random.u64(..));
        // Repetitions find harm that adds up slowly.
        let (block, times) = if random.u8(..200) == 0 { (3, random.choice([5, 60]).unwrap()) } else { (1, 1) };
        for next in moves[moves.len().saturating_sub(block)..].repeat(times) {
            moves::play(&mut group, &mut Rng::with_seed(next));
            if !group.breaches.is_empty() {
                return group;
            }
        }
    }
    group.finish();
    group
}

#[expect(clippy::print_stdout, reason = "the test shows every history that has failed")]
fn check_seeds(seeds: Range<u64>) {
    let has_failed = |seed: &u64| {
        let search = || {
            let group = search(Level::LATEST, *seed);
            assert!(group.breaches.is_empty(), "{:?}\n{}", group.breaches, group.story.join("\n"));
            assert_proofs_verify(&group.world);
        };
        catch_unwind(search).inspect_err(|_| println!("{SEED}={seed} has failed")).is_err()
    };
    let failed = Vec::from_iter(chosen_seed().map_or(seeds, |seed| seed..seed + 1).filter(has_failed).take(10));
    assert!(failed.is_empty(), "run these again with {SEED}: {failed:?}");
}

#[test]
fn no_coalition_breaks_the_promise() {
    check_seeds(0..100);
}

#[test]
#[ignore = "it takes long"]
fn no_coalition_breaks_the_promise_in_5000_histories() {
    std::thread::scope(|scope| {
        for seeds in [0..2_500, 2_500..5_000] {
            scope.spawn(|| check_seeds(seeds));
        }
    });
}

/// Returns the name of the attack on level 8 to which a breach belongs, if it is a known one.
fn attack_on_level_8(breach: &Breach) -> Option<&'static str> {
    let document = &breach.document;
    let is_given = |field: &Value| !field.is_null();
    let lasts_a_day =
        document["voting_deadline"].is_null() && document["voting_period_s"].as_u64().is_none_or(|it| it >= 86_400);
    Some(match breach.harm {
        Harm::AccuracyLost if document["method"] == "unanimous" => "a veto lowers the accuracy of the majority",
        Harm::StandingLost if document["action"] == "terminate" && !lasts_a_day => "a short emergency removes a member",
        Harm::BadProposalApproved if is_given(&document["metadata"]["aegis"]["hold_s"]) && lasts_a_day => {
            "a short hold approves"
        }
        Harm::BadProposalApproved if is_given(&document["options"]) && breach.has_everybody_voted => {
            "an option wins although most abstain"
        }
        Harm::GoodProposalHalted => "two ballots with one seq halt a vote",
        _ => return None,
    })
}

fn attack_on_level_9(breach: &Breach) -> Option<&'static str> {
    let is_secret = breach.document["metadata"]["aegis"]["results"] == "secret";
    Some(match breach.harm {
        Harm::BadProposalApproved if breach.has_dismissed_appeal => "a sham appeal ends the time for appeals",
        Harm::GoodProposalCancelled => "an author cancels what the electors want",
        Harm::BadProposalApproved if breach.has_newcomers => "a founder keeps a vote for later",
        Harm::BadProposalApproved if is_secret => "a secret vote removes the delegators",
        Harm::BehaviourLost => "the author's method costs reputation",
        _ => return None,
    })
}

#[expect(clippy::print_stdout, reason = "`--nocapture` shows the attacks")]
fn find_five_attacks(level: Level, name: fn(&Breach) -> Option<&'static str>) {
    let mut found = BTreeSet::new();
    let mut seeds = 0..10_000;
    while found.len() < 5 {
        let seed = seeds.next().unwrap_or_else(|| panic!("the search has found only {found:#?}"));
        let group = search(level, seed);
        for attack in group.breaches.iter().filter_map(name) {
            if found.insert(attack) {
                println!("Seed {seed}: {attack}.\n{}\n", group.story.join("\n"));
            }
        }
    }
}

#[test]
fn the_search_finds_the_known_attacks_on_level_8() {
    find_five_attacks(Level::Eight, attack_on_level_8);
}

#[test]
fn the_search_finds_the_known_attacks_on_level_9() {
    find_five_attacks(Level::Nine, attack_on_level_9);
}

/// Otherwise the search could blame the coalition for what honest members do to themselves.
#[test]
fn the_promise_holds_while_the_coalition_is_silent() {
    for seed in 0..20 {
        let mut random = Rng::with_seed(seed);
        let mut group = Group::draw(Level::LATEST, &mut random);
        for _ in 0..3 {
            moves::propose_honestly(&mut group, &mut random);
            group.wait_for_next_event();
        }
        group.finish();
        assert!(group.breaches.is_empty(), "seed {seed}: {:?}\n{}", group.breaches, group.story.join("\n"));
    }
}
