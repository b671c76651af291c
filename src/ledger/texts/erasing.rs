//! Carries out orders to erase texts.
//!
//! Each log entry erases some texts of the first order that is due. Texts about a decision that is not final stay until it
//! is. The nodes' files still contain erased texts until each node has cleaned them.

use std::ops::ControlFlow;

use aegis_crypto::{Digest, Hasher};

use crate::decisions::{EffectivenessRecord, RulingRecord};
use crate::documents::Document;
use crate::memory::{ERASED, ErasureProgress, ErasureRecord, ErasureStage, ErasureState, ErasureSubject, Ledger};
use crate::signers::signer_defined_by;
use crate::tables::{
    Answered, AnswersRecord, AppealRecord, Archive, ArchiveError, BallotRecord, Change, Justification, ProposalRecord,
    Record as _, RoundRecord, ScanOrder, Table, Transaction, key, outcome_of,
};
use crate::texts::overrides::{erase_override, erase_override_event, has_override_to_erase};
use crate::types::{AgentId, AgentNo, ErasureNo, EventKind, LedgerTime, Principal, ProposalNo, Status, VoteId};

/// How many rows a log entry checks for texts to erase.
const ROWS_PER_ENTRY: usize = 64;
/// The number of events that one log entry checks. Events are small, and there is one for each ballot.
const EVENTS_PER_ENTRY: usize = 1_024;
/// How long an order waits for decisions that are not final yet, in seconds.
const UNDECIDED_DELAY_S: u64 = 86_400;
/// A list of answers has fewer parts than twice this number.
const ANSWER_PARTS_HALF: u32 = 512;

impl Ledger {
    /// Returns the time at which the next order to erase texts is due. It is in the past while an order is carried out.
    pub fn next_erasure_at(&self) -> Option<LedgerTime> {
        self.erasures.next_order_at()
    }

    /// Erases some texts of an order that is due.
    pub(crate) fn erase_due(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ErasureNo,
        mut order: ErasureRecord,
    ) -> Result<(), ArchiveError> {
        let mut progress = order.progress();
        let before = order.texts;
        let is_complete = self.erase_some(tx, &mut order, &mut progress)?;
        if order.texts > before {
            order.last_index = tx.index;
        }
        order.state = match (is_complete, progress.undecided) {
            (false, _) => ErasureState::Running(progress),
            (true, 0) => ErasureState::Done(tx.time),
            (true, _) => {
                order.due = tx.time.plus_s(UNDECIDED_DELAY_S);
                ErasureState::Waiting
            }
        };
        if !order.is_open() {
            self.record_erasure(tx, no, &order)?;
        }
        self.erasures.keep(tx, no, order);
        Ok(())
    }

    pub(crate) fn record_erasure(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ErasureNo,
        order: &ErasureRecord,
    ) -> Result<(), ArchiveError> {
        let space = outcome_of(self.space_of_erasure(tx, &order.subject))?;
        let payload = Hasher::tagged("aegis/erasure/1").u64(no.0).u64(order.texts);
        let system = Principal::System.to_string();
        let space = space.unwrap_or_default();
        self.add_audit_entry(tx, &system, "texts_erased", payload.finish(), "ok", space);
        let texts = order.texts;
        self.add_event(tx, EventKind::TextsErased { erasure: no, texts });
        Ok(())
    }

    /// Erases texts in some rows. Returns true after the last one.
    fn erase_some(
        &mut self,
        tx: &mut Transaction<'_>,
        order: &mut ErasureRecord,
        progress: &mut ErasureProgress,
    ) -> Result<bool, ArchiveError> {
        let (table, prefix) = rows_of(&order.subject, progress.stage);
        let limit = if progress.stage == ErasureStage::OverrideEvents { EVENTS_PER_ENTRY } else { ROWS_PER_ENTRY };
        let rows = match table {
            Some(table) => rows_after(tx.before, table, &prefix, &progress.after, limit)?,
            None => Vec::new(),
        };
        if progress.stage == ErasureStage::SearchOfOverrides && has_override_to_erase(tx, order, &rows)? {
            progress.stage = ErasureStage::OverrideEvents;
            progress.after = Vec::new();
            return Ok(false);
        }
        let is_last = rows.len() < limit;
        for row_key in rows {
            if !self.erase_row(tx, order, progress, &row_key)? {
                progress.undecided = progress.undecided.saturating_add(1);
            }
            progress.after = row_key;
        }
        if !is_last {
            return Ok(false);
        }
        progress.after = Vec::new();
        // A snapshot may have a lower level than the cluster that has carried out the order.
        let erases_overrides = self.core.level.erases_overrides() || progress.is_repeated;
        progress.stage = match progress.stage {
            ErasureStage::Reasons => ErasureStage::Appeals,
            ErasureStage::Appeals => ErasureStage::Reports,
            ErasureStage::Reports => ErasureStage::Document,
            ErasureStage::Document if erases_overrides && order.covers_overrides() => ErasureStage::SearchOfOverrides,
            ErasureStage::OverrideEvents => ErasureStage::Overrides,
            ErasureStage::Document | ErasureStage::SearchOfOverrides | ErasureStage::Overrides => {
                return Ok(true);
            }
        };
        Ok(false)
    }

