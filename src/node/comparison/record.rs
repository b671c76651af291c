//! What a node remembers about its tables: whether it trusts them, and their last digests. The record belongs to the
//! machine. No snapshot contains it, and a new or restored data folder has none, so its tables are trusted.

use std::collections::VecDeque;
use std::sync::mpsc;

use aegis_committee::KeyPrefix;
use aegis_crypto::Digest;
use aegis_ledger::{Archive, ArchiveError, CommitteeRecord, Genesis, codec, query};
use aegis_storage::Store;
use anyhow::{Context as _, Result};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

const KEY: &[u8] = &[KeyPrefix::TableTrust as u8];
/// The number of digests that are kept. Administrators may take weeks to sign one.
const DIGESTS_MAX: usize = 64;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TrustRecord {
    /// Present while the node does not trust its tables.
    pub(super) doubt: Option<Doubt>,
    /// The epoch of the last founding on which the node has relied. Its seat signs for no earlier epoch. So a person
    /// who has stolen the administrators' keys gets only certificates that verifiers refuse without the founding.
    epoch_min: u64,
    /// Digests before this index belong to tables that the node has replaced, or did not trust.
    base: u64,
    digests: VecDeque<TablesDigest>,
}

#[derive(Serialize, Deserialize)]
enum VersionedRecord {
    V1(TrustRecord),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Doubt {
    pub(super) cause: DoubtCause,
    pub(super) facts: TrustedFacts,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum DoubtCause {
    /// The tables come from a snapshot that too few seats have confirmed.
    Snapshot,
    /// A quorum of seats has other tables.
    Outvoted,
}

/// What a node must never learn from the leader alone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TrustedFacts {
    pub(super) committee: Option<CommitteeRecord>,
    /// Whether the cluster has reached the level at which nodes compare their tables.
    pub(super) compares: bool,
}

impl TrustedFacts {
    pub(super) fn of(tables: &dyn Archive, genesis: &Genesis) -> Result<Self, ArchiveError> {
        Ok(Self {
            committee: query::newest_committee(tables, genesis)?,
            compares: query::core(tables)?.level.compares_tables(),
        })
    }

    pub(super) fn epoch(&self) -> u64 {
        self.committee.as_ref().map_or(0, |record| record.epoch)
    }

    /// Returns true if the committee is large enough to tolerate a dishonest seat. Otherwise no confirmation could
    /// protect against a leader that lies.
    pub(super) fn tolerates_liar(&self) -> bool {
        let committee = self.committee.as_ref().map(CommitteeRecord::committee);
        matches!(committee, Some(Ok(committee)) if committee.seats().faults_max() > 0)
    }
}

/// The digest of this node's tables after a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TablesDigest {
    pub(super) index: u64,
    pub(super) digest: Digest,
    /// When it was computed, in Unix milliseconds.
    pub(super) at_ms: u64,
}

impl TrustRecord {
    pub(super) fn read(store: &Store) -> Result<Self> {
        let Some(bytes) = store.committee_record(KEY)? else {
            return Ok(Self::default());
        };
        let VersionedRecord::V1(record) = codec::decode(&bytes, "record of the tables' digests")?;
        Ok(record)
    }

    /// Blocks until the record is durable.
    pub(super) fn save(&self, store: &Store) -> Result<()> {
        let (sender, saved) = mpsc::sync_channel(1);
        let change = (Bytes::from_static(KEY), Some(self.encode().into()));
        // Sending cannot fail, because the receiver below waits for the result.
        store.committee_write(
            vec![change],
            Box::new(move |result| _ = sender.send(result)),
        )?;
        Ok(saved.recv().context("the store has stopped")??)
    }

    fn encode(&self) -> Vec<u8> {
        postcard::to_allocvec(&VersionedRecord::V1(self.clone()))
            .expect("the record is plain data, which always encodes")
    }

    /// Returns the first epoch in which the node's seat may sign, or `None` if it must stay silent.
    pub(super) fn signs_from(&self) -> Option<u64> {
        self.doubt.is_none().then_some(self.epoch_min)
    }

    /// Returns the digest at an index, if the present tables descend from the tables at that index.
    pub(super) fn digest_at(&self, index: u64) -> Option<TablesDigest> {
        self.valid().find(|digest| digest.index == index)
    }

    pub(super) fn newest(&self) -> Option<TablesDigest> {
        self.valid().max_by_key(|digest| digest.index)
    }

    fn valid(&self) -> impl Iterator<Item = TablesDigest> {
        let digests = self.digests.iter().copied();
        digests.filter(|digest| digest.index >= self.base)
    }

    pub(super) fn add(&mut self, digest: TablesDigest) {
        if self.digests.len() == DIGESTS_MAX {
            self.digests.pop_front();
        }
        self.digests.push_back(digest);
    }

    /// Stops trusting the tables. Only a digest from `base` on can confirm them.
    pub(super) fn distrust(&mut self, doubt: Doubt, base: u64) {
        self.doubt = Some(doubt);
        self.base = base;
    }

    /// Records that the node relies on the founding of an epoch.
    pub(super) fn rely_on(&mut self, founded: u64) {
        self.epoch_min = self.epoch_min.max(founded);
    }

    /// Trusts the tables from `index` on.
    pub(super) fn trust(&mut self, index: u64) {
        if self.doubt.take().is_some() {
            self.base = index;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn digest(index: u64) -> TablesDigest {
        TablesDigest {
            index,
            digest: Digest::from_bytes([7; 32]),
            at_ms: 1,
        }
    }

    fn doubt() -> Doubt {
        Doubt {
            cause: DoubtCause::Snapshot,
            facts: TrustedFacts {
                committee: None,
                compares: true,
            },
        }
    }

    #[test]
    fn a_digest_of_replaced_tables_cannot_confirm_the_new_ones() {
        let mut record = TrustRecord::default();
        record.add(digest(5));
        record.distrust(doubt(), 10);
        // The hashing of an old view ends after the snapshot was installed.
        record.add(digest(9));
        assert_eq!((record.newest(), record.signs_from()), (None, None));
        record.add(digest(20));
        record.add(digest(30));
        record.rely_on(2);
        record.trust(30);
        assert_eq!(record.signs_from(), Some(2));
        assert_eq!(record.digest_at(30), Some(digest(30)));
        assert_eq!(record.digest_at(20), None, "nobody has confirmed these");
    }

    #[test]
    fn the_record_has_a_fixed_encoding() {
        let mut record = TrustRecord::default();
        record.distrust(doubt(), 3);
        record.rely_on(2);
        record.add(digest(4));
        let bytes = record.encode();
        assert_eq!(bytes[..9], [0, 1, 0, 0, 1, 2, 3, 1, 4]);
        assert_eq!(bytes[9..], [&[7; 32][..], &[1]].concat());
    }
}
