//! The second step to a joint key: each seat deals shares of a random polynomial (Pedersen).
//!
//! A dealer commits to the coefficients of its polynomial, and encrypts to each seat the polynomial's value for this
//! seat. The value at 0 is the dealer's part of the joint secret. To give other seats shares of an existing key, each
//! holder deals a polynomial whose value at 0 is its own share (Desmedt and Jajodia).

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use zeroize::Zeroizing;

use super::announcement::{KeySecret, KeySetup, commitments};
use super::encoding::{Point, PublicScalar};
use super::joint_key::KeyShare;
use super::random::{OperatingSystem, RandomError, ScalarSource};
use super::scalar_hasher::ScalarHasher;
use super::share::{committed_value, mask, value};
use crate::committee::SeatNo;

/// A seat's contribution to a joint key, with an encrypted share for each seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Deal {
    contents: Contents,
    proof: Proof,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "DealContents")]
struct Contents {
    dealer: SeatNo,
    /// The coefficients of the polynomial, each times G, the constant term first.
    commitments: Vec<Point>,
    /// The public part of the random secret with which the shares are encrypted.
    ephemeral: Point,
    /// For each seat, in ascending order, its share plus a number that only the dealer and this seat can compute.
    masked_shares: Vec<PublicScalar>,
}

/// A proof that the dealer knows the constant term and the ephemeral secret. Its challenge covers the contents.
///
/// Without the first, a dealer could choose its part of the joint key depending on those of others. Without the second,
/// it could copy the ephemeral point of another deal, and a complaint about its own deal would reveal a share of the
/// other one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "DealProof")]
struct Proof {
    challenge: PublicScalar,
    constant: PublicScalar,
    ephemeral: PublicScalar,
}

/// Why a deal cannot be made or must not be used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum DealError {
    #[error("seat {dealer} deals another secret than it has committed itself to")]
    OtherSecret { dealer: SeatNo },
    #[error("the deal has {found} commitments instead of {expected}")]
    Commitments { expected: usize, found: usize },
    #[error("the deal has {found} shares instead of {expected}")]
    Shares { expected: usize, found: usize },
    #[error("seat {dealer} has not proved that it knows the secrets of its deal")]
    Proof { dealer: SeatNo },
    #[error(transparent)]
    Random(#[from] RandomError),
}

/// A deal has no valid share for a seat. The seat should publish a [`Complaint`](super::Complaint).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("seat {dealer} has not dealt a valid share to seat {seat}")]
pub struct WrongShare {
    pub dealer: SeatNo,
    pub seat: SeatNo,
}

impl Deal {
    /// Makes the deal that the seat has announced.
    /// Fails if the seat has not announced this secret, or if the operating system returns no random bytes.
    pub fn new(setup: &KeySetup, dealer: SeatNo, secret: &KeySecret) -> Result<Self, DealError> {
        Self::new_with(setup, dealer, secret, &mut OperatingSystem)
    }

    /// Makes the deal with three scalars from `random`.
    pub(super) fn new_with(
        setup: &KeySetup,
        dealer: SeatNo,
        secret: &KeySecret,
        random: &mut impl ScalarSource,
    ) -> Result<Self, DealError> {
        let polynomial = secret.polynomial(setup.context(), setup.threshold());
        Self::of_polynomial(setup, dealer, &polynomial, random)
    }

    /// Deals the seat's share of an existing key, for a [resharing](KeySetup::resharing).
    /// Fails if the share belongs to another key, or if the operating system returns no random bytes.
    pub fn reshare(setup: &KeySetup, share: &KeyShare) -> Result<Self, DealError> {
        let random = &mut OperatingSystem;
        // The vector has its full size from the start, since a growing one would leave copies of the secrets in memory.
        let mut polynomial = Zeroizing::new(Vec::with_capacity(setup.threshold().into()));
        polynomial.push(*share.secret());
        for _ in 1..setup.threshold() {
            polynomial.push(random.scalar()?);
        }
        Self::of_polynomial(setup, share.seat(), &polynomial, random)
    }

    fn of_polynomial(
        setup: &KeySetup,
        dealer: SeatNo,
        polynomial: &[Scalar],
        random: &mut impl ScalarSource,
    ) -> Result<Self, DealError> {
        let ephemeral_secret = Zeroizing::new(random.scalar()?);
        let contents = Contents::new(setup, dealer, polynomial, &ephemeral_secret);
        if !setup.is_committed(dealer, &contents.commitments) {
            return Err(DealError::OtherSecret { dealer });
        }
        let constant = polynomial.first().expect("the threshold of a setup is at least 1");
        let proof = Proof::new(setup, &contents, [constant, &ephemeral_secret], random)?;
        Ok(Self { contents, proof })
    }

    pub const fn dealer(&self) -> SeatNo {
        self.contents.dealer
    }

