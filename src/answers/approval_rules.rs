//! Rules for approvals, and overrides of these rules.

use aegis_crypto::{Digest, Jwk};
use aegis_ledger::{
    AgentId, AgentRecord, ApprovalRuleRecord, Archive, ArchiveError, Name, OverrideRecord, Principal, SpaceId, query,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::path::ApiPath;
use crate::values::{Text, Time};
use crate::{page, schema};

pub const LIST: ApiPath<ApprovalRuleList> = ApiPath::new("/approval-rules");
pub const READ: ApiPath<ApprovalRuleAnswer> = ApiPath::new("/approval-rules/{name}");
pub const OVERRIDES: ApiPath<OverrideList> = ApiPath::new("/approval-overrides");

/// A version of a rule for approvals.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ApprovalRule {
    /// The rule's name.
    #[schema(value_type = String, example = "deploy")]
    pub rule: Name,
    /// The id of the rule's space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The version, from 1.
    pub version: u32,
    /// The groups whose members are asked for approval. The requester is never asked.
    #[schema(value_type = Vec<String>)]
    pub groups: Vec<Name>,
    /// How many approvals are needed.
    pub need: u32,
    /// Whether a single refusal ends a request.
    pub veto: bool,
    /// The groups whose members may override the rule in an emergency.
    #[schema(value_type = Vec<String>)]
    pub overriders: Vec<Name>,
    /// The id of the agent that set this version, or `administrator`.
    #[schema(value_type = String)]
    pub set_by: Text<Principal>,
    /// When this version was set.
    #[schema(value_type = String, format = DateTime)]
    pub set_at: Time,
    /// When the rule ended, or null while it is in force.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    /// Whether the rule's space accepts only approvals that follow one of its rules.
    #[serde(default)]
    #[schema(required = true)]
    pub space_requires_rules: bool,
}

impl ApprovalRule {
    pub fn read(archive: &dyn Archive, record: ApprovalRuleRecord) -> Result<Self, ArchiveError> {
        Ok(Self {
            space_requires_rules: query::requires_rules(archive, record.space.as_ref())?,
            rule: record.rule,
            space: record.space,
            version: record.version,
            groups: record.groups,
            need: record.need,
            veto: record.veto,
            overriders: record.overriders,
            set_by: Text(record.set_by),
            set_at: Time(record.set_at),
            ended_at: record.ended_at.map(Time),
        })
    }
}

/// A page of the list of rules for approvals.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ApprovalRuleList {
    /// The rules in force, by space and name.
    pub rules: Vec<ApprovalRule>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ApprovalRuleList, rules: ApprovalRule);

/// A rule for approvals, with what requests and overrides need.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ApprovalRuleAnswer {
    /// The rule.
    pub rule: ApprovalRule,
    /// The agents that may override the rule. Store them if you want to verify an override while the cluster cannot be
    /// reached.
    pub overriders: Vec<Overrider>,
    /// The fields that a request for approval by `requester` must have, or null without `requester`.
    pub request: Option<RuledRequest>,
}

/// An agent that may override a rule.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Overrider {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The public keys with which the agent signs.
    #[schema(value_type = Vec<schema::PublicJwk>)]
    pub public_keys: Vec<Jwk>,
}

impl From<AgentRecord> for Overrider {
    fn from(agent: AgentRecord) -> Self {
        let more = agent.more_keys.iter().map(|more| more.key);
        Self { public_keys: std::iter::once(agent.key).chain(more).collect(), agent_id: agent.id }
    }
}

/// The fields that a rule prescribes for the body of `POST /approvals`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RuledRequest {
    /// The agents that are asked.
    #[schema(value_type = Vec<String>)]
    pub electorate: Vec<AgentId>,
    /// The share of these agents that must approve.
    #[schema(value_type = String, example = "2/3")]
    pub quorum: String,
    /// The field `aegis` names the rule. You may add other fields next to it.
    #[schema(value_type = Object)]
    pub metadata: Value,
}

impl RuledRequest {
    pub fn new(rule: &ApprovalRuleRecord, electorate: Vec<AgentId>) -> Self {
        let mut named = json!({"name": rule.rule, "version": rule.version});
        if let Some(space) = &rule.space {
            named["space"] = json!(space);
        }
        Self {
            quorum: format!("{}/{}", rule.need, electorate.len()),
            electorate,
            metadata: json!({"aegis": {"rule": named}}),
        }
    }
}

/// An override: an agent acted without the approvals that a rule requires.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Override {
    /// The id of the agent that overrode the rule.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The rule's name.
    #[schema(value_type = String)]
    pub rule: Name,
    /// The rule's version.
    pub version: u32,
    /// The agent's reason.
    pub reason: String,
    /// When the override was signed, by the signer's own clock.
    #[schema(value_type = String, format = DateTime)]
    pub signed_at: Time,
    /// When the override was recorded.
    #[schema(value_type = String, format = DateTime)]
    pub recorded_at: Time,
    /// The id of the agent that submitted the override, or `administrator`.
    #[schema(value_type = String)]
    pub recorded_by: Text<Principal>,
    /// SHA-256 of the document of the request for approval.
    #[schema(value_type = String)]
    pub digest: Digest,
    /// The document of the request for approval, or null if it was not sent.
    pub document: Option<String>,
    /// The agent's signed statement: a compact JWS of type `aegis-override+jws`.
    pub statement: String,
}

impl From<OverrideRecord> for Override {
    fn from(record: OverrideRecord) -> Self {
        Self {
            agent_id: record.agent,
            rule: record.rule,
            version: record.version,
            reason: record.reason,
            signed_at: Time(record.signed_at),
            recorded_at: Time(record.recorded_at),
            recorded_by: Text(record.recorded_by),
            digest: record.digest,
            document: record.document,
            statement: record.statement,
        }
    }
}

/// A page of the list of overrides.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OverrideList {
    /// The overrides, the newest signature first.
    pub overrides: Vec<Override>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(OverrideList, overrides: Override);
