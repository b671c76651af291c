//! Records lots, and drafts and signs the minutes.

use aegis_crypto::{Digest, Hasher};

use super::calling::AppliedEntry;
use super::log::{DraftedMinutes, MeetingEvent, SealedText, VoteClosing};
use super::statements::{DraftMinutes, RecordLot, ReviseMinutes, SignMinutes, declare};
use super::tables::{MeetingRecord, MinutesText, minutes_text};
use crate::authority::{Caller, Operation, OperationSpec};
use crate::count::TieRule;
use crate::memory::Ledger;
use crate::refusals::{MeetingFault, Receipt, Refusal};
use crate::tables::{
    AfterRestore, AgentRecord, ArchiveError, ClosingRecord, CommandError, CommandResult, ProposalRecord, Transaction,
};
use crate::types::salted::salted;
use crate::types::{AgentId, AuthorizedGroup, Level, OptionId, Outcome};

pub const NAME_SUBJECT: &str = "name";
pub const NOTES_SUBJECT: &str = "notes";

/// The seats that an election has filled, and the options that compete for the others.
#[derive(Default)]
pub(super) struct ElectionResult {
    pub(super) elected: u32,
    pub(super) tied: Vec<OptionId>,
    pub(super) run_off: Vec<OptionId>,
}

/// A text of the minutes with its row.
struct DraftedText {
    member: AgentId,
    subject: String,
    words: String,
    row: MinutesText,
}

impl Ledger {
    /// Returns `None` unless the ballots have decided a vote, and the committee can no longer contest it.
    pub(super) fn final_result(
        &self,
        tx: &Transaction<'_>,
        vote: &ProposalRecord,
    ) -> Result<Option<ElectionResult>, ArchiveError> {
        let closed = vote.closed.as_ref().filter(|it| matches!(it.outcome, Outcome::Approved | Outcome::NoConsensus));
        let Some(ordinal) = closed.filter(|_| !self.awaits_certificate(vote)).map(|closed| closed.ordinal) else {
            return Ok(None);
        };
        // The closing may belong to this log entry, whose results are not in the archive yet.
        let Some(closing) = tx.read::<ClosingRecord>(ordinal)?.filter(|it| it.index < tx.index) else {
            return Ok(None);
        };
        let result = tx.full_result(ordinal, &closing, vote.frozen.as_ref())?;
        let damaged = |error| ArchiveError { reason: format!("the result of closing {ordinal}: {error}") };
        let winners = result.winners(None).map_err(damaged)?;
        Ok(Some(ElectionResult {
            elected: u32::try_from(winners.elected.len()).unwrap_or(u32::MAX),
            tied: winners.tied,
            run_off: result.run_off().map_err(damaged)?,
        }))
    }

    /// Returns the names of all whom the minutes mention, and the reasons for cancellations.
    fn drafted_texts(&self, tx: &Transaction<'_>, record: &MeetingRecord) -> Result<Vec<DraftedText>, ArchiveError> {
        let (meeting, plan, mut texts) = (&record.meeting, &record.meeting.plan, Vec::new());
        let mut members: std::collections::BTreeSet<_> = tx.attendance(meeting)?.into_keys().collect();
        let officers = plan.officers();
        members.extend(officers.chain(meeting.notice.iter().map(|notice| &notice.by)).cloned());
        for member in members {
            if let Some(AgentRecord { name: words, .. }) = tx.read(&member)? {
                // Any order to erase the member's texts covers the name, also one that is waiting.
                let row = MinutesText { text: None, salt: [0; 16], at: Default::default() };
                texts.push(DraftedText { member, subject: NAME_SUBJECT.to_owned(), words, row });
            }
        }
        for item in &record.items {
            let (Some(member), subject) = (item.cancelled_by.clone(), item.proposal.to_string()) else {
                continue;
            };
            if let Some(row) = minutes_text(&tx.with_changes(), meeting, &member, &subject)? {
                texts.push(DraftedText { member, subject, words: row.text.clone().unwrap_or_default(), row });
            }
        }
        Ok(texts)
    }

    fn closings_of(&self, tx: &Transaction<'_>, record: &MeetingRecord) -> Result<Vec<VoteClosing>, CommandError> {
        let mut closings = Vec::new();
        for proposal in record.items.iter().map(|item| item.proposal) {
            let closed = self.stored_proposal(tx, proposal)?.closed.filter(|closed| closed.outcome != Outcome::Expired);
            closings.extend(closed.map(|closed| VoteClosing {
                proposal,
                ordinal: closed.ordinal,
                is_cancelled: closed.outcome == Outcome::Cancelled,
            }));
        }
        Ok(closings)
    }
}

