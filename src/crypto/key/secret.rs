//! Private keys. They are wiped from memory after use.

use std::fmt;

use ed25519::pkcs8::spki::der;
use ed25519::pkcs8::spki::der::pem::LineEnding;
use ed25519::pkcs8::{self, EncodePrivateKey as _, KeypairBytes};
use ed25519_dalek::{Signer as _, SigningKey};
use thiserror::Error;
use zeroize::Zeroizing;

use super::jwk::{as_str, encode};
use super::{Kid, PUBLIC_KEY_LEN, PublicKey, SIGNATURE_LEN, pem};
use crate::digest::Hasher;

/// Length of an Ed25519 private key in bytes.
const SEED_LEN: usize = 32;
/// The bytes before the key in every form of PKCS#8: the algorithm Ed25519, and the heads of two strings (RFC 8410, section 7).
const BEFORE_SEED: &[u8] = b"\x06\x03\x2b\x65\x70\x04\x22\x04\x20";
/// The bytes before the public key at the end of version 2, and in the files that `ring` wrote before version 0.17.
const BEFORE_PUBLIC: [&[u8]; 2] = [b"\x81\x21\x00", b"\x03\x21\x00"];

/// An Ed25519 private key. Its memory is wiped when it is dropped. Only an explicit call writes the key as text, and
/// its `Debug` output shows only the key id.
#[derive(Clone)]
pub struct SecretKey(SigningKey);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the operating system returned no random bytes for a new key")]
pub struct GenerateKeyError(#[source] getrandom::Error);

/// Why a text is not a valid private key.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum PemError {
    #[error("not an Ed25519 private key without a password, as `openssl genpkey -algorithm ed25519` writes it")]
    Format(pkcs8::Error),
    /// The file contains a public key that belongs to another private key.
    #[error("the file's public key is not that of its private key, which is {expected}")]
    PublicKey { expected: Kid },
}

impl SecretKey {
    /// Generates a new key with random bytes from the operating system.
    /// Fails if the operating system returns no random bytes.
    pub fn generate() -> Result<Self, GenerateKeyError> {
        let mut seed = Zeroizing::new([0; SEED_LEN]);
        getrandom::fill(seed.as_mut_slice()).map_err(GenerateKeyError)?;
        Ok(Self::from_seed(&seed))
    }

    /// Creates the key from a seed, which must be secret and uniformly random.
    pub fn from_seed(seed: &[u8; SEED_LEN]) -> Self {
        Self(SigningKey::from_bytes(seed))
    }

    pub fn public(&self) -> PublicKey {
        // This public key needs no check. A clamped scalar is not a multiple of the group order, so the point is in the
        // prime-order group and is not the identity.
        PublicKey(self.0.verifying_key().to_bytes())
    }

    /// Signs a message (RFC 8032, section 5.1.6).
    pub fn sign(&self, message: &[u8]) -> [u8; SIGNATURE_LEN] {
        self.0.sign(message).to_bytes()
    }

    /// Derives the seed of another key: the tagged hash of this key's seed and a context.
    pub fn derive(&self, tag: &str, context: &[u8]) -> Zeroizing<[u8; SEED_LEN]> {
        let hasher = Hasher::tagged(tag).bytes(self.0.as_bytes());
        Zeroizing::new(*hasher.bytes(context).finish().as_bytes())
    }

    /// Returns the key as PKCS#8 version 1 in PEM, with the same bytes that
    /// `openssl genpkey -algorithm ed25519` writes.
    pub fn to_pem(&self) -> Zeroizing<String> {
        KeypairBytes { secret_key: self.0.to_bytes(), public_key: None }
            .to_pkcs8_pem(LineEnding::LF)
            .expect("48 bytes of DER encode")
    }

    /// Like [`from_file`](Self::from_file), for a text.
    pub fn from_pem(pem: &str) -> Result<Self, PemError> {
        Self::from_file(pem.as_bytes())
    }

    /// Reads the first private key in the content of a file, which is PEM or DER. If the key comes with a public key, they
    /// must match. Fails for encrypted keys, and keys of other algorithms.
    pub fn from_file(content: &[u8]) -> Result<Self, PemError> {
        let block = pem::block(content, "PRIVATE KEY");
        let der = block.as_ref().map_or(content, |der| der);
        let start = der.windows(BEFORE_SEED.len()).position(|bytes| bytes == BEFORE_SEED);
        let found = start.and_then(|start| der.get(start..)?.strip_prefix(BEFORE_SEED)?.split_first_chunk());
        let (seed, rest) = found.ok_or_else(|| PemError::Format(der::Error::from(der::ErrorKind::Failed).into()))?;
        let key = Self::from_seed(seed);
        match rest.split_last_chunk::<PUBLIC_KEY_LEN>() {
            Some((before, public))
                if BEFORE_PUBLIC.iter().any(|it| before.ends_with(it)) && *public != key.public().to_bytes() =>
            {
                Err(PemError::PublicKey { expected: key.public().kid() })
            }
            _ => Ok(key),
        }
    }

    /// Returns the key as a private JWK (RFC 8037, section 2), for JOSE libraries.
    pub fn to_jwk_json(&self) -> Zeroizing<String> {
        let x = encode(&self.public().to_bytes());
        let d = Zeroizing::new(encode(self.0.as_bytes()));
        let parts = [r#"{"crv":"Ed25519","d":""#, as_str(&d), r#"","kty":"OKP","x":""#, as_str(&x), r#""}"#];
        // `concat` reserves the whole length first. A growing buffer would leave copies of the key
        // in memory.
        Zeroizing::new(parts.concat())
    }
}

impl fmt::Debug for SecretKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SecretKey({})", self.public().kid())
    }
}
