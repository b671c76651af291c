//! Limits how often one address may call.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};
use std::time::Duration;

pub const CALLS_PER_SECOND_MAX: u8 = 5;
/// The most addresses that may call within one second.
const CALLERS_MAX: usize = 1_000;

/// Counts the calls of the current second. An IPv6 /64 counts as one address.
#[derive(Debug, Default)]
pub struct CallerLimit {
    second: u64,
    calls: BTreeMap<IpAddr, u8>,
}

impl CallerLimit {
    /// Counts a call, and returns whether it is within the limit.
    pub fn admits(&mut self, now: Duration, caller: IpAddr) -> bool {
        if now.as_secs() > self.second {
            self.second = now.as_secs();
            self.calls.clear();
        }
        let caller = match caller.to_canonical() {
            IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
            address => address,
        };
        if self.calls.len() >= CALLERS_MAX && !self.calls.contains_key(&caller) {
            return false;
        }
        let calls = self.calls.entry(caller).or_default();
        *calls = calls.saturating_add(1);
        *calls <= CALLS_PER_SECOND_MAX
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    #[test]
    fn an_address_may_call_five_times_a_second() {
        let mut limit = CallerLimit::default();
        let mut admitted = |ms, address: &str| {
            let (now, caller) = (Duration::from_millis(ms), address.parse().unwrap());
            (0..300).filter(|_| limit.admits(now, caller)).count()
        };
        assert_eq!(admitted(0, "2a00::1"), 5);
        assert_eq!(admitted(999, "2a00::2"), 0);
        assert_eq!(admitted(999, "2a00:0:0:1::1"), 5);
        assert_eq!(admitted(1_000, "2a00::1"), 5);
    }

    #[test]
    fn the_number_of_counted_addresses_is_limited() {
        let mut limit = CallerLimit::default();
        let callers = (0..5_000).map(|bits| Ipv4Addr::from_bits(bits).into());
        let admitted = callers.filter(|caller| limit.admits(Duration::ZERO, *caller));
        assert_eq!(admitted.count(), CALLERS_MAX);
    }
}
