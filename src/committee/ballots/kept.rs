//! The entries that this node has announced to the validators, and keeps for those that ask.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use aegis_locks::Mutex;
use bytes::Bytes;

pub(crate) const KEPT_FOR: Duration = Duration::from_secs(10);
/// Only older entries make room for new ones.
const KEPT_AT_LEAST: Duration = Duration::from_secs(2);
const KEPT_BYTES_MAX: usize = 32 << 20;

#[derive(Debug, Default)]
pub struct KeptEntries(Mutex<Entries>);

#[derive(Debug, Default)]
struct Entries {
    by_number: BTreeMap<u64, (Instant, Bytes)>,
    next: u64,
    bytes: usize,
}

impl KeptEntries {
    /// Returns the entry's number, or `None` if there is no room for it.
    pub(crate) fn keep(&self, entry: &Bytes, now: Instant) -> Option<u64> {
        let mut entries = self.0.lock();
        entries.make_room(entry.len(), now);
        if entries.bytes + entry.len() > KEPT_BYTES_MAX {
            return None;
        }
        let number = entries.next;
        entries.next += 1;
        entries.bytes += entry.len();
        entries.by_number.insert(number, (now, entry.clone()));
        Some(number)
    }

    pub(crate) fn expire(&self, now: Instant) {
        self.0.lock().make_room(0, now);
    }

    /// Returns the entries with these numbers until they have `bytes_max` bytes, but at least one.
    pub(crate) fn get(&self, numbers: &BTreeSet<u64>, bytes_max: usize) -> Vec<Bytes> {
        let (entries, mut found, mut bytes) = (self.0.lock(), Vec::new(), 0);
        for (_, entry) in numbers.iter().filter_map(|number| entries.by_number.get(number)) {
            bytes += entry.len();
            if bytes > bytes_max && !found.is_empty() {
                break;
            }
            found.push(entry.clone());
        }
        found
    }
}

impl Entries {
    fn make_room(&mut self, len: usize, now: Instant) {
        while let Some(oldest) = self.by_number.first_entry() {
            let is_full = self.bytes + len > KEPT_BYTES_MAX;
            let kept_for = if is_full { KEPT_AT_LEAST } else { KEPT_FOR };
            if now < oldest.get().0 + kept_for {
                return;
            }
            self.bytes -= oldest.remove().1.len();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_old_entries_make_room() {
        let (kept, began) = (KeptEntries::default(), Instant::now());
        let half = Bytes::from(vec![0; KEPT_BYTES_MAX / 2]);
        assert_eq!([kept.keep(&half, began), kept.keep(&half, began)], [Some(0), Some(1)]);
        assert_eq!(kept.keep(&half, began + KEPT_AT_LEAST / 2), None);
        assert_eq!(kept.keep(&half, began + KEPT_AT_LEAST), Some(2));
        let has = || [0, 1, 2].map(|number| !kept.get(&[number].into(), 0).is_empty());
        assert_eq!(has(), [false, true, true]);
        assert_eq!(kept.get(&[1, 2].into(), half.len()).len(), 1);
        kept.expire(began + KEPT_FOR);
        assert_eq!(has(), [false, false, true]);
    }
}
