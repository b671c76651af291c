//! The voting rights of a round's electors. Usually all electors have the same power and credits, and few delegate, so
//! this form needs little memory.

use std::collections::{BTreeMap, BTreeSet};

use crate::tables::{Elector, ElectorIndex};
use crate::types::Ppb;

/// The voting rights of a round's electors, by their indices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct VotingRights {
    power: ElectorValues<Ppb>,
    credits: ElectorValues<u32>,
    delegates: BTreeMap<ElectorIndex, ElectorIndex>,
    /// The electors who delegate directly to an elector.
    delegators: BTreeMap<ElectorIndex, Vec<ElectorIndex>>,
    trusted: BTreeSet<ElectorIndex>,
}

impl VotingRights {
    /// Adds the next elector and returns its index. `delegate` is the index of its delegate.
    pub(crate) fn push(&mut self, elector: &Elector, delegate: Option<ElectorIndex>, is_trusted: bool) -> ElectorIndex {
        let index = ElectorIndex::try_from(self.power.len()).unwrap_or(ElectorIndex::MAX);
        self.power.push(elector.power);
        self.credits.push(elector.credits);
        if let Some(delegate) = delegate {
            self.delegates.insert(index, delegate);
            self.delegators.entry(delegate).or_default().push(index);
        }
        if is_trusted {
            self.trusted.insert(index);
        }
        index
    }

    pub(crate) fn power(&self, index: ElectorIndex) -> Ppb {
        self.power.get(index).unwrap_or_default()
    }

    pub(crate) fn credits(&self, index: ElectorIndex) -> u32 {
        self.credits.get(index).unwrap_or_default()
    }

    pub(crate) fn delegates(&self, index: ElectorIndex) -> bool {
        self.delegates.contains_key(&index)
    }

    pub(crate) fn delegate(&self, index: ElectorIndex) -> Option<ElectorIndex> {
        self.delegates.get(&index).copied()
    }

    pub(crate) fn delegators(&self, index: ElectorIndex) -> &[ElectorIndex] {
        self.delegators.get(&index).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn is_trusted(&self, index: ElectorIndex) -> bool {
        self.trusted.contains(&index)
    }
}

/// A value for each elector. It is stored only once as long as all electors have the same.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ElectorValues<T> {
    Same(Option<T>, usize),
    Each(Vec<T>),
}

impl<T> Default for ElectorValues<T> {
    fn default() -> Self {
        Self::Same(None, 0)
    }
}

impl<T: Copy + PartialEq> ElectorValues<T> {
    const fn len(&self) -> usize {
        match self {
            Self::Same(_, len) => *len,
            Self::Each(all) => all.len(),
        }
    }

    fn push(&mut self, figure: T) {
        match self {
            Self::Same(same, len) if same.is_none_or(|same| same == figure) => {
                *same = Some(figure);
                *len = len.saturating_add(1);
            }
            Self::Same(same, len) => {
                let mut all = vec![same.unwrap_or(figure); *len];
                all.push(figure);
                *self = Self::Each(all);
            }
            Self::Each(all) => all.push(figure),
        }
    }

    fn get(&self, index: ElectorIndex) -> Option<T> {
        let index = usize::try_from(index).ok()?;
        match self {
            Self::Same(same, len) => same.filter(|_| index < *len),
            Self::Each(all) => all.get(index).copied(),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_column_returns_the_stored_values(figures: Vec<bool>, twins in 0usize..8) {
            let figures: Vec<bool> = std::iter::repeat_n(true, twins).chain(figures).collect();
            let mut column = ElectorValues::default();
            figures.iter().for_each(|figure| column.push(*figure));
            prop_assert_eq!(column.len(), figures.len());
            for index in 0..=figures.len() {
                let found = column.get(ElectorIndex::try_from(index).unwrap());
                prop_assert_eq!(found, figures.get(index).copied());
            }
        }
    }
}
