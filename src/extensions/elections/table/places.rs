//! Tables with names in their cells: a column for each choice, or one column with lists.

use hashbrown::HashSet;

use super::cast::CellReading;
use super::choices::{CELLS_MAX, CHOICES_MAX, ChoiceReader, NamedChoices, TOO_MANY_CHOICES};
use super::column::{Column, ColumnRole};
use super::lists::{ListMeaning, NameList};
use super::questions::{Certainty, QuestionLayout, TableQuestion, as_choices, unplaced};
use super::ranks::PATTERN_ROWS_LEAST;
use super::survey::ElectionTable;
use super::text::commas::share_a_part;
use super::text::heading::{names_choice, rank};
use super::text::spellings::{NamedCandidates, is_name};
use super::ticks::{are_ticks, may_be_motion};
use super::titles::no_headings;
use super::voters::VoterColumns;
use crate::CellContent;
use crate::fault::{FileFault, UncountableFile, quoted};
use crate::names::name;

/// The different cells with choices.
#[derive(Default)]
struct ChoiceCells {
    /// The cells, in the order in which they first appear.
    cells: Vec<String>,
    known: HashSet<String>,
}

/// Reads all rows, since only all cells together show what each of them means.
pub(super) fn guess(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
) -> Result<CellReading, UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    if question.columns.len() > CHOICES_MAX {
        return Err(at_head(TOO_MANY_CHOICES));
    }
    check_are_rankings(table, question).map_err(at_head)?;
    let reader = ChoiceReader::new(table, question)?;
    let mut written = ChoiceCells::default();
    table.ballots(|row| reader.choices(row)?.into_iter().try_for_each(|cell| written.add(cell)))?;
    let cells = written.cells.iter().map(|cell| match reader.list {
        Some(_) => table.options.replaced(cell).to_owned(),
        None => cell.clone(),
    });
    let candidates = NamedCandidates::read(&cells.collect::<Vec<_>>()).map_err(at_head)?;
    check_columns(table, question, voters, reader.list, &candidates).map_err(at_head)?;
    // Below a heading like `First choice`, a cell is one name, like `Lee, Ann`.
    let is_one_answer = reader.list.is_none() && question.columns.len() == 1 && question.certainty <= Certainty::Plain;
    if is_one_answer && table.options.cells.is_none() && share_a_part(&candidates.names) {
        return Err(at_head(
            FileFault::UnclearCommas { column: quoted(&question.name) }
                .or_cells(&[CellContent::Approvals, CellContent::Choices]),
        ));
    }
    let order = meaning(table, question, reader.list);
    let (content, meaning) = match (order, reader.list, question.columns.len()) {
        (ListMeaning::Approval, ..) => (CellContent::Approvals, "approvals, in no order"),
        (_, Some(_), _) => (CellContent::Ranks, "rankings, the first name is best"),
        (_, None, 1) => (CellContent::Choices, "one choice"),
        _ if question.layout == QuestionLayout::Points => (CellContent::Choices, "choices, the most points first"),
        _ => (CellContent::Choices, "choices, the best first"),
    };
    let mut remarks = candidates.remarks;
    let joined = candidates.names.iter().filter(|name| reader.commas.is_some() && name.contains(','));
    remarks
        .extend(joined.map(|name| format!("{name:?} counts as one candidate, since no cell has a part of it alone.")));
    let meanings = written.cells.into_iter().zip(candidates.meanings).collect();
    let choices = Some(NamedChoices { reader, meanings, order });
    Ok(CellReading { content, meaning, candidates: candidates.names, choices, remarks })
}

/// Counts the ballots of the sample that name somebody twice, and those that only lack a first choice.
pub(super) fn irregular_ballots(table: &ElectionTable<'_>, columns: &[usize]) -> (usize, usize) {
    let (mut repeating, mut skipping) = (0, 0);
    for row in &table.sample {
        let mut names = columns.iter().take(row.width()).map(|at| row.cell(*at)).filter(|cell| is_name(cell));
        let mut seen = HashSet::new();
        if names.any(|name| !seen.insert(name)) {
            repeating += 1;
        } else if !seen.is_empty() && !is_name(row.cell(columns[0])) {
            skipping += 1;
        }
    }
    (repeating, skipping)
}

