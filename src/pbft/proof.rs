//! The proofs in a view change: of prepared values, and of a stable checkpoint.

use std::sync::Arc;

use aegis_crypto::{Committee, SeatNo, Signatures};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::ids::{Scope, Sequence, View};
use crate::normal_case::{Head, PrePrepare};
use crate::signature::Signature;
use crate::value::Value;

/// Proof that a value was prepared (OSDI '99, section 4.2): the primary's pre-prepare, and the prepares of enough
/// backups to form a quorum with the primary.
///
/// The paper requires 2f prepares in addition to the pre-prepare, which together are a quorum only if n = 3f + 1. For
/// other n, only a full quorum shares f + 1 seats with every other quorum.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreparedProof {
    pre_prepare: Arc<PrePrepare>,
    /// By ascending seat.
    prepares: Vec<(SeatNo, Signature)>,
}

/// Proof that a quorum has recorded all decisions up to a head (section 4.3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StableCheckpoint {
    head: Head,
    /// By ascending seat.
    signatures: Vec<(SeatNo, Signature)>,
}

/// Why a proof is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum QuorumProofError {
    #[error("the proof has {found} signatures, not {expected}")]
    Count { found: usize, expected: u8 },
    #[error("seat {second} follows seat {first}, but signers must be distinct and ascending")]
    Order { first: SeatNo, second: SeatNo },
    #[error("the committee has no seat {0}")]
    NoSeat(SeatNo),
    #[error("seat {0} is the view's primary, whose prepare does not count")]
    Primary(SeatNo),
    #[error("the signature of seat {0} is invalid")]
    Signature(SeatNo),
}

impl PreparedProof {
    /// Builds a proof from a verified pre-prepare and verified prepares. Uses the prepares of the lowest seats. Returns
    /// `None` if there are too few prepares.
    pub(crate) fn assemble(
        committee: &Committee,
        pre_prepare: Arc<PrePrepare>,
        prepares: impl Iterator<Item = (SeatNo, Signature)>,
    ) -> Option<Self> {
        let needed = backups(committee);
        let prepares: Vec<_> = prepares.take(usize::from(needed)).collect();
        (prepares.len() == usize::from(needed)).then_some(Self { pre_prepare, prepares })
    }

    /// The view in which the value was prepared.
    pub fn view(&self) -> View {
        self.pre_prepare.view
    }

    pub fn sequence(&self) -> Sequence {
        self.pre_prepare.sequence
    }

    pub fn value(&self) -> &Value {
        &self.pre_prepare.value
    }

    /// Checks all signatures, and that they form a quorum.
    pub fn verify(&self, scope: &Scope, committee: &Committee) -> Result<(), QuorumProofError> {
        let (view, sequence) = (self.view(), self.sequence());
        let digest = self.value().full_digest();
        let primary = committee.seats().primary(view.0);
        check_signers(&self.prepares, backups(committee))?;
        if self.prepares.iter().any(|(seat, _)| *seat == primary) {
            return Err(QuorumProofError::Primary(primary));
        }
        let proposed = scope.pre_prepare(view, sequence, &digest);
        verify_one(committee, primary, &proposed, &self.pre_prepare.signature)?;
        verify_all(committee, &self.prepares, &scope.prepare(view, sequence, &digest))
    }
}

impl StableCheckpoint {
    /// Builds a proof from verified signatures of the same head. Uses the signatures of the lowest seats. Returns
    /// `None` if there are too few signatures.
    pub(crate) fn assemble(
        committee: &Committee,
        head: Head,
        signatures: impl Iterator<Item = (SeatNo, Signature)>,
    ) -> Option<Self> {
        let quorum = usize::from(committee.seats().quorum());
        let signatures: Vec<_> = signatures.take(quorum).collect();
        (signatures.len() == quorum).then_some(Self { head, signatures })
    }

    pub const fn head(&self) -> &Head {
        &self.head
    }

    /// The signatures of the head's note, by ascending seat.
    pub fn signatures(&self) -> &[(SeatNo, Signature)] {
        &self.signatures
    }

    /// Checks all signatures, and that they form a quorum.
    pub fn verify(&self, scope: &Scope, committee: &Committee) -> Result<(), QuorumProofError> {
        check_signers(&self.signatures, committee.seats().quorum())?;
        let text = scope.note(&self.head).to_text();
        verify_all(committee, &self.signatures, text.as_bytes())
    }
}

/// The number of backups that form a quorum together with the primary.
fn backups(committee: &Committee) -> u8 {
    committee.seats().quorum().saturating_sub(1)
}

fn check_signers(signers: &[(SeatNo, Signature)], expected: u8) -> Result<(), QuorumProofError> {
    if signers.len() != usize::from(expected) {
        let found = signers.len();
        return Err(QuorumProofError::Count { found, expected });
    }
    check_ascending(signers.iter().map(|(seat, _)| *seat))
}

/// Checks that the seats are distinct and ascending.
pub(crate) fn check_ascending(seats: impl Iterator<Item = SeatNo>) -> Result<(), QuorumProofError> {
    let mut last = None;
    for second in seats {
        if let Some(first) = last.filter(|first| *first >= second) {
            return Err(QuorumProofError::Order { first, second });
        }
        last = Some(second);
    }
    Ok(())
}

fn verify_all(committee: &Committee, signers: &[(SeatNo, Signature)], message: &[u8]) -> Result<(), QuorumProofError> {
    signers.iter().try_for_each(|(seat, signature)| verify_one(committee, *seat, message, signature))
}

pub(crate) fn verify_one(
    committee: &Committee,
    seat: SeatNo,
    message: &[u8],
    signature: &Signature,
) -> Result<(), QuorumProofError> {
    verify_with(committee, seat, message, signature, &Signatures::default())
}

/// Like [`verify_one`], but skips signatures that are in the cache of verified signatures.
pub(crate) fn verify_with(
    committee: &Committee,
    seat: SeatNo,
    message: &[u8],
    signature: &Signature,
    signatures: &Signatures,
) -> Result<(), QuorumProofError> {
    let key = committee.key(seat).ok_or(QuorumProofError::NoSeat(seat))?;
    signatures.verify(key, message, &signature.0).map_err(|_| QuorumProofError::Signature(seat))
}
