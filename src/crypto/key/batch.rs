//! Verifies signatures in batches, with the same result as [`PublicKey::verify`].
//!
//! A signature (R, S) of the key A is valid if R encodes S * B - k * A, where k is the hash of R, A and the message. A
//! plain batch would also accept some R outside of the group of prime order. A [`SignatureHint`] is a point Q with
//! 8 * Q = R, which proves that R is in this group (docs/adr/0037-ballots-are-read-once.md).

use std::collections::BTreeMap;
use std::iter;
use std::sync::LazyLock;

use curve25519_dalek::constants::ED25519_BASEPOINT_POINT;
use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::{IsIdentity as _, VartimeMultiscalarMul as _};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha512};

use super::points::POINTS;
use super::{BadSignature, IDENTITY, PublicKey, SIGNATURE_LEN};
use crate::factors::random_factors;

static ONE_EIGHTH: LazyLock<Scalar> = LazyLock::new(|| Scalar::from(8_u8).invert());

/// Helps to verify a signature in a batch. It needs no trust, since a batch with a wrong hint fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignatureHint(pub(super) [u8; 32]);

impl SignatureHint {
    /// Returns true if [`PublicKey::verify_for_batch`] is the fastest way to verify, as it is with AVX-512.
    pub fn is_free() -> bool {
        cfg_select! {
            curve25519_dalek_backend = "avx512" => {
                is_x86_feature_detected!("avx512ifma") && is_x86_feature_detected!("avx512vl")
            }
            _ => false,
        }
    }
}

/// One signature of a batch.
#[derive(Clone, Copy, Debug)]
pub struct HintedSignature<'a> {
    pub key: &'a PublicKey,
    pub message: &'a [u8],
    pub signature: &'a [u8; SIGNATURE_LEN],
    pub hint: SignatureHint,
}

/// The claim that `r` encodes `s` * B - `k` * `a`.
struct Equation {
    r: CompressedEdwardsY,
    s: Scalar,
    k: Scalar,
    a: EdwardsPoint,
}

impl Equation {
    /// Returns `None` if S is not reduced, or if R is the identity.
    fn read(key: &PublicKey, message: &[u8], signature: &[u8; SIGNATURE_LEN]) -> Option<Self> {
        let (r, s) = (signature.first_chunk()?, signature.last_chunk()?);
        let hash = Sha512::new().chain_update(r).chain_update(key.0).chain_update(message);
        Some(Self {
            r: (*r != IDENTITY).then_some(CompressedEdwardsY(*r))?,
            s: Scalar::from_canonical_bytes(*s).into_option()?,
            k: Scalar::from_bytes_mod_order_wide(&hash.finalize().into()),
            a: POINTS.decode(&key.0)?,
        })
    }
}

impl PublicKey {
    /// Like [`verify`](Self::verify), but also returns the hint with which others can verify the signature in a batch.
    /// Fails with [`BadSignature`], for the same signatures.
    pub fn verify_for_batch(
        &self,
        message: &[u8],
        signature: &[u8; SIGNATURE_LEN],
    ) -> Result<SignatureHint, BadSignature> {
        let Equation { r, s, k, a } = Equation::read(self, message, signature).ok_or(BadSignature)?;
        let (s, k) = (s * *ONE_EIGHTH, -k * *ONE_EIGHTH);
        let hint = EdwardsPoint::vartime_double_scalar_mul_basepoint(&k, &a, &s);
        let [hint, computed] = EdwardsPoint::compress_batch(&[hint, hint.mul_by_cofactor()]);
        if computed == r { Ok(SignatureHint(hint.0)) } else { Err(BadSignature) }
    }
}

/// Returns true if [`PublicKey::verify`] accepts every signature. False says nothing about any signature, since a hint
/// may be wrong: verify them one by one then.
#[must_use]
pub fn verify_batch(batch: &[HintedSignature<'_>]) -> bool {
    let read = |signed: &HintedSignature<'_>| {
        let equation = Equation::read(signed.key, signed.message, signed.signature)?;
        let hint = CompressedEdwardsY(signed.hint.0).decompress()?;
        Some((equation, hint.mul_by_cofactor()))
    };
    let read: Option<(Vec<Equation>, Vec<EdwardsPoint>)> = batch.iter().map(read).collect();
    let Some(((equations, hinted), factors)) = read.zip(random_factors(batch.len())) else {
        return false;
    };
    let stated = equations.iter().map(|equation| equation.r);
    if !stated.eq(EdwardsPoint::compress_batch_alloc(&hinted)) {
        return false;
    }
    let weighted = || equations.iter().zip(&factors);
    let of_base: Scalar = weighted().map(|(it, factor)| it.s * factor).sum();
    // The signatures of one key share a term, which is the most costly part of a signature.
    let mut of_keys = BTreeMap::new();
    for (signed, (it, factor)) in batch.iter().zip(weighted()) {
        of_keys.entry(&signed.key.0).or_insert((Scalar::ZERO, &it.a)).0 += it.k * factor;
    }
    let scalars = iter::once(-of_base).chain(of_keys.values().map(|(k, _)| *k)).chain(factors.iter().copied());
    let points = iter::once(&ED25519_BASEPOINT_POINT).chain(of_keys.values().map(|(_, a)| *a)).chain(&hinted);
    EdwardsPoint::vartime_multiscalar_mul(scalars, points).is_identity()
}
