//! Deletes old ballots and whole spaces.
//!
//! Both follow [orders](crate::ErasureRecord) like those to erase texts, so they wait for seven days, can be suspended,
//! and are repeated after a restore. Each log entry then deletes a bounded number of rows.

mod ballot_rule;
mod ballots;
mod events;
mod export;
mod space;
mod space_order;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::memory::{ErasureProgress, ErasureRecord, ErasureState, ErasureSubject, Ledger, OldBallots};
use crate::tables::{ArchiveError, Transaction};
use crate::texts::ERASURE_DELAY_S;
use crate::types::{ErasureNo, codec};

pub use ballot_rule::SetBallotRetention;
pub use export::RecordExport;
pub use space_order::DeleteSpace;
pub(crate) use space_order::dependent_of;

const DAY_S: u64 = 86_400;
/// The most ballots, members or other rows that a log entry deletes.
const ROWS_PER_ENTRY: usize = 256;

/// The state of an order after a log entry has worked on it.
enum DeletionStep {
    /// The order goes on after this many seconds, and cannot be stopped until then.
    ContinuesIn(u64),
    /// The order begins again in a day, and can be stopped until then.
    Postponed,
    Complete,
    /// The order is complete, and a new one waits for decisions among these that are not final yet.
    CompleteExcept(OldBallots),
    /// The rule that gave the order has ended.
    Obsolete,
}

/// The progress of an order has the encoded position at which the next log entry goes on.
fn position_of<P: Default + DeserializeOwned>(progress: &ErasureProgress) -> Result<P, ArchiveError> {
    if progress.after.is_empty() {
        Ok(P::default())
    } else {
        Ok(codec::decode(&progress.after, "position of a deletion")?)
    }
}

fn save_position(progress: &mut ErasureProgress, position: &impl Serialize) {
    progress.after = codec::encode(position, codec::USUAL_BYTES);
}

impl Ledger {
    /// Deletes some rows for an order that is due.
    pub(crate) fn delete_due(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ErasureNo,
        mut order: ErasureRecord,
    ) -> Result<(), ArchiveError> {
        if !self.has_index_by_space() {
            return Ok(());
        }
        let mut progress = order.progress();
        let changes = tx.changes.len();
        let step = match &order.subject {
            ErasureSubject::Ballots(old) => self.delete_old_ballots(tx, old, &mut progress, &mut order.texts)?,
            ErasureSubject::Space(space) => self.delete_space(tx, space, &mut progress, &mut order.texts)?,
            ErasureSubject::Agent(..) | ErasureSubject::Proposal(_) => return Ok(()),
        };
        if tx.changes.len() > changes {
            order.last_index = tx.index;
        }
        order.suspended = None;
        (order.state, order.due) = match &step {
            DeletionStep::ContinuesIn(0) => (ErasureState::Running(progress), order.due),
            DeletionStep::ContinuesIn(pause_s) => (ErasureState::Running(progress), tx.time.plus_s(*pause_s)),
            DeletionStep::Postponed => (ErasureState::Waiting, tx.time.plus_s(DAY_S)),
            DeletionStep::Complete | DeletionStep::CompleteExcept(_) => (ErasureState::Done(tx.time), order.due),
            DeletionStep::Obsolete => (ErasureState::Withdrawn(tx.time), order.due),
        };
        if matches!(order.state, ErasureState::Done(_)) {
            self.record_erasure(tx, no, &order)?;
        }
        let (ground, by) = (order.ground, order.by.clone());
        self.erasures.keep(tx, no, order);
        if let DeletionStep::CompleteExcept(rest) = step {
            self.add_erasure(tx, ErasureSubject::Ballots(rest), ground, by, tx.time.plus_s(DAY_S));
        }
        Ok(())
    }

    /// Lets deletions that have not begun wait for seven days again. Somebody may have withdrawn them after the snapshot.
    pub(crate) fn restart_deletions(&mut self, tx: &mut Transaction<'_>) {
        let is_waiting = |order: &ErasureRecord| order.subject.is_deletion() && order.state == ErasureState::Waiting;
        let waiting = self.erasures.open().filter(|(_, order)| is_waiting(order));
        for (no, mut order) in waiting.map(|(no, order)| (no, order.clone())).collect::<Vec<_>>() {
            order.due = order.due.max(tx.time.plus_s(ERASURE_DELAY_S));
            self.erasures.keep(tx, no, order);
        }
    }
}
