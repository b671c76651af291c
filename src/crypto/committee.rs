//! The committee of validators: its seats, how many of them may be faulty, and the size of a
//! quorum.
//!
//! Of n seats, up to f = floor((n - 1) / 3) may be faulty in any way. A quorum has
//! ceil((n + f + 1) / 2) seats. This is the smallest size for which any two quorums share at least
//! f + 1 seats, and therefore an honest one, and n - f honest seats always suffice for it. It
//! equals 2f + 1 only if n = 3f + 1.

use std::fmt;
use std::num::NonZeroU8;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::digest::{Digest, Hasher};
use crate::key::{Kid, PublicKey};

/// The maximum number of seats in a committee.
pub const SEATS_MAX: u8 = 31;

/// A seat's number, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SeatNo(pub u8);

impl fmt::Display for SeatNo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// The size of a committee, from which the number of tolerated faults and the quorum follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeatCount(NonZeroU8);

impl SeatCount {
    /// Returns `None` unless `count` is between 1 and [`SEATS_MAX`].
    pub fn new(count: usize) -> Option<Self> {
        let count = u8::try_from(count).ok().filter(|count| *count <= SEATS_MAX)?;
        NonZeroU8::new(count).map(Self)
    }

    /// n, the number of seats.
    pub const fn count(self) -> u8 {
        self.0.get()
    }

    /// f, the number of faulty seats that the committee tolerates.
    pub const fn faults_max(self) -> u8 {
        self.count().saturating_sub(1) / 3
    }

    /// The number of distinct seats in a quorum: ceil((n + f + 1) / 2).
    pub const fn quorum(self) -> u8 {
        // floor(x / 2) + 1 is ceil((x + 1) / 2).
        (self.count().saturating_add(self.faults_max()) / 2).saturating_add(1)
    }

    /// f + 1: the smallest number of distinct seats that includes at least one honest seat.
    pub const fn one_honest(self) -> u8 {
        self.faults_max().saturating_add(1)
    }

    /// Returns true if a seat has this number.
    pub const fn contains(self, seat: SeatNo) -> bool {
        seat.0 < self.count()
    }

    /// All seats in ascending order.
    pub fn iter(self) -> impl Iterator<Item = SeatNo> + use<> {
        (0..self.count()).map(SeatNo)
    }

    /// The primary of a view: view mod n (OSDI '99, section 4).
    pub fn primary(self, view: u64) -> SeatNo {
        let count = u64::from(self.count());
        let seat = view.checked_rem(count).expect("a committee has at least one seat");
        SeatNo(u8::try_from(seat).expect("a remainder is below the number of seats"))
    }
}

/// A set of seats. It counts signers, so a seat that signs several messages counts once.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatSet(u32);

impl SeatSet {
    /// Adds a seat. Returns false if the set already has it.
    pub const fn insert(&mut self, seat: SeatNo) -> bool {
        let bit = Self::bit(seat);
        let fresh = self.0 & bit == 0;
        self.0 |= bit;
        fresh
    }

    pub const fn contains(self, seat: SeatNo) -> bool {
        self.0 & Self::bit(seat) != 0
    }

    pub fn len(self) -> u8 {
        u8::try_from(self.0.count_ones()).expect("32 bits hold at most 32 ones")
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The seats in ascending order.
    pub fn iter(self) -> impl Iterator<Item = SeatNo> {
        (0..32).map(SeatNo).filter(move |seat| self.contains(*seat))
    }

    const fn bit(seat: SeatNo) -> u32 {
        assert!(seat.0 < 32, "a committee has at most 31 seats");
        1 << seat.0
    }
}

impl FromIterator<SeatNo> for SeatSet {
    fn from_iter<I: IntoIterator<Item = SeatNo>>(seats: I) -> Self {
        let mut set = Self::default();
        for seat in seats {
            set.insert(seat);
        }
        set
    }
}

impl fmt::Debug for SeatSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter().map(|seat| seat.0)).finish()
    }
}

/// The validators of one epoch and their keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committee {
    epoch: u64,
    seats: SeatCount,
    keys: Vec<PublicKey>,
}

/// Why a list of keys cannot form a committee.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum CommitteeError {
    #[error("a committee has 1 to {SEATS_MAX} seats, not {found}")]
    Size { found: usize },
    /// The seats of two validators have the same key, so one validator could sign twice.
    #[error("seats {first} and {second} have the same key, {kid}")]
    SharedKey { first: SeatNo, second: SeatNo, kid: Kid },
}

