//! Comparisons of the nodes' tables.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A comparison that the nodes have begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ComparisonReceipt {
    /// The log entry after which every node hashes its tables.
    pub index: u64,
}

/// The digests of the nodes' tables after one log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TablesComparison {
    /// The index of the log entry.
    pub index: u64,
    /// All members of the cluster.
    pub nodes: Vec<ComparedNode>,
}

/// One node's part in a comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ComparedNode {
    /// The node's number.
    pub id: u64,
    /// How far the node is.
    pub state: ComparisonState,
    /// The digest of the node's tables. Null unless the state is `hashed`.
    #[schema(value_type = Option<String>)]
    pub digest: Option<Digest>,
    /// Whether the node trusts its tables. Otherwise its seat does not sign.
    pub confirmed: bool,
    /// The digest, signed with the key of the node's seat: a compact JWS of type `aegis-tables+jws`. Null if the node has
    /// no digest or no such key.
    pub statement: Option<String>,
}

/// The progress of one node in a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ComparisonState {
    /// The node has the digest.
    Hashed,
    /// The node is computing the digest.
    Hashing,
    /// The node has not applied the log entry yet.
    Behind,
    /// The node has applied the log entry, but has no digest for it.
    Skipped,
    /// The node does not answer.
    Silent,
}

impl TablesComparison {
    /// Returns the sets of nodes that have the same tables, the largest first.
    pub fn groups(&self) -> Vec<Vec<u64>> {
        let mut groups: Vec<(Digest, Vec<u64>)> = Vec::new();
        for node in &self.nodes {
            let Some(digest) = node.digest else { continue };
            match groups.iter_mut().find(|(known, _)| *known == digest) {
                Some((_, nodes)) => nodes.push(node.id),
                None => groups.push((digest, vec![node.id])),
            }
        }
        groups.sort_by_key(|(_, nodes)| std::cmp::Reverse(nodes.len()));
        groups.into_iter().map(|(_, nodes)| nodes).collect()
    }
}
