//! A seat gets a new key while the seats make the signing key, or soon afterwards. Each step is tried until it succeeds.

use std::fs;
use std::time::Duration;

use serde_json::Value;

use crate::cluster::{AGENTS, Cluster, PATIENCE};
use crate::faults::restart;
use crate::invariants::Invariant;

const KEY_FILE: &str = "new-seat-key.pem";
const KEYS: &str = "/signers/decisions/jwks";

pub struct Rotation {
    pub node: u64,
    /// A certified proposal. The request for its signature has the seats make the signing key.
    subject: String,
    /// The proposal of the new key.
    proposal: String,
    /// Whether the node has had the key since before the vote. Otherwise the operator swaps the file, as for released versions.
    is_ahead: bool,
    is_swapped: bool,
    /// The public key, once all seats have had shares of it.
    shared_key: Option<Value>,
}

impl Rotation {
    /// Proposes the new key. The cluster must be calm.
    pub fn propose(cluster: &mut Cluster, node: u64) -> Self {
        cluster.cli_ok("signer allow");
        let subject = certified_subject(cluster, 1);
        let asked = cluster.cli_json(&format!("committee rotate-key node-{node} --out {KEY_FILE}"));
        let is_ahead = cluster.world.random.chance(500);
        if is_ahead {
            cluster.give_seat_key(node, KEY_FILE);
        }
        Self {
            node,
            is_ahead,
            subject,
            proposal: asked["proposal_id"].as_str().unwrap().to_owned(),
            is_swapped: false,
            shared_key: None,
        }
    }

    /// Has the seats begin the signing key, unless the node `via` shows one.
    pub fn want_key(&mut self, cluster: &mut Cluster, via: u64) {
        let Some(committee) = cluster.get_stale(via, "/committee") else {
            return;
        };
        let keys = &committee.body["joint_keys"];
        if keys["has_signing_key"] != true {
            request_signature(cluster, &self.subject);
        } else if keys["lacking_shares"] == 0 && self.shared_key.is_none() {
            self.shared_key = cluster.get_stale(via, KEYS).map(|it| it.body);
        }
    }

    pub const fn has_shared_key(&self) -> bool {
        self.shared_key.is_some()
    }

    /// Lets the agents approve the new key.
    pub fn vote(&self, cluster: &mut Cluster, via: u64) {
        if !self.is_swapped {
            cluster.try_approve(via, &self.proposal);
        }
    }

    /// Gives the node its new key, if the node `via` shows the new committee. Returns true once that is done.
    pub fn swap(&mut self, cluster: &mut Cluster, via: u64) -> bool {
        if !self.is_swapped && cluster.get_stale(via, "/committee").is_some_and(|it| it.body["epoch"] == 1) {
            if !self.is_ahead {
                cluster.note(self.node, "* gets its new seat key");
                fs::copy(cluster.world.path(KEY_FILE), cluster.file(self.node, "seat-key.pem")).unwrap();
                restart(cluster, self.node);
            }
            self.is_swapped = true;
        }
        self.is_swapped
    }

    /// Takes the remaining steps after the faults have ended. A liar may have lost ballots, or have stopped the cluster.
    pub fn finish(&mut self, cluster: &mut Cluster, via: u64) {
        cluster.within(PATIENCE, |cluster| {
            self.want_key(cluster, via);
            self.vote(cluster, via);
            cluster.run_for(Duration::from_secs(1));
            self.swap(cluster, via).then(|| cluster.is_ready(self.node))?.then_some(())
        });
    }

    /// Takes the steps that a liar has prevented, after the restore.
    pub(crate) fn resume(&mut self, cluster: &mut Cluster, via: u64) {
        let before_restore = self.shared_key.clone();
        self.finish(cluster, via);
        self.shared_key = before_restore;
    }

    /// The seats sign with the same key, without the liar. Only a key that some seat never had may be locked, and an alarm
    /// must say so. After a restore the seats make a new key, since snapshots have no shares.
    pub fn review(&self, cluster: &mut Cluster, is_restored: bool) {
        // Three seats make no signing key.
        if cluster.ids().len() < 4 {
            return;
        }
        let via = cluster.running()[0];
        let subject = certified_subject(cluster, via);
        let path = format!("/proposals/{subject}/signature");
        let kept = cluster.within(PATIENCE, |cluster| {
            request_signature(cluster, &subject);
            cluster.run_for(Duration::from_secs(2));
            let signature = cluster.get_stale(via, &path);
            let is_signed = signature.is_some_and(|it| it.body["status"] == "signed");
            let is_kept = match &self.shared_key {
                Some(old) if is_restored => is_signed && cluster.get(via, KEYS).body["keys"][0] != old["keys"][0],
                Some(key) => is_signed && cluster.get(via, KEYS).body == *key,
                None => is_signed || cluster.alarm(via, "signing_key_at_risk").is_some(),
            };
            is_kept.then_some(())
        });
        Invariant::KeyKept.require(kept.is_some(), || format!("the doctor says {}", cluster.doctor()));
    }
}

fn certified_subject(cluster: &mut Cluster, via: u64) -> String {
    let terms = cluster.propose(via, "Subject");
    for voter in 1..=AGENTS {
        // On slow disks a write can miss its deadline. A client then sends the same bytes again.
        let vote = Cluster::signed(voter, &cluster.claims(&terms, voter, "for"));
        cluster.until("the ballot is recorded", |it| {
            it.try_post(via, "/votes", None, &vote).filter(|answer| answer.status < 300)
        });
    }
    let subject = terms.proposal;
    cluster.certificate(via, &subject);
    subject
}

fn request_signature(cluster: &mut Cluster, subject: &str) {
    cluster.spawn_cli(&format!("signer request-signature {subject} decisions"));
}
