//! What a mirror knows about one of the mirrors that it calls regularly.

use std::time::Duration;

use aegis_crypto::Digest;

use crate::network::Network;

/// How far a checkpoint reaches. A restore draws a higher incarnation than that of its snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub incarnation: u64,
    /// The number of entries in the audit log.
    pub size: u64,
}

/// Why a mirror is a neighbour, and so what can replace it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NeighbourRole {
    /// The operator has named it. Nothing replaces it.
    Permanent,
    /// It was chosen at random, and rotates.
    Random,
    /// It stays until a mirror with a clearly shorter round-trip time is found.
    Near,
}

#[derive(Clone, Debug)]
pub struct Neighbour<A> {
    pub address: A,
    /// The smoothed round-trip time; `None` before the first answer.
    pub round_trip: Option<Duration>,
    /// The checkpoint in its last answer.
    pub position: Option<Position>,
    pub(crate) role: NeighbourRole,
    pub(crate) network: Option<Network>,
    /// The fork proofs in its last answer.
    pub(crate) forks: Vec<Digest>,
    /// The number of failed calls in a row.
    pub(crate) failures: u8,
    pub(crate) called_at: Option<Duration>,
    /// When to call it, apart from the rounds.
    pub(crate) due: Option<Duration>,
    /// Whether to call it at once if it lacks a proof.
    pub(crate) is_owed_push: bool,
    pub(crate) is_being_called: bool,
    /// Whether the last call carried a proof.
    pub(crate) was_sent_proof: bool,
}

impl<A> Neighbour<A> {
    pub(crate) const fn new(address: A, role: NeighbourRole, network: Option<Network>) -> Self {
        Self {
            address,
            round_trip: None,
            position: None,
            role,
            network,
            forks: Vec::new(),
            failures: 0,
            called_at: None,
            due: None,
            is_owed_push: false,
            is_being_called: false,
            was_sent_proof: false,
        }
    }

    pub fn is_permanent(&self) -> bool {
        self.role == NeighbourRole::Permanent
    }

    /// Whether it answered the last call.
    pub const fn is_answering(&self) -> bool {
        self.round_trip.is_some() && self.failures == 0
    }
}
