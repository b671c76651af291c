//! Proposals from submission to decision.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering::SeqCst;

use aegis_crypto::Digest;
use aegis_crypto::claims::{CommandClaims, OrderClaims};
use aegis_ledger::{Ordered, Step, Terms};
use serde_json::{Value, json};

use crate::statements::b64;
use crate::support::client::ServerReply;
use crate::support::world::*;
use crate::votes::walk;

#[tokio::test]
async fn a_proposal_is_submitted_and_read() {
    let world = ApiWorld::with_agents(3).await;
    let token = world.token("a1").await;
    let raw = r#" {"type":"decision", "title":"Where to meet", "content":{"budget":1e3,"a":1.50},
        "description":"In spring.", "voting_deadline":null, "metadata":{"ref":"x"}} "#;
    let reply = world.post("/proposals").token(&token).text(raw).send().await;
    let submitted = reply.ok(201);
    let members: Vec<_> = submitted.as_object().unwrap().keys().collect();
    assert_eq!(members, ["created_at", "digest", "proposal_id", "status"]);
    assert_eq!(submitted["proposal_id"], "prop_1");
    assert_eq!(submitted["status"], "draft");
    assert_eq!(reply.header("location"), "/api/v1/consensus/proposals/prop_1");
    assert_eq!(reply.index(), world.node.index());

    let document = world.get("/proposals/prop_1/document").send().await;
    let canonical = r#"{"content":{"a":1.50,"budget":1e3},"description":"In spring.","metadata":{"ref":"x"},"title":"Where to meet","type":"decision","voting_deadline":null}"#;
    assert_eq!(document.body, canonical);
    assert_eq!(submitted["digest"], Digest::of(canonical).to_string());

    let draft = world.get("/proposals/prop_1").send().await;
    let text = String::from_utf8(draft.body.to_vec()).unwrap();
    assert!(text.contains(r#""content":{"a":1.50,"budget":1e3}"#), "{text}");
    let draft = draft.ok(200);
    for (field, value) in [
        ("proposal_id", json!("prop_1")),
        ("author", json!("a1")),
        ("title", json!("Where to meet")),
        ("description", json!("In spring.")),
        ("type", json!("decision")),
        ("category", json!("standard")),
        ("method", json!("simple_majority")),
        ("policy", json!({"name": "standard", "version": 2})),
        ("metadata", json!({"ref": "x"})),
        ("round", json!(1)),
        ("status", json!("draft")),
        ("electorate_size", json!(null)),
        ("voting_opened_at", json!(null)),
        ("voting_deadline", json!(null)),
        ("closed_at", json!(null)),
        ("outcome", json!(null)),
        ("winner", json!(null)),
        ("certified", json!(false)),
        ("votes", json!({"for": 0, "against": 0, "abstain": 0, "total": 0})),
        ("created_at", submitted["created_at"].clone()),
        ("digest", submitted["digest"].clone()),
    ] {
        assert_eq!(draft[field], value, "{field}");
    }
    assert!(draft.get("evidence").is_none());
}

/// A node can return the claims of a ballot from its own state: if they are outdated, the ledger refuses the ballot.
/// The node only asks the leader if it does not know the proposal.
#[tokio::test]
async fn the_ballot_claims_come_from_the_nodes_own_state() {
    let world = ApiWorld::with_agents(2).await;
    let open = json!({"open": true, "electorate": ["a1"], "voting_period_s": 3600});
    let first = world.propose_with(open.clone()).await;
    world.node.fall_behind();
    let second = world.propose_with(open).await;
    let asked = |proposal: &str, more: &str| {
        let path = format!("/proposals/{proposal}/voting{more}");
        let before = world.node.linearizable.load(SeqCst);
        let (world, proposal) = (&world, proposal.to_owned());
        async move {
            let answer = world.read(&path).await;
            assert_eq!(answer["ballot"]["proposal"], *proposal);
            world.node.linearizable.load(SeqCst) - before
        }
    };
    assert_eq!(asked(&first, "").await, 0);
    assert_eq!(asked(&first, "?consistency=linearizable").await, 1);
    assert_eq!(asked(&second, "").await, 1, "the node did not ask the leader about a proposal that it does not know");
    let stale = world.get(&format!("/proposals/{second}/voting?consistency=stale")).send().await;
    stale.problem(404, "unknown_proposal");
}

#[tokio::test]
async fn results_show_how_a_vote_was_decided() {
    let world = ApiWorld::with_agents(4).await;
    let body = document(json!({"open": true, "electorate": ["a1", "a2", "a3"], "voting_period_s": 3600}));
    let submitted = world.admin("/proposals", &body).await.ok(201);
    assert_eq!(submitted["status"], "voting");
    let proposal = submitted["proposal_id"].as_str().unwrap();
    let ballot = world.read(&format!("/proposals/{proposal}/ballot")).await;
    assert_eq!(ballot["aud"], world.cluster_id().to_string());
    assert_eq!(ballot["proposal"], proposal);
    assert_eq!(ballot["round"], 1);
    assert_eq!(ballot.as_object().unwrap().len(), 4);
    // Voters can compute the ballot's digest from the document and the terms.
    let text = world.get(&format!("/proposals/{proposal}/document")).send().await;
    let terms = world.read(&format!("/proposals/{proposal}/terms")).await;
    let terms: Terms = serde_json::from_value(terms).unwrap();
    let digest = terms.voting_digest(Digest::of(&text.body));
    assert_eq!(ballot["digest"], digest.to_string());

    world.cast(1, proposal, "for").await;
    let mut running = world.read(&format!("/proposals/{proposal}/results")).await;
    let rule = running.as_object_mut().unwrap().remove("rule").unwrap();
    assert_eq!((&rule["requirement"], &rule["quorum"]), (&running["requirement"], &json!(1)));
    assert_eq!(
        running,
        json!({
            "outcome": null, "carried": false, "pending": true, "final": false,
            "requirement": {"comparison": "more_than", "share": "0.5", "of": "for_and_against"},
            "proposal_id": proposal,
            "results": {
                "total_votes": 1, "quorum_required": 1,
                "breakdown": {"for": 1, "against": 0, "abstain": 0},
                "weighted_results": {"for": 1, "against": 0, "abstain": 0},
                "status": "voting",
                "excluded": 0, "delegated": 0, "flagged": 0, "needs_recalibration": false,
            },
            "hidden": false,
            "secret": false,
            "participation": 0.333333333, "threshold": 0.5, "abstain_in_threshold": false,
            "method": "simple_majority",
            "electorate_size": 3, "author_chose_electors": true, "certified": false,
        })
    );
    world.cast(2, proposal, "for").await;
    world.cast(3, proposal, "against").await;
    let decided = world.read(&format!("/proposals/{proposal}")).await;
    assert_eq!(decided["status"], "approved");
    assert_eq!(decided["outcome"], "approved");
    assert_eq!(decided["electorate"], json!(["a1", "a2", "a3"]));
    assert_eq!(decided["electorate_size"], 3);
    assert!(decided["closed_at"].is_string() && decided["voting_deadline"].is_string());
    let results = &world.read(&format!("/proposals/{proposal}/results")).await["results"];
    let shares = json!({"for": 0.666666666, "against": 0.333333333, "abstain": 0});
    assert_eq!(results["weighted_results"], shares);
    let closed = world.get(&format!("/proposals/{proposal}/ballot")).send().await;
    closed.problem(409, "voting_closed");

    let decision = &world.read("/decisions?limit=10").await["decisions"][0];
    assert_eq!(decision["proposal_id"], proposal);
    assert_eq!(decision["ordinal"], 1);
    assert_eq!(decision["outcome"], "approved");
    assert_eq!(decision["title"], "Where to meet");
    assert_eq!(decision["votes"]["total"], 3);
}

#[tokio::test]
async fn a_unanimous_vote_has_the_threshold_one() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose_with(json!({"open": true, "method": "unanimous"})).await;
    let results = world.read(&format!("/proposals/{proposal}/results")).await;
    assert_eq!((&results["threshold"], &results["method"]), (&json!(1), &json!("unanimous")));
}

