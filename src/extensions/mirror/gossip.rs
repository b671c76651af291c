//! Gossips with other mirrors over HTTP, and keeps the fork proofs. [`aegis_gossip`] decides whom to call and when.
//!
//! One task owns the state. It never changes the mirror's copy: it compares the checkpoints of others with that copy,
//! and tells the follower when there is something newer.

mod addresses;
mod calls;
mod exchange;
mod files;
mod message;
mod task;
#[cfg(test)]
mod tests;

use std::io;
use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_crypto::merkle::{ProveError, SubtreeHashes};
use aegis_files::state::StateError;
use aegis_gossip::{CALL_TIMEOUT_MAX, CALLS_PER_SECOND_MAX, CallerLimit, Position};
use aegis_locks::Mutex;
use aegis_verify::{Epochs, ForkFault, ForkProof, ProvenFork, SignedHistory};
use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use http::{StatusCode, header};
use tokio::sync::{Notify, mpsc, oneshot, watch};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::problem::{problem, try_later};
pub use addresses::{MirrorUrl, MirrorUrlError};
use message::{MESSAGE_BYTES_MAX, MessageFault};
use task::{GossipEvent, GossipTask};

pub(crate) const PATH: &str = "/mirror/gossip";
/// The most events that wait for the task. Further callers are refused.
const EVENTS_MAX: usize = 64;

#[derive(Clone, Debug, Default)]
pub struct GossipSettings {
    /// The permanent neighbours. They may have any address.
    pub peers: Vec<MirrorUrl>,
    /// The address that this mirror advertises.
    pub public_url: Option<MirrorUrl>,
    /// Whether to call private and plain HTTP addresses that other mirrors name.
    pub allows_private: bool,
}

