//! No route, query, event or page reveals the answers of a hidden vote.

use aegis_ledger::Level;
use serde_json::{Value, json};

use crate::support::world::*;

/// Replaces digests. Digests differ between the compared worlds, but do not reveal votes, since a signature is part of
/// the hashed data.
fn without_digests(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    while let Some(at) = rest.find(|char: char| char.is_ascii_hexdigit()) {
        let (before, found) = rest.split_at(at);
        let end = found.find(|char: char| !char.is_ascii_hexdigit());
        let (digits, after) = found.split_at(end.unwrap_or(found.len()));
        plain.push_str(before);
        plain.push_str(if digits.len() == 64 { "DIGEST" } else { digits });
        rest = after;
    }
    plain + rest
}

/// All answers of a node during a hidden vote in which the agents have made these choices.
async fn shown(answers: [&str; 3]) -> Vec<(String, String)> {
    let public_url = Some("https://aegis".to_owned());
    let node = crate::support::node::TestNode::new(genesis_with(0));
    // All compared worlds have the same time.
    let now = &node.now;
    now.store(1_800_000_000_000, std::sync::atomic::Ordering::SeqCst);
    let world = ApiWorld::over(node, |settings| settings.public_url = public_url).await;
    world.raise(Level::LATEST);
    world.register(5);
    let metadata = json!({"aegis": {"results": "at_end"}});
    let document = json!({"open": true, "metadata": metadata});
    let id = world.propose_with(document).await;
    for (n, answer) in (1..).zip(answers) {
        let reason = format!("because I am {answer} it");
        let mut claims = world.vote(n, &id, answer).await;
        claims.justification_sha256 = Some(aegis_crypto::Digest::of(&reason));
        let mut ballot = ballot(n, &claims);
        ballot["justification"] = json!(reason);
        world.post("/votes").json(&ballot).send().await.ok(201);
    }
    let tokens = [None, Some(world.token("a4").await), Some(ADMIN.to_owned())];
    let document = world.read("//openapi.json").await;
    let mut shown = Vec::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        // Leave out streams, which do not end, and metrics, which all tests share. Other tests check both.
        if methods.get("get").is_none() || ["/events", "/metrics"].iter().any(|it| path.ends_with(it)) {
            continue;
        }
        let path = path.strip_prefix("/api/v1/consensus");
        let Some(path) = path else { continue };
        let named = match path.split('/').nth(1).unwrap() {
            "votes" => "vote_1_1",
            "agents" => "a1",
            "policies" => "standard",
            _ => &id,
        };
        let path = path.replace("{id}", named).replace("{name}", named);
        for token in &tokens {
            let request = match token {
                Some(token) => world.get(&path).token(token),
                None => world.get(&path),
            };
            let answer = request.send().await;
            let mut text = String::from_utf8_lossy(&answer.body).into_owned();
            // The position in the list of comments is a random id of the process, and the time.
            if let Some((before, position)) = text.split_once("\"next\":\"")
                && path == "/comments"
            {
                text = format!("{before}{}", position.split_once('"').unwrap().1);
            }
            shown.push((format!("{path} {}", answer.status), without_digests(&text)));
        }
    }
    let query = "{ proposals { proposals { votes { for against abstain total } hidden listVotes { votes { \
                 voter vote justification } } results { hidden results { breakdown { for against } } } } } }";
    let request = world.post("//graphql").token(ADMIN);
    let graph = request.json(&json!({"query": query})).send().await.ok(200);
    assert!(graph["errors"].is_null(), "{graph}");
    shown.push(("graph".to_owned(), graph.to_string()));
    let mut stream = crate::support::events::SseReader::new(&world, "?from=0.0", "").await;
    let mut socket = crate::support::events::TestSubscriber::new(&world, "?from=0.0").await;
    for events in [stream.events(4).await, socket.events(4).await] {
        let text = serde_json::to_string(&events).unwrap();
        shown.push(("events".to_owned(), without_digests(&text)));
    }
    let cookie = crate::pages::cookie(&world, 4, "a4").await;
    for path in PAGES {
        for cookie in ["", &cookie] {
            let (status, html) = crate::pages::page(&world, path, cookie).await;
            // Only the time that is left follows the real clock.
            let parts = html.split('<').filter(|it| !it.contains(" left.") && !it.contains("data-version"));
            shown.push((format!("{path} {status}"), without_digests(&parts.collect::<String>())));
        }
    }
    assert!(shown.len() > 150, "{}", shown.len());
    shown
}

/// The pages that could show something of the first vote.
const PAGES: [&str; 11] = [
    "/",
    "/prop_1",
    "/prop_1/votes",
    "/prop_1/not-voted",
    "/prop_1?seen=",
    "/prop_1/count.csv",
    "/decisions",
    "/minutes?from=2020-01-01&to=2099-01-01",
    "/members/a1",
    "/search?q=against",
    "/search/results.csv?q=against",
];

/// All answers of the node are the same, no matter how the agents voted.
#[tokio::test]
async fn answers_do_not_reveal_hidden_votes() {
    let one = shown(["for", "for", "against"]).await;
    let other = shown(["against", "abstain", "for"]).await;
    assert_eq!(one.len(), other.len());
    for (one, other) in one.iter().zip(&other) {
        assert_eq!(one, other);
    }
    let votes = one.iter().find(|(path, _)| path.starts_with("/proposals/prop_1/votes"));
    let votes: Value = serde_json::from_str(&votes.unwrap().1).unwrap();
    assert_eq!(votes["votes"][2]["voter"], "a3", "the list does not show who has voted");
}
