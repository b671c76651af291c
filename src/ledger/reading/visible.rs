//! A view of the tables for one reader, without the rows that this reader may not see.
//!
//! API responses are made from an [`Archive`]. [`Visible`] is an archive that leaves out the rows of other people's
//! spaces and the answers of [hidden votes](crate::decisions::hidden), so a new route cannot show them by mistake.
//! Everybody sees the counters, the hashes of the audit log, and what all spaces share: the committee, policies,
//! parameters and modules.

use std::borrow::Cow;
use std::ops::ControlFlow;
use std::sync::OnceLock;

use crate::decisions::HiddenAnswerFilter;
use crate::indexing::RowOwner;
use crate::indexing::owner::owner;
use crate::memory::SpaceRecord;
use crate::tables::{
    Archive, ArchiveError, INDEXED, Index, IndexedRange, ScanOrder, Table, Visitor, key, proposal_index, space_index,
};
use crate::texts::rows_after;
use crate::types::{AgentId, SpaceId};

/// With more public spaces than this, a list of all spaces is faster without the index.
const PUBLIC_SPACES_MAX: usize = 64;

/// The access rights of a reader.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReadAccess {
    /// Whether the reader may read all spaces.
    pub all: bool,
    /// The reader's own space, if that is not `default`.
    pub own: Option<SpaceId>,
    /// Whether the reader may not read the space `default`.
    pub is_default_closed: bool,
    /// Whether the reader is an operator, who may list all spaces and see how much they use.
    pub is_operator: bool,
    /// The only space that the reader has asked for, if it asked for one. The inner `None` stands for `default`.
    pub only: Option<Option<SpaceId>>,
    /// The agent that reads, if it is one. It may always read its own ballots.
    pub voter: Option<AgentId>,
}

impl ReadAccess {
    /// The rights of a reader who may read everything.
    pub fn everything() -> Self {
        Self { all: true, ..Self::default() }
    }

    /// Whether the reader may read all spaces, and has asked for all of them.
    pub const fn sees_all(&self) -> bool {
        self.all && self.only.is_none()
    }

    /// Whether to show a space to the reader. `None` stands for `default`.
    pub fn sees(&self, space: Option<&SpaceRecord>) -> bool {
        let id = space.map(|space| &space.id);
        let may_read = match space {
            None => !self.is_default_closed,
            Some(space) => space.is_public || self.own.as_ref() == id,
        };
        let is_requested = self.only.as_ref().is_none_or(|only| only.as_ref() == id);
        (self.all || may_read) && is_requested && space.is_none_or(|space| !space.is_deleted)
    }

    /// Returns the spaces in which the index has all rows that the reader sees, or `None` if the index is of no use.
    pub(super) fn indexed_spaces(&self, archive: &dyn Archive) -> Result<Option<Vec<Option<SpaceId>>>, ArchiveError> {
        if self.sees_all() || !Index::Spaces.is_complete(archive)? {
            return Ok(None);
        }
        if let Some(only) = &self.only {
            return Ok(Some(vec![only.clone()]));
        }
        let limit = PUBLIC_SPACES_MAX.saturating_add(1);
        let public = space_index::first_keys(archive, None, Table::Spaces, limit)?;
        if public.len() > PUBLIC_SPACES_MAX {
            return Ok(None);
        }
        let public = public.iter().filter_map(|id| str::from_utf8(id).ok()?.parse().ok());
        let spaces = public.chain(self.own.clone()).map(Some);
        Ok(Some(spaces.chain((!self.is_default_closed).then_some(None)).collect()))
    }
}

/// The tables as one reader sees them.
pub struct Visible {
    archive: Box<dyn Archive>,
    read_access: ReadAccess,
    /// Whether the deletion of any space was ordered.
    has_deletions: OnceLock<bool>,
}

impl Visible {
    /// A view of `archive` for a reader with these rights.
    pub const fn new(archive: Box<dyn Archive>, read_access: ReadAccess) -> Self {
        Self { archive, read_access, has_deletions: OnceLock::new() }
    }

    /// Returns true if the owners of a table's rows do not matter. Nobody sees a deleted space, but backups need its orders.
    fn shows_all(&self, table: Table) -> Result<bool, ArchiveError> {
        if !self.read_access.sees_all() {
            return Ok(false);
        }
        let has_deletions = match self.has_deletions.get() {
            Some(known) => *known,
            None => {
                let found = !rows_after(&*self.archive, Table::SpaceDeletions, &[], &[], 1)?.is_empty();
                *self.has_deletions.get_or_init(|| found)
            }
        };
        Ok(table == Table::Erasures || !has_deletions)
    }

