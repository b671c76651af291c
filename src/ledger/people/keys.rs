//! An agent can have several keys, for example one on its phone and one on its computer. It can sign with each of them,
//! and revoke a lost key while the others stay valid.

use aegis_crypto::{Jwk, Kid};

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::people::agents::{ExpectedClaims, check_retired};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, AgentKey, AgentRecord, CommandResult, RetiredKeyRecord, Transaction};
use crate::types::{AgentId, AuthorizedGroup, Level};

/// The maximum number of keys that an agent has at the same time.
pub const KEYS_MAX: usize = 8;

input! {
    /// Add a key to an agent, for example for another device
    ///
    /// The agent's other keys stay valid.
    AddKey {
        /// The agent.
        agent: AgentId,
        /// The new public key.
        key: Jwk,
        /// The registrar's signed statement that the key belongs to the agent. In a cluster with a committee, an
        /// attested agent needs it.
        attestation: Option<String>,
        /// The same claims as in the attestation, signed with the new key.
        proof: Option<String>,
    }
}

impl Operation for AddKey {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "add_key",
        "POST /agents/{id}/keys/more",
        AuthorizedGroup::RegistrarOrAgent,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, key, attestation, proof } = self;
        let refused = Reason::ReplaceKey(id.clone());
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), refused)?;
        let mut record = ledger.agent_record(tx, &id)?;
        if record.more_keys.len() >= KEYS_MAX - 1 {
            return Err(Refusal::violation("keys_max", Reason::Keys { max: KEYS_MAX }).into());
        }
        if ledger.committee.is_some() && record.is_attested() && attestation.is_none() {
            return Err(Refusal::invalid("attestation", Reason::NewKeyNotAttested).into());
        }
        ledger.fresh_key(&key)?;
        ledger.check_key_of_guests(tx, &key)?;
        let claimed = ExpectedClaims::of(&record, &key);
        ledger.check_attestation(&claimed, attestation.as_deref(), proof.as_deref())?;
        let kid = key.public_key().kid();
        ledger.note_given_key(&mut record, kid, caller, tx.time);
        ledger.announce_key(tx, &record, kid, caller.by);
        record.more_keys.push(AgentKey { key, attestation, proof });
        ledger.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}

input! {
    /// Revoke one of an agent's keys
    ///
    /// Ballots that the key has signed still count. Approvals that it has signed no longer count if they have not been
    /// used yet (from level 3 on).
    EndKey {
        /// The agent.
        agent: AgentId,
        /// The key's thumbprint.
        kid: Kid,
    }
}

impl Operation for EndKey {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "end_key",
        "POST /agents/{id}/keys/end",
        AuthorizedGroup::RegistrarOrAgent,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, kid } = self;
        let refused = Reason::ReplaceKey(id.clone());
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), refused)?;
        let mut record = ledger.agent_record(tx, &id)?;
        check_retired(caller.by, record.retired.len())?;
        ledger.note_taken_key(&mut record, kid, caller, tx.time);
        let ended = record.end_key(&kid)?;
        record.retired.push(kid);
        let retired = RetiredKeyRecord {
            agent: id,
            key: ended.key,
            attestation: ended.attestation,
            proof: ended.proof,
            retired_at: tx.time,
            is_ended: ledger.core.level.ignores_lapsed_approvals(),
        };
        tx.put(&kid, &retired);
        ledger.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}

impl AgentRecord {
    /// Removes a key. Fails if it is the agent's last one.
    fn end_key(&mut self, kid: &Kid) -> Result<AgentKey, Refusal> {
        let index = self.more_keys.iter().position(|more| more.key.public_key().kid() == *kid);
        if let Some(index) = index {
            return Ok(self.more_keys.remove(index));
        }
        if self.kid != *kid {
            return Err(Refusal::invalid("kid", Reason::NoSuchKey));
        }
        if self.more_keys.is_empty() {
            return Err(Refusal::invalid("kid", Reason::LastKey));
        }
        let next = self.more_keys.remove(0);
        self.kid = next.key.public_key().kid();
        Ok(AgentKey {
            key: std::mem::replace(&mut self.key, next.key),
            attestation: std::mem::replace(&mut self.attestation, next.attestation),
            proof: std::mem::replace(&mut self.proof, next.proof),
        })
    }
}
