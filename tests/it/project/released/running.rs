//! Runs this version on the data folders and the snapshot of a release.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::answers::{self, AllowedChange, RESTORE, RESTORE_OF_EIGHTH, RESTORE_OF_FIFTH, RESTORE_OF_FOURTH, TIME};
use crate::support::cluster::eventually;
use crate::support::released::{EIGHTH, FIFTH, FOURTH, Release, ReleasedCluster, SEVENTH, SIXTH, THIRD, output_of};

/// A time after which all deadlines, schedules and orders in the data of a release have passed.
const MUCH_LATER: SignedDuration = SignedDuration::from_hours(400 * 24);
/// The secret vote in which only `eve` has not voted yet, from the third release on.
const OPEN_SECRET_VOTE: &str = "prop_27";
/// The secret of node 1 for the secret vote of the third release that has ended. That release has deleted its record.
const DELETED_SHARE: &str = "4cbe3049ee43b6346f942a6df194fd75c81fb52f691c87fc2c5a42bad2bc7542";
/// The secret of node 1 for [`OPEN_SECRET_VOTE`] of the third release.
const OPEN_SHARE: &str = "b2b5dacebe3b5817b2d6876fc4a58cb3262ee4ad42254e7255861526c0953c10";

impl ReleasedCluster {
    /// Creates the files of one empty node from the operator's folder of a release, with the key of the first seat.
    fn rebuilt(release: Release) -> Self {
        let files = ["c/operator", "c/genesis.json", "c/ca.pem", "c/keys", "c/node-1/seat-key.pem"];
        let released = Self::unpack(release, &files, 1);
        let (node, old) = (released.cluster.node_dir(1), released.cluster.dir.path().join("old"));
        fs::rename(&node, &old).unwrap();
        let (data, host) = (released.cluster.data(), released.cluster.ip(1).to_string());
        let rebuild = ["init", "--rebuild", "--dir", data.to_str().unwrap()];
        let one_node = ["--nodes", "1", "--committee", "--witnesses", "0"];
        released.run(&[&rebuild[..], &one_node, &["--host", &host]].concat());
        fs::copy(old.join("seat-key.pem"), node.join("seat-key.pem")).unwrap();
        released.cluster.set_open_reads(1, true);
        released
    }

    pub(super) fn run_as(&self, agent: &str, words: &[&str]) -> String {
        let name = agent.rsplit('.').next().unwrap();
        let mut command = self.command(words);
        command
            .env("AEGIS_AGENT", agent)
            .env("AEGIS_KEY_FILE", format!("keys/{name}.pem"))
            .env("AEGIS_GENESIS", "genesis.json");
        output_of(&mut command)
    }

    pub(super) fn vote(&self, agent: &str, proposal: &str, answer: &str) {
        self.run_as(agent, &["vote", proposal, answer]);
    }

    /// Checks that node 1 still gives the answers that it gave in the release, apart from `changes`.
    async fn assert_same_answers(&self, changes: &[&[AllowedChange]]) {
        let Self { cluster, release, .. } = self;
        // A node answers requests before its committee seat is ready.
        eventually("the node has taken its seat", async || {
            let (_, committee) = cluster.get(1, "/committee").await;
            (!committee["seat"].is_null()).then_some(())
        })
        .await;
        let mut lost = Vec::new();
        let corrected = if release.0 == FIFTH { answers::CORRECTED } else { &[] };
        let raised = if release.is_at_least(SEVENTH) { &[] } else { answers::RAISE };
        let changes = &[changes, &[corrected, raised]].concat();
        let answers = release.answers();
        assert!(answers.len() > 100, "{}", answers.len());
        for (path, mut then) in answers {
            answers::join_policies(&mut then);
            answers::drop_removed_guests(&mut then);
            let now = cluster.http.get(cluster.url(1, &format!("/{path}")));
            let now: Value = now.send().await.unwrap().json().await.unwrap();
            let place = path.split('?').next().unwrap();
            lost.extend(answers::lost(place, &then, &now, changes));
        }
        assert!(lost.is_empty(), "{}: {lost:#?}", release.0);
    }

