//! Quantum-safe cosignatures of checkpoints: ML-DSA-44 (FIPS 204), as <https://c2sp.org/tlog-cosignature> specifies it.
//!
//! A seat derives its ML-DSA key from the seed of its Ed25519 key. Ed25519 uses only a hash of this seed, so somebody who
//! breaks Ed25519 does not learn the ML-DSA key.

use std::fmt;

use aws_lc_rs::signature::{KeyPair as _, ML_DSA_44, ML_DSA_44_SIGNING, PqdsaKeyPair, UnparsedPublicKey};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::keys::check_name;
use super::{CheckpointBody, KeyId, SignatureLine};
use crate::digest::Digest;
use crate::key::SecretKey;

/// The number of this kind of signature in key ids and vkeys.
const KIND: u8 = 0x06;
const PUBLIC_KEY_LEN: usize = 1_312;
const SIGNATURE_LEN: usize = 2_420;

/// An ML-DSA-44 public key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "Vec<u8>")]
pub struct PostQuantumKey(Vec<u8>);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("an ML-DSA-44 key has {PUBLIC_KEY_LEN} bytes, not {found}")]
pub struct PostQuantumKeyError {
    found: usize,
}

impl TryFrom<Vec<u8>> for PostQuantumKey {
    type Error = PostQuantumKeyError;

    fn try_from(bytes: Vec<u8>) -> Result<Self, Self::Error> {
        match bytes.len() {
            PUBLIC_KEY_LEN => Ok(Self(bytes)),
            found => Err(PostQuantumKeyError { found }),
        }
    }
}

impl PostQuantumKey {
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Verifies the output of [`PostQuantumSecret::sign_digest`].
    pub fn has_signed_digest(&self, digest: &Digest, signature: &[u8]) -> bool {
        self.verifies(digest.as_bytes(), signature)
    }

    fn verifies(&self, message: &[u8], signature: &[u8]) -> bool {
        let key = UnparsedPublicKey::new(&ML_DSA_44, &self.0);
        key.verify(message, signature).is_ok()
    }

    fn with_kind(&self) -> Vec<u8> {
        [[KIND].as_slice(), &self.0].concat()
    }
}

impl fmt::Debug for PostQuantumKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PostQuantumKey({})", Digest::of(&self.0))
    }
}

/// An ML-DSA-44 private key.
pub struct PostQuantumSecret(PqdsaKeyPair);

impl PostQuantumSecret {
    /// Derives the key that a seat uses in a cluster.
    pub fn derive(seat_key: &SecretKey, cluster: &Digest) -> Self {
        let seed = seat_key.derive("aegis/ml-dsa-44/1", cluster.as_bytes());
        let pair = PqdsaKeyPair::from_seed(&ML_DSA_44_SIGNING, seed.as_slice());
        Self(pair.expect("any 32 bytes are a seed"))
    }

    pub fn public(&self) -> PostQuantumKey {
        PostQuantumKey(self.0.public_key().as_ref().to_vec())
    }

    /// Cosigns a checkpoint at a time in Unix seconds. Returns `None` if its origin has more than 255 bytes.
    pub fn cosign(
        &self,
        cosigner: &PostQuantumCosigner,
        checkpoint: &CheckpointBody,
        time_s: u64,
    ) -> Option<SignatureLine> {
        let signature = self.sign(&cosigner.cosigned_message(checkpoint, time_s)?);
        Some(cosigner.line([time_s.to_be_bytes().as_slice(), &signature].concat()))
    }

    /// Signs a digest. Checkpoints and lists of keys are longer, so the signature is valid for neither.
    pub fn sign_digest(&self, digest: &Digest) -> Vec<u8> {
        self.sign(digest.as_bytes())
    }

    pub(super) fn sign(&self, message: &[u8]) -> Vec<u8> {
        let mut signature = vec![0; SIGNATURE_LEN];
        let signed = self.0.sign(message, &mut signature);
        signed.expect("the buffer has the length of a signature");
        signature
    }
}

/// An ML-DSA-44 key that cosigns checkpoints under a name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PostQuantumCosigner {
    name: String,
    id: KeyId,
    key: PostQuantumKey,
}

impl PostQuantumCosigner {
    /// Names a key. Returns `None` if the name is not allowed in notes.
    pub fn new(name: String, key: PostQuantumKey) -> Option<Self> {
        check_name(&name).ok()?;
        let id = KeyId::of(&name, &key.with_kind());
        Some(Self { name, id, key })
    }

