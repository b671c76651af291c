//! The bodies of requests.

use aegis_crypto::Jwk;
use aegis_crypto::claims::AgentType;
use aegis_ledger::AgentId;
use serde::Serialize;

/// The body of `POST /agents`.
#[derive(Clone, Debug, Serialize)]
pub struct RegistrationBody {
    pub agent_id: AgentId,
    pub name: String,
    pub r#type: AgentType,
    pub public_key: Jwk,
    pub weight: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attestation: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof: Option<String>,
}
