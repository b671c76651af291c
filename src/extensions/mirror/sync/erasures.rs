//! Removes the texts that the cluster has erased, and those that the mirror's operator wants gone.
//!
//! Only orders about a whole proposal matter. All others erase reasons, of which a mirror has none.

use aegis_answers::erasures::{self, Erasure, ErasureStatus};

use super::error::SyncResult;
use super::follower::Follower;
use super::source::SourceServer;
use crate::store::disk::FileResult;
use crate::store::records::ClosingContent;

impl Follower {
    pub(super) fn remove_forgotten(&mut self) -> FileResult<()> {
        for (no, former) in self.folder.forgotten().all()? {
            let copies = self.state.incarnations_mut();
            for copy in copies.filter(|copy| former.is_none_or(|former| former == copy.number)) {
                copy.closings.remove_texts(no, &ClosingContent::Forgotten)?;
            }
        }
        Ok(())
    }

    /// Reads the orders, newest first, down to those that had ended at the last sync. `rereads` reads all.
    pub(super) fn apply_erasures(&mut self, server: &SourceServer, rereads: bool) -> SyncResult<()> {
        let position = &self.state.current.position;
        let before = (position.erasures_read_through, position.erasures_ended_through);
        let floor = if rereads { 0 } else { before.1 };
        let (mut newest, mut oldest_open, mut cursor) = (0, u64::MAX, None);
        let mut last = u64::MAX;
        while last > floor {
            let (orders, next) = self.read_page(server, erasures::LIST.target(), cursor.as_deref())?;
            for order in orders {
                let number = order.erasure_id.0.0;
                if std::mem::replace(&mut last, number) <= number {
                    return Err(server.sent("a list of erasures", "it is not in order"));
                }
                newest = newest.max(number);
                if !has_ended(&order) {
                    oldest_open = number;
                }
                self.apply_erasure(&order)?;
            }
            let Some(next) = next else { break };
            cursor = Some(next);
        }
        let after = (newest, newest.min(oldest_open.saturating_sub(1)));
        if after != before {
            self.state.current.save(|position| {
                position.erasures_read_through = after.0;
                position.erasures_ended_through = after.1;
            })?;
        }
        self.publish();
        Ok(())
    }

    fn apply_erasure(&mut self, order: &Erasure) -> FileResult<()> {
        let Some(no) = order.proposal_id.filter(|_| order.agent_id.is_none()) else {
            return Ok(());
        };
        let (no, number) = (no.0, order.erasure_id.0.0);
        let state = |it: &Erasure| (it.status.clone(), it.due_at, it.suspended_until, it.texts);
        // A node that lags shows an order as it was before it ended.
        let stored = self.state.current.erasures.get(number)?;
        if stored.is_some_and(|stored| has_ended(&stored) || state(&stored) == state(order)) {
            return Ok(());
        }
        let mut proposal = self.state.current.closings.proposal(no)?;
        proposal.erasures_due.remove(&number);
        match order.status.known() {
            Some(ErasureStatus::Withdrawn) => {}
            Some(ErasureStatus::Erasing | ErasureStatus::Done) => {
                // A proposal can have closings in former incarnations, too.
                for copy in self.state.incarnations_mut() {
                    copy.closings.remove_texts(no, &ClosingContent::Erased)?;
                }
                proposal.is_erased = true;
            }
            Some(ErasureStatus::Waiting) | None => {
                let due = order.due_at.max(order.suspended_until.unwrap_or(order.due_at));
                proposal.erasures_due.insert(number, due);
            }
        }
        let copy = &self.state.current;
        copy.closings.proposals.put(no.0, &proposal)?;
        copy.erasures.put(number, order)
    }
}

fn has_ended(order: &Erasure) -> bool {
    matches!(order.status.known(), Some(ErasureStatus::Done | ErasureStatus::Withdrawn))
}
