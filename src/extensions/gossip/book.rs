//! The addresses that a mirror knows.
//!
//! Each address counts against the share of one network: at first that of the mirror that named it, and once it has
//! answered, its own. So a flood of false addresses fills only the shares of the networks that it comes from.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::network::Network;
use crate::random::Dice;
use crate::timing::INTERVAL_MIN;

pub const ADDRESSES_MAX: usize = 1_000;
pub(crate) const ADDRESSES_PER_NETWORK_MAX: usize = 32;
/// The pause before the next call to an address doubles with each failure, up to this many times (about 10 minutes).
const DOUBLINGS_MAX: u8 = 7;

/// An address that has answered, as it is kept across restarts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAddress<A> {
    pub address: A,
    pub network: Network,
    pub is_neighbour: bool,
}

pub(crate) struct KnownAddress<A> {
    pub(crate) address: A,
    pub(crate) network: Network,
    pub(crate) has_answered: bool,
    failures: u8,
    retry_at_s: u32,
}

impl<A> KnownAddress<A> {
    const fn is_answering(&self) -> bool {
        self.has_answered && self.failures == 0
    }
}

pub(crate) struct AddressBook<A>(Vec<KnownAddress<A>>);

impl<A: Clone + Eq> AddressBook<A> {
    pub(crate) const fn new() -> Self {
        Self(Vec::new())
    }

    pub(crate) fn addresses(&self) -> &[KnownAddress<A>] {
        &self.0
    }

    fn place_of(&self, address: &A) -> Option<usize> {
        self.0.iter().position(|known| known.address == *address)
    }

    fn has_full_share(&self, network: Network) -> bool {
        let share = self.0.iter().filter(|known| known.network == network);
        share.count() >= ADDRESSES_PER_NETWORK_MAX
    }

    /// Notes an address that a mirror in the network `source` has named.
    pub(crate) fn hear_of(&mut self, dice: &mut Dice, address: &A, source: Network) {
        if self.place_of(address).is_none() && !self.has_full_share(source) {
            self.add(dice, address, source, false);
        }
    }

    /// Notes that an address in this network has answered.
    pub(crate) fn confirm(&mut self, dice: &mut Dice, address: &A, network: Network) {
        self.remove(address);
        let is_weak = |known: &KnownAddress<A>| known.network == network && !known.is_answering();
        if !self.has_full_share(network) || self.evict(dice, is_weak) {
            self.add(dice, address, network, true);
        }
    }

    fn add(&mut self, dice: &mut Dice, address: &A, network: Network, has_answered: bool) {
        if self.0.len() >= ADDRESSES_MAX && !self.evict(dice, |known| !known.is_answering()) {
            self.evict(dice, |_| true);
        }
        self.0.push(KnownAddress { address: address.clone(), network, has_answered, failures: 0, retry_at_s: 0 });
    }

    /// Removes a random one of these addresses. Returns false if there is none.
    fn evict(&mut self, dice: &mut Dice, among: impl Fn(&KnownAddress<A>) -> bool) -> bool {
        let places = self.0.iter().enumerate().filter(|(_, known)| among(known));
        let place = dice.pick(places.map(|(place, _)| place));
        place.map(|place| self.0.swap_remove(place)).is_some()
    }

    pub(crate) fn remove(&mut self, address: &A) {
        if let Some(place) = self.place_of(address) {
            self.0.swap_remove(place);
        }
    }

    /// Notes a failed call. An address that has ever answered stays, since the fault may be in our own network.
    pub(crate) fn fail(&mut self, now: Duration, address: &A) {
        let found = self.0.iter_mut().find(|known| known.address == *address);
        let Some(known) = found.filter(|known| known.has_answered) else {
            return self.remove(address);
        };
        known.failures = DOUBLINGS_MAX.min(known.failures + 1);
        let retry_at = now + INTERVAL_MIN * (1 << known.failures);
        known.retry_at_s = retry_at.as_secs().try_into().unwrap_or(u32::MAX);
    }

    /// The addresses that may be called now.
    pub(crate) fn due(&self, now: Duration) -> impl Iterator<Item = &KnownAddress<A>> {
        self.0.iter().filter(move |known| u64::from(known.retry_at_s) <= now.as_secs())
    }

    /// Picks up to `count` addresses of different networks that answered their last call.
    pub(crate) fn sample(&self, dice: &mut Dice, count: usize) -> Vec<A> {
        let mut left: Vec<_> = self.0.iter().filter(|known| known.is_answering()).collect();
        let next = || {
            let taken = dice.take(&mut left)?;
            left.retain(|known| known.network != taken.network);
            Some(taken.address.clone())
        };
        std::iter::from_fn(next).take(count).collect()
    }
}

/// Picks one of the addresses. Each network has the same chance, however many addresses it has supplied.
pub(crate) fn pick_by_network<A: Clone>(dice: &mut Dice, among: &[&KnownAddress<A>]) -> Option<A> {
    let mut networks: Vec<_> = among.iter().map(|known| known.network).collect();
    networks.sort_unstable();
    networks.dedup();
    let network = dice.take(&mut networks)?;
    let known = dice.pick(among.iter().filter(|known| known.network == network))?;
    Some(known.address.clone())
}
