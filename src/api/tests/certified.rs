//! Decisions that the committee certifies.

use std::pin::pin;
use std::time::{Duration, Instant};

use aegis_crypto::{Certificate, SeatNo};
use aegis_ledger::{
    Command, Entry, INCLUSION_GRACE_MS, OmittedBallot, Ordered, Principal, ProposalNo, Receipt, Statement, Status, Step,
};
use serde_json::json;
use tokio::time::timeout;

use crate::bundle::{read as read_bundle, verify as recompute_bundle};
use crate::support::world::*;

const DSSE: &str = "application/vnd.dsse.envelope.v1+json";

#[tokio::test]
async fn certificates_are_served_unchanged() {
    let world = ApiWorld::with_committee(4, 2).await;
    let proposal = world.propose().await;
    let path = format!("/proposals/{proposal}/certificate");
    let detail = world.get(&path).send().await.problem(404, "not_certified");
    assert!(detail.contains("is voting"), "{detail}");
    world.approve(&proposal, 2).await;
    let waiting = world.get(&path).send().await;
    let detail = waiting.problem(404, "not_certified");
    assert!(detail.contains("closing 1"), "{detail}");
    assert_eq!(waiting.index(), world.node.index());

    let envelope = world.certify(1);
    let served = world.get(&path).send().await;
    assert_eq!(served.body, envelope);
    assert_eq!(served.header("content-type"), "application/json");
    assert_eq!(served.header("vary"), "accept");
    assert_eq!(served.index(), world.node.index());
    for (accept, content_type) in [
        (DSSE, DSSE),
        ("text/html, Application/Vnd.Dsse.Envelope.v1+JSON;q=0.9", DSSE),
        ("*/*", "application/json"),
        ("application/json", "application/json"),
        ("application/vnd.dsse.envelope.v2+json", "application/json"),
    ] {
        let served = world.get(&path).header("accept", accept).send().await;
        assert_eq!(served.header("content-type"), content_type, "{accept}");
        assert_eq!(served.body, envelope);
    }
    // The certificate can be verified with the genesis document alone.
    let committee = world.node.genesis.committee().unwrap();
    let certificate = Certificate::parse(&served.body).unwrap().verify(committee);
    let statement = Statement::parse(certificate.unwrap().statement()).unwrap();
    assert_eq!(statement.proposal.to_string(), proposal);
}

#[tokio::test]
async fn a_request_can_wait_for_a_certificate() {
    let world = ApiWorld::with_committee(4, 2).await;
    let proposal = world.propose().await;
    let path = format!("/proposals/{proposal}/certificate");
    let mut held = pin!(world.get(&format!("{path}?wait=60s")).send());
    let moment = Duration::from_millis(100);
    assert!(timeout(moment, &mut held).await.is_err());
    world.approve(&proposal, 2).await;
    assert!(timeout(moment, &mut held).await.is_err());
    let envelope = world.certify(1);
    assert_eq!(held.await.body, envelope);

    let open = world.propose().await;
    let path = format!("/proposals/{open}/certificate");
    let started = Instant::now();
    let late = world.get(&format!("{path}?wait=1")).send().await;
    late.problem(404, "not_certified");
    assert!(started.elapsed() >= Duration::from_secs(1));
    let long = world.get(&format!("{path}?wait=61s")).send().await;
    long.problem(400, "invalid_query");
}

#[tokio::test]
async fn the_error_says_why_there_is_no_certificate() {
    let world = ApiWorld::with_committee(4, 1).await;
    world.propose_with(json!({})).await;
    for document in ["certificate", "bundle"] {
        let draft = world.get(&format!("/proposals/prop_1/{document}"));
        let detail = draft.send().await.problem(404, "not_certified");
        assert!(detail.contains("is draft"), "{detail}");
        for unknown in ["prop_9", "nonsense", "prop_01"] {
            let path = format!("/proposals/{unknown}/{document}");
            let detail = world.get(&path).send().await.problem(404, "unknown_proposal");
            assert!(detail.contains(unknown), "{detail}");
        }
        let path = format!("/proposals/prop_1/{document}?format=x");
        world.get(&path).send().await.problem(400, "invalid_query");
    }
    let alone = ApiWorld::with_agents(1).await;
    let proposal = alone.propose().await;
    alone.approve(&proposal, 1).await;
    for document in ["certificate", "bundle"] {
        let path = format!("/proposals/{proposal}/{document}");
        let detail = alone.get(&path).send().await.problem(404, "not_certified");
        assert!(detail.contains("no committee"), "{detail}");
    }
}