#[tokio::test]
async fn only_the_author_or_an_administrator_takes_steps() {
    let world = ApiWorld::with_agents(2).await;
    let (author, other) = (world.token("a1").await, world.token("a2").await);
    let step = |proposal: &str, step: &str, token: &str| {
        let request = world.post(&format!("/proposals/{proposal}/{step}"));
        request.token(token).send()
    };
    world.post("/proposals").token(&author).json(&document(json!({}))).send().await.ok(201);
    world.post("/proposals/prop_1/review").send().await.problem(401, "unauthenticated");
    step("prop_1", "review", &other).await.problem(403, "forbidden");
    let reviewed = step("prop_1", "review", &author).await.ok(200);
    assert_eq!(reviewed, json!({"proposal_id": "prop_1", "status": "review"}));
    step("prop_1", "review", &author).await.problem(409, "illegal_transition");
    assert_eq!(step("prop_1", "open", ADMIN).await.ok(200)["status"], "voting");
    step("prop_1", "tally", &author).await.problem(422, "policy_violation");
    step("prop_1", "execute", &author).await.problem(409, "illegal_transition");
    for n in 1..=2 {
        world.cast(n, "prop_1", "for").await;
    }
    step("prop_1", "execute", &author).await.problem(409, "too_early");
    step("prop_1", "cancel", &author).await.problem(409, "illegal_transition");
    world.node.advance(1_000 * (259_200 + 86_400));
    assert_eq!(step("prop_1", "execute", &author).await.ok(200)["status"], "monitoring");
    assert!(world.read("/proposals/prop_1").await["executed_at"].is_string());
    step("prop_9", "open", ADMIN).await.problem(404, "unknown_proposal");
    step("x", "open", ADMIN).await.problem(404, "unknown_proposal");

    world.propose_with(json!({})).await;
    world.get("/proposals/prop_2/ballot").send().await.problem(409, "not_open");
    world.get("/proposals/prop_2/results").send().await.problem(409, "not_open");
    assert_eq!(step("prop_2", "cancel", ADMIN).await.ok(200)["status"], "cancelled");
}

