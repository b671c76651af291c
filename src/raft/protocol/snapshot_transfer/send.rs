//! Sending a snapshot to a follower.

use std::io;
use std::os::unix::fs::FileExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use aegis_peers::{ErrorChain, NodeId, PeerError, Peers};
use aegis_storage::{SaveError, SnapshotFile};
use bytes::Bytes;
use openraft::errors::{NetworkError, StreamingError, Unreachable};
use openraft::raft::SnapshotResponse;

use crate::protocol::rpc_error::rpc_error;
use crate::snapshot::failures::UnwrittenSnapshot;
use crate::snapshot::progress::{SnapshotStalled, while_snapshot_grows};
use crate::snapshot::{RaftSnapshot, SnapshotData, Snapshots, blocking, open};
use crate::submit::Submitter;
use crate::types::{LogId, RaftVote, Types};
use crate::wire::{self, Blob, CHUNK_BYTES, SNAPSHOT, SnapshotAnswer, SnapshotResult, SnapshotStep};

/// Operators filter by this target, so it does not follow the module's path.
const LOG_TARGET: &str = "aegis_raft::snapshot::send";

/// An error while sending a snapshot. openraft retries the transfer.
#[derive(Debug, thiserror::Error)]
enum SendError {
    #[error(transparent)]
    Save(#[from] SaveError),
    #[error(transparent)]
    Stalled(#[from] SnapshotStalled),
    #[error("cannot read the snapshot")]
    Read(#[from] io::Error),
    #[error("the snapshot is empty")]
    Empty,
    #[error("cannot decode the follower's answer")]
    Answer(#[from] wire::WireError),
    #[error("node {to} asks for the snapshot from byte {offset}, but it has only {bytes}")]
    Offset { to: NodeId, offset: u64, bytes: u64 },
    #[error("node {to} did not install the snapshot and asks for it again from byte {offset}")]
    NotInstalled { to: NodeId, offset: u64 },
    #[error("there is no connection to node {to}")]
    NotConnected { to: NodeId },
    #[error("node {to} has refused the snapshot, because too few seats confirm it")]
    Refused { to: NodeId },
    #[error("the leader removes erased texts from its log first")]
    Interrupted,
}

impl From<SendError> for StreamingError<Types> {
    fn from(error: SendError) -> Self {
        match error {
            // openraft waits before it tries again.
            SendError::NotConnected { .. } | SendError::Interrupted => Unreachable::new(&error).into(),
            error => NetworkError::new(&error).into(),
        }
    }
}

/// A failed transfer, with its likely cause.
enum SendFailure {
    /// The file may be damaged: it cannot be read, or the follower has received the whole file and refused it.
    OfFile(StreamingError<Types>),
    /// The follower cannot be reached, or refuses the transfer for another reason.
    OfPeer(StreamingError<Types>),
}

impl From<SendError> for SendFailure {
    fn from(error: SendError) -> Self {
        Self::OfPeer(error.into())
    }
}

impl From<StreamingError<Types>> for SendFailure {
    fn from(error: StreamingError<Types>) -> Self {
        Self::OfPeer(error)
    }
}

/// Counts a transfer as running until this value is dropped.
struct RunningTransfer<'a>(&'a AtomicUsize);

impl<'a> RunningTransfer<'a> {
    fn start(count: &'a AtomicUsize) -> Self {
        count.fetch_add(1, Ordering::Relaxed);
        Self(count)
    }
}

impl Drop for RunningTransfer<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// The source, the target and the settings of a snapshot transfer.
pub(crate) struct Transmission<'a> {
    pub(crate) snapshots: &'a Snapshots,
    pub(crate) peers: &'a Peers,
    pub(crate) submitter: &'a Submitter,
    pub(crate) to: NodeId,
    pub(crate) leader: RaftVote,
    /// Whether the leader reaches a majority without this follower.
    pub(crate) can_commit: bool,
    /// The timeout of each request to the follower, and the longest time for which the file may not grow.
    pub(crate) step_timeout: Duration,
}

impl Transmission<'_> {
    /// Sends a snapshot and waits until the follower has installed it.
    pub(crate) async fn send(self, snapshot: RaftSnapshot) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        // openraft also starts transfers to dead members, again and again. They must not cost a file each.
        let link = self.peers.status(self.to);
        if !link.is_some_and(|link| link.bulk.connected) {
            return Err(SendError::NotConnected { to: self.to }.into());
        }
        let mut interrupted = self.snapshots.interrupted.subscribe();
        let _sending = RunningTransfer::start(&self.snapshots.sending);
        tokio::select! {
            biased;
            _ = interrupted.wait_for(|is_on| *is_on) => Err(SendError::Interrupted.into()),
            sent = self.transfer(snapshot) => sent,
        }
    }

