//! The committee that certifies decisions.

use aegis_crypto::{Digest, Jwk};
use serde::Deserialize;

pub use crate::committee::{JointKeyCounts, Watermarks};

/// A summary of the committee's state.
#[derive(Clone, Debug, Deserialize)]
pub struct CommitteeSummary {
    pub epoch: u64,
    pub view: Option<u64>,
    pub primary: Option<u8>,
    pub certified: u64,
    pub uncertified: u64,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub silent_seats: Vec<String>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub seats: Option<u8>,
}

/// A committee, and the state of the answering node's seat.
#[derive(Clone, Debug, Deserialize)]
pub struct CommitteeOverview {
    pub epoch: u64,
    pub since: u64,
    pub n: u8,
    pub tolerates: u8,
    pub quorum: u8,
    pub warning: Option<String>,
    pub members: Vec<SeatStatus>,
    pub seat: Option<u8>,
    pub view: Option<u64>,
    pub primary: Option<u8>,
    pub changing_view: Option<bool>,
    pub watermarks: Option<Watermarks>,
    pub certified_through: Option<u64>,
    pub stable_checkpoint: Option<u64>,
    /// Absent if the cluster has no joint keys, and in answers of older nodes.
    #[serde(default)]
    pub joint_keys: Option<JointKeyCounts>,
}

/// A seat of the committee.
#[derive(Clone, Debug, Deserialize)]
pub struct SeatStatus {
    pub seat: u8,
    pub name: String,
    pub public_key: Jwk,
    pub kid: String,
    pub committed: Option<u64>,
    /// The node that signs for the seat. Absent in answers of older nodes.
    #[serde(default)]
    pub node: Option<u64>,
}

/// A node's evidence of validators that contradicted themselves.
#[derive(Clone, Debug, Deserialize)]
pub struct CommitteeEvidence {
    pub evidence: Vec<SeatContradiction>,
    pub next_cursor: Option<String>,
}

/// Two contradictory messages of one seat. An honest seat signs at most one of them.
#[derive(Clone, Debug, Deserialize)]
pub struct SeatContradiction {
    pub id: Digest,
    pub seat: u8,
    pub epoch: u64,
    pub kind: String,
    pub view: Option<u64>,
    pub sequence: u64,
    pub encoded: String,
}
