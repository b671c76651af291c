//! Chooses the address at which a server listens.

use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};

/// Replaces `[::]`, which means all addresses, with `0.0.0.0` on systems without IPv6.
pub fn listenable(address: SocketAddr) -> SocketAddr {
    let all = SocketAddr::new(Ipv6Addr::UNSPECIFIED.into(), 0);
    if address.ip() != all.ip() || std::net::TcpListener::bind(all).is_ok() {
        return address;
    }
    SocketAddr::new(Ipv4Addr::UNSPECIFIED.into(), address.port())
}
