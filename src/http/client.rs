//! Finds the address of the client that sent a request.
//!
//! Behind a proxy, all connections come from the proxy. The proxies that the operator trusts name the client in
//! `Forwarded` (RFC 7239) or `X-Forwarded-For`. These headers are ignored in requests from others.

use std::net::{IpAddr, SocketAddr};

use http::HeaderMap;
use http::header::FORWARDED;
use ipnet::IpNet;

const X_FORWARDED_FOR: &str = "x-forwarded-for";

/// The client's address, for a connection from `peer`.
pub(crate) fn address(peer: IpAddr, headers: &HeaderMap, trusted: &[IpNet]) -> IpAddr {
    let peer = peer.to_canonical();
    if !is_trusted(peer, trusted) {
        return peer;
    }
    let forwarded = first_untrusted(headers, FORWARDED.as_str(), forwarded_for, trusted);
    let x_forwarded = first_untrusted(headers, X_FORWARDED_FOR, parse_address, trusted);
    match (forwarded, x_forwarded) {
        // A proxy only sets one of the headers. The other may be forged by the client, so if they differ, neither is
        // trusted.
        (Some(one), Some(other)) if one != other => peer,
        (one, other) => one.or(other).unwrap_or(peer),
    }
}

fn is_trusted(address: IpAddr, trusted: &[IpNet]) -> bool {
    trusted.iter().any(|network| network.contains(&address))
}

/// Follows the chain of proxies in a header, from the last to the first, until an address is not a trusted proxy.
fn first_untrusted(
    headers: &HeaderMap,
    name: &str,
    read: impl Fn(&str) -> Option<IpAddr>,
    trusted: &[IpNet],
) -> Option<IpAddr> {
    let mut nearest = None;
    let lines = headers.get_all(name).iter().rev();
    for hop in lines.flat_map(|line| split_from_end(line.to_str().unwrap_or_default(), ',')) {
        nearest = Some(read(hop)?);
        if nearest.is_some_and(|address| !is_trusted(address, trusted)) {
            break;
        }
    }
    nearest
}

/// The pieces of a header's value, starting with the last. So a quotation mark that a client left open only affects the
/// client's own pieces, and not those that proxies added after them.
fn split_from_end(value: &str, separator: char) -> impl Iterator<Item = &str> {
    let mut rest = Some(value);
    std::iter::from_fn(move || {
        let text = rest?;
        let mut is_quoted = false;
        let cut = text.char_indices().rev().find(|&(at, letter)| {
            let escapes = text[..at].bytes().rev().take_while(|byte| *byte == b'\\');
            if letter == '"' && escapes.count() % 2 == 0 {
                is_quoted = !is_quoted;
            }
            letter == separator && !is_quoted
        });
        rest = cut.map(|(at, _)| &text[..at]);
        Some(cut.map_or(text, |(at, _)| &text[at + separator.len_utf8()..]))
    })
}

/// The client's address in one element of `Forwarded`, like `for="[2001:db8::1]:4711";proto=https`.
fn forwarded_for(element: &str) -> Option<IpAddr> {
    split_from_end(element, ';').find_map(|pair| {
        let (name, value) = pair.split_once('=')?;
        let is_client = name.trim().eq_ignore_ascii_case("for");
        is_client.then(|| parse_address(value)).flatten()
    })
}

/// Parses an address, with or without port, brackets and quotes.
fn parse_address(text: &str) -> Option<IpAddr> {
    let text = text.trim().trim_matches('"');
    let bare = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    let address = bare.parse().or_else(|_| text.parse().map(|socket: SocketAddr| socket.ip()));
    address.ok().map(|address: IpAddr| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use http::{HeaderName, HeaderValue};

    use super::*;

    /// The client's address for a request from 10.0.0.1 with these headers, if 10.0.0.0/8 is trusted.
    fn client(headers: &[(&str, &str)]) -> String {
        let headers = headers.iter().map(|(name, value)| {
            let name: HeaderName = name.parse().unwrap();
            (name, HeaderValue::from_str(value).unwrap())
        });
        let trusted = ["10.0.0.0/8".parse().unwrap()];
        address([10, 0, 0, 1].into(), &headers.collect(), &trusted).to_string()
    }

    #[test]
    fn trusted_proxies_name_the_clients_address() {
        for (name, value, expected) in [
            ("forwarded", "for=192.0.2.60;proto=http;by=10.0.0.1", "192.0.2.60"),
            ("forwarded", "For=\"[2001:db8:cafe::17]:4711\"", "2001:db8:cafe::17"),
            ("forwarded", "for=198.51.100.9, for=192.0.2.43, for=10.9.9.9", "192.0.2.43"),
            ("forwarded", "host=\"a;b,c\";for=192.0.2.43", "192.0.2.43"),
            ("forwarded", "for=unknown", "10.0.0.1"),
            ("forwarded", "for=192.0.2.43, for=_hidden", "10.0.0.1"),
            ("forwarded", "", "10.0.0.1"),
            ("x-forwarded-for", "203.0.113.7", "203.0.113.7"),
            ("x-forwarded-for", " 198.51.100.9 , 203.0.113.7:1234 ", "203.0.113.7"),
            ("x-forwarded-for", "203.0.113.7, 10.2.3.4", "203.0.113.7"),
            ("x-forwarded-for", "10.2.3.4", "10.2.3.4"),
            ("x-forwarded-for", "2001:db8::1", "2001:db8::1"),
            ("x-forwarded-for", "::ffff:203.0.113.7", "203.0.113.7"),
        ] {
            assert_eq!(client(&[(name, value)]), expected, "{name}: {value}");
        }
        let lines = [("x-forwarded-for", "198.51.100.9"), ("x-forwarded-for", "203.0.113.7")];
        assert_eq!(client(&lines), "203.0.113.7");
    }

    #[test]
    fn forged_forwarded_headers_are_ignored() {
        for made_up in ["for=\"", "for=\\\"", "host=\"x, for=192.0.2.1", "\"", "for=192.0.2.1;x=\""] {
            let value = format!("{made_up}, for=203.0.113.7");
            assert_eq!(client(&[("forwarded", &value)]), "203.0.113.7", "{value}");
        }
        // It is unknown which of the headers the proxy has set.
        let both = [("forwarded", "for=192.0.2.1"), ("x-forwarded-for", "203.0.113.7")];
        assert_eq!(client(&both), "10.0.0.1");
        let headers = [(FORWARDED, HeaderValue::from_static("for=192.0.2.1"))];
        let stranger = [203, 0, 113, 7].into();
        assert_eq!(address(stranger, &headers.into_iter().collect(), &[]), stranger);
    }

    proptest::proptest! {
        /// The address that the nearest proxy added counts, no matter what is before it.
        #[test]
        fn the_address_from_the_nearest_proxy_counts(before in "[ -~]{0,40}") {
            proptest::prop_assert_eq!(
                client(&[("x-forwarded-for", &format!("{before},203.0.113.7"))]),
                "203.0.113.7"
            );
            proptest::prop_assert_eq!(
                client(&[("forwarded", &format!("{before},for=203.0.113.7"))]),
                "203.0.113.7"
            );
        }
    }
}
