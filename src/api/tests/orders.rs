//! Signed orders over HTTP, in a cluster with a committee.

use aegis_crypto::claims::{AgentType, CommandClaims, OrderClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use http::Method;
use serde_json::{Value, json};

use crate::statements::{b64, kid, signed};
use crate::support::client::{ServerReply, TestRequest};
use crate::support::world::*;

/// A world with a committee of four, the attested voters a1 and a2, the attested oracle a3, and the agent a4 without an
/// attestation.
async fn world() -> ApiWorld {
    let world = ApiWorld::with_committee(4, 2).await;
    let mut claims = world.registration_claims(3);
    claims.agent_type = AgentType::Oracle;
    let sign = |n| Some(jws::sign(Typ::REGISTRATION, &secret(n), &claims).unwrap());
    let oracle = Registration {
        agent_type: AgentType::Oracle,
        attestation: sign(REGISTRAR),
        proof: sign(3),
        ..world.attested(3)
    };
    let plain = Registration { attestation: None, proof: None, ..world.attested(4) };
    world.register_all(vec![oracle, plain]);
    world
}

/// An order, and the request that sends it.
struct TestOrder {
    method: Method,
    path: &'static str,
    body: Value,
    ordered: Ordered,
}

impl TestOrder {
    fn step(proposal: ProposalNo, step: Step, path: &'static str) -> Self {
        Self { method: Method::POST, path, body: json!({}), ordered: Ordered::Step { proposal, step } }
    }

    fn removal() -> Self {
        Self {
            method: Method::DELETE,
            path: "/agents/a2",
            body: json!({}),
            ordered: Ordered::RemoveAgent { agent: id(2) },
        }
    }

    fn new_key() -> Self {
        Self {
            method: Method::POST,
            path: "/agents/a4/keys",
            body: json!({"public_key": jwk(40)}),
            ordered: Ordered::ReplaceKey { agent: id(4), key: secret(40).public().into() },
        }
    }

    fn report() -> Self {
        Self {
            method: Method::POST,
            path: "/agents/a1/reports",
            body: json!({
                "measured_at": "2026-05-01T12:00:00.25Z", "phi": 0.50, "coherence": 1,
                "stability": 0, "divergence": 0.25, "consciousness_level": 0.7,
            }),
            ordered: Ordered::Report {
                agent: id(1),
                report: Report {
                    measured_at: 1_777_636_800_250,
                    phi_ppb: 500_000_000,
                    coherence_ppb: 1_000_000_000,
                    stability_ppb: 0,
                    divergence_ppb: 250_000_000,
                    consciousness_level_ppb: 700_000_000,
                },
            },
        }
    }

    fn ask(&self, world: &ApiWorld) -> TestRequest {
        TestRequest::new(world.address, self.method.clone(), self.path)
    }

    async fn send(&self, world: &ApiWorld, signature: &str) -> ServerReply {
        let mut body = self.body.clone();
        body["signature"] = signature.into();
        self.ask(world).json(&body).send().await
    }

    async fn by(&self, world: &ApiWorld, sub: &str, signer: u32) -> ServerReply {
        let claims = world.order(sub, &self.ordered);
        self.send(world, &sign_command(signer, &claims)).await
    }

    /// Sends the request with a token instead of the signature.
    async fn unsigned(&self, world: &ApiWorld, token: &str) -> ServerReply {
        let ask = self.ask(world).token(token);
        if self.body == json!({}) { ask.send().await } else { ask.json(&self.body).send().await }
    }
}

const NO: ProposalNo = ProposalNo(1);

fn all() -> [TestOrder; 8] {
    [
        TestOrder::step(NO, Step::Review, "/proposals/prop_1/review"),
        TestOrder::step(NO, Step::Open, "/proposals/prop_1/open"),
        TestOrder::step(NO, Step::Tally, "/proposals/prop_1/tally"),
        TestOrder::step(NO, Step::Cancel, "/proposals/prop_1/cancel"),
        TestOrder::step(NO, Step::Execute, "/proposals/prop_1/execute"),
        TestOrder::removal(),
        TestOrder::new_key(),
        TestOrder::report(),
    ]
}

#[tokio::test]
async fn a_token_alone_does_not_authorise_an_order() {
    let world = world().await;
    world.propose_with(json!({})).await;
    let tokens = [world.token("a1").await, world.token("a3").await];
    let index = world.node.index();
    for given in all() {
        for token in [ADMIN, &tokens[0], &tokens[1]] {
            let reply = given.unsigned(&world, token).await;
            let detail = reply.problem(401, "signature_required");
            assert!(detail.contains(given.ordered.kind()), "{detail}");
            assert!(detail.contains("aegis-command+jws"), "{detail}");
            assert!(!detail.contains("  "), "{detail}");
        }
    }
    assert_eq!(world.node.index(), index, "an unsigned command was written to the log");
}

#[tokio::test]
async fn a_signed_statement_authorises_an_order() {
    let world = world().await;
    world.propose_with(json!({})).await;
    let [review, open, tally, cancel, execute, remove, replace, report] = all();
    let status = |reply: ServerReply| reply.ok(200)["status"].clone();
    let administrator = ("administrator", ADMINISTRATOR);
    let (sub, key) = administrator;
    assert_eq!(status(review.by(&world, sub, key).await), "review");
    assert_eq!(status(open.by(&world, sub, key).await), "voting");
    let reply = tally.by(&world, sub, key).await;
    reply.problem(422, "policy_violation");
    let reply = execute.by(&world, sub, key).await;
    reply.problem(409, "illegal_transition");
    assert_eq!(status(cancel.by(&world, sub, key).await), "cancelled");
    let reported = report.by(&world, "a3", 3).await.ok(201);
    assert_eq!(reported["report"]["phi"], 0.5);
    let replaced = replace.by(&world, "a4", 4).await.ok(201);
    assert_eq!(replaced["kid"], kid(40));
    let removed = remove.by(&world, "registrar", REGISTRAR).await;
    assert_eq!((removed.status.as_u16(), removed.body.len()), (204, 0));
    assert_eq!(world.read("/agents/a2").await["status"], "removed");

    // The audit log names the signers of the commands.
    let entries = world.read("/audit?limit=1000").await;
    let entries: Vec<String> = entries["entries"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| format!("{} {}", entry["principal"], entry["kind"]))
        .collect();
    for expected in
        [r#""administrator" "cancel""#, r#""registrar" "remove_agent""#, r#""a3" "report""#, r#""a4" "replace_key""#]
    {
        assert!(entries.iter().any(|entry| entry == expected), "{entries:?}");
    }
}

#[tokio::test]
async fn a_repeated_statement_gets_the_first_answer() {
    let world = world().await;
    let given = TestOrder::removal();
    let claims = world.order("registrar", &given.ordered);
    let signature = sign_command(REGISTRAR, &claims);
    let first = given.send(&world, &signature).await;
    assert_eq!(first.status, 204);
    world.node.advance(60_000);
    let again = given.send(&world, &signature).await;
    assert_eq!((again.status, again.index()), (first.status, first.index()));
    // The signed statement already identifies the request, so another idempotency key is refused.
    let named = |key: String| {
        let ask = given.ask(&world).header("idempotency-key", &key);
        ask.json(&json!({"signature": signature})).send()
    };
    let detail = named("k".into()).await.problem(400, "invalid_header");
    assert!(detail.contains("seq"), "{detail}");
    let own = format!("{}.{}", kid(REGISTRAR), claims.seq.unwrap());
    assert_eq!(named(format!("\"{own}\"")).await.index(), first.index());
    assert_eq!(named(own).await.index(), first.index());
    // A body with other white space still counts as the same request.
    let body = format!("{{ \"signature\":\"{signature}\"}}");
    let again = given.ask(&world).text(body).send().await;
    assert_eq!((again.status, again.index()), (first.status, first.index()));

    // An order with the same `seq` or a lower one is refused.
    let given = TestOrder::new_key();
    for seq in [claims.seq.unwrap(), 0] {
        let mut claims = world.order("registrar", &given.ordered);
        claims.seq = Some(seq);
        let reply = given.send(&world, &sign_command(REGISTRAR, &claims)).await;
        match seq {
            0 => {
                let detail = reply.problem(409, "stale_seq");
                assert!(detail.contains("greater one"), "{detail}");
            }
            _ => {
                reply.problem(422, "idempotency_mismatch");
            }
        }
    }
    given.by(&world, "registrar", REGISTRAR).await.ok(201);
}

#[tokio::test]
async fn invalid_orders_are_refused_before_the_log() {
    let world = world().await;
    world.propose_with(json!({})).await;
    let index = world.node.index();
    type Alter = fn(&mut CommandClaims);
    let cases: [(u16, &str, Alter); 10] = [
        (422, "statement_mismatch", |c| c.aud = Digest::ZERO),
        (422, "statement_mismatch", |c| {
            c.order = Ordered::RemoveAgent { agent: id(9) }.claims();
        }),
        (404, "unknown_agent", |c| c.sub = "nobody".into()),
        (404, "unknown_agent", |c| c.sub = "not an id".into()),
        (401, "bad_signature", |c| c.sub = "a2".into()),
        (401, "bad_signature", |c| c.sub = "registrar".into()),
        (401, "expired_statement", |c| c.iat += 120),
        (401, "expired_statement", |c| c.iat -= 86_400),
        (401, "expired_statement", |c| c.exp = Some(c.iat - 120)),
        (422, "invalid_field", |c| c.seq = None),
    ];
    for given in all() {
        for (status, code, alter) in cases {
            let mut claims = world.order("administrator", &given.ordered);
            alter(&mut claims);
            let reply = given.send(&world, &sign_command(ADMINISTRATOR, &claims)).await;
            reply.problem(status, code);
        }
        for stranger in [1, REGISTRAR, VALIDATOR] {
            let reply = given.by(&world, "administrator", stranger).await;
            reply.problem(401, "bad_signature");
        }
        for odd in ["", "x", "a.b.c"] {
            let reply = given.send(&world, odd).await;
            reply.problem(401, "bad_signature");
        }
        for odd in [json!(1), json!({})] {
            let mut body = given.body.clone();
            body["signature"] = odd;
            let reply = given.ask(&world).json(&body).send().await;
            reply.problem(400, "invalid_json");
        }
    }
    assert_eq!(world.node.index(), index);
}

/// Payloads are parsed strictly, like those of ballots.
#[tokio::test]
async fn ambiguous_payloads_are_refused() {
    let world = world().await;
    let given = TestOrder::removal();
    let claims = world.order("a1", &given.ordered);
    let payload = serde_json::to_string(&claims).unwrap();
    let header = |typ: &str| format!(r#"{{"alg":"EdDSA","typ":"{typ}","kid":"{}"}}"#, kid(1));
    let open = payload.strip_suffix('}').unwrap();
    for (payload, expected) in [
        (format!("{open},\"seq\":9}}"), "twice"),
        (format!("{open},\"admin\":true}}"), "unknown field"),
        (format!("{open},\"exp\":null}}"), "null"),
        (format!("{open},\"proposal\":\"prop_1\"}}"), "no other of"),
        (payload.replace("remove_agent", "remove"), "expected one of"),
        (payload.replace("\"a2\"", "2"), "expected a string"),
        (format!("{payload} "), ""),
    ] {
        let statement = signed(header("aegis-command+jws"), &payload);
        let reply = given.send(&world, &statement).await;
        if expected.is_empty() {
            // White space in the payload is signed too, and is ignored when it is parsed. The order is valid, but is
            // refused because a1 may not give such a command.
            reply.problem(403, "forbidden");
        } else {
            let detail = reply.problem(401, "bad_signature");
            assert!(detail.contains(expected), "{detail}");
        }
    }
    for typ in ["aegis-vote+jws", "aegis-proposal+jws", "JWT"] {
        let reply = given.send(&world, &signed(header(typ), &payload)).await;
        reply.problem(401, "bad_signature");
    }
    let unsigned = format!("{}.{}.", b64(header("aegis-command+jws")), b64(&payload));
    let reply = given.send(&world, &unsigned).await;
    reply.problem(401, "bad_signature");
}

#[tokio::test]
async fn orders_by_the_wrong_signer_are_refused() {
    let world = world().await;
    world.propose_with(json!({})).await;
    let [_, _, _, cancel, _, remove, replace, report] = all();
    for (given, sub, signer) in [
        (&cancel, "a1", 1),
        (&cancel, "registrar", REGISTRAR),
        (&remove, "a1", 1),
        (&replace, "a1", 1),
        (&report, "a1", 1),
        // The agent claims to be an oracle, but has no attestation.
        (&report, "a4", 4),
        (&report, "registrar", REGISTRAR),
    ] {
        let reply = given.by(&world, sub, signer).await;
        reply.problem(403, "forbidden");
    }
    // A signed request may also have the signer's token, but not another agent's.
    let token = world.token("a2").await;
    let send = |token: String, sub: &str, signer| {
        let signature = sign_command(signer, &world.order(sub, &remove.ordered));
        let ask = remove.ask(&world).token(&token);
        ask.json(&json!({"signature": signature})).send()
    };
    send(token.clone(), "registrar", REGISTRAR).await.problem(403, "forbidden");
    assert_eq!(send(token, "a2", 2).await.status, 204);
}

#[tokio::test]
async fn a_new_key_needs_an_attestation_or_an_order() {
    let world = world().await;
    let mut claims = world.registration_claims(1);
    claims.jwk = secret(11).public().into();
    let sign = |n: u32| jws::sign(Typ::REGISTRATION, &secret(n), &claims).unwrap();
    let ordered = Ordered::ReplaceKey { agent: id(1), key: secret(11).public().into() };
    let signature = sign_command(1, &world.order("a1", &ordered));
    let replace = |body: &Value| world.post("/agents/a1/keys").token(ADMIN).json(body).send();
    // An attested agent needs an attestation of its new key. A signed command is not enough.
    let body = json!({"public_key": jwk(11), "signature": signature});
    let detail = replace(&body).await.problem(422, "invalid_field");
    assert!(detail.contains("`attestation`"), "{detail}");
    let mut body = json!({
        "public_key": jwk(11), "attestation": sign(REGISTRAR), "proof": sign(11),
        "signature": signature,
    });
    let detail = replace(&body).await.problem(422, "invalid_field");
    assert!(detail.contains("`signature`"), "{detail}");
    body.as_object_mut().unwrap().remove("signature");
    assert_eq!(replace(&body).await.ok(201)["attested"], true);
}

/// The figures in the request body must equal the signed ones.
#[tokio::test]
async fn a_report_must_match_its_statement() {
    let world = world().await;
    let given = TestOrder::report();
    for (member, value) in [("phi", "0.51"), ("measured_at", "2026-05-01T12:00:00Z")] {
        let mut claims = world.order("a3", &given.ordered);
        let OrderClaims::Report { report, .. } = &mut claims.order else { panic!() };
        match member {
            "phi" => report.phi = value.into(),
            _ => report.measured_at = value.into(),
        }
        let reply = given.send(&world, &sign_command(3, &claims)).await;
        let detail = reply.problem(422, "statement_mismatch");
        assert!(detail.contains(&format!("`report.{member}`")), "{detail}");
    }
}

#[tokio::test]
async fn without_a_committee_a_token_is_enough_except_for_keys() {
    let world = ApiWorld::with_agents(4).await;
    for given in [TestOrder::removal(), TestOrder::report()] {
        let reply = given.by(&world, "administrator", ADMINISTRATOR).await;
        let detail = reply.problem(422, "invalid_field");
        assert!(detail.contains("`signature`"), "{detail}");
        given.unsigned(&world, ADMIN).await;
    }
    TestOrder::new_key().unsigned(&world, ADMIN).await.problem(401, "signature_required");
    assert_eq!(world.read("/agents/a2").await["status"], "removed");
}
