//! Deciders: the agents who vote on decisions that affect all spaces.

use aegis_crypto::claims::AgentType;
use aegis_crypto::{Jwk, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::restores::restored;

const WEEK_MS: u64 = 7 * 86_400_000;
/// The distance between the numbers of an agent's first key and its later one.
const NEW_KEYS: u32 = 500;

fn code<T: std::fmt::Debug>(outcome: Result<T, Refusal>) -> &'static str {
    outcome.unwrap_err().code()
}

fn create_space(world: &mut World, name: &str) -> SpaceId {
    let space: Name = name.parse().unwrap();
    let create = acts::CreateSpace { space: space.clone(), public: false };
    world.administer(Ordered::Act(create.into())).unwrap();
    query::space(&world.tables, &space).unwrap().unwrap().id
}

/// A cluster with a committee at the newest level. `agents` is the number of agents in `default`. Then another space is
/// created.
fn cluster(agents: u32) -> (World, SpaceId) {
    let mut world = World::with_committee(4).and_agents(agents);
    let space = create_space(&mut world, "board");
    (world, space)
}

fn name(world: &mut World, agents: &[u32]) -> Result<Receipt, Refusal> {
    let deciders = agents.iter().map(|n| id(*n)).collect();
    world.administer(Ordered::Act(acts::NameDeciders { deciders }.into()))
}

fn refuse(world: &mut World, agent_no: u32) -> Result<Receipt, Refusal> {
    let refusal = Ordered::Act(acts::RefuseDeciders {}.into());
    world.order_by(agent(agent_no), agent_no, refusal)
}

/// Proposes to change a parameter, which affects all spaces.
fn propose_parameter(world: &mut World) -> Result<ProposalNo, Refusal> {
    world.propose_with(json!({"type": "configuration_change", "content": {"limit": 7}}))
}

fn electors(world: &World, no: ProposalNo) -> Vec<String> {
    let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
    let electors = electorate.electors.iter();
    electors.map(|elector| elector.id.to_string()).collect()
}

fn check_restart(world: &World) {
    let reloaded = Ledger::load(&world.tables, &world.genesis).unwrap();
    assert_eq!(world.ledger, reloaded);
}

/// Replaces an agent's key in the name of the registrar, as somebody who has stolen the operator's folder can.
fn replace_key(world: &mut World, n: u32) {
    let key: Jwk = secret(NEW_KEYS + n).public().into();
    let claims = world.claims(&Registration { agent_type: AgentType::Human, key, ..unattested(n) });
    let signed_by = |signer| Some(jws::sign(Typ::REGISTRATION, &secret(signer), &claims).unwrap());
    let replace =
        Command::ReplaceKey { agent: id(n), key, attestation: signed_by(REGISTRAR), proof: signed_by(NEW_KEYS + n) };
    world.admin(replace).unwrap();
}

#[test]
fn without_other_spaces_a_single_agent_can_decide() {
    let mut world = World::with_committee(4).and_agents(1);
    let no = propose_parameter(&mut world).unwrap();
    world.approve(no, 1..=1);
    check_restart(&world);
}

#[test]
fn agents_that_join_default_later_do_not_decide() {
    let (mut world, _) = cluster(0);
    let newcomer = world.attested(1);
    world.register(vec![newcomer]).remove(0).unwrap();
    let seat = json!({
        "type": "configuration_change",
        "content": {"committee": {"rotate": {"name": "v0", "public_key": Jwk::from(secret(900).public())}}},
    });
    for document in [seat, json!({"type": "policy_update", "content": {"category": "standard", "policy": "safety"}})] {
        let refused = world.propose_with(document).unwrap_err();
        assert!(refused.to_string().contains("name-deciders"), "{refused}");
    }
    // Later members of `default` can vote on proposals that concern only `default`.
    let no = world.propose();
    world.approve(no, 1..=1);
}

