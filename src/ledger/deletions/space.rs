//! Carries out an order to delete a space.
//!
//! The space's record first becomes a marker, which hides the space from every reader and every command. The marker stays,
//! since rows without one would belong to `default`. So do the rows that the cluster needs, which have only ids, keys and
//! digests: closings and certificates for the committee, and removed members, so that their keys are never used again.

use std::collections::BTreeSet;

use aegis_crypto::claims::Step;
use serde::{Deserialize, Serialize};

use super::events::delete_events;
use super::{DeletionStep, ROWS_PER_ENTRY, dependent_of, position_of, save_position};
use crate::indexing::{RowKey, RowOwner};
use crate::memory::{ERASED, ErasureProgress, Ledger};
use crate::tables::{
    AgentRecord, ArchiveError, IndexedRange, JointKeyRecord, Record as _, ScanOrder, Table, TokenHolder, TokenRecord,
    Transaction, UncertifiedRecord, as_u64, key, last_number, outcome_of,
};
use crate::texts::rows_after;
use crate::types::{Category, Outcome, Principal, ProposalNo, SpaceId, Standing};

/// The most open votes that a log entry cancels.
const CANCELLATIONS_PER_ENTRY: usize = 16;
/// The most proposals, closings or members that a log entry handles. Each has rows in several tables.
const RECORDS_PER_ENTRY: usize = 32;
/// The longest pause while the committee certifies the cancellations, in seconds. Each attempt adds an audit entry.
const PAUSE_MAX_S: u64 = 3_600;
/// The tables that keep the rows of a deleted space.
const KEPT: [Table; 5] =
    [Table::ProposalSpaces, Table::Closings, Table::Certificates, Table::SpaceIndex, Table::SpaceDeletions];

/// The rows that are deleted, in this order. The order of the variants is part of the stored format.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
enum SpaceStage {
    #[default]
    OpenVotes,
    Closings,
    Proposals,
    Members,
    Tokens,
    Overrides,
    Invitations,
    Rules,
    Events,
}

#[derive(Default, Serialize, Deserialize)]
struct SpacePosition {
    stage: SpaceStage,
    /// The last key that this stage has finished.
    after: Vec<u8>,
    /// The number of the last deleted ballot of the next proposal, or 0.
    ballot: u64,
    /// The last pause, in seconds. Each is twice as long as the one before.
    pause_s: u64,
}

/// The state of a space's open votes after an attempt to end them.
enum OpenVotes {
    None,
    Fewer,
    /// The committee has to certify or sign something first.
    Waiting,
}

impl SpaceStage {
    const fn next(self) -> Option<Self> {
        Some(match self {
            Self::OpenVotes => Self::Closings,
            Self::Closings => Self::Proposals,
            Self::Proposals => Self::Members,
            Self::Members => Self::Tokens,
            Self::Tokens => Self::Overrides,
            Self::Overrides => Self::Invitations,
            Self::Invitations => Self::Rules,
            Self::Rules => Self::Events,
            Self::Events => return None,
        })
    }

    /// Returns the keys of the next rows that this stage goes through.
    fn keys(self, tx: &Transaction<'_>, space: &SpaceId, after: &[u8]) -> Result<Vec<Vec<u8>>, ArchiveError> {
        let (table, limit) = match self {
            Self::OpenVotes | Self::Rules => return Ok(Vec::new()),
            // Tokens have no index by space.
            Self::Tokens => {
                return rows_after(tx.before, Table::Tokens, &[], after, ROWS_PER_ENTRY);
            }
            Self::Closings => (Table::Closings, RECORDS_PER_ENTRY),
            Self::Proposals => (Table::Proposals, RECORDS_PER_ENTRY),
            Self::Members => (Table::Agents, RECORDS_PER_ENTRY),
            Self::Overrides => (Table::Overrides, ROWS_PER_ENTRY),
            Self::Invitations => (Table::Invitations, ROWS_PER_ENTRY),
            Self::Events => (Table::Events, ROWS_PER_ENTRY),
        };
        let from = [after, &[0]].concat();
        IndexedRange::new(table, &from, None, ScanOrder::Ascending).keys(tx.before, Some(space), limit)
    }
}

