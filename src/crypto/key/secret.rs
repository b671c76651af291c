//! Private keys. They are wiped from memory after use.

use std::fmt;

use ed25519::pkcs8::spki::der;
use ed25519::pkcs8::spki::der::pem::{self, LineEnding, PemLabel as _};
use ed25519::pkcs8::{
    self, DecodePrivateKey as _, EncodePrivateKey as _, KeypairBytes, PrivateKeyInfoRef, PublicKeyBytes,
};
use ed25519_dalek::{Signer as _, SigningKey};
use thiserror::Error;
use zeroize::Zeroizing;

use super::jwk::{as_str, encode};
use super::{Kid, PublicKey, SIGNATURE_LEN};
use crate::digest::Hasher;

/// Length of an Ed25519 private key in bytes.
const SEED_LEN: usize = 32;
/// The bytes before the private key and before the public key in files that `ring` wrote before version 0.17. These
/// files wrap the public key twice, so other readers of PKCS#8 version 2 reject them.
const OLD_RING: [&[u8]; 2] =
    [b"\x30\x53\x02\x01\x01\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20", b"\xa1\x23\x03\x21\x00"];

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
    #[error(
        "not an Ed25519 private key in PKCS#8 PEM, as \
         `openssl genpkey -algorithm ed25519` writes it"
    )]
    Format(#[source] pkcs8::Error),
    /// The file contains a public key that belongs to another private key.
    #[error("the file's public key is not that of its private key, which is {expected}")]
    PublicKey { expected: Kid },
}

impl SecretKey {
    /// Generates a new key with random bytes from the operating system.
    ///
    /// # Errors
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

    /// Parses a private key in PKCS#8 PEM, version 1 or 2. The lines may have any width, if it is the same for all. If
    /// the file contains a public key, it must match the private key.
    ///
    /// # Errors
    /// Fails for all other texts, including encrypted keys and keys of other algorithms.
    pub fn from_pem(pem: &str) -> Result<Self, PemError> {
        let der = der_of(pem).map_err(|error| PemError::Format(error.into()))?;
        let pair = match written_by_old_ring(&der) {
            Some(pair) => pair,
            None => KeypairBytes::from_pkcs8_der(&der).map_err(PemError::Format)?,
        };
        let key = Self::from_seed(&pair.secret_key);
        match pair.public_key {
            Some(public) if public.to_bytes() != key.public().to_bytes() => {
                Err(PemError::PublicKey { expected: key.public().kid() })
            }
            Some(_) | None => Ok(key),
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

/// Decodes a PEM file with a private key.
fn der_of(text: &str) -> Result<Zeroizing<Vec<u8>>, der::Error> {
    let mut decoder = pem::Decoder::new_detect_wrap(text.as_bytes())?;
    PrivateKeyInfoRef::validate_pem_label(decoder.type_label())?;
    // The buffer has its full size from the start, since a growing buffer would leave copies of the
    // key in memory.
    let mut der = Zeroizing::new(Vec::with_capacity(decoder.remaining_len()));
    decoder.decode_to_end(&mut der)?;
    Ok(der)
}

fn written_by_old_ring(der: &[u8]) -> Option<KeypairBytes> {
    let [before_secret, before_public] = OLD_RING;
    let (secret_key, rest) = der.strip_prefix(before_secret)?.split_first_chunk()?;
    let public_key = rest.strip_prefix(before_public)?.try_into().ok()?;
    Some(KeypairBytes { secret_key: *secret_key, public_key: Some(PublicKeyBytes(public_key)) })
}

impl fmt::Debug for SecretKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SecretKey({})", self.public().kid())
    }
}
