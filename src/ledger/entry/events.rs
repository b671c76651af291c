//! Numbers and stores the events of a log entry.

use std::ops::ControlFlow;

use crate::memory::Ledger;
use crate::tables::{ArchiveError, CoreRecord, EventRecord, Record as _, ScanOrder, Transaction};
use crate::types::{Event, EventKind, EventPosition};

/// The number of events that are kept at level 1.
pub const EVENTS_KEPT: u64 = 100_000;

impl Ledger {
    pub(crate) fn announce_restore(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let restored = CoreRecord::read(tx.before, ())?.unwrap_or_default();
        self.core.record_restore(tx.time, restored.time);
        let mut last = Ok(None);
        tx.before.scan(EventRecord::TABLE, &[], None, ScanOrder::Descending, &mut |_, value| {
            last = EventRecord::decode(value).map(|record| record.into_events().pop());
            ControlFlow::Break(())
        })?;
        let (kept, incarnation) = (last?.map(|event| event.position), self.core.incarnation);
        let spaces = Vec::from_iter(self.spaces.present().map(|space| Some(space.id.clone())));
        for space in [None].into_iter().chain(spaces) {
            self.add_event(tx, EventKind::ClusterRestored { space, incarnation, kept });
        }
        Ok(())
    }

    pub(crate) fn add_event(&mut self, tx: &mut Transaction<'_>, kind: EventKind) {
        let ordinal = u32::try_from(tx.events.len()).unwrap_or(u32::MAX);
        let event = Event { position: EventPosition { index: tx.index, ordinal }, time: tx.time, kind };
        if self.core.level.combines_votes() && matches!(event.kind, EventKind::VoteCast { .. }) {
            tx.unstored_votes.push(event.clone());
        } else {
            self.store_votes(tx);
            tx.put_unread(self.core.events, &EventRecord::One(event.clone()));
        }
        if !self.core.level.keeps_events()
            && let Some(gone) = self.core.events.checked_sub(EVENTS_KEPT)
        {
            tx.remove::<EventRecord>(gone);
        }
        self.core.events = self.core.events.saturating_add(1);
        tx.events.push(event);
    }

    /// Stores the latest events, which are votes, in one row.
    pub(super) fn store_votes(&self, tx: &mut Transaction<'_>) {
        let votes = std::mem::take(&mut tx.unstored_votes);
        if !votes.is_empty() {
            let last = self.core.events.saturating_sub(1);
            tx.put_unread(last, &EventRecord::Votes(votes));
        }
    }
}
