//! Decides whether a node can trust tables that it has not computed itself.
//!
//! This is PBFT's state transfer (section 4.3 of the OSDI paper): a replica accepts state only if f + 1 replicas have
//! signed its digest, since one of them is honest. A seat signs a digest as confirmed only if it trusts its own tables
//! in this sense, so some honest node has computed them from the log.

use std::collections::BTreeMap;

use aegis_crypto::claims::TablesClaims;
use aegis_crypto::{Committee, Digest, PublicKey, SeatSet};

/// Another seat's answer to the request for the digest of its tables at an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Testimony<'a> {
    /// The seat's signed [`TablesClaims`].
    Signed(&'a str),
    /// The seat will have a digest soon. It is still applying the log, or hashing.
    Pending,
    /// The seat trusts its tables, but will never have a digest for this index.
    Unknown,
}

/// A node's decision about a snapshot that it has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnapshotVerdict {
    /// Install and trust it.
    Confirmed,
    /// Refuse it, and complain about the leader: an honest seat has other tables.
    Forged,
    /// Ask again.
    Wait,
    /// Refuse it without a complaint. An honest leader can send one that the seats confirm.
    Refuse,
    /// Too few seats can be reached. Install it, so that Raft can go on, but do not trust it.
    Unconfirmed,
}

/// The testimonies of the other seats about one digest.
#[derive(Clone, Debug)]
pub struct Confirmations<'a> {
    committee: &'a Committee,
    subject: TablesClaims,
    /// The seats that have signed each digest.
    signed: BTreeMap<Digest, SeatSet>,
    is_pending: bool,
    /// The seats that trust their tables, without the one that has sent the snapshot.
    witnesses: SeatSet,
}

impl<'a> Confirmations<'a> {
    /// Begins without testimonies. `subject` describes the tables in question.
    pub fn new(committee: &'a Committee, subject: TablesClaims) -> Self {
        Self { committee, subject, signed: BTreeMap::new(), is_pending: false, witnesses: SeatSet::default() }
    }

    /// Adds the testimony of the node that claims to have this key. `is_sender` is true if that node has sent the
    /// snapshot. Keys without a seat and invalid statements count for nothing.
    pub fn add(&mut self, key: &PublicKey, testimony: Testimony<'_>, is_sender: bool) {
        let Some(seat) = self.committee.seat_of(key) else {
            return;
        };
        match testimony {
            Testimony::Signed(statement) => {
                let claims = TablesClaims::signed_by(statement, key);
                let Some(claims) = claims.filter(|claims| self.is_about_subject(claims)) else {
                    return;
                };
                self.signed.entry(claims.digest).or_default().insert(seat);
            }
            Testimony::Pending => self.is_pending = true,
            Testimony::Unknown => {}
        }
        if !is_sender {
            self.witnesses.insert(seat);
        }
    }

    fn is_about_subject(&self, claims: &TablesClaims) -> bool {
        let expected = TablesClaims { digest: claims.digest, confirmed: true, ..self.subject };
        *claims == expected
    }

    fn confirming(&self) -> u8 {
        let seats = self.signed.get(&self.subject.digest);
        seats.map_or(0, |seats| seats.len())
    }

    /// The seats that have signed each other digest.
    fn others(&self) -> impl Iterator<Item = SeatSet> {
        self.signed.iter().filter_map(|(digest, seats)| (*digest != self.subject.digest).then_some(*seats))
    }

    fn contradicting(&self) -> u8 {
        let seats: SeatSet = self.others().flat_map(SeatSet::iter).collect();
        seats.len()
    }

    /// Returns true if an honest seat has these tables.
    pub fn is_confirmed(&self) -> bool {
        self.confirming() >= self.committee.seats().one_honest()
    }

    /// Returns true if f + 1 seats have these tables once the node's own seat is counted.
    pub fn is_confirmed_with_own_seat(&self) -> bool {
        self.confirming() >= self.committee.seats().faults_max()
    }

    /// Returns true if a seat will have a digest soon.
    pub const fn is_pending(&self) -> bool {
        self.is_pending
    }

    /// Returns true if an honest seat has other tables.
    pub fn is_contradicted(&self) -> bool {
        self.contradicting() >= self.committee.seats().one_honest()
    }

    /// Returns true if a quorum has signed one and the same other digest. Only then does a seat stop trusting its own
    /// tables. If f + 1 seats were enough, a leader that sends different logs could silence every honest seat.
    pub fn is_outvoted(&self) -> bool {
        let quorum = self.committee.seats().quorum();
        self.others().any(|seats| seats.len() >= quorum)
    }

    /// The sender does not count among the seats that can be reached. So whatever it sends and says, it cannot make a
    /// node install unconfirmed tables while that node reaches f + 1 honest seats.
    pub fn verdict(&self) -> SnapshotVerdict {
        let can_reach_enough = self.witnesses.len() >= self.committee.seats().one_honest();
        if self.is_confirmed() {
            SnapshotVerdict::Confirmed
        } else if self.is_contradicted() {
            SnapshotVerdict::Forged
        } else if self.is_pending {
            SnapshotVerdict::Wait
        } else if can_reach_enough || self.contradicting() > 0 {
            SnapshotVerdict::Refuse
        } else {
            SnapshotVerdict::Unconfirmed
        }
    }
}

#[cfg(test)]
mod tests;
