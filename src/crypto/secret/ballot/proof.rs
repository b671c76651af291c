//! Verifies the proofs of encrypted ballots.
//!
//! A verifier computes two commitments for each statement of the proof, and hashes them to the challenge. With the
//! commitments as a [`ProofHint`], the next verifier checks all statements in one multiplication instead.

use std::iter;
use std::ops::RangeInclusive;

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT as G;
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::{IsIdentity as _, VartimeMultiscalarMul as _};
use serde::{Deserialize, Serialize};

use super::{BallotProofError, CIPHERTEXT_LEN, EncryptedBallot, Fields, ballot_len, challenge};
use crate::factors::random_factors;
use crate::secret::OPTIONS_MAX;
use crate::secret::ciphertexts::{Ciphertext, Ciphertexts};
use crate::secret::context::{BallotContext, ChoiceRule};
use crate::secret::encoding::{Point, encode};

const OF_BALLOT: &str = "a statement names options of its ballot";

/// The encoded commitments of a proof, or nothing. It needs no trust, since a wrong hint is ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProofHint(Vec<u8>);

/// A ballot with a valid proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifiedBallot {
    pub ciphertexts: Ciphertexts,
    pub hint: ProofHint,
}

/// The statement that the ciphertexts of some options add up to an encryption of `sum`.
struct Statement {
    /// Their positions. One can be there several times.
    options: Vec<usize>,
    sum: u8,
    challenge: Scalar,
    response: Scalar,
}

struct Proof {
    ciphertexts: Vec<Ciphertext>,
    challenge: Scalar,
    statements: Vec<Statement>,
}

impl EncryptedBallot {
    /// Checks the proof of a ballot and returns its ciphertexts. Only one encoding of each ballot is valid.
    /// Fails unless somebody who knows the choices has made this ballot for this context.
    pub fn verify(
        bytes: &[u8],
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        options: usize,
    ) -> Result<Ciphertexts, BallotProofError> {
        let verified = Self::verify_with_hint(bytes, context, rule, options, &ProofHint::default());
        verified.map(|verified| verified.ciphertexts)
    }

    /// Like [`verify`](Self::verify), but faster with the hint of an earlier verification.
    /// Fails as without the hint.
    pub fn verify_with_hint(
        bytes: &[u8],
        context: &BallotContext<'_>,
        rule: ChoiceRule,
        options: usize,
        hint: &ProofHint,
    ) -> Result<VerifiedBallot, BallotProofError> {
        let proof = Proof::read(bytes, rule, options)?;
        let key = context.key.point();
        let hint = if proof.has_commitments(key, &hint.0) { hint.clone() } else { ProofHint(proof.commitments(key)) };
        let (encoded, _) = bytes.split_at(options.saturating_mul(CIPHERTEXT_LEN));
        if challenge(context, rule, encoded, &hint.0) != proof.challenge {
            return Err(BallotProofError::Proof);
        }
        let ciphertexts = Ciphertexts(proof.ciphertexts);
        Ok(VerifiedBallot { ciphertexts, hint })
    }
}

impl Proof {
    fn read(bytes: &[u8], rule: ChoiceRule, options: usize) -> Result<Self, BallotProofError> {
        if !(1..=OPTIONS_MAX).contains(&options) {
            return Err(BallotProofError::Options { found: options });
        }
        let (expected, found) = (ballot_len(rule, options), bytes.len());
        if expected != found {
            return Err(BallotProofError::Length { expected, found });
        }
        let mut fields = Fields::new(bytes);
        let ciphertexts = iter::repeat_with(|| fields.ciphertext()).take(options).collect::<Result<_, _>>()?;
        let mut proof = Self { ciphertexts, challenge: fields.scalar()?, statements: Vec::new() };
        for option in 0..options {
            proof.read_alternatives(&mut fields, &[option], 0..=1)?;
        }
        if let Some(sums) = rule.sums() {
            proof.read_alternatives(&mut fields, &rule.summands(options), sums)?;
        }
        Ok(proof)
    }

    /// Reads the proof that these options add up to one of `sums`. The challenges of its statements add up to that of
    /// the ballot, so the prover cannot have chosen all of them.
    fn read_alternatives(
        &mut self,
        fields: &mut Fields<'_>,
        options: &[usize],
        sums: RangeInclusive<u8>,
    ) -> Result<(), BallotProofError> {
        let written = sums.clone().skip(1).map(|_| fields.scalar());
        let mut challenges = written.collect::<Result<Vec<_>, _>>()?;
        challenges.push(self.challenge - challenges.iter().sum::<Scalar>());
        for (sum, challenge) in sums.zip(challenges) {
            self.statements.push(Statement { options: options.to_vec(), sum, challenge, response: fields.scalar()? });
        }
        Ok(())
    }

    /// Returns the encoded commitments for which the responses prove the statements.
    fn commitments(&self, key: &RistrettoPoint) -> Vec<u8> {
        encode(self.statements.iter().flat_map(|statement| {
            let options = statement.options.iter().map(|at| self.ciphertexts.get(*at).expect(OF_BALLOT));
            let pad: RistrettoPoint = options.clone().map(|it| it.pad.0).sum();
            let data: RistrettoPoint = options.map(|it| it.data.0).sum();
            let data = (0..statement.sum).fold(data, |data, _| data - G);
            let (minus, response) = (-statement.challenge, statement.response);
            [
                RistrettoPoint::vartime_double_scalar_mul_basepoint(&minus, &pad, &response),
                RistrettoPoint::vartime_multiscalar_mul([response, minus], [*key, data]),
            ]
        }))
    }

