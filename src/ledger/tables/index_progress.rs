//! The indexes, and how far the rows from before their level have been added to them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::tables::{Archive, ArchiveError, INDEXED, Record, Table, record};
use crate::types::Level;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Index {
    /// [`Table::SpaceIndex`].
    Spaces,
    /// [`Table::ProposalIndex`] and [`Table::EventIndex`].
    Proposals,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum IndexProgress {
    /// The index may lack the rows from this key on, and those of tables with a higher id.
    Before {
        table: u8,
        key: Vec<u8>,
    },
    Complete,
}

record!(IndexProgress in IndexProgress, "progress of an index", Index::key(index: Index));

impl Index {
    pub(crate) const ALL: [Self; 2] = [Self::Spaces, Self::Proposals];

    fn key(self) -> Vec<u8> {
        match self {
            Self::Spaces => Vec::new(),
            Self::Proposals => vec![Table::ProposalIndex.id()],
        }
    }

    pub(crate) const fn exists_at(self, level: Level) -> bool {
        match self {
            Self::Spaces => level.indexes_spaces(),
            Self::Proposals => level.indexes_proposals(),
        }
    }

    /// The tables from which the index follows, in the order of their ids.
    pub(crate) const fn sources(self) -> &'static [Table] {
        match self {
            Self::Spaces => &INDEXED,
            Self::Proposals => &[Table::Proposals, Table::Events],
        }
    }

    pub(crate) fn complete(archive: &dyn Archive) -> Result<BTreeSet<Self>, ArchiveError> {
        let complete = |index: Self| index.is_complete(archive).map(|is| is.then_some(index)).transpose();
        Self::ALL.into_iter().filter_map(complete).collect()
    }

    pub(crate) fn is_complete(self, archive: &dyn Archive) -> Result<bool, ArchiveError> {
        Ok(IndexProgress::read(archive, self)? == Some(IndexProgress::Complete))
    }
}
