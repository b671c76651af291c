//! Records arrivals, departures and proxies.

use super::calling::AppliedEntry;
use super::log::MeetingEvent;
use super::roll::Attendee;
use super::statements::{AcceptProxy, Attend, GiveProxy, declare};
use super::tables::MeetingRecord;
use crate::authority::{Caller, Operation, OperationSpec};
use crate::memory::Ledger;
use crate::refusals::{MeetingFault, Receipt};
use crate::tables::{AfterRestore, ArchiveError, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup};

impl MeetingRecord {
    pub(super) fn attendee(&self, tx: &Transaction<'_>, id: &AgentId) -> Result<Attendee, ArchiveError> {
        Ok(tx.read((&self.meeting, id))?.unwrap_or_default())
    }
}

impl Operation for Attend {
    const DECLARED: OperationSpec =
        declare::<Self>("attend", "POST /meetings/{id}/attendance", AuthorizedGroup::Member, AfterRestore::Harmless);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, member) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        let arrives = !self.leave;
        if record.attendee(tx, member)?.is_present() != arrives || record.meeting.is_over(tx.time) {
            let entry = ledger.entry_by(tx, caller, MeetingEvent::Attend(self));
            let record = AppliedEntry::new(tx, record, entry)?.store(tx);
            ledger.follow_attendance(tx, record, member, arrives)?;
        }
        Ok(Receipt::Done)
    }
}

impl Operation for GiveProxy {
    const DECLARED: OperationSpec =
        declare::<Self>("give_proxy", "POST /meetings/{id}/proxy", AuthorizedGroup::Member, AfterRestore::Reported);

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, giver) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        if let Some(holder) = self.holder.as_ref().filter(|holder| !ledger.is_voter(holder)) {
            return Err(MeetingFault::NoVoter(holder.clone()).violation().into());
        }
        if record.attendee(tx, giver)?.holder == self.holder {
            return Ok(Receipt::Done);
        }
        ledger.record_event(tx, caller, record, MeetingEvent::GiveProxy(self))
    }
}

impl Operation for AcceptProxy {
    const DECLARED: OperationSpec = declare::<Self>(
        "accept_proxy",
        "POST /meetings/{id}/held-proxies",
        AuthorizedGroup::Member,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (record, holder) = ledger.own_meeting(tx, caller.by, self.meeting)?;
        if !self.decline && record.attendee(tx, holder)?.givers.get(&self.giver) == Some(&true) {
            return Ok(Receipt::Done);
        }
        ledger.record_event(tx, caller, record, MeetingEvent::AcceptProxy(self))
    }
}