impl Committee {
    /// Creates the committee of an epoch. Seat i signs with the i-th key.
    /// Fails if there is no key, if there are more than [`SEATS_MAX`], or if two seats share a key.
    pub fn new(epoch: u64, keys: Vec<PublicKey>) -> Result<Self, CommitteeError> {
        let found = keys.len();
        let seats = SeatCount::new(found).ok_or(CommitteeError::Size { found })?;
        for (first, key) in seats.iter().zip(&keys) {
            let same = seats.iter().zip(&keys).find(|(second, other)| *second > first && *other == key);
            if let Some((second, _)) = same {
                let kid = key.kid();
                return Err(CommitteeError::SharedKey { first, second, kid });
            }
        }
        Ok(Self { epoch, seats, keys })
    }

    /// The epoch. The committee in the genesis document has epoch 0.
    pub const fn epoch(&self) -> u64 {
        self.epoch
    }

    pub const fn seats(&self) -> SeatCount {
        self.seats
    }

    /// Returns the public key of a seat.
    pub fn key(&self, seat: SeatNo) -> Option<&PublicKey> {
        self.keys.get(usize::from(seat.0))
    }

    /// The public keys, ordered by seat.
    pub fn keys(&self) -> &[PublicKey] {
        &self.keys
    }

    /// Returns the digest of the epoch and of the seats' keys, in the order of the seats.
    pub fn digest(&self) -> Digest {
        let keys: Vec<u8> = self.keys.iter().flat_map(PublicKey::to_bytes).collect();
        Hasher::tagged("aegis/committee/1").u64(self.epoch).bytes(&keys).finish()
    }

    /// Returns the seat that has this key.
    pub fn seat_of(&self, key: &PublicKey) -> Option<SeatNo> {
        self.seats.iter().zip(&self.keys).find_map(|(seat, known)| (known == key).then_some(seat))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::SecretKey;

    fn keys(count: u8) -> Vec<PublicKey> {
        (0..count).map(|seed| SecretKey::from_seed(&[seed; 32]).public()).collect()
    }

    /// Checks the definition of a quorum for each committee size. Also checks the two properties for which it was
    /// chosen: any two quorums share an honest seat, and the honest seats are enough for a quorum.
    #[test]
    fn quorums_intersect_in_an_honest_seat_and_can_be_reached() {
        for n in 1..=31 {
            let seats = SeatCount::new(n).unwrap();
            let (f, quorum) = (usize::from(seats.faults_max()), usize::from(seats.quorum()));
            assert_eq!(f, (n - 1) / 3);
            assert_eq!(quorum, (n + f + 1).div_ceil(2));
            assert!(2 * quorum - n > f, "two quorums of {n} seats may share no honest seat");
            assert!(quorum <= n - f, "the honest seats of {n} are too few for a quorum");
            assert!(2 * (quorum - 1) - n.min(2 * (quorum - 1)) <= f, "{n} seats: a smaller quorum would be enough");
        }
        let table = [1, 4, 5, 6, 7, 8, 10].map(|n| SeatCount::new(n).unwrap().quorum());
        assert_eq!(table, [1, 3, 4, 4, 5, 6, 7]);
    }

    #[test]
    fn sizes_and_shared_keys_are_refused() {
        assert!(SeatCount::new(0).is_none() && SeatCount::new(32).is_none() && SeatCount::new(999).is_none());
        assert_eq!(Committee::new(0, vec![]), Err(CommitteeError::Size { found: 0 }));
        assert!(Committee::new(0, keys(31)).is_ok());
        assert_eq!(Committee::new(0, keys(32)), Err(CommitteeError::Size { found: 32 }));
        let mut shared = keys(4);
        shared[3] = shared[1];
        let refusal = Committee::new(0, shared).unwrap_err().to_string();
        assert!(refusal.starts_with("seats 1 and 3 have the same key"), "{refusal}");
    }

    #[test]
    fn a_seat_is_found_by_its_key_and_counted_once() {
        let committee = Committee::new(3, keys(4)).unwrap();
        assert_eq!(committee.seat_of(&keys(4)[2]), Some(SeatNo(2)));
        assert_eq!(committee.seat_of(&keys(5)[4]), None);
        assert_eq!(committee.key(SeatNo(4)), None);
        assert_eq!(committee.seats().primary(7), SeatNo(3));
        let mut signers = SeatSet::default();
        assert!(signers.insert(SeatNo(30)) && signers.insert(SeatNo(0)));
        assert!(!signers.insert(SeatNo(30)));
        assert_eq!((signers.len(), format!("{signers:?}")), (2, "{0, 30}".to_owned()));
    }
}
