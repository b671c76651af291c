//! Remembers what is slow to find and never changes: which proposals belong to a space, and when the ballots of closed
//! votes arrived. It holds no texts and no names, so an erasure does not concern it.
//!
//! The cache is used only for a space that the reader may see, and all such readers see the same closed votes.

use std::collections::HashMap;
use std::sync::Arc;

use aegis_ledger::{Ordinal, ProposalNo, SpaceId};
use aegis_locks::Mutex;

use crate::forecast::PastVote;

/// The most spaces that are remembered. Each takes less than 400 KB.
const SPACES_MAX: usize = 256;

/// Makes advice faster. An empty cache gives the same advice.
#[derive(Default)]
pub struct AdviceCache(Mutex<CachedSpaces>);

#[derive(Default)]
struct CachedSpaces {
    spaces: HashMap<Option<SpaceId>, CachedSpace>,
    uses: u64,
}

#[derive(Default)]
pub(crate) struct CachedSpace {
    /// The number of the cluster's last proposal when `proposals` were found.
    pub(crate) searched_to: u64,
    /// The newest proposals of the space, newest first.
    pub(crate) proposals: Vec<ProposalNo>,
    /// The last closings. `None` stands for one that forecasts cannot use.
    pub(crate) votes: HashMap<Ordinal, Option<Arc<PastVote>>>,
    last_use: u64,
}

impl AdviceCache {
    /// Reads or changes what is known about a space. `access` must not read the archive, since it holds the lock.
    pub(crate) fn with<T>(&self, space: Option<&SpaceId>, access: impl FnOnce(&mut CachedSpace) -> T) -> T {
        let space = space.cloned();
        let mut cached = self.0.lock();
        if cached.spaces.len() >= SPACES_MAX && !cached.spaces.contains_key(&space) {
            let oldest = cached.spaces.values().map(|space| space.last_use).min();
            cached.spaces.retain(|_, it| Some(it.last_use) != oldest);
        }
        cached.uses += 1;
        let uses = cached.uses;
        let space = cached.spaces.entry(space).or_default();
        space.last_use = uses;
        access(space)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_space_that_was_used_least_recently_is_forgotten() {
        let cache = AdviceCache::default();
        let space = |n: usize| format!("{n:016x}").parse::<SpaceId>().unwrap();
        for n in 0..=SPACES_MAX {
            cache.with(None, |it| it.searched_to = 1);
            cache.with(Some(&space(n)), |it| it.searched_to = 1);
        }
        assert_eq!(cache.0.lock().spaces.len(), SPACES_MAX);
        assert_eq!(cache.with(None, |it| it.searched_to), 1);
        assert_eq!(cache.with(Some(&space(0)), |it| it.searched_to), 0);
    }
}
