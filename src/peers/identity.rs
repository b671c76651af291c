//! The identity of a node, and how its certificate proves this identity.
//!
//! A certificate has one URI as a subject alternative name, `aegis://<cluster id>/node/<node id>`. Nodes ignore the
//! common name, host names and addresses, which are only for other tools. So a node may move to another address, and an
//! address proves nothing.

use std::fmt;
use std::num::NonZeroU64;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use thiserror::Error;

const SCHEME: &str = "aegis://";
const NODE_PATH: &str = "/node/";

/// The id of a node within its cluster. An id is never zero, and is never used again for another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(NonZeroU64);

impl NodeId {
    /// Creates a node id, unless `number` is zero.
    pub const fn new(number: u64) -> Option<Self> {
        match NonZeroU64::new(number) {
            Some(number) => Some(Self(number)),
            None => None,
        }
    }

    pub const fn get(self) -> u64 {
        self.0.get()
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl TryFrom<u64> for NodeId {
    type Error = NodeIdError;

    fn try_from(number: u64) -> Result<Self, NodeIdError> {
        Self::new(number).ok_or(NodeIdError::Zero)
    }
}

impl From<NodeId> for u64 {
    fn from(id: NodeId) -> Self {
        id.get()
    }
}

impl FromStr for NodeId {
    type Err = NodeIdError;

    /// Parses the canonical decimal form: only digits, without leading zeros.
    fn from_str(text: &str) -> Result<Self, NodeIdError> {
        let canonical = text.bytes().all(|b| b.is_ascii_digit()) && !text.starts_with('0');
        match text.parse() {
            Ok(number) if canonical => Ok(Self(number)),
            _ => Err(NodeIdError::NotANumber { text: text.into() }),
        }
    }
}

/// Why a text is not a node id.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum NodeIdError {
    #[error("a node id is at least 1, not 0")]
    Zero,
    /// The text is not a decimal number of 64 bits without leading zeros.
    #[error("a node id is a decimal number from 1 without leading zeros, not {text:?}")]
    NotANumber { text: String },
}

/// Declares a newtype over bytes that is shown and parsed as lowercase hexadecimal.
macro_rules! hex_id {
    ($(#[$doc:meta])* $name:ident, $bytes:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub [u8; $bytes]);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!(stringify!($name), "({})"), self)
            }
        }
    };
}

hex_id! {
    /// The SHA-256 of the genesis document, which identifies a cluster.
    ClusterId, 32
}

hex_id! {
    /// The random id that a data folder gets when it is created. A node that has lost its data returns with a new
    /// folder, so its peers notice the loss by this id.
    StoreId, 16
}

impl ClusterId {
    /// Parses 64 lowercase hexadecimal digits.
    fn from_hex(text: &str) -> Option<Self> {
        let digit = |byte: u8| match byte {
            b'0'..=b'9' => Some(byte - b'0'),
            b'a'..=b'f' => Some(byte - b'a' + 10),
            _ => None,
        };
        let mut id = [0; 32];
        let (pairs, rest) = text.as_bytes().as_chunks::<2>();
        if pairs.len() != id.len() || !rest.is_empty() {
            return None;
        }
        for (byte, [high, low]) in id.iter_mut().zip(pairs) {
            *byte = digit(*high)? << 4 | digit(*low)?;
        }
        Some(Self(id))
    }
}

/// The incarnation of the cluster to which a node belongs. A restore from a snapshot starts a new incarnation, so nodes
/// of the old incarnation are refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Incarnation(pub u64);

impl fmt::Display for Incarnation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The identity that a node proves or sends to its peers. The certificate proves the cluster and the node id. The
/// greeting at the start of a connection contains the incarnation and the id of the data folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerIdentity {
    pub cluster_id: ClusterId,
    /// The incarnation of the cluster to which the node's data belong.
    pub incarnation: Incarnation,
    pub node_id: NodeId,
    /// The id of the node's data folder.
    pub store_id: StoreId,
}

/// The name in a certificate: a node or an authority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CertifiedName {
    /// The cluster's certificate authority.
    Authority(ClusterId),
    Node(ClusterId, NodeId),
}

impl fmt::Display for CertifiedName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Authority(cluster) => write!(f, "{SCHEME}{cluster}"),
            Self::Node(cluster, node) => write!(f, "{SCHEME}{cluster}{NODE_PATH}{node}"),
        }
    }
}

impl FromStr for CertifiedName {
    type Err = CertifiedNameError;

    fn from_str(uri: &str) -> Result<Self, CertifiedNameError> {
        let malformed = || CertifiedNameError::Malformed { uri: uri.into() };
        let rest = uri.strip_prefix(SCHEME).ok_or_else(malformed)?;
        let (cluster, node) = match rest.split_once(NODE_PATH) {
            Some((cluster, node)) => (cluster, Some(node)),
            None => (rest, None),
        };
        let cluster = ClusterId::from_hex(cluster).ok_or_else(malformed)?;
        match node.map(NodeId::from_str) {
            None => Ok(Self::Authority(cluster)),
            Some(Ok(node)) => Ok(Self::Node(cluster, node)),
            Some(Err(_)) => Err(malformed()),
        }
    }
}

/// Why a certificate identifies neither a node nor an authority.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
pub enum CertifiedNameError {
    /// The bytes are not an X.509 certificate.
    #[error("the certificate cannot be parsed")]
    Unreadable,
    /// A certificate must have exactly one URI among its subject alternative names.
    #[error("the certificate has {found} URIs as subject alternative names instead of 1")]
    UriCount { found: usize },
    #[error("{uri:?} is not of the form aegis://<cluster id>/node/<node id>")]
    Malformed { uri: String },
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLUSTER: ClusterId = ClusterId([0xab; 32]);

    #[test]
    fn names_are_parsed_from_their_text() {
        let node = CertifiedName::Node(CLUSTER, NodeId::new(17).unwrap());
        assert_eq!(node.to_string(), format!("aegis://{}/node/17", "ab".repeat(32)));
        assert_eq!(node.to_string().parse(), Ok(node));
        let authority = CertifiedName::Authority(CLUSTER);
        assert_eq!(authority.to_string().parse(), Ok(authority));
    }

    #[test]
    fn malformed_names_are_rejected() {
        let hex = "ab".repeat(32);
        for uri in [
            String::new(),
            "aegis://".into(),
            format!("AEGIS://{hex}/node/1"),
            format!("aegis://{}/node/1", "AB".repeat(32)),
            format!("aegis://{}/node/1", "ab".repeat(31)),
            format!("aegis://{}/node/1", "ab".repeat(33)),
            format!("aegis://{hex}a/node/1"),
            format!("aegis://{hex}/node/"),
            format!("aegis://{hex}/node/0"),
            format!("aegis://{hex}/node/01"),
            format!("aegis://{hex}/node/+1"),
            format!("aegis://{hex}/node/1/"),
            format!("aegis://{hex}/node/1/node/2"),
            format!("aegis://{hex}/node/18446744073709551616"),
            format!("aegis://{hex}/"),
            format!("https://{hex}/node/1"),
        ] {
            assert_eq!(uri.parse::<CertifiedName>(), Err(CertifiedNameError::Malformed { uri: uri.clone() }));
        }
    }

    #[test]
    fn a_node_id_is_not_zero() {
        assert_eq!(NodeId::try_from(0), Err(NodeIdError::Zero));
        assert_eq!(NodeId::try_from(3).map(u64::from), Ok(3));
    }
}
