//! Finds, replaces and bans neighbours.
//!
//! A mirror becomes a neighbour only by answering a probe, which is a call to a random known address. So others cannot
//! choose when they are considered, and one network never gets a second place. These are the defences of Bitcoin's peer
//! selection (Heilman et al., "Eclipse attacks on Bitcoin's peer-to-peer network", USENIX Security '15).

use std::time::Duration;

use super::{ADDRESSES_PER_MESSAGE_MAX, Gossip, NEIGHBOURS, Summary};
use crate::book::{ADDRESSES_MAX, KnownAddress, SavedAddress, pick_by_network};
use crate::neighbour::{Neighbour, NeighbourRole};
use crate::network::Network;

/// The number of neighbours that are chosen by their round-trip time.
const NEAR_NEIGHBOURS: usize = 2;
/// How often the oldest random neighbour is replaced.
pub(super) const ROTATION: Duration = Duration::from_mins(10);
pub(super) const BAN: Duration = Duration::from_hours(1);

pub(super) struct Ban<A> {
    address: A,
    /// A ban includes the network, since a new name costs nothing.
    network: Option<Network>,
    until: Duration,
}

impl<A: Clone + Eq> Gossip<A> {
    /// The neighbours that are not banned.
    pub fn neighbours(&self, now: Duration) -> impl Iterator<Item = &Neighbour<A>> {
        self.neighbours.iter().filter(move |neighbour| !self.is_banned(now, &neighbour.address, None))
    }

    /// The number of known addresses.
    pub fn addresses(&self) -> usize {
        self.book.addresses().len()
    }

    /// Returns the addresses to keep across a restart.
    pub fn save(&self) -> Vec<SavedAddress<A>> {
        let answered = self.book.addresses().iter().filter(|it| it.has_answered);
        let saved = answered.map(|known| SavedAddress {
            address: known.address.clone(),
            network: known.network,
            is_neighbour: self.place_of(&known.address).is_some(),
        });
        saved.collect()
    }

    /// Adds an address from before a restart. Neighbours stay neighbours, so a restart does not help an attacker.
    pub fn restore(&mut self, now: Duration, saved: &SavedAddress<A>) {
        let (address, network) = (&saved.address, saved.network);
        if self.own.as_ref() == Some(address) {
            return;
        }
        self.book.confirm(&mut self.dice, address, network);
        if self.place_of(address).is_some() {
            self.locate(address, network);
        } else if saved.is_neighbour && self.neighbours.len() < NEIGHBOURS && !self.is_taken(network) {
            self.adopt(address, network, self.free_role());
            self.call_all(now);
        }
    }

    /// Bans a mirror that has sent something invalid. A permanent neighbour is still called, since it may be the only
    /// honest source of fork proofs.
    pub fn ban(&mut self, now: Duration, address: &A) {
        let known = self.book.addresses().iter().find(|known| known.address == *address && known.has_answered);
        let network = known.map(|known| known.network);
        self.bans.retain(|ban| ban.until > now && ban.address != *address);
        if self.bans.len() >= ADDRESSES_MAX {
            self.bans.pop_front();
        }
        self.bans.push_back(Ban { address: address.clone(), network, until: now + BAN });
        self.book.remove(address);
        if self.neighbour(address).is_some_and(|it| !it.is_permanent()) {
            self.drop_neighbour(now, address);
        }
    }

    pub(super) fn is_banned(&self, now: Duration, address: &A, network: Option<Network>) -> bool {
        let mut bans = self.bans.iter().filter(|ban| ban.until > now);
        bans.any(|ban| ban.address == *address || (network.is_some() && ban.network == network))
    }

    pub(super) fn place_of(&self, address: &A) -> Option<usize> {
        self.neighbours.iter().position(|it| it.address == *address)
    }

    pub(super) fn neighbour(&mut self, address: &A) -> Option<&mut Neighbour<A>> {
        self.neighbours.iter_mut().find(|it| it.address == *address)
    }

    fn is_taken(&self, network: Network) -> bool {
        self.neighbours.iter().any(|it| it.network == Some(network))
    }

    /// Notes the addresses in a message from `network`.
    pub(super) fn hear(&mut self, network: Network, summary: &Summary<A>) {
        let others = summary.addresses.iter().take(ADDRESSES_PER_MESSAGE_MAX);
        for address in summary.from.iter().chain(others) {
            if self.own.as_ref() != Some(address) {
                self.book.hear_of(&mut self.dice, address, network);
            }
        }
    }

