//! Orders to erase texts.
//!
//! An order takes effect after seven days. Until then everybody in the space can see it, and its owners can suspend it,
//! for example because of a dispute. Only texts are erased: ids, votes, signatures and the audit log stay.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::{ErasureRecord, ErasureState, ErasureSubject, Ledger};
use crate::refusals::{DeletionFault, Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, ArchiveError, CommandError, CommandResult, Table, Transaction, key};
use crate::texts::rows_after;
use crate::types::{
    AgentId, AuthorizedGroup, ErasureGround, ErasureNo, EventKind, LedgerTime, Level, LogIndex, Principal, ProposalNo,
    Role, SpaceId,
};

/// How long an order waits before it takes effect, in seconds.
pub const ERASURE_DELAY_S: u64 = 7 * 86_400;
/// The longest time for which an order can be suspended at once, in seconds.
const SUSPENSION_MAX_S: u64 = 366 * 86_400;

input! {
    /// Erase the texts of an agent
    ///
    /// These are the reasons that it has given so far for its votes and overrides, and its appeals and reports. They are
    /// erased after seven days. Its votes stay, and so do the proposals that it wrote: each of them needs an order of its own.
    EraseTexts {
        /// The agent.
        agent: AgentId,
        /// Erase only the agent's texts about this proposal.
        #[serde(default, with = "crate::tables::statement::optional_text")]
        proposal: Option<ProposalNo>,
        /// Why the texts are erased: `request` (the default), `unlawful` or `mistake`.
        ground: Option<ErasureGround>,
    }
}

impl Operation for EraseTexts {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Four,
            "erase_texts",
            "POST /agents/{id}/erasures",
            AuthorizedGroup::RegistrarOrAgent,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent, proposal, ground } = self;
        let about = PermissionSubject::Agent(&agent);
        Self::admit(ledger, tx, caller, about, Reason::EraseTexts)?;
        if !ledger.may_have_texts(tx, &agent)? {
            return Err(Refusal::unknown_agent(&agent).into());
        }
        if let Some(no) = proposal {
            ledger.stored_proposal(tx, no)?;
        }
        let subject = ErasureSubject::Agent(agent, proposal);
        ledger.order_erasure(tx, caller, subject, ground)
    }
}

input! {
    /// Erase the texts of a proposal
    ///
    /// These are its title and description, the reasons of all voters, and appeals and reports. They are erased after seven
    /// days, but not before the decision is final. The ids of its options, the result and its certificate stay, but
    /// without the proposal's text nobody can count the ballots again.
    EraseProposal {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// Why the texts are erased: `request` (the default), `unlawful` or `mistake`.
        ground: Option<ErasureGround>,
    }
}

impl Operation for EraseProposal {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Four,
            "erase_proposal",
            "POST /proposals/{id}/erasures",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let record = ledger.stored_proposal(tx, self.proposal)?;
        let about = PermissionSubject::Proposal(&record);
        Self::admit(ledger, tx, caller, about, Reason::EraseTexts)?;
        let subject = ErasureSubject::Proposal(self.proposal);
        ledger.order_erasure(tx, caller, subject, self.ground)
    }
}

input! {
    /// Suspend an order to erase texts
    ///
    /// Nothing is erased until the time that you give. If the order is already suspended, the new time replaces the old one.
    SuspendErasure {
        /// The order, like `erasure_12`.
        #[serde(with = "crate::tables::statement::text")]
        erasure: ErasureNo,
        /// The time until which the order is suspended, at most a year from now.
        #[serde(with = "crate::refusals::moment")]
        until: LedgerTime,
    }
}

impl Operation for SuspendErasure {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Four,
            "suspend_erasure",
            "POST /erasures/{id}/suspend",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { erasure, until } = self;
        let (mut order, space) = ledger.open_erasure(tx, caller.by, erasure)?;
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SuspendErasures)?;
        let latest = tx.time.plus_s(SUSPENSION_MAX_S);
        if until <= tx.time {
            return Err(Refusal::invalid("until", Reason::Passed { now: tx.time }).into());
        }
        if until > latest {
            return Err(Refusal::invalid("until", Reason::OpensTooLate { latest }).into());
        }
        order.suspended = Some((until, caller.by.clone()));
        ledger.erasures.keep(tx, erasure, order);
        Ok(Receipt::Done)
    }
}

input! {
    /// Resume a suspended order to erase texts
    ResumeErasure {
        /// The order, like `erasure_12`.
        #[serde(with = "crate::tables::statement::text")]
        erasure: ErasureNo,
    }
}

impl Operation for ResumeErasure {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Four,
            "resume_erasure",
            "POST /erasures/{id}/resume",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (mut order, space) = ledger.open_erasure(tx, caller.by, self.erasure)?;
        let about = PermissionSubject::Space(space.as_ref());
        Self::admit(ledger, tx, caller, about, Reason::SuspendErasures)?;
        order.suspended = None;
        ledger.erasures.keep(tx, self.erasure, order);
        Ok(Receipt::Done)
    }
}

