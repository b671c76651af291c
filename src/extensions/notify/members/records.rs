//! The files in the notifier's folder that say which mails members have got. They contain no address.
//!
//! | file | content |
//! | --- | --- |
//! | `members/next` | the position of the next event |
//! | `members/today` | how many mails were sent today |
//! | `members/comments.json` | the comments that were counted, and the mails about them that wait |
//! | `members/votes/prop_7/opened-1` | the ids of the members who need this announcement no more, one on each line |

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_files::state::{self, StateError};
use aegis_ledger::{AgentId, EventPosition};
use serde::{Deserialize, Serialize};

/// The mails of one day.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct DailyCounts {
    /// The number of the day since 1970, in UTC.
    pub(super) day: i64,
    /// The number of mails, by the id of their space.
    pub(super) spaces: BTreeMap<String, u32>,
    /// The number of warnings, by member. They are not saved, since the file would grow with the number of members.
    #[serde(skip)]
    pub(super) warnings: BTreeMap<AgentId, u32>,
    /// The number of mails about comments, by member. They are not saved either.
    #[serde(skip)]
    pub(super) comments: BTreeMap<AgentId, u32>,
}

#[derive(Clone)]
pub(super) struct MemberRecords(PathBuf);

impl MemberRecords {
    pub(super) fn open(dir: &Path) -> Result<Self, StateError> {
        let records = Self(dir.join("members"));
        for folder in [records.0.clone(), records.votes_folder()] {
            if !folder.exists() {
                secret::create_folder(&folder)?;
            }
        }
        Ok(records)
    }

    pub(super) fn place(&self) -> Result<Option<EventPosition>, StateError> {
        state::read(&self.0.join("next"))
    }

    pub(super) fn keep_place(&self, place: EventPosition) -> Result<(), StateError> {
        Ok(secret::replace(&self.0.join("next"), &format!("{place}\n"))?)
    }

    pub(super) fn counts(&self) -> Result<DailyCounts, StateError> {
        Ok(state::read_json(&self.0.join("today"))?.unwrap_or_default())
    }

    pub(super) fn keep_counts(&self, counts: &DailyCounts) -> Result<(), StateError> {
        state::write_json(&self.0.join("today"), counts)
    }

    pub(super) fn comments_file(&self) -> PathBuf {
        self.0.join("comments.json")
    }

    fn votes_folder(&self) -> PathBuf {
        self.0.join("votes")
    }

    /// The ids of the votes that have records.
    pub(super) fn votes(&self) -> Result<Vec<String>, StateError> {
        let folder = self.votes_folder();
        let name =
            |entry: io::Result<fs::DirEntry>| entry.map(|entry| entry.file_name().to_string_lossy().into_owned());
        let names = fs::read_dir(&folder).and_then(|entries| entries.map(name).collect());
        names.map_err(StateError::at(&folder))
    }

    pub(super) fn has_vote(&self, vote: &str) -> bool {
        self.votes_folder().join(vote).exists()
    }

    pub(super) fn forget_vote(&self, vote: &str) -> Result<(), StateError> {
        let folder = self.votes_folder().join(vote);
        if self.has_vote(vote) { fs::remove_dir_all(&folder).map_err(StateError::at(&folder)) } else { Ok(()) }
    }

    pub(super) fn has_journal(&self, vote: &str, announcement: &str) -> bool {
        self.votes_folder().join(vote).join(announcement).exists()
    }

    /// Opens the journal of an announcement, and creates it if there is none.
    pub(super) fn journal(&self, vote: &str, announcement: &str) -> Result<Journal, StateError> {
        let folder = self.votes_folder().join(vote);
        if !folder.exists() {
            secret::create_folder(&folder)?;
        }
        let path = folder.join(announcement);
        if !path.exists() {
            secret::create(&path, "")?;
        }
        let mut options = OpenOptions::new();
        let mut file = options.read(true).append(true).open(&path).map_err(StateError::at(&path))?;
        let mut text = String::new();
        file.read_to_string(&mut text).map_err(StateError::at(&path))?;
        Ok(Journal { path, file, text })
    }
}

/// The members who have got an announcement, or do not need it.
pub(super) struct Journal {
    path: PathBuf,
    file: File,
    text: String,
}

impl Journal {
    pub(super) fn members(&self) -> BTreeSet<&str> {
        self.text.lines().collect()
    }

    pub(super) fn add(&mut self, member: &AgentId) -> Result<(), StateError> {
        // The line break comes first, so that it also ends a line that a crash has cut off.
        let line = format!("\n{member}");
        self.text.push_str(&line);
        let written = self.file.write_all(line.as_bytes());
        let synced = written.and_then(|()| self.file.sync_data());
        synced.map_err(StateError::at(&self.path))
    }

    /// Removes the member who was added last.
    pub(super) fn undo(&mut self) -> Result<(), StateError> {
        let end = self.text.rfind('\n').unwrap_or(0);
        self.text.truncate(end);
        let cut = self.file.set_len(end as u64);
        cut.map_err(StateError::at(&self.path))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_journal_survives_a_restart_without_what_was_undone() {
        let dir = tempfile::tempdir().unwrap();
        let open = || MemberRecords::open(dir.path()).unwrap();
        let mut journal = open().journal("prop_7", "opened-1").unwrap();
        journal.add(&"ann".parse().unwrap()).unwrap();
        journal.add(&"bob".parse().unwrap()).unwrap();
        journal.undo().unwrap();
        journal.add(&"cy".parse().unwrap()).unwrap();
        let journal = open().journal("prop_7", "opened-1").unwrap();
        assert_eq!(journal.members(), BTreeSet::from(["", "ann", "cy"]));
        assert_eq!(open().votes().unwrap(), ["prop_7"]);
        open().forget_vote("prop_7").unwrap();
        assert!(!open().has_journal("prop_7", "opened-1"));
    }
}
