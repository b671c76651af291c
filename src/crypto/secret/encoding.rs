//! Points and scalars in messages. Each has one encoding of 32 bytes; all others are refused when they are read.

use std::fmt;

use curve25519_dalek::ristretto::{CompressedRistretto, RistrettoPoint};
use curve25519_dalek::scalar::Scalar;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::digest::Digest;
use crate::json;

/// A point of ristretto255 (RFC 9496). In JSON, it is written as 64 hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Point(pub(super) RistrettoPoint);

/// A scalar that is no secret, as 32 little-endian bytes. In JSON, it is written as 64 hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct PublicScalar(pub(super) Scalar);

/// Returns the encodings of points, one after the other.
pub(super) fn encode(points: impl IntoIterator<Item = RistrettoPoint>) -> Vec<u8> {
    points.into_iter().flat_map(|point| point.compress().to_bytes()).collect()
}

impl Point {
    pub(super) fn from_bytes(bytes: &[u8; 32]) -> Option<Self> {
        CompressedRistretto(*bytes).decompress().map(Self)
    }

    pub(super) fn to_bytes(self) -> [u8; 32] {
        self.0.compress().to_bytes()
    }
}

impl PublicScalar {
    pub(super) fn from_bytes(bytes: &[u8; 32]) -> Option<Self> {
        Option::from(Scalar::from_canonical_bytes(*bytes)).map(Self)
    }
}

impl fmt::Debug for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&Digest::from_bytes(self.to_bytes()), f)
    }
}

impl fmt::Debug for PublicScalar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&Digest::from_bytes(self.0.to_bytes()), f)
    }
}

// A digest has the same forms: 64 hexadecimal digits in JSON, and 32 bytes in binary formats.
impl Serialize for Point {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Digest::from_bytes(self.to_bytes()).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Point {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let bytes = Digest::deserialize(deserializer)?;
        Self::from_bytes(bytes.as_bytes()).ok_or_else(|| json::refuse("not the encoding of a point of ristretto255"))
    }
}

impl Serialize for PublicScalar {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Digest::from_bytes(self.0.to_bytes()).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for PublicScalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let bytes = Digest::deserialize(deserializer)?;
        Self::from_bytes(bytes.as_bytes()).ok_or_else(|| json::refuse("not a scalar below the order of ristretto255"))
    }
}
