//! Limits how much one address can make the server do at a time.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::Arc;

use aegis_locks::Mutex;
use axum::response::Response;
use http::StatusCode;

use crate::problem::try_later;

#[derive(Default)]
struct TakenTurns {
    by_address: BTreeMap<IpAddr, usize>,
    total: usize,
}

#[derive(Clone)]
pub(super) struct Turns {
    taken: Arc<Mutex<TakenTurns>>,
    address_max: usize,
    total_max: usize,
}

/// The turn ends when this is dropped.
pub(super) struct HeldTurn(Turns, IpAddr);

impl Turns {
    pub(super) fn new((address_max, total_max): (usize, usize)) -> Self {
        Self { taken: Arc::default(), address_max, total_max }
    }

    /// The error is the refusal. All addresses of an IPv6 /64 count as one.
    pub(super) fn take(&self, address: IpAddr) -> Result<HeldTurn, Box<Response>> {
        let address = match address.to_canonical() {
            IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
            address => address,
        };
        let mut taken = self.taken.lock();
        if taken.by_address.get(&address) >= Some(&self.address_max) {
            let detail = format!("an address may have {} such requests at a time", self.address_max);
            return Err(try_later(StatusCode::TOO_MANY_REQUESTS, "rate_limited", detail).into());
        }
        if taken.total >= self.total_max {
            let detail = "this mirror is busy; try again in a moment".to_owned();
            return Err(try_later(StatusCode::SERVICE_UNAVAILABLE, "overloaded", detail).into());
        }
        taken.total += 1;
        *taken.by_address.entry(address).or_default() += 1;
        Ok(HeldTurn(self.clone(), address))
    }
}

impl Drop for HeldTurn {
    fn drop(&mut self) {
        let mut taken = self.0.taken.lock();
        taken.total -= 1;
        if let Some(held) = taken.by_address.remove(&self.1).filter(|held| *held > 1) {
            taken.by_address.insert(self.1, held - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_address_cannot_take_all_turns() {
        let turns = Turns::new((2, 3));
        let take = |address: &str| turns.take(address.parse().unwrap());
        let refusal = |address| take(address).err().map(|it| it.status().as_u16());
        let held = [take("2001:db8::1").unwrap(), take("2001:db8::2").unwrap()];
        assert_eq!(refusal("2001:db8::3"), Some(429));
        let other = take("192.0.2.1").unwrap();
        assert_eq!(refusal("192.0.2.2"), Some(503));
        drop((held, other));
        assert_eq!(refusal("2001:db8::3"), None);
        assert!(turns.taken.lock().by_address.is_empty());
    }
}
