//! The tools for language models.

use serde_json::json;

use crate::support::client::ServerReply;
use crate::support::world::*;

async fn initialize(world: &ApiWorld, accept: Option<&str>) -> ServerReply {
    let client = json!({"name": "client", "version": "1"});
    let call = json!({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params":
        {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client}});
    let mut request = world.post("//mcp").json(&call);
    if let Some(accept) = accept {
        request = request.header("accept", accept);
    }
    request.send().await
}

#[tokio::test]
async fn clients_may_accept_json_or_any_type() {
    let url = Some("https://aegis".to_owned());
    let world = ApiWorld::with_settings(|settings| settings.public_url = url).await;
    for accept in [None, Some("*/*"), Some("application/json"), Some("application/json, text/event-stream")] {
        let answer = initialize(&world, accept).await.ok(200);
        assert_eq!(answer["result"]["serverInfo"]["name"], "aegis", "{accept:?}");
    }
    assert_eq!(initialize(&world, Some("text/html")).await.status, 406);
}
