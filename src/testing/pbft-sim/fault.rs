//! Faults of machines, disks and connections, which can happen to honest validators.

use aegis_pbft::Sequence;

use crate::history::Opinion;
use crate::net::LinkConditions;

/// An event in the simulated world.
#[derive(Clone, Debug)]
pub enum Fault {
    /// Stops a seat's process. The disk keeps all data that it has acknowledged.
    PowerLoss(u8),
    /// Makes a seat's next write fail.
    FailWrite {
        seat: u8,
        /// True if the batch is on disk although the write fails.
        kept: bool,
    },
    /// Starts a seat that is down.
    Restart(u8),
    /// Stops the updates of a seat's ledger. The seat's validator continues to run.
    Pause(u8),
    /// Continues the updates of a seat's ledger.
    Resume(u8),
    /// Splits the network. Only seats in the same group can reach each other.
    Partition(Vec<Vec<u8>>),
    /// Cuts all connections except those from and to this seat.
    Star(u8),
    /// Cuts the connection from the first seat to the second.
    OneWay(u8, u8),
    /// Repairs all connections.
    Heal,
    /// Changes the behaviour of all connections.
    LinkConditions(LinkConditions),
    /// Closes a proposal in the ledger.
    Close,
    /// Changes a seat's opinion about a closing.
    Opinion(u8, Sequence, Opinion),
    ForgedSnapshot(ForgedSnapshot),
}

/// A snapshot in which every closing has a [forged outcome](crate::history::FORGED_OUTCOME).
#[derive(Clone, Copy, Debug)]
pub struct ForgedSnapshot {
    /// The seat of the Raft leader, which sends the snapshot and signs its digest.
    pub leader: u8,
    pub to: u8,
    /// True if the other seats have a digest for the snapshot's position.
    pub is_at_comparison: bool,
}
