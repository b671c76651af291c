//! Admission control: decides which entries a leader refuses, and which nodes this node does not accept as leader.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use aegis_committee::{DistrustedNodes, LeaderFault};
use aegis_ledger::Entry;
use aegis_peers::ErrorChain;
use aegis_raft::{Admission, Decline};
use aegis_storage::Store;

use crate::observe::targets;

/// Refuses writes if the disk is nearly full or an entry cannot be decoded. Also refuses leaders about which validators
/// have complained.
pub struct AdmissionControl {
    store: Store,
    free_floor_bytes: u64,
    pub(crate) distrust: Option<Arc<DistrustedNodes>>,
    timestamps_refused: AtomicU64,
}

impl AdmissionControl {
    /// Creates the admission control. Writes are refused while less than `free_floor_bytes` are
    /// free on the disk of `store`. `distrust` is `None` if the cluster has no committee.
    pub(super) const fn new(
        store: Store,
        free_floor_bytes: u64,
        distrust: Option<Arc<DistrustedNodes>>,
    ) -> Self {
        Self {
            store,
            free_floor_bytes,
            distrust,
            timestamps_refused: AtomicU64::new(0),
        }
    }

    /// Whether the cluster has a committee, or this node has the key of a seat in a future one.
    pub(crate) const fn may_have_committee(&self) -> bool {
        self.distrust.is_some()
    }

    /// Accepts a node as leader again. Returns false if it was accepted already.
    pub(crate) async fn trust(&self, node: aegis_peers::NodeId) -> Result<bool, String> {
        let Some(distrust) = self.distrust.clone() else {
            return Ok(false);
        };
        let cleared = tokio::task::spawn_blocking(move || distrust.clear(node)).await;
        cleared
            .map_err(|error| error.to_string())?
            .map_err(|error| ErrorChain(&error).to_string())
    }

    /// Returns the nodes that this one does not accept as leaders, with the validators' complaint.
    pub(crate) fn distrusted(&self) -> BTreeMap<aegis_peers::NodeId, LeaderFault> {
        let distrust = self.distrust.as_ref();
        distrust
            .map(|distrust| distrust.nodes())
            .unwrap_or_default()
    }

    /// Returns how many of the leader's log entries were refused because their timestamps were too far ahead.
    pub(crate) fn timestamps_refused(&self) -> u64 {
        self.timestamps_refused.load(Ordering::Relaxed)
    }

    pub(crate) fn check_space(&self) -> Result<(), Decline> {
        if !self.store.is_low_on_space() {
            return Ok(());
        }
        Err(Decline::LowSpace {
            free_bytes: self.store.space().map_or(0, |space| space.free_bytes),
            floor_bytes: self.free_floor_bytes,
        })
    }
}

impl Admission for AdmissionControl {
    fn admit(&self, payload: &[u8]) -> Result<(), Decline> {
        self.check_space()?;
        match Entry::decode(payload) {
            Ok(_) => Ok(()),
            Err(error) => {
                tracing::error!(
                    target: targets::ADMISSION, %error,
                    "cannot decode a command that another node forwarded; it may run a newer version"
                );
                Err(Decline::Unreadable)
            }
        }
    }

    fn may_lead(&self, node: aegis_peers::NodeId) -> bool {
        let distrust = self.distrust.as_ref();
        distrust.is_none_or(|distrust| !distrust.contains(node))
    }

    fn stamp_refused(&self) {
        self.timestamps_refused.fetch_add(1, Ordering::Relaxed);
    }
}
