//! Holds a leader to what it has said about its log.
//!
//! openraft assumes that a leader never takes back an entry. If one did, the node would commit entries that it has removed.

use std::collections::BTreeMap;

use crate::types::{LogId, RaftVote, log_id};

#[derive(Clone, Default)]
pub(crate) struct LeaderClaims {
    leader: Option<RaftVote>,
    /// The first and the last index that the leader has named for each term.
    terms: BTreeMap<u64, (u64, u64)>,
}

impl LeaderClaims {
    /// Returns the claims with these ids, unless no log can have them all. `own` returns an id of this node's log.
    pub(super) fn with(&self, leader: RaftVote, ids: &[LogId], own: impl Fn(u64) -> Option<LogId>) -> Option<Self> {
        let mut terms = if self.leader == Some(leader) { self.terms.clone() } else { BTreeMap::new() };
        for id in ids {
            let (first, last) = terms.entry(id.leader_id.term).or_insert((id.index, id.index));
            (*first, *last) = (id.index.min(*first), id.index.max(*last));
        }
        let ends = terms.iter().flat_map(|(term, (first, last))| [log_id(*term, *first), log_id(*term, *last)]);
        // Two logs with one entry in common have all earlier ones in common.
        let shared = ends.clone().chain(ids.iter().copied()).filter(|id| own(id.index) == Some(*id)).max();
        let fits = |id: LogId| Some(id) > shared || own(id.index).is_none_or(|own| own == id);
        let is_possible = terms.values().is_sorted_by(|(_, last), (first, _)| last < first) && ends.clone().all(fits);
        is_possible.then_some(Self { leader: Some(leader), terms })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leader_cannot_contradict_an_entry_that_it_has_named_or_shares() {
        // This node has the entries 0 to 4 of term 2, and 5 to 9 of term 4.
        let own = |index| (index < 10).then(|| log_id(2 + index / 5 * 2, index));
        let (leader, shared) = (RaftVote::new_committed(6, 1), log_id(4, 7));
        for (term, index, expected) in
            [(2, 4, true), (6, 8, true), (4, 12, true), (6, 7, false), (2, 8, false), (3, 5, false), (4, 4, false)]
        {
            for [first, second] in [[shared, log_id(term, index)], [log_id(term, index), shared]] {
                let claims = LeaderClaims::default().with(leader, &[first], own).unwrap();
                assert_eq!(claims.with(leader, &[second], own).is_some(), expected, "{first}, {second}");
                assert!(claims.with(RaftVote::new_committed(7, 2), &[second], own).is_some());
            }
        }
    }
}
