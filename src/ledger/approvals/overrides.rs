//! Overrides: in an emergency somebody acts without the approvals that a rule requires.
//!
//! That person signs a statement (`aegis-override+jws`) with the rule, the SHA-256 of the request's document, the
//! reason and the time. The program that carries the action out verifies the statement without the cluster. For that it
//! needs the public keys of the agents that may override [the rule](crate::ApprovalRuleRecord). Later, anybody who has
//! the statement can record it in the ledger. An override is never recorded as an approval.

use aegis_crypto::claims::OverrideClaims;
use aegis_crypto::{Digest, Jws, PublicKey, Signatures, Typ};
use serde::{Deserialize, Serialize};

use crate::authority::{
    ArgumentValue as _, Caller, Operation, OperationSpec, PermissionSubject, STATEMENT_BYTES_MAX, check_text,
    check_times, forbidden, input,
};
use crate::memory::{ApprovalRuleRecord, Ledger};
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, AgentSummary, ArchiveError, CommandError, CommandResult, RetiredKeyRecord, Transaction, key, record,
};
use crate::types::{AgentId, AuthorizedGroup, EventKind, LedgerTime, Level, Name, Principal};

/// The maximum length of a request's document that is stored with an override, in bytes.
const DOCUMENT_BYTES_MAX: usize = 64 * 1024;

/// A recorded override.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OverrideRecord {
    /// The agent that has overridden the rule.
    pub agent: AgentId,
    /// The rule.
    pub rule: Name,
    /// The rule's version.
    pub version: u32,
    /// SHA-256 of the document of the request.
    pub digest: Digest,
    /// The reason.
    pub reason: String,
    /// The time of the signature, by the signer's own clock.
    pub signed_at: LedgerTime,
    /// The signed statement (compact JWS).
    pub statement: String,
    /// The document of the request, if it was sent.
    pub document: Option<String>,
    /// The principal that has recorded the override.
    pub recorded_by: Principal,
    pub recorded_at: LedgerTime,
}

