//! Threshold signatures with a joint key: FROST(Ed25519, SHA-512) of RFC 9591. The result is an ordinary Ed25519
//! signature. The page `docs/signer-format.md` describes how the key of a signer is derived.
//!
//! 1. Each seat makes [`SigningNonces`], and publishes their [`NonceCommitment`].
//! 2. The commitments of as many seats as the threshold form a [`SigningSession`], in which each of these seats
//!    publishes a [`SignatureShare`].
//! 3. Anybody can verify the shares and combine them.

use std::collections::BTreeMap;

use curve25519_dalek::edwards::EdwardsPoint;
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use frost_ed25519::keys::{KeyPackage, PublicKeyPackage, SigningShare, VerifyingShare};
use frost_ed25519::rand_core::{self, CryptoRng, RngCore};
use frost_ed25519::{Identifier, SigningPackage, VerifyingKey, round1, round2};
use serde::{Deserialize, Serialize};
use thiserror::Error;
use zeroize::Zeroizing;

use super::edwards::to_edwards;
use super::joint_key::{JointKey, KeyRecord, KeyShare};
use super::random::RandomError;
use super::scalar_hasher::ScalarHasher;
use crate::committee::SeatNo;
use crate::digest::Digest;
use crate::key::{PublicKey, SIGNATURE_LEN};

/// The two secret nonces of one signature share. Two shares with the same nonces would reveal the seat's secret, so
/// the nonces cannot be copied or stored, and signing consumes them.
pub struct SigningNonces(round1::SigningNonces);

/// The public commitments to the hiding nonce and to the binding nonce.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NonceCommitment(pub(super) [[u8; 32]; 2]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignatureShare(pub(super) [u8; 32]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum SigningError {
    #[error("seat {0} has no share of the key")]
    NoShare(SeatNo),
    #[error("FROST refuses a commitment or a share")]
    Invalid,
}

impl From<frost_ed25519::Error> for SigningError {
    fn from(_: frost_ed25519::Error) -> Self {
        Self::Invalid
    }
}

impl JointKey {
    /// Returns the Ed25519 key of the signer with this id.
    pub fn signing_key(&self, signer: &Digest) -> PublicKey {
        let key = derived(self.point(), &self.offset(signer));
        PublicKey::from_bytes(&key).expect("a hash does not cancel the key that it covers")
    }

    /// Returns the number that a signer adds to the joint secret, and therefore to each share of it.
    pub(super) fn offset(&self, signer: &Digest) -> Scalar {
        ScalarHasher::tagged("aegis/signer/key/1").point(self.point()).digest(signer).finish()
    }
}

#[expect(clippy::arithmetic_side_effects, reason = "points cannot overflow")]
fn derived(point: &RistrettoPoint, offset: &Scalar) -> [u8; 32] {
    let sum = to_edwards(point) + EdwardsPoint::mul_base(offset);
    sum.compress().to_bytes()
}

fn signing_share(share: &KeyShare, offset: &Scalar) -> SigningShare {
    let sum = Zeroizing::new(share.secret() + offset);
    SigningShare::deserialize(sum.as_bytes()).expect("a scalar is reduced")
}

fn identifier(seat: SeatNo) -> Identifier {
    let coordinate = u16::from(seat.0).saturating_add(1);
    Identifier::try_from(coordinate).expect("the coordinate of a seat is not 0")
}

fn array<const N: usize>(bytes: Vec<u8>) -> [u8; N] {
    bytes.try_into().expect("the encodings of FROST have a fixed length")
}

impl SigningNonces {
    /// Fails if the operating system returns no random bytes.
    pub fn generate(share: &KeyShare) -> Result<Self, RandomError> {
        let mut random = Zeroizing::new([0; 64]);
        getrandom::fill(random.as_mut_slice()).map_err(RandomError)?;
        Ok(Self::from_random(share, &random))
    }

    pub(super) fn from_random(share: &KeyShare, random: &[u8; 64]) -> Self {
        let secret = Zeroizing::new(signing_share(share, &Scalar::ZERO));
        Self(round1::commit(&secret, &mut DrawnBytes(random)).0)
    }

    pub fn commitment(&self) -> NonceCommitment {
        let commitments = self.0.commitments();
        let points = [commitments.hiding(), commitments.binding()];
        NonceCommitment(points.map(|point| array(point.serialize().expect("a nonce is not 0"))))
    }
}

