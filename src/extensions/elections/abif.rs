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
use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::count::{OPTIONS_MAX, OptionNo};
use hashbrown::HashMap;

use super::Election;
use super::ballots::{Ballots, MarkedRank, unweighted};
use super::fault::{FileFault, UncountableFile, number, quoted};
use super::names::{self, key, name};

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
        _ => line.split_once(':').is_some_and(|(count, _)| is_count(count)),
    }
}

/// The candidates that were found so far.
#[derive(Default)]
struct KnownCandidates {
    candidates: Vec<KnownCandidate>,
    /// The candidates by their short and full names.
    places: HashMap<String, OptionNo>,
    /// The candidates by what the spellings of these names have in common.
    keys: BTreeMap<String, OptionNo>,
}

struct KnownCandidate {
    name: String,
    /// Whether the candidate has a line that begins with `=`.
    is_introduced: bool,
    spellings: BTreeSet<String>,
}

impl KnownCandidates {
    fn add(&mut self, short: String) -> Result<OptionNo, FileFault> {
        let place = u8::try_from(self.candidates.len()).ok().filter(|place| usize::from(*place) < OPTIONS_MAX);
        let found = self.candidates.len() + 1;
        let option = OptionNo(place.ok_or(FileFault::Candidates { found })?);
        self.know(&short, option);
        self.candidates.push(KnownCandidate { name: short, is_introduced: false, spellings: BTreeSet::new() });
        Ok(option)
    }

    fn know(&mut self, name: &str, option: OptionNo) {
        self.places.entry(name.to_owned()).or_insert(option);
        self.keys.entry(key(name)).or_insert(option);
    }

    /// Gives a candidate its full name. Ballots above may have used the short one.
    fn introduce(&mut self, short: &str, whole: &str) -> Result<(), FileFault> {
        let (short, whole) = (name(short)?, name(whole)?);
        let option = match self.places.get(&short) {
            Some(option) => *option,
            None => self.add(short.clone())?,
        };
        self.know(&whole, option);
        let candidate = &mut self.candidates[usize::from(option.0)];
        if candidate.is_introduced && candidate.name != whole {
            return Err(FileFault::Repeated { key: short });
        }
        (candidate.name, candidate.is_introduced) = (whole, true);
        Ok(())
    }

    fn place(&mut self, said: &str) -> Result<OptionNo, FileFault> {
        if let Some(option) = self.places.get(said) {
            return Ok(*option);
        }
        let said = name(said)?;
        if let Some(option) = self.places.get(&said) {
            return Ok(*option);
        }
        // Single letters like `a` and `A` are different candidates.
        let Some(option) = self.keys.get(&key(&said)).copied().filter(|_| said.len() > 1) else {
            return self.add(said);
        };
        self.places.insert(said.clone(), option);
        self.candidates[usize::from(option.0)].spellings.insert(said);
        Ok(option)
    }

    fn remarks(&self) -> Vec<String> {
        let has_list = self.candidates.iter().any(|known| known.is_introduced);
        let remarks = self.candidates.iter().flat_map(|known| {
            let unlisted = (has_list && !known.is_introduced)
                .then(|| format!("{:?} is not in the list of candidates, and counts as another one.", known.name));
            unlisted.into_iter().chain(names::merged(&known.name, &known.spellings))
        });
        remarks.collect()
    }
}

pub(super) fn parse(text: &str, mut ballots: Ballots) -> Result<Election, UncountableFile> {
    let (mut known, mut title) = (KnownCandidates::default(), None);
    let (mut last, mut claimed) = (1, None);
    for (line, text) in (1..).zip(text.lines().map(str::trim)) {
        let read = match text.as_bytes().first() {
            None | Some(b'#') => continue,
            Some(b'{') => {
                title = title.or_else(|| names::title(field(text, "title")?));
                claimed = claimed.or_else(|| field(text, "ballotcount")?.parse::<u64>().ok());
                Ok(())
            }
            Some(b'=') => introduce(&mut known, text),
            _ => cast(&mut ballots, &mut known, text),
        };
        read.map_err(|fault| fault.at(line))?;
        last = line;
    }
    ballots.remarks.file = known.remarks();
    let names = known.candidates.into_iter().map(|known| known.name);
    let mut election = ballots.into_election(title, names.collect()).map_err(|fault| fault.at(last))?;
    let found = election.voters();
    if let Some(claimed) = claimed.filter(|claimed| *claimed != found) {
        let remark = format!("The file has {found} ballots, but its ballotcount is {claimed}.");
        election.remarks.file.push(remark);
    }
    Ok(election)
}

