//! Compares a reading with what the user knows about the election.

use std::collections::BTreeSet;

use crate::Election;
use crate::fault::{FileFault, listed};
use crate::names::key;
use crate::options::Expectation;

impl Expectation {
    pub const fn is_empty(&self) -> bool {
        self.ballots.is_none() && self.candidates.is_empty()
    }

    pub(super) fn check(&self, election: &Election) -> Result<(), FileFault> {
        let found = election.voters();
        let ballots = self.ballots.filter(|expected| *expected != found);
        let ballots = ballots.map(|expected| format!("has {found} ballots instead of {expected}"));
        let differences = Vec::from_iter(ballots.into_iter().chain(self.other_candidates(election)));
        if differences.is_empty() {
            return Ok(());
        }
        Err(FileFault::Unexpected { differences: differences.join(", and ") })
    }

    fn other_candidates(&self, election: &Election) -> Vec<String> {
        if self.candidates.is_empty() {
            return Vec::new();
        }
        let names = election.names();
        let (named, lacking) = find(&self.candidates, &names);
        let withdrawn = election.find_all(&self.withdrawn).unwrap_or_default();
        let is_expected = |at: &usize| named.contains(at) || withdrawn.iter().any(|it| usize::from(it.0) == *at);
        let further = Vec::from_iter((0..names.len()).filter(|at| !is_expected(at)).map(|at| names[at].as_str()));
        let differences =
            [("lacks", lacking), ("also has", further)].into_iter().filter(|(_, names)| !names.is_empty());
        differences
            .map(|(verb, names)| format!("{verb} {}", listed(names.iter().map(|it| format!("{it:?}")))))
            .collect()
    }
}

/// Returns the positions of the names that lists have, and the rest of the lists. A name can have commas too, so the longest
/// one counts.
fn find<'l>(lists: &'l [String], names: &[String]) -> (BTreeSet<usize>, Vec<&'l str>) {
    let parts = |text: &str| Vec::from_iter(text.split(',').map(key));
    let names = Vec::from_iter(names.iter().map(|name| parts(name)));
    let (mut found, mut unknown) = (BTreeSet::new(), Vec::new());
    for list in lists {
        let (keys, mut end) = (parts(list), 0);
        for (start, part) in list.split(',').map(str::trim).enumerate() {
            if start < end || part.is_empty() {
                continue;
            }
            let fitting = (0..names.len()).filter(|at| keys[start..].starts_with(&names[*at]));
            match fitting.max_by_key(|at| names[*at].len()) {
                Some(at) => {
                    found.insert(at);
                    end = start + names[at].len();
                }
                None => unknown.push(part),
            }
        }
    }
    (found, unknown)
}
