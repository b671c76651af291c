//! The results of a search.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// A page of results. `H` is the form in which a program reads the hits.
#[derive(Clone, Debug, Deserialize)]
pub struct SearchResults<H = SearchHit> {
    pub hits: Vec<H>,
    pub agents: Vec<FoundAgent>,
    pub next_cursor: Option<String>,
}

/// A text of a proposal that contains the words.
#[derive(Clone, Debug, Deserialize)]
pub struct SearchHit {
    pub proposal_id: String,
    pub title: String,
    pub status: String,
    pub created_at: Timestamp,
    /// The voter who gave the reason, if the text is a reason.
    pub agent_id: Option<String>,
    pub passage: FoundPassage,
}

/// The text around the words.
#[derive(Clone, Debug, Deserialize)]
pub struct FoundPassage {
    pub before: String,
    pub found: String,
    pub after: String,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct FoundAgent {
    pub agent_id: String,
    pub name: String,
}
