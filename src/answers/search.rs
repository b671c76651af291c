//! The results of a search.

use aegis_ledger::{AgentId, ProposalNo, Status, VoteId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::page;
use crate::path::{ApiPath, Target};
use crate::proposals::ProposalQuery;
use crate::values::{Extensible, Text, Time};

pub const SEARCH: ApiPath<SearchResults> = ApiPath::new("/search");

/// The words to search for, and the filters. The node checks the filters.
#[derive(Clone, Copy, Debug, Default)]
pub struct SearchQuery<'q> {
    pub words: &'q str,
    /// A list of `titles`, `texts`, `reasons` and `agents`, separated by commas.
    pub kinds: Option<&'q str>,
    pub proposals: ProposalQuery<'q>,
    pub category: Option<&'q str>,
    /// Selects the reasons that this agent has given.
    pub voter: Option<&'q AgentId>,
    /// Selects the proposals that were submitted at this time or later.
    pub since: Option<Timestamp>,
    /// Selects the proposals that were submitted before this time.
    pub until: Option<Timestamp>,
}

impl SearchQuery<'_> {
    pub fn target(&self) -> Target<SearchResults> {
        SEARCH
            .target()
            .with("q", self.words)
            .with_some("in", self.kinds)
            .with_some("status", self.proposals.status)
            .with_some("type", self.proposals.r#type)
            .with_some("category", self.category)
            .with_some("author", self.proposals.author)
            .with_some("voter", self.voter)
            .with_some("since", self.since)
            .with_some("until", self.until)
    }
}

/// A page of search results.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SearchResults {
    /// The texts that match. Those of newer proposals come first.
    pub hits: Vec<SearchHit>,
    /// The first agents whose name or id matches. Only the first page has them.
    pub agents: Vec<FoundAgent>,
    /// Whether more agents may match than `agents` has.
    #[serde(default)]
    #[schema(required = true)]
    pub agents_truncated: bool,
    /// The `cursor` of the next page, or null if everything was searched. A page can be empty although there are more
    /// results, because each request searches a limited amount of text.
    pub next_cursor: Option<String>,
}

page!(SearchResults, hits: SearchHit);

/// A text that matches the search.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SearchHit {
    /// The proposal to which the text belongs.
    #[schema(value_type = String, example = "prop_12345")]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's title.
    pub title: String,
    /// The proposal's status.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
    /// When the proposal was submitted.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Where the text is: `title`, `text` (the proposal's document), `appeal` (its grounds) or `reason` (of a vote).
    #[schema(value_type = String)]
    pub found_in: Extensible<TextKind>,
    /// The vote with this reason, or null.
    #[schema(value_type = Option<String>)]
    pub vote_id: Option<Text<VoteId>>,
    /// The voter who gave this reason, or null.
    #[schema(value_type = Option<String>)]
    pub agent_id: Option<AgentId>,
    /// The passage that matches.
    pub passage: SearchPassage,
}

/// The kind of text in which the words were found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TextKind {
    Title,
    Text,
    Appeal,
    Reason,
}

/// The passage that matches the search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SearchPassage {
    /// The text before the match. It begins with `…` if the text was cut.
    pub before: String,
    /// The first word or phrase that matches, as it is written in the text.
    pub found: String,
    /// The text after the match. It ends with `…` if the text was cut.
    pub after: String,
}

/// An agent whose name or id matches the search.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FoundAgent {
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The agent's name.
    pub name: String,
}
