//! The content of a ranked ballot.

use serde::{Deserialize, Serialize, Serializer};

use crate::types::choice::OptionNo;

/// Options from best to worst, some of which can rank equally. It is stored as a list of ranks.
///
/// An open vote can hold a million rankings in memory, so each needs only one allocation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(from = "Vec<Vec<OptionNo>>")]
pub struct Ranking {
    options: Box<[OptionNo]>,
    /// A bit for each option that has the same rank as the one before it.
    equal: u64,
}

impl Ranking {
    /// All ranked options, best first.
    #[must_use]
    pub fn options(&self) -> &[OptionNo] {
        &self.options
    }

    /// The options of each rank, best first.
    pub fn ranks(&self) -> impl Iterator<Item = &[OptionNo]> {
        self.options
            .chunk_by(|_, next| self.equal & next.bit() != 0)
    }
}

impl From<Vec<Vec<OptionNo>>> for Ranking {
    fn from(ranks: Vec<Vec<OptionNo>>) -> Self {
        let equal = ranks.iter().flat_map(|rank| rank.iter().skip(1));
        Self {
            equal: equal.fold(0, |bits, option| bits | option.bit()),
            options: ranks.concat().into(),
        }
    }
}

impl Serialize for Ranking {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.ranks().collect::<Vec<_>>().serialize(serializer)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::types::codec;

    proptest! {
        #[test]
        fn a_ranking_is_stored_as_its_ranks(
            options in Just(OptionNo::all(64).collect::<Vec<_>>()).prop_shuffle(),
            sizes in proptest::collection::vec(1..5_usize, 0..=16),
        ) {
            let mut options = options.into_iter();
            let ranks: Vec<Vec<_>> =
                sizes.iter().map(|size| options.by_ref().take(*size).collect()).collect();
            let ranking = Ranking::from(ranks.clone());
            prop_assert_eq!(ranking.options(), ranks.concat());
            let bytes = codec::encode(&ranks, 0);
            prop_assert_eq!(&codec::encode(&ranking, 0), &bytes);
            prop_assert_eq!(codec::decode(&bytes, "ranking"), Ok(ranking));
        }
    }
}
