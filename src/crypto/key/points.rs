//! Decodes and checks the points of keys, with a cache. The check takes as long as verifying a signature, and a key is
//! checked whenever its agent's record is read. Decoding alone takes a tenth of that time.

use std::collections::HashMap;
use std::sync::LazyLock;

use aegis_locks::RwLock;
use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};

use super::{IDENTITY, PUBLIC_KEY_LEN, PublicKeyError};

/// A cache with this many keys takes about 3 MB. It is then emptied.
const KEYS_MAX: usize = 14_000;

pub(super) static POINTS: LazyLock<PointCache> = LazyLock::new(|| PointCache::new(KEYS_MAX));

type KeyBytes = [u8; PUBLIC_KEY_LEN];

#[derive(Clone, Copy)]
struct CachedPoint {
    point: EdwardsPoint,
    is_checked: bool,
}

pub(super) struct PointCache {
    points: RwLock<HashMap<KeyBytes, CachedPoint>>,
    keys_max: usize,
}

impl PointCache {
    fn new(keys_max: usize) -> Self {
        Self { points: RwLock::default(), keys_max }
    }

    pub(super) fn decode(&self, key: &KeyBytes) -> Option<EdwardsPoint> {
        if let Some(cached) = self.get(key) {
            return Some(cached.point);
        }
        let point = CompressedEdwardsY(*key).decompress()?;
        let is_checked = false;
        self.insert(key, CachedPoint { point, is_checked });
        Some(point)
    }

    pub(super) fn check(&self, key: &KeyBytes) -> Result<(), PublicKeyError> {
        if !self.get(key).is_some_and(|cached| cached.is_checked) {
            let (point, is_checked) = (checked_point(key)?, true);
            self.insert(key, CachedPoint { point, is_checked });
        }
        Ok(())
    }

    fn get(&self, key: &KeyBytes) -> Option<CachedPoint> {
        let points = self.points.read();
        points.get(key).copied()
    }

    fn insert(&self, key: &KeyBytes, point: CachedPoint) {
        let mut points = self.points.write();
        if points.len() >= self.keys_max {
            points.clear();
        }
        points.insert(*key, point);
    }
}

fn checked_point(key: &KeyBytes) -> Result<EdwardsPoint, PublicKeyError> {
    let point = CompressedEdwardsY(*key).decompress().ok_or(PublicKeyError::NotOnCurve)?;
    if point.compress().as_bytes() != key {
        return Err(PublicKeyError::NotCanonical);
    }
    if *key == IDENTITY {
        return Err(PublicKeyError::Identity);
    }
    if point.is_small_order() {
        return Err(PublicKeyError::SmallOrder);
    }
    if !point.is_torsion_free() {
        return Err(PublicKeyError::MixedOrder);
    }
    Ok(point)
}

#[cfg(test)]
mod tests {
    use curve25519_dalek::constants::{ED25519_BASEPOINT_POINT, EIGHT_TORSION};

    use super::*;
    use crate::key::SecretKey;

    #[test]
    fn a_full_cache_gives_the_right_points_and_does_not_grow() {
        let cache = PointCache::new(3);
        for seed in [1, 2, 1, 3, 4, 1, 4, 2] {
            let key = SecretKey::from_seed(&[seed; 32]).public().0;
            assert_eq!(cache.decode(&key).unwrap().compress().0, key);
            assert_eq!(cache.check(&key), Ok(()));
            assert!(cache.points.read().len() <= 3);
        }
    }

    #[test]
    fn a_weak_key_is_refused_although_it_is_in_the_cache() {
        let cache = PointCache::new(3);
        let key = (ED25519_BASEPOINT_POINT + EIGHT_TORSION[1]).compress().0;
        for _ in 0..2 {
            assert!(cache.decode(&key).is_some());
            assert_eq!(cache.check(&key), Err(PublicKeyError::MixedOrder));
        }
    }
}
