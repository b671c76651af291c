//! Invitations: who asked for them, and whether they can still be used.
//!
//! The registrar signs an invitation and records its digest here. Registrars share no data, so this is how all of them
//! learn that it was revoked, or that a newer one has replaced it. Names stay out of the ledger until people join.

mod askers;
pub(crate) mod record;

use aegis_crypto::claims::RegistrationClaims;
use aegis_crypto::{Digest, Jws, Typ};
use serde::{Deserialize, Serialize};

use crate::authority::{
    ArgumentValue, Caller, Form, Operation, OperationSpec, PermissionSubject, STATEMENT_BYTES_MAX, Subject, input,
};
use crate::memory::Ledger;
use crate::people::Registration;
use crate::people::agents::WEIGHT_MAX;
use crate::people::keys::AddKey;
use crate::refusals::{INVITATION_RULE, InvitationFault, Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, ArchiveError, CommandError, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, EventKind, LedgerTime, Level, Ppb, Principal, Role};
use record::{InvitationEnd, InvitationPurpose, InvitationsRecord, RecordedInvitation};

impl From<InvitationFault> for CommandError {
    fn from(fault: InvitationFault) -> Self {
        Refusal::violation(INVITATION_RULE, Reason::Invitation(fault)).into()
    }
}

/// An invitation that the registrar has signed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignedInvitation {
    pub agent: AgentId,
    /// SHA-256 of the signed invitation.
    pub digest: Digest,
    pub weight: u32,
}

impl ArgumentValue for SignedInvitation {
    const FORM: Form = Form::Invitation;

    fn subjects(&self) -> Vec<Subject> {
        self.agent.subjects()
    }

    fn check(&self, _name: &str) -> Result<(), Refusal> {
        if self.weight <= WEIGHT_MAX {
            return Ok(());
        }
        let reason = Reason::Outside { found: Ppb::whole(self.weight), least: Ppb::ONE, most: Ppb::whole(WEIGHT_MAX) };
        Err(Refusal::invalid("weight", reason))
    }
}

input! {
    /// Record invitations that the registrar has signed
    ///
    /// Each one ends the earlier invitation of its agent. If one is refused, none is recorded.
    RecordInvitations {
        /// The invitations.
        invitations: Vec<SignedInvitation>,
        /// Whether they give registered agents another key. Otherwise they are for new agents.
        adds_keys: bool,
        /// The owner or manager who asked for them, if it was not the operator.
        asked_by: Option<AgentId>,
        /// The role of the new agents in their space.
        role: Role,
        /// The time from which they cannot be used.
        #[serde(with = "crate::refusals::moment")]
        expires_at: LedgerTime,
    }
}

impl Operation for RecordInvitations {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "record_invitations",
        "POST /invitations",
        AuthorizedGroup::Registrar,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let about = PermissionSubject::Nothing;
        Self::admit(ledger, tx, caller, about, Reason::ChangeInvitations)?;
        let records = self.invitations.iter().map(|signed| self.record_with(ledger, tx, signed));
        for record in records.collect::<Result<Vec<_>, _>>()? {
            tx.put(&record.agent, &record);
            if let Some(by) = self.asked_by.clone().filter(|_| self.adds_keys) {
                let agent = record.agent;
                ledger.add_event(tx, EventKind::KeyRequested { agent, by });
            }
        }
        Ok(Receipt::Done)
    }
}

impl RecordInvitations {
    /// Checks one invitation, and returns its agent's record with it.
    fn record_with(
        &self,
        ledger: &Ledger,
        tx: &Transaction<'_>,
        signed: &SignedInvitation,
    ) -> Result<InvitationsRecord, CommandError> {
        let id = &signed.agent;
        let purpose = if self.adds_keys {
            ledger.present_agent(id)?;
            InvitationPurpose::Key
        } else if ledger.agents.get(id).is_some() {
            return Err(Refusal::AgentExists { agent: id.clone() }.into());
        } else {
            InvitationPurpose::Join
        };
        let mut record = ledger.invitations_of(tx, id)?;
        if self.role != Role::Member && (self.adds_keys || record.space.is_none()) {
            return Err(InvitationFault::RoleOutsideSpace.into());
        }
        let invitation = RecordedInvitation {
            digest: signed.digest,
            purpose,
            asked_by: self.asked_by.clone(),
            role: self.role,
            weight: signed.weight,
            created_at: tx.time,
            expires_at: self.expires_at,
            end: None,
        };
        ledger.check_asker(tx, &record, &invitation)?;
        // Nobody may replace an invitation for which they could not have asked.
        if let Some(mut replaced) = record.open().cloned() {
            replaced.asked_by.clone_from(&self.asked_by);
            ledger.check_asker(tx, &record, &replaced)?;
        }
        record.push(invitation);
        Ok(record)
    }
}

