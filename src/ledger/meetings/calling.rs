//! Plans, announces and ends meetings, and has the checks that all their acts share.

use aegis_crypto::Digest;

use super::log::{MeetingEntry, MeetingEvent};
use super::roll::{Attendee, Attendees};
use super::state::{Meeting, MeetingBasis};
use super::statements::{EndMeeting, GiveNotice, PlanMeeting, declare};
use super::tables::{MeetingRecord, meeting_rules};
use crate::authority::{Caller, Operation, OperationSpec, check_text};
use crate::memory::Ledger;
use crate::refusals::{MeetingFault, Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, CommandError, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, EventKind, Principal, Role};

/// The greatest length of a meeting's title and place, in bytes.
const LINE_BYTES_MAX: usize = 400;
/// The size of a meeting without its agenda, for the quota of its space.
const MEETING_BYTES: usize = 4_096;

/// An entry that the meeting has accepted, and that is not stored yet.
pub(super) struct AppliedEntry {
    pub(super) record: MeetingRecord,
    entry: MeetingEntry,
    attendees: Attendees,
}

impl AppliedEntry {
    /// Applies an entry to a copy of the meeting.
    pub(super) fn new(
        tx: &Transaction<'_>,
        mut record: MeetingRecord,
        entry: MeetingEntry,
    ) -> Result<Self, CommandError> {
        let named = match &entry.event {
            MeetingEvent::GiveProxy(act) => act.holder.as_ref(),
            MeetingEvent::AcceptProxy(act) => Some(&act.giver),
            MeetingEvent::PlanMeeting(_)
            | MeetingEvent::GiveNotice(_)
            | MeetingEvent::Attend(_)
            | MeetingEvent::OpenVote(_)
            | MeetingEvent::CallLast(_)
            | MeetingEvent::RecordLot(_)
            | MeetingEvent::EndMeeting(_)
            | MeetingEvent::SignMinutes(_)
            | MeetingEvent::AllVoted(_)
            | MeetingEvent::Repeated(_)
            | MeetingEvent::Removed { .. }
            | MeetingEvent::Cancelled(_)
            | MeetingEvent::Drafted(_)
            | MeetingEvent::Abandoned {} => None,
        };
        let read = |id: &AgentId| tx.read::<Attendee>((&record.meeting, id));
        let own = entry.by.as_ref().map(read).transpose()?.flatten();
        let mut attendees = Attendees::new();
        for id in entry.by.iter().chain(named).chain(own.iter().filter_map(|own| own.holder.as_ref())) {
            attendees.extend(read(id)?.map(|attendee| (id.clone(), attendee)));
        }
        let by = entry.by.clone().map_or(Principal::System, Principal::Agent);
        record.meeting.apply(&mut attendees, &entry).map_err(|fault| fault.refuse(&by))?;
        Ok(Self { record, entry, attendees })
    }

    pub(super) fn store(self, tx: &mut Transaction<'_>) -> MeetingRecord {
        tx.put_entry(&self.record, &self.entry, &self.attendees);
        self.record
    }
}

impl Ledger {
    /// Returns true if an agent is an elector of its space's votes. Validators cannot verify the keys of others.
    pub(super) fn is_voter(&self, id: &AgentId) -> bool {
        let agent = self.agents.get(id);
        agent.is_some_and(|it| it.departure_cause().is_none() && !it.is_guest() && self.can_be_elector(it))
    }

    pub(super) fn is_manager(&self, id: &AgentId) -> bool {
        self.agents.get(id).is_some_and(|agent| agent.role >= Role::Manager)
    }

    fn voter<'c>(&self, by: &'c Principal) -> Result<&'c AgentId, Refusal> {
        by.agent().filter(|id| self.is_voter(id)).ok_or_else(|| MeetingFault::TakePart.refuse(by))
    }

    /// Returns a meeting of the caller's space, and the caller, who must be able to vote.
    pub(super) fn own_meeting<'c>(
        &self,
        tx: &Transaction<'_>,
        by: &'c Principal,
        id: Digest,
    ) -> Result<(MeetingRecord, &'c AgentId), CommandError> {
        let member = self.voter(by)?;
        let record = tx.meeting(id)?.filter(|it| it.meeting.basis.space == self.own_space(by));
        Ok((record.ok_or_else(|| MeetingFault::Unknown.refuse(by))?, member))
    }

    /// Like [`Self::own_meeting`], but the caller must be its chair or its deputy.
    pub(super) fn presided_meeting<'c>(
        &self,
        tx: &Transaction<'_>,
        by: &'c Principal,
        id: Digest,
    ) -> Result<(MeetingRecord, &'c AgentId), CommandError> {
        let (record, chair) = self.own_meeting(tx, by, id)?;
        record.meeting.check_presides(chair).map_err(|fault| fault.refuse(by))?;
        Ok((record, chair))
    }

    /// Returns the entry for something that a member does now.
    pub(super) fn entry_by(&self, tx: &Transaction<'_>, caller: Caller<'_>, event: MeetingEvent) -> MeetingEntry {
        let statement = caller.statement.filter(|_| event.is_act() && self.committee.is_some());
        MeetingEntry {
            at: tx.time,
            by: caller.agent(MeetingFault::TakePart.into()).ok().cloned(),
            statement: statement.map(str::to_owned),
            event,
        }
    }

    pub(super) fn record_event(
        &self,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        record: MeetingRecord,
        event: MeetingEvent,
    ) -> CommandResult {
        AppliedEntry::new(tx, record, self.entry_by(tx, caller, event))?.store(tx);
        Ok(Receipt::Done)
    }

    /// Fails if the members have changed the rules before the meeting's start, or if its log cannot be verified.
    pub(super) fn check_is_valid(&self, tx: &Transaction<'_>, meeting: &Meeting) -> Result<(), CommandError> {
        if tx.is_void(meeting)? {
            return Err(MeetingFault::RulesChanged.violation().into());
        }
        if meeting.is_signed || self.committee.is_none() {
            Ok(())
        } else {
            Err(MeetingFault::Unsigned.violation().into())
        }
    }

    /// Counts texts towards the quota of a member's space. It must be the last check of a command.
    pub(super) fn take_room(
        &mut self,
        tx: &mut Transaction<'_>,
        member: &AgentId,
        bytes: usize,
    ) -> Result<(), Refusal> {
        if let Some(space) = self.spaces.space_of(member) {
            self.check_is_open(space)?;
            space.check_room(bytes)?;
        }
        self.spaces.account(tx, member, |space| space.take_bytes(bytes));
        Ok(())
    }
}

