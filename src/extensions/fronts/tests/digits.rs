//! No way into a node or out of it changes a digit.

use serde_json::json;

use crate::support::client::TestRequest;
use crate::support::world::*;

const NUMBERS: [&str; 8] = [
    "25000000000000000001",
    "25000000000000000000",
    "-9223372036854775809",
    "0.12345678901234567890123",
    "912.3456789012345",
    "9.42e-24",
    "1e999",
    "1e-999",
];

async fn text(request: TestRequest) -> String {
    String::from_utf8(request.token(ADMIN).send().await.body.to_vec()).unwrap()
}

#[tokio::test]
async fn every_number_comes_out_as_it_went_in() {
    let url = Some("https://aegis".to_owned());
    let world = ApiWorld::with_settings(|settings| settings.public_url = url).await;
    world.register(3);
    let mutation = |variables: &str, content: &str| {
        format!(
            r#"mutation{variables} {{ achieveConsensus(title: "T", description: "", type: "decision", content: {content}) {{ proposalId }} }}"#
        )
    };
    let ways_in = [
        ("/proposals", document(json!({"content": {"wei": "NUMBER"}}))),
        ("//graphql", json!({"query": mutation("", "{wei: NUMBER}")})),
        ("//graphql", json!({"query": mutation("($c: JSON!)", "$c"), "variables": {"c": {"wei": "NUMBER"}}})),
    ];
    let cases = NUMBERS.iter().flat_map(|number| ways_in.iter().map(move |way| (number, way)));
    for (no, (number, (path, body))) in (1..).zip(cases) {
        let id = format!("prop_{no}");
        let body = body.to_string().replace("\"NUMBER\"", number).replace("NUMBER", number);
        let answer = text(world.post(path).text(body.clone())).await;
        assert!(answer.contains(&id), "{body}: {answer}");
        let query = json!({"query": format!(r#"{{ proposal(id: "{id}") {{ content }} }}"#)});
        let call = json!({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "read_proposal", "arguments": {"id": id}}});
        for way_out in [
            world.get(&format!("/proposals/{id}/document")),
            world.get(&format!("/proposals/{id}")),
            world.get("/proposals?limit=1"),
            world.post("//graphql").json(&query),
            world.post("//mcp").json(&call),
        ] {
            let answer = text(way_out).await.replace('\\', "");
            let kept = answer.matches(&format!(r#"{{"wei":{number}}}"#)).count();
            assert!(kept > 0 && kept == answer.matches(r#""wei""#).count(), "{body}: {answer}");
        }
    }
}
