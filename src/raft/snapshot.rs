//! Snapshots of the tables. A snapshot is only a view of the database, and is written to a file only when a follower
//! needs it.
//!
//! The tables on disk always contain all applied entries. So this node's own snapshot costs nothing, and the log before
//! it can be purged. Only a follower that lacks purged entries needs a file. While a file is being sent, no newer
//! snapshot is taken, so the entries after the snapshot stay in the log for the follower.
//!
//! A file counts as this node's snapshot only if this node has applied the entries that the file covers. A file that
//! was received but never installed must not be used at the next start, because it may contradict the log.

pub(crate) mod failures;
pub(crate) mod guard;
pub(crate) mod progress;

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use aegis_crypto::Digest;
use aegis_storage::{SaveError, SnapshotFile, SnapshotHeader, SnapshotReader, Store, StoreView};
use openraft::type_config::alias::{SnapshotMetaOf, SnapshotOf};
use openraft::{RaftSnapshotBuilder, Snapshot};
use tokio::sync::{Mutex, broadcast, watch};
use tokio::task::spawn_blocking;

use crate::log::disk::{AppliedState, CorruptionError};
use crate::observer::Observer;
use crate::snapshot::failures::TransferFailures;
use crate::snapshot::guard::{Installation, SnapshotGuard};
use crate::types::Types;

/// The data of a snapshot, in the form that openraft receives.
pub(crate) enum SnapshotData {
    /// The tables of this node as they were at the snapshot's position.
    View(StoreView),
    /// A complete file.
    File(SnapshotFile),
    /// A file from the leader that the guard has accepted.
    Received(SnapshotFile, Box<dyn Installation>),
}

pub(crate) type RaftSnapshot = SnapshotOf<Types, SnapshotData>;

/// If the log has this many entries, it is purged even if a follower still needs them.
pub(crate) const ENTRIES_HELD_MAX: u64 = 1_000_000;

/// The snapshots of this node. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Snapshots {
    pub(crate) store: Store,
    observer: Arc<dyn Observer>,
    /// Locked while a file is written, so the next caller can use the same file instead of writing another one.
    writing: Arc<Mutex<()>>,
    /// The number of transfers to followers in progress.
    pub(crate) sending: Arc<AtomicUsize>,
    /// While this is true, all transfers fail.
    pub(crate) interrupted: watch::Sender<bool>,
    pub(crate) guard: Arc<dyn SnapshotGuard>,
    /// Passes the tables at each comparison to the transfers that wait for one.
    pub(crate) compared: broadcast::Sender<StoreView>,
    /// The last file that this process has written for followers, unless one of them has refused it. Other files, such
    /// as those for operators' backups, are from positions for which no node has a digest.
    pub(crate) confirmable: Arc<Mutex<Option<Digest>>>,
    pub(crate) failures: TransferFailures,
}

pub(crate) struct TransferInterruption<'s>(&'s watch::Sender<bool>);

impl Drop for TransferInterruption<'_> {
    fn drop(&mut self) {
        self.0.send_replace(false);
    }
}

impl Snapshots {
    pub(crate) fn new(store: Store, guard: Arc<dyn SnapshotGuard>, observer: Arc<dyn Observer>) -> Self {
        Self {
            store,
            observer,
            writing: Arc::default(),
            sending: Arc::default(),
            interrupted: watch::Sender::new(false),
            guard,
            compared: broadcast::Sender::new(1),
            confirmable: Arc::default(),
            failures: TransferFailures::default(),
        }
    }

    /// Passes the present tables to the guard, and to the transfers that wait for a comparison.
    pub(crate) fn compare(&self) {
        let view = self.store.view();
        // Sending fails if no transfer waits.
        self.compared.send(view.clone()).ok();
        self.guard.compare(view);
    }

