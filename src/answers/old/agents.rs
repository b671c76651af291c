//! Agents and their tokens.

use jiff::Timestamp;
use serde::Deserialize;

#[derive(Clone, Debug, Deserialize)]
pub struct Agent {
    pub agent_id: String,
    pub name: String,
    pub r#type: String,
    pub weight: u32,
    pub attested: bool,
    pub status: String,
    /// Absent in answers of older nodes, as is `groups`.
    #[serde(default)]
    pub role: Option<String>,
    #[serde(default)]
    pub groups: Vec<String>,
    #[serde(default)]
    pub registered_at: Option<Timestamp>,
}

/// A registered agent.
#[derive(Clone, Debug, Deserialize)]
pub struct RegisteredAgent {
    pub agent_id: String,
    pub kid: String,
    pub attested: bool,
}

/// An issued token.
#[derive(Clone, Debug, Deserialize)]
pub struct TokenReceipt {
    pub token_id: String,
    pub token: String,
}
