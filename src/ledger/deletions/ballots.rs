//! Carries out an order to delete old ballots.

use std::ops::ControlFlow;

use serde::{Deserialize, Serialize};

use super::events::delete_vote_events;
use super::{DeletionStep, ROWS_PER_ENTRY, position_of, save_position};
use crate::decisions::HiddenRounds;
use crate::memory::{ErasureProgress, Ledger, OldBallots};
use crate::tables::{
    AnswersRecord, ArchiveError, BallotRecord, ClosingRecord, DeletedBallots, ProposalRecord, Record as _,
    RecordedExport, ScanOrder, SignerUse, Table, Transaction, as_u64, key, last_number,
};
use crate::types::{Ordinal, Principal, ProposalNo, ProposalType, SpaceId, Status, VoteId};

/// The most closings that a log entry checks.
const CLOSINGS_PER_ENTRY: usize = 64;

#[derive(Default, Serialize, Deserialize)]
struct BallotPosition {
    closing: u64,
    /// The number of the last deleted ballot of that closing's proposal, or 0.
    ballot: u64,
    first_undecided: Option<Ordinal>,
}

/// The fate of a decision's ballots.
enum BallotFate {
    Deleted,
    KeptForNow,
    Kept,
}

impl Ledger {
    /// Deletes some ballots, and adds their number to `deleted`.
    pub(super) fn delete_old_ballots(
        &mut self,
        tx: &mut Transaction<'_>,
        old: &OldBallots,
        progress: &mut ErasureProgress,
        deleted: &mut u64,
    ) -> Result<DeletionStep, ArchiveError> {
        let mut at: BallotPosition = position_of(progress)?;
        if self.spaces.is_deleted(old.space.as_ref()) {
            return Ok(DeletionStep::Obsolete);
        }
        // The rule counts only at the beginning, so that a restore can tell from the order which ballots are gone.
        if progress.after.is_empty() && !progress.is_repeated {
            let Some(rule) = self.ballot_retention(old.space.clone()).rule else {
                return Ok(DeletionStep::Obsolete);
            };
            let last = tx.read::<ClosingRecord>(old.last)?;
            if last.is_some_and(|closing| tx.time < rule.keeps_until(closing.at)) {
                return Ok(DeletionStep::Postponed);
            }
        }
        let closings = old.closings(tx.before, Ordinal(at.closing), CLOSINGS_PER_ENTRY)?;
        let mut room = ROWS_PER_ENTRY;
        for row_key in &closings {
            let closing = tx
                .read_row::<ClosingRecord>(row_key)?
                .ok_or_else(|| ArchiveError { reason: "a closing is indexed but not on disk".to_owned() })?;
            at.closing = last_number(row_key, "closing")?;
            let fate = match at.ballot {
                0 => self.fate_of_ballots(tx, Ordinal(at.closing), &closing)?,
                _ => BallotFate::Deleted,
            };
            match fate {
                BallotFate::Deleted => {
                    let count = self.delete_from_decision(tx, old, closing.proposal, &mut at.ballot, room)?;
                    *deleted = deleted.saturating_add(as_u64(count));
                    room = room.saturating_sub(count);
                }
                BallotFate::KeptForNow => at.first_undecided = at.first_undecided.or(Some(Ordinal(at.closing))),
                BallotFate::Kept => {}
            }
            if room == 0 {
                break;
            }
            (at.closing, at.ballot) = (at.closing.saturating_add(1), 0);
        }
        save_position(progress, &at);
        Ok(match at.first_undecided {
            _ if room == 0 || closings.len() == CLOSINGS_PER_ENTRY => DeletionStep::ContinuesIn(0),
            None => DeletionStep::Complete,
            Some(_) if *deleted == 0 => DeletionStep::Postponed,
            Some(first) => DeletionStep::CompleteExcept(OldBallots { first, ..old.clone() }),
        })
    }

    fn fate_of_ballots(
        &self,
        tx: &Transaction<'_>,
        ordinal: Ordinal,
        closing: &ClosingRecord,
    ) -> Result<BallotFate, ArchiveError> {
        let no = closing.proposal;
        let is_last = |record: &ProposalRecord| record.closed.as_ref().is_some_and(|it| it.ordinal == ordinal);
        let Some(record) = self.proposal_record(tx, no)?.filter(is_last) else {
            return Ok(BallotFate::Kept);
        };
        if record.frozen.is_none() || record.needs_its_ballots() || tx.deleted_ballots(no)?.is_some() {
            return Ok(BallotFate::Kept);
        }
        if !self.is_decided(tx, no)? || self.agenda.get(no).is_some() {
            return Ok(BallotFate::KeptForNow);
        }
        // No export has the answers of a cancelled hidden vote.
        Ok(match HiddenRounds::of(tx.before, no)? {
            Some(_) => BallotFate::Kept,
            None => BallotFate::Deleted,
        })
    }

