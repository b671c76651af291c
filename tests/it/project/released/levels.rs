//! The data of a release rises to a level that is served, and its log is replayed by the old rules.

use std::fs;

use aegis_storage::{Store, StoreOptions};

use crate::support::cluster::aegis_ok;
use crate::support::released::{Release, ReleasedCluster, SEVENTH, SIXTH};

impl ReleasedCluster {
    /// A vote whose author chooses its method needs enough supporters from level 9 on.
    pub(super) async fn assert_new_votes_have_safeguards(&self) {
        let propose =
            ["propose", "--quiet", "--open", "--title", "Drinks", "--method", "plurality", "--options", "tea,milk"];
        let (_, proposal) = self.cluster.get(1, &format!("/proposals/{}", self.run(&propose).trim())).await;
        assert!(proposal["rule"]["support"].is_object(), "{}: {proposal}", self.release.0);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_empty_tables_replays_the_log_of_each_release() {
    aegis_testkit::needs!("faketime", "xz");
    for release in Release::all() {
        let mut released = ReleasedCluster::start(release).await;
        let tell = |released: &ReleasedCluster, words: &[&str], id: u64| {
            let ip = released.cluster.ip(id);
            let (peers, api) = (format!("{ip}:8004"), format!("{ip}:8003"));
            released.run(&[words, &[&id.to_string(), "--peer-address", &peers, "--api-address", &api]].concat());
        };
        // A new node finds the others at the addresses in the log.
        for id in released.cluster.ids() {
            tell(&released, &["cluster", "move"], id);
        }
        let ip = released.cluster.ip(5).to_string();
        released.run(&["init", "--add-node", "--dir", ".", "--id", "5", "--host", &ip, "--port", "8003"]);
        released.cluster.start_with(5, released.clock.rule());
        tell(&released, &["cluster", "add-learner", "--name", "node-5"], 5);
        released.cluster.node_ready(5).await;
        released.caught_up().await;
        released.same_chain().await;
        released.cluster.assert_states_agree().await;

        released.cluster.kill_all();
        let store = Store::open(&released.cluster.node_dir(5).join("store"), &StoreOptions::default()).unwrap();
        assert!(store.log_bounds().purged.is_none(), "{}: the node has got a snapshot", released.release.0);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_a_hold_nor_a_lost_node_keeps_old_data_closed() {
    aegis_testkit::needs!("faketime", "xz");
    for release in ["7496736", SIXTH] {
        let mut released = ReleasedCluster::stopped(Release(release));
        // The seat of node 2 lacks its newest key, so the committee needs all others.
        for id in [1, 3, 4] {
            fs::write(released.cluster.node_dir(id).join("store/mark-level-held"), "").unwrap();
            released.cluster.start_with(id, released.clock.rule());
        }
        released.cluster.ready().await;
        let level = released.cluster.status(1).await.unwrap()["level"].take();
        assert_eq!(level["number"], 9, "{level}");
        assert!(level["rises_in_s"].is_null(), "the hold does not keep the next level back: {level}");
        released.assert_new_votes_have_safeguards().await;
        released.goes_on();

        released.cluster.start_with(2, released.clock.rule());
        released.cluster.node_ready(2).await;
        released.same_chain().await;
        released.cluster.assert_states_agree().await;
    }
}

#[test]
fn a_short_vote_without_enough_supporters_stays_without_a_quorum() {
    for release in Release::since(SEVENTH) {
        let bundle = release.path("unbacked.bundle");
        let verified = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &release.path("genesis.json")]);
        assert!(verified.contains("no_quorum"), "{verified}");
    }
}
