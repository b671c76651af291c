//! Windows add up the amounts of one author, so that splitting a large amount does not avoid its tier.
//!
//! An amount is stored when voting opens, since the document may be erased later. It counts while the proposal is
//! undecided, and for the length of the window after it was approved.

use serde::{Deserialize, Serialize};

use crate::rules::TierSet;
use crate::tables::{Archive, ArchiveError, ProposalRecord, Transaction, UncertifiedRecord, key, record};
use crate::types::{LedgerTime, Outcome, Principal, ProposalNo, ProposalType, SpaceId, Status, WINDOW_PROPOSALS_MAX};

/// The proposals of one author that counted in a window when the last one opened, with their amounts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WindowRecord(Vec<(ProposalNo, u64)>);

record!(WindowRecord in TierWindows, "window of tiers",
    key::tier_window(space: Option<&'a SpaceId>, set: &'a TierSet, author: &'a Principal));

/// The amounts of one author that count at present.
pub(crate) struct Window {
    row_key: Vec<u8>,
    record: WindowRecord,
}

impl Window {
    /// Returns `None` if the set has no window.
    pub(super) fn read(
        tx: &Transaction<'_>,
        space: Option<&SpaceId>,
        set: &TierSet,
        author: &Principal,
        now: LedgerTime,
    ) -> Result<Option<Self>, ArchiveError> {
        let Some(window_s) = set.window_s else {
            return Ok(None);
        };
        let row_key = key::tier_window(space, set, author);
        let WindowRecord(stored) = tx.read((space, set, author))?.unwrap_or_default();
        let mut amounts = Vec::with_capacity(stored.len());
        for (no, amount) in stored {
            if counts(tx, no, window_s, now)? {
                amounts.push((no, amount));
            }
        }
        let record = WindowRecord(amounts);
        Ok(Some(Self { row_key, record }))
    }

    pub(super) fn sum(&self) -> u64 {
        let amounts = self.record.0.iter().map(|(_, amount)| *amount);
        amounts.fold(0, u64::saturating_add)
    }

    /// Returns false if the window is full.
    pub(super) fn add(&mut self, no: ProposalNo, amount: u64) -> bool {
        let has_room = self.record.0.len() < WINDOW_PROPOSALS_MAX;
        if has_room {
            self.record.0.push((no, amount));
        }
        has_room
    }
}

/// Returns true if a proposal can still be approved, or was approved within the window.
fn counts(tx: &Transaction<'_>, no: ProposalNo, window_s: u32, now: LedgerTime) -> Result<bool, ArchiveError> {
    let record = tx.read::<ProposalRecord>(no)?;
    let record =
        record.ok_or_else(|| ArchiveError { reason: format!("{no} is in a window of tiers and has no record") })?;
    let Some(closed) = &record.closed else {
        return Ok(true);
    };
    let is_recent = now <= closed.at.plus_s(window_s.into());
    Ok(match record.status {
        Status::Voting | Status::Halted | Status::Escalated | Status::Appealed => true,
        // The round is repeated if it opened while the clocks were ahead.
        Status::Cancelled => record.next_at.is_some(),
        // The certificate can contest the closing, or begin the next round. An approval has no second round.
        Status::Rejected | Status::NoQuorum | Status::NoConsensus => {
            let waiting = tx.read::<UncertifiedRecord>(closed.ordinal)?;
            is_recent && waiting.is_some() && record.kind != ProposalType::Approval
        }
        Status::Draft
        | Status::Review
        | Status::Approved
        | Status::Expired
        | Status::Implementation
        | Status::Executed
        | Status::Monitoring
        | Status::Closed => is_recent && closed.outcome == Outcome::Approved,
    })
}

/// The windows to which a proposal adds its amounts when voting opens.
#[derive(Default)]
#[must_use]
pub(crate) struct ChangedWindows(Vec<Window>);

impl ChangedWindows {
    pub(super) fn push(&mut self, window: Window) {
        self.0.push(window);
    }

    pub(crate) fn store(self, tx: &mut Transaction<'_>) {
        for window in self.0 {
            tx.put_row(window.row_key, &window.record);
        }
    }
}

/// Returns the sum that would be added to the amount of an author's next proposal at the time `now`.
pub fn earlier_amount(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    set: &TierSet,
    author: &Principal,
    now: LedgerTime,
) -> Result<u64, ArchiveError> {
    let window = Window::read(&Transaction::reading(archive), space, set, author, now)?;
    Ok(window.as_ref().map_or(0, Window::sum))
}
