//! `.blt` files, as Hill, Wichmann and Woodall specified them for Meek's method and OpenSTV, Opavote, Stack Exchange and
//! the tabulators of Scottish councils write them.
//!
//! ```text
//! 4 2            four candidates for two seats
//! -2             the second has withdrawn
//! 3 1 3=4 0      three voters rank the first, then the third and the fourth alike
//! 1 2 - 1 0      a skipped choice
//! 1 2 0 1 0      the same, as Stack Exchange writes it
//! 1 2 -=- 1 0    several marks for the second choice, without their candidates
//! 0              the end of the ballots
//! "Ann"          a name for each candidate, and the title
//! ```
//!
//! Ballots may have an id before them, `(17) 1 2 3 0`, and `#` begins a comment. Spreadsheets that save such a file write
//! commas between the numbers, or at the end of each line.

use std::collections::BTreeSet;

use super::Election;
use super::ballots::{Ballots, MarkedRank, check_candidates, unweighted};
use super::fault::{FileFault, UncountableFile, number, quoted};
use super::names::{name, title};
use super::preflib::option;

const EXAMPLE: &str = "3 1 2=4 0";
/// Characters that may separate two quoted texts of a line.
const BETWEEN: [char; 3] = [' ', '\t', ','];
/// Characters that spreadsheets write between the cells of a row.
const CELL_ENDS: [char; 2] = [',', ';'];

/// Whether a file is in this format: its first line has only the number of candidates and the number of seats.
pub(super) fn is_blt(first: &str, mut rest: impl Iterator<Item = impl AsRef<str>>) -> bool {
    let head = without_remark(first);
    let mut numbers = words(head);
    let mut is_number = || numbers.next().is_some_and(|word| word.parse::<u32>().is_ok());
    if !(is_number() && is_number() && numbers.next().is_none()) {
        return false;
    }
    // A table of ranks may begin with two numbers as well, but has no line with a single 0.
    !head.contains(CELL_ENDS) || rest.any(|line| is_end(without_remark(line.as_ref())))
}

pub(super) fn parse(text: &str, mut ballots: Ballots) -> Result<Election, UncountableFile> {
    let mut lines = (1..).zip(text.lines().map(str::trim));
    let (at, head) = next_numbers(&mut lines).ok_or_else(|| FileFault::Empty.at(1))?;
    let mut sizes = words(head);
    let mut read = |what| {
        let text = sizes.next().unwrap_or_default();
        number(what, text, 0, u64::from(u32::MAX)).map_err(|fault| fault.at(at))
    };
    let candidates = usize::try_from(read("the number of candidates")?).unwrap_or(usize::MAX);
    let seats = read("the number of seats")?;
    check_candidates(candidates).map_err(|fault| fault.at(at))?;

    let mut cast: Vec<(u64, &str)> = Vec::new();
    let mut last = at;
    loop {
        let Some((line, text)) = next_numbers(&mut lines).filter(|(_, text)| !is_quoted(text)) else {
            return Err(FileFault::Unended.at(last));
        };
        last = line;
        if text.starts_with('-') && cast.is_empty() {
            let numbers = words(text).map(|word| word.trim_start_matches('-'));
            let places = numbers.map(|word| option(word, candidates)).collect::<Result<Vec<_>, _>>();
            let places = places.map_err(|fault| fault.at(line))?;
            ballots.withdrawn.extend(places);
            continue;
        }
        let goes_on = || {
            next_numbers(&mut lines.clone())
                .is_some_and(|(_, next)| next.starts_with(|char: char| char.is_ascii_digit() || char == '('))
        };
        let is_open = cast.last().is_some_and(|(_, before)| !ends_ballot(before));
        if is_end(text) && !(is_open && goes_on()) {
            break;
        }
        cast.push((line, text));
        if ends_all(text) && !goes_on() {
            break;
        }
    }
    let zero = if cast.iter().any(|(_, text)| has_inner_zero(text)) {
        ZeroMeaning::inside(records(&cast), candidates)?
    } else {
        ZeroMeaning::EndOfBallot
    };
    let mut joined = None;
    for record in records(&cast) {
        joined = joined.or(record.is_joined.then_some(record.line));
        record.cast(&mut ballots, zero, candidates).map_err(|fault| fault.at(record.line))?;
    }
    if let Some(line) = joined {
        let remark = format!("Line {line} does not end with 0, so the next line was read as part of the same ballot.");
        ballots.remarks.file.push(remark);
    }
    if let Some((line, _)) = next_numbers(&mut lines.clone()).filter(|(_, text)| is_ballot(text)) {
        return Err(FileFault::EndedEarly { end: last }.at(line));
    }
    let (names, title) = names(lines, candidates).map_err(|fault| fault.at(last + 1))?;
    let election = ballots.into_election(title, names);
    Ok(Election {
        seats: u32::try_from(seats).ok().filter(|seats| *seats > 0),
        ..election.map_err(|fault| fault.at(last + 1))?
    })
}

