//! Agents: their registration, keys, reports and standing.

use std::collections::BTreeSet;

use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Jwk, Jws, Kid, PublicKey, Typ, UncheckedJwk};
use serde::{Deserialize, Serialize};

use crate::authority::{
    Caller, LEEWAY_S, Operation, OperationSpec, PermissionSubject, STATEMENT_BYTES_MAX, forbidden, input,
};
use crate::memory::{Ledger, SpaceRecord};
use crate::people::power::power_after;
use crate::refusals::{AgentReceipt, OracleTask, Reason, Receipt, Refusal};
use crate::rules::{REPORT_WEIGHTS_FIELD, ReportWeights};
use crate::tables::{
    AfterRestore, AgentRecord, AgentSummary, ArchiveError, CommandError, CommandResult, Report, RetiredKeyRecord,
    SettingRecord, Stake, Transaction, outcome_of,
};
use crate::types::{AgentId, AgentNo, AuthorizedGroup, LedgerTime, Level, Ppb, Principal, Role, Standing};

/// The greatest weight of an agent.
pub const WEIGHT_MAX: u32 = 1_000_000;
/// The maximum number of former keys of an agent. All of them are stored, and no agent can use such a key again, so a
/// signature always identifies one signer.
pub const RETIRED_KEYS_MAX: usize = 128;
/// The maximum number of former keys that an agent can have by replacing its own key. Administrators can use the rest.
/// So they can still replace the key of an agent if a thief has used up the agent's own replacements with a stolen
/// token.
pub const RETIRED_KEYS_BY_AGENT_MAX: usize = 64;
const NAME_CHARS_MAX: usize = 200;

pub(crate) const REGISTER: OperationSpec = OperationSpec {
    role: Some(Role::Manager),
    ..OperationSpec::without_input(
        Level::One,
        "register_agents",
        "POST /agents",
        AuthorizedGroup::Administrator,
        AfterRestore::Harmless,
        &["Register an agent"],
    )
};
pub(crate) const REPLACE_KEY: OperationSpec = OperationSpec::without_input(
    Level::One,
    "replace_key",
    "POST /agents/{id}/keys",
    AuthorizedGroup::PresentKey,
    AfterRestore::Repeated,
    &["Replace an agent's key"],
);
pub(crate) const REPORT: OperationSpec = OperationSpec::without_input(
    Level::One,
    "report",
    "POST /agents/{id}/reports",
    AuthorizedGroup::Oracle,
    AfterRestore::Reported,
    &["Report on an agent"],
);
/// The claims that the registrar's statement and the agent's proof must both contain.
#[derive(Clone, Copy)]
pub(crate) struct ExpectedClaims<'a> {
    id: &'a AgentId,
    agent_type: AgentType,
    weight: u32,
    key: &'a Jwk,
}

impl<'a> ExpectedClaims<'a> {
    /// Returns the claims for another key of an agent.
    pub(crate) const fn of(record: &'a AgentRecord, key: &'a Jwk) -> Self {
        Self { id: &record.id, agent_type: record.agent_type, weight: record.weight, key }
    }
}

input! {
    /// Report the size of an agent's stake, which can be its voting power (for oracles)
    ///
    /// Policies whose `power` is `stake` use it. The report must be newer than the last one.
    ReportStake {
        /// The agent.
        agent: AgentId,
        /// The time at which the oracle read the size of the stake.
        #[serde(with = "crate::refusals::moment")]
        measured_at: LedgerTime,
        /// The stake, in whole units.
        units: u32,
    }
}

