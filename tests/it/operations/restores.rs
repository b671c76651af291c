//! Restoring an older backup: what ended after the backup stays ended, and no number is given twice.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::support::cluster::{Cluster, aegis, aegis_ok, eventually};
use crate::support::four::Four;

/// The first number of new proposals and tokens in a restored cluster.
const NEXT: u64 = 1_000_001;

fn copy(from: &Path, to: &str) {
    let copied = Command::new("cp").arg("-a").arg(from).arg(to).status();
    assert!(copied.unwrap().success());
}

/// The thumbprint of a key, as `aegis keygen` prints it.
fn kid(made: &str) -> String {
    let made: Value = serde_json::from_str(made).unwrap();
    made["kid"].as_str().unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_ends_again_what_was_ended_after_the_backup() {
    let mut four = Four::start().await;
    let registrar = four.path("c/operator/registrar.pem");
    let key = |name: &str| {
        let file = four.path(&format!("{name}.pem"));
        let made = aegis_ok(&["-o", "json", "keygen", &file]);
        (file, kid(&made))
    };
    let (phone, lost_phone) = key("phone");
    let (dora, _) = key("d");
    let by = ["--registrar-key", registrar.as_str()];
    let add = ["agent", "add-key", "b", "--new-key", &phone];
    four.ok(&[&add[..], &by].concat());
    four.ok(&["agent", "appoint-operator", "c"]);
    let token = four.path("reader.token");
    four.ok(&["token", "create", "--role", "reader", "--out", &token]);
    let c = four.path("c.pem");
    let act = |words: &[&str]| four.ok(&[words, &["--agent", "c", "--key", &c]].concat());
    act(&["delegation", "create", "b"]);
    let (kept, _) = four.decide("Before");
    let register = ["agent", "register", "d", "--type", "human", "--key", &dora];
    four.ok(&[&register[..], &by].concat());
    let folder = four.path("registrar");
    let for_invitations = |words: &[&str]| four.ok(&[&["registrar"], words, &by, &["--dir", &folder]].concat());
    for id in ["kim", "kept"] {
        for_invitations(&["invite", "--name", id, "--id", id]);
    }
    let cancelled = four.ok(&["propose", "--quiet", "--open", "--title", "A mistake"]);
    let cancelled = cancelled.trim();
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);

    four.ok(&["proposals", "cancel", cancelled]);
    for_invitations(&["invite", "--name", "Late", "--id", "late"]);
    for id in ["kim", "late"] {
        for_invitations(&["revoke", id]);
    }
    four.ok(&[&["agent", "revoke-key", "b", &lost_phone][..], &by].concat());
    four.ok(&[&["agent", "remove", "d"][..], &by].concat());
    four.ok(&["agent", "dismiss-operator", "c"]);
    four.ok(&["token", "revoke", "tok_1"]);
    act(&["delegation", "revoke"]);
    let (lost, _) = four.decide("After the backup");

    // The data folder of one node is left, although the node does not return, and the keys of three seats.
    four.kill_all();
    let newer = four.path("newer");
    copy(&four.node(1).join("store"), &newer);
    let keys = four.lose_everything(&[1, 2, 4], 1);
    let operator = four.path("c/operator");
    let mut words = vec!["restore", &snapshot, "--operator", &operator];
    words.extend(["--host", four.host(), "--newer", &newer]);
    words.extend(keys.iter().flat_map(|key| ["--seat-key", key.as_str()]));
    let output = aegis_ok(&words);
    let again = output.split("Revoked or removed again").nth(1).unwrap();
    for ended in [
        "token tok_1".to_owned(),
        format!("key {lost_phone} of b"),
        "agent d".to_owned(),
        "role operator of c".to_owned(),
        "delegation (all) of c to b".to_owned(),
        "invitation of kim".to_owned(),
        "invitation of late".to_owned(),
        format!("proposal {cancelled}, which was cancelled"),
    ] {
        assert!(again.contains(&format!("\n  {ended}")), "{ended}: {output}");
    }
    assert!(!output.contains("WARNING"), "{output}");
    assert!(!output.contains("yourself"), "{output}");
    assert!(!output.contains("invitation of kept"), "{output}");

    four.start_all().await;
    let vote_of = |agent: &str, key: &str, proposal: &str| {
        let words = ["vote", "--agent", agent, "--key", key, proposal, "for"];
        four.run(&words).status.success()
    };
    let open = four.ok(&["propose", "--quiet", "--open", "--title", "Who votes?"]);
    assert_eq!(open.trim(), format!("prop_{NEXT}"));
    assert!(!vote_of("b", &phone, open.trim()), "the key of the lost phone can still vote");
    assert!(!vote_of("d", &dora, open.trim()), "the removed agent d can still vote");
    assert!(vote_of("b", &four.path("b.pem"), open.trim()));
    let delegations = four.ok(&["delegation", "list", "--from", "c"]);
    assert!(!delegations.contains("all"), "{delegations}");
    let tokens = four.ask(&["-o", "json", "token", "list"]).unwrap();
    assert!(tokens["tokens"][0]["ended_at"].is_string(), "{tokens}");
    four.ok(&["results", &kept]);
    // The restore has left this closing without a certificate.
    four.ok(&["proposals", "certificate", cancelled, "--wait"]);
    let results = four.ok(&["results", cancelled]);
    assert!(results.contains("  cancelled\n"), "{results}");
    let gone = four.run(&["results", &lost]);
    assert_eq!(gone.status.code(), Some(3), "the number of a lost proposal was used again");

    // The third seat got a new key, which can sign once the agents have approved it.
    let silent = async || {
        let status = four.ask(&["-o", "json", "status"])?;
        status["committee"]["silent_seats"].as_array().cloned()
    };
    eventually("only the third seat is silent", async || (silent().await? == ["node-3"]).then_some(())).await;
    eventually("the status shows the silent seat", async || {
        let status = four.ok(&["status"]);
        status.contains("signs for the committee's seat node-3").then_some(())
    })
    .await;
    let command = output.split("aegis committee rotate-key node-3 ").nth(1).unwrap();
    let public = command.split('\'').nth(1).unwrap();
    let rotate = ["committee", "rotate-key", "node-3", "--public-key", public];
    let proposed = four.ok(&rotate);
    four.approve(proposed.split_whitespace().next().unwrap());
    eventually("every seat is held", async || silent().await?.is_empty().then_some(())).await;
}

