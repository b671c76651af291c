//! Rules for approvals over HTTP: the prescribed requests, overrides, and what other spaces can see.

use aegis_crypto::claims::OverrideClaims;
use aegis_crypto::{Digest, Typ, jws};
use serde_json::{Value, json};

use crate::support::world::*;

/// A world with a rule: two of the agents 2 to 4, who are in the group `ops`, must approve. Agent 5 may override the
/// rule.
async fn with_a_rule() -> ApiWorld {
    let world = ApiWorld::with_agents(6).await;
    for (n, group) in [(2, "ops"), (3, "ops"), (4, "ops"), (5, "managers")] {
        let path = format!("/agents/a{n}/groups");
        world.admin(&path, &json!({"group": group})).await.done();
    }
    let rule = json!({
        "rule": "deploy", "groups": ["ops"], "need": 2, "veto": false, "overriders": ["managers"],
    });
    world.admin("/approval-rules", &rule).await.done();
    world
}

/// A request by an administrator, with the fields that the rule prescribes.
fn request(answer: &Value) -> Value {
    let mut document = json!({
        "type": "approval", "title": "Deploy", "description": "",
        "content": {"requester": "administrator", "run_sha256": "00".repeat(32), "action": {"deploy": 1}},
    });
    for (name, value) in answer["request"].as_object().unwrap() {
        document[name] = value.clone();
    }
    document
}

async fn ask(world: &ApiWorld) -> String {
    let answer = world.read("/approval-rules/deploy?requester=administrator").await;
    let asked = world.admin("/approvals", &request(&answer)).await.ok(201);
    asked["proposal_id"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn a_rule_lists_the_approvers_for_a_requester() {
    let world = with_a_rule().await;
    let answer = world.read("/approval-rules/deploy?requester=a2").await;
    let expected = json!({
        "electorate": ["a3", "a4"], "quorum": "2/2",
        "metadata": {"aegis": {"rule": {"name": "deploy", "version": 1}}},
    });
    assert_eq!(answer["request"], expected);
    assert_eq!(answer["overriders"][0]["agent_id"], "a5");
    assert_eq!(answer["overriders"][0]["public_keys"], json!([jwk(5)]));
    ask(&world).await;

    let answer = world.read("/approval-rules/deploy?requester=administrator").await;
    let mut fewer = request(&answer);
    fewer["electorate"] = json!(["a2", "a3"]);
    fewer["quorum"] = json!("2/2");
    let refused = world.admin("/approvals", &fewer).await;
    let detail = refused.problem(422, "policy_violation");
    assert!(detail.contains("also asks a4"), "{detail}");
    let unknown = world.get("/approval-rules/deploy?requester=a99").send().await;
    unknown.problem(404, "unknown_agent");
    world.get("/approval-rules/none").send().await.problem(404, "not_found");

    let stricter = json!({"rule": "deploy", "groups": ["ops"], "need": 3, "veto": true});
    world.admin("/approval-rules", &stricter).await.done();
    let list = world.read("/approval-rules").await;
    assert_eq!(list["rules"].as_array().unwrap().len(), 1);
    assert_eq!(list["rules"][0]["version"], 2);
    let first = world.read("/approval-rules/deploy?version=1").await;
    assert_eq!(first["rule"]["need"], 2);
    let few = world.get("/approval-rules/deploy?requester=a2").send().await;
    let detail = few.problem(422, "policy_violation");
    assert!(detail.contains("only 2 can be given"), "{detail}");
}

#[tokio::test]
async fn approvals_are_filtered_by_status_and_approver() {
    let world = with_a_rule().await;
    let [pending, approved, refused] = [ask(&world).await, ask(&world).await, ask(&world).await];
    world.cast(2, &approved, "for").await;
    world.cast(3, &approved, "for").await;
    world.cast(2, &refused, "against").await;
    world.cast(3, &refused, "against").await;
    world.cast(4, &pending, "against").await;
    let found = async |query: &str| {
        let list = world.read(&format!("/approvals{query}")).await;
        let all = list["approvals"].as_array().unwrap().iter();
        all.map(|one| one["approval_id"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(found("").await, [&*pending]);
    assert_eq!(found("?status=approved").await, [&*approved]);
    assert_eq!(found("?status=refused").await, [&*refused]);
    assert_eq!(found("?status=used").await, [""; 0]);
    assert_eq!(found("?status=all").await, [&*refused, &*approved, &*pending]);
    assert_eq!(found("?status=open&approver=a2").await, [&*approved, &*pending]);
    assert_eq!(found("?approver=a4").await, [""; 0], "an approval that a4 has refused was listed");
    let wrong = world.get("/approvals?status=closed").send().await;
    wrong.problem(400, "invalid_query");

    let removed = world.delete("/agents/a2").token(ADMIN).send().await;
    removed.done();
    let answer = world.read(&format!("/approvals/{approved}")).await;
    assert_eq!(answer["lapsed"], json!({"a2": "removed"}));
    let path = format!("/approvals/{approved}/use");
    let used = world.post(&path).token(ADMIN).send().await;
    let detail = used.problem(422, "policy_violation");
    assert!(detail.contains("1 of the 2 approvals"), "{detail}");
}

#[tokio::test]
async fn an_override_is_listed_and_sends_an_event() {
    let world = with_a_rule().await;
    let document = r#"{"title":"Restart"}"#;
    let claims = OverrideClaims {
        aud: world.cluster_id(),
        sub: "a5".to_owned(),
        rule: "deploy".to_owned(),
        version: 1,
        digest: Digest::of(document),
        reason: "The site is down.".to_owned(),
        iat: world.node.now_s(),
    };
    let statement = jws::sign(Typ::OVERRIDE, &secret(5), &claims).unwrap();
    let record = json!({"statement": statement, "document": document});
    world.admin("/approval-overrides", &record).await.done();
    let list = world.read("/approval-overrides").await;
    let answer = &list["overrides"][0];
    assert_eq!(answer["agent_id"], "a5");
    assert_eq!(answer["reason"], "The site is down.");
    assert_eq!(answer["document"], document);
    assert_eq!(answer["statement"], statement);
}

#[tokio::test]
async fn only_members_see_the_rules_of_a_private_space() {
    let world = with_a_rule().await;
    let create = json!({"space": "board", "public": false});
    world.admin("/spaces", &create).await.done();
    let agent = json!({"space": "board", "name": "X", "type": "human", "public_key": jwk(11)});
    let agent = world.admin("/agents", &agent).await.ok(201);
    let agent = agent["agent_id"].as_str().unwrap().to_owned();
    let token = world.token(&agent).await;
    let role = json!({"role": "owner"});
    world.admin(&format!("/agents/{agent}/role"), &role).await.done();
    let own = async |path: &str, body: &Value| world.post(path).token(&token).json(body).send().await;
    own(&format!("/agents/{agent}/groups"), &json!({"group": "chairs"})).await.done();
    let rule = json!({"rule": "spend", "groups": ["chairs"], "need": 1, "veto": false});
    own("/approval-rules", &rule).await.done();
    let read = async |path: &str| world.get(path).token(&token).send().await;
    let answer = read("/approval-rules/spend").await.ok(200);
    assert_eq!(answer["rule"]["groups"], json!(["chairs"]));
    assert_eq!(read("/approval-rules?space=board").await.ok(200)["rules"][0]["rule"], "spend");
    let strangers = world.read("/approval-rules").await;
    assert_eq!(strangers["rules"].as_array().unwrap().len(), 1);
    assert_eq!(strangers["rules"][0]["rule"], "deploy");
    world.get("/approval-rules/spend").send().await.problem(404, "not_found");
}
