//! Bearer tokens.

use std::fmt;

use aegis_ledger::{AgentId, LedgerTime, TokenHolder, TokenNo, TokenRecord, TokenRole};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::path::{ApiPath, Raw};
use crate::values::{Extensible, Text, Time};
use crate::{page, schema};

pub const LIST: ApiPath<TokenList> = ApiPath::new("/tokens");
pub const ISSUE: ApiPath<TokenIssued> = ApiPath::new("/tokens");
pub const REVOKE: ApiPath<Raw> = ApiPath::new("/tokens/{id}");

/// A token to issue.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TokenRequest {
    /// The id of the agent that the token authenticates. Give either this or `role`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::AgentId>)]
    pub agent_id: Option<AgentId>,
    /// A role instead of an agent: `reader` can only read; `operator` can also manage nodes and snapshots. Neither can
    /// vote or propose.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::TokenRole>)]
    pub role: Option<TokenRole>,
    /// A name for people.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// When the token expires. It does not expire if this is absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = DateTime)]
    pub expires_at: Option<String>,
}

/// An issued token.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TokenIssued {
    /// The token's public id, with which it can be revoked.
    #[schema(value_type = String, example = "tok_3")]
    pub token_id: Text<TokenNo>,
    /// The secret token. Store it now: it is never shown again.
    pub token: String,
}

impl fmt::Debug for TokenIssued {
    /// Leaves the secret out.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut issued = f.debug_struct("TokenIssued");
        issued.field("token_id", &self.token_id).finish_non_exhaustive()
    }
}

/// A token, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Token {
    /// The token's public id.
    #[schema(value_type = String, example = "tok_3")]
    pub token_id: Text<TokenNo>,
    /// The id of the agent that the token authenticates, or null if it has a role.
    #[schema(value_type = Option<String>)]
    pub agent_id: Option<AgentId>,
    /// The token's role, `reader` or `operator`, or null if it belongs to an agent.
    #[schema(value_type = Option<String>)]
    pub role: Option<Extensible<TokenRole>>,
    /// A name for people.
    pub name: Option<String>,
    /// When the token was issued.
    #[schema(value_type = String, format = DateTime)]
    pub issued_at: Time,
    /// When the token expires, or null if it does not.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub expires_at: Option<Time>,
    /// When the token was revoked, or null if it was not.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    /// Whether the token is still valid.
    pub is_good: bool,
}

impl Token {
    /// Describes a token at the time `now`.
    pub fn new(no: TokenNo, record: TokenRecord, now: LedgerTime) -> Self {
        let is_good = record.is_valid_at(now);
        let (agent_id, role) = match record.grant.holder {
            TokenHolder::Agent(agent) => (Some(agent), None),
            TokenHolder::Role(role) => (None, Some(role.into())),
        };
        Self {
            token_id: Text(no),
            agent_id,
            role,
            name: record.grant.name,
            issued_at: Time(record.issued_at),
            expires_at: record.grant.expires_at.map(Time),
            ended_at: record.revoked_at.map(Time),
            is_good,
        }
    }
}

/// A page of the list of tokens.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TokenList {
    /// The tokens, oldest first.
    pub tokens: Vec<Token>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(TokenList, tokens: Token);
