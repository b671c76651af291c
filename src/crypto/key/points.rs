//! A cache of the points of keys. Decoding a key takes a square root, which is a tenth of the work for a signature.

use std::collections::HashMap;
use std::sync::{LazyLock, PoisonError, RwLock};

use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};

use super::PublicKey;

/// A cache with this many keys takes about 3 MB. It is then emptied.
const KEYS_MAX: usize = 14_000;

static POINTS: LazyLock<PointCache> = LazyLock::new(PointCache::default);

#[derive(Default)]
struct PointCache(RwLock<HashMap<PublicKey, EdwardsPoint>>);

impl PointCache {
    // Every entry is right whenever the lock is free, so a poisoned lock can still be used.
    fn point(&self, key: &PublicKey, keys_max: usize) -> Option<EdwardsPoint> {
        if let Some(point) = self
            .0
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .get(key)
        {
            return Some(*point);
        }
        let point = CompressedEdwardsY(key.0).decompress()?;
        let mut points = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if points.len() >= keys_max {
            points.clear();
        }
        points.insert(*key, point);
        Some(point)
    }
}

impl PublicKey {
    pub(super) fn point(&self) -> Option<EdwardsPoint> {
        POINTS.point(self, KEYS_MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::key::SecretKey;

    #[test]
    fn a_full_cache_gives_the_right_points_and_does_not_grow() {
        let cache = PointCache::default();
        for seed in [1, 2, 1, 3, 4, 1, 4, 2] {
            let key = SecretKey::from_seed(&[seed; 32]).public();
            assert_eq!(cache.point(&key, 3).unwrap().compress().0, key.0);
            assert!(cache.0.read().unwrap().len() <= 3);
        }
    }
}
