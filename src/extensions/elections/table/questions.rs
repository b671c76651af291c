//! The questions of a table.

use std::collections::BTreeSet;

use super::column::Column;
use super::lists::NameList;
use crate::fault::{FileFault, quoted};
use crate::{CellContent, ReadFlag};

/// The columns that together have one ballot in each row.
#[derive(Debug)]
pub(super) struct TableQuestion {
    /// The text by which the user knows the question.
    pub(super) name: String,
    pub(super) layout: QuestionLayout,
    pub(super) columns: Vec<usize>,
    pub(super) certainty: Certainty,
    /// The meaning of the cells, if the way in which the question was found shows it.
    pub(super) cells: Option<CellContent>,
    /// The columns of the table's other questions.
    pub(super) others: BTreeSet<usize>,
    /// Whether only numbers in the headings suggest an order, as in `Motion 1`, `Motion 2`.
    pub(super) is_numbered: bool,
    /// Whether `--question` names only one of its columns.
    pub(super) is_partly_named: bool,
    /// The text before the candidate in each heading.
    pub(super) prefix: String,
    /// The name, if the user has chosen the question.
    pub(super) title: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuestionLayout {
    Places,
    /// A column for each number of points, with names in the cells.
    Points,
    List(NameList),
    /// A column for each candidate, with only the name as its heading.
    Ranks,
    /// A column for each candidate, with the question in each heading.
    Grid,
}

/// How certain it is that columns are a question of the election. Only the most certain ones compete to be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    /// Columns with numbers or a single answer, under a heading that does not ask
    Weak,
    /// Columns whose answers repeat, as those to any question of a form do
    Plain,
    /// `Option 1`, a list without an order, ratings
    Possible,
    /// Columns with small numbers
    Plausible,
    /// A single `First choice`, or columns in which most rows have a first rank
    Likely,
    Certain,
}

impl TableQuestion {
    pub(super) fn new(name: &str, layout: QuestionLayout, columns: Vec<usize>, certainty: Certainty) -> Self {
        let name = name.trim().to_owned();
        Self {
            name,
            layout,
            columns,
            certainty,
            cells: None,
            others: BTreeSet::new(),
            is_numbered: false,
            is_partly_named: false,
            prefix: String::new(),
            title: None,
        }
    }

    pub(super) const fn has_candidate_columns(&self) -> bool {
        matches!(self.layout, QuestionLayout::Ranks | QuestionLayout::Grid)
    }

    pub(super) const fn can_have(&self, cells: CellContent) -> bool {
        match cells {
            CellContent::Scores => self.has_candidate_columns() || matches!(self.layout, QuestionLayout::Points),
            CellContent::Shares => self.has_candidate_columns(),
            CellContent::Choices => !self.has_candidate_columns(),
            CellContent::Ranks => self.columns.len() > 1 || matches!(self.layout, QuestionLayout::List(_)),
            CellContent::Approvals => true,
        }
    }
}

pub(super) fn unplaced(column: &Column) -> FileFault {
    FileFault::UnplacedChoice { column: quoted(&column.label()) }.or([ReadFlag::Ignore(column.reference())])
}

pub(super) fn as_choices(columns: &[&Column]) -> impl Iterator<Item = ReadFlag> {
    columns.iter().map(|column| ReadFlag::Choice(column.reference()))
}
