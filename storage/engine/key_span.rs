//! Spans of keys in a column family, for which a cleaning rewrites files.

use aegis_ledger::RowRange;
use rocksdb::LiveFile;

use crate::schema::{owned_key, table_end};

/// The keys from `first` up to and including `last`, as RocksDB's compactions take them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct KeySpan {
    pub(crate) first: Vec<u8>,
    /// `None` stands for the end of the column family.
    pub(crate) last: Option<Vec<u8>>,
}

impl KeySpan {
    pub(crate) const fn all() -> Self {
        Self { first: Vec::new(), last: None }
    }

    pub(crate) fn of_rows(rows: &RowRange) -> Self {
        let last = rows.to.as_ref().map(|to| owned_key(rows.table, to));
        Self {
            first: owned_key(rows.table, &rows.from),
            last: Some(last.unwrap_or_else(|| table_end(rows.table).to_vec())),
        }
    }

    pub(crate) fn of_file(file: &LiveFile) -> Option<Self> {
        Some(Self { first: file.start_key.clone()?, last: Some(file.end_key.clone()?) })
    }

    fn ends_before(&self, other: &Self) -> bool {
        self.last.as_ref().is_some_and(|last| *last < other.first)
    }

    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        !self.ends_before(other) && !other.ends_before(self)
    }
}

/// Returns sorted spans that cover `wanted`. Two stay apart only if one of the `files` lies between them, since a file
/// is rewritten once for each span that it overlaps.
pub(crate) fn spans(wanted: impl Iterator<Item = KeySpan>, files: impl Iterator<Item = KeySpan>) -> Vec<KeySpan> {
    let (mut wanted, mut files) = (Vec::from_iter(wanted), Vec::from_iter(files));
    wanted.sort();
    files.sort();
    let mut spans: Vec<KeySpan> = Vec::new();
    for next in wanted {
        let is_apart = |before: &KeySpan| {
            let later = files.iter().skip(files.partition_point(|file| !before.ends_before(file)));
            later.take_while(|file| file.first < next.first).any(|file| file.ends_before(&next))
        };
        match spans.last_mut().filter(|before| !is_apart(before)) {
            Some(before) => before.last = before.last.take().zip(next.last).map(|(one, other)| one.max(other)),
            None => spans.push(next),
        }
    }
    spans
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_stay_apart_only_around_a_whole_file() {
        let of = |ends: &[(u8, u8)]| -> Vec<_> {
            let span = |(first, last): &(u8, u8)| KeySpan { first: vec![*first], last: Some(vec![*last]) };
            ends.iter().map(span).collect()
        };
        let files = of(&[(0, 9), (10, 19), (20, 29), (30, 39), (5, 35)]);
        let wanted = of(&[(31, 32), (1, 8), (2, 3), (12, 12)]);
        assert_eq!(spans(wanted.into_iter(), files.into_iter()), of(&[(1, 12), (31, 32)]));
    }
}
