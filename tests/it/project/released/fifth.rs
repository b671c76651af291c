//! Uses what the data has from the fifth release on: meetings, departures, shared electorates, exports, deletions, a
//! revoked SSH certificate, and the policies of the MCP proxy.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Command, Stdio};

use jiff::SignedDuration;
use serde_json::{Value, json};

use crate::support::cluster::{aegis_ok, bin, eventually};
use crate::support::released::{EIGHTH, FIFTH, Release, ReleasedCluster, SIXTH};

fn days(count: i64) -> SignedDuration {
    SignedDuration::from_hours(count * 24)
}

impl Release {
    fn club_member(self, name: &str) -> String {
        format!("{}.{name}", self.answer("spaces_club.json")["id"].as_str().unwrap())
    }

    fn meeting_of(self, proposal: &str) -> String {
        let document = self.answer(&format!("proposals_{proposal}_document.json"));
        document["metadata"]["aegis"]["meeting"].as_str().unwrap().to_owned()
    }
}

impl ReleasedCluster {
    async fn status_of(&self, path: &str) -> u16 {
        self.cluster.get(1, path).await.0.as_u16()
    }

    async fn order_is_done(&self, order: &str) {
        eventually(&format!("{order} is carried out"), async || {
            let (_, order) = self.cluster.get(1, &format!("/erasures/{order}")).await;
            (order["status"] == "done").then_some(())
        })
        .await;
    }

    fn assert_ssh_certificate_is_revoked(&self) {
        let key = self.run_as("ada", &["signer", "key", "jump"]);
        assert_eq!(key, self.release.read("ssh-ca.pub"));
        self.run_as("ada", &["signer", "certificates", "jump", "--revocation-list", "krl"]);
        let query = Command::new("ssh-keygen")
            .args(["-Qf", "krl", &self.release.path("ssh-cert.pub")])
            .current_dir(self.cluster.data())
            .output()
            .unwrap();
        assert!(String::from_utf8_lossy(&query.stdout).contains("REVOKED"), "{query:?}");
    }

