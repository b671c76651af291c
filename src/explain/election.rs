//! Says who has won a vote between options, and who was tied. Every place that names a winner uses these words.

use aegis_answers::proposals::Proposal;
use aegis_ledger::{Method, TieRule, Winners};

use crate::labels::OptionLabels;
use crate::sentence::joined;

/// The winners of a vote, by name. Names are other people's text: remove control characters before you print them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionOutcome {
    seats: usize,
    elected: Vec<String>,
    tied: Vec<String>,
    /// Those of the tied options that have a seat by the rule for ties. Empty if a tie decides nothing.
    favoured: Vec<String>,
    /// The reason for seats that stay empty without a tie.
    vacancy: String,
}

impl ElectionOutcome {
    /// Returns `None` if no option is elected or tied.
    pub fn new<T: PartialEq>(
        seats: u32,
        winners: &Winners<T>,
        name: impl Fn(&T) -> String,
    ) -> Option<Self> {
        let Winners { elected, tied } = winners;
        let favoured = elected.iter().filter(|option| tied.contains(option));
        (!elected.is_empty() || !tied.is_empty()).then(|| Self {
            seats: seats as usize,
            elected: elected.iter().map(&name).collect(),
            tied: tied.iter().map(&name).collect(),
            favoured: favoured.map(&name).collect(),
            vacancy: "no other option has a vote".to_owned(),
        })
    }

    pub(crate) fn with_vacancy(self, vacancy: String) -> Self {
        Self { vacancy, ..self }
    }

    /// Explains empty seats with the settings of the election.
    pub(crate) fn with_reason(self, lacks_majority: bool, has_none: bool) -> Self {
        match (lacks_majority, has_none) {
            (true, _) => {
                self.with_vacancy("no other option has the majority that it needs".to_owned())
            }
            (false, true) => {
                self.with_vacancy("no other option is ahead of the one for none of them".to_owned())
            }
            (false, false) => self,
        }
    }

    /// Returns `None` until voting has ended and its answers are shown, and if no option is elected or tied.
    #[must_use]
    pub fn of(proposal: &Proposal) -> Option<Self> {
        Self::with_names(proposal, str::to_owned)
    }

    /// Like [`Self::of`], with each name as `written` returns it.
    pub fn with_names(proposal: &Proposal, written: impl Fn(&str) -> String) -> Option<Self> {
        let (state, labels) = (&proposal.state, OptionLabels::of(proposal));
        let winners = Winners {
            // Older nodes send only `winner`.
            elected: match &state.winner {
                Some(winner) => vec![winner.clone()],
                None => state.elected.clone(),
            },
            tied: state.tied.clone(),
        };
        let has_none = state
            .counting
            .as_ref()
            .is_some_and(|counting| counting.none_of_these);
        let outcome = Self::new(state.seats(), &winners, |id| {
            written(&labels.name(id.as_str()))
        })?;
        Some(outcome.with_reason(!state.run_off.is_empty(), has_none))
    }

    /// Whether a tie has left seats empty.
    #[must_use]
    pub const fn is_undecided(&self) -> bool {
        !self.tied.is_empty() && self.favoured.is_empty()
    }

    /// The number of seats for which options are tied.
    #[must_use]
    pub const fn tied_seats(&self) -> usize {
        let clear = self.elected.len() - self.favoured.len();
        self.seats.saturating_sub(clear)
    }

    /// The outcome in a few words, and the sentences that say the rest.
    #[must_use]
    pub fn headline(&self) -> (String, Vec<String>) {
        let (filled, seats) = (self.elected.len(), self.seats);
        let words = match (seats, self.tied.is_empty()) {
            (1, true) => return (format!("{} wins", joined(&self.elected)), Vec::new()),
            (1, false) => {
                let words = format!("Tie between {}", joined(&self.tied));
                return (words, vec![self.tie_result()]);
            }
            (_, true) => format!("{filled} of {seats} seats filled"),
            (_, false) => format!("{filled} of {seats} seats filled, with a tie"),
        };
        (words, self.sentences())
    }

    /// The whole outcome.
    #[must_use]
    pub fn sentences(&self) -> Vec<String> {
        let elected = match (self.seats, joined(&self.elected)) {
            _ if self.elected.is_empty() => None,
            (1, winner) => self.tied.is_empty().then(|| format!("{winner} wins.")),
            (_, names) => Some(format!("Elected: {names}.")),
        };
        elected.into_iter().chain(self.remark()).collect()
    }