    /// Notes the network from which a neighbour has answered. A name can move into the network of another neighbour.
    pub(super) fn locate(&mut self, address: &A, network: Network) {
        let is_other = |it: &Neighbour<A>| it.address != *address && it.network == Some(network);
        let is_shared = self.neighbours.iter().any(is_other);
        self.neighbours.retain_mut(|neighbour| {
            if neighbour.address != *address {
                return true;
            }
            neighbour.network = Some(network);
            neighbour.is_permanent() || !is_shared
        });
    }

    pub(super) fn drop_neighbour(&mut self, now: Duration, address: &A) {
        self.neighbours.retain(|it| it.address != *address);
        self.speed_up(now);
    }

    pub(super) fn probes_for_free_places(&mut self, now: Duration) -> Vec<A> {
        let free = NEIGHBOURS.saturating_sub(self.neighbours.len() + self.probes.len());
        (0..free).map_while(|_| self.begin_probe(now, true)).collect()
    }

    /// Whether a mirror may be called, and is neither a neighbour nor being probed.
    pub(super) fn is_stranger(&self, now: Duration, address: &A, network: Option<Network>) -> bool {
        self.own.as_ref() != Some(address)
            && self.place_of(address).is_none()
            && !self.probes.contains(address)
            && !self.is_banned(now, address, network)
    }

    /// Chooses a mirror to probe. With `must_fit`, it must have a chance to become a neighbour.
    pub(super) fn begin_probe(&mut self, now: Duration, must_fit: bool) -> Option<A> {
        let is_wanted = |known: &KnownAddress<A>| {
            let network = known.has_answered.then_some(known.network);
            self.is_stranger(now, &known.address, network)
                && !(must_fit && network.is_some_and(|network| self.is_taken(network)))
        };
        let wanted: Vec<_> = self.book.due(now).filter(|known| is_wanted(known)).collect();
        let address = pick_by_network(&mut self.dice, &wanted)?;
        self.probes.push(address.clone());
        Some(address)
    }

    /// Returns false if the address was not being probed.
    pub(super) fn end_probe(&mut self, address: &A) -> bool {
        let place = self.probes.iter().position(|probed| probed == address);
        place.map(|place| self.probes.swap_remove(place)).is_some()
    }

    /// Decides whether a mirror that has answered a probe becomes a neighbour.
    pub(super) fn consider(&mut self, now: Duration, address: &A, network: Network, round_trip: Duration) {
        if self.is_taken(network) {
            return;
        }
        if self.neighbours.len() < NEIGHBOURS {
            self.adopt(address, network, self.free_role());
            return self.speed_up(now);
        }
        let replaced = self.rotated(now).or_else(|| self.slower_than(round_trip));
        if let Some(place) = replaced {
            let role = self.neighbours.remove(place).role;
            self.adopt(address, network, role);
        }
    }

    fn adopt(&mut self, address: &A, network: Network, role: NeighbourRole) {
        let neighbour = Neighbour::new(address.clone(), role, Some(network));
        self.neighbours.push(neighbour);
    }

    fn free_role(&self) -> NeighbourRole {
        let neighbours = self.neighbours.iter();
        let others = neighbours.filter(|it| it.role != NeighbourRole::Near);
        if others.count() < NEIGHBOURS - NEAR_NEIGHBOURS { NeighbourRole::Random } else { NeighbourRole::Near }
    }

    /// The places of the neighbours with this role that can be replaced now, oldest first.
    fn replaceable(&self, role: NeighbourRole) -> impl Iterator<Item = (usize, &Neighbour<A>)> {
        let neighbours = self.neighbours.iter().enumerate();
        neighbours.filter(move |(_, it)| it.role == role && !it.is_being_called)
    }

    /// Returns the place of the oldest random neighbour, if it is time to replace it.
    fn rotated(&mut self, now: Duration) -> Option<usize> {
        let oldest = self.replaceable(NeighbourRole::Random).next();
        let (place, _) = oldest.filter(|_| now >= self.rotation_at)?;
        // A rotation waits for a probe. The next one makes up for a short wait, but not for a long one.
        self.rotation_at = (self.rotation_at + ROTATION).max(now + ROTATION / 2);
        Some(place)
    }

    /// Returns the place of the slowest near neighbour, if it is clearly slower than this.
    fn slower_than(&self, round_trip: Duration) -> Option<usize> {
        let near = self.replaceable(NeighbourRole::Near);
        let (place, slowest) = near.max_by_key(|(_, neighbour)| neighbour.round_trip)?;
        (round_trip * 4 < slowest.round_trip? * 3).then_some(place)
    }
}
