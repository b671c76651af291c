//! Approvals in the API's answers.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::query::ApprovalView;
use aegis_ledger::{AgentId, LedgerTime, Name, NamedRule, ProposalNo, SpaceId};
use serde::Serialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

use super::text::{Text, Time};

/// A request for approval to do exactly one thing, once, and the answers to it.
#[derive(Serialize, ToSchema)]
#[schema(as = Approval)]
pub(crate) struct ApprovalBody {
    /// The approval's id, which is also the id of its proposal.
    #[schema(value_type = String, example = "prop_12345")]
    approval_id: Text<ProposalNo>,
    /// `pending`, `approved`, `refused` or `used`. An approval can be used once. The status is also `refused` if too
    /// few agents answer in time, if the request is withdrawn, or if its result is in doubt.
    #[schema(value_type = String, example = "pending")]
    status: &'static str,
    /// The title, as the requester wrote it.
    title: String,
    /// The description, as the requester wrote it.
    description: String,
    /// The id of the agent that asks for the approval, or `administrator`.
    requester: String,
    /// The action that is to be approved.
    #[schema(value_type = BTreeMap<String, serde_json::Value>)]
    action: Box<RawValue>,
    /// SHA-256 of the random number that identifies this run. Only the program that carries out the action knows the
    /// number.
    #[schema(value_type = String)]
    run_sha256: Digest,
    /// The rule that determines the approvers. Absent if the requester chose them.
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<NamedRuleBody>,
    /// Whether the approval was given, and then cancelled before it was used. Its status is then `refused`.
    withdrawn: bool,
    /// How many approvals are needed.
    need: u64,
    /// The ids of the agents that have approved.
    #[schema(value_type = Vec<String>)]
    approved_by: Vec<AgentId>,
    /// The reasons why some approvals no longer count, by the agent's id: `removed`, `suspended`, `reader` (the agent
    /// only has that role now), `left_group` (the agent is no longer in a group of the request's rule) or `key_ended`
    /// (the key that signed the approval was revoked). An approval counts again if its reason goes away. An agent whose
    /// key was revoked can approve again with another key.
    #[schema(value_type = BTreeMap<String, String>)]
    lapsed: BTreeMap<AgentId, &'static str>,
    /// The ids of the agents that have refused.
    #[schema(value_type = Vec<String>)]
    refused_by: Vec<AgentId>,
    /// The ids of the agents that were asked and have not answered yet.
    #[schema(value_type = Vec<String>)]
    awaits: Vec<AgentId>,
    /// The reasons that agents gave for their answers, by the agent's id.
    #[schema(value_type = BTreeMap<String, String>)]
    reasons: BTreeMap<AgentId, String>,
    /// The time until which agents can answer.
    #[schema(value_type = String, format = DateTime)]
    until: Time,
    /// The latest time at which the approval can be used, if the requester has set one in `metadata.aegis.use_until`.
    #[schema(value_type = Option<String>, format = DateTime)]
    #[serde(skip_serializing_if = "Option::is_none")]
    use_until: Option<Time>,
    /// SHA-256 of the proposal's document. The certificate contains it, too.
    #[schema(value_type = String)]
    digest: Digest,
    /// The receipt: the exact text of the certificate. Absent until the committee has certified the outcome.
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<String>,
}

/// The version of a rule that a request follows.
#[derive(Serialize, ToSchema)]
#[schema(as = NamedRule)]
struct NamedRuleBody {
    /// The rule's name.
    #[schema(value_type = String, example = "deploy")]
    name: Name,
    /// The version, from 1.
    version: u32,
    /// The id of the rule's space, or null for `default`.
    #[schema(value_type = Option<String>)]
    space: Option<SpaceId>,
}

impl From<NamedRule> for NamedRuleBody {
    fn from(rule: NamedRule) -> Self {
        Self {
            name: rule.name,
            version: rule.version,
            space: rule.space,
        }
    }
}

impl From<ApprovalView> for ApprovalBody {
    fn from(view: ApprovalView) -> Self {
        let (status, withdrawn) = (view.status().as_str(), view.is_withdrawn());
        let lapsed = view.lapsed.into_iter();
        let lapsed = lapsed.map(|(agent, lapse)| (agent, lapse.as_str()));
        let frozen = view.record.frozen;
        let until = frozen.map_or(LedgerTime(0), |frozen| frozen.deadline);
        Self {
            approval_id: Text(view.record.no),
            status,
            title: view.record.title,
            description: view.description,
            requester: view.approval.requester,
            action: view.approval.action,
            run_sha256: view.approval.run_sha256,
            rule: view.rule.map(NamedRuleBody::from),
            withdrawn,
            need: view.need,
            approved_by: view.approved_by,
            lapsed: lapsed.collect(),
            refused_by: view.refused_by,
            awaits: view.awaits,
            reasons: view.reasons,
            until: Time(until),
            use_until: view.use_until.map(Time),
            digest: view.record.digest,
            certificate: view.certificate,
        }
    }
}

/// A page of the list of approvals.
#[derive(Serialize, ToSchema)]
pub(crate) struct ApprovalList {
    /// The approvals, newest first.
    #[schema(value_type = Vec<ApprovalBody>)]
    pub(crate) approvals: Vec<Box<RawValue>>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 200,000 proposals without a match.
    pub(crate) next_cursor: Option<String>,
}
