//! Fingerprints, with which a node recognises bytes that it has already handled.

use crate::digest::DIGEST_LEN;

/// A hash that identifies bytes within one process.
///
/// A fingerprint is never sent, stored or signed; use a [`Digest`](crate::Digest) for that. It is computed with BLAKE3,
/// which takes a fifth of the time of SHA-256 on processors without SHA instructions. This matters because a node looks
/// up each ballot several times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Fingerprint([u8; DIGEST_LEN]);

impl Fingerprint {
    pub fn of(bytes: impl AsRef<[u8]>) -> Self {
        Self(blake3::hash(bytes.as_ref()).into())
    }

    /// Hashes several parts. All parts except the last must have a fixed length. If they had not, different parts could
    /// produce the same hash.
    pub fn of_parts<const N: usize>(parts: [&[u8]; N]) -> Self {
        let mut hasher = blake3::Hasher::new();
        for part in parts {
            hasher.update(part);
        }
        Self(hasher.finalize().into())
    }
}
