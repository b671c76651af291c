//! The choices in the form for a proposal: each value, and the words for it.
//!
//! The page on which an author checks a proposal uses the same words. `scripts/settings.js` names the same messages, so that
//! it can tell whether this page says what is signed.

use aegis_explain::time::duration;
use aegis_language::{Text, t};

pub(in crate::pages) type Choices = &'static [(&'static str, fn() -> Text)];

/// The kinds of answers.
pub(in crate::pages) const KINDS: Choices = &[
    ("sides", || t!("setting-against")),
    ("plurality", || t!("setting-choose-one-option")),
    ("approval", || t!("setting-choose-several-options")),
    ("ranking", || t!("setting-rank-options")),
    ("quadratic", || t!("setting-share-credits-between-options")),
    ("budget", || t!("setting-share-budget-between-options")),
];

/// The methods for a vote between for and against.
pub(super) const MAJORITIES: Choices = &[
    ("", || t!("setting-usual-rule")),
    ("simple_majority", || t!("setting-simple-majority")),
    ("super_majority", || t!("setting-least-two-thirds")),
    ("unanimous", || t!("setting-everybody-must-agree")),
    ("confidence_weighted", || t!("setting-surer-votes-count-more")),
    ("quadratic", || t!("setting-voters-spend-credits")),
];

pub(super) const RANKINGS: Choices =
    &[("ranked_choice", || t!("setting-weakest-drops-out-turn")), ("condorcet", || t!("setting-winner-beats-each"))];

/// The methods that follow from the kind of answer.
pub(super) const OTHER_METHODS: Choices = &[
    ("plurality", || t!("setting-most-votes-win")),
    ("approval", || t!("setting-most-approvals-win")),
    ("budget", || t!("setting-each-voter-equal-share")),
];

/// What a tie between options means.
pub(super) const TIES: Choices =
    &[("undecided", || t!("setting-tie-decides-nothing")), ("by_id", || t!("setting-one-listed-first-wins"))];

pub(super) const CATEGORIES: Choices = &[
    ("", || t!("setting-ordinary")),
    ("significant", || t!("setting-significant")),
    ("critical", || t!("setting-critical")),
];

pub(super) const RESULTS: Choices = &[
    ("", || t!("setting-visible-once")),
    ("at_end", || t!("setting-hidden-until-voting-ends")),
    ("secret", || t!("setting-secret")),
];

/// In a meeting, the answers are hidden unless the author says otherwise.
pub(super) const RESULTS_IN_MEETING: Choices = &[
    ("at_end", || t!("setting-hidden-until-voting-ends")),
    ("secret", || t!("setting-secret")),
    ("always", || t!("setting-visible-once")),
];

/// The last one needs a meeting.
pub(super) const NEEDS: Choices = &[
    ("", || t!("setting-usual-rule")),
    ("absolute", || t!("setting-more-than-half-votes")),
    ("present", || t!("setting-majority-all-who-present")),
];

pub(super) const STARTS: Choices =
    &[("", || t!("setting-once")), ("later", || t!("setting-time-i-choose")), ("draft", || t!("setting-when-i-open"))];

/// The units of the time between the votes of a series.
pub(super) const UNITS: Choices = &[
    ("months", || t!("setting-unit-months")),
    ("weeks", || t!("setting-unit-weeks")),
    ("days", || t!("setting-unit-days")),
    ("hours", || t!("setting-unit-hours")),
    ("minutes", || t!("setting-unit-minutes")),
];

const DAY_S: u64 = 86_400;
/// The lengths of the voting period that the form offers, in days.
const PERIODS: [u64; 6] = [1, 2, 3, 7, 14, 30];
pub(super) const USUAL_PERIOD_S: u64 = 7 * DAY_S;
/// The value of the period if the author gives the time at which voting ends.
pub(in crate::pages) const UNTIL: &str = "until";

pub(super) fn words(choices: Choices, value: &str) -> Option<Text> {
    let found = choices.iter().find(|(known, _)| *known == value);
    found.map(|(_, words)| words())
}

pub(super) fn listed(choices: Choices) -> Vec<(&'static str, Text)> {
    choices.iter().map(|(value, words)| (*value, words())).collect()
}

/// The periods to choose from, in seconds. A copy of a proposal can have one of its own.
pub(in crate::pages) fn periods(chosen: Option<u64>) -> Vec<(String, Text)> {
    let offered = PERIODS.map(|days| days * DAY_S).into_iter().chain(chosen);
    let offered = std::collections::BTreeSet::from_iter(offered).into_iter();
    let offered = offered.map(|seconds| (seconds.to_string(), duration(seconds)));
    let until = (UNTIL.to_owned(), t!("setting-until-time-i-choose"));
    offered.chain([until]).collect()
}

/// Writes a number of one of the [`UNITS`].
pub(super) fn counted(count: u64, unit: &str) -> Option<Text> {
    Some(match unit {
        "months" => t!("time-months", count),
        "weeks" => t!("time-weeks", count),
        "days" => t!("time-days", count),
        "hours" => t!("time-hours", count),
        "minutes" => t!("time-minutes", count),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use aegis_language::Language;
    use aegis_ledger::Method;

    use super::*;

    /// A script compares the shown settings with the signed ones by their words.
    #[test]
    fn no_two_values_of_a_setting_have_the_same_words() {
        let merged = |lists: &[Choices]| {
            let choices = lists.iter().flat_map(|list| listed(list));
            Vec::from_iter(choices.map(|(value, words)| (value.to_owned(), words)))
        };
        let mut settings = Vec::from([KINDS, TIES, CATEGORIES, NEEDS, STARTS, UNITS].map(|list| merged(&[list])));
        settings.push(merged(&[MAJORITIES, RANKINGS, OTHER_METHODS]));
        let mut results = merged(&[RESULTS, RESULTS_IN_MEETING]);
        // Outside of meetings, `always` applies without a setting.
        results.iter_mut().filter(|(value, _)| value.is_empty()).for_each(|(value, _)| value.push_str("always"));
        settings.extend([results, periods(None)]);
        let counts = UNITS.iter().flat_map(|(unit, _)| {
            (1..=120).map(move |count| (format!("{count} {unit}"), counted(count, unit).unwrap()))
        });
        let seconds = (1..60).map(|count| (format!("{count} seconds"), duration(count)));
        settings.push(counts.chain(seconds).collect());
        for language in Language::all() {
            for setting in &settings {
                let mut values = BTreeMap::new();
                for (value, words) in setting {
                    let words = words.in_language(language);
                    let first = *values.entry(words.clone()).or_insert(value);
                    assert_eq!(first, value, "{}: {words}", language.tag());
                }
            }
        }
    }

    #[test]
    fn the_script_knows_the_same_words() {
        let script = include_str!("../../scripts/settings.js");
        let choices = [MAJORITIES, RANKINGS, OTHER_METHODS, TIES, CATEGORIES, RESULTS].concat();
        for (value, words) in choices.iter().filter(|(value, _)| !value.is_empty()) {
            let (_, rest) = script.split_once(&format!(" {value}: say('")).expect(value);
            let (id, _) = rest.split_once('\'').unwrap();
            assert_eq!(Text::message(id).to_string(), words().to_string());
        }
        for method in Method::ALL {
            assert!(choices.iter().any(|(value, _)| *value == method.as_str()));
        }
    }
}
