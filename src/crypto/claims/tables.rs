//! Statements about the content of a node's tables.

use serde::{Deserialize, Serialize};

use crate::digest::Digest;
use crate::jws::{self, Jws, Typ};
use crate::key::{PublicKey, SecretKey};

/// The longest statement about tables, in bytes.
const STATEMENT_BYTES_MAX: usize = 1 << 10;

/// The digest of the tables after a log entry: payload of [`Typ::TABLES`]. Seats sign it to compare their tables, and
/// administrators to accept tables together with a founding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TablesClaims {
    /// Cluster id.
    pub aud: Digest,
    /// The cluster's incarnation. A restore starts a new one.
    pub incarnation: u64,
    /// The index of the last log entry that was applied to the tables.
    pub index: u64,
    pub digest: Digest,
    /// True if the signer vouches for the tables. False if it only has them, from a snapshot that nobody has confirmed.
    pub confirmed: bool,
}

impl TablesClaims {
    /// Returns the signed statement (compact JWS).
    pub fn sign(&self, key: &SecretKey) -> String {
        jws::sign(Typ::TABLES, key, self).expect("the claims are plain data, which always encodes")
    }

    /// Returns the claims of a statement, if this key has signed it.
    pub fn signed_by(statement: &str, key: &PublicKey) -> Option<Self> {
        let statement = Jws::parse(statement, Typ::TABLES, STATEMENT_BYTES_MAX).ok()?;
        statement.verify(key).ok()?;
        statement.claims().ok()
    }
}
