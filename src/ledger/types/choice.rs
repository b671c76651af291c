//! The content of a ballot.

use serde::{Deserialize, Serialize};

use crate::types::ids::OptionId;
use crate::types::ranking::Ranking;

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

/// An answer to a yes-or-no question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Choice {
    For,
    Against,
    /// Takes part, but takes no side.
    Abstain,
}

impl Choice {
    pub const ALL: [Self; 3] = [Self::For, Self::Against, Self::Abstain];

    /// Parses `for`, `against`, `abstain` and the synonyms `approve` and `reject`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "for" | "approve" => Some(Self::For),
            "against" | "reject" => Some(Self::Against),
            "abstain" => Some(Self::Abstain),
            _ => None,
        }
    }

    /// The name in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::For => "for",
            Self::Against => "against",
            Self::Abstain => "abstain",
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

/// An option of a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alternative {
    pub id: OptionId,
    /// The part of the budget that the option needs; 0 if the proposal has no budget.
    pub cost: u64,
}
