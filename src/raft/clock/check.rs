//! Compares this node's clock with its peers' clocks.
//!
//! Every answer to an append contains the time of the follower's clock. Nodes that do not lead ask the other nodes for
//! their time ([`clock_watch`](crate::clock::watch)). A leader must not write timestamps if its clock differs from the
//! clocks of most other nodes by more than the tolerance.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use tokio::time::Instant;

use crate::clock::Clock;
use crate::settings::millis;
use crate::types::RawId;

/// An offset is forgotten after this time, unless the peer reports its clock again.
const OFFSET_LIFETIME: Duration = Duration::from_secs(10);

/// A peer that runs reports its clock more often than this.
const SILENT_AFTER: Duration = Duration::from_secs(5);

/// A refusal is forgotten after this time. A leader repeats a refused append at least twice a second.
const REFUSAL_LIFETIME: Duration = Duration::from_secs(2);

/// The difference between this node's clock and most of its peers' clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClockError {
    /// The difference in milliseconds, positive if this clock is ahead.
    pub ahead_ms: i64,
    /// Whether the difference is within the tolerance.
    pub is_tolerated: bool,
}

impl fmt::Display for ClockError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let difference = Duration::from_millis(self.ahead_ms.unsigned_abs());
        let direction = if self.ahead_ms < 0 { "behind" } else { "ahead of" };
        // Differences of ten seconds or more are shown without decimals.
        let digits = usize::from(difference < Duration::from_secs(10));
        let seconds = difference.as_secs_f64();
        write!(f, "this node's clock is {seconds:.digits$} s {direction} the other nodes")
    }
}

/// The time that a peer has reported.
#[derive(Clone, Copy)]
struct PeerClock {
    clock_ms: u64,
    /// The offset from this node's clock at the time of the report, positive if the peer's clock is ahead.
    offset_ms: i64,
    at: Instant,
}

impl PeerClock {
    /// Returns what the peer's clock shows now. This does not depend on this node's wall clock, so a jump of that clock
    /// shows at once.
    fn now_ms(&self) -> u64 {
        self.clock_ms.saturating_add(millis(self.at.elapsed()))
    }

    fn accepts(&self, stamp_ms: u64, tolerance: Duration) -> bool {
        stamp_ms <= self.now_ms().saturating_add(millis(tolerance))
    }
}

/// A timestamp that a peer has refused.
#[derive(Clone, Copy)]
struct RefusedStamp {
    term: u64,
    stamp_ms: u64,
    at: Instant,
}

/// The offsets of the peers' clocks from this node's clock.
pub(crate) struct ClockOffsets {
    clock: Arc<dyn Clock>,
    peers: Mutex<BTreeMap<RawId, PeerClock>>,
    refused: Mutex<BTreeMap<RawId, RefusedStamp>>,
}

impl ClockOffsets {
    pub(crate) fn new(clock: Arc<dyn Clock>) -> Self {
        Self { clock, peers: Mutex::default(), refused: Mutex::default() }
    }

    /// Records that a peer refused an append of this term because of a timestamp.
    pub(crate) fn record_refusal(&self, from: RawId, term: u64, stamp_ms: u64) {
        let at = Instant::now();
        let mut refused = self.refused.lock();
        refused.insert(from, RefusedStamp { term, stamp_ms, at });
    }

    /// If `peer` refuses a timestamp in this term, returns how far it is ahead of this node's clock. A large result
    /// means that a clock was wrong when it set the timestamp, and was corrected since then.
    pub(crate) fn refused_by(&self, peer: RawId, term: u64) -> Option<Duration> {
        let refused = self.refused.lock();
        let is_current = |it: &&RefusedStamp| it.term == term && it.at.elapsed() < REFUSAL_LIFETIME;
        let stamp_ms = refused.get(&peer).filter(is_current)?.stamp_ms;
        Some(Duration::from_millis(stamp_ms.saturating_sub(self.clock.now_ms())))
    }

    /// Records the time of a peer's clock. The travel time of the message is ignored, because it is much shorter than
    /// any useful tolerance.
    pub(crate) fn record_clock(&self, from: RawId, clock_ms: u64) {
        let signed = |ms| i64::try_from(ms).unwrap_or(i64::MAX);
        let offset_ms = signed(clock_ms).saturating_sub(signed(self.clock.now_ms()));
        let at = Instant::now();
        let mut peers = self.peers.lock();
        peers.insert(from, PeerClock { clock_ms, offset_ms, at });
    }

    fn clock_of(&self, peer: RawId) -> Option<PeerClock> {
        let peers = self.peers.lock();
        let clock = peers.get(&peer).copied();
        clock.filter(|clock| clock.at.elapsed() < OFFSET_LIFETIME)
    }

    /// Returns the clock of a peer that answers.
    fn current_clock_of(&self, peer: RawId) -> Option<PeerClock> {
        self.clock_of(peer).filter(|it| it.at.elapsed() < SILENT_AFTER)
    }

    pub(crate) fn answers(&self, peer: RawId) -> bool {
        self.current_clock_of(peer).is_some()
    }

    /// The offset of `peer`; `None` if the peer has not reported its clock recently.
    pub(crate) fn offset_of(&self, peer: RawId) -> Option<i64> {
        Some(self.clock_of(peer)?.offset_ms)
    }

    /// Returns the timestamp for new entries. Returns `None` if some of the `other_voters` would refuse it, and too few
    /// are known to accept it. Such an entry could not be taken back, and would make ledger time jump in a later term.
    pub(crate) fn stamp(&self, other_voters: &[RawId], tolerance: Duration) -> Option<u64> {
        let stamp_ms = self.clock.now_ms();
        let accepts = |voter: &RawId| Some(self.clock_of(*voter)?.accepts(stamp_ms, tolerance));
        (!is_blocked(other_voters.iter().map(accepts))).then_some(stamp_ms)
    }

