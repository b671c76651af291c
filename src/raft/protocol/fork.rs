//! Keeps a node from following a leader whose history lacks entries that the node has committed (ADR 52).
//!
//! Crashes never cause this. It takes a node that lies, or that was set back to an older copy of its folder. openraft
//! takes every log id up to the commit index for the node's own, and would append the other history to this one.

use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use aegis_crypto::Digest;
use aegis_ledger::query::Anchor;
use aegis_peers::NodeId;
use aegis_storage::Store;

use crate::apply::state::Core;
use crate::snapshot::blocking;
use crate::snapshot::guard::SnapshotGuard;
use crate::types::{LogId, RaftVote, node_id};
use crate::wire::HistoryEnd;

const LOG_TARGET: &str = "aegis_raft::fork";

/// Returns true if a leader has an entry with this id, and the node has committed another history. `own` returns the id
/// at an index of the node's log, unless it is purged.
pub(crate) fn contradicts(id: LogId, committed: LogId, own: impl Fn(u64) -> Option<LogId>) -> bool {
    // Terms never fall along a log.
    match own(id.index) {
        _ if id.index > committed.index => id.leader_id < committed.leader_id,
        Some(own) => own != id,
        None => id.leader_id > committed.leader_id,
    }
}

/// Compares histories by their hashes. Log ids are not enough: a node that was set back can lead in the same term again.
#[derive(Clone)]
pub(crate) struct HistoryHashes {
    pub(crate) core: Core,
    pub(crate) store: Store,
    pub(crate) guard: Arc<dyn SnapshotGuard>,
}

impl HistoryHashes {
    /// Returns `None` if this node has committed nothing, or knows a newer leader.
    pub(crate) async fn own_end(&self, leader: RaftVote) -> io::Result<Option<HistoryEnd>> {
        let committed = self.core.with_raft_state(move |state| {
            let is_deposed = leader.leader_id.term < state.vote_ref().leader_id.term;
            state.local_committed().filter(|_| !is_deposed).map(|id| id.index)
        });
        let Some(index) = committed.await.map_err(io::Error::other)? else {
            return Ok(None);
        };
        let this = self.clone();
        blocking(move || {
            Ok(Some(HistoryEnd {
                leader: leader.into(),
                index,
                digest: this.digest_at(index)?,
                anchor: this.guard.anchor()?.map(|anchor| (anchor.entry, *anchor.hash.as_bytes())),
            }))
        })
        .await
    }

    /// Returns false if this node is the leader in question, and certainly has another history. A leader has every
    /// entry that was ever committed.
    pub(crate) async fn continues(&self, end: HistoryEnd) -> io::Result<bool> {
        let last = self.core.with_raft_state(move |state| {
            let leads = state.server_state.is_leader() && *state.vote_ref() == end.leader.into();
            state.log_ids.last().filter(|_| leads).map(|id| id.index)
        });
        let Some(last) = last.await.map_err(io::Error::other)? else {
            return Ok(true);
        };
        let this = self.clone();
        blocking(move || {
            let anchor = end.anchor.map(|(entry, hash)| Anchor { entry, hash: Digest::from_bytes(hash) });
            let is_replaced = anchor.map(|anchor| anchor.is_replaced_in(&this.store.view()));
            let is_replaced = is_replaced.transpose().map_err(io::Error::other)? == Some(true);
            let digests = this.digest_at(end.index)?.zip(end.digest);
            Ok(last >= end.index && !is_replaced && digests.is_none_or(|(own, theirs)| own == theirs))
        })
        .await
    }

    /// Returns `None` for a purged entry, and for the first one, which every founding member writes itself.
    fn digest_at(&self, index: u64) -> io::Result<Option<[u8; 32]>> {
        let records = self.store.read_log(index..index.saturating_add(1), usize::MAX).map_err(io::Error::other)?;
        let record = records.first().filter(|record| record.index == index && index > 0);
        Ok(record.map(|record| *Digest::of(&record.payload).as_bytes()))
    }
}

/// The last leader that this node has refused for its history, until it follows one that continues its own.
#[derive(Clone, Default)]
pub(crate) struct ForkWatch(Arc<Mutex<Option<Fork>>>);

#[derive(Clone, Copy)]
struct Fork {
    leader: RaftVote,
    /// The last index that this node had committed.
    committed: u64,
}

impl ForkWatch {
    fn fork(&self) -> MutexGuard<'_, Option<Fork>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn record(&self, leader: RaftVote, committed: u64) {
        let before = self.fork().replace(Fork { leader, committed });
        if before.is_none_or(|before| before.leader != leader) {
            tracing::error!(
                target: LOG_TARGET,
                leader = leader.leader_id.voted_for,
                term = leader.leader_id.term,
                committed,
                "the history has forked: the leader lacks entries that this node has committed"
            );
        }
    }

    /// Returns true if this leader was refused. Its heartbeats must be refused too, or the node would seem to follow it.
    pub(crate) fn refuses(&self, leader: &RaftVote) -> bool {
        self.fork().is_some_and(|fork| fork.leader == *leader)
    }

    /// Records that this node's log is that of its leader up to an index.
    pub(crate) fn matched(&self, index: u64) {
        if self.fork().take_if(|fork| index >= fork.committed).is_some() {
            tracing::info!(target: LOG_TARGET, "this node follows a leader that continues its history");
        }
    }

    pub(crate) fn leader(&self) -> Option<NodeId> {
        self.fork().map(|fork| node_id(fork.leader.leader_id.voted_for))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::log_id;

    #[test]
    fn only_an_id_that_cannot_be_in_the_committed_history_is_a_fork() {
        // Entries up to 4 are purged, 5 to 7 are of term 2, and the uncommitted entry 8 is of term 3.
        let own = |index| (5..=8).contains(&index).then(|| log_id(2 + index / 8, index));
        for (term, index, expected) in [
            (2, 7, false),
            (2, 5, false),
            (1, 3, false),
            (4, 8, false),
            (4, 9, false),
            (3, 7, true),
            (1, 5, true),
            (3, 3, true),
            (1, 9, true),
        ] {
            assert_eq!(contradicts(log_id(term, index), log_id(2, 7), own), expected, "term {term}, index {index}");
        }
    }

    #[test]
    fn a_fork_lasts_until_a_leader_has_all_committed_entries() {
        let (watch, leader) = (ForkWatch::default(), RaftVote::new_committed(3, 1));
        watch.record(leader, 7);
        assert!(watch.refuses(&leader));
        assert!(!watch.refuses(&RaftVote::new_committed(4, 1)));
        watch.matched(6);
        assert_eq!(watch.leader(), Some(node_id(1)));
        watch.matched(7);
        assert_eq!(watch.leader(), None);
    }
}
