//! Encrypted ballots: the checks before one is accepted, and their sum.

use std::collections::{BTreeMap, btree_map};

use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{BallotProofError, ChoiceRule, Ciphertexts, EncryptedBallot, ProofHint};
use aegis_crypto::{Digest, Signatures};

use crate::documents::{CheckedBallot, SignedBallot};
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::tables::{ArchiveError, BallotRecord, CommandError, EncryptedSum, FrozenTerms, Transaction};
use crate::types::{Level, Marks, Ppb, ProposalNo};

impl FrozenTerms {
    /// Verifies the proof of an encrypted ballot, and returns its ciphertexts. Returns `None` if neither the vote nor
    /// the ballot is secret.
    /// Fails if the ballot can never count in this vote.
    pub(crate) fn verify_encrypted(
        &self,
        cluster: Digest,
        signed: &SignedBallot,
        hint: Option<&ProofHint>,
        signatures: &Signatures,
    ) -> Result<Option<Ciphertexts>, Refusal> {
        let ballot = signed.ballot();
        let form = self.ballot_form();
        let context = self.ballot_context(cluster, ballot.proposal, ballot.round, &ballot.voter);
        let Some((form, context)) = form.zip(context) else {
            return match &ballot.said {
                BallotAnswer::Encrypted(_) => Marks::read(&ballot.said, self, 0).map(|_| None),
                BallotAnswer::Choice(_)
                | BallotAnswer::Approvals(_)
                | BallotAnswer::Ranking(_)
                | BallotAnswer::Allocation(_) => Ok(None),
            };
        };
        let BallotAnswer::Encrypted(encrypted) = &ballot.said else {
            return Err(Refusal::SecretVote);
        };
        if ballot.confidence != Ppb::ONE {
            return Err(Refusal::invalid("confidence", Reason::ConfidenceOfSecretVote));
        }
        let digest = context.digest();
        if let Some((_, verified)) = signed.proof.get().filter(|(known, _)| *known == digest) {
            return Ok(Some(verified.ciphertexts.clone()));
        }
        let (rule, options, none) = (form.rule, form.options.len(), ProofHint::default());
        let verified = signatures.verify_ballot(encrypted, &context, rule, options, hint.unwrap_or(&none));
        let verified = verified.map_err(|error| match (rule, error) {
            // Released programs know nothing of limits.
            (ChoiceRule::AtMost(limit), BallotProofError::Length { .. }) => {
                Refusal::invalid("encrypted", Reason::UnprovedLimit { limit })
            }
            (ChoiceRule::SomeOrNone(_), BallotProofError::Length { .. }) => {
                Refusal::invalid("encrypted", Reason::UnprovedAbstention)
            }
            _ => invalid(error),
        })?;
        let ciphertexts = verified.ciphertexts.clone();
        signed.proof.get_or_init(|| (digest, verified));
        Ok(Some(ciphertexts))
    }

    /// Verifies the proof of a ballot before it is cast or counted. A ballot for another round passes, since it is
    /// refused without a look at its proof.
    /// Fails if the ballot can never count in this vote.
    pub fn verify_ahead(
        &self,
        cluster: Digest,
        signed: &SignedBallot,
        hint: Option<&ProofHint>,
        signatures: &Signatures,
    ) -> Result<(), Refusal> {
        if self.joint_key.is_some() && signed.ballot().digest == self.voting_digest {
            self.verify_encrypted(cluster, signed, hint, signatures).map(drop)
        } else {
            Ok(())
        }
    }

    /// Returns the ciphertexts of a ballot that was verified before.
    pub(crate) fn ciphertexts(&self, said: &BallotAnswer) -> Result<Ciphertexts, Refusal> {
        match (said, self.ballot_form()) {
            (BallotAnswer::Encrypted(encrypted), Some(form)) => {
                EncryptedBallot::ciphertexts(encrypted.as_bytes(), form.options.len()).map_err(invalid)
            }
            _ => Err(Refusal::SecretVote),
        }
    }
}

/// Refuses a new ballot that everybody can read. Recounts accept it, since earlier levels did.
pub(crate) fn check_hidden(ballot: &Ciphertexts, level: Level) -> Result<(), Refusal> {
    if level.refuses_readable_ballots() && ballot.is_readable() {
        Err(invalid(BallotProofError::Readable))
    } else {
        Ok(())
    }
}

fn invalid(error: BallotProofError) -> Refusal {
    Refusal::invalid("encrypted", Reason::EncryptedBallot(error))
}

impl Ledger {
    /// Returns true while a secret vote is open or being decrypted.
    pub fn has_secret_vote(&self) -> bool {
        self.key_stock.is_in_use()
    }

    /// In a secret vote, verifies a ballot's proof and adds the ballot to the sum. `replaced` is the ballot that counted
    /// so far. This is the last check of a ballot, since it takes much longer than all others.
    pub(crate) fn add_to_sum(
        &self,
        tx: &Transaction<'_>,
        sums: &mut ChangedSums,
        signed: &SignedBallot,
        replaced: Option<&BallotRecord>,
    ) -> Result<(), CommandError> {
        let no = signed.ballot().proposal;
        let Some((_, voting)) = self.agenda.voting(no) else {
            return Ok(());
        };
        let (frozen, cluster) = (&voting.frozen, self.trust.cluster_id);
        let Some(added) = frozen.verify_encrypted(cluster, signed, None, &self.signatures)? else {
            return Ok(());
        };
        check_hidden(&added, self.core.level)?;
        let corrupt = |reason: &dyn ToString| ArchiveError {
            reason: format!("the sum of the encrypted ballots on {no}: {}", reason.to_string()),
        };
        let parse = |record: &BallotRecord| frozen.ciphertexts(&CheckedBallot::parse(&record.jws)?.said);
        let removed = replaced.map(parse).transpose()?;
        let EncryptedSum(sum) = match sums.0.entry(no) {
            btree_map::Entry::Occupied(changed) => changed.into_mut(),
            btree_map::Entry::Vacant(unchanged) => {
                let stored = tx.read(no)?;
                unchanged.insert(stored.ok_or_else(|| corrupt(&"it is missing"))?)
            }
        };
        sum.add(&added).map_err(|error| corrupt(&error))?;
        if let Some(removed) = removed {
            sum.remove(&removed).map_err(|error| corrupt(&error))?;
        }
        Ok(())
    }
}

/// The sums that the ballots of an entry change. Decoding and encoding one takes much longer than adding to it.
#[derive(Default)]
pub(crate) struct ChangedSums(BTreeMap<ProposalNo, EncryptedSum>);

impl ChangedSums {
    pub(crate) fn store(&mut self, tx: &mut Transaction<'_>) {
        for (no, sum) in std::mem::take(&mut self.0) {
            tx.put(no, &sum);
        }
    }
}
