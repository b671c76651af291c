//! Parameters, conflicts, and the rules for services. The expected values follow from docs/programs.md and
//! docs/governance.md.

use aegis_ledger::query::ParameterEvidence;
use aegis_ledger::*;
use aegis_testkit::*;
use aegis_verify::{ProvenVerdict, VerdictTrust};
use serde_json::{Value, json};

use crate::approval_rules::name;
use crate::proofs::assert_proofs_verify;
use crate::safeguards::{DAY_S, appeal, decide, group, with};

pub fn services(members: u32, deciders: &[&str]) -> World {
    let genesis = with(with(genesis_document(4), "rules", "services"), "deciders", json!(deciders));
    let genesis = Genesis::parse(genesis.to_string().into_bytes()).unwrap();
    World::empty(genesis).raised_to(Level::LATEST).and_agents(members)
}

fn change(content: &Value) -> Value {
    json!({"type": "configuration_change", "content": content})
}

fn setting(value: impl Into<Value>) -> Value {
    change(&json!({"parameters": {"checkout": value.into()}}))
}

fn rollback(of: ProposalNo) -> Value {
    json!({"action": "rollback", "target": of.to_string()})
}

/// Lets all of four members vote for a proposal, and waits until it is final.
fn pass(world: &mut World, no: ProposalNo) -> Verdict {
    assert_eq!(decide(world, no, "ffff"), Outcome::Approved);
    world.final_file(no);
    world.verdict(no).unwrap()
}

fn decided(world: &mut World, document: Value) -> ProposalNo {
    let no = world.propose_with(document).unwrap();
    assert_eq!(pass(world, no).answer, VerdictAnswer::Yes);
    no
}

fn find(world: &World, space: Option<&SpaceId>, parameter: &str) -> Option<ParameterRecord> {
    ParameterRecord::find(&world.tables, space, &name(parameter)).unwrap()
}

fn checkout(world: &World) -> (Option<String>, u64) {
    find(world, None, "checkout").map(|it| (it.value, it.version)).unwrap()
}

fn at(value: &str, version: u64) -> (Option<String>, u64) {
    (Some(value.to_owned()), version)
}

fn refusal(world: &mut World, document: Value) -> String {
    world.propose_with(document).unwrap_err().to_string()
}

/// Returns true if a reader accepts `shown` with the proof of `record`.
fn is_proved(world: &World, space: Option<&SpaceId>, record: &ParameterRecord, shown: &ParameterRecord) -> bool {
    let evidence = query::parameter_evidence(&world.tables, &world.genesis, record).unwrap();
    let ParameterEvidence::Proved { index, size, path, verdict } = evidence else { panic!("{evidence:?}") };
    let trust = VerdictTrust { genesis: &world.genesis, foundings: &[], accepts_uncertified: false };
    ProvenVerdict::of_file(*verdict, trust).unwrap().has_set(space, shown, (index, size, &path)).is_ok()
}