/// Without any node's data folder, an export of the audit log shows what was ended after the snapshot.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_export_of_the_audit_log_shows_what_was_ended() {
    let mut cluster = Cluster::start(1).await;
    cluster.register(1, 3).await;
    let path = |name: &str| cluster.dir.path().join(name).to_str().unwrap().to_owned();
    let (first, second) = (path("first.token"), path("second.token"));
    for token in [&first, &second] {
        cluster.cli_ok(&["token", "create", "--role", "reader", "--out", token]);
    }
    cluster.cli_ok(&["propose", "--title", "A mistake"]);
    let (snapshot, export) = (path("snapshot"), path("audit.ndjson"));
    cluster.cli_ok(&["snapshot", "save", &snapshot]);
    cluster.cli_ok(&["agent", "remove", "a2"]);
    cluster.cli_ok(&["proposals", "cancel", "prop_1"]);
    cluster.cli_ok(&["token", "revoke", "tok_2"]);
    cluster.cli_ok(&["audit", "export", "--out", &export]);
    let (operator, host) = (path("c/operator"), cluster.ip(1).to_string());
    cluster.kill(1);
    let node = cluster.node_dir(1);
    let restore = |newer: &[&str]| {
        if node.exists() {
            fs::remove_dir_all(&node).unwrap();
        }
        let words = ["restore", &snapshot, "--operator", &operator];
        let words = [&words[..], &["--host", &host], newer].concat();
        aegis(&words)
    };
    let stdout = String::from_utf8(restore(&[]).stdout).unwrap();
    assert!(stdout.contains("work again"), "{stdout}");
    assert!(stdout.contains("numbered from 1000001 on"), "{stdout}");
    let stdout = String::from_utf8(restore(&["--newer", &export]).stdout).unwrap();
    // The first restore may have given numbers from 1000001 on.
    assert!(stdout.contains("numbered from 2000001 on"), "{stdout}");
    let again = stdout.split("Revoked or removed again").nth(1).unwrap();
    assert!(again.contains("\n  token tok_2\n"), "{stdout}");
    assert!(again.contains("\n  agent a2\n"), "{stdout}");
    assert!(again.contains("\n  proposal prop_1, "), "{stdout}");
    assert!(!again.contains("tok_1"), "{stdout}");
    cluster.start_node(1);
    cluster.ready().await;
    let (_, agent) = cluster.get(1, "/agents/a2").await;
    assert_eq!(agent["status"], "removed", "{agent}");

    // Nobody can hide what was ended by leaving out an entry.
    let text = fs::read_to_string(&export).unwrap();
    let lines: Vec<_> = text.lines().collect();
    let last = lines.len() - 1;
    fs::write(&export, [&lines[..last - 1], &lines[last..]].concat().join("\n")).unwrap();
    cluster.kill(1);
    let refused = restore(&["--newer", &export]);
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert!(stderr.contains("the audit log is broken at line"), "{stderr}");

    // An export from before the snapshot says nothing about the time after it.
    let older: Vec<_> = text.lines().take(1).collect();
    fs::write(&export, older.join("\n")).unwrap();
    let refused = restore(&["--newer", &export]);
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert!(stderr.contains("does not continue the history"), "{stderr}");
}
