//! The messages with which seats make joint keys.

use aegis_crypto::committee::SeatNo;
use aegis_crypto::key::SIGNATURE_LEN;
use aegis_crypto::secret::{Announcement, Complaint, Deal};
use aegis_crypto::{BadSignature, Digest, Hasher, PublicKey, SecretKey, Signatures};
use serde::{Deserialize, Serialize};

use crate::types::codec;

/// Identifies the shares of a joint key. New shares of the same key have another id, and so have all other keys of any
/// cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct JointKeyId {
    /// The cluster's id.
    pub cluster: Digest,
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The epoch of the committee that has the shares.
    pub epoch: u64,
    /// The number of the key, from 1. 2⁴⁸ is added if the key is [for signing](Self::is_for_signing).
    pub number: u64,
    /// The [digest](aegis_crypto::Committee::digest) of the committee that has made the key. Everything that a seat
    /// signs or stores is bound to it, so a leader gains nothing by showing the seat a forged committee.
    pub committee: Digest,
}

/// A message about a joint key that is being made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JointKeyMessage {
    /// The number of the joint key.
    pub key: u64,
    /// The seat that sends the message.
    pub seat: SeatNo,
    pub step: JointKeyStep,
    pub signature: SeatSignature,
}

/// A seat's contribution to a joint key. New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JointKeyStep {
    Announce(Announcement),
    Deal(Deal),
    /// Complains about a wrong share.
    Complain(Complaint),
    /// Confirms the [`KeyRecord`](aegis_crypto::secret::KeyRecord) with this digest.
    Confirm(Digest),
    /// Asks for a share of a key that was made without this seat.
    AskForShare,
}

/// An Ed25519 signature that a seat makes with its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatSignature([[u8; 32]; 2]);

impl JointKeyId {
    pub(crate) const FOR_SIGNING: u64 = 1 << 48;

    /// Returns true if the key signs, and false if it decrypts. A seat stores its secret under the id, so a leader
    /// cannot have it use a key for the other purpose.
    pub const fn is_for_signing(&self) -> bool {
        self.number & Self::FOR_SIGNING != 0
    }

    /// The context of the key for [`KeySecret::announce`](aegis_crypto::secret::KeySecret::announce).
    pub fn context(&self) -> Digest {
        self.hash("aegis/joint-key/context/1").finish()
    }

    /// The digest that a seat signs to confirm the key record with the digest `record`.
    pub fn confirmation(&self, record: &Digest) -> Digest {
        self.hash("aegis/joint-key/confirmation/1").digest(record).finish()
    }

    fn hash(&self, domain: &str) -> Hasher {
        Hasher::tagged(domain)
            .digest(&self.cluster)
            .u64(self.incarnation)
            .u64(self.epoch)
            .u64(self.number)
            .digest(&self.committee)
    }
}

impl JointKeyStep {
    /// The digest that the seat signs.
    pub(crate) fn digest(&self, key: &JointKeyId, seat: SeatNo) -> Digest {
        if let Self::Confirm(record) = self {
            return key.confirmation(record);
        }
        key.hash("aegis/joint-key/message/1").u8(seat.0).bytes(&codec::encode(self, codec::USUAL_BYTES)).finish()
    }
}

impl JointKeyMessage {
    /// Creates a message that the seat signs with its key of the epoch.
    pub fn sign(key: &JointKeyId, seat: SeatNo, step: JointKeyStep, signer: &SecretKey) -> Self {
        let signature = signer.sign(step.digest(key, seat).as_bytes());
        Self { key: key.number, seat, step, signature: SeatSignature::new(&signature) }
    }

    pub(crate) fn verify(
        &self,
        key: &JointKeyId,
        signer: &PublicKey,
        signatures: &Signatures,
    ) -> Result<(), BadSignature> {
        let digest = self.step.digest(key, self.seat);
        self.signature.verify(signer, &digest, signatures)
    }
}

impl SeatSignature {
    pub fn new(signature: &[u8; SIGNATURE_LEN]) -> Self {
        let (halves, _) = signature.as_chunks();
        let [first, second] = halves else { unreachable!("a signature has twice 32 bytes") };
        Self([*first, *second])
    }

    pub fn to_bytes(&self) -> [u8; SIGNATURE_LEN] {
        let mut bytes = [0; SIGNATURE_LEN];
        let (halves, _) = bytes.as_chunks_mut();
        halves.copy_from_slice(&self.0);
        bytes
    }

    pub(crate) fn verify(
        &self,
        signer: &PublicKey,
        digest: &Digest,
        signatures: &Signatures,
    ) -> Result<(), BadSignature> {
        signatures.verify(signer, digest.as_bytes(), &self.to_bytes())
    }
}
