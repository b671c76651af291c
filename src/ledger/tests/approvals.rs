//! Approvals: a fixed number of named agents permit one action, once.

use aegis_crypto::claims::{FoundedSeat, FoundingClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::contested::contest;

/// A request for an approval by agent 1.
pub fn document(need: &str, asked: &[u32]) -> Value {
    json!({
        "title": "Deploy 4f2a", "description": "To production.", "type": "approval",
        "quorum": need, "electorate": asked.iter().map(|n| id(*n)).collect::<Vec<_>>(),
        "content": {
            "requester": id(1), "run_sha256": Digest::of("drawn"), "action": {"program": "./deploy.sh"},
        },
        "voting_period_s": 60,
    })
}

pub fn ask(world: &mut World, document: &Value) -> Result<ProposalNo, Refusal> {
    world.propose_document(agent(1), &document.to_string())
}

/// The status of a request for two of three approvals after certain answers, and the recounted outcome.
#[test]
fn a_request_closes_when_it_has_or_cannot_get_enough_approvals() {
    use Choice::{Abstain, Against, For};
    let cases: [(&[(u32, Choice)], Status); 8] = [
        (&[(2, For)], Status::Voting),
        (&[(2, Against)], Status::Voting),
        (&[(2, For), (3, For)], Status::Implementation),
        (&[(2, Against), (3, For), (4, For)], Status::Implementation),
        (&[(2, Against), (3, Against)], Status::Rejected),
        (&[(2, Against), (3, Abstain)], Status::Rejected),
        // An approval is changed to a refusal.
        (&[(2, For), (2, Against), (3, For)], Status::Voting),
        (&[(2, For), (2, Against), (3, Against)], Status::Rejected),
    ];
    for (said, expected) in cases {
        let mut world = World::with_agents(5);
        let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
        assert_eq!(world.status(no), Status::Voting);
        for (voter, choice) in said {
            world.now += 1_000;
            world.cast(*voter, no, *choice).unwrap();
            world.restart();
        }
        assert_eq!(world.status(no), expected, "{said:?}");
        if expected == Status::Voting {
            // An agent who does not answer in time has not approved.
            world.tick_at(world.now + 61_000);
            world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
            assert_eq!(world.status(no), Status::Rejected, "{said:?}");
        }
        let ending = match expected {
            Status::Voting => Some(query::ApprovalEnding::TooLate),
            Status::Rejected => Some(query::ApprovalEnding::Refused),
            _ => None,
        };
        assert_eq!(query::approval(&world.tables, no).unwrap().unwrap().ending(), ending, "{said:?}");
        let counted = query::recount(&world.tables, &world.genesis, no).unwrap();
        let outcome = counted.unwrap().unwrap().outcome();
        let is_approved = expected == Status::Implementation;
        assert_eq!(outcome == Outcome::Approved, is_approved, "{said:?}");
    }
}

#[test]
fn a_refusal_cannot_be_changed() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(2, no, Choice::Against).unwrap();
    world.now += 1_000;
    let refusal = world.cast(2, no, Choice::For).unwrap_err();
    assert_eq!(refusal.code(), "already_voted");
}

#[test]
fn delegates_and_weight_do_not_count() {
    let mut world = World::new();
    let weighty = |n: u32| {
        let mut registration = unattested(n);
        registration.weight = 1 + n;
        registration
    };
    let all = (1..=4).map(weighty).collect();
    world.register(all);
    let (scope, to) = (DelegationScope::All, id(3));
    let act = acts::Delegate { scope, to };
    world.run(agent(2), Command::Act(act.into())).unwrap();
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting, "one approval was counted more than once");
    world.cast(4, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
}

#[test]
fn an_approval_can_be_used_once() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("1/3", &[2, 3, 4])).unwrap();
    let proposal = no;
    let step = Step::Execute;
    let early = world.run(agent(1), Command::Step { proposal, step });
    assert_eq!(early.unwrap_err().code(), "illegal_transition");
    world.cast(2, no, Choice::For).unwrap();
    let other = world.run(agent(2), Command::Step { proposal, step });
    assert_eq!(other.unwrap_err().code(), "forbidden");
    world.run(agent(1), Command::Step { proposal, step }).unwrap();
    world.restart();
    let again = world.run(agent(1), Command::Step { proposal, step });
    assert_eq!(again.unwrap_err().code(), "illegal_transition");
}

