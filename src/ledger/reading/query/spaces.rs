//! Lists spaces, and finds them by name.

use std::collections::BTreeMap;

use aegis_locks::Mutex;

use super::core;
use super::proposal_lists::{ProposalFilter, all_proposal_records};
use super::rows::{Page, Rows};
use crate::memory::{EntrySpace, ProposalSpace, SpaceRecord};
use crate::tables::{Archive, ArchiveError, Record, Table, key};
use crate::types::{Name, SpaceId, Status};

/// Lists all spaces except `default`, sorted by id. The list begins after `after`.
pub fn spaces(
    archive: &dyn Archive,
    after: Option<&SpaceId>,
    limit: usize,
) -> Result<Page<SpaceRecord, SpaceId>, ArchiveError> {
    let rows = Rows::under(Table::Spaces, &[], after.map(key::space).as_deref());
    rows.page(archive, limit, |_, value| {
        let space = SpaceRecord::decode(value)?;
        Ok((space.id.clone(), (!space.is_deleted).then_some(space)))
    })
}

/// Returns true if an audit entry concerns a space that `archive` does not show.
pub fn is_withheld(archive: &dyn Archive, seq: u64) -> Result<bool, ArchiveError> {
    Ok(match EntrySpace::read(archive, seq)? {
        Some(EntrySpace(space)) => SpaceRecord::read(archive, &space)?.is_none(),
        None => false,
    })
}

/// Returns the space with this name. To look up names repeatedly, use [`SpaceNames`].
pub fn space(archive: &dyn Archive, name: &Name) -> Result<Option<SpaceRecord>, ArchiveError> {
    let names = SpaceNames::default();
    names.update(archive)?;
    names.find(archive, name)
}

/// Returns the number of undecided proposals in each space that the archive shows.
pub fn undecided(archive: &dyn Archive) -> Result<BTreeMap<SpaceId, u32>, ArchiveError> {
    let mut undecided = BTreeMap::new();
    let statuses = Status::ALL.into_iter().filter(|status| status.is_active()).collect();
    for record in all_proposal_records(archive, &ProposalFilter { statuses, ..Default::default() })? {
        if let Some(ProposalSpace(space)) = ProposalSpace::read(archive, record.no)? {
            let count = undecided.entry(space).or_insert(0_u32);
            *count = count.saturating_add(1);
        }
    }
    Ok(undecided)
}

/// A cache of the spaces' names and ids. It is filled again only after a space was created, renamed or deleted.
#[derive(Default)]
pub struct SpaceNames(Mutex<CachedNames>);

#[derive(Default)]
struct CachedNames {
    ids: BTreeMap<Name, SpaceId>,
    /// How many names spaces had been given in total when the cache was filled. If the number is higher now, the cache
    /// is outdated.
    names_given: u64,
}

impl SpaceNames {
    /// Updates the cache if there are new names. The archive must show all spaces.
    /// Fails if the archive cannot be read.
    pub fn update(&self, archive: &dyn Archive) -> Result<(), ArchiveError> {
        let core = core(archive)?;
        let names_given = u64::from(core.spaces).saturating_add(core.spaces_renamed.into());
        let mut known = self.0.lock();
        if known.names_given < names_given {
            let spaces = SpaceRecord::all(archive)?.into_iter().filter(|space| !space.is_deleted);
            let ids = spaces.map(|space| (space.name, space.id)).collect();
            *known = CachedNames { ids, names_given };
        }
        Ok(())
    }

    /// Returns the space with this name, if it is in the cache and the archive shows it.
    /// Fails if the archive cannot be read.
    pub fn find(&self, archive: &dyn Archive, name: &Name) -> Result<Option<SpaceRecord>, ArchiveError> {
        let id = self.0.lock().ids.get(name).cloned();
        let space = match id {
            Some(id) => SpaceRecord::read(archive, &id)?,
            None => None,
        };
        Ok(space.filter(|space| space.name == *name && !space.is_deleted))
    }
}