/// The certificate, the ballots and the missing ballots of a contested round are available while the next round is
/// open.
#[tokio::test]
async fn a_contested_round_can_be_read_during_the_next_round() {
    let world = ApiWorld::with_committee(4, 3).await;
    let proposal = world.propose_with(json!({"open": true, "voting_period_s": 60})).await;
    world.cast(1, &proposal, "for").await;
    world.cast(2, &proposal, "for").await;
    let vote = world.vote(3, &proposal, "against").await;
    let omitted = ballot(3, &vote)["signature"].as_str().unwrap().to_owned();
    for ms in [61_000, INCLUSION_GRACE_MS + 1] {
        world.node.advance(ms);
        world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
    }
    let shown = [1, 2].map(|seat| OmittedBallot { seat: SeatNo(seat), jws: omitted.clone() });
    let envelope = world.contest(1, shown.to_vec());

    let path = format!("/proposals/{proposal}");
    assert_eq!(world.read(&path).await["round"], 2);
    let open = world.get(&format!("{path}/certificate")).send().await;
    let detail = open.problem(404, "not_certified");
    assert!(detail.contains("ask for round 1"), "{detail}");
    let served = world.get(&format!("{path}/certificate?round=1")).send();
    assert_eq!(served.await.body, envelope);
    for (round, code) in [("0", "invalid_query"), ("x", "invalid_query")] {
        let wrong = world.get(&format!("{path}/certificate?round={round}"));
        wrong.send().await.problem(400, code);
    }
    for round in [2, 3] {
        let none = world.get(&format!("{path}/bundle?round={round}"));
        none.send().await.problem(404, "not_certified");
    }

    let bundle = read_bundle(&world, &format!("{path}/bundle?round=1")).await;
    let statement = recompute_bundle(&bundle, world.cluster_id());
    assert_eq!(statement.outcome, aegis_ledger::Outcome::Contested);
    assert_eq!(bundle.omitted.len(), 2);
    // The bundle of the contested round does not contain ballots of the next round.
    world.cast(1, &proposal, "against").await;
    let again = read_bundle(&world, &format!("{path}/bundle?round=1")).await;
    assert_eq!(again.ballots, bundle.ballots);

    let rounds = world.read(&format!("{path}/rounds")).await;
    let round = &rounds["rounds"][0];
    assert_eq!(rounds["rounds"].as_array().unwrap().len(), 1);
    assert_eq!(round["outcome"], "contested");
    assert_eq!((&round["round"], &round["closing"]), (&json!(1), &json!(1)));
    assert_eq!(round["votes"]["total"], 2);
    assert_eq!(round["omitted"][1]["voter"], "a3");
    assert_eq!(round["omitted"][1]["signature"], omitted);
    let unknown = world.get("/proposals/prop_9/rounds").send().await;
    unknown.problem(404, "unknown_proposal");
}

/// All answers agree on whether a decision is certified.
#[tokio::test]
async fn all_answers_agree_on_certified() {
    let world = ApiWorld::with_committee(4, 2).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 2).await;
    let shown = async |world: &ApiWorld| {
        let list = world.read("/proposals").await;
        let decisions = world.read("/decisions").await;
        [
            world.read(&format!("/proposals/{proposal}")).await["certified"].clone(),
            world.read(&format!("/proposals/{proposal}/results")).await["certified"].clone(),
            list["proposals"][0]["certified"].clone(),
            decisions["decisions"][0]["certified"].clone(),
        ]
    };
    assert_eq!(shown(&world).await, [false, false, false, false]);
    world.certify(1);
    assert_eq!(shown(&world).await, [true, true, true, true]);
}

#[tokio::test]
async fn a_decision_is_not_executed_before_its_certificate() {
    let world = ApiWorld::with_committee(4, 2).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 2).await;
    world.node.advance(30 * 86_400_000);
    world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
    let early = world.take(&proposal, Step::Execute).await;
    let detail = early.problem(409, "not_certified");
    assert!(detail.contains("/certificate"), "{detail}");
    assert!(!detail.contains("  "), "{detail}");
    world.certify(1);
    // Nobody could appeal before the certificate, so the window has begun again.
    world.take(&proposal, Step::Execute).await.problem(409, "too_early");
    world.node.advance(4 * 86_400_000);
    world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
    world.take(&proposal, Step::Execute).await.ok(200);
}

/// A node believes its own ledger, not the leader's answer: a dishonest leader could make clients carry out an action
/// twice.
#[tokio::test]
async fn an_approval_is_used_only_if_this_nodes_ledger_says_so() {
    let world = with_an_approval().await;
    world.cast(2, "prop_1", "for").await;
    world.certify(1);
    let (proposal, step) = (ProposalNo(1), Step::Execute);
    let used = async || {
        let order = world.order("a1", &Ordered::Step { proposal, step });
        let body = json!({"signature": sign_command(1, &order)});
        let request = world.post("/approvals/prop_1/use").json(&body);
        request.send().await
    };
    let status = Status::Monitoring;
    let receipt = Receipt::Stepped { proposal, status };
    let pretends = |receipt| world.node.set_faults(|faults| faults.pretends = receipt);
    pretends(Some(receipt.clone()));
    used().await.problem(504, "outcome_unknown");
    pretends(None);
    used().await.ok(200);
    // Now the approval was really used, but by another order.
    pretends(Some(receipt));
    used().await.problem(504, "outcome_unknown");
    pretends(None);
    used().await.problem(409, "illegal_transition");
}

/// The ledger's refusals of a change of the committee are returned to its author as problems.
#[tokio::test]
async fn invalid_committee_changes_are_refused_with_a_reason() {
    let world = ApiWorld::with_committee(4, 1).await;
    let change = |change| {
        document(json!({
            "type": "configuration_change", "content": {"committee": change},
        }))
    };
    let add = |name: &str, key| json!({"add": {"name": name, "public_key": jwk(key)}});
    for (content, status, code, expected) in [
        (json!({"remove": {"name": "v9"}}), 404, "unknown_seat", "GET /committee"),
        (add("v1", VALIDATOR + 5), 409, "seat_exists", "seat v1 already"),
        (add("v5", VALIDATOR + 1), 409, "key_in_use", "seat v1"),
        (add("v5", REGISTRAR), 409, "key_in_use", "the registrar"),
        (add("no such name!", 1), 422, "invalid_field", "content.committee"),
        (json!({"replace": {}}), 422, "invalid_field", "content.committee"),
        (json!({}), 422, "invalid_field", "content.committee"),
    ] {
        let reply = world.admin("/proposals", &change(content.clone())).await;
        let detail = reply.problem(status, code);
        assert!(detail.contains(expected), "{content}: {detail}");
    }
    assert_eq!(world.read("/proposals").await["proposals"], json!([]));
    let fine = change(add("v4", VALIDATOR + 4));
    world.admin("/proposals", &fine).await.ok(201);
}