/// The next line that has more than a comment.
fn next_numbers<'t>(lines: &mut impl Iterator<Item = (u64, &'t str)>) -> Option<(u64, &'t str)> {
    lines.map(|(line, text)| (line, without_remark(text))).find(|(_, text)| !text.is_empty())
}

/// Returns a line without its comment, and without the empty cells of a spreadsheet.
fn without_remark(line: &str) -> &str {
    let text = line.split('#').next().unwrap_or_default();
    text.trim_end_matches(|char: char| char.is_whitespace() || CELL_ENDS.contains(&char)).trim_start()
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> + Clone {
    text.split(|char: char| char.is_whitespace() || CELL_ENDS.contains(&char)).filter(|word| !word.is_empty())
}

fn is_quoted(text: &str) -> bool {
    text.starts_with(['"', '\''])
}

fn is_end(text: &str) -> bool {
    text == "0"
}

fn ends_ballot(text: &str) -> bool {
    words(text).next_back() == Some("0")
}

/// Whether a line has a 0 that stands alone before its end. This is quicker than splitting it into words.
fn has_inner_zero(text: &str) -> bool {
    let is_zero = |around: &[u8]| around[1] == b'0' && !around[0].is_ascii_digit() && !around[2].is_ascii_digit();
    (text.starts_with('0') && !is_end(text)) || text.as_bytes().windows(3).any(is_zero)
}

fn is_ballot(text: &str) -> bool {
    let is_numeric = |word: &str| word.chars().all(|char| char.is_ascii_digit() || "-=".contains(char));
    !is_end(text) && ends_ballot(text) && words(without_id(text)).all(is_numeric)
}

/// Whether a line ends with two zeros: one ends its ballot, the other the list of ballots.
fn ends_all(text: &str) -> bool {
    words(text).rev().take(2).eq(["0", "0"])
}

/// A ballot with its number of voters in front and without the 0 at its end, or several ballots that share a line.
struct BltRecord<'t> {
    line: u64,
    words: Vec<&'t str>,
    /// Whether the ballot takes several lines.
    is_joined: bool,
}

/// Splits the lines into ballots, of which some take several lines. A 0 marks the end of each ballot.
fn records<'t>(lines: &[(u64, &'t str)]) -> impl Iterator<Item = BltRecord<'t>> {
    let has_ends = lines.iter().any(|(_, text)| ends_ballot(text));
    let mut rest = lines.iter().peekable();
    std::iter::from_fn(move || {
        let (line, text) = rest.next()?;
        let mut record = BltRecord { line: *line, words: words(without_id(text)).collect(), is_joined: false };
        let mut named = BTreeSet::new();
        let mut is_open = has_ends && !ends_ballot(text) && are_new(&mut named, record.choices());
        // If a candidate would appear twice, the line before lacks its final 0, and the next one begins a new ballot.
        while is_open && let Some((_, next)) = rest.next_if(|(_, next)| are_new(&mut named, words(without_id(next)))) {
            record.words.extend(words(without_id(next)));
            record.is_joined = true;
            is_open = !ends_ballot(next);
        }
        if record.words.last() == Some(&"0") {
            record.words.pop();
        }
        Some(record)
    })
}

/// A ballot without the id that may precede it, as in `(17) 1 2 3 0`.
fn without_id(text: &str) -> &str {
    let ballot = text.strip_prefix('(').and_then(|rest| rest.split_once(')'));
    ballot.map_or(text, |(_, ballot)| ballot)
}

/// Adds the candidates that these choices name. Returns false if one of them was named before.
fn are_new<'t>(named: &mut BTreeSet<&'t str>, choices: impl Iterator<Item = &'t str>) -> bool {
    let mut found = choices.flat_map(|choice| choice.split('=')).filter(|choice| !["0", "-"].contains(choice));
    found.all(|choice| named.insert(choice))
}

/// The meaning of a 0 inside a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ZeroMeaning {
    SkippedChoice,
    EndOfBallot,
}

impl ZeroMeaning {
    /// Finds the meaning from all lines that have such a 0. If it ends ballots, each of them must be valid: it names
    /// only candidates of this election, and has at least one choice. If it skips a choice, no line may name a
    /// candidate twice.
    fn inside<'t>(records: impl Iterator<Item = BltRecord<'t>>, candidates: usize) -> Result<Self, UncountableFile> {
        let (mut first, mut cannot_end, mut cannot_skip) = (None, false, false);
        let (mut is_blank, mut ends_early) = (false, false);
        let mut records = records.peekable();
        while let Some(record) = records.next() {
            if !record.choices().any(|word| word == "0") {
                continue;
            }
            first = first.or(Some(record.line));
            cannot_skip |= !are_new(&mut BTreeSet::new(), record.choices());
            let mut ballots = record.words.split(|word| *word == "0").peekable();
            while let Some(ballot) = ballots.next() {
                let is_last = ballots.peek().is_none() && records.peek().is_none();
                is_blank |= ballot.len() == 1;
                ends_early |= ballot.is_empty() && !is_last;
                let mut choices = ballot.iter().skip(1).flat_map(|word| word.split('='));
                cannot_end |= choices.any(|word| word != "-" && option(word, candidates).is_err());
            }
        }
        let Some(line) = first else {
            return Ok(Self::EndOfBallot);
        };
        match (cannot_end || ends_early, is_blank, cannot_skip) {
            (true, _, _) | (false, true, false) => Ok(Self::SkippedChoice),
            (false, false, true) => Ok(Self::EndOfBallot),
            (false, _, _) => Err(FileFault::Zeros.at(line)),
        }
    }
}

