//! Tells the people in a table apart, so that each has one vote and one invitation.

use std::collections::HashMap;
use std::hash::Hash;

use crate::headings::HeadingKind;

/// The most details of a row that are compared.
const DETAILS_MAX: u8 = 8;

/// The text above a column, and its kind if it is known.
#[derive(Clone, Debug, Default)]
pub struct ColumnHeading {
    pub text: String,
    pub kind: Option<HeadingKind>,
}

/// Finds the rows of one person. Two rows are compared by the most reliable detail that both have: a household shares an
/// address but no member number, and namesakes share a name but no address.
pub struct RepeatedPeople<D> {
    /// The people with each detail, with a bit for each more reliable detail that their row has.
    seen: HashMap<(u8, D), Vec<(u8, u64)>>,
}

impl<D> Default for RepeatedPeople<D> {
    fn default() -> Self {
        Self { seen: HashMap::new() }
    }
}

impl<D: Hash + Eq> RepeatedPeople<D> {
    /// Adds a row with its details, the most reliable first. If its person is known, returns that person's first line, and
    /// the position of the detail that shows it.
    pub fn add(&mut self, line: u64, details: impl IntoIterator<Item = Option<D>>) -> Option<(u64, usize)> {
        let (mut given, mut better, mut found) = (Vec::new(), 0, None);
        for (at, detail) in (0..DETAILS_MAX).zip(details) {
            let Some(detail) = detail else { continue };
            let key = (at, detail);
            let mut people = self.seen.get(&key).into_iter().flatten();
            let same = people.find(|(theirs, _)| theirs & better == 0);
            found = found.or(same.map(|(_, first)| (*first, usize::from(at))));
            given.push((key, better));
            better |= 1 << at;
        }
        for (key, better) in given {
            let people = self.seen.entry(key).or_insert_with(|| Vec::with_capacity(1));
            if people.iter().all(|(theirs, _)| *theirs != better) {
                people.push((better, found.map_or(line, |(first, _)| first)));
            }
        }
        found
    }
}

/// Returns the columns that make up a name, each with its part, or `None` if a part of it is missing.
pub fn name_columns(headings: &[ColumnHeading]) -> Option<Vec<(usize, HeadingKind)>> {
    let first_of = |kind| all(headings, kind).next();
    let is_called_name = |at: &usize| headings[*at].text.eq_ignore_ascii_case("name");
    let called_name = all(headings, HeadingKind::Name).find(is_called_name);
    let name = called_name.or(first_of(HeadingKind::Name));
    let full = first_of(HeadingKind::FullName);
    let last: Vec<_> = all(headings, HeadingKind::LastName).collect();
    let whole = |at: usize| vec![(at, HeadingKind::FullName)];
    let (first, last) = match (first_of(HeadingKind::FirstName), last.is_empty()) {
        (None, true) => {
            let column = called_name.or(full).or(name);
            return column.or(first_of(HeadingKind::Person)).map(whole);
        }
        (Some(_), false) if called_name.is_some() => return called_name.map(whole),
        _ if full.is_some() => return full.map(whole),
        (Some(first), false) => (first, last),
        (Some(first), true) => (first, vec![name?]),
        (None, false) => (name?, last),
    };
    let middle = all(headings, HeadingKind::MiddleName).map(|at| (at, HeadingKind::MiddleName));
    let last = last.into_iter().map(|at| (at, HeadingKind::LastName));
    let parts = [(first, HeadingKind::FirstName)].into_iter();
    Some(parts.chain(middle).chain(last).collect())
}

fn all(headings: &[ColumnHeading], kind: HeadingKind) -> impl Iterator<Item = usize> {
    (0..headings.len()).filter(move |at| headings[*at].kind == Some(kind))
}
