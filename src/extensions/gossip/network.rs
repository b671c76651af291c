//! Groups addresses that one party can easily have many of.

use std::net::{IpAddr, SocketAddr};

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::random::first_bits;

/// An IPv4 /16 or an IPv6 /32. Names and addresses cost nothing, but addresses in many networks do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Network(u64);

impl Network {
    pub fn of(address: IpAddr) -> Self {
        Self(match address.to_canonical() {
            IpAddr::V4(address) => 4 << 32 | u64::from(address.to_bits() >> 16),
            IpAddr::V6(address) => {
                let [first, second, ..] = address.segments();
                6 << 32 | u64::from(first) << 16 | u64::from(second)
            }
        })
    }

    /// A network of one server. Mirrors with private addresses usually share a /16, and have one operator.
    pub fn of_server(address: SocketAddr) -> Self {
        Self(1 << 63 | first_bits(&Digest::of(address.to_string())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_with_one_prefix_are_one_network() {
        let of = |address: &str| Network::of(address.parse().unwrap());
        assert_eq!(of("1.2.3.4"), of("1.2.255.1"));
        assert_eq!(of("1.2.3.4"), of("::ffff:1.2.9.9"));
        assert_ne!(of("1.2.3.4"), of("1.3.3.4"));
        assert_eq!(of("2a00:1::1"), of("2a00:1:ffff::2"));
        assert_ne!(of("2a00:1::1"), of("2a00:2::1"));
        assert_ne!(of("0.1.0.0"), of("0:1::"));
    }
}
