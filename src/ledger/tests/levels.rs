//! Levels: at an older level, this version must write the same bytes as the releases of that level. At any level, all
//! replicas must agree.

use std::collections::BTreeSet;

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::driver::check;
use crate::random_acts::*;
use crate::recorded::{ReleasedHistory, decoded};
use crate::replay::*;

fn file_of(release: &str) -> Vec<u8> {
    let file = std::fs::File::open(format!("../../tests/data/histories/{release}.postcard.zst")).unwrap();
    zstd::decode_all(file).unwrap()
}

/// Reads the histories of a release that stored the size of the committee in place of a genesis document.
fn random_histories(release: &str, level: Level) -> Vec<ReleasedHistory> {
    let histories: Vec<(u32, EncodedLog, [u8; 32], [u8; 32])> = postcard::from_bytes(&file_of(release)).unwrap();
    let complete = |(seats, log, state, trace)| ReleasedHistory {
        name: "random".to_owned(),
        genesis: genesis_with(seats).bytes().to_vec(),
        level: level.number(),
        log,
        state,
        trace,
    };
    histories.into_iter().map(complete).collect()
}

fn recorded_histories(release: &str, levels: &[u32]) -> Vec<ReleasedHistory> {
    let histories: Vec<ReleasedHistory> = postcard::from_bytes(&file_of(release)).unwrap();
    let found = BTreeSet::from_iter(histories.iter().map(|history| history.level));
    assert!(found.iter().eq(levels), "{found:?}");
    histories
}

fn assert_same_bytes(histories: Vec<ReleasedHistory>) {
    assert!(!histories.is_empty());
    for (index, history) in histories.into_iter().enumerate() {
        let log = decoded(&history.log);
        let genesis = Genesis::parse(history.genesis).unwrap();
        let replayed = replay(&genesis, &log, 7, ReplayInterruption::Restart);
        let name = format!("history {index} ({})", history.name);
        assert_eq!(replayed.tables.digest().as_bytes(), &history.state, "{name}");
        assert_eq!(replayed.trace.as_bytes(), &history.trace, "{name}");
        assert_eq!(replayed.ledger.core().level.number(), history.level, "{name}");
    }
}

#[test]
fn released_histories_of_level_1_produce_the_same_bytes() {
    assert_same_bytes(random_histories("0.1.0", Level::One));
}

#[test]
fn released_histories_of_level_2_produce_the_same_bytes() {
    assert_same_bytes(random_histories("0.2.0", Level::Two));
}

#[test]
fn released_histories_of_levels_3_to_5_produce_the_same_bytes() {
    assert_same_bytes(recorded_histories("0.3.0", &[3, 4, 5]));
}

#[test]
fn released_histories_of_level_6_produce_the_same_bytes() {
    assert_same_bytes(recorded_histories("0.4.0", &[6]));
}

#[test]
fn released_histories_of_level_7_produce_the_same_bytes() {
    assert_same_bytes(recorded_histories("0.5.0", &[7]));
}

#[test]
fn released_histories_of_level_8_produce_the_same_bytes() {
    assert_same_bytes(recorded_histories("0.6.0", &[8]));
}

#[test]
fn released_histories_of_level_9_produce_the_same_bytes() {
    assert_same_bytes(recorded_histories("0.7.0", &[9]));
}

#[test]
fn released_histories_of_level_10_produce_the_same_bytes() {
    assert_same_bytes(recorded_histories("0.8.0", &[10]));
}

/// Before the level rises, everything is the same as if it never rose. Afterwards replicas agree however they replay
/// the log: at once, in batches, with restarts, or from a snapshot.
#[test]
fn replicas_agree_whenever_the_level_rises() {
    check(
        || {
            (
                (seats(), prop::sample::select(&Level::ALL)).prop_map(|(seats, level)| Beginning { seats, level }),
                acts(1..80),
                any::<prop::sample::Index>(),
                2..9_usize,
            )
        },
        |(beginning, acts, raised_at, batch)| {
            let raised_at = raised_at.index(acts.len());
            let mut rises_at = 0;
            let raised = play_with(beginning, &acts, |world, position| {
                if position == raised_at {
                    rises_at = world.recorded().len();
                    world.apply(raising(Level::LATEST));
                }
            });
            let trace = |world: &World, batch| {
                let before = world.recorded()[..rises_at].to_vec();
                replay(&world.genesis, &before, batch, ReplayInterruption::Nothing).trace
            };
            prop_assert_eq!(trace(&raised, batch), trace(&play(beginning, &acts), 1));
            prop_assert_eq!(raised.level(), Level::LATEST);
            assert_replicas_agree(&raised, batch);
            Ok(())
        },
    );
}

fn raise(world: &mut World, by: Principal) -> Result<Receipt, Refusal> {
    world.run(by, Command::RaiseLevel { to: Level::Two })
}