/// Deletes the rows with a prefix from all tables with this kind of key. Each uses up some `room`. Returns false if rows
/// are left.
fn delete_rows(tx: &mut Transaction<'_>, kind: RowKey, prefix: &[u8], room: &mut usize) -> Result<bool, ArchiveError> {
    let tables = Table::ALL.into_iter().filter(|table| RowKey::of(*table) == kind && !KEPT.contains(table));
    // The index finds a proposal by its record, so that goes last. Ballots have rows elsewhere, and are already gone.
    for table in tables.rev().filter(|table| ![Table::Ballots, Table::Texts].contains(table)) {
        let rows = rows_after(tx.before, table, prefix, &[], room.saturating_add(1))?;
        for row_key in rows {
            let Some(left) = room.checked_sub(1) else {
                return Ok(false);
            };
            *room = left;
            tx.delete(table, row_key);
        }
    }
    Ok(true)
}

impl Ledger {
    /// Deletes some rows of a space, and adds the number of its ballots to `ballots`.
    pub(super) fn delete_space(
        &mut self,
        tx: &mut Transaction<'_>,
        space: &SpaceId,
        progress: &mut ErasureProgress,
        ballots: &mut u64,
    ) -> Result<DeletionStep, ArchiveError> {
        if self.spaces.get(space).is_some_and(|it| !it.is_deleted) {
            if !progress.is_repeated && dependent_of(tx.before, space)?.is_some() {
                return Ok(DeletionStep::Postponed);
            }
            self.mark_as_deleted(tx, space)?;
        }
        let mut at: SpacePosition = position_of(progress)?;
        let is_finished = match at.stage {
            SpaceStage::OpenVotes => match self.end_open_votes(tx, space)? {
                OpenVotes::None => true,
                OpenVotes::Fewer => false,
                OpenVotes::Waiting => {
                    at.pause_s = at.pause_s.saturating_mul(2).clamp(1, PAUSE_MAX_S);
                    save_position(progress, &at);
                    return Ok(DeletionStep::ContinuesIn(at.pause_s));
                }
            },
            SpaceStage::Rules => delete_rows(tx, RowKey::Space, &key::of_space(Some(space)), &mut { ROWS_PER_ENTRY })?,
            SpaceStage::Closings
            | SpaceStage::Proposals
            | SpaceStage::Members
            | SpaceStage::Tokens
            | SpaceStage::Overrides
            | SpaceStage::Invitations
            | SpaceStage::Events => self.delete_next_rows(tx, space, &mut at, ballots)?,
        };
        if is_finished {
            let Some(stage) = at.stage.next() else {
                return Ok(DeletionStep::Complete);
            };
            at = SpacePosition { stage, ..SpacePosition::default() };
        }
        save_position(progress, &at);
        Ok(DeletionStep::ContinuesIn(0))
    }

    /// Also deletes the rows that have copies in memory, so that both always agree.
    fn mark_as_deleted(&mut self, tx: &mut Transaction<'_>, space: &SpaceId) -> Result<(), ArchiveError> {
        self.spaces.mark_as_deleted(tx, space);
        self.core.spaces_renamed = self.core.spaces_renamed.saturating_add(1);
        tx.remove_look(space)?;
        self.drop_verdicts_of(tx, space)?;
        for category in Category::ALL {
            self.erasures.end_rule(tx, Some(space), category);
        }
        self.erasures.ballot_rules.delete(tx, space);
        self.approval_rules.delete_all(tx, space)
    }

    /// Cancels open votes, and drops the automatic steps of decided ones.
    fn end_open_votes(&mut self, tx: &mut Transaction<'_>, space: &SpaceId) -> Result<OpenVotes, ArchiveError> {
        let mut busy: BTreeSet<ProposalNo> = self.agenda.records().map(|record| record.no).collect();
        busy.extend(self.signers.unfinished.keys().map(|id| id.proposal));
        busy.extend(self.key_stock.keys.values().filter_map(JointKeyRecord::used_by));
        busy.extend(self.key_stock.queue.waiting.iter().map(|round| round.proposal));
        for row in tx.rows(Table::Uncertified, &[], &[])?.values() {
            busy.insert(UncertifiedRecord::decode(row)?.proposal);
        }
        let (mut ended, mut is_busy) = (0_usize, false);
        for no in busy {
            if ended == CANCELLATIONS_PER_ENTRY || tx.space_of(no)?.as_ref() != Some(space) {
                continue;
            }
            is_busy = true;
            let has_ended = self.end_open_vote(tx, no)?;
            ended = ended.saturating_add(has_ended.into());
        }
        Ok(match (is_busy, ended) {
            (false, _) => OpenVotes::None,
            (true, 0) => OpenVotes::Waiting,
            (true, _) => OpenVotes::Fewer,
        })
    }

