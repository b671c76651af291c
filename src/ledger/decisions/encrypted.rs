//! Encrypted ballots: the checks before one is accepted, and their sum.

use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{BallotProofError, Ciphertexts, EncryptedBallot};
use aegis_crypto::{Digest, Signatures};

use crate::documents::ballot::{Ballot, CheckedBallot};
use crate::memory::state::Ledger;
use crate::refusals::reason::Reason;
use crate::refusals::refusal::Refusal;
use crate::tables::archive::ArchiveError;
use crate::tables::ballot_form::BallotForm;
use crate::tables::record::{BallotRecord, EncryptedSum, FrozenTerms, key};
use crate::tables::transaction::{CommandError, Transaction};
use crate::types::choice::Marks;
use crate::types::level::Level;
use crate::types::number::Ppb;

impl FrozenTerms {
    /// Verifies the proof of an encrypted ballot, and returns its ciphertexts. Returns `None` if neither the vote nor
    /// the ballot is secret. Each node verifies the same ballot only once if `signatures` has a cache.
    ///
    /// # Errors
    /// Fails if the ballot can never count in this vote.
    pub fn verify_encrypted(
        &self,
        cluster: Digest,
        ballot: &CheckedBallot,
        signatures: &Signatures,
    ) -> Result<Option<Ciphertexts>, Refusal> {
        let form = self.ballot_form();
        let context = self.ballot_context(cluster, ballot.proposal, ballot.round, &ballot.voter);
        let Some((form, context)) = form.zip(context) else {
            return match &ballot.said {
                BallotAnswer::Encrypted(_) => Marks::read(&ballot.said, self, 0).map(|_| None),
                _ => Ok(None),
            };
        };
        let BallotAnswer::Encrypted(encrypted) = &ballot.said else {
            return Err(Refusal::SecretVote);
        };
        if ballot.confidence != Ppb::ONE {
            return Err(Refusal::invalid(
                "confidence",
                Reason::ConfidenceOfSecretVote,
            ));
        }
        let BallotForm { rule, options, .. } = form;
        let verified = signatures.verify_ballot(encrypted, &context, rule, options.len());
        verified.map(Some).map_err(invalid)
    }

    /// Verifies the proof of a ballot before the ledger applies it, so that the ledger finds it in the cache. A ballot
    /// for another round passes, since the ledger refuses it without looking at its proof.
    ///
    /// # Errors
    /// Fails if the ballot can never count in this vote.
    pub fn verify_ahead(
        &self,
        cluster: Digest,
        ballot: &CheckedBallot,
        signatures: &Signatures,
    ) -> Result<(), Refusal> {
        match self.joint_key.is_some() && ballot.digest == self.voting_digest {
            true => self.verify_encrypted(cluster, ballot, signatures).map(drop),
            false => Ok(()),
        }
    }

    /// Returns the ciphertexts of a ballot that was verified before.
    pub(crate) fn ciphertexts(&self, said: &BallotAnswer) -> Result<Ciphertexts, Refusal> {
        match (said, self.ballot_form()) {
            (BallotAnswer::Encrypted(encrypted), Some(form)) => {
                EncryptedBallot::ciphertexts(encrypted.as_bytes(), form.options.len())
                    .map_err(invalid)
            }
            _ => Err(Refusal::SecretVote),
        }
    }
}

/// Refuses a new ballot that everybody can read. Recounts accept it, since earlier levels did.
pub(crate) fn check_hidden(ballot: &Ciphertexts, level: Level) -> Result<(), Refusal> {
    match level.refuses_readable_ballots() && ballot.is_readable() {
        true => Err(invalid(BallotProofError::Readable)),
        false => Ok(()),
    }
}

fn invalid(error: BallotProofError) -> Refusal {
    Refusal::invalid("encrypted", Reason::EncryptedBallot(error))
}

impl Ledger {
    /// Returns true while a secret vote is open or being decrypted.
    #[must_use]
    pub fn has_secret_vote(&self) -> bool {
        self.key_stock.is_in_use()
    }

    /// Puts the proof of an encrypted ballot into the cache, if it is valid. Several threads can do this at once, and
    /// the result of applying the ballot does not depend on it.
    pub fn verify_ahead(&self, ballot: &Ballot) {
        if let Ok(ballot) = CheckedBallot::parse(&ballot.jws)
            && let Some((_, voting)) = self.agenda.voting(ballot.proposal)
        {
            let cluster = self.trust.cluster_id;
            // An invalid ballot is refused when it is applied.
            drop(
                voting
                    .frozen
                    .verify_ahead(cluster, &ballot, &self.signatures),
            );
        }
    }

    /// In a secret vote, verifies a ballot's proof and adds the ballot to the sum. `replaced` is the ballot that counted
    /// so far. This is the last check of a ballot, since it takes much longer than all others.
    pub(crate) fn add_to_sum(
        &self,
        tx: &mut Transaction<'_>,
        ballot: &CheckedBallot,
        replaced: Option<&BallotRecord>,
    ) -> Result<(), CommandError> {
        let no = ballot.proposal;
        let Some((_, voting)) = self.agenda.voting(no) else {
            return Ok(());
        };
        let (frozen, cluster) = (&voting.frozen, self.trust.cluster_id);
        let Some(added) = frozen.verify_encrypted(cluster, ballot, &self.signatures)? else {
            return Ok(());
        };
        check_hidden(&added, self.core.level)?;
        let corrupt = |reason: &dyn ToString| ArchiveError {
            reason: format!(
                "the sum of the encrypted ballots on {no}: {}",
                reason.to_string()
            ),
        };
        let sum = tx.read::<EncryptedSum>(&key::proposal(no))?;
        let mut sum = sum.ok_or_else(|| corrupt(&"it is missing"))?;
        sum.0.add(&added).map_err(|error| corrupt(&error))?;
        if let Some(replaced) = replaced {
            let removed = frozen.ciphertexts(&CheckedBallot::parse(&replaced.jws)?.said)?;
            sum.0.remove(&removed).map_err(|error| corrupt(&error))?;
        }
        tx.put(key::proposal(no), &sum);
        Ok(())
    }
}
