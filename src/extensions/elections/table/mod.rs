//! Tables of ballots from spreadsheets, surveys and tabulators: headings, and a row for each ballot.
//!
//! A table is read in two steps (ADR 59). [`guess`] chooses a reading, and names the others that the file allows by their
//! options. [`cast`] counts one reading, and guesses nothing. This module compares the winners of the readings.
//!
//! | layout | headings | cells |
//! | --- | --- | --- |
//! | [`places`] | `1st choice`, `2nd choice`, or `3 points`, `2 points` | names |
//! | [`places`] | the question | one name ([`answers`]), or several ([`lists`]) |
//! | [`grid`] | names | [`ranks`], [`scores`] or [`ticks`] |

mod answers;
mod cast;
mod choices;
mod column;
mod discovery;
mod doubts;
mod example;
mod grid;
mod guess;
mod lists;
mod named;
mod places;
mod questions;
mod ranks;
mod repeats;
mod rows;
mod scores;
mod selection;
mod snapshot;
mod survey;
mod text;
mod ticks;
mod times;
mod titles;
mod transpose;
mod voters;

use aegis_spreadsheets::DecodedFile;

use crate::fault::FileFault;
use crate::{Election, OfferedReading, ReadFlag, ReadOptions, UncountableFile, WinnersOf};
use survey::ElectionTable;

/// The most readings that are tried for a refusal.
const ATTEMPTS_MAX: usize = 64;
/// Of a large table, only so many readings are tried as fit into these bytes, but at least three.
const ATTEMPTED_BYTES_MAX: usize = 16 << 20;

#[derive(Clone)]
struct ReadingDoubt {
    /// The options of the other reading.
    other: Vec<ReadFlag>,
    /// The error if that reading has other winners.
    refusal: UncountableFile,
}

pub(super) fn parse(
    file: &DecodedFile,
    options: &ReadOptions,
    winners: WinnersOf<'_>,
) -> Result<Election, UncountableFile> {
    undisputed(file, options, winners).map_err(|mut refusal| {
        refusal.readings = offers(file, options, winners, &refusal);
        refusal
    })
}

/// Counts the default reading, unless another one has other winners.
fn undisputed(file: &DecodedFile, options: &ReadOptions, winners: WinnersOf<'_>) -> Result<Election, UncountableFile> {
    let (election, doubts) = read(file, options)?;
    if let Err(fault) = options.expected.check(&election) {
        let others = doubts.into_iter().map(|doubt| doubt.other);
        return Err(others.fold(fault, FileFault::or).of_whole_file());
    }
    for ReadingDoubt { other, refusal } in doubts {
        // The options or the cells can rule the other reading out.
        if let Some(options) = options.with(&other)
            && let Ok((other, _)) = read(file, &options)
            && options.expected.check(&other).is_ok()
            && winners(&other).is_some_and(|others| Some(others) != winners(&election))
        {
            return Err(refusal);
        }
    }
    Ok(election)
}

fn read(file: &DecodedFile, options: &ReadOptions) -> Result<(Election, Vec<ReadingDoubt>), UncountableFile> {
    let transposed = (options.transposes == Some(true)).then(|| transpose::transposed(file)).transpose()?;
    let mut table = ElectionTable::survey(transposed.as_ref().unwrap_or(file), options)?;
    let reading = guess::reading(&mut table)?;
    let doubts = doubts::about(&table, &reading);
    Ok((cast::election(&table, reading)?, doubts))
}

/// Follows the alternatives of a refusal, and those of their refusals. Returns the readings that can be counted.
fn offers(
    file: &DecodedFile,
    options: &ReadOptions,
    winners: WinnersOf<'_>,
    refusal: &UncountableFile,
) -> Vec<OfferedReading> {
    let (mut offers, mut untried) = (Vec::<OfferedReading>::new(), Vec::<Vec<ReadFlag>>::new());
    untried.extend(refusal.alternatives().iter().rev().cloned());
    let mut attempts = (ATTEMPTED_BYTES_MAX / file.text().len()).clamp(3, ATTEMPTS_MAX);
    while attempts > 0
        && let Some(flags) = untried.pop()
    {
        let Some(options) = options.with(&flags) else {
            continue;
        };
        attempts -= 1;
        match undisputed(file, &options, winners) {
            Ok(election) if winners(&election).is_some() => {
                let lines = election.reading_in_words();
                // The first line also says whether an option has named the reading.
                match offers.iter_mut().find(|it| it.lines[1..] == lines[1..] && it.ballots == election.ballots) {
                    Some(same) if same.flags.len() > flags.len() => (same.lines, same.flags) = (lines, flags),
                    Some(_) => {}
                    None => offers.push(OfferedReading { lines, flags, ballots: election.ballots }),
                }
            }
            Ok(_) => {}
            Err(next) => {
                untried.extend(next.alternatives().iter().rev().map(|more| [&flags[..], more].concat()));
            }
        }
    }
    offers
}
