//! Orders to erase texts and retention rules in the API's answers.

use aegis_ledger::{
    AgentId, Archive, ArchiveError, ErasureNo, ErasureRecord, ErasureState, ErasureSubject,
    LedgerTime, Principal, ProposalNo, RetentionRecord, SpaceId, query,
};
use serde::Serialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

use super::text::{Text, Time};

/// An order that was just given.
#[derive(Serialize, ToSchema)]
#[schema(as = ErasureOrdered)]
pub(crate) struct ErasureOrderedBody {
    /// The order's id.
    #[schema(value_type = String, example = "erasure_12")]
    pub(crate) erasure_id: Text<ErasureNo>,
    /// When the texts are erased, unless the order is suspended or withdrawn.
    #[schema(value_type = String, format = DateTime)]
    pub(crate) due_at: Time,
}

/// An order to erase texts.
#[derive(Serialize, ToSchema)]
#[schema(as = Erasure)]
pub(crate) struct ErasureBody {
    /// The order's id.
    #[schema(value_type = String, example = "erasure_12")]
    erasure_id: Text<ErasureNo>,
    /// The agent whose texts are erased, or null for all texts of a proposal.
    #[schema(value_type = Option<String>)]
    agent_id: Option<AgentId>,
    /// The only proposal whose texts are erased, or null for all proposals.
    #[schema(value_type = Option<String>)]
    proposal_id: Option<Text<ProposalNo>>,
    /// Why the texts are erased: `request`, `unlawful`, `mistake` or `retention`.
    ground: &'static str,
    /// Who gave the order: the id of an agent, `administrator`, `registrar`, or `system` for a retention rule.
    #[schema(value_type = String)]
    ordered_by: Text<Principal>,
    /// When the order was given.
    #[schema(value_type = String, format = DateTime)]
    ordered_at: Time,
    /// When the texts are erased, unless the order is suspended or withdrawn.
    #[schema(value_type = String, format = DateTime)]
    due_at: Time,
    /// Until when the order is suspended, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    suspended_until: Option<Time>,
    /// `waiting`, `erasing`, `done` or `withdrawn`.
    status: &'static str,
    /// When the order was carried out or withdrawn, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    ended_at: Option<Time>,
    /// How many texts were erased.
    texts: u64,
}

impl ErasureBody {
    pub(crate) fn new(no: ErasureNo, order: &ErasureRecord) -> Self {
        let (agent_id, proposal) = match &order.subject {
            ErasureSubject::Agent(id, proposal) => (Some(id.clone()), *proposal),
            ErasureSubject::Proposal(no) => (None, Some(*no)),
        };
        let (status, ended_at) = match order.state {
            ErasureState::Waiting => ("waiting", None),
            ErasureState::Running(_) => ("erasing", None),
            ErasureState::Done(at) => ("done", Some(at)),
            ErasureState::Withdrawn(at) => ("withdrawn", Some(at)),
        };
        let suspended = order.suspended.as_ref().filter(|_| order.is_open());
        Self {
            erasure_id: Text(no),
            agent_id,
            proposal_id: proposal.map(Text),
            ground: order.ground.as_str(),
            ordered_by: Text(order.by.clone()),
            ordered_at: Time(order.at),
            due_at: Time(order.due),
            suspended_until: suspended.map(|(until, _)| Time(*until)),
            status,
            ended_at: ended_at.map(Time),
            texts: order.texts,
        }
    }
}

/// A node, and whether its files still contain erased texts.
#[derive(Serialize, ToSchema)]
#[schema(as = CleanedNode)]
pub(crate) struct CleanedNodeBody {
    /// The node's number.
    node: u64,
    name: String,
    /// When the node reported that its files contain none of the texts, or null if it has not reported that yet.
    #[schema(value_type = Option<String>, format = DateTime)]
    clean_since: Option<Time>,
}

/// A proposal whose decision is not final.
#[derive(Serialize, ToSchema)]
#[schema(as = UndecidedProposal)]
pub(crate) struct UndecidedProposalBody {
    /// The proposal's id.
    #[schema(value_type = String)]
    proposal_id: Text<ProposalNo>,
    /// The proposal's status. One in `draft` or `review` may never be decided, unless somebody cancels it.
    status: &'static str,
}

