//! Approvers who leave, are suspended or revoke their keys, while a request is open or before the approval is used.

use std::collections::BTreeMap;

use aegis_crypto::Typ;
use aegis_crypto::jws;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::approvals::{ask, document};
use crate::driver::check;

/// The agents that agent 1 asks for approval. The others decide who is suspended.
const ASKED: [u32; 4] = [2, 3, 4, 5];
const DECIDERS: std::ops::RangeInclusive<u32> = 6..=12;
const MONTH_S: u64 = 30 * 86_400;

fn remove(world: &mut World, n: u32) {
    world.admin(Command::RemoveAgent { agent: id(n) }).unwrap();
}

fn act(world: &mut World, act: impl Into<Act>) -> Result<Receipt, Refusal> {
    world.admin(Command::Act(act.into()))
}

fn add_key(world: &mut World, n: u32, seed: u32) -> Result<Receipt, Refusal> {
    let key = secret(seed).public().into();
    let (agent, attestation, proof) = (id(n), None, None);
    let add = acts::AddKey { agent, key, attestation, proof };
    act(world, add)
}

fn end_key(world: &mut World, n: u32, seed: u32) -> Result<Receipt, Refusal> {
    let (agent, kid) = (id(n), secret(seed).public().kid());
    act(world, acts::EndKey { agent, kid })
}

fn replace_key(world: &mut World, n: u32, seed: u32) -> Result<Receipt, Refusal> {
    world.admin(Command::ReplaceKey { agent: id(n), key: secret(seed).public().into(), attestation: None, proof: None })
}

/// Lets an agent answer with one of its keys.
fn answer(world: &mut World, n: u32, seed: u32, no: ProposalNo, choice: Choice) -> Result<CastReceipt, Refusal> {
    world.now += 1_000;
    let mut claims = world.vote(n, no, choice);
    claims.jti = world.index.to_string();
    let jws = jws::sign(Typ::VOTE, &secret(seed), &claims).unwrap();
    let justification = None;
    world.cast_ballot(Ballot { jws, justification })
}

fn used(world: &mut World, no: ProposalNo) -> Result<Receipt, Refusal> {
    let (proposal, step) = (no, Step::Execute);
    world.run(agent(1), Command::Step { proposal, step })
}

fn view(world: &World, no: ProposalNo) -> query::ApprovalView {
    query::approval(&world.tables, no).unwrap().unwrap()
}

/// Lets the deciders suspend or release an agent.
fn decide(world: &mut World, action: &str, n: u32) {
    let decision = json!({
        "type": "emergency_action", "action": action, "target": id(n), "voting_period_s": 10,
    });
    let no = world.propose_with(decision).unwrap();
    for decider in DECIDERS {
        if world.status(no) == Status::Voting {
            world.cast(decider, no, Choice::For).unwrap();
        }
    }
    if world.status(no) == Status::Voting {
        world.tick_at(world.now + 11_000);
        world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
    }
    assert_eq!(world.status(no), Status::Executed);
}

#[test]
fn a_removed_approver_does_not_count() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    remove(&mut world, 2);
    assert_eq!(world.status(no), Status::Voting);
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting, "the approval of a removed agent counted");
    assert_eq!(view(&world, no).lapsed, BTreeMap::from([(id(2), Lapse::Removed)]));
    world.restart();
    world.cast(4, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
    used(&mut world, no).unwrap();
    remove(&mut world, 3);
    assert_eq!(view(&world, no).lapsed, BTreeMap::new(), "an approval lapsed after it was used");
}

#[test]
fn a_request_closes_if_too_few_approvers_are_left() {
    // The answers before agent 2 is removed, and the resulting status.
    let cases: [(&[(u32, Choice)], Status); 3] = [
        (&[(2, Choice::For), (3, Choice::Against)], Status::Cancelled),
        (&[(3, Choice::Against)], Status::Rejected),
        // A refusal still counts after its author has left.
        (&[(2, Choice::Against), (3, Choice::Against)], Status::Rejected),
    ];
    for (said, expected) in cases {
        let mut world = World::with_agents(5);
        let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
        for (voter, choice) in said {
            world.cast(*voter, no, *choice).unwrap();
        }
        remove(&mut world, 2);
        assert_eq!(world.status(no), expected, "{said:?}");
        world.restart();
    }
}

#[test]
fn an_approval_cannot_be_used_after_its_approver_was_removed() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    remove(&mut world, 3);
    world.restart();
    let refusal = used(&mut world, no).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation");
    let expected_text = "1 of the 2 approvals that this needs still stands";
    assert!(refusal.to_string().contains(expected_text), "{refusal}");
}

