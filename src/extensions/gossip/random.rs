//! Random choices from a seed.

use aegis_crypto::{Digest, Hasher};

/// SHA-256 in counter mode. Other mirrors see some of the choices, and must not be able to predict the next ones.
pub(crate) struct Dice {
    seed: Digest,
    rolls: u64,
}

impl Dice {
    pub(crate) const fn new(seed: Digest) -> Self {
        Self { seed, rolls: 0 }
    }

    /// Returns a number below `end`, which must not be 0.
    pub(crate) fn below(&mut self, end: u64) -> u64 {
        self.rolls += 1;
        let hasher = Hasher::tagged("dice").digest(&self.seed).u64(self.rolls);
        first_bits(&hasher.finish()) % end
    }

    /// Returns a random place in a list; `None` if it is empty.
    pub(crate) fn place_in<T>(&mut self, items: &[T]) -> Option<usize> {
        let count = u64::try_from(items.len()).ok().filter(|count| *count > 0)?;
        usize::try_from(self.below(count)).ok()
    }

    /// Removes a random item.
    pub(crate) fn take<T>(&mut self, items: &mut Vec<T>) -> Option<T> {
        self.place_in(items).map(|place| items.swap_remove(place))
    }

    pub(crate) fn pick<T>(&mut self, items: impl Iterator<Item = T>) -> Option<T> {
        self.take(&mut items.collect())
    }
}

pub(crate) fn first_bits(digest: &Digest) -> u64 {
    let first = digest.as_bytes().first_chunk();
    u64::from_be_bytes(*first.expect("a digest has more than 8 bytes"))
}
