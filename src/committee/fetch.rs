//! Fetches the ballots that a node has announced, and that the local ledger lacks.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::future::ready;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_peers::{FrameStream, Lane, NodeId, PeerError, PeerMethod, Peers};
use bytes::Bytes;
use futures::{StreamExt as _, stream};

use crate::held::BALLOTS_PER_NODE_MAX;
use crate::kept::KeptEntries;
use crate::network::{NOTICE_BYTES_MAX, OPEN_TIMEOUT};
use crate::notice::{AnnouncedEntry, CommitteeNotice, combine};

/// The RPC method with which a validator fetches entries: one message with their numbers, and notices as responses.
pub const FETCH: PeerMethod =
    PeerMethod::stream("/committee/fetch", Lane::Bulk, 256 << 10, NOTICE_BYTES_MAX);

/// How long the ledger may take to settle an announced ballot before it is fetched.
pub(crate) const FETCH_AFTER: Duration = Duration::from_millis(200);

/// The entries that nodes have announced, in the order of their arrival.
#[derive(Debug, Default)]
pub(crate) struct Announcements {
    entries: VecDeque<(Instant, NodeId, AnnouncedEntry)>,
    ballots: BTreeMap<NodeId, usize>,
}

impl Announcements {
    /// Returns false if the node has announced too many ballots that are still missing.
    pub(crate) fn add(
        &mut self,
        from: NodeId,
        mut entry: AnnouncedEntry,
        now: Instant,
        is_missing: impl Fn(&Digest) -> bool,
    ) -> bool {
        entry.leaves.retain(is_missing);
        let ballots = self.ballots.entry(from).or_default();
        let has_room = *ballots + entry.leaves.len() <= BALLOTS_PER_NODE_MAX;
        if has_room && !entry.leaves.is_empty() {
            *ballots += entry.leaves.len();
            entry.leaves.shrink_to_fit();
            self.entries.push_back((now + FETCH_AFTER, from, entry));
        }
        has_room
    }

    /// Returns the numbers of the entries to fetch now, for each node.
    pub(crate) fn take_due(
        &mut self,
        now: Instant,
        is_missing: impl Fn(&Digest) -> bool,
    ) -> BTreeMap<NodeId, BTreeSet<u64>> {
        let mut due = BTreeMap::<_, BTreeSet<_>>::new();
        while let Some((_, from, entry)) = self.entries.pop_front_if(|(at, ..)| *at <= now) {
            *self.ballots.entry(from).or_default() -= entry.leaves.len();
            if entry.leaves.iter().any(&is_missing) {
                due.entry(from).or_default().insert(entry.number);
            }
        }
        due
    }

    pub(crate) fn wake_at(&self) -> Option<Instant> {
        self.entries.front().map(|(at, ..)| *at)
    }
}

/// Asks nodes for the entries that they have announced, and answers such requests.
#[derive(Clone)]
pub struct Fetcher {
    pub node: NodeId,
    pub peers: Peers,
    pub kept: Arc<KeptEntries>,
}

impl Fetcher {
    /// Returns notices with the entries that the node still has.
    pub(crate) async fn fetch(
        &self,
        from: NodeId,
        numbers: &BTreeSet<u64>,
    ) -> Result<FrameStream, PeerError> {
        let request = postcard::to_allocvec(numbers).expect("numbers can be encoded");
        let request = stream::once(ready(Bytes::from(request)));
        match from == self.node {
            true => Ok(self.answer(request.map(Ok).boxed())),
            false => self.peers.stream(from, FETCH, request, OPEN_TIMEOUT).await,
        }
    }

    #[must_use]
    pub fn answer(&self, input: FrameStream) -> FrameStream {
        let kept = Arc::clone(&self.kept);
        let answer = move |request: Result<Bytes, _>| {
            let numbers = request
                .ok()
                .and_then(|bytes| postcard::from_bytes(&bytes).ok());
            let entries = kept.get(&numbers.unwrap_or_default());
            stream::iter(combine(&entries, CommitteeNotice::Fetched)).map(Ok)
        };
        input.take(1).flat_map(answer).boxed()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(id: u64) -> NodeId {
        NodeId::new(id).unwrap()
    }

    fn entry(number: u64, ballots: &[&str]) -> AnnouncedEntry {
        let leaves = ballots.iter().map(Digest::of).collect();
        AnnouncedEntry { number, leaves }
    }

    #[test]
    fn only_entries_with_a_ballot_that_stays_missing_are_fetched() {
        let (mut announced, now) = (Announcements::default(), Instant::now());
        let is_not_settled = |leaf: &Digest| *leaf != Digest::of("settled");
        assert!(announced.add(node(1), entry(0, &["settled"]), now, is_not_settled));
        assert_eq!(announced.wake_at(), None);
        announced.add(node(1), entry(1, &["settled", "late"]), now, is_not_settled);
        announced.add(node(2), entry(7, &["late", "hidden"]), now, is_not_settled);
        assert_eq!(announced.wake_at(), Some(now + FETCH_AFTER));
        let is_hidden = |leaf: &Digest| *leaf == Digest::of("hidden");
        assert!(announced.take_due(now, is_hidden).is_empty());
        let due = announced.take_due(now + FETCH_AFTER, is_hidden);
        assert_eq!(due, [(node(2), [7].into())].into());
        assert_eq!(announced.wake_at(), None);
    }

    #[test]
    fn each_node_has_its_own_limit() {
        let (mut announced, now) = (Announcements::default(), Instant::now());
        let full = entry(0, &["a"; BALLOTS_PER_NODE_MAX]);
        assert!(announced.add(node(1), full, now, |_| true));
        assert!(!announced.add(node(1), entry(1, &["b"]), now, |_| true));
        assert!(announced.add(node(2), entry(1, &["b"]), now, |_| true));
        announced.take_due(now + FETCH_AFTER, |_| true);
        assert!(announced.add(node(1), entry(2, &["c"]), now, |_| true));
    }
}