fn order(world: &ApiWorld, sub: &str, step: Step, proposal: &str) -> CommandClaims {
    let proposal = proposal.parse().unwrap();
    world.order(sub, &Ordered::Step { proposal, step })
}

fn step_claims(step: Step, proposal: &str) -> OrderClaims {
    let proposal = proposal.to_owned();
    OrderClaims::Step { step, proposal }
}

async fn give(world: &ApiWorld, signer: u32, claims: &CommandClaims, path: &str) -> ServerReply {
    let signature = sign_command(signer, claims);
    let request = world.post(path).json(&json!({"signature": signature}));
    request.send().await
}

#[tokio::test]
async fn signed_orders_can_take_steps() {
    let world = ApiWorld::with_agents(2).await;
    let token = world.token("a1").await;
    world.post("/proposals").token(&token).json(&document(json!({}))).send().await.ok(201);
    let open = "/proposals/prop_1/open";
    let good = order(&world, "a1", Step::Open, "prop_1");
    type Alter = fn(&mut CommandClaims);
    let cases: [(u16, &str, Alter); 10] = [
        (422, "statement_mismatch", |c| c.aud = Digest::ZERO),
        (422, "statement_mismatch", |c| {
            c.order = step_claims(Step::Cancel, "prop_1");
        }),
        (422, "statement_mismatch", |c| {
            c.order = step_claims(Step::Open, "prop_2");
        }),
        (404, "unknown_agent", |c| c.sub = "nobody".into()),
        (401, "bad_signature", |c| c.sub = "a2".into()),
        (401, "bad_signature", |c| c.sub = "administrator".into()),
        (401, "expired_statement", |c| c.iat += 120),
        (401, "expired_statement", |c| c.iat -= 86_400),
        (422, "invalid_field", |c| c.jti = Some(String::new())),
        (422, "invalid_field", |c| c.jti = None),
    ];
    for (status, code, alter) in cases {
        let mut claims = good.clone();
        alter(&mut claims);
        give(&world, 1, &claims, open).await.problem(status, code);
    }
    give(&world, 2, &good, open).await.problem(401, "bad_signature");
    let theirs = order(&world, "a2", Step::Open, "prop_1");
    give(&world, 2, &theirs, open).await.problem(403, "forbidden");
    let first = give(&world, 1, &good, open).await;
    assert_eq!(first.ok(200)["status"], "voting");
    // The repeated order gets the first answer again.
    assert_eq!(give(&world, 1, &good, open).await.body, first.body);
    let cancel = order(&world, "administrator", Step::Cancel, "prop_1");
    let cancelled = give(&world, ADMINISTRATOR, &cancel, "/proposals/prop_1/cancel").await;
    assert_eq!(cancelled.ok(200)["status"], "cancelled");
}

