//! Rules for approvals: who can set them, and that a request must ask exactly the agents that its rule determines.

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::approvals::document;
use crate::driver::check;

const OWNER: u32 = 7;
const MANAGER: u32 = 8;

pub fn name(text: &str) -> Name {
    text.parse().unwrap()
}

pub fn act(world: &mut World, by: Principal, act: impl Into<Act>) -> Result<Receipt, Refusal> {
    world.run(by, Command::Act(act.into()))
}

fn join(n: u32, group: &str) -> acts::JoinGroup {
    let (agent, group) = (id(n), name(group));
    acts::JoinGroup { agent, group }
}

fn grant(n: u32, role: Role) -> acts::GrantRole {
    acts::GrantRole { agent: id(n), role }
}

pub fn rule(groups: &[&str], need: u32) -> acts::SetApprovalRule {
    acts::SetApprovalRule {
        rule: name("deploy"),
        groups: groups.iter().map(|group| name(group)).collect(),
        need,
        veto: false,
        overriders: Some(vec![name("managers")]),
    }
}

/// Agents 1 to 4 are in the group `ops`, and agent 5 in `managers`. The space has no owner yet.
pub fn with_groups(seats: u32) -> World {
    with_groups_at(Level::LATEST, seats)
}

fn with_groups_at(level: Level, seats: u32) -> World {
    let mut world = World::with_committee_at(level, seats).and_agents(10);
    let joins = [(1, "ops"), (2, "ops"), (3, "ops"), (4, "ops"), (5, "managers")];
    for (n, group) in joins {
        let join = Ordered::Act(join(n, group).into());
        world.administer(join).unwrap();
    }
    world
}

/// Like [`with_groups`], with an owner and a rule that two members of `ops` must approve.
fn with_a_rule() -> World {
    let mut world = with_groups(0);
    for (n, role) in [(OWNER, Role::Owner), (MANAGER, Role::Manager)] {
        act(&mut world, Principal::Administrator, grant(n, role)).unwrap();
    }
    act(&mut world, agent(OWNER), rule(&["ops"], 2)).unwrap();
    world
}

/// A request under the rule by agent 1.
fn request(asked: &[u32], need: &str) -> Value {
    let mut document = document(need, asked);
    document["metadata"] = json!({"aegis": {"rule": {"name": "deploy", "version": 1}}});
    document
}

fn ask(world: &mut World, by: u32, document: &Value) -> Result<ProposalNo, Refusal> {
    let mut document = document.clone();
    document["content"]["requester"] = json!(id(by));
    world.propose_document(agent(by), &document.to_string())
}

fn code<T: std::fmt::Debug>(outcome: Result<T, Refusal>) -> &'static str {
    outcome.unwrap_err().code()
}

#[test]
fn a_request_must_ask_exactly_the_agents_of_its_rule() {
    let mut world = with_a_rule();
    let no = ask(&mut world, 1, &request(&[2, 3, 4], "2/3")).unwrap();
    world.restart();
    assert_eq!(Tables::from_bytes(&world.tables.to_bytes()), world.tables);
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
    // A requester who is in none of the groups has one more agent to ask.
    ask(&mut world, 9, &request(&[1, 2, 3, 4], "2/4")).unwrap();

    for (asked, need, expected_text) in [
        (&[2, 3][..], "2/2", "the rule deploy also asks a4"),
        (&[2, 3, 4, 9], "2/4", "the rule deploy does not ask a9"),
        (&[2, 3, 9], "2/3", "the rule deploy also asks a4"),
        (&[3, 2, 4], "2/3", "in the order of their ids"),
        (&[2, 3, 4], "1/3", "`quorum` is \"2/3\""),
        (&[2, 3, 4], "3/3", "`quorum` is \"2/3\""),
    ] {
        let refusal = ask(&mut world, 1, &request(asked, need)).unwrap_err();
        assert_eq!(refusal.code(), "policy_violation");
        assert!(refusal.to_string().contains(expected_text), "{refusal}");
    }
    for (named, expected_text) in [
        (json!({"name": "deploy", "version": 2}), "version 1 of the rule deploy is in force"),
        (json!({"name": "delete", "version": 1}), "no rule delete"),
        (json!({"name": "deploy", "version": 1, "space": "0123456789abcdef"}), "the rule of another space"),
        (json!({"name": "deploy"}), "version"),
        (json!({"name": "deploy", "version": 1, "need": 1}), "need"),
    ] {
        let mut request = request(&[2, 3, 4], "2/3");
        request["metadata"]["aegis"]["rule"] = named;
        let refusal = ask(&mut world, 1, &request).unwrap_err();
        assert_eq!(refusal.code(), "invalid_field", "{refusal}");
        assert!(refusal.to_string().contains(expected_text), "{refusal}");
    }
}

