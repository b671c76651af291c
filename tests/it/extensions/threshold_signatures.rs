//! Threshold signatures on real nodes that die, restart and are restored. A JWT library checks them, and a relay casts
//! them as ballots.

use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::extensions::seal::{aegis, approve, assert_fails, command, define, printed};
use crate::support::cluster::{aegis_ok, bin, client, eventually};
use crate::support::files::project;
use crate::support::four::Four;
use crate::support::running::Running;

/// Returns the URL of a path on node 1, which runs all the time.
fn url(four: &Four, path: &str) -> String {
    format!("{}/api/v1/consensus{path}", four.endpoints()[0])
}

/// Reads a path until its answer meets the condition.
async fn read(four: &Four, path: &str, condition: impl Fn(&Value) -> bool) -> Value {
    let http = client(std::time::Duration::from_secs(30));
    eventually(path, async || {
        let answer = http.get(url(four, path)).send().await.ok()?;
        answer.json().await.ok().filter(&condition)
    })
    .await
}

/// Returns the claims of a token as a verifier sees them after `seconds`, or the error.
async fn verified(four: &Four, signer: &str, token: &str, seconds: u32) -> Value {
    let jwks = url(four, &format!("/signers/{signer}/jwks"));
    eventually("the library gets the key set", async || {
        let mut node = Command::new("node");
        node.arg(project("tests/clients/jwt.mjs"));
        let output = node.args([&jwks, token, &seconds.to_string()]).output();
        let answer: Value = serde_json::from_str(&printed(output.unwrap())).unwrap();
        // The library reports any status but 200 with this code.
        (answer["error"] != "ERR_JOSE_GENERIC").then_some(answer)
    })
    .await
}

async fn approved_request(four: &Four) -> String {
    let seal = r#"signer request deploy --action {"release":"1.4"} --for 1h --detach"#;
    if !std::fs::exists(four.path("a.token")).unwrap() {
        printed(aegis(four, "token create --agent a --out a.token"));
    }
    let id = printed(aegis(four, &format!("{seal} --token-file a.token")));
    approve(four, &id);
    let path = format!("/proposals/{id}");
    read(four, &path, |it| it["status"] == "implementation").await;
    id
}

fn start_as_relay(four: &Four, line: &str) -> Running {
    let mut command = command(four, &format!("federation {line} --agent a --key a.pem"));
    Running(command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap())
}

/// Waits until the relay has a proposal with this title on which the members can vote.
async fn asked_by_relay(four: &Four, title: &str) -> String {
    let find = |list: &Value| {
        let mut proposals = list["proposals"].as_array()?.iter();
        let found = proposals.find(|it| it["title"] == title)?;
        found["proposal_id"].as_str().map(str::to_owned)
    };
    let path = "/proposals?status=voting&author=a";
    find(&read(four, path, |list| find(list).is_some()).await).unwrap()
}

fn propose_to_body(four: &Four, title: &str) -> String {
    let propose = format!("propose --quiet --open --title {title} --electorate north,b");
    printed(aegis(four, &propose))
}

/// Creates a body whose parent is its own space. Returns a proposal on which its ballot is signed, but not cast.
async fn body_with_signed_ballot(four: &Four) -> String {
    let unknown = aegis(four, "signer create north --kind ballot --of a,b,c --relay x");
    assert_fails(&unknown, 3, "there is no agent x");
    let small = "signer create north --kind ballot --of a,b,c --relay a --secret";
    assert_fails(&aegis(four, small), 2, "needs 5 members");
    define(four, "create", "north", "--kind ballot --of a,b,c --relay a").await;
    let mut join = start_as_relay(four, "join north --registrar-key c/operator/registrar.pem");
    approve(four, &asked_by_relay(four, "Let north join its parent").await);
    assert!(join.0.wait().unwrap().success());

    let (parent, relay) = (propose_to_body(four, "Roof"), start_as_relay(four, "serve"));
    let local = asked_by_relay(four, "Roof").await;
    drop(relay);
    four.approve(&local);
    let path = format!("/proposals/{local}/signature");
    read(four, &path, |it| it["status"] == "signed").await;
    parent
}