impl NonceCommitment {
    /// Returns true if both points are in the prime-order subgroup, and are not the identity.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        self.parse().is_ok()
    }

    fn parse(&self) -> Result<round1::SigningCommitments, SigningError> {
        let [hiding, binding] = &self.0;
        Ok(round1::SigningCommitments::new(
            round1::NonceCommitment::deserialize(hiding)?,
            round1::NonceCommitment::deserialize(binding)?,
        ))
    }
}

/// One attempt of a fixed set of seats to sign a message with the key of a signer.
pub struct SigningSession<'a> {
    record: &'a KeyRecord,
    offset: Scalar,
    key: VerifyingKey,
    package: SigningPackage,
}

impl<'a> SigningSession<'a> {
    /// Fails if a commitment is invalid.
    pub fn new(
        record: &'a KeyRecord,
        signer: &Digest,
        commitments: &BTreeMap<SeatNo, NonceCommitment>,
        message: &[u8],
    ) -> Result<Self, SigningError> {
        Self::with_offset(record, record.key().offset(signer), commitments, message)
    }

    pub(super) fn with_offset(
        record: &'a KeyRecord,
        offset: Scalar,
        commitments: &BTreeMap<SeatNo, NonceCommitment>,
        message: &[u8],
    ) -> Result<Self, SigningError> {
        let commitments = commitments
            .iter()
            .map(|(seat, commitment)| Ok((identifier(*seat), commitment.parse()?)))
            .collect::<Result<_, SigningError>>()?;
        Ok(Self {
            record,
            offset,
            key: VerifyingKey::deserialize(&derived(record.key().point(), &offset))?,
            package: SigningPackage::new(commitments, message),
        })
    }

    /// Fails if the session has too few seats, or does not have the commitment to these nonces.
    pub fn sign(&self, share: &KeyShare, nonces: SigningNonces) -> Result<SignatureShare, SigningError> {
        let key = KeyPackage::new(
            identifier(share.seat()),
            signing_share(share, &self.offset),
            self.verifying_share(share.seat())?,
            self.key,
            self.record.threshold().into(),
        );
        let share = round2::sign(&self.package, &nonces.0, &key)?;
        Ok(SignatureShare(array(share.serialize())))
    }

    /// Fails unless the share is the one that this seat must make in this session.
    pub fn verify(&self, seat: SeatNo, share: &SignatureShare) -> Result<(), SigningError> {
        Ok(frost_core::verify_signature_share(
            identifier(seat),
            &self.verifying_share(seat)?,
            &round2::SignatureShare::deserialize(&share.0)?,
            &self.package,
            &self.key,
        )?)
    }

    /// Returns the Ed25519 signature.
    /// Fails unless each seat of the session has a valid share.
    pub fn combine(&self, shares: &BTreeMap<SeatNo, SignatureShare>) -> Result<[u8; SIGNATURE_LEN], SigningError> {
        let (mut parsed, mut keys) = (BTreeMap::new(), BTreeMap::new());
        for (seat, share) in shares {
            let share = round2::SignatureShare::deserialize(&share.0)?;
            parsed.insert(identifier(*seat), share);
            keys.insert(identifier(*seat), self.verifying_share(*seat)?);
        }
        let keys = PublicKeyPackage::new(keys, self.key, Some(self.record.threshold().into()));
        let signature = frost_ed25519::aggregate(&self.package, &parsed, &keys)?;
        Ok(array(signature.serialize()?))
    }

    fn verifying_share(&self, seat: SeatNo) -> Result<VerifyingShare, SigningError> {
        let share = self.record.public_share(seat).ok_or(SigningError::NoShare(seat))?;
        Ok(VerifyingShare::deserialize(&derived(share, &self.offset))?)
    }
}

/// Passes bytes that were already drawn to FROST, whose own interface cannot report a failure of the operating system.
struct DrawnBytes<'a>(&'a [u8]);

impl RngCore for DrawnBytes<'_> {
    fn next_u32(&mut self) -> u32 {
        rand_core::impls::next_u32_via_fill(self)
    }

    fn next_u64(&mut self) -> u64 {
        rand_core::impls::next_u64_via_fill(self)
    }

    fn fill_bytes(&mut self, target: &mut [u8]) {
        let bytes = self.0.split_off(..target.len());
        target.copy_from_slice(bytes.expect("two nonces need 64 bytes"));
    }

    fn try_fill_bytes(&mut self, target: &mut [u8]) -> Result<(), rand_core::Error> {
        self.fill_bytes(target);
        Ok(())
    }
}

impl CryptoRng for DrawnBytes<'_> {}
