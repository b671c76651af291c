//! Tables with a column for each candidate, and ranks in the cells.

use std::collections::{BTreeMap, HashMap};

use aegis_ledger::count::OptionNo;

use super::super::fault::{FileFault, UncountableFile};
use super::super::{check_candidates, name};
use super::heading::rank;
use super::{Ballots, Column, Election, ElectionTable, NO_CANDIDATES};

/// The highest number that always counts as a rank. With more candidates, their number is the limit.
const RANKS_LEAST: usize = 10;

pub(super) fn parse(table: &ElectionTable<'_>) -> Result<Election, UncountableFile> {
    let columns = table.columns.iter().enumerate();
    let columns = columns.filter(|(at, column)| table.counts != Some(*at) && is_candidate(column));
    let (columns, found): (Vec<_>, Vec<_>) = columns.unzip();
    if found.iter().all(|column| column.ranks == 0) {
        return Err(FileFault::NoLayout.at(table.head));
    }
    check_candidates(found.len()).map_err(|fault| fault.at(table.head))?;
    for column in &found {
        let most = u64::try_from(found.len().max(RANKS_LEAST)).unwrap_or(u64::MAX);
        let greatest = column.greatest.as_ref().filter(|(rank, _)| *rank > most);
        if let Some(cell) = column.odd.as_ref().or(greatest.map(|(_, cell)| cell)) {
            let (column, found) = (column.heading.clone(), cell.text.clone());
            return Err(FileFault::Rank { column, found }.at(cell.line));
        }
    }
    let names = names(&found).map_err(|fault| fault.at(table.head))?;
    let mut ballots = Ballots::default();
    let mut rows = HashMap::<Vec<u64>, u64>::new();
    table.ballots(&mut ballots, |count, row| {
        let cells = columns.iter().map(|column| row.cell(*column));
        *rows
            .entry(cells.map(|cell| rank(cell).unwrap_or(0)).collect())
            .or_default() += count;
        Ok(())
    })?;
    for (row, count) in rows {
        let mut ranked = BTreeMap::<u64, Vec<OptionNo>>::new();
        for (option, rank) in (0..).map(OptionNo).zip(row).filter(|(_, rank)| *rank > 0) {
            ranked.entry(rank).or_default().push(option);
        }
        let last = ranked.keys().next_back().copied().unwrap_or(0);
        let ranks = (1..=last).map(|rank| ranked.remove(&rank).unwrap_or_default());
        ballots.cast(count, ranks.collect());
    }
    table.remark_on_others(&mut ballots, &columns);
    ballots
        .into_election(None, names)
        .map_err(|fault| fault.at(table.head))
}

/// Whether a column belongs to a candidate. It can be empty if nobody has ranked the candidate.
fn is_candidate(column: &Column) -> bool {
    let is_ranked = column.ranks > 0 && column.ranks >= column.texts;
    let is_unranked = column.ranks == 0 && column.texts == 0;
    !column.heading.is_empty() && !column.is_called(&NO_CANDIDATES) && (is_ranked || is_unranked)
}

/// Returns the candidates' names. Surveys repeat their question before each name: `Rank them [Ann]`.
fn names(columns: &[&Column]) -> Result<Vec<String>, FileFault> {
    let headings = columns.iter().map(|column| column.heading.as_str());
    let parts = headings
        .clone()
        .map(|heading| heading.strip_suffix(']')?.rsplit_once('['));
    let parts: Option<Vec<_>> = parts.collect();
    let inner = parts.filter(|parts| {
        let mut questions = parts.iter().map(|(question, _)| question);
        let first = questions.next();
        questions.all(|question| Some(question) == first)
    });
    match inner {
        Some(parts) => parts.into_iter().map(|(_, inner)| name(inner)).collect(),
        None => headings.map(name).collect(),
    }
}
