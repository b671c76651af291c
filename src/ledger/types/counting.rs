//! The settings of a proposal that change how its ballots are counted.
//!
//! They are part of the document, so every ballot signs them. Released verifiers do not know them, so a vote with any of
//! them has a tally version of its own.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::types::number::Ratio;

/// What a tie for the last seat means.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TieRule {
    /// The order of the ids decides.
    #[default]
    ById,
    /// None of the tied options wins.
    Undecided,
}

impl TieRule {
    /// The name in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ById => "by_id",
            Self::Undecided => "undecided",
        }
    }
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
        }
    }
}

impl CountingSettings {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Returns the settings that differ from the defaults, as fields of `metadata.aegis`.
    #[must_use]
    pub fn to_json(&self) -> Map<String, Value> {
        let fields = self.changed_fields();
        fields
            .map(|(name, value)| (name.to_owned(), value))
            .collect()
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
        ];
        let fields = fields.into_iter();
        fields.filter_map(|(name, value)| Some((name, value?)))
    }
}
