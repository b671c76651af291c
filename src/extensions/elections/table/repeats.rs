//! Finds voters with several rows.

use hashbrown::{HashMap, HashSet};

use super::column::ColumnRole;
use super::form::FormProgram;
use super::identity::IdentityKind;
use super::survey::ElectionTable;
use crate::RepeatedVoters;
use crate::fault::{FileFault, UncountableFile, listed, quoted};

/// Refuses a table with a repeated voter, or leaves out the rows that the user does not want. Returns a remark about them.
pub(super) fn settle(
    table: &mut ElectionTable<'_>,
    question: &[usize],
) -> Result<Option<String>, UncountableFile> {
    let (mut doubtful, mut has_proof) = (Vec::new(), false);
    for at in identifying(table, question) {
        let identities = &mut table.columns[at].identities;
        match identities.may_repeat() {
            true => doubtful.push(at),
            false => has_proof |= identities.len() as u64 == table.rows,
        }
    }
    // If one column tells all voters apart, a repeated address is that of a household or of somebody else.
    doubtful.retain(|at| !has_proof || table.columns[*at].identities.kind != IdentityKind::Address);
    let mut repeated = Vec::new();
    for at in doubtful {
        let voters = lines_of_voters(table, at)?.into_iter();
        repeated.extend(
            voters
                .filter(|(_, lines)| lines.len() > 1)
                .map(|(voter, lines)| ((at, voter), lines)),
        );
    }
    let Some(((at, voter), lines)) = repeated
        .iter()
        .min_by_key(|((at, _), lines)| (lines[1], *at))
    else {
        return Ok(None);
    };
    let (keeps_first, word) = match table.options.repeated_voters {
        None => {
            let fault = FileFault::RepeatedVoter {
                voter: quoted(voter),
                column: quoted(&table.columns[*at].label()),
                lines: listed(lines.iter().map(u64::to_string)),
            };
            return Err(fault.at(lines[1]));
        }
        Some(RepeatedVoters::All) => {
            return Ok(Some(
                "Some voters have several rows. All of them count.".to_owned(),
            ));
        }
        Some(RepeatedVoters::First) => (true, "first"),
        Some(RepeatedVoters::Last) => (false, "last"),
    };
    // SurveyMonkey writes the newest answer first.
    let keeps_top = keeps_first != table.is_from(FormProgram::SurveyMonkey);
    let others = repeated.iter().flat_map(|(_, lines)| match keeps_top {
        true => &lines[1..],
        false => &lines[..lines.len() - 1],
    });
    let superseded: HashSet<u64> = others.copied().collect();
    let remark = format!(
        "Rows that are not counted, since only the {word} answer of each voter is: {}.",
        superseded.len()
    );
    table.source.superseded = superseded;
    Ok(Some(remark))
}

/// Returns the columns that tell voters apart. Names do so only if nothing better does.
fn identifying(table: &ElectionTable<'_>, question: &[usize]) -> Vec<usize> {
    // A row then stands for many voters.
    if table
        .columns
        .iter()
        .any(|column| column.role == ColumnRole::Count)
    {
        return Vec::new();
    }
    let columns = table.columns.iter().filter(|column| {
        let has_answers = column.identities.kind == IdentityKind::Address
            && column.asks()
            && !column.is_about_voter();
        matches!(column.role, ColumnRole::Open | ColumnRole::Form)
            && column.identities.len() > 0
            && !has_answers
            && !question.contains(&column.at)
    });
    let (names, better): (Vec<_>, Vec<_>) =
        columns.partition(|column| column.identities.kind == IdentityKind::Name);
    let best = if better.is_empty() { names } else { better };
    best.iter().map(|column| column.at).collect()
}

fn lines_of_voters(
    table: &ElectionTable<'_>,
    at: usize,
) -> Result<HashMap<String, Vec<u64>>, UncountableFile> {
    let mut lines = HashMap::<_, Vec<_>>::new();
    table.ballots(|row| {
        if let Some(voter) = table.columns[at].identities.voter(row.cell(at)) {
            lines.entry(voter).or_default().push(row.line());
        }
        Ok(())
    })?;
    Ok(lines)
}
