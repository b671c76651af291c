//! The output of `aegis cluster folder keys`, from which the operator makes a node's certificates.

use aegis_crypto::{Digest, Jwk};
use serde::{Deserialize, Serialize};

/// The public keys of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeKeys {
    pub node_key: String,
    pub api_key: String,
    pub seat_key: Jwk,
    /// True if the machine has keys that were made for a running node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_later_seat_keys: bool,
    /// The digests of the authorities that the node trusts. The newest comes first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub authorities: Vec<Digest>,
    /// The cluster and the node's number, unless the node still waits for its files.
    pub member: Option<(Digest, u64)>,
}