async fn submit_signed(world: &ApiWorld, body: &Value, signature: String) -> ServerReply {
    let mut body = body.clone();
    body["signature"] = signature.into();
    world.post("/proposals").json(&body).send().await
}

#[tokio::test]
async fn a_signed_proposal_needs_no_token() {
    let world = ApiWorld::with_agents(2).await;
    let body = document(json!({}));
    let signature = world.sign_proposal(1, &body, "first");
    let first = submit_signed(&world, &body, signature.clone()).await;
    first.ok(201);
    assert_eq!(world.read("/proposals/prop_1").await["author"], "a1");
    // The signed statement identifies the request, so repeating it has no effect.
    let again = submit_signed(&world, &body, signature.clone()).await;
    assert_eq!((again.status, &again.body), (first.status, &first.body));
    let other = document(json!({"title": "Something else"}));
    submit_signed(&world, &other, signature.clone()).await.problem(422, "statement_mismatch");
    let reused = world.sign_proposal(1, &other, "first");
    submit_signed(&world, &other, reused).await.problem(422, "idempotency_mismatch");
    // An additional idempotency key must equal the statement's `jti`.
    let ask = |key: &'static str| {
        let mut body = body.clone();
        body["signature"] = signature.clone().into();
        world.post("/proposals").header("idempotency-key", key).json(&body).send()
    };
    ask("another").await.problem(400, "invalid_header");
    assert_eq!(ask("first").await.body, first.body);

    // The signer is the author, even if the administrator's token is sent too.
    let mut signed = body.clone();
    signed["signature"] = world.sign_proposal(1, &body, "second").into();
    let token = world.token("a2").await;
    let reply = world.post("/proposals").token(&token).json(&signed).send().await;
    reply.problem(403, "forbidden");
    let reply = world.admin("/proposals", &signed).await.ok(201);
    let id = reply["proposal_id"].as_str().unwrap();
    assert_eq!(world.read(&format!("/proposals/{id}")).await["author"], "a1");

    let forged = world.sign_proposal(2, &body, "third");
    let (text, _) = forged.rsplit_once('.').unwrap();
    let (_, bytes) = signature.rsplit_once('.').unwrap();
    submit_signed(&world, &body, format!("{text}.{bytes}")).await.problem(401, "bad_signature");
    let unknown = world.sign_proposal(9, &body, "fourth");
    submit_signed(&world, &body, unknown).await.problem(404, "unknown_agent");
    submit_signed(&world, &body, "x".to_owned()).await.problem(401, "bad_signature");
    world.post("/proposals").json(&body).send().await.problem(401, "unauthenticated");
}

#[tokio::test]
async fn invalid_proposals_are_refused_before_the_log() {
    let world = ApiWorld::with_agents(1).await;
    let index = world.node.index();
    for (status, code, extra) in [
        (422, "invalid_field", json!({"method": "condorcet"})),
        (422, "policy_violation", json!({"options": ["a", "b"]})),
        (422, "invalid_field", json!({"max_rounds": 21})),
        (422, "policy_violation", json!({"category": "emergency"})),
        (422, "policy_violation", json!({"voting_period_s": 0})),
        (422, "invalid_field", json!({"title": " "})),
        (422, "invalid_field", json!({"content": []})),
        (422, "invalid_field", json!({"voting_deadline": "soon"})),
        (422, "invalid_field", json!({"voting_deadline": "2027-01-01T00:00:00"})),
        (422, "invalid_field", json!({"electorate": []})),
        (400, "invalid_json", json!({"type": "whim"})),
        (400, "invalid_json", json!({"category": "trivial"})),
        (400, "invalid_json", json!({"electorate": {"colour": "red"}})),
        (400, "invalid_json", json!({"electorate": "all"})),
        (422, "policy_violation", json!({"consensus_threshold": 0.67})),
        (400, "invalid_json", json!({"signature": 1})),
    ] {
        let reply = world.admin("/proposals", &document(extra.clone())).await;
        let detail = reply.problem(status, code);
        assert_eq!(world.node.index(), index, "{extra}: {detail}");
    }
    let rounds = document(json!({"max_rounds": 3}));
    let reply = world.admin("/proposals", &rounds).await;
    let detail = reply.problem(422, "policy_violation");
    assert!(detail.contains("allows 1, not 3"), "{detail}");
    let electorate = json!({"electorate": ["a1", "nobody"]});
    world.admin("/proposals", &document(electorate)).await.problem(404, "unknown_agent");
    let past = json!({"voting_deadline": "2020-01-01T00:00:00Z"});
    world.admin("/proposals", &document(past)).await.problem(422, "policy_violation");
    let filter = json!({"electorate": {"types": ["human"], "attested": true}, "open": true});
    world.admin("/proposals", &document(filter)).await.ok(201);
}

