//! Keeps a node's seats from signing, and from using their secrets, while the node cannot trust its tables or its memory.

use std::sync::RwLockReadGuard;

use aegis_locks::RwLock;

#[derive(Debug)]
pub struct SigningGate(RwLock<GateState>);

#[derive(Debug)]
pub(crate) struct GateState {
    /// The first epoch whose tables the node trusts, or `None` while it trusts none.
    trusted_from: Option<u64>,
    /// False while the seats may have forgotten something that they have signed, or the cluster's level is not served.
    is_ready: bool,
}

impl GateState {
    /// The first epoch in which the seats may sign, or `None` while they must stay silent.
    pub(crate) fn epoch_min(&self) -> Option<u64> {
        self.trusted_from.filter(|_| self.is_ready)
    }
}

impl SigningGate {
    /// The gate stays closed until [`Self::set_ready`] opens it.
    pub const fn new(epoch_min: Option<u64>) -> Self {
        Self(RwLock::new(GateState { trusted_from: epoch_min, is_ready: false }))
    }

    /// Opens or closes the gate. Blocks until no seat reads the tables under the old value. So the caller can replace
    /// the tables as soon as it has closed the gate.
    pub fn set(&self, epoch_min: Option<u64>) {
        self.0.write().trusted_from = epoch_min;
    }

    /// Blocks like [`Self::set`].
    pub fn set_ready(&self, is_ready: bool) {
        self.0.write().is_ready = is_ready;
    }

    /// Returns the state, which stays the same until the guard is dropped.
    pub(crate) fn hold(&self) -> RwLockReadGuard<'_, GateState> {
        self.0.read()
    }
}
