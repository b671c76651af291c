//! Configuration values about other machines: networks, public addresses, and origins of web pages.

use std::net::IpAddr;

use ipnet::IpNet;
use serde::{Deserialize, Serialize};
use url::Url;

/// A network such as `10.0.0.0/8`, or a single address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct IpNetwork(pub IpNet);

impl TryFrom<String> for IpNetwork {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let text = text.trim();
        let network = text.parse().or_else(|_| text.parse::<IpAddr>().map(IpNet::from));
        network.map(Self).map_err(|_| format!("{text:?} is not an address or network such as 10.0.0.5 or 10.0.0.0/8"))
    }
}

impl From<IpNetwork> for String {
    fn from(IpNetwork(network): IpNetwork) -> Self {
        network.to_string()
    }
}

/// The cluster's public address, such as `https://aegis.example.org`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct PublicUrl(String);

impl TryFrom<String> for PublicUrl {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let url = Url::parse(text.trim()).ok().filter(|url| {
            let is_bare = url.query().is_none() && url.fragment().is_none();
            is_bare && url.username().is_empty() && matches!(url.scheme(), "http" | "https")
        });
        let url = url.ok_or_else(|| format!("{text:?} is not an address such as https://aegis.example.org"));
        Ok(Self(url?.as_str().trim_end_matches('/').to_owned()))
    }
}

impl From<PublicUrl> for String {
    fn from(PublicUrl(url): PublicUrl) -> Self {
        url
    }
}

/// The origin of a web page, as browsers write it, such as `https://example.org`. `*` means any
/// origin.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct PageOrigin(String);

impl PageOrigin {
    /// The origin as a string of visible ASCII characters.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for PageOrigin {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let text = text.trim();
        if text == "*" {
            return Ok(Self(text.to_owned()));
        }
        let origin = Url::parse(text).ok().filter(|url| {
            let is_bare = url.path() == "/" && url.query().is_none() && url.fragment().is_none();
            is_bare && url.username().is_empty() && matches!(url.scheme(), "http" | "https")
        });
        let origin = origin.map(|url| url.origin().ascii_serialization());
        origin
            .map(Self)
            .ok_or_else(|| format!("{text:?} is not an origin such as https://example.org, with a scheme and no path"))
    }
}

impl From<PageOrigin> for String {
    fn from(PageOrigin(origin): PageOrigin) -> Self {
        origin
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn networks_are_parsed_in_the_usual_notations() {
        let read = |text: &str| IpNetwork::try_from(text.to_owned()).map(String::from);
        assert_eq!(read("10.0.0.0/8").unwrap(), "10.0.0.0/8");
        assert_eq!(read(" 10.0.0.5 ").unwrap(), "10.0.0.5/32");
        assert_eq!(read("2001:db8::/32").unwrap(), "2001:db8::/32");
        for wrong in ["", "10.0.0", "10.0.0.0/33", "proxy.example.org", "10.0.0.5:80"] {
            assert!(read(wrong).unwrap_err().contains("such as 10.0.0.5"), "{wrong}");
        }
    }

    #[test]
    fn origins_must_have_the_form_that_browsers_send() {
        let read = |text: &str| PageOrigin::try_from(text.to_owned()).map(String::from);
        for (typed, sent) in [
            ("https://example.org", "https://example.org"),
            ("https://Example.org/", "https://example.org"),
            ("https://example.org:443", "https://example.org"),
            ("http://localhost:3000", "http://localhost:3000"),
            ("https://bücher.example", "https://xn--bcher-kva.example"),
            ("*", "*"),
        ] {
            assert_eq!(read(typed).unwrap(), sent);
        }
        for wrong in ["", "example.org", "https://example.org/app", "https://*.example.org/x", "file:///tmp", "null"] {
            assert!(read(wrong).unwrap_err().contains("such as https://example.org"), "{wrong}");
        }
    }
}
