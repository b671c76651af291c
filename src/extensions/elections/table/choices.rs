//! Takes the names out of the cells of a question.

use aegis_ledger::count::OPTIONS_MAX;
use aegis_spreadsheets::SheetRow;
use hashbrown::HashMap;

use super::lists::{ListMeaning, NameList};
use super::questions::{QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::commas::{CommaParts, InnerCommas};
use super::text::spellings::CellMeaning;
use crate::CellContent;
use crate::fault::{FileFault, UncountableFile, quoted};

/// The most different cells of a table: each candidate, and many combinations of candidates.
pub(super) const CELLS_MAX: usize = 4_096;
/// The most choices of a ballot.
pub(super) const CHOICES_MAX: usize = 256;
pub(super) const TOO_MANY_CHOICES: FileFault = FileFault::TooMany { what: "choices on a ballot", most: CHOICES_MAX };

pub(super) struct NamedChoices {
    pub(super) reader: ChoiceReader,
    pub(super) meanings: HashMap<String, CellMeaning>,
    pub(super) order: ListMeaning,
}

pub(super) struct ChoiceReader {
    columns: Vec<usize>,
    pub(super) list: Option<NameList>,
    pub(super) commas: Option<InnerCommas>,
}

impl ChoiceReader {
    pub(super) fn new(table: &ElectionTable<'_>, question: &TableQuestion) -> Result<Self, UncountableFile> {
        let (columns, cells) = (question.columns.clone(), table.options.cells);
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
                return Err(unclear_lists(question).at(table.head));
            }
        }
        Ok(Self { columns, list, commas })
    }

    /// Returns the choices of a row, the best first.
    pub(super) fn choices<'r>(&self, row: &'r SheetRow) -> Result<Vec<&'r str>, FileFault> {
        let cells = self.columns.iter().map(|at| row.cell(*at));
        let mut choices = Vec::with_capacity(OPTIONS_MAX);
        match (&self.commas, self.list) {
            (Some(commas), _) => choices.extend(commas.items(row.cell(self.columns[0])).take(CHOICES_MAX + 1)),
            (None, Some(list)) => choices.extend(list.items(row.cell(self.columns[0])).take(CHOICES_MAX + 1)),
            (None, None) => choices.extend(cells),
        }
        if choices.len() > CHOICES_MAX {
            return Err(TOO_MANY_CHOICES);
        }
        Ok(choices)
    }
}

pub(super) fn unclear_lists(question: &TableQuestion) -> FileFault {
    FileFault::UnclearLists { column: quoted(&question.name) }.or_cells(&[
        CellContent::Approvals,
        CellContent::Ranks,
        CellContent::Choices,
    ])
}