#[test]
fn an_approval_can_be_used_until_the_time_in_its_settings() {
    let mut world = World::at(Level::Three).and_agents(5);
    let until = |time_ms| LedgerTime(time_ms).rfc3339();
    let mut request = document("1/3", &[2, 3, 4]);
    for (until, refusal) in [(until(world.now), "it has passed"), ("soon".to_owned(), "soon")] {
        request["metadata"] = json!({"aegis": {"use_until": until}});
        let refused = ask(&mut world, &request).unwrap_err();
        assert!(refused.to_string().contains(refusal), "{refused}");
    }
    let step = Step::Execute;
    let in_an_hour = world.now + 3_600_000;
    request["metadata"] = json!({"aegis": {"use_until": until(in_an_hour)}});
    for (level, used_late) in [(Level::Two, Ok(())), (Level::Three, Err("too_late"))] {
        let mut world = World::at(level).and_agents(5);
        let approved = [(); 2].map(|()| {
            let no = ask(&mut world, &request).unwrap();
            world.cast(2, no, Choice::For).unwrap();
            no
        });
        let mut used_at = |proposal, time| {
            world.now = time;
            world.restart();
            let used = world.run(agent(1), Command::Step { proposal, step });
            used.map(drop).map_err(|refusal| refusal.code())
        };
        assert_eq!(used_at(approved[0], in_an_hour), Ok(()));
        assert_eq!(used_at(approved[1], in_an_hour + 1), used_late);
    }
}

/// The approval may have been used after the snapshot from which the cluster was restored.
#[test]
fn an_approval_cannot_be_used_after_a_restore() {
    let mut world = World::with_agents(5);
    let before = ask(&mut world, &document("1/3", &[2, 3, 4])).unwrap();
    let open = ask(&mut world, &document("1/3", &[2, 3, 4])).unwrap();
    world.cast(2, before, Choice::For).unwrap();
    let mut world = crate::restores::restored(&world);
    let head = query::core(&world.tables).unwrap().audit_head;
    let incarnation = 7;
    let restored = Command::Restored { incarnation, head };
    world.run(Principal::System, restored).unwrap();
    world.restart();
    // Anybody who has kept the ballots could send them again.
    world.cast(2, open, Choice::For).unwrap();
    let after = ask(&mut world, &document("1/3", &[2, 3, 4])).unwrap();
    world.cast(2, after, Choice::For).unwrap();
    let mut used = |proposal| {
        let step = Step::Execute;
        world.run(agent(1), Command::Step { proposal, step })
    };
    for proposal in [before, open] {
        assert_eq!(used(proposal).unwrap_err().code(), "policy_violation");
    }
    used(after).unwrap();
}

#[test]
fn invalid_requests_for_approvals_are_refused() {
    let mut world = World::with_agents(5);
    world.admin(Command::RemoveAgent { agent: id(5) }).unwrap();
    let mut refused = |change: &dyn Fn(&mut Value)| {
        let mut document = document("2/3", &[2, 3, 4]);
        change(&mut document);
        let refusal = ask(&mut world, &document).unwrap_err();
        (refusal.code(), refusal.to_string())
    };
    let (code, expected_text) = refused(&|it| it["electorate"] = json!([id(1), id(2), id(3)]));
    assert_eq!(code, "policy_violation");
    assert!(expected_text.contains("whoever asks for an approval gives none"), "{expected_text}");
    assert_eq!(refused(&|it| it["electorate"] = json!([id(2), id(5)])).0, "agent_removed");
    assert_eq!(refused(&|it| it["content"]["requester"] = json!(id(2))).0, "statement_mismatch");
    for (member, value) in [
        ("electorate", json!({"types": ["human"]})),
        ("quorum", Value::Null),
        ("method", json!("simple_majority")),
        ("category", json!("critical")),
        ("max_rounds", json!(1)),
    ] {
        let (code, _) = refused(&|it| match &value {
            Value::Null => drop(it.as_object_mut().unwrap().remove(member)),
            value => it[member] = value.clone(),
        });
        assert_eq!(code, "invalid_field", "{member}");
    }
    let (code, _) = refused(&|it| it["content"]["also"] = json!(1));
    assert_eq!(code, "invalid_field");
    // No other type of proposal can use this method.
    let decision = json!({"method": "k_of_n"});
    assert_eq!(world.propose_with(decision).unwrap_err().code(), "policy_violation");
}

