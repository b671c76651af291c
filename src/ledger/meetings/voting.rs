//! Opens, closes and repeats the votes of a meeting.

use aegis_crypto::claims::Step;

use super::calling::AppliedEntry;
use super::log::{MeetingEntry, MeetingEvent, RoundOf};
use super::replay::Replay;
use super::roll::{Attendees, Roll};
use super::state::Meeting;
use super::statements::{CallLast, CancelVote, OpenVote, declare};
use super::tables::{MeetingRecord, MinutesText};
use crate::authority::{Caller, Operation, OperationSpec};
use crate::memory::Ledger;
use crate::refusals::{MeetingFault, Reason, Receipt, Refusal};
use crate::rules::Policy;
use crate::tables::{
    AfterRestore, ArchiveError, CommandError, CommandResult, ElectorateRecord, FrozenTerms, LastCall, MeetingTerms,
    ProposalRecord, Transaction, outcome_of,
};
use crate::types::{AgentId, AuthorizedGroup, EventKind, LedgerTime, Outcome, ProposalNo, Status};

/// A meeting whose log ends with the opening of a vote.
pub(crate) struct MeetingOpening<'m> {
    pub(crate) meeting: &'m Meeting,
    attendees: &'m Attendees,
    is_noticed: bool,
}

impl MeetingOpening<'_> {
    pub(crate) fn deadline(&self, policy: &Policy, now: LedgerTime) -> Result<LedgerTime, Refusal> {
        let shortest_s = self.meeting.shortest_vote_s(policy, self.is_noticed);
        self.meeting.check_opening(self.is_noticed, shortest_s, now).map_err(MeetingFault::violation)?;
        Ok(self.meeting.plan.ends_at)
    }

    /// Checks the quorum, and replaces the electors' delegates by the holders of their proxies.
    pub(crate) fn call_roll(
        &self,
        electorate: &mut ElectorateRecord,
        is_secret: bool,
    ) -> Result<MeetingTerms, Refusal> {
        let electors = &electorate.electors;
        let index_of = |id: &AgentId| u32::try_from(electors.binary_search_by(|it| it.id.cmp(id)).ok()?).ok();
        let roll = Roll::call(self.attendees, is_secret, |id| index_of(id).is_some());
        let size = u64::try_from(electors.len()).unwrap_or(u64::MAX);
        roll.check_quorum(&self.meeting.basis.rules, size).map_err(MeetingFault::violation)?;
        let holders: Vec<_> = electors.iter().map(|it| index_of(roll.proxies.get(&it.id)?)).collect();
        for (elector, holder) in electorate.electors.iter_mut().zip(holders) {
            elector.delegate = holder;
        }
        Ok(roll.terms(self.meeting.entries, self.meeting.root, self.is_noticed))
    }
}

/// Applies an event that the ledger has caused, and has checked before.
fn record_own_event(
    tx: &mut Transaction<'_>,
    record: MeetingRecord,
    by: Option<&AgentId>,
    event: MeetingEvent,
) -> Result<MeetingRecord, ArchiveError> {
    let entry = MeetingEntry { at: tx.time, by: by.cloned(), event, statement: None };
    let applied = outcome_of(AppliedEntry::new(tx, record, entry))?;
    let applied =
        applied.map_err(|refusal| ArchiveError { reason: format!("a meeting contradicts its vote: {refusal}") })?;
    Ok(applied.store(tx))
}

