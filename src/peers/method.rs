//! The methods that nodes offer to each other, and the size limits of their messages.

use std::collections::BTreeMap;

use aegis_words::words;
use thiserror::Error;

/// The path of the greeting, which no method may have.
pub(crate) const HELLO_PATH: &str = "/hello";

words! {
    /// The connection to a peer that a method uses. Each lane has its own connection, so a snapshot never delays a
    /// heartbeat.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Lane {
        /// For small, urgent messages: votes, heartbeats, appends, forwarded requests.
        Control = "control",
        /// For large messages that may take long: snapshots.
        Bulk = "bulk",
    }
}

/// Whether a method exchanges single messages or streams of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExchangeKind {
    /// One request message and one answer.
    Call,
    /// Any number of messages in both directions, independently of each other.
    Stream,
}

/// A method that a peer offers: its name, the connection it uses, and the limits of its messages.
/// Both sides declare the same constant.
///
/// ```
/// use aegis_peers::{Lane, PeerMethod};
/// const VOTE: PeerMethod = PeerMethod::call("/raft/vote", Lane::Control, 4 << 10, 4 << 10);
/// const APPEND: PeerMethod = PeerMethod::stream("/raft/append", Lane::Control, 8 << 20, 4 << 10);
/// assert_ne!(VOTE, APPEND);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerMethod {
    path: &'static str,
    shape: ExchangeKind,
    lane: Lane,
    request_bytes_max: usize,
    response_bytes_max: usize,
}

impl PeerMethod {
    /// A method that takes one message and returns one. Keep the limit of the answer close to its real size, because
    /// each call in progress counts with the whole limit towards [`crate::TransportLimits::call_bytes_in_flight_max`].
    ///
    /// # Panics
    /// If `path` does not begin with a slash, or has other characters than lowercase letters, digits, `-`, `_` and `/`.
    /// For a constant, this is an error at compile time.
    pub const fn call(path: &'static str, lane: Lane, request_bytes_max: usize, response_bytes_max: usize) -> Self {
        Self::new(path, ExchangeKind::Call, lane, request_bytes_max, response_bytes_max)
    }

    /// A method that takes a stream of messages and returns another. The limits apply to each
    /// message.
    ///
    /// # Panics
    /// Like [`PeerMethod::call`].
    pub const fn stream(path: &'static str, lane: Lane, request_bytes_max: usize, response_bytes_max: usize) -> Self {
        Self::new(path, ExchangeKind::Stream, lane, request_bytes_max, response_bytes_max)
    }

    const fn new(
        path: &'static str,
        shape: ExchangeKind,
        lane: Lane,
        request_bytes_max: usize,
        response_bytes_max: usize,
    ) -> Self {
        assert!(is_path(path.as_bytes()), "the path of a method is not a slash with lowercase letters");
        assert!(
            request_bytes_max <= MESSAGE_BYTES_MAX && response_bytes_max <= MESSAGE_BYTES_MAX,
            "the limit of a method exceeds MESSAGE_BYTES_MAX"
        );
        Self { path, shape, lane, request_bytes_max, response_bytes_max }
    }

    /// The name, which is the path of the requests.
    pub const fn path(self) -> &'static str {
        self.path
    }

    pub const fn shape(self) -> ExchangeKind {
        self.shape
    }

    pub const fn lane(self) -> Lane {
        self.lane
    }

    /// The largest message that the caller may send, in bytes.
    pub const fn request_bytes_max(self) -> usize {
        self.request_bytes_max
    }

    /// The largest answer, in bytes.
    pub(crate) const fn response_bytes_max(self) -> usize {
        self.response_bytes_max
    }
}

/// The upper bound for the size limits of all methods. A message of this size always fits into a flow-control window.
pub const MESSAGE_BYTES_MAX: usize = 16 << 20;

const fn is_path(path: &[u8]) -> bool {
    if path.len() < 2 || path[0] != b'/' {
        return false;
    }
    let mut at = 0;
    while at < path.len() {
        if !matches!(path[at], b'a'..=b'z' | b'0'..=b'9' | b'-' | b'_' | b'/') {
            return false;
        }
        at += 1;
    }
    true
}

/// The methods that a node serves.
#[derive(Clone, Debug, Default)]
pub struct Methods(BTreeMap<&'static str, PeerMethod>);

impl Methods {
    /// Creates the table. Fails if two methods have the same path, or if a method has the path of the greeting.
    pub fn new(methods: impl IntoIterator<Item = PeerMethod>) -> Result<Self, MethodsError> {
        let mut table = BTreeMap::new();
        for method in methods {
            let path = method.path;
            if path == HELLO_PATH || table.insert(path, method).is_some() {
                return Err(MethodsError::PathTaken { path });
            }
        }
        Ok(Self(table))
    }

    /// Adds a method. Fails if another method has its path.
    pub fn and(self, method: PeerMethod) -> Result<Self, MethodsError> {
        Self::new(self.0.into_values().chain([method]))
    }

    pub(crate) fn get(&self, path: &str) -> Option<PeerMethod> {
        self.0.get(path).copied()
    }
}

/// Why methods cannot be in one table.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum MethodsError {
    #[error("the path {path} is taken")]
    PathTaken { path: &'static str },
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONE: PeerMethod = PeerMethod::call("/one", Lane::Control, 1, 1);
    const OTHER_ONE: PeerMethod = PeerMethod::stream("/one", Lane::Bulk, 2, 2);
    const GREETING: PeerMethod = PeerMethod::call(HELLO_PATH, Lane::Control, 1, 1);

    #[test]
    fn two_methods_cannot_have_the_same_path() {
        let methods = Methods::new([ONE]).unwrap();
        assert_eq!(methods.get("/one"), Some(ONE));
        assert_eq!(methods.get("/on"), None);
        let taken = |path| Some(MethodsError::PathTaken { path });
        assert_eq!(methods.and(OTHER_ONE).err(), taken("/one"));
        assert_eq!(Methods::new([GREETING]).err(), taken(HELLO_PATH));
    }

    #[test]
    fn invalid_paths_are_rejected() {
        for good in ["/a", "/raft/append", "/x-1_y"] {
            assert!(is_path(good.as_bytes()), "{good}");
        }
        for bad in ["", "/", "a", "/A", "/a b", "/a?b", "/\u{e9}"] {
            assert!(!is_path(bad.as_bytes()), "{bad}");
        }
    }
}
