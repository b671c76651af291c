//! What an operator does after a loss: restore a cluster, replace a node, move one, and do all of it again.

use std::fs;
use std::process::Output;

use rustix::process::Signal;
use serde_json::Value;

use crate::support::cluster::{Cluster, aegis_ok, eventually};
use crate::support::four::Four;

impl Four {
    /// Destroys all machines. Only the operator's folder and the keys of these nodes' seats are left. Returns the files
    /// of the keys.
    pub fn lose_everything(&mut self, nodes: &[usize], round: u32) -> Vec<String> {
        self.kill_all();
        let keys = nodes.iter().map(|node| {
            let kept = self.path(&format!("seat-{round}-{node}.pem"));
            fs::rename(self.node(*node).join("seat-key.pem"), &kept).unwrap();
            kept
        });
        let keys = keys.collect();
        for entry in fs::read_dir(self.path("c")).unwrap() {
            let path = entry.unwrap().path();
            match (path.is_dir(), path.ends_with("operator")) {
                (true, true) => {}
                (true, false) => fs::remove_dir_all(path).unwrap(),
                (false, _) => fs::remove_file(path).unwrap(),
            }
        }
        keys
    }

    pub fn restore(&self, snapshot: &str, keys: &[String]) -> String {
        let operator = self.path("c/operator");
        let mut words = vec!["restore", snapshot, "--operator", &operator];
        words.extend(["--host", self.host()]);
        words.extend(keys.iter().flat_map(|key| ["--seat-key", key.as_str()]));
        aegis_ok(&words)
    }
}

fn stderr_text(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restored_cluster_can_decide_replace_a_node_and_be_restored_again() {
    let mut four = Four::start().await;
    let (first, certificate) = four.decide("Before");
    let certificate = fs::read(certificate).unwrap();
    let mut seated = vec![1, 2, 3, 4];
    for round in 1..=2 {
        let snapshot = four.path(&format!("{round}.snapshot"));
        four.ok(&["snapshot", "save", &snapshot]);
        let keys = four.lose_everything(&seated, round);
        let output = four.restore(&snapshot, &keys);
        assert!(output.contains("aegis serve --config"), "{output}");
        assert!(!output.contains("have their keys"), "some seats have lost their keys: {output}");
        four.start_all().await;
        let again = four.path(&format!("again-{round}"));
        four.ok(&["proposals", "certificate", &first, "--out", &again]);
        assert_eq!(fs::read(again).unwrap(), certificate);
        four.decide(&format!("After restore {round}"));

        // Node 2 loses its disk, and with it the key of its seat.
        four.kill(2);
        fs::remove_dir_all(four.node(2)).unwrap();
        let data = four.path("c");
        let words = ["-o", "json", "init", "--add-node", "--dir", &data];
        let made = aegis_ok(&[&words[..], &["--host", four.host()]].concat());
        let made: Value = serde_json::from_str(&made).unwrap();
        let new = usize::try_from(made["id"].as_u64().unwrap()).unwrap();
        assert!(new > 4, "the number of an earlier node was used again: {made}");
        four.start_node(new);
        let id = new.to_string();
        let replace = ["cluster", "replace", "2", "--with", &id, "--yes"];
        let output = four.ok(&replace);
        assert!(output.contains("The agents must approve it"), "{output}");
        let again = four.ok(&replace);
        assert_eq!(again, output, "the new key was proposed twice");
        four.approve(output.split_whitespace().next().unwrap());
        eventually("the new node holds the seat", || {
            let output = four.run(&replace);
            let output = String::from_utf8_lossy(&output.stdout).into_owned();
            std::future::ready(output.contains("has replaced node 2").then_some(()))
        })
        .await;
        four.decide(&format!("After a replacement in round {round}"));
        seated = vec![1, 3, 4, new];
    }
}

/// Even the keys of the seats are lost. So administrators appoint another committee, which everybody who verifies has
/// to accept.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_committee_whose_keys_are_lost_can_be_replaced() {
    let mut four = Four::start().await;
    let (_, before) = four.decide("Before");
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);
    four.lose_everything(&[], 1);
    let told = four.restore(&snapshot, &[]);
    assert!(told.contains("aegis committee found --out"), "{told}");
    four.start_all().await;
    // The first closing that waits is in a private space.
    four.ok(&["space", "create", "board"]);
    let private = four.ok(&["--space", "board", "propose", "--quiet", "--title", "Private"]);
    four.ok(&["--space", "board", "proposals", "cancel", private.trim()]);
    // The decision waits until there is a committee that can certify it.
    let waiting = four.ok(&["propose", "--quiet", "--open", "--title", "Waiting"]);
    let waiting = waiting.trim();
    for agent in ["a", "b", "c"] {
        let key = four.path(&format!("{agent}.pem"));
        four.ok(&["vote", "--agent", agent, "--key", &key, waiting, "for"]);
    }
    let founding = four.path("founding.json");
    let told = four.ok(&["committee", "found", "--out", &founding, "--yes"]);
    let is_founded = told.contains("a committee of 4 ") && told.contains("from closing 2 on");
    assert!(is_founded, "{told}");
    let certificate = four.path("waiting.certificate");
    let words = ["proposals", "certificate", waiting, "--wait", "--out"];
    four.ok(&[&words[..], &[&certificate]].concat());
    let (proposal, after) = four.decide("After");

    let genesis = four.path("c/genesis.json");
    let verify = |file: &str, words: &[&str]| {
        crate::support::cluster::aegis(&[&["verify", file, "--genesis", &genesis], words].concat())
    };
    let refused = verify(&after, &[]);
    assert_eq!(refused.status.code(), Some(1));
    assert!(stderr_text(&refused).contains("--accept-founding"), "{}", stderr_text(&refused));
    let accept = ["--accept-founding", founding.as_str()];
    for file in [&before, &after] {
        let output = verify(file, &accept);
        assert!(output.status.success(), "{}", stderr_text(&output));
        let text = String::from_utf8_lossy(&output.stdout).into_owned() + &stderr_text(&output);
        assert!(text.contains("on a founding by administrator"), "{text}");
    }
    let bundle = four.path("bundle");
    four.ok(&["proposals", "bundle", &proposal, "--out", &bundle]);
    let words = ["verify", "--bundle", &bundle, "--genesis", &genesis];
    assert!(!crate::support::cluster::aegis(&words).status.success());
    aegis_ok(&[&words[..], &accept].concat());
    let file = four.path("decision");
    let words = ["proposals", "certificate", &proposal, "--with-result", "--out", &file];
    four.ok(&[&words[..], &accept].concat());
    assert!(verify(&file, &accept).status.success());
}