    /// The outcome as named values.
    #[must_use]
    pub fn rows(&self) -> Vec<(&'static str, String)> {
        let name = if self.seats == 1 { "winner" } else { "elected" };
        let elected = (!self.elected.is_empty()).then(|| (name, joined(&self.elected)));
        let name = if self.tied.is_empty() {
            "vacant"
        } else {
            "tie"
        };
        let remark = self.remark().map(|remark| (name, remark));
        elected.into_iter().chain(remark).collect()
    }

    /// Explains a tie, or why seats stay empty.
    #[must_use]
    pub fn remark(&self) -> Option<String> {
        if self.tied.is_empty() {
            let vacant = match self.seats.saturating_sub(self.elected.len()) {
                0 => return None,
                1 => "1 seat stays".to_owned(),
                seats => format!("{seats} seats stay"),
            };
            return Some(format!("{vacant} empty, since {}.", self.vacancy));
        }
        let prize = match (self.seats, self.tied_seats()) {
            (1, _) => String::new(),
            (_, 1) => " for the last seat".to_owned(),
            (all, seats) if all == seats => format!(" for the {seats} seats"),
            (_, seats) => format!(" for the last {seats} seats"),
        };
        let (tied, result) = (joined(&self.tied), self.tie_result());
        Some(format!("{tied} are tied{prize}. {result}"))
    }

    fn tie_result(&self) -> String {
        let verb = match (self.seats, self.favoured.len()) {
            (_, 0) => return "In this vote, a tie decides nothing.".to_owned(),
            (1, _) => "wins",
            (_, 1) => "is elected",
            _ => "are elected",
        };
        format!("By the rule for ties, {} {verb}.", joined(&self.favoured))
    }
}

/// Tells voters what a tie between options will mean. Returns `None` for other votes.
#[must_use]
pub fn tie_rule(proposal: &Proposal) -> Option<String> {
    if proposal.options().is_empty() || proposal.method == Method::Budget {
        return None;
    }
    let counting = proposal.state.counting.as_ref();
    if counting.is_some_and(|counting| counting.tie == TieRule::Undecided) {
        return Some("A tie decides nothing.".to_owned());
    }
    let labels = OptionLabels::of(proposal);
    let mut ids: Vec<&str> = labels.ids().collect();
    let order = match ids.is_sorted() {
        true => "the one that is listed first wins".to_owned(),
        false => {
            ids.sort_unstable();
            format!("they win in this order: {}", joined(&labels.names(ids)))
        }
    };
    Some(format!("If nothing else separates tied options, {order}."))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome(seats: u32, elected: &str, tied: &str) -> Option<ElectionOutcome> {
        let [elected, tied] = [elected, tied].map(|names| names.chars().collect());
        ElectionOutcome::new(seats, &Winners { elected, tied }, char::to_string)
    }

    #[test]
    fn no_form_of_an_outcome_leaves_out_a_tie() {
        for (seats, elected, tied, headline, sentences) in [
            (1, "A", "", "A wins", "A wins."),
            (
                1,
                "A",
                "AB",
                "Tie between A and B",
                "A and B are tied. By the rule for ties, A wins.",
            ),
            (
                1,
                "",
                "AB",
                "Tie between A and B",
                "A and B are tied. In this vote, a tie decides nothing.",
            ),
            (2, "BA", "", "2 of 2 seats filled", "Elected: B and A."),
            (
                3,
                "A",
                "",
                "1 of 3 seats filled",
                "Elected: A. 2 seats stay empty, since no other option has a vote.",
            ),
            (
                2,
                "AB",
                "BC",
                "2 of 2 seats filled, with a tie",
                "Elected: A and B. B and C are tied for the last seat. By the rule for ties, B is elected.",
            ),
            (
                3,
                "A",
                "BCD",
                "1 of 3 seats filled, with a tie",
                "Elected: A. B, C and D are tied for the last 2 seats. In this vote, a tie decides nothing.",
            ),
            (
                2,
                "",
                "ABC",
                "0 of 2 seats filled, with a tie",
                "A, B and C are tied for the 2 seats. In this vote, a tie decides nothing.",
            ),
        ] {
            let outcome = outcome(seats, elected, tied).unwrap();
            assert_eq!(outcome.headline().0, headline);
            assert_eq!(outcome.sentences().join(" "), sentences);
            let has_row = outcome.rows().iter().any(|(name, _)| *name == "tie");
            assert_eq!(has_row, !tied.is_empty());
        }
        assert_eq!(outcome(2, "", ""), None);
    }
}