record!(OverrideRecord in Overrides, "override", key::signed_override(signed_at: LedgerTime, statement: &'a Digest));

/// A statement that overrides a rule. Its format is checked, its signature is not.
#[derive(Clone, Debug)]
pub struct SignedOverride<'a> {
    statement: Jws<'a>,
    claims: OverrideClaims,
    agent: AgentId,
    rule: Name,
}

impl<'a> SignedOverride<'a> {
    /// Reads a statement without verifying its signature.
    pub fn parse(jws: &'a str) -> Result<Self, Refusal> {
        let bad = |error| Refusal::bad_signature(&error);
        let statement = Jws::parse(jws, Typ::OVERRIDE, STATEMENT_BYTES_MAX).map_err(bad)?;
        let claims: OverrideClaims = statement.claims().map_err(bad)?;
        claims.reason.check("reason")?;
        let agent = claims.sub.parse().map_err(|_| Refusal::unknown_agent(&claims.sub))?;
        let rule = claims.rule.parse();
        let rule = rule.map_err(|_| Refusal::invalid("rule", Reason::NotAName))?;
        Ok(Self { statement, claims, agent, rule })
    }

    pub const fn claims(&self) -> &OverrideClaims {
        &self.claims
    }

    /// The agent that the statement names as its signer.
    pub const fn agent(&self) -> &AgentId {
        &self.agent
    }

    pub const fn rule(&self) -> &Name {
        &self.rule
    }

    /// Verifies that the key has signed the statement, and that the statement is for this cluster. The caller must make
    /// sure that the key belongs to an agent that may override the rule.
    pub fn verify(&self, cluster_id: Digest, key: &PublicKey, known: &Signatures) -> Result<(), Refusal> {
        if self.claims.aud != cluster_id {
            return Err(Refusal::mismatch("aud", self.claims.aud, cluster_id));
        }
        let verified = self.statement.verify_with(key, known);
        verified.map_err(|error| Refusal::bad_signature(&error))
    }
}

input! {
    /// Record that somebody acted in an emergency without the approvals that a rule requires
    ///
    /// `aegis gate --override` does this automatically if it can reach the cluster. Everybody in the space is told.
    /// Recording the same statement again has no effect.
    RecordOverride {
        /// The statement that was signed in the emergency, a compact JWS of type `aegis-override+jws`.
        statement: String,
        /// The document of the request for approval, whose SHA-256 is in the statement.
        document: Option<String>,
    }
}

impl Operation for RecordOverride {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Three,
        "record_override",
        "POST /approval-overrides",
        AuthorizedGroup::Proposer,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::RecordOverrides)?;
        let signed = SignedOverride::parse(&self.statement)?;
        let agent = ledger.known_agent(signed.agent())?;
        if let Principal::Agent(by) = caller.by
            && ledger.spaces.space_of(by) != ledger.spaces.space_of(&agent.id)
        {
            return Err(Refusal::unknown_agent(&agent.id).into());
        }
        ledger.verify_override(tx, agent, &signed)?;
        let OverrideClaims { digest, version, reason, iat, .. } = signed.claims().clone();
        check_times(iat, None, tx.time)?;
        let space = ledger.spaces.space_of(&agent.id).map(|space| &space.id);
        let rule = tx.read::<ApprovalRuleRecord>((space, signed.rule(), version))?;
        let unknown = || Refusal::invalid("statement", Reason::NoSuchRule(signed.rule().clone()));
        let rule = rule.ok_or_else(unknown)?;
        if !agent.is_in_any(&rule.overriders) {
            let by = Principal::Agent(agent.id.clone());
            return Err(forbidden(&by, Reason::Override(rule.rule)).into());
        }
        if let Some(document) = &self.document {
            check_text(document, "document", DOCUMENT_BYTES_MAX)?;
            let found = Digest::of(document);
            if found != digest {
                return Err(Refusal::mismatch("digest", digest, found).into());
            }
        }
        let signed_at = u64::try_from(iat).unwrap_or(0).saturating_mul(1_000);
        let record = OverrideRecord {
            agent: agent.id.clone(),
            rule: rule.rule,
            version,
            digest,
            reason,
            signed_at: LedgerTime(signed_at),
            document: self.document,
            recorded_by: caller.by.clone(),
            recorded_at: tx.time,
            statement: self.statement,
        };
        ledger.store_override(tx, record)?;
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Verifies an override. Its key may have been replaced or revoked after the signature.
    fn verify_override(
        &self,
        tx: &Transaction<'_>,
        agent: &AgentSummary,
        signed: &SignedOverride<'_>,
    ) -> Result<(), CommandError> {
        let kid = signed.statement.kid();
        let key = match agent.key_named(kid) {
            Some(key) => *key,
            None => {
                let retired = tx.read::<RetiredKeyRecord>(kid)?;
                let own = retired.filter(|retired| retired.agent == agent.id).map(|retired| *retired.key.public_key());
                own.ok_or_else(|| Refusal::other_key(*kid, *agent.key.kid()))?
            }
        };
        Ok(signed.verify(self.trust.cluster_id, &key, &self.signatures)?)
    }

    /// Stores an override and emits an event, unless the override is already stored.
    fn store_override(&mut self, tx: &mut Transaction<'_>, record: OverrideRecord) -> Result<(), ArchiveError> {
        if tx.read::<OverrideRecord>((record.signed_at, &Digest::of(&record.statement)))?.is_some() {
            return Ok(());
        }
        let event = EventKind::ApprovalOverridden {
            agent: record.agent.clone(),
            rule: record.rule.clone(),
            document: record.digest,
            reason: record.reason.clone(),
        };
        tx.put((record.signed_at, &Digest::of(&record.statement)), &record);
        self.record_space_of(tx, &record.agent);
        self.add_event(tx, event);
        Ok(())
    }
}
