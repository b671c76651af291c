//! The committee in the API's answers.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::Watermarks;
use aegis_crypto::{Digest, Jwk, Kid, SeatCount, SeatNo};
use aegis_ledger::{CommitteeRecord, CoreRecord, Ordinal, SeatName};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::backend::{Contradiction, NodeNumber, SeatStanding};
use crate::checkpoint::PublishedCheckpoint;

/// The values that a statement that appoints a committee must contain now.
#[derive(Serialize, ToSchema)]
#[schema(as = FoundingDraft)]
pub(crate) struct DraftBody {
    /// The cluster's incarnation.
    pub(crate) incarnation: u64,
    /// The number of the epoch that would begin.
    pub(crate) epoch: u64,
    /// The ordinal of the first closing without a certificate.
    pub(crate) since: u64,
    /// The hash of the newest entry in the audit log.
    #[schema(value_type = String)]
    pub(crate) head: Digest,
}

/// A committee, and the state of this node's seat in it.
///
/// The fields about this node's seat are null if the node has no seat, and for every epoch except the current one.
#[derive(Serialize, ToSchema)]
#[schema(as = Committee)]
pub(crate) struct CommitteeBody {
    /// The committee's epoch. Epoch 0 has the seats that the genesis document names.
    epoch: u64,
    /// The ordinal of the first closing that this committee certifies.
    since: u64,
    /// The number of seats.
    n: u8,
    /// The number of dishonest or failed seats that the committee tolerates: `floor((n - 1) / 3)`.
    tolerates: u8,
    /// The number of seats that must sign a certificate: `ceil((n + tolerates + 1) / 2)`.
    quorum: u8,
    /// A warning if the committee is too small to tolerate a dishonest seat; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    warning: Option<String>,
    /// The seats, sorted by number.
    members: Vec<SeatBody>,
    /// The number of this node's seat.
    seat: Option<u8>,
    /// The view that this node's validator is in, or asks for.
    view: Option<u64>,
    /// The number of the seat that is the primary of this view.
    primary: Option<u8>,
    /// Whether this node's validator is waiting for the view to begin.
    changing_view: Option<bool>,
    /// The range of closings on which this node's validator can agree at present.
    watermarks: Option<Watermarks>,
    /// The ordinal of the last closing up to which all certificates are recorded.
    certified_through: Option<u64>,
    /// The ordinal of the last closing that the newest stable checkpoint covers, or null if the epoch has no checkpoint
    /// yet. `GET /checkpoint` returns the checkpoint itself.
    stable_checkpoint: Option<u64>,
    /// Absent if the cluster has no joint keys for secret votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) joint_keys: Option<aegis_answers::JointKeyCounts>,
}

/// A seat of the committee.
#[derive(Serialize, ToSchema)]
#[schema(as = Seat)]
pub(crate) struct SeatBody {
    /// The seat's number, from 0.
    seat: u8,
    /// The seat's name.
    #[schema(value_type = String)]
    name: SeatName,
    /// The Ed25519 key with which the seat signs, as a JWK.
    #[schema(value_type = super::schema::PublicJwk)]
    public_key: Jwk,
    /// The key's thumbprint (RFC 7638), as certificates contain it.
    #[schema(value_type = String)]
    kid: Kid,
    /// The ordinal of the newest closing to which the seat has committed, as far as this node knows.
    committed: Option<u64>,
    /// The number of the node that holds the seat's key, as far as this node knows. Null for earlier epochs.
    node: Option<NodeNumber>,
}

impl CommitteeBody {
    pub(crate) fn new(
        record: CommitteeRecord,
        seats: SeatCount,
        standing: Option<&SeatStanding>,
        seated: &[(NodeNumber, SeatNo)],
    ) -> Self {
        let holder = |seat: SeatNo| {
            let held = seated.iter().find(|(_, held)| *held == seat);
            held.map(|(node, _)| *node)
        };
        let standing = standing.filter(|standing| standing.epoch == record.epoch);
        let committed: BTreeMap<SeatNo, Ordinal> = standing
            .map(|standing| standing.committed.iter().copied().collect())
            .unwrap_or_default();
        let members = seats
            .iter()
            .zip(record.seats)
            .map(|(seat, member)| SeatBody {
                seat: seat.0,
                name: member.name,
                kid: member.public_key.public_key().kid(),
                public_key: member.public_key,
                committed: committed.get(&seat).map(|ordinal| ordinal.0),
                node: holder(seat),
            });
        Self {
            epoch: record.epoch,
            since: record.since.0,
            n: seats.count(),
            tolerates: seats.faults_max(),
            quorum: seats.quorum(),
            joint_keys: None,
            warning: warning(seats),
            members: members.collect(),
            seat: standing.map(|standing| standing.seat.0),
            view: standing.map(|standing| standing.view),
            primary: standing.map(|standing| standing.primary.0),
            changing_view: standing.map(|standing| standing.changing_view),
            watermarks: standing.map(|standing| Watermarks {
                low: standing.low.0,
                high: standing.high.0,
            }),
            certified_through: standing.map(|standing| standing.certified_through.0),
            stable_checkpoint: standing
                .and_then(PublishedCheckpoint::newest)
                .map(|published| published.ordinal.0),
        }
    }
}

