//! What the user says about a file.

use aegis_words::words;

/// What the user knows about an election. A reading that differs is wrong.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expectation {
    /// The number of ballots, including blank ones.
    pub ballots: Option<u64>,
    /// All candidates. Each text can have several, with commas between them.
    pub candidates: Vec<String>,
    /// The candidates that the user has withdrawn, and need not name again.
    pub withdrawn: Vec<String>,
}

/// Columns of tables are named by their headings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadOptions {
    /// The encoding of a text without a byte order mark. The default is UTF-8.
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
    /// Whether the user has said how many choices of a ranking are approvals.
    pub limits_approvals: bool,
    /// The number of seats, if the user has said it.
    pub seats: Option<usize>,
    /// The line with the headings, or 0 for none.
    pub headings: Option<u64>,
    /// The lines that sum up the others. By default they are detected.
    pub sums: Vec<u64>,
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
    pub expected: Expectation,
}

words! {
    /// What the cells of a question say.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum CellContent {
        /// Numbers of which 1 is the best, or lists with the best first.
        Ranks = "ranks",
        /// Numbers of which the highest is the best.
        Scores = "scores",
        /// Ticks, or names in no order.
        Approvals = "approvals",
        /// One name in each cell.
        Choices = "choices",
        /// The parts into which voters divide their weight.
        Shares = "shares",
    }
}

words! {
    /// The rows that count if a voter has several.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum RepeatedVoters {
        First = "first",
        Last = "last",
        All = "all",
    }
}

/// An option of the command line that rules out readings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadFlag {
    Question(String),
    Weights(String),
    Candidate(String),
    Choice(String),
    Ignore(String),
    Cells(CellContent),
    Headings(u64),
    Sums(u64),
    Transpose(bool),
    Repeated(RepeatedVoters),
    Replace(String, String),
}

impl ReadFlag {
    pub fn words(&self) -> Vec<String> {
        let (name, value) = match self {
            Self::Question(text) => ("question", text.clone()),
            Self::Weights(column) => ("weights", column.clone()),
            Self::Candidate(column) => ("candidate", column.clone()),
            Self::Choice(column) => ("choice", column.clone()),
            Self::Ignore(column) => ("ignore", column.clone()),
            Self::Cells(cells) => ("cells", cells.as_str().to_owned()),
            Self::Headings(line) => ("headings", line.to_string()),
            Self::Sums(line) => ("sums", line.to_string()),
            Self::Transpose(true) => return vec!["--transpose".to_owned()],
            Self::Transpose(false) => return vec!["--no-transpose".to_owned()],
            Self::Repeated(which) => ("repeated-voters", which.as_str().to_owned()),
            Self::Replace(from, to) => ("replace", format!("{from}={to}")),
        };
        if value.starts_with('-') { vec![format!("--{name}={value}")] } else { vec![format!("--{name}"), value] }
    }
}

impl ReadOptions {
    /// Adds flags. Returns `None` if one of them repeats or contradicts an option.
    pub(super) fn with(&self, flags: &[ReadFlag]) -> Option<Self> {
        fn add<T: PartialEq>(all: &mut Vec<T>, item: T) -> bool {
            let is_new = !all.contains(&item);
            all.push(item);
            is_new
        }
        let mut all = self.clone();
        let are_new = flags.iter().cloned().all(|flag| match flag {
            ReadFlag::Question(text) => all.question.replace(text).is_none() && all.choices.is_empty(),
            ReadFlag::Weights(column) => all.weights.replace(column).is_none(),
            ReadFlag::Candidate(column) => add(&mut all.candidates, column),
            ReadFlag::Choice(column) => add(&mut all.choices, column) && all.question.is_none(),
            ReadFlag::Ignore(column) => add(&mut all.ignored, column),
            ReadFlag::Cells(cells) => all.cells.replace(cells).is_none(),
            ReadFlag::Headings(line) => all.headings.replace(line).is_none(),
            ReadFlag::Sums(line) => {
                all.sums.push(line);
                self.sums.is_empty()
            }
            ReadFlag::Transpose(is) => all.transposes.replace(is).is_none(),
            ReadFlag::Repeated(which) => all.repeated_voters.replace(which).is_none(),
            ReadFlag::Replace(from, to) => add(&mut all.replacements, (from, to)),
        });
        are_new.then_some(all)
    }

    /// Whether an option is set that other formats than tables cannot use.
    pub(super) fn are_for_tables(&self) -> bool {
        *self
            != Self {
                encoding: self.encoding.clone(),
                skipped_ranks_max: self.skipped_ranks_max,
                is_for_approval: self.is_for_approval,
                limits_approvals: self.limits_approvals,
                seats: self.seats,
                expected: self.expected.clone(),
                ..Self::default()
            }
    }

    pub(super) fn replaced<'c>(&'c self, cell: &'c str) -> &'c str {
        let found = self.replacements.iter().find(|(from, _)| from == cell);
        found.map_or(cell, |(_, to)| to)
    }

    pub(super) fn wants_approvals(&self) -> bool {
        self.cells.map_or(self.is_for_approval, |cells| cells == CellContent::Approvals)
    }
}
