//! The steps of the distributed key generation, in which the seats make the shares of a joint key.
//!
//! A step ends when all seats have taken it, or when enough have and [`KEY_STEP_MS`] of ledger time are over. Seats that
//! have not announced themselves by then get no share. A valid complaint removes the deal that it is about, and all
//! seats confirm the key anew.

use std::collections::BTreeMap;

use aegis_crypto::committee::{SeatCount, SeatNo};
use aegis_crypto::secret::{Complaint, Deal, KeyRecord, KeySetup, Verdict};
use aegis_crypto::{Digest, Hasher, Signatures};

use super::holders::ActingKeys;
use crate::refusals::Reason;
use crate::tables::{Archive, ArchiveError, JointKeyRecord, KeyStage, PreviousShares, TrustRoot};
use crate::types::{JointKeyId, JointKeyMessage, JointKeyStep, LedgerTime, Level};

/// How long a step waits for the other seats, in milliseconds of ledger time.
pub const KEY_STEP_MS: u64 = 10_000;

/// Whether a joint key can still be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    Continues,
    GivenUp,
}

/// The numbers of seats that have taken the present step, that must take it, and that can.
struct StepCount {
    taken: usize,
    needed: usize,
    all: usize,
}

impl JointKeyRecord {
    pub(crate) const fn begin(
        id: JointKeyId,
        threshold: u8,
        previous: Option<PreviousShares>,
        now: LedgerTime,
    ) -> Self {
        Self {
            id,
            stage: KeyStage::Announcing,
            since: now,
            threshold,
            announcements: BTreeMap::new(),
            deals: BTreeMap::new(),
            record: None,
            confirmations: BTreeMap::new(),
            previous,
            is_share_wanted: false,
        }
    }

    /// What all deals have in common. `None` while seats can still announce theirs.
    pub(crate) fn setup(&self) -> Option<KeySetup> {
        if self.stage == KeyStage::Announcing {
            return None;
        }
        let announcements = self.announcements.iter().map(|(seat, (it, _))| (*seat, it.clone()));
        let setup = KeySetup::new(self.id.context(), self.threshold, announcements.collect());
        Some(match &self.previous {
            None => setup.ok()?,
            Some(previous) => setup.ok()?.resharing(previous.record.clone()),
        })
    }

    /// Returns the digest with which the seats confirm their shares.
    ///
    /// Seats that only receive shares cannot know who else has the key. Their confirmations have another digest, so that
    /// nobody can present them to voters as the certificate of a key.
    pub(crate) fn digest_to_confirm(&self, record: &KeyRecord) -> Digest {
        match self.previous {
            None => record.digest(),
            Some(_) => Hasher::tagged("aegis/joint-key/new-shares/1").digest(&record.digest()).finish(),
        }
    }

    /// Returns true if the present step waits for this seat. A dealer of new shares has the number that it has in the
    /// epoch of its old share.
    pub(crate) fn waits_for(&self, seat: SeatNo) -> bool {
        let is_member = self.announcements.contains_key(&seat);
        match self.stage {
            KeyStage::Announcing => !is_member,
            KeyStage::Dealing => {
                let previous = self.previous.as_ref();
                let holds = |it: &PreviousShares| it.record.seats().any(|holder| holder == seat);
                previous.map_or(is_member, holds) && !self.deals.contains_key(&seat)
            }
            KeyStage::Confirming => is_member && !self.confirmations.contains_key(&seat),
            KeyStage::Ready | KeyStage::Used(_) | KeyStage::Signing => false,
        }
    }

    /// Returns true if the key is finished, the seat has not confirmed a share, and no seat has asked for one yet.
    pub(crate) fn lacks_share_of(&self, seat: SeatNo) -> bool {
        !self.is_being_made() && !self.is_share_wanted && !self.confirmations.contains_key(&seat)
    }

    /// Returns true if the seat that a message names has signed it for this key.
    pub(crate) fn is_signed(
        &self,
        archive: &dyn Archive,
        (trust, level): (&TrustRoot, Level),
        message: &JointKeyMessage,
        signatures: &Signatures,
    ) -> Result<bool, ArchiveError> {
        let is_deal = matches!(message.step, JointKeyStep::Deal(_));
        let keys = self.acting_keys(archive, (trust, level), is_deal)?;
        let mut keys = keys.of_seat(message.seat);
        Ok(keys.any(|key| message.verify(&self.id, key, signatures).is_ok()))
    }

    /// Reads the keys of the seats that deal, or else of those that get or have these shares.
    pub(crate) fn acting_keys(
        &self,
        archive: &dyn Archive,
        (trust, level): (&TrustRoot, Level),
        of_dealers: bool,
    ) -> Result<ActingKeys, ArchiveError> {
        match &self.previous {
            Some(previous) if of_dealers => ActingKeys::of_holders(archive, trust, previous.id.epoch, level),
            _ if self.is_used() => ActingKeys::of_holders(archive, trust, self.id.epoch, level),
            _ => ActingKeys::of_makers(archive, trust, self.id.epoch),
        }
    }