    /// Waits until every proposal whose deadline has passed is closed and certified.
    pub(super) async fn caught_up(&self) {
        let open = |proposal: &Value| match proposal["voting_deadline"].as_str() {
            Some(deadline) if proposal["status"] == "voting" => {
                deadline.parse::<Timestamp>().unwrap() < Timestamp::now() + self.ahead
            }
            _ => !proposal["closed_at"].is_null() && proposal["certified"] == false,
        };
        eventually("all votes that have ended are certified", async || {
            let (_, page) = self.cluster.get(1, "/proposals?limit=1000").await;
            let proposals = page["proposals"].as_array()?;
            (!proposals.iter().any(open)).then_some(())
        })
        .await;
    }

    /// Checks that an agent of the release can decide a proposal with its old key, and that the committee certifies it.
    pub(super) fn goes_on(&self) {
        let propose = ["propose", "--quiet", "--open", "--title", "Later"];
        let proposal = self.run(&[&propose[..], &["--electorate", "ben"]].concat());
        self.vote("ben", proposal.trim(), "for");
        self.run(&["proposals", "certificate", proposal.trim(), "--wait"]);
    }

    pub(super) async fn same_chain(&self) {
        eventually("every node has the same audit log", async || {
            let mut chains = BTreeSet::new();
            for id in self.cluster.ids() {
                let verified = self.cluster.get(id, "/audit/verify?consistency=stale");
                let (_, chain) = verified.await;
                assert_eq!(chain["valid"], true, "node {id}: {chain}");
                chains.insert(chain.to_string());
            }
            (chains.len() == 1).then_some(())
        })
        .await;
    }

    /// Casts the last ballot of the open secret vote, and verifies its result.
    pub(super) fn finish_secret_vote(&self) {
        self.vote("eve", OPEN_SECRET_VOTE, "against");
        self.assert_proven(OPEN_SECRET_VOTE, "3 for, 2 against, 0 abstain make it approved");
    }

    /// Waits for the certificate of a proposal, and checks that the recount of its bundle has this result.
    pub(super) fn assert_proven(&self, proposal: &str, result: &str) {
        self.run(&["proposals", "certificate", proposal, "--wait"]);
        self.run(&["proposals", "bundle", proposal, "--out", proposal]);
        let verified = self.run(&["verify", "--bundle", proposal, "--genesis", "genesis.json"]);
        assert!(verified.contains(result), "{verified}");
    }