impl Ledger {
    /// Returns the meeting of an open vote.
    fn meeting_of_vote(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<Option<MeetingRecord>, ArchiveError> {
        let id = self.agenda.voting(no).and_then(|(record, _)| record.meeting());
        Ok(id.map(|(id, _)| tx.meeting(id)).transpose()?.flatten())
    }

    /// Returns true if a member is an elector of an open vote, and has no ballot in it.
    fn lacks_ballot(&self, no: ProposalNo, id: &AgentId) -> bool {
        let found = self.agenda.voting(no).zip(self.agents.get(id));
        found.is_some_and(|((_, voting), agent)| {
            voting.index_of(agent.no).is_some() && voting.vote_of(agent.no).is_none()
        })
    }

    /// Changes the terms of an open vote in a meeting.
    fn change_terms(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        change: impl FnOnce(MeetingTerms, &FrozenTerms) -> MeetingTerms,
    ) {
        let Some(voting) = self.agenda.voting_mut(no) else {
            return;
        };
        voting.frozen.meeting = voting.frozen.meeting.map(|terms| change(terms, &voting.frozen));
        let frozen = Some(voting.frozen.clone());
        if let Some((record, _)) = self.agenda.voting(no) {
            let record = ProposalRecord { frozen, ..record.clone() };
            self.agenda.update_record(tx, record);
        }
    }

    /// Sets the end of a vote whose last call is the last entry of the log.
    fn begin_last_call(&mut self, tx: &mut Transaction<'_>, no: ProposalNo, meeting: &Meeting) {
        let at = tx.time;
        self.change_terms(tx, no, |terms, frozen| {
            let earliest = frozen.opened_at.plus_s(meeting.shortest_vote_s(&frozen.policy, terms.is_noticed));
            let last_call = Some(LastCall { at, ends: meeting.end_of_last_call(at, earliest) });
            MeetingTerms { entries: meeting.entries, root: meeting.root, last_call, ..terms }
        });
        self.add_event(tx, EventKind::ProposalUpdated { proposal: no, status: Status::Voting });
    }

    /// Stores the number of electors for whom the open vote waits, and begins the last call if there are none.
    fn await_voters(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: MeetingRecord,
        awaited: u32,
    ) -> Result<(), ArchiveError> {
        record.awaited = awaited;
        match record.meeting.vote {
            Some(vote) if awaited == 0 && vote.last_call.is_none() && !record.meeting.is_over(tx.time) => {
                let round = RoundOf { proposal: vote.proposal, round: vote.round };
                let record = record_own_event(tx, record, None, MeetingEvent::AllVoted(round))?;
                self.begin_last_call(tx, vote.proposal, &record.meeting);
            }
            _ => tx.put_meeting(&record),
        }
        Ok(())
    }

    /// Lets a round that has just opened wait for all electors who are present. Those who can no longer vote are signed out.
    fn await_attendees(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: MeetingRecord,
        no: ProposalNo,
    ) -> Result<(), ArchiveError> {
        let mut awaited = 0_u32;
        for (id, attendee) in tx.attendance(&record.meeting)? {
            match attendee.is_present() && self.lacks_ballot(no, &id) {
                true if self.is_voter(&id) => awaited = awaited.saturating_add(1),
                true => record = record_own_event(tx, record, Some(&id), MeetingEvent::Removed {})?,
                false => {}
            }
        }
        self.await_voters(tx, record, awaited)
    }

    /// Updates the open vote after a member has arrived or left.
    pub(super) fn follow_attendance(
        &mut self,
        tx: &mut Transaction<'_>,
        record: MeetingRecord,
        member: &AgentId,
        has_arrived: bool,
    ) -> Result<(), ArchiveError> {
        if !record.meeting.vote.is_some_and(|vote| self.lacks_ballot(vote.proposal, member)) {
            return Ok(());
        }
        let awaited = record.awaited.saturating_add_signed(if has_arrived { 1 } else { -1 });
        self.await_voters(tx, record, awaited)
    }

    /// Updates the meeting of a vote after a member's first ballot.
    pub(crate) fn stop_awaiting_voter(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        voter: &AgentId,
    ) -> Result<(), ArchiveError> {
        match self.meeting_of_vote(tx, no)? {
            Some(record) if record.attendee(tx, voter)?.is_present() => {
                let awaited = record.awaited.saturating_sub(1);
                self.await_voters(tx, record, awaited)
            }
            _ => Ok(()),
        }
    }

    /// Keeps a vote of a meeting from waiting for a member who has lost the right to vote.
    pub(crate) fn sign_out_former_voter(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        id: &AgentId,
    ) -> Result<(), ArchiveError> {
        match self.meeting_of_vote(tx, no)? {
            Some(record) if record.attendee(tx, id)?.is_present() && !record.meeting.is_over(tx.time) => {
                let record = record_own_event(tx, record, Some(id), MeetingEvent::Removed {})?;
                self.follow_attendance(tx, record, id, false)
            }
            _ => Ok(()),
        }
    }

    /// Completes the terms of a vote that is about to close.
    pub(crate) fn count_silent_attendees(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
    ) -> Result<(), ArchiveError> {
        let (Some(MeetingRecord { meeting, .. }), Some((record, voting))) =
            (self.meeting_of_vote(tx, no)?, self.agenda.voting(no))
        else {
            return Ok(());
        };
        let log = tx.meeting_log(&meeting, record.meeting().map_or(0, |(_, terms)| terms.entries))?;
        let replay = Replay::of(self.trust.cluster_id, meeting.basis, &log);
        let replay = replay.map_err(|fault| ArchiveError { reason: format!("{no}: {fault}: {}", fault.fault) })?;
        let index_of = |id: &AgentId| voting.index_of(self.agents.get(id)?.no);
        let roll = Roll::call(&replay.at_opening, voting.frozen.joint_key.is_some(), |id| index_of(id).is_some());
        let silent = voting.poll.without_ballot(roll.attending().filter_map(index_of));
        self.change_terms(tx, no, |terms, _| MeetingTerms { silent, ..terms });
        Ok(())
    }

    /// Returns false if a vote belongs to a meeting that has gone on, or has no time left for another round.
    pub(crate) fn can_meeting_repeat(&self, tx: &Transaction<'_>, vote: &ProposalRecord) -> Result<bool, ArchiveError> {
        let Some(((id, terms), frozen)) = vote.meeting().zip(vote.frozen.as_ref()) else {
            return Ok(true);
        };
        Ok(tx.meeting(id)?.is_some_and(|MeetingRecord { meeting, .. }| {
            let shortest_s = meeting.shortest_vote_s(&frozen.policy, terms.is_noticed);
            meeting.vote.is_some_and(|last| last.proposal == vote.no)
                && (meeting.is_signed || self.committee.is_none())
                && meeting
                    .check_running(tx.time)
                    .and(meeting.check_opening(terms.is_noticed, shortest_s, tx.time))
                    .is_ok()
        }))
    }

    /// Records in its meeting that a further round of a vote has opened. It keeps the attendance of the first one.
    pub(crate) fn repeat_in_meeting(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let (Some(record), Some((vote, _))) = (self.meeting_of_vote(tx, no)?, self.agenda.voting(no)) else {
            return Ok(());
        };
        let round = RoundOf { proposal: no, round: vote.round };
        let record = record_own_event(tx, record, None, MeetingEvent::Repeated(round))?;
        let (entries, root) = (record.meeting.entries, record.meeting.root);
        self.change_terms(tx, no, |terms, _| MeetingTerms {
            entries,
            root,
            last_call: None,
            silent: Default::default(),
            ..terms
        });
        self.await_attendees(tx, record, no)
    }

    /// Cancels the open votes of meetings after a restore, which may have lost ballots, departures and last calls.
    pub(crate) fn cancel_votes_of_meetings(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let open: Vec<_> = self.agenda.records().filter(|it| it.is_open_in_meeting()).map(|record| record.no).collect();
        open.into_iter().try_for_each(|no| self.close(tx, no, Outcome::Cancelled))
    }

    /// Returns the proposal of one of a meeting's items.
    pub(super) fn item_of(
        &self,
        tx: &Transaction<'_>,
        record: &MeetingRecord,
        no: ProposalNo,
    ) -> Result<ProposalRecord, CommandError> {
        record.item(no).ok_or_else(|| Refusal::invalid("proposal", MeetingFault::Foreign(no)))?;
        self.stored_proposal(tx, no)
    }
}

impl Operation for OpenVote {
    const DECLARED: OperationSpec =
        declare::<Self>("open_vote", "POST /meetings/{id}/votes", AuthorizedGroup::Chair, AfterRestore::Harmless);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, _) = ledger.presided_meeting(tx, caller.by, self.meeting)?;
        let proposal = ledger.item_of(tx, &record, self.proposal)?;
        let (no, status) = (proposal.no, proposal.status);
        if !ledger.is_unopened(no) {
            return Err(Refusal::IllegalTransition { proposal: no, status, action: Reason::Stepped(Step::Open) }.into());
        }
        ledger.check_is_valid(tx, &record.meeting)?;
        ledger.business(tx, &record).check_last_vote_has_result()?;
        ledger.business(tx, &record).check_order_of_amendments(no)?;
        let applied = AppliedEntry::new(tx, record, ledger.entry_by(tx, caller, MeetingEvent::OpenVote(self)))?;
        let (meeting, is_noticed) = (&applied.record.meeting, applied.record.is_noticed(no));
        let attendees = &tx.attendance(meeting)?;
        let status = ledger.open_voting(tx, proposal, Some(&MeetingOpening { meeting, attendees, is_noticed }))?;
        let record = applied.store(tx);
        ledger.await_attendees(tx, record, no)?;
        Ok(Receipt::Stepped { proposal: no, status })
    }
}

