//! The record of the deciders, who vote on decisions that affect all spaces.

use aegis_crypto::Kid;
use serde::{Deserialize, Serialize};

use crate::tables::{key, record};
use crate::types::{AgentId, AgentNo, LedgerTime, ProposalNo};

/// The deciders, and lists that may replace them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecidersRecord {
    /// The current list. Without one, the agents of the space `default` decide.
    pub named: Option<DeciderList>,
    /// While `named` is `None`, only agents up to this number decide. It is set as soon as the cluster has a space
    /// besides `default`, so nobody gets control of the cluster by joining `default` later.
    pub residents: Option<AgentNo>,
    /// Lists that not enough administrators have signed yet.
    pub unsigned: Vec<DeciderList>,
    /// A list that enough administrators have signed, and that has not taken effect yet.
    pub next: Option<NextDeciders>,
}

record!(DecidersRecord in Deciders, "record of the deciders", key::only());

/// A list of deciders, with the signatures or the decision that it is based on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeciderList {
    pub deciders: Vec<AgentId>,
    /// The signatures of the administrators who have named the deciders.
    pub statements: Vec<SignedDeciderList>,
    /// The decision by which the previous deciders have chosen this list.
    pub proposal: Option<ProposalNo>,
}

/// An administrator's signature under a list of deciders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedDeciderList {
    /// The thumbprint of the administrator's key.
    pub kid: Kid,
    /// The signed command (compact JWS).
    pub statement: String,
    /// The document whose SHA-256 the signed command contains. Administrators may have listed the deciders in different
    /// orders.
    pub document: String,
}

/// A list of deciders that takes effect unless the present deciders refuse it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextDeciders {
    /// The new list of deciders, with its signatures.
    pub naming: DeciderList,
    /// The time at which the list takes effect.
    pub from: LedgerTime,
    /// The agents who have refused the list.
    pub refused_by: Vec<AgentId>,
}
