//! Proofs that several points are the same secret multiple of other points (Chaum and Pedersen).

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::VartimeMultiscalarMul as _;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use super::encoding::{Point, PublicScalar};
use super::random::{RandomError, ScalarSource};
use super::scalar_hasher::ScalarHasher;

/// A proof for the public key X = x * G that each of some products is x times its base.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct EqualLogarithms {
    challenge: PublicScalar,
    response: PublicScalar,
}

impl EqualLogarithms {
    /// Proves that each of the products is the secret times its base. `record` has the domain and the context of the
    /// proof.
    pub(super) fn prove(
        record: ScalarHasher,
        secret: &Scalar,
        bases: &[Point],
        products: &[Point],
        random: &mut impl ScalarSource,
    ) -> Result<Self, RandomError> {
        let nonce = Zeroizing::new(random.scalar()?);
        let mut commitments = vec![RistrettoPoint::mul_base(&nonce)];
        commitments.extend(bases.iter().map(|base| base.0 * *nonce));
        let key = RistrettoPoint::mul_base(secret);
        let challenge = challenge(record, &key, bases, products, commitments);
        Ok(Self { challenge: PublicScalar(challenge), response: PublicScalar(*nonce + challenge * secret) })
    }

    /// Returns true if the proof is valid. There must be one product for each base.
    pub(super) fn verify(
        &self,
        record: ScalarHasher,
        key: &RistrettoPoint,
        bases: &[Point],
        products: &[Point],
    ) -> bool {
        if bases.len() != products.len() {
            return false;
        }
        let (minus, response) = (-self.challenge.0, self.response.0);
        let mut commitments = vec![RistrettoPoint::vartime_double_scalar_mul_basepoint(&minus, key, &response)];
        commitments.extend(
            bases.iter().zip(products).map(|(base, product)| {
                RistrettoPoint::vartime_multiscalar_mul([response, minus], [&base.0, &product.0])
            }),
        );
        challenge(record, key, bases, products, commitments) == self.challenge.0
    }
}

fn challenge(
    record: ScalarHasher,
    key: &RistrettoPoint,
    bases: &[Point],
    products: &[Point],
    commitments: Vec<RistrettoPoint>,
) -> Scalar {
    record
        .point(key)
        .points(bases.iter().map(|base| base.0))
        .points(products.iter().map(|product| product.0))
        .points(commitments)
        .finish()
}
