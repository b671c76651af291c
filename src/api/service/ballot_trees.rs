//! A cache for the trees of counted ballots. After a vote, many voters ask for the proof that theirs was counted.

use std::collections::VecDeque;
use std::sync::Arc;

use aegis_ledger::query::{BallotTree, CountedBallot};
use aegis_ledger::{Archive, ArchiveError, Ordinal};
use aegis_locks::Mutex;

/// The most ballots in all cached trees together. The largest vote fits; a ballot takes 64 bytes.
const BALLOTS_MAX: usize = 1_000_000;

/// The trees that were used last, newest first.
#[derive(Clone, Default)]
pub(crate) struct BallotTrees(Arc<Mutex<VecDeque<CachedTree>>>);

type CachedTree = (Ordinal, Arc<BallotTree>);

impl BallotTrees {
    /// Returns the tree with this ballot. Callers that need it while another caller is reading it wait for the result.
    pub(crate) fn read(&self, archive: &dyn Archive, counted: &CountedBallot) -> Result<Arc<BallotTree>, ArchiveError> {
        let mut trees = self.0.lock();
        let place = trees.iter().position(|(closing, _)| *closing == counted.closing);
        let (_, tree) = match place.and_then(|place| trees.remove(place)) {
            Some(known) => known,
            None => (counted.closing, Arc::new(BallotTree::read(archive, counted)?)),
        };
        trees.push_front((counted.closing, Arc::clone(&tree)));
        while trees.len() > 1 && trees.iter().map(|(_, tree)| tree.size()).sum::<usize>() > BALLOTS_MAX {
            trees.pop_back();
        }
        Ok(tree)
    }
}
