//! Committees and their changes.

use aegis_crypto::Jwk;
use serde::{Deserialize, Serialize};

use crate::types::{Ordinal, SeatName};

/// A seat of the committee. The seat's number is its index in the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeatRecord {
    /// The validator's name.
    pub name: SeatName,
    /// The validator's public key.
    pub public_key: Jwk,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitteeRecord {
    /// The epoch; 0 for the committee that the genesis document names.
    pub epoch: u64,
    /// The first closing that this committee certifies.
    pub since: Ordinal,
    pub seats: Vec<SeatRecord>,
}

/// The administrators' statements (compact JWS) with which a committee was founded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundingRecord {
    pub statements: Vec<String>,
    /// The statements with which they have accepted the digest of the tables. Usually there are none.
    pub tables: Vec<String>,
}

/// A change of one seat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum CommitteeChange {
    /// Adds a seat after the others.
    Add { name: SeatName, public_key: Jwk },
    /// Removes a seat. Later seats move up by one.
    Remove { name: SeatName },
    /// Replaces the key of a seat.
    Rotate {
        name: SeatName,
        /// The new key.
        public_key: Jwk,
    },
}
