//! Keeps a node from giving up its history, and takes it out of service once the history has forked (ADR 52).

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_crypto::Certificate;
use aegis_ledger::query::{self, Anchor};
use aegis_ledger::{Archive, ArchiveError, Statement};
use aegis_peers::NodeId;
use aegis_raft::RaftNode;
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::Comparisons;
use crate::observe::targets;

const SAVE_RETRY: Duration = Duration::from_secs(1);

/// The evidence that a node has of a second history.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Fork {
    /// This leader lacks entries that the node has committed.
    Leader(NodeId),
    /// A quorum of seats has signed another history.
    Quorum,
    /// The node has installed tables that lack entries which it had applied before.
    Tables,
}

impl Fork {
    pub(crate) fn alarm(self) -> Alarm {
        let cause = match self {
            Self::Leader(node) => {
                format!("the leader, node {node}, lacks entries that this node has committed")
            }
            Self::Quorum => "the committee has signed another history than this node has".to_owned(),
            Self::Tables => "the tables that this node got from a leader lack entries that it had applied".to_owned(),
        };
        let remedy =
            "keep the data folders of all nodes, and see \"The history has forked\" in docs/operations/problems.md";
        Alarm::new(Condition::HistoryForked, format!("the history has forked: {cause}")).with_remedy(remedy)
    }
}

impl Comparisons {
    /// Returns the fork that keeps this node from answering as if it were up to date.
    pub(crate) fn fork(&self, raft: &RaftNode) -> Option<Fork> {
        if self.record.borrow().history.is_contradicted {
            return Some(Fork::Quorum);
        }
        let of_tables = self.findings.lock().lacks_anchor.then_some(Fork::Tables);
        of_tables.or_else(|| raft.forked_leader().map(Fork::Leader))
    }

    /// Returns the end of the audit log in the last tables that this node has trusted.
    pub(super) fn anchor(&self) -> Result<Option<Anchor>, ArchiveError> {
        // The view comes first: the record has a doubt before unconfirmed tables are installed.
        let view = self.store.view();
        let record = self.record.borrow().clone();
        match record.doubt {
            Some(_) => Ok(record.history.anchor),
            None => Anchor::of(&view),
        }
    }

    /// Examines a certificate with valid signatures that does not match the ledger. Tables that the node does not trust
    /// could name any committee, so they prove nothing.
    pub(crate) fn examine_mismatch(&self, tables: &dyn Archive, envelope: &str) -> Result<(), ArchiveError> {
        let certificate = Certificate::parse(envelope.as_bytes()).ok();
        let certified = certificate.and_then(|it| Statement::parse(it.statement()).ok());
        if let Some(certified) = certified.filter(|it| it.cluster == self.genesis.cluster_id())
            && self.trusts_tables()
            && query::is_contradicted(tables, self.store.identity().incarnation, &certified)?
        {
            self.contradict();
        }
        Ok(())
    }

    /// Reports that a quorum of seats has signed another history than this node's trusted tables have.
    pub(crate) fn contradict(&self) {
        self.contradicted.notify_one();
    }

    /// Waits for such a report, and then silences the node's seats for good.
    pub(crate) async fn watch_contradictions(self: Arc<Self>) {
        self.contradicted.notified().await;
        tracing::error!(
            target: targets::COMPARISON_REVIEW,
            "the history has forked: the committee has signed another history than this node has"
        );
        loop {
            let this = Arc::clone(&self);
            let saved = spawn_blocking(move || this.update(|record| record.history.is_contradicted = true));
            let Err(error) = saved.await.unwrap_or_else(|panic| Err(panic.into())) else {
                return;
            };
            tracing::error!(
                target: targets::COMPARISON_REVIEW, error = format!("{error:#}"),
                "cannot save that the history has forked; will retry"
            );
            sleep(SAVE_RETRY).await;
        }
    }
}