    /// Erases the texts of an order in one row. Returns false if they have to stay for now.
    fn erase_row(
        &mut self,
        tx: &mut Transaction<'_>,
        order: &mut ErasureRecord,
        progress: &ErasureProgress,
        row_key: &[u8],
    ) -> Result<bool, ArchiveError> {
        let agent = order.subject.agent();
        let mut is_complete = true;
        let erased = match progress.stage {
            ErasureStage::Reasons => {
                let vote = vote_of(row_key);
                let ballot = tx.read::<BallotRecord>(vote)?;
                // An agent may go on to write reasons after its order.
                let has_reason = |ballot: &BallotRecord| {
                    (agent.is_none() || ballot.time <= order.at) && ballot.justification.is_some()
                };
                match ballot.filter(has_reason) {
                    None => 0,
                    Some(ballot) => {
                        is_complete = self.is_decided(tx, vote.proposal)?;
                        let erased =
                            if is_complete || progress.is_repeated { self.erase_reason(tx, vote, &ballot)? } else { 0 };
                        if is_complete {
                            self.forget_reason(tx, vote, ballot)?;
                        }
                        erased
                    }
                }
            }
            ErasureStage::Appeals => {
                let no = proposal_of(row_key);
                match without_appeals(tx.read(no)?, agent, order.at) {
                    None => 0,
                    Some((appeal, texts)) => {
                        is_complete = progress.is_repeated || self.is_decided(tx, no)?;
                        if is_complete {
                            tx.put(no, &appeal);
                        }
                        if is_complete { texts } else { 0 }
                    }
                }
            }
            ErasureStage::Reports => erase_report(tx, proposal_of(row_key), agent)?,
            ErasureStage::Document if agent.is_some() => tx.erase_minutes_text(row_key, order.at)?,
            ErasureStage::Document => {
                let no = proposal_of(row_key);
                is_complete =
                    (progress.is_repeated || self.is_decided(tx, no)?) && signer_defined_by(tx, no)?.is_none();
                if is_complete { self.erase_document(tx, no)? } else { 0 }
            }
            ErasureStage::SearchOfOverrides => 0,
            ErasureStage::OverrideEvents => {
                // The reason is counted with the override's record.
                if erase_override_event(tx, order, row_key)? {
                    order.last_index = tx.index;
                }
                0
            }
            ErasureStage::Overrides => erase_override(tx, order, row_key)?,
        };
        order.texts = order.texts.saturating_add(erased);
        Ok(is_complete)
    }