    /// Returns true only if [`commitments`](Self::commitments) would return `hint`.
    fn has_commitments(&self, key: &RistrettoPoint, hint: &[u8]) -> bool {
        let (encoded, rest) = hint.as_chunks();
        if !rest.is_empty() || encoded.len() != self.statements.len().saturating_mul(2) {
            return false;
        }
        let hinted: Option<Vec<Point>> = encoded.iter().map(Point::from_bytes).collect();
        let Some((hinted, factors)) = hinted.zip(random_factors(encoded.len())) else {
            return false;
        };
        let (mut of_base, mut of_key) = (Scalar::ZERO, Scalar::ZERO);
        let mut of_ciphertexts = vec![[Scalar::ZERO; 2]; self.ciphertexts.len()];
        for (statement, [first, second]) in self.statements.iter().zip(factors.as_chunks().0) {
            let of_these = [first, second].map(|factor| factor * statement.challenge);
            of_base -= first * statement.response;
            of_key -= second * statement.response;
            of_base -= of_these[1] * Scalar::from(statement.sum);
            for at in &statement.options {
                let [of_pad, of_data] = of_ciphertexts.get_mut(*at).expect(OF_BALLOT);
                *of_pad += of_these[0];
                *of_data += of_these[1];
            }
        }
        let scalars = [&[of_base, of_key], of_ciphertexts.as_flattened(), &factors].concat();
        let ciphertexts = self.ciphertexts.iter().flat_map(|it| [it.pad, it.data]);
        let points = ciphertexts.chain(hinted).map(|point| point.0);
        let points: Vec<_> = [G, *key].into_iter().chain(points).collect();
        RistrettoPoint::vartime_multiscalar_mul(scalars, points).is_identity()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;
    use crate::secret::JointKey;

    fn context(voter: &str) -> BallotContext<'_> {
        let key = Scalar::from(987_654_321_u64) * G;
        BallotContext {
            cluster: Digest::of("a cluster"),
            proposal: 7,
            voting_digest: Digest::of("a proposal"),
            round: 1,
            voter,
            key: JointKey::from_bytes(&key.compress().to_bytes()).unwrap(),
        }
    }

    fn ballots() -> impl Iterator<Item = (ChoiceRule, usize, Vec<u8>)> {
        let choices: [(_, &[bool]); 4] = [
            (ChoiceRule::ExactlyOne, &[false, true, false]),
            (ChoiceRule::Any, &[true, false, true, true]),
            (ChoiceRule::Any, &[false]),
            (ChoiceRule::AtMost(2), &[true, false, true]),
        ];
        choices.into_iter().map(|(rule, choices)| {
            let ballot = EncryptedBallot::encrypt(&context("ada"), rule, choices).unwrap();
            (rule, choices.len(), ballot.as_bytes().to_vec())
        })
    }

    #[test]
    fn only_the_right_commitments_pass_as_a_hint() {
        let key = *context("ada").key.point();
        for (rule, options, bytes) in ballots() {
            let proof = Proof::read(&bytes, rule, options).unwrap();
            let right = proof.commitments(&key);
            assert!(proof.has_commitments(&key, &right));
            let points: Vec<_> = right.as_chunks().0.iter().collect();
            let points = points.into_iter().map(|it| Point::from_bytes(it).unwrap().0);
            let points: Vec<RistrettoPoint> = points.collect();
            // Two errors that cancel each other would pass if the factors were equal.
            for one in 0..points.len() {
                let mut wrong = points.clone();
                wrong[one] += G;
                assert!(!proof.has_commitments(&key, &encode(wrong.clone())));
                for other in (0..points.len()).filter(|other| *other != one) {
                    let mut wrong = wrong.clone();
                    wrong[other] -= G;
                    assert!(!proof.has_commitments(&key, &encode(wrong)));
                }
            }
            for wrong in [&right[..32], &right[1..], &vec![0xFF; right.len()]] {
                assert!(!proof.has_commitments(&key, wrong));
            }
        }
    }

    #[test]
    fn no_hint_changes_the_result() {
        for (rule, options, bytes) in ballots() {
            let verify = |bytes: &[u8], voter, hint: &ProofHint| {
                EncryptedBallot::verify_with_hint(bytes, &context(voter), rule, options, hint)
            };
            let none = ProofHint::default();
            let verified = verify(&bytes, "ada", &none).unwrap();
            let right = &verified.hint;
            for hint in [right, &ProofHint(vec![0; right.0.len()])] {
                assert_eq!(verify(&bytes, "ada", hint).as_ref(), Ok(&verified));
                assert_eq!(verify(&bytes, "bob", hint), Err(BallotProofError::Proof));
            }
            for number in 0..bytes.len() / 32 {
                let mut altered = bytes.clone();
                altered[32 * number] ^= 2;
                let expected = verify(&altered, "ada", &none);
                assert!(expected.is_err());
                assert_eq!(verify(&altered, "ada", right), expected);
            }
        }
    }
}
