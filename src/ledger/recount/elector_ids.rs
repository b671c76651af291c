//! A compact list of the electors' ids. It is one string, since a validator holds such a list for each open proposal.

use crate::tables::ElectorIndex;
use crate::types::AgentId;

/// Follows each id. It cannot occur in an id, and sorts before all characters that can.
const END: char = '\n';

/// The ids of the electors, in ascending order.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectorIds {
    texts: String,
    /// The index at which each id begins.
    starts: Vec<u32>,
}

impl ElectorIds {
    /// Adds the next id. Returns false if it is not greater than the last one.
    pub(super) fn push(&mut self, id: &AgentId) -> bool {
        let last = self.starts.last().map(|start| self.at(*start));
        let is_next = last.is_none_or(|last| last < id.as_str());
        let start = u32::try_from(self.texts.len());
        self.starts.push(start.unwrap_or(u32::MAX));
        self.texts.push_str(id.as_str());
        self.texts.push(END);
        is_next
    }

    fn at(&self, start: u32) -> &str {
        let rest = usize::try_from(start).ok().and_then(|start| self.texts.get(start..));
        let id = rest.and_then(|rest| rest.split(END).next());
        id.unwrap_or_default()
    }

    pub(super) fn len(&self) -> usize {
        self.starts.len()
    }

    /// Returns the index of an agent, or `None` if it is not an elector.
    pub(super) fn index_of(&self, agent: &AgentId) -> Option<ElectorIndex> {
        let found = self.starts.binary_search_by(|start| self.at(*start).cmp(agent.as_str()));
        ElectorIndex::try_from(found.ok()?).ok()
    }

    /// All ids with their indices.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ElectorIndex, &str)> {
        (0..).zip(self.starts.iter().map(|start| self.at(*start)))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn the_index_of_each_elector_is_found(ids in proptest::collection::btree_set("[a-c][a-c.:-]{0,3}", 0..40), other in "[a-c][a-c.:-]{0,3}") {
            let ids: BTreeSet<AgentId> = ids.iter().map(|id| id.parse().unwrap()).collect();
            let mut elector_ids = ElectorIds::default();
            for id in &ids {
                prop_assert!(elector_ids.push(id));
            }
            for (index, id) in (0..).zip(&ids) {
                prop_assert_eq!(elector_ids.index_of(id), Some(index));
            }
            let other: AgentId = other.parse().unwrap();
            prop_assert_eq!(elector_ids.index_of(&other).is_some(), ids.contains(&other));
            if let Some(last) = ids.last() {
                prop_assert!(!elector_ids.push(last), "twice");
            }
        }
    }
}
