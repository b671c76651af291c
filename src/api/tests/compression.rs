//! Answers are compressed on request.

use std::io::Read as _;

use flate2::read::GzDecoder;
use serde_json::json;

use crate::support::client::{ServerReply, TestRequest};
use crate::support::events::SseReader;
use crate::support::world::*;

async fn gzip(request: TestRequest) -> ServerReply {
    request.header("accept-encoding", "br, gzip;q=0.5").send().await
}

fn is_compressed(reply: &ServerReply) -> bool {
    assert!(reply.status.is_success(), "{reply:?}");
    reply.headers.contains_key("content-encoding")
}

#[tokio::test]
async fn a_long_list_is_compressed_only_on_request() {
    let world = ApiWorld::with_agents(1).await;
    for _ in 0..100 {
        world.admin("/proposals", &document(json!({}))).await.ok(201);
    }
    let list = || world.get("/proposals?limit=100");
    let (plain, packed) = (list().send().await, gzip(list()).await);
    assert_eq!(plain.header("content-length"), plain.body.len().to_string());
    assert_eq!((packed.header("content-encoding"), plain.header("vary")), ("gzip", "accept-encoding"));
    let mut unpacked = Vec::new();
    GzDecoder::new(&packed.body[..]).read_to_end(&mut unpacked).unwrap();
    assert!(unpacked == plain.body && packed.body.len() < plain.body.len() / 8);

    assert!(!is_compressed(&list().header("accept-encoding", "gzip;q=0").send().await));
    for accepted in ["identity;q=0", "*;q=0", "br, *;q=0", "gzip;q=0, identity;q=0"] {
        assert!(!is_compressed(&list().header("accept-encoding", accepted).send().await), "{accepted}");
    }
    assert!(is_compressed(&list().header("accept-encoding", "identity;q=0, GZIP").send().await));
    assert!(!is_compressed(&gzip(world.get("/proposals/prop_1/document")).await));
    for (site, expected) in [("none", true), ("same-origin", true), ("same-site", false), ("cross-site", false)] {
        let list = gzip(list().header("sec-fetch-site", site)).await;
        assert_eq!(is_compressed(&list), expected, "{site}");
    }
}

#[tokio::test]
async fn writes_events_and_snapshots_are_not_compressed() {
    let world = ApiWorld::new().await;
    let agents = (1..=50).map(|n| json!({"name": "Member", "type": "human", "public_key": jwk(n)}));
    let batch = json!({"agents": Vec::from_iter(agents)});
    let registered = gzip(world.post("/agents/batch").token(ADMIN).json(&batch)).await;
    assert!(!is_compressed(&registered) && registered.body.len() > 1_200);
    assert!(!is_compressed(&gzip(world.get("/cluster/snapshot/stream").token(ADMIN)).await));
    world.propose().await;
    let mut reader = SseReader::new(&world, "?from=0.0", "accept-encoding: gzip\r\n").await;
    assert_eq!(reader.events(1).await[0]["type"], "proposal_created");
}
