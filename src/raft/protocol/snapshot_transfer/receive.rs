//! Receiving a snapshot from the leader.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_peers::{ErrorChain, NodeId, PeerRefusal, Peers};
use aegis_storage::{ReceiveError, SnapshotHeader, SnapshotReceiver, Store};
use bytes::Bytes;
use openraft::Snapshot;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::sync::Mutex;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};
use tokio_util::task::AbortOnDropHandle;

use crate::apply::state::Core;
use crate::members::nodes;
use crate::protocol::fork::ForkWatch;
use crate::protocol::screening::{Screening, forked};
use crate::protocol::shape;
use crate::restore::members_at;
use crate::snapshot::failures::{RefusedStep, SnapshotRefusal, SnapshotRefusalCause, TransferFailures, TransferStage};
use crate::snapshot::guard::{ReceivedSnapshot, SnapshotGuard};
use crate::snapshot::{SnapshotData, meta_of};
use crate::types::{LogId, RaftVote};
use crate::wire::{self, SnapshotAnswer, SnapshotResult, SnapshotStep};

/// Operators filter by this target, so it does not follow the module's path.
const LOG_TARGET: &str = "aegis_raft::snapshot::receive";

/// A follower waits this long before it refuses a snapshot. Without this pause, the leader would offer another one at
/// once, long before the cause can be gone.
const REFUSAL_PAUSE: Duration = Duration::from_secs(2);
/// The longest time for which a follower holds back its answer while it checks and installs a snapshot. It is shorter
/// than the shortest timeout of a step.
const ANSWER_WITHIN: Duration = Duration::from_secs(5);
/// The most members of a snapshot to which a follower connects. A forged snapshot could name thousands.
const MEMBERS_MAX: usize = 64;
/// The answer to a step of an unknown transfer: the leader must send the file from the start.
const FROM_THE_START: SnapshotResult = SnapshotResult::SendFrom { offset: 0 };

/// The failure of a step.
enum StepError {
    Receive(ReceiveError),
    /// The step belongs to a transfer that has ended, so the leader must offer the snapshot again.
    NoTransfer,
    Other(PeerRefusal),
}

impl From<PeerRefusal> for StepError {
    fn from(refusal: PeerRefusal) -> Self {
        Self::Other(refusal)
    }
}

impl From<ReceiveError> for StepError {
    fn from(error: ReceiveError) -> Self {
        Self::Receive(error)
    }
}

impl From<StepError> for PeerRefusal {
    fn from(error: StepError) -> Self {
        match error {
            StepError::Receive(error) => Self::failed(error),
            StepError::NoTransfer => Self::unavailable("no transfer of this snapshot is in progress"),
            StepError::Other(refusal) => refusal,
        }
    }
}

type StepResult = Result<SnapshotResult, StepError>;

/// Returns the reason if a step has refused the snapshot.
fn refusal_in(result: &StepResult) -> Option<SnapshotRefusal> {
    let cause = match result {
        Err(StepError::Receive(ReceiveError::NoSpace { .. })) => SnapshotRefusalCause::NoSpace,
        Err(StepError::Receive(ReceiveError::TooLarge { .. })) => SnapshotRefusalCause::TooLarge,
        _ => SnapshotRefusalCause::Other,
    };
    let detail = match result {
        Err(StepError::Receive(error)) => ErrorChain(error).to_string(),
        Err(StepError::Other(refusal)) => refusal.to_string(),
        Ok(SnapshotResult::Refused) => "too few seats confirm it".to_owned(),
        Ok(_) | Err(StepError::NoTransfer) => return None,
    };
    Some(SnapshotRefusal { cause, detail })
}

/// A transfer in progress, on the receiving follower.
enum Transfer {
    Receiving {
        digest: Digest,
        receiver: SnapshotReceiver,
    },
    /// The file is complete. A task checks and installs it, so the work continues if a request of the leader times out.
    Installing {
        digest: Digest,
        leader: RaftVote,
        task: AbortOnDropHandle<StepResult>,
    },
}