#[test]
fn named_deciders_can_move_a_seat_of_a_cluster_without_agents_in_default() {
    let (mut world, _) = cluster(0);
    for n in 1..=2 {
        let newcomer = world.attested(n);
        world.register(vec![newcomer]).remove(0).unwrap();
    }
    name(&mut world, &[1, 2]).unwrap();
    world.tick_at(world.now + 8 * 86_400_000);
    let key = Jwk::from(secret(900).public());
    let no = world
        .propose_with(json!({
            "type": "configuration_change",
            "content": {"committee": {"rotate": {"name": "v0", "public_key": key}}},
        }))
        .unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2"]);
    world.approve(no, 1..=2);
}

#[test]
fn agents_from_before_the_second_space_still_decide() {
    let (mut world, _) = cluster(3);
    let newcomer = world.attested(4);
    world.register(vec![newcomer]).remove(0).unwrap();
    let no = propose_parameter(&mut world).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2", "a3"]);
    let refused = world.cast(4, no, Choice::For).unwrap_err();
    assert!(refused.to_string().contains("deciders"), "{refused}");
    let frozen = world.view(no).record.frozen.unwrap();
    assert_eq!(frozen.quorum_required, 2);
    world.approve(no, 1..=3);
    // The newcomer cannot remove a decider either.
    let quarantine = json!({"type": "emergency_action", "action": "quarantine", "target": id(1)});
    let no = world.propose_with(quarantine).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2", "a3"]);
    check_restart(&world);
}

#[test]
fn agents_from_before_level_3_still_decide() {
    let mut world = World::with_committee(4).and_agents(3);
    world.run(Principal::System, Command::RaiseLevel { to: Level::Two }).unwrap();
    create_space(&mut world, "board");
    world.run(Principal::System, Command::RaiseLevel { to: Level::Three }).unwrap();
    let newcomer = world.attested(4);
    world.register(vec![newcomer]).remove(0).unwrap();
    let no = propose_parameter(&mut world).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2", "a3"]);
}

#[test]
fn in_a_new_cluster_named_deciders_decide_at_once() {
    let (mut world, board) = cluster(5);
    name(&mut world, &[1, 2, 3]).unwrap();
    let no = propose_parameter(&mut world).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2", "a3"]);
    assert_eq!(code(world.cast(4, no, Choice::For)), "not_eligible");
    // One vote is not enough, even if the others do not vote.
    world.cast(1, no, Choice::For).unwrap();
    world.tick_at(world.now + 8 * 86_400_000);
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
    assert_eq!(world.status(no), Status::NoQuorum);
    let strangers = [vec![], vec![id(1), id(1)], vec![id(99)], vec![format!("{board}.a9").parse().unwrap()]];
    for deciders in strangers {
        let refused = world.administer(Ordered::Act(acts::NameDeciders { deciders }.into()));
        assert!(refused.is_err(), "{refused:?}");
    }
    check_restart(&world);
}

#[test]
fn only_deciders_vote_on_actions_against_agents_of_other_spaces() {
    let (mut world, board) = cluster(3);
    let member: AgentId = format!("{board}.a9").parse().unwrap();
    let registration = Registration { id: Some(member.clone()), ..unattested(9) };
    world.register(vec![registration]).remove(0).unwrap();
    name(&mut world, &[1, 2]).unwrap();
    let quarantine = |target: &AgentId| json!({"type": "emergency_action", "action": "quarantine", "target": target});
    let no = world.propose_with(quarantine(&member)).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2"]);
    assert_eq!(code(world.cast(3, no, Choice::For)), "not_eligible");
    // A decider's standing affects the decisions for all spaces, so only deciders vote on it.
    let no = world.propose_with(quarantine(&id(1))).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2"]);
    let no = world.propose_with(quarantine(&id(3))).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2", "a3"]);
}

