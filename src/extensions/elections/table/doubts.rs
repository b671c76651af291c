//! Finds the readings that a table allows beside the default one. Words in headings only choose the default.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::count::OPTIONS_MAX;

use super::ReadingDoubt;
use super::cast::ChosenReading;
use super::column::{Column, ColumnRole, has_ticks, tick};
use super::questions::QuestionLayout;
use super::ranks::{are_rankings, ranks_of};
use super::survey::ElectionTable;
use super::text::form::stem;
use super::text::heading::{bracketed, prefix};
use super::text::spellings::is_short_mark;
use super::ticks::may_be_motion;
use super::voters::unclear;
use crate::fault::{FileFault, listed, quoted};
use crate::{CellContent, ReadFlag};

pub(super) fn about(table: &ElectionTable<'_>, reading: &ChosenReading) -> Vec<ReadingDoubt> {
    let columns = table.pick(&reading.question.columns);
    let mut doubts = further_candidates(table, reading, &columns);
    doubts.extend(several_questions(table, reading, &columns));
    doubts.extend(short_marks(table, reading));
    doubts.extend(unordered_choices(table, reading));
    doubts.extend(named_column(table, reading, &columns));
    doubts.extend(crosses(table, reading, &columns));
    let doubts =
        doubts.into_iter().map(|(flag, fault)| ReadingDoubt { other: vec![flag], refusal: fault.at(table.head) });
    doubts.chain(table.source.doubts.iter().cloned()).collect()
}

/// Columns with names can be approvals if only numbers order them, or if there is one for each seat.
fn unordered_choices(table: &ElectionTable<'_>, reading: &ChosenReading) -> Option<(ReadFlag, FileFault)> {
    let (question, options) = (&reading.question, table.options);
    let columns = question.columns.len();
    let fits_seats =
        question.layout == QuestionLayout::Places && options.choices.is_empty() && options.seats == Some(columns);
    let is_unclear = (question.is_numbered || fits_seats) && columns > 1;
    (is_unclear && options.is_for_approval && !options.limits_approvals).then(|| {
        let cells = [CellContent::Approvals, CellContent::Choices];
        let fault = FileFault::UnclearOrder { columns }.or_cells(&cells);
        (ReadFlag::Cells(cells[0]), fault)
    })
}

/// If `--question` names one column, the user can mean that column alone, or the question in which it is a candidate.
fn named_column(
    table: &ElectionTable<'_>,
    reading: &ChosenReading,
    columns: &[&Column],
) -> Option<(ReadFlag, FileFault)> {
    let (question, content) = (&reading.question, reading.cells.content);
    let has_candidates = match content {
        CellContent::Ranks => columns.len() > 2 && are_rankings(table, columns),
        _ => table.options.is_for_approval && !question.others.is_empty(),
    };
    (question.is_partly_named && !has_candidates).then(|| {
        let fault = FileFault::UnclearQuestion { cells: content.as_str() };
        let fault = fault.or_cells(&[CellContent::Choices, content]);
        (ReadFlag::Cells(CellContent::Choices), fault)
    })
}

/// An `x` can mean no if the same ballots have other ticks.
fn crosses(table: &ElectionTable<'_>, reading: &ChosenReading, columns: &[&Column]) -> Option<(ReadFlag, FileFault)> {
    let is_cross = |cell: &&str| cell.eq_ignore_ascii_case("x");
    let crosses = table.sample.iter().filter_map(|row| {
        let cells = columns.iter().map(|it| (it, row.cell(it.at)));
        let mut ticks = cells.filter(|(it, cell)| tick(it, cell) == Some(true)).map(|(_, cell)| cell);
        let cross = ticks.clone().find(is_cross)?;
        ticks.any(|cell| !is_cross(&cell)).then_some(cross)
    });
    let crosses = Vec::from_iter(crosses);
    let is_usual = crosses.len() * 2 > table.sample.len();
    (is_usual && reading.cells.content == CellContent::Approvals).then(|| {
        let flags = ["", "✓"].map(|to| ReadFlag::Replace(crosses[0].to_owned(), to.to_owned()));
        (flags[0].clone(), FileFault::UnclearCross.or_any(flags))
    })
}

