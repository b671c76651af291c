//! Proposals and signed commands in requests.

use std::borrow::Cow;

use aegis_answers::proposals::ProposalCore;
use aegis_answers::{Text, Time, schema};
use aegis_ledger::query::ProposalView;
use aegis_ledger::{Category, Electorate, Method, ProposalType, Status};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

use crate::problem::Problem;
use crate::requests::time::parse_time;

/// A proposal to submit. Its document is this object without `signature`, in canonical form, and has at most 64 KiB.
/// Instead of `secret`, the document has the setting in `metadata`.
/// The answer gives the document's SHA-256. The same type reads the stored document.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ProposalRequest)]
#[expect(dead_code, reason = "some fields are only checked here; answers read them from the ledger's records")]
pub(crate) struct ProposalRequest<'a> {
    /// The title: one line of 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    title: String,
    /// A description for people; at most 32 KiB. By default it is the title.
    #[serde(default)]
    description: String,
    /// The type of the proposal; by default `decision`.
    #[serde(default = "default_type")]
    #[schema(value_type = schema::ProposalType)]
    r#type: ProposalType,
    /// The subject of the proposal, for programs; by default `{}`.
    #[serde(borrow, default = "default_content")]
    #[schema(value_type = std::collections::BTreeMap<String, serde_json::Value>)]
    content: &'a RawValue,
    /// When voting ends. Give either this or `voting_period_s`.
    #[schema(format = DateTime)]
    voting_deadline: Option<String>,
    /// How long voting lasts from its opening, in seconds. Without this and `voting_deadline`, the policy's period
    /// applies.
    voting_period_s: Option<u64>,
    /// The category. It can be higher than the default of the proposal's type or action, but not lower.
    #[schema(value_type = Option<schema::Category>)]
    category: Option<Category>,
    /// The voting method, if the policy lets the author choose one.
    #[schema(value_type = Option<schema::Method>)]
    method: Option<String>,
    /// The options of a many-option method: names, or for `budget` objects of `id` and `cost`.
    #[serde(borrow)]
    #[schema(value_type = Option<Vec<schema::ProposalOption>>)]
    options: Option<&'a RawValue>,
    /// The maximum total cost of the winning options, for the method `budget`.
    budget: Option<u64>,
    /// The share that a side must reach, for the method `confidence_weighted`: more than one half, and 0.67 by default.
    /// From round 4 on, more votes for than against are enough; set `max_rounds` to 3 to prevent that.
    /// Above the category `standard` it must reach the policy's threshold, and `max_rounds` must be at most 3 unless the
    /// policy has more rounds.
    #[serde(borrow)]
    #[schema(value_type = Option<schema::RatioSchema>)]
    consensus_threshold: Option<&'a RawValue>,
    /// The action to take on the target.
    action: Option<String>,
    /// The agent or thing to which the action applies.
    target: Option<String>,
    /// The reasons for the proposal; at most 32 KiB.
    justification: Option<String>,
    /// Evidence that supports the proposal.
    #[serde(borrow)]
    #[schema(value_type = Option<Vec<serde_json::Value>>)]
    evidence: Option<Vec<&'a RawValue>>,
    /// The changes that the proposal would bring.
    #[serde(borrow)]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    impact: Option<&'a RawValue>,
    /// Any data that the author's programs need. The field `aegis` is reserved for the settings of the proposal, like
    /// `{"opens_at": "2027-01-04T09:00:00Z", "results": "at_end"}`. For an election they are `seats`, the number of
    /// winners; `choose`, the most options that a ballot can approve; and `"tie": "undecided"`, with which a tie decides
    /// nothing. `"complete": true` spends more of a budget, and `threshold` raises the share that `for` must reach.
    #[serde(borrow)]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    metadata: Option<&'a RawValue>,
    /// The agents that may vote: a list of ids, or a filter over the agents.
    #[serde(default, borrow, deserialize_with = "electorate")]
    #[schema(value_type = Option<schema::ElectorateSchema>)]
    electorate: Option<&'a RawValue>,
    /// The share of the agents that must vote, if it should be higher than in the policy.
    #[serde(borrow)]
    #[schema(value_type = Option<schema::RatioSchema>)]
    quorum: Option<&'a RawValue>,
    /// The id of the space that decides. It must be the author's space. Absent for the space `default`.
    #[schema(value_type = Option<schema::SpaceId>)]
    space: Option<Cow<'a, str>>,
    /// The maximum number of rounds, if it should be lower than in the policy.
    max_rounds: Option<u32>,
    /// Whether to open voting at once.
    open: Option<bool>,
    /// Whether the ballots are encrypted, so that only their sum is ever decrypted. This is an experiment whose proofs
    /// are not yet reviewed, and the parameter `experiments.secret_ballots` must allow it. It is the same as
    /// `{"aegis": {"results": "secret"}}` in `metadata`, which a signature over the document covers.
    secret: Option<bool>,
    /// The author's signature over the document's digest: a compact JWS of type `aegis-proposal+jws`.
    pub(crate) signature: Option<String>,
}

