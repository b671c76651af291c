//! The settings of a node, from which new and restored nodes get theirs.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::NodeNumber;

/// The settings with which a node runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NodeSettings {
    /// The cluster's id: SHA-256 of its genesis document.
    #[schema(value_type = String)]
    pub cluster_id: Digest,
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The number of times that the cluster was restored.
    pub restores: u64,
    /// The node's number.
    pub node_id: NodeNumber,
    /// The values that differ from their defaults, and all protections, files and addresses, by keys such as `api.open_reads`.
    pub settings: BTreeMap<String, Value>,
    /// A number that changes with the administrator's token.
    pub admin_token_check: u16,
    /// SHA-256 of the Base64 text of each certificate that the node has read from `peers.authority`.
    #[schema(value_type = Vec<String>)]
    pub authorities: Vec<Digest>,
    /// SHA-256 of the Base64 text of the certificate that the node shows to other nodes. Absent before version 0.7.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub certificate: Option<Digest>,
    /// The host names in the certificate for clients, if the cluster's authority has issued it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub host_names: Vec<String>,
}