    /// Applies a message whose signature was verified. A repeated message has no effect.
    pub(crate) fn take(&mut self, message: JointKeyMessage, now: LedgerTime) -> Result<(), Reason> {
        let JointKeyMessage { seat, step, signature, .. } = message;
        match (self.stage, step) {
            (KeyStage::Announcing, JointKeyStep::Announce(announcement)) => {
                let alone = BTreeMap::from([(seat, announcement.clone())]);
                KeySetup::new(self.id.context(), 1, alone).map_err(|_| Reason::InvalidKeyMessage(seat))?;
                let signed = (announcement, signature);
                self.announcements.entry(seat).or_insert(signed);
                Ok(())
            }
            (KeyStage::Dealing, JointKeyStep::Deal(deal)) => self.take_deal(seat, deal),
            (KeyStage::Confirming, JointKeyStep::Complain(complaint)) => self.take_complaint(seat, &complaint, now),
            (KeyStage::Confirming, JointKeyStep::Confirm(digest)) => {
                let expected = self.record.as_ref().map(|it| self.digest_to_confirm(it));
                if expected != Some(digest) || !self.announcements.contains_key(&seat) {
                    return Err(Reason::InvalidKeyMessage(seat));
                }
                self.confirmations.insert(seat, signature);
                Ok(())
            }
            (KeyStage::Ready | KeyStage::Used(_) | KeyStage::Signing, JointKeyStep::AskForShare) => {
                self.is_share_wanted |= self.lacks_share_of(seat);
                Ok(())
            }
            _ => Err(Reason::KeyStepOver(self.id.number)),
        }
    }

    fn take_deal(&mut self, seat: SeatNo, deal: Deal) -> Result<(), Reason> {
        let setup = self.setup();
        let is_valid = |setup: KeySetup| deal.dealer() == seat && deal.check(&setup).is_ok();
        if !setup.is_some_and(is_valid) {
            return Err(Reason::InvalidKeyMessage(seat));
        }
        self.deals.entry(seat).or_insert(deal);
        Ok(())
    }

    fn take_complaint(&mut self, seat: SeatNo, complaint: &Complaint, now: LedgerTime) -> Result<(), Reason> {
        let dealer = complaint.dealer();
        let false_complaint = || Reason::FalseComplaint { seat, dealer };
        let setup = self.setup().ok_or_else(false_complaint)?;
        let deal = self.deals.get(&dealer).ok_or_else(false_complaint)?;
        if complaint.seat() != seat || complaint.judge(&setup, deal) != Verdict::WrongShare {
            return Err(false_complaint());
        }
        self.deals.remove(&dealer);
        self.add_up_deals(now);
        Ok(())
    }

    /// Returns the number of seats that must get a share.
    fn holders_needed(&self, seats: SeatCount, level: Level) -> u8 {
        match &self.previous {
            // New shares for the same committee must not leave out a seat that has one now.
            Some(previous) if previous.id.epoch == self.id.epoch => seats.count(),
            // A dishonest seat can confirm its share and never use it.
            Some(_) if level.keeps_old_shares() => self.threshold.saturating_add(seats.faults_max()),
            _ => self.threshold,
        }
    }

    /// Returns `None` if the key is finished.
    fn step_count(&self, seats: SeatCount, level: Level) -> Option<StepCount> {
        let (members, holders) = (self.announcements.len(), self.holders_needed(seats, level));
        let (taken, needed, all) = match (self.stage, &self.previous) {
            (KeyStage::Announcing, _) => (members, holders, seats.count().into()),
            (KeyStage::Dealing, None) => (self.deals.len(), self.threshold, members),
            (KeyStage::Dealing, Some(PreviousShares { record, .. })) => {
                (self.deals.len(), record.threshold(), record.seats().len())
            }
            (KeyStage::Confirming, _) => (self.confirmations.len(), holders, members),
            (KeyStage::Ready | KeyStage::Used(_) | KeyStage::Signing, _) => return None,
        };
        let needed = needed.into();
        Some(StepCount { taken, needed, all })
    }

    /// Returns when the present step ends, unless all seats take it earlier.
    ///
    /// Returns `None` if it waits for seats that a new attempt would need as well. So a cluster in which too many seats
    /// are away does not fill its log with attempts.
    pub(crate) fn step_ends_at(&self, seats: SeatCount, level: Level) -> Option<LedgerTime> {
        let StepCount { taken, needed, .. } = self.step_count(seats, level)?;
        let can_do_without = match self.stage {
            KeyStage::Announcing => false,
            KeyStage::Dealing => self.previous.is_none(),
            KeyStage::Confirming | KeyStage::Ready | KeyStage::Used(_) | KeyStage::Signing => true,
        };
        (taken >= needed || can_do_without).then(|| self.since.plus_ms(KEY_STEP_MS))
    }

    /// Ends the present step if all seats have taken it, or if its time is over.
    pub(crate) fn advance_step(&mut self, seats: SeatCount, level: Level, now: LedgerTime) -> Progress {
        let Some(StepCount { taken, needed, all }) = self.step_count(seats, level) else {
            return Progress::Continues;
        };
        // Too many deals were wrong.
        if self.stage == KeyStage::Confirming && self.record.is_none() {
            return Progress::GivenUp;
        }
        let is_over = self.step_ends_at(seats, level).is_some_and(|end| now >= end);
        if taken < all && !is_over {
            return Progress::Continues;
        }
        if taken < needed {
            return Progress::GivenUp;
        }
        match self.stage {
            KeyStage::Announcing => self.enter_stage(KeyStage::Dealing, now),
            KeyStage::Dealing => self.add_up_deals(now),
            KeyStage::Confirming | KeyStage::Ready | KeyStage::Used(_) | KeyStage::Signing => {
                self.enter_stage(KeyStage::Ready, now)
            }
        }
        self.advance_step(seats, level, now)
    }

    fn enter_stage(&mut self, stage: KeyStage, now: LedgerTime) {
        (self.stage, self.since) = (stage, now);
    }

    fn add_up_deals(&mut self, now: LedgerTime) {
        let add_up = |setup| KeyRecord::from_deals(&setup, self.deals.values()).ok();
        self.record = self.setup().and_then(add_up);
        self.confirmations.clear();
        self.enter_stage(KeyStage::Confirming, now);
    }
}