    /// Returns true if a proposal cannot be voted on again.
    pub(crate) fn is_decided(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<bool, ArchiveError> {
        let record = self.proposal_record(tx, no)?;
        let is_decided = |record: ProposalRecord| {
            !can_be_voted_on_again(record.status)
                && !self.awaits_certificate(&record)
                && !self.is_needed_for_signing(&record)
        };
        Ok(record.is_some_and(is_decided))
    }

    fn erase_reason(
        &mut self,
        tx: &mut Transaction<'_>,
        vote: VoteId,
        ballot: &BallotRecord,
    ) -> Result<u64, ArchiveError> {
        let row_key = key::vote(vote);
        let Some(text) = tx.before.get(Table::Texts, &row_key)? else {
            return Ok(0);
        };
        tx.delete(Table::Texts, row_key);
        let is_hidden = self.hides_answers(tx, vote.proposal)?;
        let size = self.core.level.size_of_reason(text.len(), is_hidden);
        self.spaces.account(tx, &ballot.voter, |space| space.free_bytes(size));
        Ok(1)
    }

    /// Removes what is known about the words of a reason. Somebody could guess a short text from the digest of its words.
    /// They are needed until the decision is final.
    fn forget_reason(
        &mut self,
        tx: &mut Transaction<'_>,
        vote: VoteId,
        mut ballot: BallotRecord,
    ) -> Result<(), ArchiveError> {
        let forgotten = ballot.justification.map(|reason| Justification { chars: 0, normal: Digest::ZERO, ..reason });
        if ballot.justification == forgotten {
            return Ok(());
        }
        ballot.justification = forgotten;
        // Removed guests no longer have a number.
        let agent = self.agents.get(&ballot.voter).map(|agent| agent.no);
        match agent {
            Some(agent) => forget_words(tx, vote.proposal, agent)?,
            None => forget_words_of_guest(tx, vote)?,
        }
        tx.put(vote, &ballot);
        Ok(())
    }

    /// Deletes the reasons of arbiters who decided the proposal.
    fn erase_rulings(&self, tx: &mut Transaction<'_>, record: &ProposalRecord) -> Result<(), ArchiveError> {
        let mut closings: Vec<_> = record.closed.iter().map(|closed| closed.ordinal).collect();
        for round in 1..=record.round {
            let round = tx.read::<RoundRecord>((record.no, round))?;
            closings.extend(round.map(|round| round.closing));
        }
        for closing in closings {
            if tx.read::<RulingRecord>(closing)?.is_some() {
                tx.delete(RulingRecord::TABLE, key::number(closing.0));
            }
        }
        Ok(())
    }

    /// Removes the texts from a proposal's document. Its structure stays, since rules and answers need it.
    fn erase_document(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<u64, ArchiveError> {
        let row_key = key::proposal(no);
        let stored = tx.before.get(Table::Documents, &row_key)?;
        let (Some(stored), Some(mut record)) = (stored, self.proposal_record(tx, no)?) else {
            return Ok(0);
        };
        let text = String::from_utf8(stored)
            .map_err(|error| ArchiveError { reason: format!("the document of {no}: {error}") })?;
        if is_document_erased(tx.before, &record)? {
            return Ok(0);
        }
        self.erase_rulings(tx, &record)?;
        tx.changes.push(Change {
            table: Table::Documents,
            key: row_key,
            value: Some(Document::without_texts(&text, ERASED).into_bytes()),
        });
        ERASED.clone_into(&mut record.title);
        self.agenda.update_record(tx, record);
        Ok(1)
    }
}

/// Returns true if voting on a proposal with this status can still begin, continue or be repeated.
pub(crate) const fn can_be_voted_on_again(status: Status) -> bool {
    match status {
        Status::Draft
        | Status::Review
        | Status::Voting
        | Status::Halted
        | Status::Escalated
        | Status::Approved
        | Status::Appealed
        | Status::Executed => true,
        Status::Rejected
        | Status::NoQuorum
        | Status::NoConsensus
        | Status::Expired
        | Status::Cancelled
        | Status::Implementation
        | Status::Monitoring
        | Status::Closed => false,
    }
}

/// Returns true if the text of a proposal was erased. Its digest then no longer matches.
pub(crate) fn is_document_erased(archive: &dyn Archive, record: &ProposalRecord) -> Result<bool, ArchiveError> {
    if record.title != ERASED {
        return Ok(false);
    }
    let stored = archive.get(Table::Documents, &key::proposal(record.no))?;
    Ok(stored.is_none_or(|stored| Digest::of(stored) != record.digest))
}

/// The table, and the prefix of its keys, that has the texts of an order in a stage.
fn rows_of(subject: &ErasureSubject, stage: ErasureStage) -> (Option<Table>, Vec<u8>) {
    let prefix = subject.proposal().map(key::proposal).unwrap_or_default();
    match (stage, subject) {
        (ErasureStage::Reasons, ErasureSubject::Agent(id, None)) => (Some(Table::VotesByVoter), key::voter(id)),
        (ErasureStage::Reasons, ErasureSubject::Agent(id, Some(no))) => {
            (Some(Table::VotesByVoter), key::voter_proposal(id, *no))
        }
        (ErasureStage::Reasons, _) => (Some(Table::Ballots), prefix),
        (ErasureStage::Appeals, _) => (Some(Table::Appeals), prefix),
        (ErasureStage::Reports, _) => (Some(Table::Effectiveness), prefix),
        (ErasureStage::Document, ErasureSubject::Proposal(_)) => (Some(Table::Documents), prefix),
        (ErasureStage::Document, ErasureSubject::Agent(id, None)) => (Some(Table::MinutesTexts), key::voter(id)),
        (ErasureStage::Document, _) => (None, prefix),
        (ErasureStage::SearchOfOverrides | ErasureStage::Overrides, _) => (Some(Table::Overrides), prefix),
        (ErasureStage::OverrideEvents, _) => (Some(Table::Events), prefix),
    }
}

/// Returns the keys of up to `limit` rows with a prefix, after the key `after`.
pub(crate) fn rows_after(
    archive: &dyn Archive,
    table: Table,
    prefix: &[u8],
    after: &[u8],
    limit: usize,
) -> Result<Vec<Vec<u8>>, ArchiveError> {
    let from = if after.is_empty() { prefix.to_vec() } else { [after, &[0]].concat() };
    let end = key::after_prefix(prefix);
    let mut rows = Vec::new();
    let mut visit = |row_key: &[u8], _: &[u8]| {
        rows.push(row_key.to_vec());
        if rows.len() < limit { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    };
    let order = ScanOrder::Ascending;
    archive.scan(table, &from, end.as_deref(), order, &mut visit)?;
    Ok(rows)
}

/// Returns the ballot that a key names with its last 16 bytes.
pub(crate) fn vote_of(row_key: &[u8]) -> VoteId {
    let (rest, number) = row_key.split_last_chunk().unwrap_or((&[], &[0; 8]));
    let proposal = rest.last_chunk().unwrap_or(&[0; 8]);
    VoteId { proposal: ProposalNo(u64::from_be_bytes(*proposal)), number: u64::from_be_bytes(*number) }
}

/// Returns the proposal that a key names with its first 8 bytes.
fn proposal_of(row_key: &[u8]) -> ProposalNo {
    let number = row_key.first_chunk().map(|bytes| u64::from_be_bytes(*bytes));
    ProposalNo(number.unwrap_or_default())
}

fn is_by(author: &Principal, agent: Option<&AgentId>) -> bool {
    agent.is_none_or(|agent| matches!(author, Principal::Agent(id) if id == agent))
}

/// Returns a proposal's appeals without their texts, or without those that one agent wrote up to a time, and the number of
/// erased texts. Returns `None` if there is nothing to erase.
pub(crate) fn without_appeals(
    appeal: Option<AppealRecord>,
    agent: Option<&AgentId>,
    at: LedgerTime,
) -> Option<(AppealRecord, u64)> {
    let mut appeal = appeal?;
    let texts = erase_appeal(&mut appeal, agent, at);
    (texts > 0).then_some((appeal, texts))
}

fn erase_appeal(appeal: &mut AppealRecord, agent: Option<&AgentId>, at: LedgerTime) -> u64 {
    let mut texts = appeal.dismissed.iter_mut().map(|it| erase_appeal(it, agent, at)).fold(0, u64::saturating_add);
    let mut erase = |text: &mut String| {
        if text != ERASED {
            ERASED.clone_into(text);
            texts = texts.saturating_add(1);
        }
    };
    let appellants = appeal.appellants.iter_mut();
    appellants
        .filter(|one| agent.is_none_or(|agent| one.agent == *agent && one.at <= at))
        .for_each(|one| erase(&mut one.grounds));
    if let Some(decision) = &mut appeal.decision
        && is_by(&decision.by, agent)
    {
        erase(&mut decision.reason);
    }
    // Nobody knows who wrote these.
    if agent.is_none() {
        appeal.findings.iter_mut().for_each(&mut erase);
        appeal.minutes.iter_mut().for_each(&mut erase);
    }
    texts
}

fn erase_report(tx: &mut Transaction<'_>, no: ProposalNo, agent: Option<&AgentId>) -> Result<u64, ArchiveError> {
    let report = tx.read::<EffectivenessRecord>(no)?;
    let report = report.filter(|report| is_by(&report.by, agent) && report.report != ERASED);
    let Some(mut report) = report else {
        return Ok(0);
    };
    ERASED.clone_into(&mut report.report);
    tx.put(no, &report);
    Ok(1)
}

/// Removes the digest of an agent's words from the answers of a round.
fn forget_words(tx: &mut Transaction<'_>, no: ProposalNo, agent: AgentNo) -> Result<(), ArchiveError> {
    // The parts are sorted by the agents' numbers, so this searches for the last part that begins before the agent.
    let mut found = 0_u32;
    let mut step = ANSWER_PARTS_HALF;
    while step > 0 {
        let next = found.saturating_add(step);
        let part = tx.part::<AnswersRecord>(no, next)?;
        let first = part.and_then(|answers| answers.first().map(|first| first.agent));
        if first.is_some_and(|first| first <= agent) {
            found = next;
        }
        step /= 2;
    }
    let Some(mut answers) = tx.part::<AnswersRecord>(no, found)? else {
        return Ok(());
    };
    let mut own = answers.iter_mut().filter(|answer| answer.agent == agent);
    if let Some(answer @ Answered { words: Some(_), .. }) = own.next() {
        answer.words = None;
        tx.put((no, found), &AnswersRecord { answers });
    }
    Ok(())
}

/// Removes the digest of the words of a removed guest from the answers of a round. They are found by the ballot's number.
fn forget_words_of_guest(tx: &mut Transaction<'_>, vote: VoteId) -> Result<(), ArchiveError> {
    for part in 0.. {
        let Some(mut answers) = tx.part::<AnswersRecord>(vote.proposal, part)? else {
            return Ok(());
        };
        let mut own = answers.iter_mut();
        if let Some(answer) = own.find(|answer| answer.number == vote.number) {
            answer.words = None;
            tx.put((vote.proposal, part), &AnswersRecord { answers });
            return Ok(());
        }
    }
    Ok(())
}
