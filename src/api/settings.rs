//! The settings of the API.

use std::num::NonZeroU32;
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_http::{HttpLimits, Security};
use http::HeaderValue;
use ipnet::IpNet;

/// The maximum size of a request body with a text of `TEXT_BYTES_MAX`, in bytes. JSON
/// can write each byte of the text as six, like `\u003c`, and there may also be a signature and white space.
pub const TEXT_BODY_BYTES_MAX: usize = 512 * 1024;
/// The maximum size of a batch, in bytes.
pub(crate) const BATCH_BYTES_MAX: usize = 1024 * 1024;

#[derive(Clone, Debug)]
pub struct ApiSettings {
    /// SHA-256 of the administrator's token.
    pub admin_token_sha256: Digest,
    /// Whether reads need a token. Health checks, metrics and the documentation never do.
    pub reads_need_token: bool,
    /// The maximum size of all request bodies of one caller that are in memory at the same time, in bytes. Further
    /// requests get the status 429.
    pub body_memory_bytes: usize,
    /// The maximum number of writes in progress. Further ones wait.
    pub writes_max: usize,
    pub rates: RateLimits,
    /// The proxies whose `Forwarded` and `X-Forwarded-For` headers are trusted.
    pub trusted_proxies: Vec<IpNet>,
    /// The TLS settings of the HTTP listener. `None` means plain HTTP.
    pub security: Option<Security>,
    /// The origins whose web pages may use the API and follow events, like `https://example.org`, or `*` for all. Pages
    /// from the API's own host always may.
    pub origins: Vec<HeaderValue>,
    /// The URL at which clients reach the cluster, no matter which node answers.
    pub public_url: Option<String>,
    /// The registrar that the page for recovery codes asks, unless its address names one.
    pub registrar_url: Option<String>,
    /// Whether requests are traced. This needs a global tracer provider.
    pub traces: bool,
    /// The limits of the HTTP listener.
    pub http: HttpLimits,
    pub events: EventLimits,
}

impl ApiSettings {
    /// The default settings, with this administrator's token.
    pub fn new(admin_token_sha256: Digest) -> Self {
        Self {
            admin_token_sha256,
            reads_need_token: false,
            body_memory_bytes: 256 * 1024 * 1024,
            writes_max: 4_096,
            rates: RateLimits::default(),
            trusted_proxies: Vec::new(),
            security: None,
            origins: Vec::new(),
            public_url: None,
            registrar_url: None,
            traces: false,
            http: HttpLimits::default(),
            events: EventLimits::default(),
        }
    }

    /// The host of the public URL, in lower case.
    pub fn public_host(&self) -> Option<String> {
        let url: http::Uri = self.public_url.as_ref()?.parse().ok()?;
        url.host().map(str::to_lowercase)
    }
}

/// The rate limits of each caller. A request beyond a limit gets the status 429. `None` means no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RateLimits {
    pub reads_per_minute: Option<NonZeroU32>,
    pub writes_per_minute: Option<NonZeroU32>,
    /// Writes that the ledger has refused.
    pub refusals_per_minute: Option<NonZeroU32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventLimits {
    /// The maximum number of subscribers from one address. Further ones get the status 503.
    pub clients_max: usize,
    /// How long a client may take for the handshake.
    pub handshake_timeout: Duration,
    /// The interval of pings to a subscriber. A subscriber that answers neither of two pings is disconnected.
    pub ping_interval: Duration,
    /// How long a subscriber may take to receive an event before it is disconnected as too slow.
    pub send_timeout: Duration,
    /// How long a subscriber may take to answer a close.
    pub close_timeout: Duration,
}

impl Default for EventLimits {
    fn default() -> Self {
        Self {
            clients_max: 1_024,
            handshake_timeout: Duration::from_secs(10),
            ping_interval: Duration::from_secs(20),
            send_timeout: Duration::from_secs(10),
            close_timeout: Duration::from_secs(5),
        }
    }
}
