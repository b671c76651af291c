//! The limits of a listener.

use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HttpLimits {
    /// The maximum number of open connections from one address. Further ones get the status 503 and are closed.
    pub connections_max: usize,
    /// The maximum length of a request's first line and headers, in bytes. Longer ones get the status 431. At least 8
    /// KiB.
    pub header_bytes_max: u16,
    /// How long a client may take to send a request's head. Idle connections are closed after the same time.
    pub header_timeout: Duration,
    /// How long a client may take to send a request's body.
    pub body_timeout: Duration,
    /// How long an answer may take to begin.
    pub request_timeout: Duration,
    /// How long a client may stop reading an answer.
    pub write_timeout: Duration,
    /// How long idle connections stay open after the listener stops. A client may still send a request on one during
    /// this time; the connection is closed after the answer.
    pub linger: Duration,
    /// How long requests in progress may take after the listener stops.
    pub drain_timeout: Duration,
}

impl HttpLimits {
    /// The minimum value of [`HttpLimits::header_bytes_max`].
    pub const HEADER_BYTES_MIN: u16 = 8 * 1024;
}

impl Default for HttpLimits {
    fn default() -> Self {
        Self {
            connections_max: 4_096,
            header_bytes_max: 16 * 1024,
            header_timeout: Duration::from_secs(30),
            body_timeout: Duration::from_secs(30),
            request_timeout: Duration::from_secs(30),
            write_timeout: Duration::from_secs(30),
            linger: Duration::from_secs(1),
            drain_timeout: Duration::from_secs(20),
        }
    }
}
