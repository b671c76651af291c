//! Appeals.

use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::tables::ArchiveError;
use crate::types::{AgentId, LedgerTime, Principal, ProposalNo, codec};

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
    /// The appeals that were dismissed before this one began, the oldest first.
    #[serde(skip)]
    pub dismissed: Vec<AppealRecord>,
}

/// The stored form. Only an appeal after a dismissed one needs the second version.
#[derive(Serialize, Deserialize)]
enum StoredAppeal<A, D> {
    V1(A),
    V2(A, D),
}

impl Record for AppealRecord {
    record!(in Appeals, "appeal", key::proposal(no: ProposalNo));

    fn encode(&self) -> Vec<u8> {
        let stored =
            if self.dismissed.is_empty() { StoredAppeal::V1(self) } else { StoredAppeal::V2(self, &self.dismissed) };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            StoredAppeal::V1(appeal) => appeal,
            StoredAppeal::V2(appeal, dismissed) => Self { dismissed, ..appeal },
        })
    }
}

impl AppealRecord {
    /// Returns the dismissed appeals, and then this one.
    pub(crate) fn with_dismissed(&self) -> impl Iterator<Item = &Self> {
        self.dismissed.iter().chain([self])
    }
}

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
