//! A follower applies each verdict in order, whatever happens to the cluster and to itself.

use std::fs;
use std::process::{Command, Output, Stdio};

use futures::{StreamExt as _, stream};
use serde_json::{Value, json};

use crate::support::cluster::{PATIENCE, bin, client, eventually};
use crate::support::four::Four;
use crate::support::running::Running;
use crate::support::server::serve_all;

const API: &str = "/api/v1/consensus";
const ROUNDS: usize = 4;
const VERDICTS_PER_ROUND: usize = 250;

/// Repeats a write at one node after another. It takes effect once.
async fn post(four: &Four, path: &str, key: &str, body: &Value) -> Value {
    let (token, http) = (fs::read_to_string(four.path("c/operator/admin.token")).unwrap(), client(PATIENCE));
    let mut endpoints = four.endpoints().into_iter().cycle();
    let answer = eventually("a write is acknowledged", || {
        let request = http.post(format!("{}{API}{path}", endpoints.next().unwrap())).json(body);
        let sent = request.bearer_auth(token.trim()).header("idempotency-key", key).send();
        async { sent.await.ok()?.error_for_status().ok()?.json().await.ok() }
    });
    answer.await
}

/// Votes that last a second end without a quorum, and so are final at once.
async fn end_proposals(four: &Four, round: usize, count: usize) {
    let document =
        json!({"title": "T", "description": "", "type": "decision", "content": {}, "open": true, "voting_period_s": 1});
    let propose = async |at| drop(post(four, "/proposals", &format!("{round}-{at}"), &document).await);
    stream::iter(0..count).for_each_concurrent(8, propose).await;
}

/// A node that leaves the second verdict out of each page, and the only one of a short page.
fn liar(honest: String) -> String {
    let (runtime, http) = (tokio::runtime::Handle::current(), client(PATIENCE));
    serve_all(move |_, path, _| {
        let request = http.get(format!("{honest}{}", path.replace("wait=", "limit=9&wait=")));
        let mut page: Value = runtime.block_on(async { request.send().await.ok()?.json().await.ok() })?;
        let verdicts = page["verdicts"].as_array_mut().filter(|verdicts| !verdicts.is_empty())?;
        verdicts.remove(usize::from(verdicts.len() > 2));
        Some(("200 OK", "content-type: application/json\r\n", page.to_string()))
    })
}

fn follower(four: &Four, endpoints: &[String], program: &str) -> Command {
    let mut command = Command::new(bin());
    command.args(["verdict", "follow", "--all", "--exec", program, "--cursor", &four.path("cursor"), "--timeout", "4"]);
    command.args(["--genesis", &four.path("genesis.json"), "--endpoint", &endpoints.join(",")]).stdin(Stdio::null());
    command
}

/// Returns the ids that the program has got. One that comes again at once counts once.
fn applied(four: &Four) -> Vec<String> {
    let lines = fs::read_to_string(four.path("applied")).unwrap_or_default();
    let verdicts = lines.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let mut ids = Vec::from_iter(verdicts.map(|verdict| verdict["id"].as_str().unwrap().to_owned()));
    ids.dedup();
    ids
}

async fn await_applied(four: &Four, count: usize) {
    eventually("the follower has applied the verdicts", async || (applied(four).len() >= count).then_some(())).await;
}

fn failure(output: &Output) -> (Option<i32>, String) {
    (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_applies_a_thousand_verdicts_in_order_and_stops_at_a_restore() {
    let mut four = Four::start().await;
    fs::copy(four.path("c/genesis.json"), four.path("genesis.json")).unwrap();
    let endpoints = [vec![liar(four.endpoints()[3].clone())], four.endpoints()[..3].into()].concat();
    let program = format!("cat >> {}", four.path("applied"));
    let (snapshot, all) = (four.path("snapshot"), ROUNDS * VERDICTS_PER_ROUND);

    for round in 0..ROUNDS {
        let _killed = Running(follower(&four, &endpoints, &program).spawn().unwrap());
        end_proposals(&four, round, VERDICTS_PER_ROUND).await;
        let leader = eventually("there is a leader", async || four.ask(&["status", "-o", "json"])?["leader"].as_u64());
        let leader = usize::try_from(leader.await).unwrap();
        four.kill(leader);
        await_applied(&four, round * VERDICTS_PER_ROUND + VERDICTS_PER_ROUND / 2).await;
        four.start_node(leader);
        four.ok(&["proposal", "verdict", &format!("prop_{}", (round + 1) * VERDICTS_PER_ROUND), "--wait"]);
    }
    let running = Running(follower(&four, &endpoints, &program).spawn().unwrap());
    await_applied(&four, all).await;
    four.ok(&["snapshot", "save", &snapshot]);

    let change = four.ask(&["-o", "json", "committee", "rotate-key", "node-4", "--out", &four.path("new.pem")]);
    four.approve(change.unwrap()["proposal_id"].as_str().unwrap());
    end_proposals(&four, ROUNDS, 2).await;
    await_applied(&four, all + 2).await;
    assert_eq!(applied(&four), Vec::from_iter((1..=all + 2).map(|number| format!("0/default/{number}"))));
    running.interrupt().await;

    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    four.restore(&snapshot, &keys);
    four.start_all().await;
    let (code, said) = failure(&follower(&four, &endpoints, &program).output().unwrap());
    assert!(code == Some(5) && said.contains("has lost the verdicts 0/default/1001 to 0/default/1002"), "{said}");
    let incarnation = said.split_whitespace().last().unwrap();
    end_proposals(&four, ROUNDS + 1, 1).await;
    let (code, said) =
        failure(&follower(&four, &endpoints, "false").args(["--accept-restore", incarnation]).output().unwrap());
    assert!(code == Some(1) && said.contains("the program has failed for verdict"), "{said}");
    let _running = Running(follower(&four, &endpoints, &program).spawn().unwrap());
    await_applied(&four, all + 3).await;
    assert_eq!(applied(&four)[all + 2], format!("{incarnation}/default/1001"));
}
