//! Appeals.

use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::types::{AgentId, LedgerTime, Principal, ProposalNo};

/// The appeals of electors against a decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppealRecord {
    /// The first appellants. The others are in a table of their own.
    pub appellants: Vec<Appellant>,
    /// The reviewers can decide until this time.
    pub until: LedgerTime,
    /// The findings of a reviewer.
    pub findings: Option<String>,
    /// The minutes of a hearing.
    pub minutes: Option<String>,
    /// The reviewers' decision.
    pub decision: Option<AppealDecision>,
}

record!(AppealRecord in Appeals, "appeal", key::proposal(no: ProposalNo));

/// The decision on an appeal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppealDecision {
    /// Whether the proposal is voted on again.
    pub revote: bool,
    pub reason: String,
    /// Who decided.
    pub by: Principal,
    /// When it was decided.
    pub at: LedgerTime,
}

/// An elector who appeals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appellant {
    pub agent: AgentId,
    /// Why the elector appeals.
    pub grounds: String,
    /// When the elector appealed.
    pub at: LedgerTime,
}
