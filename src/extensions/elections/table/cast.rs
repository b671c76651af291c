//! Casts the ballots of one reading. Nothing is guessed here: a row that contradicts the reading ends the count.

use aegis_ledger::count::{OptionNo, Weight};
use aegis_spreadsheets::SheetRow;
use num_bigint::BigUint;

use super::choices::{NamedChoices, unclear_lists};
use super::column::Column;
use super::example;
use super::lists::ListMeaning;
use super::questions::TableQuestion;
use super::ranks::rank_max;
use super::survey::ElectionTable;
use super::text::cells::{is_no_opinion, is_unranked};
use super::text::form::FormProgram;
use super::text::spellings::{CellMeaning, remarks_on_similar_names};
use super::ticks::TickedCells;
use super::voters::VoterColumns;
use crate::amount::amount;
use crate::ballots::{Ballots, MarkedRank};
use crate::fault::{FileFault, UncountableFile, listed};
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
    let columns = table.pick(&reading.question.columns);
    let mut caster =
        RowCaster { reading: &reading, ticked: TickedCells::new(&columns), columns: &columns, ranks: Vec::new() };
    let (mut first, mut last) = (None, SheetRow::default());
    let skipped = table.source.each(|row| {
        let blank = ballots.remarks.blank;
        caster.cast(row, &mut ballots)?;
        if first.is_none() && ballots.remarks.blank == blank {
            first = Some(row.clone());
        }
        last.copy_from(row);
        Ok(())
    })?;
    let at_head = |fault: FileFault| fault.at(table.head);
    ballots.remarks.file.extend(reading.cells.remarks.iter().cloned());
    let mut election = reading.election_of(ballots).map_err(at_head)?;
    if reading.cells.choices.is_some() {
        let similar = remarks_on_similar_names(&election);
        election.remarks.file.extend(similar);
    }
    let mut details = Vec::new();
    for row in first.iter().filter(|first| first.line() != last.line()).chain([&last]) {
        let mut alone = Ballots::new(table.options);
        caster.cast(row, &mut alone).map_err(at_head)?;
        details.extend(reading.election_of(alone).map(|it| example::in_words(row, &it, reading.cells.content)));
    }
    details.extend(skipped.lines());
    details.extend(reading.other_columns(table));
    let source = &table.source;
    election.reading.table = Some(TableReading {
        program: source.head.program.map(FormProgram::as_str),
        cells: reading.cells.content,
        meaning: reading.cells.meaning,
        columns: columns.iter().map(|column| title(&column.label()).unwrap_or_default()).collect(),
        is_transposed: table.options.transposes == Some(true),
        rows_left_out: table.skipped.previews
            + table.skipped.unfinished
            + (source.sums.len() + source.superseded.len()) as u64,
        details,
    });
    Ok(election)
}

impl ChosenReading {
    fn election_of(&self, mut ballots: Ballots) -> Result<Election, FileFault> {
        ballots.allows_one = self.question.columns.len() == 1;
        ballots.into_election(self.question.title.clone(), self.cells.candidates.clone())
    }

    fn other_columns(&self, table: &ElectionTable<'_>) -> Option<String> {
        let others = table.columns.iter().filter(|column| {
            let is_used = self.question.columns.contains(&column.at) || self.voters.contains(column.at);
            let is_padding = column.heading.is_empty() && column.is_empty();
            !is_used && !is_padding
        });
        let labels = Vec::from_iter(others.map(|column| column.label()));
        (!labels.is_empty()).then(|| format!("Columns left out: {}", listed(labels.into_iter())))
    }
}

struct RowCaster<'r> {
    reading: &'r ChosenReading,
    columns: &'r [&'r Column],
    ticked: TickedCells<'r>,
    /// Reused for each row.
    ranks: Vec<MarkedRank>,
}

impl RowCaster<'_> {
    fn cast(&mut self, row: &SheetRow, ballots: &mut Ballots) -> Result<(), FileFault> {
        let voters = self.reading.voters.of(row)?;
        if let Some(choices) = &self.reading.cells.choices {
            return self.cast_names(row, choices, voters, ballots);
        }
        match self.reading.cells.content {
            CellContent::Shares => divide(row, self.columns, voters, ballots)?,
            CellContent::Approvals => ballots.cast(voters, &[self.ticked.of(row)?]),
            CellContent::Scores => {
                order_by_scores(row, self.columns, &mut self.ranks)?;
                ballots.cast(voters, &self.ranks);
            }
            CellContent::Ranks | CellContent::Choices => {
                let unjudged = order_by_ranks(row, self.columns, &mut self.ranks);
                ballots.cast_judged(voters, &self.ranks, unjudged);
            }
        }
        Ok(())
    }

    fn cast_names(
        &mut self,
        row: &SheetRow,
        choices: &NamedChoices,
        voters: Weight,
        ballots: &mut Ballots,
    ) -> Result<(), FileFault> {
        let Self { reading, ranks, .. } = self;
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
            ListMeaning::Ranking | ListMeaning::Unsaid => ballots.cast(voters, ranks),
        }
        Ok(())
    }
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
