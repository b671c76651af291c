//! The electors of a vote, as they were when voting opened.

use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::types::{AgentId, AgentNo, Ppb, ProposalNo};

/// An elector's index in the electorate.
pub(crate) type ElectorIndex = u32;

/// One elector of a frozen electorate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredElector", into = "StoredElector")]
pub struct Elector {
    pub agent: AgentNo,
    pub id: AgentId,
    /// The elector's voting power.
    pub power: Ppb,
    /// The reason why the elector has no voting power.
    pub zero: Option<NoPower>,
    /// The elector's credits for quadratic voting.
    pub credits: u32,
    /// The delegate that votes for this elector unless it votes itself, as an index into the electors.
    pub delegate: Option<u32>,
    /// The delegate that would vote for this elector if the author had not chosen a secret vote or another category.
    pub ignored_delegate: Option<u32>,
}

#[derive(Serialize, Deserialize)]
struct StoredElector(AgentNo, AgentId, Ppb, Option<NoPower>, u32, StoredDelegate);

/// The first two variants are encoded like an `Option`, which is the form below level 10.
#[derive(Serialize, Deserialize)]
enum StoredDelegate {
    None,
    Counted(ElectorIndex),
    Ignored(ElectorIndex),
}

impl From<Elector> for StoredElector {
    fn from(Elector { agent, id, power, zero, credits, delegate, ignored_delegate }: Elector) -> Self {
        let delegate = delegate.map(StoredDelegate::Counted).or(ignored_delegate.map(StoredDelegate::Ignored));
        Self(agent, id, power, zero, credits, delegate.unwrap_or(StoredDelegate::None))
    }
}

impl From<StoredElector> for Elector {
    fn from(StoredElector(agent, id, power, zero, credits, delegate): StoredElector) -> Self {
        let (delegate, ignored_delegate) = match delegate {
            StoredDelegate::None => (None, None),
            StoredDelegate::Counted(index) => (Some(index), None),
            StoredDelegate::Ignored(index) => (None, Some(index)),
        };
        Self { agent, id, power, zero, credits, delegate, ignored_delegate }
    }
}

/// Why an elector has no power.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoPower {
    /// The elector's reputation is 0.
    Reputation,
    /// No oracle has reported on the elector.
    NoReport,
    /// No oracle has reported a stake.
    NoStake,
    /// The reported value gives no power.
    Reported,
}

/// A frozen electorate, in the order of agent ids.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ElectorateRecord {
    pub electors: Vec<Elector>,
}

record!(ElectorateRecord in Electorates, "electorate record", key::part(no: ProposalNo, part: u32));
