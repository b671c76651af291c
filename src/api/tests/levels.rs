//! A node serves no clients below level 9.

use std::collections::BTreeSet;

use aegis_ledger::Level;
use http::Method;
use serde_json::json;

use crate::support::client::TestRequest;
use crate::support::events::TestSubscriber;
use crate::support::world::{ADMIN, ApiWorld};

/// An operator needs these to see the state, to save a backup, and to let the level rise.
const AT_EVERY_LEVEL: [&str; 25] = [
    "GET /docs",
    "GET /docs/",
    "GET /docs/{file}",
    "GET /health",
    "GET /livez",
    "GET /metrics",
    "GET /openapi.json",
    "GET /readyz",
    "GET /status",
    "GET /status/nodes",
    "GET /genesis",
    "GET /committee",
    "GET /erasures",
    "GET /cluster/settings",
    "GET /cluster/log",
    "GET /cluster/logs",
    "GET /cluster/snapshot",
    "GET /cluster/snapshot/stream",
    "GET /cluster/drafts",
    "GET /cluster/drafts/deletions",
    "POST /cluster/backups",
    "POST /cluster/level",
    "POST /cluster/level/hold",
    "POST /cluster/transfer-leader",
    "DELETE /cluster/members/{id}",
];

#[tokio::test]
async fn below_level_9_only_an_operator_is_served() {
    let world = ApiWorld::begin(Level::Eight, 0, |_| ()).await;
    let (document, index) = (world.read("//openapi.json").await, world.node.index());
    let mut served = BTreeSet::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for method in methods.as_object().unwrap().keys() {
            let method: Method = method.to_uppercase().parse().unwrap();
            let request =
                TestRequest::new(world.address, method.clone(), &format!("/{}", path.replace(['{', '}'], "")));
            let reply = if matches!(method, Method::POST | Method::PUT) { request.json(&json!({})) } else { request }
                .token(ADMIN)
                .send()
                .await;
            if reply.status == 503 && reply.json()["code"] == "level_not_served" {
                assert_ne!(reply.json()["may_take_effect"], true);
            } else {
                served.insert(format!("{method} {}", path.trim_start_matches("/api/v1/consensus")));
            }
        }
    }
    assert_eq!(served, BTreeSet::from(AT_EVERY_LEVEL.map(str::to_owned)));
    assert_eq!(world.node.index(), index);
    assert!(TestSubscriber::try_new(&world, "").await.is_err());
    let detail = world.get("/proposals?consistency=stale").send().await.problem(503, "level_not_served");
    assert!(
        detail.contains("level 8")
            && detail.contains("`aegis cluster level release`, and then `aegis cluster level raise`"),
        "{detail}"
    );

    world.raise(Level::Nine);
    world.read("/proposals").await;
    TestSubscriber::new(&world, "").await;
}