    /// Checks everything that can be checked without a secret. Whether a share is right is known only to the seat that
    /// receives it.
    /// Fails if the deal does not fit the setup, or if its proof is invalid.
    pub fn check(&self, setup: &KeySetup) -> Result<(), DealError> {
        let dealer = self.dealer();
        let (expected, found) = (setup.threshold().into(), self.commitments().len());
        if expected != found {
            return Err(DealError::Commitments { expected, found });
        }
        let (expected, found) = (setup.seats().len(), self.contents.masked_shares.len());
        if expected != found {
            return Err(DealError::Shares { expected, found });
        }
        if !setup.is_committed(dealer, self.commitments()) {
            return Err(DealError::OtherSecret { dealer });
        }
        if !self.proof.verify(setup, &self.contents) {
            return Err(DealError::Proof { dealer });
        }
        Ok(())
    }

    /// Decrypts the share of a seat and checks that it fits the commitments.
    /// Fails if the dealer has dealt a wrong share, or none.
    pub fn check_share(&self, setup: &KeySetup, seat: SeatNo, secret: &KeySecret) -> Result<(), WrongShare> {
        self.share(setup, seat, secret).map(|_| ())
    }

    pub(super) fn share(
        &self,
        setup: &KeySetup,
        seat: SeatNo,
        secret: &KeySecret,
    ) -> Result<Zeroizing<Scalar>, WrongShare> {
        let reception = secret.reception_secret(setup.context());
        let exchanged = Zeroizing::new(self.ephemeral().0 * *reception);
        let dealer = self.dealer();
        self.decrypt(setup, seat, &exchanged).ok_or(WrongShare { dealer, seat })
    }

    /// Decrypts the share of a seat with the point that only the dealer and the seat can compute. Returns `None` if the
    /// share does not fit the commitments.
    pub(super) fn decrypt(
        &self,
        setup: &KeySetup,
        seat: SeatNo,
        exchanged: &RistrettoPoint,
    ) -> Option<Zeroizing<Scalar>> {
        let Contents { dealer, commitments, ephemeral, masked_shares } = &self.contents;
        let (_, masked) = setup.seats().zip(masked_shares).find(|(of, _)| *of == seat)?;
        let share = Zeroizing::new(masked.0 - *mask(setup, *dealer, seat, ephemeral, exchanged));
        (RistrettoPoint::mul_base(&share) == committed_value(commitments, seat)).then_some(share)
    }

    pub(super) fn commitments(&self) -> &[Point] {
        &self.contents.commitments
    }

    pub(super) const fn ephemeral(&self) -> Point {
        self.contents.ephemeral
    }
}

impl Contents {
    fn new(setup: &KeySetup, dealer: SeatNo, polynomial: &[Scalar], ephemeral_secret: &Scalar) -> Self {
        let ephemeral = Point(RistrettoPoint::mul_base(ephemeral_secret));
        let masked_shares = setup.reception_keys().map(|(seat, key)| {
            let exchanged = Zeroizing::new(key * ephemeral_secret);
            let mask = mask(setup, dealer, seat, &ephemeral, &exchanged);
            PublicScalar(*value(polynomial, seat) + *mask)
        });
        Self { dealer, commitments: commitments(polynomial), ephemeral, masked_shares: masked_shares.collect() }
    }
}

impl Proof {
    /// `secrets` are the constant term and the ephemeral secret.
    fn new(
        setup: &KeySetup,
        contents: &Contents,
        secrets: [&Scalar; 2],
        random: &mut impl ScalarSource,
    ) -> Result<Self, RandomError> {
        let nonces = Zeroizing::new([random.scalar()?, random.scalar()?]);
        let challenge = challenge(setup, contents, nonces.each_ref().map(RistrettoPoint::mul_base));
        let ([constant, ephemeral], [constant_nonce, ephemeral_nonce]) = (secrets, &*nonces);
        Ok(Self {
            challenge: PublicScalar(challenge),
            constant: PublicScalar(constant_nonce + challenge * constant),
            ephemeral: PublicScalar(ephemeral_nonce + challenge * ephemeral),
        })
    }

    fn verify(&self, setup: &KeySetup, contents: &Contents) -> bool {
        let Some(constant) = contents.commitments.first() else {
            return false;
        };
        let minus = -self.challenge.0;
        let commitments =
            [(constant, self.constant), (&contents.ephemeral, self.ephemeral)].map(|(point, response)| {
                RistrettoPoint::vartime_double_scalar_mul_basepoint(&minus, &point.0, &response.0)
            });
        challenge(setup, contents, commitments) == self.challenge.0
    }
}

fn challenge(setup: &KeySetup, contents: &Contents, commitments: [RistrettoPoint; 2]) -> Scalar {
    let masked_shares: Vec<u8> = contents.masked_shares.iter().flat_map(|share| share.0.to_bytes()).collect();
    ScalarHasher::tagged("aegis/joint-key/deal/1")
        .digest(setup.digest())
        .u8(contents.dealer.0)
        .points(contents.commitments.iter().map(|point| point.0))
        .point(&contents.ephemeral.0)
        .bytes(&masked_shares)
        .points(commitments)
        .finish()
}

#[cfg(test)]
mod tests;