impl Transfer {
    fn installs(&self, file: Digest, sender: RaftVote) -> bool {
        matches!(self, Self::Installing { digest, leader, .. } if (*digest, *leader) == (file, sender))
    }
}

/// Receives snapshots, one at a time.
pub(crate) struct TransferReceiver {
    installer: Installer,
    screening: Screening,
    store: Store,
    transfer: Mutex<Option<Transfer>>,
    /// The index that this node had applied at the last step.
    applied_at_step: AtomicU64,
    pub(crate) failures: TransferFailures,
}

impl TransferReceiver {
    pub(crate) fn new(
        screening: Screening,
        store: Store,
        guard: Arc<dyn SnapshotGuard>,
        failures: TransferFailures,
    ) -> Self {
        Self {
            installer: Installer {
                core: screening.core.clone(),
                peers: screening.peers.clone(),
                forks: screening.forks.clone(),
                guard,
            },
            screening,
            store,
            transfer: Mutex::new(None),
            applied_at_step: AtomicU64::default(),
            failures,
        }
    }

    /// Handles one step of a transfer.
    pub(crate) async fn step(&self, from: NodeId, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let wire::Snapshot::V1 { leader, last, digest, step } =
            wire::decode(&body).map_err(|error| error.to_refusal())?;
        let (leader, digest) = (RaftVote::from(leader), Digest::from_bytes(digest));
        shape::check_leader(&leader, [last.into()])?;
        self.screening.check_leader(from, &leader).await?;
        let mut transfer = self.transfer.lock().await;
        self.applied_at_step.store(self.applied().unwrap_or(0), Ordering::Relaxed);
        let is_installing = transfer.as_ref().is_some_and(|transfer| transfer.installs(digest, leader));
        let stage = match step {
            SnapshotStep::Offer { .. } => TransferStage::Offer,
            SnapshotStep::Chunk { .. } => TransferStage::Chunk,
            SnapshotStep::Install => TransferStage::Install,
        };
        let result = match self.newer_vote(&leader) {
            Some(vote) => Ok(SnapshotResult::Outvoted { vote: vote.into() }),
            None => match step {
                SnapshotStep::Offer { .. } if self.applied() >= Some(last.index) => {
                    // The snapshot is already installed, and only the answer was lost.
                    Ok(SnapshotResult::Done { vote: leader.into() })
                }
                SnapshotStep::Offer { bytes } if is_installing => Ok(SnapshotResult::SendFrom { offset: bytes }),
                SnapshotStep::Offer { bytes } => {
                    tracing::info!(
                        target: LOG_TARGET,
                        %from,
                        index = last.index,
                        bytes,
                        "the leader offers a snapshot"
                    );
                    self.start_transfer(&mut transfer, digest, bytes).await
                }
                SnapshotStep::Chunk { offset, data } => {
                    let piece = body.slice_ref(data.0);
                    receive_chunk(&mut transfer, digest, offset, piece).await
                }
                SnapshotStep::Install if is_installing => outcome(&mut transfer).await,
                SnapshotStep::Install => self.install(&mut transfer, from, leader, (digest, last.into())).await,
            },
        };
        self.record(&result, stage, last.index).await;
        Ok(wire::encode(&SnapshotAnswer::V1(result?)))
    }

    /// Ends a transfer if this node has gone on without it. Its file would keep erased texts for good.
    pub(crate) async fn end_abandoned(&self) {
        let mut transfer = self.transfer.lock().await;
        let has_gone_on = self.applied() > Some(self.applied_at_step.load(Ordering::Relaxed));
        transfer.take_if(|it| has_gone_on && matches!(it, Transfer::Receiving { .. }));
    }

