//! Protects nodes from DNS rebinding.
//!
//! A malicious web page can let its own host name point to this machine after it is loaded, and then read everything
//! that programs on this machine may read. Its requests come from this machine, but their `Host` is not this node.

use std::net::IpAddr;

use aegis_http::RequestSource;
use http::header::HOST;
use http::request::Parts;
use http::uri::Authority;

/// Returns true if a request may come from a malicious page whose host name points to this machine. `public` is the
/// host name of the cluster's public URL.
pub(crate) fn may_be_dns_rebinding(head: &Parts, public: Option<&str>) -> bool {
    let source = head.extensions.get::<RequestSource>();
    if !source.is_some_and(|source| source.client.to_canonical().is_loopback()) {
        return false;
    }
    let Some(host) = host_of(head) else {
        return false;
    };
    let is_address = host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
    !is_address && host != "localhost" && Some(host.as_str()) != public
}

/// The host that a request names, in lower case and without the port.
pub(crate) fn host_of(head: &Parts) -> Option<String> {
    let header = head.headers.get(HOST).and_then(|host| host.to_str().ok());
    let header = header.and_then(|host| host.parse::<Authority>().ok());
    // Over HTTP/2, the host is part of the request's URI.
    let authority = header.as_ref().or_else(|| head.uri.authority())?;
    Some(authority.host().to_lowercase())
}

#[cfg(test)]
mod tests {
    use http::Request;

    use super::*;

    #[test]
    fn local_requests_with_a_foreign_host_are_detected() {
        let may_be_dns_rebinding = |client: &str, host: &str| {
            let source = RequestSource { client: client.parse().unwrap(), closes_connection: false };
            let request = Request::builder().header(HOST, host).extension(source);
            let (head, ()) = request.body(()).unwrap().into_parts();
            may_be_dns_rebinding(&head, Some("aegis.example.org"))
        };
        for host in ["127.0.0.1:8003", "[::1]:8003", "localhost", "aegis.example.org", "10.0.0.1"] {
            assert!(!may_be_dns_rebinding("127.0.0.1", host), "{host}");
        }
        for host in ["evil.example", "localhost.evil.example:8003"] {
            assert!(may_be_dns_rebinding("::ffff:127.0.0.1", host), "{host}");
            assert!(!may_be_dns_rebinding("10.0.0.7", host), "{host}");
        }
    }
}
