//! Gives a client's read its view of the ledger.

use std::time::Duration;

use aegis_api::{Consistency, LedgerView, ReadError};
use aegis_ledger::LogIndex;
use aegis_raft::{BarrierError, RaftNode};
use aegis_storage::Store;
use jiff::Timestamp;

use super::retry::{BUSY_RETRY, LEADER_RETRY};
use crate::comparison::Comparisons;
use crate::leaderless;

/// A linearizable read first waits until this node has applied everything that was committed before it.
pub(super) async fn view(
    raft: &RaftNode,
    store: &Store,
    comparisons: &Comparisons,
    consistency: Consistency,
) -> Result<LedgerView, ReadError> {
    if consistency == Consistency::Linearizable {
        if comparisons.fork(raft).is_some() {
            return Err(ReadError::Forked);
        }
        if let Some(index) = raft.unreadable() {
            return Err(ReadError::Leaderless {
                lasted: Duration::ZERO,
                detail: leaderless::left_raft(index),
                retry_after: LEADER_RETRY,
            });
        }
        let barrier = raft.read_barrier().await;
        barrier.map_err(|error| failure(raft, error))?;
    }
    let view = store.view();
    let applied = view.applied().map_err(|error| ReadError::Failed { reason: error.to_string() })?;
    let index = LogIndex(applied.map_or(0, |applied| applied.index));
    Ok(LedgerView { archive: Box::new(view), index })
}

fn failure(raft: &RaftNode, error: BarrierError) -> ReadError {
    match error {
        BarrierError::Stopping => ReadError::Stopping,
        BarrierError::Busy { .. } => ReadError::Busy { retry_after: BUSY_RETRY },
        BarrierError::Behind { entries } => ReadError::Behind { entries, retry_after: BUSY_RETRY },
        BarrierError::NoLeader { .. } => no_leader(raft),
    }
}

fn no_leader(raft: &RaftNode) -> ReadError {
    let retry_after = LEADER_RETRY;
    match raft.status().leaderless {
        Some(leaderless) => ReadError::Leaderless {
            lasted: leaderless.lasted(),
            detail: leaderless::describe(&leaderless, Timestamp::now()),
            retry_after,
        },
        None => ReadError::NoLeader { retry_after },
    }
}
