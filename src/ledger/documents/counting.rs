//! Checks the counting settings of a proposal against its document.

use crate::documents::Document;
use crate::refusals::{CountingFault, Reason, Refusal};
use crate::types::{CountingSettings, Majority, Method, NONE_OPTION, Ratio, TieRule};

impl CountingSettings {
    /// Checks the settings against the document's method and options.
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
            ("majority", self.fault_of_majority(document)),
            ("none_of_these", self.fault_of_none(document)),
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
            Some(Method::Approval | Method::Budget) => Some(CountingFault::Limit { limit, options }),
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

    fn fault_of_majority(&self, document: &Document) -> Option<CountingFault> {
        let has_options = !document.options.is_empty();
        let has_totals = matches!(document.method, Some(Method::Plurality | Method::Approval));
        match self.later.majority? {
            _ if has_options && !has_totals => Some(CountingFault::MajorityOfMethod),
            Majority::Absolute => (!has_options).then_some(CountingFault::MajorityOfSides),
            Majority::Present if self.later.meeting.is_none() => Some(CountingFault::PresentOutsideMeeting),
            Majority::Present => self.absent.map(|_| CountingFault::PresentAndAbsent),
        }
    }

    fn fault_of_none(&self, document: &Document) -> Option<CountingFault> {
        let has_none = document.options.iter().any(|option| option.id.as_str() == NONE_OPTION);
        let is_election = has_none && document.method != Some(Method::Budget);
        (self.later.none_of_these && !is_election).then_some(CountingFault::NoneMissing)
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
