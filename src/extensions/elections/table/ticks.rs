//! Tables with a column for each candidate, and ticks in the cells.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::count::OptionNo;
use aegis_spreadsheets::SheetRow;

use super::answers::is_beside_the_vote;
use super::column::{Column, ColumnRole, has_ticks, tick};
use super::questions::{Certainty, QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::cells::{NO, is_among, is_word};
use super::text::form::FormProgram;
use super::text::heading::{bracketed, has_word, rank};
use crate::ballots::MarkedRank;
use crate::fault::{FileFault, listed, quoted};
use crate::{CellContent, ReadFlag};

const CONSENT_WORDS: [&str; 6] = ["agree", "accept", "confirm", "consent", "paid", "present"];

pub(super) fn may_be_motion(column: &Column) -> bool {
    has_ticks(column) && column.answers().any(is_word)
}

pub(super) fn are_ticks(table: &ElectionTable<'_>, columns: &[&Column]) -> bool {
    // SurveyMonkey can write the number of an option as its tick.
    let is_numbered = || {
        let mut numbered = (1..).zip(columns);
        numbered.all(|(number, column)| column.answers().all(|cell| rank(cell) == Some(number)))
            && columns.iter().any(|column| column.numbers < table.rows)
    };
    columns.iter().all(|column| has_ticks(column)) || (table.is_from(FormProgram::SurveyMonkey) && is_numbered())
}

/// Whether a column has a tick that is a word or a sign, and hardly anything but ticks.
pub(super) fn has_marks(column: &Column) -> bool {
    let others = column.answers().filter(|cell| tick(column, cell).is_none());
    let mut marks = column.answers().filter(|cell| rank(cell).is_none());
    others.count() <= 2 && marks.any(|cell| tick(column, cell).is_some())
}

pub(super) fn has_signs(column: &Column) -> bool {
    has_marks(column) && !column.answers().any(is_word)
}

/// Finds the questions whose ticks are words or signs. Those with ones are found among the ranks. A column stays in its
/// question if it has other cells too, so that those are refused.
pub(super) fn find(table: &ElectionTable<'_>, taken: &BTreeSet<usize>) -> Vec<TableQuestion> {
    let is_named = |column: &Column| column.role == ColumnRole::Candidate;
    let open = table
        .columns
        .iter()
        .filter(|column| column.role == ColumnRole::Open || is_named(column))
        .filter(|column| !taken.contains(&column.at) && !column.heading.is_empty());
    let mut groups = BTreeMap::<_, Vec<&Column>>::new();
    for column in open {
        let question = bracketed(&column.heading).map(|(question, _)| question);
        let is_other = match question {
            Some(_) => !has_marks(column) && is_beside_the_vote(column),
            None => column.asks() || is_beside_the_vote(column) || has_word(&column.heading, &CONSENT_WORDS),
        };
        if !is_other || is_named(column) {
            groups.entry(question).or_default().push(column);
        }
    }
    if let Some(plain) = groups.get_mut(&None) {
        let has_words = |column: &Column| column.answers().any(is_word);
        let takes_words = (table.options.wants_approvals() && !plain.iter().any(|it| has_signs(it)))
            || plain.iter().any(|it| is_named(it) && has_words(it));
        let has_ranks = plain.iter().any(|column| column.numbers > column.texts && !has_ticks(column));
        let signs = plain.iter().filter(|it| has_signs(it)).map(|it| it.at);
        let between = signs.clone().min().unwrap_or(0)..signs.max().unwrap_or(0);
        plain.retain(|column| match has_marks(column) {
            true => takes_words || !has_words(column) || column.answers().all(|cell| cell == column.name()),
            // A short text between two columns of ticks can be an unknown tick.
            false
                if between.contains(&column.at) && column.numbers == 0 && column.answers().all(|it| it.len() <= 4) =>
            {
                true
            }
            false => has_ticks(column) && (column.numbers == 0 || !has_ranks),
        });
    }
    groups.retain(|_, columns| {
        let marked = columns.iter().filter(|column| has_marks(column)).count();
        let unlike = columns.iter().filter(|column| !has_marks(column) && !has_ticks(column)).count();
        let ones = columns.iter().filter(|column| !has_marks(column) && column.numbers > 0).count();
        // So many columns with ones are a question of their own.
        if ones > marked {
            columns.retain(|column| has_marks(column));
        }
        columns.len() > 1 && marked > unlike
    });
    let questions = groups.into_iter().map(|(question, columns)| {
        let (name, layout) = match question {
            Some(question) => (question.to_owned(), QuestionLayout::Grid),
            None => (listed(columns.iter().map(|column| quoted(&column.heading))), QuestionLayout::Ranks),
        };
        let positions = columns.iter().map(|column| column.at).collect();
        TableQuestion {
            cells: Some(CellContent::Approvals),
            ..TableQuestion::new(&name, layout, positions, Certainty::Plain)
        }
    });
    questions.collect()
}

/// The meaning of each cell of the candidates' columns.
pub(super) struct TickedCells<'c>(Vec<(&'c Column, BTreeMap<String, bool>)>);

impl<'c> TickedCells<'c> {
    pub(super) fn new(columns: &[&'c Column]) -> Self {
        // `No` is a tick for the candidate `No` only where names are the ticks.
        let has_word = |column: &&Column| column.answers().any(|cell| cell != column.name() && is_word(cell));
        let has_words = columns.iter().any(has_word);
        let known = |column: &'c Column| {
            let noes = column.answers().filter(|cell| has_words && is_among(cell, &NO));
            (column, noes.map(|cell| (cell.to_owned(), false)).collect())
        };
        Self(columns.iter().copied().map(known).collect())
    }

    pub(super) fn of(&mut self, row: &SheetRow) -> Result<MarkedRank, FileFault> {
        let mut ticked = MarkedRank::default();
        for (option, (column, known)) in (0..).map(OptionNo).zip(&mut self.0) {
            let cell = row.cell(column.at);
            let is_ticked = match known.get(cell) {
                Some(is_ticked) => *is_ticked,
                None => {
                    let is_only_number = || rank(cell).filter(|_| column.answers().count() == 1).map(|_| true);
                    let hint = "if it is one, replace it with `x` by --replace; ";
                    let odd = || {
                        column.odd_cell(cell, "a tick", hint).or([ReadFlag::Replace(cell.to_owned(), "x".to_owned())])
                    };
                    let is_ticked = tick(column, cell).or_else(is_only_number);
                    *known.entry(cell.to_owned()).or_insert(is_ticked.ok_or_else(odd)?)
                }
            };
            if is_ticked {
                ticked.mark(option);
            }
        }
        Ok(ticked)
    }
}