#[tokio::test]
async fn the_number_of_open_proposals_per_author_is_limited() {
    let world = ApiWorld::with_agents(1).await;
    let token = world.token("a1").await;
    let submit = || world.post("/proposals").token(&token).json(&document(json!({}))).send();
    for _ in 0..10 {
        submit().await.ok(201);
    }
    submit().await.problem(409, "too_many_open");
}

#[tokio::test]
async fn a_repeated_idempotency_key_submits_once() {
    let world = ApiWorld::with_agents(1).await;
    let token = world.token("a1").await;
    let submit = |token: String, body: Value| {
        let ask = world.post("/proposals").token(&token).header("Idempotency-Key", "k-1");
        ask.json(&body).send()
    };
    let first = submit(token.clone(), document(json!({}))).await;
    first.ok(201);
    let again = submit(token.clone(), document(json!({}))).await;
    assert_eq!((again.status, &again.body), (first.status, &first.body));
    let other = submit(token, document(json!({"title": "Other"}))).await;
    other.problem(422, "idempotency_mismatch");
    // Different callers can use the same idempotency key for different requests.
    assert_eq!(submit(ADMIN.to_owned(), document(json!({}))).await.ok(201)["proposal_id"], "prop_2");
    // Without an idempotency key, each request is a new one.
    assert_eq!(world.propose_with(json!({})).await, "prop_3");
    assert_eq!(world.propose_with(json!({})).await, "prop_4");
}

#[tokio::test]
async fn proposals_are_filtered_and_paged() {
    let world = ApiWorld::with_agents(1).await;
    let token = world.token("a1").await;
    for n in 0..5 {
        world.propose_with(json!({"title": format!("P{n}"), "open": n % 2 == 0})).await;
    }
    world.post("/proposals").token(&token).json(&document(json!({}))).send().await.ok(201);
    let change = json!({"type": "configuration_change", "title": "C"});
    world.propose_with(change).await;
    world.post("/proposals/prop_2/cancel").token(ADMIN).send().await.ok(200);

    let ids = |list: Vec<Value>| -> Vec<String> {
        let id = |item: &Value| item["proposal_id"].as_str().unwrap().to_owned();
        list.iter().map(id).collect()
    };
    let all = ids(walk(&world, "/proposals?limit=2", "proposals", 2).await);
    assert_eq!(all, ["prop_7", "prop_6", "prop_5", "prop_4", "prop_3", "prop_2", "prop_1"]);
    for (query, expected) in [
        ("status=active&type=&author=", vec!["prop_7", "prop_6", "prop_5", "prop_4", "prop_3", "prop_1"]),
        ("status=voting", vec!["prop_5", "prop_3", "prop_1"]),
        ("status=cancelled", vec!["prop_2"]),
        ("author=a1", vec!["prop_6"]),
        ("author=administrator&status=draft", vec!["prop_7", "prop_4"]),
        ("type=configuration_change", vec!["prop_7"]),
        ("author=nobody", vec![]),
    ] {
        let found = walk(&world, &format!("/proposals?{query}&limit=3"), "proposals", 3).await;
        assert_eq!(ids(found), expected, "{query}");
    }
    for query in ["status=paused", "type=whim", "author=no%20id", "colour=red", "limit=0", "cursor=x"] {
        let reply = world.get(&format!("/proposals?{query}")).send().await;
        reply.problem(400, "invalid_query");
    }
    let cursor = world.read("/agents?limit=1").await;
    assert_eq!(cursor["next_cursor"], json!(null));
    let cursor = &world.read("/proposals?limit=1").await["next_cursor"];
    let reply = world.get(&format!("/agents?cursor={}", cursor.as_str().unwrap())).send().await;
    reply.problem(400, "invalid_query");
}