impl<'t> BltRecord<'t> {
    fn choices(&self) -> impl Iterator<Item = &'t str> {
        self.words.iter().skip(1).copied()
    }

    fn cast(&self, ballots: &mut Ballots, zero: ZeroMeaning, candidates: usize) -> Result<(), FileFault> {
        let parts = match zero {
            ZeroMeaning::SkippedChoice => 1,
            ZeroMeaning::EndOfBallot => usize::MAX,
        };
        for ballot in self.words.splitn(parts, |word| *word == "0") {
            // The 0 that ends the list of ballots may be on the same line as the last ballot.
            let Some((voters, choices)) = ballot.split_first() else {
                break;
            };
            let voters = number("the number of voters", voters, 0, u64::from(u32::MAX))?;
            let mut ranks = Vec::with_capacity(choices.len());
            for choice in choices {
                if matches!(*choice, "-" | "0") {
                    ranks.push(MarkedRank::default());
                    continue;
                }
                if choice.contains('-') && choice.split('=').any(|found| found == "-") {
                    // The voter's choice is unknown, so the ballot ends here.
                    ballots.remarks.unnamed += voters;
                    break;
                }
                let marks = choice.split('=').map(|found| option(found, candidates));
                let rank = marks.collect::<Result<_, _>>();
                ranks.push(rank.map_err(|fault| self.explain(fault))?);
            }
            ballots.cast(unweighted(voters), &ranks);
        }
        Ok(())
    }

    /// Quotes the whole line in the error if a word is not a number.
    fn explain(&self, fault: FileFault) -> FileFault {
        match fault {
            FileFault::Number { found, .. } if found.parse::<u64>().is_err() => {
                FileFault::Ballot { example: EXAMPLE, found: quoted(&self.words.join(" ")) }
            }
            fault => fault,
        }
    }
}

/// Reads the candidates' names and the title.
///
/// Each is on a line of its own, or all are on one line. If a line has two texts, the second is the candidate's party.
fn names<'t>(
    lines: impl Iterator<Item = (u64, &'t str)>,
    candidates: usize,
) -> Result<(Vec<String>, Option<String>), FileFault> {
    let lines = lines
        .map(|(_, line)| line.trim_end_matches(CELL_ENDS).trim_end())
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let lines: Vec<Vec<String>> = lines.map(texts).collect::<Result<_, _>>()?;
    let texts: Vec<String> = if lines.len() < candidates {
        lines.into_iter().flatten().collect()
    } else {
        let lines = lines.into_iter().map(|texts| match texts.as_slice() {
            [name, party] if !party.is_empty() => format!("{name} ({party})"),
            _ => texts.join(" ").trim().to_owned(),
        });
        lines.collect()
    };
    let (names, others) =
        texts.split_at_checked(candidates).ok_or(FileFault::Names { found: texts.len(), candidates })?;
    let names = names.iter().map(|text| name(text)).collect::<Result<_, _>>()?;
    Ok((names, others.first().and_then(|text| title(text))))
}

/// Returns the quoted texts of a line, or the whole line if it has no quotation marks.
fn texts(line: &str) -> Result<Vec<String>, FileFault> {
    let mut texts = Vec::new();
    let mut rest = line;
    while let Some(quote) = rest.chars().next().filter(|char| ['"', '\''].contains(char)) {
        let inner = rest.get(1..).unwrap_or_default();
        // The quotation mark ends the text if another text, a comment or nothing follows it. If anything else follows,
        // the mark belongs to the name.
        let ends = inner.match_indices(quote).map(|(at, _)| at);
        let mut ends = ends.filter(|at| {
            let after = inner.get(at + 1..).unwrap_or_default();
            let next = after.trim_start_matches(BETWEEN).chars().next();
            next.is_none_or(|next| next == '#' || (next == quote && after.starts_with(BETWEEN)))
        });
        let end = ends.next().ok_or(FileFault::Quotation)?;
        let (text, after) = inner.split_at(end);
        texts.push(text.replace("\\\"", "\"").replace("\"\"", "\""));
        rest = after.get(1..).unwrap_or_default().trim_start_matches(BETWEEN);
    }
    if texts.is_empty() {
        texts.push(without_remark(line).trim().to_owned());
    }
    Ok(texts)
}
