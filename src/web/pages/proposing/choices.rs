//! The choices in the form for a proposal: each value, and the words for it.
//!
//! The page on which an author checks a proposal uses the same words. `scripts/settings.js` knows them too, so that it
//! can tell whether this page says what is signed.

use aegis_explain::time::duration;

pub(in crate::pages) type Choices = &'static [(&'static str, &'static str)];

/// The kinds of answers.
pub(in crate::pages) const KINDS: Choices = &[
    ("sides", "For or against"),
    ("plurality", "Choose one option"),
    ("approval", "Choose several options"),
    ("ranking", "Rank options"),
    ("quadratic", "Share credits between options"),
    ("budget", "Share a budget between options"),
];

/// The methods for a vote between for and against.
pub(super) const MAJORITIES: Choices = &[
    ("", "The usual rule"),
    ("simple_majority", "A simple majority"),
    ("super_majority", "At least two thirds"),
    ("unanimous", "Everybody must agree"),
    ("confidence_weighted", "Surer votes count more"),
    ("quadratic", "Voters spend credits"),
];

pub(super) const RANKINGS: Choices = &[
    ("ranked_choice", "The weakest drops out in turn"),
    ("condorcet", "The winner beats each other one"),
];

/// The methods that follow from the kind of answer.
pub(super) const OTHER_METHODS: Choices = &[
    ("plurality", "The most votes win"),
    ("approval", "The most approvals win"),
    ("budget", "Each voter has an equal share"),
];

/// What a tie between options means.
pub(super) const TIES: Choices = &[
    ("undecided", "A tie decides nothing"),
    ("by_id", "The one listed first wins"),
];

pub(super) const CATEGORIES: Choices = &[
    ("", "Ordinary"),
    ("significant", "Significant"),
    ("critical", "Critical"),
];

pub(super) const RESULTS: Choices = &[
    ("", "Visible at once"),
    ("at_end", "Hidden until voting ends"),
    ("secret", "Secret"),
];

/// In a meeting, the answers are hidden unless the author says otherwise.
pub(super) const RESULTS_IN_MEETING: Choices = &[
    ("at_end", "Hidden until voting ends"),
    ("secret", "Secret"),
    ("always", "Visible at once"),
];

/// The last one needs a meeting.
pub(super) const NEEDS: Choices = &[
    ("", "The usual rule"),
    ("absolute", "More than half of the votes"),
    ("present", "A majority of all who are present"),
];

pub(super) const STARTS: Choices = &[
    ("", "At once"),
    ("later", "At a time that I choose"),
    ("draft", "When I open it"),
];

/// The units of the time between the votes of a series.
pub(super) const UNITS: Choices = &[
    ("months", "months"),
    ("weeks", "weeks"),
    ("days", "days"),
    ("hours", "hours"),
    ("minutes", "minutes"),
];

const DAY_S: u64 = 86_400;
/// The lengths of the voting period that the form offers, in days.
const PERIODS: [u64; 6] = [1, 2, 3, 7, 14, 30];
pub(super) const USUAL_PERIOD_S: u64 = 7 * DAY_S;
/// The value of the period if the author gives the time at which voting ends.
pub(in crate::pages) const UNTIL: &str = "until";

pub(super) fn words(choices: Choices, value: &str) -> Option<&'static str> {
    let found = choices.iter().find(|(known, _)| *known == value);
    found.map(|(_, words)| *words)
}

/// The periods to choose from, in seconds. A copy of a proposal can have one of its own.
pub(in crate::pages) fn periods(chosen: Option<u64>) -> Vec<(String, String)> {
    let offered = PERIODS.map(|days| days * DAY_S).into_iter().chain(chosen);
    let offered = std::collections::BTreeSet::from_iter(offered).into_iter();
    let offered = offered.map(|seconds| (seconds.to_string(), duration(seconds)));
    let until = (UNTIL.to_owned(), "Until a time that I choose".to_owned());
    offered.chain([until]).collect()
}

/// Writes a number with a unit, which is given in the plural.
pub(in crate::pages) fn counted(count: u64, units: &str) -> String {
    match count {
        1 => format!("1 {}", units.trim_end_matches('s')),
        _ => format!("{count} {units}"),
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::Method;

    use super::*;

    #[test]
    fn the_script_knows_the_same_words() {
        let script = include_str!("../../scripts/settings.js");
        let choices = [
            MAJORITIES,
            RANKINGS,
            OTHER_METHODS,
            TIES,
            CATEGORIES,
            RESULTS,
        ]
        .concat();
        for (value, words) in choices.iter().filter(|(value, _)| !value.is_empty()) {
            assert!(script.contains(&format!("{value}: '{words}'")), "{value}");
        }
        for method in Method::ALL {
            assert!(choices.iter().any(|(value, _)| *value == method.as_str()));
        }
    }
}
