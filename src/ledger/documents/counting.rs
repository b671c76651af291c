//! The settings of a proposal that change how its ballots are counted.
//!
//! They are part of the document, so every ballot signs them. Released verifiers do not know them, so a vote with any of
//! them has a tally version of its own.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::count::TieRule;
use crate::documents::document::Document;
use crate::refusals::counting::CountingFault;
use crate::refusals::reason::Reason;
use crate::refusals::refusal::Refusal;
use crate::types::kinds::Method;
use crate::types::number::Ratio;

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

    fn changed_fields(&self) -> impl Iterator<Item = (&'static str, Value)> {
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

    /// Checks the settings against the document's method and options.
    ///
    /// # Errors
    /// Returns a refusal that names the first setting that does not fit.
    pub fn check(&self, document: &Document) -> Result<(), Refusal> {
        if document.is_approval()
            && let Some((setting, _)) = self.changed_fields().next()
        {
            return Err(refuse_setting(setting, CountingFault::InApproval));
        }
        let is_budget = document.method == Some(Method::Budget);
        let completion = (self.complete && !is_budget).then_some(CountingFault::CompletionOfMethod);
        let faults = [
            ("seats", self.fault_of_seats(document)),
            ("choose", self.fault_of_limit(document)),
            ("complete", completion),
            ("tie", self.fault_of_tie(document)),
            ("threshold", self.fault_of_threshold(document)),
        ];
        let mut faults = faults.into_iter();
        let first = faults.find_map(|(setting, fault)| Some(refuse_setting(setting, fault?)));
        first.map_or(Ok(()), Err)
    }

    fn fault_of_seats(&self, document: &Document) -> Option<CountingFault> {
        let (seats, options) = (self.seats, document.options.len());
        match document.method {
            _ if seats == 1 => None,
            _ if options == 0 => Some(CountingFault::SeatsWithoutOptions),
            Some(Method::Budget) => Some(CountingFault::SeatsOfBudget),
            _ if is_within(seats, options) => None,
            _ => Some(CountingFault::Seats { seats, options }),
        }
    }

    fn fault_of_limit(&self, document: &Document) -> Option<CountingFault> {
        let (limit, options) = (self.choose?, document.options.len());
        match document.method {
            Some(Method::Approval | Method::Budget) if is_within(limit, options) => None,
            Some(Method::Approval | Method::Budget) => {
                Some(CountingFault::Limit { limit, options })
            }
            _ => Some(CountingFault::LimitOfMethod),
        }
    }

    fn fault_of_tie(&self, document: &Document) -> Option<CountingFault> {
        match document.method {
            _ if self.tie == TieRule::ById => None,
            _ if document.options.is_empty() => Some(CountingFault::TieOfSides),
            Some(Method::Budget) => Some(CountingFault::TieOfBudget),
            _ => None,
        }
    }

    fn fault_of_threshold(&self, document: &Document) -> Option<CountingFault> {
        let threshold = self.threshold?;
        if !document.options.is_empty() {
            Some(CountingFault::ThresholdOfOptions)
        } else if document.threshold.is_some() {
            Some(CountingFault::TwoThresholds)
        } else {
            (!threshold.is_short()).then_some(CountingFault::LongFraction)
        }
    }

    /// Returns the threshold of a vote whose method would have the threshold `least` without these settings.
    pub(crate) fn raise(&self, method: Method, least: Ratio) -> Result<Ratio, Refusal> {
        let fault = match self.threshold {
            None => return Ok(least),
            Some(_) if method == Method::Unanimous => CountingFault::ThresholdOfUnanimous,
            Some(asked) if asked < least => CountingFault::LowerThreshold { least, asked },
            Some(asked) => return Ok(asked),
        };
        Err(refuse_setting("threshold", fault))
    }
}

fn is_within(number: u32, options: usize) -> bool {
    usize::try_from(number).is_ok_and(|number| (1..=options).contains(&number))
}

fn refuse_setting(setting: &str, fault: CountingFault) -> Refusal {
    let field = format!("metadata.aegis.{setting}");
    Refusal::invalid(&field, Reason::Counting(fault))
}
