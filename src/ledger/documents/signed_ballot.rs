//! A ballot that a node has read, together with what it has verified about it.

use std::sync::{Arc, OnceLock};

use aegis_crypto::claims::{BallotAnswer, VoteClaims};
use aegis_crypto::key::{SignatureHint, verify_batch};
use aegis_crypto::merkle::leaf_hash;
use aegis_crypto::secret::{ProofHint, VerifiedBallot};
use aegis_crypto::{Digest, Jws, JwsError, PublicKey, Signatures, Typ};
use serde::{Deserialize, Serialize};

use super::ballot::{Ballot, CheckedBallot};
use crate::authority::STATEMENT_BYTES_MAX;
use crate::refusals::Refusal;
use crate::types::Level;

/// A signed statement and the ballot that was read from it. It remembers a signature and a proof that were verified, so
/// a node that passes it on verifies them only once.
#[derive(Clone, Debug)]
pub struct SignedBallot {
    statement: Jws<'static>,
    ballot: CheckedBallot,
    level: Level,
    leaf: Digest,
    /// The key that has verified the signature.
    signer: OnceLock<(PublicKey, Option<SignatureHint>)>,
    /// The verified proof of an encrypted ballot, with the digest of its context.
    pub(crate) proof: OnceLock<(Digest, VerifiedBallot)>,
}

/// What the node that has received a ballot tells the others, so that they verify it faster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotHint {
    pub signature: SignatureHint,
    pub proof: ProofHint,
}

/// A ballot of an entry after it was read, or `None` if it is malformed.
pub type PreparedBallot = Option<Arc<SignedBallot>>;

/// Returns the prepared form of the ballot at a place in its entry.
pub(crate) fn prepared_at<'a>(
    prepared: &'a [PreparedBallot],
    place: usize,
    ballot: &Ballot,
) -> Option<&'a SignedBallot> {
    let signed = prepared.get(place)?.as_deref();
    signed.filter(|signed| signed.jws() == ballot.jws)
}

impl SignedBallot {
    /// Reads a statement and checks its form. The signature is not verified.
    /// Fails if the form is invalid.
    pub fn parse(jws: &str) -> Result<Self, Refusal> {
        let statement = parse_statement(jws)?;
        let (ballot, level) = read_at_lowest_level(&statement)?;
        Ok(Self::new(statement, ballot, level))
    }

    /// Reads a statement by the rules of one level, with the strict parser.
    pub(crate) fn at(level: Level, jws: &str) -> Result<Self, Refusal> {
        let statement = parse_statement(jws)?;
        let ballot = read_at(level, &statement)?;
        Ok(Self::new(statement, ballot, level))
    }

    fn new(statement: Jws<'_>, ballot: CheckedBallot, level: Level) -> Self {
        Self {
            leaf: leaf_hash(statement.compact().as_bytes()),
            statement: statement.into_owned(),
            ballot,
            level,
            signer: OnceLock::new(),
            proof: OnceLock::new(),
        }
    }

    /// The level by whose rules the statement was read. For [`parse`](Self::parse), it is the lowest that accepts it.
    pub const fn level(&self) -> Level {
        self.level
    }

    /// The exact text of the statement.
    pub fn jws(&self) -> &str {
        self.statement.compact()
    }

    pub const fn ballot(&self) -> &CheckedBallot {
        &self.ballot
    }

    /// The hash of the statement as a leaf in the tree of its round's ballots.
    pub const fn leaf(&self) -> Digest {
        self.leaf
    }

    pub const fn is_encrypted(&self) -> bool {
        matches!(self.ballot.said, BallotAnswer::Encrypted(_))
    }

    /// Checks that the ballot names `key`, and was signed with it.
    /// Fails like [`Jws::verify`].
    pub fn verify(&self, key: &PublicKey, signatures: &Signatures) -> Result<(), JwsError> {
        if self.signer.get().is_none_or(|(signer, _)| signer != key) {
            self.statement.verify_with(key, signatures)?;
            self.signer.get_or_init(|| (*key, None));
        }
        Ok(())
    }

    /// Like [`verify`](Self::verify), but also computes the [`hint`](Self::hint).
    /// Fails like [`Jws::verify`].
    pub fn verify_for_others(&self, key: &PublicKey) -> Result<(), JwsError> {
        let hint = self.statement.verify_for_batch(key)?;
        self.signer.get_or_init(|| (*key, Some(hint)));
        Ok(())
    }

    pub fn hint(&self) -> Option<BallotHint> {
        let (_, signature) = self.signer.get()?;
        let proof = self.proof.get().map(|(_, verified)| verified.hint.clone());
        Some(BallotHint { signature: (*signature)?, proof: proof.unwrap_or_default() })
    }

    /// Verifies the signatures of several ballots at once. If one signature or hint is wrong, none counts as verified.
    pub(crate) fn verify_together(ballots: &[(&Self, &PublicKey, SignatureHint)]) {
        let batch = ballots.iter().map(|(signed, key, hint)| signed.statement.in_batch(key, *hint));
        if batch.collect::<Option<Vec<_>>>().is_some_and(|batch| verify_batch(&batch)) {
            for (signed, key, hint) in ballots {
                signed.signer.get_or_init(|| (**key, Some(*hint)));
            }
        }
    }
}

impl CheckedBallot {
    /// Reads the ballot of a statement without verifying the signature.
    /// Fails if the form is invalid.
    pub fn parse(jws: &str) -> Result<Self, Refusal> {
        read_at_lowest_level(&parse_statement(jws)?).map(|(ballot, _)| ballot)
    }
}

fn parse_statement(jws: &str) -> Result<Jws<'_>, Refusal> {
    Jws::parse(jws, Typ::VOTE, STATEMENT_BYTES_MAX).map_err(|error| Refusal::bad_signature(&error))
}

fn read_at(level: Level, statement: &Jws<'_>) -> Result<CheckedBallot, Refusal> {
    let claims = level.vote_claims(statement).map_err(|error| Refusal::bad_signature(&error))?;
    CheckedBallot::check(level, claims, *statement.kid())
}

fn read_at_lowest_level(statement: &Jws<'_>) -> Result<(CheckedBallot, Level), Refusal> {
    let at = |level| read_at(level, statement).map(|ballot| (ballot, level));
    let strictly = || {
        at(Level::One)
            .or_else(|_| at(Level::first(Level::accepts_common_claims)))
            .or_else(|refusal| at(Level::first(Level::has_secret_votes)).map_err(|_| refusal))
    };
    read_usual(statement).map_or_else(strictly, Ok)
}

fn read_usual(statement: &Jws<'_>) -> Option<(CheckedBallot, Level)> {
    let claims = VoteClaims::read_usual(statement.payload())?;
    let level = match claims.said {
        BallotAnswer::Encrypted(_) => Level::first(Level::has_secret_votes),
        BallotAnswer::Choice(_)
        | BallotAnswer::Approvals(_)
        | BallotAnswer::Ranking(_)
        | BallotAnswer::Allocation(_) => Level::One,
    };
    let ballot = CheckedBallot::check(level, claims, *statement.kid());
    Some((ballot.ok()?, level))
}
