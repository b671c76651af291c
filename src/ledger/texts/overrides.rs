//! Erases what an agent wrote when it overrode a rule for approvals.
//!
//! The reason is in the override's event, in its record, and in the signed statement. Who overrode which rule, and when,
//! stays.

use crate::approvals::OverrideRecord;
use crate::memory::{ERASED, ErasureRecord, ErasureSubject};
use crate::tables::{ArchiveError, EventRecord, Transaction};
use crate::types::{AgentId, EventKind, LedgerTime};

impl ErasureRecord {
    /// Returns true if the order is about all texts of an agent, and not about one proposal.
    pub(crate) const fn covers_overrides(&self) -> bool {
        matches!(self.subject, ErasureSubject::Agent(_, None))
    }

    /// Returns true if the order covers this override, and its texts are not erased yet.
    pub(crate) fn has_to_erase(&self, record: &OverrideRecord) -> bool {
        self.covers_override(&record.agent, record.recorded_at) && record.statement != ERASED
    }

    fn covers_override(&self, agent: &AgentId, recorded_at: LedgerTime) -> bool {
        self.covers_overrides() && self.subject.agent() == Some(agent) && recorded_at <= self.at
    }
}

/// Returns true if an order has to erase the texts of one of these overrides.
pub(super) fn has_override_to_erase(
    tx: &Transaction<'_>,
    order: &ErasureRecord,
    row_keys: &[Vec<u8>],
) -> Result<bool, ArchiveError> {
    for row_key in row_keys {
        let record = tx.read_row::<OverrideRecord>(row_key)?;
        if record.is_some_and(|record| order.has_to_erase(&record)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Erases the reason in an event, if it reports an override that the order covers. Returns true if it does.
pub(super) fn erase_override_event(
    tx: &mut Transaction<'_>,
    order: &ErasureRecord,
    row_key: &[u8],
) -> Result<bool, ArchiveError> {
    let Some(EventRecord::One(mut event)) = tx.read_row(row_key)? else {
        return Ok(false);
    };
    let EventKind::ApprovalOverridden { agent, reason, .. } = &mut event.kind else {
        return Ok(false);
    };
    if !order.covers_override(agent, event.time) {
        return Ok(false);
    }
    ERASED.clone_into(reason);
    tx.put_row(row_key.to_vec(), &EventRecord::One(event));
    Ok(true)
}

/// Erases the texts of an override if the order covers it. Returns the number of erased reasons.
pub(super) fn erase_override(
    tx: &mut Transaction<'_>,
    order: &ErasureRecord,
    row_key: &[u8],
) -> Result<u64, ArchiveError> {
    let record = tx.read_row::<OverrideRecord>(row_key)?;
    let Some(record) = record.filter(|record| order.has_to_erase(record)) else {
        return Ok(0);
    };
    let erased = OverrideRecord { reason: ERASED.to_owned(), statement: ERASED.to_owned(), document: None, ..record };
    tx.put_row(row_key.to_vec(), &erased);
    Ok(1)
}