    /// Makes all transfers fail until the result is dropped, and waits for the file that one of them may be writing.
    pub(crate) async fn interrupt_transfers(&self) -> TransferInterruption<'_> {
        self.interrupted.send_replace(true);
        let interruption = TransferInterruption(&self.interrupted);
        drop(self.writing.lock().await);
        interruption
    }

    /// Returns a builder for a snapshot of the current state, or `None` while a snapshot is being sent to a follower.
    pub(crate) fn builder(&self) -> Option<SnapshotBuilder> {
        (!self.is_log_held()).then(|| self.required_builder())
    }

    /// Returns a builder for a snapshot of the current state, even while a snapshot is being sent.
    pub(crate) fn required_builder(&self) -> SnapshotBuilder {
        SnapshotBuilder(self.store.view())
    }

    /// Returns true if the log must not be purged, because a snapshot is being sent to a follower that will then need
    /// the log.
    pub(crate) fn is_log_held(&self) -> bool {
        let bounds = self.store.log_bounds();
        let entries = bounds.first.zip(bounds.last).map_or(0, |(first, last)| last.saturating_sub(first));
        self.sending.load(Ordering::Relaxed) > 0 && entries < ENTRIES_HELD_MAX
    }

    /// Returns the newest snapshot file after which the log is complete. If there is none, returns a view of the
    /// current state.
    pub(crate) async fn current(&self) -> io::Result<Option<RaftSnapshot>> {
        let store = self.store.clone();
        blocking(move || {
            let view = store.view();
            let Some(applied) = view.applied().map_err(io::Error::other)? else {
                return Ok(None);
            };
            let first = store.log_bounds().first;
            for file in store.snapshots().list()?.into_iter().rev() {
                let log_continues = first.is_some_and(|first| first <= file.index + 1);
                if file.index > applied.index || !log_continues {
                    continue;
                }
                match open(file.clone()) {
                    Ok(snapshot) => return Ok(Some(snapshot)),
                    Err(error) => rename_damaged(&store, &file, &error),
                }
            }
            of_view(view).map(Some)
        })
        .await
    }

    /// Verifies a whole file, and renames it if it is damaged. The next follower then gets a new file, which is written
    /// from the tables.
    pub(crate) async fn check(&self, file: SnapshotFile) {
        let store = self.store.clone();
        let checked = spawn_blocking(move || {
            if let Err(error) = aegis_storage::verify(&file.path) {
                rename_damaged(&store, &file, &error);
            }
        });
        if let Err(error) = checked.await {
            tracing::error!(%error, "could not check a snapshot file");
        }
    }

    /// Returns the file of a snapshot. If the snapshot is only a view, writes the file first.
    pub(crate) async fn file(&self, data: SnapshotData) -> Result<SnapshotFile, SaveError> {
        let view = match data {
            SnapshotData::File(file) | SnapshotData::Received(file, _) => return Ok(file),
            SnapshotData::View(view) => view,
        };
        let writing = Arc::clone(&self.writing).lock_owned().await;
        let (store, observer) = (self.store.clone(), Arc::clone(&self.observer));
        let written = spawn_blocking(move || {
            // The thread goes on if the caller gives up, and the next attempt must not start another one beside it.
            let _writing = writing;
            let index = view.applied()?.ok_or(SaveError::NothingApplied)?.index;
            let files = store.snapshots().list()?;
            if let Some(file) = files.into_iter().find(|file| file.index == index) {
                return Ok(file);
            }
            let began = Instant::now();
            let (file, _) = store.snapshots().save(&view)?;
            tracing::info!(index, bytes = file.bytes, "snapshot written for a follower");
            observer.snapshot_written(file.bytes, began.elapsed());
            Ok(file)
        });
        written.await.map_err(io::Error::other)?
    }

    /// Replaces the tables with those of a snapshot.
    pub(crate) async fn install(&self, meta: &SnapshotMetaOf<Types>, data: SnapshotData) -> io::Result<()> {
        // openraft installs only snapshots that a leader has sent.
        let SnapshotData::Received(file, installation) = data else {
            return Err(io::Error::other(OwnSnapshot));
        };
        let (store, bytes) = (self.store.clone(), file.bytes);
        let info = blocking(move || {
            installation.begin()?;
            let info = store.install(&file.path).map_err(io::Error::other)?;
            installation.complete()?;
            Ok(info)
        });
        let info = info.await?;
        let found = meta_of(&info.header).map_err(io::Error::other)?;
        if found.last_log_id != meta.last_log_id {
            let (expected, found) = (format!("{:?}", meta.last_log_id), format!("{:?}", found.last_log_id));
            return Err(io::Error::other(OtherPosition { expected, found }));
        }
        tracing::info!(index = info.header.applied.index, bytes, "snapshot installed");
        Ok(())
    }
}

#[derive(Debug, thiserror::Error)]
#[error("the snapshot has the position {found}, but {expected} was announced")]
struct OtherPosition {
    expected: String,
    found: String,
}

/// The error if openraft asks a node to install a snapshot of its own state.
#[derive(Debug, thiserror::Error)]
#[error("a snapshot of this node's own tables cannot be installed")]
struct OwnSnapshot;

/// Builds one snapshot from a view of the database. Later writes do not change the view.
pub(crate) struct SnapshotBuilder(StoreView);

impl RaftSnapshotBuilder<Types> for SnapshotBuilder {
    type SnapshotData = SnapshotData;

    async fn build_snapshot(&mut self) -> io::Result<RaftSnapshot> {
        of_view(self.0.clone())
    }
}

/// Returns the snapshot of a view. The snapshot is empty if no entry was applied yet.
fn of_view(view: StoreView) -> io::Result<RaftSnapshot> {
    let applied = view.applied().map_err(io::Error::other)?;
    let state = AppliedState::decode(applied.as_ref()).map_err(io::Error::other)?;
    Ok(Snapshot { meta: state.into_meta(), snapshot: SnapshotData::View(view) })
}

pub(crate) fn meta_of(header: &SnapshotHeader) -> Result<SnapshotMetaOf<Types>, CorruptionError> {
    AppliedState::decode(Some(&header.applied)).map(AppliedState::into_meta)
}

/// Opens a complete file, and reads and checks its header.
pub(crate) fn open(file: SnapshotFile) -> io::Result<RaftSnapshot> {
    let reader = SnapshotReader::new(file.open()?).map_err(io::Error::other)?;
    let meta = meta_of(reader.header()).map_err(io::Error::other)?;
    Ok(Snapshot { meta, snapshot: SnapshotData::File(file) })
}

fn rename_damaged(store: &Store, file: &SnapshotFile, error: &dyn std::error::Error) {
    let path = file.path.display();
    match store.snapshots().rename_damaged(file) {
        Ok(()) => {
            tracing::error!(%path, %error, "a snapshot file is damaged and was renamed to `damaged`")
        }
        Err(failed) => {
            tracing::error!(%path, %error, %failed, "a snapshot file is damaged and could not be renamed; delete it");
        }
    }
}

pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> io::Result<T> {
    spawn_blocking(work).await.map_err(io::Error::other)?
}
