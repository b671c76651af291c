//! HTTP requests to servers outside of the cluster. Private addresses are refused unless the configuration allows them.

use std::io;
use std::time::Duration;

use aegis_client::outbound::{has_private_ip, public_only};
use reqwest::{Client, Url, redirect};

/// The timeout of a request.
const TIMEOUT: Duration = Duration::from_secs(20);

/// The error for a message that was not sent.
#[derive(Debug, thiserror::Error)]
#[error("{reason}")]
pub(crate) struct DeliveryError {
    pub(crate) reason: String,
    /// How long the receiver asks the sender to wait before the next attempt.
    pub(crate) retry_after: Option<Duration>,
    /// Whether a mail server has refused the recipient, for a wrong address or a full mailbox.
    pub(crate) is_recipients_fault: bool,
}

impl DeliveryError {
    pub(crate) fn because(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), retry_after: None, is_recipients_fault: false }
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

/// An HTTP client for this URL. It follows no redirects, and refuses private addresses unless they are allowed.
pub(crate) fn client(url: &Url, allows_private: bool) -> Result<Client, OutboundError> {
    let http = Client::builder().timeout(TIMEOUT).redirect(redirect::Policy::none());
    if allows_private {
        return Ok(http.build()?);
    }
    if has_private_ip(url) {
        let host = url.host_str().unwrap_or_default();
        return Err(OutboundError::Private(host.to_owned()));
    }
    let refusal = |name: &str| io::Error::other(OutboundError::Private(name.to_owned()));
    Ok(public_only(http, refusal).build()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_private_address_is_refused_in_every_notation() {
        // An error means that another test has already installed the provider.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        for url in ["http://127.0.0.1:1/", "http://[::1]:1/", "http://2130706433:1/"] {
            let url: Url = url.parse().unwrap();
            let refusal = client(&url, false).unwrap_err().to_string();
            assert!(refusal.contains("private = true"), "{url}: {refusal}");
            assert!(client(&url, true).is_ok());
        }
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let url: Url = format!("http://localhost:{port}/").parse().unwrap();
        let sent = client(&url, false).unwrap().post(url).send().await;
        let refusal = aegis_client::others::reason_of(&sent.unwrap_err());
        assert!(refusal.contains("private = true"), "{refusal}");
    }
}
