//! Queries on invitations.

use super::rows::{Page, Rows};
use crate::people::InvitationsRecord;
use crate::tables::{Archive, ArchiveError, Record as _, Table, key};
use crate::types::AgentId;

/// Returns the invitations of an agent, or `None` if none was recorded.
pub fn invitations_of(archive: &dyn Archive, id: &AgentId) -> Result<Option<InvitationsRecord>, ArchiveError> {
    let record = InvitationsRecord::read(archive, id)?;
    Ok(record.filter(|record| !record.invitations.is_empty()))
}

/// Lists the invitations of all agents, sorted by id. The list begins after `after`.
pub fn invitations(
    archive: &dyn Archive,
    after: Option<&AgentId>,
    limit: usize,
) -> Result<Page<InvitationsRecord, AgentId>, ArchiveError> {
    let rows = Rows::under(Table::Invitations, &[], after.map(key::agent).as_deref());
    rows.page(archive, limit, |_, value| {
        let record = InvitationsRecord::decode(value)?;
        let is_listed = !record.invitations.is_empty();
        Ok((record.agent.clone(), is_listed.then_some(record)))
    })
}
