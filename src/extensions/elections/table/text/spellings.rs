//! Finds the candidates in the cells of a table with names.
//!
//! A cell like `Ann / Bob` has several candidates with the same rank, if each name is also alone in another cell. Words
//! that tabulators write for a skipped choice or for too many marks are not names.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::count::{OPTIONS_MAX, OptionNo};

use super::cells::{is_among, is_empty_or_option, is_unranked};
use crate::Election;
use crate::ballots::MarkedRank;
use crate::fault::{FileFault, quoted};
use crate::names::{are_similar, key, merged, name};

const UNDERVOTED: [&str; 2] = ["undervote", "under"];
const OVERVOTED: [&str; 2] = ["overvote", "over"];
/// What can separate several names in a cell.
const BETWEEN: [char; 7] = ['/', ';', '|', ',', '&', '=', '\n'];

/// The meaning of a cell.
#[derive(Clone, Copy, Debug)]
pub(crate) enum CellMeaning {
    /// Several candidates, without their names.
    Overvoted,
    /// The candidates with this rank. There are none if the voter has left it out.
    Candidates(MarkedRank),
}

/// The candidates that cells name.
pub(crate) struct NamedCandidates {
    /// The first spelling of each candidate, preferably one without stray characters.
    pub(crate) names: Vec<String>,
    /// The meaning of each cell.
    pub(crate) meanings: Vec<CellMeaning>,
    pub(crate) remarks: Vec<String>,
    /// The candidates by what their spellings have in common.
    places: BTreeMap<String, OptionNo>,
}

impl NamedCandidates {
    /// Reads the different cells of a table, in the order in which they first appear.
    pub(crate) fn read(cells: &[String]) -> Result<Self, FileFault> {
        let keys: Vec<_> = cells.iter().map(|cell| key(cell)).collect();
        let mut spellings = BTreeMap::<&str, Vec<&str>>::new();
        for (cell, key) in cells.iter().zip(&keys) {
            if !is_left_out(cell, key) && !OVERVOTED.contains(&key.as_str()) {
                spellings.entry(key).or_default().push(cell);
            }
        }
        let mut alone = Vec::new();
        for (key, cells) in &spellings {
            if !cells.iter().any(|cell| several(cell, |part| spellings.contains_key(part)).is_some()) {
                let mut names = cells.iter().map(|cell| name(cell)).collect::<Result<Vec<_>, _>>()?;
                names.sort_by_key(|name| name.to_lowercase() != *key);
                alone.push((names, *key));
            }
        }
        if alone.len() > OPTIONS_MAX {
            return Err(FileFault::Candidates { found: alone.len() });
        }
        alone.sort_by_cached_key(|(names, _)| names[0].to_lowercase());
        let places = alone.iter().map(|(_, key)| (*key).to_owned()).zip((0..).map(OptionNo));
        let mut found = Self {
            names: alone.iter().map(|(names, _)| names[0].clone()).collect(),
            meanings: Vec::new(),
            remarks: alone.iter().flat_map(|(names, _)| remarks(names)).collect(),
            places: places.collect(),
        };
        for (cell, key) in cells.iter().zip(&keys) {
            let meaning = if OVERVOTED.contains(&key.as_str()) {
                CellMeaning::Overvoted
            } else if is_left_out(cell, key) {
                CellMeaning::Candidates(MarkedRank::default())
            } else {
                CellMeaning::Candidates(found.of(cell).ok_or_else(|| FileFault::SharedRank { found: quoted(cell) })?)
            };
            found.meanings.push(meaning);
        }
        Ok(found)
    }

    /// The candidates that a cell names, or `None` if it has something else.
    pub(crate) fn of(&self, cell: &str) -> Option<MarkedRank> {
        if let Some(option) = self.places.get(&key(cell)) {
            return Some((*option).into());
        }
        let parts = several(cell, |part| self.places.contains_key(part));
        let parts = parts.unwrap_or_else(|| cell.split(BETWEEN).map(key).collect());
        parts.iter().map(|part| self.places.get(part).copied()).collect()
    }
}

/// Whether a cell is none of the words that a ballot can have several times.
pub(crate) fn is_name(cell: &str) -> bool {
    !is_unranked(cell)
        && !is_empty_or_option(cell)
        && cell != "0"
        && !is_among(cell, &UNDERVOTED)
        && !is_among(cell, &OVERVOTED)
}

/// Whether a cell is a tabulator's short word, which an option can also be called.
pub(crate) fn is_short_mark(cell: &str) -> bool {
    is_among(cell, &[UNDERVOTED[1], OVERVOTED[1]])
}

fn is_left_out(cell: &str, key: &str) -> bool {
    is_unranked(cell) || is_unranked(key) || UNDERVOTED.contains(&key)
}

/// Splits a cell into the keys of several known names.
fn several(cell: &str, is_known: impl Fn(&str) -> bool) -> Option<Vec<String>> {
    let mut splits = BETWEEN.into_iter().filter(|between| cell.contains(*between)).map(|between| {
        let parts = cell.split(between).map(key).filter(|part| !part.is_empty());
        parts.collect::<Vec<_>>()
    });
    splits.find(|parts| parts.len() > 1 && parts.iter().all(|part| is_known(part)))
}

/// The remarks about the spellings of one candidate.
fn remarks(spellings: &[String]) -> Vec<String> {
    let first = &spellings[0];
    let others: BTreeSet<_> = spellings.iter().filter(|other| *other != first).cloned().collect();
    let doubtful = (is_empty_or_option(first) || first == "0").then(|| {
        format!("{first:?} counts as a candidate. If it means that there is no choice, name it with --withdraw.")
    });
    merged(first, &others).into_iter().chain(doubtful).collect()
}

/// Names the candidates that may be one: their names are similar, and no ballot has both.
pub(crate) fn remarks_on_similar_names(election: &Election) -> Vec<String> {
    let names = election.names();
    let pairs = (0..names.len()).flat_map(|a| (a + 1..names.len()).map(move |b| (a, b)));
    let similar: Vec<_> = pairs.filter(|(a, b)| are_similar(&names[*a], &names[*b])).collect();
    if similar.is_empty() {
        return Vec::new();
    }
    let mut together = vec![0_u64; names.len()];
    for (ranking, _) in election.ballots.iter() {
        let named = ranking.named().iter();
        let all = named.clone().fold(0, |all, option| all | 1 << option.0);
        named.for_each(|option| together[usize::from(option.0)] |= all);
    }
    let similar = similar.into_iter().filter(|(a, b)| together[*a] & 1 << b == 0);
    let remarks = similar.map(|(a, b)| {
        format!(
            "{:?} and {:?} count as two candidates. If they are one, the result can be wrong: add --replace {:?}.",
            names[a],
            names[b],
            format!("{}={}", names[b], names[a])
        )
    });
    remarks.collect()
}
