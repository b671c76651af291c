//! Reads a table with a row for each question, a column `truth`, and a column for each voter.

use std::collections::BTreeSet;

use aegis_ledger::Choice;
use aegis_spreadsheets::{DecodedFile, SheetError, SheetRow};

pub(super) const BYTES_MAX: usize = 20_000_000;

/// Questions with two possible answers.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct AnswerTable {
    pub(super) truths: Vec<bool>,
    /// The answers of each voter, in the order of the questions.
    pub(super) voters: Vec<Vec<Option<bool>>>,
    /// The names of the other columns, like ids and texts.
    pub(super) ignored: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub(super) enum TableFault {
    #[error(transparent)]
    Sheet(#[from] SheetError),
    #[error("no column has the heading `truth`; give this heading to the column with the right answers")]
    NoTruth,
    #[error("several columns have the heading `truth`; keep one")]
    SeveralTruths,
    #[error("line {0} has no truth; fill it in, or delete the line")]
    MissingTruth(u64),
    #[error("the column `truth` must have exactly two different values, such as 1 and 0, but has {}", some_of(.0))]
    NotTwoTruths(Vec<String>),
    #[error(
        "line {line} has `{found}` in the column `{heading}`; use {}, or leave the cell empty. If the column is no voter, delete it",
        .known.join(" or ")
    )]
    NoAnswer { line: u64, heading: String, found: String, known: Vec<String> },
    #[error("no column has answers; give each voter a column with the values {}", .0.join(" and "))]
    NoVoters(Vec<String>),
    #[error("only one column has answers; give each voter a column of its own, and each question one row")]
    OneVoter,
}

/// The value of a cell. pandas writes `1.0` for `1` in every column that has a gap.
fn value(cell: &str) -> String {
    let whole = cell
        .split_once('.')
        .filter(|(whole, zeros)| whole.parse::<i64>().is_ok() && zeros.bytes().all(|it| it == b'0'));
    whole.map_or(cell, |(whole, _)| whole).to_lowercase()
}

fn some_of(values: &[String]) -> String {
    let first = values.iter().take(5).map(|value| format!("`{value:.20}`"));
    match values.len() {
        0 => "none".to_owned(),
        count => format!("{count}: {}", Vec::from_iter(first).join(", ")),
    }
}

