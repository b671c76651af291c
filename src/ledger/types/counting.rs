//! The settings of a proposal that change how its ballots are counted.
//!
//! They are part of the document, so every ballot signs them. Released verifiers do not know them, so a vote with any of
//! them has a tally version of its own.

use aegis_crypto::Digest;
use aegis_words::words;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::types::Ratio;

words! {
    /// What a tie for the last seat means.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum TieRule {
        /// The order of the ids decides.
        #[default]
        ById = "by_id",
        /// None of the tied options wins.
        Undecided = "undecided",
    }
}

/// The id of the option "none of these".
pub const NONE_OPTION: &str = "none";

words! {
    /// The voters of whom a winner needs a majority.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Majority {
        /// Those who have voted for an option.
        Absolute = "absolute",
        /// All who were present or represented when a meeting opened the vote, and all who have voted.
        Present = "present",
    }
}

/// The versions of the setting `majority: present`. They differ only at a threshold of one half.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentRule {
    /// Applies to votes that opened at level 7.
    HalfIsEnough,
    MoreThanHalf,
}

/// The counting settings of level 7.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaterCounting {
    /// The id of the meeting in which the vote takes place.
    pub meeting: Option<Digest>,
    pub majority: Option<Majority>,
    /// Whether seats stay empty once the option [`NONE_OPTION`] wins one.
    pub none_of_these: bool,
}

/// How the ballots of a proposal are counted. In JSON, these are fields of `metadata.aegis`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountingSettings {
    /// The number of options that win.
    pub seats: u32,
    /// The greatest number of options that a ballot can approve.
    pub choose: Option<u32>,
    /// Whether the shares of a budget are raised to spend more of it.
    pub complete: bool,
    pub tie: TieRule,
    /// The share that `for` must reach, if the author has raised it.
    pub threshold: Option<Ratio>,
    /// The share of the absent electors' power that counts as `against`.
    pub absent: Option<Ratio>,
    /// The time for which a standing vote must be passing, in seconds.
    pub hold_s: Option<u64>,
    #[serde(skip)]
    pub later: LaterCounting,
}

impl Default for CountingSettings {
    fn default() -> Self {
        Self {
            seats: 1,
            choose: None,
            complete: false,
            tie: TieRule::ById,
            threshold: None,
            absent: None,
            hold_s: None,
            later: LaterCounting::default(),
        }
    }
}

impl CountingSettings {
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Returns the settings that differ from the defaults, as fields of `metadata.aegis`.
    pub fn to_json(&self) -> Map<String, Value> {
        let fields = self.changed_fields();
        fields.map(|(name, value)| (name.to_owned(), value)).collect()
    }

    pub(crate) fn changed_fields(&self) -> impl Iterator<Item = (&'static str, Value)> {
        let text = |ratio: Ratio| Value::from(ratio.to_string());
        let is_undecided = self.tie == TieRule::Undecided;
        let fields = [
            ("seats", (self.seats != 1).then(|| self.seats.into())),
            ("choose", self.choose.map(Value::from)),
            ("complete", self.complete.then_some(Value::Bool(true))),
            ("tie", is_undecided.then(|| self.tie.as_str().into())),
            ("threshold", self.threshold.map(text)),
            ("absent", self.absent.map(text)),
            ("hold_s", self.hold_s.map(Value::from)),
            ("meeting", self.later.meeting.map(|id| id.to_string().into())),
            ("majority", self.later.majority.map(|it| it.as_str().into())),
            ("none_of_these", self.later.none_of_these.then_some(Value::Bool(true))),
        ];
        fields.into_iter().filter_map(|(name, value)| Some((name, value?)))
    }
}
