//! Finds the questions of a table.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::answers::{self, is_beside_the_vote};
use super::column::{Column, ColumnRole, has_ticks};
use super::lists::NameList;
use super::places::irregular_ballots;
use super::questions::{Certainty, QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::heading::{ChoiceColumns, bracketed, points};
use super::text::scale::{BestNumber, asks_for_ratings, direction};
use super::{ranks, ticks};
use crate::CellContent;
use crate::fault::{FileFault, listed, quoted};

/// Returns the questions, the most certain first.
pub(super) fn find(table: &ElectionTable<'_>) -> Result<Vec<TableQuestion>, FileFault> {
    let mut questions = of_points(table);
    let taken = columns_of(&questions);
    // Numbers in the question of a grid are no places.
    let is_ranked = |column: &Column| column.is_in_grid && column.numbers > column.texts;
    let headings = table.open().filter(|column| !taken.contains(&column.at) && !is_ranked(column));
    let series = ChoiceColumns::find(headings.map(|column| (column.at, column.heading.as_str())));
    let (said, unsaid): (Vec<_>, Vec<_>) = series.iter().partition(|series| series.are_said());
    questions.extend(said.into_iter().filter_map(|series| of_series(table, series)));
    let mut taken = columns_of(&questions);
    let lists = table.open().filter(|column| !taken.contains(&column.at)).filter_map(|column| {
        let (list, is_certain) =
            NameList::of(column).filter(|(list, _)| list.is_complete || !is_beside_the_vote(column))?;
        let certainty = if is_certain { Certainty::Certain } else { Certainty::Possible };
        Some(TableQuestion::new(&column.label(), QuestionLayout::List(list), vec![column.at], certainty))
    });
    questions.extend(lists);
    taken = columns_of(&questions);
    for series in unsaid.into_iter().filter(|series| series.columns.iter().all(|at| !taken.contains(at))) {
        let question = of_series(table, series);
        let mut columns = series.columns.iter().map(|at| &table.columns[*at]);
        let is_unsaid = question.is_none() && table.options.cells.is_none();
        if is_unsaid && series.are_bare && columns.any(|column| column.numbers > 0) {
            return Err(FileFault::Ambiguous.or_cells(&[CellContent::Ranks, CellContent::Choices]));
        }
        let Some(question) = question.filter(|it| it.columns.len() > 1) else {
            continue;
        };
        let columns = table.pick(&question.columns);
        if is_ranking(table, &question) {
            questions.push(TableQuestion { is_numbered: true, ..question });
        } else if !columns.iter().any(|it| is_beside_the_vote(it))
            && !columns.iter().all(|it| it.is_empty() || ticks::has_signs(it))
        {
            let columns = columns.into_iter().filter(|column| column.texts > column.numbers);
            questions.extend(columns.map(|column| TableQuestion {
                certainty: Certainty::Possible,
                ..answers::of_column(column, table.options)
            }));
        }
    }
    taken = columns_of(&questions);
    questions.extend(grids(table, &taken));
    questions.extend(ticks::find(table, &columns_of(&questions)));
    taken = columns_of(&questions);
    if !questions
        .iter()
        .any(|question| question.layout == QuestionLayout::Grid && question.certainty == Certainty::Certain)
    {
        questions.extend(of_plain_ranks(table, &taken));
    }
    questions.extend(answers::find(table, &columns_of(&questions)));
    questions.sort_by_key(|question| (Reverse(question.certainty), question.columns.iter().min().copied()));
    Ok(questions)
}

/// Finds the columns with names under headings like `Chair [3 points]`.
fn of_points(table: &ElectionTable<'_>) -> Vec<TableQuestion> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for column in table.open().filter(|column| column.texts >= column.numbers) {
        if let Some((points, question)) = points(&column.heading) {
            groups.entry(question).or_default().push((Reverse(points), column));
        }
    }
    let questions = groups.into_values().filter_map(|mut columns| {
        columns.sort_by_key(|(points, _)| *points);
        let are_different = columns.len() > 1 && columns.windows(2).all(|pair| pair[0].0 != pair[1].0);
        let (first, positions) = (columns[0].1, columns.iter().map(|(_, column)| column.at).collect());
        (are_different && first.texts > 0)
            .then(|| TableQuestion::new(&first.heading, QuestionLayout::Points, positions, Certainty::Certain))
    });
    questions.collect()
}

/// Whether columns have the same names, and hardly any ballot repeats one or lacks a first choice.
fn is_ranking(table: &ElectionTable<'_>, question: &TableQuestion) -> bool {
    let (repeating, skipping) = irregular_ballots(table, &question.columns);
    let columns = table.pick(&question.columns);
    let names = BTreeSet::from_iter(columns.iter().flat_map(|it| it.answers()));
    // Two answers are more likely those to motions.
    let tolerated = if names.len() > 2 { table.sample.len() / 10 } else { 0 };
    (names.len() > 2 && table.options.cells.is_some())
        || columns[0].numbers > columns[0].texts
        || (question.certainty == Certainty::Certain && repeating + skipping <= tolerated)
}

