//! The settings in a proposal's metadata.

use serde_json::{Value, json};

use crate::support::world::*;

/// The metadata of a proposal whose voting opens in `ms` milliseconds.
fn opens_in(world: &ApiWorld, ms: u64) -> Value {
    let now = world.node.now.load(std::sync::atomic::Ordering::SeqCst);
    let opens_at = aegis_ledger::LedgerTime(now + ms).rfc3339();
    json!({"aegis": {"opens_at": opens_at}})
}

#[tokio::test]
async fn requests_before_the_opening_get_its_time() {
    let world = ApiWorld::with_agents(2).await;
    let metadata = opens_in(&world, 60_000);
    let opens_at = metadata["aegis"]["opens_at"].clone();
    let id = world.propose_with(json!({"metadata": metadata})).await;
    let path = format!("/proposals/{id}");
    let waiting = world.read(&path).await;
    assert_eq!((&waiting["status"], &waiting["opens_at"]), (&json!("draft"), &opens_at));
    for part in ["ballot", "voting", "results", "electorate"] {
        let reply = world.get(&format!("{path}/{part}")).send().await;
        let detail = reply.problem(409, "not_open");
        assert!(detail.contains(opens_at.as_str().unwrap()), "{detail}");
    }
    world.node.advance(60_001);
    // Any write makes the ledger check its deadlines.
    world.token("a1").await;
    let open = world.read(&path).await;
    assert_eq!((&open["status"], &open["opens_at"]), (&json!("voting"), &Value::Null));
    world.approve(&id, 2).await;
}

#[tokio::test]
async fn a_proposal_says_why_voting_did_not_open() {
    let world = ApiWorld::with_agents(1).await;
    let metadata = opens_in(&world, 60_000);
    let id = world.propose_with(json!({"metadata": metadata})).await;
    world.delete("/agents/a1").token(ADMIN).send().await.done();
    world.node.advance(60_001);
    world.register_all(vec![world.attested(2)]);
    let ended = world.read(&format!("/proposals/{id}")).await;
    assert_eq!(ended["status"], "expired");
    let reason = ended["unopened"].as_str().unwrap();
    assert!(reason.contains("the electorate has 0 agents"), "{reason}");
}

#[tokio::test]
async fn voters_can_read_their_own_hidden_vote() {
    let world = ApiWorld::with_agents(3).await;
    let metadata = json!({"aegis": {"results": "at_end"}});
    let document = json!({"open": true, "metadata": metadata});
    let id = world.propose_with(document).await;
    world.cast(1, &id, "for").await;
    let token = world.token("a1").await;
    for (token, expected) in [(&*token, json!("for")), (ADMIN, Value::Null)] {
        let vote = world.get("/votes/vote_1_1").token(token).send().await.ok(200);
        assert_eq!((&vote["vote"], &vote["hidden"]), (&expected, &json!(expected.is_null())));
        let results = world.get(&format!("/proposals/{id}/results")).token(token);
        let results = results.send().await.ok(200);
        assert_eq!(results["hidden"], true);
        assert_eq!(results["results"]["total_votes"], 1);
        assert_eq!(results["results"]["breakdown"]["for"], 0);
    }
    world.cast(2, &id, "for").await;
    world.cast(3, &id, "against").await;
    let results = world.read(&format!("/proposals/{id}/results")).await;
    assert_eq!(results["hidden"], false);
    assert_eq!(results["results"]["breakdown"]["for"], 2);
}

#[tokio::test]
async fn a_recurring_vote_links_to_the_next_one() {
    let world = ApiWorld::with_agents(1).await;
    let repeats = json!({"every": {"days": 1}, "times": 2});
    let document = json!({
        "open": true, "voting_period_s": 60, "metadata": {"aegis": {"repeats": repeats}},
    });
    let id = world.propose_with(document).await;
    let series =
        |first: &str, number: u32, next: Value| json!({"first": first, "place": number, "next": next, "ended": null});
    let first = world.read(&format!("/proposals/{id}")).await;
    assert_eq!(first["series"], series(&id, 1, json!("prop_2")));
    let next = world.read("/proposals/prop_2").await;
    assert_eq!(next["series"], series(&id, 2, Value::Null));
    assert!(next["opens_at"].is_string());
}

#[tokio::test]
async fn a_delegation_shows_its_end() {
    let world = ApiWorld::with_agents(2).await;
    let until = |ms: u64| {
        let now = world.node.now.load(std::sync::atomic::Ordering::SeqCst);
        aegis_ledger::LedgerTime(now + ms).rfc3339()
    };
    let delegate = async |until: &str| {
        let body = json!({"to": "a2", "until": until});
        let act: aegis_ledger::acts::DelegateUntil = serde_json::from_value(body.clone()).unwrap();
        world.post("/delegations/until").json(&world.signed(1, act, body)).send().await
    };
    delegate(&until(0)).await.problem(422, "invalid_field");
    let end = until(3_600_000);
    delegate(&end).await.done();
    let all = world.read("/delegations").await;
    assert_eq!(all["delegations"][0]["until"], json!(end));
}
