//! Agents that joined together and vote alike, and the decisions that agents have tipped.

use aegis_ledger::query::CountResult;
use aegis_ledger::{AgentId, OptionId, Outcome, ProposalNo};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::path::{ApiPath, Target};
use crate::values::{Extensible, Text, Time};

pub const NEWCOMERS: ApiPath<NewcomerGroups> = ApiPath::new("/analysis/newcomers");
pub const TIPPED: ApiPath<TippedPage> = ApiPath::new("/analysis/tipped");

/// The most agents that a request for tipped decisions can name. Their ids must fit into its head.
pub const NAMED_AGENTS_MAX: usize = 200;

/// The criteria for groups of newcomers. The node has a default for each one that is `None`.
#[derive(Clone, Copy, Debug)]
pub struct NewcomerQuery<'q> {
    /// The number of newest decisions.
    pub proposals: usize,
    pub within_s: Option<u64>,
    /// A share like `0.9` or `2/3`.
    pub threshold: Option<&'q str>,
    pub min_answers: Option<u32>,
}

impl NewcomerQuery<'_> {
    pub fn target(&self) -> Target<NewcomerGroups> {
        NEWCOMERS
            .target()
            .with("proposals", self.proposals)
            .with_some("within_s", self.within_s)
            .with_some("threshold", self.threshold)
            .with_some("min_answers", self.min_answers)
    }
}

/// Groups of agents that joined together and vote alike.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NewcomerGroups {
    /// The number of decisions that were analysed, newest first.
    pub analysed: u64,
    /// False if there were too many voters or groups to examine them all.
    pub complete: bool,
    /// The groups, the largest first. No agent is in two of them.
    pub groups: Vec<NewcomerGroup>,
    /// The number of further newcomers who vote unusually alike, but whose votes cannot tell them from a party. They are not named.
    #[serde(default)]
    pub like_a_party: u64,
}

/// Agents that joined together and vote alike. This does not prove that one person controls them.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NewcomerGroup {
    /// The ids of the agents, sorted.
    #[schema(value_type = Vec<String>)]
    pub agents: Vec<AgentId>,
    /// The time at which the first of them was registered.
    #[schema(value_type = String, format = DateTime)]
    pub joined_from: Time,
    /// The time at which the last of them was registered.
    #[schema(value_type = String, format = DateTime)]
    pub joined_until: Time,
    /// The number of disputed decisions on which they were compared.
    pub disputed: u64,
    /// The number of compared voters that joined in the same period, including the group.
    pub newcomers: u64,
    /// The number of compared voters that joined at other times.
    pub others: u64,
    /// The number of `others` who vote like the group.
    pub others_alike: u64,
    pub influence: Influence,
}

/// The decisions that some agents have changed.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Influence {
    /// The decisions that would have been different without these agents as electors, newest first.
    pub tipped: Vec<TippedDecision>,
    /// The secret votes in which they were electors. Nobody can count these without them.
    #[schema(value_type = Vec<String>)]
    pub secret: Vec<Text<ProposalNo>>,
}

/// The decisions that the named agents have changed, among a page of all decisions.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct TippedPage {
    /// The number of decisions that were counted again.
    pub analysed: u64,
    pub influence: Influence,
    /// The `cursor` of the page with older decisions, or null if there is none.
    pub next_cursor: Option<String>,
}

/// A decision that would have been different without some agents.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TippedDecision {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's title.
    pub title: String,
    pub with: CountedOutcome,
    pub without: CountedOutcome,
    /// Whether the decision has changed the ledger in a way that a proposal with the action `rollback` can undo.
    pub can_roll_back: bool,
    /// An undecided proposal for such a rollback, or null if there is none.
    #[schema(value_type = Option<String>)]
    pub rollback_id: Option<Text<ProposalNo>>,
}

/// The result of a count, with or without some agents.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CountedOutcome {
    /// `approved`, `rejected`, `no_quorum`, `no_consensus`, `escalated` or `halted`.
    #[schema(value_type = String)]
    pub outcome: Extensible<Outcome>,
    /// The options that are elected or funded, sorted by id.
    #[schema(value_type = Vec<String>)]
    pub chosen: Vec<OptionId>,
}

impl From<CountResult> for CountedOutcome {
    fn from(result: CountResult) -> Self {
        Self { outcome: result.outcome.into(), chosen: result.chosen.into_iter().collect() }
    }
}