#[test]
fn a_rule_can_demand_that_requesters_sign() {
    let mut world = with_a_rule();
    let mut document = request(&[2, 3, 4], "2/3");
    document["content"]["requester"] = json!(id(1));
    for lift in [false, true] {
        act(&mut world, agent(OWNER), acts::RequireSignedRequests { rule: name("deploy"), lift }).unwrap();
        assert_eq!(ask(&mut world, 1, &document).is_ok(), lift);
        world.propose_signed(1, &document.to_string()).unwrap();
    }
}

#[test]
fn the_newest_version_of_a_rule_applies_until_it_ends() {
    let mut world = with_a_rule();
    act(&mut world, agent(OWNER), rule(&["ops"], 3)).unwrap();
    assert_eq!(code(ask(&mut world, 1, &request(&[2, 3, 4], "2/3"))), "invalid_field");
    let mut newer = request(&[2, 3, 4], "3/3");
    newer["metadata"]["aegis"]["rule"]["version"] = json!(2);
    ask(&mut world, 1, &newer).unwrap();
    let rules = query::approval_rules(&world.tables, None, 10).unwrap().items;
    let found: Vec<_> = rules.iter().map(|(_, rule)| (rule.version, rule.need)).collect();
    assert_eq!(found, [(2, 3)]);

    let end = acts::EndApprovalRule { rule: name("deploy") };
    act(&mut world, agent(OWNER), end.clone()).unwrap();
    world.restart();
    assert_eq!(code(ask(&mut world, 1, &newer)), "invalid_field");
    assert_eq!(code(act(&mut world, agent(OWNER), end)), "invalid_field");
    assert_eq!(query::approval_rules(&world.tables, None, 10).unwrap().items, []);
    let last = query::approval_rule(&world.tables, None, &name("deploy"), None).unwrap();
    assert!(last.unwrap().ended_at.is_some());
    let first = query::approval_rule(&world.tables, None, &name("deploy"), Some(1)).unwrap();
    assert_eq!(first.unwrap().need, 2);
    act(&mut world, agent(OWNER), rule(&["ops"], 1)).unwrap();
    let again = query::approval_rule(&world.tables, None, &name("deploy"), None).unwrap();
    assert_eq!(again.unwrap().version, 3);
}

#[test]
fn only_owners_change_a_rule_and_its_groups() {
    let mut world = with_a_rule();
    let others = [agent(1), agent(MANAGER), Principal::Administrator, Principal::Registrar];
    for other in others {
        assert_eq!(code(act(&mut world, other.clone(), rule(&["ops"], 1))), "forbidden");
        let end = acts::EndApprovalRule { rule: name("deploy") };
        assert_eq!(code(act(&mut world, other.clone(), end)), "forbidden");
        for group in ["ops", "managers"] {
            assert_eq!(code(act(&mut world, other.clone(), join(9, group))), "forbidden");
        }
        let (agent, group) = (id(2), name("ops"));
        let leave = acts::LeaveGroup { agent, group };
        assert_eq!(code(act(&mut world, other, leave)), "forbidden");
    }
    act(&mut world, agent(MANAGER), join(9, "readers")).unwrap();
    act(&mut world, agent(OWNER), join(9, "ops")).unwrap();
    ask(&mut world, 1, &request(&[2, 3, 4, 9], "2/4")).unwrap();
    let end = acts::EndApprovalRule { rule: name("deploy") };
    act(&mut world, agent(OWNER), end).unwrap();
    act(&mut world, agent(MANAGER), join(10, "ops")).unwrap();
}