#[test]
fn a_failed_restore_explains_itself_and_creates_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    aegis_ok(&["init", "--no-committee", "--dir", &path("c")]);
    fs::write(path("no.snapshot"), "nothing").unwrap();
    let restore = |operator: &str| {
        let words = ["restore", &path("no.snapshot"), "--operator", operator];
        crate::support::cluster::aegis(&[&words[..], &["--host", "127.0.0.1"]].concat())
    };
    let output = restore(&path("c/operator"));
    assert_eq!(output.status.code(), Some(5), "{}", stderr_text(&output));
    assert!(stderr_text(&output).contains("is not a complete snapshot"), "{}", stderr_text(&output));
    assert!(fs::read_dir(path("c")).unwrap().count() >= 6, "files of the existing cluster were removed");
}

#[test]
fn a_configuration_is_checked_with_the_files_that_it_names() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    aegis_ok(&["init", "--committee", "--dir", &path("c")]);
    let config = path("c/node-1/node.toml");
    aegis_ok(&["cluster", "config", "check", &config]);
    for file in ["genesis.json", "node-key.pem", "seat-key.pem", "store"] {
        let (file, away) = (path(&format!("c/node-1/{file}")), path("away"));
        fs::rename(&file, &away).unwrap();
        let output = crate::support::cluster::aegis(&["cluster", "config", "check", &config]);
        assert_eq!(output.status.code(), Some(5), "{file}");
        assert!(stderr_text(&output).contains(&file), "{}", stderr_text(&output));
        fs::rename(&away, &file).unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn other_signals_do_not_stop_a_node() {
    let cluster = Cluster::init(1);
    let config = cluster.node_dir(1).join("node.toml");
    let mut text = fs::read_to_string(&config).unwrap();
    text.push_str("\n[log]\nfile = \"node.log\"\n");
    fs::write(&config, &text).unwrap();
    let mut cluster = cluster;
    cluster.start_all();
    cluster.ready().await;
    let log = cluster.node_dir(1).join("node.log");
    fs::rename(&log, log.with_extension("1")).unwrap();
    for signal in [Signal::USR1, Signal::USR2, Signal::HUP] {
        cluster.signal(1, signal);
    }
    eventually("the node writes to a new log file under the old name", || async {
        let text = fs::read_to_string(&log).ok()?;
        text.contains("SIGHUP").then_some(())
    })
    .await;
    assert!(cluster.is_alive(1));
    cluster.ready().await;

    cluster.set_open_reads(1, false);
    let examine = ["doctor", "--config", config.to_str().unwrap()];
    let said = String::from_utf8(cluster.cli(&examine).stderr).unwrap();
    assert!(said.contains("changes of `api.open_reads` in"), "{said}");
    cluster.signal(1, Signal::HUP);
    eventually("the log names the key", async || {
        fs::read_to_string(&log).ok()?.contains("`api.open_reads`").then_some(())
    })
    .await;
    fs::write(&config, text).unwrap();
    cluster.cli_ok(&examine);
}

/// Nodes with new addresses are found again: a single one with a command, and all of them with their configurations.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_that_moved_are_found_again() {
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 3).await;
    cluster.propose(1, "Before the move").await;
    cluster.kill_all();
    // All configurations now name other addresses for the nodes.
    for id in cluster.ids() {
        let config = cluster.node_dir(id).join("node.toml");
        let text = fs::read_to_string(&config).unwrap();
        fs::write(&config, text.replace(":8004\"", ":8104\"")).unwrap();
    }
    cluster.start_all();
    cluster.ready().await;
    for id in cluster.ids() {
        let (peers, api) = (format!("{}:8104", cluster.ip(id)), format!("{}:8003", cluster.ip(id)));
        let number = id.to_string();
        let words = ["cluster", "move", &number, "--peer-address", &peers];
        let moved = cluster.cli_ok(&[&words[..], &["--api-address", &api]].concat());
        assert!(moved.contains("aegis init --renew"), "{moved}");
    }
    let status = cluster.status(1).await.unwrap();
    assert!(status["members"].to_string().matches(":8104").count() == 3, "{status}");

    // One more node moves while the others run. They learn its new address only from the cluster.
    cluster.stop(3).await;
    let config = cluster.node_dir(3).join("node.toml");
    let text = fs::read_to_string(&config).unwrap();
    let own = format!("{}:8104\"", cluster.ip(3));
    fs::write(&config, text.replace(&own, &own.replace("8104", "8204"))).unwrap();
    cluster.start_node(3);
    let place = format!("{}:8204", cluster.ip(3));
    let api = format!("{}:8003", cluster.ip(3));
    let words = ["cluster", "move", "3", "--peer-address", &place, "--api-address", &api];
    cluster.cli_ok(&words);
    cluster.node_ready(3).await;
    cluster.propose(3, "After the moves").await;
    cluster.assert_states_agree().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_nodes_exchange_their_addresses() {
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 1).await;
    let [second, third] = [2, 3].map(|id| format!("{}:8004", cluster.ip(id)));
    let move_to = |cluster: &Cluster, id: u64, peers: &str| {
        let api = format!("{}:8003", cluster.ip(id));
        cluster.cli(&["cluster", "move", &id.to_string(), "--peer-address", peers, "--api-address", &api])
    };
    let mistaken = move_to(&cluster, 2, &third);
    let refusal = String::from_utf8_lossy(&mistaken.stderr);
    assert!(refusal.contains("node 3 has the address") && refusal.contains("shows it as silent"), "{refusal}");

    cluster.kill_all();
    for id in cluster.ids() {
        let config = cluster.node_dir(id).join("node.toml");
        let text = fs::read_to_string(&config).unwrap();
        fs::write(&config, text.replace(&second, "\0").replace(&third, &second).replace('\0', &third)).unwrap();
    }
    cluster.start_all();
    cluster.ready().await;
    cluster.lead(3).await;
    for (id, peers) in [(2, &third), (3, &second)] {
        let moved = move_to(&cluster, id, peers);
        assert!(moved.status.success(), "{moved:?}");
    }
    cluster.propose(2, "After the exchange").await;
    cluster.assert_states_agree().await;
}
