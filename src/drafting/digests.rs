//! A hash tree of two levels over all objects, with which two nodes find the objects in which they differ.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::{Digest, Hasher};

use crate::key::ObjectKey;

/// An object belongs to the bucket that the first byte of its key's digest names.
#[derive(Default)]
pub(crate) struct DigestTree {
    buckets: BTreeMap<u8, KeyBucket>,
}

#[derive(Default)]
struct KeyBucket {
    keys: BTreeSet<ObjectKey>,
    /// The XOR of a hash of each object's key and digest.
    sum: [u8; 32],
}

impl DigestTree {
    /// Records that an object's digest has changed. `None` means that the object is absent.
    pub(crate) fn update(&mut self, key: &ObjectKey, old: Option<Digest>, new: Option<Digest>) {
        let name = key.digest();
        let number = name.as_bytes()[0];
        let bucket = self.buckets.entry(number).or_default();
        for state in [old, new].into_iter().flatten() {
            let hasher = Hasher::tagged("aegis/drafts/object/1");
            let hash = hasher.digest(&name).digest(&state).finish();
            for (sum, byte) in bucket.sum.iter_mut().zip(hash.as_bytes()) {
                *sum ^= byte;
            }
        }
        match new {
            Some(_) => bucket.keys.insert(key.clone()),
            None => bucket.keys.remove(key),
        };
        if bucket.keys.is_empty() {
            self.buckets.remove(&number);
        }
    }

    pub(crate) fn root(&self) -> Digest {
        let hasher = Hasher::tagged("aegis/drafts/root/1");
        let buckets = self.buckets.values();
        let hasher = buckets.fold(hasher, |hasher, bucket| hasher.bytes(&bucket.sum));
        hasher.finish()
    }

    /// Returns the digests of the buckets that have objects.
    pub(crate) fn buckets(&self) -> BTreeMap<u8, Digest> {
        let buckets = self.buckets.iter().map(|(number, bucket)| (*number, Digest::from_bytes(bucket.sum)));
        buckets.collect()
    }

    pub(crate) fn keys(&self, bucket: u8) -> impl Iterator<Item = &ObjectKey> {
        let bucket = self.buckets.get(&bucket);
        bucket.into_iter().flat_map(|bucket| &bucket.keys)
    }
}
