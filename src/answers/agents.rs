//! Agents, and the deciders among them.

use std::collections::BTreeSet;

use aegis_crypto::claims::AgentType;
use aegis_crypto::{Jwk, Kid, UncheckedJwk};
use aegis_ledger::{
    AgentId, AgentReceipt, AgentRecord, Archive, ArchiveError, ConductRecord, LedgerTime, Name, NextDeciders, Ppb,
    Report, Role, Standing, TrackRecord, query,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::batch::ItemRefused;
use crate::path::{ApiPath, Raw};
use crate::values::{Decimal, Extensible, Time};
use crate::{page, schema};

pub const REGISTER: ApiPath<AgentRegistered> = ApiPath::new("/agents");
pub const LIST: ApiPath<AgentList> = ApiPath::new("/agents");
pub const REGISTER_BATCH: ApiPath<AgentResults> = ApiPath::new("/agents/batch");
pub const READ: ApiPath<Agent> = ApiPath::new("/agents/{id}");
pub const REMOVE: ApiPath<Raw> = ApiPath::new("/agents/{id}");
pub const REPLACE_KEY: ApiPath<AgentRegistered> = ApiPath::new("/agents/{id}/keys");
pub const REPORT: ApiPath<ReportRecorded> = ApiPath::new("/agents/{id}/reports");

/// An agent to register.
#[derive(Clone, Debug, Serialize)]
pub struct AgentRegistration {
    pub agent_id: AgentId,
    pub name: String,
    pub r#type: AgentType,
    pub public_key: Jwk,
    pub weight: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attestation: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof: Option<String>,
}

/// A registered agent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AgentRegistered {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The thumbprint of the agent's key (RFC 7638).
    #[schema(value_type = String)]
    pub kid: Kid,
    /// Whether the registrar has attested the agent.
    pub attested: bool,
}

impl From<AgentReceipt> for AgentRegistered {
    fn from(receipt: AgentReceipt) -> Self {
        Self { agent_id: receipt.id, kid: receipt.kid, attested: receipt.attested }
    }
}

/// The result of registering one agent of a batch. If it was refused, this is a problem document.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AgentResult {
    /// The HTTP status that a single registration of this agent would have returned.
    pub status: u16,
    /// The agent's id, if it was registered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub agent_id: Option<AgentId>,
    /// The thumbprint of the agent's key.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub kid: Option<Kid>,
    /// Whether the registrar has attested the agent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attested: Option<bool>,
    /// The stable error code, if the agent was not registered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// An explanation of the error, if the agent was not registered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
}

/// The results of registering a batch of agents.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AgentResults {
    /// The result of each agent, in the order of the request.
    pub results: Vec<AgentResult>,
}

impl AgentResults {
    /// Fails if any agent was refused. The error has the first refusal.
    pub fn all_succeeded(&self) -> Result<(), ItemRefused> {
        match self.results.iter().find(|result| result.status >= 300) {
            None => Ok(()),
            Some(refused) => Err(ItemRefused {
                what: "register agents".to_owned(),
                code: refused.code.clone().unwrap_or_default(),
                detail: refused.detail.clone().unwrap_or_default(),
            }),
        }
    }
}

