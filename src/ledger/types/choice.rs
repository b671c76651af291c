//! The content of a ballot.

use aegis_words::words;
use serde::{Deserialize, Serialize, Serializer};

use crate::types::OptionId;

/// The maximum number of options that a proposal can have.
pub const OPTIONS_MAX: usize = 64;

/// The position of an option in the proposal's list of options, which is sorted by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct OptionNo(pub u8);

impl OptionNo {
    /// Iterates over the option numbers of a proposal with `options` options.
    pub(crate) fn all(options: usize) -> impl Iterator<Item = Self> {
        (0..=u8::MAX).take(options.min(OPTIONS_MAX)).map(Self)
    }

    pub(crate) fn index(self) -> usize {
        usize::from(self.0)
    }

    /// The option's bit in a set of options. It is 0 for numbers from [`OPTIONS_MAX`] on.
    pub(crate) fn bit(self) -> u64 {
        1_u64.checked_shl(u32::from(self.0)).unwrap_or(0)
    }
}

words! {
    /// An answer to a yes-or-no question.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Choice {
        For = "for",
        Against = "against",
        /// Takes part, but takes no side.
        Abstain = "abstain",
    }
}

impl Choice {
    /// Parses `for`, `against`, `abstain` and the synonyms `approve` and `reject`.
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "for" | "approve" => Some(Self::For),
            "against" | "reject" => Some(Self::Against),
            "abstain" => Some(Self::Abstain),
            _ => None,
        }
    }
}

/// The content of a ballot. Options are given by their numbers, and lists of them are sorted, so ballots with the same
/// content compare equal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Marks {
    /// A side, where the method has two sides. Any method also accepts `Abstain`.
    Side(Choice),
    /// A side and the credits spent on it.
    Credits(Choice, u32),
    /// The options that the voter approves of; exactly one where each voter has one vote.
    Approved(Vec<OptionNo>),
    /// Options from best to worst.
    Ranked(Ranking),
    /// The credits that the voter spends on each option.
    Allocated(Vec<(OptionNo, u32)>),
    /// The answer is hidden until voting ends.
    Hidden,
    /// The answer is encrypted, and nobody will ever decrypt this ballot alone.
    Encrypted,
}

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
    pub fn options(&self) -> &[OptionNo] {
        &self.options
    }

    /// The options of each rank, best first.
    pub fn ranks(&self) -> impl Iterator<Item = &[OptionNo]> {
        self.options.chunk_by(|_, next| self.equal & next.bit() != 0)
    }
}

impl From<Vec<Vec<OptionNo>>> for Ranking {
    fn from(ranks: Vec<Vec<OptionNo>>) -> Self {
        let equal = ranks.iter().flat_map(|rank| rank.iter().skip(1));
        Self { equal: equal.fold(0, |bits, option| bits | option.bit()), options: ranks.concat().into() }
    }
}

impl Serialize for Ranking {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.ranks().collect::<Vec<_>>().serialize(serializer)
    }
}

/// An option of a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alternative {
    pub id: OptionId,
    /// The part of the budget that the option needs; 0 if the proposal has no budget.
    pub cost: u64,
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
