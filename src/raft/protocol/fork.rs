//! Keeps a node from following a leader whose history lacks entries that the node has committed (ADR 52).
//!
//! Crashes never cause this. It takes a node that lies, or that was set back to an older copy of its folder. openraft
//! takes every log id up to the commit index for the node's own, and would append the other history to this one.

use std::io;
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_ledger::query::Anchor;
use aegis_locks::Mutex;
use aegis_peers::NodeId;
use aegis_storage::{LogRecord, Store};

use crate::apply::state::Core;
use crate::log::disk;
use crate::snapshot::blocking;
use crate::snapshot::guard::SnapshotGuard;
use crate::types::{LogId, RaftEntry, RaftVote, node_id};
use crate::wire::{HashedEntry, HistoryEnd, HistoryProof};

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
                digest: hashed_entry(&this.store, index)?.map(|entry| entry.digest),
                anchor: this.guard.anchor()?.map(|anchor| (anchor.entry, *anchor.hash.as_bytes())),
            }))
        })
        .await
    }

    /// Returns true if this node has another entry with the id of this one.
    pub(crate) async fn has_twin_of(&self, entry: HashedEntry) -> io::Result<bool> {
        let store = self.store.clone();
        let own = blocking(move || hashed_entry(&store, entry.id.index)).await?;
        Ok(own.is_some_and(|own| own.id == entry.id && own.digest != entry.digest))
    }

    /// Returns the index of a received entry whose id this node has for another one. openraft would skip it.
    pub(crate) async fn find_twin(&self, entries: &[RaftEntry]) -> io::Result<Option<u64>> {
        let last = self.store.log_bounds().last;
        let known = entries.iter().take_while(|entry| Some(entry.log_id.index) <= last);
        let known = Vec::from_iter(known.filter(|entry| entry.log_id.index > 0).cloned());
        if known.is_empty() {
            return Ok(None);
        }
        let store = self.store.clone();
        blocking(move || {
            for entry in known {
                let own = record_at(&store, entry.log_id.index)?.map(disk::decode_entry).transpose();
                if own.map_err(io::Error::other)?.is_some_and(|own| own.log_id == entry.log_id && own != entry) {
                    return Ok(Some(entry.log_id.index));
                }
            }
            Ok(None)
        })
        .await
    }
}

/// Answers a follower's question for a leader, whose first append follows the entry with the index `previous`. Blocks.
pub(crate) fn prove(store: &Store, end: Option<HistoryEnd>, previous: Option<u64>) -> io::Result<HistoryProof> {
    Ok(HistoryProof::V1 {
        continues: end.map_or(Ok(true), |end| has_history(store, end))?,
        previous: previous.map_or(Ok(None), |index| hashed_entry(store, index))?,
    })
}

/// A node that leads, or has led, has every entry that was committed before.
fn has_history(store: &Store, end: HistoryEnd) -> io::Result<bool> {
    let anchor = end.anchor.map(|(entry, hash)| Anchor { entry, hash: Digest::from_bytes(hash) });
    let is_replaced = anchor.map(|anchor| anchor.is_replaced_in(&store.view()));
    let is_replaced = is_replaced.transpose().map_err(io::Error::other)? == Some(true);
    let digests = hashed_entry(store, end.index)?.zip(end.digest);
    let is_long_enough = store.log_bounds().last >= Some(end.index);
    Ok(is_long_enough && !is_replaced && digests.is_none_or(|(own, theirs)| own.digest == theirs))
}

/// Returns `None` for a purged entry, and for the first one, which every founding member writes itself.
fn hashed_entry(store: &Store, index: u64) -> io::Result<Option<HashedEntry>> {
    let Some(record) = record_at(store, index)?.filter(|_| index > 0) else {
        return Ok(None);
    };
    let digest = *Digest::of(&record.payload).as_bytes();
    Ok(Some(HashedEntry { id: disk::decode_entry(record).map_err(io::Error::other)?.log_id.into(), digest }))
}

fn record_at(store: &Store, index: u64) -> io::Result<Option<LogRecord>> {
    let records = store.read_log(index..index.saturating_add(1), usize::MAX).map_err(io::Error::other)?;
    Ok(records.into_iter().find(|record| record.index == index))
}

/// The last leader that this node has refused for its history, until it follows one that continues its own.
#[derive(Clone, Default)]
pub(crate) struct ForkWatch(Arc<Mutex<Option<Fork>>>);

#[derive(Clone, Copy)]
struct Fork {
    leader: RaftVote,
    /// The index up to which this node keeps its history.
    committed: u64,
}

impl ForkWatch {
    pub(crate) fn record(&self, leader: RaftVote, committed: u64) {
        let before = self.0.lock().replace(Fork { leader, committed });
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
        self.0.lock().is_some_and(|fork| fork.leader == *leader)
    }

    /// Records that this node's log is that of its leader up to an index.
    pub(crate) fn matched(&self, index: u64) {
        if self.0.lock().take_if(|fork| index >= fork.committed).is_some() {
            tracing::info!(target: LOG_TARGET, "this node follows a leader that continues its history");
        }
    }

    pub(crate) fn leader(&self) -> Option<NodeId> {
        self.0.lock().map(|fork| node_id(fork.leader.leader_id.voted_for))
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