impl Operation for ReportStake {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "report_stake",
        "POST /agents/{id}/stake",
        AuthorizedGroup::Oracle,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, measured_at: LedgerTime(measured_at), units } = self;
        let refused = ledger.only_oracles(OracleTask::ReportOnStakes);
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, refused)?;
        let mut record = ledger.agent_record(tx, &id)?;
        check_measured_at(measured_at, tx.time)?;
        if let Some(last) = record.stake.filter(|last| last.measured_at >= measured_at) {
            return Err(Refusal::StaleReport { last: last.measured_at }.into());
        }
        record.stake = Some(Stake { measured_at, units });
        ledger.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Returns the record of an agent that was not removed.
    pub(crate) fn agent_record(&self, tx: &Transaction<'_>, id: &AgentId) -> Result<AgentRecord, CommandError> {
        self.present_agent(id)?;
        let record = tx.read::<AgentRecord>(id)?;
        let record = record.ok_or_else(|| ArchiveError { reason: format!("{id} is registered and has no record") });
        Ok(record?)
    }

    /// Stores the changed record of an agent.
    pub(crate) fn store_agent(&mut self, tx: &mut Transaction<'_>, record: &AgentRecord) {
        let summary = AgentSummary::from(record);
        tx.put(&record.id, record);
        if self.core.level.supports_large_electorates() {
            tx.put_unread(&record.id, &summary);
        }
        self.agents.keep(summary);
    }

    /// Registers agents. Each can fail separately.
    pub(crate) fn register_agents(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        registrations: Vec<Registration>,
    ) -> CommandResult {
        let mut about: Vec<_> = registrations.iter().map(Registration::about).collect();
        if about.is_empty() {
            about.push(PermissionSubject::Nothing);
        }
        for about in about {
            self.require(tx, principal, &REGISTER, about, Reason::RegisterAgents)?;
        }
        let weighs = registrations.iter().any(|agent| agent.weight > 1);
        if weighs && matches!(principal, Principal::Agent(_)) {
            return Err(forbidden(principal, Reason::WeighAgents).into());
        }
        let mut receipts = Vec::with_capacity(registrations.len());
        for registration in registrations {
            receipts.push(outcome_of(self.register(tx, registration, Role::default()))?);
        }
        Ok(Receipt::Agents(receipts))
    }

    pub(crate) fn register(
        &mut self,
        tx: &mut Transaction<'_>,
        registration: Registration,
        role: Role,
    ) -> Result<AgentReceipt, CommandError> {
        let no = AgentNo(self.core.agents.saturating_add(1));
        let id = match registration.id {
            Some(id) => id,
            None if registration.attestation.is_some() => {
                return Err(Refusal::invalid("agent_id", Reason::IdMissing).into());
            }
            None => format!("agent_{}", no.0).parse().expect("a number makes a valid agent id"),
        };
        if Principal::RESERVED.contains(&id.as_str()) {
            return Err(Refusal::invalid("agent_id", Reason::ReservedId(id)).into());
        }
        if self.agents.get(&id).is_some() {
            return Err(Refusal::AgentExists { agent: id }.into());
        }
        self.check_host(&id)?;
        check_name(&registration.name)?;
        let is_too_light = registration.weight == 0 && !self.core.level.admits_guests();
        if is_too_light || registration.weight > WEIGHT_MAX {
            let reason = Reason::Outside {
                found: Ppb::whole(registration.weight),
                least: Ppb::ONE,
                most: Ppb::whole(WEIGHT_MAX),
            };
            return Err(Refusal::invalid("weight", reason).into());
        }
        self.record_space_of(tx, &id);
        self.check_members(&id)?;
        let kid = self.fresh_key(&registration.key)?;
        self.check_key_of_guests(tx, &registration.key)?;
        let claimed = ExpectedClaims {
            id: &id,
            agent_type: registration.agent_type,
            weight: registration.weight,
            key: &registration.key,
        };
        self.check_attestation(&claimed, registration.attestation.as_deref(), registration.proof.as_deref())?;

        self.core.agents = no.0;
        let record = AgentRecord {
            no,
            id,
            name: registration.name,
            agent_type: registration.agent_type,
            weight: registration.weight,
            key: registration.key,
            kid,
            retired: Vec::new(),
            attestation: registration.attestation,
            proof: registration.proof,
            standing: Standing::Active,
            registered_at: tx.time,
            report: None,
            metrics_power: Ppb(0),
            stake: None,
            more_keys: Vec::new(),
            role,
            groups: BTreeSet::new(),
            is_operator: false,
            given_keys: Vec::new(),
            taken_keys: Vec::new(),
        };
        let receipt = AgentReceipt { id: record.id.clone(), kid: record.kid, attested: record.is_attested() };
        let joins = |space: &mut SpaceRecord| space.members = space.members.saturating_add(1);
        self.spaces.account(tx, &record.id, joins);
        self.store_agent(tx, &record);
        Ok(receipt)
    }

    /// Returns the thumbprint of a key that no agent has or had. Fails for other keys.
    pub(crate) fn fresh_key(&self, jwk: &Jwk) -> Result<Kid, Refusal> {
        let kid = jwk.public_key().kid();
        match self.agents.owner(jwk.public_key()) {
            Some(agent) => Err(Refusal::KeyInUse { kid, agent: agent.clone() }),
            None => Ok(kid),
        }
    }

    /// Verifies an attestation: the registrar and the agent must both have signed the same claims. Every replica
    /// verifies this, so a leader cannot invent attested voters.
    pub(crate) fn check_attestation(
        &self,
        claimed: &ExpectedClaims<'_>,
        attestation: Option<&str>,
        proof: Option<&str>,
    ) -> Result<(), Refusal> {
        match (attestation, proof) {
            (None, None) => Ok(()),
            (Some(attestation), Some(proof)) => {
                self.check_registration("attestation", attestation, &self.trust.registrar, claimed)?;
                self.check_registration("proof", proof, claimed.key.public_key(), claimed)
            }
            (Some(_), None) => Err(Refusal::invalid("proof", Reason::ProofMissing)),
            (None, Some(_)) => {
                let reason = Reason::AttestationMissing;
                Err(Refusal::invalid("attestation", reason))
            }
        }
    }

    fn check_registration(
        &self,
        field: &str,
        jws: &str,
        signer: &PublicKey,
        claimed: &ExpectedClaims<'_>,
    ) -> Result<(), Refusal> {
        let bad = |error: aegis_crypto::JwsError| Refusal::BadSignature {
            reason: Reason::Registration { field: field.to_owned(), error: Box::new(error) },
        };
        let statement = Jws::parse(jws, Typ::REGISTRATION, STATEMENT_BYTES_MAX).map_err(bad)?;
        statement.verify_with(signer, &self.signatures).map_err(bad)?;
        let claims: RegistrationClaims<UncheckedJwk> = self.core.level.claims(&statement).map_err(bad)?;
        let names_other = claims.jwk != *claimed.key.public_key();
        if names_other {
            // The claims name another key than the agent's own, and this other key was not validated yet. Validate it
            // before comparing the keys, so nodes of all versions refuse the statement for the same reason.
            let _: RegistrationClaims = self.core.level.claims(&statement).map_err(bad)?;
        }
        let compare = |name: &str, signed: String, expected: String| {
            if signed == expected {
                Ok(())
            } else {
                Err(Refusal::StatementMismatch { field: format!("{field}.{name}"), signed, expected })
            }
        };
        compare("aud", claims.aud.to_string(), self.trust.cluster_id.to_string())?;
        compare("agent_id", claims.agent_id, claimed.id.to_string())?;
        compare("type", claims.agent_type.as_str().to_owned(), claimed.agent_type.as_str().to_owned())?;
        compare("weight", claims.weight.to_string(), claimed.weight.to_string())?;
        if names_other {
            let expected = claimed.key.public_key().kid();
            compare("jwk", claims.jwk.kid().to_string(), expected.to_string())?;
        }
        Ok(())
    }

    /// Changes an agent's standing, and returns the previous one. Returns `None`, and changes nothing, if the agent was
    /// removed permanently.
    pub(crate) fn change_standing(
        &mut self,
        tx: &mut Transaction<'_>,
        id: &AgentId,
        standing: Standing,
    ) -> Result<Option<Standing>, ArchiveError> {
        let record = tx.read::<AgentRecord>(id)?;
        let present = record.filter(|agent| !agent.standing.is_final());
        let Some(mut record) = present else {
            return Ok(None);
        };
        let before = std::mem::replace(&mut record.standing, standing);
        let agent = record.no;
        self.store_agent(tx, &record);
        if standing.is_final() {
            let leaves = |space: &mut SpaceRecord| space.members = space.members.saturating_sub(1);
            self.spaces.account(tx, id, leaves);
        }
        if standing.is_final() && self.core.level.records_departures() {
            self.end_delegations_of(tx, id, agent)?;
        }
        if standing.is_final() && self.core.level.ends_requests_to_signers() {
            self.give_up_ended_requests(tx)?;
        }
        self.review_right_to_vote(tx, id)?;
        Ok(Some(before))
    }

    pub(crate) fn replace_key(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        id: &AgentId,
        jwk: &Jwk,
        attestation: Option<String>,
        proof: Option<String>,
    ) -> CommandResult {
        let mut record = self.agent_record(tx, id)?;
        self.record_space_of(tx, id);
        let refused = Reason::ReplaceKey(id.clone());
        self.require(tx, principal, &REPLACE_KEY, PermissionSubject::Agent(id), refused)?;
        check_retired(principal, record.retired.len())?;
        if self.committee.is_some() && record.is_attested() && attestation.is_none() {
            return Err(Refusal::invalid("attestation", Reason::NewKeyNotAttested).into());
        }
        let kid = self.fresh_key(jwk)?;
        self.check_key_of_guests(tx, jwk)?;
        let claimed = ExpectedClaims::of(&record, jwk);
        self.check_attestation(&claimed, attestation.as_deref(), proof.as_deref())?;
        // In a cluster with a committee, the new key counts as given by somebody else. An agent can sign the
        // replacement with its old key only if it is not attested, and such an agent cannot vote.
        let caller = Caller { by: principal, statement: None };
        let old = record.kid;
        self.note_taken_key(&mut record, old, caller, tx.time);
        self.note_given_key(&mut record, kid, caller, tx.time);
        self.announce_key(tx, &record, kid, principal);
        record.kid = kid;
        record.retired.push(old);
        let retired = RetiredKeyRecord {
            agent: id.clone(),
            key: std::mem::replace(&mut record.key, *jwk),
            attestation: std::mem::replace(&mut record.attestation, attestation),
            proof: std::mem::replace(&mut record.proof, proof),
            retired_at: tx.time,
            is_ended: false,
        };
        tx.put(&old, &retired);
        let receipt = AgentReceipt { id: id.clone(), kid: record.kid, attested: record.is_attested() };
        self.store_agent(tx, &record);
        Ok(Receipt::Agents(vec![Ok(receipt)]))
    }

    pub(crate) fn report(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        id: &AgentId,
        report: Report,
    ) -> CommandResult {
        let refused = self.only_oracles(OracleTask::ReportOnAgents);
        self.require(tx, principal, &REPORT, PermissionSubject::Nothing, refused)?;
        let mut record = self.agent_record(tx, id)?;
        let figures = [
            ("phi", report.phi_ppb),
            ("coherence", report.coherence_ppb),
            ("stability", report.stability_ppb),
            ("divergence", report.divergence_ppb),
            ("consciousness_level", report.consciousness_level_ppb),
        ];
        for (field, ppb) in figures {
            if Ppb(ppb) > Ppb::ONE {
                return Err(Refusal::invalid(field, Reason::outside_unit(Ppb(ppb))).into());
            }
        }
        check_measured_at(report.measured_at, tx.time)?;
        if let Some(last) = record.report.as_ref().filter(|last| last.measured_at >= report.measured_at) {
            return Err(Refusal::StaleReport { last: last.measured_at }.into());
        }
        let before = record.report.as_ref().map(|_| record.metrics_power);
        let weights = tx.read::<SettingRecord<ReportWeights>>(REPORT_WEIGHTS_FIELD)?;
        record.metrics_power = power_after(before, &report, &weights.map(|it| it.value).unwrap_or_default());
        record.report = Some(report);
        self.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}

