//! Approvals: proposals in which selected agents permit exactly one action, once.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::query::{ApprovalEnding, ApprovalStatus, ApprovalView};
use aegis_ledger::{AgentId, Lapse, LedgerTime, Name, NamedRule, ProposalNo, SpaceId};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::erasures::BallotDeletion;
use crate::numbers::exact_json;
use crate::page;
use crate::path::{ApiPath, Target};
use crate::proposals::{ProposalStepped, ProposalSubmitted};
use crate::values::{Extensible, Text, Time};

pub const ASK: ApiPath<ProposalSubmitted> = ApiPath::new("/approvals");
pub const LIST: ApiPath<ApprovalList> = ApiPath::new("/approvals");
pub const READ: ApiPath<ApprovalDetails> = ApiPath::new("/approvals/{id}");
pub const USE_ONCE: ApiPath<ProposalStepped> = ApiPath::new("/approvals/{id}/use");

/// Selects the approvals of a list by their status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ApprovalSelection {
    Pending,
    Approved,
    /// Approvals that were not given, whatever their ending is.
    Refused,
    Expired,
    Withdrawn,
    Void,
    Used,
    /// Pending approvals, and approved ones that were not used yet.
    Open,
    All,
}

impl ApprovalSelection {
    /// The list of the selected approvals.
    pub fn target(self) -> Target<ApprovalList> {
        match self {
            Self::Pending => LIST.target(),
            other => LIST.target().with("status", Extensible::from(other)),
        }
    }
}

/// A request for approval to do exactly one thing, once, and the answers to it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Approval)]
pub struct ApprovalDetails {
    /// The approval's id, which is also the id of its proposal.
    #[schema(value_type = String, example = "prop_12345")]
    pub approval_id: Text<ProposalNo>,
    /// `pending`, `approved`, `refused` or `used`. An approval can be used once. The status is also `refused` if too
    /// few agents answer in time, if the request is withdrawn, or if its result is in doubt.
    #[schema(value_type = String, example = "pending")]
    pub status: Extensible<ApprovalStatus>,
    /// The reason why the approval was not given: `refused` (by the approvers), `expired` (too few answered in time),
    /// `withdrawn`, or `void` (enough approved, but the approval is not valid). Null unless `status` is `refused`.
    #[schema(required = true, value_type = Option<String>)]
    pub ending: Option<Extensible<ApprovalEnding>>,
    /// The time of the request.
    #[schema(required = true, value_type = String, format = DateTime)]
    pub requested_at: Option<Time>,
    /// The time at which the request was decided, by the answers or by its deadline. Null before that.
    #[schema(required = true, value_type = Option<String>, format = DateTime)]
    pub decided_at: Option<Time>,
    /// The time at which the approval was used, or null.
    #[schema(required = true, value_type = Option<String>, format = DateTime)]
    pub used_at: Option<Time>,
    /// The title, as the requester wrote it.
    pub title: String,
    /// The description, as the requester wrote it.
    pub description: String,
    /// The id of the agent that asks for the approval, or `administrator`.
    pub requester: String,
    /// Whether the requester has been removed since it asked. A signer signs nothing for such a requester.
    #[serde(default)]
    #[schema(required = true)]
    pub requester_removed: bool,
    /// The action that is to be approved.
    #[schema(value_type = BTreeMap<String, serde_json::Value>)]
    pub action: Box<RawValue>,
    /// SHA-256 of the random number that identifies this run. Only the program that carries out the action knows the
    /// number.
    #[schema(value_type = String)]
    pub run_sha256: Digest,
    /// The rule that determines the approvers. Absent if the requester chose them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<RuleVersion>,
    /// The signer that the request creates, changes, ends or asks for a signature. Absent in other requests.
    #[schema(value_type = Option<String>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signer: Option<Name>,
    /// Whether the approval was given, and then cancelled before it was used. Its status is then `refused`.
    #[serde(default)]
    #[schema(required = true)]
    pub withdrawn: bool,
    /// How many approvals are needed.
    pub need: u64,
    /// The ids of the agents that have approved.
    #[schema(value_type = Vec<String>)]
    pub approved_by: Vec<AgentId>,
    /// The reasons why some approvals no longer count, by the agent's id: `removed`, `suspended`, `reader` (the agent
    /// only has that role now), `left_group` (the agent is no longer in a group of the request's rule) or `key_ended`
    /// (the key that signed the approval was revoked). An approval counts again if its reason goes away. An agent whose
    /// key was revoked can approve again with another key.
    #[serde(default)]
    #[schema(required = true, value_type = BTreeMap<String, String>)]
    pub lapsed: BTreeMap<AgentId, Extensible<Lapse>>,
    /// The ids of the agents that have refused.
    #[schema(value_type = Vec<String>)]
    pub refused_by: Vec<AgentId>,
    /// The ids of the agents that were asked and have not answered yet.
    #[schema(value_type = Vec<String>)]
    pub awaits: Vec<AgentId>,
    /// The reasons that agents gave for their answers, by the agent's id.
    #[schema(value_type = BTreeMap<String, String>)]
    pub reasons: BTreeMap<AgentId, String>,
    /// The time until which agents can answer.
    #[schema(value_type = String, format = DateTime)]
    pub until: Time,
    /// The latest time at which the approval can be used, if the requester has set one in `metadata.aegis.use_until`.
    #[schema(value_type = Option<String>, format = DateTime)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub use_until: Option<Time>,
    /// SHA-256 of the proposal's document. The certificate contains it, too.
    #[schema(required = true, value_type = String)]
    pub digest: Option<Digest>,
    /// The receipt: the exact text of the certificate. Absent until the committee has certified the outcome.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub certificate: Option<String>,
    /// Present if a rule of retention has deleted the ballots. The lists of agents are empty then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ballots_deleted: Option<BallotDeletion>,
}

