//! Decides which nodes may connect to this node, from the members in the applied log.
//!
//! A removed member is refused, unless it still leads. A node that the log does not contain yet is accepted, because
//! its certificate proves that it belongs to the cluster. This is necessary: a follower that was down for some time
//! must accept a leader that joined in the meantime, or it could never catch up.
//!
//! Each node id is bound to the data folder with which the node first connected. The binding is stored on disk, so a
//! node that has lost its data cannot return with its old id.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;

use aegis_locks::{Mutex, RwLock};
use aegis_peers::{Membership, NodeId, PinError, StoreId};
use aegis_storage::Store;
use futures::FutureExt;
use futures::future::BoxFuture;
use tokio::sync::oneshot;

use crate::log::disk::{AppliedState, read_applied};
use crate::types::RawId;

/// The members according to the applied log.
#[derive(Debug, Default)]
struct KnownMembers {
    members: BTreeSet<RawId>,
    learners: BTreeSet<RawId>,
    used: BTreeSet<RawId>,
    leader: Option<RawId>,
}

/// The members of the cluster, as this node knows them. The transport needs them before Raft starts. After that,
/// [`RaftNode::start`](crate::RaftNode::start) keeps them up to date.
pub struct Roster {
    known: RwLock<KnownMembers>,
    pins: Mutex<BTreeMap<RawId, StoreId>>,
    /// Held while the data folder of a peer is checked and recorded.
    pinning: tokio::sync::Mutex<()>,
    store: Store,
}