#[test]
fn level_1_refuses_approvals() {
    let mut world = World::at(Level::One).and_agents(5);
    let mut document = document("2/3", &[2, 3, 4]);
    document.as_object_mut().unwrap().remove("quorum");
    let refusal = ask(&mut world, &document).unwrap_err();
    let expected_text = "expected one of `configuration_change`, `policy_update`, `module_management`, \
                 `emergency_action`, `decision`";
    assert!(refusal.to_string().ends_with(expected_text), "{refusal}");
}

#[test]
fn a_contested_approval_is_cancelled() {
    let mut world = World::with_committee(4).and_agents(5);
    let mut document = document("2/3", &[2, 3, 4]);
    document["content"]["requester"] = json!("administrator");
    let no = world.propose_document(Principal::Administrator, &document.to_string()).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Approved, "the approval took effect without a certificate");
    // An agent had withdrawn its approval, and the closing omitted that.
    contest(&mut world, 1);
    assert_eq!(world.status(no), Status::Cancelled);
    world.certify(2);
    assert_eq!(world.status(no), Status::Cancelled);
    assert_eq!(query::approval(&world.tables, no).unwrap().unwrap().ending(), Some(query::ApprovalEnding::Void));
}

#[test]
fn a_request_that_is_cancelled_after_one_of_two_approvals_is_withdrawn() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    world.run(agent(1), Command::Step { proposal: no, step: Step::Cancel }).unwrap();
    assert_eq!(query::approval(&world.tables, no).unwrap().unwrap().ending(), Some(query::ApprovalEnding::Withdrawn));
}

#[test]
fn a_pending_request_is_found_behind_many_newer_proposals() {
    let mut world = World::with_agents(5);
    let no = ask(&mut world, &document("2/3", &[2, 3, 4])).unwrap();
    for _ in 0..=query::ROWS_SCANNED_MAX {
        world.propose();
    }
    let filter = query::ProposalFilter {
        statuses: vec![Status::Voting],
        kind: Some(ProposalType::Approval),
        approver: Some(id(2)),
        ..Default::default()
    };
    let found = query::proposals(&world.tables, &filter, None, 20).unwrap();
    let found: Vec<_> = found.items.iter().map(|view| view.record.no).collect();
    assert_eq!(found, [no]);
}