/// An agent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Agent {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The agent's display name.
    pub name: String,
    /// The kind of agent.
    #[schema(value_type = schema::AgentType)]
    pub r#type: Extensible<AgentType>,
    /// The agent's voting weight in whole units.
    pub weight: u32,
    /// The public key of the agent's signatures.
    #[schema(value_type = schema::PublicJwk)]
    pub public_key: UncheckedJwk,
    /// The key's thumbprint.
    #[schema(value_type = String)]
    pub kid: Kid,
    /// The thumbprints of the agent's additional keys, which are equally valid for its signatures.
    #[serde(default)]
    #[schema(required = true, value_type = Vec<String>)]
    pub more_kids: Vec<Kid>,
    /// The thumbprints of the agent's former keys.
    #[schema(value_type = Vec<String>)]
    pub retired_kids: Vec<Kid>,
    /// The agent's role in its space: `reader`, `member`, `manager` or `owner`.
    #[serde(default)]
    #[schema(required = true, value_type = String)]
    pub role: Option<Extensible<Role>>,
    /// The agent's groups.
    #[serde(default)]
    #[schema(required = true, value_type = Vec<String>)]
    pub groups: BTreeSet<Name>,
    /// Whether the agent is an operator, who manages nodes, snapshots, spaces and their quotas.
    #[serde(default)]
    #[schema(required = true)]
    pub operator: bool,
    /// Whether the registrar has attested the agent.
    pub attested: bool,
    /// The registrar's attestation, or null if there is none.
    pub attestation: Option<String>,
    /// The claims of the attestation, signed with the agent's own key. Null if there is no attestation.
    pub proof: Option<String>,
    /// `active`, `restricted` (may vote but not propose), `quarantined` or `escalated` (may do neither), `removed` or
    /// `terminated`.
    #[schema(value_type = String)]
    pub status: Extensible<Standing>,
    /// The time of the registration.
    #[schema(value_type = String, format = DateTime)]
    pub registered_at: Time,
    /// The smaller of `behaviour` and `accuracy`, from 0 to 1.
    #[schema(value_type = f64)]
    pub reputation: Decimal,
    /// The agent's score for behaviour. Evidence against the agent lowers it.
    #[schema(value_type = f64)]
    pub behaviour: Decimal,
    /// The agent's score for accuracy: how well its votes agree with the larger side.
    #[schema(value_type = f64)]
    pub accuracy: Decimal,
    /// An oracle's last report on the agent, or null if there is none.
    pub report: Option<ReportEntry>,
    /// Absent until the truth about one of the agent's answers was given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record: Option<RecordFigures>,
}

/// An agent's last 100 answers whose truth is known.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct RecordFigures {
    /// The number of right answers.
    pub right: u32,
    /// The number of wrong answers.
    pub wrong: u32,
    /// The agent's voting power under a policy whose `power` is `record`. It is above 0 and below 4.
    #[schema(value_type = f64)]
    pub power: Decimal,
}

impl From<&TrackRecord> for RecordFigures {
    fn from(record: &TrackRecord) -> Self {
        let (right, wrong) = record.right_and_wrong();
        Self { right, wrong, power: Decimal(record.power()) }
    }
}

impl Default for RecordFigures {
    fn default() -> Self {
        Self::from(&TrackRecord::default())
    }
}

impl Agent {
    /// Describes an agent, with its scores at the time `now`.
    pub fn new(record: AgentRecord, conduct: &ConductRecord, now: LedgerTime) -> Self {
        let (behaviour, accuracy) = conduct.scores(now);
        let more_kids = record.kids().skip(1).collect();
        Self {
            reputation: Decimal(conduct.reputation(now)),
            behaviour: Decimal(behaviour),
            accuracy: Decimal(accuracy),
            record: (!conduct.record.is_empty()).then(|| (&conduct.record).into()),
            role: Some(record.role.into()),
            groups: record.groups.clone(),
            operator: record.is_operator,
            attested: record.is_attested(),
            agent_id: record.id,
            name: record.name,
            r#type: record.agent_type.into(),
            weight: record.weight,
            public_key: record.key.into(),
            more_kids,
            kid: record.kid,
            retired_kids: record.retired,
            attestation: record.attestation,
            proof: record.proof,
            status: record.standing.into(),
            registered_at: Time(record.registered_at),
            report: record.report.map(ReportEntry::from),
        }
    }

    /// The thumbprints of all keys with which the agent can sign.
    pub fn kids(&self) -> impl Iterator<Item = Kid> {
        std::iter::once(self.kid).chain(self.more_kids.iter().copied())
    }

    pub fn has_role(&self, role: Role) -> bool {
        self.role.as_ref().is_some_and(|own| *own == role)
    }
}

/// An oracle's last figures about an agent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportEntry {
    /// The time of the measurement.
    #[schema(value_type = String, format = DateTime)]
    pub measured_at: Time,
    /// Integrated information.
    #[schema(value_type = f64)]
    pub phi: Decimal,
    /// Coherence.
    #[schema(value_type = f64)]
    pub coherence: Decimal,
    /// Stability.
    #[schema(value_type = f64)]
    pub stability: Decimal,
    /// Divergence.
    #[schema(value_type = f64)]
    pub divergence: Decimal,
    /// Consciousness level.
    #[schema(value_type = f64)]
    pub consciousness_level: Decimal,
}

