//! Tells the commas between the answers in a list from those inside an answer: `Ann, Ben`, but `Yes, with changes`.
//!
//! A comma separates answers if the text before it ends an answer elsewhere, or if the text after it begins one.

use std::collections::{BTreeMap, BTreeSet};

/// The parts of cells between their commas.
#[derive(Default)]
pub(crate) struct CommaParts {
    starts: BTreeSet<String>,
    ends: BTreeSet<String>,
    /// The parts that follow each part.
    next: BTreeMap<String, BTreeSet<String>>,
    pairs: usize,
}

/// The commas that belong to an answer.
#[derive(Default)]
pub(crate) struct InnerCommas {
    next: BTreeMap<String, BTreeSet<String>>,
    /// Whether some other comma separates two answers.
    pub(crate) has_lists: bool,
}

/// Whether the text after a comma seems to be the rest of a sentence or of a name.
pub(crate) fn goes_on(before: &str, after: &str) -> bool {
    let is_lower = |text: &str| text.starts_with(char::is_lowercase);
    (is_lower(after) && !is_lower(before)) || ["Jr", "Sr", "Inc", "Ltd"].contains(&after.trim_end_matches('.'))
}

/// Whether different answers have the same part after a comma, as those to check boxes do: `Ann, Cy` and `Ben, Cy`.
pub(crate) fn share_a_part(answers: &[String]) -> bool {
    let mut later = BTreeSet::new();
    let pairs = || {
        answers.iter().filter_map(|answer| answer.split_once(',')).filter(|(first, rest)| !goes_on(first, rest.trim()))
    };
    pairs().flat_map(|(_, rest)| rest.split(',')).any(|part| !later.insert(part.trim()))
        || pairs().any(|(first, _)| later.contains(first.trim()))
}

fn insert(set: &mut BTreeSet<String>, part: &str) -> bool {
    !set.contains(part) && set.insert(part.to_owned())
}

impl CommaParts {
    pub(crate) fn add(&mut self, cell: &str) {
        let mut parts = cell.split(',').map(str::trim);
        let mut before = parts.next().unwrap_or_default();
        insert(&mut self.starts, before);
        for part in parts {
            if !self.next.get(before).is_some_and(|next| next.contains(part)) {
                insert(self.next.entry(before.to_owned()).or_default(), part);
                self.pairs += 1;
            }
            before = part;
        }
        insert(&mut self.ends, before);
    }

    pub(crate) fn len(&self) -> usize {
        self.starts.len() + self.pairs
    }

    pub(crate) fn settle(self) -> InnerCommas {
        let Self { mut starts, mut ends, mut next, .. } = self;
        let mut has_lists = false;
        loop {
            let mut has_changed = false;
            for (before, following) in &mut next {
                following.retain(|after| {
                    let separates = starts.contains(after) || (ends.contains(before) && !goes_on(before, after));
                    if separates {
                        insert(&mut ends, before);
                        insert(&mut starts, after);
                        has_changed = true;
                    }
                    !separates
                });
            }
            if !has_changed {
                return InnerCommas { next, has_lists };
            }
            has_lists = true;
        }
    }
}

impl InnerCommas {
    pub(crate) fn items<'c>(&self, cell: &'c str) -> impl Iterator<Item = &'c str> {
        let (mut parts, mut rest) = (cell.split(',').peekable(), cell);
        let items = std::iter::from_fn(move || {
            let mut part = parts.next()?;
            let mut length = part.len();
            while let Some(more) = parts.next_if(|more| self.joins(part, more)) {
                (part, length) = (more, length + 1 + more.len());
            }
            let item = &rest[..length];
            rest = rest.get(length + 1..).unwrap_or_default();
            Some(item.trim())
        });
        items.filter(|item| !item.is_empty())
    }

    fn joins(&self, before: &str, after: &str) -> bool {
        self.next.get(before.trim()).is_some_and(|next| next.contains(after.trim()))
    }
}