/// The schema of a stored document, which has the fields that a request can leave out.
pub(crate) enum ProposalDocument {}

impl PartialSchema for ProposalDocument {
    fn schema() -> RefOr<Schema> {
        let mut schema = ProposalRequest::schema();
        if let RefOr::T(Schema::Object(object)) = &mut schema {
            object.description = Some("A proposal's document.".to_owned());
            object.required.extend(["description", "type", "content"].map(str::to_owned));
        }
        schema
    }
}

impl ToSchema for ProposalDocument {}

const fn default_type() -> ProposalType {
    ProposalType::Decision
}

fn default_content<'a>() -> &'a RawValue {
    serde_json::from_str("{}").expect("this is JSON")
}

impl ProposalRequest<'_> {
    /// Checks the deadline before the ledger does, to give a more helpful error.
    pub(crate) fn check_deadline(&self) -> Result<(), Problem> {
        let deadline = self.voting_deadline.as_deref();
        deadline.map_or(Ok(()), |text| parse_time("voting_deadline", text).map(drop))
    }

    /// Combines a stored document with the record of its proposal.
    pub(crate) fn into_core(self, view: &ProposalView, status: Status) -> serde_json::Result<ProposalCore> {
        let record = &view.record;
        let chosen = self.method.as_deref().and_then(Method::from_word);
        let in_force = record.frozen.as_ref().map(|frozen| frozen.method);
        let options = self.options.map(|json| serde_json::from_str(json.get()));
        let space = self.space.map(|id| id.parse()).transpose();
        let owned = |json: &RawValue| json.to_owned();
        Ok(ProposalCore {
            proposal_id: Text(record.no),
            status: status.into(),
            author: Text(record.author.clone()),
            created_at: Time(record.created_at),
            digest: record.digest,
            title: self.title,
            description: self.description,
            r#type: record.kind.into(),
            content: owned(self.content),
            category: record.category.into(),
            method: in_force.or(chosen).unwrap_or(view.policy.method).into(),
            options: options.transpose()?,
            budget: self.budget,
            consensus_threshold: self.consensus_threshold.map(owned),
            voting_period_s: self.voting_period_s,
            action: self.action,
            target: self.target,
            justification: self.justification,
            evidence: self.evidence.map(|items| items.into_iter().map(owned).collect()),
            impact: self.impact.map(owned),
            metadata: self.metadata.map(owned),
            electorate: self.electorate.map(owned),
            quorum: self.quorum.map(owned),
            space: space.map_err(serde_json::Error::custom)?,
            max_rounds: self.max_rounds,
        })
    }
}

/// Checks the form of the electorate, and keeps its original text.
fn electorate<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<&'de RawValue>, D::Error> {
    let raw = Option::<&RawValue>::deserialize(deserializer)?;
    if let Some(raw) = raw {
        serde_json::from_str::<Electorate>(raw.get()).map_err(D::Error::custom)?;
    }
    Ok(raw)
}

/// A signed command.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = OrderRequest)]
pub(crate) struct OrderBody<'a> {
    /// The signed statement: a compact JWS of type `aegis-command+jws`. Its claims are `aud` (the cluster's id), `sub`
    /// (the signer: an agent's id, `administrator` or `registrar`), `command`, the subject of the command (`proposal`
    /// for a step, `agent` for `remove_agent`), `iat`, and optionally `exp`. In a cluster with a committee it also
    /// needs `seq`, which must rise with every command that the key signs; in other clusters, `jti`.
    #[serde(borrow)]
    pub(crate) signature: Option<Cow<'a, str>>,
}
