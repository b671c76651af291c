//! A cache of limited size that keeps the entries that are used.

use std::collections::HashMap;
use std::hash::Hash;

use aegis_locks::RwLock;

/// The usual number of entries in each of the two generations.
const GENERATION_MAX: usize = 16 * 1024;

/// When the younger generation is full, the older one is deleted.
pub(crate) struct Recent<K, V>(RwLock<Generations<K, V>>);

struct Generations<K, V> {
    younger: HashMap<K, V>,
    older: HashMap<K, V>,
    len_max: usize,
}

impl<K, V> Default for Recent<K, V> {
    fn default() -> Self {
        Self::with_generation(GENERATION_MAX)
    }
}

impl<K, V> Recent<K, V> {
    pub(crate) fn with_generation(len_max: usize) -> Self {
        Self(RwLock::new(Generations { younger: HashMap::new(), older: HashMap::new(), len_max }))
    }
}

impl<K: Copy + Eq + Hash, V: Clone> Recent<K, V> {
    pub(crate) fn get(&self, key: &K) -> Option<V> {
        let older = {
            let generations = self.0.read();
            if let Some(value) = generations.younger.get(key) {
                return Some(value.clone());
            }
            generations.older.get(key)?.clone()
        };
        self.insert(*key, older.clone());
        Some(older)
    }

    pub(crate) fn insert(&self, key: K, value: V) {
        let mut generations = self.0.write();
        if generations.younger.len() >= generations.len_max {
            generations.older = std::mem::take(&mut generations.younger);
        }
        generations.younger.insert(key, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cache_is_limited_and_keeps_used_entries() {
        let (cache, used, unused) = (Recent::default(), 0, 1);
        for key in 0..3 * GENERATION_MAX {
            cache.insert(key, key);
            if key % (GENERATION_MAX / 2) == 0 {
                assert_eq!(cache.get(&used), Some(used));
            }
        }
        assert_eq!(cache.get(&unused), None);
        let generations = cache.0.read();
        assert!(generations.younger.len().max(generations.older.len()) <= GENERATION_MAX);
    }
}