/// A warning for people if the committee is too small to tolerate a dishonest validator.
fn warning(seats: SeatCount) -> Option<String> {
    (seats.faults_max() == 0).then(|| {
        format!(
            "the committee has {} seats, but needs 4 to tolerate a dishonest validator: \
             its certificates are only reliable while all validators are honest",
            seats.count()
        )
    })
}

/// A summary of the committee's state.
#[derive(Serialize, ToSchema)]
#[schema(as = CommitteeStatus)]
pub(crate) struct CommitteeStatus {
    /// The current epoch.
    epoch: u64,
    /// The view that this node's validator is in, or asks for. Null if the node has no seat.
    view: Option<u64>,
    /// The number of the seat that is the primary of this view.
    primary: Option<u8>,
    /// The number of closings that have a certificate.
    certified: u64,
    /// The number of closings that still wait for a certificate.
    uncertified: u64,
    /// The names of the seats whose key no reachable node holds.
    #[schema(value_type = Vec<String>)]
    silent_seats: Vec<SeatName>,
    /// The number of seats.
    seats: usize,
}

impl CommitteeStatus {
    pub(crate) fn new(
        record: &CommitteeRecord,
        standing: Option<&SeatStanding>,
        core: &CoreRecord,
        certified_from: Ordinal,
        held: &BTreeSet<SeatNo>,
    ) -> Self {
        let standing = standing.filter(|standing| standing.epoch == record.epoch);
        let seats = (0..).map(SeatNo).zip(&record.seats);
        let silent = seats.filter(|(seat, _)| !held.contains(seat));
        Self {
            silent_seats: silent.map(|(_, seat)| seat.name.clone()).collect(),
            seats: record.seats.len(),
            epoch: record.epoch,
            view: standing.map(|standing| standing.view),
            primary: standing.map(|standing| standing.primary.0),
            certified: core.certified,
            uncertified: core.uncertified(certified_from),
        }
    }
}

/// Proof that a validator signed two messages that contradict each other.
#[derive(Serialize, ToSchema)]
#[schema(as = CommitteeEvidence)]
pub(crate) struct CommitteeEvidenceBody {
    /// SHA-256 of the bytes that `encoded` contains.
    #[schema(value_type = String)]
    id: Digest,
    /// The number of the seat that signed both messages.
    seat: u8,
    /// The epoch of the seat. `GET /committee?epoch=` returns its public key.
    epoch: u64,
    /// The type of both messages: `pre_prepare`, `prepare`, `commit` or `checkpoint`.
    kind: &'static str,
    /// The view in which the messages were signed. Null for checkpoints, which belong to no view.
    view: Option<u64>,
    /// The ordinal of the closing to which the messages refer.
    sequence: u64,
    /// The digest in the first message: for `commit` the SHA-256 of the certified result, for `checkpoint` the SHA-256
    /// of the checkpoint's text, and for the other types the SHA-256 of the proposed result. If objections are attached
    /// to the proposed result, the digest covers them too.
    #[schema(value_type = String)]
    first: Digest,
    /// The contradicting digest in the second message.
    #[schema(value_type = String)]
    second: Digest,
    /// Both signed messages in the binary format of the validators, as base64.
    encoded: String,
}

impl CommitteeEvidenceBody {
    pub(crate) fn new(id: Digest, evidence: &Contradiction) -> Self {
        Self {
            id,
            seat: evidence.seat.0,
            epoch: evidence.epoch,
            kind: evidence.kind,
            view: evidence.view,
            sequence: evidence.sequence.0,
            first: evidence.first,
            second: evidence.second,
            encoded: STANDARD.encode(&evidence.encoded),
        }
    }
}

/// A page of the evidence that a node has stored.
#[derive(Serialize, ToSchema)]
#[schema(as = CommitteeEvidenceList)]
pub(crate) struct EvidenceList {
    /// The evidence, sorted by id.
    #[schema(value_type = Vec<CommitteeEvidenceBody>)]
    pub(crate) evidence: Vec<Box<RawValue>>,
    /// The `cursor` of the next page, or null if there is none.
    pub(crate) next_cursor: Option<String>,
}
