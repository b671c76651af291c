//! The same JSON document can be spelled in many ways. All spellings count as the same request, and their lengths are
//! measured in the same way.

use serde_json::{Value, json};

use crate::support::world::*;

/// A client may serialize its JSON again before it repeats a request.
#[tokio::test]
async fn equivalent_json_is_the_same_request() {
    let world = ApiWorld::with_agents(1).await;
    let submit = |key: &'static str, text: &str| {
        let ask = world.post("/proposals").token(ADMIN);
        let ask = ask.header("idempotency-key", key);
        ask.text(text.to_owned()).send()
    };
    let spellings = [
        r#"{"title":"Caf\u00e9","description":"","type":"decision","content":{"a":1,"b":[2]}}"#,
        r#"{ "type": "decision", "content": { "b": [ 2 ], "a": 1 }, "description": "", "title": "Café" }"#,
        "{\n\t\"content\": {\"a\": 1, \"b\": [2]},\n\t\"description\": \"\",\n\t\"title\": \"Caf\\u00E9\",\n\t\"type\": \"decision\"\n}\n",
    ];
    let first = submit("k", spellings[0]).await;
    first.ok(201);
    world.admin("/proposals", &document(json!({}))).await.ok(201);
    for text in spellings {
        let again = submit("k", text).await;
        assert_eq!((&again.body, again.index()), (&first.body, first.index()));
    }
    let other = spellings[1].replace("[ 2 ]", "[ 3 ]");
    let reply = submit("k", &other).await;
    reply.problem(422, "idempotency_mismatch");
    // A refusal is repeated, too.
    let refused = submit("r", r#"{"title":"","description":"","type":"decision","content":{}}"#).await;
    refused.problem(422, "invalid_field");
    let again = submit("r", r#"{ "title":"","description":"","type":"decision","content":{}}"#).await;
    assert_eq!(again.body, refused.body);
    assert_eq!(world.read("/status").await["proposals"]["draft"], 2);

    // A signature identifies a repeated request as well as an idempotency key does.
    let body = json!({"content": {}, "description": "", "title": "Signed", "type": "decision"});
    let signature = world.sign_proposal(1, &body, "own");
    let texts = [
        format!(r#"{{"signature":"{signature}","content":{{}},"description":"","title":"Signed","type":"decision"}}"#),
        format!(
            r#"{{"title":"Signed", "content":{{}}, "description":"", "type":"decision", "signature":"{signature}"}}"#
        ),
    ];
    let send = |text: &String| world.post("/proposals").text(text.clone()).send();
    let first = send(&texts[0]).await;
    first.ok(201);
    assert_eq!(send(&texts[1]).await.body, first.body);
}

/// The node generates the ids of agents in a space. A repeated request gets the same id.
#[tokio::test]
async fn equivalent_json_registers_a_member_once() {
    let world = ApiWorld::new().await;
    let space = json!({"space": "board", "public": true});
    world.admin("/spaces", &space).await.done();
    let agent = |n| json!({"space": "board", "name": "Ann", "type": "human", "public_key": jwk(n)});
    let register = |text: String| {
        let request = world.post("/agents").token(ADMIN);
        request.header("idempotency-key", "k").text(text).send()
    };
    let first = register(agent(1).to_string()).await;
    first.ok(201);
    let pretty = serde_json::to_string_pretty(&agent(1)).unwrap();
    assert_eq!(register(pretty).await.body, first.body);
    let other = register(agent(2).to_string()).await;
    other.problem(422, "idempotency_mismatch");
}

/// The size limit applies to the canonical document, no matter how a client writes the document.
#[tokio::test]
async fn the_size_limit_applies_to_the_canonical_document() {
    const MAX: usize = 64 * 1024;
    let world = ApiWorld::with_agents(1).await;
    let of_length = |len: usize, unit: &str| {
        let mut body = json!({"content": {"text": ""}, "description": "", "title": "T", "type": "decision"});
        let rest = len - body.to_string().len();
        let text = unit.repeat(rest / unit.len()) + &"x".repeat(rest % unit.len());
        body["content"]["text"] = text.into();
        assert_eq!(body.to_string().len(), len);
        body
    };
    // Python escapes characters that are not ASCII, and Go escapes those that have a meaning in HTML.
    let escaped = |body: &Value| -> String {
        let escape = |char: char| match char {
            '<' | 'é' => format!("\\u{:04x}", u32::from(char)),
            char => char.to_string(),
        };
        body.to_string().chars().map(escape).collect()
    };
    for unit in ["x", "é", "<"] {
        let mut body = of_length(MAX, unit);
        let signature = world.sign_proposal(1, &body, unit);
        body["signature"] = signature.into();
        let reply = world.post("/proposals").text(escaped(&body)).send().await;
        reply.ok(201);
        let larger = of_length(MAX + 1, unit);
        let reply = world.post("/proposals").token(ADMIN).json(&larger).send();
        let detail = reply.await.problem(413, "body_too_large");
        assert!(detail.contains("65537") && detail.contains("65536"), "{detail}");
    }
}
