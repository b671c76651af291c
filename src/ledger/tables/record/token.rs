//! Bearer tokens.

use aegis_crypto::Digest;
use aegis_words::words;
use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::tables::ArchiveError;
use crate::types::{AgentId, LedgerTime, TokenNo, codec};

words! {
    /// The role of a token that does not belong to an agent. Each role includes the rights of the one before it.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum TokenRole {
        /// Can read, even if the cluster allows reading only with a token.
        Reader = "reader",
        /// Can look after nodes and snapshots.
        Operator = "operator",
    }
}

/// Who uses a token.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TokenHolder {
    /// An agent. The token acts on its behalf.
    Agent(AgentId),
    /// Anyone with this role.
    Role(TokenRole),
}

/// The owner and the limits of a token.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TokenGrant {
    pub holder: TokenHolder,
    /// The token's display name.
    pub name: Option<String>,
    /// When the token expires.
    pub expires_at: Option<LedgerTime>,
}

impl TokenGrant {
    /// A token of an agent, without a name or an expiry.
    pub const fn of_agent(agent: AgentId) -> Self {
        Self { holder: TokenHolder::Agent(agent), name: None, expires_at: None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TokenRecord {
    pub grant: TokenGrant,
    /// SHA-256 of the secret.
    pub secret: Digest,
    pub issued_at: LedgerTime,
    /// When somebody revoked the token.
    pub revoked_at: Option<LedgerTime>,
}

impl TokenRecord {
    /// Returns true if the token is neither revoked nor expired.
    pub fn is_valid_at(&self, now: LedgerTime) -> bool {
        self.revoked_at.is_none() && self.grant.expires_at.is_none_or(|end| now < end)
    }
}

/// The stored form. Level 1 has only tokens of agents, without a name or an expiry.
#[derive(Serialize, Deserialize)]
enum StoredToken {
    V1 { agent: AgentId, secret: Digest, issued_at: LedgerTime, revoked_at: Option<LedgerTime> },
    V2(TokenRecord),
}

impl Record for TokenRecord {
    record!(in Tokens, "token record", key::token(no: TokenNo));

    fn encode(&self) -> Vec<u8> {
        let stored = match &self.grant {
            TokenGrant { holder: TokenHolder::Agent(agent), name: None, expires_at: None } => StoredToken::V1 {
                agent: agent.clone(),
                secret: self.secret,
                issued_at: self.issued_at,
                revoked_at: self.revoked_at,
            },
            _ => StoredToken::V2(self.clone()),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            StoredToken::V1 { agent, secret, issued_at, revoked_at } => {
                Self { grant: TokenGrant::of_agent(agent), secret, issued_at, revoked_at }
            }
            StoredToken::V2(record) => record,
        })
    }
}
