//! Has the certificate and the folder of a stopped member, and sends the other nodes whatever the driver orders.

use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aegis_config::Config;
use aegis_peers::{
    ClusterId, Credentials, Endpoint, FrameStream, Incarnation, Membership, NodeId, Peer, PeerError, PeerIdentity,
    PeerMethod, PeerRefusal, PeerServer, PeerService, Peers, PinError, RefusalCode, StoreId,
};
use aegis_simulation::order::{Answers, Called, PretenderOrder, Requests};
use aegis_simulation::pretender::{BARRIER, BUSY, FORWARD, V1, encode};
use aegis_storage::{Store, StoreOptions};
use anyhow::{Context as _, Result};
use bytes::Bytes;
use futures::future::{self, BoxFuture};
use futures::{FutureExt as _, StreamExt as _, stream};
use tokio::runtime::Builder;

use crate::orders::Orders;

const TIMEOUT: Duration = Duration::from_secs(5);

pub(crate) fn run(config: &Path) -> Result<()> {
    let config = Config::load(config)?;
    let runtime = Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(pretend(&config))
}

async fn pretend(config: &Config) -> Result<()> {
    let orders = Orders::listen(config.peers.listen.ip()).await?;
    let endpoint = Arc::new(endpoint(config)?);
    let peers = Peers::new(Arc::clone(&endpoint));
    for member in &config.cluster.members {
        if member.id != config.node.id {
            peers.set_address(node(member.id), member.peer_address.parse()?);
        }
    }
    let service = Arc::<FalseLeader>::default();
    let methods = aegis_raft::methods();
    let server = PeerServer::bind(config.peers.listen, endpoint, methods, service.clone());
    tokio::spawn(server.await?.serve(future::pending()));

    let mut streams = Vec::new();
    loop {
        let (order, reply) = orders.next().await?;
        match order {
            PretenderOrder::Call { to, method, request } => {
                let call = peers.call(node(to), named(&method)?, request.into(), TIMEOUT);
                let called = match call.await {
                    Ok(answer) => Called::Answered(answer.into()),
                    Err(PeerError::Refused { .. }) => Called::Refused,
                    Err(_) => Called::Unanswered,
                };
                reply.send(called).await?;
            }
            PretenderOrder::Stream { method, frames } => {
                let before = streams.len();
                for node in peers.nodes() {
                    let frames = stream::iter(frames.clone()).map(Bytes::from);
                    let frames = frames.chain(stream::pending());
                    streams.extend(peers.stream(node, named(&method)?, frames, TIMEOUT).await);
                }
                reply.send(streams.len() - before).await?;
            }
            PretenderOrder::Answer(answers) => {
                *service.answers.lock().unwrap() = answers;
                reply.send(()).await?;
            }
            PretenderOrder::ForgetRequests => {
                *service.requests.lock().unwrap() = Requests::default();
                reply.send(()).await?;
            }
            PretenderOrder::ListRequests => {
                let requests = service.requests.lock().unwrap().clone();
                reply.send(requests).await?;
            }
        }
    }
}

fn node(id: u64) -> NodeId {
    NodeId::new(id).unwrap()
}

fn named(path: &str) -> Result<PeerMethod> {
    let mut methods = aegis_node::peer_methods();
    let found = methods.find(|method| method.path() == path);
    found.with_context(|| format!("nodes have no method {path}"))
}

fn endpoint(config: &Config) -> Result<Endpoint> {
    let options = StoreOptions { ballast_bytes: 0, ..StoreOptions::default() };
    let store = Store::open(&config.storage.dir, &options)?;
    let found = store.identity();
    let identity = PeerIdentity {
        cluster_id: ClusterId(*found.cluster_id.as_bytes()),
        incarnation: Incarnation(found.incarnation),
        node_id: node(config.node.id),
        store_id: StoreId(found.store_id),
    };
    let credentials = Credentials::from_pem(
        &fs::read_to_string(&config.peers.authority)?,
        &fs::read_to_string(&config.peers.certificate)?,
        &fs::read_to_string(&config.peers.key)?,
    )?;
    Ok(Endpoint::new(identity, credentials, Arc::new(Everybody))?)
}

struct Everybody;

impl Membership for Everybody {
    fn admits(&self, _: NodeId) -> bool {
        true
    }

    fn pin_store(&self, _: NodeId, _: StoreId) -> BoxFuture<'_, Result<(), PinError>> {
        future::ok(()).boxed()
    }
}

#[derive(Default)]
struct FalseLeader {
    answers: Mutex<Answers>,
    requests: Mutex<Requests>,
}

impl PeerService for FalseLeader {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let (from, answers) = (from.node_id.get(), *self.answers.lock().unwrap());
        let mut requests = self.requests.lock().unwrap();
        if method.path() == FORWARD.path() {
            let entries: Vec<Vec<u8>> = match body[0] {
                V1 => postcard::from_bytes(&body[1..]).unwrap(),
                _ => postcard::from_bytes::<Vec<(_, &[u8])>>(&body[1..])
                    .unwrap()
                    .into_iter()
                    .map(|(entry, _)| entry)
                    .collect(),
            };
            let answer = encode(&(V1, vec![BUSY; entries.len()])).into();
            let sent = entries.into_iter().map(|entry| (from, entry));
            requests.forwarded.extend(sent);
            if let Some(delay) = answers.delay {
                return tokio::time::sleep(delay).map(|()| Ok(answer)).boxed();
            }
        } else if method.path() == BARRIER {
            *requests.barriers.entry(from).or_default() += 1;
            return future::ok(encode(&(V1, answers.committed)).into()).boxed();
        }
        future::err(PeerRefusal::new(RefusalCode::UnknownMethod, "the pretender does not answer")).boxed()
    }

    fn stream(&self, _: Peer, _: PeerMethod, _: FrameStream) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        future::err(PeerRefusal::unavailable("the pretender has no log")).boxed()
    }
}
