//! The short way from a proposal to its result, and the mistakes on it.

use std::sync::atomic::Ordering;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::support::board::BoardClient;
use crate::support::client::ServerReply;
use crate::support::world::*;

async fn write(world: &ApiWorld, proposal: &str, body: Value) -> ServerReply {
    world.post(&format!("/proposals/{proposal}/ballot")).json(&body).send().await
}

async fn vote(world: &ApiWorld, proposal: &str, voter: u32, mut body: Value) -> ServerReply {
    body["agent"] = json!(id(voter));
    let written = write(world, proposal, body.clone()).await.ok(200);
    let text = written["to_sign"].as_str().unwrap();
    let signature = URL_SAFE_NO_PAD.encode(secret(voter).sign(text.as_bytes()));
    let vote = json!({"signature": format!("{text}.{signature}"), "justification": body["justification"]});
    world.post("/votes").json(&vote).send().await
}

#[tokio::test]
async fn only_an_unsigned_proposal_gets_defaults() {
    let world = ApiWorld::with_agents(1).await;
    let (short, whole) = (
        json!({"title": "Lunch"}),
        json!({"title": "Lunch", "description": "Lunch", "type": "decision", "content": {}}),
    );
    world.admin("/proposals", &short).await.ok(201);
    assert_eq!(world.read("/proposals/prop_1/document").await, whole);
    for signed in [short, whole] {
        let body = json!({"title": "Lunch", "signature": world.sign_proposal(1, &signed, "a")});
        world.post("/proposals").json(&body).send().await.problem(400, "invalid_json");
    }
}

#[tokio::test]
async fn a_later_written_ballot_replaces_the_first_and_is_no_evidence() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose().await;
    for (voter, choice) in [(1, "for"), (1, "against"), (2, "abstain")] {
        world.node.advance(1);
        vote(&world, &proposal, voter, json!({"vote": choice})).await.ok(201);
    }
    assert_eq!(world.read("/proposals/prop_1/results").await["outcome"], "rejected");
    assert_eq!(world.read("/proposals/prop_1/evidence").await["evidence"], json!([]));
    write(&world, &proposal, json!({"agent": id(1), "vote": "for"})).await.problem(409, "voting_closed");
}

#[tokio::test]
async fn a_written_ballot_replaces_one_from_a_fast_clock() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose().await;
    let mut claims = world.vote(1, &proposal, "for").await;
    claims.iat += 30;
    claims.seq = Some(claims.iat.cast_unsigned() * 1_000_000);
    world.post("/votes").json(&ballot(1, &claims)).send().await.ok(201);
    for (voter, choice) in [(1, "against"), (2, "abstain")] {
        vote(&world, &proposal, voter, json!({"vote": choice})).await.ok(201);
    }
    assert_eq!(world.read("/proposals/prop_1/results").await["outcome"], "rejected");
}

#[tokio::test]
async fn a_ballot_is_written_only_for_a_known_key_and_one_answer() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose().await;
    for (body, status, code) in [
        (json!({"agent": "nobody", "vote": "for"}), 404, "unknown_agent"),
        (json!({"agent": id(1)}), 422, "invalid_field"),
        (json!({"agent": id(1), "vote": "for", "approvals": ["a"]}), 422, "invalid_field"),
        (json!({"agent": id(1), "vote": "for", "kid": secret(2).public().kid()}), 422, "invalid_field"),
    ] {
        write(&world, &proposal, body).await.problem(status, code);
    }
}

#[tokio::test]
async fn a_private_ballot_is_written_only_for_its_readers() {
    let board = BoardClient::new().await;
    let (proposal, (member, token)) = (board.propose().await, &board.members[0]);
    let body = json!({"agent": member, "vote": "for"});
    let path = format!("/proposals/{proposal}");
    board.world.post(&format!("{path}/ballot")).token(token).json(&body).send().await.ok(200);
    write(&board.world, &proposal, body).await.problem(404, "unknown_proposal");
    board.world.get(&format!("{path}/results?wait=60")).send().await.problem(404, "unknown_proposal");
}

#[tokio::test]
async fn honest_voters_do_not_halt_a_vote_that_is_weighted_by_confidence() {
    let world = ApiWorld::with_agents(5).await;
    world.admin("/propose", &json!({"title": "Lunch"})).await.ok(201);
    let answer = |confidence: Option<u8>, chars| json!({"agent": id(1), "vote": "for", "confidence": confidence, "justification": "é".repeat(chars)});
    for short in [answer(None, 19), answer(Some(1), 49), answer(Some(0), 49)] {
        write(&world, "prop_1", short).await.problem(422, "invalid_field");
    }
    for voter in 1..=5 {
        let enough = if voter == 1 { answer(Some(1), 50) } else { answer(None, 20) };
        assert_eq!(vote(&world, "prop_1", voter, enough).await.ok(201)["warning"], Value::Null);
    }
    assert_eq!(world.read("/proposals/prop_1/results").await["outcome"], "approved");

    world.admin("/propose", &json!({"title": "Dinner"})).await.ok(201);
    assert!(world.cast(1, "prop_2", "for").await["warning"].is_string());
    let batch = json!({"votes": [ballot(2, &world.vote(2, "prop_2", "for").await)]});
    assert!(world.post("/votes/batch").json(&batch).send().await.ok(200)["results"][0]["warning"].is_string());
}

