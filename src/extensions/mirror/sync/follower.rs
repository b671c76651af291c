//! The owner of the copy.

use std::sync::Arc;
use std::time::Instant;

use aegis_crypto::SecretKey;
use aegis_crypto::note::NoteKey;
use aegis_verify::{BundleVerifier, Epochs};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::error::{SyncError, SyncResult};
use crate::gossip::{GossipHandle, HeldHistory, MirrorUrl};
use crate::settings::MirrorSettings;
use crate::state::{CopyState, SyncProgress};
use crate::store::folder::MirrorFolder;
use crate::store::tree::TreeGrowth;

/// The most closings whose files become durable together.
pub(super) const BATCH_ITEMS_MAX: usize = 256;
/// A step with fewer items than this shows no progress.
const PROGRESS_ITEMS_MIN: u64 = 10;

pub(crate) struct Follower {
    pub(crate) settings: Arc<MirrorSettings>,
    /// The committees that are trusted without a certificate.
    pub(crate) first: Epochs,
    pub(crate) verifier: BundleVerifier,
    pub(crate) folder: MirrorFolder,
    pub(crate) cosigner: (NoteKey, SecretKey),
    pub(crate) gossip: GossipHandle,
    pub(crate) public_url: Option<MirrorUrl>,
    pub(crate) network: NetworkWaiter,
    pub(crate) state: CopyState,
    pub(crate) published: watch::Sender<Arc<CopyState>>,
    /// When the lists are next read from their beginning.
    pub(crate) reread_at: Instant,
    /// Entries from the source whose download was interrupted.
    pub(crate) growth: Option<TreeGrowth>,
    /// Whether the mirror gives its neighbours time to fetch a new bundle first.
    pub(crate) is_patient: bool,
}

/// Lets the follower's thread wait for the network.
#[derive(Clone)]
pub(crate) struct NetworkWaiter {
    pub(crate) runtime: Handle,
    pub(crate) stop: CancellationToken,
}

impl NetworkWaiter {
    /// Fails if the mirror stops first.
    pub(super) fn wait<T>(&self, work: impl Future<Output = T>) -> SyncResult<T> {
        let done = self.runtime.block_on(self.stop.run_until_cancelled(work));
        done.ok_or(SyncError::Stopped)
    }

    pub(super) fn check_running(&self) -> SyncResult<()> {
        if self.stop.is_cancelled() { Err(SyncError::Stopped) } else { Ok(()) }
    }
}

impl Follower {
    /// Shows the state to the server.
    pub(crate) fn publish(&self) {
        self.published.send_replace(Arc::new(self.state.clone()));
    }

    /// Shows the checkpoints to the server, and then to the neighbours, which will ask the server about them.
    pub(crate) fn publish_histories(&self) {
        self.publish();
        let held = self
            .state
            .incarnations()
            .filter_map(|copy| Some(HeldHistory { signed: copy.history.clone()?, tree: Arc::new(copy.tree.clone()) }));
        self.gossip.hold(held.collect());
    }

    /// Finds out which neighbours answer, and compares the checkpoint with theirs.
    pub(crate) fn exchange_with_neighbours(&self) -> SyncResult<()> {
        self.network.wait(self.gossip.exchange_with_all())
    }

    /// Works on some items, whose changes become durable together. The caller reports them afterwards.
    pub(super) fn in_batch<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        mut work: impl FnMut(&mut Self, T) -> SyncResult<()>,
    ) -> SyncResult<()> {
        let done = items.into_iter().try_for_each(|item| {
            self.network.check_running()?;
            self.folder.incoming.begin_item();
            work(self, item)
        });
        self.folder.incoming.commit()?;
        done
    }

    pub(super) fn report_progress(&mut self, what: &'static str, done: u64, total: u64) {
        let progress = SyncProgress { what, done, total };
        self.state.progress = (total >= PROGRESS_ITEMS_MIN).then_some(progress);
        self.publish();
    }
}