impl Operation for RecordLot {
    const DECLARED: OperationSpec =
        declare::<Self>("record_lot", "POST /meetings/{id}/lots", AuthorizedGroup::Member, AfterRestore::Reported);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, _) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        let vote = ledger.item_of(tx, &record, self.proposal)?;
        let counting = vote.frozen.as_ref().map(|frozen| frozen.counting).unwrap_or_default();
        let result =
            ledger.final_result(tx, &vote)?.filter(|it| counting.tie == TieRule::Undecided && !it.tied.is_empty());
        let result = result.ok_or_else(|| MeetingFault::NoTie(vote.no).violation())?;
        let seats = counting.seats.saturating_sub(result.elected);
        let is_tied = |winner: &String| result.tied.iter().any(|id| id.as_str() == winner);
        if u32::try_from(self.winners.len()) != Ok(seats) || !self.winners.iter().all(is_tied) {
            return Err(Refusal::invalid("winners", MeetingFault::LotOptions(seats)).into());
        }
        ledger.record_event(tx, caller, record, MeetingEvent::RecordLot(self))
    }
}

impl Operation for DraftMinutes {
    const DECLARED: OperationSpec = declare::<Self>(
        "draft_minutes",
        "POST /meetings/{id}/drafts",
        AuthorizedGroup::Officer,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, writer) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        record.meeting.check_drafts(writer, tx.time).map_err(|fault| fault.refuse(caller.by))?;
        if let Some(draft) = record.meeting.minutes.as_ref().filter(|_| ledger.core.level.protects_meetings()) {
            let drafted = tx.meeting_log(&record.meeting, draft.entries)?.pop();
            if !draft.signers.is_empty() || drafted.and_then(|entry| entry.by).as_ref() != Some(writer) {
                return Err(MeetingFault::OtherDraft.refuse(caller.by).into());
            }
        }
        self.store(ledger, tx, caller, record, writer)
    }
}

impl Operation for ReviseMinutes {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Ten,
        "revise_minutes",
        "POST /meetings/{id}/revisions",
        AuthorizedGroup::Officer,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { meeting, salt, replaces, signed, notes } = self;
        let (record, writer) = ledger.own_meeting(tx, caller.by, meeting)?;
        record.meeting.check_drafts(writer, tx.time).map_err(|fault| fault.refuse(caller.by))?;
        let draft = record.meeting.minutes.as_ref();
        if draft.map(|it| it.digest) != replaces || draft.is_some_and(|it| !it.signers.is_empty()) != signed {
            return Err(MeetingFault::OtherDraft.refuse(caller.by).into());
        }
        DraftMinutes { meeting, salt, notes }.store(ledger, tx, caller, record, writer)
    }
}

impl DraftMinutes {
    fn store(
        self,
        ledger: &mut Ledger,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        record: MeetingRecord,
        writer: &AgentId,
    ) -> CommandResult {
        ledger.business(tx, &record).check_last_vote_has_result()?;
        let bytes = self.notes.as_ref().map_or(0, String::len);
        let mut texts = ledger.drafted_texts(tx, &record)?;
        texts.extend(self.notes.map(|words| DraftedText {
            member: writer.clone(),
            subject: NOTES_SUBJECT.to_owned(),
            row: MinutesText { text: Some(words.clone()), salt: [0; 16], at: tx.time },
            words,
        }));
        let seal = |text: &mut DraftedText| {
            let (member, subject) = (text.member.clone(), text.subject.clone());
            let salt = Hasher::tagged("aegis/minutes-salt/1").digest(&self.salt);
            let salt = salt.bytes(member.as_str().as_bytes()).bytes(subject.as_bytes()).finish();
            text.row.salt = *salt.as_bytes().first_chunk().expect("a digest has 32 bytes");
            SealedText { member, subject, digest: Digest::of(salted(&text.words, text.row.salt)) }
        };
        let drafted =
            DraftedMinutes { closings: ledger.closings_of(tx, &record)?, texts: texts.iter_mut().map(seal).collect() };
        let applied = AppliedEntry::new(tx, record, ledger.entry_by(tx, caller, MeetingEvent::Drafted(drafted)))?;
        ledger.take_room(tx, writer, bytes)?;
        let record = applied.store(tx);
        for text in texts {
            tx.put_unread((&record.meeting, &text.member, text.subject.as_str()), &text.row);
        }
        Ok(Receipt::Done)
    }
}

impl Operation for SignMinutes {
    const DECLARED: OperationSpec = declare::<Self>(
        "sign_minutes",
        "POST /meetings/{id}/signatures",
        AuthorizedGroup::Officer,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, _) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        ledger.record_event(tx, caller, record, MeetingEvent::SignMinutes(self))
    }
}