#[test]
fn administrators_set_rules_while_default_has_no_owner() {
    let mut world = with_groups(0);
    act(&mut world, Principal::Administrator, rule(&["ops"], 2)).unwrap();
    act(&mut world, Principal::Administrator, join(9, "ops")).unwrap();
    act(&mut world, Principal::Administrator, grant(OWNER, Role::Owner)).unwrap();
    assert_eq!(code(act(&mut world, Principal::Administrator, rule(&["ops"], 1))), "forbidden");
    world.admin(Command::RemoveAgent { agent: id(OWNER) }).unwrap();
    act(&mut world, Principal::Administrator, rule(&["ops"], 1)).unwrap();
}

#[test]
fn a_rule_that_nobody_could_fulfil_is_refused() {
    let mut world = with_a_rule();
    for (groups, need, expected_text) in [
        (&["oops"][..], 1, "nobody in the space is in the group oops"),
        (&["ops"], 5, "needs 5 approvals, and only 4 can be given"),
        (&["ops"], 0, "it is 0"),
        (&["ops", "ops"], 1, "each once"),
        (&[], 1, "only 0 can be given"),
    ] {
        let refusal = act(&mut world, agent(OWNER), rule(groups, need)).unwrap_err();
        assert!(refusal.to_string().contains(expected_text), "{refusal}");
    }
    // Of the four members, one is the requester, one is a reader and one was removed.
    act(&mut world, Principal::Administrator, grant(2, Role::Reader)).unwrap();
    ask(&mut world, 1, &request(&[3, 4], "2/2")).unwrap();
    world.admin(Command::RemoveAgent { agent: id(3) }).unwrap();
    let refusal = ask(&mut world, 1, &request(&[4], "1/1")).unwrap_err();
    let expected_text = "needs 2 approvals, and only 1 can be given; an owner of the space can put more people into";
    assert!(refusal.to_string().contains(expected_text), "{refusal}");
}

#[test]
fn a_veto_ends_a_request_that_is_not_approved_yet() {
    let mut world = with_a_rule();
    let no = ask(&mut world, 1, &request(&[2, 3, 4], "2/3")).unwrap();
    world.cast(2, no, Choice::Against).unwrap();
    assert_eq!(world.status(no), Status::Voting, "a refusal ended the request although the rule has no veto");
    let veto = acts::SetApprovalRule { veto: true, ..rule(&["ops"], 2) };
    act(&mut world, agent(OWNER), veto).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting, "the request followed another version of its rule");
    let mut request = request(&[2, 3, 4], "2/3");
    request["metadata"]["aegis"]["rule"]["version"] = json!(2);
    let no = ask(&mut world, 1, &request).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::Against).unwrap();
    assert_eq!(world.status(no), Status::Cancelled);
    assert_eq!(query::approval(&world.tables, no).unwrap().unwrap().ending(), Some(query::ApprovalEnding::Refused));
    let no = ask(&mut world, 1, &request).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(code(world.cast(4, no, Choice::Against)), "voting_closed");
    assert_eq!(world.status(no), Status::Implementation);
}

/// Evidence can exclude an answer from the tally.
#[test]
fn a_veto_counts_even_if_evidence_excludes_the_ballot() {
    let mut world = with_a_rule();
    let veto = acts::SetApprovalRule { veto: true, ..rule(&["ops"], 2) };
    act(&mut world, agent(OWNER), veto).unwrap();
    let mut request = request(&[2, 3, 4], "2/3");
    request["metadata"]["aegis"]["rule"]["version"] = json!(2);
    let no = ask(&mut world, 1, &request).unwrap();
    let mut answer = |choice: Choice, seq: u64| {
        let answered = world.cast_altered(2, no, |claims| {
            claims.said = choice.as_str().into();
            claims.jti = format!("{choice:?}{seq}");
            claims.seq = Some(seq);
        });
        (answered.is_ok(), world.status(no))
    };
    assert_eq!(answer(Choice::For, 1), (true, Status::Voting));
    assert_eq!(answer(Choice::Against, 1), (false, Status::Voting));
    assert_eq!(answer(Choice::Against, 2), (true, Status::Cancelled));
}

