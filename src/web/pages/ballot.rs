//! The form with which a voter answers.

use aegis_answers::proposals::{DocumentOption, Proposal};
use aegis_explain::OptionLabels;
use aegis_ledger::{Method, Terms};

use crate::numbers::Figures;

/// The kind of answer that a voting method expects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BallotKind {
    /// For, against, or abstain.
    Sides,
    /// One option.
    One,
    /// Any number of options.
    Several,
    /// Any number of options that have costs.
    Budget,
    /// A ranking of some options.
    Ranking,
    /// Credits for options or sides.
    Credits,
}

#[derive(Debug)]
pub(super) struct BallotOption {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) cost: Option<u64>,
}

/// Says who can read an answer that this machine encrypts.
const ENCRYPTED_HERE: &str = "Others can see your name and that you voted. Your answer is encrypted on this machine, and \
    only the sum of all answers is decrypted.";
/// Says who can read an answer that a page from a node encrypts.
const ENCRYPTED_IN_BROWSER: &str = "Others can see your name and that you voted. Your browser encrypts your answer, and \
    only the sum of all answers is decrypted. But whoever runs the node that serves this page could change the page and \
    read your answer. If you do not trust them, vote with the program Aegis on your own computer.";

/// Everything that the template of the form needs.
#[derive(Debug)]
pub(super) struct BallotView {
    pub(super) kind: BallotKind,
    pub(super) question: String,
    pub(super) hint: String,
    /// How many options the voter can choose at most.
    pub(super) limit: Option<u32>,
    /// The error if the voter has entered nothing.
    pub(super) if_empty: &'static str,
    pub(super) options: Vec<BallotOption>,
    /// Whether the options are those of the proposal, and not the two sides.
    pub(super) has_options: bool,
    /// Whether a ranking may contain ties.
    pub(super) has_ties: bool,
    pub(super) has_confidence: bool,
    pub(super) credits: u32,
    pub(super) budget: Figures,
    /// Follows each sum. Empty if the author has named none.
    pub(super) currency: String,
    /// The names of the places in a ranking, separated by spaces.
    pub(super) places: String,
    /// Whether the voter can give a reason. In a secret vote, a reason could tell the answer.
    pub(super) has_reason: bool,
    pub(super) is_secret: bool,
    /// Says who can see the ballot.
    pub(super) visibility: &'static str,
}

impl BallotView {
    /// Builds the form for a method. `credits` is the number of credits that the voter has. `is_own` says that the voter's
    /// own machine serves the page.
    pub(super) fn new(proposal: &Proposal, terms: &Terms, credits: u32, is_own: bool) -> Self {
        let labels = OptionLabels::of(proposal);
        let method = Method::ALL
            .into_iter()
            .find(|method| method.as_str() == terms.method);
        let has_options = !proposal.options().is_empty();
        let kind = match method {
            Some(Method::Plurality) => BallotKind::One,
            Some(Method::Approval) => BallotKind::Several,
            Some(Method::Budget) => BallotKind::Budget,
            Some(Method::RankedChoice | Method::Condorcet) => BallotKind::Ranking,
            Some(Method::Quadratic) => BallotKind::Credits,
            _ => BallotKind::Sides,
        };
        let (question, hint, if_empty) = match kind {
            BallotKind::Sides => ("Are you for it?", "", "Choose for, against or abstain."),
            BallotKind::One => ("Choose one", "", "Choose an option."),
            BallotKind::Several => (
                "Choose all that you approve of",
                "",
                "Choose at least one option.",
            ),
            BallotKind::Budget => (
                "What should be funded?",
                "Choose everything that you would pay for.",
                "Choose at least one option.",
            ),
            BallotKind::Ranking => (
                "Rank the options",
                "Begin with the one that you want most. Rank as many as you like.",
                "Rank at least one option.",
            ),
            BallotKind::Credits => (
                "Share your credits",
                "Four times as many credits count twice as much.",
                "Give at least one credit.",
            ),
        };
        let limit = proposal.state.choose();
        let (question, hint) = match (kind, limit) {
            (BallotKind::Budget, Some(limit)) => {
                (question.to_owned(), format!("Choose up to {limit}."))
            }
            (_, Some(limit)) => (format!("Choose up to {limit}"), hint.to_owned()),
            (_, None) => (question.to_owned(), hint.to_owned()),
        };
        let hint = match proposal.state.seats() {
            1 => hint,
            seats => format!("{seats} are elected. {hint}").trim_end().to_owned(),
        };
        let options: Vec<BallotOption> = match has_options {
            true => proposal
                .options()
                .iter()
                .map(|option| BallotOption {
                    id: option.id().to_owned(),
                    name: labels.name(option.id()),
                    cost: match option {
                        DocumentOption::Costly { cost, .. } => Some(*cost),
                        DocumentOption::Named(_) => None,
                    },
                })
                .collect(),
            false => [("for", "For"), ("against", "Against")]
                .map(|(id, name)| BallotOption {
                    id: id.to_owned(),
                    name: name.to_owned(),
                    cost: None,
                })
                .into(),
        };
        Self {
            kind,
            question,
            hint,
            limit,
            if_empty,
            has_options,
            has_ties: method == Some(Method::Condorcet),
            has_confidence: method == Some(Method::ConfidenceWeighted),
            credits,
            budget: Figures::of(terms.budget),
            currency: proposal
                .currency()
                .map(|it| format!("\u{a0}{it}"))
                .unwrap_or_default(),
            places: (1..=options.len())
                .map(ordinal)
                .collect::<Vec<_>>()
                .join(" "),
            options,
            has_reason: !proposal.state.secret,
            is_secret: proposal.state.secret,
            visibility: match proposal.state.hidden {
                _ if proposal.state.secret && is_own => ENCRYPTED_HERE,
                _ if proposal.state.secret => ENCRYPTED_IN_BROWSER,
                true => {
                    "Nobody sees your answer until voting has ended. Then others can see your name, your answer and \
                     your reason."
                }
                false => "Others can see your name, your answer and your reason.",
            },
        }
    }

    /// The form's type, for the script that reads it.
    pub(super) const fn form(&self) -> &'static str {
        match self.kind {
            BallotKind::Sides | BallotKind::One => "one",
            BallotKind::Several | BallotKind::Budget => "several",
            BallotKind::Ranking => "ranking",
            BallotKind::Credits => "credits",
        }
    }

    /// Whether the form needs a button to abstain. The form for two sides has it among its answers.
    pub(super) fn offers_abstention(&self) -> bool {
        self.kind != BallotKind::Sides
    }
}

/// Writes a place, like `1st`.
fn ordinal(place: usize) -> String {
    let ending = match (place % 10, place % 100) {
        (1, rest) if rest != 11 => "st",
        (2, rest) if rest != 12 => "nd",
        (3, rest) if rest != 13 => "rd",
        _ => "th",
    };
    format!("{place}{ending}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_have_the_right_endings() {
        let places = [1, 2, 3, 4, 11, 12, 13, 21, 22, 64].map(ordinal);
        assert_eq!(
            places,
            [
                "1st", "2nd", "3rd", "4th", "11th", "12th", "13th", "21st", "22nd", "64th"
            ]
        );
    }
}
