//! The stored records of signers and threshold signatures.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::committee::SeatNo;
use aegis_crypto::evm::{Address, OwnerSignature};
use aegis_crypto::key::SIGNATURE_LEN;
use aegis_crypto::secret::{JointKey, KeyRecord, NonceCommitment, SignatureShare};
use aegis_crypto::{Digest, Jwk, Kid, PublicKey};
use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::tables::ArchiveError;
use crate::types::{
    JointKeyId, LedgerTime, LogIndex, Name, Ordinal, ProposalNo, SeatSignature, SignatureId, SigningStep, SpaceId,
    codec,
};

/// A signer. Its kind and its people are in the document of the proposal that has last defined it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignerRecord {
    pub space: Option<SpaceId>,
    pub name: Name,
    /// The digest from which the signer's keys are derived.
    pub id: Digest,
    /// The number of decisions that have created, changed or ended the signer.
    pub version: u32,
    pub created_by: ProposalNo,
    pub defined_by: ProposalNo,
    pub is_ended: bool,
    /// Whether each seat signs with a key of its own, as an owner of a Safe.
    pub has_owner_keys: bool,
    /// The addresses of those keys, each with the signature of its seat, by the key of the seat.
    pub addresses: BTreeMap<Kid, (Address, SeatSignature)>,
    /// The owners of the Safe, as far as the ledger knows. Nodes never contact a chain.
    pub owners: Option<SafeOwners>,
    /// The last change of the owners that the seats have signed, from level 7 on.
    #[serde(skip)]
    pub owner_change: Option<SignedOwnerChange>,
}

/// A change of a Safe's owners. The ledger cannot know whether anybody has sent it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedOwnerChange {
    pub chain_id: u64,
    pub safe: Address,
    pub nonce: u64,
    pub before: SafeOwners,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SafeOwners {
    pub owners: Vec<Address>,
    pub threshold: u8,
}

/// The state that all signers share: the only record of its table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignersStateRecord {
    /// Whether an administrator has allowed signers before the first proposal.
    pub is_allowed_at_start: bool,
    /// Whether a signer has ever needed the signing key. Until then the seats make none.
    pub is_key_wanted: bool,
    /// The first shares of the signing key, with the signatures of the seats that have confirmed them.
    pub key: Option<(JointKeyId, KeyRecord, BTreeMap<SeatNo, SeatSignature>)>,
    /// The number of times that a signer was created, changed or ended. Seats read all signers when it changes.
    pub changes: u64,
    /// The keys that planned changes have replaced and kept listed, the oldest first.
    #[serde(skip)]
    pub former_keys: Vec<FormerSigningKey>,
}

/// A signing key whose signatures stay valid until they expire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerSigningKey {
    pub key: JointKey,
    pub replaced_at: LedgerTime,
    /// The number of the last proposal at that time. Later signers never had this key.
    pub last_proposal: ProposalNo,
}

/// The stored form of a record with a field of level 7. Only a record in which this field is set needs the second version.
#[derive(Serialize, Deserialize)]
enum Extended<R, F> {
    V1(R),
    V2(R, F),
}

impl SignersStateRecord {
    /// Returns true if a signer was ever created, or has signed.
    pub const fn is_used(&self) -> bool {
        self.is_key_wanted || self.changes > 0
    }
}

/// A signature that the seats are making.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SigningRecord {
    pub id: SignatureId,
    /// The closing on which the message is based.
    pub closing: Ordinal,
    /// The signer's id.
    pub signer: Digest,
    pub signer_name: Name,
    pub started: LogIndex,
    pub started_at: LedgerTime,
    pub progress: SigningProgress,
}

/// New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SigningProgress {
    Joint(SigningSessions),
    Owners(BTreeMap<Address, OwnerSignature>),
}

/// The attempts to make one signature with FROST.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SigningSessions {
    /// The number of the shares to which everything else belongs.
    pub key: u64,
    /// The number of steps that each seat has taken.
    pub steps: BTreeMap<SeatNo, u32>,
    /// The commitments that are in no session yet.
    pub unused: BTreeMap<SeatNo, NonceCommitment>,
    pub open: Vec<OpenSession>,
    /// The time at which each seat has last replaced a commitment whose nonces it had lost.
    pub rejoined: BTreeMap<SeatNo, LedgerTime>,
    /// The seats that have sent an invalid share.
    pub excluded: BTreeSet<SeatNo>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenSession {
    pub commitments: BTreeMap<SeatNo, NonceCommitment>,
    pub shares: BTreeMap<SeatNo, SignatureShare>,
}

/// A share of a signature that does not fit its session, with what is needed to check that again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvalidShareRecord {
    pub at: LedgerTime,
    pub step: SigningStep,
    /// The seat's signature of the step.
    pub signature: SeatSignature,
    pub commitments: BTreeMap<SeatNo, NonceCommitment>,
    pub shares: KeyRecord,
}

/// A finished signature. The message is not stored, since it can contain texts that must be erased.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignatureRecord {
    /// The closing on which the message is based.
    pub closing: Ordinal,
    pub signed_at: LedgerTime,
    pub signature: ThresholdSignature,
}

/// New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ThresholdSignature {
    /// One Ed25519 signature, and the signer's key at that time.
    Joint {
        key: Jwk,
        signature: SeatSignature,
    },
    Owners(BTreeMap<Address, OwnerSignature>),
}

impl ThresholdSignature {
    /// Returns the Ed25519 key and signature, or `None` for the signatures of owners.
    pub fn joint(&self) -> Option<(&PublicKey, [u8; SIGNATURE_LEN])> {
        match self {
            Self::Joint { key, signature } => Some((key.public_key(), signature.to_bytes())),
            Self::Owners(_) => None,
        }
    }
}

/// The last request that has claimed a slot of a signer, such as a nonce of its Safe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlotRecord {
    pub proposal: ProposalNo,
    /// The definition of the signer that the request names.
    pub definition: ProposalNo,
}

impl Record for SignerRecord {
    record!(in Signers, "signer", key::signer(space: Option<&'a SpaceId>, name: &'a Name));

    fn encode(&self) -> Vec<u8> {
        let stored = match &self.owner_change {
            None => Extended::V1(self),
            Some(change) => Extended::V2(self, change),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            Extended::V1(signer) => signer,
            Extended::V2(signer, change) => Self { owner_change: Some(change), ..signer },
        })
    }
}

impl Record for SignersStateRecord {
    record!(in SignersState, "state of the signers", key::only());

    fn encode(&self) -> Vec<u8> {
        let stored =
            if self.former_keys.is_empty() { Extended::V1(self) } else { Extended::V2(self, &self.former_keys) };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            Extended::V1(state) => state,
            Extended::V2(state, former_keys) => Self { former_keys, ..state },
        })
    }
}

record!(SigningRecord in Signings, "unfinished signature", key::signature(id: SignatureId));
record!(SignatureRecord in Signatures, "threshold signature", key::signature(id: SignatureId));
record!(SlotRecord in SignerSlots, "slot of a signer", key::slot(signer: &'a Digest, slot: &'a [u8]));
record!(InvalidShareRecord in InvalidShares, "invalid share of a signature", key::kid(kid: &'a Kid));
