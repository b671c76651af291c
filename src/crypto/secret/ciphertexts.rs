//! The ciphertexts of a ballot, and sums of them.

use std::iter;

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::traits::{Identity as _, IsIdentity as _};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::encoding::Point;

/// One ElGamal ciphertext for each option. They encrypt a single ballot, or the number of votes for each option.
///
/// In binary formats, each ciphertext is written as two points of 32 bytes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ciphertexts(pub(super) Vec<Ciphertext>);

/// The encryption of the number n with the random number r under the key K. G is the generator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ciphertext {
    /// r * G
    pub(super) pad: Point,
    /// r * K + n * G
    pub(super) data: Point,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the ballot has {found} ciphertexts, but the sum has {expected}")]
pub struct DifferentOptions {
    pub expected: usize,
    pub found: usize,
}

impl Ciphertexts {
    /// Returns the sum of no ballots.
    pub fn zero(options: usize) -> Self {
        let identity = Point(RistrettoPoint::identity());
        let zero = Ciphertext { pad: identity, data: identity };
        Self(iter::repeat_n(zero, options).collect())
    }

    /// The number of options.
    pub const fn options(&self) -> usize {
        self.0.len()
    }

    /// Returns true if a ciphertext has the random number 0, so that it hides nothing.
    pub fn is_readable(&self) -> bool {
        self.0.iter().any(|it| it.pad.0.is_identity())
    }

    /// Adds a verified ballot to this sum.
    /// Fails if the ballot has another number of options. The sum is then unchanged.
    pub fn add(&mut self, ballot: &Self) -> Result<(), DifferentOptions> {
        for (sum, ciphertext) in self.pairs(ballot)? {
            sum.pad.0 += ciphertext.pad.0;
            sum.data.0 += ciphertext.data.0;
        }
        Ok(())
    }

    /// Subtracts a ballot that was added before, for example because the voter has replaced it.
    /// Fails if the ballot has another number of options. The sum is then unchanged.
    pub fn remove(&mut self, ballot: &Self) -> Result<(), DifferentOptions> {
        for (sum, ciphertext) in self.pairs(ballot)? {
            sum.pad.0 -= ciphertext.pad.0;
            sum.data.0 -= ciphertext.data.0;
        }
        Ok(())
    }

    fn pairs<'a>(
        &'a mut self,
        ballot: &'a Self,
    ) -> Result<impl Iterator<Item = (&'a mut Ciphertext, &'a Ciphertext)>, DifferentOptions> {
        let (expected, found) = (self.options(), ballot.options());
        if expected != found {
            return Err(DifferentOptions { expected, found });
        }
        Ok(self.0.iter_mut().zip(&ballot.0))
    }
}
