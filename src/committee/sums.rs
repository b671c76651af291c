//! The sums of secret votes that the validator has counted. With them, the seat need not read all ballots again before it
//! decrypts.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

use aegis_ledger::SealedSum;

const SUMS_MAX: usize = 64;

#[derive(Debug, Default)]
pub(crate) struct SealedSums(Mutex<VecDeque<SealedSum>>);

impl SealedSums {
    // The list is consistent after every operation, even if the lock is poisoned.
    fn lock(&self) -> MutexGuard<'_, VecDeque<SealedSum>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn add(&self, sum: SealedSum) {
        let mut sums = self.lock();
        sums.truncate(SUMS_MAX - 1);
        sums.push_front(sum);
    }

    pub(crate) fn newest(&self) -> Vec<SealedSum> {
        self.lock().iter().cloned().collect()
    }
}
