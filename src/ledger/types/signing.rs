//! The messages with which seats make threshold signatures.

use aegis_crypto::committee::SeatNo;
use aegis_crypto::evm::{Address, OwnerSignature};
use aegis_crypto::secret::{NonceCommitment, SignatureShare};
use aegis_crypto::{Digest, Hasher, Jwk, PublicKey, SecretKey};
use serde::{Deserialize, Serialize};

use crate::types::{JointKeyId, LogIndex, Name, ProposalNo, SeatSignature, SpaceId, codec};

/// Identifies a signature. A proposal can have one by the signer that it names, and one by the built-in signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SignatureId {
    pub proposal: ProposalNo,
    pub is_built_in: bool,
}

impl SignatureId {
    /// Identifies the signature by the signer that a proposal names.
    pub const fn of(proposal: ProposalNo) -> Self {
        Self { proposal, is_built_in: false }
    }
}

/// A seat's contribution to a signer. New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SigningMessage {
    /// A step of FROST, which the seat has signed with its own key.
    Step(SigningStep, SeatSignature),
    /// The seat's signature as an owner of a Safe.
    OwnerSignature(SignatureId, OwnerSignature),
    /// The seat's address for a signer, which the seat has signed with its own key.
    Address(AddressClaim, SeatSignature),
}

/// A seat's next commitment, and its share if it is in a session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SigningStep {
    pub turn: SigningTurn,
    pub share: Option<SignatureShare>,
    pub commitment: NonceCommitment,
}

/// The position of a step. The ledger accepts one step for each turn, so a repeated message has no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SigningTurn {
    pub signature: SignatureId,
    /// The log entry with which the signing began.
    pub started: LogIndex,
    /// The shares with which the seats sign.
    pub key: JointKeyId,
    pub seat: SeatNo,
    /// The number of the seat's earlier steps.
    pub number: u32,
}

/// A seat's claim to an address. The address is recovered from the proof, so a seat cannot claim that of another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressClaim {
    pub space: Option<SpaceId>,
    pub signer: Name,
    pub seat_key: Jwk,
    /// The owner key's signature over [`AddressClaim::challenge`].
    pub proof: OwnerSignature,
}

impl SigningStep {
    /// Signs the step with the seat's key.
    pub fn sign(self, seat_key: &SecretKey) -> SigningMessage {
        let signature = SeatSignature::new(&seat_key.sign(self.digest().as_bytes()));
        SigningMessage::Step(self, signature)
    }

    pub(crate) fn digest(&self) -> Digest {
        digest("aegis/signer/step/1", self)
    }
}

impl AddressClaim {
    pub fn challenge(signer: &Digest, seat_key: &PublicKey) -> Digest {
        Hasher::tagged("aegis/signer/address-proof/1").digest(signer).bytes(&seat_key.to_bytes()).finish()
    }

    /// Signs the claim with the seat's key. `signer` is the signer's id.
    pub fn sign(self, signer: &Digest, address: Address, seat_key: &SecretKey) -> SigningMessage {
        let signature = seat_key.sign(Self::digest(signer, address).as_bytes());
        SigningMessage::Address(self, SeatSignature::new(&signature))
    }

    /// Returns the digest that the seat signs. With this signature, clients verify an address without trusting a node.
    pub fn digest(signer: &Digest, address: Address) -> Digest {
        digest("aegis/signer/address/1", &(signer, address))
    }
}

fn digest(domain: &str, message: &impl Serialize) -> Digest {
    let bytes = codec::encode(message, codec::USUAL_BYTES);
    Hasher::tagged(domain).bytes(&bytes).finish()
}
