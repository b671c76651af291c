//! The form with which a voter answers.

use std::collections::BTreeMap;

use aegis_answers::proposals::{DocumentOption, Proposal};
use aegis_answers::votes::VoteEntry;
use aegis_explain::OptionLabels;
use aegis_language::{Language, Text, ToText, t};
use aegis_ledger::{Method, Rank, Terms};

use crate::numbers::figure;
use crate::shell::Shell;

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
    pub(super) name: Text,
    /// Translates the label of "None of these", if it is signed in another language.
    pub(super) gloss: Text,
    pub(super) cost: Option<u64>,
}

/// The reader's last ballot, with which the form begins.
#[derive(Debug, Default)]
pub(super) struct EarlierAnswer {
    /// The vote's id. Empty if the reader has not voted.
    pub(super) vote: String,
    pub(super) reason: String,
    chosen: Vec<String>,
    ranking: Vec<Vec<String>>,
    credits: BTreeMap<String, u32>,
    confidence_percent: Option<u64>,
}

impl From<&VoteEntry> for EarlierAnswer {
    fn from(vote: &VoteEntry) -> Self {
        let ranks = vote.ranking.iter().flatten().map(|rank| match rank {
            Rank::One(id) => vec![id.clone()],
            Rank::Equal(ids) => ids.clone(),
        });
        Self {
            vote: vote.vote_id.to_string(),
            reason: vote.justification.clone().unwrap_or_default(),
            chosen: vote.approvals.iter().flatten().chain(&vote.vote).cloned().collect(),
            ranking: ranks.collect(),
            credits: vote.allocation.clone().unwrap_or_default(),
            confidence_percent: Some(vote.confidence.0.0 / 10_000_000),
        }
    }
}

impl EarlierAnswer {
    pub(super) fn has(&self, option: &str) -> bool {
        self.chosen.iter().any(|id| id == option)
    }

    pub(super) fn ranking_json(&self) -> String {
        serde_json::json!(self.ranking).to_string()
    }

    /// Empty if the option is not ranked.
    pub(super) fn place_of(&self, option: &str) -> String {
        let index = self.ranking.iter().position(|ids| ids.iter().any(|id| id == option));
        index.map(|index| (index + 1).to_string()).unwrap_or_default()
    }

    pub(super) fn credits_for(&self, option: &str) -> u32 {
        self.credits.get(option).copied().unwrap_or(0)
    }

    pub(super) fn confidence(&self) -> u64 {
        self.confidence_percent.unwrap_or(75)
    }
}

/// Everything that the template of the form needs.
#[derive(Debug)]
pub(super) struct BallotView {
    pub(super) kind: BallotKind,
    pub(super) earlier: EarlierAnswer,
    pub(super) question: Text,
    pub(super) hint: Text,
    /// How many options the voter can choose at most.
    pub(super) limit: Option<u32>,
    /// The error if the voter has entered nothing.
    pub(super) if_empty: Text,
    pub(super) options: Vec<BallotOption>,
    /// Whether the options are those of the proposal, and not the two sides.
    pub(super) has_options: bool,
    /// Whether a ranking may contain ties.
    pub(super) has_ties: bool,
    pub(super) has_confidence: bool,
    pub(super) credits: u32,
    pub(super) budget: Text,
    /// Follows each sum. Empty if the author has named none.
    pub(super) currency: String,
    /// The names of the places in a ranking, separated by spaces.
    pub(super) places: Text,
    /// Whether the voter can give a reason. In a secret vote, a reason could tell the answer.
    pub(super) has_reason: bool,
    pub(super) is_secret: bool,
    /// Says who can see the ballot.
    pub(super) visibility: Text,
}

impl BallotView {
    /// Builds the form for a method. `credits` is the number of credits that the voter has.
    pub(super) fn new(proposal: &Proposal, terms: &Terms, credits: u32, earlier: EarlierAnswer, shell: &Shell) -> Self {
        let is_own = shell.signs;
        let none_in = |language| t!("ballot-none-label").in_language(language);
        let is_foreign_none =
            |label: &str| label != none_in(shell.language) && Language::all().any(|it| label == none_in(it));
        let labels = OptionLabels::of(proposal);
        let method = Method::from_word(&terms.method);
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
            BallotKind::Sides => (t!("ballot-you"), Text::default(), t!("ballot-choose-against-abstain")),
            BallotKind::One => (t!("ballot-choose-one"), Text::default(), t!("ballot-choose-option")),
            BallotKind::Several => {
                (t!("ballot-choose-all-you-approve"), Text::default(), t!("ballot-choose-least-one-option"))
            }
            BallotKind::Budget => (
                t!("ballot-what-should-funded"),
                t!("ballot-choose-everything-you"),
                t!("ballot-choose-least-one-option"),
            ),
            BallotKind::Ranking => {
                (t!("ballot-rank-options"), t!("ballot-begin-one-you"), t!("ballot-rank-least-one-option"))
            }
            BallotKind::Credits => {
                (t!("ballot-share-your-credits"), t!("ballot-four-times-many"), t!("ballot-give-least-one-credit"))
            }
        };
        let limit = proposal.state.choose();
        let (question, hint) = match (kind, limit) {
            (BallotKind::Budget, Some(limit)) => (question, t!("ballot-choose-up", limit)),
            (_, Some(limit)) => (t!("ballot-choose-up-to-limit", limit), hint),
            (_, None) => (question, hint),
        };
        let hint = match proposal.state.seats() {
            1 => hint,
            seats => Text::paragraph([t!("ballot-elected", seats), hint]),
        };
        let options: Vec<BallotOption> = if has_options {
            proposal
                .options()
                .iter()
                .map(|option| BallotOption {
                    id: option.id().to_owned(),
                    name: labels.name(option.id()).to_text(),
                    gloss: if labels.label(option.id()).is_some_and(is_foreign_none) {
                        t!("ballot-none-of-these")
                    } else {
                        Text::default()
                    },
                    cost: match option {
                        DocumentOption::Costly { cost, .. } => Some(*cost),
                        DocumentOption::Named(_) => None,
                    },
                })
                .collect()
        } else {
            [("for", t!("side-for")), ("against", t!("side-against"))]
                .map(|(id, name)| BallotOption { id: id.to_owned(), name, gloss: Text::default(), cost: None })
                .into()
        };
        Self {
            kind,
            earlier,
            question,
            hint,
            limit,
            if_empty,
            has_options,
            has_ties: method == Some(Method::Condorcet),
            has_confidence: method == Some(Method::ConfidenceWeighted),
            credits,
            budget: figure(terms.budget),
            currency: proposal.currency().map(|it| format!("\u{a0}{it}")).unwrap_or_default(),
            places: Text::paragraph((1..=options.len()).map(Self::place)),
            options,
            has_reason: !proposal.state.secret,
            is_secret: proposal.state.secret,
            visibility: match proposal.state.hidden {
                _ if proposal.state.secret && is_own => t!("ballot-others-can-see"),
                _ if proposal.state.secret => t!("ballot-others-can-see-your"),
                true => {
                    t!("ballot-nobody-sees-your")
                }
                false => t!("ballot-others-can-see-your-name"),
            },
        }
    }

    /// Names a place in a ranking.
    pub(super) fn place(place: usize) -> Text {
        Text::english_or(ordinal(place), t!("ballot-rank", place))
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
        assert_eq!(places, ["1st", "2nd", "3rd", "4th", "11th", "12th", "13th", "21st", "22nd", "64th"]);
    }
}