    /// Deletes up to `limit` ballots after the number `after`, and returns their number. After the last of them, it
    /// deletes the answers and the electorate.
    fn delete_from_decision(
        &mut self,
        tx: &mut Transaction<'_>,
        old: &OldBallots,
        no: ProposalNo,
        after: &mut u64,
        limit: usize,
    ) -> Result<usize, ArchiveError> {
        let mut mark = match tx.deleted_ballots(no)? {
            Some(mark) => mark,
            None => {
                let mut retention = self.ballot_retention(old.space.clone());
                retention.decisions = retention.decisions.saturating_add(1);
                // A restored snapshot may be older than the export for which the order was given.
                let recorded = retention.export.filter(|it| it.last_closing >= old.last);
                retention.export = recorded.or(Some(RecordedExport {
                    digest: old.export,
                    last_closing: old.last,
                    by: Principal::System,
                    at: tx.time,
                }));
                self.erasures.ballot_rules.keep(tx, retention);
                DeletedBallots { export: old.export, at: tx.time, events: 0..0 }
            }
        };
        let ballots = self.delete_ballots(tx, old.space.as_ref(), no, after, limit)?;
        let mut entries: Vec<_> = ballots.iter().map(|ballot| ballot.index).collect();
        entries.dedup();
        for index in entries {
            let events = delete_vote_events(tx, old.space.as_ref(), no, index, mark.events.end)?;
            let first = if mark.events.is_empty() { events.start } else { mark.events.start };
            mark.events = first..events.end;
        }
        tx.put(no, &mark);
        if ballots.len() < limit {
            tx.delete_parts::<AnswersRecord>(no, 0)?;
            tx.delete_electorate(no)?;
        }
        Ok(ballots.len())
    }

    /// Deletes up to `limit` ballots after the number `after`, with their reasons, and moves `after` to the last one.
    pub(super) fn delete_ballots(
        &mut self,
        tx: &mut Transaction<'_>,
        space: Option<&SpaceId>,
        proposal: ProposalNo,
        after: &mut u64,
        limit: usize,
    ) -> Result<Vec<BallotRecord>, ArchiveError> {
        let from = key::vote(VoteId { proposal, number: after.saturating_add(1) });
        let (end, mut rows) = (key::after_prefix(&key::proposal(proposal)), Vec::new());
        let mut visit = |row_key: &[u8], value: &[u8]| {
            rows.push((row_key.to_vec(), BallotRecord::decode(value)));
            if rows.len() < limit { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        };
        tx.before.scan(Table::Ballots, &from, end.as_deref(), ScanOrder::Ascending, &mut visit)?;
        let (is_hidden, mut bytes, mut ballots) = (self.hides_answers(tx, proposal)?, 0_usize, Vec::new());
        for (row_key, ballot) in rows {
            let ballot = ballot?;
            *after = last_number(&row_key, "ballot")?;
            let reason = ballot.justification.map(|_| tx.before.get(Table::Texts, &row_key)).transpose()?.flatten();
            if reason.is_some() {
                tx.delete(Table::Texts, row_key.clone());
            }
            let reason_len = reason.map_or(0, |text| text.len());
            bytes = bytes.saturating_add(self.counted_bytes(ballot.jws.len(), reason_len, is_hidden));
            tx.delete(Table::VotesByVoter, key::voter_vote(&ballot.voter, VoteId { proposal, number: *after }));
            tx.delete(Table::Ballots, row_key);
            ballots.push(ballot);
        }
        if let Some(mut space) =
            space.and_then(|id| self.spaces.get(id)).filter(|it| bytes > 0 && !it.is_deleted).cloned()
        {
            space.free_bytes(bytes);
            self.spaces.keep(tx, space);
        }
        Ok(ballots)
    }
}

impl ProposalRecord {
    /// Returns true if somebody may have to count the ballots again before acting on the decision.
    fn needs_its_ballots(&self) -> bool {
        let is_request = self.kind == ProposalType::Approval || self.signer_use.is_some();
        let is_usable = is_request && self.status == Status::Implementation;
        is_usable || self.effect.is_some() || self.signer_use == Some(SignerUse::Define)
    }
}
