//! Erasing texts: a reason is in no file of any node afterwards, and no restore shows it again.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use aegis_crypto::Digest;
use aegis_testkit::files::files_with;
use aegis_testkit::rights;
use serde_json::{Value, json};

use crate::extensions::approvals::script;
use crate::operations::disk::SmallDisk;
use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, bin, eventually};
use crate::support::files::project;
use crate::support::four::Four;

const CANARY: &str = "canary-5f0e27c9d1";

fn clean_often(command: &mut Command) {
    command.env("AEGIS__STORAGE__CLEANING_INTERVAL_S", "1");
}

/// Verifies a file, also with an older version if `make upgrade-test` has built one.
fn verify(words: &[&str]) {
    let older = std::env::var_os("AEGIS_OLDER_BINARY");
    for binary in [Some(bin().into()), older].into_iter().flatten() {
        let verified = Command::new(&binary).arg("verify").args(words).output();
        let verified = verified.unwrap();
        assert!(verified.status.success(), "{binary:?} {words:?}: {verified:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erased_reason_is_in_no_file_and_no_restore_shows_it() {
    aegis_testkit::needs!("faketime", "node_modules", "python3-cryptography");
    let clock = WrongClock::new();
    let rule = clock.rule();
    let mut four = Four::start_with(move |command| {
        rule(command);
        clean_often(command);
    })
    .await;
    let key = four.path("a.pem");
    let proposal = four.ok(&["propose", "--quiet", "--open", "--title", "A bench?"]);
    let proposal = proposal.trim();
    let by = ["--agent", "a", "--key", &key];
    let vote = ["vote", proposal, "for", "--reason", CANARY];
    four.ok(&[&vote[..], &by].concat());
    let certificate = four.approve(proposal);
    // The whole text of another decision is erased.
    let title = format!("Who pays {CANARY}?");
    let (gone, gone_certificate) = four.decide(&title);
    let bundle = four.path("before.bundle");
    four.ok(&["proposals", "bundle", proposal, "--out", &bundle]);
    let nodes: Vec<_> = (1..=4).map(|id| four.node(id)).collect();
    for node in &nodes {
        assert!(!files_with(node, CANARY).is_empty(), "{node:?}");
    }
    let found = |four: &Four| four.ok(&["search", "CANARY"]);
    assert!(found(&four).contains(&format!("a: {CANARY}")), "{}", found(&four));
    // This one is still undecided in the backup.
    let undecided = four.ok(&["propose", "--quiet", "--title", &title]);
    let undecided = undecided.trim();
    let (old, new) = (four.path("backups/old"), four.path("backups/new"));
    fs::create_dir(four.path("backups")).unwrap();
    four.ok(&["snapshot", "save", &old]);

    let ordered = four.ok(&[&["erasure", "erase-texts", "a"][..], &by].concat());
    assert!(ordered.starts_with("erasure_1: the texts are erased on"), "{ordered}");
    four.ok(&["erasure", "erase-proposal", &gone]);
    four.ok(&["proposals", "cancel", undecided]);
    four.ok(&["proposals", "certificate", undecided, "--wait"]);
    four.ok(&["erasure", "erase-proposal", undecided]);
    clock.set("+8d");
    let receipt = |erasure| four.ask(&["-o", "json", "erasure", "show", erasure]);
    for erasure in ["erasure_1", "erasure_2", "erasure_3"] {
        eventually("all nodes report that their files are clean", async || {
            let receipt = receipt(erasure)?;
            let nodes = receipt["nodes"].as_array()?;
            let is_clean = |node: &Value| node["clean_since"].is_string();
            (nodes.len() == 4 && nodes.iter().all(is_clean)).then_some(())
        })
        .await;
        assert_eq!(receipt(erasure).unwrap()["texts"], 1);
    }
    for node in &nodes {
        assert_eq!(files_with(node, CANARY), "");
    }
    assert!(found(&four).contains("nothing was found"));

    // What was certified before can still be verified.
    let genesis = four.path("c/genesis.json");
    let after = four.path("after.bundle");
    four.ok(&["proposals", "bundle", proposal, "--out", &after]);
    for certificate in [&certificate, &gone_certificate] {
        verify(&[certificate, "--genesis", &genesis]);
    }
    let refused = four.run(&["proposals", "bundle", &gone]);
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert!(stderr.contains("was erased"), "{stderr}");
    for (interpreter, program) in [("/usr/bin/python3", "erased.py"), ("node", "erased.mjs")] {
        let waited = Command::new(interpreter)
            .arg(project("tests/clients").join(program))
            .args([&four.endpoints().join(","), &genesis, &gone])
            .env("PYTHONDONTWRITEBYTECODE", "1")
            .output()
            .unwrap();
        assert_eq!(waited.stdout, b"approved, erased\n", "{waited:?}");
    }
    for bundle in [&bundle, &after] {
        verify(&["--bundle", bundle, "--genesis", &genesis]);
    }

    // The backup from before contains the reason, but the list beside it says that it was erased.
    four.ok(&["snapshot", "save", &new]);
    std::fs::remove_file(&new).unwrap();
    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    let operator = four.path("c/operator");
    let mut words = vec!["restore", &old, "--operator", &operator, "--host", four.host()];
    words.extend(keys.iter().flat_map(|key| ["--seat-key", key.as_str()]));
    let output = four.ok(&words);
    for line in [
        "the texts of 3 orders".to_owned(),
        format!("proposal {undecided}, which is cancelled since its text was erased"),
        format!("{proposal}: the time for appeals ended at "),
    ] {
        assert!(output.contains(&format!("\n  {line}")), "{line}: {output}");
    }
    four.start_all().await;
    assert!(found(&four).contains("nothing was found"));
    eventually("the restored files are clean", async || {
        let is_clean = |node: &PathBuf| files_with(node, CANARY).is_empty();
        nodes.iter().all(is_clean).then_some(())
    })
    .await;
    let votes = four.ok(&["-o", "json", "results", proposal]);
    assert!(!votes.contains(CANARY), "{votes}");
    let shown = four.ok(&["proposals", "show", undecided]);
    assert!(shown.contains("cancelled, round 1"), "{shown}");
}

fn receipt(four: &Four, erasure: &str) -> Option<Value> {
    four.ask(&["-o", "json", "erasure", "show", erasure])
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_cleaning_removes_an_override_and_a_title_whose_orders_are_minutes_apart() {
    aegis_testkit::needs!("faketime", "python3-cryptography");
    const WEEK_S: u64 = 7 * 86_400;
    let clock = WrongClock::new();
    let four = Four::start_with(clock.rule()).await;
    script(&four, "#!/bin/sh\n");
    four.ok(&["space", "group", "ops", "a", "b"]);
    four.ok(&["approval", "set-rule", "deploy", "ops", "1", "--overriders", "ops"]);
    let (key, title) = (four.path("a.pem"), format!("Expel {CANARY}"));
    let overridden = Command::new(bin())
        .args(["gate", "--rule", "deploy", "--override", CANARY])
        .args(["--agent", "a", "--key", &key, "--genesis", "c/genesis.json"])
        .args(["--", "./deploy.sh"])
        .current_dir(four.path("."))
        .env("AEGIS_ENDPOINT", four.endpoints().join(","))
        .output()
        .unwrap();
    assert!(overridden.status.success(), "{overridden:?}");
    let propose = ["-o", "json", "propose", "--title", &title];
    let draft = four.ask(&[&propose[..], &["--agent", "a", "--key", &key]].concat());
    let digest: Digest = draft.unwrap()["digest"].as_str().unwrap().parse().unwrap();

    four.ok(&["erasure", "erase-texts", "a"]);
    clock.set("+1800");
    four.ok(&["erasure", "erase-proposal", "prop_1"]);
    let told = |erasure| four.ok(&["erasure", "show", erasure]);
    assert!(told("erasure_1").contains("aegis erasure erase-proposal prop_1"));
    assert!(told("erasure_2").contains("cancel the draft: aegis proposal cancel prop_1"));
    four.ok(&["proposals", "cancel", "prop_1"]);
    for (erasure, ahead_s) in [("erasure_1", WEEK_S + 600), ("erasure_2", WEEK_S + 2_400)] {
        clock.set(&format!("+{ahead_s}"));
        eventually("the order is carried out", async || {
            // The leader's timer does not notice that the clock was set, but each entry carries out a part of the order.
            four.ok(&["propose", "--title", "Later"]);
            (receipt(&four, erasure)?["status"] == "done").then_some(())
        })
        .await;
    }
    eventually("all nodes report that their files are clean", async || {
        let receipt = receipt(&four, "erasure_2")?;
        let mut nodes = receipt["nodes"].as_array()?.iter();
        nodes.all(|node| node["clean_since"].is_string()).then_some(())
    })
    .await;
    for id in 1..=4 {
        assert_eq!(files_with(&four.node(id), CANARY), "");
    }
    assert!(four.ok(&["approvals", "overrides"]).contains("(erased)"));
    assert!(!told("erasure_1").contains("erase-proposal"));

    // Even the right title does not turn what is left into the document that has the public digest.
    let url = format!("{}/api/v1/consensus/proposals/prop_1/document", four.endpoints()[0]);
    let left = crate::support::cluster::client(crate::support::cluster::PATIENCE).get(url).send().await;
    let left = left.unwrap().error_for_status().unwrap().text().await.unwrap();
    let guessed = left.replace("(erased)", &title);
    for guess in [guessed.replace(r#""metadata":{},"#, ""), guessed] {
        assert_ne!(Digest::of(guess), digest);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_keeps_an_order_that_was_given_after_the_snapshot() {
    aegis_testkit::needs!("python3-cryptography");
    let mut four = Four::start().await;
    let (old, new) = (four.path("old.snapshot"), four.path("new.snapshot"));
    four.ok(&["snapshot", "save", &old]);
    four.ok(&["erasure", "erase-texts", "a"]);
    let ordered = receipt(&four, "erasure_1").unwrap();
    four.ok(&["snapshot", "save", &new]);

    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    let output = four.restore(&old, &keys);
    assert!(output.contains("1 waiting orders"), "{output}");
    four.start_all().await;
    let kept = eventually("the order can be read", async || {
        receipt(&four, "erasure_1").filter(|kept| kept["status"] == "waiting")
    });
    assert_eq!(kept.await["due_at"], ordered["due_at"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_without_space_for_its_cleaning_raises_an_alarm_and_waits() {
    aegis_testkit::needs!("faketime", "node_modules", "python3-cryptography");
    if rights::ran_in_namespaces() {
        return;
    }
    let clock = WrongClock::new();
    let mut cluster = Cluster::init(1);
    let disk = SmallDisk::under(&cluster.node_dir(1).join("store"), 128);
    cluster.start_with(1, |node| {
        clock.rule()(node);
        node.env("AEGIS__STORAGE__FREE_FLOOR_MIB", "8");
    });
    cluster.ready().await;
    // Random texts do not compress, so rewriting them needs more than the 4 MiB that are left above the floor.
    let mut drawn = vec![0; 25_000];
    for _ in 0..80 {
        getrandom::fill(&mut drawn).unwrap();
        let document =
            json!({"title": "T", "description": "", "type": "decision", "content": {"text": hex::encode(&drawn)}});
        let (status, body) = cluster.post(1, "/proposals", &document).await;
        assert!(status.is_success(), "{body}");
    }
    cluster.cli_ok(&["proposals", "cancel", "prop_1"]);
    cluster.cli_ok(&["erasure", "erase-proposal", "prop_1"]);
    let filler = disk.fill_but(12);
    // While RocksDB rewrites a file, the free space can be below the floor for a moment.
    let write = async || {
        let document = json!({"title": "T", "description": "", "type": "decision", "content": {}});
        eventually("a write is accepted", async || {
            let (status, body) = cluster.post(1, "/proposals", &document).await;
            assert!(status.is_success() || body["code"] == "low_space", "{body}");
            status.is_success().then_some(())
        })
        .await;
    };
    clock.set("+8d");
    eventually("the order is carried out", async || {
        // The leader's timer does not notice that the clock was set, but each entry carries out a part of the order.
        write().await;
        let (_, receipt) = cluster.get(1, "/erasures/erasure_1").await;
        (receipt["status"] == "done").then_some(())
    })
    .await;
    let alarms_are = async |expected: Value| {
        eventually(&format!("the alarms are {expected}"), async || {
            let status = cluster.status(1).await?;
            let alarms = status["alarms"].as_array()?.iter();
            let codes: Value = alarms.map(|alarm| alarm["code"].clone()).collect();
            (codes == expected).then_some(())
        })
        .await;
    };
    alarms_are(json!(["no_space_for_cleaning"])).await;
    write().await;

    drop(filler);
    alarms_are(json!([])).await;
    eventually("the node has cleaned its files", async || {
        let (_, receipt) = cluster.get(1, "/erasures/erasure_1").await;
        receipt["nodes"][0]["clean_since"].is_string().then_some(())
    })
    .await;
}
