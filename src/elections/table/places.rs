//! Tables with names in their cells: a column for each choice, or one column with lists.

use aegis_spreadsheets::SheetRow;
use hashbrown::HashMap;

use super::column::{Column, ColumnRole};
use super::heading::{names_choice, rank};
use super::lists::{ListMeaning, NameList};
use super::questions::{TableQuestion, unplaced};
use super::spellings::{CellMeaning, NamedCandidates};
use super::survey::ElectionTable;
use super::voters::VoterColumns;
use crate::Election;
use crate::ballots::Ballots;
use crate::fault::{FileFault, UncountableFile, quoted};
use crate::names::{are_similar, name};

/// The most different cells of a table: each candidate, and many combinations of candidates.
const CELLS_MAX: usize = 4_096;
/// The most choices of a ballot.
const CHOICES_MAX: usize = 256;
const TOO_MANY_CHOICES: FileFault = FileFault::TooMany {
    what: "choices on a ballot",
    most: CHOICES_MAX,
};

/// The different cells with choices.
#[derive(Default)]
struct ChoiceCells {
    /// The cells, in the order in which they first appear.
    cells: Vec<String>,
    /// The position of each cell in `cells`.
    positions: HashMap<String, usize>,
}

/// Reads the rows twice, since only all cells together show what each of them means.
pub(super) fn parse(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    list: Option<NameList>,
    mut ballots: Ballots,
) -> Result<Election, UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    if question.columns.len() > CHOICES_MAX {
        return Err(at_head(TOO_MANY_CHOICES));
    }
    let mut written = ChoiceCells::default();
    let blank = table.ballots(|row| {
        let choices = choices(row, question, list)?;
        choices.into_iter().try_for_each(|cell| written.add(cell))
    })?;
    let candidates = NamedCandidates::read(&written.cells).map_err(at_head)?;
    check_columns(table, question, voters, list, &candidates).map_err(at_head)?;
    let meaning = list.map_or(ListMeaning::Ranking, |list| list.meaning);
    ballots.add_empty_rows(blank);
    let mut ranks = Vec::new();
    table.ballots(|row| {
        let voters = voters.of(row)?;
        ranks.clear();
        for cell in choices(row, question, list)? {
            let CellMeaning::Candidates(rank) = candidates.meanings[written.positions[cell]] else {
                // The voter's choice is unknown, so the ballot ends here.
                ballots.remarks.unnamed += voters.heads;
                break;
            };
            ranks.push(rank);
        }
        let named = || ranks.iter().map(|rank| rank.len()).sum::<usize>();
        match meaning {
            ListMeaning::Unsaid if (1..candidates.names.len()).contains(&named()) => {
                return Err(FileFault::UnclearLists {
                    column: quoted(&question.name),
                });
            }
            ListMeaning::Approval => ballots.cast(voters, &[ranks.iter().copied().collect()]),
            ListMeaning::Ranking | ListMeaning::Unsaid => ballots.cast(voters, &ranks),
        }
        Ok(())
    })?;
    ballots.remarks.file.extend(candidates.remarks);
    let mut election = ballots
        .into_election(None, candidates.names)
        .map_err(at_head)?;
    let similar = remarks_on_similar_names(&election);
    election.remarks.file.extend(similar);
    Ok(election)
}

/// Returns the choices of a row, the best first.
fn choices<'r>(
    row: &'r SheetRow,
    question: &TableQuestion,
    list: Option<NameList>,
) -> Result<Vec<&'r str>, FileFault> {
    let cells = question.columns.iter().map(|at| row.cell(*at));
    let choices: Vec<_> = match list {
        Some(list) => cells
            .flat_map(|cell| list.items(cell))
            .take(CHOICES_MAX + 1)
            .collect(),
        None => cells.collect(),
    };
    if choices.len() > CHOICES_MAX {
        return Err(TOO_MANY_CHOICES);
    }
    Ok(choices)
}

impl ChoiceCells {
    fn add(&mut self, cell: &str) -> Result<(), FileFault> {
        if self.positions.contains_key(cell) {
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
        self.positions.insert(cell.to_owned(), found);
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
    let names = election.names();
    let pairs = (0..names.len()).flat_map(|a| (a + 1..names.len()).map(move |b| (a, b)));
    let similar: Vec<_> = pairs
        .filter(|(a, b)| are_similar(&names[*a], &names[*b]))
        .collect();
    if similar.is_empty() {
        return Vec::new();
    }
    let mut together = vec![0_u64; names.len()];
    for (ranking, _) in election.ballots.iter() {
        let named = ranking.named().iter();
        let all = named.clone().fold(0, |all, option| all | 1 << option.0);
        named.for_each(|option| together[usize::from(option.0)] |= all);
    }
    let similar = similar
        .into_iter()
        .filter(|(a, b)| together[*a] & 1 << b == 0);
    let remarks = similar.map(|(a, b)| {
        format!("{:?} and {:?} count as two candidates. If they are one, the result can be wrong: spell them alike.", names[a], names[b])
    });
    remarks.collect()
}
