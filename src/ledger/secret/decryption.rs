//! The decryption of a sealed round, and its second closing.

use std::collections::BTreeSet;

use aegis_crypto::secret::{Ciphertexts, KeyRecord, PartialDecryption};

use super::counting::count_decrypted;
use crate::authority::forbidden;
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    ArchiveError, ClosingRecord, CommandError, CommandResult, EncryptedSum, PartialDecryptionsRecord, ProposalRecord,
    RoundRecord, Tally, Transaction, statement,
};
use crate::types::{Ordinal, Outcome, Principal, ProposalNo};

impl ProposalRecord {
    /// Returns the certified closing that waits for the decryption of its ballots, if there is one.
    pub fn sealed_by(&self) -> Option<Ordinal> {
        let closed = self.closed.as_ref()?;
        let is_certified = closed.certified_at.is_some();
        (closed.outcome == Outcome::Sealed && is_certified).then_some(closed.ordinal)
    }
}

/// How long the seats have to decrypt the ballots of a secret vote, in seconds. Then an administrator can have it
/// repeated. With enough seats, decryption takes less than a second.
pub const DECRYPTION_S_MAX: u64 = 86_400;

/// Combines partial decryptions, and returns the number of votes for each option. `turnout` has the number of voters.
/// Returns `None` if there are too few partial decryptions.
fn decrypt(collected: &PartialDecryptionsRecord, sums: &Ciphertexts, turnout: &Tally) -> Option<Vec<u64>> {
    let decrypted = collected.shares.combine(sums, &collected.partial_decryptions).ok()?;
    let voters = turnout.heads_cast();
    decrypted.iter().map(|sum| sum.count(voters)).collect()
}

fn missing(no: ProposalNo, what: &str) -> ArchiveError {
    ArchiveError { reason: format!("{no} is sealed and has no {what}") }
}

impl Transaction<'_> {
    /// Returns the number of electors of a closed round who have an ignored delegate, and have not voted.
    fn left_out_delegators(&self, no: ProposalNo) -> Result<u64, ArchiveError> {
        let voters: BTreeSet<_> = self.answers(no)?.into_iter().map(|answered| answered.agent).collect();
        let electors = self.electorate(no)?.ok_or_else(|| missing(no, "electorate"))?.electors;
        let left_out = electors.iter().filter(|it| it.ignored_delegate.is_some() && !voters.contains(&it.agent));
        Ok(u64::try_from(left_out.count()).unwrap_or(u64::MAX))
    }
}

impl Ledger {
    /// Records a seat's partial decryption of a sealed round. The proof shows who made it, so it needs no signature. If
    /// there are enough, the proposal closes with its result.
    pub(crate) fn take_partial_decryption(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        no: ProposalNo,
        partial: PartialDecryption,
    ) -> CommandResult {
        if *principal != Principal::System {
            return Err(forbidden(principal, Reason::Decrypt).into());
        }
        let record = self.stored_proposal(tx, no)?;
        let Some((sealed, joint_key)) = record.sealed_by().zip(self.joint_key_of(&record)) else {
            let status = record.status;
            return Err(Refusal::IllegalTransition { proposal: no, status, action: Reason::Decrypted }.into());
        };
        let context = statement::certified_digest(tx.before, sealed)?.ok_or_else(|| missing(no, "certificate"))?;
        let sum = tx.read::<EncryptedSum>(no)?;
        let EncryptedSum(sums) = sum.ok_or_else(|| missing(no, "sum of its ballots"))?;
        if let Err(fault) = partial.verify(&joint_key, &sums, &context) {
            let reason = Reason::FalsePartialDecryption(fault.seat);
            return Err(Refusal::invalid("partial_decryption", reason).into());
        }
        let collected = tx.read::<PartialDecryptionsRecord>(sealed)?;
        // Partial decryptions with earlier shares cannot be combined with this one.
        let collected = collected.filter(|collected| collected.shares == joint_key);
        let mut collected =
            collected.unwrap_or(PartialDecryptionsRecord { shares: joint_key, partial_decryptions: Vec::new() });
        if collected.has(partial.seat()) {
            return Ok(Receipt::Done);
        }
        collected.partial_decryptions.push(partial);
        tx.put(sealed, &collected);
        if collected.is_complete() {
            let closing = tx.read::<ClosingRecord>(sealed)?;
            let closing = closing.ok_or_else(|| missing(no, "record of its closing"))?;
            // All ballots and partial decryptions were verified, so the sums are at most the number of ballots.
            let votes = decrypt(&collected, &sums, &closing.tally).ok_or_else(|| missing(no, "possible result"))?;
            self.close_decrypted(tx, record, sealed, closing, &votes)?;
        }
        Ok(Receipt::Done)
    }

    /// Returns the joint key of a proposal's present round, unless it was deleted.
    fn joint_key_of(&self, record: &ProposalRecord) -> Option<KeyRecord> {
        let key = record.frozen.as_ref()?.joint_key?;
        self.key_stock.shares_of(key)?.record.clone()
    }

    /// Returns a sealed vote that the seats have not decrypted in time, because too many of them have lost their
    /// secrets. Returns `None` for other proposals.
    pub(crate) fn undecrypted_vote(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
    ) -> Result<Option<ProposalRecord>, CommandError> {
        let record = self.stored_proposal(tx, no)?;
        let closed = record.closed.as_ref();
        let certified_at = closed.and_then(|closed| closed.certified_at);
        let Some(certified_at) = certified_at.filter(|_| record.sealed_by().is_some()) else {
            return Ok(None);
        };
        let until = certified_at.plus_s(DECRYPTION_S_MAX);
        if tx.time < until {
            return Err(Refusal::TooEarly { proposal: no, action: Reason::Resumed, until }.into());
        }
        Ok(Some(record))
    }

    /// Closes a sealed round with its result.
    fn close_decrypted(
        &mut self,
        tx: &mut Transaction<'_>,
        record: ProposalRecord,
        sealed: Ordinal,
        closing: ClosingRecord,
        votes: &[u64],
    ) -> Result<(), ArchiveError> {
        let Some(frozen) = &record.frozen else {
            return Ok(());
        };
        let round = record.round_of_series();
        let left_out = if frozen.ignores_delegations() { tx.left_out_delegators(record.no)? } else { 0 };
        let counted = count_decrypted(&closing.tally, left_out, frozen, round, votes);
        let counted = self.cancelled_if_overtaken(tx, &record, counted)?;
        let closing = ClosingRecord {
            outcome: counted.outcome,
            at: tx.time,
            index: tx.index,
            tally: counted.tally,
            result: counted.result.digest(),
            supersedes: Some(sealed),
            audit_entry: self.core.audit_entries,
            ..closing
        };
        self.release_key(tx, Some(frozen));
        if let Some(round) = tx.read::<RoundRecord>((record.no, record.round))? {
            let closing = Ordinal(self.core.closings).next();
            tx.put((record.no, record.round), &RoundRecord { closing, ..round });
        }
        tx.put(record.no, &counted.tally);
        self.record_closing(tx, record, closing, counted)
    }
}