    /// Parses the output of [`Self::vkey`].
    pub(super) fn from_vkey(vkey: &str) -> Option<Self> {
        let (name, rest) = vkey.split_once('+')?;
        let (_, encoded) = rest.split_once('+')?;
        let bytes = STANDARD.decode(encoded).ok()?;
        let key = bytes.strip_prefix(&[KIND])?.to_vec().try_into().ok()?;
        Self::new(name.to_owned(), key).filter(|cosigner| cosigner.vkey() == vkey)
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub const fn key(&self) -> &PostQuantumKey {
        &self.key
    }

    /// Returns the key in the text form for verifiers.
    pub fn vkey(&self) -> String {
        let encoded = STANDARD.encode(self.key.with_kind());
        format!("{}+{}+{encoded}", self.name, self.id)
    }

    /// Returns true if the line is this key's valid cosignature of the checkpoint.
    pub fn has_cosigned(&self, checkpoint: &CheckpointBody, line: &SignatureLine) -> bool {
        let timed = self.signature_in(line).and_then(<[u8]>::split_first_chunk);
        timed.is_some_and(|(time_s, signature)| {
            self.cosigned_message(checkpoint, u64::from_be_bytes(*time_s))
                .is_some_and(|message| self.verifies(&message, signature))
        })
    }

    /// Returns the signature in a line that has this key's name and id.
    pub(super) fn signature_in<'l>(&self, line: &'l SignatureLine) -> Option<&'l [u8]> {
        (line.name == self.name && line.key_id == self.id).then_some(&line.signature)
    }

    pub(super) fn verifies(&self, message: &[u8], signature: &[u8]) -> bool {
        self.key.verifies(message, signature)
    }

    pub(super) fn line(&self, signature: Vec<u8>) -> SignatureLine {
        SignatureLine { name: self.name.clone(), key_id: self.id, signature }
    }

    /// Encodes the specification's `cosigned_message` for the subtree that begins with leaf 0.
    fn cosigned_message(&self, checkpoint: &CheckpointBody, time_s: u64) -> Option<Vec<u8>> {
        let length = |text: &str| u8::try_from(text.len()).ok();
        let origin = checkpoint.origin();
        let fields: [&[u8]; 9] = [
            b"subtree/v1\n\0",
            &[length(&self.name)?],
            self.name.as_bytes(),
            &time_s.to_be_bytes(),
            &[length(origin)?],
            origin.as_bytes(),
            &0_u64.to_be_bytes(),
            &checkpoint.size().to_be_bytes(),
            checkpoint.root().as_bytes(),
        ];
        Some(fields.concat())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checkpoint(origin: &str, size: u64, root: u8) -> CheckpointBody {
        let root = Digest::from_bytes([root; 32]);
        CheckpointBody::new(origin.to_owned(), size, root, Vec::new()).unwrap()
    }

    fn seat(seed: u8, name: &str) -> (PostQuantumSecret, PostQuantumCosigner) {
        let secret = PostQuantumSecret::derive(&SecretKey::from_seed(&[seed; 32]), &Digest::ZERO);
        let cosigner = PostQuantumCosigner::new(name.to_owned(), secret.public()).unwrap();
        (secret, cosigner)
    }

    /// The expected key was computed with `@noble/post-quantum`, as docs/post-quantum.md describes it.
    #[test]
    fn the_derived_key_and_the_signed_message_are_stable() {
        let (_, cosigner) = seat(1, "w");
        assert_eq!(
            Digest::of(cosigner.key.as_bytes()).to_string(),
            "01f1be2115e82fe5464f9b208b3dce8ed14ce9c3d9e5800b867310353bdc5940"
        );
        let message = cosigner.cosigned_message(&checkpoint("log", 3, 7), 258);
        let fields = "737562747265652f76310a00 0177 0000000000000102 036c6f67 0000000000000000 0000000000000003";
        let expected = fields.replace(' ', "") + &"07".repeat(32);
        assert_eq!(hex::encode(message.unwrap()), expected);
    }

    #[test]
    fn a_cosignature_covers_the_origin_the_size_the_root_and_the_time() {
        let ((secret, cosigner), signed) = (seat(1, "w"), checkpoint("log", 3, 7));
        let line = secret.cosign(&cosigner, &signed, 9).unwrap();
        assert!(cosigner.has_cosigned(&signed, &line));
        for (origin, size, root) in [("blog", 3, 7), ("log", 4, 7), ("log", 3, 8)] {
            assert!(!cosigner.has_cosigned(&checkpoint(origin, size, root), &line));
        }
        let mut later = line.clone();
        later.signature[7] = 10;
        assert!(!cosigner.has_cosigned(&signed, &later));
        for (_, other) in [seat(2, "w"), seat(1, "v")] {
            assert!(!other.has_cosigned(&signed, &other.line(line.signature.clone())));
        }
        let long = checkpoint(&"a".repeat(256), 3, 7);
        assert_eq!(secret.cosign(&cosigner, &long, 9), None);
    }
}
