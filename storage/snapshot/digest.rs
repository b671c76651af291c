//! The digest of the tables, with which nodes compare them.
//!
//! It covers the cluster, its incarnation, the applied position and the records of all tables. Unlike the digest of a
//! snapshot file, it does not depend on the compression.

use std::ops::ControlFlow;

use aegis_crypto::{Digest, Hasher};
use aegis_ledger::{ArchiveError, Table};
use sha2::{Digest as _, Sha256};

use super::{CHUNK_BYTES, SnapshotHeader};
use crate::view::StoreView;

/// Hashes records in the order of a snapshot.
#[derive(Default)]
pub struct TablesHasher(Sha256);

impl TablesHasher {
    pub fn record(&mut self, table: Table, key: &[u8], value: &[u8]) {
        self.0.update([table.id()]);
        for field in [key, value] {
            self.0.update((field.len() as u64).to_be_bytes());
            self.0.update(field);
        }
    }

    pub fn of_rows(self) -> Digest {
        Digest::from_bytes(self.0.finalize().into())
    }

    pub(super) fn finish(self, header: &SnapshotHeader) -> Digest {
        Hasher::tagged("aegis/tables/1")
            .digest(&header.cluster_id)
            .u64(header.incarnation)
            .u64(header.applied.index)
            .bytes(&header.applied.bytes)
            .digest(&self.of_rows())
            .finish()
    }
}

/// Returns the digest of a view's tables. Calls `pause` after every 256 KiB, so that the caller can leave time to other
/// work. Returns `None` if `pause` breaks, or if no entry was applied yet.
pub fn tables_digest(
    view: &StoreView,
    mut pause: impl FnMut() -> ControlFlow<()>,
) -> Result<Option<Digest>, ArchiveError> {
    let Some(header) = SnapshotHeader::of(view)? else {
        return Ok(None);
    };
    let mut hasher = TablesHasher::default();
    let (mut bytes, mut flow) = (0, ControlFlow::Continue(()));
    for table in Table::ALL {
        view.reader().scan_once(table, &mut |key, value| {
            hasher.record(table, key, value);
            bytes += key.len() + value.len();
            if bytes >= CHUNK_BYTES {
                (bytes, flow) = (0, pause());
            }
            flow
        })?;
        if flow.is_break() {
            return Ok(None);
        }
    }
    Ok(Some(hasher.finish(&header)))
}
