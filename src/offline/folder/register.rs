//! The register in the operator's folder: the cluster's incarnation, and the numbers and addresses of its nodes.
//!
//! It has only what commands have done with this copy of the folder. So they believe a running cluster first.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::Not;
use std::path::Path;

use aegis_answers::cluster::Member;
use aegis_crypto::Jwk;
use aegis_files::secret;
use aegis_words::words;
use anyhow::Context as _;
use serde::{Deserialize, Serialize};

use super::error::FolderResult;

const FILE: &str = "cluster.json";

/// The file `cluster.json` in the operator's folder.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Register {
    /// The cluster's incarnation. Each restore begins a new one.
    pub incarnation: u64,
    /// How often the cluster was restored. Each restore gives out other numbers than the ones before.
    #[serde(default)]
    pub restores: u64,
    /// The incarnations that the last restore has ended.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub ended: BTreeSet<u64>,
    /// Every node whose files `aegis` created in this cluster's folder.
    pub nodes: BTreeMap<u64, RecordedNode>,
    /// Further names in the certificates of all nodes, such as that of a load balancer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
}

/// A node in the register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedNode {
    /// The address of the node's API.
    pub api_address: String,
    /// The address for other nodes.
    #[serde(default)]
    pub peer_address: Option<String>,
    /// The hosts in the node's certificates, other than that of its addresses.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_hosts: Vec<String>,
    /// The public key for a committee seat. The private key is in the node's folder, even while the node has no seat.
    #[serde(default)]
    pub seat_key: Option<Jwk>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
    /// The job for which the node was created, unless it was meant to vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub job_without_vote: Option<NodeJob>,
    /// The node that it was created to replace.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<u64>,
    /// True if a restore has left the node out. Its number stays taken, but not its addresses.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub is_gone: bool,
}

words! {
    /// The job of a node, in the order in which a restore numbers the nodes.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum NodeJob {
        Voter = "voting node",
        Witness = "witness",
        Standby = "standby",
        ReadReplica = "read replica",
    }
}

impl NodeJob {
    /// Returns the job that a member has while it does not vote.
    pub fn without_vote(member: &Member) -> Option<Self> {
        match (member.votes(), member.standby, member.witness) {
            (true, ..) => None,
            (_, true, _) => Some(Self::Standby),
            (_, _, true) => Some(Self::Witness),
            _ => Some(Self::ReadReplica),
        }
    }

    /// Returns the job of a founding member. The voting ones have the lower numbers.
    pub const fn of_founder(id: u64, voters: u64) -> Self {
        if id > voters { Self::Witness } else { Self::Voter }
    }
}

impl Register {
    /// Replaces the further names, if there are any new ones.
    pub(super) fn rename(&mut self, names: &[String]) {
        if !names.is_empty() {
            self.names = names.to_vec();
        }
    }

    /// Reads the register. Returns `None` if an older version created the cluster, which wrote no register.
    pub fn read(operator: &Path) -> FolderResult<Option<Self>> {
        let path = operator.join(FILE);
        let what = || format!("cannot read {}", path.display());
        match aegis_files::text::read(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            text => {
                let read = serde_json::from_str(&text.with_context(what)?);
                Ok(Some(read.with_context(what)?))
            }
        }
    }

    /// Writes the register, and replaces the old one.
    pub fn write(&self, operator: &Path) -> FolderResult<()> {
        let mut text = serde_json::to_string_pretty(self).context("cannot write JSON")?;
        text.push('\n');
        Ok(secret::replace(&operator.join(FILE), &text)?)
    }
}
