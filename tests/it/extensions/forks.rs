//! Mirrors that gossip about honest histories, and about two histories under the same keys.
//!
//! The nodes are honest. The fork comes from an operator who puts back a copy of their folders.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, Output};
use std::thread::JoinHandle;

use futures::future::join_all;
use serde_json::{Value, json};

use crate::extensions::mirrors::process::MirrorProcess;
use crate::support::cluster::{PATIENCE, aegis, aegis_ok, client, eventually};
use crate::support::four::Four;

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned()
}

fn copy(from: &str, to: &str) {
    let copied = Command::new("cp").args(["-a", from, to]).status();
    assert!(copied.unwrap().success());
}

/// Decides a proposal, and waits until the first node has a checkpoint that covers it.
async fn decide(four: &Four, title: &str) {
    let (_, file) = four.decide(title);
    let certificate = std::fs::read(&file).unwrap();
    // The other history has a proposal with the same id.
    std::fs::remove_file(file).unwrap();
    let certificate = aegis_crypto::Certificate::parse(&certificate).unwrap();
    let statement = aegis_ledger::Statement::parse(certificate.statement()).unwrap();
    let line = format!("\nordinal {}\n", statement.ordinal);
    let [node, ..] = four.endpoints();
    eventually("a checkpoint covers the decision", async || {
        let checkpoint = text(&aegis(&["--endpoint", &node, "audit", "checkpoint"]));
        checkpoint.contains(&line).then_some(())
    })
    .await;
}

/// Syncs a mirror once. It may end with code 5, since a restore loses decisions.
fn sync(mirror: &MirrorProcess) {
    let output = mirror.once(&[]);
    assert!(matches!(output.status.code(), Some(0 | 5)), "{}", text(&output));
}

/// Waits until `peer` has answered the mirror, and returns the mirror's status.
async fn answered(mirror: &MirrorProcess, peer: &MirrorProcess) -> Value {
    eventually("a neighbour answers", async || {
        let status = mirror.status().await?;
        let is_peer = |it: &Value| it["url"] == peer.url && it["is_answering"] == true;
        status["neighbours"].as_array()?.iter().any(is_peer).then_some(status)
    })
    .await
}

async fn start(mirror: &mut MirrorProcess, words: &[&str]) {
    mirror.start(words);
    eventually("the mirror serves", async || mirror.status().await).await;
}

