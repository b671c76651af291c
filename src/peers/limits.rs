//! The limits of the transport, with their default values.

use std::time::Duration;

use thiserror::Error;
use tokio::sync::Semaphore;

use crate::PeerMethod;

/// The pauses between attempts to connect. After `n` failures, the pause is a random time between zero and `base *
/// 2^n`, at most `cap` ("full jitter"). Because the pauses are random, nodes that lost a peer at the same moment do not
/// all return to it at the same moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backoff {
    /// The time that is doubled with each failure.
    pub base: Duration,
    /// The longest pause.
    pub cap: Duration,
}

impl Backoff {
    /// Returns the longest pause after `failures` failures in a row.
    pub(crate) fn ceiling(&self, failures: u32) -> Duration {
        let factor = 1_u32.checked_shl(failures).unwrap_or(u32::MAX);
        self.base.saturating_mul(factor).min(self.cap)
    }

    /// Returns the pause after `failures` failures in a row. `sample` must be uniformly random.
    pub fn delay(&self, failures: u32, sample: u32) -> Duration {
        let ceiling = self.ceiling(failures).as_nanos();
        let share = ceiling * u128::from(sample) / u128::from(u32::MAX);
        Duration::from_nanos(u64::try_from(share).unwrap_or(u64::MAX))
    }
}

/// The limits of the transport. Both sides of a connection apply them, so all nodes of a cluster
/// should have the same limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransportLimits {
    /// The number of accepted connections whose handshake may be in progress. More connections wait in the kernel.
    pub handshakes_max: usize,
    /// The number of open connections from all peers, after their handshakes. The server closes any further connection.
    pub connections_max: usize,
    /// The number of open connections from one peer. A further connection closes the peer's oldest connection, because
    /// the peer has probably lost that one.
    pub connections_per_peer_max: usize,
    /// The number of calls in progress with one peer on one [`crate::Lane`]. Above this limit, callers wait for their
    /// turn. A server refuses calls only above twice this limit. This also applies to `call_bytes_in_flight_max` and
    /// `streams_open_max`.
    pub calls_in_flight_max: u32,
    /// The number of bytes of all calls in progress with one peer on one lane. A call counts with the size of its
    /// request plus the largest answer that its method allows.
    pub call_bytes_in_flight_max: u32,
    /// The number of open streams with one peer on one lane.
    pub streams_open_max: u32,
    /// The HTTP/2 flow-control window of a stream, in bytes. A sender may send this much before the receiver has read
    /// it. The window of the whole connection is larger, so unread streams cannot block the rest of the connection.
    pub stream_window_bytes: u32,
    /// The largest HTTP/2 frame, in bytes, from 16 KiB to 16 MiB. One message can delay another by at most the time to
    /// send one frame.
    pub frame_bytes_max: u32,
    /// The maximum size of the header fields of a request or an answer, in bytes.
    pub header_bytes_max: u32,
    /// The timeout for the first attempt at a TCP connection.
    pub connect_timeout: Duration,
    /// The timeout for TLS, HTTP/2 and the greeting together, without their round trips.
    pub handshake_timeout: Duration,
    /// The longest pause in the message of a call.
    pub body_timeout: Duration,
    /// The longest time between two pings of each side.
    pub keep_alive_interval: Duration,
    /// How long a node waits for the answer to a ping before it closes the connection.
    pub keep_alive_timeout: Duration,
    /// How long a stopping server waits until the requests in progress have finished.
    pub drain_timeout: Duration,
    /// The pauses between attempts to connect.
    pub backoff: Backoff,
}

