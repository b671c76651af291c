//! The tables of Scottish council elections in the collection scot-elex. They resemble `.blt` files, but have no zeros.
//!
//! ```text
//! 3,2,                             three candidates for two seats
//! 36,1,3,                          36 voters rank the first, then the third
//! "Candidate 1","Ann","Green",     a name and a party for each candidate
//! "Ward 3",                        the title
//! ```

use aegis_spreadsheets::{Sheet, SheetRow};

use super::Election;
use super::ballots::{Ballots, MarkedRank, check_candidates, unweighted};
use super::fault::{FileFault, UncountableFile, number};
use super::names::{key, name, title};
use super::preflib::option;

/// Whether a file is in this format: it begins with two numbers, and its ballots end at a candidate, not at a 0.
pub(super) fn is_scottish<'t>(first: &str, rest: impl Iterator<Item = &'t str>) -> bool {
    let is_number = |cell: &str| cell.parse::<u32>().is_ok();
    let mut starts = rest.filter_map(|line| cells(line).next());
    cells(first).count() == 2
        && cells(first).all(is_number)
        && starts
            .find(|cell| *cell == "0" || (!is_number(cell) && key(cell).starts_with("candidate ")))
            .is_some_and(|cell| cell != "0")
}

fn cells(line: &str) -> impl Iterator<Item = &str> {
    let cells = line.split([',', ';', '\t', '|']).map(|cell| cell.trim().trim_matches('"'));
    cells.filter(|cell| !cell.is_empty())
}

#[derive(Default)]
struct ScottishFile {
    /// The numbers of candidates and seats.
    sizes: Option<(usize, u64)>,
    ballots: Ballots,
    names: Vec<String>,
    title: Option<String>,
}

pub(super) fn parse(sheet: Sheet<'_>, ballots: Ballots) -> Result<Election, UncountableFile> {
    let mut file = ScottishFile { ballots, ..ScottishFile::default() };
    let (mut rows, mut last) = (sheet.rows(), 1);
    while let Some(row) = rows.next_row()? {
        if !row.is_blank() && !row.cell(0).starts_with('#') {
            last = row.line();
            file.read(row).map_err(|fault| fault.at(last))?;
        }
    }
    let (candidates, seats) = file.sizes.unwrap_or_default();
    if file.names.len() != candidates {
        let found = file.names.len();
        return Err(FileFault::Names { found, candidates }.at(last));
    }
    let election = file.ballots.into_election(file.title, file.names);
    Ok(Election {
        seats: u32::try_from(seats).ok().filter(|seats| *seats > 0),
        ..election.map_err(|fault| fault.at(last))?
    })
}

impl ScottishFile {
    fn read(&mut self, row: &SheetRow) -> Result<(), FileFault> {
        let cells: Vec<&str> = row.cells().filter(|cell| !cell.is_empty()).collect();
        let cell = |at: usize| cells.get(at).copied().unwrap_or_default();
        let count = |what, at| number(what, cell(at), 0, u64::from(u32::MAX));
        let Some((candidates, _)) = self.sizes else {
            let candidates = usize::try_from(count("the number of candidates", 0)?).unwrap_or(usize::MAX);
            self.sizes = Some((candidates, count("the number of seats", 1)?));
            return check_candidates(candidates);
        };
        if cell(0).parse::<u64>().is_ok() {
            let ranks = cells.iter().skip(1).map(|cell| option(cell, candidates).map(MarkedRank::from));
            let ranks = ranks.collect::<Result<Vec<_>, _>>()?;
            self.ballots.cast(unweighted(count("the number of voters", 0)?), &ranks);
            return Ok(());
        }
        let next = format!("Candidate {}", self.names.len() + 1);
        if key(cell(0)) == key(&next) {
            self.names.push(match cell(2) {
                "" => name(cell(1))?,
                party => name(&format!("{} ({party})", cell(1)))?,
            });
        } else if self.names.len() < candidates {
            let what = format!("the row `{next}`");
            return Err(FileFault::Lacks { what });
        } else if self.title.is_none() {
            self.title = title(cell(0));
        }
        Ok(())
    }
}