    /// Lets a week pass, after which the order for `dan` is due, and that for `eve` is still suspended.
    pub(super) async fn carry_out_erasures(&mut self) {
        self.restart_after(SignedDuration::from_hours(8 * 24)).await;
        let cluster = &self.cluster;
        eventually("the texts of dan are erased", async || {
            let (_, order) = cluster.get(1, "/erasures/erasure_1").await;
            (order["status"] == "done").then_some(())
        })
        .await;
        let (_, suspended) = cluster.get(1, "/erasures/erasure_2").await;
        assert_eq!(suspended["status"], "waiting");
        let (_, page) = cluster.get(1, "/proposals/prop_1/votes").await;
        let votes = page["votes"].as_array().unwrap().iter();
        let erased = votes.filter(|vote| vote["justification"].is_null());
        let erased: Value = erased.map(|vote| vote["voter"].clone()).collect();
        assert_eq!(erased, json!(["dan"]));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_with_the_data_of_a_release_give_the_same_answers() {
    aegis_testkit::needs!("faketime", "xz");
    for release in Release::all() {
        let mut released = ReleasedCluster::start(release).await;
        released.caught_up().await;
        released.assert_same_answers(&[TIME]).await;
        if released.release.is_at_least(FOURTH) {
            released.use_features_of_the_fourth_release().await;
        }
        if released.release.is_at_least(THIRD) {
            released.finish_secret_vote();
        }
        released.restart_after(MUCH_LATER).await;
        released.caught_up().await;
        released.goes_on();
        released.same_chain().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_snapshot_of_a_release_restores_to_the_same_answers() {
    aegis_testkit::needs!("faketime", "xz");
    let snapshots = Release::all().filter(|it| !it.is_at_least(EIGHTH)).map(|release| (release, "state.snapshot"));
    for (release, snapshot) in snapshots.chain(Release::since(SIXTH).map(|release| (release, "state.aegis"))) {
        // The list of orders to erase texts and the drafts are beside the snapshot, so the restore reads them too.
        let snapshot = release.path(snapshot);
        let mut released = ReleasedCluster::rebuilt(release);
        released.run(&["snapshot", "status", &snapshot]);
        released.run(&["snapshot", "restore", &snapshot, "--to", "node-1/node.toml"]);
        released.start_nodes().await;
        if released.release.is_at_least(FOURTH) {
            let mut changes = vec![RESTORE_OF_FOURTH, RESTORE, TIME];
            if released.release.is_at_least(FIFTH) {
                changes.insert(0, RESTORE_OF_FIFTH);
            }
            if released.release.is_at_least(EIGHTH) {
                changes.insert(0, RESTORE_OF_EIGHTH);
            }
            released.assert_same_answers(&changes).await;
            released.continue_draft_and_shared_state();
        } else {
            released.assert_same_answers(&[RESTORE, TIME]).await;
        }
        released.assert_new_votes_have_safeguards().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_features_of_a_release_work_at_the_newest_level() {
    aegis_testkit::needs!("faketime", "xz");
    let mut released = ReleasedCluster::start(Release(FOURTH)).await;
    released.raise_to_the_newest_level().await;
    released.use_features_of_the_fourth_release().await;
    released.finish_secret_vote();
    released.carry_out_erasures().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_secret_vote_that_a_release_has_opened_gets_its_result_at_the_newest_level() {
    aegis_testkit::needs!("faketime", "xz");
    let released = ReleasedCluster::start(Release(THIRD)).await;
    released.raise_to_the_newest_level().await;
    released.finish_secret_vote();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn orders_to_erase_texts_that_a_release_has_taken_are_carried_out() {
    aegis_testkit::needs!("faketime", "xz");
    let mut released = ReleasedCluster::start(Release(THIRD)).await;
    released.carry_out_erasures().await;
}

/// Returns true if a file or a folder contains these bytes. A running node may delete files meanwhile.
fn contains(path: &Path, bytes: &[u8]) -> bool {
    if path.is_dir() {
        let mut entries = fs::read_dir(path).unwrap();
        return entries.any(|entry| contains(&entry.unwrap().path(), bytes));
    }
    match fs::read(path) {
        Ok(content) => content.windows(bytes.len()).any(|part| part == bytes),
        // Its content may have moved to a newer file.
        Err(error) if error.kind() == ErrorKind::NotFound => true,
        Err(error) => panic!("{}: {error}", path.display()),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_deleted_share_is_in_no_file_even_if_a_release_has_deleted_it() {
    aegis_testkit::needs!("faketime", "xz");
    let mut released = ReleasedCluster::stopped(Release(THIRD));
    let database = released.cluster.node_dir(1).join("store/db");
    let is_stored = |share: &str| contains(&database, &hex::decode(share).unwrap());
    let is_wiped = async |share: &str| {
        eventually("the share is in no file", async || (!is_stored(share)).then_some(())).await;
    };
    assert!(is_stored(DELETED_SHARE));
    released.start_nodes().await;
    is_wiped(DELETED_SHARE).await;
    assert!(is_stored(OPEN_SHARE));
    released.finish_secret_vote();
    is_wiped(OPEN_SHARE).await;
}
