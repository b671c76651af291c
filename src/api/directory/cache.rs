//! Keeps the directories of spaces, and brings each one up to date when it is used.

use std::collections::BTreeMap;
use std::sync::{Arc, MutexGuard};

use aegis_ledger::{AgentRecord, Archive, ArchiveError, LogIndex, Record as _, SpaceId, key, query};
use aegis_locks::Mutex;

use super::{AgentChanges, Directory, DirectoryEntry};

/// The directories that were used least recently are dropped once all of them have this many members together.
const MEMBERS_KEPT_MAX: usize = 200_000;

/// The directories that were used lately.
pub(crate) struct Directories {
    changes: Arc<AgentChanges>,
    kept: Mutex<KeptDirectories>,
}

#[derive(Default)]
struct KeptDirectories {
    /// `None` stands for `default`.
    by_space: BTreeMap<Option<SpaceId>, KeptDirectory>,
    uses: u64,
}

#[derive(Default)]
struct KeptDirectory {
    last_use: u64,
    members: usize,
    /// Requests wait for this lock, so only one of them reads all members.
    state: Arc<Mutex<DirectoryState>>,
}

/// A directory with the last log entry that it reflects. `None` until it was read.
type DirectoryState = Option<(Directory, LogIndex)>;

impl Directories {
    pub(crate) fn new(changes: Arc<AgentChanges>) -> Self {
        Self { changes, kept: Mutex::default() }
    }

    /// Reads from the directory of a space. `archive` must show this space, and reflects the log up to `index`. The
    /// directory can be newer.
    pub(crate) fn read<T>(
        &self,
        (archive, index): (&dyn Archive, LogIndex),
        space: Option<&SpaceId>,
        read: impl FnOnce(&Directory) -> T,
    ) -> Result<T, ArchiveError> {
        let state = lock(&self.kept).state_of(space);
        let mut state = lock(&state);
        let members_before = state.as_ref().map(|(kept, _)| kept.entries.len());
        let rows = MemberRows { archive, id_prefix: space.map(|space| format!("{space}.")).unwrap_or_default() };
        // If the update fails, the directory is dropped.
        let updated = state.take().and_then(|(directory, kept_index)| {
            let changed = self.changes.between(kept_index, index, &rows.id_prefix)?;
            Some((directory, changed))
        });
        let (directory, _) = state.insert(match updated {
            Some((mut directory, (changed, index))) => {
                for id in changed {
                    directory.remove(&id);
                    if let Some(agent) = query::agent(archive, &id)? {
                        rows.add(&mut directory, agent)?;
                    }
                }
                (directory, index)
            }
            None => (rows.read_all()?, index),
        });
        if members_before != Some(directory.entries.len()) {
            lock(&self.kept).resize(space, directory.entries.len());
        }
        Ok(read(directory))
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock()
}

impl KeptDirectories {
    fn state_of(&mut self, space: Option<&SpaceId>) -> Arc<Mutex<DirectoryState>> {
        self.uses += 1;
        let kept = self.by_space.entry(space.cloned()).or_default();
        kept.last_use = self.uses;
        Arc::clone(&kept.state)
    }

    /// Notes the size of a directory, and drops others if there is no room for it.
    fn resize(&mut self, space: Option<&SpaceId>, members: usize) {
        if let Some(kept) = self.by_space.get_mut(&space.cloned()) {
            kept.members = members.max(1);
        }
        let mut all: usize = self.by_space.values().map(|kept| kept.members).sum();
        while all > MEMBERS_KEPT_MAX {
            let others = self.by_space.iter().filter(|(id, _)| id.as_ref() != space);
            let oldest = others.min_by_key(|(_, kept)| kept.last_use);
            let Some((id, members)) = oldest.map(|(id, kept)| (id.clone(), kept.members)) else {
                return;
            };
            self.by_space.remove(&id);
            all -= members;
        }
    }
}

/// The members of one space in the tables.
struct MemberRows<'a> {
    archive: &'a dyn Archive,
    /// The beginning of the members' ids. It is empty in the space `default`.
    id_prefix: String,
}

impl MemberRows<'_> {
    fn read_all(&self) -> Result<Directory, ArchiveError> {
        let (prefix, mut directory) = (self.id_prefix.as_bytes(), Directory::default());
        let end = key::after_prefix(prefix);
        AgentRecord::each(self.archive, prefix, end.as_deref(), |_, agent| self.add(&mut directory, agent))?;
        Ok(directory)
    }

    /// Adds an agent whose id has the prefix, unless it is a guest or belongs to another space.
    fn add(&self, directory: &mut Directory, agent: AgentRecord) -> Result<(), ArchiveError> {
        let is_here = !self.id_prefix.is_empty() || query::space_of_agent(self.archive, &agent.id)?.is_none();
        if is_here && agent.weight > 0 {
            directory.insert(DirectoryEntry::of(agent, &self.id_prefix));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_directory_that_was_used_least_recently_makes_room() {
        let [a, b, c] = ["a", "b", "c"].map(|digit| digit.repeat(16).parse::<SpaceId>().unwrap());
        let mut kept = KeptDirectories::default();
        for space in [&a, &b, &a, &c] {
            kept.state_of(Some(space));
            kept.resize(Some(space), MEMBERS_KEPT_MAX / 2);
        }
        assert!(kept.by_space.keys().flatten().eq([&a, &c]));
        kept.resize(Some(&a), 2 * MEMBERS_KEPT_MAX);
        assert!(kept.by_space.keys().flatten().eq([&a]));
    }
}