    /// Returns false if the proposal has to wait for the committee.
    fn end_open_vote(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<bool, ArchiveError> {
        let Some(record) = self.proposal_record(tx, no)? else {
            return Ok(false);
        };
        if self.key_stock.is_awaited_by(no) || (record.status.is_active() && record.sealed_by().is_none()) {
            let cancelled = self.take_step(tx, &Principal::Administrator, no, Step::Cancel);
            return Ok(outcome_of(cancelled)?.is_ok());
        }
        if self.awaits_certificate(&record) {
            return Ok(false);
        }
        self.release_key(tx, record.frozen.as_ref());
        if record.sealed_by().is_some() {
            self.close_again(tx, record, Outcome::Cancelled, None)?;
            return Ok(true);
        }
        Ok(self.agenda.remove_proposal(tx, no).is_some())
    }

    /// Returns true if the stage has no rows left.
    fn delete_next_rows(
        &mut self,
        tx: &mut Transaction<'_>,
        space: &SpaceId,
        at: &mut SpacePosition,
        ballots: &mut u64,
    ) -> Result<bool, ArchiveError> {
        let (row_keys, mut room) = (at.stage.keys(tx, space, &at.after)?, ROWS_PER_ENTRY);
        for row_key in &row_keys {
            match at.stage {
                SpaceStage::Closings if !delete_rows(tx, RowKey::Closing, row_key, &mut room)? => {
                    break;
                }
                SpaceStage::Proposals => {
                    let no = ProposalNo(last_number(row_key, "proposal")?);
                    let count = self.delete_ballots(tx, Some(space), no, &mut at.ballot, room)?.len();
                    *ballots = ballots.saturating_add(as_u64(count));
                    room = room.saturating_sub(count);
                    if !delete_rows(tx, RowKey::Proposal, row_key, &mut room)? {
                        break;
                    }
                }
                SpaceStage::Members => self.delete_member(tx, row_key)?,
                SpaceStage::Tokens => delete_token(tx, space, row_key)?,
                SpaceStage::Overrides => tx.delete(Table::Overrides, row_key.clone()),
                SpaceStage::Invitations => tx.delete(Table::Invitations, row_key.clone()),
                SpaceStage::Events => delete_events(tx, Some(space), row_key.clone(), |tx, event| {
                    let of = RowOwner::of_event(tx.before, event)?.space(tx.before)?;
                    Ok(of.is_some_and(|of| of.id == *space))
                })?,
                SpaceStage::OpenVotes | SpaceStage::Closings | SpaceStage::Rules => {}
            }
            (at.after, at.ballot) = (row_key.clone(), 0);
        }
        Ok(row_keys.is_empty())
    }

    fn delete_member(&mut self, tx: &mut Transaction<'_>, row_key: &[u8]) -> Result<(), ArchiveError> {
        let Some(member) = tx.read_row::<AgentRecord>(row_key)? else {
            return Ok(());
        };
        self.delegations.end_all(tx, member.no, &member.id);
        self.conduct.delete(tx, member.no);
        for row_key in rows_after(tx.before, Table::MinutesTexts, &key::voter(&member.id), &[], usize::MAX)? {
            tx.delete(Table::MinutesTexts, row_key);
        }
        let removed = AgentRecord {
            name: ERASED.to_owned(),
            standing: Standing::Removed,
            groups: BTreeSet::new(),
            is_operator: false,
            report: None,
            stake: None,
            ..member
        };
        self.store_agent(tx, &removed);
        Ok(())
    }
}

/// Revokes a token of the space, and deletes its name.
fn delete_token(tx: &mut Transaction<'_>, space: &SpaceId, row_key: &[u8]) -> Result<(), ArchiveError> {
    let is_of_space = |token: &TokenRecord| matches!(&token.grant.holder, TokenHolder::Agent(id) if id.space().as_ref() == Some(space));
    if let Some(mut token) = TokenRecord::read_row(tx.before, row_key)?.filter(is_of_space) {
        (token.grant.name, token.revoked_at) = (None, token.revoked_at.or(Some(tx.time)));
        tx.put_row(row_key.to_vec(), &token);
    }
    Ok(())
}