/// A column with the same kind of cells as the candidates' can be one, whatever its heading says.
fn further_candidates(
    table: &ElectionTable<'_>,
    reading: &ChosenReading,
    columns: &[&Column],
) -> Vec<(ReadFlag, FileFault)> {
    let question = &reading.question;
    // One of two candidates can have been left, and taken for a question.
    let is_left = matches!(columns, [only] if !only.asks()) && table.options.question.is_none();
    let grid = |column: &Column| bracketed(&column.heading).map(|(grid, _)| grid.to_owned());
    let others = table.columns.iter().filter(|column| {
        (question.has_candidate_columns() || is_left)
            && matches!(column.role, ColumnRole::Open | ColumnRole::Count)
            && !column.heading.is_empty()
            && !column.is_empty()
            && !question.columns.contains(&column.at)
            && (!question.others.contains(&column.at) || (question.prefix.is_empty() && !column.asks()))
            && (question.layout != QuestionLayout::Grid || grid(column).is_some())
            && columns.iter().any(|it| grid(it) == grid(column))
            && is_alike(table, reading.cells.content, columns, column)
    });
    others.take(OPTIONS_MAX).map(|column| (ReadFlag::Candidate(column.reference()), unclear(column))).collect()
}

fn is_alike(table: &ElectionTable<'_>, content: CellContent, columns: &[&Column], column: &Column) -> bool {
    let greatest = |column: &Column| column.greatest.as_ref().map_or(0, |(number, _)| *number);
    if matches!(content, CellContent::Scores | CellContent::Shares) {
        return column.texts == 0
            && !column.is_serial()
            && columns.iter().any(|it| greatest(it).max(5) >= greatest(column));
    }
    if has_ticks(column) && columns.iter().all(|it| has_ticks(it)) {
        let style = |it: &Column| (it.numbers > 0, may_be_motion(it) && it.answers().any(|cell| cell != it.name()));
        // Forms make every voter tick a sentence like `I agree`.
        let is_required = column.heading.starts_with("I ")
            && u64::from(column.count(|cell| tick(column, cell) == Some(true))) == table.rows;
        return !is_required && columns.iter().any(|it| style(it) == style(column));
    }
    // A candidate's ranks are mostly those that the others leave free, and not always the last.
    let (mut ranked, mut free, mut is_ahead) = (0, 0, false);
    for row in &table.sample {
        let Some(rank) = column.rank(row.cell(column.at)) else {
            continue;
        };
        let others = ranks_of(row, columns);
        let is_free = !others.contains(&rank);
        (ranked, free) = (ranked + 1, free + usize::from(is_free));
        is_ahead |= is_free && (rank == 1 || others.iter().any(|other| *other > rank));
    }
    let is_count = column.role == ColumnRole::Count && !are_rankings(table, &[columns, &[column]].concat());
    is_ahead
        && !is_count
        && free * 2 > ranked
        && greatest(column) <= columns.len() as u64 + 1
        && columns.iter().chain([&column]).all(|it| it.odd.is_none())
}

/// Candidates whose headings or ids begin with different questions can belong to these, unless the ballots rank them together.
fn several_questions(
    table: &ElectionTable<'_>,
    reading: &ChosenReading,
    columns: &[&Column],
) -> Vec<(ReadFlag, FileFault)> {
    let mut groups = BTreeMap::<_, usize>::new();
    for column in columns {
        let question = prefix(&column.heading).map_or(stem(&column.code), |(question, _)| question);
        *groups.entry(question).or_default() += 1;
    }
    if reading.question.layout != QuestionLayout::Ranks
        || !table.options.candidates.is_empty()
        || groups.values().filter(|columns| **columns > 1).count() < 2
        || (reading.cells.content == CellContent::Ranks && are_rankings(table, columns))
    {
        return Vec::new();
    }
    groups.retain(|question, columns| !question.is_empty() && *columns > 1);
    let flags = groups.keys().map(|it| ReadFlag::Question((*it).to_owned()));
    let questions = listed(groups.keys().map(|it| format!("{:?}", quoted(it))));
    let fault =
        FileFault::MixedQuestions { questions }.or_any(flags.clone()).or([ReadFlag::Candidate(columns[0].reference())]);
    flags.map(|flag| (flag, fault.clone())).collect()
}

/// `Under` and `Over` can be candidates, unless a ballot has one of them twice.
fn short_marks(table: &ElectionTable<'_>, reading: &ChosenReading) -> Vec<(ReadFlag, FileFault)> {
    let cells = reading.cells.choices.iter().flat_map(|it| it.meanings.keys());
    let marks = BTreeSet::from_iter(cells.filter(|cell| is_short_mark(table.options.replaced(cell))));
    let is_repeated =
        |mark: &&String| table.sample.iter().any(|row| row.cells().filter(|cell| cell == *mark).count() > 1);
    if marks.iter().any(is_repeated) {
        return Vec::new();
    }
    let doubts = marks.into_iter().map(|mark| {
        let flags = [format!("\"{mark}\""), format!("{mark}vote")].map(|to| ReadFlag::Replace(mark.clone(), to));
        (flags[0].clone(), FileFault::UnclearMark { found: mark.clone() }.or_any(flags))
    });
    doubts.collect()
}