    fn read_through_the_proxy(&self) {
        let mut proxy = self
            .command(&["mcp", "proxy", "--policy", "proxy.toml", "--allow-public"])
            .current_dir(self.release.folder())
            .env("AEGIS_AGENT", "guest")
            .env("AEGIS_KEY_FILE", self.cluster.data().join("keys/guest.pem"))
            .env("AEGIS_GENESIS", "genesis.json")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let client = json!({"name": "test", "version": "1"});
        let hello = json!({"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client});
        for mut message in [
            json!({"id": 1, "method": "initialize", "params": hello}),
            json!({"method": "notifications/initialized"}),
            json!({"id": 2, "method": "tools/call", "params": {"name": "read_note", "arguments": {}}}),
        ] {
            message["jsonrpc"] = json!("2.0");
            writeln!(proxy.stdin.as_ref().unwrap(), "{message}").unwrap();
        }
        let lines = BufReader::new(proxy.stdout.take().unwrap()).lines();
        let mut answers = lines.map(|line| serde_json::from_str::<Value>(&line.unwrap()).unwrap());
        let answer = answers.find(|answer| answer["id"] == 2);
        proxy.wait().unwrap();
        assert_eq!(answer.unwrap()["result"]["content"][0]["text"], "done");
    }

    /// Ned's proxy for Lea was accepted, and Oli's for Max only offered. So only Ned's counts.
    fn hold_the_called_meeting(&self) {
        let [ida, lea, max] = ["ida", "lea", "max"].map(|name| self.release.club_member(name));
        let meeting = self.release.meeting_of("prop_47");
        for member in [&ida, &lea, &max] {
            self.run_as(member, &["meeting", "attend", &meeting]);
        }
        self.run_as(&ida, &["meeting", "open-vote", &meeting, "prop_47"]);
        for (member, answer) in [(&ida, "for"), (&lea, "for"), (&max, "against")] {
            self.vote(member, "prop_47", answer);
        }
        self.assert_proven("prop_47", "3 for, 1 against, 0 abstain make it approved");
    }

    async fn verify_minutes(&self) {
        let url = self.cluster.url(1, &format!("/meetings/{}/bundle", self.release.meeting_of("prop_44")));
        let minutes = self.cluster.http.get(url).send().await.unwrap();
        fs::write(self.cluster.data().join("minutes"), minutes.bytes().await.unwrap()).unwrap();
        self.run(&["verify", "--minutes", "minutes", "--genesis", "genesis.json"]);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everything_that_falls_due_happens_at_the_newest_level() {
    aegis_testkit::needs!("faketime", "jq", "ssh", "xz");
    for release in Release::since(FIFTH) {
        let_everything_fall_due(release).await;
    }
}

async fn let_everything_fall_due(release: Release) {
    let mut released = ReleasedCluster::start(release).await;
    released.raise_to_the_newest_level().await;
    released.finish_secret_vote();
    released.assert_ssh_certificate_is_revoked();
    released.read_through_the_proxy();
    // Pia has delegated to Kim, and was removed.
    released.vote(&released.release.club_member("kim"), "prop_39", "against");
    released.assert_proven("prop_39", "2 for, 1 against, 0 abstain make it approved");

    let (in_attic, in_cellar) = ("/proposals/prop_53/votes", "/proposals/prop_52");
    assert_eq!(released.status_of(in_attic).await, 200);
    assert_eq!(released.status_of(in_cellar).await, 200);
    released.carry_out_erasures().await;
    released.order_is_done("erasure_3").await;
    released.order_is_done("erasure_4").await;
    assert_eq!(released.status_of(in_attic).await, 410);
    assert_eq!(released.status_of(in_cellar).await, 404);

    // The meeting begins 300 days after the release, and eight have passed.
    released.restart_after(days(292)).await;
    released.order_is_done("erasure_2").await;
    released.hold_the_called_meeting();

    // These votes share the parts of their electorates, and end after a year.
    released.restart_after(days(70)).await;
    released.caught_up().await;
    released.assert_proven("prop_50", "1 for, 1 against, 0 abstain");
    released.assert_proven("prop_51", "1 for, 0 against, 0 abstain");
    released.verify_minutes().await;
    released.same_chain().await;
}

#[test]
fn released_minutes_and_exports_are_valid_offline() {
    aegis_testkit::needs!("xz");
    for release in Release::since(FIFTH) {
        let (minutes, genesis) = (release.path("minutes.json"), release.path("genesis.json"));
        aegis_ok(&["verify", "--minutes", &minutes, "--genesis", &genesis]);
        let folder = release.unpack("exports.tar.xz", &[]);
        for space in ["attic", "club"] {
            let export = format!("{}/exports/{space}", folder.path().display());
            aegis_ok(&["verify", "--export", &export, "--genesis", &genesis]);
        }
    }
}

#[test]
fn the_tools_in_a_released_policy_keep_their_digests() {
    aegis_testkit::needs!("jq");
    for release in Release::since(FIFTH) {
        let printed = Command::new(bin())
            .args(["mcp", "proxy", "--print-policy", "--of", "ben", "--"])
            .args(["jq", "--unbuffered", "-c", "-f", "proxy-server.jq"])
            .current_dir(release.folder())
            .output()
            .unwrap();
        let mut now: toml::Table = toml::from_slice(&printed.stdout).unwrap();
        let mut then: toml::Table = release.read("proxy-printed.toml").parse().unwrap();
        // This name is random.
        now.remove("withdraw_tool").unwrap();
        then.remove("withdraw_tool");
        assert_eq!(now, then, "{printed:?}");
    }
}

#[test]
fn a_node_that_waits_for_its_files_keeps_its_keys() {
    aegis_testkit::needs!("xz");
    for release in Release::since(FIFTH) {
        let folder = release.unpack("nodes.tar.xz", &["c/waiting-node"]);
        let node = format!("{}/c/waiting-node", folder.path().display());
        assert_eq!(aegis_ok(&["cluster", "folder", "keys", "--dir", &node]), release.read("node-keys.json"));
    }
}

#[test]
fn nodes_that_are_created_from_a_released_backup_get_its_settings() {
    aegis_testkit::needs!("xz");
    for release in Release::since(FIFTH) {
        let folder = release.unpack("nodes.tar.xz", &["c/operator"]);
        let snapshot = release.path(if release.is_at_least(EIGHTH) { "state.aegis" } else { "state.snapshot" });
        let operator = folder.path().join("c/operator");
        let mut restore = vec!["restore", &snapshot, "--operator", operator.to_str().unwrap()];
        restore.extend(["--host", "127.0.0.1"].repeat(4));
        aegis_ok(&restore);
        let settings = fs::read_to_string(folder.path().join("c/node-1/node.toml")).unwrap();
        assert!(settings.contains("writes_per_minute = 60000"), "{settings}");
    }
}

#[test]
fn half_of_those_present_is_no_majority_and_a_later_candidate_can_win() {
    for release in Release::since(SIXTH) {
        let genesis = release.path("genesis.json");
        for (bundle, result) in [
            ("half.bundle", "2 for, 1 against, 1 abstain make it rejected"),
            ("nomination.bundle", "4 ballots make it approved, green"),
        ] {
            let verified = aegis_ok(&["verify", "--bundle", &release.path(bundle), "--genesis", &genesis]);
            assert!(verified.contains(result), "{verified}");
        }
    }
}
