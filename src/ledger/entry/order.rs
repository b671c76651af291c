//! Carrying out signed commands.

use crate::authority::Caller;
use crate::entry::orders::ClaimTexts;
use crate::entry::{CheckedOrder, Command, OrderAuthor, Ordered};
use crate::memory::Ledger;
use crate::people::refusing_key;
use crate::refusals::{Reason, Refusal};
use crate::tables::{CommandError, CommandResult, OrderSeqRecord, Transaction};
use crate::types::Principal;

impl Ledger {
    /// Refuses an unsigned command if the cluster has a committee and the command must be signed.
    pub(crate) fn check_is_signed(&self, command: &Command) -> Result<(), Refusal> {
        match command.must_be_signed() {
            Some(declared) if self.committee.is_some() => {
                Err(Refusal::Unsigned { command: command.kind().to_owned(), signers: Reason::SignedBy(declared.by) })
            }
            _ => Ok(()),
        }
    }

    /// Carries out a command. The caller was authenticated by a signature or, if the command needs none, by a token.
    pub(crate) fn carry_out_order(
        &mut self,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        order: Ordered,
    ) -> CommandResult {
        let subjects = order.subjects();
        // Readers may only give commands that concern themselves. But deciders can refuse new deciders and keys even as
        // readers. Otherwise an administrator could prevent this by changing their role.
        if !order.is_for_operators() && !order.is_refusal_by_decider() {
            self.check_reader(caller.by, &subjects)?;
        }
        self.check_space(tx, caller.by, &subjects)?;
        match order {
            Ordered::Step { proposal, step } => self.take_step(tx, caller.by, proposal, step),
            Ordered::RemoveAgent { agent } => self.remove_agent(tx, caller, &agent),
            Ordered::ReplaceKey { agent, key } => self.replace_key(tx, caller.by, &agent, &key, None, None),
            Ordered::Report { agent, report } => self.report(tx, caller.by, &agent, report),
            Ordered::Act(act) => self.act(tx, caller, act),
        }
    }

    /// Verifies that the principal has signed this command, and marks its `seq` as used.
    pub(crate) fn check_order(
        &self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        order: &Ordered,
        statement: &str,
    ) -> Result<(), CommandError> {
        let checked = CheckedOrder::at(self.core.level, statement)?;
        let signer = checked.signer.principal();
        if signer != *principal {
            return Err(Refusal::mismatch("sub", signer, principal).into());
        }
        let expected = match order.members() {
            // Level 1 does not compare a command with figures that nobody can have signed. `Ledger::report` refuses
            // them later.
            Err(_) if !self.core.level.refuses_unsignable_orders() => ClaimTexts::new(),
            members => members?,
        };
        let now = order.judged_at(tx.time, tx.stamp);
        checked.check_members(self.trust.cluster_id, &expected, self.core.clock_at(now))?;
        let seq = checked.required_seq()?;
        let kid = *checked.statement.kid();
        let key = match &checked.signer {
            OrderAuthor::Authority(authority) => self.trust.key_of(*authority, &kid)?,
            OrderAuthor::Agent(id) if order.is_refusal_by_decider() => refusing_key(tx.before, id, &kid, tx.time)??,
            OrderAuthor::Agent(id) => {
                let agent = self.present_agent(id)?;
                *agent.key_named(&kid).unwrap_or(agent.key.public_key())
            }
        };
        let verified = checked.statement.verify_with(&key, &self.signatures);
        verified.map_err(|error| Refusal::bad_signature(&error))?;
        let last = tx.read::<OrderSeqRecord>(&kid)?;
        if let Some(OrderSeqRecord { seq: last }) = last.filter(|last| seq <= last.seq) {
            return Err(Refusal::StaleSeq { seq, last }.into());
        }
        tx.put(&kid, &OrderSeqRecord { seq });
        Ok(())
    }
}
