//! Electors who have lost the right to vote, and delegations that do not count.

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::types::{AgentId, ProposalNo};

/// An elector has lost the right to vote before it voted. Later ballots of its delegates do not count for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Departure {
    pub elector: AgentId,
    /// The number of ballots that the round had at that time.
    pub after_ballots: u64,
}

impl Departure {
    /// Returns the digest with which a full result names the departures of its round.
    pub(crate) fn digest(all: &[Self]) -> Digest {
        let add = |hasher: Hasher, departure: &Self| {
            let elector = departure.elector.as_str().as_bytes();
            hasher.bytes(elector).u64(departure.after_ballots)
        };
        all.iter().fold(Hasher::tagged("aegis/departures/1"), add).finish()
    }
}

/// The order of the variants is part of the stored format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DepartureCause {
    Removed,
    Suspended,
    Reader,
}

/// The row is deleted if the elector gets its right back during the round.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DepartureRecord {
    pub departure: Departure,
    pub cause: DepartureCause,
    /// The delegate whose ballot counted for the elector at that time, and still does.
    pub counted_through: Option<AgentId>,
}

record!(DepartureRecord in Departures, "departure", key::departure(no: ProposalNo, round: u32, elector: &'a AgentId));

/// The number of electors of a secret vote whose delegations would have counted in an open one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IgnoredDelegations(pub u64);

record!(IgnoredDelegations in IgnoredDelegations, "number of ignored delegations", key::proposal(no: ProposalNo));
