//! Admission control: decides which entries a leader refuses, and which nodes this node does not accept as leader.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use aegis_committee::{DistrustedNodes, LeaderFault};
use aegis_ledger::{Command, Entry, EntryProof, Level, query};
use aegis_peers::{ErrorChain, NodeId};
use aegis_raft::{Admission, Decline};
use aegis_storage::Store;

use crate::observe::targets;

/// Refuses writes if the disk is nearly full, if a node could not read them, or if their sender may not give them. Also
/// refuses leaders about which validators have complained.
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
    pub(crate) async fn trust(&self, node: NodeId) -> Result<bool, String> {
        let Some(distrust) = self.distrust.clone() else {
            return Ok(false);
        };
        let cleared = tokio::task::spawn_blocking(move || distrust.clear(node)).await;
        cleared
            .map_err(|error| error.to_string())?
            .map_err(|error| ErrorChain(&error).to_string())
    }

    /// Returns the nodes that this one does not accept as leaders, with the validators' complaint.
    pub(crate) fn distrusted(&self) -> BTreeMap<NodeId, LeaderFault> {
        let distrust = self.distrust.as_ref();
        distrust
            .map(|distrust| distrust.nodes())
            .unwrap_or_default()
    }

    /// Returns how many of the leader's log entries were refused because their timestamps were too far ahead.
    pub(crate) fn timestamps_refused(&self) -> u64 {
        self.timestamps_refused.load(Ordering::Relaxed)
    }

    fn may_forward(&self, from: NodeId, command: &Command) -> bool {
        match command {
            // A leader submits these itself. A level that it does not know would stop it.
            Command::Restored { .. } | Command::RaiseLevel { .. } => false,
            Command::ReportCleaning { node, .. } if *node != from.get() => false,
            _ if command.level() == Level::One => true,
            // Nodes with an older version would stop at a command above the cluster's level.
            _ => query::core(&self.store.view()).is_ok_and(|core| command.level() <= core.level),
        }
    }

    pub(crate) fn has_lost_files(&self) -> bool {
        self.store.lost_file().is_some()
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
    fn admit(&self, from: NodeId, payload: &[u8]) -> Result<(), Decline> {
        // The sender tries again, and by then another node may lead.
        if self.has_lost_files() {
            return Err(Decline::Busy);
        }
        self.check_space()?;
        let entry = Entry::decode(payload).map_err(|error| {
            tracing::error!(
                target: targets::ADMISSION, %error,
                "cannot decode a command that another node forwarded; it may run a newer version"
            );
            Decline::Unreadable
        })?;
        if self.may_forward(from, &entry.command) {
            return Ok(());
        }
        tracing::warn!(
            target: targets::ADMISSION, node = from.get(), kind = entry.command.kind(),
            "refused a command that this node may not forward"
        );
        Err(Decline::Unreadable)
    }

    fn is_false(&self, payload: &[u8]) -> bool {
        let own = self.store.identity().incarnation;
        let is_other_restore = |entry: Entry| matches!(entry.command.proof(), EntryProof::DataFolder { incarnation } if incarnation != own);
        Entry::is_of_system(payload) && Entry::decode(payload).is_ok_and(is_other_restore)
    }

    fn may_lead(&self, node: NodeId) -> bool {
        let distrust = self.distrust.as_ref();
        distrust.is_none_or(|distrust| !distrust.contains(node))
    }

    fn stamp_refused(&self) {
        self.timestamps_refused.fetch_add(1, Ordering::Relaxed);
    }
}