#[tokio::test]
async fn a_reader_waits_for_the_outcome_and_its_certificate() {
    for seats in [0, 4] {
        let world = ApiWorld::with_committee(seats, 1).await;
        let proposal = world.propose().await;
        assert_eq!(world.read("/proposals/prop_1/results?wait=1s").await["outcome"], Value::Null);
        let views = world.node.views.load(Ordering::SeqCst);
        let waiting = tokio::spawn(world.get("/proposals/prop_1/results?wait=60s").send());
        while world.node.views.load(Ordering::SeqCst) == views {
            tokio::task::yield_now().await;
        }
        world.cast(1, &proposal, "for").await;
        if seats > 0 {
            assert_eq!(world.read("/proposals/prop_1/results?wait=1s").await["certified"], false);
            world.certify(1);
        }
        let results = waiting.await.unwrap().ok(200);
        assert_eq!((&results["outcome"], &results["certified"]), (&json!("approved"), &json!(seats > 0)));
    }
}

fn agent(id: &str, key: impl serde::Serialize) -> Value {
    json!({"agent_id": id, "name": "A", "type": "human", "public_key": key})
}

#[tokio::test]
async fn a_public_key_can_be_pem_and_a_private_one_is_not_quoted() {
    // This is the key of RFC 8037, appendix A.
    let pem = "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VwAyEA11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=\n-----END PUBLIC KEY-----\n";
    for text in [pem, pem.trim(), &pem.replace('\n', "\r\n")] {
        let registered = ApiWorld::new().await.admin("/agents", &agent("a", text)).await.ok(201);
        assert_eq!(registered["kid"], "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k");
    }
    let private = secret(1).to_pem();
    let refused = ApiWorld::new().await.admin("/agents", &agent("a", &*private)).await;
    assert!(!refused.problem(422, "invalid_key").contains(private.lines().nth(1).unwrap()));
}

#[tokio::test]
async fn a_stored_refusal_says_that_it_is_one() {
    let world = ApiWorld::new().await;
    let body = json!({"title": "Lunch", "open": true, "electorate": [id(1)]});
    let send = |key| world.post("/proposals").token(ADMIN).header("idempotency-key", key).json(&body).send();
    let is_replayed = |reply: &ServerReply| reply.headers.contains_key("idempotent-replayed");
    let first = send("a").await;
    world.register(1);
    let again = send("a").await;
    let detail = again.problem(first.status.as_u16(), first.json()["code"].as_str().unwrap());
    assert!(detail.contains("use a new Idempotency-Key"), "{detail}");
    let (new, new_again) = (send("b").await, send("b").await);
    assert_eq!(new.ok(201), new_again.ok(201));
    assert_eq!([&first, &again, &new, &new_again].map(is_replayed), [false, true, false, true]);
}

#[tokio::test]
async fn a_refused_item_of_a_batch_has_the_problem_of_a_single_request() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    vote(&world, &proposal, 1, json!({"vote": "for"})).await.ok(201);
    let mut outranked = world.vote(1, &proposal, "against").await;
    outranked.seq = Some(1);
    let votes = [ballot(2, &world.vote(2, &proposal, "for").await), ballot(1, &outranked), json!({"signature": 7})];
    let agents = ["new", "me@example.org", id(1).as_str()].map(|id| agent(id, secret(9).public()));
    for (kind, items) in [("votes", votes), ("agents", agents)] {
        let batch = world.admin(&format!("/{kind}/batch"), &json!({kind: items})).await.ok(200);
        assert_eq!(batch["results"][0]["status"], 201);
        for refused in [1, 2] {
            assert_eq!(batch["results"][refused], world.admin(&format!("/{kind}"), &items[refused]).await.json());
        }
    }
}

#[tokio::test]
async fn an_agent_can_be_called_batch() {
    let world = ApiWorld::new().await;
    world.admin("/agents", &agent("batch", secret(1).public())).await.ok(201);
    assert_eq!(world.read("/agents/batch/votes").await["votes"], json!([]));
    world.delete("/agents/batch").token(ADMIN).send().await.done();
    assert_eq!(world.read("/agents/batch").await["status"], "removed");
}

#[tokio::test]
async fn the_empty_bodies_of_generated_clients_mean_no_body() {
    let world = ApiWorld::with_agents(1).await;
    for (no, body) in (1..).zip([Value::Null, json!({}), json!({"signature": null})]) {
        world.admin("/proposals", &json!({"title": "Lunch"})).await.ok(201);
        assert_eq!(world.admin(&format!("/proposals/prop_{no}/open"), &body).await.ok(200)["status"], "voting");
    }
}

#[tokio::test]
async fn only_the_pages_group_the_operations_by_nouns() {
    let world = ApiWorld::new().await;
    for (path, tag) in [("//openapi.json", "governance"), ("//docs/grouped.json", "meetings")] {
        let document = world.read(path).await;
        assert_eq!(document["paths"]["/api/v1/consensus/meetings"]["post"]["tags"], json!([tag]));
    }
}
