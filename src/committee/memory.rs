//! A cache of signatures that this node has verified.

use std::collections::HashSet;
use std::hash::Hash;

use aegis_crypto::{Fingerprint, VerifiedSignatures};
use aegis_locks::Mutex;

/// Number of signatures in a generation. The cache keeps two generations and needs 32 bytes for each signature.
const GENERATION_MAX: usize = 1 << 18;

/// The newest hashes, in two generations. When the newer generation is full, the older one is dropped.
#[derive(Debug)]
pub(crate) struct Generations<T> {
    current: HashSet<T>,
    previous: HashSet<T>,
}

impl<T> Default for Generations<T> {
    fn default() -> Self {
        Self { current: HashSet::new(), previous: HashSet::new() }
    }
}

impl<T: Eq + Hash> Generations<T> {
    pub(crate) fn contains(&self, name: &T) -> bool {
        self.current.contains(name) || self.previous.contains(name)
    }

    pub(crate) fn insert(&mut self, name: T) {
        if self.current.len() >= GENERATION_MAX {
            self.previous = std::mem::take(&mut self.current);
        }
        self.current.insert(name);
    }
}

/// Remembers at least the newest 262,144 verified signatures. The registrar's attestation of a key is needed again
/// when the voter's ballot is counted, and the signature of a PBFT commit in the committee's certificate.
#[derive(Debug, Default)]
pub struct SignatureMemory(Mutex<Generations<Fingerprint>>);

impl VerifiedSignatures for SignatureMemory {
    fn is_verified(&self, signature: &Fingerprint) -> bool {
        self.0.lock().contains(signature)
    }

    fn remember(&self, signature: Fingerprint) {
        self.0.lock().insert(signature);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_signatures_are_remembered_within_a_limit() {
        let memory = SignatureMemory::default();
        let nth = |number: usize| Fingerprint::of(number.to_be_bytes());
        for number in 0..3 * GENERATION_MAX {
            memory.remember(nth(number));
        }
        assert!(!memory.is_verified(&nth(0)));
        for newest in [1, GENERATION_MAX / 2, GENERATION_MAX] {
            assert!(memory.is_verified(&nth(3 * GENERATION_MAX - newest)));
        }
        let generations = memory.0.lock();
        assert!(generations.current.len() + generations.previous.len() <= 2 * GENERATION_MAX);
    }
}
