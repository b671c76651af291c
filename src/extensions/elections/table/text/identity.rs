//! What a column says about who has voted.

use std::hash::BuildHasher as _;

use aegis_spreadsheets::HeadingKind;
use hashbrown::DefaultHashBuilder;

use super::cells::{is_address, is_unranked};
use crate::names::key;

/// Cells that many voters can have in a column of names or accounts.
#[rustfmt::skip]
const NOBODY: [&str; 12] = [
    "anonymous", "anonym", "anon", "unknown", "guest", "-", "?", "n/a", "na", "none", "yes", "no",
];

/// The hashes of the voters in a column. They show without another pass over the table that no voter is repeated.
#[derive(Default)]
pub(crate) struct Identities {
    /// Under a heading that is not known, only the addresses of mailboxes and wallets identify voters.
    pub(crate) kind: Option<HeadingKind>,
    /// Each hash follows its line.
    pub(crate) hashes: Vec<(u64, u64)>,
    hasher: DefaultHashBuilder,
    /// Reused for each cell.
    folded: String,
}

impl Identities {
    pub(crate) fn of(heading: &str) -> Self {
        use HeadingKind::{Account, MiddleName, Token};
        let requested = || HeadingKind::of(heading.rsplit_once(" your ")?.1);
        let kind = HeadingKind::of(heading).or_else(requested);
        Self {
            kind: kind.filter(|kind| kind.is_name() || matches!(kind, Account | MiddleName | Token)),
            ..Self::default()
        }
    }

    pub(crate) fn add(&mut self, cell: &str, line: u64) {
        if self.is_voter(cell) {
            fold(cell, &mut self.folded);
            self.hashes.push((line, self.hasher.hash_one(&self.folded)));
        }
    }

    /// Returns what all spellings of the voter in a cell have in common.
    pub(crate) fn voter(&self, cell: &str) -> Option<String> {
        let mut folded = String::new();
        fold(cell, &mut folded);
        (self.is_voter(cell) && !is_unranked(cell)).then_some(folded)
    }

    fn is_voter(&self, cell: &str) -> bool {
        match self.kind {
            None => is_address(cell),
            Some(_) => !NOBODY.iter().any(|word| cell.eq_ignore_ascii_case(word)),
        }
    }

    pub(crate) const fn has_addresses(&self) -> bool {
        self.kind.is_none() && !self.hashes.is_empty()
    }
}

fn fold(cell: &str, folded: &mut String) {
    folded.clear();
    if cell.is_ascii() {
        folded.extend(cell.split_ascii_whitespace())
    } else {
        folded.extend(key(cell).split(' '))
    }
    folded.make_ascii_lowercase();
    // Spreadsheets drop the zeros before a number.
    if folded.bytes().all(|byte| byte.is_ascii_digit()) {
        folded.drain(..folded.len() - folded.trim_start_matches('0').len());
    }
}
