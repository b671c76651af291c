//! Sends the log or a snapshot to an operator. A snapshot comes from a view of the tables, or from a file if its length is needed first.

use std::io::{self, BufWriter, Read, Write};
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_api::{LiveSnapshot, SnapshotError, SnapshotStream};
use aegis_ledger::LogIndex;
use aegis_peers::ErrorChain;
use aegis_raft::while_snapshot_grows;
use aegis_storage::{SaveError, Store, StoreView, write_snapshot};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

use super::retry::BUSY_RETRY;
use crate::observe::metrics::snapshot_written;
use crate::observe::targets;
use crate::stopped::{LOG_FILE_BYTES, LogFile};

/// The most bytes that are read from the file at once.
const PIECE_BYTES_MAX: u64 = 256 << 10;
/// The most snapshots that are sent from views at the same time. Each goes at the pace of its client, so one slow client
/// must not block the next backup.
const LIVE_MAX: usize = 2;
/// The most log files that are read at the same time.
const LOG_FILES_MAX: usize = 2;
/// The most pieces of a snapshot that wait for the client.
const PIECES_WAITING_MAX: usize = 4;
/// A request fails if the file of its snapshot does not grow for this long.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) struct Backups {
    store: Store,
    /// Allows one file at a time, since each reads the whole state.
    files: Arc<Semaphore>,
    live: Arc<Semaphore>,
    logs: Arc<Semaphore>,
}

impl Backups {
    pub(super) fn new(store: Store) -> Self {
        let permits = |count| Arc::new(Semaphore::new(count));
        Self { store, files: permits(1), live: permits(LIVE_MAX), logs: permits(LOG_FILES_MAX) }
    }

    /// Returns `None` if the entry after `after` was purged.
    pub(super) async fn log_file(&self, after: u64, until: u64) -> Result<Option<Bytes>, SnapshotError> {
        let (permit, store) = (permit(&self.logs)?, self.store.clone());
        let read = move || -> anyhow::Result<_> {
            let (_permit, view) = (permit, store.view());
            // Only applied entries are known to be committed.
            let last = view.applied()?.map_or(0, |it| it.index).min(until);
            let records = if after < last { store.read_log(after + 1..last + 1, LOG_FILE_BYTES)? } else { Vec::new() };
            if after < last && records.first().is_none_or(|it| it.index != after + 1) {
                return Ok(None);
            }
            Ok(Some(LogFile::of(&view, after, records)?.encode().0.into()))
        };
        let read = tokio::task::spawn_blocking(read).await.map_err(failed)?;
        read.map_err(|error| SnapshotError::Failed { reason: format!("{error:#}") })
    }

    pub(super) async fn snapshot(&self) -> Result<SnapshotStream, SnapshotError> {
        let permit = permit(&self.files)?;
        let store = self.store.clone();
        let saving = tokio::task::spawn_blocking(move || {
            // Hold the permit until the file is written, even if the client disconnects.
            let _permit = permit;
            let began = Instant::now();
            let (file, _) = store.snapshots().save(&store.view())?;
            let open = file.open()?;
            snapshot_written(began.elapsed());
            Ok::<_, SaveError>((file, open))
        });
        let saved = while_snapshot_grows(self.store.snapshots(), STALL_TIMEOUT, saving).await;
        let (file, open) = saved.map_err(failed)?.map_err(failed)?.map_err(failed)?;
        Ok(SnapshotStream {
            len: file.bytes,
            digest: file.digest,
            index: LogIndex(file.index),
            stream: pieces(open, file.bytes),
        })
    }

    pub(super) fn live_snapshot(&self) -> Result<LiveSnapshot, SnapshotError> {
        let permit = permit(&self.live)?;
        let view = self.store.view();
        let applied = view.applied().map_err(failed)?.ok_or(SaveError::NothingApplied).map_err(failed)?;
        let (sender, mut receiver) = mpsc::channel(PIECES_WAITING_MAX);
        tokio::task::spawn_blocking(move || {
            send_view(&view, &sender);
            // The client sees the end only after this, so its next request is not refused.
            drop(permit);
        });
        Ok(LiveSnapshot {
            index: LogIndex(applied.index),
            stream: stream::poll_fn(move |context| receiver.poll_recv(context)).boxed(),
        })
    }
}

fn permit(permits: &Arc<Semaphore>) -> Result<OwnedSemaphorePermit, SnapshotError> {
    let permit = Arc::clone(permits).try_acquire_owned();
    permit.map_err(|_| SnapshotError::Busy { retry_after: BUSY_RETRY })
}

fn failed(error: impl std::error::Error + 'static) -> SnapshotError {
    SnapshotError::Failed { reason: ErrorChain(&error).to_string() }
}

/// Blocks until the snapshot is sent, or the connection has ended. The server ends one whose client stops reading.
fn send_view(view: &StoreView, client: &mpsc::Sender<io::Result<Bytes>>) {
    let began = Instant::now();
    match write_snapshot(view, BufWriter::new(PieceSender(client))) {
        Ok(_) => snapshot_written(began.elapsed()),
        Err(error) => {
            let error = ErrorChain(&error).to_string();
            tracing::warn!(target: targets::BACKEND, error, "could not send a whole snapshot to an operator");
            // Sending fails if the client has gone.
            client.blocking_send(Err(io::Error::other(error))).ok();
        }
    }
}

struct PieceSender<'a>(&'a mpsc::Sender<io::Result<Bytes>>);

impl Write for PieceSender<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let sent = self.0.blocking_send(Ok(Bytes::copy_from_slice(bytes)));
        sent.map_err(|_| io::Error::other("the connection to the client has ended"))?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Streams a file of `len` bytes to a client. The last byte is a piece of its own, so a connection reads it only after it
/// has sent all others.
fn pieces(file: impl Read + Send + 'static, len: u64) -> BoxStream<'static, io::Result<Bytes>> {
    let unread = stream::try_unfold((file, len), |(mut file, left)| async move {
        let wanted = match left {
            0 => return Ok(None),
            1 => 1,
            _ => PIECE_BYTES_MAX.min(left - 1),
        };
        let read = tokio::task::spawn_blocking(move || {
            let mut piece = vec![0; usize::try_from(wanted).unwrap_or(usize::MAX)];
            file.read_exact(&mut piece)?;
            Ok::<_, io::Error>((piece, file))
        });
        let (piece, file) = read.await.map_err(io::Error::other)??;
        Ok::<_, io::Error>(Some((Bytes::from(piece), (file, left - wanted))))
    });
    unread.boxed()
}

#[cfg(test)]
mod tests {
    use futures::TryStreamExt as _;

    use super::*;

    #[tokio::test]
    async fn the_last_byte_is_a_piece_of_its_own() {
        for len in [1, 2, PIECE_BYTES_MAX, PIECE_BYTES_MAX + 1, 3 * PIECE_BYTES_MAX] {
            let stream = pieces(io::repeat(7).take(len), len);
            let sizes: Vec<usize> = stream.map_ok(|piece| piece.len()).try_collect().await.unwrap();
            assert_eq!(u64::try_from(sizes.iter().sum::<usize>()), Ok(len));
            assert_eq!(sizes.last(), Some(&1), "{len}");
        }
    }

    #[tokio::test]
    async fn a_file_that_is_too_short_is_an_error() {
        let stream = pieces(io::empty(), 9);
        assert!(stream.try_collect::<Vec<_>>().await.is_err());
    }
}
