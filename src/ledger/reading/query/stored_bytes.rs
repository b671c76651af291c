//! The size of a space's rows.

use std::ops::ControlFlow;

use crate::indexing::RowKey;
use crate::tables::{Archive, ArchiveError, INDEXED, Index, IndexedRange, ScanOrder, Table, key};
use crate::types::SpaceId;

/// Adds up the keys and values of a space's rows before compression, without the audit log. It reads all of them.
/// Returns `None` while the cluster has no index by space.
pub fn stored_bytes(archive: &dyn Archive, space: &SpaceId) -> Result<Option<u64>, ArchiveError> {
    if !Index::Spaces.is_complete(archive)? {
        return Ok(None);
    }
    let mut bytes = bytes_under(archive, RowKey::Space, &key::of_space(Some(space)))?;
    let mut fault = Ok(());
    for table in INDEXED {
        let mut visit = |row_key: &[u8], value: &[u8]| {
            let found = match (table, RowKey::of(table)) {
                (Table::Proposals | Table::Closings, kind) => bytes_under(archive, kind, row_key),
                (Table::Agents, _) => bytes_of_agent(archive, row_key, value),
                // These rows are counted by their prefixes.
                (_, RowKey::Proposal | RowKey::Space) => Ok(0),
                _ => Ok(size(row_key, value)),
            };
            match found {
                Ok(found) => bytes = bytes.saturating_add(found),
                Err(error) => fault = Err(error),
            }
            if fault.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        };
        let rows = IndexedRange::new(table, &[], None, ScanOrder::Ascending);
        rows.scan(archive, &[Some(space.clone())], &mut visit)?;
    }
    fault.map(|()| Some(bytes))
}

fn bytes_of_agent(archive: &dyn Archive, id: &[u8], record: &[u8]) -> Result<u64, ArchiveError> {
    let summary = archive.get(Table::AgentSummaries, id)?.map_or(0, |summary| size(id, &summary));
    let voter = str::from_utf8(id).ok().and_then(|id| id.parse().ok());
    let votes = voter.map_or(Ok(0), |voter| bytes_under(archive, RowKey::Voter, &key::voter(&voter)))?;
    Ok(size(id, record).saturating_add(summary).saturating_add(votes))
}

/// Adds up the rows with a prefix in all tables with this kind of key.
fn bytes_under(archive: &dyn Archive, kind: RowKey, prefix: &[u8]) -> Result<u64, ArchiveError> {
    let (end, mut bytes) = (key::after_prefix(prefix), 0_u64);
    for table in Table::ALL.into_iter().filter(|table| RowKey::of(*table) == kind) {
        archive.scan(table, prefix, end.as_deref(), ScanOrder::Ascending, &mut |row_key, value| {
            bytes = bytes.saturating_add(size(row_key, value));
            ControlFlow::Continue(())
        })?;
    }
    Ok(bytes)
}

fn size(row_key: &[u8], value: &[u8]) -> u64 {
    u64::try_from(row_key.len().saturating_add(value.len())).unwrap_or(u64::MAX)
}
