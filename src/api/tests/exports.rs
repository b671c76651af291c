//! Checks what each table declares about the export of an agent.

use std::collections::BTreeSet;
use std::time::Duration;

use aegis_client::Client;
use aegis_ledger::duties::Person;
use aegis_ledger::*;
use aegis_testkit::samples::played;
use aegis_testkit::scene::{AUTHOR, STRANGER, Scene};
use serde_json::{Value, json};

use crate::support::node::TestNodeState;
use crate::support::world::*;

async fn export(world: &ApiWorld, agent: &AgentId) -> Vec<Value> {
    drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
    let endpoints = [format!("http://{}", world.address)];
    let token = ADMIN.to_owned().into();
    let client = Client::new(&endpoints, Some(&token), None, Duration::from_secs(60)).unwrap();
    client.export_agent(agent).await.unwrap()
}

fn has(export: &[Value], kind: &str) -> bool {
    export.iter().any(|record| record["kind"] == kind)
}

/// Returns the agents of the scene's space whose ids are in a row.
fn named(scene: &Scene, row: &[u8]) -> Vec<AgentId> {
    let row = String::from_utf8_lossy(row);
    let is_named = |id: &AgentId| {
        let mut rests = row.split(id.as_str()).skip(1);
        rests.any(|rest| !rest.starts_with(|it: char| it.is_ascii_digit()))
    };
    let agents = (AUTHOR..STRANGER).map(|n| scene.id(scene.place, n));
    agents.filter(is_named).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_has_the_rows_that_the_tables_declare() {
    let mut wrong = BTreeSet::new();
    for played in played() {
        let (kind, scene) = (played.operation.kind, &played.after);
        let world = ApiWorld::new().await;
        let mut later = scene.world.again();
        // Nobody reads the evidence of a hidden vote before its end.
        while kind == "analyse" && later.status(scene.proposal) == Status::Voting {
            later.end_round(scene.proposal);
        }
        *world.node.state.lock().unwrap() =
            TestNodeState { ledger: later.ledger, tables: later.tables, index: later.index };
        let tables = &scene.world.tables;
        for (table, key, value) in tables.written_since(&played.before.world.tables) {
            let agents = named(scene, &[key, b" ", value].concat());
            match table.person() {
                _ if agents.is_empty() => {}
                Person::Omitted(_) => {}
                Person::None => wrong.extend([format!("{table:?} names an agent")]),
                Person::Exported(exported) => {
                    let mut is_found = false;
                    for agent in &agents {
                        is_found = is_found || has(&export(&world, agent).await, exported);
                    }
                    wrong.extend((!is_found).then(|| format!("no {exported} for {table:?} after {kind}")));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Drafts and comments are stored outside of the tables. So are the folders of the registrar and the notifier, which no
/// node can read.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_has_drafts_and_comments() {
    let world = ApiWorld::with_agents(2).await;
    let token = world.token("a1").await;
    let proposal = world.propose().await;
    for path in ["/drafts", &format!("/proposals/{proposal}/comments")] {
        let request = world.post(path).token(&token).json(&json!({"text": "oak"}));
        let reply = request.send().await;
        assert!(reply.status.is_success(), "{reply:?}");
    }
    let own = export(&world, &id(1)).await;
    assert!(has(&own, "draft") && has(&own, "comment"), "{own:?}");
    let other = export(&world, &id(2)).await;
    assert!(!has(&other, "draft") && !has(&other, "comment") && !has(&other, "token"));
}
