//! The questions of a table.

use std::collections::BTreeSet;

use super::column::Column;
use super::lists::NameList;
use crate::fault::{FileFault, quoted};

/// The columns that together have one ballot in each row.
#[derive(Debug)]
pub(super) struct TableQuestion {
    /// The text by which the user knows the question.
    pub(super) name: String,
    pub(super) layout: QuestionLayout,
    pub(super) columns: Vec<usize>,
    pub(super) certainty: Certainty,
    /// The columns of the table's other questions.
    pub(super) others: BTreeSet<usize>,
    /// The name, if the user has chosen the question.
    pub(super) title: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuestionLayout {
    Places,
    List(NameList),
    /// A column for each candidate, with only the name as its heading.
    Ranks,
    /// A column for each candidate, with the question in each heading.
    Grid,
}

/// How certain it is that columns are a question of the election. Only the most certain ones compete to be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    /// `Address 1`, a list without an order, ratings
    Possible,
    /// Columns with small numbers
    Plausible,
    /// A single `First choice`, or columns in which most rows have a first rank
    Likely,
    Certain,
}

impl TableQuestion {
    pub(super) fn new(
        name: &str,
        layout: QuestionLayout,
        columns: Vec<usize>,
        certainty: Certainty,
    ) -> Self {
        let name = name.trim().to_owned();
        Self {
            name,
            layout,
            columns,
            certainty,
            others: BTreeSet::new(),
            title: None,
        }
    }
}

pub(super) fn unplaced(column: &Column) -> FileFault {
    FileFault::UnplacedChoice {
        column: quoted(&column.label()),
    }
}
