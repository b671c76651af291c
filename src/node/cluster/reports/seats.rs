//! Knows which nodes sign for which seats. The status, the doctor, alarms and metrics all read this (ADR 84).

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_answers::cluster::NodeNumber;
use aegis_committee::{PresenceChallenge, SeatHandle, SeatPresence};
use aegis_crypto::{PublicKey, SeatNo};
use aegis_ledger::{Genesis, SeatRecord, query};
use aegis_locks::Mutex;
use aegis_peers::NodeId;
use aegis_raft::RaftNode;
use aegis_storage::Store;

use crate::replica::LedgerReplica;
use crate::validators::validator_links::ValidatorLinks;

pub(super) type Nonce = [u8; 16];

pub(super) struct SeatHolders {
    genesis: Arc<Genesis>,
    raft: Arc<RaftNode>,
    store: Store,
    own: ValidatorLinks,
    /// The key that each member has proved in its last report.
    keys: Mutex<BTreeMap<NodeId, PublicKey>>,
}

impl SeatHolders {
    pub(super) fn new(genesis: Arc<Genesis>, replica: &LedgerReplica) -> Self {
        Self {
            genesis,
            raft: Arc::clone(&replica.raft),
            store: replica.store.clone(),
            own: replica.validators.clone(),
            keys: Mutex::default(),
        }
    }

    /// A validator writes everything to its disk before it signs.
    fn working(&self) -> Vec<SeatHandle> {
        if self.raft.disk_stall().is_none() && self.store.lost_file().is_none() {
            self.own.handles()
        } else {
            Vec::new()
        }
    }

    fn challenge(&self, node: NodeId, nonce: Nonce) -> PresenceChallenge {
        let identity = self.store.identity();
        PresenceChallenge { cluster: identity.cluster_id, incarnation: identity.incarnation, node, nonce }
    }

    pub(super) fn prove(&self, nonce: Nonce) -> Option<SeatPresence> {
        self.working().first()?.prove_presence(&self.challenge(self.raft.id(), nonce))
    }

    pub(super) fn verify(&self, node: NodeId, nonce: Nonce, presence: &SeatPresence) -> Option<PublicKey> {
        let key = self.challenge(node, nonce).verify(presence)?;
        if let Some((own, seat)) = self.own.handles().first().zip(seat_of(key, &self.seats())) {
            own.notice_presence(seat, presence);
        }
        Some(key)
    }

    /// Returns true if the key gives the node a seat.
    pub(super) fn record(&self, node: NodeId, key: Option<PublicKey>) -> bool {
        match key {
            Some(key) => self.keys.lock().insert(node, key),
            None => self.keys.lock().remove(&node),
        };
        key.is_some_and(|key| seat_of(key, &self.seats()).is_some())
    }

    /// Returns the seats of the newest committee for which this node, or a member that answers it, would sign.
    pub(super) fn by_node(&self) -> Vec<(NodeNumber, SeatNo)> {
        let (seats, members) = (self.seats(), self.raft.members());
        let own = self.working().into_iter().filter_map(|it| it.signing_key());
        let own = own.map(|key| (self.raft.id(), key));
        let others = self.keys.lock().clone().into_iter().filter(|(node, _)| members.iter().any(|it| it.id == *node));
        let held = own.chain(others).filter_map(|(node, key)| Some((NodeNumber(node.get()), seat_of(key, &seats)?)));
        let mut held = Vec::from_iter(held);
        held.sort_unstable();
        held
    }

    fn seats(&self) -> Vec<SeatRecord> {
        // The error can be ignored here, since a node stops if its store cannot be read.
        let committee = query::newest_committee(&self.store.view(), &self.genesis).ok().flatten();
        committee.map(|committee| committee.seats).unwrap_or_default()
    }
}

fn seat_of(key: PublicKey, seats: &[SeatRecord]) -> Option<SeatNo> {
    (0..).map(SeatNo).zip(seats).find(|(_, seat)| *seat.public_key.public_key() == key).map(|(number, _)| number)
}
