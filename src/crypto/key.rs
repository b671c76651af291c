//! Ed25519 keys (RFC 8032) and their ids.
//!
//! Ed25519 implementations disagree about a few keys: keys of small order verify almost any
//! message, keys of mixed order work in some libraries and not in others, and some points have
//! several encodings. [`PublicKey`] rejects all of these. Every replica and every careful third
//! party therefore reaches the same result, and a [`PublicKey`] needs no further check.
//!
//! A key's id is its [`Kid`], the thumbprint of RFC 7638. Public keys are written as a [`Jwk`] (RFC
//! 8037), private keys as PKCS#8 files (RFC 8410).

mod batch;
mod jwk;
mod pem;
mod points;
mod secret;

use std::fmt;

use aws_lc_rs::signature::{ED25519, VerificationAlgorithm as _};
use ed25519::pkcs8::{DecodePublicKey as _, PublicKeyBytes};
use serde::de::{Deserialize, Deserializer};
use serde::ser::{Serialize, Serializer};
use thiserror::Error;

use crate::json;

pub use batch::{HintedSignature, SignatureHint, verify_batch};
pub use jwk::{Jwk, JwkError, Kid, ParseKidError, UncheckedJwk};
pub use secret::{GenerateKeyError, PemError, SecretKey};

/// Length of an Ed25519 public key in bytes.
pub const PUBLIC_KEY_LEN: usize = 32;

/// Length of an Ed25519 signature in bytes.
pub const SIGNATURE_LEN: usize = 64;

/// The encoding of the curve's identity point.
const IDENTITY: [u8; PUBLIC_KEY_LEN] = {
    let mut bytes = [0; PUBLIC_KEY_LEN];
    bytes[0] = 1;
    bytes
};

/// An Ed25519 public key that all verifiers treat in the same way.
///
/// Keys are compared and ordered by their bytes. In JSON, a key is written as a [`Jwk`]. In binary formats, it is
/// written as 32 bytes, which are checked again when they are read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PublicKey([u8; PUBLIC_KEY_LEN]);

/// Why 32 bytes are not a [`PublicKey`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum PublicKeyError {
    #[error("the public key is not a point of the curve")]
    NotOnCurve,
    #[error("the public key is not the canonical encoding of its point")]
    NotCanonical,
    /// The identity point, with which one signature is valid for every message.
    #[error("the public key is the identity point")]
    Identity,
    /// A point of order 2, 4 or 8, with which anyone can forge signatures.
    #[error("the public key is weak: its point has small order")]
    SmallOrder,
    /// The sum of a normal point and a point of small order. Key generation never produces one, and
    /// verifiers disagree about its signatures.
    #[error("the public key is outside of the prime-order group")]
    MixedOrder,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the signature does not verify")]
pub struct BadSignature;

impl PublicKey {
    /// Parses and checks an encoded point. For a new key, this takes about as long as verifying a signature, because
    /// it multiplies the point by the group order.
    pub fn from_bytes(bytes: &[u8; PUBLIC_KEY_LEN]) -> Result<Self, PublicKeyError> {
        points::POINTS.check(bytes)?;
        Ok(Self(*bytes))
    }

    /// Parses a key as `openssl pkey -pubout` writes it.
    pub fn from_pem(pem: &str) -> Option<Self> {
        Self::from_bytes(&PublicKeyBytes::from_public_key_der(&pem::block(pem.as_bytes(), "PUBLIC KEY")?).ok()?.0).ok()
    }

    /// Creates a key from bytes that [`from_bytes`](Self::from_bytes) has already accepted. This function checks
    /// nothing, so use it only for bytes that no attacker can change.
    pub const fn from_checked_bytes(bytes: [u8; PUBLIC_KEY_LEN]) -> Self {
        Self(bytes)
    }

    /// Returns the canonical encoding.
    pub const fn to_bytes(&self) -> [u8; PUBLIC_KEY_LEN] {
        self.0
    }

    /// Verifies a signature strictly: the scalar must be reduced, and neither the key nor the signature's point R may
    /// have small order.
    ///
    /// This method checks only that R is not the identity. That is enough: the key A is in the group of prime order, so
    /// R = S * B - k * A is in this group too, and its only point of small order is the identity. The result is
    /// therefore the same as that of `verify_strict` in `ed25519-dalek`.
    ///
    /// AWS-LC takes a quarter less time than `ed25519-dalek`, except with AVX-512.
    /// Fails with [`BadSignature`], without a reason, because the bytes come from an untrusted sender.
    pub fn verify(&self, message: &[u8], signature: &[u8; SIGNATURE_LEN]) -> Result<(), BadSignature> {
        if SignatureHint::is_free() {
            return self.verify_for_batch(message, signature).map(drop);
        }
        self.verify_with_aws_lc(message, signature)
    }

    fn verify_with_aws_lc(&self, message: &[u8], signature: &[u8; SIGNATURE_LEN]) -> Result<(), BadSignature> {
        if signature.starts_with(&IDENTITY) {
            return Err(BadSignature);
        }
        ED25519.verify_sig(&self.0, message, signature).map_err(|_| BadSignature)
    }

    /// Returns the key id: the RFC 7638 thumbprint.
    pub fn kid(&self) -> Kid {
        Kid::of(&self.0)
    }
}

impl fmt::Debug for PublicKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PublicKey({})", self.kid())
    }
}

impl Serialize for PublicKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            Jwk::from(*self).serialize(serializer)
        } else {
            self.to_bytes().serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for PublicKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            Jwk::deserialize(deserializer).map(Self::from)
        } else {
            let bytes = <[u8; PUBLIC_KEY_LEN]>::deserialize(deserializer)?;
            Self::from_bytes(&bytes).map_err(json::refuse)
        }
    }
}

#[cfg(test)]
mod tests;
