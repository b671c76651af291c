//! Adds the fields without which a vote could have another result than its author and its voters expect.
//!
//! A missing field keeps its meaning for good, since verifiers compute the defaults. So these fields are written into a
//! document before it is signed.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};

use super::OpeningRules;
use super::threshold::THRESHOLD_ROUNDS_MAX;
use crate::documents::{Document, ProposalSettings};
use crate::rules::Policy;
use crate::types::{Category, Level, Method, Ratio, TieRule};

type Members = BTreeMap<String, Box<RawValue>>;

/// The fields that a document lacks, with their values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MissingFields {
    pub threshold: Option<Ratio>,
    pub max_rounds: Option<u32>,
    pub tie: Option<TieRule>,
}

impl Document {
    /// Returns false if the document lacks nothing, whatever the policy is.
    pub fn may_lack_fields(&self) -> bool {
        self.may_lose_threshold() || self.lacks_tie()
    }

    /// The defaults of the author's method may be too weak for the category, or for the author's threshold.
    fn may_lose_threshold(&self) -> bool {
        (self.category > Category::Standard || self.threshold.is_some())
            && self.method == Some(Method::ConfidenceWeighted)
    }

    fn lacks_tie(&self) -> bool {
        if self.options.is_empty() || self.method == Some(Method::Budget) {
            return false;
        }
        // A federation's body has its own rule for ties.
        let settings = self.settings.as_deref();
        ProposalSettings::read(settings, Level::LATEST).is_ok_and(|it| it.signer.is_none())
            && members(settings).is_some_and(|it| !it.contains_key("tie"))
    }

    /// Returns the threshold that a policy needs, the number of rounds in which a threshold holds, and the rule for ties,
    /// unless the author has chosen them.
    pub fn missing_fields(&self, policy: &Policy) -> MissingFields {
        let tie = self.lacks_tie().then_some(TieRule::Undecided);
        // The ledger refuses a document that has no rules, and says why.
        let Some(rules) = OpeningRules::of(policy, self, Level::LATEST).ok().filter(|_| self.may_lose_threshold())
        else {
            return MissingFields { tie, ..MissingFields::default() };
        };
        let is_protected = self.category > Category::Standard;
        let lacks_threshold = is_protected && self.threshold.is_none() && rules.threshold < policy.threshold;
        // Above the category `standard`, fewer rounds must not leave more to an arbiter.
        let keeps_own_threshold = self.threshold.is_some() && !(is_protected && policy.arbiter.is_some());
        let has_majority_round = rules.max_rounds > THRESHOLD_ROUNDS_MAX;
        let lacks_rounds = self.max_rounds.is_none()
            && ((keeps_own_threshold && has_majority_round) || (is_protected && rules.adds_majority_round_to(policy)));
        MissingFields {
            threshold: lacks_threshold.then_some(policy.threshold),
            max_rounds: lacks_rounds.then_some(THRESHOLD_ROUNDS_MAX),
            tie,
        }
    }

    /// Adds the [missing fields](Self::missing_fields) to `text`, from which this document was read. The result is canonical
    /// if `text` was.
    pub fn completed(&self, text: &str, policy: &Policy) -> String {
        let MissingFields { threshold, max_rounds, tie } = self.missing_fields(policy);
        let fields = [
            (&["consensus_threshold"][..], threshold.map(raw)),
            (&["max_rounds"], max_rounds.map(raw)),
            (&["metadata", "aegis", "tie"], tie.map(raw)),
        ];
        fields.into_iter().fold(text.to_owned(), |text, (path, value)| {
            value.and_then(|value| with_value(Some(&text), path, value)).map_or(text, |it| it.get().to_owned())
        })
    }
}

/// Returns `None` if the text is neither absent, `null` nor an object.
fn members(object: Option<&str>) -> Option<Members> {
    serde_json::from_str::<Option<Members>>(object.unwrap_or("null")).ok().map(Option::unwrap_or_default)
}

fn with_value(object: Option<&str>, path: &[&str], value: Box<RawValue>) -> Option<Box<RawValue>> {
    let Some((name, rest)) = path.split_first() else {
        return Some(value);
    };
    let mut members = members(object)?;
    let inner = with_value(members.get(*name).map(|it| it.get()), rest, value)?;
    members.insert((*name).to_owned(), inner);
    Some(raw(members))
}

fn raw(value: impl Serialize) -> Box<RawValue> {
    to_raw_value(&value).expect("numbers, words and JSON texts are JSON")
}
