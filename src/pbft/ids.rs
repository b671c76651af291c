//! Views, sequence numbers, times, and the scope that every signature covers.

use std::fmt;

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

/// The number of a view, starting at 0. With n seats, the primary of a view is the seat `view mod n`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct View(pub u64);

impl View {
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl fmt::Display for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// A sequence number, starting at 1. It equals the ordinal of the closing on which the validators agree.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Sequence(pub u64);

impl Sequence {
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    #[must_use]
    pub const fn plus(self, count: u64) -> Self {
        Self(self.0.saturating_add(count))
    }
}

impl fmt::Display for Sequence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// A time on this machine's monotonic clock, in milliseconds since an arbitrary start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct MonotonicTime(pub u64);

impl MonotonicTime {
    #[must_use]
    pub const fn plus_ms(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms))
    }

    /// Milliseconds since `earlier`, or 0 if `earlier` is in the future.
    pub const fn since_ms(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

/// The context that every signature of a validator covers. A signature is therefore invalid in
/// another cluster, after a restore, or for another committee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scope {
    /// The cluster id.
    pub cluster: Digest,
    /// The cluster's incarnation: a random number that each restore from a snapshot creates, or 0 before the first
    /// restore.
    pub incarnation: u64,
    /// The committee's epoch.
    pub epoch: u64,
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { cluster, incarnation, epoch } = self;
        write!(f, "epoch {epoch} of incarnation {incarnation} of cluster {cluster}")
    }
}

impl Scope {
    /// Starts the hash of a record that is bound to this scope.
    pub(crate) fn hasher(&self, domain: &str) -> Hasher {
        Hasher::tagged(domain).digest(&self.cluster).u64(self.incarnation).u64(self.epoch)
    }
}