/// Reads the value from a line like `{title: "..."}`.
fn field<'l>(line: &'l str, wanted: &str) -> Option<&'l str> {
    let inner = line.trim_start_matches('{').split('}').next()?;
    let (key, value) = inner.split_once(':')?;
    let unquoted = |text: &'l str| text.trim().trim_matches(['"', '\'']);
    (unquoted(key) == wanted).then(|| unquoted(value))
}

fn introduce(known: &mut KnownCandidates, line: &str) -> Result<(), FileFault> {
    let (short, rest) = split_name(line.trim_start_matches('='))?;
    let whole = rest.trim_start().strip_prefix(':').ok_or_else(|| not_a_ballot(line))?;
    let (whole, _) = split_name(whole)?;
    known.introduce(short, if whole.is_empty() { short } else { whole })
}

fn not_a_ballot(line: &str) -> FileFault {
    FileFault::Ballot { example: EXAMPLE, found: quoted(line) }
}

/// Splits a text after its first name, which is in brackets, in quotation marks, or ends at the next sign.
fn split_name(text: &str) -> Result<(&str, &str), FileFault> {
    let text = text.trim_start();
    let closing = match text.chars().next() {
        Some('[') => ']',
        Some('"') => '"',
        _ => {
            let end = text.find(['>', '=', ',', '/', ':', '#']).unwrap_or(text.len());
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
    let mut place: Vec<(Option<u64>, MarkedRank)> = Vec::new();
    let mut ranks = Vec::with_capacity(known.candidates.len());
    let (mut rest, mut is_tied) = (order.trim(), false);
    while !rest.is_empty() && !rest.starts_with('#') {
        let (candidate, after) = split_name(rest)?;
        let option = known.place(candidate)?;
        let (rating, after) = rating(after)?;
        match place.last_mut().filter(|_| is_tied) {
            Some((highest, tied)) => {
                *highest = rating.max(*highest);
                tied.mark(option);
            }
            None => place.push((rating, option.into())),
        }
        let mut signs = after.chars();
        let sign = signs.next().filter(|sign| *sign != '#');
        is_tied = sign == Some('=');
        match sign {
            None | Some('>') => rank_by_rating(&mut place, &mut ranks),
            Some('=' | ',') => {}
            Some(_) => return Err(not_a_ballot(line)),
        }
        rest = sign.map_or("", |_| signs.as_str().trim_start());
    }
    rank_by_rating(&mut place, &mut ranks);
    ballots.cast(unweighted(count), &ranks);
    Ok(())
}

/// Reads the rating behind a candidate, if there is one.
fn rating(text: &str) -> Result<(Option<u64>, &str), FileFault> {
    let text = text.trim_start();
    let Some(rated) = text.strip_prefix('/') else {
        return Ok((None, text));
    };
    let digits = rated.trim_start();
    let end = digits.find(|char: char| !char.is_ascii_digit()).unwrap_or(digits.len());
    let (rating, after) = digits.split_at(end);
    let rating = number("a rating", rating, 0, RATING_MAX)?;
    Ok((Some(rating), after.trim_start()))
}

/// Moves the candidates between two `>` to `ranks`: the highest rating first, then those without one.
fn rank_by_rating(place: &mut Vec<(Option<u64>, MarkedRank)>, ranks: &mut Vec<MarkedRank>) {
    place.sort_unstable_by_key(|(rating, _)| Reverse(*rating));
    for equal in place.chunk_by(|(a, _), (b, _)| a == b) {
        ranks.push(equal.iter().map(|(_, tied)| *tied).collect());
    }
    place.clear();
}
