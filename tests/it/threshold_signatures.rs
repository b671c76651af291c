//! Threshold signatures on real nodes that die, restart and are restored. A JWT library checks them.

use std::process::Command;

use serde_json::{Value, json};

use crate::cluster::{aegis_ok, bin, client, eventually};
use crate::four::Four;
use crate::monitoring::project;
use crate::seal::{aegis, approve, define, printed};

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
    let seal = r#"seal deploy --action {"release":"1.4"} --for 1h --detach"#;
    let id = printed(aegis(four, seal));
    approve(four, &id);
    let path = format!("/proposals/{id}");
    read(four, &path, |it| it["status"] == "implementation").await;
    id
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_library_accepts_tokens_that_were_signed_despite_restarts_and_after_a_restore() {
    let mut four = Four::start().await;
    printed(aegis(&four, "act allow-signers"));
    let committee = read(&four, "/committee", |it| it["epoch"] == 0).await;
    assert_eq!(committee["joint_keys"], Value::Null);
    define(
        &four,
        "create",
        "deploy",
        "--kind jwt --of a,b,c --audience ci",
    )
    .await;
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
    let statement = printed(aegis(&four, &format!("seal decisions {id}")));
    let statement = verified(&four, "decisions", &statement, 0).await;
    assert_eq!(statement["statement"]["outcome"], "approved");

    let verifier = std::env::var("AEGIS_OLDER_BINARY").unwrap_or_else(|_| bin().to_owned());
    for proposal in ["prop_1", &id] {
        let bundle = four.path(&format!("{proposal}.bundle"));
        printed(aegis(
            &four,
            &format!("proposals bundle {proposal} --out {bundle}"),
        ));
        let words = ["verify", "--bundle", &bundle, "--genesis"];
        let mut verify = Command::new(&verifier);
        printed(
            verify
                .args(words)
                .arg(four.path("c/genesis.json"))
                .output()
                .unwrap(),
        );
    }

    let snapshot = four.path("snapshot");
    printed(aegis(&four, &format!("snapshot save {snapshot}")));
    four.kill_all();
    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    let operator = four.path("c/operator");
    let mut words = vec!["restore", &snapshot, "--operator", &operator];
    words.extend(["--host", four.host()]);
    words.extend(keys.iter().flat_map(|key| ["--seat-key", key.as_str()]));
    let said = aegis_ok(&words);
    assert!(said.contains("every signer gets a new key"), "{said}");
    four.start_all().await;
    let id = approved_request(&four).await;
    let new_token = printed(aegis(&four, &format!("seal --resume {id}")));
    assert_eq!(verified(&four, "deploy", &new_token, 0).await["sub"], id);
    let old = verified(&four, "deploy", token, 0).await;
    assert_eq!(old["error"], "ERR_JWKS_NO_MATCHING_KEY");
}
