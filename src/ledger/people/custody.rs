//! Keys that somebody other than the agent has added or revoked.
//!
//! The operator's folder contains the registrar's key, and the registrar can add a key to every agent. A thief of that
//! folder must not get the votes of the deciders that way. So a key that somebody else has added counts for decisions
//! that affect all spaces only after seven days. Until then, the agent can refuse it with an earlier key.

use aegis_crypto::{Jws, Kid, PublicKey, Typ};

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, STATEMENT_BYTES_MAX, input};
use crate::memory::Ledger;
use crate::people::OBJECTION_S;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, AgentRecord, Archive, ArchiveError, CommandResult, Record, RetiredKeyRecord, TimedKey, Transaction,
};
use crate::types::{AgentId, AuthorizedGroup, LedgerTime, Level, Principal};

input! {
    /// Reject a public key that somebody else has registered for you
    ///
    /// The key can then never sign votes on decisions that affect all spaces. Sign this with a key that you had before,
    /// even if that key has been revoked.
    RefuseKey {
        /// Your id.
        agent: AgentId,
        /// The thumbprint of the key that you did not add.
        kid: Kid,
    }
}

impl Operation for RefuseKey {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "refuse_key",
        "POST /agents/{id}/keys/refuse",
        AuthorizedGroup::Itself,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, kid } = self;
        let refused = Reason::RefuseKey(id.clone());
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), refused)?;
        let mut record = tx.read::<AgentRecord>(&id)?.ok_or_else(|| Refusal::unknown_agent(&id))?;
        let now = tx.time;
        let given = record.given_keys.iter_mut().find(|given| given.kid == kid && given.at > now);
        let given = given.ok_or_else(|| Refusal::invalid("kid", Reason::NotGiven))?;
        given.at = TimedKey::NEVER;
        // The agent can now refuse keys with its revoked keys without a time limit. With a limit, a thief could wait
        // until it has passed, and then add another key.
        for taken in &mut record.taken_keys {
            if taken.at > now {
                taken.at = TimedKey::NEVER;
            }
        }
        ledger.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}

impl AgentRecord {
    /// Returns true if at this time the key can sign ballots on decisions that affect all spaces.
    pub fn can_decide_with(&self, kid: &Kid, at: LedgerTime) -> bool {
        let given = self.given_keys.iter().find(|given| given.kid == *kid);
        given.is_none_or(|given| given.at <= at)
    }
}

impl Ledger {
    /// Records that an agent gets a key, unless the agent adds it itself.
    pub(crate) fn note_given_key(&self, record: &mut AgentRecord, kid: Kid, caller: Caller<'_>, now: LedgerTime) {
        if self.core.level.has_deciders() && !self.is_own_order(record, caller, now) {
            let at = now.plus_s(OBJECTION_S);
            record.given_keys.push(TimedKey { kid, at });
        }
    }

    /// Records that a key of an agent is revoked, unless the agent revokes it itself.
    pub(crate) fn note_taken_key(&self, record: &mut AgentRecord, kid: Kid, caller: Caller<'_>, now: LedgerTime) {
        if self.core.level.has_deciders()
            && record.can_decide_with(&kid, now)
            && !self.is_own_order(record, caller, now)
        {
            let at = now.plus_s(OBJECTION_S);
            record.taken_keys.push(TimedKey { kid, at });
        }
    }

    /// Changes all times in [`AgentRecord::given_keys`] and [`AgentRecord::taken_keys`].
    pub(crate) fn change_key_times(
        &mut self,
        tx: &mut Transaction<'_>,
        change: impl Fn(LedgerTime) -> LedgerTime,
    ) -> Result<(), ArchiveError> {
        if !self.core.level.has_deciders() {
            return Ok(());
        }
        for id in AgentRecord::with_key_changes(tx.before)? {
            let Some(mut record) = tx.read::<AgentRecord>(&id)? else {
                continue;
            };
            let (given, taken) = (record.given_keys.clone(), record.taken_keys.clone());
            let keys = record.given_keys.iter_mut().chain(&mut record.taken_keys);
            for key in keys.filter(|key| key.at != TimedKey::NEVER) {
                key.at = change(key.at);
            }
            if (&record.given_keys, &record.taken_keys) != (&given, &taken) {
                self.store_agent(tx, &record);
            }
        }
        Ok(())
    }

    /// Returns true if the agent itself gives the command, and signs it with a key that counts for decisions that
    /// affect all spaces. Without a committee the agent's token is enough.
    fn is_own_order(&self, agent: &AgentRecord, caller: Caller<'_>, now: LedgerTime) -> bool {
        let is_own = matches!(caller.by, Principal::Agent(id) if *id == agent.id);
        let signed = caller.statement.and_then(|statement| {
            let statement = Jws::parse(statement, Typ::COMMAND, STATEMENT_BYTES_MAX).ok()?;
            Some(*statement.kid())
        });
        let may = signed.map_or(self.committee.is_none(), |kid| agent.can_decide_with(&kid, now));
        is_own && may
    }
}

/// Returns the public key if the agent can refuse new deciders and new keys with it. This is a key that counts for
/// decisions that affect all spaces, or a key that somebody else has revoked in the last seven days.
///
/// The outer error is a failure to read the archive, the inner one the refusal for any other key.
pub fn refusing_key(
    archive: &dyn Archive,
    id: &AgentId,
    kid: &Kid,
    now: LedgerTime,
) -> Result<Result<PublicKey, Refusal>, ArchiveError> {
    let Some(record) = AgentRecord::read(archive, id)? else {
        return Ok(Err(Refusal::unknown_agent(id)));
    };
    let mut taken = record.taken_keys.iter();
    let key = if taken.any(|taken| taken.kid == *kid && now < taken.at) {
        RetiredKeyRecord::read(archive, kid)?.map(|retired| retired.key)
    } else {
        let present = record.bound_key(kid).filter(|_| record.can_decide_with(kid, now));
        present.map(|present| present.key)
    };
    let reason = Reason::KeyCannotRefuse(*kid);
    Ok(key.map(|key| *key.public_key()).ok_or(Refusal::BadSignature { reason }))
}