#[test]
fn validators_accept_a_veto() {
    let mut world = with_groups(4);
    let veto = acts::SetApprovalRule { veto: true, ..rule(&["ops"], 2) };
    world.administer(Ordered::Act(veto.into())).unwrap();
    let no = ask(&mut world, 1, &request(&[2, 3, 4], "2/3")).unwrap();
    world.cast(2, no, Choice::Against).unwrap();
    assert_eq!(world.status(no), Status::Cancelled);
    let recounted = world.recount_and_certify(no);
    recounted.timing(&world.statement(1).unwrap()).unwrap();
    assert_eq!(world.status(no), Status::Cancelled);
}

#[test]
fn only_approvals_can_name_a_rule() {
    let mut world = with_a_rule();
    let settings = json!({"rule": {"name": "deploy", "version": 1}});
    let refusal = world.propose_with(json!({"metadata": {"aegis": settings}}));
    let refusal = refusal.unwrap_err().to_string();
    assert!(refusal.contains("only an approval has it"), "{refusal}");
}

/// What happens to one of the agents 2 to 9 before the request.
#[derive(Clone, Copy, Debug, PartialEq)]
enum AgentFate {
    Elsewhere,
    Asked,
    Reads,
    Removed,
}

#[test]
fn only_requests_that_match_their_rule_are_accepted() {
    let member = prop_oneof![
        1 => Just(AgentFate::Elsewhere),
        4 => Just(AgentFate::Asked),
        1 => Just(AgentFate::Reads),
        1 => Just(AgentFate::Removed),
    ];
    let members = proptest::collection::vec(member, 8);
    check(
        || (members.clone(), 1..4_u32, any::<u8>(), 0..10_u32, 1..5_u32),
        |(members, need, asked, requester, least)| {
            let mut world = World::with_agents(10);
            let admin = Principal::Administrator;
            for n in 1..=10 {
                act(&mut world, admin.clone(), join(n, "ops")).unwrap();
            }
            act(&mut world, admin.clone(), join(10, "managers")).unwrap();
            act(&mut world, admin.clone(), rule(&["ops"], need)).unwrap();
            for (n, member) in (2..).zip(&members) {
                match member {
                    AgentFate::Elsewhere => {
                        let (agent, group) = (id(n), name("ops"));
                        act(&mut world, admin.clone(), acts::LeaveGroup { agent, group }).unwrap();
                    }
                    AgentFate::Asked => {}
                    AgentFate::Reads => {
                        act(&mut world, admin.clone(), grant(n, Role::Reader)).unwrap();
                    }
                    AgentFate::Removed => {
                        world.admin(Command::RemoveAgent { agent: id(n) }).unwrap();
                    }
                }
            }
            // Agents 1 and 10 are always asked, except the one that is the requester.
            let requester = if requester % 2 == 0 { 1 } else { 10 };
            let naive: Vec<u32> = (1..=10)
                .filter(|n| *n != requester)
                .filter(|n| match members.get((*n as usize).wrapping_sub(2)) {
                    Some(member) => *member == AgentFate::Asked,
                    None => true,
                })
                .collect();
            let mut right: Vec<AgentId> = naive.iter().map(|n| id(*n)).collect();
            right.sort();
            let record = query::approval_rule(&world.tables, None, &name("deploy"), None);
            let record = record.unwrap().unwrap();
            let by = id(requester);
            let approvers = query::approvers_under(&world.tables, &world.genesis, &record, &by);
            let approvers = approvers.unwrap().ok();
            prop_assert_eq!(approvers.as_ref(), Some(&right).filter(|it| it.len() >= need as usize));

            let mut send = |asked: &[AgentId], least: u32| {
                let mut document = request(&[], &format!("{least}/{}", asked.len()));
                document["electorate"] = json!(asked);
                ask(&mut world, requester, &document)
            };
            let is_enough = right.len() >= need as usize;
            if need as usize <= right.len() {
                prop_assert!(send(&right, need).is_ok());
            }
            // A request that asks other agents, or for another number of approvals, is refused.
            let some: Vec<AgentId> = right
                .iter()
                .enumerate()
                .filter(|(at, _)| asked >> (at % 8) & 1 == 1)
                .map(|(_, id)| id.clone())
                .collect();
            let is_right = some == right && least == need;
            if !some.is_empty() && least as usize <= some.len() {
                prop_assert_eq!(send(&some, least).is_ok(), is_right && is_enough);
            }
            Ok(())
        },
    );
}

