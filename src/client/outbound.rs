//! Keeps requests away from private addresses. The check applies to the address that the client connects to, since a
//! name can resolve to another address later.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, LazyLock};

use ipnet::IpNet;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::{ClientBuilder, Url};

/// Networks that are not part of the public internet, from IANA's registries of special-purpose addresses, and IPv6
/// networks that embed IPv4 addresses.
const SPECIAL: [&str; 25] = [
    "0.0.0.0/8",
    "10.0.0.0/8",
    "100.64.0.0/10",
    "127.0.0.0/8",
    "169.254.0.0/16",
    "172.16.0.0/12",
    "192.0.0.0/24",
    "192.0.2.0/24",
    "192.88.99.0/24",
    "192.168.0.0/16",
    "198.18.0.0/15",
    "198.51.100.0/24",
    "203.0.113.0/24",
    "224.0.0.0/3",
    "::/8",
    "64:ff9b::/96",
    "64:ff9b:1::/48",
    "100::/64",
    "2001::/23",
    "2001:db8::/32",
    "2002::/16",
    "3fff::/20",
    "5f00::/16",
    "fc00::/7",
    "fe80::/9",
];

static NETWORKS: LazyLock<Vec<IpNet>> = LazyLock::new(|| {
    let multicast = ["ff00::/8"];
    let networks = SPECIAL.iter().chain(&multicast);
    networks.map(|network| network.parse().expect("the table has networks")).collect()
});

/// Whether an address belongs to the public internet.
pub fn is_public(address: IpAddr) -> bool {
    let address = address.to_canonical();
    !NETWORKS.iter().any(|network| network.contains(&address))
}

/// Whether the host of a URL is a private IP address. Check this before each use of a [`public_only`] client, since such
/// a host is not resolved.
pub fn has_private_ip(url: &Url) -> bool {
    let host = url.host_str().unwrap_or_default();
    let literal = host.trim_start_matches('[').trim_end_matches(']');
    literal.parse().is_ok_and(|address| !is_public(address))
}

/// Lets a client resolve names to public addresses only. `refusal` makes the error for a name that has none.
pub fn public_only(http: ClientBuilder, refusal: fn(&str) -> io::Error) -> ClientBuilder {
    // A proxy would resolve the name itself, without this check.
    http.no_proxy().dns_resolver(Arc::new(PublicOnly(refusal)))
}

struct PublicOnly(fn(&str) -> io::Error);

impl Resolve for PublicOnly {
    fn resolve(&self, name: Name) -> Resolving {
        let refusal = self.0;
        Box::pin(async move {
            let found = tokio::net::lookup_host((name.as_str(), 0)).await?;
            let open: Vec<SocketAddr> = found.filter(|found| is_public(found.ip())).collect();
            if open.is_empty() {
                return Err(refusal(name.as_str()).into());
            }
            Ok(Box::new(open.into_iter()) as Addrs)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_of_the_public_internet_are_allowed() {
        for address in ["1.1.1.1", "172.32.0.1", "2606:4700::1111", "2a00::1"] {
            assert!(is_public(address.parse().unwrap()), "{address}");
        }
        for address in [
            "127.0.0.1",
            "0.0.0.0",
            "10.1.2.3",
            "172.31.255.255",
            "192.168.1.1",
            "169.254.169.254",
            "100.100.100.100",
            "255.255.255.255",
            "::1",
            "::",
            "::ffff:127.0.0.1",
            "::ffff:10.0.0.1",
            "64:ff9b::7f00:1",
            "fd00::1",
            "fe80::1",
            "ff02::1",
        ] {
            assert!(!is_public(address.parse().unwrap()), "{address}");
        }
    }
}
