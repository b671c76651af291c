//! Finds voters with several rows.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use aegis_spreadsheets::{ColumnHeading, HeadingKind, RepeatedPeople, SheetRow, name_columns};

use super::column::{Column, ColumnRole};
use super::survey::ElectionTable;
use super::text::form::FormProgram;
use super::times;
use crate::fault::{FileFault, UncountableFile, listed, quoted};
use crate::{ReadFlag, RepeatedVoters};

/// An account, an address or a name, which can have several columns.
struct VoterDetail<'c> {
    columns: Vec<&'c Column>,
    /// The number of rows that have it.
    rows: usize,
    different: usize,
}

/// Refuses a table with a repeated voter, or leaves out the rows that the user does not want. Returns remarks about them.
pub(super) fn settle(table: &mut ElectionTable<'_>, question: &[usize]) -> Result<Vec<String>, UncountableFile> {
    use RepeatedVoters::{All, First, Last};
    let details = details(table, question);
    let (mut people, mut lines, mut example) = (RepeatedPeople::default(), BTreeMap::new(), None);
    if details.iter().any(VoterDetail::repeats) {
        table.ballots(|row| {
            if let Some((first, at)) = people.add(row.line(), details.iter().map(|it| it.of(row))) {
                lines.entry(first).or_insert_with(|| vec![first]).push(row.line());
                example.get_or_insert_with(|| (first, details[at].columns[0], details[at].of(row)));
            }
            Ok(())
        })?;
    }
    let Some(which) = table.options.repeated_voters else {
        let Some((first, column, voter)) = example else {
            return Ok(Vec::new());
        };
        let fault = FileFault::RepeatedVoter {
            voter: quoted(&voter.unwrap_or_default()),
            column: quoted(&column.label()),
            lines: listed(lines[&first].iter().map(u64::to_string)),
        };
        return Err(fault.or_any([First, Last, All].map(ReadFlag::Repeated)).at(lines[&first][1]));
    };
    let columns = details.iter().flat_map(|it| &it.columns);
    let columns = Vec::from_iter(columns.map(|it| format!("{:?}", quoted(&it.label()))));
    if columns.is_empty() {
        return if which == All { Ok(Vec::new()) } else { Err(FileFault::NoVoters.at(table.head)) };
    }
    let mut lines = Vec::from_iter(lines.into_values());
    // SurveyMonkey writes the newest answer first.
    if table.is_from(FormProgram::SurveyMonkey) {
        lines.iter_mut().for_each(|lines| lines.reverse());
    }
    let order = times::sort(table, question, &mut lines)?;
    let order =
        order.map(|column| format!("The column {:?} says which answer of a voter is the first.", quoted(&column)));
    let others = lines
        .iter()
        .filter(|_| which != All)
        .flat_map(|lines| if which == First { &lines[1..] } else { &lines[..lines.len() - 1] });
    table.source.superseded = others.copied().collect();
    let effect = match (which, table.source.superseded.len()) {
        _ if lines.is_empty() => "No voter has several rows.".to_owned(),
        (All, _) => "Some voters have several rows. All of them count.".to_owned(),
        (_, rows) => {
            format!("Rows that are not counted, since only the {} answer of each voter is: {rows}.", which.as_str())
        }
    };
    Ok([effect, format!("Columns that tell the voters apart: {}.", listed(columns.into_iter()))]
        .into_iter()
        .chain(order)
        .collect())
}

/// Returns what tells voters apart, the most reliable first, up to the first detail that every row has.
fn details<'t>(table: &'t ElectionTable<'_>, question: &[usize]) -> Vec<VoterDetail<'t>> {
    // A row then stands for many voters.
    if table.columns.iter().any(|column| column.role == ColumnRole::Count) {
        return Vec::new();
    }
    let columns = Vec::from_iter(table.columns.iter().filter(|column| {
        matches!(column.role, ColumnRole::Open | ColumnRole::Form)
            && !column.identities.hashes.is_empty()
            && (!column.asks() || column.is_about_voter())
            && !question.contains(&column.at)
    }));
    let single = columns
        .iter()
        .filter(|it| matches!(it.identities.kind, None | Some(HeadingKind::Account | HeadingKind::Token)));
    let mut details = Vec::from_iter(single.map(|column| VoterDetail::new(vec![column])));
    // LimeSurvey gives each person a token, but other programs each answer.
    details
        .retain(|it| it.kind() != Some(HeadingKind::Token) || it.repeats() || table.is_from(FormProgram::LimeSurvey));
    details.sort_by_key(|it| (it.kind().is_none(), Reverse(it.different)));
    match details.iter().position(|it| it.rows as u64 == table.rows) {
        Some(complete) => details.truncate(complete + 1),
        None => details.extend(name(&columns)),
    }
    details
}

fn name<'c>(columns: &[&'c Column]) -> Option<VoterDetail<'c>> {
    let headings =
        columns.iter().map(|column| ColumnHeading { text: column.heading.clone(), kind: column.identities.kind });
    let parts = name_columns(&Vec::from_iter(headings))?;
    let name = VoterDetail::new(parts.iter().map(|(at, _)| columns[*at]).collect());
    // A column `Member` can also have the kind of membership.
    let is_role =
        name.kind() == Some(HeadingKind::Person) && !name.columns[0].is_id() && name.different * 2 <= name.rows;
    (!is_role).then_some(name)
}

impl<'c> VoterDetail<'c> {
    fn new(columns: Vec<&'c Column>) -> Self {
        let mut parts = Vec::from_iter(columns.iter().flat_map(|it| &it.identities.hashes));
        parts.sort_by_key(|(line, _)| line);
        let rows = parts.chunk_by(|a, b| a.0 == b.0);
        let mut hashes = Vec::from_iter(rows.map(|row| row.iter().fold(0, |all, (_, hash)| all ^ hash)));
        let rows = hashes.len();
        hashes.sort_unstable();
        hashes.dedup();
        Self { columns, rows, different: hashes.len() }
    }

    fn kind(&self) -> Option<HeadingKind> {
        self.columns[0].identities.kind
    }

    const fn repeats(&self) -> bool {
        self.different < self.rows
    }

    fn of(&self, row: &SheetRow) -> Option<String> {
        let parts = self.columns.iter().filter_map(|it| it.identities.voter(row.cell(it.at)));
        parts.reduce(|all, part| all + " " + &part)
    }
}