/// Checks whether another key of an agent can be replaced, if it already has `retired` former keys.
pub(crate) fn check_retired(principal: &Principal, retired: usize) -> Result<(), Refusal> {
    let (max, by_agent) = match principal {
        Principal::Agent(_) => (RETIRED_KEYS_BY_AGENT_MAX, true),
        Principal::System | Principal::Administrator | Principal::Voters | Principal::Registrar => {
            (RETIRED_KEYS_MAX, false)
        }
    };
    if retired < max {
        return Ok(());
    }
    let detail = Reason::RetiredKeys { retired, max, by_agent };
    Err(Refusal::violation("retired_keys_max", detail))
}

/// Refuses a report whose time is in the future. Until that time, all later reports would be refused because they are
/// older.
fn check_measured_at(measured_at: u64, now: LedgerTime) -> Result<(), Refusal> {
    let latest = now.plus_s(LEEWAY_S.unsigned_abs());
    if measured_at <= latest.0 {
        return Ok(());
    }
    let reason = Reason::MeasuredAhead { measured_at: LedgerTime(measured_at), leeway_s: LEEWAY_S, now };
    Err(Refusal::invalid("measured_at", reason))
}

pub(crate) fn check_name(name: &str) -> Result<(), Refusal> {
    let chars = name.chars().count();
    if name.trim().is_empty() || chars > NAME_CHARS_MAX || name.chars().any(char::is_control) {
        let max = NAME_CHARS_MAX;
        return Err(Refusal::invalid("name", Reason::NotALine { chars, max }));
    }
    Ok(())
}

/// An agent to register.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registration {
    /// The id. Without one, the agent is named `agent_<number>`.
    pub id: Option<AgentId>,
    /// The display name: 1 to 200 characters.
    pub name: String,
    pub agent_type: AgentType,
    pub key: Jwk,
    /// The weight in votes: at most 1,000,000.
    pub weight: u32,
    /// The registrar's signed statement (compact JWS).
    pub attestation: Option<String>,
    /// The agent's signed statement with the same claims (compact JWS).
    pub proof: Option<String>,
}

impl Registration {
    const fn about(&self) -> PermissionSubject<'_> {
        match &self.id {
            Some(id) => PermissionSubject::Agent(id),
            None => PermissionSubject::Nothing,
        }
    }
}
