//! The facts about a proposal that the [safeguards](crate::SupportRule) need.

use serde::{Deserialize, Serialize};

use crate::types::AgentId;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Safeguards {
    pub(crate) changes_cluster: bool,
    /// The length of a round by the document. `None` with a fixed deadline, and in a meeting.
    pub(crate) round_ms: Option<u64>,
    /// `None` if voting opened below level 10.
    #[serde(skip)]
    pub(crate) rights: Option<ElectorRights>,
}

/// With these rights, a decision belongs to its electors until it is final, and no setting of its author takes a voice away.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ElectorRights {
    /// Whether the document leaves its electors unnamed.
    pub(crate) asks_all_members: bool,
    /// Whether an elector has an [ignored delegate](crate::Elector::ignored_delegate).
    pub(crate) ignores_delegations: bool,
    pub(crate) sanction: Option<Sanction>,
}

/// The order of the variants is part of the stored format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Sanction {
    Removal,
    /// The proposal restricts, quarantines or escalates this target.
    Suspension(AgentId),
}
