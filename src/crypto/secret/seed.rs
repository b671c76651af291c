//! The seed from which all random numbers of a ballot follow.
//!
//! A voter can challenge the device that has encrypted a ballot (Benaloh): the device shows the ballot's code first,
//! and reveals the seed if the voter asks for it. Another device then makes the same ballot from the seed and the
//! voter's choice, and compares the codes.

use std::fmt;
use std::str::FromStr;

use curve25519_dalek::scalar::Scalar;
use thiserror::Error;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::random::{RandomError, ScalarSource};
use super::scalar_hasher::ScalarHasher;
use crate::digest::Digest;

const SEED_LEN: usize = 16;

/// The seed of one ballot. Who knows it can read the ballot, so a ballot whose seed was revealed must not be cast.
#[derive(Clone, Zeroize, ZeroizeOnDrop)]
pub struct BallotSeed([u8; SEED_LEN]);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("a seed has 32 hexadecimal digits")]
pub struct ParseSeedError;

impl BallotSeed {
    /// Draws a new seed. Use it for one ballot only.
    /// Fails if the operating system returns no random bytes.
    pub fn generate() -> Result<Self, RandomError> {
        let mut seed = Self([0; SEED_LEN]);
        getrandom::fill(&mut seed.0).map_err(RandomError)?;
        Ok(seed)
    }

    /// Returns the seed as people read and type it.
    pub fn reveal(self) -> String {
        in_groups(&self.0)
    }

    /// Returns the random numbers of the ballot with this context.
    pub(super) fn scalars(&self, context: &Digest) -> impl ScalarSource {
        SeededScalars { seed: self, context: *context, drawn: 0 }
    }
}

impl FromStr for BallotSeed {
    type Err = ParseSeedError;

    /// Ignores hyphens, white space and the case of letters.
    fn from_str(text: &str) -> Result<Self, ParseSeedError> {
        let digits = text.replace(|c: char| c == '-' || c.is_whitespace(), "");
        let digits = Zeroizing::new(digits);
        let mut seed = Self([0; SEED_LEN]);
        hex::decode_to_slice(&*digits, &mut seed.0).map_err(|_| ParseSeedError)?;
        Ok(seed)
    }
}

impl fmt::Debug for BallotSeed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("BallotSeed")
    }
}

/// Writes bytes in groups of four hexadecimal digits.
pub(super) fn in_groups(bytes: &[u8]) -> String {
    let groups: Vec<String> = bytes.chunks(2).map(hex::encode).collect();
    groups.join("-")
}

struct SeededScalars<'a> {
    seed: &'a BallotSeed,
    context: Digest,
    drawn: u8,
}

impl ScalarSource for SeededScalars<'_> {
    fn scalar(&mut self) -> Result<Scalar, RandomError> {
        let hasher =
            ScalarHasher::tagged("aegis/secret-ballot/seed/1").digest(&self.context).bytes(&self.seed.0).u8(self.drawn);
        let drawn = self.drawn.checked_add(1);
        self.drawn = drawn.expect("a ballot needs at most 128 random numbers");
        Ok(hasher.finish())
    }
}