input! {
    /// Revoke an agent's invitation
    ///
    /// Its link then fails at every registrar. A member uses this to refuse a key that somebody has asked for.
    RevokeInvitation {
        /// The agent who was invited.
        agent: AgentId,
    }
}

impl Operation for RevokeInvitation {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "revoke_invitation",
        "POST /invitations/{id}/revoke",
        AuthorizedGroup::RegistrarOrAgent,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let id = &self.agent;
        let about = PermissionSubject::Agent(id);
        Self::admit(ledger, tx, caller, about, Reason::ChangeInvitations)?;
        let mut record = ledger.invitations_of(tx, id)?;
        // Invitations that were made below level 6 have no record.
        if record.invitations.is_empty() && ledger.agents.get(id).is_none() {
            record.push(RecordedInvitation {
                digest: Digest::ZERO,
                purpose: InvitationPurpose::Join,
                asked_by: None,
                role: Role::Member,
                weight: 1,
                created_at: tx.time,
                expires_at: tx.time,
                end: None,
            });
        }
        let end = match caller.by {
            Principal::Agent(_) => InvitationEnd::Refused,
            Principal::System | Principal::Administrator | Principal::Voters | Principal::Registrar => {
                InvitationEnd::Revoked
            }
        };
        record.open().ok_or(InvitationFault::NotOpen)?.end = Some((end, tx.time));
        tx.put(id, &record);
        Ok(Receipt::Done)
    }
}

input! {
    /// Use a recorded invitation
    ///
    /// This registers the agent with the invitation's role and weight, or gives it another key.
    UseInvitation {
        /// The agent who was invited.
        agent: AgentId,
        /// SHA-256 of the signed invitation.
        digest: Digest,
        /// The name of a new agent.
        name: String,
        /// The registrar's signed statement that a key belongs to the agent.
        attestation: String,
        /// The same claims as in the attestation, signed with this key.
        proof: String,
    }
}

impl Operation for UseInvitation {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "use_invitation",
        "POST /invitations/{id}/use",
        AuthorizedGroup::Registrar,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let (id, about) = (self.agent.clone(), PermissionSubject::Nothing);
        Self::admit(ledger, tx, caller, about, Reason::ChangeInvitations)?;
        let mut record = ledger.invitations_of(tx, &id)?;
        let open = record.open().filter(|open| open.digest == self.digest && tx.time < open.expires_at);
        let open = open.ok_or(InvitationFault::NotOpen)?;
        open.end = Some((InvitationEnd::Used, tx.time));
        let invitation = open.clone();
        if ledger.spaces.space_of(&id).map(|space| &space.id) != record.space.as_ref() {
            return Err(InvitationFault::SpaceRemoved.into());
        }
        ledger.check_asker(tx, &record, &invitation)?;
        self.admit_key(ledger, tx, caller, &invitation)?;
        tx.put(&id, &record);
        Ok(Receipt::Done)
    }
}

impl UseInvitation {
    /// Registers the attested key, for a new agent or as another key. Both verify the attestation.
    fn admit_key(
        self,
        ledger: &mut Ledger,
        tx: &mut Transaction<'_>,
        caller: Caller<'_>,
        invitation: &RecordedInvitation,
    ) -> CommandResult {
        let statement = Jws::parse(&self.attestation, Typ::REGISTRATION, STATEMENT_BYTES_MAX);
        let claims = statement.and_then(|statement| ledger.core.level.claims(&statement));
        let claims: RegistrationClaims = claims.map_err(|error| Refusal::bad_signature(&error))?;
        let (attestation, proof) = (Some(self.attestation), Some(self.proof));
        if invitation.purpose == InvitationPurpose::Key {
            let added = AddKey { agent: self.agent, key: claims.jwk, attestation, proof };
            return added.carry_out(ledger, tx, caller);
        }
        let registration = Registration {
            id: Some(self.agent),
            name: self.name,
            agent_type: claims.agent_type,
            key: claims.jwk,
            weight: invitation.weight,
            attestation,
            proof,
        };
        ledger.register(tx, registration, invitation.role)?;
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Returns the record of an agent's invitations, which is empty if there are none.
    fn invitations_of(&self, tx: &Transaction<'_>, id: &AgentId) -> Result<InvitationsRecord, ArchiveError> {
        let empty = || InvitationsRecord {
            agent: id.clone(),
            space: self.spaces.space_of(id).map(|space| space.id.clone()),
            invitations: Vec::new(),
            had_special_rights_at: None,
        };
        Ok(tx.read(id)?.unwrap_or_else(empty))
    }
}
