//! Says who has won a vote between options, and who was tied. Every place that names a winner uses these words.

use aegis_answers::proposals::Proposal;
use aegis_language::{Text, t};
use aegis_ledger::{Method, TieRule, Winners};

use crate::labels::OptionLabels;
use crate::sentence::{joined, name_list};

/// The winners of a vote, by name. Names are other people's text: remove control characters before you print them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionOutcome {
    seats: usize,
    elected: Vec<String>,
    tied: Vec<String>,
    /// Those of the tied options that have a seat by the rule for ties. Empty if a tie decides nothing.
    favoured: Vec<String>,
    /// The reason for seats that stay empty without a tie.
    vacancy: Text,
}

impl ElectionOutcome {
    /// Returns `None` if no option is elected or tied.
    pub fn new<T: PartialEq>(seats: u32, winners: &Winners<T>, name: impl Fn(&T) -> String) -> Option<Self> {
        let Winners { elected, tied } = winners;
        let favoured = elected.iter().filter(|option| tied.contains(option));
        (!elected.is_empty() || !tied.is_empty()).then(|| Self {
            seats: seats as usize,
            elected: elected.iter().map(&name).collect(),
            tied: tied.iter().map(&name).collect(),
            favoured: favoured.map(&name).collect(),
            vacancy: t!("election-no-other-option-vote"),
        })
    }

    pub(crate) fn with_vacancy(self, vacancy: Text) -> Self {
        Self { vacancy, ..self }
    }

    /// Explains empty seats with the settings of the election.
    pub(crate) fn with_reason(self, lacks_majority: bool, has_none: bool) -> Self {
        match (lacks_majority, has_none) {
            (true, _) => self.with_vacancy(t!("election-no-other-option")),
            (false, true) => self.with_vacancy(t!("election-no-other-option-ahead")),
            (false, false) => self,
        }
    }

    /// Returns `None` until voting has ended and its answers are shown, and if no option is elected or tied.
    pub fn of(proposal: &Proposal) -> Option<Self> {
        Self::with_names(proposal, str::to_owned)
    }

    /// Like [`Self::of`], with each name as `written` returns it.
    pub fn with_names(proposal: &Proposal, written: impl Fn(&str) -> String) -> Option<Self> {
        let (state, labels) = (&proposal.state, OptionLabels::of(proposal));
        let winners = Winners {
            elected: match &state.winner {
                Some(winner) => vec![winner.clone()],
                None => state.elected.clone(),
            },
            tied: state.tied.clone(),
        };
        let has_none = state.counting.as_ref().is_some_and(|counting| counting.none_of_these);
        let outcome = Self::new(state.seats(), &winners, |id| written(&labels.name(id.as_str())))?;
        Some(outcome.with_reason(!state.run_off.is_empty(), has_none))
    }

    /// Whether a tie has left seats empty.
    pub const fn is_undecided(&self) -> bool {
        !self.tied.is_empty() && self.favoured.is_empty()
    }

    /// The number of seats for which options are tied.
    pub const fn tied_seats(&self) -> usize {
        let clear = self.elected.len() - self.favoured.len();
        self.seats.saturating_sub(clear)
    }

    /// The outcome in a few words, and the sentences that say the rest.
    pub fn headline(&self) -> (Text, Vec<Text>) {
        let (filled, seats) = (self.elected.len(), self.seats);
        let words = match (seats, self.tied.is_empty()) {
            (1, true) => {
                return (t!("election-wins", winner = name_list(&self.elected)), Vec::new());
            }
            // The tie may have been about an elimination, and the last count can show a clear lead.
            (1, false) if !self.is_undecided() => {
                let others: Vec<_> = self.tied.iter().filter(|name| !self.favoured.contains(name)).cloned().collect();
                let words = t!("election-wins-by-rule", winner = name_list(&self.favoured));
                return (words, vec![t!("election-could-have-won", others = name_list(&others))]);
            }
            (1, false) => {
                let words = t!("election-tie-between", tied = name_list(&self.tied));
                return (words, vec![self.tie_result()]);
            }
            (_, true) => t!("election-seats-filled", filled, seats),
            (_, false) => t!("election-seats-filled-tie", filled, seats),
        };
        (words, self.sentences())
    }