fn thresholds(world: &World) -> [String; 2] {
    let policies = query::policies(&world.tables).unwrap();
    [Category::Standard, Category::Significant].map(|it| policies.for_category(it).threshold.to_string())
}

#[test]
fn a_new_cluster_begins_with_the_first_policies_of_its_level() {
    let mut world = World::at(Level::One).and_agents(3);
    assert_eq!(thresholds(&world), ["0.501", "0.667"]);
    let refused = raise(&mut world, Principal::Administrator).unwrap_err();
    assert_eq!(refused.code(), "forbidden");
    raise(&mut world, Principal::System).unwrap();
    assert_eq!(thresholds(&world), ["0.5", "2/3"]);
    assert!(query::policies(&world.tables).unwrap().upgrade(Level::Two).is_empty());
    world.restart();
    let entries = world.ledger.core().audit_entries;
    raise(&mut world, Principal::System).unwrap();
    assert_eq!(thresholds(&world), ["0.5", "2/3"], "raising the level again changed the policies");
    assert_eq!(world.ledger.core().audit_entries, entries + 1);
}

/// A vote of 251 to 250 has a majority; 250 to 250 has none.
#[test]
fn more_than_half_is_a_majority_from_level_two_on() {
    for (level, against, expected) in
        [(Level::One, 250, Status::Rejected), (Level::Two, 250, Status::Approved), (Level::Two, 251, Status::Rejected)]
    {
        let mut world = World::at(level);
        let voters: Vec<_> = (1..=251 + against).map(|n| world.attested(n)).collect();
        for batch in voters.chunks(BATCH_MAX) {
            world.register(batch.to_vec());
        }
        let no = world.propose();
        for voter in 1..=251 {
            world.cast(voter, no, Choice::For).unwrap();
        }
        for voter in 252..=251 + against {
            world.cast(voter, no, Choice::Against).unwrap();
        }
        assert_eq!(world.status(no), expected, "{level}: 251 to {against}");
    }
}

/// If the author requires all nine electors, eight votes are no quorum, however clear the result is.
#[test]
fn an_author_may_ask_for_a_greater_quorum_from_level_two_on() {
    let mut world = World::at(Level::One).and_agents(9);
    let all = json!({"quorum": 1, "voting_period_s": 60});
    let refused = world.propose_with(all.clone()).unwrap_err().to_string();
    assert!(refused.contains("unknown field"), "{refused}");
    raise(&mut world, Principal::System).unwrap();
    let lower = world.propose_with(json!({"quorum": "0.3"})).unwrap_err();
    assert!(lower.to_string().contains("0.333"), "{lower}");
    for (voters, expected) in [(8, Status::NoQuorum), (9, Status::Approved)] {
        let no = world.propose_with(all.clone()).unwrap();
        for voter in 1..=voters {
            world.cast(voter, no, Choice::For).unwrap();
        }
        world.tick_at(world.now + 60_001);
        world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
        assert_eq!(world.status(no), expected, "{voters} of 9");
    }
}

#[test]
fn one_decision_installs_all_newer_initial_policies() {
    let mut world = World::at(Level::One).and_agents(3);
    let before = world.propose();
    raise(&mut world, Principal::System).unwrap();
    assert_eq!(thresholds(&world), ["0.501", "0.667"], "the policies changed without a decision");
    let older = query::policies(&world.tables).unwrap().upgrade(Level::Two);
    let names: Vec<_> = older.iter().map(|policy| policy.name.as_str()).collect();
    assert_eq!(names, ["standard", "significant", "critical"]);
    let ask =
        |policies: serde_json::Value| serde_json::json!({"type": "policy_update", "content": {"policies": policies}});
    let twice = serde_json::json!([older[0], older[0]]);
    assert_eq!(world.propose_with(ask(twice)).unwrap_err().code(), "invalid_field");
    let update = world.propose_with(ask(serde_json::json!(older))).unwrap();
    world.approve(update, 1..=3);
    world.tick_at(world.now + 5 * 86_400_000);
    assert_eq!(thresholds(&world), ["0.5", "2/3"]);
    let frozen = |no| world.view(no).record.frozen.unwrap();
    assert_eq!(frozen(before).threshold.to_string(), "0.501", "the rules of an open proposal changed");
    assert_eq!([frozen(before), frozen(update)].map(|it| it.tally_version), [1, 2]);
}