    /// Returns true if slow clocks would keep a leader with this node's time from committing. `followers` are the voters
    /// besides that leader, whose own word does not count. `own` is this node.
    pub(crate) fn block_leader(&self, followers: impl Iterator<Item = RawId>, own: RawId, tolerance: Duration) -> bool {
        let stamp_ms = self.clock.now_ms();
        is_blocked(followers.map(|voter| {
            let clock = self.current_clock_of(voter);
            let accepts = clock.map(|clock| clock.accepts(stamp_ms, tolerance));
            accepts.or((voter == own).then_some(true))
        }))
    }

    /// Returns true if a time from this node's clock is ahead of most peers' clocks, and of at least two. One of them may lie.
    pub(crate) fn is_outvoted(&self, at_ms: u64, tolerance: Duration) -> bool {
        let peers = self.peers.lock();
        let known = peers.values().filter(|clock| clock.at.elapsed() < OFFSET_LIFETIME);
        let behind = known.clone().filter(|clock| !clock.accepts(at_ms, tolerance)).count();
        behind >= 2 && 2 * behind > known.count()
    }

    /// The median of the offsets of `peers` from this node's clock, in milliseconds. Returns `None` with fewer than two
    /// offsets, because a single offset does not show which of the two clocks is wrong.
    pub(crate) fn median(&self, peers: impl IntoIterator<Item = RawId>) -> Option<i64> {
        let known = self.known(peers);
        if known.len() < 2 {
            return None;
        }
        median(known)
    }

    /// Compares this node's clock with those of `peers`; `None` if none of them has reported its clock recently.
    pub(crate) fn compare(&self, peers: impl IntoIterator<Item = RawId>, tolerance: Duration) -> Option<ClockError> {
        let ahead_ms = median(self.known(peers))?.saturating_neg();
        Some(ClockError { ahead_ms, is_tolerated: Duration::from_millis(ahead_ms.unsigned_abs()) <= tolerance })
    }

    fn known(&self, peers: impl IntoIterator<Item = RawId>) -> Vec<i64> {
        peers.into_iter().filter_map(|peer| self.offset_of(peer)).collect()
    }
}

/// Returns true if a follower refuses a timestamp, and too few are known to accept it. `None` stands for a silent follower.
fn is_blocked(accepts: impl Iterator<Item = Option<bool>>) -> bool {
    // The leader counts too.
    let (mut voters, mut accepting, mut is_refused) = (1, 1, false);
    for follower in accepts {
        voters += 1;
        accepting += usize::from(follower == Some(true));
        is_refused |= follower == Some(false);
    }
    is_refused && 2 * accepting <= voters
}

/// Returns the median. With an even number of offsets, it is the middle value that is closer to zero. So a clock counts
/// as wrong only if more than half of the others differ from it.
fn median(mut offsets: Vec<i64>) -> Option<i64> {
    offsets.sort_unstable();
    let upper = offsets.len() / 2;
    let lower = offsets.len().checked_sub(1)? / 2;
    [offsets.get(lower), offsets.get(upper)].into_iter().flatten().copied().min_by_key(|offset| offset.unsigned_abs())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_wrong_clock_does_not_change_the_median() {
        assert_eq!(median(vec![]), None);
        assert_eq!(median(vec![9_000, 3]), Some(3));
        assert_eq!(median(vec![-9_000, 3]), Some(3));
        assert_eq!(median(vec![9_000, 8_000]), Some(8_000));
        assert_eq!(median(vec![-9_000, 9_000, -4]), Some(-4));
        assert_eq!(median(vec![1, 2, 9_000, 9_000]), Some(2));
        assert_eq!(median(vec![1, 9_000, 9_001, 9_002]), Some(9_000));
    }

    #[tokio::test(start_paused = true)]
    async fn offsets_are_relative_and_expire() {
        struct Fixed;
        impl Clock for Fixed {
            fn now_ms(&self) -> u64 {
                10_000
            }
        }
        let offsets = ClockOffsets::new(Arc::new(Fixed));
        offsets.record_clock(2, 4_000);
        offsets.record_clock(3, 11_000);
        assert_eq!(
            (offsets.offset_of(2), offsets.offset_of(3), offsets.offset_of(4)),
            (Some(-6_000), Some(1_000), None)
        );
        assert_eq!(offsets.median([2, 3, 4]), Some(1_000));
        // A single peer shows that the clocks differ, but not which one is wrong.
        assert_eq!(offsets.median([2, 4]), None);
        let tolerance = Duration::from_secs(5);
        let texts = [vec![2], vec![3], vec![4]].map(|peers| {
            let error = offsets.compare(peers, tolerance)?;
            Some((error.to_string(), error.is_tolerated))
        });
        let ahead = "this node's clock is 6.0 s ahead of the other nodes".to_owned();
        let behind = "this node's clock is 1.0 s behind the other nodes".to_owned();
        assert_eq!(texts, [Some((ahead, false)), Some((behind, true)), None]);

        assert_eq!(offsets.stamp(&[2, 3], tolerance), Some(10_000));
        assert_eq!(offsets.stamp(&[2, 4], tolerance), None);
        assert_eq!(offsets.stamp(&[4, 5], tolerance), Some(10_000));

        tokio::time::advance(OFFSET_LIFETIME).await;
        assert_eq!(offsets.median([2, 3]), None);
    }
}
