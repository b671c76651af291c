//! Recounts of secret votes: the sum of the encrypted ballots, and its decryption.

use std::collections::BTreeMap;

use aegis_crypto::secret::{Ciphertexts, EncryptedBallot, KeyRecord, PartialDecryption};
use aegis_crypto::{Committee, Digest, Signatures};

use super::fault::DecryptionFault;
use super::{RecountError, Recounted};
use crate::rules::SECRET_REPLACEMENTS_MAX;
use crate::secret::{KeyCertificate, SealedSum, count_decrypted};
use crate::tables::{ElectorIndex, FrozenTerms, Statement};
use crate::types::Outcome;

/// The sum of the encrypted ballots that were counted so far.
#[derive(Clone, Debug)]
pub(super) struct EncryptedCount {
    pub(super) sums: Ciphertexts,
    /// The ciphertexts of each voter's ballot, and how often the voter has replaced it. The ciphertexts are encoded,
    /// which takes less memory.
    ballots: BTreeMap<ElectorIndex, (Vec<u8>, usize)>,
}

impl EncryptedCount {
    /// Returns `None` if the vote is not secret.
    pub(super) fn begin(frozen: &FrozenTerms) -> Option<Self> {
        let form = frozen.ballot_form()?;
        Some(Self { sums: Ciphertexts::zero(form.options.len()), ballots: BTreeMap::new() })
    }

    pub(super) fn may_replace(&self, voter: ElectorIndex) -> bool {
        let before = self.ballots.get(&voter);
        before.is_none_or(|(_, replaced)| *replaced < SECRET_REPLACEMENTS_MAX)
    }

    /// Adds a ballot that was verified, and removes the one that it replaces.
    pub(super) fn add(&mut self, voter: ElectorIndex, ballot: &EncryptedBallot, ciphertexts: &Ciphertexts) {
        const SAME_FORM: &str = "all verified ballots have the same number of options";
        let options = ciphertexts.options();
        self.sums.add(ciphertexts).expect(SAME_FORM);
        let (known, replaced) = self.ballots.entry(voter).or_default();
        if !known.is_empty() {
            let before = EncryptedBallot::ciphertexts(known, options).expect(SAME_FORM);
            self.sums.remove(&before).expect(SAME_FORM);
            *replaced = replaced.saturating_add(1);
        }
        *known = ballot.encoded_ciphertexts(options).to_vec();
    }

    pub(super) fn seal(&self, ballots_root: Digest) -> SealedSum {
        SealedSum { ballots_root, voters: self.ballots.len(), sum: self.sums.clone() }
    }
}

/// The decryption of a secret vote. Together with the ballots, it proves the result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decryption {
    pub joint_key: KeyCertificate,
    /// The statement about the closing that sealed the round. Its certificate must have been verified.
    pub sealed: Statement,
    /// The shares with which the seats have decrypted. They differ from those in the certificate if the seats have got
    /// new ones since. They need no signatures, since only shares of the joint key add up to it.
    pub shares: KeyRecord,
    pub partial_decryptions: Vec<PartialDecryption>,
}

impl Decryption {
    /// The context of the partial decryptions: the SHA-256 of the certified statement.
    fn context(&self) -> Digest {
        Digest::of(self.sealed.to_canonical())
    }

    fn votes(
        &self,
        recounted: &Recounted,
        committee: &Committee,
        signatures: &Signatures,
    ) -> Result<Vec<u64>, DecryptionFault> {
        let record = &self.shares;
        let cluster = recounted.terms.cluster;
        self.joint_key.verify(cluster, committee, signatures).map_err(DecryptionFault::Certificate)?;
        let joint_key = recounted.terms.frozen.joint_key;
        if [joint_key; 2] != [&self.joint_key.record, record].map(|it| Some(it.key())) {
            return Err(DecryptionFault::OtherKey);
        }
        let sums = recounted.sums.as_ref();
        let is_sealed = [recounted.outcome(), self.sealed.outcome] == [Outcome::Sealed; 2];
        let sums = sums.filter(|_| is_sealed).ok_or(DecryptionFault::NotSealed)?;
        let context = self.context();
        for partial in &self.partial_decryptions {
            partial.verify(record, sums, &context).map_err(DecryptionFault::False)?;
        }
        let decrypted = record.combine(sums, &self.partial_decryptions).map_err(DecryptionFault::Combine)?;
        let voters = recounted.tally().heads_cast();
        let votes = decrypted.iter().map(|sum| sum.count(voters));
        votes.collect::<Option<_>>().ok_or(DecryptionFault::Numbers)
    }
}

impl Recounted {
    /// Replaces the result of a sealed round by the decrypted one. `committee` is the committee of the joint key's
    /// epoch.
    /// Fails if the sealed statement contradicts the recount, or if the decryption is invalid.
    pub fn decrypt(
        mut self,
        decryption: &Decryption,
        committee: &Committee,
        signatures: &Signatures,
    ) -> Result<Self, RecountError> {
        self.check(&decryption.sealed)?;
        let votes = decryption.votes(&self, committee, signatures);
        let votes = votes.map_err(|fault| RecountError::Decryption(Box::new(fault)))?;
        let (frozen, round) = (&self.terms.frozen, self.terms.round_of_series);
        self.counted = count_decrypted(self.tally(), self.counted.support.left_out, frozen, round, &votes);
        self.sealed = Some(Box::new(decryption.sealed.clone()));
        Ok(self)
    }
}
