//! Finds the people who count for the quorum of a meeting, and those who would once they join.

use std::collections::BTreeSet;

use super::rows::Rows;
use crate::memory::space_of_agent;
use crate::people::{InvitationPurpose, InvitationsRecord};
use crate::tables::{AgentRecord, AgentSummary, Archive, ArchiveError, Record, key};
use crate::types::{AgentId, Role, SpaceId};

const PAGE: usize = 1_000;

/// Returns the agents of a space that `select` picks from a table whose keys are their ids.
fn selected<R: Record>(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    select: impl Fn(R) -> Option<AgentId>,
) -> Result<BTreeSet<AgentId>, ArchiveError> {
    let prefix = space.map(|it| key::agent(&it.first_agent())).unwrap_or_default();
    let (mut found, mut after) = (BTreeSet::new(), None::<Vec<u8>>);
    loop {
        let rows = Rows::under(R::TABLE, &prefix, after.as_deref());
        let page = rows.page(archive, PAGE, |key, value| Ok((key.to_vec(), select(R::decode(value)?))))?;
        for id in page.items {
            if space.is_some() || space_of_agent(archive, &id)?.is_none() {
                found.insert(id);
            }
        }
        after = page.next;
        if after.is_none() {
            return Ok(found);
        }
    }
}

pub fn voting_members(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    has_committee: bool,
) -> Result<BTreeSet<AgentId>, ArchiveError> {
    selected(archive, space, |record: AgentRecord| {
        let agent = AgentSummary::from(&record);
        let votes = agent.departure_cause().is_none() && !agent.is_guest();
        (votes && (agent.is_attested || !has_committee)).then_some(record.id)
    })
}

/// An invitation that has expired counts too, since its person is still missing.
pub fn invited_voters(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<BTreeSet<AgentId>, ArchiveError> {
    selected(archive, space, |record: InvitationsRecord| {
        let open = record.invitations.last().filter(|it| it.end.is_none())?;
        (open.purpose == InvitationPurpose::Join && open.role >= Role::Member).then_some(record.agent)
    })
}
