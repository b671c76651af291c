//! The checks of a node's liveness and readiness.

use aegis_answers::node::HealthPart;
use aegis_api::level_alarm;
use aegis_raft::RaftNode;
use aegis_storage::Store;

use crate::comparison::Comparisons;
use crate::disk::lost_files;
use crate::leaderless::{REMOVED, leader};
use crate::machine::LedgerProgress;

pub(super) fn liveness(raft: &RaftNode) -> Vec<HealthPart> {
    let fatal = raft.status().fatal;
    vec![HealthPart {
        name: "process".to_owned(),
        ok: fatal.is_none(),
        detail: fatal.unwrap_or_else(|| "running".to_owned()),
    }]
}

pub(super) async fn readiness(
    raft: &RaftNode,
    store: &Store,
    progress: &LedgerProgress,
    comparisons: &Comparisons,
) -> Vec<HealthPart> {
    let status = raft.status();
    if raft.is_removed() {
        return vec![HealthPart { name: "member".to_owned(), ok: false, detail: REMOVED.to_owned() }];
    }
    let leader = leader(&status);
    let leader = HealthPart {
        name: "leader".to_owned(),
        ok: leader.is_ok(),
        detail: leader.map_or_else(|reason| reason, |leader| format!("node {leader}")),
    };
    let barrier = raft.read_barrier().await;
    let read = HealthPart {
        name: "linearizable_read".to_owned(),
        ok: barrier.is_ok(),
        detail: barrier.map_or_else(|error| error.to_string(), |index| format!("at index {index}")),
    };
    let behind = status.committed_index.unwrap_or(0).saturating_sub(status.applied_index.unwrap_or(0));
    let caught_up = HealthPart {
        name: "caught_up".to_owned(),
        ok: read.ok,
        detail: format!("{behind} committed entries were not yet applied when the check began"),
    };
    let mut parts = vec![leader, read, caught_up];
    parts.extend(comparisons.fork(raft).map(|fork| HealthPart {
        name: "history".to_owned(),
        ok: false,
        detail: fork.alarm().problem().to_owned(),
    }));
    parts.extend(lost_files::alarm(store).map(|alarm| HealthPart {
        name: "files".to_owned(),
        ok: false,
        detail: alarm.problem().to_owned(),
    }));
    parts.extend(level_alarm(*progress.level.borrow()).map(|alarm| HealthPart {
        name: "level".to_owned(),
        ok: false,
        detail: alarm.detail,
    }));
    parts
}