    /// Records the result of a step for the node's status, and pauses after a refusal.
    async fn record(&self, result: &StepResult, stage: TransferStage, index: u64) {
        let Some(refusal) = refusal_in(result) else {
            let has_passed = match result {
                Ok(SnapshotResult::Done { .. }) => true,
                Ok(SnapshotResult::SendFrom { .. }) => stage != TransferStage::Install,
                _ => false,
            };
            if has_passed {
                self.failures.passed(stage);
            }
            return;
        };
        tracing::warn!(target: LOG_TARGET, error = refusal.detail, "could not receive a snapshot");
        self.failures.refused(RefusedStep { refusal, stage, index, applied: self.applied() });
        sleep(REFUSAL_PAUSE).await;
    }

    /// Returns this node's vote, if it is newer than the sender's.
    fn newer_vote(&self, leader: &RaftVote) -> Option<RaftVote> {
        let vote = self.installer.core.metrics().borrow_watched().vote;
        (vote > *leader).then_some(vote)
    }

    fn applied(&self) -> Option<u64> {
        let applied = self.installer.core.metrics().borrow_watched().last_applied;
        applied.map(|applied| applied.index)
    }

    async fn start_transfer(&self, transfer: &mut Option<Transfer>, digest: Digest, bytes: u64) -> StepResult {
        // The received part of a file stays on disk, so a transfer of the same file continues. A transfer of another
        // file starts again.
        drop(transfer.take());
        let store = self.store.clone();
        let receiver = on_disk(move || store.snapshots().receive(digest, bytes)).await?;
        let offset = receiver.offset();
        *transfer = Some(Transfer::Receiving { digest, receiver });
        Ok(SnapshotResult::SendFrom { offset })
    }

    async fn install(
        &self,
        transfer: &mut Option<Transfer>,
        from: NodeId,
        leader: RaftVote,
        (digest, last): (Digest, LogId),
    ) -> StepResult {
        let Some(receiver) = take_receiver(transfer, digest) else {
            return Ok(FROM_THE_START);
        };
        // If the disk has filled up in the meantime, installing the snapshot would stop this node. So this node
        // refuses, and keeps the received file for later.
        receiver.check_space()?;
        let task = tokio::spawn(self.installer.clone().run(receiver, from, leader, last));
        *transfer = Some(Transfer::Installing { digest, leader, task: AbortOnDropHandle::new(task) });
        outcome(transfer).await
    }
}

/// Waits a while for the end of an installation.
async fn outcome(transfer: &mut Option<Transfer>) -> StepResult {
    let Some(Transfer::Installing { task, .. }) = transfer else {
        return Ok(FROM_THE_START);
    };
    let Ok(ended) = timeout(ANSWER_WITHIN, task).await else {
        return Ok(SnapshotResult::Installing);
    };
    *transfer = None;
    ended.map_err(PeerRefusal::failed)?
}

/// Checks and installs complete files.
#[derive(Clone)]
struct Installer {
    core: Core,
    peers: Peers,
    forks: ForkWatch,
    guard: Arc<dyn SnapshotGuard>,
}

