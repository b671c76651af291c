//! The values that reasons have besides ids and numbers.

use aegis_crypto::Kid;
use serde::{Deserialize, Serialize};

use crate::types::ProposalNo;

/// A property of a space that can have a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Limit {
    #[error("members")]
    Members,
    #[error("undecided proposals")]
    OpenProposals,
    #[error("ballots a day")]
    Ballots,
    #[error("megabytes")]
    Megabytes,
}

/// The unit in which the length of a text or list is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Unit {
    #[error("bytes")]
    Bytes,
    #[error("characters")]
    Characters,
    #[error("items")]
    Items,
}

/// A task that only oracles and administrators may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum OracleTask {
    #[error("report on agents")]
    ReportOnAgents,
    #[error("report on stakes")]
    ReportOnStakes,
    #[error("report on {0}")]
    ReportOn(ProposalNo),
    #[error("verify outcomes")]
    VerifyOutcomes,
}

/// The key that a statement names, and the key that the agent has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OtherKey {
    pub(crate) named: Kid,
    pub(crate) current: Kid,
}
