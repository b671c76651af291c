//! Keeps the directories of spaces until their members change. The audit log shows when that has happened.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use aegis_ledger::{
    AgentRecord, Archive, ArchiveError, Record as _, SpaceId, SpaceRecord, Status, key, query,
};

use super::{Directory, DirectoryEntry};

/// The directories that were used least recently are dropped once all of them have this many members together.
const MEMBERS_KEPT_MAX: usize = 500_000;
/// With more new audit entries than this, a directory is made again without looking at them.
const ENTRIES_READ_MAX: usize = 5_000;
/// The kinds of audit entries that can change a directory.
const CHANGES: [&str; 5] = [
    "register_agents",
    "remove_agent",
    "rename_agent",
    "join_group",
    "leave_group",
];

/// The directories that were used lately; the last one was used last.
#[derive(Default)]
pub(crate) struct Directories(Mutex<Vec<KeptDirectory>>);

#[derive(Clone)]
struct KeptDirectory {
    /// `None` stands for `default`.
    space: Option<SpaceId>,
    version: LedgerVersion,
    directory: Arc<Directory>,
}

/// The state of the ledger for which a directory is right.
#[derive(Clone, Copy)]
struct LedgerVersion {
    incarnation: u64,
    audit_entries: u64,
    /// Counters of the changes that have no audit entry of the space: a batch can register members of several spaces,
    /// and a decision can exclude a member.
    counters: (u32, u64),
}

impl LedgerVersion {
    fn read(archive: &dyn Archive, space: Option<&SpaceRecord>) -> Result<Self, ArchiveError> {
        let core = query::core(archive)?;
        let statuses = Status::ALL.into_iter().zip(core.statuses);
        let carried_out = statuses.filter(|(status, _)| {
            matches!(
                status,
                Status::Executed | Status::Monitoring | Status::Closed
            )
        });
        Ok(Self {
            incarnation: core.incarnation,
            audit_entries: core.audit_entries,
            counters: match space {
                Some(space) => (space.members, 0),
                None => (core.agents, carried_out.map(|(_, count)| count).sum()),
            },
        })
    }

    /// Whether a directory of this version is still right at the version `now`.
    fn lasts_until(self, now: Self, archive: &dyn Archive) -> Result<bool, ArchiveError> {
        if self.incarnation != now.incarnation {
            return Ok(false);
        }
        if self.audit_entries >= now.audit_entries {
            return Ok(true);
        }
        if self.counters != now.counters {
            return Ok(false);
        }
        let since = query::audit(archive, self.audit_entries, ENTRIES_READ_MAX)?;
        for entry in &since.items {
            // The reader sees this space, so an entry that is withheld from the reader is about another.
            if CHANGES.contains(&entry.kind.as_str()) && !query::is_withheld(archive, entry.seq)? {
                return Ok(false);
            }
        }
        Ok(since.next.is_none())
    }
}

impl Directories {
    /// Returns the directory of a space that `archive` shows. It can be newer than `archive`.
    pub(crate) fn of(
        &self,
        archive: &dyn Archive,
        space: Option<&SpaceRecord>,
    ) -> Result<Arc<Directory>, ArchiveError> {
        let id = space.map(|space| space.id.clone());
        let now = LedgerVersion::read(archive, space)?;
        let kept = self.lock().iter().find(|kept| kept.space == id).cloned();
        let (version, directory) = match kept {
            Some(kept) if kept.version.lasts_until(now, archive)? => {
                let is_newer = kept.version.audit_entries > now.audit_entries;
                (if is_newer { kept.version } else { now }, kept.directory)
            }
            _ => (now, Arc::new(read(archive, id.as_ref())?)),
        };
        self.keep(KeptDirectory {
            space: id,
            version,
            directory: Arc::clone(&directory),
        });
        Ok(directory)
    }

    fn keep(&self, newest: KeptDirectory) {
        let mut all = self.lock();
        all.retain(|kept| kept.space != newest.space);
        let size = |kept: &KeptDirectory| kept.directory.entries.len();
        let mut members = size(&newest) + all.iter().map(size).sum::<usize>();
        while members > MEMBERS_KEPT_MAX && !all.is_empty() {
            members -= size(&all.remove(0));
        }
        all.push(newest);
    }

    // The list is always complete, so a poisoned lock can still be used.
    fn lock(&self) -> MutexGuard<'_, Vec<KeptDirectory>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Reads all members of a space. Guests are no members.
fn read(archive: &dyn Archive, space: Option<&SpaceId>) -> Result<Directory, ArchiveError> {
    let prefix = space.map(|space| format!("{space}.")).unwrap_or_default();
    let end = key::after_prefix(prefix.as_bytes());
    let mut entries = Vec::new();
    AgentRecord::each(archive, prefix.as_bytes(), end.as_deref(), |_, agent| {
        let is_here = space.is_some() || query::space_of_agent(archive, &agent.id)?.is_none();
        if is_here && agent.weight > 0 {
            entries.push(DirectoryEntry::from(agent));
        }
        Ok(())
    })?;
    Ok(Directory::new(entries))
}

#[cfg(test)]
mod tests {
    use aegis_ledger::{Act, OPERATIONS};

    use super::*;

    #[test]
    fn the_changes_are_kinds_of_operations() {
        for kind in CHANGES {
            let mut operations = OPERATIONS.iter().chain(Act::ALL);
            assert!(operations.any(|known| known.kind == kind), "{kind}");
        }
    }
}
