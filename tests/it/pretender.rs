//! A script that has the certificate of a stopped member, and sends the other nodes whatever a test wants.
//!
//! It writes the messages as tuples, which postcard encodes like the enums and structs of the protocol.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aegis_committee::NOTICES;
use aegis_ledger::{Command, Entry, Principal};
use aegis_peers::{
    FrameStream, Lane, NodeId, Peer, PeerMethod, PeerRefusal, PeerServer, PeerService, Peers,
};
use bytes::Bytes;
use futures::future::{self, BoxFuture};
use futures::{FutureExt as _, StreamExt as _, stream};
use serde::Serialize;

use crate::cluster::{Cluster, PATIENCE, eventually};
use crate::liars::endpoint;

const V1: u8 = 0;
const APPEND: PeerMethod = PeerMethod::call("/raft/append", Lane::Control, 1 << 20, 1 << 20);
const FORWARD: PeerMethod = PeerMethod::call("/raft/forward", Lane::Control, 1 << 20, 1 << 20);
/// The outcome of a forwarded command that says that the leader is busy.
const BUSY: (u8, u8) = (3, 0);

/// A term and an index.
pub type LogId = (u64, u64);
/// A term and the bytes of a log entry.
type LogRecord = (u64, Vec<u8>);

/// A command as it is in the log.
pub struct Stamped {
    pub term: u64,
    pub stamp_ms: u64,
    pub entry: Vec<u8>,
}

impl Stamped {
    pub fn tick(term: u64, stamp_ms: u64) -> Self {
        let entry = Entry {
            principal: Principal::System,
            request: None,
            command: Command::Tick,
        };
        Self {
            term,
            stamp_ms,
            entry: entry.encode(),
        }
    }

    fn record(&self) -> LogRecord {
        (
            self.term,
            [&[1], &self.stamp_ms.to_le_bytes()[..], &self.entry].concat(),
        )
    }
}

pub fn now_ms() -> u64 {
    u64::try_from(jiff::Timestamp::now().as_millisecond()).unwrap()
}

/// The requests that the pretender has received while the other nodes take it for their leader.
#[derive(Default)]
pub struct Requests {
    /// The commit index that the pretender confirms, if any.
    pub committed: Option<u64>,
    /// The number of times that each node has asked for the commit index.
    pub barriers: BTreeMap<u64, u32>,
    /// The forwarded entries, each with its sender.
    pub forwarded: Vec<(u64, Vec<u8>)>,
    /// If this is set, the pretender declines each forwarded entry after this time. Otherwise the call fails.
    pub delay: Option<Duration>,
}

struct Service(Arc<Mutex<Requests>>);

impl PeerService for Service {
    fn call(
        &self,
        from: Peer,
        method: PeerMethod,
        body: Bytes,
    ) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let mut requests = self.0.lock().unwrap();
        if method.path() == FORWARD.path() {
            let (_, entries) = postcard::from_bytes::<(u8, Vec<Vec<u8>>)>(&body).unwrap();
            let answer = encode(&(V1, vec![BUSY; entries.len()]));
            let sent = entries.into_iter().map(|entry| (from.node_id.get(), entry));
            requests.forwarded.extend(sent);
            if let Some(delay) = requests.delay {
                return tokio::time::sleep(delay).map(|()| Ok(answer)).boxed();
            }
        } else if method.path() == "/raft/barrier" {
            *requests.barriers.entry(from.node_id.get()).or_default() += 1;
            return future::ok(encode(&(V1, requests.committed))).boxed();
        }
        future::err(PeerRefusal::failed("the pretender does not answer")).boxed()
    }

    fn stream(
        &self,
        _: Peer,
        _: PeerMethod,
        _: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        future::err(PeerRefusal::unavailable("the pretender has no log")).boxed()
    }
}

fn encode(message: &impl Serialize) -> Bytes {
    postcard::to_allocvec(message).unwrap().into()
}

fn node(id: u64) -> NodeId {
    NodeId::new(id).unwrap()
}

pub struct Pretender {
    id: u64,
    peers: Peers,
    pub requests: Arc<Mutex<Requests>>,
    /// The last entry in all logs when the member was killed.
    pub last: LogId,
}

