//! The committee that certifies decisions: its seats, its checkpoints, and the evidence against its validators.

use aegis_crypto::{Digest, Jwk, Kid};
use aegis_ledger::SeatName;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::cluster::NodeNumber;
use crate::page;
use crate::path::{ApiPath, Raw};

pub const READ: ApiPath<CommitteeOverview> = ApiPath::new("/committee");
pub const EVIDENCE: ApiPath<CommitteeEvidenceList> = ApiPath::new("/committee/evidence");
pub const DRAFT: ApiPath<FoundingDraft> = ApiPath::new("/committee/founding");
pub const FOUND: ApiPath<Raw> = ApiPath::new("/committee/founding");
pub const CHECKPOINT: ApiPath<Raw> = ApiPath::new("/checkpoint");
pub const HEAD: ApiPath<Raw> = ApiPath::new("/tlog/checkpoint");
pub const POST_QUANTUM_HEAD: ApiPath<Raw> = ApiPath::new("/tlog/post-quantum/checkpoint");
pub const KEY_LISTS: ApiPath<KeyLists> = ApiPath::new("/tlog/post-quantum/keys");
pub const START_POST_QUANTUM: ApiPath<Raw> = ApiPath::new("/tlog/post-quantum/keys");

/// A committee, and the state of this node's seat in it.
///
/// The fields about this node's seat are null if the node has no seat, and for every epoch except the current one.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Committee)]
pub struct CommitteeOverview {
    /// The committee's epoch. Epoch 0 has the seats that the genesis document names.
    pub epoch: u64,
    /// The ordinal of the first closing that this committee certifies.
    pub since: u64,
    /// The number of seats.
    pub n: u8,
    /// The number of dishonest or failed seats that the committee tolerates: `floor((n - 1) / 3)`.
    pub tolerates: u8,
    /// The number of seats that must sign a certificate: `ceil((n + tolerates + 1) / 2)`.
    pub quorum: u8,
    /// A warning if the committee is too small to tolerate a dishonest seat; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
    /// The largest number of seats in this epoch or an earlier one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seats_max: Option<usize>,
    /// The seats, sorted by number.
    pub members: Vec<SeatStatus>,
    /// The exact envelope of the certificate with which the previous committee decided this one. Present only if the
    /// request names an `epoch`. Epoch 0, and committees that administrators have appointed, have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<String>,
    /// The number of this node's seat.
    pub seat: Option<u8>,
    /// The view that this node's validator is in, or asks for.
    pub view: Option<u64>,
    /// The number of the seat that is the primary of this view.
    pub primary: Option<u8>,
    /// Whether this node's validator is waiting for the view to begin.
    pub changing_view: Option<bool>,
    /// The range of closings on which this node's validator can agree at present.
    pub watermarks: Option<Watermarks>,
    /// The ordinal of the last closing up to which all certificates are recorded.
    pub certified_through: Option<u64>,
    /// The ordinal of the last closing that the newest stable checkpoint covers, or null if the epoch has no checkpoint
    /// yet. `GET /checkpoint` returns the checkpoint itself.
    pub stable_checkpoint: Option<u64>,
    /// Absent if the cluster has no joint keys for secret votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub joint_keys: Option<JointKeyCounts>,
}

/// A seat of the committee.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Seat)]
pub struct SeatStatus {
    /// The seat's number, from 0.
    pub seat: u8,
    /// The seat's name.
    #[schema(value_type = String)]
    pub name: SeatName,
    /// The Ed25519 key with which the seat signs, as a JWK.
    #[schema(value_type = crate::schema::PublicJwk)]
    pub public_key: Jwk,
    /// The key's thumbprint (RFC 7638), as certificates contain it.
    #[schema(value_type = String)]
    pub kid: Kid,
    /// The ordinal of the newest closing to which the seat has committed, as far as this node knows.
    pub committed: Option<u64>,
    /// The number of the node that holds the seat's key, as far as this node knows. Null for earlier epochs.
    pub node: Option<NodeNumber>,
}

