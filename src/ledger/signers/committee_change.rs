//! Refuses a change of the committee after which the seats could no longer sign.

use aegis_crypto::committee::SeatNo;
use aegis_crypto::evm::Address;

use super::contributions::signing_shares;
use super::decided::refuse;
use crate::documents::ProposalSettings;
use crate::memory::Ledger;
use crate::refusals::SignerFault;
use crate::rules::KEY_SEATS_MIN;
use crate::tables::{
    Archive, ArchiveError, CommandError, CommitteeRecord, JointKeyRecord, ProposalRecord, Record, SafeOwners,
    SeatRecord, SignerRecord,
};

impl SignerRecord {
    /// Returns the address that a seat has published for the signer.
    pub fn address_of(&self, seat: &SeatRecord) -> Option<Address> {
        let kid = seat.public_key.public_key().kid();
        self.addresses.get(&kid).map(|(address, _)| *address)
    }

    /// Counts the seats whose addresses are among the owners.
    pub(super) fn owners_among(&self, seats: &[SeatRecord], owners: &[Address]) -> usize {
        let addresses = seats.iter().filter_map(|seat| self.address_of(seat));
        addresses.filter(|it| owners.contains(it)).count()
    }

    fn can_pay_with(&self, seats: &[SeatRecord]) -> bool {
        let has_enough = |safe: &SafeOwners| self.owners_among(seats, &safe.owners) >= usize::from(safe.threshold);
        self.owners.as_ref().is_none_or(has_enough)
    }
}

impl Ledger {
    /// Checks a new proposal if it changes the committee. A seat that leaves may be dead, so it does not count.
    pub(crate) fn check_keys_survive(
        &self,
        archive: &dyn Archive,
        record: &ProposalRecord,
        settings: &ProposalSettings,
    ) -> Result<(), CommandError> {
        let change = record.committee_change().filter(|_| !settings.abandon_keys);
        let Some((change, present)) = change.zip(self.committee.as_ref()) else {
            return Ok(());
        };
        let next = present.changed(change, &self.trust)?;
        if let Some(shares) = signing_shares(archive)?
            && !self.can_reshare(archive, &shares, present, &next)?
        {
            return Err(refuse(SignerFault::StrandsKey));
        }
        let mut stranded = None;
        SignerRecord::each(archive, &[], None, |_, signer| {
            if !signer.is_ended && signer.can_pay_with(&present.seats) && !signer.can_pay_with(&next) {
                stranded.get_or_insert(signer.created_by);
            }
            Ok(())
        })?;
        stranded.map_or(Ok(()), |no| Err(refuse(SignerFault::StrandsSafe(no))))
    }

    /// Returns true if the seats that stay can deal new shares to the next committee. A seat with a new key counts once it
    /// asks for new shares, since its node runs then.
    fn can_reshare(
        &self,
        archive: &dyn Archive,
        shares: &JointKeyRecord,
        present: &CommitteeRecord,
        next: &[SeatRecord],
    ) -> Result<bool, ArchiveError> {
        if shares.id.epoch != present.epoch && !self.core.level.keeps_old_shares() {
            return Ok(false);
        }
        let holders = shares.confirming_seats(archive, &self.trust)?;
        let new_shares = self.key_stock.new_shares_of(shares).filter(|it| it.id.epoch == present.epoch);
        let seats = (0..).map(SeatNo).zip(&present.seats);
        let dealers = seats.filter(|(no, seat)| {
            let has_asked = new_shares.is_some_and(|it| it.announcements.contains_key(no));
            let is_holder = |it: &SeatRecord| it == *seat || (has_asked && it.name == seat.name);
            next.contains(seat) && holders.iter().any(is_holder)
        });
        Ok(dealers.count() >= shares.threshold.into() && next.len() >= KEY_SEATS_MIN.into())
    }
}
