//! Orders to erase texts or to delete ballots or a space, and retention rules.

use aegis_crypto::Digest;
use aegis_ledger::{
    AgentId, Archive, ArchiveError, BallotRetentionRecord, Category, DeletedBallots, ErasureGround, ErasureNo,
    ErasureRecord, ErasureState, ErasureSubject, LedgerTime, Name, OldBallots, Ordinal, Principal, ProposalNo,
    RetentionRecord, SpaceId, Status, query,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::page;
use crate::path::ApiPath;
use crate::values::{Extensible, Text, Time};

pub const LIST: ApiPath<ErasureList> = ApiPath::new("/erasures");
pub const READ: ApiPath<ErasureReceipt> = ApiPath::new("/erasures/{id}");
pub const RULES: ApiPath<RetentionRuleList> = ApiPath::new("/retention-rules");

/// The header with the number of decisions whose ballots were deleted. Answers about many ballots have it.
pub const LEFT_OUT_HEADER: &str = "aegis-decisions-without-ballots";

/// An order that was just given.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ErasureOrdered {
    /// The order's id.
    #[schema(value_type = String, example = "erasure_12")]
    pub erasure_id: Text<ErasureNo>,
    /// When the texts are erased, unless the order is suspended or withdrawn.
    #[schema(value_type = String, format = DateTime)]
    pub due_at: Time,
}

/// An order to erase texts. With `ballots` or `space_id`, it deletes these instead.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Erasure {
    /// The order's id.
    #[schema(value_type = String, example = "erasure_12")]
    pub erasure_id: Text<ErasureNo>,
    /// The agent whose texts are erased, or null for all texts of a proposal and for a deletion.
    #[schema(value_type = Option<String>)]
    pub agent_id: Option<AgentId>,
    /// The only proposal whose texts are erased, or null for all proposals and for a deletion.
    #[schema(value_type = Option<String>)]
    pub proposal_id: Option<Text<ProposalNo>>,
    /// The ballots that the order deletes. Absent in other orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ballots: Option<OrderedBallots>,
    /// The id of the space that the order deletes. Absent in other orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub space_id: Option<SpaceId>,
    /// Why the texts are erased: `request`, `unlawful`, `mistake` or `retention`.
    #[schema(value_type = String)]
    pub ground: Extensible<ErasureGround>,
    /// Who gave the order: the id of an agent, `administrator`, `registrar`, or `system` for a retention rule.
    #[schema(value_type = String)]
    pub ordered_by: Text<Principal>,
    /// When the order was given.
    #[schema(value_type = String, format = DateTime)]
    pub ordered_at: Time,
    /// When the texts are erased, unless the order is suspended or withdrawn.
    #[schema(value_type = String, format = DateTime)]
    pub due_at: Time,
    /// Until when the order is suspended, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub suspended_until: Option<Time>,
    /// `waiting`, `erasing`, `done` or `withdrawn`.
    #[schema(value_type = String)]
    pub status: Extensible<ErasureStatus>,
    /// When the order was carried out or withdrawn, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    /// The number of erased texts, or of deleted ballots.
    pub texts: u64,
}

/// The ballots of those decisions of a space whose last closing is in a range.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderedBallots {
    /// The id of the space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The ordinal of the first closing.
    pub first_closing: u64,
    /// The ordinal of the last closing.
    pub last_closing: u64,
    /// The digest of the export that has the ballots.
    #[schema(value_type = String)]
    pub export: Digest,
}

impl From<OrderedBallots> for OldBallots {
    fn from(ballots: OrderedBallots) -> Self {
        Self {
            space: ballots.space,
            first: Ordinal(ballots.first_closing),
            last: Ordinal(ballots.last_closing),
            export: ballots.export,
        }
    }
}

/// Says where the deleted ballots of a decision are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BallotDeletion {
    /// The digest of the export that has the ballots.
    #[schema(value_type = String)]
    pub export: Digest,
    /// The time at which the cluster deleted them.
    #[schema(value_type = String, format = DateTime)]
    pub deleted_at: Time,
}

