//! Nodes that may not lead, because more than f validators have complained about them (f is the number of dishonest
//! seats that the committee tolerates).
//!
//! A lying leader is treated like a failed leader: this node rejects its appends and vote requests, so an ordinary
//! election replaces it. The node may lead again only after an administrator has examined it and removed it from the
//! list.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use aegis_crypto::{Committee, Digest, Hasher, SeatNo};
use aegis_locks::{Mutex, RwLock};
use aegis_pbft::{Assertion, Scope, Signature};
use aegis_peers::NodeId;
use aegis_storage::{CommitteeReadError, Store};
use aegis_words::words;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::disk::SafetyDisk;
use crate::error::DiskError;

words! {
    /// A fault of a leader.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    pub enum LeaderFault {
        /// Ballots, or the seats' contributions to secret votes, are submitted to the leader and do not get into the ledger.
        DropsBallots = "drops_ballots",
        /// The leader does not close votes when they are due.
        ClosesNothing = "closes_nothing",
        /// The timestamps of the leader's entries are in the future.
        StampsAhead = "stamps_ahead",
        /// The leader has, or has sent, other tables than f + 1 seats. Known from level 6 on.
        WrongTables = "wrong_tables",
    }
}

/// A leader in one Raft term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Leader {
    /// The id of the node.
    pub node: u64,
    /// The Raft term in which it leads.
    pub term: u64,
}

/// A seat's complaint about a leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Complaint {
    pub(crate) scope: Scope,
    pub(crate) leader: Leader,
    pub(crate) fault: LeaderFault,
    pub(crate) seat: SeatNo,
    pub(crate) signature: Signature,
}

/// The digest that the signature of a complaint covers.
pub(crate) fn complaint_digest(leader: Leader, fault: LeaderFault) -> Digest {
    Hasher::tagged("aegis/complaint/1").u64(leader.node).u64(leader.term).bytes(fault.as_str().as_bytes()).finish()
}

impl Complaint {
    /// Returns true if the seat has signed the complaint.
    pub(crate) fn is_signed(&self, committee: &Committee) -> bool {
        let complaint_digest = complaint_digest(self.leader, self.fault);
        let signed = (self.seat, &self.signature);
        Assertion::Complaint.is_signed(&self.scope, committee, &complaint_digest, signed)
    }
}

/// The nodes that this node does not accept as leader. The list is kept on disk.
pub struct DistrustedNodes {
    disk: SafetyDisk,
    nodes: RwLock<BTreeMap<NodeId, LeaderFault>>,
    /// The time at which an administrator last trusted each node again.
    cleared_at: Mutex<BTreeMap<NodeId, Instant>>,
}

/// Why the list of nodes that may not lead cannot be used.
#[derive(Debug, Error)]
pub enum DistrustError {
    #[error(transparent)]
    Read(#[from] CommitteeReadError),
    #[error("a record of a node that may not lead is invalid")]
    Format,
    #[error("the list of nodes that may not lead cannot be saved")]
    Write(#[from] DiskError),
}

impl DistrustedNodes {
    /// Reads the list from the store.
    pub fn open(store: Store) -> Result<Self, DistrustError> {
        let disk = SafetyDisk::of_one(store);
        let nodes = disk.distrusted()?.into_iter().map(|(key, value)| {
            let id = <[u8; 8]>::try_from(key).ok().map(u64::from_be_bytes);
            let fault = postcard::from_bytes(&value).ok();
            let node = id.and_then(NodeId::new);
            node.zip(fault).ok_or(DistrustError::Format)
        });
        let nodes = nodes.collect::<Result<_, _>>()?;
        Ok(Self { disk, nodes: RwLock::new(nodes), cleared_at: Mutex::default() })
    }

    /// Returns true if the node may not lead.
    pub fn contains(&self, node: NodeId) -> bool {
        self.nodes.read().contains_key(&node)
    }

    /// The nodes that may not lead, with the fault of each.
    pub fn nodes(&self) -> BTreeMap<NodeId, LeaderFault> {
        self.nodes.read().clone()
    }

    /// Adds a node to the list, unless the list already has `limit` nodes. Returns true if the node
    /// was added.
    pub(crate) fn add(&self, node: NodeId, fault: LeaderFault, limit: usize) -> Result<bool, DiskError> {
        {
            let nodes = self.nodes.read();
            if nodes.contains_key(&node) || nodes.len() >= limit {
                return Ok(false);
            }
        }
        let record = postcard::to_vec(&fault).expect("a leader's fault is encodable");
        self.disk.save_distrust(node.get(), Some(record))?;
        let mut nodes = self.nodes.write();
        nodes.insert(node, fault);
        Ok(true)
    }

    /// Returns the nodes that an administrator has cleared within this time.
    pub(crate) fn cleared_within(&self, time: Duration) -> Vec<NodeId> {
        let mut cleared_at = self.cleared_at.lock();
        cleared_at.retain(|_, at| at.elapsed() < time);
        cleared_at.keys().copied().collect()
    }

    /// Removes a node from the list, so it can lead again, and makes the validator forget the complaints about it. Returns
    /// true if it was on the list.
    pub fn clear(&self, node: NodeId) -> Result<bool, DistrustError> {
        self.cleared_at.lock().insert(node, Instant::now());
        self.disk.save_distrust(node.get(), None)?;
        let mut nodes = self.nodes.write();
        Ok(nodes.remove(&node).is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn leader(node: u64, term: u64) -> Leader {
        Leader { node, term }
    }

    #[test]
    fn a_complaint_names_the_leader_its_term_and_the_fault() {
        let first = complaint_digest(leader(1, 3), LeaderFault::DropsBallots);
        assert_ne!(first, complaint_digest(leader(2, 3), LeaderFault::DropsBallots));
        assert_ne!(first, complaint_digest(leader(1, 4), LeaderFault::DropsBallots));
        assert_ne!(first, complaint_digest(leader(1, 3), LeaderFault::ClosesNothing));
    }
}
