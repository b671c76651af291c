//! What the user says about a file.

/// Columns of tables are named by their headings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadOptions {
    /// The text encoding. By default it is detected.
    pub encoding: Option<String>,
    /// A ballot ends where it leaves out more ranks in a row than this. By default, no gap ends a ballot.
    pub skipped_ranks_max: Option<usize>,
    /// The question to count, by its number or a part of its text.
    pub question: Option<String>,
    /// The column with the weight of each ballot.
    pub weights: Option<String>,
    /// Columns that belong to candidates, although they look like something else.
    pub candidates: Vec<String>,
    /// The columns with the choices of a ballot, the best first.
    pub choices: Vec<String>,
    /// Columns that are not counted.
    pub ignored: Vec<String>,
    pub cells: Option<CellContent>,
    /// Whether the user counts approvals. That decides about cells that can be approvals or something else.
    pub is_for_approval: bool,
    /// Whether the table has a column for each ballot. By default, a table that seems to is refused.
    pub transposes: Option<bool>,
    /// By default, a table with several rows of one voter is refused.
    pub repeated_voters: Option<RepeatedVoters>,
    /// Whether the answers to a form count although they were not submitted.
    pub counts_unfinished: bool,
    /// The names of the candidates whom the cells call 1, 2, 3 and so on.
    pub names: Vec<String>,
    /// Texts of cells, each with the text to read instead.
    pub replacements: Vec<(String, String)>,
}

/// What the cells of a question say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellContent {
    /// Numbers of which 1 is the best, or lists with the best first.
    Ranks,
    /// Numbers of which the highest is the best.
    Scores,
    /// Ticks, or names in no order.
    Approvals,
    /// One name in each cell.
    Choices,
    /// The parts into which voters divide their weight.
    Shares,
}

/// The rows that count if a voter has several.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepeatedVoters {
    First,
    Last,
    All,
}

impl ReadOptions {
    /// Whether an option is set that other formats than tables cannot use.
    pub(super) fn are_for_tables(&self) -> bool {
        *self
            != Self {
                encoding: self.encoding.clone(),
                skipped_ranks_max: self.skipped_ranks_max,
                is_for_approval: self.is_for_approval,
                ..Self::default()
            }
    }

    pub(super) fn replaced<'c>(&'c self, cell: &'c str) -> &'c str {
        let found = self.replacements.iter().find(|(from, _)| from == cell);
        found.map_or(cell, |(_, to)| to)
    }

    pub(super) fn wants_approvals(&self) -> bool {
        self.cells.map_or(self.is_for_approval, |cells| {
            cells == CellContent::Approvals
        })
    }
}

impl CellContent {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ranks => "ranks",
            Self::Scores => "scores",
            Self::Approvals => "approvals",
            Self::Choices => "choices",
            Self::Shares => "shares",
        }
    }
}
