//! The requests and answers with which agents join.

use aegis_crypto::Jwk;
use aegis_crypto::claims::AgentType;
use aegis_ledger::AgentId;
use serde::{Deserialize, Serialize};

/// The information about the cluster that a new agent needs.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ClusterFacts {
    /// The cluster's endpoints, separated by commas.
    pub endpoint: Option<String>,
    /// The certificate of the authority that signed the nodes' certificates, in PEM.
    #[serde(default)]
    pub authority: Option<String>,
    /// The cluster's genesis document.
    #[serde(default)]
    pub genesis: Option<String>,
}

/// The request with which an invited person or program joins.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct JoinWithInvitation {
    pub(crate) invitation: String,
    /// The registration for the registrar to attest, signed with the new agent's key.
    pub(crate) proof: String,
}

/// The answer to an agent that has joined.
#[derive(Serialize, Deserialize)]
pub struct Enrolled {
    pub agent_id: AgentId,
    /// A token to read with, if the registrar may issue one.
    pub token: Option<String>,
    #[serde(flatten)]
    pub cluster: ClusterFacts,
}

/// The answer to a request with an invitation.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum JoinAnswer {
    Enrolled(Enrolled),
    /// The key of a replacement link works from this time on, in Unix seconds.
    Waiting {
        from: i64,
    },
}

/// A request to join without an invitation.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct JoinWithoutInvitation {
    pub(crate) name: String,
    pub(crate) r#type: AgentType,
    pub(crate) public_key: Jwk,
}

/// The answer to a request to join. It has an invitation once an operator has approved the request.
#[derive(Serialize, Deserialize)]
pub(crate) struct RequestStatus {
    pub(crate) invitation: Option<String>,
}
