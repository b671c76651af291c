//! The entries with ballots that this node has submitted, until it applies them. Their ballots are read and verified
//! already.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use aegis_ledger::SignedBallot;
use aegis_locks::Mutex;
use bytes::Bytes;

const ENTRIES_MAX: usize = 1_024;
const BYTES_MAX: usize = 8 << 20;

#[derive(Debug, Default)]
pub(super) struct ReceivedEntries {
    waiting: Mutex<Waiting>,
    needs_hints: AtomicBool,
}

#[derive(Debug, Default)]
struct Waiting {
    entries: VecDeque<(Bytes, Vec<Arc<SignedBallot>>)>,
    bytes: usize,
}

impl ReceivedEntries {
    /// Adds an encoded entry with its ballots. The oldest entries make room: most of them never reached the log.
    pub(super) fn add(&self, encoded: Bytes, ballots: Vec<Arc<SignedBallot>>) {
        let mut waiting = self.waiting.lock();
        waiting.bytes += encoded.len();
        waiting.entries.push_back((encoded, ballots));
        while waiting.entries.len() > ENTRIES_MAX || waiting.bytes > BYTES_MAX {
            waiting.remove(0);
        }
    }

    pub(super) fn take(&self, encoded: &[u8]) -> Option<Vec<Arc<SignedBallot>>> {
        let mut waiting = self.waiting.lock();
        let place = waiting.entries.iter().position(|(known, _)| known == encoded)?;
        waiting.remove(place)
    }

    /// Whether the other nodes verify ballots, and can read hints.
    pub(super) fn needs_hints(&self) -> bool {
        self.needs_hints.load(Ordering::Relaxed)
    }

    pub(super) fn set_needs_hints(&self, needs_hints: bool) {
        self.needs_hints.store(needs_hints, Ordering::Relaxed);
    }
}

impl Waiting {
    fn remove(&mut self, place: usize) -> Option<Vec<Arc<SignedBallot>>> {
        let (encoded, ballots) = self.entries.remove(place)?;
        self.bytes -= encoded.len();
        Some(ballots)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_is_taken_once_and_the_oldest_make_room() {
        let received = ReceivedEntries::default();
        for number in 0..=ENTRIES_MAX {
            received.add(number.to_string().into(), Vec::new());
        }
        let taken = ["0", "2", "2", "1"].map(|entry| received.take(entry.as_bytes()).is_some());
        assert_eq!(taken, [false, true, false, true]);
        received.add(vec![0; BYTES_MAX].into(), Vec::new());
        assert_eq!(received.waiting.lock().entries.len(), 1);
    }
}