#[test]
fn an_approver_who_becomes_a_reader_does_not_count() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    let grant = |world: &mut World, role| {
        let agent = id(2);
        act(world, acts::GrantRole { agent, role }).unwrap();
    };
    grant(&mut world, Role::Reader);
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    grant(&mut world, Role::Member);
    assert_eq!(world.status(no), Status::Implementation, "the approval did not become valid again");
}

#[test]
fn ending_a_key_ends_its_approval_but_replacing_it_does_not() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    replace_key(&mut world, 2, 22).unwrap();
    add_key(&mut world, 3, 33).unwrap();
    answer(&mut world, 3, 33, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
    end_key(&mut world, 3, 33).unwrap();
    assert_eq!(view(&world, no).lapsed, BTreeMap::from([(id(3), Lapse::KeyEnded)]));
    assert!(used(&mut world, no).is_err());

    // While the request is open, an approver can answer again with another key.
    let no = ask(&mut world, &document("1/3", &[2, 3, 4])).unwrap();
    add_key(&mut world, 4, 44).unwrap();
    let open = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    answer(&mut world, 4, 44, open, Choice::For).unwrap();
    end_key(&mut world, 4, 44).unwrap();
    answer(&mut world, 2, 22, open, Choice::For).unwrap();
    assert_eq!(world.status(open), Status::Voting);
    answer(&mut world, 4, 4, open, Choice::For).unwrap();
    assert_eq!(world.status(open), Status::Implementation);
    used(&mut world, open).unwrap();
    assert_eq!(world.status(no), Status::Voting);
}

/// Level 2 counts all signed approvals, and continues to do so for keys that were revoked at that level.
#[test]
fn level_2_counts_all_signed_approvals() {
    let mut world = World::at(Level::Two).and_agents(5);
    add_key(&mut world, 2, 22).unwrap();
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    answer(&mut world, 2, 22, no, Choice::For).unwrap();
    end_key(&mut world, 2, 22).unwrap();
    remove(&mut world, 2);
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
    assert_eq!(view(&world, no).lapsed, BTreeMap::new());
    used(&mut world, no).unwrap();
}

/// Validators and readers of the bundle recount these closings.
#[test]
fn recounts_accept_closings_with_lapsed_approvals() {
    for (last, expected) in [(Choice::For, Status::Approved), (Choice::Against, Status::Cancelled)] {
        let mut world = World::with_committee(4).and_agents(5);
        let mut document = document("2/3", &[2, 3, 4]);
        document["content"]["requester"] = json!("administrator");
        let text = document.to_string();
        let no = world.propose_document(Principal::Administrator, &text).unwrap();
        world.cast(2, no, Choice::For).unwrap();
        let agent = id(2);
        world.administer(Ordered::RemoveAgent { agent }).unwrap();
        world.cast(3, no, Choice::For).unwrap();
        world.cast(4, no, last).unwrap();
        assert_eq!(world.status(no), expected);
        let recounted = world.recount_and_certify(no);
        let statement = world.statement(1).unwrap();
        recounted.timing(&statement).unwrap();
        assert_eq!(recounted.outcome(), Outcome::Approved, "the recount gave another outcome than the ballots");
    }
}

/// Something that happens to one of the approvers, or to the request.
#[derive(Clone, Debug)]
enum ApproverEvent {
    Answer { key: usize, approves: bool },
    Remove,
    Suspend,
    Release,
    AddKey,
    EndKey(usize),
    ReplaceKey,
    Use,
    Restart,
}

fn events() -> impl Strategy<Value = Vec<(usize, ApproverEvent)>> {
    let event = prop_oneof![
        8 => (0..2_usize, proptest::bool::weighted(0.8))
            .prop_map(|(key, approves)| ApproverEvent::Answer { key, approves }),
        1 => Just(ApproverEvent::Remove),
        2 => Just(ApproverEvent::Suspend),
        2 => Just(ApproverEvent::Release),
        2 => Just(ApproverEvent::AddKey),
        3 => (0..2_usize).prop_map(ApproverEvent::EndKey),
        1 => Just(ApproverEvent::ReplaceKey),
        2 => Just(ApproverEvent::Use),
        1 => Just(ApproverEvent::Restart),
    ];
    proptest::collection::vec((0..ASKED.len(), event), 4..30)
}

/// An approver, modelled from the documentation.
#[derive(Clone, Debug, Default)]
struct NaiveApprover {
    keys: Vec<u32>,
    ended: Vec<u32>,
    /// The key with which it approved.
    yes: Option<u32>,
    no: bool,
    suspended: bool,
    removed: bool,
}

