//! To whom a data folder belongs.

use aegis_crypto::Digest;

/// The cluster and the node to which a data folder belongs. They are written when the folder is created and never
/// change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Identity {
    /// SHA-256 of the cluster's genesis document.
    pub cluster_id: Digest,
    /// The id of the node. If the folder is lost, the id is never used again.
    pub node_id: u64,
    /// The incarnation of the cluster, which grows with each restore from a snapshot.
    pub incarnation: u64,
    /// A random id of this folder, by which peers notice if a node has lost its data.
    pub store_id: [u8; 16],
}