#[test]
fn deciders_can_refuse_a_new_list_for_seven_days() {
    let (mut world, _) = cluster(5);
    name(&mut world, &[1, 2, 3]).unwrap();
    world.propose();
    assert_eq!(code(refuse(&mut world, 1)), "policy_violation");
    name(&mut world, &[4, 5]).unwrap();
    assert_eq!(code(refuse(&mut world, 4)), "forbidden");
    refuse(&mut world, 1).unwrap();
    refuse(&mut world, 1).unwrap();
    assert!(world.ledger.deciders().next.is_some(), "one of three deciders could refuse the list");
    refuse(&mut world, 2).unwrap();
    assert_eq!(world.ledger.deciders().next, None);
    name(&mut world, &[4, 5]).unwrap();
    world.now += WEEK_MS - 1;
    let no = propose_parameter(&mut world).unwrap();
    assert_eq!(electors(&world, no), ["a1", "a2", "a3"]);
    assert_eq!(world.ledger.next_due(), Some(LedgerTime(world.now + 1)));
    world.tick_at(world.now + 2);
    let no = propose_parameter(&mut world).unwrap();
    assert_eq!(electors(&world, no), ["a4", "a5"]);
    check_restart(&world);
}

/// Until deciders are named, all agents decide, so more than half of them can refuse the first list.
#[test]
fn the_first_list_of_deciders_can_be_refused() {
    let mut world = World::with_committee(4).and_agents(3);
    world.propose();
    name(&mut world, &[3]).unwrap();
    refuse(&mut world, 1).unwrap();
    refuse(&mut world, 2).unwrap();
    assert_eq!(world.ledger.deciders().next, None);
}

#[test]
fn deciders_can_change_their_list_by_a_decision() {
    let (mut world, _) = cluster(5);
    name(&mut world, &[1, 2, 3]).unwrap();
    let change = |content| json!({"type": "configuration_change", "content": content});
    for content in [
        json!({"deciders": []}),
        json!({"deciders": ["a4", "a4"]}),
        json!({"deciders": ["a4"], "limit": 7}),
        json!({"deciders": "a4"}),
    ] {
        assert_eq!(code(world.propose_with(change(content))), "invalid_field");
    }
    let no = world.propose_with(change(json!({"deciders": ["a5", "a4"]}))).unwrap();
    world.approve(no, 1..=3);
    world.recount_and_certify(no);
    world.tick_at(world.now + WEEK_MS);
    world.tick_at(world.now + WEEK_MS);
    let deciders = world.ledger.deciders().named.clone().unwrap();
    assert_eq!((deciders.deciders, deciders.proposal), (vec![id(4), id(5)], Some(no)));
}

#[test]
fn more_than_half_of_all_named_deciders_must_vote() {
    let (mut world, _) = cluster(4);
    name(&mut world, &[1, 2, 3]).unwrap();
    for n in [1, 2] {
        world.administer(Ordered::RemoveAgent { agent: id(n) }).unwrap();
    }
    let refused = propose_parameter(&mut world).unwrap_err();
    assert!(refused.to_string().contains("only 1 still can"), "{refused}");
    // Deciders who were removed can still refuse another list.
    name(&mut world, &[4]).unwrap();
    assert!(world.ledger.deciders().next.is_none(), "the first list did not take effect at once");
}