/// Validators agree at the same time on closings with an ordinal above `low` and up to `high`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Watermarks {
    pub low: u64,
    pub high: u64,
}

/// The numbers of joint keys for secret votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct JointKeyCounts {
    /// The keys that the next secret votes can use.
    pub ready: usize,
    /// The keys of secret votes that have no result yet.
    pub in_use: usize,
    /// Whether the seats have the key from which the keys of signers are derived.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_signing_key: bool,
    /// The keys in use, including the signing key, of which a seat of the present committee has no share yet.
    pub lacking_shares: usize,
}

/// The lists of a committee's quantum-safe keys.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KeyLists {
    /// Whether an operator has started quantum-safe checkpoints.
    pub started: bool,
    /// The committee's epoch.
    pub epoch: u64,
    /// The lists as signed notes. The one with the most keys is the last.
    pub lists: Vec<String>,
}

/// A summary of the committee's state.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CommitteeStatus {
    /// The current epoch.
    pub epoch: u64,
    /// The view that this node's validator is in, or asks for. Null if the node has no seat.
    pub view: Option<u64>,
    /// The number of the seat that is the primary of this view.
    pub primary: Option<u8>,
    /// The number of closings that have a certificate.
    pub certified: u64,
    /// The number of closings that still wait for a certificate.
    pub uncertified: u64,
    /// The number of the last closing that has a certificate. Null if there is none.
    #[serde(default)]
    pub newest_certified: Option<u64>,
    /// The number of the first closing that a committee certifies. Earlier ones get no certificate.
    #[serde(default)]
    pub certified_from: Option<u64>,
    /// True if this node knows that its tables do not have the history that the committee has signed.
    #[serde(default)]
    pub contradicted: bool,
    /// The names of the seats whose key no reachable node holds.
    #[serde(default)]
    #[schema(value_type = Vec<String>, required = true)]
    pub silent_seats: Vec<SeatName>,
    /// The number of seats.
    #[schema(value_type = usize, required = true)]
    pub seats: Option<usize>,
}

/// The values that a statement that appoints a committee must contain now.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FoundingDraft {
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The number of the epoch that would begin.
    pub epoch: u64,
    /// The ordinal of the first closing without a certificate.
    pub since: u64,
    /// The hash of the newest entry in the audit log.
    #[schema(value_type = String)]
    pub head: Digest,
}

/// Proof that a validator signed two messages that contradict each other.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CommitteeEvidence {
    /// SHA-256 of the bytes that `encoded` contains.
    #[schema(value_type = String)]
    pub id: Digest,
    /// The number of the seat that signed both messages.
    pub seat: u8,
    /// The epoch of the seat. `GET /committee?epoch=` returns its public key.
    pub epoch: u64,
    /// The type of both messages: `pre_prepare`, `prepare`, `commit` or `checkpoint`.
    pub kind: String,
    /// The view in which the messages were signed. Null for checkpoints, which belong to no view.
    pub view: Option<u64>,
    /// The ordinal of the closing to which the messages refer.
    pub sequence: u64,
    /// The digest in the first message: for `commit` the SHA-256 of the certified result, for `checkpoint` the SHA-256
    /// of the checkpoint's text, and for the other types the SHA-256 of the proposed result. If objections are attached
    /// to the proposed result, the digest covers them too.
    #[schema(value_type = String)]
    pub first: Digest,
    /// The contradicting digest in the second message.
    #[schema(value_type = String)]
    pub second: Digest,
    /// Both signed messages in the binary format of the validators, as base64.
    pub encoded: String,
}

/// A page of the evidence that a node has stored.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CommitteeEvidenceList {
    /// The evidence, sorted by id.
    pub evidence: Vec<CommitteeEvidence>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(CommitteeEvidenceList, evidence: CommitteeEvidence);
