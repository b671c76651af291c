//! Proofs that a committee has signed two histories that contradict each other. `docs/certificates.md` has the format.
//!
//! A proof has a checkpoint, and another checkpoint or a certificate of the same incarnation. A Merkle proof shows what
//! the first checkpoint's tree has at the place that the other text is about: the root of its first entries, or one
//! entry. The other text says something else.
//!
//! An honest committee cannot be framed. Within one incarnation its log only grows, and each restore draws a new
//! incarnation.

mod history;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::fmt;

use aegis_crypto::json::{JsonError, Limits, from_slice_strict, present};
use aegis_crypto::merkle::{ProofError, leaf_hash, verify_consistency, verify_inclusion};
use aegis_crypto::{Certificate, Committee, Digest, Hasher, SeatNo};
use aegis_ledger::{Ordinal, ProposalNo, SeatName, SeatRecord};
use serde::{Deserialize, Serialize};

use crate::checkpoint::CheckpointFault;
use crate::committee_chain::{CommitteeChain, newest_changes};
use crate::epochs::{Decision, EpochError};
pub use history::SignedHistory;

/// The version of the format that this code writes and reads.
const VERSION: &str = "1";
/// The limits for parsing. The whole file is in memory already, so its length needs no limit.
const LIMITS: Limits = Limits { depth: 4, bytes: usize::MAX };

