//! The rule for every connection that Aegis opens: no credential goes to another machine without TLS, unless the user has
//! named that machine.

use std::env;

use reqwest::Url;

use crate::is_loopback;

/// The variable with the hosts that may get credentials over plain HTTP, separated by commas.
const PLAIN_HOSTS: &str = "AEGIS_PLAIN_HTTP";

#[derive(Debug, thiserror::Error)]
#[error(
    "no credential is sent to {host} over plain HTTP, where others could read it; write https://, or accept that with \
     {PLAIN_HOSTS}={host}"
)]
pub struct Unencrypted {
    host: String,
}

/// Fails if a credential must not be sent to this URL.
pub fn check_credential_to(url: &Url) -> Result<(), Unencrypted> {
    check(url, || env::var(PLAIN_HOSTS).unwrap_or_default())
}

/// Like [`check_credential_to`], for a URL that gets no credential except the one in itself.
pub fn check_password_in(url: &Url) -> Result<(), Unencrypted> {
    if url.username().is_empty() && url.password().is_none() { Ok(()) } else { check_credential_to(url) }
}

fn check(url: &Url, allowed: impl FnOnce() -> String) -> Result<(), Unencrypted> {
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    let is_host = |named: &str| named.trim().trim_matches(['[', ']']).eq_ignore_ascii_case(host);
    if url.scheme() == "https" || is_loopback(url) || allowed().split(',').any(is_host) {
        return Ok(());
    }
    Err(Unencrypted { host: host.to_owned() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_tls_this_machine_and_named_hosts_get_credentials() {
        let gets = |url: &str| check(&url.parse().unwrap(), || "10.0.0.9, Node-1,fd00::1".to_owned()).is_ok();
        for url in ["https://10.0.0.1", "http://127.0.0.2:8003", "http://[::1]", "http://localhost"] {
            assert!(gets(url), "{url}");
        }
        for url in ["http://10.0.0.9:8003", "http://node-1", "http://[fd00::1]:8003"] {
            assert!(gets(url), "{url}");
        }
        for url in ["http://10.0.0.90", "http://node-1.example", "http://localhost.example", "http://127.0.0.1.example"]
        {
            assert!(!gets(url), "{url}");
        }
    }
}