#[derive(Debug, thiserror::Error)]
#[error("cannot read the membership from the store")]
pub struct RosterError(#[source] io::Error);

impl Roster {
    /// Reads the members, and the data folders to which node ids are bound, from `store`.
    pub fn open(store: &Store) -> Result<Arc<Self>, RosterError> {
        let applied = read_applied(store).map_err(RosterError)?;
        let pins = store.read_pins().map_err(|error| RosterError(io::Error::other(error)))?;
        let roster = Self {
            known: RwLock::default(),
            pins: Mutex::new(pins.into_iter().map(|(node, store)| (node, StoreId(store))).collect()),
            pinning: tokio::sync::Mutex::default(),
            store: store.clone(),
        };
        roster.applied(&applied);
        Ok(Arc::new(roster))
    }

    /// Updates the members after entries were applied.
    pub(crate) fn applied(&self, state: &AppliedState) {
        let mut known = self.known.write();
        known.members = state.membership.membership().nodes().map(|(id, _)| *id).collect();
        known.learners = state.membership.membership().non_write_voter_ids().collect();
        known.used.clone_from(&state.used);
    }

    /// Records which node leads.
    pub(crate) fn set_leader(&self, leader: Option<RawId>) {
        self.known.write().leader = leader;
    }

    /// Returns true if `node` is a member or was a member before.
    pub(crate) fn is_used(&self, node: RawId) -> bool {
        self.known.read().used.contains(&node)
    }

    pub(crate) fn is_learner(&self, node: RawId) -> bool {
        let known = self.known.read();
        known.learners.contains(&node)
    }

    /// Before the first entry is applied, a node knows only the founding voters.
    pub(crate) fn is_voter(&self, node: RawId) -> bool {
        let known = self.known.read();
        known.members.is_empty() || (known.members.contains(&node) && !known.learners.contains(&node))
    }

    pub(crate) fn has_majority(&self, counts: impl Fn(RawId) -> bool) -> bool {
        let voters = {
            let known = self.known.read();
            &known.members - &known.learners
        };
        2 * voters.iter().filter(|id| counts(**id)).count() > voters.len()
    }

    pub(crate) fn removed_members(&self) -> Vec<RawId> {
        let known = self.known.read();
        known.used.difference(&known.members).copied().collect()
    }

    async fn pin(&self, node: NodeId, presented: StoreId) -> Result<(), PinError> {
        // Only one check runs at a time. If a node connects twice for the first time, both checks must see the same
        // binding on disk and in memory.
        let _pinning = self.pinning.lock().await;
        let unavailable = |source: Box<dyn std::error::Error + Send + Sync>| PinError::Unavailable { node, source };
        match self.pins.lock().get(&node.get()) {
            Some(pinned) if *pinned == presented => return Ok(()),
            Some(&pinned) => {
                return Err(PinError::Mismatch { node, pinned, presented });
            }
            None => {}
        }
        let (done, saved) = oneshot::channel();
        // Sending fails only if the connection was closed in the meantime.
        let done = Box::new(move |result| {
            done.send(result).ok();
        });
        self.store.save_pin(node.get(), presented.0, done).map_err(|error| unavailable(error.into()))?;
        saved.await.map_err(|error| unavailable(error.into()))?.map_err(|error| unavailable(error.into()))?;
        self.pins.lock().insert(node.get(), presented);
        Ok(())
    }
}

impl Membership for Roster {
    fn admits(&self, node: NodeId) -> bool {
        let known = self.known.read();
        let node = node.get();
        let was_removed = known.used.contains(&node) && !known.members.contains(&node);
        // A removed leader is accepted until its removal is committed and it has transferred leadership.
        !was_removed || known.leader == Some(node)
    }

    fn pin_store(&self, node: NodeId, store: StoreId) -> BoxFuture<'_, Result<(), PinError>> {
        self.pin(node, store).boxed()
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use aegis_storage::{Identity, StoreOptions};

    use super::*;
    use crate::addresses::MemberAddresses;
    use crate::types::{RaftMembership, log_id};

    fn store(dir: &tempfile::TempDir) -> Store {
        let path = dir.path().join("node");
        if !path.exists() {
            let cluster_id = Digest::of(b"roster");
            let identity = Identity { cluster_id, node_id: 1, incarnation: 0, store_id: [1; 16] };
            Store::create(&path, &identity).unwrap();
        }
        Store::open(&path, &StoreOptions::default()).unwrap()
    }

    fn id(number: u64) -> NodeId {
        NodeId::new(number).unwrap()
    }

    #[test]
    fn a_removed_member_is_refused_unless_it_leads() {
        let dir = tempfile::tempdir().unwrap();
        let roster = Roster::open(&store(&dir)).unwrap();
        let mut state = AppliedState::default();
        let mut set = |members: &[u64]| {
            let nodes: BTreeMap<_, _> = members.iter().map(|id| (*id, MemberAddresses::default())).collect();
            let voters = vec![members.iter().copied().collect()];
            state.set_membership(log_id(1, 1), RaftMembership::new(voters, nodes).unwrap());
            roster.applied(&state);
        };
        // A node that is joining knows no members yet, and accepts all connections.
        assert!(roster.admits(id(2)));
        set(&[1, 2, 3]);
        assert!(roster.admits(id(2)) && roster.admits(id(4)));
        assert!(roster.is_used(2) && !roster.is_used(4));
        set(&[1, 3]);
        assert!(!roster.admits(id(2)) && roster.is_used(2));
        roster.set_leader(Some(2));
        assert!(roster.admits(id(2)));
        roster.set_leader(Some(3));
        assert!(!roster.admits(id(2)));
    }

    #[tokio::test]
    async fn a_node_id_stays_bound_to_its_data_folder() {
        let dir = tempfile::tempdir().unwrap();
        let (first, other) = (StoreId([7; 16]), StoreId([8; 16]));
        let roster = Roster::open(&store(&dir)).unwrap();
        roster.pin_store(id(2), first).await.unwrap();
        roster.pin_store(id(2), first).await.unwrap();
        drop(roster);

        let roster = Roster::open(&store(&dir)).unwrap();
        let refused = roster.pin_store(id(2), other).await.unwrap_err();
        assert!(
            matches!(refused, PinError::Mismatch { pinned, presented, .. } if pinned == first && presented == other)
        );
        roster.pin_store(id(3), other).await.unwrap();
    }
}
