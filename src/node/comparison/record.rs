//! What a node remembers about its tables: whether it trusts them, and their last digests. The record belongs to the
//! machine. No snapshot contains it, and a new or restored data folder has none, so its tables are trusted.

use std::collections::VecDeque;

use aegis_committee::KeyPrefix;
use aegis_crypto::Digest;
use aegis_ledger::query::{self, Anchor};
use aegis_ledger::{Archive, ArchiveError, CommitteeRecord, Genesis, codec};
use aegis_storage::{Store, StoreView};
use anyhow::Result;
use serde::{Deserialize, Serialize};

use crate::disk::own_records;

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
    /// It is stored under a key of its own.
    #[serde(skip)]
    pub(super) history: HistoryRecord,
}

/// The node saves this record so that a restart cannot make it accept another history (ADR 52).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct HistoryRecord {
    /// The end of the audit log in the last tables that the node has trusted. It counts only while there is a doubt.
    pub(super) anchor: Option<Anchor>,
    /// True if a quorum of seats has signed another history. The flag is never cleared.
    pub(super) is_contradicted: bool,
}

#[derive(Serialize, Deserialize)]
enum VersionedHistory {
    V1(HistoryRecord),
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

/// Returns false if a stopped node has tables that it has neither computed nor had confirmed.
pub fn has_trusted_tables(view: &StoreView) -> Result<bool> {
    let Some((_, bytes)) = view.committee_records(&[KeyPrefix::TableTrust as u8])?.pop() else {
        return Ok(true);
    };
    let VersionedRecord::V1(record) = codec::decode(&bytes, "record of the tables' digests")?;
    Ok(record.doubt.is_none())
}

impl TrustRecord {
    pub(super) fn read(store: &Store) -> Result<Self> {
        let record = own_records::read(store, KeyPrefix::TableTrust, "record of the tables' digests")?;
        let history = own_records::read(store, KeyPrefix::History, "record of the history")?;
        Ok(Self {
            history: history.map_or_else(HistoryRecord::default, |VersionedHistory::V1(it)| it),
            ..record.map_or_else(Self::default, |VersionedRecord::V1(it)| it)
        })
    }

    /// Blocks until the record is durable.
    pub(super) fn save(&self, store: &Store) -> Result<()> {
        let history = own_records::encode(&VersionedHistory::V1(self.history));
        own_records::save(store, [(KeyPrefix::TableTrust, self.encode()), (KeyPrefix::History, history)])
    }

    fn encode(&self) -> Vec<u8> {
        own_records::encode(&VersionedRecord::V1(self.clone()))
    }

    pub(super) const fn is_trusted(&self) -> bool {
        self.doubt.is_none() && !self.history.is_contradicted
    }

    /// Returns the first epoch in which the node's seat may sign, or `None` if it must stay silent.
    pub(super) fn signs_from(&self) -> Option<u64> {
        self.is_trusted().then_some(self.epoch_min)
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

    /// Stops trusting the tables. Only a digest from `base` on can confirm them, and only if they have the `anchor`.
    pub(super) fn distrust(&mut self, doubt: Doubt, base: u64, anchor: Option<Anchor>) {
        self.history.anchor = anchor;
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
        TablesDigest { index, digest: Digest::from_bytes([7; 32]), at_ms: 1 }
    }

    fn doubt() -> Doubt {
        Doubt { cause: DoubtCause::Snapshot, facts: TrustedFacts { committee: None, compares: true } }
    }

    #[test]
    fn a_digest_of_replaced_tables_cannot_confirm_the_new_ones() {
        let mut record = TrustRecord::default();
        record.add(digest(5));
        record.distrust(doubt(), 10, None);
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
        record.distrust(doubt(), 3, None);
        record.rely_on(2);
        record.add(digest(4));
        let bytes = record.encode();
        assert_eq!(bytes[..9], [0, 1, 0, 0, 1, 2, 3, 1, 4]);
        assert_eq!(bytes[9..], [&[7; 32][..], &[1]].concat());
    }
}
