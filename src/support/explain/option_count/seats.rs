//! Explains the count of a vote with several seats, or with a tie that decides nothing.

use aegis_language::{Text, ToText, t};
use aegis_ledger::Winners;
use aegis_ledger::count::{OptionNo, Runoff, SchulzeOrder, SeatTotals, Stv};

use super::{
    CountSheet, Figure, FigureColumn, FigureTable, OptionNames, by_votes, full_order, only_in_english, pairs_table,
    runoff_table, stv, ties, totals_table, vote_count,
};
use crate::election::ElectionOutcome;

/// A count whose figures alone do not say who wins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionCount {
    pub seats: u32,
    /// If a tie decides nothing, no tied option is elected.
    pub winners: Winners,
    /// Absent if seats stay empty only for lack of votes, or because of a tie.
    pub vacancy: Option<Vacancy>,
    pub figures: ElectionFigures,
}

/// The rule that has left seats empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Vacancy {
    /// The option that means "none of these" has won a seat.
    NoneOfThese(OptionNo),
    /// No further option has more than half of the valid votes.
    NoMajority { valid: u128, run_off: Vec<OptionNo> },
}

impl Vacancy {
    fn cause(&self, has_winners: bool, names: OptionNames<'_>) -> Text {
        match (self, has_winners) {
            (Self::NoneOfThese(option), false) => t!("count-won", option = names.of(*option)),
            (Self::NoneOfThese(option), true) => t!("count-comes-next", option = names.of(*option)),
            (Self::NoMajority { valid, .. }, true) => {
                t!("count-no-other-option", valid = vote_count(*valid))
            }
            (Self::NoMajority { valid, .. }, false) => {
                t!("count-no-option-more", valid = vote_count(*valid))
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectionFigures {
    Totals(SeatTotals),
    Order(SchulzeOrder),
    Stv(Stv),
    Runoff(Runoff),
}

impl ElectionCount {
    pub(super) fn sheet(&self, names: OptionNames<'_>) -> CountSheet {
        let outcome = self.outcome(names);
        let mut sheet = match &self.figures {
            ElectionFigures::Totals(totals) => CountSheet::of(self.totals_table(totals, names)),
            ElectionFigures::Order(schulze) => CountSheet {
                notes: vec![full_order(&schulze.order, names)],
                ..CountSheet::of(pairs_table(&schulze.pairwise, &schulze.order, names))
            },
            ElectionFigures::Stv(count) => stv::sheet(count, &self.winners, names),
            ElectionFigures::Runoff(runoff) => {
                CountSheet { notes: ties(runoff, names), ..CountSheet::of(runoff_table(runoff, names)) }
            }
        };
        let has_steps = matches!(self.figures, ElectionFigures::Stv(_) | ElectionFigures::Runoff(_));
        if has_steps && outcome.as_ref().is_some_and(ElectionOutcome::is_undecided) {
            let note = t!("count-count-shows-one");
            sheet.notes.push(note);
        }
        sheet.conclusion = match (outcome, self.cause(names)) {
            (Some(outcome), Some(cause)) => outcome.with_vacancy(cause).sentences(),
            (Some(outcome), None) => outcome.sentences(),
            (None, Some(cause)) => vec![t!("count-nobody-elected", cause)],
            (None, None) => vec![t!("count-nobody-is-elected")],
        };
        if let Some(Vacancy::NoMajority { run_off, .. }) = &self.vacancy
            && run_off.len() > 1
        {
            sheet.conclusion.push(t!("count-hold-run-off-between", run_off = names.list(run_off)));
        }
        sheet
    }

    /// The elected options, and a sentence about them.
    pub(super) fn leaders(&self, names: OptionNames<'_>) -> (Text, Text) {
        let Winners { elected, tied } = &self.winners;
        let (who, verb) = match elected.len() {
            0 => ("Nobody".to_text(), "is"),
            1 => (names.list(elected), "is"),
            _ => (names.list(elected), "are"),
        };
        let tie = if tied.is_empty() { String::new() } else { format!("; {} are tied", names.list(tied)) };
        let cause = self.cause(names).map(|cause| format!("; {cause}"));
        only_in_english(who, format_args!("{verb} elected{tie}{}", cause.unwrap_or_default()))
    }

    fn cause(&self, names: OptionNames<'_>) -> Option<Text> {
        let has_winners = !self.winners.elected.is_empty();
        Some(self.vacancy.as_ref()?.cause(has_winners, names))
    }

    fn outcome(&self, names: OptionNames<'_>) -> Option<ElectionOutcome> {
        ElectionOutcome::new(self.seats, &self.winners, |option| names.of(*option).to_string())
    }

    fn totals_table(&self, totals: &SeatTotals, names: OptionNames<'_>) -> FigureTable {
        let Winners { elected, tied } = &self.winners;
        let result = |option: OptionNo| {
            let words = match (elected.contains(&option), tied.contains(&option)) {
                (true, false) => t!("count-elected"),
                (true, true) => t!("count-tied-elected"),
                (false, true) => t!("count-tied"),
                (false, false) => return None,
            };
            Figure::plain(words)
        };
        let mut table = totals_table(&totals.options, names);
        let options = by_votes(&totals.options).into_iter();
        table.columns.push(FigureColumn {
            heading: t!("count-result"),
            cells: options.map(|(option, _)| result(option)).collect(),
        });
        table
    }
}
