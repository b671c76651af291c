//! The tables of a snapshot in a temporary folder, to which later log entries can be applied.

use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use aegis_ledger::Change;

use super::install::fill;
use super::{RestoreError, SnapshotReader};
use crate::applied::Applied;
use crate::create::NewFolder;
use crate::generation::Generation;
use crate::identity::Identity;
use crate::state::StateBatch;
use crate::view::StoreView;

/// The folder stays marked as incomplete, so no node can open it.
pub struct ReplayTables(Arc<Generation>);

impl ReplayTables {
    /// `dir` must be missing or empty.
    pub fn create(snapshot: impl Read, dir: &Path) -> Result<Self, RestoreError> {
        let reader = SnapshotReader::new(snapshot)?;
        let header = reader.header().clone();
        let identity =
            Identity { cluster_id: header.cluster_id, node_id: 1, incarnation: header.incarnation, store_id: [0; 16] };
        let database = Arc::new(NewFolder::begin(dir, 0)?.create_database(&identity)?);
        let generation = Generation::of(database, 0).expect("a new folder has generation zero");
        fill::<RestoreError>(&generation, reader)?;
        let tables = Self(Arc::new(generation));
        tables.write(&[], &header.applied).map(|()| tables)
    }

    pub fn write(&self, changes: &[Change], applied: &Applied) -> Result<(), RestoreError> {
        StateBatch::new(&self.0, changes, applied)?.write(&self.0)?;
        Ok(())
    }

    pub fn view(&self) -> StoreView {
        StoreView::of(Arc::clone(&self.0))
    }
}
