//! The first step to a joint key: each seat announces what it will contribute.

use std::collections::BTreeMap;
use std::fmt;

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::IsIdentity as _;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::encoding::Point;
use super::joint_key::KeyRecord;
use super::random::RandomError;
use super::scalar_hasher::ScalarHasher;
use crate::committee::{SEATS_MAX, SeatNo};
use crate::digest::{Digest, Hasher};

/// Everything that one seat has to keep secret for one joint key: its reception key, the polynomial that it deals, and
/// its share of the joint key all follow from these 32 bytes and the public messages.
///
/// Delete them when the key is no longer needed. The seat can then decrypt nothing any more.
#[derive(Clone, Zeroize, ZeroizeOnDrop)]
pub struct KeySecret([u8; 32]);

/// A seat's first message for a joint key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Announcement {
    /// The public key with which the other seats encrypt this seat's shares.
    reception_key: Point,
    /// The digest of the commitments that this seat will deal. Nobody can choose a deal after seeing those of others.
    commitments: Digest,
}

/// What all deals for one joint key have in common: its context, its threshold and the announcements of the seats.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeySetup {
    threshold: u8,
    context: Digest,
    announcements: BTreeMap<SeatNo, Announcement>,
    /// The key whose holders deal new shares of it. `None` if the seats make a new key.
    previous: Option<KeyRecord>,
    /// The digest of the other fields, to which all later proofs are bound.
    digest: Digest,
}

/// Why announcements are not enough for a joint key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum KeySetupError {
    #[error("a committee has no seat {seat}")]
    Seat { seat: SeatNo },
    #[error("{seats} seats cannot share a key with the threshold {threshold}")]
    Threshold { threshold: u8, seats: usize },
    /// Everybody could read what is encrypted to this key.
    #[error("the reception key of seat {seat} is the identity point")]
    Identity { seat: SeatNo },
}

impl KeySecret {
    /// Draws a new secret. Use it for one joint key only.
    /// Fails if the operating system returns no random bytes.
    pub fn generate() -> Result<Self, RandomError> {
        let mut secret = Self([0; 32]);
        getrandom::fill(&mut secret.0).map_err(RandomError)?;
        Ok(secret)
    }

    /// Restores a secret from the bytes that [`as_bytes`](Self::as_bytes) returned.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Returns the seat's first message. `context` identifies the joint key and must be different for each one;
    /// `threshold` is the number of seats that can decrypt together.
    pub fn announce(&self, context: &Digest, threshold: u8) -> Announcement {
        let commitments = commitments(&self.polynomial(context, threshold));
        Announcement {
            reception_key: Point(RistrettoPoint::mul_base(&self.reception_secret(context))),
            commitments: commitments_digest(context, &commitments),
        }
    }

    pub(super) fn reception_secret(&self, context: &Digest) -> Zeroizing<Scalar> {
        let hasher = ScalarHasher::tagged("aegis/joint-key/reception/1");
        Zeroizing::new(hasher.digest(context).bytes32(&self.0).finish())
    }

    /// Returns the coefficients of the polynomial that the seat deals, the constant term first.
    pub(super) fn polynomial(&self, context: &Digest, threshold: u8) -> Zeroizing<Vec<Scalar>> {
        let coefficient = |power| {
            ScalarHasher::tagged("aegis/joint-key/coefficient/1")
                .digest(context)
                .u8(threshold)
                .u8(power)
                .bytes32(&self.0)
                .finish()
        };
        // The range has an exact size, so the vector never grows and leaves no copies in memory.
        Zeroizing::new((0..threshold).map(coefficient).collect())
    }
}

impl fmt::Debug for KeySecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("KeySecret")
    }
}

pub(super) fn commitments(polynomial: &[Scalar]) -> Vec<Point> {
    polynomial.iter().map(|coefficient| Point(RistrettoPoint::mul_base(coefficient))).collect()
}

