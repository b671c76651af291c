//! What a column says about who has voted.

use std::hash::BuildHasher as _;

use hashbrown::DefaultHashBuilder;

use super::heading::letters;
use crate::names::key;

/// Headings of columns with a voter's account or number.
const ACCOUNTS: &str = "voterid voternumber voterno memberid membernumber memberno membershipnumber mitgliedsnummer studentid \
                        studentnumber employeenumber employeeid userid username user login token accesscode wallet walletaddress";
/// Headings of columns with a voter's whole name, which two people can share.
const NAMES: &str =
    "name yourname fullname yourfullname voter votername membername whatisyourname whatsyourname";
/// Cells that many voters can have in such a column.
#[rustfmt::skip]
const NOBODY: [&str; 12] = [
    "anonymous", "anonym", "anon", "unknown", "guest", "-", "?", "n/a", "na", "none", "yes", "no",
];

/// What tells the voters apart in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IdentityKind {
    Account,
    Name,
    /// The addresses of mailboxes or wallets among the cells.
    Address,
}

/// The hashes of the voters in a column. They show without another pass over the table that no voter is repeated.
pub(super) struct Identities {
    pub(super) kind: IdentityKind,
    hashes: Vec<u64>,
    hasher: DefaultHashBuilder,
    /// Reused for each cell.
    folded: String,
}

impl Default for Identities {
    fn default() -> Self {
        Self::of("")
    }
}

impl Identities {
    pub(super) fn of(heading: &str) -> Self {
        let letters = letters(heading);
        let is_among = |names: &str| names.split(' ').any(|name| name == letters);
        let kind = match (is_among(ACCOUNTS), is_among(NAMES)) {
            (true, _) => IdentityKind::Account,
            (_, true) => IdentityKind::Name,
            _ => IdentityKind::Address,
        };
        Self {
            kind,
            hashes: Vec::new(),
            folded: String::new(),
            hasher: DefaultHashBuilder::default(),
        }
    }

    pub(super) fn add(&mut self, cell: &str) {
        if self.is_voter(cell) {
            fold(cell, &mut self.folded);
            self.hashes.push(self.hasher.hash_one(&self.folded));
        }
    }

    /// Returns what all spellings of the voter in a cell have in common.
    pub(super) fn voter(&self, cell: &str) -> Option<String> {
        let mut folded = String::new();
        fold(cell, &mut folded);
        self.is_voter(cell).then_some(folded)
    }

    fn is_voter(&self, cell: &str) -> bool {
        match self.kind {
            IdentityKind::Address => is_address(cell),
            _ => !cell.is_empty() && !NOBODY.iter().any(|word| cell.eq_ignore_ascii_case(word)),
        }
    }

    pub(super) const fn len(&self) -> usize {
        self.hashes.len()
    }

    pub(super) fn may_repeat(&mut self) -> bool {
        self.hashes.sort_unstable();
        self.hashes.windows(2).any(|pair| pair[0] == pair[1])
    }
}

pub(super) fn is_address(cell: &str) -> bool {
    let is_wallet = cell.len() >= 42 && cell.starts_with("0x");
    is_wallet
        || (cell.contains('@')
            && cell.contains('.')
            && !cell.starts_with('@')
            && !cell.contains(' '))
}

fn fold(cell: &str, folded: &mut String) {
    folded.clear();
    match cell.is_ascii() {
        true => folded.extend(cell.split_ascii_whitespace()),
        false => folded.extend(key(cell).split(' ')),
    }
    folded.make_ascii_lowercase();
}
