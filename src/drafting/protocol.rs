//! The messages about objects between nodes, and how a node answers them.
//!
//! Messages are encoded with postcard. Add new variants at the end, and never change the others.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_drafts::{Delta, MergeError, VersionVector};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::error::DraftingError;
use crate::key::ObjectKey;
use crate::objects::Objects;

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum SyncRequest {
    /// Asks the receiver to merge encoded deltas. It answers with [`MissingBases`] once they are on its disk.
    Merge {
        deltas: Vec<(ObjectKey, Vec<u8>)>,
        /// Whether the deltas were computed from a version vector, instead of being single changes.
        is_repair: bool,
    },
    /// Has the sender's root digest. The answer is [`BucketDigests`].
    Compare(Digest),
    /// Asks for the [`BucketListing`] of a bucket.
    List(u8),
    /// Asks for what the sender lacks of an object. The answer is a [`FetchedDelta`].
    Fetch(ObjectKey, VersionVector),
}

/// The objects whose deltas need earlier ones, with the receiver's version vectors.
pub(crate) type MissingBases = BTreeMap<ObjectKey, VersionVector>;
/// The digests of the receiver's buckets, or `None` if its root digest is the same.
pub(crate) type BucketDigests = Option<BTreeMap<u8, Digest>>;
pub(crate) type BucketListing = BTreeMap<ObjectKey, (Digest, VersionVector)>;
/// An encoded delta, or `None` if the receiver does not have the object.
pub(crate) type FetchedDelta = Option<Vec<u8>>;

pub(crate) fn encode(message: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(message).expect("the lengths of all lists are known")
}

pub(crate) fn decode<T: DeserializeOwned>(message: &[u8]) -> Result<T, DraftingError> {
    postcard::from_bytes_exact(message).map_err(|_| DraftingError::Malformed)
}

/// Answers a message. Also returns the objects that must be on disk before the answer is sent.
pub(crate) fn answer(objects: &mut Objects, message: &[u8]) -> Result<(Vec<u8>, Vec<ObjectKey>), DraftingError> {
    let answer = match decode(message)? {
        SyncRequest::Merge { deltas, is_repair } => {
            let missing = merge(objects, &deltas, is_repair)?;
            let keys = deltas.into_iter().map(|(key, _)| key);
            return Ok((encode(&missing), keys.collect()));
        }
        SyncRequest::Compare(root) => {
            let tree = objects.tree();
            let buckets: BucketDigests = (tree.root() != root).then(|| tree.buckets());
            encode(&buckets)
        }
        SyncRequest::List(bucket) => encode(&list(objects, bucket)),
        SyncRequest::Fetch(key, clock) => encode(&delta_since(objects, &key, &clock)?),
    };
    Ok((answer, Vec::new()))
}

/// Merges all deltas that fit, so that one bad object does not hold up the others, and then reports the first error.
fn merge(
    objects: &mut Objects,
    deltas: &[(ObjectKey, Vec<u8>)],
    is_repair: bool,
) -> Result<MissingBases, DraftingError> {
    let decoded = deltas.iter().map(|(_, delta)| Delta::decode(delta)).collect::<Result<Vec<_>, _>>()?;
    let (mut missing, mut failure) = (MissingBases::new(), None);
    for ((key, _), delta) in deltas.iter().zip(&decoded) {
        match objects.receive(key, delta, is_repair) {
            Ok(Ok(())) => {}
            Ok(Err(MergeError::Gap)) => {
                let clock = objects.summary(key).map(|summary| summary.clock.clone());
                missing.insert(key.clone(), clock.unwrap_or_default());
            }
            Ok(Err(invalid)) => failure = failure.or(Some(invalid.into())),
            Err(error) => failure = failure.or(Some(error)),
        }
    }
    failure.map_or(Ok(missing), Err)
}

pub(crate) fn list(objects: &Objects, bucket: u8) -> BucketListing {
    let state = |key: &ObjectKey| {
        let summary = objects.summary(key)?;
        Some((key.clone(), (summary.digest, summary.clock.clone())))
    };
    objects.tree().keys(bucket).filter_map(state).collect()
}

pub(crate) fn delta_since(
    objects: &mut Objects,
    key: &ObjectKey,
    clock: &VersionVector,
) -> Result<FetchedDelta, DraftingError> {
    if objects.summary(key).is_none() {
        return Ok(None);
    }
    Ok(Some(objects.get(key)?.delta_since(clock).encode()))
}
