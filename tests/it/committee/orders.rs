//! Signed commands with real processes: the command line signs them, every node of a cluster with a committee carries
//! them out, and a token alone is not enough.

use reqwest::{Method, StatusCode};
use serde_json::json;

use crate::support::cluster::{Cluster, eventually};

/// Runs a command that must fail with this code, and returns what it printed.
fn fails(cluster: &Cluster, words: &[&str], code: i32) -> String {
    let output = cluster.cli(words);
    assert_eq!(output.status.code(), Some(code), "{words:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[tokio::test]
async fn the_command_line_signs_orders_and_every_node_obeys_them() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(3).await;
    let operator = cluster.data().join("operator");
    let file = |name: &str| operator.join(name).display().to_string();
    let draft = |title: &str| cluster.cli_ok(&["propose", "--quiet", "--title", title]);

    // This order is signed with the administrator's key, which is in the same folder as its token.
    let proposal = draft("A");
    let proposal = proposal.trim();
    for (step, status) in [("review", "review"), ("open", "voting"), ("cancel", "cancelled")] {
        let output = cluster.cli_ok(&["proposals", step, proposal]);
        assert_eq!(output, format!("{proposal} {status}\n"));
    }
    // This order is signed with a key that the command names.
    let registrar = file("registrar.pem");
    let remove = ["agent", "remove", "a3", "--registrar-key", &registrar];
    assert_eq!(cluster.cli_ok(&remove), "Removed a3.\n");
    let output = fails(&cluster, &["agent", "remove", "a3"], 1);
    assert!(output.contains("agent_removed"), "{output}");
    // This order is signed by an oracle, which the registrar attests.
    let oracle = cluster.dir.path().join("oracle.pem").display().to_string();
    cluster.cli_ok(&["keygen", &oracle]);
    cluster.cli_ok(&[
        "agent",
        "register",
        "oracle",
        "--type",
        "oracle",
        "--key",
        &oracle,
        "--registrar-key",
        &registrar,
    ]);
    let report = [
        "agent",
        "report",
        "a1",
        "--phi",
        "0.5",
        "--coherence",
        "1",
        "--stability",
        "0",
        "--divergence",
        "0.25",
        "--consciousness-level",
        "0.75",
    ];
    let by = |id: &'static str, key: &str| {
        let words = report.iter().copied();
        let words: Vec<_> = words.chain(["--agent", id, "--key", key]).collect();
        cluster.cli(&words)
    };
    assert!(by("oracle", &oracle).status.success());
    assert_eq!(by("a1", &oracle).status.code(), Some(1), "a key that does not belong to a1 was accepted");
    let (_, shown) = cluster.get(2, "/agents/a1").await;
    assert_eq!(shown["report"]["consciousness_level"], json!(0.75));

    // Every node accepts a signed command, and none accepts a token alone.
    let other = draft("B");
    let other = other.trim();
    for node in 1..=4 {
        for (method, path) in
            [(Method::POST, format!("/proposals/{other}/cancel")), (Method::DELETE, "/agents/a1".to_owned())]
        {
            let answer = cluster.request(method, node, &path).send().await.unwrap();
            assert_eq!(answer.status(), StatusCode::UNAUTHORIZED, "node {node}");
            let problem: serde_json::Value = answer.json().await.unwrap();
            assert_eq!(problem["code"], "signature_required");
        }
    }
    let witness = cluster.root(4);
    cluster.cli_ok(&["--endpoint", &witness, "proposals", "cancel", other]);

    // Somebody who has a token but no key is told which key is needed.
    let token = cluster.dir.path().join("token");
    std::fs::copy(cluster.token_file(), &token).unwrap();
    let token = token.display().to_string();
    let words = ["--token-file", &token, "agent", "remove", "a1"];
    let output = fails(&cluster, &words, 2);
    assert!(output.contains("--administrator-key FILE"), "{output}");

    // Nothing more is written once both results are certified.
    for (node, ended) in (1..=4).flat_map(|node| [(node, proposal), (node, other)]) {
        let path = format!("/proposals/{ended}/certificate?consistency=stale");
        eventually("both results are certified", async || {
            let (status, _) = cluster.get(node, &path).await;
            (status == StatusCode::OK).then_some(())
        })
        .await;
    }
    cluster.assert_states_agree().await;
}