impl Pretender {
    /// Kills a member once all nodes have the same log, and takes its place.
    pub async fn replace(cluster: &mut Cluster, id: u64) -> Self {
        cluster.settled().await;
        let status = cluster.status(id).await.unwrap();
        cluster.kill(id);
        let endpoint = Arc::new(endpoint(cluster, id));
        let address = |id| format!("{}:8004", cluster.ip(id));
        let peers = Peers::new(Arc::clone(&endpoint));
        for other in cluster.ids().into_iter().filter(|other| *other != id) {
            peers.set_address(node(other), address(other).parse().unwrap());
        }
        let last = (
            status["term"].as_u64().unwrap(),
            status["last_index"].as_u64().unwrap(),
        );
        let requests = Arc::new(Mutex::new(Requests {
            committed: Some(last.1),
            ..Requests::default()
        }));
        let service = Arc::new(Service(Arc::clone(&requests)));
        let server = PeerServer::bind(
            address(id).parse().unwrap(),
            endpoint,
            aegis_raft::methods(),
            service,
        );
        tokio::spawn(server.await.unwrap().serve(future::pending()));
        Self {
            id,
            peers,
            requests,
            last,
        }
    }

    /// Claims to lead in a term, and to have committed these entries after `previous`. Returns true if a node takes them.
    pub async fn append(&self, to: u64, term: u64, previous: LogId, entries: &[Stamped]) -> bool {
        let records: Vec<_> = entries.iter().map(Stamped::record).collect();
        self.append_records(to, term, previous, &records).await
    }

    /// Like [`Self::append`], with a change of the members after which the pretender is the only voter.
    pub async fn append_members(
        &self,
        cluster: &Cluster,
        to: u64,
        term: u64,
        members: &[u64],
    ) -> bool {
        let addresses = |id: &u64| {
            let address = |port| format!("{}:{port}", cluster.ip(*id));
            (*id, (format!("node-{id}"), address(8004), address(8003)))
        };
        let members: BTreeMap<_, _> = members.iter().map(addresses).collect();
        let record = encode(&(2_u8, vec![vec![self.id]], members));
        self.append_records(to, term, self.last, &[(term, record.into())])
            .await
    }

    async fn append_records(
        &self,
        to: u64,
        term: u64,
        previous: LogId,
        records: &[LogRecord],
    ) -> bool {
        let count = u64::try_from(records.len()).unwrap();
        let last = records
            .last()
            .map_or(previous, |(term, _)| (*term, previous.1 + count));
        let request = encode(&(
            V1,
            (term, self.id, true),
            Some(previous),
            Some(last),
            records,
        ));
        self.call(to, APPEND, request)
            .await
            .is_some_and(|answer| answer.starts_with(&[V1, 0]))
    }

    /// Forwards an entry to the leader. Returns true if it was applied.
    pub async fn forward(&self, to: u64, entry: Entry) -> bool {
        let answer = self
            .call(to, FORWARD, encode(&(V1, vec![entry.encode()])))
            .await;
        answer.unwrap().starts_with(&[V1, 1, 0])
    }

    /// Gives the other validators an entry with ballots, like a node that has received them. The streams must stay open.
    pub async fn announce(&self, entry: Entry) -> Vec<FrameStream> {
        let notice = encode(&(V1, 0_u8, vec![entry.encode()]));
        let mut open = Vec::new();
        for node in self.peers.nodes() {
            let said = stream::iter([notice.clone()]).chain(stream::pending());
            open.push(
                self.peers
                    .stream(node, NOTICES, said, PATIENCE)
                    .await
                    .unwrap(),
            );
        }
        open
    }

    /// Returns `None` if the node refuses the call.
    async fn call(&self, to: u64, method: PeerMethod, request: Bytes) -> Option<Bytes> {
        eventually("the node answers the pretender", async || {
            match self
                .peers
                .call(node(to), method, request.clone(), PATIENCE)
                .await
            {
                Ok(answer) => Some(Some(answer)),
                Err(aegis_peers::PeerError::Refused { .. }) => Some(None),
                Err(_) => None,
            }
        })
        .await
    }
}