    /// Removes the answers of hidden votes.
    fn answer_filter(&self) -> HiddenAnswerFilter<'_> {
        HiddenAnswerFilter::new(&*self.archive, self.read_access.voter.as_ref())
    }

    fn shows(&self, owner: &RowOwner) -> Result<bool, ArchiveError> {
        if *owner == RowOwner::Everybody {
            return Ok(true);
        }
        let space = owner.space(&*self.archive)?;
        Ok(self.read_access.sees(space.as_ref()))
    }
}

/// The common prefix of the keys that belong to one space, in a table that is ordered by agent ids. `None` for other
/// tables and for agents of `default`, whose keys have no common prefix.
#[expect(clippy::wildcard_enum_match_arm, reason = "it only lets readers skip rows")]
fn space_prefix(table: Table, owner: &RowOwner, key: &[u8]) -> Option<Vec<u8>> {
    let RowOwner::Agent(id) = owner else {
        return None;
    };
    let first = id.space()?.first_agent();
    let head = match table {
        Table::VotesByVoter => key.get(..2)?,
        Table::Agents | Table::AgentSummaries | Table::Invitations => &[],
        _ => return None,
    };
    Some([head, first.as_str().as_bytes()].concat())
}

impl Archive for Visible {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        let Some(value) = self.archive.get(table, key)? else {
            return Ok(None);
        };
        if table == Table::ProposalIndex
            && let Some(spaces) = self.read_access.indexed_spaces(&*self.archive)?
        {
            return proposal_index::row_within(&*self.archive, &spaces, key, &value);
        }
        if !self.shows_all(table)? && !self.shows(&owner(table, key, &value)?)? {
            return Ok(None);
        }
        let shown = self.answer_filter().show(table, key, &value)?;
        Ok(shown.map(Cow::into_owned))
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        if table == Table::ProposalIndex
            && let Some(spaces) = self.read_access.indexed_spaces(&*self.archive)?
        {
            let mut fault = Ok(());
            self.archive.scan(table, from, to, order, &mut |key, value| match proposal_index::row_within(
                &*self.archive,
                &spaces,
                key,
                value,
            ) {
                Ok(shown) => shown.map_or(ControlFlow::Continue(()), |shown| visit(key, &shown)),
                Err(error) => {
                    fault = Err(error);
                    ControlFlow::Break(())
                }
            })?;
            return fault;
        }
        let (mut from, mut to) = (from.to_vec(), to.map(<[u8]>::to_vec));
        // The last owner and whether it is shown: rows of one owner usually follow each other.
        let mut last = (RowOwner::Everybody, true);
        let mut answer_filter = self.answer_filter();
        let shows_all = self.shows_all(table)?;
        // All rows of events are shown, since the votes of several spaces can share one.
        let indexed_spaces = if INDEXED.contains(&table) && table != Table::Events {
            self.read_access.indexed_spaces(&*self.archive)?
        } else {
            None
        };
        while to.as_ref().is_none_or(|to| from < *to) {
            let (mut fault, mut hidden_space) = (None, None);
            let mut visit_row = |key: &[u8], value: &[u8]| {
                if shows_all {
                    return Ok((true, None));
                }
                let owner = owner(table, key, value)?;
                if owner != last.0 {
                    let shown = self.shows(&owner)?;
                    last = (owner, shown);
                }
                let (owner, shown) = &last;
                Ok(match shown {
                    true => (true, None),
                    false => (false, space_prefix(table, owner, key)),
                })
            };
            let mut visible = |key: &[u8], value: &[u8]| match visit_row(key, value) {
                Ok((true, _)) => match answer_filter.show(table, key, value) {
                    Ok(Some(shown)) => visit(key, &shown),
                    Ok(None) => ControlFlow::Continue(()),
                    Err(error) => {
                        fault = Some(error);
                        ControlFlow::Break(())
                    }
                },
                Ok((false, None)) => ControlFlow::Continue(()),
                Ok((false, space)) => {
                    hidden_space = space;
                    ControlFlow::Break(())
                }
                Err(error) => {
                    fault = Some(error);
                    ControlFlow::Break(())
                }
            };
            let end = to.as_deref();
            match &indexed_spaces {
                Some(spaces) => {
                    IndexedRange::new(table, &from, end, order).scan(&*self.archive, spaces, &mut visible)?
                }
                None => self.archive.scan(table, &from, end, order, &mut visible)?,
            }
            if let Some(error) = fault {
                return Err(error);
            }
            // Skip all members of a closed space at once.
            match (hidden_space, order) {
                (None, _) => return Ok(()),
                (Some(space), ScanOrder::Descending) => to = Some(space),
                (Some(space), ScanOrder::Ascending) => match key::after_prefix(&space) {
                    Some(next) => from = next,
                    None => return Ok(()),
                },
            }
        }
        Ok(())
    }
}