/// Refuses headings like `Choice 1` above cells that cannot be rankings. Some voters do repeat a name.
fn check_are_rankings(table: &ElectionTable<'_>, question: &TableQuestion) -> Result<(), FileFault> {
    let (options, columns) = (table.options, table.pick(&question.columns));
    if columns.len() < 2 || options.cells.or(question.cells).is_some() || !options.choices.is_empty() {
        return Ok(());
    }
    let (repeating, _) = irregular_ballots(table, &question.columns);
    let has_names = columns.iter().any(|column| may_be_motion(column)) && repeating * 2 <= table.sample.len();
    let has_marks = are_ticks(table, &columns) && !has_names && columns[1..].iter().any(|it| !it.is_empty());
    if has_marks || repeating >= table.sample.len().max(PATTERN_ROWS_LEAST) {
        Err(FileFault::NoRankings.or_cells(&[if has_marks { CellContent::Approvals } else { CellContent::Choices }]))
    } else {
        Ok(())
    }
}

/// Says whether the order of the choices means something.
fn meaning(table: &ElectionTable<'_>, question: &TableQuestion, list: Option<NameList>) -> ListMeaning {
    match (table.options.cells.or(question.cells), list) {
        (Some(CellContent::Approvals), _) => ListMeaning::Approval,
        (Some(_), _) | (None, None) => ListMeaning::Ranking,
        (None, Some(list)) => match list.meaning {
            ListMeaning::Unsaid if table.options.is_for_approval && !list.is_complete => ListMeaning::Approval,
            meaning => meaning,
        },
    }
}

impl ChoiceCells {
    fn add(&mut self, cell: &str) -> Result<(), FileFault> {
        if self.known.contains(cell) {
            return Ok(());
        }
        let found = self.cells.len();
        if found == CELLS_MAX {
            return Err(FileFault::Candidates { found });
        }
        // Checks the name here, so that the error has the right line.
        if !cell.is_empty() {
            name(cell)?;
        }
        self.cells.push(cell.to_owned());
        self.known.insert(cell.to_owned());
        Ok(())
    }
}

/// Refuses a table with names of candidates in its headings, or in a column that is not counted.
fn check_columns(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    list: Option<NameList>,
    candidates: &NamedCandidates,
) -> Result<(), FileFault> {
    let is_name = |cell: &str| rank(cell).is_none() && candidates.of(cell).is_some();
    for heading in
        question.columns.iter().map(|at| &table.columns[*at].heading).filter(|_| table.options.headings.is_none())
    {
        // In a single column without a heading, other ballots repeat the first one.
        let is_repeated = table.columns.len() == 1 && list.is_none() && table.skipped.repeated_head.is_some();
        if is_repeated || is_name(heading) || list.is_some_and(|list| list.items(heading).any(is_name)) {
            return Err(no_headings(heading));
        }
    }
    if table.columns.iter().any(|column| column.role == ColumnRole::Candidate) {
        return Err(FileFault::NoCandidateColumns);
    }
    let has_choices = |column: &&Column| {
        let mut cells = column.examples.iter();
        if names_choice(&column.heading) {
            return cells.any(|cell| candidates.of(cell).is_some());
        }
        !column.asks()
            && !column.is_about_voter()
            && cells.filter(|cell| is_name(cell)).count() * 2 > column.examples.len()
    };
    let mut others = table.open().filter(|column| {
        !question.columns.contains(&column.at) && !question.others.contains(&column.at) && !voters.contains(column.at)
    });
    others.find(has_choices).map_or(Ok(()), |column| {
        Err(unplaced(column).or(as_choices(&table.pick(&question.columns)).chain(as_choices(&[column]))))
    })
}
