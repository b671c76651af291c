//! Tests for each risk in OWASP's API Security Top 10 of 2023.

use futures::FutureExt as _;
use http::Method;
use serde_json::json;
use tokio::net::TcpListener;

use crate::support::client::TestRequest;
use crate::support::world::*;

#[tokio::test]
async fn api1_agents_cannot_change_proposals_of_others() {
    let world = ApiWorld::with_agents(2).await;
    let (author, other) = (world.token("a1").await, world.token("a2").await);
    let draft = world.post("/proposals").token(&author).json(&document(json!({})));
    let id = draft.send().await.ok(201)["proposal_id"].as_str().unwrap().to_owned();
    for path in [format!("/proposals/{id}/cancel"), format!("/proposals/{id}/open")] {
        let tried = world.post(&path).token(&other).send().await;
        tried.problem(403, "forbidden");
    }
    let key = world.post("/agents/a1/keys").token(&other).json(&json!({"public_key": jwk(9)}));
    key.send().await.problem(401, "signature_required");
    assert_eq!(world.read(&format!("/proposals/{id}")).await["status"], "draft");
}

#[tokio::test]
async fn api2_partial_tokens_and_foreign_signatures_are_refused() {
    let world = ApiWorld::with_agents(2).await;
    let token = world.token("a1").await;
    let proposal = world.propose().await;
    for wrong in [&token[..token.len() - 1], "aegis_1_", "null", ""] {
        let request = world.post("/proposals").token(wrong).json(&document(json!({})));
        request.send().await.problem(401, "unauthenticated");
    }
    let forged = ballot(2, &world.vote(1, &proposal, "for").await);
    world.post("/votes").json(&forged).send().await.problem(401, "bad_signature");
}

#[tokio::test]
async fn api3_protected_members_cannot_be_set() {
    let world = ApiWorld::new().await;
    for member in ["attested", "reputation", "status"] {
        let mut agent = json!({"agent_id": "x", "name": "X", "type": "llm", "public_key": jwk(5)});
        agent[member] = json!(true);
        let refused = world.admin("/agents", &agent).await;
        assert!(refused.status.is_client_error(), "{member}: {refused:?}");
    }
    world.register(1);
    let token = world.token("a1").await;
    // The secret can contain underscores itself.
    let secret = token.splitn(3, '_').nth(2).unwrap();
    for path in ["/tokens", "/agents", "/audit"] {
        let answer = world.get(path).token(ADMIN).send().await.ok(200);
        assert!(!answer.to_string().contains(secret), "{path}");
    }
}

#[tokio::test]
async fn api4_requests_are_limited_in_size_and_count() {
    let world = ApiWorld::new().await;
    let many = world.get("/agents?limit=100000").send().await;
    many.problem(400, "invalid_query");
    let large = world.post("/votes").text(vec![b' '; 600 << 10]).send().await;
    large.problem(413, "body_too_large");
    let deep = format!("{}{}", "[".repeat(100), "]".repeat(100));
    assert!(world.post("/votes").text(deep).send().await.status.is_client_error());
}

#[tokio::test]
async fn api5_agents_cannot_use_administrator_operations() {
    let world = ApiWorld::with_agents(1).await;
    let token = world.token("a1").await;
    for path in ["/agents", "/tokens", "/cluster/members", "/cluster/level", "/policies"] {
        let answer = world.post(path).token(&token).json(&json!({})).send().await;
        assert!(answer.status.is_client_error(), "{path}: {answer:?}");
        assert_ne!(answer.status, 404, "{path}");
    }
    assert!(world.node.orders.lock().unwrap().is_empty());
}

#[tokio::test]
async fn api6_repeated_votes_count_once() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    for _ in 0..3 {
        let vote = ballot(1, &world.vote(1, &proposal, "for").await);
        world.post("/votes").json(&vote).send().await;
    }
    let votes = world.read(&format!("/proposals/{proposal}/results")).await;
    assert_eq!(votes["results"]["total_votes"], 1, "{votes}");
}

/// A node never sends requests to addresses in a document.
#[tokio::test]
async fn api7_addresses_in_documents_are_never_requested() {
    let elsewhere = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/", elsewhere.local_addr().unwrap());
    let world = ApiWorld::with_agents(1).await;
    let document = json!({"description": url, "content": {"url": url, "webhook": url}, "open": true});
    let proposal = world.propose_with(document).await;
    world.cast(1, &proposal, "for").await;
    world.read(&format!("/proposals/{proposal}/results")).await;
    assert!(elsewhere.accept().now_or_never().is_none());
}

#[tokio::test]
async fn api8_answers_have_safe_headers() {
    let world = ApiWorld::new().await;
    for path in ["/status", "/nowhere", "//docs/"] {
        let request = world.get(path).header("origin", "https://example.org");
        let answer = request.send().await;
        assert_eq!(answer.header("x-content-type-options"), "nosniff", "{path}");
        assert_eq!(answer.header("cache-control"), "no-store", "{path}");
        for absent in ["server", "x-powered-by", "access-control-allow-origin", "set-cookie"] {
            assert!(!answer.headers.contains_key(absent), "{path}: {absent}");
        }
    }
    let traced = TestRequest::new(world.address, Method::TRACE, "/status").send().await;
    assert!(traced.status.is_client_error(), "{traced:?}");
}

/// A test in `routes/document.rs` compares the served routes with the document.
#[tokio::test]
async fn api9_only_documented_versions_are_served() {
    let world = ApiWorld::new().await;
    let document = world.read("//openapi.json").await;
    let paths = document["paths"].as_object().unwrap();
    assert!(paths.keys().filter(|path| path.starts_with("/api")).all(|path| path.starts_with("/api/v1/")));
    for old in ["//api/v0/consensus/status", "//api/v2/consensus/status", "//debug", "//admin"] {
        world.get(old).send().await.problem(404, "not_found");
    }
}

/// Oracles are the only services from which the ledger accepts figures.
#[tokio::test]
async fn api10_reports_of_oracles_are_validated() {
    let world = ApiWorld::with_agents(1).await;
    let oracle = json!({"agent_id": "oracle", "name": "O", "type": "oracle", "public_key": jwk(30)});
    world.admin("/agents", &oracle).await.ok(201);
    let token = world.token("oracle").await;
    for phi in [json!(2), json!(-1), json!("NaN"), json!({"$gt": 0})] {
        let report = json!({"measured_at": "2026-05-01T12:00:00Z", "phi": phi, "coherence": 1,
            "stability": 1, "divergence": 0, "consciousness_level": 1});
        let sent = world.post("/agents/a1/reports").token(&token).json(&report).send().await;
        assert!(sent.status.is_client_error(), "{phi}: {sent:?}");
    }
    assert!(world.read("/agents/a1").await["report"].is_null());
}
