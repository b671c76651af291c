//! Plans the transactions that make the seats of the committee the owners of a Safe.

use aegis_crypto::evm::{Address, OwnerChange};

/// The owners that a Safe should have.
pub(super) struct WantedOwners<'a> {
    pub(super) seats: &'a [Address],
    /// Only former seats are removed. Other owners, such as recovery keys, stay.
    pub(super) former: &'a [Address],
    pub(super) quorum: u8,
}

impl WantedOwners<'_> {
    /// Returns the next change, or `None` if none is needed. The threshold changes with the last step, so that the
    /// seats can sign each step before it.
    pub(super) fn next_change(&self, owners: &[Address], threshold: u8) -> Option<OwnerChange> {
        let missing: Vec<_> = self.seats.iter().filter(|seat| !owners.contains(seat)).copied().collect();
        let stale: Vec<_> = owners.iter().filter(|owner| self.former.contains(owner)).copied().collect();
        let before = |old| owners.iter().copied().take_while(|it| *it != old).last();
        let wanted = self.threshold(owners, threshold);
        let next_threshold = match missing.len() + stale.len() {
            0 | 1 => wanted,
            _ => threshold,
        };
        Some(match (stale.first().copied(), missing.first().copied()) {
            (Some(old), Some(new)) => OwnerChange::Swap { previous: before(old), old, new },
            (None, Some(new)) => OwnerChange::Add { new, threshold: next_threshold },
            (Some(old), None) => OwnerChange::Remove { previous: before(old), old, threshold: next_threshold },
            (None, None) if threshold == wanted => return None,
            (None, None) => OwnerChange::Threshold { threshold: wanted },
        })
    }

    /// Returns the quorum, or more if the other owners would reach it alone. If they reach the present threshold, the group has
    /// chosen that, and it rises only with the quorum.
    fn threshold(&self, owners: &[Address], present: u8) -> u8 {
        let count = |count: usize| u8::try_from(count).unwrap_or(u8::MAX);
        let is_other = |owner: &&Address| !self.seats.contains(owner) && !self.former.contains(owner);
        let (others, seats) = (count(owners.iter().filter(is_other).count()), count(self.seats.len()));
        let out_of_reach = self.quorum.max(others.saturating_add(1));
        if others >= present && (present >= self.quorum || out_of_reach > seats) {
            present.max(self.quorum).min(seats)
        } else {
            out_of_reach
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use aegis_crypto::SeatCount;
    use proptest::prelude::*;

    use super::*;

    fn addresses(numbers: impl IntoIterator<Item = u8>) -> Vec<Address> {
        let address = |number| format!("0x{number:040}").parse().unwrap();
        numbers.into_iter().map(address).collect()
    }

    fn quorum(seats: usize) -> u8 {
        SeatCount::new(seats).unwrap().quorum()
    }

    #[test]
    fn other_owners_never_get_a_threshold_that_they_reach_alone() {
        let seats = addresses(10..14);
        let wanted = WantedOwners { seats: &seats, former: &[], quorum: 3 };
        for (others, present, expected) in [(2, 4, 3), (3, 4, 4), (3, 2, 4), (3, 3, 3), (5, 4, 4)] {
            let owners = [seats.clone(), addresses(90..90 + others)].concat();
            let change = (expected != present).then_some(OwnerChange::Threshold { threshold: expected });
            assert_eq!(wanted.next_change(&owners, present), change, "{others} {present}");
        }
    }

    proptest! {
        #[test]
        fn the_seats_can_sign_each_step_until_they_are_the_owners(before in 4..12_u8, leave in 0..4_u8, join in 0..8_u8) {
            let (former, seats) = (addresses(10..10 + leave), addresses(10 + leave..10 + before + join));
            let recovery = addresses([99]);
            let mut owners = [addresses(10..10 + before), recovery.clone()].concat();
            let mut threshold = quorum(before.into());
            prop_assume!(seats.len() >= 4 && before - leave >= threshold);
            let wanted = WantedOwners { seats: &seats, former: &former, quorum: quorum(seats.len()) };
            while let Some(change) = wanted.next_change(&owners, threshold) {
                (owners, threshold) = change.applied_to(&owners, threshold).unwrap();
                prop_assert!(seats.iter().filter(|seat| owners.contains(seat)).count() >= threshold.into());
            }
            prop_assert_eq!(threshold, wanted.quorum);
            prop_assert_eq!(BTreeSet::from_iter(owners), BTreeSet::from_iter([seats, recovery].concat()));
        }
    }
}
