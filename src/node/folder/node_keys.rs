//! The output of `aegis cluster folder keys`, from which the operator makes a node's certificates.

use aegis_crypto::{Digest, Jwk};
use serde::{Deserialize, Serialize};

/// The public keys of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeKeys {
    pub node_key: String,
    pub api_key: String,
    pub seat_key: Jwk,
    /// The cluster and the node's number, unless the node still waits for its files.
    pub member: Option<(Digest, u64)>,
}