/// The reason why the gossip cannot start or go on.
#[derive(Debug, thiserror::Error)]
pub enum GossipError {
    #[error(
        "other mirrors would ignore {0}, since it is not a public https:// address; in a private network, start all \
         mirrors with --allow-private"
    )]
    PublicUrl(MirrorUrl),
    #[error("cannot set up the HTTP client")]
    Setup(#[source] reqwest::Error),
    #[error("the system has no random numbers")]
    Random(#[source] getrandom::Error),
    #[error(transparent)]
    File(#[from] StateError),
    #[error("cannot read the mirror's tree")]
    Tree(#[from] ProveError<io::Error>),
    #[error("the mirror has found a fork, but its tree gives no valid proof")]
    OwnProof(#[source] ForkFault),
}

/// A checkpoint that the mirror has stored, with its tree.
#[derive(Clone)]
pub(crate) struct HeldHistory {
    pub(crate) signed: SignedHistory,
    pub(crate) tree: Arc<dyn SubtreeHashes<Error = io::Error> + Send + Sync>,
}

impl SubtreeHashes for HeldHistory {
    type Error = io::Error;

    fn node(&self, level: u8, index: u64) -> io::Result<Digest> {
        self.tree.node(level, index)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct KnownFork {
    pub(crate) proven: ProvenFork,
    /// Whether the committee that signed was already retired when the proof arrived.
    pub(crate) is_retired: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct NeighbourStatus {
    pub(crate) url: MirrorUrl,
    /// The client for all requests to it, which enforces the rules about addresses. It has no total timeout.
    pub(crate) http: reqwest::Client,
    pub(crate) is_permanent: bool,
    pub(crate) is_answering: bool,
    pub(crate) round_trip: Option<Duration>,
    pub(crate) position: Option<Position>,
    /// Why the last call failed.
    pub(crate) problem: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct GossipStatus {
    /// The neighbours that are not banned, fastest first.
    pub(crate) neighbours: Vec<NeighbourStatus>,
    pub(crate) addresses: usize,
    pub(crate) forks: Vec<KnownFork>,
    /// Since when other mirrors have shown a checkpoint that this mirror has not reached.
    pub(crate) behind_since: Option<Instant>,
    pub(crate) exchanges: u64,
    pub(crate) failures: u64,
    pub(crate) bans: u64,
    /// The bytes of all requests and answers, without their headers.
    pub(crate) bytes_sent: u64,
}

/// A handle to the task. Once the task has ended, its methods do nothing; the task's result says why.
#[derive(Clone)]
pub(crate) struct GossipHandle {
    events: mpsc::Sender<GossipEvent>,
    histories: watch::Sender<Vec<HeldHistory>>,
    status: watch::Receiver<Arc<GossipStatus>>,
    news: Arc<Notify>,
    callers: Arc<Mutex<CallerLimit>>,
    started: Instant,
}

/// Reads the proofs and addresses in `dir`, and starts the task. `first` has the committees that are trusted without a
/// certificate.
pub(crate) fn start(
    dir: &Path,
    settings: GossipSettings,
    first: Epochs,
    stop: CancellationToken,
) -> Result<(GossipHandle, JoinHandle<Result<(), GossipError>>), GossipError> {
    let task = GossipTask::open(dir, settings, first)?;
    let (events, inbox) = mpsc::channel(EVENTS_MAX);
    let (histories, held) = watch::channel(Vec::new());
    let handle = GossipHandle {
        events,
        histories,
        status: task.status(),
        news: task.news(),
        callers: Arc::default(),
        started: Instant::now(),
    };
    Ok((handle, tokio::spawn(task.run(inbox, held, stop))))
}

impl GossipHandle {
    /// Replaces the histories that are announced and compared with those of others. The newest one comes first.
    pub(crate) fn hold(&self, histories: Vec<HeldHistory>) {
        self.histories.send_replace(histories);
    }

    pub(crate) fn status(&self) -> Arc<GossipStatus> {
        Arc::clone(&self.status.borrow())
    }

    /// Waits until another mirror shows a signed checkpoint that is newer than all before.
    pub(crate) async fn heard_of_news(&self) {
        self.news.notified().await;
    }

    /// Stores and spreads a proof that the follower has made.
    pub(crate) async fn report_fork(&self, proof: ForkProof) {
        let proof = Box::new(proof);
        self.ask(|done| GossipEvent::Fork(proof, done)).await;
    }

    /// Bans a neighbour that has sent an invalid tile or bundle.
    pub(crate) async fn ban(&self, url: &MirrorUrl) {
        self.ask(|done| GossipEvent::Ban(url.clone(), done)).await;
    }

    /// Calls every neighbour, and waits until no call is open. Slow neighbours delay this by two timeouts at most.
    pub(crate) async fn exchange_with_all(&self) {
        tokio::select! {
            _ = self.ask(GossipEvent::CallAll) => {}
            () = tokio::time::sleep(CALL_TIMEOUT_MAX * 2) => {}
        }
    }

    async fn ask<T>(&self, event: impl FnOnce(oneshot::Sender<T>) -> GossipEvent) -> Option<T> {
        let (done, answer) = oneshot::channel();
        self.events.send(event(done)).await.ok()?;
        answer.await.ok()
    }

    /// Returns the file of the proof with this id.
    pub(crate) fn fork_file(&self, id: &str) -> Option<Bytes> {
        let (id, status) = (id.parse::<Digest>().ok()?, self.status());
        let fork = status.forks.iter().find(|fork| fork.proven.id == id)?;
        Some(fork.proven.proof.to_text().into())
    }

    /// Answers `POST /mirror/gossip`.
    pub(crate) async fn answer(&self, caller: IpAddr, body: &[u8]) -> Response {
        if !self.admits(caller) {
            let limit = format!("an address may call {CALLS_PER_SECOND_MAX} times a second");
            return try_later(StatusCode::TOO_MANY_REQUESTS, "rate_limited", limit);
        }
        if body.len() > MESSAGE_BYTES_MAX {
            let fault = MessageFault::TooLong.to_string();
            return problem(StatusCode::PAYLOAD_TOO_LARGE, "too_large", fault);
        }
        let (done, answer) = oneshot::channel();
        let request = GossipEvent::Request(caller, Bytes::copy_from_slice(body), done);
        let answer = match self.events.try_send(request) {
            Ok(()) => answer.await.ok(),
            Err(_) => None,
        };
        match answer {
            Some(Ok(body)) => ([(header::CONTENT_TYPE, "application/json")], body).into_response(),
            Some(Err(fault)) => problem(StatusCode::BAD_REQUEST, "invalid_gossip", fault.in_words()),
            None => {
                let busy = "this mirror is too busy to gossip".to_owned();
                try_later(StatusCode::SERVICE_UNAVAILABLE, "overloaded", busy)
            }
        }
    }

    fn admits(&self, caller: IpAddr) -> bool {
        let mut callers = self.callers.lock();
        callers.admits(self.started.elapsed(), caller)
    }
}