    async fn transfer(&self, snapshot: RaftSnapshot) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let file = self.file_to_send(snapshot).await?;
        let opened = file.clone();
        let opened = blocking(move || open(opened)).await;
        let last = opened.map_err(SendError::from)?.meta.last_log_id.ok_or(SendError::Empty)?;
        match self.send_file(last, &file).await {
            Ok(response) => Ok(response),
            Err(SendFailure::OfPeer(error)) => Err(error),
            Err(SendFailure::OfFile(error)) => {
                self.snapshots.check(file).await;
                Err(error)
            }
        }
    }

    /// Returns a file that the follower can have confirmed. It may be newer than the snapshot that openraft has chosen.
    /// openraft then sends some entries that the follower has already, and the follower skips them.
    async fn file_to_send(&self, chosen: RaftSnapshot) -> Result<SnapshotFile, SendError> {
        let snapshots = self.snapshots;
        let Some(comparison) = snapshots.guard.comparison() else {
            return self.write(chosen.snapshot).await;
        };
        drop(chosen.snapshot);
        let mut confirmable = snapshots.confirmable.lock().await;
        // Another transfer may have written a file meanwhile. Without a majority, each further comparison would cost a timeout.
        if let Some(current) = snapshots.current().await?
            && current.meta.last_log_id >= chosen.meta.last_log_id
            && let SnapshotData::File(file) = current.snapshot
            && *confirmable == Some(file.digest)
        {
            return Ok(file);
        }
        let mut compared = snapshots.compared.subscribe();
        if self.can_commit
            && let Err(error) =
                self.submitter.submit(vec![comparison], Bytes::new()).await.and_then(|mut results| results.remove(0))
        {
            tracing::info!(target: LOG_TARGET, %error, "cannot commit a comparison, so the snapshot has the applied tables");
        }
        // The first result is an error if the channel has dropped an older view.
        let view = compared.try_recv().or_else(|_| compared.try_recv());
        drop(compared);
        let view = view.unwrap_or_else(|_| snapshots.store.view());
        let file = self.write(SnapshotData::View(view)).await?;
        *confirmable = Some(file.digest);
        Ok(file)
    }

    /// Returns the file of a snapshot, and records for the node's status if it cannot be written.
    async fn write(&self, data: SnapshotData) -> Result<SnapshotFile, SendError> {
        let snapshots = self.snapshots;
        let folder = snapshots.store.snapshots();
        let written = while_snapshot_grows(folder, self.step_timeout, snapshots.file(data)).await;
        let written = written.map_err(SendError::from).and_then(|file| Ok(file?));
        let failure = written
            .as_ref()
            .err()
            .map(|error| UnwrittenSnapshot { follower: self.to, detail: ErrorChain(error).to_string() });
        snapshots.failures.wrote(failure);
        written
    }

    async fn send_file(&self, last: LogId, file: &SnapshotFile) -> Result<SnapshotResponse<Types>, SendFailure> {
        let (digest, bytes, to) = (file.digest, file.bytes, self.to);
        let file = file.clone();
        let unreadable = |error| SendFailure::OfFile(SendError::Read(error).into());
        let open = blocking(move || file.open()).await.map_err(unreadable)?;
        let open = Arc::new(open);
        let step = async |step: SnapshotStep<'_>| -> Result<SnapshotResult, StreamingError<Types>> {
            let body = wire::encode(&wire::Snapshot::V1 {
                leader: self.leader.into(),
                last: last.into(),
                digest: *digest.as_bytes(),
                step,
            });
            let answer = self.peers.call(to, SNAPSHOT, body, self.step_timeout).await;
            let answer = answer.map_err(|error: PeerError| StreamingError::from(rpc_error(&error)))?;
            let SnapshotAnswer::V1(result) = wire::decode(&answer).map_err(SendError::from)?;
            Ok(result)
        };
        let install = async || match step(SnapshotStep::Install).await {
            Ok(SnapshotResult::SendFrom { offset }) => Err(SendError::NotInstalled { to, offset }.into()),
            result => result.map_err(SendFailure::OfFile),
        };

        let mut result = step(SnapshotStep::Offer { bytes }).await?;
        loop {
            result = match result {
                SnapshotResult::Done { vote } | SnapshotResult::Outvoted { vote } => {
                    return Ok(SnapshotResponse::new(vote.into()));
                }
                SnapshotResult::SendFrom { offset } if offset > bytes => {
                    return Err(SendError::Offset { to, offset, bytes }.into());
                }
                SnapshotResult::SendFrom { offset } if offset == bytes => install().await?,
                SnapshotResult::Installing => install().await?,
                SnapshotResult::Refused => {
                    let mut confirmable = self.snapshots.confirmable.lock().await;
                    confirmable.take_if(|confirmable| *confirmable == digest);
                    return Err(SendError::Refused { to }.into());
                }
                SnapshotResult::SendFrom { offset } => {
                    let piece = read_piece(Arc::clone(&open), offset, bytes).await.map_err(unreadable)?;
                    step(SnapshotStep::Chunk { offset, data: Blob(&piece) }).await?
                }
            };
        }
    }
}

async fn read_piece(file: Arc<std::fs::File>, offset: u64, bytes: u64) -> io::Result<Vec<u8>> {
    let length = usize::try_from(bytes - offset).unwrap_or(usize::MAX).min(CHUNK_BYTES);
    blocking(move || {
        let mut piece = vec![0; length];
        file.read_exact_at(&mut piece, offset)?;
        Ok(piece)
    })
    .await
}
