//! Tables with a column for each choice, and names in the cells.
//!
//! A cell like `Ann / Bob` has several candidates with the same rank, if each name is also alone in another cell. Words
//! that tabulators write for a skipped choice or for too many marks are not names. Upper and lower case make no difference.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use aegis_ledger::count::{OPTIONS_MAX, OptionNo};

use super::super::fault::{FileFault, UncountableFile};
use super::super::name;
use super::{Ballots, Election, ElectionTable};

/// The most different cells of a table: each candidate, and many combinations of candidates.
const CELLS_MAX: usize = 4_096;
const LEFT_OUT: [&str; 4] = ["skipped", "undervote", "under", "-"];
const OVERVOTED: [&str; 2] = ["overvote", "over"];
/// What can separate several names in a cell.
const BETWEEN: [&str; 6] = ["/", ";", "|", ",", "&", "\n"];

/// The meaning of a cell.
#[derive(Clone, Debug)]
enum CellMeaning {
    LeftOut,
    /// Several candidates, without their names.
    Overvoted,
    Candidates(Vec<OptionNo>),
}

pub(super) fn parse(
    table: &ElectionTable<'_>,
    columns: &[usize],
) -> Result<Election, UncountableFile> {
    let mut ballots = Ballots::default();
    let mut cells = HashMap::<String, usize>::new();
    let mut rows = HashMap::<Vec<usize>, u64>::new();
    table.ballots(&mut ballots, |count, row| {
        let mut answers = Vec::with_capacity(columns.len());
        for column in columns {
            let cell = row.cell(*column);
            let known = cells.get(cell).copied();
            answers.push(match known {
                Some(number) => number,
                None if cells.len() == CELLS_MAX => {
                    return Err(FileFault::Candidates { found: CELLS_MAX });
                }
                None => {
                    // Checks the name here, so that the error has the right line.
                    if !cell.is_empty() {
                        name(cell)?;
                    }
                    let number = cells.len();
                    cells.insert(cell.to_owned(), number);
                    number
                }
            });
        }
        *rows.entry(answers).or_default() += count;
        Ok(())
    })?;
    let (names, answers) =
        candidates(&cells, &mut ballots.remarks.file).map_err(|fault| fault.at(table.head))?;
    for (row, count) in rows {
        let mut ranks = Vec::with_capacity(row.len());
        for cell in row {
            match answers.get(&cell) {
                Some(CellMeaning::Candidates(rank)) => ranks.push(rank.clone()),
                Some(CellMeaning::Overvoted) => {
                    // The voter's choice is unknown, so the ballot ends here.
                    ballots.remarks.unnamed += count;
                    break;
                }
                Some(CellMeaning::LeftOut) | None => ranks.push(Vec::new()),
            }
        }
        ballots.cast(count, ranks);
    }
    table.remark_on_others(&mut ballots, columns);
    ballots
        .into_election(None, names)
        .map_err(|fault| fault.at(table.head))
}

/// The spellings of a name, which differ in upper and lower case.
#[derive(Default)]
struct NameSpellings {
    /// The spellings, by the number of the first cell that has them.
    spellings: BTreeMap<usize, String>,
}

impl NameSpellings {
    fn first(&self) -> String {
        self.spellings.values().next().cloned().unwrap_or_default()
    }

    /// Returns a remark if several spellings count as one candidate.
    fn remark(&self) -> Option<String> {
        let others = self
            .spellings
            .values()
            .skip(1)
            .map(|other| format!("{other:?}"));
        let others: BTreeSet<String> = others.collect();
        let others = others.into_iter().collect::<Vec<_>>().join(", ");
        (!others.is_empty()).then(|| {
            format!(
                "{:?} is also written {others}: they count as one.",
                self.first()
            )
        })
    }
}

/// Returns the names of the candidates, and the meaning of each cell.
fn candidates(
    cells: &HashMap<String, usize>,
    remarks: &mut Vec<String>,
) -> Result<(Vec<String>, BTreeMap<usize, CellMeaning>), FileFault> {
    let mut answers = BTreeMap::new();
    let mut named = BTreeMap::<String, NameSpellings>::new();
    for (cell, number) in cells {
        let lower = cell.to_lowercase();
        if cell.is_empty() || LEFT_OUT.contains(&lower.as_str()) {
            answers.insert(*number, CellMeaning::LeftOut);
        } else if OVERVOTED.contains(&lower.as_str()) {
            answers.insert(*number, CellMeaning::Overvoted);
        } else {
            let name = name(cell)?;
            let known = named.entry(name.to_lowercase()).or_default();
            known.spellings.insert(*number, name);
        }
    }
    let several = |text: &str| -> Option<Vec<String>> {
        let parts = BETWEEN
            .iter()
            .map(|between| text.split(between).map(name).collect::<Result<Vec<_>, _>>());
        let mut parts = parts.filter_map(Result::ok);
        parts.find(|parts| parts.len() > 1 && parts.iter().all(|part| named.contains_key(part)))
    };
    let (shared, alone): (Vec<_>, Vec<_>) =
        named.iter().partition(|(name, _)| several(name).is_some());
    if alone.len() > OPTIONS_MAX {
        return Err(FileFault::Candidates { found: alone.len() });
    }
    let places: BTreeMap<&str, OptionNo> = alone
        .iter()
        .map(|(name, _)| name.as_str())
        .zip((0..).map(OptionNo))
        .collect();
    for (name, known) in alone.iter().chain(&shared) {
        let parts = several(name).unwrap_or_else(|| vec![(*name).clone()]);
        let rank: Vec<_> = parts
            .iter()
            .filter_map(|part| places.get(part.as_str()).copied())
            .collect();
        let numbers = known.spellings.keys();
        answers.extend(numbers.map(|number| (*number, CellMeaning::Candidates(rank.clone()))));
    }
    remarks.extend(alone.iter().filter_map(|(_, known)| known.remark()));
    let names = alone.into_iter().map(|(_, known)| known.first());
    Ok((names.collect(), answers))
}
