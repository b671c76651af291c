//! Keeps a node's seats from signing, and from using their secrets, while the node cannot trust its tables.

use std::sync::{PoisonError, RwLock, RwLockReadGuard};

/// Holds the first epoch in which the seats may sign, or `None` while they must stay silent.
#[derive(Debug)]
pub struct SigningGate(RwLock<Option<u64>>);

impl SigningGate {
    #[must_use]
    pub const fn new(epoch_min: Option<u64>) -> Self {
        Self(RwLock::new(epoch_min))
    }

    /// Opens or closes the gate. Blocks until no seat reads the tables under the old value. So the caller can replace
    /// the tables as soon as it has closed the gate.
    pub fn set(&self, epoch_min: Option<u64>) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = epoch_min;
    }

    /// Returns the value, which stays the same until the guard is dropped.
    pub(crate) fn hold(&self) -> RwLockReadGuard<'_, Option<u64>> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }
}