/// The operator's folder contains the keys of the registrar and the administrators.
#[test]
fn a_thief_of_the_operators_folder_has_to_wait_seven_days() {
    let (mut world, _) = cluster(5);
    name(&mut world, &[1, 2, 3]).unwrap();
    world.propose();
    for n in 1..=3 {
        replace_key(&mut world, n);
    }
    let no = propose_parameter(&mut world).unwrap();
    let forged = |world: &World, n: u32| world.sign(NEW_KEYS + n, &world.vote(n, no, Choice::For));
    let ballot = forged(&world, 1);
    let refused = world.cast_ballot(ballot).unwrap_err();
    assert!(refused.to_string().contains("seven days"), "{refused}");
    // For ordinary proposals, the new key counts at once.
    let ordinary = world.propose();
    let ballot = world.sign(NEW_KEYS + 1, &world.vote(1, ordinary, Choice::For));
    world.cast_ballot(ballot).unwrap();
    // Each decider refuses the new key with the old key that it replaced.
    let refuse_key = |n: u32| {
        let kid = secret(NEW_KEYS + n).public().kid();
        Ordered::Act(acts::RefuseKey { agent: id(n), kid }.into())
    };
    let by_thief = world.order_by(agent(1), NEW_KEYS + 1, refuse_key(1));
    assert_eq!(code(by_thief), "bad_signature");
    for n in [1, 2] {
        world.order_by(agent(n), n, refuse_key(n)).unwrap();
    }
    // A refused key never counts, and the old key can still refuse a new list.
    world.tick_at(world.now + WEEK_MS + 1);
    let no = propose_parameter(&mut world).unwrap();
    let ballot = world.sign(NEW_KEYS + 1, &world.vote(1, no, Choice::For));
    assert_eq!(code(world.cast_ballot(ballot)), "not_eligible");
    let ballot = world.sign(NEW_KEYS + 3, &world.vote(3, no, Choice::For));
    world.cast_ballot(ballot).unwrap();
    world.administer(Ordered::RemoveAgent { agent: id(2) }).unwrap();
    name(&mut world, &[4, 5]).unwrap();
    refuse(&mut world, 1).unwrap();
    refuse(&mut world, 2).unwrap();
    assert_eq!(world.ledger.deciders().next, None);
    check_restart(&world);
}

#[test]
fn a_key_that_the_agent_adds_itself_counts_at_once() {
    let (mut world, _) = cluster(3);
    name(&mut world, &[1, 2, 3]).unwrap();
    let key: Jwk = secret(NEW_KEYS).public().into();
    let claims = world.claims(&Registration { key, ..unattested(1) });
    let signed_by = |signer| Some(jws::sign(Typ::REGISTRATION, &secret(signer), &claims).unwrap());
    let add = acts::AddKey { agent: id(1), key, attestation: signed_by(REGISTRAR), proof: signed_by(NEW_KEYS) };
    world.order_by(agent(1), 1, Ordered::Act(add.into())).unwrap();
    let no = propose_parameter(&mut world).unwrap();
    let ballot = world.sign(NEW_KEYS, &world.vote(1, no, Choice::For));
    world.cast_ballot(ballot).unwrap();
}

#[test]
fn more_than_half_of_the_administrators_must_sign_the_list() {
    let mut document = genesis_document(4);
    let keys = [ADMINISTRATOR, ADMINISTRATOR + 1, ADMINISTRATOR + 2];
    let jwk = |key| serde_json::to_value(Jwk::from(secret(key).public())).unwrap();
    document["administrators"] = keys.map(jwk).into_iter().collect();
    let genesis = Genesis::parse(serde_json::to_vec(&document).unwrap()).unwrap();
    let world = World::empty(genesis);
    let mut world = world.raised_to(Level::Six).and_agents(3);
    let list = |agents: &[u32]| -> Act {
        let deciders = agents.iter().map(|n| id(*n)).collect();
        acts::NameDeciders { deciders }.into()
    };
    let mut sign = |key: u32, agents: &[u32]| {
        let order = Ordered::Act(list(agents));
        world.order_by(Principal::Administrator, key, order).unwrap();
        let named = world.ledger.deciders().named.as_ref();
        named.map(|named| (named.deciders.len(), named.statements.len()))
    };
    assert_eq!(sign(keys[0], &[1, 2]), None);
    assert_eq!(sign(keys[0], &[2, 1]), None, "an administrator who signed twice was counted twice");
    assert_eq!(sign(keys[1], &[3]), None);
    assert_eq!(sign(keys[2], &[1, 2]), Some((2, 2)), "the administrator's signature did not move to the other list");
    assert_eq!(sign(keys[1], &[1, 2]), Some((2, 3)), "the last signature started a new list");
    assert_eq!(sign(keys[2], &[1, 2]), Some((2, 3)));
    assert_eq!(sign(keys[0], &[3]), Some((2, 3)));
    assert_eq!(sign(keys[1], &[3]), Some((1, 2)));
    let record = world.ledger.deciders();
    assert_eq!(record.unsigned, []);
    // The signed document is stored, so anybody who reads the statements can see what was signed.
    let signed = record.named.iter().flat_map(|named| &named.statements);
    for signed in signed {
        assert_eq!(signed.document, list(&[3]).document());
    }
}