/// An order to erase texts, with the texts that it leaves, and the nodes that have removed the others from their files.
#[derive(Serialize, ToSchema)]
#[schema(as = ErasureReceipt)]
pub(crate) struct ErasureReceiptBody {
    #[serde(flatten)]
    pub(crate) erasure: ErasureBody,
    /// The cluster's nodes. Nobody can prove that a node has kept no copy, so this is what the nodes report.
    pub(crate) nodes: Vec<CleanedNodeBody>,
    /// The proposals whose decision must be final before the order can end, newest first.
    waits_for: Vec<UndecidedProposalBody>,
    /// The proposals that the agent wrote and that are not erased, newest first. Each needs an order of its own.
    #[schema(value_type = Vec<String>)]
    kept_proposals: Vec<Text<ProposalNo>>,
    /// Whether the order has left the agent's reasons for overrides, because it was carried out below level 6.
    keeps_overrides: bool,
    /// Whether `waits_for` or `kept_proposals` may be incomplete. Each has at most 100 proposals.
    truncated: bool,
}

impl ErasureReceiptBody {
    /// `members` are the nodes of the cluster.
    pub(crate) fn read(
        archive: &dyn Archive,
        no: ErasureNo,
        order: &ErasureRecord,
        members: Vec<(u64, String)>,
    ) -> Result<Self, ArchiveError> {
        let (cleaned, remains) = (query::cleaned_nodes(archive)?, order.remains(archive)?);
        let clean_since = |node: u64| -> Option<LedgerTime> {
            let report = cleaned.iter().find(|(cleaned, _)| *cleaned == node)?;
            let is_clean = !order.is_open() && report.1.index >= order.last_index;
            is_clean.then_some(report.1.at)
        };
        let nodes = members.into_iter().map(|(node, name)| CleanedNodeBody {
            node,
            name,
            clean_since: clean_since(node).map(Time),
        });
        let undecided = remains.undecided.into_iter();
        let waits_for = undecided.map(|(no, status)| UndecidedProposalBody {
            proposal_id: Text(no),
            status: status.as_str(),
        });
        Ok(Self {
            nodes: nodes.collect(),
            waits_for: waits_for.collect(),
            kept_proposals: remains.proposals.into_iter().map(Text).collect(),
            keeps_overrides: remains.has_overrides,
            truncated: remains.is_truncated,
            erasure: ErasureBody::new(no, order),
        })
    }
}

/// A page of the list of orders to erase texts.
#[derive(Serialize, ToSchema)]
#[schema(as = ErasureList)]
pub(crate) struct ErasureList {
    /// The orders, newest first.
    #[schema(value_type = Vec<ErasureBody>)]
    pub(crate) erasures: Vec<Box<RawValue>>,
    /// The `cursor` of the next page, or null if there is none.
    pub(crate) next_cursor: Option<String>,
}

/// A rule that erases texts automatically.
#[derive(Serialize, ToSchema)]
#[schema(as = RetentionRule)]
pub(crate) struct RetentionRuleBody {
    /// The id of the rule's space, or null for `default`.
    #[schema(value_type = Option<String>)]
    space: Option<SpaceId>,
    /// The category of the proposals.
    category: &'static str,
    /// How many days after the end of voting the texts are erased.
    days: u32,
    /// Who set the rule.
    #[schema(value_type = String)]
    set_by: Text<Principal>,
    /// When the rule was set.
    #[schema(value_type = String, format = DateTime)]
    set_at: Time,
}

impl From<RetentionRecord> for RetentionRuleBody {
    fn from(rule: RetentionRecord) -> Self {
        Self {
            space: rule.space,
            category: rule.category.as_str(),
            days: rule.days,
            set_by: Text(rule.by),
            set_at: Time(rule.at),
        }
    }
}

#[derive(Serialize, ToSchema)]
#[schema(as = RetentionRuleList)]
pub(crate) struct RetentionRuleList {
    /// The rules in force.
    pub(crate) rules: Vec<RetentionRuleBody>,
}
