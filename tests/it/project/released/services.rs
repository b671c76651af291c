//! Uses what the data has from the eighth release on: verdicts, parameters, the cursor of a feed, a request to register, and a
//! continuous backup.

use std::fs;
use std::io::BufRead as _;

use serde_json::{Value, json};

use super::answers;
use crate::support::cluster::{aegis, aegis_ok, eventually};
use crate::support::files::files;
use crate::support::released::{EIGHTH, Release, ReleasedCluster, output_of};
use crate::support::running::Running;

impl Release {
    fn shop(self) -> String {
        self.answer("spaces_shop.json")["id"].as_str().unwrap().to_owned()
    }
}

impl ReleasedCluster {
    fn verified_parameter(&self, name: &str) -> String {
        self.run(&["parameter", "get", name, "--space", "shop", "--genesis", "genesis.json"])
    }

    fn assert_parameters_are_verified(&self) {
        assert_eq!(self.verified_parameter("checkout"), "50  (version 2, by prop_68, verified)\n");
        assert_eq!(self.verified_parameter("banner"), "{\"text\":\"Größer\"}  (version 1, by prop_66, verified)\n");
    }

    /// Returns the first lines that the feed of `shop` prints after this cursor.
    fn feed(&self, cursor: &str, count: usize) -> Vec<Value> {
        fs::write(self.cluster.data().join("cursor"), cursor).unwrap();
        let follow = ["verdict", "follow", "--space", "shop", "--genesis", "genesis.json", "--cursor", "cursor"];
        let (_follower, output) = Running::start(&mut self.command(&follow));
        let lines = output.lines().take(count);
        lines.map(|line| serde_json::from_str(&line.unwrap()).unwrap()).collect()
    }

    fn assert_feed_is_unchanged(&self) {
        let printed = self.release.read("shop.feed");
        let then: Value = printed.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()).collect();
        let lost = answers::lost("feed", &then, &self.feed("", 5).into(), &[]);
        assert!(lost.is_empty(), "{lost:#?}");
    }

    /// Lets two of the three services of `shop` set a parameter, and returns the proposal.
    fn set_checkout(&self, value: &str) -> String {
        let services = ["s1", "s2"].map(|name| format!("{}.{name}", self.release.shop()));
        let propose = ["parameter", "propose", "checkout", value, "--space", "shop", "--quiet"];
        let proposal = self.run_as(&services[0], &propose).trim().to_owned();
        for service in &services {
            self.vote(service, &proposal, "for");
        }
        self.run(&["proposal", "verdict", &proposal, "--wait"]);
        proposal
    }
}

#[test]
fn released_verdicts_keep_their_meaning() {
    for release in Release::since(EIGHTH) {
        let genesis = release.path("genesis.json");
        let banner = json!({"text": "Größer"});
        let parameters = json!({
            "if_versions": {"banner": 0, "checkout": 0, "coupon": 0},
            "parameters": {"banner": banner, "checkout": 10, "coupon": true},
        });
        let deletion =
            json!({"if_versions": {"checkout": 1, "coupon": 1}, "parameters": {"checkout": 50, "coupon": null}});
        let conflict = json!({"if_versions": {"checkout": 1}, "parameters": {"checkout": 20}});
        for (file, content, refusal) in [
            ("parameters.verdict", parameters, None),
            ("deletion.verdict", deletion, None),
            ("conflict.verdict", conflict, Some("conflicts with prop_68")),
            ("yes.verdict", json!({"deploy": "1.4"}), None),
            ("yes.verdict", json!({"deploy": "1.5"}), Some("has another content")),
            ("no.verdict", json!({"deploy": "1.5"}), Some("its outcome is rejected")),
        ] {
            let expected = ["--space", &release.shop(), "--content", &content.to_string()];
            let verified = aegis(&[&["verify", &release.path(file), "--genesis", &genesis], &expected[..]].concat());
            let said = String::from_utf8_lossy(&verified.stderr);
            assert_eq!(verified.status.success(), refusal.is_none(), "{file}: {said}");
            assert!(said.contains(refusal.unwrap_or_default()), "{file}: {said}");
        }
    }
}