/// If these votes still counted, agents could open votes on the committee in advance, and finish them up to a year
/// later.
#[test]
fn open_votes_of_others_have_no_effect_once_deciders_are_named() {
    let mut world = World::with_committee(4).and_agents(3);
    let opened = [(); 2].map(|()| propose_parameter(&mut world).unwrap());
    name(&mut world, &[3]).unwrap();
    world.approve(opened[0], 1..=3);
    world.cast(1, opened[1], Choice::For).unwrap();
    world.tick_at(world.now + WEEK_MS + 1);
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
    assert_eq!(world.ledger.deciders().list(), Some(&[id(3)][..]));
    assert_eq!(world.status(opened[1]), Status::Cancelled);
    world.recount_and_certify(opened[0]);
    world.recount_and_certify(opened[1]);
}

#[test]
fn a_vote_that_opened_before_level_3_needs_two_voters() {
    for (voters, expected) in [(1, Status::Cancelled), (2, Status::Approved)] {
        let mut world = World::with_committee_at(Level::One, 4).and_agents(3);
        let raise_to = |to| Command::RaiseLevel { to };
        world.run(Principal::System, raise_to(Level::Two)).unwrap();
        create_space(&mut world, "board");
        let no = propose_parameter(&mut world).unwrap();
        world.run(Principal::System, raise_to(Level::Three)).unwrap();
        for n in 1..=voters {
            world.cast(n, no, Choice::For).unwrap();
        }
        world.tick_at(world.now + WEEK_MS + 1);
        world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
        assert_eq!(world.status(no), expected);
        world.recount_and_certify(no);
    }
}

/// Somebody who has stolen the operator's folder can change roles.
#[test]
fn deciders_who_were_made_readers_can_refuse_a_list() {
    let (mut world, _) = cluster(5);
    name(&mut world, &[1, 2, 3]).unwrap();
    world.propose();
    for n in 1..=3 {
        let (agent, role) = (id(n), Role::Reader);
        let grant = acts::GrantRole { agent, role };
        world.administer(Ordered::Act(grant.into())).unwrap();
    }
    name(&mut world, &[4, 5]).unwrap();
    refuse(&mut world, 1).unwrap();
    refuse(&mut world, 2).unwrap();
    assert_eq!(world.ledger.deciders().next, None);
}

#[test]
fn guests_and_a_few_former_members_cannot_refuse_a_list() {
    let mut world = World::with_agents(5);
    let guests = [6, 7].map(|n| Registration { weight: 0, ..unattested(n) });
    for receipt in world.register(guests.into()) {
        receipt.unwrap();
    }
    for n in 2..=4 {
        world.admin(Command::RemoveAgent { agent: id(n) }).unwrap();
    }
    world.propose();
    let deciders = vec![id(1)];
    let name = Command::Act(acts::NameDeciders { deciders }.into());
    world.admin(name).unwrap();
    let mut refuse = |n: u32| {
        let refused = world.run(agent(n), Command::Act(acts::RefuseDeciders {}.into()));
        let is_dropped = world.ledger.deciders().next.is_none();
        refused.map(|_| is_dropped).map_err(|refusal| refusal.code())
    };
    assert_eq!(refuse(6), Err("forbidden"));
    // Agents 1 and 5 are still members; agents 2 to 4 are not.
    assert_eq!(refuse(2), Ok(false));
    assert_eq!(refuse(3), Ok(false));
    assert_eq!(refuse(5), Ok(true));
}

