//! The use of joint keys: the ledger gives each secret round a key, and deletes the key afterwards.

use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::{Ciphertexts, JointKey};

use super::certificate::KeyCertificate;
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::tables::{
    ArchiveError, EncryptedSum, FrozenTerms, JointKeyRecord, KeyStage, ProposalRecord, Transaction, WaitingRound,
};
use crate::types::{Ordinal, Outcome, ProposalNo, RoundCause, SeatName, Status};

impl Ledger {
    /// Returns the joint key that the next secret vote uses.
    pub(crate) fn ready_key(&self) -> Result<JointKey, Refusal> {
        if let Some(ready) = self.key_stock.next_key() {
            return Ok(ready);
        }
        let missing = Reason::NoJointKey { missing: self.missing_seats() };
        Err(Refusal::violation("joint_key", missing))
    }

    /// The seats for which the next joint key waits.
    fn missing_seats(&self) -> Vec<SeatName> {
        let Some(joint_key) = self.key_stock.being_made() else {
            return Vec::new();
        };
        let seats = self.committee.iter().flat_map(|committee| &committee.seats);
        let seats = (0..).map(SeatNo).zip(seats);
        seats.filter(|(seat, _)| joint_key.waits_for(*seat)).map(|(_, record)| record.name.clone()).collect()
    }

    /// Gives a joint key to a round that begins, and stores the certificate with which voters check the key.
    pub(crate) fn use_key(&mut self, tx: &mut Transaction<'_>, no: ProposalNo, round: u32, frozen: &FrozenTerms) {
        let Some(form) = frozen.ballot_form() else {
            return;
        };
        let joint_key = self.key_stock.shares_of(form.key).cloned();
        let mut joint_key = joint_key.expect("the terms name a joint key that is ready");
        joint_key.stage = KeyStage::Used(no);
        let record = joint_key.record.clone();
        let certificate = KeyCertificate {
            id: joint_key.id,
            record: record.expect("a joint key that is ready has a record"),
            confirmations: joint_key.confirmations.clone(),
        };
        tx.put((no, round), &certificate);
        let sum = EncryptedSum(Ciphertexts::zero(form.options.len()));
        tx.put(no, &sum);
        self.key_stock.put(tx, joint_key);
    }

    /// Deletes the joint key of a round that nobody will decrypt any more.
    pub(crate) fn release_key(&mut self, tx: &mut Transaction<'_>, frozen: Option<&FrozenTerms>) {
        if let Some(key) = frozen.and_then(|frozen| frozen.joint_key) {
            self.key_stock.delete_all(tx, |it| it.key() == Some(key));
        }
    }

    /// Gives another joint key to a secret vote that is repeated. Returns false if the vote has to wait for one. It has
    /// the status `voting` meanwhile, so that nothing takes it for decided.
    pub(crate) fn renew_key(
        &mut self,
        tx: &mut Transaction<'_>,
        record: &mut ProposalRecord,
        closing: Ordinal,
        cause: RoundCause,
    ) -> bool {
        let (no, frozen) = (record.no, record.frozen.as_mut());
        let Some(frozen) = frozen.filter(|frozen| frozen.joint_key.is_some()) else {
            return true;
        };
        self.release_key(tx, Some(frozen));
        if let Some(ready) = self.key_stock.next_key() {
            frozen.joint_key = Some(ready);
            self.key_stock.stop_waiting(tx, no);
            return true;
        }
        self.agenda.remove_proposal(tx, no);
        record.next_at = None;
        self.keep_voting(tx, record);
        if !self.key_stock.is_awaited_by(no) {
            self.key_stock.queue.waiting.push(WaitingRound { proposal: no, closing, cause });
            self.key_stock.put_queue(tx);
        }
        false
    }

    /// Stores a proposal that is voted on again. A secret vote may have the status `voting` already.
    pub(crate) fn keep_voting(&mut self, tx: &mut Transaction<'_>, record: &mut ProposalRecord) {
        if record.status == Status::Voting {
            tx.put(record.no, record);
        } else {
            self.move_to(tx, record, Status::Voting);
        }
    }

    /// Begins the first round that waits for a joint key, if one is ready.
    pub(super) fn begin_waiting_round(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        if self.key_stock.queue.waiting.is_empty() || self.key_stock.next_key().is_none() {
            return Ok(());
        }
        let round = self.key_stock.queue.waiting.remove(0);
        self.key_stock.put_queue(tx);
        match tx.read::<ProposalRecord>(round.proposal)? {
            Some(record) => self.begin_round(tx, record, round.closing, round.cause),
            None => Ok(()),
        }
    }

    /// Cancels a secret vote that waits for a joint key.
    pub(crate) fn cancel_waiting_vote(
        &mut self,
        tx: &mut Transaction<'_>,
        record: ProposalRecord,
    ) -> Result<Status, ArchiveError> {
        self.key_stock.stop_waiting(tx, record.no);
        self.close_again(tx, record, Outcome::Cancelled, None)?;
        Ok(Status::Cancelled)
    }

    /// Deletes all joint keys after a restore from a snapshot. The seats make new ones once the new incarnation has
    /// begun.
    pub(crate) fn suspend_joint_keys(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        if !self.core.level.has_secret_votes() {
            return Ok(());
        }
        self.key_stock.queue.is_suspended = true;
        self.key_stock.put_queue(tx);
        self.discard_signing_key(tx);
        self.repeat_secret_votes(tx)
    }

    /// Lets the seats make joint keys again once a restore is recorded. Any node can claim a restore, so this must not
    /// end a vote.
    pub(crate) fn resume_joint_keys(&mut self, tx: &mut Transaction<'_>) {
        if std::mem::take(&mut self.key_stock.queue.is_suspended) {
            self.key_stock.put_queue(tx);
        }
    }

    /// Repeats all secret votes with new keys.
    ///
    /// After a restore, the seats may have deleted their secrets since the snapshot, or decrypted ballots that the
    /// snapshot does not have. After a founding, the old seats are lost or cannot be trusted, and administrators must not
    /// get the key by appointing its next holders.
    pub(crate) fn repeat_secret_votes(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        self.delete_useless_keys(tx);
        let keys = self.key_stock.keys.values();
        let used = keys.filter_map(JointKeyRecord::used_by);
        for no in used.collect::<Vec<_>>() {
            if self.agenda.voting(no).is_some() {
                self.close(tx, no, Outcome::Cancelled)?;
            }
            let record = tx.read::<ProposalRecord>(no)?;
            let mut record =
                record.ok_or_else(|| ArchiveError { reason: format!("{no} has a joint key and no record") })?;
            match record.sealed_by() {
                Some(sealed) => {
                    self.begin_round(tx, record, sealed, RoundCause::Replacement)?;
                }
                // The next round begins once the committee has certified the closing of this one.
                None => {
                    self.release_key(tx, record.frozen.as_ref());
                    record.next_at = Some(tx.time);
                    tx.put(no, &record);
                }
            }
        }
        Ok(())
    }
}
