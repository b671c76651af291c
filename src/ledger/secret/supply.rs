//! The supply of joint keys: the ledger has the seats make new keys, and new shares of keys that are in use.
//!
//! | when | then |
//! | --- | --- |
//! | fewer than [`KEYS_READY_MAX`] keys are ready | the seats make a key |
//! | a seat that was away asks for a share of a key that is ready | the seats make another key, which replaces it |
//! | such a seat asks for a share of a key in use | the holders deal new shares to all seats |
//! | a signer needs the signing key, and there is none | the seats make it; it is then always in use |
//! | the committee changes | keys that are ready are deleted; the holders of a key in use deal shares to the new seats |
//!
//! The previous shares stay in use until so many seats have confirmed new ones that the honest ones among them are a quorum.
//! Then they are deleted.

use aegis_crypto::committee::SeatCount;

use super::making::{KEY_STEP_MS, Progress};
use crate::authority::forbidden;
use crate::memory::{FORMER_KEYS_MAX, Ledger};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::rules::KEY_SEATS_MIN;
use crate::tables::{
    ArchiveError, CommandResult, FormerSigningKey, JointKeyRecord, KeyStage, PreviousShares, Transaction,
};
use crate::types::{JointKeyId, JointKeyMessage, LedgerTime, Principal, ProposalNo};

/// The number of joint keys that the ledger keeps ready.
pub const KEYS_READY_MAX: usize = 2;

/// The committee that makes joint keys.
#[derive(Clone, Copy)]
struct KeyMakers {
    incarnation: u64,
    epoch: u64,
    seats: SeatCount,
    allows_secret_votes: bool,
}

impl KeyMakers {
    const fn work_on(self, id: &JointKeyId) -> bool {
        self.allows_secret_votes || id.is_for_signing()
    }
}

/// Returns true if no vote uses a key, and none can, since it belongs to another committee or incarnation.
fn is_useless(joint_key: &JointKeyRecord, makers: Option<KeyMakers>) -> bool {
    let id = joint_key.id;
    let is_current = |it: KeyMakers| (it.incarnation, it.epoch) == (id.incarnation, id.epoch);
    !joint_key.is_used() && !makers.is_some_and(|it| is_current(it) && it.work_on(&id))
}

impl Ledger {
    /// Returns the committee if it can make joint keys now.
    fn key_makers(&self) -> Option<KeyMakers> {
        let allows_secret_votes = self.key_stock.is_allowed();
        let is_wanted = allows_secret_votes || self.signers.state.is_key_wanted;
        let is_active = is_wanted && !self.key_stock.queue.is_suspended;
        let committee = self.committee.as_ref().filter(|_| is_active)?;
        let seats = SeatCount::new(committee.seats.len())?;
        (seats.count() >= KEY_SEATS_MIN).then_some(KeyMakers {
            incarnation: self.core.incarnation,
            epoch: committee.epoch,
            seats,
            allows_secret_votes,
        })
    }

    /// Returns the time of the next automatic step for joint keys.
    pub(crate) fn next_key_step_at(&self) -> Option<LedgerTime> {
        if !self.core.level.has_secret_votes() {
            return None;
        }
        let (stock, makers) = (&self.key_stock, self.key_makers());
        let can_repeat = !stock.queue.waiting.is_empty() && stock.next_key().is_some();
        let has_useless = stock.keys.values().any(|it| is_useless(it, makers));
        let needs_key = makers.is_some() && (self.needs_new_key() || self.needs_signing_key());
        if can_repeat || has_useless || needs_key {
            return Some(self.core.time);
        }
        let (makers, keys) = (makers?, stock.keys.values());
        keys.filter_map(|it| self.next_step_of(it, makers)).min()
    }

    fn needs_new_key(&self) -> bool {
        let keys = self.key_stock.keys.values();
        let good = keys.filter(|it| it.stage == KeyStage::Ready && !it.is_share_wanted);
        let is_short = good.count() < KEYS_READY_MAX && self.key_stock.being_made().is_none();
        is_short && self.key_stock.is_allowed()
    }

    fn needs_signing_key(&self) -> bool {
        self.signers.state.is_key_wanted && !self.key_stock.has_signing_key()
    }

    /// Deletes all shares of the signing key, and forgets the former keys. The seats then make a new one, which changes the
    /// key of every signer.
    pub(crate) fn discard_signing_key(&mut self, tx: &mut Transaction<'_>) {
        self.key_stock.delete_all(tx, |it| it.id.is_for_signing());
        let state = &mut self.signers.state;
        let had_former_keys = !std::mem::take(&mut state.former_keys).is_empty();
        if state.key.take().is_some() || had_former_keys {
            self.signers.put_state(tx);
        }
    }

    /// Like [`Self::discard_signing_key`], but keeps the key and the former ones listed.
    pub(crate) fn retire_signing_key(&mut self, tx: &mut Transaction<'_>) {
        let state = &self.signers.state;
        let retired = state.key.as_ref().map(|(_, record, _)| FormerSigningKey {
            key: record.key(),
            replaced_at: tx.time,
            last_proposal: ProposalNo(self.core.proposals),
        });
        let mut former_keys: Vec<_> = state.former_keys.iter().copied().chain(retired).collect();
        former_keys.drain(..former_keys.len().saturating_sub(FORMER_KEYS_MAX));
        self.discard_signing_key(tx);
        self.signers.state.former_keys = former_keys;
        self.signers.put_state(tx);
    }