impl Default for TransportLimits {
    fn default() -> Self {
        Self {
            handshakes_max: 64,
            connections_max: 512,
            connections_per_peer_max: 8,
            calls_in_flight_max: 1024,
            call_bytes_in_flight_max: 64 << 20,
            streams_open_max: 4,
            stream_window_bytes: 8 << 20,
            frame_bytes_max: 64 << 10,
            header_bytes_max: 8 << 10,
            connect_timeout: Duration::from_secs(1),
            handshake_timeout: Duration::from_secs(5),
            body_timeout: Duration::from_secs(10),
            keep_alive_interval: Duration::from_secs(2),
            keep_alive_timeout: Duration::from_secs(4),
            drain_timeout: Duration::from_secs(10),
            backoff: Backoff { base: Duration::from_millis(25), cap: Duration::from_secs(1) },
        }
    }
}

/// A server allows a peer this many times the limits that the peer applies itself. For the peer, a call ends when it
/// has the answer or gives up. The server notices this later, or only when its handler has finished.
const SERVER_FACTOR: u32 = 2;

/// The number of permits with which a server enforces `bound`.
pub(crate) fn server_share(bound: u32) -> usize {
    permits(bound.saturating_mul(SERVER_FACTOR))
}

/// The number of permits of a semaphore that enforces `bound`.
pub(crate) fn permits(bound: u32) -> usize {
    let permits = usize::try_from(bound).unwrap_or(Semaphore::MAX_PERMITS);
    permits.min(Semaphore::MAX_PERMITS)
}

/// The number of bytes of a stream that HTTP/2 buffers before the network accepts them.
pub(crate) const SEND_BUFFER_BYTES: usize = 256 << 10;

/// The largest flow-control window of HTTP/2 (RFC 9113, section 6.9.1).
const WINDOW_BYTES_MAX: u32 = (1 << 31) - 1;

/// The smallest and the largest maximum frame size that HTTP/2 allows (RFC 9113, section 6.5.2).
const FRAME_BYTES_MIN: u32 = 1 << 14;
const FRAME_BYTES_MAX: u32 = (1 << 24) - 1;

impl TransportLimits {
    /// Checks that HTTP/2 allows these limits, and that none of them is zero.
    pub(crate) fn check(&self) -> Result<(), LimitsError> {
        let range = |name, value: u32, min, max| match value {
            value if (min..=max).contains(&value) => Ok(()),
            value => Err(LimitsError::OutOfRange { name, value, min, max }),
        };
        let (window, frame) = (self.stream_window_bytes, self.frame_bytes_max);
        range("stream_window_bytes", window, frame, WINDOW_BYTES_MAX)?;
        range("frame_bytes_max", frame, FRAME_BYTES_MIN, FRAME_BYTES_MAX)?;
        let counts = [
            ("handshakes_max", self.handshakes_max == 0),
            ("connections_max", self.connections_max == 0),
            ("connections_per_peer_max", self.connections_per_peer_max == 0),
            ("calls_in_flight_max", self.calls_in_flight_max == 0),
            ("call_bytes_in_flight_max", self.call_bytes_in_flight_max == 0),
            ("streams_open_max", self.streams_open_max == 0),
            ("header_bytes_max", self.header_bytes_max == 0),
        ];
        let times = [
            ("connect_timeout", self.connect_timeout),
            ("handshake_timeout", self.handshake_timeout),
            ("body_timeout", self.body_timeout),
            ("keep_alive_interval", self.keep_alive_interval),
            ("keep_alive_timeout", self.keep_alive_timeout),
            ("backoff.base", self.backoff.base),
            ("backoff.cap", self.backoff.cap),
        ]
        .map(|(name, time)| (name, time.is_zero()));
        match counts.into_iter().chain(times).find(|(_, zero)| *zero) {
            Some((name, _)) => Err(LimitsError::Zero { name }),
            None => Ok(()),
        }
    }

    /// The time to connect doubles with each failure, up to the longest round trip over which a connection stays open.
    pub(crate) fn connect_timeout_after(&self, failures: u32) -> Duration {
        Backoff { base: self.connect_timeout, cap: self.keep_alive_timeout.max(self.connect_timeout) }.ceiling(failures)
    }