/// Administrators can lower reputations and report ballots as suspicious. If this affected votes of the deciders, one
/// decider with the operator's folder could replace the committee.
#[test]
fn reputations_and_evidence_do_not_affect_votes_of_deciders() {
    let (mut world, _) = cluster(3);
    name(&mut world, &[1, 2, 3]).unwrap();
    for _ in 0..5 {
        let proposal = world.propose();
        for n in [2, 3] {
            let judge = acts::Judge { proposal, agent: id(n), misbehaved: true, severe: true };
            world.administer(Ordered::Act(judge.into())).unwrap();
        }
    }
    let no = propose_parameter(&mut world).unwrap();
    for n in [2, 3] {
        world.cast(n, no, Choice::Against).unwrap();
        let analyse = acts::Analyse { proposal: no, round: 1, agent: id(n), score: Ppb::ONE };
        world.administer(Ordered::Act(analyse.into())).unwrap();
    }
    world.cast(1, no, Choice::For).unwrap();
    world.restart();
    assert_eq!(world.status(no), Status::Rejected);
    assert_eq!(world.evidence(no), []);
}

/// A policy may require more voters than there are deciders. They could then never change the policy.
#[test]
fn minimum_numbers_of_voters_do_not_apply_to_deciders() {
    let mut world = World::with_committee(4).and_agents(7);
    create_space(&mut world, "board");
    let policy = Policy {
        name: "many".parse().unwrap(),
        quorum_heads_min: 5,
        min_participants: 5,
        trusted: (3..=7).map(id).collect(),
        ..Policy::initial(Category::Critical)
    };
    let install = acts::InstallPolicy { policy: Box::new(policy), category: Some(Category::Critical) };
    world.administer(Ordered::Act(install.into())).unwrap();
    name(&mut world, &[1, 2, 3]).unwrap();
    let change = json!({
        "type": "configuration_change", "category": "critical", "content": {"limit": 7},
    });
    let no = world.propose_with(change).unwrap();
    world.approve(no, 1..=3);
}

#[test]
fn a_key_from_a_wrong_time_counts_a_week_after_the_correction() {
    const YEAR_MS: u64 = 365 * 86_400_000;
    let (mut world, _) = cluster(3);
    name(&mut world, &[1, 2, 3]).unwrap();
    world.now += YEAR_MS;
    replace_key(&mut world, 1);
    world.now -= YEAR_MS;
    let ledger_time = world.ledger.core().time;
    let correct = acts::CorrectTime { ledger_time };
    world.administer(Ordered::Act(correct.into())).unwrap();
    world.restart();
    for (wait_ms, counts) in [(WEEK_MS - 1, false), (1, true)] {
        world.now += wait_ms;
        let no = propose_parameter(&mut world).unwrap();
        let ballot = world.sign(NEW_KEYS + 1, &world.vote(1, no, Choice::For));
        assert_eq!(world.cast_ballot(ballot).is_ok(), counts);
    }
}

/// A restore loses the refusals that were given after the snapshot.
#[test]
fn deciders_can_refuse_again_after_a_restore() {
    let (mut world, _) = cluster(5);
    name(&mut world, &[1, 2, 3]).unwrap();
    world.propose();
    name(&mut world, &[4, 5]).unwrap();
    replace_key(&mut world, 3);
    let mut restored = restored(&world);
    restored.now += 2 * WEEK_MS;
    restored.tick_at(restored.now);
    restored.restart();
    let next = restored.ledger.deciders().next.clone().unwrap();
    assert_eq!(next.from, LedgerTime(restored.now + WEEK_MS));
    let no = propose_parameter(&mut restored).unwrap();
    assert_eq!(electors(&restored, no), ["a1", "a2", "a3"]);
    let ballot = restored.sign(NEW_KEYS + 3, &restored.vote(3, no, Choice::For));
    assert_eq!(code(restored.cast_ballot(ballot)), "not_eligible");
    refuse(&mut restored, 1).unwrap();
    refuse(&mut restored, 3).unwrap();
    assert_eq!(restored.ledger.deciders().next, None);
    restored.tick_at(restored.now + WEEK_MS + 1);
    assert_eq!(restored.ledger.deciders().list().unwrap().len(), 3);
}
