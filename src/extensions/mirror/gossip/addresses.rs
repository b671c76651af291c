//! The addresses of mirrors, and which of them may be called.

use std::net::SocketAddr;
use std::str::FromStr;
use std::sync::Arc;
use std::{fmt, io};

use aegis_client::others::is_loopback;
use aegis_client::outbound::{has_private_ip, is_public, public_only};
use aegis_gossip::{CALL_TIMEOUT_MAX, Network};
use reqwest::{Client, ClientBuilder, Url, redirect};
use serde::{Deserialize, Serialize};

use super::{GossipError, GossipSettings};

const URL_BYTES_MAX: usize = 270;

/// The address of a mirror: a scheme, a host and perhaps a port. It has no path, so a stranger cannot choose what a
/// mirror asks of a third server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct MirrorUrl(Arc<str>);

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("write the address of a mirror like https://mirror.example, without a path or a password")]
pub struct MirrorUrlError;

impl FromStr for MirrorUrl {
    type Err = MirrorUrlError;

    fn from_str(text: &str) -> Result<Self, MirrorUrlError> {
        let url = Url::parse(text).map_err(|_| MirrorUrlError)?;
        let origin = url.origin().ascii_serialization();
        let is_valid = matches!(url.scheme(), "http" | "https")
            && url.as_str().strip_suffix('/') == Some(&origin)
            && origin.len() <= URL_BYTES_MAX
            && origin.bytes().all(is_plain);
        is_valid.then(|| Self(origin.into())).ok_or(MirrorUrlError)
    }
}

/// URLs allow more characters in a host than DNS does, such as quotes.
fn is_plain(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-._:/[]".contains(&byte)
}

impl TryFrom<String> for MirrorUrl {
    type Error = MirrorUrlError;

    fn try_from(text: String) -> Result<Self, MirrorUrlError> {
        text.parse()
    }
}

impl fmt::Display for MirrorUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl MirrorUrl {
    /// The address without a final slash.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    fn to_url(&self) -> Url {
        Url::parse(&self.0).expect("the origin of a URL is a URL")
    }
}

impl GossipSettings {
    /// Whether an address that another mirror names may be called. A name is checked again each time it is resolved.
    pub(super) fn allows(&self, url: &MirrorUrl) -> bool {
        let url = url.to_url();
        self.allows_private || (url.scheme() == "https" && !has_private_ip(&url))
    }
}

/// The network that a caller or a server counts against.
pub(super) fn network_of(address: SocketAddr) -> Network {
    if is_public(address.ip()) { Network::of(address.ip()) } else { Network::of_server(address) }
}

/// The HTTP clients for other mirrors. They follow no redirects.
pub(super) struct MirrorClients {
    peers: Vec<MirrorUrl>,
    for_peers: Client,
    for_strangers: Client,
}

impl MirrorClients {
    pub(super) fn new(settings: &GossipSettings) -> Result<Self, GossipError> {
        let has_local_peer = settings.peers.iter().any(|it| is_loopback(&it.to_url()));
        let private = |name: &str| io::Error::other(format!("{name} has no public address"));
        Ok(Self {
            peers: settings.peers.clone(),
            for_peers: client(|http| if has_local_peer { http.no_proxy() } else { http })?,
            // A proxy would hide the network of a stranger.
            for_strangers: client(
                |http| if settings.allows_private { http.no_proxy() } else { public_only(http, private) },
            )?,
        })
    }

    pub(super) fn of(&self, url: &MirrorUrl) -> Client {
        if self.peers.contains(url) { self.for_peers.clone() } else { self.for_strangers.clone() }
    }
}

fn client(restrict: impl Fn(ClientBuilder) -> ClientBuilder) -> Result<Client, GossipError> {
    let builder = || {
        let http = Client::builder().redirect(redirect::Policy::none());
        restrict(http.connect_timeout(CALL_TIMEOUT_MAX))
    };
    // On a system without root certificates, plain HTTP still works, and each HTTPS call reports an unknown issuer.
    let built = builder().build().or_else(|_| builder().tls_certs_only([]).build());
    built.map_err(GossipError::Setup)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_an_origin_in_one_spelling() {
        for text in ["https://m.example", "HTTPS://M.example:443/", "https://m.example/a/.."] {
            assert_eq!(text.parse::<MirrorUrl>().unwrap().as_str(), "https://m.example");
        }
        let long = format!("https://{}example", "m.".repeat(200));
        for text in [
            "m.example",
            "ftp://m.example",
            "https://m.example/admin",
            "https://m.example/?a/",
            "https://m.example/#",
            "https://ada:secret@m.example",
            "https://m\".example",
            &long,
        ] {
            assert_eq!(text.parse::<MirrorUrl>(), Err(MirrorUrlError), "{text}");
        }
    }

    #[test]
    fn private_and_plain_addresses_are_allowed_only_on_request() {
        let (strict, lax) =
            (GossipSettings::default(), GossipSettings { allows_private: true, ..GossipSettings::default() });
        assert!(strict.allows(&"https://m.example:8443".parse().unwrap()));
        for text in [
            "http://m.example",
            "https://127.0.0.1",
            "https://2130706433",
            "https://[::1]",
            "https://[::ffff:127.0.0.1]",
        ] {
            let url = text.parse().unwrap();
            assert!(!strict.allows(&url) && lax.allows(&url), "{text}");
        }
    }
}
