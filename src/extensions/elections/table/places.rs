//! Tables with names in their cells: a column for each choice, or one column with lists.

use aegis_ledger::count::OPTIONS_MAX;
use aegis_spreadsheets::SheetRow;
use hashbrown::HashMap;

use super::column::{Column, ColumnRole};
use super::commas::{CommaParts, InnerCommas, share_a_part};
use super::heading::{names_choice, rank};
use super::lists::{ListMeaning, NameList};
use super::questions::{CellReading, Certainty, QuestionLayout, TableQuestion, unplaced};
use super::spellings::{CellMeaning, NamedCandidates};
use super::survey::ElectionTable;
use super::voters::VoterColumns;
use crate::ballots::Ballots;
use crate::fault::{FileFault, UncountableFile, quoted};
use crate::names::{are_similar, name};
use crate::{CellContent, Election};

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

/// Takes the choices from the cells of a question.
struct ChoiceReader<'q> {
    columns: &'q [usize],
    list: Option<NameList>,
    commas: Option<InnerCommas>,
}

/// Reads the rows twice, since only all cells together show what each of them means.
pub(super) fn parse(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    mut ballots: Ballots,
) -> Result<(Election, CellReading), UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    if question.columns.len() > CHOICES_MAX {
        return Err(at_head(TOO_MANY_CHOICES));
    }
    let reader = ChoiceReader::new(table, question)?;
    let mut written = ChoiceCells::default();
    table.ballots(|row| {
        reader
            .choices(row)?
            .into_iter()
            .try_for_each(|cell| written.add(cell))
    })?;
    let cells = written.cells.iter().map(|cell| match reader.list {
        Some(_) => table.options.replaced(cell).to_owned(),
        None => cell.clone(),
    });
    let candidates = NamedCandidates::read(&cells.collect::<Vec<_>>()).map_err(at_head)?;
    check_columns(table, question, voters, reader.list, &candidates).map_err(at_head)?;
    // Below a heading like `First choice`, a cell is one name, like `Lee, Ann`.
    let is_one_answer = reader.list.is_none()
        && question.columns.len() == 1
        && question.certainty <= Certainty::Plain;
    if is_one_answer && table.options.cells.is_none() && share_a_part(&candidates.names) {
        return Err(at_head(FileFault::UnclearCommas {
            column: quoted(&question.name),
        }));
    }
    let meaning = meaning(table, question, reader.list);
    let mut ranks = Vec::new();
    table.ballots(|row| {
        let voters = voters.of(row)?;
        ranks.clear();
        for cell in reader.choices(row)? {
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
    let reading = match (meaning, reader.list, question.columns.len()) {
        (ListMeaning::Approval, ..) => (CellContent::Approvals, "approvals, in no order"),
        (_, Some(_), _) => (CellContent::Ranks, "rankings, the first name is best"),
        (_, None, 1) => (CellContent::Choices, "one choice"),
        _ if question.layout == QuestionLayout::Points => {
            (CellContent::Choices, "choices, the most points first")
        }
        _ => (CellContent::Choices, "choices, the best first"),
    };
    ballots.remarks.file.extend(candidates.remarks);
    let joined = candidates
        .names
        .iter()
        .filter(|name| reader.commas.is_some() && name.contains(','));
    ballots.remarks.file.extend(joined.map(|name| {
        format!("{name:?} counts as one candidate, since no cell has a part of it alone.")
    }));
    ballots.allows_one = question.columns.len() == 1;
    let mut election = ballots
        .into_election(None, candidates.names)
        .map_err(at_head)?;
    let similar = remarks_on_similar_names(&election);
    election.remarks.file.extend(similar);
    Ok((election, reading))
}

/// Says whether the order of the choices means something.
fn meaning(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    list: Option<NameList>,
) -> ListMeaning {
    match (table.options.cells.or(question.cells), list) {
        (Some(CellContent::Approvals), _) => ListMeaning::Approval,
        (Some(_), _) | (None, None) => ListMeaning::Ranking,
        (None, Some(list)) => match list.meaning {
            ListMeaning::Unsaid if table.options.is_for_approval && !list.is_complete => {
                ListMeaning::Approval
            }
            meaning => meaning,
        },
    }
}

impl<'q> ChoiceReader<'q> {
    fn new(
        table: &ElectionTable<'_>,
        question: &'q TableQuestion,
    ) -> Result<Self, UncountableFile> {
        let (columns, cells) = (question.columns.as_slice(), table.options.cells);
        let list = match question.layout {
            QuestionLayout::List(list) if cells != Some(CellContent::Choices) => Some(list),
            _ => None,
        };
        let mut commas = None;
        if list.is_some_and(NameList::has_unclear_commas) {
            let mut parts = CommaParts::default();
            table.ballots(|row| {
                parts.add(row.cell(columns[0]));
                match parts.len() {
                    ..CELLS_MAX => Ok(()),
                    found => Err(FileFault::Candidates { found }),
                }
            })?;
            // If the user says that there are lists and no cell shows where, each comma separates.
            commas = Some(parts.settle()).filter(|commas| commas.has_lists);
            if commas.is_none() && cells.is_none() {
                return Err(FileFault::UnclearLists {
                    column: quoted(&question.name),
                }
                .at(table.head));
            }
        }
        Ok(Self {
            columns,
            list,
            commas,
        })
    }

    /// Returns the choices of a row, the best first.
    fn choices<'r>(&self, row: &'r SheetRow) -> Result<Vec<&'r str>, FileFault> {
        let cells = self.columns.iter().map(|at| row.cell(*at));
        let mut choices = Vec::with_capacity(OPTIONS_MAX);
        match (&self.commas, self.list) {
            (Some(commas), _) => choices.extend(
                commas
                    .items(row.cell(self.columns[0]))
                    .take(CHOICES_MAX + 1),
            ),
            (None, Some(list)) => {
                choices.extend(list.items(row.cell(self.columns[0])).take(CHOICES_MAX + 1))
            }
            (None, None) => choices.extend(cells),
        }
        if choices.len() > CHOICES_MAX {
            return Err(TOO_MANY_CHOICES);
        }
        Ok(choices)
    }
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
        // In a single column without a heading, other ballots repeat the first one.
        let is_repeated =
            table.columns.len() == 1 && list.is_none() && table.skipped.repeated_head.is_some();
        if is_repeated
            || is_name(heading)
            || list.is_some_and(|list| list.items(heading).any(is_name))
        {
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
        !column.asks()
            && !column.is_about_voter()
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
        format!("{:?} and {:?} count as two candidates. If they are one, the result can be wrong: add --replace {:?}.", names[a], names[b], format!("{}={}", names[b], names[a]))
    });
    remarks.collect()
}
