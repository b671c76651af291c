//! Casts the ballots of one reading. Nothing is guessed here: a row that contradicts the reading ends the count.

use aegis_ledger::count::{OptionNo, Weight};
use aegis_spreadsheets::SheetRow;
use num_bigint::BigUint;

use super::cells::{is_no_opinion, is_unranked};
use super::choices::{NamedChoices, unclear_lists};
use super::column::Column;
use super::form::FormProgram;
use super::lists::ListMeaning;
use super::questions::TableQuestion;
use super::ranks::rank_max;
use super::spellings::{CellMeaning, remarks_on_similar_names};
use super::survey::ElectionTable;
use super::ticks::TickedCells;
use super::voters::VoterColumns;
use crate::amount::amount;
use crate::ballots::{Ballots, MarkedRank};
use crate::fault::{FileFault, UncountableFile};
use crate::names::title;
use crate::{CellContent, Election, TableReading};

pub(super) struct ChosenReading {
    pub(super) question: TableQuestion,
    pub(super) voters: VoterColumns,
    pub(super) cells: CellReading,
}

/// What the cells of a question say.
pub(super) struct CellReading {
    pub(super) content: CellContent,
    /// The same in words.
    pub(super) meaning: &'static str,
    pub(super) candidates: Vec<String>,
    /// `None` if each column is a candidate.
    pub(super) choices: Option<NamedChoices>,
    pub(super) remarks: Vec<String>,
}

pub(super) fn election(table: &ElectionTable<'_>, reading: ChosenReading) -> Result<Election, UncountableFile> {
    let mut ballots = Ballots::new(table.options);
    ballots.add_empty_rows(table.skipped.empty);
    match &reading.cells.choices {
        Some(choices) => cast_names(table, &reading, choices, &mut ballots),
        None => cast_marks(table, &reading, &mut ballots),
    }?;
    let ChosenReading { question, cells, .. } = reading;
    ballots.allows_one = question.columns.len() == 1;
    ballots.remarks.file.extend(cells.remarks);
    let election = ballots.into_election(question.title, cells.candidates);
    let mut election = election.map_err(|fault| fault.at(table.head))?;
    if cells.choices.is_some() {
        let similar = remarks_on_similar_names(&election);
        election.remarks.file.extend(similar);
    }
    let (source, columns) = (&table.source, table.pick(&question.columns).into_iter());
    election.reading.table = Some(TableReading {
        program: source.head.program.map(FormProgram::name),
        cells: cells.content,
        meaning: cells.meaning,
        columns: columns.map(|column| title(&column.label()).unwrap_or_default()).collect(),
        is_transposed: table.options.transposes == Some(true),
        rows_left_out: table.skipped.previews
            + table.skipped.unfinished
            + (source.sums.len() + source.superseded.len()) as u64,
    });
    Ok(election)
}

fn cast_names(
    table: &ElectionTable<'_>,
    reading: &ChosenReading,
    choices: &NamedChoices,
    ballots: &mut Ballots,
) -> Result<(), UncountableFile> {
    let mut ranks = Vec::new();
    table.ballots(|row| {
        let voters = reading.voters.of(row)?;
        ranks.clear();
        for cell in choices.reader.choices(row)? {
            let CellMeaning::Candidates(rank) = choices.meanings[cell] else {
                // The voter's choice is unknown, so the ballot ends here.
                ballots.remarks.unnamed += voters.heads;
                break;
            };
            ranks.push(rank);
        }
        let named = || ranks.iter().map(|rank| rank.len()).sum::<usize>();
        match choices.order {
            ListMeaning::Unsaid if (1..reading.cells.candidates.len()).contains(&named()) => {
                return Err(unclear_lists(&reading.question));
            }
            ListMeaning::Approval => ballots.cast(voters, &[ranks.iter().copied().collect()]),
            ListMeaning::Ranking | ListMeaning::Unsaid => ballots.cast(voters, &ranks),
        }
        Ok(())
    })
}

fn cast_marks(
    table: &ElectionTable<'_>,
    reading: &ChosenReading,
    ballots: &mut Ballots,
) -> Result<(), UncountableFile> {
    let columns = table.pick(&reading.question.columns);
    let (mut ranks, mut ticked) = (Vec::new(), TickedCells::new(&columns));
    table.ballots(|row| {
        let voters = reading.voters.of(row)?;
        match reading.cells.content {
            CellContent::Shares => divide(row, &columns, voters, ballots)?,
            CellContent::Approvals => ballots.cast(voters, &[ticked.of(row)?]),
            CellContent::Scores => {
                order_by_scores(row, &columns, &mut ranks)?;
                ballots.cast(voters, &ranks);
            }
            CellContent::Ranks | CellContent::Choices => {
                let unjudged = order_by_ranks(row, &columns, &mut ranks);
                ballots.cast_judged(voters, &ranks, unjudged);
            }
        }
        Ok(())
    })
}

/// Sorts the candidates of a row into `ranks`. Returns those about whom the voter has no opinion.
fn order_by_ranks(row: &SheetRow, columns: &[&Column], ranks: &mut Vec<MarkedRank>) -> MarkedRank {
    let mut unjudged = MarkedRank::default();
    ranks.clear();
    ranks.resize(rank_max(columns), MarkedRank::default());
    for (option, column) in (0..).map(OptionNo).zip(columns) {
        let cell = row.cell(column.at);
        // `ranks::check_cells` has refused all other numbers.
        match column.rank(cell).and_then(|rank| usize::try_from(rank - 1).ok()) {
            Some(at) => ranks[at].mark(option),
            None if column.has_no_opinion && is_no_opinion(cell) => unjudged.mark(option),
            None => {}
        }
    }
    unjudged
}

/// Orders the candidates of a row by their scores. A 0 is like an empty cell, unless there are lower scores.
fn order_by_scores(row: &SheetRow, columns: &[&Column], ranks: &mut Vec<MarkedRank>) -> Result<(), FileFault> {
    let mut scores = Vec::with_capacity(columns.len());
    for (option, column) in (0..).map(OptionNo).zip(columns) {
        scores.extend(column.score(row.cell(column.at))?.map(|score| (score, option)));
    }
    if scores.iter().all(|(score, _)| *score >= 0.0) {
        scores.retain(|(score, _)| *score > 0.0);
    }
    scores.sort_unstable_by(|a, b| b.0.total_cmp(&a.0));
    let equal = scores.chunk_by(|a, b| a.0.total_cmp(&b.0).is_eq());
    ranks.clear();
    ranks.extend(equal.map(|equal| equal.iter().map(|(_, option)| *option).collect::<MarkedRank>()));
    Ok(())
}

/// Divides the weight of a row among its candidates. Each part is rounded down to nine decimals.
fn divide(row: &SheetRow, columns: &[&Column], mut voters: Weight, ballots: &mut Ballots) -> Result<(), FileFault> {
    let mut parts = Vec::new();
    for (option, column) in (0..).map(OptionNo).zip(columns) {
        let cell = row.cell(column.at);
        let part = if is_unranked(cell) { 0 } else { amount("a share", cell, None)? };
        parts.extend((part > 0).then_some((option, part)));
    }
    let (power, whole) = (voters.power, parts.iter().map(|(_, part)| part).sum::<u128>());
    if parts.is_empty() {
        ballots.cast(voters, &[]);
    }
    for (option, part) in parts {
        let power = (BigUint::from(power) * part / whole).try_into().expect("a part is at most the whole");
        // The voters count once, with their first part.
        ballots.cast(Weight { power, heads: std::mem::take(&mut voters.heads) }, &[option.into()]);
    }
    Ok(())
}
