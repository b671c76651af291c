//! The objects whose content is in memory.

use std::collections::BTreeMap;

use aegis_drafts::Crdt;

use crate::key::ObjectKey;

/// If the files of the objects in memory are larger than this, the least recently used objects leave the memory.
pub(crate) const BYTES_MAX: u64 = 16 << 20;
/// Each object counts with this much more than its file.
const OVERHEAD_BYTES: u64 = 1 << 10;

#[derive(Default)]
pub(crate) struct ObjectCache {
    objects: BTreeMap<ObjectKey, CachedObject>,
    bytes: u64,
    uses: u64,
}

struct CachedObject {
    crdt: Crdt,
    bytes: u64,
    /// The position of the last use among all uses.
    used: u64,
}

impl ObjectCache {
    pub(crate) fn get(&self, key: &ObjectKey) -> Option<&Crdt> {
        self.objects.get(key).map(|cached| &cached.crdt)
    }

    /// Returns an object, and marks it as used.
    pub(crate) fn get_mut(&mut self, key: &ObjectKey) -> Option<&mut Crdt> {
        let cached = self.objects.get_mut(key)?;
        self.uses += 1;
        cached.used = self.uses;
        Some(&mut cached.crdt)
    }

    /// Adds an object that is not in memory.
    pub(crate) fn insert(&mut self, key: ObjectKey, crdt: Crdt) {
        let (bytes, used) = (0, self.uses);
        self.objects.insert(key, CachedObject { crdt, bytes, used });
    }

    pub(crate) fn set_file_bytes(&mut self, key: &ObjectKey, file_bytes: u64) {
        if let Some(cached) = self.objects.get_mut(key) {
            self.bytes -= cached.bytes;
            cached.bytes = file_bytes + OVERHEAD_BYTES;
            self.bytes += cached.bytes;
        }
    }

    /// Frees half of the cache if it is full.
    pub(crate) fn evict(&mut self, must_stay: impl Fn(&ObjectKey) -> bool) {
        if self.bytes <= BYTES_MAX {
            return;
        }
        let free = self.objects.iter().filter(|(key, _)| !must_stay(key));
        let mut free: Vec<_> = free.map(|(key, it)| (it.used, key.clone())).collect();
        free.sort_unstable();
        for (_, key) in free {
            if self.bytes <= BYTES_MAX / 2 {
                return;
            }
            self.bytes -= self.objects.remove(&key).map_or(0, |cached| cached.bytes);
        }
    }
}
