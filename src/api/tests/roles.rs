//! Checks what tokens with a role can do, for each operation.

use aegis_api::openapi;
use http::Method;
use serde_json::{Value, json};

use crate::support::client::{BASE, TestRequest};
use crate::support::world::*;

/// Issues a token with a role.
async fn bearer(world: &ApiWorld, role: &str) -> String {
    let issued = world.admin("/tokens", &json!({"role": role})).await;
    issued.ok(201)["token"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn operations_accept_only_the_documented_roles() {
    let world = ApiWorld::with_agents(2).await;
    world.propose().await;
    let appoint = world.admin("/agents/a2/operator", &json!({})).await;
    appoint.done();
    let tokens = [
        ("operator", bearer(&world, "operator").await),
        ("reader", bearer(&world, "reader").await),
        ("agent", world.token("a1").await),
        ("operating agent", world.token("a2").await),
    ];
    let document = serde_json::to_value(openapi()).unwrap();
    let mut operated = 0;
    for (path, methods) in document["paths"].as_object().unwrap() {
        let Some(below) = path.strip_prefix(BASE) else {
            continue;
        };
        for (method, operation) in methods.as_object().unwrap() {
            let description = operation["description"].as_str().unwrap_or_default();
            let is_operated = description.contains("the role `operator`");
            operated += usize::from(is_operated);
            if method == "get" && !is_operated {
                continue;
            }
            let method: Method = method.to_uppercase().parse().unwrap();
            for (role, token) in &tokens {
                let before = world.node.index();
                let request = TestRequest::new(world.address, method.clone(), &below.replace("{id}", "7"));
                let answer = request.token(token).json(&json!({})).send().await;
                let is_refused = [401, 403].contains(&answer.status.as_u16());
                let may = role.starts_with("operat");
                if is_operated {
                    assert_eq!(!is_refused, may, "{method} {path} as {role}: {answer:?}");
                } else if !role.ends_with("agent") {
                    assert!(!answer.status.is_success(), "{method} {path}: {answer:?}");
                    assert_eq!(world.node.index(), before, "{method} {path}");
                }
            }
        }
    }
    assert!(operated > 8, "{operated}");
}

#[tokio::test]
async fn role_tokens_cannot_submit_proposals() {
    let world = ApiWorld::with_agents(1).await;
    let token = bearer(&world, "operator").await;
    let refused = world.post("/proposals").token(&token).json(&document(json!({})));
    let detail = refused.send().await.problem(403, "forbidden");
    assert!(detail.contains("role operator"), "{detail}");
    // A signed ballot needs no token, but may be sent with any.
    let proposal = world.propose().await;
    let vote = ballot(1, &world.vote(1, &proposal, "for").await);
    world.post("/votes").token(&token).json(&vote).send().await.ok(201);
}

#[tokio::test]
async fn a_reader_token_allows_reads() {
    let world = ApiWorld::with_settings(|settings| settings.reads_need_token = true).await;
    let token = bearer(&world, "reader").await;
    world.get("/proposals").send().await.problem(401, "unauthenticated");
    world.get("/proposals").token(&token).send().await.ok(200);
    world.delete("/tokens/tok_1").token(ADMIN).send().await.done();
    let ended = world.get("/proposals").token(&token).send().await;
    ended.problem(401, "unauthenticated");
}

#[tokio::test]
async fn tokens_are_listed_without_their_secrets() {
    let world = ApiWorld::new().await;
    world.register(1);
    let request = json!({"role": "reader", "name": "wall", "expires_at": "2100-01-01T00:00:00Z"});
    world.token("a1").await;
    world.admin("/tokens", &request).await.ok(201);
    let list = world.get("/tokens").token(ADMIN).send().await.ok(200);
    let tokens = list["tokens"].as_array().unwrap();
    assert_eq!(tokens.len(), 2);
    assert_eq!((&tokens[0]["agent_id"], &tokens[0]["role"]), (&json!("a1"), &Value::Null));
    assert_eq!((&tokens[1]["role"], &tokens[1]["name"]), (&json!("reader"), &json!("wall")));
    assert_eq!(tokens[1]["is_good"], true);
    assert!(!list.to_string().contains("secret"));
    world.get("/tokens").send().await.problem(401, "unauthenticated");
    for (wrong, field) in [
        (json!({}), "agent_id"),
        (json!({"agent_id": "a1", "role": "reader"}), "agent_id"),
        (json!({"role": "reader", "expires_at": "2020-01-01T00:00:00Z"}), "expires_at"),
        (json!({"role": "reader", "expires_at": "tomorrow"}), "expires_at"),
    ] {
        let detail = world.admin("/tokens", &wrong).await.problem(422, "invalid_field");
        assert!(detail.contains(field), "{detail}");
    }
}