#[test]
fn each_version_has_a_proof_that_holds_for_nothing_else() {
    let mut world = services(4, &[]);
    decided(&mut world, change(&json!({"checkout": 10})));
    decided(&mut world, change(&json!({"parameters": {"checkout": {"eu": [1.5]}, "deciders": "x", "more": true}})));
    assert_eq!(checkout(&world), at(r#"{"eu":[1.5]}"#, 2));
    decided(&mut world, setting(Value::Null));
    assert_eq!(checkout(&world), (None, 3));
    let listed = query::parameters(&world.tables, None, None, 9).unwrap().items;
    assert_eq!(Vec::from_iter(listed.iter().map(|it| it.name.as_str())), ["deciders", "more"]);

    let history = query::parameter_history(&world.tables, None, &name("checkout"), 0, 9).unwrap().items;
    assert_eq!(Vec::from_iter(history.iter().map(|it| it.version)), [1, 2, 3]);
    for record in history.iter().chain(&listed) {
        assert!(is_proved(&world, None, record, record));
        assert!(!is_proved(&world, Some(&"0123456789abcdef".parse().unwrap()), record, record));
        for forged in [
            ParameterRecord { value: Some("99".to_owned()), ..record.clone() },
            ParameterRecord { version: record.version + 1, ..record.clone() },
            ParameterRecord { name: name("other"), ..record.clone() },
            ParameterRecord { proposal: ProposalNo(9), ..record.clone() },
        ] {
            assert!(!is_proved(&world, None, record, &forged), "{forged:?}");
        }
    }
    assert_proofs_verify(&world);
}

#[test]
fn an_older_proposal_does_not_overwrite_a_kill_switch_unless_it_says_so() {
    let values = json!({"checkout": 50, "other": 1});
    for (content, expected) in [
        (values.clone(), at("0", 2)),
        (json!({"parameters": values}), at("0", 2)),
        (json!({"parameters": values, "if_versions": {"checkout": 1}, "overwrite": true}), at("0", 2)),
        (json!({"parameters": values, "overwrite": true}), at("50", 3)),
    ] {
        let mut world = group(Level::LATEST, 4);
        decided(&mut world, setting(10));
        let older = world.propose_with(with(change(&content), "voting_period_s", 30 * DAY_S)).unwrap();
        let kill_switch = decided(&mut world, setting(0));
        let verdict = pass(&mut world, older);
        assert_eq!(checkout(&world), expected, "{content}");
        let is_set = expected.1 == 3;
        assert_eq!((verdict.answer == VerdictAnswer::Yes, find(&world, None, "other").is_some()), (is_set, is_set));
        assert_eq!(verdict.conflict, (!is_set).then_some(kill_switch));
    }
}

#[test]
fn a_proposal_is_not_carried_once_a_later_one_has_set_the_same_parameter() {
    let state = |world: &World, no| {
        let view = world.view(no);
        (view.is_carried(&query::parsed_document(&world.tables, no).unwrap(), None), view.conflict)
    };
    let mut world = group(Level::LATEST, 4);
    let [waiting, voting] =
        [50, 60].map(|value| world.propose_with(with(setting(value), "voting_period_s", 30 * DAY_S)).unwrap());
    let kill_switch = world.propose_with(setting(0)).unwrap();
    decide(&mut world, kill_switch, "ffff");
    world.wait_s(2 * DAY_S);
    decide(&mut world, waiting, "ffff");
    let approved_at = world.view(waiting).record.closed.unwrap().index;
    assert_eq!(state(&world, waiting), (true, None));
    world.final_file(kill_switch);
    decide(&mut world, voting, "ffff");
    assert_eq!(query::conflict_at(&world.tables, voting, LogIndex(u64::MAX)).unwrap(), Some(kill_switch));
    for no in [waiting, voting] {
        assert_eq!(state(&world, no), (false, Some(kill_switch)));
        world.final_file(no);
        assert_eq!(state(&world, no), (false, Some(kill_switch)));
    }
    assert_eq!(query::conflict_at(&world.tables, waiting, approved_at).unwrap(), None, "its event does not change");
    assert_eq!((state(&world, kill_switch), checkout(&world)), ((true, None), at("0", 1)));
}

#[test]
fn proposals_without_conditions_take_effect_in_their_order_and_a_condition_can_name_any_parameter() {
    let mut world = services(4, &[]);
    let [first, second] = [1, 2].map(|value| world.propose_with(change(&json!({"checkout": value}))).unwrap());
    let guarded = world.propose_with(change(&json!({"parameters": {"other": 1}, "if_versions": {"checkout": 0}})));
    let guarded = guarded.unwrap();
    for no in [first, second, guarded] {
        decide(&mut world, no, "ffff");
    }
    world.final_file(guarded);
    assert_eq!((checkout(&world), find(&world, None, "other")), (at("2", 2), None));
    assert_eq!(world.verdict(guarded).unwrap().conflict, Some(second));
    let stale = change(&json!({"parameters": {"checkout": 3}, "if_versions": {"checkout": 1}}));
    assert!(refusal(&mut world, stale).contains("checkout is at version 2, not at 1"));
}

/// Returns pairs of decisions that set the same thing.
fn rivals() -> Vec<[Value; 2]> {
    let module = |enabled| json!({"type": "module_management", "content": {"module": "search", "enabled": enabled}});
    let update = |content| json!({"type": "policy_update", "content": content});
    let policy = |credits| update(json!({"policy": policy(Category::Critical, |it| it.credits_per_weight = credits)}));
    let category = |policy| update(json!({"category": "critical", "policy": policy}));
    let deciders = |last| change(&json!({"deciders": ["a1", "a2", "a3", last]}));
    let measure = |action| json!({"action": action, "target": "a5"});
    vec![
        [10, 50].map(|value| change(&json!({"checkout": value}))),
        [true, false].map(module),
        [7, 8].map(policy),
        ["safety", "significant"].map(category),
        ["a4", "a5"].map(deciders),
        ["restrict", "quarantine"].map(measure),
    ]
}

#[test]
fn no_rollback_undoes_a_later_decision_also_from_before_the_upgrade() {
    for ([earlier, later], level) in
        rivals().into_iter().flat_map(|it| [(it.clone(), Level::Nine), (it, Level::LATEST)])
    {
        let mut world = group(level, 5);
        world.act(Principal::Administrator, acts::NameDeciders { deciders: (1..=4).map(id).collect() }.into()).unwrap();
        let [earlier, later] = [earlier, later].map(|document| {
            let no = world.propose_with(document).unwrap();
            decide(&mut world, no, "ffff");
            (0..2).for_each(|_| world.wait_s(4 * DAY_S));
            no
        });
        let mut world = world.raised_to(Level::LATEST);
        let refused = refusal(&mut world, rollback(earlier));
        assert!(refused.contains(&format!("would undo the later decision {later}")), "{refused}");
        world.propose_with(rollback(later)).unwrap();
    }
}

#[test]
fn a_late_proposal_and_a_late_rollback_change_nothing() {
    for [earlier, later] in rivals() {
        let mut world = group(Level::LATEST, 5);
        world.act(Principal::Administrator, acts::NameDeciders { deciders: (1..=4).map(id).collect() }.into()).unwrap();
        let first = decided(&mut world, earlier.clone());
        let late =
            [earlier, rollback(first)].map(|it| world.propose_with(with(it, "voting_period_s", 9 * DAY_S)).unwrap());
        let newest = world.propose_with(later).unwrap();
        decide(&mut world, newest, "ffff");
        world.wait_s(1);
        for no in late {
            world.sides(no, "ffff");
        }
        for no in late {
            if world.status(no) == Status::Voting {
                world.end_round(no);
            }
            world.final_file(no);
            let verdict = world.verdict(no).unwrap();
            assert_eq!((verdict.answer, verdict.conflict), (VerdictAnswer::No, Some(newest)), "{no}");
        }
    }
}

#[test]
fn an_emergency_and_its_undoing_each_raise_the_version_and_wait_for_the_verdict() {
    let mut world = group(Level::LATEST, 4);
    decided(&mut world, setting(10));
    let second = decided(&mut world, setting(50));
    let urgent = world.propose_with(with(rollback(second), "type", "emergency_action")).unwrap();
    decide(&mut world, urgent, "ffff");
    assert_eq!(checkout(&world), at("10", 3));
    let evidence = query::parameter_evidence(&world.tables, &world.genesis, &find(&world, None, "checkout").unwrap());
    assert_eq!(evidence.unwrap(), ParameterEvidence::Pending);
    appeal(&mut world, urgent, 1..=4);
    world.wait_s(4 * DAY_S);
    assert_eq!(decide(&mut world, urgent, "aaaa"), Outcome::Rejected);
    world.final_file(urgent);
    let record = find(&world, None, "checkout").unwrap();
    assert!(checkout(&world) == at("50", 4) && is_proved(&world, None, &record, &record));
}

#[test]
fn values_from_before_the_upgrade_have_version_1_and_no_proof() {
    let mut world = group(Level::Nine, 4);
    let no = world.propose_with(change(&json!({"checkout": 10, "experiments.signers": true}))).unwrap();
    decide(&mut world, no, "ffff");
    (0..2).for_each(|_| world.wait_s(4 * DAY_S));
    let before = query::parameters(&world.tables, None, None, 9).unwrap();
    let mut world = world.raised_to(Level::LATEST);
    world.restart();
    assert_eq!(query::parameters(&world.tables, None, None, 9).unwrap(), before);
    assert!(checkout(&world) == at("10", 1) && query::allows_signers(&world.tables).unwrap());
    let evidence = query::parameter_evidence(&world.tables, &world.genesis, &before.items[0]);
    assert_eq!(evidence.unwrap(), ParameterEvidence::Never);
    decided(&mut world, rollback(no));
    assert!(checkout(&world) == (None, 2) && !query::allows_signers(&world.tables).unwrap());
}

#[test]
fn a_space_has_its_own_parameters_in_which_no_name_is_special() {
    let mut world = services(4, &["a1", "a2", "a3", "a4"]);
    world.act(Principal::Administrator, acts::CreateSpace { space: name("shop"), public: false }.into()).unwrap();
    let space = query::space(&world.tables, &name("shop")).unwrap().unwrap().id;
    let member: AgentId = format!("{space}.bot").parse().unwrap();
    let registration = Registration { id: Some(member.clone()), ..unattested(9) };
    world.register(vec![attest(&world.genesis, registration, 9)]).remove(0).unwrap();
    let decide_in_space = |world: &mut World, document| {
        let no = world.propose_with(with(document, "space", space.as_str())).unwrap();
        world.cast_altered(9, no, |claims| claims.sub = member.to_string()).unwrap();
        world.final_file(no);
        no
    };
    let no = decide_in_space(&mut world, change(&json!({"parameters": {"experiments.signers": true}})));
    let record = find(&world, Some(&space), "experiments.signers").unwrap();
    assert!(is_proved(&world, Some(&space), &record, &record) && !is_proved(&world, None, &record, &record));
    assert!(find(&world, None, "experiments.signers").is_none() && !query::allows_signers(&world.tables).unwrap());
    world.restart();

    assert!(refusal(&mut world, rollback(no)).contains("has changed nothing"), "the deciders do not speak for a space");
    let of_cluster = decided(&mut world, setting(1));
    let flat = with(change(&json!({"checkout": 10})), "space", space.as_str());
    assert!(
        refusal(&mut world, flat).contains(r#"use `aegis parameter propose`, or the content {"parameters": {...}}"#)
    );
    world.propose_with(with(rollback(of_cluster), "space", space.as_str())).unwrap_err();
    decide_in_space(&mut world, rollback(no));
    assert_eq!(find(&world, Some(&space), "experiments.signers").unwrap().value, None);
}

#[test]
fn only_all_members_set_values_and_only_within_the_limits() {
    let mut world = services(4, &[]);
    let no = decided(&mut world, setting("x".repeat(8 * 1024 - 2)));
    let before = world.rows_without_log();
    let many = serde_json::Map::from_iter((0..65).map(|n| (format!("p{n}"), json!(n))));
    for (document, expected) in [
        (with(setting(1), "electorate", json!(["a1"])), "only a `decision`"),
        (with(change(&json!({"checkout": 1})), "electorate", json!({"types": ["llm"]})), "only a `decision`"),
        (with(rollback(no), "electorate", json!(["a1"])), "only a `decision`"),
        (with(with(setting(1), "options", json!(["yes", "no"])), "method", "plurality"), "only a `decision`"),
        (with(with(setting(1), "action", "rollback"), "target", no.to_string()), "can have no action"),
        (with(setting(1), "action", "deploy"), "can have no action"),
        (setting("x".repeat(8 * 1024 - 1)), "at most 8192"),
        (change(&json!({"parameters": many})), "64"),
        (change(&json!({"parameters": {}})), "names no parameter"),
        (change(&json!({"parameters": {"checkout": 1}, "if_version": {"checkout": 1}})), "if_version"),
    ] {
        let refused = refusal(&mut world, document);
        assert!(refused.contains(expected), "{refused}");
    }
    assert!(world.rows_without_log() == before);

    let full = postcard::to_vec(&(0_u8, 200_000_u64)).unwrap();
    world.tables.write(vec![ParameterCount::decode(&full).unwrap().put(None)]);
    assert!(refusal(&mut world, change(&json!({"other": 1}))).contains("at most 200000 parameters"));
    world.propose_with(change(&json!({"other": 1, "checkout": null}))).unwrap();
}

#[test]
fn under_the_rules_for_services_every_vote_needs_its_supporters_and_is_final_at_once() {
    for (document, sides, expected) in [
        (json!({}), "ffa....", Outcome::NoQuorum),
        (json!({"voting_period_s": 30 * DAY_S}), "ffa....", Outcome::NoQuorum),
        (json!({}), "fff....", Outcome::Approved),
        (setting(1), "fff....", Outcome::NoQuorum),
        (setting(1), "ffff...", Outcome::Approved),
    ] {
        let mut world = services(7, &[]);
        let no = world.propose_with(document.clone()).unwrap();
        assert_eq!(decide(&mut world, no, sides), expected, "{document} {sides}");
        world.tick_at(world.now + 1);
        world.tick_at(world.now + 1);
        assert_eq!(world.verdict(no).unwrap().outcome, expected);
    }
    let mut world = services(7, &[]);
    let no = world.propose();
    world.sides(no, "ffff");
    assert_eq!(world.status(no), Status::Approved, "the vote is settled");
}

#[test]
fn the_deciders_of_the_genesis_document_are_named_once_all_are_registered() {
    let mut world = services(2, &["a3", "a1"]);
    assert_eq!(query::deciders(&world.tables).unwrap().list(), None);
    world.register(vec![world.attested(3)]).remove(0).unwrap();
    assert_eq!(query::deciders(&world.tables).unwrap().list(), Some(&[id(1), id(3)][..]));
}

#[test]
fn nobody_changes_the_cluster_while_the_deciders_of_the_genesis_document_are_awaited() {
    let mut world = services(2, &["a1", "a3", "a4"]);
    let module = json!({"type": "module_management", "content": {"module": "search", "enabled": false}});
    let removal = json!({"action": "terminate", "target": "a1"});
    for document in [setting(1), change(&json!({"deciders": ["a2"]})), module, removal] {
        let refused = refusal(&mut world, document);
        assert!(refused.contains("these cannot vote yet: a3, a4; register them"), "{refused}");
    }
    world.act(Principal::Administrator, acts::NameDeciders { deciders: vec![id(1), id(2)] }.into()).unwrap();
    world.propose_with(setting(1)).unwrap();

    let mut world = services(2, &["a1", "a3"]);
    world.propose();
    world.register(vec![world.attested(3)]).remove(0).unwrap();
    world.propose_with(setting(1)).unwrap();
}
