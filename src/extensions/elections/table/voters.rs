//! The columns that say how many voters gave a ballot, and how much each of them weighs.

use aegis_ledger::count::Weight;
use aegis_spreadsheets::SheetRow;

use super::column::{Column, ColumnRole};
use super::questions::TableQuestion;
use super::survey::ElectionTable;
use super::text::form::FormProgram;
use super::text::heading::{has_word, numbered};
use crate::ReadFlag;
use crate::amount::{AMOUNT_PPB_MAX, ONE_PPB, amount, decimal_mark};
use crate::ballots::unweighted;
use crate::fault::{FileFault, UncountableFile, number, quoted};

const WEIGHTS: [&str; 19] = [
    "weight",
    "weights",
    "voteweight",
    "voterweight",
    "votingweight",
    "ballotweight",
    "votingpower",
    "votepower",
    "vp",
    "shares",
    "stake",
    "votes",
    "numberofvotes",
    "frequency",
    "gewicht",
    "stimmgewicht",
    "stimmen",
    "poids",
    "peso",
];

/// Words of headings that suggest weights, but are no reason to count with them: `Body weight`.
const WEIGHT_WORDS: [&str; 9] =
    ["weight", "weights", "weighted", "weighting", "shares", "votes", "count", "anzahl", "gewichtung"];

pub(super) struct VoterColumns {
    counts: Option<usize>,
    weights: Option<WeightColumn>,
}

struct WeightColumn {
    at: usize,
    /// What errors call a cell of the column.
    what: String,
    /// The decimal mark, if a cell shows it.
    mark: Option<char>,
}

/// Whether the heading of a column says that it has weights.
pub(super) fn looks_like_weights(column: &Column) -> bool {
    let mut examples = column.examples.iter();
    column.is_called(&WEIGHTS) && examples.any(|cell| cell.contains(char::is_numeric))
}

pub(super) fn may_be_weights(column: &Column) -> bool {
    looks_like_weights(column) || (has_amounts(column) && has_word(&column.heading, &WEIGHT_WORDS))
}

/// Whether each row has an amount in a column, whatever its heading is.
pub(super) fn can_be_weights(table: &ElectionTable<'_>, column: &Column) -> bool {
    column.numbers + column.texts == table.rows
        && has_amounts(column)
        && !column.asks()
        && !column.is_serial()
        && !column.is_id()
}

fn has_amounts(column: &Column) -> bool {
    let is_amount = |cell: &String| amount("", cell, decimal_mark(cell).or(Some('.'))).is_ok();
    !column.examples.is_empty() && column.examples.iter().all(is_amount)
}

impl VoterColumns {
    pub(super) fn find(table: &ElectionTable<'_>, question: &TableQuestion) -> Result<Self, UncountableFile> {
        let with = |role| table.columns.iter().filter(move |column| column.role == role);
        let mut weights: Vec<_> = with(ColumnRole::Weights).collect();
        let mut others = table.open().filter(|column| {
            may_be_weights(column) && !question.columns.contains(&column.at) && !question.others.contains(&column.at)
        });
        if weights.is_empty() {
            weights.extend(others.clone().filter(|column| looks_like_weights(column)));
        }
        if let Some(column) = others.next().filter(|_| weights.is_empty()) {
            let flags = [ReadFlag::Weights, ReadFlag::Ignore, ReadFlag::Candidate].map(|flag| flag(column.reference()));
            let column = quoted(&column.label());
            return Err(FileFault::UnclearWeights { column }.or_any(flags).at(table.head));
        }
        let weights = match weights.as_slice() {
            [] => None,
            [column] => Some(WeightColumn::examine(table, column)?),
            [first, second, ..] => {
                let flags = weights.iter().map(|it| ReadFlag::Weights(it.reference()));
                let (first, second) = (quoted(&first.label()), quoted(&second.label()));
                return Err(FileFault::SeveralWeights { first, second }.or_any(flags).at(table.head));
            }
        };
        let counts = with(ColumnRole::Count).next().map(|column| column.at);
        Ok(Self { counts, weights })
    }

    pub(super) fn contains(&self, at: usize) -> bool {
        self.counts == Some(at) || self.weights.as_ref().is_some_and(|weights| weights.at == at)
    }

    /// The voters of a row.
    pub(super) fn of(&self, row: &SheetRow) -> Result<Weight, FileFault> {
        let heads = match self.counts.filter(|at| *at < row.width()) {
            Some(at) => heads(row.cell(at)).map_err(|fault| {
                let flags = [ReadFlag::Candidate, ReadFlag::Ignore];
                fault.or_any(flags.map(|flag| flag(numbered(at))))
            })?,
            None => 1,
        };
        let Some(WeightColumn { at, what, mark }) = &self.weights else {
            return Ok(unweighted(heads));
        };
        let power = amount(what, row.cell(*at), *mark)? * u128::from(heads);
        if power > AMOUNT_PPB_MAX {
            let found = format!("{heads} times {}", quoted(row.cell(*at)));
            return Err(FileFault::Amount { what: what.clone(), found });
        }
        Ok(Weight { heads, power })
    }

    pub(super) fn remarks(&self, table: &ElectionTable<'_>) -> Vec<String> {
        let counts = self.counts.map(|at| &table.columns[at]).filter(|column| column.is_serial() && column.numbers > 2);
        let counts = counts.map(|column| {
            format!(
                "The column {:?} counts as the number of voters. If it numbers the rows, name it with --ignore.",
                column.heading
            )
        });
        let weights = self.weights.as_ref().map(|weights| {
            let label = table.columns[weights.at].label();
            format!("Ballots count with the weights in the column {label:?}. To count heads, name it with --ignore.")
        });
        counts.into_iter().chain(weights).collect()
    }
}

/// Parses a number of voters. Spreadsheets can write it as `12.0` or `1 200`.
fn heads(cell: &str) -> Result<u64, FileFault> {
    let parse = |text: &str| number("the number of voters", text, 1, u64::from(u32::MAX));
    parse(cell).or_else(|fault| match amount("", cell, None) {
        Ok(ppb) if ppb.is_multiple_of(ONE_PPB) => parse(&(ppb / ONE_PPB).to_string()),
        _ => Err(fault),
    })
}

impl WeightColumn {
    fn examine(table: &ElectionTable<'_>, column: &Column) -> Result<Self, UncountableFile> {
        let mut mark = (table.is_workbook || table.is_from(FormProgram::Snapshot)).then_some('.');
        if mark.is_none() {
            table.ballots(|row| {
                mark = mark.or_else(|| decimal_mark(row.cell(column.at)));
                Ok(())
            })?;
        }
        let what = format!("the weight in the column {:?}", quoted(&column.label()));
        Ok(Self { at: column.at, what, mark })
    }
}

pub(super) fn unclear(column: &Column) -> FileFault {
    FileFault::UnclearColumn { column: quoted(&column.label()) }
        .or_any([ReadFlag::Candidate, ReadFlag::Ignore].map(|flag| flag(column.reference())))
        .or_any(
            (may_be_weights(column) || column.role == ColumnRole::Count).then(|| ReadFlag::Weights(column.reference())),
        )
}