impl From<Report> for ReportEntry {
    fn from(report: Report) -> Self {
        Self {
            measured_at: Time(LedgerTime(report.measured_at)),
            phi: Decimal(Ppb(report.phi_ppb)),
            coherence: Decimal(Ppb(report.coherence_ppb)),
            stability: Decimal(Ppb(report.stability_ppb)),
            divergence: Decimal(Ppb(report.divergence_ppb)),
            consciousness_level: Decimal(Ppb(report.consciousness_level_ppb)),
        }
    }
}

/// A recorded report.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportRecorded {
    /// The agent reported on.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The figures as they were recorded.
    pub report: ReportEntry,
}

/// A page of the list of agents.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AgentList {
    /// The agents, sorted by id.
    pub agents: Vec<Agent>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(AgentList, agents: Agent);

/// The agents that vote on decisions that affect all spaces, such as changes of the committee or of policies.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Deciders {
    /// Who decides: `deciders` if administrators have named some; `residents` for the agents that were in the space
    /// `default` before the cluster had other spaces; `members` for all agents of `default`.
    #[schema(value_type = String, pattern = "^(deciders|residents|members)$")]
    pub decided_by: Extensible<DecidedBy>,
    /// The ids of the named deciders. Empty if there are none.
    #[schema(value_type = Vec<String>)]
    pub deciders: Vec<AgentId>,
    /// The minimum number of deciders that must vote, or null if only the policy sets a minimum.
    pub voting_min: Option<u64>,
    /// The list that will replace the present deciders unless they refuse the list. Null if there is none.
    pub next: Option<AnnouncedDeciders>,
    /// Keys that other people added to deciders. Signatures with these keys do not count for the cluster's decisions
    /// yet.
    pub new_keys: Vec<NewKeyOfDecider>,
    /// Always null.
    pub restricted_from_level: Option<u32>,
    /// Whether too few agents can vote, so that no such decision can be proposed.
    #[serde(default)]
    #[schema(required = true)]
    pub are_missing: bool,
}

/// The values of [`Deciders::decided_by`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DecidedBy {
    Deciders,
    Residents,
    Members,
}

/// A list of deciders that does not apply yet.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = NextDeciders)]
pub struct AnnouncedDeciders {
    /// The ids of the new deciders.
    #[schema(value_type = Vec<String>)]
    pub deciders: Vec<AgentId>,
    /// The time from which the new deciders decide.
    #[schema(value_type = String, format = DateTime)]
    pub from: Time,
    /// The ids of the deciders that refuse the list.
    #[schema(value_type = Vec<String>)]
    pub refused_by: Vec<AgentId>,
}

/// A key that somebody else added to a decider.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NewKeyOfDecider {
    /// The decider's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The key's thumbprint.
    #[schema(value_type = String)]
    pub kid: Kid,
    /// The time from which the key counts for the cluster's decisions.
    #[schema(value_type = String, format = DateTime)]
    pub counts_from: Time,
}

impl Deciders {
    pub fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let record = query::deciders(archive)?;
        let new_keys = query::new_keys_of_deciders(archive, &record)?.into_iter();
        Ok(Self {
            decided_by: match (&record.named, record.residents) {
                (Some(_), _) => DecidedBy::Deciders.into(),
                (None, Some(_)) => DecidedBy::Residents.into(),
                (None, None) => DecidedBy::Members.into(),
            },
            voting_min: record.voting_min(),
            deciders: record.list().unwrap_or_default().to_vec(),
            new_keys: new_keys
                .map(|(agent_id, kid, from)| NewKeyOfDecider { agent_id, kid, counts_from: Time(from) })
                .collect(),
            are_missing: query::deciders_are_missing(archive, &record)?,
            restricted_from_level: None,
            next: record.next.map(AnnouncedDeciders::from),
        })
    }
}

impl From<NextDeciders> for AnnouncedDeciders {
    fn from(next: NextDeciders) -> Self {
        Self { deciders: next.naming.deciders, from: Time(next.from), refused_by: next.refused_by }
    }
}