impl ApprovalDetails {
    /// The number of approvals that still count.
    pub fn valid_approvals(&self) -> usize {
        self.approved_by.len().saturating_sub(self.lapsed.len())
    }

    /// The ending of an approval whose status is `refused`. An ending that this version does not know counts as `Void`.
    pub fn why_not_given(&self) -> ApprovalEnding {
        self.ending.as_ref().and_then(Extensible::known).unwrap_or(ApprovalEnding::Void)
    }

    /// The ending if there is one, and otherwise the status.
    pub fn result(&self) -> String {
        self.ending.as_ref().map_or_else(|| self.status.to_string(), ToString::to_string)
    }

    /// Parses the action, with its numbers [as they were written](exact_json).
    pub fn action_fields(&self) -> serde_json::Result<Map<String, Value>> {
        serde_json::from_value(exact_json(self.action.get())?)
    }
}

/// The version of a rule that a request follows.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = NamedRule)]
pub struct RuleVersion {
    /// The rule's name.
    #[schema(value_type = String, example = "deploy")]
    pub name: Name,
    /// The version, from 1.
    pub version: u32,
    /// The id of the rule's space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
}

impl From<NamedRule> for RuleVersion {
    fn from(rule: NamedRule) -> Self {
        Self { name: rule.name, version: rule.version, space: rule.space }
    }
}

impl From<RuleVersion> for NamedRule {
    fn from(rule: RuleVersion) -> Self {
        Self { space: rule.space, name: rule.name, version: rule.version }
    }
}

impl From<ApprovalView> for ApprovalDetails {
    fn from(view: ApprovalView) -> Self {
        let (status, ending, withdrawn) = (view.status().into(), view.ending().map(Into::into), view.is_withdrawn());
        let lapsed = view.lapsed.into_iter().map(|(agent, lapse)| (agent, lapse.into()));
        let frozen = view.record.frozen;
        let until = frozen.map_or(LedgerTime(0), |frozen| frozen.deadline);
        Self {
            approval_id: Text(view.record.no),
            status,
            ending,
            requested_at: Some(Time(view.record.created_at)),
            decided_at: view.record.closed.map(|closed| Time(closed.at)),
            used_at: view.record.executed_at.map(Time),
            title: view.record.title,
            description: view.description,
            requester: view.approval.requester,
            requester_removed: view.is_requester_removed,
            action: view.approval.action,
            run_sha256: view.approval.run_sha256,
            rule: view.rule.map(RuleVersion::from),
            signer: view.signer,
            withdrawn,
            need: view.need,
            approved_by: view.approved_by,
            lapsed: lapsed.collect(),
            refused_by: view.refused_by,
            awaits: view.awaits,
            reasons: view.reasons,
            until: Time(until),
            use_until: view.use_until.map(Time),
            digest: Some(view.record.digest),
            certificate: view.certificate,
            ballots_deleted: view.deleted_ballots.as_ref().map(BallotDeletion::from),
        }
    }
}

/// A page of the list of approvals.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ApprovalList {
    /// The approvals, newest first.
    pub approvals: Vec<ApprovalDetails>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 200,000 proposals without a match.
    pub next_cursor: Option<String>,
}

page!(ApprovalList, approvals: ApprovalDetails);
