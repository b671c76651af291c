//! `aegis doctor` and the page on the cluster, with real nodes whose problems the tests cause.

use std::fs;
use std::net::TcpListener;
use std::process::Command;

use aegis_testkit::rights;
use rustix::process::Signal;
use serde_json::Value;

use crate::operations::disk::SmallDisk;
use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, eventually, read};
use crate::support::doctor::{diagnosis, examine_node, finding, with_code};
use crate::support::faults::{FaultyDisk, SyncFault, wrapped_binary};

/// Checks that a bundle contains neither the administrator's token, nor its digest, nor a key of a node.
fn assert_no_secrets(cluster: &Cluster, node: u64, bundle: &str) {
    let digest = aegis_crypto::Digest::of(&cluster.token).to_string();
    let keys = ["node-key.pem", "api-key.pem"].map(|name| {
        let pem = read(&cluster.node_dir(node).join(name));
        pem.lines().nth(1).unwrap().to_owned()
    });
    for secret in [&cluster.token, &digest].into_iter().chain(&keys) {
        assert!(!bundle.contains(secret), "{secret} is in {bundle}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_doctor_finds_dead_nodes_and_says_how_many_more_may_fail() {
    let mut cluster = Cluster::start(3).await;
    eventually("the cluster is healthy", async || {
        let output = cluster.cli(&["doctor"]);
        let healthy = b"The cluster is healthy and survives the loss of one node.\n";
        (output.status.success() && output.stdout == healthy).then_some(())
    })
    .await;

    let leader = cluster.leader().await;
    let (first, second) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    // A process that hangs accepts connections, and never answers.
    cluster.signal(first, Signal::STOP);
    let silent = finding(&cluster, "node_silent").await;
    assert_eq!(silent["node"], format!("node-{first}"));
    assert!(silent["since"].is_string(), "{silent}");
    cluster.kill(first);
    eventually("the summary warns of the next failure", async || {
        let found = diagnosis(&cluster, |_| {})?;
        let summary = found["summary"].as_str()?;
        summary.ends_with("it stops if another voting node fails.").then_some(())
    })
    .await;

    cluster.kill(second);
    assert!(finding(&cluster, "no_leader").await["since"].is_string());
    let bundle = cluster.dir.path().join("bundle.json");
    let output = cluster.cli(&["doctor", "--bundle", bundle.to_str().unwrap()]);
    assert!(output.stdout.starts_with(b"Nothing can be decided now."), "{output:?}");
    let bundle = read(&bundle);
    assert!(bundle.contains("aegis_has_leader"), "{bundle}");
    assert_no_secrets(&cluster, leader, &bundle);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_doctor_says_why_a_node_does_not_start() {
    let mut cluster = Cluster::init(1);
    let config = cluster.node_dir(1).join("node.toml");
    let logging = format!("{}\n[log]\nfile = \"node.log\"\n", read(&config));
    fs::write(&config, &logging).unwrap();
    cluster.start_all();
    cluster.ready().await;
    cluster.register(1, 1).await;
    let examine = |cluster: &Cluster, code: i32, expected: &str| {
        let bundle = cluster.dir.path().join(format!("{expected}.json"));
        let output = examine_node(cluster, 1, &["-o", "json", "--bundle", bundle.to_str().unwrap()]);
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        let found: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(found["healthy"], code == 0, "{found}");
        assert!(found["summary"].as_str().unwrap().contains(expected), "{found}");
        let bundle = read(&bundle);
        assert_no_secrets(cluster, 1, &bundle);
        bundle
    };
    examine(&cluster, 0, "the node is running");
    cluster.signal(1, Signal::STOP);
    examine(&cluster, 5, "runs, but does not answer");
    cluster.signal(1, Signal::CONT);
    cluster.stop(1).await;
    let bundle = examine(&cluster, 0, "ports are in order");
    assert!(bundle.contains("node started") && bundle.contains("[node]"), "{bundle}");

    let other_program = TcpListener::bind((cluster.ip(1), 8003)).unwrap();
    examine(&cluster, 5, "api.listen");
    drop(other_program);
    let store = cluster.node_dir(1).join("store");
    fs::remove_dir_all(&store).unwrap();
    examine(&cluster, 5, "no data folder");
    fs::create_dir(&store).unwrap();
    examine(&cluster, 5, "Is its disk mounted");
    fs::remove_file(cluster.node_dir(1).join("node.pem")).unwrap();
    examine(&cluster, 5, "node.pem");
    let digest = aegis_crypto::Digest::of(&cluster.token).to_string();
    fs::write(&config, logging.replace(&digest, &cluster.token)).unwrap();
    examine(&cluster, 5, "admin_token_sha256");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_doctor_and_the_page_find_what_is_wrong_with_machines_and_settings() {
    aegis_testkit::needs!("faketime");
    if rights::ran_in_namespaces() {
        return;
    }
    let mut cluster = Cluster::init(4);
    let (clock, disk) = (WrongClock::new(), FaultyDisk::new());
    let set = |command: &mut Command, settings: &[(&str, &str)]| {
        let everywhere = [("CLUSTER__LEVEL", "9"), ("RAFT__CLOCK_TOLERANCE_MS", "60000")];
        for (key, value) in everywhere.iter().chain(settings) {
            command.env(format!("AEGIS__{key}"), value);
        }
    };
    let small = SmallDisk::under(&cluster.node_dir(1), 256);
    cluster.start_with(1, |command| {
        set(command, &[("AUTOPILOT__ZONE", "a"), ("AUTOPILOT__REPLACE", "true")]);
    });
    cluster.start_with(2, |command| {
        set(command, &[("AUTOPILOT__ZONE", "a"), ("STORAGE__ENCRYPTION", "declared")]);
        clock.rule()(command);
    });
    cluster.start_with(3, |command| {
        set(command, &[("AUTOPILOT__ZONE", "b"), ("CLUSTER__LEVEL_MAX", "9")]);
        disk.attach(command);
    });
    // The API of the last node is not where the doctor expects it, so the other nodes have to relay its problems.
    let meminfo = cluster.dir.path().join("meminfo");
    fs::write(&meminfo, "MemAvailable: 65536 kB\n").unwrap();
    let small_machine = format!(
        r#"prlimit --nofile=2048 unshare --mount sh -c 'mount --bind {} /proc/meminfo && exec "$0" "$@"'"#,
        meminfo.display()
    );
    let (binary, elsewhere) = (wrapped_binary(&cluster, 4, &small_machine), format!("{}:8013", cluster.ip(4)));
    cluster.start_binary(4, &binary, |command| set(command, &[("API__LISTEN", &elsewhere)]));
    cluster.node_ready(1).await;
    clock.set("-45");
    disk.begin(SyncFault::IsSlow);

    // The code, the node, and a part of the problem.
    let mut expected = vec![
        ("api_unreachable", Some("node-4"), "does not answer this machine"),
        ("clock_drifts", Some("node-2"), "s behind the other nodes, which tolerate 60.0 s"),
        ("disk_nearly_full", Some("node-1"), "MiB are free"),
        ("disk_slow", Some("node-3"), "synced writes take up to"),
        ("level_kept_back", None, "node 3 has an older version"),
        ("memory_low", Some("node-4"), "only 64 MiB of memory"),
        ("no_standby", None, "no standby answers"),
        ("open_files_low", Some("node-4"), "only 2048 files"),
        ("settings_differ", None, "is false on node-2, node-3, node-4; true on node-1"),
        ("voters_even", None, "voting nodes survive no more failures than 3"),
        ("zone_dominant", None, "if zone a is lost"),
        ("zone_missing", None, "but not node-4"),
    ];
    // A test cannot choose whether the machine's own disk is encrypted.
    cluster.node_ready(3).await;
    if cluster.status(3).await.unwrap()["disk_encryption"] == "none" {
        expected.push(("disk_unencrypted", Some("node-3"), "but those of other nodes are"));
    }
    let write =
        serde_json::json!({"title": "Keeps the disks busy", "description": "", "type": "decision", "content": {}});
    eventually("the doctor and the page show all problems", async || {
        cluster.post(1, "/proposals", &write).await;
        let found = diagnosis(&cluster, |_| {})?;
        let page = cluster.http.get(format!("{}/cluster", cluster.root(1)));
        let page = page.send().await.ok()?.text().await.ok()?;
        let missing = expected.iter().filter(|(code, node, problem)| {
            let mut findings = found["findings"].as_array().unwrap().iter();
            let is_found = findings.any(|finding| {
                let text = finding["problem"].as_str().unwrap();
                finding["code"] == *code && finding["node"].as_str() == *node && text.contains(problem)
            });
            !is_found || page.contains(problem) == (*code == "api_unreachable")
        });
        let missing: Vec<_> = missing.collect();
        // This is shown if the test fails.
        eprintln!("missing: {missing:?}");
        missing.is_empty().then_some(())
    })
    .await;
    let _filler = small.fill_but(32);
    let examined = examine_node(&cluster, 1, &[]);
    let stderr = String::from_utf8(examined.stderr).unwrap();
    assert_eq!(examined.status.code(), Some(5), "{stderr}");
    assert!(stderr.contains("MiB are free"), "{stderr}");
    drop(cluster);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_doctor_finds_a_node_with_another_token_or_address() {
    let mut cluster = Cluster::start(3).await;
    let other_token = aegis_crypto::Digest::of("another token").to_string();
    let restart = |cluster: &mut Cluster, settings: &[(&str, &str)]| {
        cluster.kill(1);
        cluster.start_with(1, |command| {
            command.envs(settings.iter().copied());
        });
    };
    let token = ("AEGIS__CLUSTER__ADMIN_TOKEN_SHA256", &*other_token);
    restart(&mut cluster, &[token]);
    assert_eq!(
        finding(&cluster, "settings_differ").await["problem"],
        "`cluster.admin_token_sha256` is that of token 1 on node-1; token 2 on node-2, node-3"
    );
    let (_, readings) = cluster.get(2, "/status/nodes").await;
    assert_no_secrets(&cluster, 2, &readings.to_string());

    restart(&mut cluster, &[token, ("AEGIS__API__OPEN_READS", "false")]);
    let refused = finding(&cluster, "token_refused").await;
    assert_eq!(refused["node"], "node-1");
    assert!(!refused["remedy"].as_str().unwrap().contains("network"));

    let [moved, taken] = [8013, 8003].map(|port| format!("{}:{port}", cluster.ip(1)));
    restart(&mut cluster, &[("AEGIS__API__LISTEN", &moved)]);
    let mut stranger = Cluster::init(1);
    stranger.start_with(1, |command| {
        command.env("AEGIS__API__LISTEN", &taken);
    });
    let endpoints = format!("{},{}", cluster.root(2), cluster.root(1));
    eventually("the doctor notices the stranger", async || {
        let found = diagnosis(&cluster, |command| {
            command.env("AEGIS_ENDPOINT", &endpoints);
        })?;
        with_code(&found, "api_address_wrong").map(drop)
    })
    .await;
}
