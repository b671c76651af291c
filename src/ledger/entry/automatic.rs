//! The steps that the ledger takes by itself before each command. A new step goes into all of
//! `take_automatic_steps`, [`Ledger::next_due`] and [`Ledger::is_due`].

use crate::memory::Ledger;
use crate::tables::{ArchiveError, Transaction};
use crate::types::LedgerTime;

impl Ledger {
    pub(super) fn take_automatic_steps(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        self.advance_deciders(tx);
        self.settle(tx)?;
        self.delete_removed_guests(tx, 1)?;
        self.tend_joint_keys(tx)?;
        self.signers.give_up_expired(tx);
        self.close_due(tx)?;
        self.tend_texts(tx)
    }

    /// Returns the time of the next automatic step, at which the leader must add a tick to the log.
    pub fn next_due(&self) -> Option<LedgerTime> {
        if self.is_unsettled() || self.erasures.moved.is_some() || self.is_filling_index() {
            return Some(self.core.time);
        }
        let proposal = self.agenda.first_due().map(|(due, _)| due);
        let due = proposal.into_iter().chain(self.next_deciders_at()).chain(self.next_key_step_at());
        let due = due.chain(self.signers.next_expiry(self.core.time));
        let due = due.chain(self.next_verdict().map(|(due, _)| due.max(self.core.time)));
        due.chain(self.erasures.next_at()).min()
    }

    /// Returns true if an entry with this timestamp would begin with automatic steps.
    pub fn is_due(&self, stamp: LedgerTime) -> bool {
        let time = self.core.time.max(stamp);
        self.is_unsettled()
            || self.first_due(time).is_some()
            || self.next_verdict().is_some_and(|(due, _)| due < time)
            || self.next_deciders_at().is_some_and(|from| from < time)
            || self.erasures.moved.is_some()
            || self.is_filling_index()
            || self.erasures.next_at().is_some_and(|due| due <= time)
            || self.next_key_step_at().is_some_and(|due| due <= time)
            || self.signers.next_expiry(time).is_some_and(|due| due <= time)
    }

    /// Returns true if the next log entry will begin by updating the conduct records of voters after closings.
    pub fn is_unsettled(&self) -> bool {
        !self.core.unsettled.is_empty() || !self.chores.is_empty()
    }

    /// Moves old reasons, applies retention rules, and carries out orders. Closings come first, since they compare the reasons
    /// of their voters.
    fn tend_texts(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        if self.core.level.erases_texts() && !self.is_unsettled() && !self.move_reasons(tx)? {
            self.apply_retention(tx)?;
            self.apply_ballot_rule(tx)?;
            match self.erasures.due(tx.time) {
                Some((no, order)) if order.subject.is_deletion() => self.delete_due(tx, no, order)?,
                Some((no, order)) => self.erase_due(tx, no, order)?,
                None => {}
            }
        }
        Ok(())
    }
}