/// The reason why a file does not prove a fork.
#[derive(Debug, thiserror::Error)]
pub enum ForkFault {
    #[error("it is not a fork proof")]
    Json(#[source] JsonError),
    #[error("it has version {found:?}, but this program knows only version {VERSION:?}")]
    Version { found: String },
    #[error("it must have exactly one of `other_checkpoint` and `other_certificate`")]
    Other,
    #[error("a change of the committee in it is not valid")]
    Committees(#[source] EpochError),
    #[error("a checkpoint in it is not valid")]
    Checkpoint(#[source] CheckpointFault),
    #[error("the certificate in it is not valid")]
    Certificate(#[source] EpochError),
    #[error("its histories belong to the incarnations {first} and {other}, and a restore is not a fork")]
    Incarnations { first: u64, other: u64 },
    #[error("its hash is not part of the checkpoint's tree")]
    Tree(#[source] ProofError),
    #[error("its histories do not contradict each other")]
    Consistent,
}

impl ForkFault {
    /// Returns the epoch that is unknown and the newest known one, if this is why the proof cannot be judged.
    #[must_use]
    pub const fn unknown_epoch(&self) -> Option<(u64, u64)> {
        match self {
            Self::Committees(EpochError::Unknown { epoch, newest })
            | Self::Certificate(EpochError::Unknown { epoch, newest })
            | Self::Checkpoint(CheckpointFault::Epoch(EpochError::Unknown { epoch, newest })) => {
                Some((*epoch, *newest))
            }
            _ => None,
        }
    }
}

/// A claim that there is a fork. It proves nothing before [`ForkProof::verify`] has succeeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ForkProof {
    version: String,
    checkpoint: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    committee_changes: Vec<String>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    other_checkpoint: Option<String>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    other_certificate: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    other_committee_changes: Vec<String>,
    /// What the tree of `checkpoint` has at the place that the other text is about.
    hash: Digest,
    proof: Vec<Digest>,
}

/// The signed text that contradicts the checkpoint of a proof.
enum OtherText {
    Checkpoint(SignedHistory),
    Certificate(String, Box<Decision>, CommitteeChain),
}

/// What the two histories disagree about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForkConflict {
    /// The first `size` entries of the audit log.
    Entries { size: u64 },
    /// The statements that were decided up to a closing.
    Statements { ordinal: Ordinal },
    /// The audit entry of a certified closing.
    Closing { proposal: ProposalNo, entry: u64 },
}

/// The seats that have signed one of the two histories.
#[derive(Clone, Debug)]
pub struct ForkSigners {
    pub epoch: u64,
    pub seats: Vec<SeatRecord>,
    /// The digests of their committee and of all committees before it, newest first.
    lineage: Vec<Digest>,
}

/// A verified fork.
#[derive(Clone, Debug)]
pub struct ProvenFork {
    /// Depends only on the incarnation and on the two committees, so that mirrors need not exchange proofs that say the
    /// same.
    pub id: Digest,
    pub incarnation: u64,
    pub conflict: ForkConflict,
    pub signers: [ForkSigners; 2],
    /// The seats whose keys have signed both histories.
    pub culprits: Vec<SeatName>,
    /// The proof with all changes of the committee that it needs, and without anything that no seat has signed.
    pub proof: ForkProof,
}

impl ForkProof {
    fn new(first: &SignedHistory, other: &OtherText, hash: Digest, proof: Vec<Digest>) -> Self {
        let (other_checkpoint, other_certificate, other_changes) = match other {
            OtherText::Checkpoint(other) => (Some(other.note().to_owned()), None, other.changes()),
            OtherText::Certificate(envelope, decision, committees) => {
                let changes = committees.changes_until(decision.certificate.epoch());
                (None, Some(envelope.clone()), changes)
            }
        };
        Self {
            version: VERSION.to_owned(),
            checkpoint: first.note().to_owned(),
            committee_changes: first.changes().to_vec(),
            other_checkpoint,
            other_certificate,
            other_committee_changes: other_changes.to_vec(),
            hash,
            proof,
        }
    }

    /// Reads the file of a proof.
    ///
    /// # Errors
    /// The file is not JSON, or has other fields than a proof.
    pub fn parse(bytes: &[u8]) -> Result<Self, ForkFault> {
        from_slice_strict(bytes, LIMITS).map_err(ForkFault::Json)
    }

    /// The file's text, with one line for each field.
    #[must_use]
    pub fn to_text(&self) -> String {
        serde_json::to_string_pretty(self).expect("a fork proof has only text keys") + "\n"
    }

    /// Leaves out the oldest changes of the committee, until those of each history have at most `bytes_max` bytes. Only
    /// a verifier that knows these changes can then verify the proof.
    #[must_use]
    pub fn shortened(&self, bytes_max: usize) -> Self {
        let newest = |changes| newest_changes(changes, bytes_max).to_vec();
        Self {
            committee_changes: newest(&self.committee_changes),
            other_committee_changes: newest(&self.other_committee_changes),
            ..self.clone()
        }
    }

    /// Verifies the proof. `known` has the committees that the verifier knows.
    ///
    /// # Errors
    /// The proof is not valid, or [a committee is unknown](ForkFault::unknown_epoch).
    pub fn verify(&self, known: &CommitteeChain) -> Result<ProvenFork, ForkFault> {
        if self.version != VERSION {
            let found = self.version.clone();
            return Err(ForkFault::Version { found });
        }
        let committees = known.branch(&self.committee_changes).map_err(ForkFault::Committees)?;
        let first = SignedHistory::new(committees, self.checkpoint.as_bytes()).map_err(ForkFault::Checkpoint)?;
        let other = self.other_text(known)?;
        let incarnation = first.checkpoint().incarnation;
        if other.incarnation() != incarnation {
            return Err(ForkFault::Incarnations { first: incarnation, other: other.incarnation() });
        }
        other.check_place(&first, &self.hash, &self.proof).map_err(ForkFault::Tree)?;
        let conflict = other.conflict(&first, &self.hash);
        let signers = [first.signers(), other.signers()];
        Ok(ProvenFork {
            id: fork_id(incarnation, &signers),
            incarnation,
            conflict: conflict.ok_or(ForkFault::Consistent)?,
            culprits: culprits(&signers),
            signers,
            proof: Self::new(&first, &other, self.hash, self.proof.clone()),
        })
    }

    fn other_text(&self, known: &CommitteeChain) -> Result<OtherText, ForkFault> {
        let committees = known.branch(&self.other_committee_changes).map_err(ForkFault::Committees)?;
        match (&self.other_checkpoint, &self.other_certificate) {
            (Some(note), None) => SignedHistory::new(committees, note.as_bytes())
                .map(OtherText::Checkpoint)
                .map_err(ForkFault::Checkpoint),
            (None, Some(envelope)) => OtherText::certificate(&committees, envelope).map_err(ForkFault::Certificate),
            _ => Err(ForkFault::Other),
        }
    }
}

impl OtherText {
    fn certificate(committees: &CommitteeChain, envelope: &str) -> Result<Self, EpochError> {
        let parsed = Certificate::parse(envelope.as_bytes()).map_err(EpochError::Certificate)?;
        // In the other history, the committee may have stayed in office for longer.
        let committees = committees.until(parsed.epoch())?;
        let decision = committees.epochs().verify(envelope.as_bytes())?;
        Ok(Self::Certificate(envelope.to_owned(), Box::new(decision), committees))
    }

    const fn incarnation(&self) -> u64 {
        match self {
            Self::Checkpoint(other) => other.checkpoint().incarnation,
            Self::Certificate(_, decision, _) => decision.statement.incarnation,
        }
    }

    fn signers(&self) -> ForkSigners {
        match self {
            Self::Checkpoint(other) => other.signers(),
            Self::Certificate(_, decision, committees) => {
                ForkSigners::new(committees, decision.certificate.epoch(), &decision.signers)
            }
        }
    }

    /// Checks that the tree of `first` has `hash` at the place that this text is about.
    fn check_place(&self, first: &SignedHistory, hash: &Digest, proof: &[Digest]) -> Result<(), ProofError> {
        let (size, root) = (first.checkpoint().size, &first.checkpoint().root);
        match self {
            Self::Checkpoint(other) => verify_consistency(other.checkpoint().size, hash, size, root, proof),
            Self::Certificate(_, decision, _) => {
                verify_inclusion(hash, decision.statement.audit_entry, size, proof, root)
            }
        }
    }

    /// Returns how this text contradicts `first`, whose tree has `hash` at the place that this text is about.
    fn conflict(&self, first: &SignedHistory, hash: &Digest) -> Option<ForkConflict> {
        match self {
            Self::Checkpoint(other) => {
                let (first, other) = (first.checkpoint(), other.checkpoint());
                let (size, ordinal) = (other.size, other.ordinal);
                if other.root != *hash {
                    return Some(ForkConflict::Entries { size });
                }
                // A seat signs only one checkpoint for each closing.
                let is_second = (first.epoch, first.ordinal) == (other.epoch, ordinal)
                    && (first.size, first.chain) != (size, other.chain);
                is_second.then_some(ForkConflict::Statements { ordinal })
            }
            Self::Certificate(_, decision, _) => {
                let statement = &decision.statement;
                let (proposal, entry) = (statement.proposal, statement.audit_entry);
                let is_replaced = leaf_hash(statement.audit_hash.as_bytes()) != *hash;
                is_replaced.then_some(ForkConflict::Closing { proposal, entry })
            }
        }
    }
}

impl ForkSigners {
    fn new(committees: &CommitteeChain, epoch: u64, signers: &[(SeatNo, SeatName)]) -> Self {
        let epochs = committees.epochs();
        let signing = epochs.committee(epoch).expect("the signatures are verified");
        let seats = signers.iter().filter_map(|(seat, _)| signing.seats.get(usize::from(seat.0)));
        let lineage = (0..=epoch).rev().map_while(|it| epochs.committee(it).ok());
        Self {
            epoch,
            seats: seats.cloned().collect(),
            lineage: lineage.map(|known| known.committee.digest()).collect(),
        }
    }

    /// Whether they belong to this committee or to one of its successors.
    fn descend_from(&self, committee: &Committee) -> bool {
        self.lineage.contains(&committee.digest())
    }
}

impl fmt::Display for ForkSigners {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<_> = self.seats.iter().map(|seat| seat.name.as_str()).collect();
        write!(f, "{} of epoch {}", names.join(", "), self.epoch)
    }
}

fn fork_id(incarnation: u64, signers: &[ForkSigners; 2]) -> Digest {
    let committees: BTreeSet<_> = signers.iter().filter_map(|side| side.lineage.first()).collect();
    let hasher = Hasher::tagged("aegis/fork/1").u64(incarnation);
    committees.into_iter().fold(hasher, Hasher::digest).finish()
}

fn culprits([first, other]: &[ForkSigners; 2]) -> Vec<SeatName> {
    let signed_other = |seat: &&SeatRecord| {
        let key = seat.public_key.public_key();
        let mut seats = other.seats.iter();
        seats.any(|other| other.public_key.public_key() == key)
    };
    let both = first.seats.iter().filter(signed_other);
    both.map(|seat| seat.name.clone()).collect()
}

impl ProvenFork {
    /// Whether the keys of a committee before `current` suffice to make this proof. Anybody who finds the keys of a
    /// retired committee can sign a second history of the past, so such a proof says nothing against `current`.
    #[must_use]
    pub fn is_by_retired_keys(&self, current: &Committee) -> bool {
        self.signers.iter().any(|side| !side.descend_from(current))
    }
}

impl fmt::Display for ForkConflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Entries { size } => write!(f, "the first {size} entries of the audit log"),
            Self::Statements { ordinal } => write!(f, "the decisions up to closing {ordinal}"),
            Self::Closing { proposal, entry } => {
                write!(f, "audit entry {entry}, which closes {proposal}")
            }
        }
    }
}

impl fmt::Display for ProvenFork {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let conflict = self.conflict;
        write!(f, "two signed histories differ in {conflict}; ")?;
        let names: Vec<_> = self.culprits.iter().map(SeatName::as_str).collect();
        let [first, other] = &self.signers;
        match names.as_slice() {
            [] => write!(f, "{first} signed one, and {other} the other"),
            names => write!(f, "{} signed both", names.join(", ")),
        }
    }
}
