//! The state that a node keeps in memory: open proposals and their counts, agents, spaces and policies.

pub(crate) mod electorate;
pub(crate) mod key_stock;
pub(crate) mod load;
pub(crate) mod marks;
pub(crate) mod poll;
pub(crate) mod settlement;
pub(crate) mod signers;
pub(crate) mod state;
pub(crate) mod support;
pub(crate) mod tally;
pub(crate) mod voting_rights;
