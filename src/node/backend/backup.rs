//! Saves a snapshot, and streams it to an operator.

use std::io::{self, Read};
use std::sync::Arc;
use std::time::Instant;

use aegis_api::{SnapshotError, SnapshotStream};
use aegis_ledger::LogIndex;
use aegis_storage::Store;
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};
use tokio::sync::Semaphore;

use super::retry::BUSY_RETRY;
use crate::observe::metrics::snapshot_written;

/// The most bytes that are read from the file at once.
const PIECE_BYTES_MAX: u64 = 256 << 10;

pub(super) struct Backups {
    store: Store,
    /// Allows one snapshot at a time, since each reads the whole state.
    permits: Arc<Semaphore>,
}

impl Backups {
    pub(super) fn new(store: Store) -> Self {
        let permits = Arc::new(Semaphore::new(1));
        Self { store, permits }
    }

    pub(super) async fn snapshot(&self) -> Result<SnapshotStream, SnapshotError> {
        let permit =
            Arc::clone(&self.permits)
                .try_acquire_owned()
                .map_err(|_| SnapshotError::Busy {
                    retry_after: BUSY_RETRY,
                })?;
        let store = self.store.clone();
        let saved = tokio::task::spawn_blocking(move || {
            // Hold the permit until the file is written, even if the client disconnects.
            let _permit = permit;
            let began = Instant::now();
            let view = store.view();
            let (file, _) = store
                .snapshots()
                .save(&view)
                .map_err(|error| error.to_string())?;
            let open = file.open().map_err(|error| error.to_string())?;
            snapshot_written(began.elapsed());
            Ok::<_, String>((file, open))
        });
        let (file, open) = saved
            .await
            .map_err(|error| SnapshotError::Failed {
                reason: error.to_string(),
            })?
            .map_err(|reason| SnapshotError::Failed { reason })?;
        Ok(SnapshotStream {
            len: file.bytes,
            digest: file.digest,
            index: LogIndex(file.index),
            stream: pieces(open, file.bytes),
        })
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
        for len in [
            1,
            2,
            PIECE_BYTES_MAX,
            PIECE_BYTES_MAX + 1,
            3 * PIECE_BYTES_MAX,
        ] {
            let stream = pieces(io::repeat(7).take(len), len);
            let sizes: Vec<usize> = stream
                .map_ok(|piece| piece.len())
                .try_collect()
                .await
                .unwrap();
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
