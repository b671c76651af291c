//! How a member is reached.

use serde::{Deserialize, Serialize};

/// A node's name and addresses.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MemberAddresses {
    pub name: String,
    /// The address for other nodes, `host:port`.
    pub peer_addr: String,
    /// The address for clients, `host:port`.
    pub api_addr: String,
}
