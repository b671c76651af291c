//! Fetches the ballots that a node has announced, and that the local ledger lacks.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_locks::Mutex;
use aegis_peers::{Lane, NodeId, PeerError, PeerMethod, PeerRefusal, Peers, RefusalCode};
use bytes::Bytes;

use crate::ballots::held::BALLOTS_PER_NODE_MAX;
use crate::ballots::kept::{KEPT_FOR, KeptEntries};
use crate::network::NOTICE_BYTES_MAX;
use crate::notice::{AnnouncedEntry, CommitteeNotice};

/// The RPC method with which a validator asks for entries by their numbers. The response is a notice.
pub const FETCH: PeerMethod = PeerMethod::call("/committee/fetch", Lane::Bulk, 256 << 10, NOTICE_BYTES_MAX);

/// A validator fetches an announced ballot if its ledger still lacks it after this time, and retries at this interval.
const FETCH_AFTER: Duration = Duration::from_millis(200);
/// The shortest time between two requests to a node.
const FETCH_INTERVAL: Duration = Duration::from_millis(50);
/// The longest time from an announcement to the first request.
pub(crate) const FETCH_DELAY_MAX: Duration = FETCH_AFTER.saturating_add(FETCH_INTERVAL);
const FETCH_TIMEOUT: Duration = Duration::from_secs(2);

/// The announced entries with ballots that are still missing.
#[derive(Debug, Default)]
pub(crate) struct Announcements(BTreeMap<NodeId, NodeAnnouncements>);

#[derive(Debug, Default)]
struct NodeAnnouncements {
    /// In the order in which they are due.
    entries: VecDeque<Announcement>,
    ballots: usize,
    paused_until: Option<Instant>,
}

#[derive(Debug)]
struct Announcement {
    entry: AnnouncedEntry,
    due: Instant,
    /// The announcing node deletes the entry at about this time.
    expires: Instant,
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
        let node = self.0.entry(from).or_default();
        let has_room = node.ballots + entry.leaves.len() <= BALLOTS_PER_NODE_MAX;
        if has_room && !entry.leaves.is_empty() {
            node.ballots += entry.leaves.len();
            entry.leaves.shrink_to_fit();
            let (due, expires) = (now + FETCH_AFTER, now + KEPT_FOR);
            node.entries.push_back(Announcement { entry, due, expires });
        }
        has_room
    }

    /// Returns the numbers of the entries to fetch now, for each node. They are due again if their ballots stay missing.
    pub(crate) fn take_due(
        &mut self,
        now: Instant,
        is_missing: impl Fn(&Digest) -> bool,
    ) -> BTreeMap<NodeId, BTreeSet<u64>> {
        let mut due = BTreeMap::<_, BTreeSet<_>>::new();
        for (from, node) in &mut self.0 {
            if node.wake_at().is_none_or(|at| now < at) {
                continue;
            }
            while let Some(mut next) = node.entries.pop_front_if(|next| next.due <= now) {
                if now < next.expires && next.entry.leaves.iter().any(&is_missing) {
                    due.entry(*from).or_default().insert(next.entry.number);
                    next.due = now + FETCH_AFTER;
                    node.entries.push_back(next);
                    node.paused_until = Some(now + FETCH_INTERVAL);
                } else {
                    node.ballots -= next.entry.leaves.len();
                }
            }
        }
        due
    }

    pub(crate) fn wake_at(&self) -> Option<Instant> {
        self.0.values().filter_map(NodeAnnouncements::wake_at).min()
    }
}

impl NodeAnnouncements {
    fn wake_at(&self) -> Option<Instant> {
        Some(self.entries.front()?.due).max(self.paused_until)
    }
}

/// Asks nodes for the entries that they have announced, and answers such requests.
#[derive(Clone)]
pub struct Fetcher {
    pub node: NodeId,
    pub peers: Peers,
    pub kept: Arc<KeptEntries>,
    /// The entries that are on their way. A second request for them would only make a slow link slower.
    pub requested: Arc<Mutex<BTreeSet<(NodeId, u64)>>>,
}

impl Fetcher {
    /// Returns a notice with the first of these entries that the node still has, or `None` if all are on their way.
    pub(crate) async fn fetch(&self, from: NodeId, mut numbers: BTreeSet<u64>) -> Result<Option<Bytes>, PeerError> {
        if from == self.node {
            return Ok(Some(self.notice(&numbers)));
        }
        let requested = || self.requested.lock();
        numbers.retain(|number| requested().insert((from, *number)));
        if numbers.is_empty() {
            return Ok(None);
        }
        let request = postcard::to_vec(&numbers).expect("numbers can be encoded");
        let notice = self.peers.call(from, FETCH, request.into(), FETCH_TIMEOUT).await;
        requested().retain(|(node, number)| *node != from || !numbers.contains(number));
        notice.map(Some)
    }

    /// Answers a request to [`FETCH`].
    /// Fails if the request is malformed.
    pub fn answer(&self, request: &[u8]) -> Result<Bytes, PeerRefusal> {
        let numbers = postcard::from_bytes(request).map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))?;
        Ok(self.notice(&numbers))
    }

    fn notice(&self, numbers: &BTreeSet<u64>) -> Bytes {
        let entries = self.kept.get(numbers, NOTICE_BYTES_MAX / 2);
        CommitteeNotice::Fetched(entries.iter().map(|entry| &entry[..]).collect()).encode()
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
        assert!(announced.take_due(now + 2 * FETCH_AFTER, |_| false).is_empty());
        assert_eq!(announced.wake_at(), None);
    }

    #[test]
    fn a_node_is_asked_again_with_pauses_for_as_long_as_it_keeps_the_entries() {
        let (mut announced, began) = (Announcements::default(), Instant::now());
        for number in 0..100 {
            let now = began + Duration::from_millis(number);
            announced.add(node(1), entry(number, &["hidden"]), now, |_| true);
        }
        let mut asked = Vec::new();
        while let Some(now) = announced.wake_at() {
            asked.extend(announced.take_due(now, |_| true).values().map(|_| now));
        }
        assert!(asked.windows(2).all(|pair| pair[1] - pair[0] >= FETCH_INTERVAL));
        let last = *asked.last().unwrap() - began;
        assert!(KEPT_FOR - FETCH_DELAY_MAX <= last && last < KEPT_FOR + FETCH_AFTER);
    }

    #[test]
    fn each_node_has_its_own_limit() {
        let (mut announced, now) = (Announcements::default(), Instant::now());
        let full = entry(0, &["a"; BALLOTS_PER_NODE_MAX]);
        assert!(announced.add(node(1), full, now, |_| true));
        assert!(!announced.add(node(1), entry(1, &["b"]), now, |_| true));
        assert!(announced.add(node(2), entry(1, &["b"]), now, |_| true));
        announced.take_due(now + FETCH_AFTER, |_| false);
        assert!(announced.add(node(1), entry(2, &["c"]), now, |_| true));
    }
}