impl From<&DeletedBallots> for BallotDeletion {
    fn from(deleted: &DeletedBallots) -> Self {
        Self { export: deleted.export, deleted_at: Time(deleted.at) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ErasureStatus {
    Waiting,
    Erasing,
    Done,
    Withdrawn,
}

impl Erasure {
    pub fn new(no: ErasureNo, record: &ErasureRecord) -> Self {
        let (ballots, space_id) = match record.subject.clone() {
            ErasureSubject::Ballots(OldBallots { space, first, last, export }) => {
                (Some(OrderedBallots { space, first_closing: first.0, last_closing: last.0, export }), None)
            }
            ErasureSubject::Space(id) => (None, Some(id)),
            ErasureSubject::Agent(..) | ErasureSubject::Proposal(_) => (None, None),
        };
        let (status, ended_at) = match record.state {
            ErasureState::Waiting => (ErasureStatus::Waiting, None),
            ErasureState::Running(_) => (ErasureStatus::Erasing, None),
            ErasureState::Done(at) => (ErasureStatus::Done, Some(at)),
            ErasureState::Withdrawn(at) => (ErasureStatus::Withdrawn, Some(at)),
        };
        let suspended = record.suspended.as_ref().filter(|_| record.is_open());
        Self {
            erasure_id: Text(no),
            agent_id: record.subject.agent().cloned(),
            proposal_id: record.subject.proposal().map(Text),
            ballots,
            space_id,
            ground: record.ground.into(),
            ordered_by: Text(record.by.clone()),
            ordered_at: Time(record.at),
            due_at: Time(record.due),
            suspended_until: suspended.map(|(until, _)| Time(*until)),
            status: status.into(),
            ended_at: ended_at.map(Time),
            texts: record.texts,
        }
    }
}

/// A node, and whether its files still contain erased texts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CleanedNode {
    /// The node's number.
    pub node: u64,
    pub name: String,
    /// When the node reported that its files contain none of the texts, or null if it has not reported that yet.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub clean_since: Option<Time>,
}

/// A proposal whose decision is not final.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct UndecidedProposal {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's status. One in `draft` or `review` may never be decided, unless somebody cancels it.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
}

/// An order to erase texts, with the texts that it leaves, and the nodes that have removed the others from their files.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ErasureReceipt {
    #[serde(flatten)]
    pub erasure: Erasure,
    /// The cluster's nodes. Nobody can prove that a node has kept no copy, so this is what the nodes report.
    pub nodes: Vec<CleanedNode>,
    /// The proposals whose decision must be final before the order can end, newest first.
    #[serde(default)]
    #[schema(required = true)]
    pub waits_for: Vec<UndecidedProposal>,
    /// The signer that the proposal defines, or null. The proposal's own text is erased only after this signer has ended.
    #[serde(default)]
    #[schema(required = true, value_type = Option<String>)]
    pub waits_for_signer: Option<Name>,
    /// The reason why the space cannot be deleted now. Absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<String>,
    /// The proposals that the agent wrote and that are not erased, newest first. Each needs an order of its own.
    #[serde(default)]
    #[schema(required = true, value_type = Vec<String>)]
    pub kept_proposals: Vec<Text<ProposalNo>>,
    /// Whether the order has left the agent's reasons for overrides, because it was carried out below level 6.
    #[serde(default)]
    #[schema(required = true)]
    pub keeps_overrides: bool,
    /// Whether `waits_for` or `kept_proposals` may be incomplete. Each has at most 100 proposals.
    #[serde(default)]
    #[schema(required = true)]
    pub truncated: bool,
}