impl NaiveApprover {
    fn may_vote(&self) -> bool {
        !self.suspended && !self.removed
    }

    fn stands(&self) -> bool {
        self.may_vote() && self.yes.is_some_and(|key| !self.ended.contains(&key))
    }

    fn can_come_to_stand(&self) -> bool {
        self.may_vote() && !self.no
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum ApproverState {
    Open,
    Approved,
    Refused,
    Used,
}

fn state(status: Status) -> ApproverState {
    match status {
        Status::Voting => ApproverState::Open,
        Status::Implementation => ApproverState::Approved,
        Status::Monitoring => ApproverState::Used,
        Status::Rejected | Status::Cancelled => ApproverState::Refused,
        other => panic!("{other:?}"),
    }
}

#[test]
fn requests_are_approved_and_used_only_with_enough_valid_approvals() {
    check(
        || (1..=4_usize, events()),
        |(need, events)| {
            let mut world = World::with_agents(12);
            let mut request = document(&format!("{need}/4"), &ASKED);
            request["voting_period_s"] = json!(MONTH_S);
            let no = ask(&mut world, &request).unwrap();
            let mut approvers = ASKED.map(|n| NaiveApprover { keys: vec![n], ..NaiveApprover::default() });
            let mut expected = ApproverState::Open;
            let mut fresh = 100;
            for (at, event) in &events {
                let (n, approver) = (ASKED[*at], &mut approvers[*at]);
                match event {
                    ApproverEvent::Answer { key, approves } => {
                        let key = approver.keys[key % approver.keys.len()];
                        let choice = if *approves { Choice::For } else { Choice::Against };
                        let is_taken = answer(&mut world, n, key, no, choice).is_ok();
                        let may = approver.may_vote() && !(approver.no && *approves);
                        prop_assert_eq!(is_taken, may && expected == ApproverState::Open);
                        if is_taken {
                            approver.yes = approves.then_some(key);
                            approver.no = !approves;
                        }
                    }
                    ApproverEvent::Remove if !approver.removed => {
                        remove(&mut world, n);
                        approver.removed = true;
                    }
                    ApproverEvent::Suspend if !approver.removed && !approver.suspended => {
                        decide(&mut world, "quarantine", n);
                        approver.suspended = true;
                    }
                    ApproverEvent::Release if !approver.removed && approver.suspended => {
                        decide(&mut world, "release", n);
                        approver.suspended = false;
                    }
                    ApproverEvent::AddKey if !approver.removed && approver.keys.len() < 3 => {
                        fresh += 1;
                        add_key(&mut world, n, fresh).unwrap();
                        approver.keys.push(fresh);
                    }
                    ApproverEvent::EndKey(key) if !approver.removed && approver.keys.len() > 1 => {
                        let key = approver.keys.remove(key % approver.keys.len());
                        end_key(&mut world, n, key).unwrap();
                        approver.ended.push(key);
                    }
                    ApproverEvent::ReplaceKey if !approver.removed => {
                        fresh += 1;
                        replace_key(&mut world, n, fresh).unwrap();
                        approver.keys[0] = fresh;
                    }
                    ApproverEvent::Use => {
                        let valid = approvers.iter().filter(|it| it.stands()).count();
                        let may = expected == ApproverState::Approved && valid >= need;
                        prop_assert_eq!(used(&mut world, no).is_ok(), may);
                        if may {
                            expected = ApproverState::Used;
                        }
                    }
                    ApproverEvent::Restart => world.restart(),
                    _ => {}
                }
                let count = |is: fn(&NaiveApprover) -> bool| approvers.iter().filter(|it| is(it)).count();
                if expected == ApproverState::Open && count(NaiveApprover::stands) >= need {
                    expected = ApproverState::Approved;
                } else if expected == ApproverState::Open && count(NaiveApprover::can_come_to_stand) < need {
                    expected = ApproverState::Refused;
                }
                let found = world.status(no);
                prop_assert_eq!(state(found), expected, "after {:?} of {}", event, n);
                let signed = count(|it| it.yes.is_some());
                let is_rejected = found == Status::Rejected;
                prop_assert!(
                    !is_rejected || signed < need,
                    "the request was rejected although {} approvals were signed",
                    signed
                );
            }
            world.restart();
            if expected == ApproverState::Open {
                world.tick_at(world.now + MONTH_S * 1_000);
                world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
                let signed = approvers.iter().filter(|it| it.yes.is_some()).count();
                let ended = if signed < need { Status::Rejected } else { Status::Cancelled };
                prop_assert_eq!(world.status(no), ended);
            }
            Ok(())
        },
    );
}
