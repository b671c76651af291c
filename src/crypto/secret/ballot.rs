//! Encrypted ballots and their proofs.
//!
//! For each option, the proof shows that the ciphertext encrypts 0 or 1: either `(pad, data)` or `(pad, data - G)` is
//! r * (G, K) for some r, where K is the joint key. It is a proof of equal logarithms for one of two statements, where
//! the prover simulates the other one. With [`ChoiceRule::ExactlyOne`], a further proof of equal logarithms shows that
//! the ciphertexts add up to an encryption of 1. With [`ChoiceRule::AtMost`], it shows that they add up to one of the
//! numbers from 0 to the limit, and the prover simulates the statements for all other numbers (Cramer, Damgård and
//! Schoenmakers). With [`ChoiceRule::SomeOrNone`], the numbers begin at 1, and the abstention counts as often as the limit.
//! One challenge covers all ciphertexts and commitments, so parts of ballots cannot be combined.

mod proof;
mod secrets;

use std::iter;
use std::slice;

use curve25519_dalek::scalar::Scalar;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;

pub use self::proof::{ProofHint, VerifiedBallot};
use self::secrets::{OptionSecrets, SumSecrets};
use super::OPTIONS_MAX;
use super::ciphertexts::{Ciphertext, Ciphertexts};
use super::context::{BallotContext, ChoiceRule};
use super::encoding::{Point, PublicScalar, encode};
use super::random::{RandomError, ScalarSource};
use super::scalar_hasher::ScalarHasher;
use super::seed::{BallotSeed, in_groups};
use crate::base64url;
use crate::digest::Digest;
use crate::json;

/// A ballot as a voter sends it: the ciphertexts and the proof that they are well formed. In JSON, it is written in
/// base64url without padding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EncryptedBallot(Vec<u8>);

/// Why a ballot cannot be encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum EncryptBallotError {
    #[error("a ballot has 1 to {OPTIONS_MAX} options, not {found}")]
    Options { found: usize },
    #[error("exactly one option must be chosen, not {found}")]
    NotOneChoice { found: usize },
    #[error("choose at most {limit} of the options, not {found}")]
    TooManyChoices { found: usize, limit: u8 },
    #[error("choose either options or the abstention")]
    SomeOrNone,
    #[error("the limit of choices is {limit}, but the number of options is {options}")]
    Limit { limit: u8, options: usize },
    #[error(transparent)]
    Random(#[from] RandomError),
}

/// Why an encrypted ballot is invalid. New variants are appended, since the ledger stores them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum BallotProofError {
    #[error("a ballot has 1 to {OPTIONS_MAX} options, not {found}")]
    Options { found: usize },
    #[error("the encrypted ballot has {found} bytes instead of {expected}")]
    Length { expected: usize, found: usize },
    /// The bytes are not the canonical encoding of a point or a scalar.
    #[error("the encrypted ballot has an invalid number at byte {offset}")]
    Encoding { offset: usize },
    /// The ballot was altered, belongs to another voter or vote, or encrypts a choice that the rule does not allow.
    #[error("the proof of the encrypted ballot is not valid for this voter and vote")]
    Proof,
    #[error("everybody can read the encrypted ballot, since one of its random numbers is 0")]
    Readable,
}

impl EncryptedBallot {
    /// Encrypts the choices of a voter: one for each option, in the order of the options.
    /// Fails if the choices break the rule, or if the operating system returns no random bytes.
    pub fn encrypt(
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        choices: &[bool],
    ) -> Result<Self, EncryptBallotError> {
        Self::from_seed(context, rule, choices, &BallotSeed::generate()?)
    }

    /// Like [`encrypt`](Self::encrypt), but the same seed always gives the same ballot.
    /// Fails if the choices break the rule.
    pub fn from_seed(
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        choices: &[bool],
        seed: &BallotSeed,
    ) -> Result<Self, EncryptBallotError> {
        Self::encrypt_with(context, rule, choices, &mut seed.scalars(&context.digest()))
    }

    /// Takes four scalars for each option from `random`, and then those for the proof of the sum.
    pub(super) fn encrypt_with(
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        choices: &[bool],
        random: &mut impl ScalarSource,
    ) -> Result<Self, EncryptBallotError> {
        check_choices(rule, choices)?;
        // The vector has its full size from the start, since a growing one would leave copies of the secrets in memory.
        let mut secrets = Vec::with_capacity(choices.len());
        for chosen in choices {
            secrets.push(OptionSecrets::draw(*chosen, random)?);
        }
        let sum = SumSecrets::draw(rule, &secrets, random)?;
        Ok(Self::prove(context, rule, &secrets, sum.as_ref()))
    }

    fn prove(
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        options: &[OptionSecrets],
        sum: Option<&SumSecrets>,
    ) -> Self {
        let key = context.key.point();
        let ciphertexts = options.iter().flat_map(|option| option.ciphertext(key));
        let mut bytes = encode(ciphertexts);
        let commitments = options.iter().flat_map(|option| option.commitments(key));
        let commitments = commitments.chain(sum.into_iter().flat_map(|sum| sum.commitments(key)));
        let challenge = challenge(context, rule, &bytes, &encode(commitments));

        let responses = options.iter().flat_map(|option| option.responses(&challenge));
        let of_sum = sum.into_iter().flat_map(|sum| sum.responses(&challenge));
        let scalars = iter::once(challenge).chain(responses).chain(of_sum);
        bytes.extend(scalars.flat_map(|scalar| scalar.to_bytes()));
        Self(bytes)
    }

