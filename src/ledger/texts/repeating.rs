//! Brings the orders to erase texts in a snapshot up to date with what happened after the snapshot was made.
//!
//! A restored cluster would otherwise show erased texts again, forget orders, and carry out orders that were withdrawn.
//! Texts about a decision that was final when they were erased, but is still open in the snapshot, are erased as well.

use std::cmp::Reverse;

use crate::memory::{ErasureProgress, ErasureRecord, ErasureState, ErasureSubject, Ledger};
use crate::tables::{Archive, ArchiveError, Change, Transaction};
use crate::types::{ErasureNo, LedgerTime, LogIndex, Ordinal};

impl ErasureRecord {
    /// Returns true if the order was carried out, or if it has erased texts and nobody has stopped it.
    pub const fn has_taken_effect(&self) -> bool {
        match self.state {
            ErasureState::Done(_) => true,
            ErasureState::Withdrawn(_) => false,
            _ if self.is_deleting() => true,
            ErasureState::Waiting | ErasureState::Running(_) => self.texts > 0 && self.suspended.is_none(),
        }
    }

    fn suspended_until(&self) -> Option<LedgerTime> {
        self.suspended.as_ref().map(|(until, _)| *until)
    }
}

/// Sorts orders by number. Of several states of one order, only the most advanced one stays. The numbers after
/// `last_closing` will be given to other closings, whose ballots are in no export, so no order keeps them.
fn latest(orders: &[(ErasureNo, ErasureRecord)], last_closing: u64) -> Vec<(ErasureNo, ErasureRecord)> {
    let mut orders = orders.to_vec();
    for (_, order) in &mut orders {
        if let ErasureSubject::Ballots(old) = &mut order.subject {
            old.last = old.last.min(Ordinal(last_closing));
        }
    }
    orders.sort_by_key(|(no, order)| {
        let progress = (
            matches!(order.state, ErasureState::Done(_)),
            !order.is_open(),
            order.is_deleting(),
            order.suspended_until(),
            order.texts,
        );
        (*no, order.subject.clone(), Reverse(progress))
    });
    orders.dedup_by(|second, first| second.0 == first.0 && second.1.subject == first.1.subject);
    orders
}

/// Returns the snapshot's state of an order. Its number may belong to another order in the snapshot.
fn known(tx: &Transaction<'_>, no: ErasureNo, order: &ErasureRecord) -> Result<Option<ErasureRecord>, ArchiveError> {
    let known = tx.read::<ErasureRecord>(no)?;
    Ok(known.filter(|known| known.subject == order.subject))
}

impl Ledger {
    /// Returns those of `orders` that matter. A deletion does not matter if the snapshot lacks its subject.
    /// Fails if the archive cannot be read.
    pub fn orders_to_restore(
        &self,
        archive: &dyn Archive,
        orders: &[(ErasureNo, ErasureRecord)],
    ) -> Result<Vec<(ErasureNo, ErasureRecord)>, ArchiveError> {
        let (tx, mut kept) = (Transaction::reading(archive), Vec::new());
        for (no, order) in latest(orders, self.core.closings) {
            if !order.subject.is_deletion() || self.has_subject(&tx, &order.subject)? {
                kept.push((no, order));
            }
        }
        Ok(kept)
    }

