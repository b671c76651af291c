//! Reads the entries of a log outside of Raft: that of a stopped node, or that in a backup.

use std::io;

use aegis_storage::{Applied, LogRecord};
use openraft::EntryPayload;

use crate::apply::applier::machine_entry;
use crate::log::disk::{AppliedState, decode_entry};
use crate::machine::CommittedEntry;
use crate::types::{LogId, RaftMembership};

/// The position of a replay, with the members at this position.
pub struct LogCursor(AppliedState);

/// The entry that follows a [`LogCursor`].
pub struct NextEntry {
    id: LogId,
    pub command: Option<CommittedEntry>,
    membership: Option<RaftMembership>,
}

impl NextEntry {
    /// Leaves out a change of the members, for an entry that may never have been committed.
    #[must_use]
    pub fn unconfirmed(self) -> Self {
        Self { membership: None, ..self }
    }
}

impl LogCursor {
    pub fn at(applied: &Applied) -> io::Result<Self> {
        AppliedState::decode(Some(applied)).map(Self).map_err(io::Error::other)
    }

    fn last(&self) -> LogId {
        self.0.last.expect("a cursor begins at an applied entry")
    }

    pub fn index(&self) -> u64 {
        self.last().index
    }

    pub fn term(&self) -> u64 {
        self.last().leader_id.term
    }

    pub fn applied(&self) -> Applied {
        self.0.encode().expect("a cursor begins at an applied entry")
    }

    /// Fails unless the record can follow this position.
    pub fn read(&self, record: LogRecord) -> io::Result<NextEntry> {
        let entry = decode_entry(record).map_err(io::Error::other)?;
        let id = entry.log_id;
        if id.index != self.index() + 1 || id.leader_id.term < self.term() {
            return Err(io::Error::other(format!("entry {} does not follow entry {}", id.index, self.index())));
        }
        let (command, membership) = match entry.payload {
            EntryPayload::Blank => (None, None),
            EntryPayload::Normal(command) => (Some(machine_entry(id, &command).map_err(io::Error::other)?), None),
            EntryPayload::Membership(membership) => (None, Some(membership)),
        };
        Ok(NextEntry { id, command, membership })
    }

    pub fn advance(&mut self, entry: NextEntry) {
        self.0.last = Some(entry.id);
        if let Some(membership) = entry.membership {
            self.0.set_membership(entry.id, membership);
        }
    }
}