impl Operation for CallLast {
    const DECLARED: OperationSpec =
        declare::<Self>("call_last", "POST /meetings/{id}/last-call", AuthorizedGroup::Chair, AfterRestore::Harmless);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, _) = ledger.presided_meeting(tx, caller.by, self.meeting)?;
        let no = self.proposal;
        let applied = AppliedEntry::new(tx, record, ledger.entry_by(tx, caller, MeetingEvent::CallLast(self)))?;
        let (_, voting) = ledger.agenda.voting(no).ok_or_else(|| MeetingFault::NotOpen.violation())?;
        if !voting.hides_answers {
            return Err(MeetingFault::VisibleAnswers.violation().into());
        }
        let record = applied.store(tx);
        ledger.begin_last_call(tx, no, &record.meeting);
        Ok(Receipt::Done)
    }
}

impl Operation for CancelVote {
    const DECLARED: OperationSpec = declare::<Self>(
        "cancel_vote",
        "POST /meetings/{id}/cancellations",
        AuthorizedGroup::Chair,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (mut record, chair) = ledger.presided_meeting(tx, caller.by, self.meeting)?;
        let proposal = ledger.item_of(tx, &record, self.proposal)?;
        let no = proposal.no;
        let voting = ledger.agenda.voting(no).map(|(_, voting)| voting);
        if voting.is_some_and(|voting| voting.frozen.last_call().is_some()) {
            return Err(MeetingFault::Called.violation().into());
        }
        let has_ballots = proposal.closed.is_some() || voting.is_some_and(|voting| voting.ballots.size() > 0);
        if has_ballots && self.reason.is_none() {
            return Err(Refusal::invalid("reason", MeetingFault::NoReason).into());
        }
        if let Some(item) = record.item_mut(no) {
            item.cancelled_by = Some(chair.clone());
        }
        let event = MeetingEvent::Cancelled(RoundOf { proposal: no, round: proposal.round });
        let applied = AppliedEntry::new(tx, record, ledger.entry_by(tx, caller, event))?;
        let receipt = ledger.carry_out_step(tx, proposal, Step::Cancel)?;
        let record = applied.store(tx);
        if let text @ Some(_) = self.reason {
            tx.put((&record.meeting, chair, &*no.to_string()), &MinutesText { text, salt: [0; 16], at: tx.time });
        }
        Ok(receipt)
    }
}