input! {
    /// Withdraw an order to erase texts
    ///
    /// Texts that were already erased stay erased.
    WithdrawErasure {
        /// The order, like `erasure_12`.
        #[serde(with = "crate::tables::statement::text")]
        erasure: ErasureNo,
    }
}

impl Operation for WithdrawErasure {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Four,
            "withdraw_erasure",
            "POST /erasures/{id}/withdraw",
            AuthorizedGroup::RegistrarOrAgent,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (mut order, space) = ledger.open_erasure(tx, caller.by, self.erasure)?;
        let about = match &order.subject {
            ErasureSubject::Agent(agent, _) => PermissionSubject::Agent(agent),
            ErasureSubject::Proposal(_) | ErasureSubject::Ballots(_) | ErasureSubject::Space(_) => {
                PermissionSubject::Space(space.as_ref())
            }
        };
        Self::admit(ledger, tx, caller, about, Reason::WithdrawErasure)?;
        order.state = ErasureState::Withdrawn(tx.time);
        ledger.erasures.keep(tx, self.erasure, order);
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Returns true if an agent is registered or has voted. Removed guests have no record any more, but their ballots stay.
    pub(crate) fn may_have_texts(&self, tx: &Transaction<'_>, agent: &AgentId) -> Result<bool, ArchiveError> {
        if self.agents.get(agent).is_some() {
            return Ok(true);
        }
        let votes = rows_after(tx.before, Table::VotesByVoter, &key::voter(agent), &[], 1)?;
        Ok(!votes.is_empty())
    }

    fn order_erasure(
        &mut self,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        subject: ErasureSubject,
        ground: Option<ErasureGround>,
    ) -> CommandResult {
        if let Some(no) = self.erasures.open_for(&subject) {
            return Err(Refusal::invalid("agent", Reason::AlreadyOrdered(no)).into());
        }
        let ground = ground.unwrap_or_default();
        if ground == ErasureGround::Retention {
            return Err(Refusal::invalid("ground", Reason::GroundOfRules).into());
        }
        let due = tx.time.plus_s(ERASURE_DELAY_S);
        let erasure = self.add_erasure(tx, subject, ground, caller.by.clone(), due);
        Ok(Receipt::ErasureOrdered { erasure, due })
    }

    /// Stores a new order, and adds an event.
    pub(crate) fn add_erasure(
        &mut self,
        tx: &mut Transaction<'_>,
        subject: ErasureSubject,
        ground: ErasureGround,
        by: Principal,
        due: LedgerTime,
    ) -> ErasureNo {
        let order = ErasureRecord {
            subject,
            ground,
            by,
            at: tx.time,
            due,
            suspended: None,
            state: ErasureState::Waiting,
            texts: 0,
            last_index: LogIndex(0),
        };
        let erasure = self.erasures.add(tx, order);
        self.add_event(tx, EventKind::ErasureOrdered { erasure, due });
        erasure
    }

    /// Returns an open order and its space. Orders of other spaces seem not to exist.
    fn open_erasure(
        &self,
        tx: &mut Transaction<'_>,
        by: &Principal,
        no: ErasureNo,
    ) -> Result<(ErasureRecord, Option<SpaceId>), CommandError> {
        let unknown = || Refusal::invalid("erasure", Reason::NoSuchErasure(no));
        let order = tx.read::<ErasureRecord>(no)?.ok_or_else(unknown)?;
        let space = self.space_of_erasure(tx, &order.subject)?;
        if let Principal::Agent(id) = by
            && self.spaces.space_of(id).map(|own| &own.id) != space.as_ref()
        {
            return Err(unknown().into());
        }
        if let Some(space) = &space {
            tx.record_space(space);
        }
        let reason = match order.state {
            _ if order.is_deleting() => DeletionFault::Running(no).into(),
            ErasureState::Waiting | ErasureState::Running(_) => return Ok((order, space)),
            ErasureState::Done(_) | ErasureState::Withdrawn(_) => Reason::ErasureEnded(no),
        };
        Err(Refusal::invalid("erasure", reason).into())
    }

    /// Returns the space of the texts that an order erases, or `None` for `default`.
    pub(crate) fn space_of_erasure(
        &self,
        tx: &Transaction<'_>,
        subject: &ErasureSubject,
    ) -> Result<Option<SpaceId>, CommandError> {
        Ok(match subject {
            ErasureSubject::Agent(id, _) => self.spaces.space_of(id).map(|space| space.id.clone()),
            ErasureSubject::Proposal(no) => tx.space_of(*no)?,
            ErasureSubject::Ballots(old) => old.space.clone(),
            ErasureSubject::Space(id) => Some(id.clone()),
        })
    }
}
