//! A program that has the certificate of a stopped member, and sends the other nodes any message.
//!
//! The messages are tuples, which postcard encodes like the enums and structs of the protocol.

use std::collections::BTreeMap;

use aegis_ledger::{Command, Entry, Principal};
use aegis_peers::{Lane, PeerMethod};
use serde::Serialize;

use crate::cluster::{API_PORT, Cluster, PEER_PORT};
use crate::order::{Answers, Called, PretenderOrder, Requests};
use crate::world::address;

pub const V1: u8 = 0;
pub const APPEND: PeerMethod = PeerMethod::call("/raft/append", Lane::Control, 1 << 20, 1 << 20);
pub const FORWARD: PeerMethod = PeerMethod::call("/raft/forward", Lane::Control, 1 << 20, 1 << 20);
pub const BARRIER: &str = "/raft/barrier";
/// The outcome of a forwarded command that says that the leader is busy.
pub const BUSY: (u8, u8) = (3, 0);

/// A term and an index.
pub type LogId = (u64, u64);

pub fn encode(message: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(message).unwrap()
}

/// An entry as it is in the log.
#[derive(Clone, Serialize)]
pub struct LogRecord {
    term: u64,
    bytes: Vec<u8>,
}

impl LogRecord {
    pub fn command(term: u64, stamp_ms: u64, entry: &[u8]) -> Self {
        let bytes = [&[1], &stamp_ms.to_le_bytes()[..], entry].concat();
        Self { term, bytes }
    }

    pub fn tick(term: u64, stamp_ms: u64) -> Self {
        Self::command(term, stamp_ms, &entry(Principal::System, Command::Tick).encode())
    }

    /// A leader's first entry. With it, the entries of earlier terms are committed too.
    pub fn blank(term: u64) -> Self {
        let bytes = vec![0];
        Self { term, bytes }
    }

    /// A change of the members after which only one of them votes.
    pub fn members(term: u64, voter: u64, members: &[u64]) -> Self {
        let described = |id: &u64| {
            let [peers, api] = [PEER_PORT, API_PORT].map(|port| address(*id, port).to_string());
            (*id, (format!("node-{id}"), peers, api))
        };
        let members = BTreeMap::from_iter(members.iter().map(described));
        let bytes = encode(&(2_u8, vec![vec![voter]], members));
        Self { term, bytes }
    }
}

pub const fn entry(principal: Principal, command: Command) -> Entry {
    Entry { principal, request: None, command }
}

pub struct Pretender {
    id: u64,
    /// The last entry in the member's log when it was killed.
    pub last: LogId,
}

impl Pretender {
    /// Kills a member, and takes its place. Returns `None` if the member does not tell its status.
    pub fn try_replace(cluster: &mut Cluster, id: u64) -> Option<Self> {
        let status = cluster.status(id)?;
        let last = (status["term"].as_u64()?, status["last_index"].as_u64()?);
        cluster.kill(id);
        cluster.invariants.add_liar(id);
        cluster.start_program(id, "pretender");
        let this = Self { id, last };
        let (committed, delay) = (Some(last.1), None);
        this.answer(cluster, Answers { committed, delay });
        Some(this)
    }

    /// Waits until all nodes have the same log, and then replaces one.
    pub fn replace(cluster: &mut Cluster, id: u64) -> Self {
        cluster.settled();
        Self::try_replace(cluster, id).expect("the node answers")
    }

    pub fn answer(&self, cluster: &mut Cluster, answers: Answers) {
        cluster.order::<()>(self.id, &PretenderOrder::Answer(answers));
    }

    pub fn requests(&self, cluster: &mut Cluster) -> Requests {
        cluster.order(self.id, &PretenderOrder::ListRequests)
    }

    pub fn forget_requests(&self, cluster: &mut Cluster) {
        cluster.order::<()>(self.id, &PretenderOrder::ForgetRequests);
    }

    /// Claims to lead in a term, and to have committed these entries after [`Self::last`]. Returns true if the node takes
    /// them.
    pub fn append(&self, cluster: &mut Cluster, to: u64, term: u64, records: &[LogRecord]) -> bool {
        let index = self.last.1 + u64::try_from(records.len()).unwrap();
        let last = records.last().map_or(self.last, |record| (record.term, index));
        self.append_committed(cluster, to, term, records, last)
    }

    /// Like [`Self::append`], but claims that any entry is the last committed one.
    pub fn append_committed(
        &self,
        cluster: &mut Cluster,
        to: u64,
        term: u64,
        records: &[LogRecord],
        committed: LogId,
    ) -> bool {
        let request = (V1, (term, self.id, true), Some(self.last), Some(committed), records);
        self.call(cluster, to, APPEND, encode(&request)).starts_with(&[V1, 0])
    }

    /// Forwards an entry to the leader. Returns true if it was applied.
    pub fn forward(&self, cluster: &mut Cluster, to: u64, entry: Entry) -> bool {
        let request = encode(&(V1, vec![entry.encode()]));
        self.call(cluster, to, FORWARD, request).starts_with(&[V1, 1, 0])
    }

    /// Gives the other validators an entry with ballots, like a node that has received them.
    pub fn announce(&self, cluster: &mut Cluster, entry: Entry) {
        let notice = encode(&(V1, 0_u8, vec![entry.encode()]));
        self.stream(cluster, aegis_committee::NOTICES, vec![notice]);
    }

    /// Sends frames to all other nodes that can be reached.
    pub fn stream(&self, cluster: &mut Cluster, method: PeerMethod, frames: Vec<Vec<u8>>) {
        let method = method.path().to_owned();
        let reached: usize = cluster.order(self.id, &PretenderOrder::Stream { method, frames });
        cluster.note(self.id, format_args!("* has sent frames to {reached} nodes"));
    }

    /// The result is empty if the node refuses the call, or cannot be reached.
    pub fn call(&self, cluster: &mut Cluster, to: u64, method: PeerMethod, request: Vec<u8>) -> Vec<u8> {
        let order = PretenderOrder::Call { to, method: method.path().to_owned(), request };
        let called = cluster.order(self.id, &order);
        let path = method.path();
        cluster.note(self.id, format_args!("* has called {path} on node {to}: {called:?}"));
        match called {
            Called::Answered(answer) => answer,
            Called::Refused | Called::Unanswered => Vec::new(),
        }
    }
}
