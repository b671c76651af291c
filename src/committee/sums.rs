//! The sums of secret votes that the validator has counted. With them, the seat need not read all ballots again before it
//! decrypts.

use std::collections::VecDeque;

use aegis_ledger::SealedSum;
use aegis_locks::Mutex;

const SUMS_MAX: usize = 64;

#[derive(Debug, Default)]
pub(crate) struct SealedSums(Mutex<VecDeque<SealedSum>>);

impl SealedSums {
    pub(crate) fn add(&self, sum: SealedSum) {
        let mut sums = self.0.lock();
        sums.truncate(SUMS_MAX - 1);
        sums.push_front(sum);
    }

    pub(crate) fn newest(&self) -> Vec<SealedSum> {
        self.0.lock().iter().cloned().collect()
    }
}