#[test]
fn a_released_request_to_register_is_valid() {
    for release in Release::since(EIGHTH) {
        let request: aegis_client::RegistrationRequest = serde_json::from_str(&release.read("s3.request")).unwrap();
        let registration = request.accept(aegis_crypto::Digest::of(release.read("genesis.json")), None).unwrap();
        assert_eq!(json!(registration)["agent_id"], format!("{}.s3", release.shop()));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn parameters_and_the_feed_continue_at_the_newest_level() {
    aegis_testkit::needs!("faketime", "xz");
    for release in Release::since(EIGHTH) {
        let released = ReleasedCluster::start(release).await;
        released.assert_parameters_are_verified();
        released.raise_to_the_newest_level().await;
        released.assert_parameters_are_verified();
        released.assert_feed_is_unchanged();

        let proposal = released.set_checkout("70");
        assert_eq!(released.verified_parameter("checkout"), format!("70  (version 3, by {proposal}, verified)\n"));
        let next = released.feed(&release.read("shop.cursor"), 1).remove(0);
        assert_eq!(next["id"], format!("0/{}/6", release.shop()));
        assert_eq!((&next["verdict"]["proposal"], &next["carried"]), (&json!(proposal), &json!(true)));
    }
}

/// The full backup is from before the space `shop`, so all of this comes from the log files.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_released_continuous_backup_restores_its_last_write() {
    aegis_testkit::needs!("faketime", "xz");
    for release in Release::since(EIGHTH) {
        let unpacked = release.unpack("following.tar.xz", &[]);
        let backups = format!("{}/following", unpacked.path().display());
        let mut released = ReleasedCluster::stopped(release);
        released.run(&["snapshot", "status", &backups]);
        let mut restore = released.command(&["restore", &backups, "--operator", "operator", "--port", "8003"]);
        // The agents of the release have approved this key, but nobody has installed it.
        restore.args(["--seat-key", "new-seat.pem"]);
        for id in released.cluster.ids() {
            let node = released.cluster.node_dir(id);
            if id != 2 {
                let key = unpacked.path().join(format!("{id}.pem"));
                fs::rename(node.join("seat-key.pem"), &key).unwrap();
                restore.arg("--seat-key").arg(key);
            }
            fs::remove_dir_all(node).unwrap();
            restore.args(["--host", &released.cluster.ip(id).to_string()]);
        }
        output_of(&mut restore);
        released.start_nodes().await;

        released.assert_parameters_are_verified();
        released.assert_feed_is_unchanged();
        let (_, votes) = released.cluster.get(1, "/proposals/prop_71/votes").await;
        let lost = answers::lost("votes", &release.answer("proposals_prop_71_votes.json"), &votes, &[]);
        assert!(lost.is_empty(), "{lost:#?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_follower_continues_a_released_continuous_backup() {
    aegis_testkit::needs!("faketime", "xz");
    for release in Release::since(EIGHTH) {
        let unpacked = release.unpack("following.tar.xz", &[]);
        let backups = unpacked.path().join("following");
        let (folder, logs) = (backups.to_str().unwrap(), files(&backups, "*.aegislog").len());
        let released = ReleasedCluster::start(release).await;
        let (follower, _output) = Running::start(&mut released.command(&["snapshot", "follow", "--into", folder]));
        released.set_checkout("70");
        eventually("the follower has saved more of the log", async || {
            (files(&backups, "*.aegislog").len() > logs).then_some(())
        })
        .await;
        follower.interrupt().await;
        assert_eq!(files(&backups, "*.aegis").len(), 1, "the follower has begun again");
        aegis_ok(&["snapshot", "status", folder]);
    }
}