impl ErasureReceipt {
    /// `members` are the nodes of the cluster.
    pub fn read(
        archive: &dyn Archive,
        no: ErasureNo,
        record: &ErasureRecord,
        members: Vec<(u64, String)>,
    ) -> Result<Self, ArchiveError> {
        let (cleaned, remains) = (query::cleaned_nodes(archive)?, record.remains(archive)?);
        let clean_since = |node: u64| -> Option<LedgerTime> {
            let report = cleaned.iter().find(|(cleaned, _)| *cleaned == node)?;
            let is_clean = !record.is_open() && report.1.index >= record.last_index;
            is_clean.then_some(report.1.at)
        };
        let nodes = members.into_iter().map(|(node, name)| CleanedNode {
            node,
            name,
            clean_since: clean_since(node).map(Time),
        });
        let undecided = remains.undecided.into_iter();
        let waits_for =
            undecided.map(|(no, status)| UndecidedProposal { proposal_id: Text(no), status: status.into() });
        Ok(Self {
            nodes: nodes.collect(),
            waits_for: waits_for.collect(),
            waits_for_signer: remains.signer,
            obstacle: remains.dependent.map(|fault| fault.to_string()),
            kept_proposals: remains.proposals.into_iter().map(Text).collect(),
            keeps_overrides: remains.has_overrides,
            truncated: remains.is_truncated,
            erasure: Erasure::new(no, record),
        })
    }
}

/// A page of the list of orders to erase texts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ErasureList {
    /// The orders, newest first.
    pub erasures: Vec<Erasure>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ErasureList, erasures: Erasure);

/// A rule that erases texts automatically.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RetentionRule {
    /// The id of the rule's space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The category of the proposals.
    #[schema(value_type = String)]
    pub category: Extensible<Category>,
    /// How many days after the end of voting the texts are erased.
    pub days: u32,
    /// Who set the rule.
    #[schema(value_type = String)]
    pub set_by: Text<Principal>,
    /// When the rule was set.
    #[schema(value_type = String, format = DateTime)]
    pub set_at: Time,
}

impl From<RetentionRecord> for RetentionRule {
    fn from(rule: RetentionRecord) -> Self {
        Self {
            space: rule.space,
            category: rule.category.into(),
            days: rule.days,
            set_by: Text(rule.by),
            set_at: Time(rule.at),
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RetentionRuleList {
    /// The rules in force.
    pub rules: Vec<RetentionRule>,
    /// The spaces that have a rule for their ballots, or a recorded export.
    #[serde(default)]
    #[schema(required = true)]
    pub ballots: Vec<BallotRetention>,
}

/// A space's retention of ballots. Ballots are deleted only if it has both `days` and an `export`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BallotRetention {
    /// The id of the space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The number of days for which ballots are kept after the end of voting, or null if they are kept for ever.
    pub days: Option<u32>,
    /// The caller that set the rule, or null.
    #[schema(value_type = Option<String>)]
    pub set_by: Option<Text<Principal>>,
    /// The time at which the rule was set, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub set_at: Option<Time>,
    /// The export that was recorded last, or null.
    pub export: Option<ExportStatement>,
    /// The number of decisions whose ballots were deleted.
    pub decisions_without_ballots: u64,
}

/// Somebody's statement that an export has the ballots of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ExportStatement {
    #[schema(value_type = String)]
    pub digest: Digest,
    /// The ordinal of the newest closing in the export.
    pub last_closing: u64,
    #[schema(value_type = String)]
    pub recorded_by: Text<Principal>,
    #[schema(value_type = String, format = DateTime)]
    pub recorded_at: Time,
}

impl From<BallotRetentionRecord> for BallotRetention {
    fn from(record: BallotRetentionRecord) -> Self {
        Self {
            space: record.space,
            days: record.rule.as_ref().map(|rule| rule.days),
            set_at: record.rule.as_ref().map(|rule| Time(rule.at)),
            set_by: record.rule.map(|rule| Text(rule.by)),
            export: record.export.map(|export| ExportStatement {
                digest: export.digest,
                last_closing: export.last_closing.0,
                recorded_by: Text(export.by),
                recorded_at: Time(export.at),
            }),
            decisions_without_ballots: record.decisions,
        }
    }
}
