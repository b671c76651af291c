//! Cryptography of the decision ledger: digests, keys, signed statements (JWS), strict JSON, Merkle
//! trees, signed checkpoints, decision certificates and secret ballots.
//!
//! All replicas must agree on whether a signed statement is valid, so this crate leaves no room for
//! interpretation: [`key`] accepts only Ed25519 keys on which all verifiers agree, [`jws`] accepts
//! a single encoding of each statement, and [`json`] rejects text that parsers read differently.
//! The crate does not use files, sockets or the clock. Only [`key::SecretKey::generate`], [`key::verify_batch`] and the
//! proofs and keys of [`secret`] take random bytes from the operating system.

#![cfg_attr(
    not(test),
    deny(clippy::arithmetic_side_effects, clippy::float_arithmetic, clippy::indexing_slicing, clippy::string_slice)
)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod base64url;
pub mod certificate;
pub mod claims;
pub mod committee;
pub mod digest;
pub mod dsse;
pub mod evm;
mod factors;
mod fingerprint;
pub mod json;
pub mod jws;
pub mod key;
pub mod merkle;
pub mod note;
mod quoted;
pub mod secret;
mod sha256;
mod signatures;
pub mod ssh;
pub mod succession;

pub use base64url::Base64Error;
pub use certificate::{Certificate, CertificateError};
pub use committee::{Committee, CommitteeError, SeatCount, SeatNo, SeatSet};
pub use digest::{Digest, Hasher};
pub use fingerprint::Fingerprint;
pub use json::{JsonError, Limits as JsonLimits, NumberText, canonicalize, from_slice_strict};
pub use jws::{Jws, JwsError, Typ};
pub use key::{BadSignature, Jwk, JwkError, Kid, PublicKey, PublicKeyError, SecretKey, UncheckedJwk};
pub use signatures::{Signatures, VerifiedSignatures};