    /// The window of a connection: enough for all streams that it may have, and for its calls.
    pub(crate) fn connection_window_bytes(&self) -> u32 {
        let streams = self.streams_open_max.saturating_mul(SERVER_FACTOR);
        self.stream_window_bytes.saturating_mul(streams.saturating_add(1)).min(WINDOW_BYTES_MAX)
    }

    /// Returns the number of bytes with which a call counts towards `call_bytes_in_flight_max`. A call that alone
    /// exceeds the limit counts with the whole limit, so it can run while no other call is in progress.
    pub(crate) fn call_bytes(&self, method: PeerMethod, request_bytes: usize) -> u32 {
        let bytes = request_bytes.saturating_add(method.response_bytes_max());
        let bytes = u32::try_from(bytes).unwrap_or(u32::MAX);
        bytes.min(self.call_bytes_in_flight_max)
    }

    /// The maximum number of HTTP/2 streams of a connection: one for each call and each stream, and one for the
    /// greeting.
    pub(crate) fn http2_streams_max(&self) -> u32 {
        self.calls_in_flight_max.saturating_add(self.streams_open_max).saturating_add(1)
    }
}

/// Why limits are invalid.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum LimitsError {
    /// With a limit of zero, no request could ever be sent.
    #[error("{name} must not be zero")]
    Zero { name: &'static str },
    /// HTTP/2 does not allow this value.
    #[error("{name} is {value}, but must be from {min} to {max}")]
    OutOfRange { name: &'static str, value: u32, min: u32, max: u32 },
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const BACKOFF: Backoff = Backoff { base: Duration::from_millis(25), cap: Duration::from_secs(1) };

    #[test]
    fn the_longest_pause_doubles_up_to_the_cap() {
        let ceilings: Vec<_> = (0..8).map(|n| BACKOFF.ceiling(n).as_millis()).collect();
        assert_eq!(ceilings, [25, 50, 100, 200, 400, 800, 1000, 1000]);
        assert_eq!(BACKOFF.ceiling(u32::MAX), BACKOFF.cap);
    }

    #[test]
    fn pauses_are_between_zero_and_the_longest_pause() {
        assert_eq!(BACKOFF.delay(3, 0), Duration::ZERO);
        assert_eq!(BACKOFF.delay(3, u32::MAX), BACKOFF.ceiling(3));
        let half = BACKOFF.delay(3, u32::MAX / 2).as_micros();
        assert!((99_000..=100_000).contains(&half), "{half}");
    }

    proptest! {
        #[test]
        fn delays_stay_within_their_ceiling(failures: u32, sample: u32, base_ms in 0u64..100_000, cap_ms in 0u64..100_000) {
            let backoff = Backoff {
                base: Duration::from_millis(base_ms),
                cap: Duration::from_millis(cap_ms),
            };
            let delay = backoff.delay(failures, sample);
            prop_assert!(delay <= backoff.ceiling(failures) && delay <= backoff.cap);
        }
    }

    #[test]
    fn invalid_limits_are_rejected_by_name() {
        let usual = TransportLimits::default();
        assert_eq!(usual.check(), Ok(()));
        let zero = TransportLimits { keep_alive_interval: Duration::ZERO, ..usual };
        assert_eq!(zero.check(), Err(LimitsError::Zero { name: "keep_alive_interval" }));
        let narrow = TransportLimits { frame_bytes_max: 100, ..usual };
        assert!(matches!(narrow.check(), Err(LimitsError::OutOfRange { name: "frame_bytes_max", value: 100, .. })));
    }

    #[test]
    fn stalled_streams_leave_room_on_their_connection() {
        let limits = TransportLimits::default();
        let stalled = u32::try_from(server_share(limits.streams_open_max)).unwrap();
        assert_eq!(limits.connection_window_bytes() - stalled * limits.stream_window_bytes, limits.stream_window_bytes);
    }
}