/// Waits until the relay has cast the signed ballot, and has asked the members about the next proposal.
async fn relayed(four: &Four, parent: &str) {
    let path = format!("/proposals/{parent}/votes");
    read(four, &path, |it| it["votes"][0]["voter"] == "north").await;
    asked_by_relay(four, "Door").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_library_accepts_tokens_that_were_signed_despite_restarts_and_after_a_restore() {
    aegis_testkit::needs!("node_modules");
    let mut four = Four::start().await;
    printed(aegis(&four, "signer allow"));
    let committee = read(&four, "/committee", |it| it["epoch"] == 0).await;
    assert_eq!(committee["joint_keys"], Value::Null);
    define(&four, "create", "deploy", "--kind jwt --of a,b,c --audience ci").await;
    read(&four, "/committee", |it| {
        it["joint_keys"]["has_signing_key"] == true && it["joint_keys"]["lacking_shares"] == 0
    })
    .await;

    // Two seats commit to nonces, and cannot go on. Then one of them loses its nonces, and is needed again.
    let id = approved_request(&four).await;
    four.kill(3);
    four.kill(4);
    printed(aegis(&four, &format!("proposals execute {id}")));
    let path = format!("/proposals/{id}/signature");
    let missing = json!(["node-3", "node-4"]);
    read(&four, &path, |it| it["missing_seats"] == missing).await;
    let unsigned = four.run(&["signer", "request", "--resume", &id, "--timeout", "1"]);
    assert_eq!(unsigned.status.code(), Some(122), "{unsigned:?}");
    four.kill(2);
    four.start_node(2);
    four.start_node(4);
    let signed = read(&four, &path, |it| it["status"] == "signed").await;
    assert!(signed["notice"].as_str().unwrap().contains("reviewed"));
    let token = signed["output"].as_str().unwrap();

    let claims = verified(&four, "deploy", token, 0).await;
    assert_eq!(
        [&claims["sub"], &claims["aud"], &claims["action"]],
        [&json!(id), &json!("ci"), &json!({"release": "1.4"})]
    );
    let expired = verified(&four, "deploy", token, 7_200).await;
    assert_eq!(expired["error"], "ERR_JWT_EXPIRED");
    let of_other = verified(&four, "decisions", token, 0).await;
    assert_eq!(of_other["error"], "ERR_JWKS_NO_MATCHING_KEY");
    let statement = printed(aegis(&four, &format!("signer request decisions {id}")));
    let statement = verified(&four, "decisions", &statement, 0).await;
    assert_eq!(statement["statement"]["outcome"], "approved");

    let verifier = std::env::var("AEGIS_OLDER_BINARY").unwrap_or_else(|_| bin().to_owned());
    for proposal in ["prop_1", &id] {
        let bundle = four.path(&format!("{proposal}.bundle"));
        printed(aegis(&four, &format!("proposals bundle {proposal} --out {bundle}")));
        let words = ["verify", "--bundle", &bundle, "--genesis"];
        let mut verify = Command::new(&verifier);
        printed(verify.args(words).arg(four.path("c/genesis.json")).output().unwrap());
    }

    // The restore loses what the relay does after the snapshot. The relay keeps running, and does it again.
    let parent = body_with_signed_ballot(&four).await;
    propose_to_body(&four, "Door");
    let snapshot = four.path("snapshot");
    printed(aegis(&four, &format!("snapshot save {snapshot}")));
    let _relay = start_as_relay(&four, "serve");
    relayed(&four, &parent).await;
    four.kill_all();
    let unanswered = four.run(&["signer", "request", "--resume", &id, "--timeout", "1"]);
    assert_fails(&unanswered, 122, "no node");
    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    let operator = four.path("c/operator");
    let mut words = vec!["restore", &snapshot, "--operator", &operator];
    words.extend(["--host", four.host()]);
    words.extend(keys.iter().flat_map(|key| ["--seat-key", key.as_str()]));
    let said = aegis_ok(&words);
    assert!(said.contains("every signer gets a new key"), "{said}");
    four.start_all().await;
    relayed(&four, &parent).await;
    let id = approved_request(&four).await;
    let new_token = printed(aegis(&four, &format!("signer request --resume {id}")));
    assert_eq!(verified(&four, "deploy", &new_token, 0).await["sub"], id);
    let old = verified(&four, "deploy", token, 0).await;
    assert_eq!(old["error"], "ERR_JWKS_NO_MATCHING_KEY");

    // The restored nodes have signed before they have ever compared their tables, and still start again.
    four.kill_all();
    four.start_all().await;
}