/// A page with large documents has fewer items, but no item is skipped.
#[tokio::test]
async fn pages_with_large_documents_have_fewer_items() {
    let world = ApiWorld::with_agents(1).await;
    for n in 0..30 {
        let text = "x".repeat(60_000);
        world.propose_with(json!({"title": format!("P{n}"), "content": {"text": text}})).await;
    }
    let first = world.get("/proposals?limit=1000").send().await;
    assert!(first.body.len() < 3 << 19, "{}", first.body.len());
    assert!(first.ok(200)["next_cursor"].is_string());
    let all = walk(&world, "/proposals?limit=1000", "proposals", 1_000).await;
    assert_eq!(all.len(), 30);
}

/// A page with long justifications has fewer votes, both by proposal and by agent.
#[tokio::test]
async fn pages_with_long_justifications_have_fewer_items() {
    const VOTES: u32 = 30;
    let text = "x".repeat(60_000);
    let world = ApiWorld::with_agents(VOTES).await;
    let cast = async |n: u32, proposal: &str| {
        let mut claims = world.vote(n, proposal, "for").await;
        claims.justification_sha256 = Some(Digest::of(&text));
        let mut body = ballot(n, &claims);
        body["justification"] = text.as_str().into();
        world.post("/votes").json(&body).send().await.ok(201);
    };
    // A unanimous vote is open until the last ballot, so all ballots are accepted.
    let unanimous = json!({"open": true, "method": "unanimous"});
    let proposal = world.propose_with(unanimous).await;
    for n in 1..=VOTES {
        cast(n, &proposal).await;
    }
    for _ in 1..VOTES {
        cast(1, &world.propose().await).await;
    }
    for path in [format!("/proposals/{proposal}/votes"), "/agents/a1/votes".to_owned()] {
        let path = format!("{path}?limit=1000");
        let first = world.get(&path).send().await;
        assert!(first.body.len() < 3 << 19, "{path}: {}", first.body.len());
        assert!(first.ok(200)["next_cursor"].is_string());
        let all = walk(&world, &path, "votes", 1_000).await;
        let votes: BTreeSet<_> = all.iter().map(|vote| vote["vote_id"].to_string()).collect();
        assert_eq!((all.len(), votes.len()), (30, 30), "{path}");
    }
}

