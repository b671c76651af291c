//! ABIF, the format of abiftool.
//!
//! ```text
//! {title: "Who chairs"}       anything about the election
//! =ANN:[Ann Adams]            a short name and the full one
//! 5:ANN>BOB=CYD               five voters; `=` and `,` separate equal candidates
//! 3:ANN/5,BOB/2,CYD/5         three voters, with ratings: the highest is the best; candidates without one come last
//! ```
//!
//! If candidates have ratings, `>` and `=` still come first. Candidates without a full name keep their short one. `#`
//! begins a comment.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use aegis_ledger::count::{OPTIONS_MAX, OptionNo};

use super::fault::{FileFault, UncountableFile, number, quoted};
use super::{Ballots, Election, name};

const EXAMPLE: &str = "5:ANN>BOB=CYD";
/// The greatest rating of a candidate.
const RATING_MAX: u64 = 1_000_000;

/// Whether a line can only belong to this format.
pub(super) fn is_line(line: &str) -> bool {
    let is_count = |text: &str| {
        let text = text.trim();
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
    };
    match line.as_bytes().first() {
        Some(b'=') => line.contains(':'),
        // A line of JSON has only the brace, or several members.
        Some(b'{') => line.ends_with('}') && !line.contains("},") && !line.contains('['),
        _ => line
            .split_once(':')
            .is_some_and(|(count, _)| is_count(count)),
    }
}

/// The candidates that were found so far.
#[derive(Default)]
struct KnownCandidates {
    names: Vec<String>,
    places: BTreeMap<String, OptionNo>,
}

impl KnownCandidates {
    fn add(&mut self, short: &str, whole: &str) -> Result<OptionNo, FileFault> {
        let place = u8::try_from(self.names.len())
            .ok()
            .filter(|place| usize::from(*place) < OPTIONS_MAX);
        let found = self.names.len() + 1;
        let option = OptionNo(place.ok_or(FileFault::Candidates { found })?);
        let whole = name(whole)?;
        self.places.insert(name(short)?, option);
        self.places.entry(whole.clone()).or_insert(option);
        self.names.push(whole);
        Ok(option)
    }

    fn place(&mut self, said: &str) -> Result<OptionNo, FileFault> {
        match self.places.get(&name(said)?) {
            Some(option) => Ok(*option),
            None => self.add(said, said),
        }
    }
}

pub(super) fn parse(text: &str) -> Result<Election, UncountableFile> {
    let (mut known, mut ballots, mut title) =
        (KnownCandidates::default(), Ballots::default(), None);
    let mut last = 1;
    for (line, text) in (1..).zip(text.lines().map(str::trim)) {
        let read = match text.as_bytes().first() {
            None | Some(b'#') => continue,
            Some(b'{') => {
                title = title.or_else(|| title_of(text));
                Ok(())
            }
            Some(b'=') => introduce(&mut known, text),
            _ => cast(&mut ballots, &mut known, text),
        };
        read.map_err(|fault| fault.at(line))?;
        last = line;
    }
    ballots
        .into_election(title, known.names)
        .map_err(|fault| fault.at(last))
}

/// Reads the title from a line like `{title: "..."}`.
fn title_of(line: &str) -> Option<String> {
    let inner = line.trim_start_matches('{').split('}').next()?;
    let (key, value) = inner.split_once(':')?;
    let unquoted = |text: &str| text.trim().trim_matches(['"', '\'']).to_owned();
    (unquoted(key) == "title").then(|| super::title(&unquoted(value)))?
}

fn introduce(known: &mut KnownCandidates, line: &str) -> Result<(), FileFault> {
    let (short, rest) = split_name(line.trim_start_matches('='))?;
    let whole = rest.trim_start().strip_prefix(':');
    let whole = whole.ok_or_else(|| not_a_ballot(line))?;
    let (whole, _) = split_name(whole)?;
    known
        .add(short, if whole.is_empty() { short } else { whole })
        .map(drop)
}

fn not_a_ballot(line: &str) -> FileFault {
    FileFault::Ballot {
        example: EXAMPLE,
        found: quoted(line),
    }
}

/// Splits a text after its first name, which is in brackets, in quotation marks, or ends at the next sign.
fn split_name(text: &str) -> Result<(&str, &str), FileFault> {
    let text = text.trim_start();
    let closing = match text.chars().next() {
        Some('[') => ']',
        Some('"') => '"',
        _ => {
            let end = text
                .find(['>', '=', ',', '/', ':', '#'])
                .unwrap_or(text.len());
            let (said, rest) = text.split_at(end);
            return Ok((said.trim(), rest));
        }
    };
    let inner = text.get(1..).unwrap_or_default();
    inner.split_once(closing).ok_or(FileFault::Quotation)
}

fn cast(ballots: &mut Ballots, known: &mut KnownCandidates, line: &str) -> Result<(), FileFault> {
    let (count, order) = line.split_once(':').ok_or_else(|| not_a_ballot(line))?;
    let count = number("the number of voters", count, 1, u64::from(u32::MAX))?;
    // The candidates before the next `>`. Candidates that `=` ties together share an entry and a rating.
    let mut place: Vec<(Option<u64>, Vec<OptionNo>)> = Vec::new();
    let mut ranks: Vec<Vec<OptionNo>> = Vec::new();
    let (mut rest, mut is_tied) = (order.trim(), false);
    while !rest.is_empty() && !rest.starts_with('#') {
        let (candidate, after) = split_name(rest)?;
        let option = known.place(candidate)?;
        let (rating, after) = rating(after)?;
        match place.last_mut().filter(|_| is_tied) {
            Some((highest, tied)) => {
                *highest = rating.max(*highest);
                tied.push(option);
            }
            None => place.push((rating, vec![option])),
        }
        let mut signs = after.chars();
        let sign = signs.next().filter(|sign| *sign != '#');
        is_tied = sign == Some('=');
        match sign {
            None | Some('>') => ranks.extend(by_rating(std::mem::take(&mut place))),
            Some('=' | ',') => {}
            Some(_) => return Err(not_a_ballot(line)),
        }
        rest = sign.map_or("", |_| signs.as_str().trim_start());
    }
    ranks.extend(by_rating(place));
    ballots.cast(count, ranks);
    Ok(())
}

/// Reads the rating behind a candidate, if there is one.
fn rating(text: &str) -> Result<(Option<u64>, &str), FileFault> {
    let text = text.trim_start();
    let Some(rated) = text.strip_prefix('/') else {
        return Ok((None, text));
    };
    let digits = rated.trim_start();
    let end = digits
        .find(|char: char| !char.is_ascii_digit())
        .unwrap_or(digits.len());
    let (rating, after) = digits.split_at(end);
    let rating = number("a rating", rating, 0, RATING_MAX)?;
    Ok((Some(rating), after.trim_start()))
}

/// Ranks the candidates between two `>`: the highest rating first, then those without one.
fn by_rating(place: Vec<(Option<u64>, Vec<OptionNo>)>) -> impl Iterator<Item = Vec<OptionNo>> {
    let mut ranks = BTreeMap::<_, Vec<_>>::new();
    for (rating, tied) in place {
        ranks.entry(Reverse(rating)).or_default().extend(tied);
    }
    ranks.into_values()
}