impl Operation for PlanMeeting {
    const DECLARED: OperationSpec =
        declare::<Self>("plan_meeting", "POST /meetings", AuthorizedGroup::Manager, AfterRestore::Harmless);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let manager = ledger.voter(caller.by).ok().filter(|id| ledger.is_manager(id));
        let manager = manager.ok_or_else(|| MeetingFault::Call.refuse(caller.by))?;
        for (name, line) in [("title", &self.title), ("place", &self.place)] {
            check_text(line, name, LINE_BYTES_MAX)?;
            if line.chars().any(char::is_control) {
                return Err(Refusal::invalid(name, Reason::ControlCharacters).into());
            }
        }
        if let Some(id) = self.officers().find(|id| !ledger.is_voter(id)) {
            return Err(MeetingFault::NoVoter(id.clone()).violation().into());
        }
        let space = ledger.own_space(caller.by);
        let adopted = meeting_rules(&tx.with_changes(), space.as_ref())?;
        let adopted = adopted.ok_or_else(|| MeetingFault::NoRules.violation())?;
        let basis = MeetingBasis { space, rules: adopted.rules, adopted_by: adopted.proposal };
        let entry = ledger.entry_by(tx, caller, MeetingEvent::PlanMeeting(self));
        let meeting = Meeting::plan(ledger.trust.cluster_id, basis, &entry).map_err(MeetingFault::violation)?;
        let id = meeting.id;
        if tx.meeting(id)?.is_some() {
            return Err(MeetingFault::Planned.violation().into());
        }
        ledger.take_room(tx, manager, MEETING_BYTES)?;
        tx.put_entry(&MeetingRecord { meeting, items: Vec::new(), awaited: 0 }, &entry, &Attendees::new());
        Ok(Receipt::MeetingPlanned(id))
    }
}

impl Operation for GiveNotice {
    const DECLARED: OperationSpec =
        declare::<Self>("give_notice", "POST /meetings/{id}/notice", AuthorizedGroup::Manager, AfterRestore::Harmless);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let meeting = self.meeting;
        let (record, manager) = ledger.own_meeting(tx, caller.by, meeting)?;
        if !ledger.is_manager(manager) {
            return Err(MeetingFault::Call.refuse(caller.by).into());
        }
        let bytes = self.agenda.as_ref().map_or(0, String::len);
        ledger.check_is_valid(tx, &record.meeting)?;
        let unopened = record.items.iter().filter(|item| ledger.is_unopened(item.proposal));
        if !self.proposals.iter().all(|digest| unopened.clone().any(|item| item.digest == *digest)) {
            return Err(Refusal::invalid("proposals", MeetingFault::NotAnItem).into());
        }
        let applied = AppliedEntry::new(tx, record, ledger.entry_by(tx, caller, MeetingEvent::GiveNotice(self)))?;
        ledger.take_room(tx, manager, bytes)?;
        applied.store(tx);
        ledger.add_event(tx, EventKind::MeetingCalled { meeting, by: manager.clone() });
        Ok(Receipt::Done)
    }
}

impl Operation for EndMeeting {
    const DECLARED: OperationSpec =
        declare::<Self>("end_meeting", "POST /meetings/{id}/end", AuthorizedGroup::Chair, AfterRestore::Reported);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, member) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        let plan = &record.meeting.plan;
        let is_abandoned = ledger.core.level.protects_meetings()
            && !plan.deputy.iter().chain([&plan.chair]).any(|id| ledger.is_voter(id))
            && ledger.agents.get(member).is_some_and(|agent| agent.role == Role::Owner);
        if !is_abandoned {
            record.meeting.check_presides(member).map_err(|fault| fault.refuse(caller.by))?;
        }
        ledger.business(tx, &record).check_last_vote_has_result()?;
        let event = if is_abandoned { MeetingEvent::Abandoned {} } else { MeetingEvent::EndMeeting(self) };
        ledger.record_event(tx, caller, record, event)
    }
}
