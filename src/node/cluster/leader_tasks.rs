//! What a leader does without a request: it submits ticks, records a restore, and adds witnesses.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_api::ClusterOperator;
use aegis_ledger::{Command, Entry, LearnerRecord, LedgerTime, MemberChange, Principal, query};
use aegis_peers::NodeId;
use aegis_raft::{Clock, MemberAddresses, MembershipError, RaftNode};
use aegis_storage::Store;
use tokio::sync::watch;

use super::member_records::member_entry;
use crate::observe::targets;

/// How long the leader waits, after an automatic step is due, before it writes a tick to the log. Any other write in
/// the meantime makes the tick unnecessary.
const TICK_DELAY: Duration = Duration::from_millis(20);
/// The longest wait before the leader reads its clock again. A timer does not notice that the clock has jumped forward.
const CLOCK_CHECK: Duration = Duration::from_secs(2);
/// The pause before an automatic command that failed is repeated.
const TICK_RETRY: Duration = Duration::from_millis(500);

#[derive(Clone)]
pub(crate) struct LeaderTasks {
    pub(crate) raft: Arc<RaftNode>,
    pub(crate) store: Store,
    pub(crate) clock: Arc<dyn Clock>,
}

impl LeaderTasks {
    /// Submits a tick when an automatic step is due and no other write has triggered it.
    pub(crate) async fn tick(self, mut due: watch::Receiver<Option<LedgerTime>>) {
        loop {
            self.tick_once(&mut due).await;
        }
    }

    async fn tick_once(&self, due: &mut watch::Receiver<Option<LedgerTime>>) {
        self.raft.leads(true).await;
        let next = *due.borrow_and_update();
        let Some(LedgerTime(due_ms)) = next else {
            tokio::select! {
                changed = due.changed() => if changed.is_err() { std::future::pending().await },
                () = self.raft.leads(false) => {}
            }
            return;
        };
        let wait = Duration::from_millis(due_ms.saturating_sub(self.clock.now_ms())).saturating_add(TICK_DELAY);
        tokio::select! {
            changed = due.changed() => if changed.is_err() { std::future::pending().await },
            () = self.raft.leads(false) => {}
            () = tokio::time::sleep(wait.min(CLOCK_CHECK)) => if wait <= CLOCK_CHECK { self.submit(Command::Tick).await },
        }
    }

    /// While this node leads, adds the founding witnesses that were never members.
    pub(crate) async fn add_witnesses(self, mut witnesses: BTreeMap<NodeId, MemberAddresses>) {
        while !witnesses.is_empty() {
            self.add_witness(&mut witnesses).await;
        }
    }

    async fn add_witness(&self, witnesses: &mut BTreeMap<NodeId, MemberAddresses>) {
        self.raft.leads(true).await;
        let Some((id, node)) = witnesses.first_key_value() else {
            return;
        };
        let id = *id;
        // A new leader cannot change the membership before its first entry is committed.
        if self.raft.read_barrier().await.is_err() {
            return tokio::time::sleep(TICK_RETRY).await;
        }
        let is_new = self.raft.members().iter().all(|member| member.id != id);
        let change = MemberChange::Add { role: Some(LearnerRecord { is_standby: false }) };
        let record = is_new.then(|| member_entry(&ClusterOperator::SYSTEM, id, change));
        match self.raft.add_learner(id, node.clone(), record).await {
            // A witness that was removed is not added again.
            Ok(()) | Err(MembershipError::AlreadyMember { .. } | MembershipError::UsedId { .. }) => {
                witnesses.remove(&id);
            }
            Err(error) => {
                tracing::debug!(
                    target: targets::LEADER_TASKS, node = id.get(), %error,
                    "cannot add a witness yet"
                );
                tokio::time::sleep(TICK_RETRY).await;
            }
        }
    }

    /// After a restore of the cluster, records the restore as the first entry of the new incarnation.
    pub(crate) async fn begin_incarnation(self) {
        let incarnation = self.store.identity().incarnation;
        loop {
            self.raft.leads(true).await;
            let core = match query::core(&self.store.view()) {
                Ok(core) => core,
                Err(error) => {
                    tracing::error!(
                        target: targets::LEADER_TASKS, %error,
                        "cannot record the restore in the ledger"
                    );
                    return;
                }
            };
            if core.incarnation == incarnation {
                return;
            }
            self.submit(Command::Restored { incarnation, head: core.audit_head }).await;
            // The ledger refuses the entry if a dishonest leader has raised the level before it.
            tokio::time::sleep(TICK_RETRY).await;
        }
    }

    /// Submits a command in the cluster's own name. If it fails, the caller repeats it.
    async fn submit(&self, command: Command) {
        let entry = Entry { principal: Principal::System, request: None, command };
        if let Err(error) = self.raft.submit(entry.encode().into()).await {
            tracing::warn!(
                target: targets::LEADER_TASKS, %error,
                "an automatic step, such as the end of a vote, could not be written; will retry"
            );
            tokio::time::sleep(TICK_RETRY).await;
        }
    }
}