fn commitments_digest(context: &Digest, commitments: &[Point]) -> Digest {
    let hasher = Hasher::tagged("aegis/joint-key/commitments/1").digest(context);
    let digest = |hasher: Hasher, point: &Point| hasher.digest(&Digest::from_bytes(point.to_bytes()));
    commitments.iter().fold(hasher, digest).finish()
}

impl KeySetup {
    /// Combines the announcements of all seats that take part. `context` and `threshold` must be those for which the
    /// seats have made them.
    /// Fails if fewer seats than the threshold take part, or if one of them has no usable reception key.
    pub fn new(
        context: Digest,
        threshold: u8,
        announcements: BTreeMap<SeatNo, Announcement>,
    ) -> Result<Self, KeySetupError> {
        let seats = announcements.len();
        if threshold == 0 || usize::from(threshold) > seats {
            return Err(KeySetupError::Threshold { threshold, seats });
        }
        for (seat, announcement) in &announcements {
            if seat.0 >= SEATS_MAX {
                return Err(KeySetupError::Seat { seat: *seat });
            }
            if announcement.reception_key.0.is_identity() {
                return Err(KeySetupError::Identity { seat: *seat });
            }
        }
        let digest = setup_digest(&context, threshold, &announcements);
        Ok(Self { threshold, context, announcements, previous: None, digest })
    }

    /// Turns this into the setup for new shares of an existing key. The dealers are the seats of `previous`, with the
    /// numbers that they have there. The seats that have made announcements only receive shares.
    #[must_use]
    pub fn resharing(self, previous: KeyRecord) -> Self {
        let digest =
            Hasher::tagged("aegis/joint-key/resharing/1").digest(&self.digest).digest(&previous.digest()).finish();
        Self { previous: Some(previous), digest, ..self }
    }

    pub(super) const fn previous(&self) -> Option<&KeyRecord> {
        self.previous.as_ref()
    }

    pub const fn threshold(&self) -> u8 {
        self.threshold
    }

    /// The seats that take part, in ascending order.
    pub fn seats(&self) -> impl ExactSizeIterator<Item = SeatNo> {
        self.announcements.keys().copied()
    }

    pub(super) const fn context(&self) -> &Digest {
        &self.context
    }

    pub(super) fn reception_key(&self, seat: SeatNo) -> Option<&RistrettoPoint> {
        let announcement = self.announcements.get(&seat)?;
        Some(&announcement.reception_key.0)
    }

    pub(super) fn reception_keys(&self) -> impl Iterator<Item = (SeatNo, &RistrettoPoint)> {
        self.announcements.iter().map(|(seat, announcement)| (*seat, &announcement.reception_key.0))
    }

    /// Returns true if the seat has committed itself to this deal: by its announcement or, for new shares of an existing
    /// key, by its public share.
    pub(super) fn is_committed(&self, dealer: SeatNo, commitments: &[Point]) -> bool {
        if let Some(previous) = &self.previous {
            let constant = commitments.first().map(|point| &point.0);
            return constant.is_some() && constant == previous.public_share(dealer);
        }
        let digest = commitments_digest(&self.context, commitments);
        self.announcements.get(&dealer).is_some_and(|announcement| announcement.commitments == digest)
    }

    pub(super) const fn digest(&self) -> &Digest {
        &self.digest
    }
}

fn setup_digest(context: &Digest, threshold: u8, announcements: &BTreeMap<SeatNo, Announcement>) -> Digest {
    let hasher = Hasher::tagged("aegis/joint-key/setup/1").digest(context).u8(threshold);
    let seat = |hasher: Hasher, (seat, announcement): (&SeatNo, &Announcement)| {
        hasher
            .u8(seat.0)
            .digest(&Digest::from_bytes(announcement.reception_key.to_bytes()))
            .digest(&announcement.commitments)
    };
    announcements.iter().fold(hasher, seat).finish()
}