impl Installer {
    async fn run(self, receiver: SnapshotReceiver, from: NodeId, leader: RaftVote, last: LogId) -> StepResult {
        let guard = Arc::clone(&self.guard);
        let (verified, anchor, has_anchor) = on_disk(move || {
            let anchor = guard.anchor()?;
            let mut has_anchor = anchor.is_none();
            let verified = receiver.verify(|row| {
                has_anchor |= anchor.is_some_and(|anchor| anchor.is_row(row.table, row.key, row.value));
            })?;
            Ok((verified, anchor, has_anchor))
        })
        .await?;
        let meta = meta_of(&verified.info.header).map_err(PeerRefusal::failed)?;
        if meta.last_log_id != Some(last) || *meta.last_membership.log_id() > Some(last) {
            on_disk(move || verified.discard()).await?;
            return Err(PeerRefusal::failed("the snapshot does not end where the leader has said").into());
        }
        // The anchor was read first, so a snapshot that this node has overtaken is never taken for a fork.
        let committed = self.core.with_raft_state(|state| state.local_committed().map(|id| id.index));
        let committed = committed.await.map_err(PeerRefusal::unavailable)?;
        if committed >= Some(verified.info.header.applied.index) {
            on_disk(move || verified.discard()).await?;
            return Ok(SnapshotResult::Done { vote: leader.into() });
        }
        if !has_anchor {
            self.forks.record(leader, committed.unwrap_or(0));
            on_disk(move || verified.discard()).await?;
            return Err(forked(from).into());
        }

        let connections = self.connect(&verified.info.header)?;
        let checked = self.guard.check(ReceivedSnapshot {
            leader: from,
            term: leader.leader_id.term,
            info: verified.info.clone(),
            tables: verified.tables,
            anchor,
        });
        let installation = checked.await;
        drop(connections);
        let Some(installation) = installation else {
            on_disk(move || verified.discard()).await?;
            return Ok(SnapshotResult::Refused);
        };
        let file = on_disk(move || verified.keep()).await?;
        let snapshot = SnapshotData::Received(file, installation);
        let installed = self.core.install_full_snapshot(leader, Snapshot { meta, snapshot });
        let vote = installed.await.map_err(PeerRefusal::failed)?.vote.into();
        Ok(SnapshotResult::Done { vote })
    }

    /// Connects to the members that this node does not know yet, so that the guard can ask them. The configuration
    /// counts too, since a forged snapshot may leave members out.
    fn connect(&self, header: &SnapshotHeader) -> Result<TemporaryConnections, PeerRefusal> {
        let members = members_at(&header.applied).map_err(PeerRefusal::failed)?.into_iter().take(MEMBERS_MAX);
        let members = members.filter_map(|(id, (node, _))| Some((id, node.peer_addr.parse().ok()?)));
        let own = self.core.metrics().borrow_watched().id;
        let mut added = BTreeSet::new();
        for (id, address) in members.chain(self.peers.second_addresses().clone()) {
            if id.get() != own && self.peers.status(id).is_none() {
                self.peers.set_address(id, address);
                added.insert(id);
            }
        }
        let installer = self.clone();
        Ok(TemporaryConnections { installer, added })
    }
}

/// Connections that close when this value is dropped, unless their nodes have become members.
struct TemporaryConnections {
    installer: Installer,
    added: BTreeSet<NodeId>,
}

impl Drop for TemporaryConnections {
    fn drop(&mut self) {
        let Installer { core, peers, .. } = &self.installer;
        let members = nodes(&core.server_metrics().borrow_watched().membership_config);
        for id in &self.added {
            if !members.contains_key(&id.get()) {
                peers.remove(*id);
            }
        }
    }
}

async fn on_disk<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, ReceiveError> + Send + 'static,
) -> Result<T, StepError> {
    let done = spawn_blocking(work).await.map_err(PeerRefusal::failed)?;
    Ok(done?)
}

fn take_receiver(transfer: &mut Option<Transfer>, file: Digest) -> Option<SnapshotReceiver> {
    match transfer.take() {
        Some(Transfer::Receiving { digest, receiver }) if digest == file => Some(receiver),
        other => {
            *transfer = other;
            None
        }
    }
}

async fn receive_chunk(transfer: &mut Option<Transfer>, digest: Digest, offset: u64, piece: Bytes) -> StepResult {
    let Some(mut receiver) = take_receiver(transfer, digest) else {
        return Err(StepError::NoTransfer);
    };
    let written = spawn_blocking(move || {
        // If the leader has sent a piece twice, this node does not write it again, and answers with its current offset.
        let written = if offset == receiver.offset() { receiver.append(offset, &piece) } else { Ok(receiver.offset()) };
        (receiver, written)
    });
    let (receiver, written) = written.await.map_err(PeerRefusal::failed)?;
    *transfer = Some(Transfer::Receiving { digest, receiver });
    Ok(SnapshotResult::SendFrom { offset: written? })
}