    /// Adds those `orders` that were carried out after the snapshot `archive` was made. The next ticks carry them out
    /// again, until [`Ledger::has_texts_to_erase`] returns false. Returns the changes, and the orders that were added.
    /// Fails if the archive cannot be read.
    pub fn repeat_erasures(
        &mut self,
        archive: &dyn Archive,
        orders: &[(ErasureNo, ErasureRecord)],
    ) -> Result<(Vec<Change>, Vec<ErasureRecord>), ArchiveError> {
        let mut tx = Transaction::new(archive, LogIndex(0), self.core.time);
        let mut repeated = Vec::new();
        for (no, order) in latest(orders, self.core.closings) {
            let has_ended = known(&tx, no, &order)?.is_some_and(|known| !known.is_open() || known.is_deleting());
            if has_ended || !order.has_taken_effect() || !self.has_subject(&tx, &order.subject)? {
                continue;
            }
            let order = ErasureRecord {
                due: self.core.time,
                suspended: None,
                state: ErasureState::Running(ErasureProgress { is_repeated: true, ..ErasureProgress::default() }),
                texts: 0,
                last_index: LogIndex(0),
                ..order
            };
            self.store_restored(&mut tx, no, order.clone())?;
            repeated.push(order);
        }
        Ok((tx.finish().1, repeated))
    }

    /// Adds or updates those `orders` that were given, suspended or withdrawn after the snapshot `archive` was made, and
    /// have not taken effect. Call it after the repeated orders were carried out. Returns the changes, and the orders as
    /// they are stored now.
    /// Fails if the archive cannot be read.
    pub fn restore_pending_erasures(
        &mut self,
        archive: &dyn Archive,
        orders: &[(ErasureNo, ErasureRecord)],
    ) -> Result<(Vec<Change>, Vec<ErasureRecord>), ArchiveError> {
        let mut tx = Transaction::new(archive, LogIndex(0), self.core.time);
        let mut restored = Vec::new();
        for (no, later) in latest(orders, self.core.closings) {
            if later.has_taken_effect() || !self.has_subject(&tx, &later.subject)? {
                continue;
            }
            let order = match known(&tx, no, &later)? {
                Some(known) if !known.is_open() || known.is_deleting() => continue,
                Some(known) if !later.is_open() => ErasureRecord { state: later.state, ..known },
                // The snapshot may be the newer source. The longer suspension counts, since an erasure cannot be undone.
                Some(known) if later.suspended_until() > known.suspended_until() => {
                    ErasureRecord { suspended: later.suspended, ..known }
                }
                Some(_) => continue,
                None if later.is_open() && self.erasures.open_for(&later.subject).is_some() => {
                    continue;
                }
                None => ErasureRecord {
                    state: match later.state {
                        ErasureState::Running(_) => ErasureState::Waiting,
                        state @ (ErasureState::Waiting | ErasureState::Done(_) | ErasureState::Withdrawn(_)) => state,
                    },
                    texts: 0,
                    last_index: LogIndex(0),
                    ..later
                },
            };
            self.store_restored(&mut tx, no, order.clone())?;
            restored.push(order);
        }
        Ok((tx.finish().1, restored))
    }

    /// Stores an order under its number, or under a new one if another order has that number.
    fn store_restored(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ErasureNo,
        order: ErasureRecord,
    ) -> Result<(), ArchiveError> {
        match tx.read::<ErasureRecord>(no)? {
            Some(other) if other.subject != order.subject => drop(self.erasures.add(tx, order)),
            _ => self.erasures.keep(tx, no, order),
        }
        Ok(())
    }

    /// Returns false if an order is about an agent or a proposal that does not exist, because it is newer than the
    /// snapshot.
    fn has_subject(&self, tx: &Transaction<'_>, subject: &ErasureSubject) -> Result<bool, ArchiveError> {
        match subject {
            ErasureSubject::Agent(id, _) => self.may_have_texts(tx, id),
            ErasureSubject::Proposal(no) => Ok(no.0 <= self.core.proposals),
            ErasureSubject::Ballots(old) => {
                let has_space = old.space.as_ref().is_none_or(|id| self.spaces.get(id).is_some());
                Ok(has_space && old.first <= old.last)
            }
            ErasureSubject::Space(id) => Ok(self.spaces.get(id).is_some()),
        }
    }

    /// Returns true if texts have to be erased now, or are being moved so that they can be.
    pub fn has_texts_to_erase(&self) -> bool {
        self.erasures.moved.is_some() || self.erasures.due(self.core.time).is_some()
    }
}