/// From level 2 on, a command that nobody could have signed is refused, and its `seq` stays unused.
#[test]
fn orders_that_nobody_can_have_signed_are_refused() {
    for level in Level::ALL {
        let mut world = World::with_committee_at(level, 4).and_agents(3);
        let report = |phi_ppb| Ordered::Report {
            agent: id(1),
            report: Report {
                measured_at: START_MS,
                phi_ppb,
                coherence_ppb: 0,
                stability_ppb: 0,
                divergence_ppb: 0,
                consciousness_level_ppb: 0,
            },
        };
        let by = Principal::Administrator;
        let claims = world.order(&by, &Ordered::RemoveAgent { agent: id(2) });
        let refused = world.give(by.clone(), report(1_000_000_001), ADMINISTRATOR, &claims);
        assert_eq!(refused.unwrap_err().code(), "invalid_field");
        let again = world.give(by, Ordered::RemoveAgent { agent: id(2) }, ADMINISTRATOR, &claims);
        let expected = match level {
            Level::One => Err("stale_seq"),
            _ => Ok(()),
        };
        assert_eq!(again.map(drop).map_err(|refusal| refusal.code()), expected);
    }
}

#[test]
fn a_result_names_the_winner_from_level_two_on() {
    for level in Level::ALL {
        let mut world = World::at(level).and_agents(3);
        let options = serde_json::json!({"method": "plurality", "options": ["coffee", "tea"]});
        let no = world.propose_with(options).unwrap();
        for voter in 1..=3 {
            let mut claims = world.vote(voter, no, Choice::For);
            claims.said = "tea".into();
            let ballot = world.sign(voter, &claims);
            world.cast_ballot(ballot).unwrap();
        }
        let result = world.tables.get(Table::Results, &key::number(1)).unwrap().unwrap();
        let result = String::from_utf8(result).unwrap();
        let is_named = result.ends_with(r#","winner":"tea"}"#);
        assert_eq!(is_named, level >= Level::Two, "{result}");
    }
}

/// A version that knows only level 1 cannot load the data of a higher level.
#[test]
fn an_older_version_refuses_data_of_a_newer_level() {
    let mut world = World::at(Level::One);
    let written = |tables: &Tables| tables.get(Table::Core, &[]).unwrap().unwrap()[0];
    world.tick_at(START_MS);
    assert_eq!(written(&world.tables), 0);
    raise(&mut world, Principal::System).unwrap();
    assert_eq!(written(&world.tables), 1, "version 7496736 would accept the data");
}

/// The ledger refuses steps by removed agents, even if a node has accepted the request.
#[test]
fn from_level_2_removed_agents_cannot_take_steps() {
    for level in Level::ALL {
        let mut world = World::at(level).and_agents(3);
        let draft = r#"{"title": "T", "description": "D", "type": "decision", "content": {}}"#;
        let proposal = world.propose_document(agent(1), draft).unwrap();
        let agent_1 = id(1);
        world.admin(Command::RemoveAgent { agent: agent_1 }).unwrap();
        let step = aegis_ledger::Step::Cancel;
        let taken = world.run(agent(1), Command::Step { proposal, step });
        let expected = match level {
            Level::One => Ok(()),
            _ => Err("agent_removed"),
        };
        assert_eq!(taken.map(drop).map_err(|refusal| refusal.code()), expected);
    }
}

#[test]
fn from_level_2_policies_can_name_only_attested_agents() {
    for (level, seats) in [(Level::One, 4), (Level::Two, 4), (Level::Two, 0)] {
        let mut world = World::with_committee_at(level, seats).and_agents(1);
        let plain = unattested(2);
        world.register(vec![plain]).remove(0).unwrap();
        let names = |n| standard(|policy| policy.arbiter = Some(id(n)));
        world.install(names(1)).unwrap();
        let installed = world.install(names(2));
        let expected = match (level, seats) {
            (Level::Two, 4) => Err("policy_violation"),
            _ => Ok(()),
        };
        assert_eq!(installed.map(drop).map_err(|refusal| refusal.code()), expected);
    }
}

#[test]
fn from_level_2_ethical_rules_compare_canonical_values() {
    for level in Level::ALL {
        let mut world = World::at(level).and_agents(3);
        let rule = r#"{
            "name": "no-harm", "principle": "justice", "types": [], "actions": [], "requires": [],
            "forbids": [[{"field": "impact.place", "is": "Z\u00fcrich"}]], "evidence_min": 0
        }"#;
        let rule: EthicalRule = serde_json::from_str(rule).unwrap();
        world.install(standard(|policy| policy.rules = vec![rule])).unwrap();
        let found = world.propose_with(serde_json::json!({"impact": {"place": "Zürich"}}));
        assert_eq!(found.is_err(), level >= Level::Two, "{found:?}");
    }
}

#[test]
fn the_member_aegis_of_metadata_is_free_text_below_level_three() {
    for level in Level::ALL {
        let mut world = World::at(level).and_agents(3);
        let unknown = json!({"metadata": {"aegis": {"colour": "blue"}}});
        let taken = world.propose_with(unknown);
        let expected = if level < Level::Three { Ok(()) } else { Err("invalid_field") };
        assert_eq!(taken.map(drop).map_err(|refusal| refusal.code()), expected);
        let free = json!({"metadata": {"ticket": {"colour": "blue"}}});
        assert!(world.propose_with(free).is_ok(), "level {level}");
    }
}
