//! A network with faults that a test controls. It is between a node's server and its service.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::task::{Poll, ready};

use aegis_peers::{FrameStream, Lane, Peer, PeerMethod, PeerRefusal, PeerService};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt};

/// The faults in the network of a test cluster.
#[derive(Default)]
pub struct NetworkFaults {
    /// The cut directions: no message from the first node arrives at the second.
    cuts: Mutex<BTreeSet<(u64, u64)>>,
    /// How many of a million messages are lost.
    loss_ppm: AtomicU32,
    /// The state of the random generator, so a run can be repeated.
    random: AtomicU64,
    /// The total size of all calls that arrived on connections for bulk data.
    bulk_bytes: AtomicU64,
    pre_votes: Mutex<BTreeMap<u64, u64>>,
    unanswered_streams: AtomicU64,
    spares_proofs: AtomicBool,
}

impl NetworkFaults {
    /// Cuts a node off from all others, in both directions.
    pub fn isolate(&self, node: u64, others: impl IntoIterator<Item = u64>) {
        let mut cuts = self.cuts.lock().unwrap();
        for other in others.into_iter().filter(|other| *other != node) {
            cuts.extend([(node, other), (other, node)]);
        }
    }

    /// Cuts the connection between two nodes.
    pub fn cut(&self, one: u64, other: u64) {
        self.cuts.lock().unwrap().extend([(one, other), (other, one)]);
    }

    /// The number of snapshot bytes that were received so far.
    pub fn bulk_bytes(&self) -> u64 {
        self.bulk_bytes.load(Ordering::Relaxed)
    }

    /// The number of requests for a pre-vote that have arrived from a node.
    pub fn pre_votes(&self, from: u64) -> u64 {
        *self.pre_votes.lock().unwrap().entry(from).or_default()
    }

    /// The number of streams that have lost a message and then ended without an error.
    pub fn unanswered_streams(&self) -> u64 {
        self.unanswered_streams.load(Ordering::Relaxed)
    }

    /// Lets the proof at the start of each stream pass, so that the first message that is lost is an append.
    pub fn spare_proofs(&self) {
        self.spares_proofs.store(true, Ordering::Relaxed);
    }

    /// Restores all connections.
    pub fn heal(&self) {
        self.cuts.lock().unwrap().clear();
        self.loss_ppm.store(0, Ordering::Relaxed);
    }

    /// Loses messages at random: `ppm` of a million.
    pub fn lose(&self, ppm: u32) {
        self.loss_ppm.store(ppm, Ordering::Relaxed);
    }

    /// Whether a message from `from` to `to` is lost.
    fn loses(&self, from: u64, to: u64) -> bool {
        if self.cuts.lock().unwrap().contains(&(from, to)) {
            return true;
        }
        let loss_ppm = u64::from(self.loss_ppm.load(Ordering::Relaxed));
        loss_ppm > 0 && self.next_random() % 1_000_000 < loss_ppm
    }

    /// A cut is silent. TCP loses a single message only if the connection breaks, which the caller notices.
    fn lost_call(&self) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        if self.cuts.lock().unwrap().is_empty() {
            std::future::ready(Err(PeerRefusal::failed("the connection broke"))).boxed()
        } else {
            std::future::pending().boxed()
        }
    }

    /// The generator SplitMix64.
    fn next_random(&self) -> u64 {
        const STEP: u64 = 0x9e37_79b9_7f4a_7c15;
        let mut z = self.random.fetch_add(STEP, Ordering::Relaxed).wrapping_add(STEP);
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }
}

/// A node's service behind a network with faults. If the request or the answer is lost, the sender gets no answer.
pub struct Faulty {
    pub node: u64,
    pub faults: Arc<NetworkFaults>,
    pub service: Arc<dyn PeerService>,
}

impl PeerService for Faulty {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let (node, faults, peer) = (self.node, Arc::clone(&self.faults), from.node_id.get());
        if faults.loses(peer, node) {
            return faults.lost_call();
        }
        if method.path() == "/raft/pre-vote" {
            *faults.pre_votes.lock().unwrap().entry(peer).or_default() += 1;
        }
        if method.lane() == Lane::Bulk {
            faults.bulk_bytes.fetch_add(body.len() as u64, Ordering::Relaxed);
        }
        let answer = self.service.call(from, method, body);
        async move {
            let answer = answer.await;
            if faults.loses(node, peer) {
                return faults.lost_call().await;
            }
            answer
        }
        .boxed()
    }

    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        let (node, peer) = (self.node, from.node_id.get());
        let input = fall_silent(input, Arc::clone(&self.faults), (peer, node), 2);
        let output = self.service.stream(from, method, input);
        let faults = Arc::clone(&self.faults);
        async move { Ok(fall_silent(output.await?, faults, (node, peer), 1)) }.boxed()
    }
}

/// Passes on the messages of a stream until one is lost. After that, no more messages arrive until the other side
/// closes the stream. The first `of_proof` messages belong to the proof.
fn fall_silent(
    mut stream: FrameStream,
    faults: Arc<NetworkFaults>,
    (from, to): (u64, u64),
    of_proof: usize,
) -> FrameStream {
    let mut spared = 0..if faults.spares_proofs.load(Ordering::Relaxed) { of_proof } else { 0 };
    let mut is_lost = false;
    futures::stream::poll_fn(move |cx| {
        loop {
            let next = ready!(stream.poll_next_unpin(cx));
            if is_lost && next.is_none() {
                faults.unanswered_streams.fetch_add(1, Ordering::Relaxed);
            }
            if !matches!(next, Some(Ok(_))) {
                return Poll::Ready(next);
            }
            is_lost |= spared.next().is_none() && faults.loses(from, to);
            if !is_lost {
                return Poll::Ready(next);
            }
        }
    })
    .boxed()
}