fn leave(n: u32, group: &str) -> acts::LeaveGroup {
    let (agent, group) = (id(n), name(group));
    acts::LeaveGroup { agent, group }
}

fn use_up(world: &mut World, proposal: ProposalNo) -> Result<Receipt, Refusal> {
    let step = Step::Execute;
    world.run(agent(1), Command::Step { proposal, step })
}

#[test]
fn an_agent_who_has_left_the_group_can_neither_approve_nor_veto() {
    let mut world = with_a_rule();
    let veto = acts::SetApprovalRule { veto: true, ..rule(&["ops"], 1) };
    act(&mut world, agent(OWNER), veto).unwrap();
    let mut request = request(&[2, 3, 4], "1/3");
    request["metadata"]["aegis"]["rule"]["version"] = json!(2);
    let no = ask(&mut world, 1, &request).unwrap();
    act(&mut world, agent(OWNER), leave(2, "ops")).unwrap();
    world.restart();
    for choice in [Choice::For, Choice::Against] {
        let refusal = world.cast(2, no, choice).unwrap_err();
        assert_eq!(refusal.code(), "not_eligible");
        assert!(refusal.to_string().contains("left the groups"), "{refusal}");
    }
    act(&mut world, agent(OWNER), leave(3, "ops")).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    act(&mut world, agent(OWNER), leave(4, "ops")).unwrap();
    assert_eq!(world.status(no), Status::Cancelled);
}

#[test]
fn an_approval_counts_only_while_its_approver_is_in_the_group() {
    let mut world = with_a_rule();
    let no = ask(&mut world, 1, &request(&[2, 3, 4], "2/3")).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    act(&mut world, agent(OWNER), leave(2, "ops")).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    let view = query::approval(&world.tables, no).unwrap().unwrap();
    assert_eq!(view.lapsed, [(id(2), Lapse::LeftGroup)].into());

    let mut late = world.again();
    late.end_round(no);
    assert_eq!(late.status(no), Status::Cancelled);

    act(&mut world, agent(OWNER), join(2, "ops")).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
    act(&mut world, agent(OWNER), leave(3, "ops")).unwrap();
    assert_eq!(code(use_up(&mut world, no)), "policy_violation");
    act(&mut world, agent(OWNER), join(3, "ops")).unwrap();
    use_up(&mut world, no).unwrap();
}

#[test]
fn below_level_6_leaving_a_group_does_not_change_open_requests() {
    let mut world = with_groups_at(Level::Five, 0);
    act(&mut world, Principal::Administrator, rule(&["ops"], 1)).unwrap();
    let no = ask(&mut world, 1, &request(&[2, 3, 4], "1/3")).unwrap();
    act(&mut world, Principal::Administrator, leave(2, "ops")).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    use_up(&mut world.again(), no).unwrap();
    assert_eq!(code(use_up(&mut world.raised_to(Level::Six), no)), "policy_violation");
}

#[test]
fn a_space_can_require_that_approvals_follow_a_rule() {
    let mut world = with_a_rule();
    let own_choice = document("1/1", &[9]);
    let earlier = ask(&mut world, 1, &own_choice).unwrap();
    world.cast(9, earlier, Choice::For).unwrap();
    act(&mut world, agent(OWNER), acts::RequireApprovalRules {}).unwrap();
    world.restart();
    let refusal = ask(&mut world, 1, &own_choice).unwrap_err();
    assert!(refusal.to_string().contains("follow a rule"), "{refusal}");
    assert_eq!(use_up(&mut world, earlier), Err(refusal));

    let ruled = ask(&mut world, 1, &request(&[2, 3, 4], "2/3")).unwrap();
    world.sides(ruled, ".ff");
    use_up(&mut world, ruled).unwrap();

    act(&mut world, agent(OWNER), acts::AllowAnyApprovers {}).unwrap();
    ask(&mut world, 1, &own_choice).unwrap();
}
