//! Limits of shared resources for each caller, so that no caller can take everything.

use std::collections::BTreeMap;
use std::fmt;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::Arc;

use aegis_ledger::{Principal, TokenNo};
use aegis_locks::Mutex;

/// A holder may have at most this many times the amount that is still free.
const HELD_PER_FREE: usize = 7;

/// Returns the size of a resource of which one holder may take up to `max`.
pub const fn total_for(max: usize) -> usize {
    max.saturating_add(max.div_ceil(HELD_PER_FREE))
}

/// A caller that holds a share of a resource.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Holder {
    /// An unauthenticated caller, by address.
    Address(IpAddr),
    /// An authenticated caller.
    Principal(Principal),
    /// The holder of a token with a role.
    Token(TokenNo),
    /// The node, on behalf of all its clients.
    Node,
}

impl Holder {
    /// An unauthenticated caller at this address. All IPv6 addresses with the same first 64 bits are one holder, since
    /// a single customer usually has all of them.
    pub fn at(address: IpAddr) -> Self {
        Self::Address(match address.to_canonical() {
            IpAddr::V4(address) => address.into(),
            IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
        })
    }
}

impl fmt::Display for Holder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Address(address) => address.fmt(f),
            Self::Principal(principal) => principal.fmt(f),
            Self::Token(token) => token.fmt(f),
            Self::Node => f.write_str("node"),
        }
    }
}

/// A limited resource, like connections, memory for request bodies, or writes in progress. One holder may take up to a
/// fixed maximum. The resource is a seventh larger than this maximum, so a single holder can never take all of it. The
/// less is free, the less each holder may take.
#[derive(Clone)]
pub struct LimitedResource(Arc<Mutex<Usage>>);

struct Usage {
    free: usize,
    by_holder: BTreeMap<Holder, usize>,
}

impl Usage {
    /// Returns true if a holder may take more. The first request of a holder is refused only if not enough is left.
    fn allows(&self, holder: &Holder, more: usize) -> bool {
        let held = self.by_holder.get(holder).copied().unwrap_or(0);
        self.free.checked_sub(more).is_some_and(|left| held == 0 || held + more <= left.saturating_mul(HELD_PER_FREE))
    }
}

impl LimitedResource {
    /// Creates a resource of which one holder may take up to `max`.
    pub fn per_holder(max: usize) -> Self {
        Self(Arc::new(Mutex::new(Usage { free: total_for(max), by_holder: BTreeMap::new() })))
    }

    /// The amount that is free.
    #[cfg(test)]
    pub(crate) fn free(&self) -> usize {
        self.0.lock().free
    }

    /// An empty share, which counts towards the limits of all these holders.
    pub fn empty_share(&self, holders: Vec<Holder>) -> Share {
        Share { shares: self.clone(), holders, held: 0 }
    }

    /// Takes one unit for these holders. Returns `None` if one of them has reached its limit.
    pub fn take_one(&self, holders: Vec<Holder>) -> Option<Share> {
        let mut share = self.empty_share(holders);
        share.grow_to(1).then_some(share)
    }
}

/// A part of a resource. It is returned when the share is dropped.
pub struct Share {
    shares: LimitedResource,
    holders: Vec<Holder>,
    held: usize,
}

impl Share {
    /// Increases the share to `wanted`. Returns false, and takes nothing, if that would exceed a limit.
    pub fn grow_to(&mut self, wanted: usize) -> bool {
        let more = wanted.saturating_sub(self.held);
        if more == 0 {
            return true;
        }
        let mut usage = self.shares.0.lock();
        if !self.holders.iter().all(|holder| usage.allows(holder, more)) {
            return false;
        }
        usage.free -= more;
        for holder in &self.holders {
            *usage.by_holder.entry(holder.clone()).or_default() += more;
        }
        self.held = wanted;
        true
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        if self.held == 0 {
            return;
        }
        let mut usage = self.shares.0.lock();
        usage.free += self.held;
        for holder in &self.holders {
            if let Some(held) = usage.by_holder.get_mut(holder) {
                *held -= self.held;
                if *held == 0 {
                    usage.by_holder.remove(holder);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn holder(number: u8) -> Holder {
        Holder::at([10, 0, 0, number].into())
    }

    /// Takes single units until none is available.
    fn take_all(shares: &LimitedResource, holder: &Holder) -> Vec<Share> {
        std::iter::from_fn(|| shares.take_one(vec![holder.clone()])).collect()
    }

    #[test]
    fn one_holder_can_take_its_maximum_but_not_everything() {
        for max in (1..100).chain([4_096, 1 << 20]) {
            let shares = LimitedResource::per_holder(max);
            let first = take_all(&shares, &holder(1));
            assert_eq!(first.len(), max);
            assert_eq!(shares.free(), max.div_ceil(HELD_PER_FREE));
            assert!(!take_all(&shares, &holder(2)).is_empty(), "{max}");
            drop(first);
            assert!(shares.0.lock().by_holder.is_empty());
        }
    }

    #[test]
    fn new_holders_get_a_share_when_others_are_greedy() {
        let shares = LimitedResource::per_holder(4_096);
        let mut all_shares = Vec::new();
        for number in 1..=4 {
            let shares_taken = take_all(&shares, &holder(number));
            assert!(!shares_taken.is_empty(), "{number}");
            all_shares.extend(shares_taken);
        }
    }

    #[test]
    fn a_refused_request_takes_nothing() {
        let shares = LimitedResource::per_holder(8);
        let mut share = shares.empty_share(vec![holder(1)]);
        assert!(share.grow_to(0) && share.grow_to(3));
        let mut other = shares.empty_share(vec![holder(1), Holder::Principal(Principal::Registrar)]);
        assert!(!other.grow_to(6), "two shares together exceeded the limit of their address");
        assert_eq!(shares.free(), 7);
        assert!(other.grow_to(5));
        drop(share);
        assert!(other.grow_to(8));
        drop(other);
        assert_eq!(shares.free(), 10);
    }

    #[test]
    fn an_ipv6_network_is_one_holder() {
        let at = |address: &str| Holder::at(address.parse().unwrap());
        assert_eq!(at("2001:db8:1:2::3"), at("2001:db8:1:2:ffff::1"));
        assert_ne!(at("2001:db8:1:2::3"), at("2001:db8:1:3::3"));
        assert_eq!(at("::ffff:192.0.2.1"), at("192.0.2.1"));
        assert_ne!(at("192.0.2.1"), at("192.0.2.2"));
    }
}
