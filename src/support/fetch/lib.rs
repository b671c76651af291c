//! HTTP helpers that work with any server, not only with nodes.
#![cfg_attr(test, allow(clippy::unwrap_used))]

mod credentials;

use std::error::Error;
use std::net::IpAddr;
use std::time::Duration;

use aegis_answers::plain;
use bytes::{Bytes, BytesMut};
use http::{HeaderMap, StatusCode, header};
use jiff::Timestamp;
use jiff::fmt::rfc2822;
use reqwest::{Client, Response, Url};
use serde_json::Value;

pub use credentials::{Unencrypted, check_credential_to, check_password_in};

/// At most this many characters of a server's message are shown.
const WORDS_MAX: usize = 300;

/// An HTTP client for servers that are not nodes. It follows no redirects, and connects to loopback addresses directly,
/// even if the environment names a proxy.
/// Fails if the system has no root certificates.
pub fn client_of_others(url: &Url, timeout: Duration) -> reqwest::Result<Client> {
    client_trusting(url, timeout, None)
}

/// Like [`client_of_others`], but also trusts certificates that `authority` has signed.
pub fn client_trusting(url: &Url, timeout: Duration, authority: Option<&[u8]>) -> reqwest::Result<Client> {
    let http = Client::builder().timeout(timeout).redirect(reqwest::redirect::Policy::none());
    let http = if is_loopback(url) { http.no_proxy() } else { http };
    match authority {
        Some(authority) => http.tls_certs_merge(reqwest::Certificate::from_pem_bundle(authority)?),
        None => http,
    }
    .build()
}

/// Whether a URL names this machine by a loopback address.
pub fn is_loopback(url: &Url) -> bool {
    let host = url.host_str().unwrap_or_default();
    let address = host.trim_start_matches('[').trim_end_matches(']');
    host == "localhost" || address.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

/// Reads `Retry-After`, which has a number of seconds or a date (RFC 9110, section 10.2.3).
pub fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    let value = headers.get(header::RETRY_AFTER)?.to_str().ok()?;
    if let Ok(seconds) = value.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let until = rfc2822::parse(value).ok()?.timestamp();
    let left = until.duration_since(Timestamp::now());
    Some(left.try_into().unwrap_or_default())
}

/// Reads the body of an answer; `None` if it is longer than `bytes_max`.
pub async fn read_within(mut response: Response, bytes_max: usize) -> reqwest::Result<Option<Bytes>> {
    let mut body = BytesMut::new();
    while let Some(piece) = response.chunk().await? {
        body.extend_from_slice(&piece);
        if body.len() > bytes_max {
            return Ok(None);
        }
    }
    Ok(Some(body.freeze()))
}

/// Describes a refusal to a person: the status, and the reason that the server gives in the body.
pub fn refusal(status: StatusCode, body: &[u8]) -> String {
    match words(body).as_str() {
        "" => status.to_string(),
        words => format!("{status}: {words}"),
    }
}

/// Extracts the message from a server's answer. It is empty if there is none, or if the answer is an HTML page, which
/// says no more than the status.
pub fn words(body: &[u8]) -> String {
    let read: Value = serde_json::from_slice(body).unwrap_or_default();
    let places = ["/error/message", "/message", "/error", "/detail"];
    let message = places.iter().find_map(|place| read.pointer(place)?.as_str());
    let text = String::from_utf8_lossy(body);
    match message {
        None if text.trim_start().starts_with('<') => String::new(),
        _ => one_line(message.unwrap_or(&text)),
    }
}

/// Shortens a text from another program, and puts it on one line.
pub fn one_line(text: &str) -> String {
    let line = plain(&text.split_whitespace().collect::<Vec<_>>().join(" "));
    match line.char_indices().nth(WORDS_MAX) {
        Some((end, _)) => format!("{}...", line.split_at(end).0),
        None => line,
    }
}

/// Explains why there is no answer, with the message of the innermost cause. That message is the most specific one, and
/// the outer ones repeat the URL, which the caller already shows.
pub fn reason_of(error: &reqwest::Error) -> String {
    let mut cause: &dyn Error = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    cause.to_string()
}

/// Formats an error with all its causes.
pub fn with_causes(error: &dyn Error) -> String {
    let causes = std::iter::successors(Some(error), |&error| error.source());
    let texts: Vec<_> = causes.map(ToString::to_string).collect();
    texts.join(": ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(value: &str) -> Option<Duration> {
        retry_after(&HeaderMap::from_iter([(header::RETRY_AFTER, value.parse().unwrap())]))
    }

    #[test]
    fn the_reason_in_a_servers_answer_is_found() {
        let refusal = |body: &str| refusal(StatusCode::NOT_FOUND, body.as_bytes());
        for body in [
            r#"{"error": {"message": "no such model", "type": "x", "param": null, "code": null}}"#,
            r#"{"error": "no such model"}"#,
            r#"{"object": "error", "message": "no such model", "code": 404}"#,
            r#"{"status": 404, "error": "NOT FOUND", "message": "no such model"}"#,
            r#"{"detail": "no such model"}"#,
            "no such\n model\n",
        ] {
            assert_eq!(refusal(body), "404 Not Found: no such model");
        }
        for body in ["", "\n<html><title>404</title></html>"] {
            assert_eq!(refusal(body), "404 Not Found");
        }
        assert_eq!(one_line("I\u{1b}[2J\n  refuse"), "I\u{fffd}[2J refuse");
        let long = one_line(&"\u{e9}".repeat(1_000));
        assert_eq!(long.chars().count(), WORDS_MAX + 3);
    }

    #[test]
    fn retry_after_can_be_a_number_of_seconds_or_a_date() {
        assert_eq!(asked("20"), Some(Duration::from_secs(20)));
        assert_eq!(asked("Sun, 06 Nov 1994 08:49:37 GMT"), Some(Duration::ZERO));
        let soon = Timestamp::now() + jiff::SignedDuration::from_secs(90);
        let soon = soon.strftime("%a, %d %b %Y %H:%M:%S GMT").to_string();
        let pause = asked(&soon).unwrap();
        assert!((80..=90).contains(&pause.as_secs()), "{soon}: {pause:?}");
        assert_eq!(asked("later"), None);
        assert_eq!(retry_after(&HeaderMap::new()), None);
    }
}
