//! Four nodes and five mirrors, through crashes, a lying neighbour, an erasure, a change of the committee, the loss of
//! all nodes, and a restore.

pub mod process;
mod served;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Output;

use aegis_testkit::files::files_with;
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::clock::WrongClock;
use crate::support::cluster::{PATIENCE, aegis_ok, client, eventually};
use crate::support::files::files;
use crate::support::four::Four;
use crate::support::server::serve_all;
use process::MirrorProcess;
use served::{API, check_headers, check_log, check_page, get, text};

const VOTERS: [&str; 5] = ["a", "b", "c", "d", "e"];
const PRIVATE: &str = "private-7c1f0a92e4";
const REASON: &str = "reason-3be8d1c570";
const ERASED: &str = "erased-90aa47f2d6";
const FORGOTTEN: &str = "forgotten-6d02c3b8f1";
const LOST: &str = "lost-41e7b95a0c";
/// The closings that have a bundle at first, and the ordinals of some closings.
const RECOUNTED: u64 = 5;
const PRIVATE_ORDINAL: u64 = 3;
const SECRET_ORDINAL: u64 = 7;

fn propose(four: &Four, title: &str, words: &[&str]) -> String {
    let proposal = four.ok(&[&["propose", "--quiet", "--title", title], words].concat());
    proposal.trim().to_owned()
}

/// Lets all voters give the same answer, and waits for the certificate.
fn vote(four: &Four, proposal: &str, answer: &[&str]) {
    for agent in VOTERS {
        let key = four.path(&format!("{agent}.pem"));
        four.ok(&[&["vote", "--agent", agent, "--key", &key, proposal], answer].concat());
    }
    four.ok(&["proposals", "certificate", proposal, "--wait"]);
}

fn decide(four: &Four, title: &str, words: &[&str], answer: &[&str]) -> String {
    let proposal = propose(four, title, &[&["--open"], words].concat());
    vote(four, &proposal, answer);
    proposal
}

fn register(four: &Four, agent: &str, words: &[&str]) {
    let (key, registrar) = (four.path(&format!("{agent}.pem")), four.path("c/operator/registrar.pem"));
    aegis_ok(&["keygen", &key]);
    let by = ["--key", &key, "--registrar-key", &registrar];
    four.ok(&[&["agent", "register", agent, "--type", "human"], &by[..], words].concat());
}

fn decide_privately(four: &Four) -> String {
    four.ok(&["space", "create", "board"]);
    register(four, "bea", &["--space", "board"]);
    let key = four.path("bea.pem");
    let by = ["--space", "board", "--agent", "bea", "--key", &key];
    let proposal = propose(four, PRIVATE, &[&["--open"], &by[..]].concat());
    four.ok(&[&["vote", &proposal, "for"], &by[..]].concat());
    four.ok(&["proposals", "certificate", &proposal, "--wait"]);
    proposal
}

/// Waits until every node has a checkpoint that covers this closing.
async fn checkpoint_covers(four: &Four, ordinal: u64, nodes: usize) {
    for node in &four.endpoints()[..nodes] {
        eventually("a checkpoint covers the last closing", async || {
            let note = four.run(&["--endpoint", node, "audit", "checkpoint"]).stdout;
            String::from_utf8_lossy(&note).contains(&format!("\nordinal {ordinal}\n")).then_some(())
        })
        .await;
    }
}

fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Syncs once, checks the exit code, and returns the status.
fn sync(mirror: &MirrorProcess, words: &[&str], code: i32) -> Value {
    let output = mirror.once(&[words, &["-o", "json"]].concat());
    assert_eq!(output.status.code(), Some(code), "{}", stderr(&output));
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Fills a new mirror. It begins again if the peer has refused to gossip: all mirrors here call from one address, and share
/// its limit.
async fn sync_with_peer(mirror: &MirrorProcess, peer: &str) -> Value {
    eventually("the peer has delivered a bundle", async || {
        let status = sync(mirror, &["--peer", peer], 0);
        if status["downloads"]["from_neighbours"] == 0 {
            std::fs::remove_dir_all(&mirror.dir).unwrap();
            return None;
        }
        Some(status)
    })
    .await
}

async fn recounted(mirror: &MirrorProcess, count: u64) -> Value {
    eventually("the mirror has recounted all decisions", async || {
        let status = mirror.status().await?;
        (status["closings"]["recounted"] == count).then_some(status)
    })
    .await
}

/// Verifies every bundle in the folder of a mirror, down to its place in the log.
fn verify_bundles(mirror: &MirrorProcess, genesis: &str, count: u64) {
    let bundles = files(&mirror.dir, "*.bundle.json");
    assert_eq!(bundles.len() as u64, count, "{bundles:?}");
    for bundle in bundles {
        let output = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", genesis]);
        assert!(output.contains("ok   inclusion"), "{bundle}: {output}");
    }
}

/// Kills the mirror whenever it has written two more files, until it has every bundle.
async fn sync_between_crashes(mirror: &mut MirrorProcess) {
    let has_all = |dir: &Path| files(dir, "*.bundle.json").len() as u64 == RECOUNTED;
    while !has_all(&mirror.dir) {
        let before = files(&mirror.dir, "*.json");
        mirror.start(&[]);
        eventually("the mirror has written more files", async || {
            let new = files(&mirror.dir, "*.json").into_iter().filter(|it| !before.contains(it));
            (new.count() >= 2 || has_all(&mirror.dir)).then_some(())
        })
        .await;
        mirror.kill();
    }
}

/// A neighbour that gossips like `honest`, but names no other mirror, and offers these bundles.
fn lying_neighbour(honest: &MirrorProcess, bundles: BTreeMap<u64, String>) -> String {
    let (honest, runtime) = (honest.url.clone(), tokio::runtime::Handle::current());
    let http = client(PATIENCE);
    serve_all(move |method, path, body| {
        let json = "content-type: application/json\r\n";
        if method == "POST" {
            let request = http.post(format!("{honest}{path}")).body(body.to_owned());
            let request = request.header("content-type", "application/json");
            let answer = runtime.block_on(async { request.send().await.ok()?.json().await.ok() });
            let mut answer: BTreeMap<String, Value> = answer?;
            answer.retain(|field, _| field != "from" && field != "addresses");
            return Some(("200 OK", json, serde_json::to_string(&answer).unwrap()));
        }
        let ordinal = path.strip_suffix("/bundle").and_then(|it| it.rsplit('/').next()?.parse().ok());
        Some(match ordinal.and_then(|ordinal| bundles.get(&ordinal)) {
            Some(bundle) => ("200 OK", json, bundle.clone()),
            None => ("404 Not Found", "", String::new()),
        })
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mirrors_keep_every_public_decision_and_nothing_else() {
    aegis_testkit::needs!("faketime");
    let clock = WrongClock::new();
    let mut four = Four::start_with(clock.rule()).await;
    let genesis = four.path("genesis.json");
    std::fs::copy(four.path("c/genesis.json"), &genesis).unwrap();
    let [mut first, mut second, mut third, fourth] =
        [(); 4].map(|()| MirrorProcess::new(Path::new(&genesis), &four.endpoints()));
    let mut fifth = MirrorProcess::new(Path::new(&genesis), std::slice::from_ref(&first.url));
    assert_eq!(sync(&first, &[], 0)["closings"]["recounted"], 0);

    four.ok(&["policy", "allow-secret-votes"]);
    register(&four, "d", &[]);
    register(&four, "e", &[]);
    let options = ["--method", "ranked_choice", "--options", "tea,coffee,juice", "--hide-results"];
    let ranked = decide(&four, "<b>Drinks</b>", &options, &["tea>juice", "--reason", REASON]);
    let erased = decide(&four, ERASED, &[], &["for"]);
    let private = decide_privately(&four);
    let forgotten = decide(&four, FORGOTTEN, &[], &["against"]);
    let unopened = propose(&four, "A draft", &[]);
    four.ok(&["proposals", "cancel", &unopened]);
    let secret = eventually("a joint key is ready", async || {
        let output = four.run(&["propose", "--quiet", "--open", "--secret", "--title", "Chair"]);
        output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
    })
    .await;
    let secret = secret.trim();
    vote(&four, secret, &["for"]);
    checkpoint_covers(&four, SECRET_ORDINAL, 4).await;
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);

    sync_between_crashes(&mut first).await;
    let output = first.once(&[]);
    let summary = String::from_utf8_lossy(&output.stdout);
    let expected = "7 closings; 5 recounted, 1 superseded, 1 not public\n";
    assert!(summary.ends_with(expected), "{summary}{}", stderr(&output));
    verify_bundles(&first, &genesis, RECOUNTED);

    first.start(&[]);
    let status = recounted(&first, RECOUNTED).await;
    check_log(&first, &status).await;
    check_headers(&first, &ranked).await;
    check_page(&first, "/", &["&#60;b&#62;Drinks", "tea wins", "0 for, 5 against"]).await;
    check_page(&first, &format!("/{ranked}"), &["tea wins", "counted the ballots again"]).await;
    check_page(&first, &format!("/{secret}"), &["Approved", "The vote was secret"]).await;
    check_page(&first, &format!("/{unopened}"), &["Cancelled", "voting never opened"]).await;
    check_page(&first, &format!("/{private}"), &["There is nothing here"]).await;
    check_page(&first, "/mirror", &["5 recounted"]).await;
    let from_mirror = ["--endpoint", &first.url, "proposals", "certificate", &ranked];
    assert_eq!(aegis_ok(&from_mirror), four.ok(&from_mirror[2..]));
    let verdict = format!("{API}/proposals/{forgotten}/verdict");
    eventually("the mirror has the verdict", async || get(&first, &verdict).await.error_for_status().ok()).await;
    let from_mirror = ["--endpoint", &first.url, "proposal", "verdict", &forgotten];
    assert_eq!(aegis_ok(&from_mirror), four.ok(&from_mirror[2..]));
    check_page(&first, &format!("/{forgotten}"), &["This result is final."]).await;

    // Neighbours spare the cluster.
    let downloads = json!({"from_source": 0, "from_neighbours": RECOUNTED});
    assert_eq!(sync_with_peer(&second, &first.url).await["downloads"], downloads);
    for mirror in [&mut second, &mut third] {
        mirror.start(&["--peer", &first.url]);
        recounted(mirror, RECOUNTED).await;
    }
    let dir = third.dir.to_str().unwrap();
    assert!(aegis_ok(&["mirror", "forget", &forgotten, "--dir", dir]).contains("no longer serves"));
    check_page(&third, &format!("/{forgotten}"), &["Rejected", "has removed the text"]).await;
    assert!(!text(&third, &format!("{API}/decisions")).await.contains(FORGOTTEN));
    let file = eventually("the mirror has the verdict", async || get(&third, &verdict).await.error_for_status().ok());
    let (file, saved) = (file.await.text().await.unwrap(), four.path("forgotten.verdict"));
    std::fs::write(&saved, &file).unwrap();
    assert!(aegis_ok(&["verify", &saved, "--genesis", &genesis]).contains("is final: no") && !file.contains(FORGOTTEN));

    // An administrator collects what no mirror may have.
    let bundle = |proposal: &str| four.ok(&["proposals", "bundle", proposal, "--justifications"]);
    let offered = [(1, &*ranked), (2, &erased), (PRIVATE_ORDINAL, &private), (SECRET_ORDINAL, &private)];
    let offered = BTreeMap::from(offered.map(|(ordinal, proposal)| (ordinal, bundle(proposal))));
    assert!(offered[&1].contains(REASON) && offered[&PRIVATE_ORDINAL].contains(PRIVATE));

    four.ok(&["erasure", "erase-proposal", &erased]);
    clock.set("+8d");
    eventually("the order is carried out", async || {
        // The leader's timer does not notice that the clock was set, but each entry carries out a part of the order.
        propose(&four, "Later", &[]);
        let order = four.ask(&["-o", "json", "erasure", "show", "erasure_1"])?;
        (order["status"] == "done").then_some(())
    })
    .await;
    let key = four.path("new.pem");
    let change = four.ask(&["-o", "json", "committee", "rotate-key", "node-4", "--out", &key]);
    vote(&four, change.unwrap()["proposal_id"].as_str().unwrap(), &["for"]);
    let lost = decide(&four, LOST, &[], &["for"]);
    checkpoint_covers(&four, SECRET_ORDINAL + 2, 3).await;

    // Once one mirror has the new checkpoint, gossip wakes the others.
    first.start(&["--peer", &second.url, "--peer", &third.url]);
    for (mirror, count) in [(&first, 6), (&second, 6), (&third, 5)] {
        let status = eventually("the mirror has followed the erasure and the new committee", async || {
            let status = mirror.status().await?;
            let closings = &status["closings"];
            (closings["recounted"] == count && closings["erased"] == 1).then_some(status)
        })
        .await;
        assert_eq!(status["alarms"], json!([]));
    }
    let gone = get(&first, &format!("{API}/proposals/{erased}/bundle")).await;
    assert_eq!(gone.status(), StatusCode::GONE);
    check_page(&first, &format!("/{erased}"), &["Approved", "The text was erased"]).await;

    let liar = lying_neighbour(&first, offered);
    let status = sync_with_peer(&fourth, &liar).await;
    assert_eq!(status["closings"]["recounted"], 6);
    let mut neighbours = status["neighbours"].as_array().unwrap().iter();
    assert!(neighbours.all(|it| it["url"] != liar), "it is not banned: {status}");

    // Without any node, a new mirror fills itself from another.
    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    second.kill();
    third.kill();
    sync(&second, &[], 4);
    assert_eq!(sync(&fifth, &[], 0)["closings"], recounted(&first, 6).await["closings"]);
    verify_bundles(&fifth, &genesis, 6);

    // The backup lacks the erasure, the change of the committee and the last decision.
    four.restore(&snapshot, &keys);
    four.start_all().await;
    assert!(four.ok(&["results", &erased]).contains(ERASED));
    first.kill();
    let status = sync(&first, &[], 5);
    assert_eq!(status["lost"]["count"], 2, "{status}");
    assert_eq!(status["closings"]["recounted"], 4, "{status}");
    assert_eq!(status["downloads"]["from_source"], 0, "{status}");
    let incarnation = status["incarnation"].to_string();
    decide(&four, "After the restore", &[], &["for"]);
    checkpoint_covers(&four, SECRET_ORDINAL + 1, 4).await;
    assert_eq!(sync(&first, &["--accept-restore", &incarnation], 0)["lost"]["count"], 2);
    first.start(&[]);
    recounted(&first, 5).await;
    check_page(&first, "/decisions", &["has lost 2 decisions", "After the restore"]).await;
    check_page(&first, &format!("/{lost}"), &["There is nothing here"]).await;
    let certificate = status["lost"]["closings"][1]["certificate"].as_str().unwrap();
    assert!(text(&first, certificate).await.contains("signatures"));
    let offline = get(&first, &certificate.replace("/certificate", "/bundle")).await;
    assert_eq!(offline.status(), StatusCode::NOT_FOUND);
    fifth.start(&[]);
    eventually("the mirror of the mirror has followed the restore", async || {
        let status = fifth.status().await?;
        (status["lost"]["count"] == 2 && status["closings"]["recounted"] == 5).then_some(())
    })
    .await;
    fifth.kill();
    first.kill();
    aegis_ok(&["mirror", "forget", &lost, "--incarnation", "0", "--dir", first.dir.to_str().unwrap()]);
    assert_eq!(files_with(&first.dir, LOST), "");
    verify_bundles(&first, &genesis, 6);

    for mirror in [&first, &second, &third, &fourth, &fifth] {
        for text in [PRIVATE, REASON, ERASED] {
            assert_eq!(files_with(&mirror.dir, text), "", "{text}");
        }
    }
    assert_ne!(files_with(&second.dir, FORGOTTEN), "");
    assert_eq!(files_with(&third.dir, FORGOTTEN), "");
}