impl AnswerTable {
    pub(super) fn read(file: &DecodedFile) -> Result<Self, TableFault> {
        let is_truth = |cell: &str| cell.eq_ignore_ascii_case("truth");
        let (mut sheet, mut rows) = (file.sheet().rows(), Vec::<SheetRow>::new());
        while let Some(row) = sheet.next_row()? {
            // A title can stand above the headings.
            if !row.is_blank() && (!rows.is_empty() || row.cells().any(is_truth)) {
                rows.push(row.clone());
            }
        }
        let (headings, rows) = rows.split_first().ok_or(TableFault::NoTruth)?;
        let columns = 0..rows.iter().map(SheetRow::filled_width).fold(headings.width(), usize::max);
        let (of_truth, others): (Vec<_>, Vec<_>) = columns.partition(|column| is_truth(headings.cell(*column)));
        let [of_truth] = of_truth[..] else { return Err(TableFault::SeveralTruths) };
        if let Some(row) = rows.iter().find(|row| row.cell(of_truth).is_empty()) {
            return Err(TableFault::MissingTruth(row.line()));
        }
        let known = Vec::from_iter(BTreeSet::from_iter(rows.iter().map(|row| value(row.cell(of_truth)))));
        if known.len() != 2 {
            return Err(TableFault::NotTwoTruths(known));
        }
        let answer =
            |row: &SheetRow, column| known.binary_search(&value(row.cell(column))).ok().map(|position| position == 1);
        let truths = rows.iter().filter_map(|row| answer(row, of_truth)).collect();
        let mut table = Self { truths, voters: Vec::new(), ignored: Vec::new() };
        for column in others {
            let filled = rows.iter().filter(|row| !row.cell(column).is_empty());
            let (valid, mut invalid): (Vec<_>, Vec<_>) = filled.partition(|row| answer(row, column).is_some());
            invalid.retain(|row| value(row.cell(column)) != Choice::Abstain.as_str());
            let values = BTreeSet::from_iter(valid.iter().chain(&invalid).map(|row| value(row.cell(column)))).len();
            let heading = match headings.cell(column) {
                "" if values == 0 => continue,
                "" => format!("number {}", column + 1),
                heading => heading.to_owned(),
            };
            // A column with two values may be a voter who uses other words than the truth.
            if valid.len() <= invalid.len() && values != 2 {
                table.ignored.push(heading);
            } else if let Some(row) = invalid.first() {
                let found = format!("{:.20}", row.cell(column));
                return Err(TableFault::NoAnswer { line: row.line(), heading, found, known });
            } else {
                table.voters.push(rows.iter().map(|row| answer(row, column)).collect());
            }
        }
        match table.voters.len() {
            0 => Err(TableFault::NoVoters(known)),
            1 => Err(TableFault::OneVoter),
            _ => Ok(table),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn read(text: &str) -> Result<AnswerTable, String> {
        let file = DecodedFile::read(text.into(), None, BYTES_MAX).map_err(|error| error.to_string())?;
        AnswerTable::read(&file).map_err(|fault| fault.to_string())
    }

    #[test]
    fn a_table_is_read_as_people_save_it() {
        let expected = AnswerTable {
            truths: vec![true, false, true],
            voters: vec![vec![Some(true), None, Some(false)], vec![Some(false), Some(false), Some(true)]],
            ignored: vec!["id".to_owned()],
        };
        for text in [
            "id,truth,a,b\n1,1,1,0\n2,0,,0\n3,1,0,1",
            "\u{feff}id;a;b;Truth;\r\n1;YES;no; yes;\r\n;;;;\r\n2;;no;no;\r\n3;no;yes;yes;\r\n",
            "id,truth,a,b\n1,1,1.0,0\n2,0,,0\n3,1,0.0,1",
            "id,truth,a,b\n1,1.0,1,0\n2,0.0,Abstain,0\n3,1.0,0,1",
            "Birds\t\t\t\nid\ttruth\ta\tb\nx\tfor\tfor\tagainst\ny\tagainst\t\tagainst\nz\tfor\tagainst\tfor\n",
        ] {
            assert_eq!(read(text).as_ref(), Ok(&expected), "{text}");
        }
    }

    #[test]
    fn a_refusal_names_the_cause() {
        for (text, cause) in [
            ("gold,a\n1,1\n0,1", "no column has the heading `truth`"),
            ("truth,a,truth\n1,1,1\n0,1,0", "several columns"),
            ("truth,a\n1,1\n,1\n0,1", "line 3 has no truth"),
            ("truth,a\ncat,cat\ndog,cat\nowl,owl", "but has 3: `cat`, `dog`, `owl`"),
            ("truth,a\n", "but has none"),
            ("truth,a\n1,1\n0,0\n1,l", "line 4 has `l` in the column `a`; use 0 or 1"),
            ("truth,a,b,c\n1,1,yes,0\n0,1,no,0", "line 2 has `yes` in the column `b`; use 0 or 1"),
            ("truth,a\n1,yes\n0,yes", "no column has answers"),
            ("task,worker,label,truth\na,x,1,1\nb,y,0,1\nc,z,0,0", "give each voter a column of its own"),
        ] {
            let refusal = read(text).unwrap_err();
            assert!(refusal.contains(cause), "{refusal}");
        }
    }

    proptest! {
        #[test]
        fn every_voter_has_a_place_for_every_question(text in "truth,a,b\n[01,,\n\"x;]{0,60}") {
            if let Ok(table) = read(&text) {
                prop_assert!(table.voters.iter().all(|answers| answers.len() == table.truths.len()));
            }
        }
    }
}