    /// The whole outcome.
    pub fn sentences(&self) -> Vec<Text> {
        let elected = match (self.seats, name_list(&self.elected)) {
            _ if self.elected.is_empty() => None,
            (1, winner) => self.tied.is_empty().then(|| t!("election-wins-winner", winner)),
            (_, names) => Some(t!("election-elected", names)),
        };
        elected.into_iter().chain(self.remark()).collect()
    }

    /// The outcome as named values.
    pub fn rows(&self) -> Vec<(&'static str, String)> {
        let name = if self.seats == 1 { "winner" } else { "elected" };
        let elected = (!self.elected.is_empty()).then(|| (name, joined(&self.elected)));
        let name = if self.tied.is_empty() { "vacant" } else { "tie" };
        let remark = self.remark().map(|remark| (name, remark.to_string()));
        elected.into_iter().chain(remark).collect()
    }

    /// Explains a tie, or why seats stay empty.
    pub fn remark(&self) -> Option<Text> {
        if self.tied.is_empty() {
            let seats = self.seats.saturating_sub(self.elected.len());
            return (seats > 0).then(|| t!("election-seat-stays-seats", reason = self.vacancy, seats));
        }
        let tied = name_list(&self.tied);
        let tie = match (self.seats, self.tied_seats()) {
            (1, _) => t!("election-tied", tied),
            (all, seats) if all == seats => t!("election-tied-seat-seats", tied, seats),
            (_, seats) => t!("election-tied-last-seat-seats", tied, seats),
        };
        Some(Text::paragraph([tie, self.tie_result()]))
    }

    fn tie_result(&self) -> Text {
        let names = name_list(&self.favoured);
        match (self.seats, self.favoured.len()) {
            (_, 0) => t!("election-vote-tie-decides-nothing"),
            (1, _) => t!("election-rule-ties-wins", names),
            (_, count) => t!("election-rule-ties-elected", names, count),
        }
    }
}

/// Tells voters what a tie between options will mean. Returns `None` for other votes.
pub fn tie_rule(proposal: &Proposal) -> Option<Text> {
    if proposal.options().is_empty() || proposal.method == Method::Budget {
        return None;
    }
    let counting = proposal.state.counting.as_ref();
    if counting.is_some_and(|counting| counting.tie == TieRule::Undecided) {
        return Some(t!("election-tie-decides-nothing"));
    }
    let labels = OptionLabels::of(proposal);
    let mut ids: Vec<&str> = labels.ids().collect();
    if ids.is_sorted() {
        return Some(t!("election-if-nothing-else"));
    }
    ids.sort_unstable();
    Some(t!("election-if-nothing-else-separates", order = name_list(&labels.names(ids))))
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
            (1, "A", "AB", "A wins by the rule for ties", "A and B are tied. By the rule for ties, A wins."),
            (1, "", "AB", "Tie between A and B", "A and B are tied. In this vote, a tie decides nothing."),
            (2, "BA", "", "2 of 2 seats filled", "Elected: B and A."),
            (3, "A", "", "1 of 3 seats filled", "Elected: A. 2 seats stay empty, since no other option has a vote."),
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
            assert_eq!(Text::paragraph(outcome.sentences()), sentences);
            let has_row = outcome.rows().iter().any(|(name, _)| *name == "tie");
            assert_eq!(has_row, !tied.is_empty());
        }
        assert_eq!(outcome(2, "", ""), None);
        let (_, more) = outcome(1, "B", "ABC").unwrap().headline();
        assert_eq!(more, ["If a tie had been broken differently, A and C could have won."]);
    }
}
