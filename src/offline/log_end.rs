//! The end of a stopped node's log.

use aegis_ledger::{AuditEntry, Record as _, query};
use aegis_node::stopped::LogTail;
use aegis_storage::StoreView;
use anyhow::Result;
use serde::{Deserialize, Serialize};

use crate::testimony::HistoryMark;
use crate::writes::OtherWrites;

/// The state of a data folder after its log has been applied.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogEnd {
    pub index: u64,
    pub term: u64,
    /// The last entry of the audit log.
    pub head: Option<HistoryMark>,
    /// The writes that only the log has, described for people.
    pub writes: Vec<String>,
}

impl LogEnd {
    pub(crate) fn of(view: &StoreView, tail: &LogTail<'_>) -> Result<Self> {
        let (tables, mut writes) = (tail.tables(), OtherWrites::default());
        let core = query::core(&tables)?;
        for number in query::core(view)?.audit_entries..core.audit_entries {
            AuditEntry::read(&tables, number)?.iter().for_each(|entry| writes.add(entry));
        }
        Ok(Self {
            index: tail.reached.index(),
            term: tail.reached.term(),
            head: core.audit_entries.checked_sub(1).map(|number| HistoryMark::Entry { number, hash: core.audit_head }),
            writes: writes.lines().collect(),
        })
    }
}
