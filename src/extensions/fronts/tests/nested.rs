//! Sends nested, repeated and unterminated texts to all routes with a request body. The node must refuse each at once
//! and continue to work.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::support::world::*;

/// A node must answer any text of 64 KB within this time, even while the machine runs other tests.
const PATIENCE: Duration = Duration::from_secs(5);
/// Parts of invalid texts: the beginning, a part that is repeated, and a part that is then repeated as often.
const REPEATED: [(&str, &str, &str); 9] = [
    ("", "[", "]"),
    ("", "[", ""),
    ("", "{\"a\":", "}"),
    ("{\"a\":", "[", "]}"),
    ("{\"query\":\"", "{", "\"}"),
    ("", "\"\\\\", "\""),
    ("", "{\"a\":[", "]}"),
    ("[", "0,", "0]"),
    ("{\"a\":\"", "\\u0000", "\"}"),
];

fn repeated((first, open, close): (&str, &str, &str), bytes: usize) -> String {
    let times = bytes / (open.len() + close.len());
    format!("{first}{}{}", open.repeat(times), close.repeat(times))
}

/// The paths of all operations with a request body, with an id as their parameter.
fn paths_with_bodies() -> Vec<String> {
    let document = serde_json::to_value(aegis_api::openapi()).unwrap();
    let base = "/api/v1/consensus";
    let paths = document["paths"].as_object().unwrap().iter();
    let posts = paths.filter(|(_, methods)| methods["post"]["requestBody"].is_object());
    let below_base = posts.filter_map(|(path, _)| path.strip_prefix(base));
    let mut paths: Vec<_> = below_base.map(|path| path.replace("{id}", "prop_1")).collect();
    paths.extend(["//graphql".to_owned(), "//mcp".to_owned()]);
    paths
}

#[tokio::test]
async fn routes_with_bodies_survive_deeply_nested_input() {
    let world = ApiWorld::with_settings(|settings| {
        settings.public_url = Some("https://aegis".to_owned());
    });
    let world = world.await;
    let paths = paths_with_bodies();
    assert!(paths.len() > 20, "{paths:?}");
    for path in paths {
        for text in REPEATED {
            for bytes in [4_000, 60_000] {
                let begun = Instant::now();
                let request = world.post(&path).token(ADMIN);
                let request = request.header("accept", "application/json, text/event-stream");
                let reply = request.text(repeated(text, bytes)).send().await;
                let what = format!("{path} {text:?} {bytes}: {reply:?}");
                assert!(reply.status.is_client_error(), "{what}");
                assert!(begun.elapsed() < PATIENCE, "{what}");
            }
        }
    }
    world.read("/status").await;
}

/// Short queries that would exhaust a node's stack, time or memory.
fn greedy_queries() -> Vec<(&'static str, String)> {
    let nested = |open: &str, close: &str, levels: usize| format!("{}{}", open.repeat(levels), close.repeat(levels));
    let spread = |levels: usize, times: usize| {
        let fragment = |level: usize| {
            let next = format!("...f{} ", level + 1).repeat(times);
            format!("fragment f{level} on Query {{ {next} }} ")
        };
        let fragments: String = (0..levels).map(fragment).collect();
        format!("{{ ...f0 }} {fragments} fragment f{levels} on Query {{ __typename }}")
    };
    let arguments: String = (0..5_000).map(|n| format!("b{n}:1 ")).collect();
    let of_fragments: String = (0..1_000).map(|n| format!("fragment f{n} on Query {{ ...f{} }} ", n + 1)).collect();
    let decide = |content: String| {
        format!(
            "mutation {{ achieveConsensus(title: \"a\", description: \"\", type: \"decision\", content: {content}) {{ status }} }}"
        )
    };
    vec![
        ("too_deep", decide(format!("{}1{}", "{a:".repeat(1_000), "}".repeat(1_000)))),
        ("too_deep", decide(nested("[", "]", 2_000))),
        ("too_deep", format!("{{ proposals(limit: {}) }}", nested("[", "]", 1_000))),
        ("too_deep", format!("{{ proposals(limit: {}) }}", nested("[", "]", 30_000))),
        ("too_deep", format!("{{ proposals(limit: {} }}", "[".repeat(60_000))),
        ("too_deep", format!("{{ proposals(limit: {}1{}) }}", "{a:".repeat(10_000), "}".repeat(10_000))),
        ("too_deep", format!("query($a: {}Int{}) {{ status }}", "[".repeat(20_000), "]".repeat(20_000))),
        ("too_deep", nested("{a", "}", 20_000)),
        ("too_deep", nested("{...", "}", 12_000)),
        ("too_deep", nested("{a@b(c:[", "])}", 5_000)),
        ("too_deep", spread(40, 2)),
        ("too_much", spread(30, 2)),
        ("too_much", spread(8, 100)),
        ("too_deep", "{ status } fragment f on Query { ...f ...f }".to_owned()),
        ("too_deep", format!("{{ status }} {of_fragments}")),
        ("too_much", format!("{{ a({arguments}) {} }}", "a ".repeat(5_000))),
        ("too_much", format!("{{ {} }}", "a".repeat(60_000))),
        ("invalid_query", format!("{{ a(b: \"\"\"{}) }}", "[".repeat(30_000))),
    ]
}

#[tokio::test]
async fn expensive_queries_are_refused_quickly() {
    let world = ApiWorld::with_settings(|settings| {
        settings.public_url = Some("https://aegis".to_owned());
    });
    let world = world.await;
    for (code, query) in greedy_queries() {
        let begun = Instant::now();
        let request = world.post("//graphql").json(&json!({"query": query}));
        let answer = request.send().await.ok(200);
        let shown: String = query.chars().take(80).collect();
        assert_eq!(answer["errors"][0]["extensions"]["code"], code, "{shown}: {answer}");
        assert_eq!(answer["data"], Value::Null, "{shown}");
        assert!(begun.elapsed() < PATIENCE, "{shown}");
    }
    world.read("/status").await;
}
