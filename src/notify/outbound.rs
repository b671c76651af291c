//! HTTP requests to servers outside of the cluster. Private addresses are refused unless the configuration allows them.
//! The check applies to the address that the client connects to, since a name can resolve to another address later.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use ipnet::IpNet;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::{Client, Url, redirect};

/// The timeout of a request.
const TIMEOUT: Duration = Duration::from_secs(20);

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
    networks
        .map(|network| network.parse().expect("the table has networks"))
        .collect()
});

/// The error for a message that was not sent.
#[derive(Debug, thiserror::Error)]
#[error("{reason}")]
pub(crate) struct DeliveryError {
    pub(crate) reason: String,
    /// How long the receiver asks the sender to wait before the next attempt.
    pub(crate) retry_after: Option<Duration>,
}

impl DeliveryError {
    pub(crate) fn because(reason: impl Into<String>) -> Self {
        Self {
            reason: reason.into(),
            retry_after: None,
        }
    }
}

/// No requests can be sent to a receiver.
#[derive(Debug, thiserror::Error)]
pub enum OutboundError {
    #[error("{0} is a private or reserved address; to allow it, set `private = true`")]
    Private(String),
    #[error(transparent)]
    Setup(#[from] reqwest::Error),
}

fn is_public(address: IpAddr) -> bool {
    let address = address.to_canonical();
    !NETWORKS.iter().any(|network| network.contains(&address))
}

/// Resolves names to public addresses only.
struct OpenOnly;

impl Resolve for OpenOnly {
    fn resolve(&self, name: Name) -> Resolving {
        Box::pin(async move {
            let found = tokio::net::lookup_host((name.as_str(), 0)).await?;
            let open: Vec<SocketAddr> = found.filter(|found| is_public(found.ip())).collect();
            if open.is_empty() {
                let private = OutboundError::Private(name.as_str().to_owned());
                return Err(io::Error::other(private).into());
            }
            Ok(Box::new(open.into_iter()) as Addrs)
        })
    }
}

/// An HTTP client for this URL. It follows no redirects, and refuses private addresses unless they are allowed.
pub(crate) fn client(url: &Url, allows_private: bool) -> Result<Client, OutboundError> {
    let http = Client::builder()
        .timeout(TIMEOUT)
        .redirect(redirect::Policy::none());
    if allows_private {
        return Ok(http.build()?);
    }
    let host = url.host_str().unwrap_or_default();
    let literal = host.trim_start_matches('[').trim_end_matches(']');
    if literal.parse().is_ok_and(|address| !is_public(address)) {
        return Err(OutboundError::Private(host.to_owned()));
    }
    // A proxy would resolve the name itself, without this check.
    Ok(http.no_proxy().dns_resolver(Arc::new(OpenOnly)).build()?)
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

    #[tokio::test]
    async fn a_private_address_is_refused_in_every_notation() {
        // An error means that another test has already installed the provider.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        for url in [
            "http://127.0.0.1:1/",
            "http://[::1]:1/",
            "http://2130706433:1/",
        ] {
            let url: Url = url.parse().unwrap();
            let refusal = client(&url, false).unwrap_err().to_string();
            assert!(refusal.contains("private = true"), "{url}: {refusal}");
            assert!(client(&url, true).is_ok());
        }
        let url: Url = "http://localhost:1/".parse().unwrap();
        let sent = client(&url, false).unwrap().post(url).send().await;
        let refusal = aegis_client::others::reason_of(&sent.unwrap_err());
        assert!(refusal.contains("private = true"), "{refusal}");
    }
}
