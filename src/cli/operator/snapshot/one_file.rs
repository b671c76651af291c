//! Writes the parts of a backup into one file, as they arrive.

use std::io::{self, Write as _};
use std::mem;

use aegis_offline::{BackupHead, BackupPart, BackupWriter};
use jiff::Timestamp;

use super::filter::{FilteredFile, PieceSink};
use super::source::SnapshotSource;
use crate::terminal::failure::Failure;

pub(super) struct OneFile {
    encoded: BackupWriter<Vec<u8>>,
    file: FilteredFile,
}

impl OneFile {
    pub(super) fn new(file: FilteredFile, source: &SnapshotSource) -> Self {
        let head = BackupHead {
            cluster_id: source.status.cluster_id,
            incarnation: source.status.incarnation,
            index: source.index_min,
            saved_at: Timestamp::now(),
            stale: source.is_stale,
            unapplied: 0,
        };
        Self { encoded: in_memory(BackupWriter::new(Vec::new(), &head)), file }
    }

    /// Adds what `write` puts as a part. If `write` fails, the part is marked, and the file stays usable. The outer error
    /// means that the file is broken.
    pub(super) async fn add<T>(
        &mut self,
        part: BackupPart,
        write: impl AsyncFnOnce(&mut Self) -> Result<T, Failure>,
    ) -> Result<Result<T, Failure>, Failure> {
        in_memory(self.encoded.begin(part));
        let written = write(self).await;
        in_memory(self.encoded.end(written.is_ok()));
        if self.file.is_broken() { written.map(Ok) } else { Ok(written) }
    }

    pub(super) async fn finish(mut self) -> Result<(), Failure> {
        self.file.put(&in_memory(self.encoded.finish())).await?;
        self.file.finish().await
    }
}

impl PieceSink for OneFile {
    async fn put(&mut self, piece: &[u8]) -> Result<(), Failure> {
        in_memory(self.encoded.write_all(piece));
        self.file.put(&mem::take(self.encoded.output())).await
    }
}

fn in_memory<T>(written: io::Result<T>) -> T {
    written.expect("a vector takes all bytes")
}
