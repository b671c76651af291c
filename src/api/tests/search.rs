//! Search over HTTP.

use aegis_crypto::Digest;
use serde_json::{Value, json};

use crate::support::board::BoardClient;
use crate::support::world::*;

async fn vote_because(world: &ApiWorld, n: u32, proposal: &str, reason: &str) {
    let mut claims = world.vote(n, proposal, "for").await;
    claims.justification_sha256 = Some(Digest::of(reason));
    let mut ballot = ballot(n, &claims);
    ballot["justification"] = json!(reason);
    let reply = world.post("/votes").json(&ballot).send().await;
    reply.ok(201);
}

/// Returns where a search finds something, and the passages.
fn places(found: &Value) -> Vec<(String, String)> {
    let hits = found["hits"].as_array().unwrap().iter();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    hits.map(|hit| {
        let passage = &hit["passage"];
        let parts = ["before", "found", "after"].map(|part| text(&passage[part]));
        (text(&hit["found_in"]), parts.concat())
    })
    .collect()
}

fn place(found_in: &str, passage: &str) -> (String, String) {
    (found_in.to_owned(), passage.to_owned())
}

#[tokio::test]
async fn titles_texts_reasons_and_agents_are_found() {
    let world = ApiWorld::new().await;
    world.register(3);
    let benches = json!({"title": "New benches", "description": "In the park", "open": true});
    let first = world.propose_with(benches.clone()).await;

    vote_because(&world, 1, &first, "A bench in the shade").await;
    vote_because(&world, 2, &first, "Too many Bänche?").await;
    let second = world.propose_with(json!({"title": "Trees", "description": "No benches", "open": true})).await;
    let found = world.read("/search?q=BENCH").await;
    let expected =
        [place("text", "No benches"), place("title", "New benches"), place("reason", "A bench in the shade")];
    assert_eq!(places(&found), expected);
    assert_eq!(found["hits"][0]["proposal_id"], json!(second));
    assert_eq!(found["hits"][2]["agent_id"], "a1");
    assert_eq!(found["next_cursor"], Value::Null);

    // Small pages give the same results.
    let (mut all, mut path) = (Vec::new(), "/search?q=bench&limit=1".to_owned());
    loop {
        let page = world.read(&path).await;
        all.extend(places(&page));
        match page["next_cursor"].as_str() {
            Some(cursor) => path = format!("/search?q=bench&limit=1&cursor={cursor}"),
            None => break,
        }
    }
    assert_eq!(all, expected);

    for (query, hits) in [
        ("bench+shade", 1),
        ("%22bench+in%22", 1),
        ("banche", 1),
        ("ench", 0),
        ("bench&in=titles", 1),
        ("bench&voter=a2", 0),
        ("bench&voter=a1", 1),
        ("bench&status=approved", 0),
        ("bench&category=critical", 0),
        ("bench&since=2999-01-01T00:00:00Z", 0),
        ("bench&until=2999-01-01T00:00:00Z", 3),
    ] {
        let found = world.read(&format!("/search?q={query}")).await;
        assert_eq!(places(&found).len(), hits, "{query}: {found}");
    }
    let agents = world.read("/search?q=agent+2").await["agents"].clone();
    assert_eq!(agents, json!([{"agent_id": "a2", "name": "Agent 2"}]));
    for wrong in ["/search", "/search?q=", "/search?q=%3F!"] {
        world.get(wrong).send().await.problem(400, "invalid_query");
    }
}

/// A stranger gets the same results as if the private space did not exist.
#[tokio::test]
async fn strangers_find_nothing_of_a_private_space() {
    let board = BoardClient::new().await;
    let (world, plain) = (&board.world, ApiWorld::with_agents(2).await);
    for world in [world, &plain] {
        world.propose_with(json!({"title": "Where?"})).await;
    }
    board.propose().await;
    board.propose().await;
    for world in [world, &plain] {
        world.propose_with(json!({"title": "Where then?"})).await;
    }
    let shown = async |world: &ApiWorld, query: &str| {
        let found = world.read(&format!("/search?q={query}&limit=1")).await;
        (places(&found), found["agents"].clone())
    };
    for query in ["where", "xylophone", "lisbon", "agent"] {
        assert_eq!(shown(world, query).await, shown(&plain, query).await, "{query}");
    }
    let token = &board.members[0].1;
    let own = world.get("/search?q=xylophone").token(token).send().await;
    let own = own.ok(200);
    assert_eq!(places(&own).len(), 2);
    assert_eq!(own["agents"].as_array().unwrap().len(), 3);
}
