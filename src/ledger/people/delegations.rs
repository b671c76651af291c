//! Delegations: who votes for whom (liquid democracy).
//!
//! An agent can delegate all of its votes, its votes in a category, or its votes on a type of proposal. The narrowest
//! delegation applies: a type goes before a category, and a category before all votes. The delegations in force when
//! voting opens are frozen with the electorate. An elector who casts no ballot is counted with the ballot of the
//! nearest delegate who has voted, at most [`HOPS_MAX`] delegations away. The elector's own power and credits count,
//! and its own ballot replaces the delegate's at any time.
//!
//! From level 7 on, the removal of an agent ends the delegations from and to it.
//!
//! A new delegation is refused if it would close a circle or make a chain longer than [`HOPS_MAX`]. A delegation can
//! always be revoked. If a wider delegation then applies and closes a circle, the agents in the circle are counted with
//! the ballots of those among them who vote.

use crate::authority::{Caller, Operation, OperationSpec, input};
use crate::memory::{DelegationRecord, Ledger};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, ArchiveError, CommandResult, Record as _, Transaction};
use crate::types::{AgentId, AgentNo, AuthorizedGroup, DelegationScope, LedgerTime, Level};

input! {
    /// Let another agent vote for you
    ///
    /// On every proposal that opens from now on, the other agent's ballot also counts for you, unless you vote
    /// yourself.
    Delegate {
        /// The proposals to which this applies, like `category:critical` or `type:decision`; `all` by default.
        #[serde(default)]
        scope: DelegationScope,
        /// The agent that votes for you.
        to: AgentId,
    }
}

impl Operation for Delegate {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "delegate",
        "POST /delegations",
        AuthorizedGroup::Delegator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { scope, to } = self;
        ledger.delegate(tx, caller, (scope, to), None)
    }
}

input! {
    /// Let another agent vote for you until a certain time
    ///
    /// On every proposal that opens before this time, the other agent's ballot also counts for you, unless you vote
    /// yourself.
    DelegateUntil {
        /// The proposals to which this applies, like `category:critical` or `type:decision`; `all` by default.
        #[serde(default)]
        scope: DelegationScope,
        /// The agent that votes for you.
        to: AgentId,
        /// When the delegation ends. It still applies to proposals that are open at that time.
        #[serde(with = "crate::refusals::moment")]
        until: LedgerTime,
    }
}

impl Operation for DelegateUntil {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "delegate_until",
        "POST /delegations/until",
        AuthorizedGroup::Delegator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { scope, to, until } = self;
        if until <= tx.time {
            return Err(Refusal::invalid("until", Reason::Passed { now: tx.time }).into());
        }
        ledger.delegate(tx, caller, (scope, to), Some(until))
    }
}

input! {
    /// Revoke one of your delegations
    ///
    /// It still applies to proposals that are already open, unless you vote yourself.
    Revoke {
        /// The scope of the delegation, as it was given; `all` by default.
        #[serde(default)]
        scope: DelegationScope,
    }
}

impl Operation for Revoke {
    const DECLARED: OperationSpec = OperationSpec {
        kind: "revoke_delegation",
        ..OperationSpec::new::<Self>(
            Level::One,
            "revoke",
            "DELETE /delegations",
            AuthorizedGroup::Delegator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { scope } = self;
        let (from, no) = ledger.delegator(caller)?;
        ledger.delegations.end(tx, no, from, scope);
        Ok(Receipt::Done)
    }
}

input! {
    /// Revoke all your delegations
    ///
    /// They still apply to proposals that are already open, unless you vote yourself.
    RevokeAll {}
}

impl Operation for RevokeAll {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "revoke_all",
        "DELETE /delegations/all",
        AuthorizedGroup::Delegator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        for scope in DelegationScope::every() {
            Revoke { scope }.carry_out(ledger, tx, caller)?;
        }
        Ok(Receipt::Done)
    }
}

impl Ledger {
    fn delegate(
        &mut self,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        (scope, to): (DelegationScope, AgentId),
        until: Option<LedgerTime>,
    ) -> CommandResult {
        let (from, no) = self.delegator(caller)?;
        self.present_agent(&to)?;
        let delegation = DelegationRecord { from: from.clone(), scope, to, since: tx.time, until };
        let level = self.core.level;
        self.delegations.begin(tx, no, &delegation, level)?;
        Ok(Receipt::Done)
    }

    /// Ends the delegations from and to an agent that is removed. Those to it stay stored with an end, so their delegators
    /// can learn what has happened.
    pub(crate) fn end_delegations_of(
        &mut self,
        tx: &mut Transaction<'_>,
        id: &AgentId,
        no: AgentNo,
    ) -> Result<(), ArchiveError> {
        self.delegations.end_all(tx, no, id);
        for (from, scope) in self.delegations.end_those_to(id, tx.time) {
            let Some(delegator) = self.agents.get(&from) else {
                continue;
            };
            // There can be very many, and nothing else in this entry changes them.
            if let Some(record) = DelegationRecord::read(tx.before, (delegator.no, scope))? {
                let until = Some(tx.time);
                tx.put((delegator.no, scope), &DelegationRecord { until, ..record });
            }
        }
        Ok(())
    }

    fn delegator<'a>(&self, caller: Caller<'a>) -> Result<(&'a AgentId, AgentNo), Refusal> {
        let id = caller.agent(Reason::Delegate)?;
        Ok((id, self.present_agent(id)?.no))
    }
}
