//! The tasks that run in the background of a node.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_peers::NodeId;
use aegis_raft::MemberAddresses;
use anyhow::{Context, Result};
use tokio::runtime::Handle;
use tokio::task::{JoinError, JoinSet};
use tokio_util::sync::CancellationToken;

use super::alarms::SetBackNodes;
use super::cleaning::FileCleaner;
use super::comparison::{Reviewer, SeatRetention};
use super::replica::LedgerReplica;
use super::setup::NodeSetup;
use crate::cluster::control::ClusterControl;
use crate::cluster::hand_over::hand_over_when_disk_is_unusable;
use crate::cluster::leader_tasks::LeaderTasks;
use crate::disk::lost_files;
use crate::observe::metrics::{self, Sources};

#[derive(Default)]
pub(super) struct BackgroundTasks {
    tasks: JoinSet<()>,
    stop: CancellationToken,
}

impl BackgroundTasks {
    pub(super) fn start(
        setup: &NodeSetup,
        replica: &LedgerReplica,
        cluster: &ClusterControl,
        witnesses: BTreeMap<NodeId, MemberAddresses>,
        sampled: Sources,
        edge: &Handle,
    ) -> Self {
        let mut tasks = Self::default();
        tasks.manage_cluster(replica, cluster, witnesses);
        tasks.spawn(SetBackNodes::new(setup, replica, Arc::clone(&cluster.reports)).record());
        tasks.compare_tables(setup, replica);
        tasks.clean_files(setup, replica);
        tasks.spawn(Arc::clone(&replica.backups).run());
        tasks.spawn(lost_files::watch(replica.store.clone()));
        tasks.spawn_on(edge, Arc::clone(&replica.drafting).run());
        tasks.spawn(Arc::clone(&setup.api_certificate).follow_files());
        tasks.spawn(metrics::watch(sampled));
        tasks.spawn(metrics::follow_reputations(Arc::clone(&replica.raft), replica.progress.reputations.clone()));
        tasks
    }

    /// Completes when a task has panicked.
    pub(super) async fn failed(&mut self) -> JoinError {
        match self.first_failure().await {
            Some(error) => error,
            None => std::future::pending().await,
        }
    }

    /// Cancels the tasks, and waits until they have ended.
    pub(super) async fn stop(mut self) -> Result<()> {
        self.stop.cancel();
        self.first_failure().await.map_or(Ok(()), Err).context("a task of the node failed")
    }

    async fn first_failure(&mut self) -> Option<JoinError> {
        loop {
            if let Err(error) = self.tasks.join_next().await? {
                return Some(error);
            }
        }
    }

    fn manage_cluster(
        &mut self,
        replica: &LedgerReplica,
        cluster: &ClusterControl,
        witnesses: BTreeMap<NodeId, MemberAddresses>,
    ) {
        let leader = LeaderTasks {
            raft: Arc::clone(&replica.raft),
            store: replica.store.clone(),
            clock: Arc::clone(&replica.clock),
        };
        self.spawn_when_served(replica, leader.clone().tick(replica.progress.due.clone()));
        self.spawn(leader.clone().begin_incarnation());
        self.spawn_when_served(replica, leader.add_witnesses(witnesses));
        self.spawn(hand_over_when_disk_is_unusable(
            Arc::clone(&replica.raft),
            Arc::clone(&cluster.reports),
            replica.store.clone(),
        ));
        self.spawn(Arc::clone(&cluster.levels).follow_members());
        self.spawn_when_served(replica, Arc::clone(&cluster.autopilot).run());
    }

    fn compare_tables(&mut self, setup: &NodeSetup, replica: &LedgerReplica) {
        // Hashing runs on a blocking thread, which it must stop itself.
        let hashing = Arc::clone(&replica.comparisons).hash(self.stop.clone());
        self.tasks.spawn(hashing);
        let reviewer = Reviewer {
            comparisons: Arc::clone(&replica.comparisons),
            raft: Arc::clone(&replica.raft),
            clock: Arc::clone(&replica.clock),
            interval: Duration::from_secs(setup.config.storage.comparison_interval_s.into()),
        };
        self.spawn(reviewer.clone().schedule());
        self.spawn(reviewer.run());
        self.spawn(Arc::clone(&replica.comparisons).watch_contradictions());
        self.spawn(Arc::clone(&replica.comparisons).watch_lag(Arc::clone(&replica.raft)));
    }

    fn clean_files(&mut self, setup: &NodeSetup, replica: &LedgerReplica) {
        let cleaner = FileCleaner {
            raft: Arc::clone(&replica.raft),
            store: replica.store.clone(),
            clock: Arc::clone(&replica.clock),
            drafting: Arc::clone(&replica.drafting),
            seats: SeatRetention(Arc::clone(&replica.comparisons)),
            backups: Arc::clone(&replica.backups),
            failure: replica.cleaning.clone(),
            interval: Duration::from_secs(setup.config.storage.cleaning_interval_s.into()),
            erased: replica.progress.erased.clone(),
            next_erasure: replica.progress.next_erasure.clone(),
        };
        self.spawn(cleaner.run());
    }

    /// Runs `work` on the runtime of the clients, so that it cannot delay Raft.
    pub(super) fn spawn_on(&mut self, edge: &Handle, work: impl Future<Output = ()> + Send + 'static) {
        let _edge = edge.enter();
        self.spawn(work);
    }

    /// Starts `work` once the cluster's level is served, so that it writes nothing under older rules.
    fn spawn_when_served(&mut self, replica: &LedgerReplica, work: impl Future<Output = ()> + Send + 'static) {
        let mut level = replica.progress.level.clone();
        self.spawn(async move {
            if level.wait_for(|level| level.is_served()).await.is_ok() {
                work.await;
            }
        });
    }

    /// Runs `work` until it ends or the node stops.
    pub(super) fn spawn(&mut self, work: impl Future<Output = ()> + Send + 'static) {
        let stop = self.stop.clone();
        self.tasks.spawn(async move {
            tokio::select! {
                () = stop.cancelled() => {}
                () = work => {}
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_a_panic_is_a_failure() {
        let mut tasks = BackgroundTasks::default();
        tasks.spawn(async {});
        tasks.spawn(std::future::pending());
        tasks.spawn(async { panic!("planted") });
        assert!(tasks.failed().await.to_string().contains("planted"));
        tasks.stop().await.unwrap();
    }
}
