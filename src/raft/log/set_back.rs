//! Finds followers whose data folder was set back to an older copy.
//!
//! A follower acknowledges only entries that are on its disk, and removes none of them while the same leader leads. So
//! neither a crash nor a power loss makes it lack one later in the same term. An installed snapshot does not count as
//! acknowledged, since a follower also reports tables as installed that it has not synced yet.

use std::collections::{BTreeMap, BTreeSet};

use aegis_locks::Mutex;
use tokio::sync::Notify;

use crate::types::RawId;
use crate::wire::AppendResult;

const LOG_TARGET: &str = "aegis_raft::set_back";

/// The log positions that the followers have acknowledged to this node.
#[derive(Default)]
pub(crate) struct Acknowledgements {
    followers: Mutex<Followers>,
    found: Notify,
}

#[derive(Default)]
struct Followers {
    /// The newest term in which each follower has acknowledged entries, and the last index of these entries.
    acknowledged: BTreeMap<RawId, (u64, u64)>,
    set_back: BTreeSet<RawId>,
}

impl Followers {
    /// Returns true if the answer shows that the follower was set back.
    fn record(&mut self, follower: RawId, term: u64, result: AppendResult) -> bool {
        match result {
            AppendResult::Matches(Some(last)) => {
                let acknowledged = self.acknowledged.entry(follower).or_default();
                *acknowledged = (term, last.index).max(*acknowledged);
                false
            }
            AppendResult::Conflicts(at) => {
                let acknowledged = self.acknowledged.get(&follower);
                let is_lost = acknowledged.is_some_and(|(then, last)| *then == term && at.index <= *last);
                if is_lost {
                    self.acknowledged.remove(&follower);
                    self.set_back.insert(follower);
                }
                is_lost
            }
            _ => false,
        }
    }
}

impl Acknowledgements {
    /// Records a follower's answer to an append of this term.
    pub(crate) fn record(&self, follower: RawId, term: u64, result: AppendResult) {
        if self.followers.lock().record(follower, term, result) {
            tracing::error!(
                target: LOG_TARGET,
                node = follower,
                "a follower has lost entries that it had acknowledged: its data folder was set back"
            );
            self.found.notify_one();
        }
    }

    /// Reports a node that has learned it in another way.
    pub(crate) fn report(&self, node: RawId) {
        self.followers.lock().set_back.insert(node);
        self.found.notify_one();
    }

    /// Waits for the next node that was set back.
    pub(crate) async fn next_set_back(&self) -> RawId {
        loop {
            if let Some(follower) = self.followers.lock().set_back.pop_first() {
                return follower;
            }
            self.found.notified().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::log_id;

    #[test]
    fn only_an_entry_that_was_acknowledged_in_this_term_can_be_lost() {
        let matches = |index| AppendResult::Matches(Some(log_id(1, index).into()));
        let conflicts = |index| AppendResult::Conflicts(log_id(1, index).into());
        let mut followers = Followers::default();
        assert!(!followers.record(2, 5, conflicts(10)));
        followers.record(2, 5, matches(10));
        followers.record(2, 5, matches(8));
        assert!(!followers.record(2, 5, conflicts(11)));
        assert!(!followers.record(3, 5, conflicts(10)));
        // Another leader may have removed entries in between.
        assert!(!followers.record(2, 7, conflicts(10)));
        assert!(followers.record(2, 5, conflicts(10)));
        // The leader now searches for the end of the follower's log.
        assert!(!followers.record(2, 5, conflicts(5)));
        assert_eq!(followers.set_back, BTreeSet::from([2]));
    }
}