    /// Wraps bytes that somebody has sent. They can be anything, so [`verify`](Self::verify) them.
    pub const fn from_bytes(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }

    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Returns the beginning of the ballot's SHA-256, by which a voter recognises the ballot. It does not tell the
    /// choice.
    pub fn code(&self) -> String {
        self.digest_prefix(CODE_LEN)
    }

    /// Returns the first half of the [code](Self::code). It is enough to find a
    /// ballot, but too short to check a device, which could search for two ballots with the same short code.
    pub fn short_code(&self) -> String {
        self.digest_prefix(SHORT_CODE_LEN)
    }

    fn digest_prefix(&self, len: usize) -> String {
        let digest = Digest::of(&self.0);
        let (prefix, _) = digest.as_bytes().split_at(len);
        in_groups(prefix)
    }

    /// Returns the ciphertexts of a ballot whose proof was verified before.
    /// Fails if the bytes do not begin with ciphertexts for so many options.
    pub fn ciphertexts(bytes: &[u8], options: usize) -> Result<Ciphertexts, BallotProofError> {
        let (expected, found) = (options.saturating_mul(CIPHERTEXT_LEN), bytes.len());
        if found < expected {
            return Err(BallotProofError::Length { expected, found });
        }
        let mut fields = Fields::new(bytes);
        let ciphertexts = iter::repeat_with(|| fields.ciphertext()).take(options);
        ciphertexts.collect::<Result<_, _>>().map(Ciphertexts)
    }

    /// Returns the bytes that [`ciphertexts`](Self::ciphertexts) reads.
    pub fn encoded_ciphertexts(&self, options: usize) -> &[u8] {
        let len = options.saturating_mul(CIPHERTEXT_LEN);
        self.0.get(..len).unwrap_or(&self.0)
    }
}

impl Serialize for EncryptedBallot {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        base64url::encode(&self.0).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for EncryptedBallot {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        base64url::decode(&text).map(Self).map_err(json::refuse)
    }
}

fn check_choices(rule: ChoiceRule, choices: &[bool]) -> Result<(), EncryptBallotError> {
    let options = choices.len();
    if !(1..=OPTIONS_MAX).contains(&options) {
        return Err(EncryptBallotError::Options { found: options });
    }
    let found = choices.iter().filter(|chosen| **chosen).count();
    match rule {
        ChoiceRule::ExactlyOne if found != 1 => Err(EncryptBallotError::NotOneChoice { found }),
        ChoiceRule::AtMost(limit) if usize::from(limit) > options => Err(EncryptBallotError::Limit { limit, options }),
        ChoiceRule::SomeOrNone(limit) if !(1..options).contains(&limit.into()) => {
            Err(EncryptBallotError::Limit { limit, options: options.saturating_sub(1) })
        }
        ChoiceRule::SomeOrNone(_) if found == 0 || (found > 1 && choices.last() == Some(&true)) => {
            Err(EncryptBallotError::SomeOrNone)
        }
        ChoiceRule::AtMost(limit) | ChoiceRule::SomeOrNone(limit) if found > usize::from(limit) => {
            Err(EncryptBallotError::TooManyChoices { found, limit })
        }
        _ => Ok(()),
    }
}

fn challenge(context: &BallotContext<'_>, rule: ChoiceRule, ciphertexts: &[u8], commitments: &[u8]) -> Scalar {
    let hasher = ScalarHasher::tagged("aegis/secret-ballot/proof/1").digest(&context.digest());
    let hasher = match rule {
        ChoiceRule::Any => hasher.u8(0),
        ChoiceRule::ExactlyOne => hasher.u8(1),
        ChoiceRule::AtMost(limit) => hasher.u8(2).u8(limit),
        ChoiceRule::SomeOrNone(limit) => hasher.u8(3).u8(limit),
    };
    hasher.bytes(ciphertexts).bytes(commitments).finish()
}

const CODE_LEN: usize = 20;
const SHORT_CODE_LEN: usize = 10;
const NUMBER_LEN: usize = 32;
const CIPHERTEXT_LEN: usize = 2 * NUMBER_LEN;

/// The length of an encrypted ballot. It has two points for each option, a challenge, and three scalars for each option.
/// Each allowed sum adds a challenge and a response, but the last of these challenges follows from the others.
fn ballot_len(rule: ChoiceRule, options: usize) -> usize {
    let others = rule.sums().map_or(1, |sums| sums.len().saturating_mul(2));
    let numbers = options.saturating_mul(5).saturating_add(others);
    numbers.saturating_mul(NUMBER_LEN)
}

/// Reads the numbers of an encrypted ballot of the right length.
struct Fields<'a>(iter::Enumerate<slice::Iter<'a, [u8; NUMBER_LEN]>>);

impl<'a> Fields<'a> {
    fn new(bytes: &'a [u8]) -> Self {
        let (fields, _) = bytes.as_chunks();
        Self(fields.iter().enumerate())
    }

    fn ciphertext(&mut self) -> Result<Ciphertext, BallotProofError> {
        let pad = self.read(Point::from_bytes)?;
        let data = self.read(Point::from_bytes)?;
        Ok(Ciphertext { pad, data })
    }

    fn scalar(&mut self) -> Result<Scalar, BallotProofError> {
        self.read(PublicScalar::from_bytes).map(|scalar| scalar.0)
    }

    fn read<T>(&mut self, decode: impl FnOnce(&[u8; NUMBER_LEN]) -> Option<T>) -> Result<T, BallotProofError> {
        let (index, bytes) = self.0.next().expect("the length was checked");
        let offset = index.saturating_mul(NUMBER_LEN);
        decode(bytes).ok_or(BallotProofError::Encoding { offset })
    }
}
