//! Invalid votes. Each must be refused with the right code, must not be counted, and must leave the node working.

use aegis_crypto::Digest;
use aegis_crypto::claims::VoteClaims;
use serde_json::{Value, json};

use crate::statements::{b64, kid, signed};
use crate::support::world::*;

/// A vote that must be refused.
struct InvalidBody {
    what: &'static str,
    status: u16,
    code: &'static str,
    body: Vec<u8>,
}

/// A valid vote of agent 1, from which the tests create invalid ones.
struct ValidVote {
    claims: VoteClaims,
    vote: Value,
}

impl ValidVote {
    async fn new(world: &ApiWorld, proposal: &str) -> Self {
        let claims = world.vote(1, proposal, "for").await;
        let vote = ballot(1, &claims);
        Self { claims, vote }
    }

    fn text(&self) -> String {
        self.vote.to_string()
    }

    fn header(&self) -> String {
        let kid = kid(1);
        format!(r#"{{"alg":"EdDSA","typ":"aegis-vote+jws","kid":"{kid}"}}"#)
    }

    fn payload(&self) -> String {
        serde_json::to_string(&self.claims).unwrap()
    }

    /// The vote with another value of a field.
    fn with(&self, member: &str, value: Value) -> Vec<u8> {
        let mut vote = self.vote.clone();
        vote[member] = value;
        vote.to_string().into_bytes()
    }

    /// The vote with another signature.
    fn with_signature(&self, signature: String) -> Vec<u8> {
        self.with("signature", signature.into())
    }

    /// The vote with other claims and a correct signature.
    fn with_claims(&self, alter: impl FnOnce(&mut VoteClaims)) -> Vec<u8> {
        let mut claims = self.claims.clone();
        alter(&mut claims);
        ballot(1, &claims).to_string().into_bytes()
    }

    /// The vote with one part of the compact JWS changed.
    fn with_part(&self, part: usize, alter: impl FnOnce(&str) -> String) -> Vec<u8> {
        let mut parts: Vec<String> = self.vote["signature"].as_str().unwrap().split('.').map(str::to_owned).collect();
        parts[part] = alter(&parts[part]);
        self.with_signature(parts.join("."))
    }
}

fn nested(levels: usize) -> String {
    format!("{}{}", "[".repeat(levels), "]".repeat(levels))
}

/// A text followed by this many spaces.
fn padded(text: &str, spaces: usize) -> String {
    format!("{text}{}", " ".repeat(spaces))
}

/// Converts an object to an array of its values.
fn as_array(object: &str) -> String {
    let object: serde_json::Map<String, Value> = serde_json::from_str(object).unwrap();
    Value::from_iter(object.into_iter().map(|(_, value)| value)).to_string()
}

/// Appends a field to an object.
fn and(object: &str, member: &str) -> String {
    format!("{},{member}}}", object.strip_suffix('}').unwrap())
}

/// Votes with an invalid request body.
fn bad_bodies(good: &ValidVote) -> Vec<InvalidBody> {
    let bad = |what, body: Vec<u8>| InvalidBody { what, status: 400, code: "invalid_json", body };
    let text = good.text();
    let not_utf8 = [&text.as_bytes()[..text.len() - 2], b"\xff\"}"].concat();
    vec![
        InvalidBody { status: 413, code: "body_too_large", ..bad("oversized", padded(&text, 512 << 10).into()) },
        bad("deeply nested", nested(20_000).into()),
        bad("deeply nested field", and(&text, &format!("\"x\":{}", nested(20))).into()),
        bad("duplicate key", and(&text, "\"vote\":\"for\"").into()),
        bad("unknown field", and(&text, "\"admin\":true").into()),
        bad("confidence as text", good.with("confidence", json!("0.9"))),
        bad("vote as number", good.with("vote", json!(1))),
        bad("signature as object", good.with("signature", json!({}))),
        bad("null", good.with("signature", json!(null))),
        bad("array for object", as_array(&text).into()),
        bad("array around object", format!("[{text}]").into()),
        bad("invalid UTF-8", not_utf8),
        bad("nothing", Vec::new()),
    ]
}

/// Votes with a malformed signature.
fn bad_statements(good: &ValidVote) -> Vec<InvalidBody> {
    let bad = |what, body: Vec<u8>| InvalidBody { what, status: 401, code: "bad_signature", body };
    let (header, payload) = (good.header(), good.payload());
    let with_header = |header: String| good.with_signature(signed(header, &payload));
    let with_payload = |payload: String| good.with_signature(signed(&header, payload));
    let embedded = format!("\"jwk\":{}", jwk(1));
    let unsigned = format!("{}.{}.", b64(header.replace("EdDSA", "none")), b64(&payload));
    vec![
        bad("oversized statement", with_payload(padded(&payload, 8 << 10))),
        bad("deeply nested header", with_header(and(&header, &format!("\"x\":{}", nested(20))))),
        bad("deeply nested payload", with_payload(and(&payload, &format!("\"x\":{}", nested(20))))),
        bad("duplicate key in header", with_header(and(&header, "\"alg\":\"EdDSA\""))),
        bad("duplicate key in payload", with_payload(and(&payload, "\"round\":1"))),
        bad("unknown field in header", with_header(and(&header, "\"x\":1"))),
        bad("unknown field in payload", with_payload(and(&payload, "\"x\":1"))),
        bad("wrong type in header", with_header(header.replace("\"EdDSA\"", "1"))),
        bad("wrong type in payload", with_payload(payload.replace("\"round\":1", "\"round\":\"1\""))),
        bad("array for header", with_header(as_array(&header))),
        bad("array for payload", with_payload(as_array(&payload))),
        bad("invalid UTF-8 in header", good.with_signature(signed(b"{\"\xff\"}", &payload))),
        bad("invalid UTF-8 in payload", good.with_signature(signed(&header, b"{\"\xff\"}"))),
        bad("padded base64 of header", good.with_part(0, |part| format!("{part}="))),
        bad("padded base64 of payload", good.with_part(1, |part| format!("{part}="))),
        bad("bad base64 of header", good.with_part(0, |part| format!("!{}", &part[1..]))),
        bad("bad base64 of payload", good.with_part(1, |part| format!("+{}", &part[1..]))),
        bad("bad base64 of signature", good.with_part(2, |part| format!("/{}", &part[1..]))),
        bad("another alg", with_header(header.replace("EdDSA", "ES256"))),
        bad("a symmetric alg", with_header(header.replace("EdDSA", "HS256"))),
        bad("alg none", with_header(header.replace("EdDSA", "none"))),
        bad("alg none without signature", good.with_signature(unsigned)),
        bad("crit", with_header(and(&header, "\"crit\":[\"exp\"]"))),
        bad("an embedded key", with_header(and(&header, &embedded))),
        bad("wrong typ", with_header(header.replace("aegis-vote", "aegis-command"))),
        bad("another's key", {
            let mut vote = ballot(2, &good.claims);
            vote["vote"] = "for".into();
            vote.to_string().into_bytes()
        }),
    ]
}

/// Votes with a correct signature over wrong claims.
fn bad_claims(good: &ValidVote, other: &ValidVote) -> Vec<InvalidBody> {
    let bad = |what, status, code, body| InvalidBody { what, status, code, body };
    let mismatch = |what, body| bad(what, 422, "statement_mismatch", body);
    let extreme = good.text().replace("\"confidence\":0.9", "\"confidence\":1e-2147483648");
    vec![
        mismatch("wrong audience", good.with_claims(|c| c.aud = Digest::ZERO)),
        mismatch(
            "another proposal's signature",
            good.with_signature(other.vote["signature"].as_str().unwrap().to_owned()),
        ),
        mismatch(
            "another proposal under this digest",
            good.with_claims(|c| c.proposal.clone_from(&other.claims.proposal)),
        ),
        mismatch("another round", good.with_claims(|c| c.round = 2)),
        mismatch("another choice", good.with("vote", json!("against"))),
        bad("expired", 401, "expired_statement", good.with_claims(|c| c.exp = Some(c.iat - 120))),
        bad("signed in the future", 401, "expired_statement", good.with_claims(|c| c.iat += 120)),
        bad("by nobody", 403, "unknown_voter", good.with_claims(|c| c.sub = "mallory".into())),
        bad("an extreme number", 422, "statement_mismatch", extreme.into()),
    ]
}

#[tokio::test]
async fn invalid_votes_are_refused_and_not_counted() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    let other = world.propose_with(json!({"open": true, "title": "Another"})).await;
    let good = ValidVote::new(&world, &proposal).await;
    let other = ValidVote::new(&world, &other).await;
    for InvalidBody { what, status, code, body } in bad_bodies(&good) {
        let detail = world.refuses(body, status, code).await;
        assert!(!detail.is_empty(), "{what}");
    }
    let signed = bad_statements(&good).into_iter().chain(bad_claims(&good, &other));
    for InvalidBody { what, status, code, body } in signed {
        world.refuses(body.clone(), status, code).await;
        // In a batch, only this vote is refused, with the same code.
        let batch = [b"{\"votes\":[", body.as_slice(), b"]}"].concat();
        let reply = world.post("/votes/batch").text(batch).send().await.ok(200);
        let result = &reply["results"][0];
        assert_eq!((&result["status"], &result["code"]), (&json!(status), &json!(code)), "{what}: {result}");
    }
    for proposal in ["prop_1", "prop_2"] {
        let votes = &world.read(&format!("/proposals/{proposal}")).await["votes"];
        assert_eq!(votes["total"], 0);
    }
    // The unchanged vote is valid, and is counted only once if it is repeated.
    for status in [201, 200] {
        world.post("/votes").json(&good.vote).send().await.ok(status);
    }
    assert_eq!(world.read("/proposals/prop_1").await["votes"]["total"], 1);
}

/// Errors because of which a whole batch is refused.
#[tokio::test]
async fn invalid_batches_are_refused_and_not_counted() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    let good = ValidVote::new(&world, &proposal).await;
    let text = good.text();
    for (status, code, batch) in [
        (413, "body_too_large", padded(&text, 1 << 20)),
        (400, "invalid_json", nested(200_000)),
        (400, "invalid_json", format!("[{text}]")),
        (400, "invalid_json", format!("[[{text}]]")),
        (400, "invalid_json", format!("{{\"votes\":{text}}}")),
        (400, "invalid_json", format!("{{\"votes\":[{text}],\"votes\":[{text}]}}")),
        (400, "invalid_json", format!("{{\"votes\":[{text}],\"force\":true}}")),
        (422, "invalid_field", "{\"votes\":[]}".to_owned()),
    ] {
        let reply = world.post("/votes/batch").text(batch).send().await;
        reply.problem(status, code);
        assert_eq!(world.read("/proposals/prop_1").await["votes"]["total"], 0);
    }
    let batch = format!("{{\"votes\":[{}]}}", as_array(&text));
    let reply = world.post("/votes/batch").text(batch).send().await;
    assert_eq!(reply.ok(200)["results"][0]["code"], "invalid_json");
}