/// Creates a cluster in which agent 2 has approved a request of agent 1.
fn approved(level: Level, seats: u32) -> (World, ProposalNo) {
    let mut world = World::with_committee_at(level, seats).and_agents(3);
    let no = ask(&mut world, &document("1/2", &[2, 3])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    (world, no)
}

fn take(world: &mut World, by: u32, proposal: ProposalNo, step: Step) -> Result<Receipt, Refusal> {
    world.order_by(agent(by), by, Ordered::Step { proposal, step })
}

#[test]
fn an_approval_can_be_cancelled_until_it_is_used() {
    let (mut world, no) = approved(Level::LATEST, 4);
    let early = take(&mut world, 1, no, Step::Cancel);
    assert_eq!(early.unwrap_err().code(), "not_certified");
    world.recount_and_certify(no);

    let mut used = world.again();
    take(&mut used, 1, no, Step::Execute).unwrap();
    for step in [Step::Execute, Step::Cancel] {
        let refusal = take(&mut used, 1, no, step).unwrap_err();
        assert_eq!(refusal.code(), "illegal_transition");
        assert_eq!(refusal.to_string(), "prop_1 has already been used");
    }

    let stranger = take(&mut world, 3, no, Step::Cancel);
    assert_eq!(stranger.unwrap_err().code(), "forbidden");
    take(&mut world, 1, no, Step::Cancel).unwrap();
    assert!(take(&mut world, 1, no, Step::Execute).is_err());
    world.restart();
    world.recount_and_certify(no);
    let statement = world.statement(2).unwrap();
    assert_eq!((statement.outcome, statement.supersedes), (Outcome::Cancelled, Some(Ordinal(1))));
    assert!(take(&mut world, 1, no, Step::Execute).is_err());
    let view = query::approval(&world.tables, no).unwrap().unwrap();
    assert!(view.is_withdrawn());
    assert_eq!(view.ending(), Some(query::ApprovalEnding::Withdrawn));
}

#[test]
fn below_level_6_an_approval_that_was_given_cannot_be_cancelled() {
    let (mut world, no) = approved(Level::Five, 4);
    world.recount_and_certify(no);
    let refusal = take(&mut world, 1, no, Step::Cancel).unwrap_err();
    assert_eq!(refusal.code(), "illegal_transition");
    take(&mut world.raised_to(Level::Six), 1, no, Step::Cancel).unwrap();
}

#[test]
fn an_approval_whose_texts_were_erased_is_cancelled_without_a_closing() {
    let (mut world, no) = approved(Level::LATEST, 4);
    world.recount_and_certify(no);
    let erase = acts::EraseProposal { proposal: no, ground: None };
    world.act(Principal::Administrator, erase.into()).unwrap();
    world.wait_s(8 * 86_400);
    while world.ledger.is_due(LedgerTime(world.now)) {
        world.tick_at(world.now);
    }
    take(&mut world, 1, no, Step::Cancel).unwrap();
    world.restart();
    assert_eq!(world.status(no), Status::Cancelled);
    assert_eq!(world.statement(2), None);
}

/// The committee could not recount the ballot of an agent who is not attested.
#[test]
fn an_approval_from_before_the_first_committee_is_cancelled_without_a_closing() {
    let mut world = World::new().and_agents(1);
    let unattested = unattested(2);
    world.register(vec![unattested]).remove(0).unwrap();
    let no = ask(&mut world, &document("1/1", &[2])).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    let seat = FoundedSeat { name: "v0".to_owned(), public_key: secret(VALIDATOR).public().into() };
    let founding = FoundingClaims {
        aud: world.genesis.cluster_id(),
        incarnation: 0,
        epoch: 1,
        since: 2,
        head: world.ledger.core().audit_head,
        seats: vec![seat],
        iat: (world.now / 1_000) as i64,
    };
    let statements = vec![jws::sign(Typ::FOUNDING, &secret(ADMINISTRATOR), &founding).unwrap()];
    world.admin(Command::FoundCommittee { statements }).unwrap();
    take(&mut world, 1, no, Step::Cancel).unwrap();
    world.restart();
    assert_eq!(world.status(no), Status::Cancelled);
    assert_eq!(world.ledger.core().closings, 1);
}

#[test]
fn open_requests_leave_their_author_ten_proposals() {
    for (level, has_room) in [(Level::Eight, false), (Level::Nine, true)] {
        let mut world = World::at(level).and_agents(3);
        for _ in 0..10 {
            ask(&mut world, &document("1", &[2])).unwrap();
        }
        let raw = r#"{"title":"T","description":"","type":"decision","content":{}}"#;
        let accepted = (0..11).filter(|_| world.propose_document(agent(1), raw).is_ok()).count();
        assert_eq!(accepted, if has_room { 10 } else { 0 }, "{level}");
    }
}

#[test]
fn a_request_says_that_its_requester_was_removed() {
    let mut world = World::with_agents(3);
    let no = ask(&mut world, &document("1", &[2])).unwrap();
    let is_removed = |world: &World| query::approval(&world.tables, no).unwrap().unwrap().is_requester_removed;
    assert!(!is_removed(&world));
    world.administer(Ordered::RemoveAgent { agent: id(1) }).unwrap();
    assert!(is_removed(&world));
}