/// A page of agents with long attestations has fewer items.
#[tokio::test]
async fn pages_with_long_attestations_have_fewer_items() {
    const AGENTS: u32 = 120;
    let world = ApiWorld::new().await;
    let padded = |n: u32, signer: u32| {
        let claims = serde_json::to_string(&world.registration_claims(n)).unwrap();
        let typ = "aegis-registration+jws";
        let kid = secret(signer).public().kid();
        let header = format!(r#"{{"alg":"EdDSA","typ":"{typ}","kid":"{kid}"}}"#);
        let text = format!("{}.{}", b64(header), b64(format!("{claims:5000}")));
        let signature = secret(signer).sign(text.as_bytes());
        Some(format!("{text}.{}", b64(signature)))
    };
    let registrations = (1..=AGENTS).map(|n| aegis_ledger::Registration {
        attestation: padded(n, REGISTRAR),
        proof: padded(n, n),
        ..world.attested(n)
    });
    world.register_all(registrations.collect());
    let first = world.get("/agents?limit=1000").send().await;
    assert!(first.body.len() < 3 << 19, "{}", first.body.len());
    assert!(first.ok(200)["next_cursor"].is_string());
    let all = walk(&world, "/agents?limit=1000", "agents", 1_000).await;
    let agents: BTreeSet<_> = all.iter().map(|agent| agent["agent_id"].to_string()).collect();
    assert_eq!((all.len(), agents.len()), (120, 120));
}

#[tokio::test]
async fn decisions_are_listed_newest_first() {
    let world = ApiWorld::with_agents(1).await;
    for _ in 0..5 {
        let proposal = world.propose().await;
        world.cast(1, &proposal, "for").await;
    }
    let walked = walk(&world, "/decisions?limit=2", "decisions", 2).await;
    let ordinals: Vec<_> = walked.iter().map(|d| d["ordinal"].as_u64().unwrap()).collect();
    assert_eq!(ordinals, [5, 4, 3, 2, 1]);
}

#[tokio::test]
async fn unknown_proposals_are_not_found() {
    let world = ApiWorld::new().await;
    for path in ["", "/document", "/ballot", "/results", "/votes"] {
        for id in ["prop_1", "prop_01", "prop_", "x", "prop_99999999999999999999"] {
            let reply = world.get(&format!("/proposals/{id}{path}")).send().await;
            reply.problem(404, "unknown_proposal");
        }
    }
}

/// Large refused documents do not take space in the log, and a repeated request still gets the same answer.
#[tokio::test]
async fn a_large_refused_proposal_leaves_a_small_log_entry() {
    let world = ApiWorld::with_agents(3).await;
    let body = json!({
        "title": "Refused", "description": "", "type": "decision", "open": true,
        "content": {"text": "x".repeat(50_000)}, "electorate": ["nobody"],
    });
    let ask = async || {
        let ask = world.post("/proposals").token(ADMIN).json(&body);
        ask.header("idempotency-key", "once").send().await
    };
    let first = ask().await;
    first.problem(404, "unknown_agent");
    assert!(world.node.last_bytes.load(SeqCst) < 1_000);
    let again = ask().await;
    again.problem(404, "unknown_agent");
    assert_eq!(again.index(), first.index());
}

#[tokio::test]
async fn the_refusal_of_a_signed_proposal_names_what_keeps_its_threshold() {
    let world = ApiWorld::with_agents(3).await;
    for (fields, needs) in [
        (json!({"consensus_threshold": 0.9}), json!({"max_rounds": 3})),
        (json!({"category": "critical"}), json!({"consensus_threshold": "0.9", "max_rounds": 3})),
    ] {
        let (mut body, jti) = (document(fields.clone()), fields.to_string().len().to_string());
        body["method"] = json!("confidence_weighted");
        let refused = submit_signed(&world, &body, world.sign_proposal(1, &body, &jti)).await;
        refused.problem(422, "policy_violation");
        assert_eq!(refused.json()["needs"], needs);
        body.as_object_mut().unwrap().extend(needs.as_object().unwrap().clone());
        submit_signed(&world, &body, world.sign_proposal(1, &body, &jti)).await.ok(201);
    }
}

#[tokio::test]
async fn a_proposal_with_a_threshold_has_three_rounds_unless_it_asks_for_more() {
    let world = ApiWorld::with_agents(3).await;
    for (fields, rounds) in
        [(json!({"consensus_threshold": 0.9}), 3), (json!({"consensus_threshold": 0.9, "max_rounds": 5}), 5)]
    {
        let submitted = world.admin("/propose", &document(fields)).await.ok(201);
        let proposal = world.read(&format!("/proposals/{}", submitted["proposal_id"].as_str().unwrap())).await;
        assert_eq!(proposal["max_rounds"], rounds);
    }
}

#[tokio::test]
async fn a_setting_in_the_wrong_place_is_not_ignored() {
    let world = ApiWorld::with_agents(3).await;
    let submit = async |metadata: Value| world.admin("/proposals", &document(json!({"metadata": metadata}))).await;
    for key in ["aegis.threshold", "Aegis.Threshold", "aegis_threshold", "metadata.aegis.threshold", "ageis.threshold"]
    {
        let detail = submit(json!({key: 0.9})).await.problem(422, "invalid_field");
        assert!(detail.contains(r#""metadata": {"aegis": {"threshold":0.9}}"#), "{detail}");
    }
    for key in ["Aegis", "ageis", "aegis ", "agis"] {
        let detail = submit(json!({key: {"results": "secret"}})).await.problem(422, "invalid_field");
        assert!(detail.contains(r#"{"aegis": {"results":"secret"}}"#), "{detail}");
    }
    let warned = submit(json!({"threshold": 0.9})).await.ok(201);
    assert!(warned["warning"].as_str().unwrap().contains("`metadata.aegis`"), "{warned}");
    let own = json!({"aegis_run": 7, "regis": "Paris", "results": "https://example.org", "aegis": {"threshold": 0.9}});
    assert_eq!(submit(own).await.ok(201)["warning"], Value::Null);
}

#[tokio::test]
async fn a_voter_is_told_how_long_a_reason_must_be() {
    let world = ApiWorld::with_agents(3).await;
    for (method, expected) in
        [("confidence_weighted", json!({"min": 20, "min_if_sure": 50})), ("simple_majority", Value::Null)]
    {
        let proposal = world.propose_with(json!({"method": method, "open": true})).await;
        assert_eq!(world.read(&format!("/proposals/{proposal}/voting")).await["reason_chars"], expected);
    }
}
