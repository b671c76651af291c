//! Clients that submit commands all the time, and the results of their commands.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use aegis_raft::{RaftNode, RaftSubmitError};
use bytes::Bytes;
use tokio::task::JoinSet;

use crate::cluster::{RaftCluster, eventually};
use crate::journal;

/// The running clients.
pub struct CommandLoad {
    clients: JoinSet<()>,
    shared: Arc<CommandLoadState>,
}

struct CommandLoadState {
    nodes: Vec<Arc<RaftNode>>,
    stop: AtomicBool,
    done: AtomicU64,
    report: Mutex<LoadReport>,
    padding: usize,
}

/// The outcomes of the clients' commands.
#[derive(Default)]
pub struct LoadReport {
    /// Commands that were committed, with their numbers in the journal.
    pub acknowledged: BTreeMap<String, u64>,
    /// Commands that failed.
    pub failed: Vec<(String, RaftSubmitError)>,
}

impl CommandLoad {
    /// Starts `clients` clients, spread over the nodes in `numbers`. If a client's node stops, the client continues
    /// with the next node, like a real client after a closed connection.
    pub fn start(cluster: &RaftCluster, numbers: &[u64], clients: usize) -> Self {
        Self::start_padded(cluster, numbers, clients, 0)
    }

    /// Like [`CommandLoad::start`], with commands that are `padding` bytes longer.
    pub fn start_padded(cluster: &RaftCluster, numbers: &[u64], clients: usize, padding: usize) -> Self {
        let shared = Arc::new(CommandLoadState {
            nodes: numbers.iter().map(|number| Arc::clone(cluster.raft(*number))).collect(),
            stop: AtomicBool::new(false),
            done: AtomicU64::new(0),
            report: Mutex::default(),
            padding,
        });
        let mut set = JoinSet::new();
        for client in 0..clients {
            set.spawn(submit(client, Arc::clone(&shared)));
        }
        Self { clients: set, shared }
    }

    /// Waits until `count` more commands were committed.
    pub async fn progress(&self, count: u64) {
        let goal = self.shared.done.load(Ordering::Relaxed) + count;
        eventually("progress of the load", async || (self.shared.done.load(Ordering::Relaxed) >= goal).then_some(()))
            .await;
    }

    /// Waits until every client has finished its last command.
    pub async fn finish(self) -> LoadReport {
        self.shared.stop.store(true, Ordering::Relaxed);
        self.clients.join_all().await;
        std::mem::take(&mut *self.shared.report.lock().unwrap())
    }
}

/// Returns random letters, which can hardly be compressed.
fn padding(seed: u64, length: usize) -> String {
    let mut state = seed;
    let mut letter = || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        char::from(b'a' + u8::try_from((state >> 33) % 26).unwrap())
    };
    (0..length).map(|_| letter()).collect()
}

async fn submit(client: usize, shared: Arc<CommandLoadState>) {
    let mut node = client;
    for round in 0_u64.. {
        if shared.stop.load(Ordering::Relaxed) {
            return;
        }
        let command = format!("{client}-{round}-{}", padding(round, shared.padding));
        let payload = Bytes::from(command.clone().into_bytes());
        loop {
            match shared.nodes[node % shared.nodes.len()].submit(payload.clone()).await {
                Ok(committed) => {
                    let number = journal::number(&committed.answer);
                    shared.report.lock().unwrap().acknowledged.insert(command, number);
                    shared.done.fetch_add(1, Ordering::Relaxed);
                    break;
                }
                Err(RaftSubmitError::Stopping) => node += 1,
                Err(error) => {
                    shared.report.lock().unwrap().failed.push((command, error));
                    break;
                }
            }
        }
    }
}

impl LoadReport {
    /// Checks that `journal` has every acknowledged command at the number in its answer, and has no command twice.
    pub fn check(&self, journal: &[String]) {
        for (command, number) in &self.acknowledged {
            let place = usize::try_from(*number).unwrap() - 1;
            assert_eq!(journal.get(place), Some(command), "the journal has another command at {number}");
        }
        let mut sorted: Vec<_> = journal.iter().collect();
        sorted.sort();
        sorted.dedup();
        assert_eq!(sorted.len(), journal.len(), "the journal has commands twice");
    }
}
