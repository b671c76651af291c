//! The seats that hold shares of a joint key.
//!
//! A share is in the data folder of a seat's node, so it is still there after the seat has got a new key. From level 7 on, the
//! seat then uses the share under its new key. Otherwise each new key would count as a lost seat until new shares are dealt.

use aegis_crypto::PublicKey;
use aegis_crypto::committee::SeatNo;

use crate::tables::{Archive, ArchiveError, CommitteeRecord, JointKeyRecord, SeatRecord, TrustRoot, epochs};
use crate::types::Level;

/// The keys that may act for the seats of one epoch.
pub(crate) struct ActingKeys {
    seats: Vec<SeatRecord>,
    /// A seat of the newest committee acts for the earlier one with its name.
    successors: Vec<SeatRecord>,
}

fn seats_of(committee: Option<CommitteeRecord>) -> Vec<SeatRecord> {
    committee.map(|it| it.seats).unwrap_or_default()
}

impl ActingKeys {
    /// Reads the keys for the steps that make shares. Each seat has only its key of that epoch.
    pub(crate) fn of_makers(archive: &dyn Archive, trust: &TrustRoot, epoch: u64) -> Result<Self, ArchiveError> {
        Ok(Self { seats: seats_of(epochs::committee(archive, trust, epoch)?), successors: Vec::new() })
    }

    /// Reads the keys for the steps that use finished shares.
    pub(crate) fn of_holders(
        archive: &dyn Archive,
        trust: &TrustRoot,
        epoch: u64,
        level: Level,
    ) -> Result<Self, ArchiveError> {
        let mut keys = Self::of_makers(archive, trust, epoch)?;
        if level.keeps_old_shares() {
            keys.successors = seats_of(epochs::newest(archive, trust)?);
        }
        Ok(keys)
    }

    pub(crate) fn of_seat(&self, no: SeatNo) -> impl Iterator<Item = &PublicKey> {
        let seat = self.seats.get(usize::from(no.0));
        let mut successors = self.successors.iter();
        let successor = seat.and_then(|seat| successors.find(|it| it.name == seat.name)).filter(|it| Some(*it) != seat);
        let seats = seat.into_iter().chain(successor);
        seats.map(|seat| seat.public_key.public_key())
    }

    pub(crate) fn seat_of(&self, key: &PublicKey) -> Option<SeatNo> {
        let seats = || (0..).map(SeatNo).zip(&self.seats);
        let own = seats().find(|(_, seat)| seat.public_key.public_key() == key);
        let found = own.or_else(|| seats().find(|(no, _)| self.of_seat(*no).any(|it| it == key)));
        found.map(|(no, _)| no)
    }
}

impl JointKeyRecord {
    /// Returns the seats that have confirmed their shares, with the keys that they had then.
    pub(crate) fn confirming_seats(
        &self,
        archive: &dyn Archive,
        trust: &TrustRoot,
    ) -> Result<Vec<SeatRecord>, ArchiveError> {
        let seats = (0..).map(SeatNo).zip(seats_of(epochs::committee(archive, trust, self.id.epoch)?));
        let confirming = seats.filter(|(no, _)| self.confirmations.contains_key(no));
        Ok(confirming.map(|(_, seat)| seat).collect())
    }
}