    /// Returns when the present step of a key ends, or when the holders of a key in use begin to deal new shares.
    fn next_step_of(&self, joint_key: &JointKeyRecord, makers: KeyMakers) -> Option<LedgerTime> {
        if !makers.work_on(&joint_key.id) {
            return None;
        }
        if !joint_key.is_used() {
            return joint_key.step_ends_at(makers.seats, self.core.level);
        }
        let is_wanted = joint_key.is_share_wanted || joint_key.id.epoch != makers.epoch;
        let begins = is_wanted && self.key_stock.new_shares_of(joint_key).is_none();
        // The pause keeps a lying seat from causing one attempt right after the other.
        begins.then(|| joint_key.since.plus_ms(KEY_STEP_MS))
    }

    /// Carries out the automatic steps for joint keys that are due. Then begins a round that waits for a key.
    pub(crate) fn tend_joint_keys(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        if !self.core.level.has_secret_votes() {
            return Ok(());
        }
        self.delete_useless_keys(tx);
        if let Some(makers) = self.key_makers() {
            let keys = self.key_stock.keys.values();
            let due = keys.filter(|it| self.next_step_of(it, makers).is_some_and(|at| at <= tx.time));
            for joint_key in due.cloned().collect::<Vec<_>>() {
                if joint_key.is_used() {
                    self.begin_resharing(tx, makers, joint_key)
                } else {
                    self.advance_key(tx, makers, joint_key)
                }
            }
            if self.needs_new_key() {
                self.begin_key(tx, makers, false, None);
            }
            if self.needs_signing_key() {
                self.begin_key(tx, makers, true, None);
            }
        }
        self.begin_waiting_round(tx)
    }

    pub(super) fn delete_useless_keys(&mut self, tx: &mut Transaction<'_>) {
        let makers = self.key_makers();
        self.key_stock.delete_all(tx, |it| is_useless(it, makers));
    }

    fn begin_resharing(&mut self, tx: &mut Transaction<'_>, makers: KeyMakers, mut joint_key: JointKeyRecord) {
        let record = joint_key.record.clone();
        let previous = PreviousShares {
            id: joint_key.id,
            record: record.expect("a joint key in use has a record"),
            first_epoch: joint_key.first_epoch(),
        };
        self.begin_key(tx, makers, joint_key.id.is_for_signing(), Some(previous));
        joint_key.since = tx.time;
        self.key_stock.put(tx, joint_key);
    }

    fn begin_key(
        &mut self,
        tx: &mut Transaction<'_>,
        makers: KeyMakers,
        is_for_signing: bool,
        previous: Option<PreviousShares>,
    ) {
        let number = self.key_stock.queue.last_key.saturating_add(1);
        self.key_stock.queue.last_key = number;
        self.key_stock.put_queue(tx);
        let committee = match &previous {
            Some(previous) => previous.id.committee,
            None => {
                let committee = self.committee.as_ref().and_then(|it| it.committee().ok());
                committee.expect("a committee makes the key").digest()
            }
        };
        let id = JointKeyId {
            cluster: self.trust.cluster_id,
            incarnation: makers.incarnation,
            epoch: makers.epoch,
            number: if is_for_signing { number | JointKeyId::FOR_SIGNING } else { number },
            committee,
        };
        let joint_key = JointKeyRecord::begin(id, makers.seats.quorum(), previous, tx.time);
        self.key_stock.put(tx, joint_key);
    }

    /// Stores a key that is being made after the steps that it can take at once, or deletes it if it must be given up.
    fn advance_key(&mut self, tx: &mut Transaction<'_>, makers: KeyMakers, mut joint_key: JointKeyRecord) {
        if joint_key.advance_step(makers.seats, self.core.level, tx.time) == Progress::GivenUp {
            return self.key_stock.delete(tx, joint_key.id.number);
        }
        if let (KeyStage::Ready, Some(previous)) = (joint_key.stage, &joint_key.previous) {
            let replaced = self.key_stock.get(previous.id.number);
            joint_key.stage = replaced.expect("all shares of a key are deleted together").stage;
            self.key_stock.delete(tx, previous.id.number);
        }
        if joint_key.stage == KeyStage::Ready && joint_key.id.is_for_signing() {
            joint_key.stage = KeyStage::Signing;
            let (id, confirmations) = (joint_key.id, joint_key.confirmations.clone());
            let record = joint_key.record.clone();
            self.signers.state.key = record.map(|record| (id, record, confirmations));
            self.signers.put_state(tx);
        }
        self.key_stock.put(tx, joint_key);
        let surplus = self.key_stock.ready().get(KEYS_READY_MAX).map(|it| it.id);
        if let Some(surplus) = surplus {
            self.key_stock.delete(tx, surplus.number);
        }
    }

    /// Applies a seat's message about a joint key.
    pub(crate) fn take_key_message(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        message: JointKeyMessage,
    ) -> CommandResult {
        if *principal != Principal::System {
            return Err(forbidden(principal, Reason::MakeJointKeys).into());
        }
        let (number, seat) = (message.key, message.seat);
        let joint_key = self.key_stock.get(number).cloned();
        let over = || Refusal::invalid("key", Reason::KeyStepOver(number));
        let mut joint_key = joint_key.ok_or_else(over)?;
        let invalid = |reason| Refusal::invalid("step", reason);
        if !joint_key.is_signed(tx.before, (&self.trust, self.core.level), &message, &self.signatures)? {
            return Err(invalid(Reason::InvalidKeyMessage(seat)).into());
        }
        joint_key.take(message, tx.time).map_err(invalid)?;
        let makers = self.key_makers().filter(|it| it.work_on(&joint_key.id));
        match makers.filter(|_| joint_key.is_being_made()) {
            Some(makers) => self.advance_key(tx, makers, joint_key),
            None => self.key_stock.put(tx, joint_key),
        }
        self.tend_joint_keys(tx)?;
        Ok(Receipt::Done)
    }
}
