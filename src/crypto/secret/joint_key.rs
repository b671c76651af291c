//! Joint keys, and the shares with which the seats decrypt.

use std::collections::BTreeMap;
use std::fmt;

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::IsIdentity as _;
use serde::{Deserialize, Deserializer, Serialize};
use zeroize::Zeroizing;

use super::encoding::Point;
use crate::committee::SeatNo;
use crate::digest::{Digest, Hasher};
use crate::json;

/// The public key to which ballots are encrypted. In JSON, it is written as 64 hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct JointKey(Point);

/// A joint key and what is needed to check who decrypts with it. The seats should sign it before anybody uses the key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRecord {
    pub(super) key: JointKey,
    /// The number of seats that can decrypt together.
    pub(super) threshold: u8,
    /// For each seat its share of the secret, times G.
    pub(super) public_shares: BTreeMap<SeatNo, Point>,
}

/// A seat's share of the joint secret. It is wiped from memory when it is dropped.
pub struct KeyShare {
    pub(super) seat: SeatNo,
    pub(super) secret: Zeroizing<Scalar>,
}

impl JointKey {
    /// Returns `None` unless the bytes are the canonical encoding of a point other than the identity.
    pub fn from_bytes(bytes: &[u8; 32]) -> Option<Self> {
        Point::from_bytes(bytes).and_then(Self::new)
    }

    pub fn to_bytes(&self) -> [u8; 32] {
        self.0.to_bytes()
    }

    pub(super) fn new(point: Point) -> Option<Self> {
        (!point.0.is_identity()).then_some(Self(point))
    }

    pub(super) const fn point(&self) -> &RistrettoPoint {
        &self.0.0
    }
}

impl<'de> Deserialize<'de> for JointKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let point = Point::deserialize(deserializer)?;
        Self::new(point).ok_or_else(|| json::refuse("the identity point is no key"))
    }
}

impl KeyRecord {
    pub const fn key(&self) -> JointKey {
        self.key
    }

    pub const fn threshold(&self) -> u8 {
        self.threshold
    }

    /// The seats that have a share, in ascending order.
    pub fn seats(&self) -> impl ExactSizeIterator<Item = SeatNo> {
        self.public_shares.keys().copied()
    }

    /// Returns the digest that the seats sign: the joint key, the threshold, and the number and the public share of each
    /// seat.
    pub fn digest(&self) -> Digest {
        let point = |point: &Point| Digest::from_bytes(point.to_bytes());
        let hasher = Hasher::tagged("aegis/joint-key/record/1").digest(&point(&self.key.0)).u8(self.threshold);
        let seat = |hasher: Hasher, (seat, share): (&SeatNo, &Point)| hasher.u8(seat.0).digest(&point(share));
        self.public_shares.iter().fold(hasher, seat).finish()
    }

    pub(super) fn public_share(&self, seat: SeatNo) -> Option<&RistrettoPoint> {
        self.public_shares.get(&seat).map(|share| &share.0)
    }
}

impl KeyShare {
    pub const fn seat(&self) -> SeatNo {
        self.seat
    }

    pub(super) fn secret(&self) -> &Scalar {
        &self.secret
    }
}

impl fmt::Debug for KeyShare {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "KeyShare(seat {})", self.seat)
    }
}
