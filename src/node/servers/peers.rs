//! The server for other nodes.

use std::sync::Arc;

use aegis_committee::{FETCH, Fetcher, MESSAGES, NOTICES};
use aegis_config::Config;
use aegis_drafting::Drafting;
use aegis_peers::{
    DrainResult, Endpoint, FrameStream, Methods, Peer, PeerMethod, PeerRefusal, PeerServer, PeerService, RefusalCode,
};
use anyhow::{Context, Result};
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::{self, BoxFuture};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::address::listenable;
use crate::cluster::admin::{ADMIN_COMMAND, Admin};
use crate::cluster::control::ClusterControl;
use crate::cluster::reports::{LEVEL, PeerReports};
use crate::comparison::{Comparisons, TABLES};
use crate::drafts::{self, DRAFTS};
use crate::observe::readings::{LOG_LINES, OwnReading, READING, SETTINGS};
use crate::replica::LedgerReplica;
use crate::validators::validator_links::ValidatorLinks;

/// Returns all methods that a node serves to other nodes.
pub fn peer_methods() -> impl Iterator<Item = PeerMethod> {
    aegis_raft::METHODS.into_iter().chain([
        ADMIN_COMMAND,
        MESSAGES,
        NOTICES,
        FETCH,
        LEVEL,
        READING,
        SETTINGS,
        LOG_LINES,
        TABLES,
        DRAFTS,
    ])
}

pub(crate) struct PeerListener {
    task: JoinHandle<DrainResult>,
    stop: CancellationToken,
}

impl PeerListener {
    pub(crate) async fn start(config: &Config, endpoint: Arc<Endpoint>, service: Arc<dyn PeerService>) -> Result<Self> {
        let methods = Methods::new(peer_methods()).context("two methods have the same path")?;
        let listen = listenable(config.peers.listen);
        let server = PeerServer::bind(listen, endpoint, methods, service)
            .await
            .context("cannot listen for other nodes; check `peers.listen`")?;
        let stop = CancellationToken::new();
        let task = tokio::spawn(server.serve(stop.clone().cancelled_owned()));
        Ok(Self { task, stop })
    }

    /// Completes when the server ends by itself, which includes a panic.
    pub(crate) async fn ended(&mut self) {
        drop((&mut self.task).await);
    }

    pub(crate) async fn stop(self) -> Result<()> {
        self.stop.cancel();
        let drained = self.task.await;
        drained.context("the server for other nodes failed")?;
        Ok(())
    }
}

/// Everything that this node does for other nodes: Raft, operators' commands, questions about the cluster's level,
/// about its health and about its tables, and messages of the committee and about drafts.
pub(crate) struct NodeService {
    raft: Arc<dyn PeerService>,
    admin: Arc<Admin>,
    reports: Arc<PeerReports>,
    validators: ValidatorLinks,
    fetcher: Fetcher,
    reading: OwnReading,
    comparisons: Arc<Comparisons>,
    drafting: Arc<Drafting>,
}

impl NodeService {
    pub(crate) fn new(replica: &LedgerReplica, cluster: &ClusterControl, reading: OwnReading) -> Self {
        Self {
            raft: replica.raft.service(),
            admin: Arc::clone(&cluster.admin),
            reports: Arc::clone(&cluster.reports),
            validators: replica.validators.clone(),
            fetcher: replica.fetcher.clone(),
            reading,
            comparisons: Arc::clone(&replica.comparisons),
            drafting: Arc::clone(&replica.drafting),
        }
    }
}

impl PeerService for NodeService {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        if method == LEVEL {
            return Arc::clone(&self.reports).answer(from.node_id, body).boxed();
        }
        if method == FETCH {
            return future::ready(self.fetcher.answer(&body)).boxed();
        }
        if method == READING {
            return self.reading.clone().answer().boxed();
        }
        if method == SETTINGS {
            return future::ready(self.reading.answer_with_settings()).boxed();
        }
        if method == LOG_LINES {
            return self.reading.clone().answer_with_log_lines(from.node_id, body).boxed();
        }
        if method == TABLES {
            return Arc::clone(&self.comparisons).answer(body).boxed();
        }
        if method == DRAFTS {
            return drafts::answer(Arc::clone(&self.drafting), body).boxed();
        }
        if method == ADMIN_COMMAND {
            return Arc::clone(&self.admin).answer(from, body).boxed();
        }
        self.raft.call(from, method, body)
    }

    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        if method != MESSAGES && method != NOTICES {
            return self.raft.stream(from, method, input);
        }
        // In a trial, the node has no key of its own, and its validators talk only to each other.
        let stream = match self.validators.key().and(self.validators.handles().pop()) {
            Some(seat) if method == MESSAGES => Ok(seat.receive(from, input)),
            Some(seat) => Ok(seat.receive_notices(from, input)),
            None => Err(PeerRefusal::new(RefusalCode::UnknownMethod, "this node has no seat in the committee")),
        };
        async move { stream }.boxed()
    }
}
