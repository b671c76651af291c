//! Tables with names in their cells: a column for each choice, or one column with lists.

use std::collections::HashMap;

use aegis_ledger::count::Weight;

use super::column::{Column, ColumnRole};
use super::heading::{names_choice, rank};
use super::lists::{ListMeaning, NameList};
use super::questions::{TableQuestion, unplaced};
use super::spellings::{CellMeaning, NamedCandidates};
use super::survey::ElectionTable;
use super::voters::VoterColumns;
use crate::Election;
use crate::ballots::{Ballots, add};
use crate::fault::{FileFault, UncountableFile, quoted};
use crate::names::{are_similar, name};

/// The most different cells of a table: each candidate, and many combinations of candidates.
const CELLS_MAX: u16 = 4_096;
/// The most choices of a ballot.
const CHOICES_MAX: usize = 256;
const TOO_MANY_CHOICES: FileFault = FileFault::TooMany {
    what: "choices on a ballot",
    most: CHOICES_MAX,
};

/// The rows of a table, before it is known what their cells mean.
#[derive(Default)]
struct WrittenBallots {
    /// The different cells, in the order in which they first appear.
    cells: Vec<String>,
    /// The position of each cell in `cells`.
    numbers: HashMap<String, u16>,
    /// The different rows, with the numbers of their cells.
    rows: HashMap<Vec<u16>, Weight>,
}

pub(super) fn parse(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    list: Option<NameList>,
) -> Result<Election, UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    if question.columns.len() > CHOICES_MAX {
        return Err(at_head(TOO_MANY_CHOICES));
    }
    let mut written = WrittenBallots::default();
    let blank = table.ballots(|row| {
        let cells = question.columns.iter().map(|at| row.cell(*at));
        match list {
            Some(list) => written.add(cells.flat_map(|cell| list.items(cell)), voters.of(row)?),
            None => written.add(cells, voters.of(row)?),
        }
    })?;
    let candidates = NamedCandidates::read(&written.cells).map_err(at_head)?;
    check_columns(table, question, voters, list, &candidates).map_err(at_head)?;
    let meaning = list.map_or(ListMeaning::Ranking, |list| list.meaning);
    let mut ballots = Ballots::with_empty_rows(blank);
    for (row, voters) in written.rows {
        let mut ranks = Vec::with_capacity(row.len());
        for cell in row {
            let CellMeaning::Candidates(rank) = &candidates.meanings[usize::from(cell)] else {
                // The voter's choice is unknown, so the ballot ends here.
                ballots.remarks.unnamed += voters.heads;
                break;
            };
            ranks.push(rank.clone());
        }
        let named: usize = ranks.iter().map(Vec::len).sum();
        match meaning {
            ListMeaning::Unsaid if (1..candidates.names.len()).contains(&named) => {
                return Err(at_head(FileFault::UnclearLists {
                    column: quoted(&question.name),
                }));
            }
            ListMeaning::Approval => ballots.cast(voters, vec![ranks.concat()]),
            ListMeaning::Ranking | ListMeaning::Unsaid => ballots.cast(voters, ranks),
        }
    }
    ballots.remarks.file.extend(candidates.remarks);
    let mut election = ballots
        .into_election(None, candidates.names)
        .map_err(at_head)?;
    let similar = remarks_on_similar_names(&election);
    election.remarks.file.extend(similar);
    Ok(election)
}

impl WrittenBallots {
    fn add<'c>(
        &mut self,
        cells: impl Iterator<Item = &'c str>,
        voters: Weight,
    ) -> Result<(), FileFault> {
        let row = cells.take(CHOICES_MAX + 1).map(|cell| self.number(cell));
        let row = row.collect::<Result<Vec<_>, _>>()?;
        if row.len() > CHOICES_MAX {
            return Err(TOO_MANY_CHOICES);
        }
        add(self.rows.entry(row).or_default(), voters);
        Ok(())
    }

    fn number(&mut self, cell: &str) -> Result<u16, FileFault> {
        if let Some(number) = self.numbers.get(cell) {
            return Ok(*number);
        }
        let found = self.cells.len();
        let number = u16::try_from(found)
            .ok()
            .filter(|number| *number < CELLS_MAX);
        let number = number.ok_or(FileFault::Candidates { found })?;
        // Checks the name here, so that the error has the right line.
        if !cell.is_empty() {
            name(cell)?;
        }
        self.cells.push(cell.to_owned());
        self.numbers.insert(cell.to_owned(), number);
        Ok(number)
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
    for heading in question
        .columns
        .iter()
        .map(|at| &table.columns[*at].heading)
    {
        if is_name(heading) || list.is_some_and(|list| list.items(heading).any(is_name)) {
            return Err(FileFault::NoHeadings {
                found: quoted(heading),
            });
        }
    }
    if table
        .columns
        .iter()
        .any(|column| column.role == ColumnRole::Candidate)
    {
        return Err(FileFault::NoCandidateColumns);
    }
    let has_choices = |column: &&Column| {
        let mut cells = column.examples.iter();
        if names_choice(&column.heading) {
            return cells.any(|cell| candidates.of(cell).is_some());
        }
        !column.is_about_voter()
            && cells.filter(|cell| is_name(cell)).count() * 2 > column.examples.len()
    };
    let mut others = table.open().filter(|column| {
        !question.columns.contains(&column.at)
            && !question.others.contains(&column.at)
            && !voters.contains(column.at)
    });
    others.find(has_choices).map(unplaced).map_or(Ok(()), Err)
}

/// Names the candidates that may be one: their names are similar, and no ballot has both.
fn remarks_on_similar_names(election: &Election) -> Vec<String> {
    let mut together = vec![0_u64; election.candidates.len()];
    for ballot in &election.ballots {
        let named = ballot.ranks.iter().flatten();
        let all = named.clone().fold(0, |all, option| all | 1 << option.0);
        named.for_each(|option| together[usize::from(option.0)] |= all);
    }
    let names = election.names();
    let pairs = (0..names.len()).flat_map(|a| (a + 1..names.len()).map(move |b| (a, b)));
    let similar =
        pairs.filter(|(a, b)| together[*a] & 1 << b == 0 && are_similar(&names[*a], &names[*b]));
    let remarks = similar.map(|(a, b)| {
        format!("{:?} and {:?} count as two candidates. If they are one, the result can be wrong: spell them alike.", names[a], names[b])
    });
    remarks.collect()
}
