//! PrefLib's files of rankings (`.soc .soi .toc .toi`) and of categories (`.cat`).
//!
//! A file has a header with lines like `# KEY: value`, and then a line for each ranking, like `12: 1,{2,3}`: the number of
//! voters, and the numbers of the candidates, the best first, ties in braces. In a `.cat` file the ranks are categories;
//! `{}` is an empty one, and the first is the best. The header also has the total of the ballots. If it differs, the file
//! is incomplete or was edited, and is refused: the result would not show that ballots are missing.
//!
//! The format is specified at <https://preflib.org/format>. This parser accepts more: the header needs only the names, and
//! a ranking can appear twice.

use std::collections::BTreeMap;

use aegis_ledger::count::OptionNo;

use super::Election;
use super::ballots::{Ballots, MarkedRank, check_candidates, unweighted};
use super::fault::{FileFault, UncountableFile, check_claim, number, quoted};
use super::names::{name, title};

const EXAMPLE: &str = "12: 1,{2,3}";
const ALTERNATIVE: &str = "ALTERNATIVE NAME ";
const VOTERS: &str = "NUMBER VOTERS";

/// Whether a comment line can only be a header line of this format.
pub(super) fn is_head(line: &str) -> bool {
    let key = spaced(line.trim_start_matches('#'));
    key.starts_with(ALTERNATIVE) || key.starts_with("NUMBER ALTERNATIVES")
}

/// Returns a text with one plain space between its words. Word processors and web pages put in no-break spaces.
fn spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Whether these are the first lines of PrefLib's old format: the number of candidates, and the name of the first one.
pub(super) fn is_old_head(first: &str, second: Option<&str>) -> bool {
    let is_number = first.parse::<u64>().is_ok();
    is_number && second.is_some_and(|line| line.starts_with("1,"))
}

/// Whether a line is a ranking by numbers, which has no meaning without a header.
pub(super) fn is_order(line: &str) -> bool {
    let is_numbers = |text: &str| {
        let mut text = text.chars().filter(|char| !char.is_whitespace()).peekable();
        text.peek().is_some() && text.all(|char| char.is_ascii_digit() || "{},".contains(char))
    };
    let is_count = |count: &str| !count.is_empty() && count.bytes().all(|byte| byte.is_ascii_digit());
    line.split_once(':').is_some_and(|(count, order)| is_count(count.trim()) && is_numbers(order))
}

pub(super) fn parse(text: &str, mut ballots: Ballots) -> Result<Election, UncountableFile> {
    let lines = (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
    let (head, orders): (Vec<_>, Vec<_>) = lines.partition(|(_, line)| line.starts_with('#'));
    let head = PreflibHeader::parse(&head)?;
    let names = head.alternatives()?;
    ballots.has_categories = head.fields.contains_key("NUMBER CATEGORIES");
    let mut voters = 0_u64;
    for (line, text) in orders {
        let (count, ranks) = order(text, names.len()).map_err(|fault| fault.at(line))?;
        voters = voters.saturating_add(count);
        ballots.cast(unweighted(count), &ranks);
    }
    head.check(VOTERS, voters)?;
    let title = head.fields.get("TITLE").and_then(|field| title(field.value));
    if let Some(best) = head.fields.get("CATEGORY NAME 1") {
        let remark = format!("The first category, {:?}, counts as the best.", best.value);
        ballots.remarks.file.push(remark);
    }
    ballots.into_election(title, names).map_err(|fault| fault.at(head.end))
}

/// Parses a line with a number of voters and their ranking.
fn order(text: &str, alternatives: usize) -> Result<(u64, Vec<MarkedRank>), FileFault> {
    let not_an_order = || FileFault::Ballot { example: EXAMPLE, found: quoted(text) };
    let (count, order) = text.split_once(':').ok_or_else(not_an_order)?;
    let count = number("the number of voters", count, 1, u64::from(u32::MAX))?;
    let mut ranks = Vec::with_capacity(alternatives);
    let mut rest = Some(order);
    while let Some(text) = rest {
        let (numbers, after) = split_rank(text).ok_or_else(not_an_order)?;
        let numbers = numbers.split(',').filter(|number| !number.trim().is_empty());
        let rank = numbers.map(|found| option(found, alternatives));
        ranks.push(rank.collect::<Result<_, _>>()?);
        rest = after;
    }
    Ok((count, ranks))
}

/// Parses the number of a candidate, which begins at 1 in a file.
pub(super) fn option(found: &str, candidates: usize) -> Result<OptionNo, FileFault> {
    let most = u64::try_from(candidates).unwrap_or(u64::MAX);
    let number = number("a candidate", found, 1, most)?;
    let place = u8::try_from(number - 1).expect("there are at most 64 candidates");
    Ok(OptionNo(place))
}

/// Splits a ranking after its first rank. Returns the numbers of that rank, and the other ranks if there are any.
fn split_rank(text: &str) -> Option<(&str, Option<&str>)> {
    let text = text.trim_start();
    let (numbers, after) = match text.strip_prefix('{') {
        Some(tied) => tied.split_once('}')?,
        None => text.split_at(text.find(',').unwrap_or(text.len())),
    };
    match after.trim_start() {
        "" => Some((numbers, None)),
        after => Some((numbers, Some(after.strip_prefix(',')?))),
    }
}

struct PreflibHeader<'t> {
    fields: BTreeMap<String, HeaderField<'t>>,
    /// The line after the header. Errors about a missing field name this line.
    end: u64,
}

#[derive(Clone, Copy)]
struct HeaderField<'t> {
    line: u64,
    value: &'t str,
}

impl<'t> PreflibHeader<'t> {
    fn parse(lines: &[(u64, &'t str)]) -> Result<Self, UncountableFile> {
        let mut head = Self { fields: BTreeMap::new(), end: 1 };
        for (line, text) in lines {
            head.end = line + 1;
            // A line without a colon is a comment.
            let Some((key, value)) = text.trim_start_matches('#').split_once(':') else {
                continue;
            };
            let (key, value) = (spaced(key), value.trim());
            if head.fields.insert(key.clone(), HeaderField { line: *line, value }).is_some() {
                return Err(FileFault::Repeated { key: quoted(&key) }.at(*line));
            }
        }
        Ok(head)
    }

    fn alternatives(&self) -> Result<Vec<String>, UncountableFile> {
        let named = self.fields.keys().filter(|key| key.starts_with(ALTERNATIVE)).count();
        self.check("NUMBER ALTERNATIVES", u64::try_from(named).unwrap_or(u64::MAX))?;
        check_candidates(named).map_err(|fault| fault.at(self.end))?;
        let names = (1..=named).map(|number| {
            let key = format!("{ALTERNATIVE}{number}");
            let Some(field) = self.fields.get(key.as_str()) else {
                return Err(FileFault::Missing { key }.at(self.end));
            };
            name(field.value).map_err(|fault| fault.at(field.line))
        });
        names.collect()
    }

    /// Compares a number in the header, if it has one, with the number that was counted.
    fn check(&self, key: &'static str, found: u64) -> Result<(), UncountableFile> {
        let Some(field) = self.fields.get(key) else {
            return Ok(());
        };
        check_claim(key, field.value, found).map_err(|fault| fault.at(field.line))
    }
}