/// Returns the exit code and the results of `aegis audit checkpoint --compare`.
fn compare(genesis: &str, words: &[&str]) -> (i32, Value) {
    let output = aegis(&[&["-o", "json", "audit", "checkpoint", "--genesis", genesis, "--compare"], words].concat());
    let found = serde_json::from_slice(&output.stdout);
    let found = found.unwrap_or_else(|_| panic!("{}", text(&output)));
    (output.status.code().unwrap(), found)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_histories_give_a_proof_at_every_mirror_and_honest_ones_never_do() {
    let mut four = Four::start().await;
    let genesis = four.path("genesis.json");
    copy(&four.path("c/genesis.json"), &genesis);
    let nodes = four.endpoints();
    let [mut lagging, mut changed, mut restored, mut left, mut right, mut follower] =
        [(); 6].map(|()| MirrorProcess::new(Path::new(&genesis), &nodes[..1]));

    decide(&four, "Before the backup").await;
    sync(&lagging);
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);
    let key = aegis_ok(&["-o", "json", "keygen", &four.path("new-seat.pem")]);
    let key = serde_json::from_str::<Value>(&key).unwrap()["jwk"].to_string();
    let proposed = four.ok(&["committee", "rotate-key", "node-4", "--public-key", &key]);
    four.approve(proposed.split_whitespace().next().unwrap());
    decide(&four, "By the next committee").await;
    sync(&changed);
    sync(&restored);
    eventually("the nodes with a seat show one fresh history", async || {
        let (code, _) = compare(&genesis, &[&nodes[0], &nodes[1], &nodes[2]]);
        (code == 0).then_some(())
    })
    .await;

    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    four.restore(&snapshot, &keys);
    four.start_all().await;
    decide(&four, "After the restore").await;
    sync(&restored);

    four.kill_all();
    copy(&four.path("c"), &four.path("copy"));
    four.start_all().await;
    decide(&four, "Buy the house").await;
    sync(&left);
    sync(&follower);
    four.kill_all();
    std::fs::remove_dir_all(four.path("c")).unwrap();
    copy(&four.path("copy"), &four.path("c"));
    four.start_all().await;
    decide(&four, "Sell the house").await;
    decide(&four, "Sell the garden").await;
    sync(&right);

    // A mirror that has seen the first history finds the fork at its source.
    let output = follower.once(&[]);
    assert_eq!(output.status.code(), Some(5), "{}", text(&output));
    assert!(text(&output).contains("signed both"), "{}", text(&output));
    four.kill_all();
    start(&mut follower, &[]).await;

    // These four have honest histories: one lags, one has a committee that the restore undid, and two are restored.
    start(&mut lagging, &[]).await;
    start(&mut changed, &["--peer", &lagging.url]).await;
    start(&mut restored, &["--peer", &changed.url]).await;
    start(&mut left, &["--peer", &restored.url]).await;
    answered(&left, &restored).await;
    // Nobody has named `lagging` to `restored`, which finds it by gossip.
    answered(&restored, &lagging).await;
    answered(&changed, &lagging).await;
    for mirror in [&lagging, &changed, &restored, &left] {
        assert_eq!(mirror.status().await.unwrap()["forks"], json!([]));
    }
    let (code, found) = compare(&genesis, &[&lagging.url, &changed.url, &left.url]);
    assert_eq!((code, &found["result"]), (5, &json!("other_incarnation")), "{found}");

    start(&mut right, &[]).await;
    let compared = four.path("compared.json");
    let (code, found) = compare(&genesis, &[&left.url, &right.url, "--fork-out", &compared]);
    assert_eq!((code, &found["result"]), (5, &json!("fork")), "{found}");
    let id = &found["fork"]["id"];
    let words =
        ["audit", "checkpoint", "--genesis", &genesis, "--timeout", "5", "--max-age", "0", "--fork-out", &compared];
    let servers = ["--compare", &left.url, &right.url, &restored.url, &nodes[0]];
    let shown = text(&aegis(&[&words[..], &servers].concat()));
    for part in ["it contradicts", "older than --max-age", "no node can be reached", "aegis verify --fork"] {
        assert!(shown.contains(part), "{shown}");
    }

    right.kill();
    start(&mut right, &["--peer", &left.url]).await;
    for mirror in [&right, &left, &restored, &changed, &lagging, &follower] {
        eventually("the mirror has the proof", async || {
            (mirror.status().await?["forks"] == json!([{"id": id}])).then_some(())
        })
        .await;
    }
    let url = format!("{}/mirror/forks/{}", lagging.url, id.as_str().unwrap());
    let http = client(PATIENCE);
    let served = http.get(url).send();
    let spread = four.path("spread.json");
    std::fs::write(&spread, served.await.unwrap().bytes().await.unwrap()).unwrap();
    for proof in [&compared, &spread] {
        let found = aegis_ok(&["-o", "json", "verify", "--fork", proof, "--genesis", &genesis]);
        let found: Value = serde_json::from_str(&found).unwrap();
        assert!(found["signed_both"].as_array().unwrap().len() >= 2, "{found}");
    }

    let gossip = format!("{}/mirror/gossip", lagging.url);
    let is_refused = async |bytes: usize, status: u16| {
        let posts = (0..12).map(|_| http.post(&gossip).json(&"x".repeat(bytes)).send());
        let mut answers = join_all(posts).await.into_iter().flatten();
        answers.any(|answer| answer.status() == status).then_some(())
    };
    eventually("a long message is refused", || is_refused(64 << 10, 413)).await;
    eventually("many messages are refused", || is_refused(1, 429)).await;
}

/// Starts a server that refuses one request. Returns its URL, and a thread that returns the request's headers.
fn refusing_once() -> (String, JoinHandle<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let serve = move || {
        let (mut stream, _) = listener.accept().unwrap();
        let lines = BufReader::new(&stream).lines().map(Result::unwrap);
        let headers = lines.take_while(|line| !line.is_empty()).collect();
        let refusal = "HTTP/1.1 404 Not Found\r\ncontent-type: application/problem+json\r\nconnection: close\r\n\r\n\
                       {\"status\": 404, \"code\": \"no_checkpoint\"}";
        stream.write_all(refusal.as_bytes()).unwrap();
        headers
    };
    (url, std::thread::spawn(serve))
}

#[test]
fn a_comparison_sends_the_token_only_to_the_nodes_of_endpoint() {
    let folder = tempfile::tempdir().unwrap();
    let token = folder.path().join("token");
    aegis_files::secret::create(&token, "my-token").unwrap();
    let genesis = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/released/7534562/genesis.json");
    let [(node, at_node), (mirror, at_mirror)] = [(); 2].map(|()| refusing_once());
    let own = ["--endpoint", &node, "--token-file", token.to_str().unwrap()];
    let (code, found) = compare(genesis, &[&[node.as_str(), &mirror][..], &own].concat());
    assert_eq!((code, &found["result"]), (1, &json!("unknown")), "{found}");
    assert!(at_node.join().unwrap().contains("my-token"));
    assert!(!at_mirror.join().unwrap().contains("my-token"));
}