fn columns_of(questions: &[TableQuestion]) -> BTreeSet<usize> {
    questions.iter().flat_map(|question| &question.columns).copied().collect()
}

/// Returns the question of numbered headings, unless their cells are ranks or ticks.
fn of_series(table: &ElectionTable<'_>, series: &ChoiceColumns) -> Option<TableQuestion> {
    let columns = table.pick(&series.columns);
    let texts: u64 = columns.iter().map(|column| column.texts).sum();
    let numbers: u64 = columns.iter().map(|column| column.numbers).sum();
    let has_choices = series.are_said() || table.options.cells == Some(CellContent::Choices);
    let wants_ticks = if series.are_said() {
        table.options.cells == Some(CellContent::Approvals)
    } else {
        table.options.wants_approvals() || !table.options.candidates.is_empty()
    };
    let has_ticks = wants_ticks && columns.iter().all(|it| has_ticks(it) || ticks::has_marks(it));
    if has_ticks || (texts <= numbers && !(numbers > 0 && has_choices)) {
        return None;
    }
    let certainty = match columns.as_slice() {
        [_] if series.are_said() => Certainty::Likely,
        [_, _, ..] if series.are_said() => Certainty::Certain,
        [first, second, ..] if first.examples.iter().any(|name| second.examples.contains(name)) => Certainty::Certain,
        _ => Certainty::Possible,
    };
    let (heading, mut positions) = (&columns.first()?.heading, series.columns.clone());
    if !series.are_said() && direction(heading) == Some(BestNumber::Highest) {
        positions.reverse();
        return Some(TableQuestion::new(heading, QuestionLayout::Points, positions, certainty));
    }
    Some(TableQuestion::new(heading, QuestionLayout::Places, positions, certainty))
}

/// Finds the columns of ranks whose headings begin with the same question: `Chair [Ann]`, `Chair - Ann`.
fn grids(table: &ElectionTable<'_>, taken: &BTreeSet<usize>) -> Vec<TableQuestion> {
    let grouped = |question_of: fn(&str) -> Option<&str>| {
        let mut groups = BTreeMap::<_, Vec<&Column>>::new();
        for column in table.open().filter(|column| !taken.contains(&column.at)) {
            if let Some(question) = question_of(&column.heading) {
                groups.entry(question).or_default().push(column);
            }
        }
        groups.retain(|_, columns| columns.len() > 1 && columns.iter().any(|column| column.greatest.is_some()));
        groups
    };
    let mut groups = grouped(|heading| Some(bracketed(heading)?.0));
    if groups.is_empty() {
        // Names can have a dash too, but in one question most ballots do not have several first ranks.
        groups = grouped(|heading| Some(heading.rsplit_once(" - ")?.0));
        groups.retain(|_, columns| columns.iter().map(|column| column.firsts).sum::<u64>() * 2 > table.rows);
        if groups.len() == 1 {
            groups.clear();
        }
    }
    let questions = groups.into_iter().map(|(name, mut columns)| {
        columns.retain(|column| column.numbers > 0 || !is_beside_the_vote(column));
        let certainty = if asks_for_ratings(name) { Certainty::Possible } else { Certainty::Certain };
        TableQuestion::new(name, QuestionLayout::Grid, columns.iter().map(|column| column.at).collect(), certainty)
    });
    questions.collect()
}

/// Returns the question of the remaining columns with ranks.
fn of_plain_ranks(table: &ElectionTable<'_>, taken: &BTreeSet<usize>) -> Option<TableQuestion> {
    let columns = table.columns.iter().filter(|column| match column.role {
        ColumnRole::Open => !taken.contains(&column.at) && ranks::is_candidate(column),
        role => role == ColumnRole::Candidate && !taken.contains(&column.at),
    });
    let mut columns: Vec<_> = columns.collect();
    // A heading with a question mark is a question of its own, unless its numbers can be ranks among the others.
    if !ranks::are_rankings(table, &columns) {
        let is_asked = |column: &Column| column.role == ColumnRole::Open && (column.asks() || !column.code.is_empty());
        let (all, plain) = (columns.len() as u64, columns.iter().filter(|column| !is_asked(column)).count());
        let fits =
            |column: &Column| column.odd.is_none() && column.greatest.as_ref().is_some_and(|(rank, _)| *rank <= all);
        columns.retain(|column| !is_asked(column) || (plain > 1 && fits(column)));
    }
    let ranked: Vec<_> = columns.iter().filter(|column| column.numbers > 0).collect();
    let firsts: u64 = ranked.iter().map(|column| column.firsts).sum();
    let certainty = match ranked.len() {
        2.. if firsts * 2 > table.rows => Certainty::Likely,
        2.. if firsts > 0 => Certainty::Plausible,
        1.. if taken.is_empty() && (columns.len() > 1 || table.open().any(ranks::is_doubtful)) => Certainty::Possible,
        _ => return None,
    };
    let names = listed(ranked.iter().map(|column| quoted(&column.label())));
    let positions = columns.iter().map(|column| column.at).collect();
    Some(TableQuestion::new(&names, QuestionLayout::Ranks, positions, certainty))
}
