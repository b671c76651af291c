//! Tags, version vectors and versions.
//!
//! Each change of an object has a tag: the replica that made it, and a counter that this replica increases by one for
//! each of its changes to the object. Replicas apply changes in causal order, so a version vector describes a state.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;

use aegis_ledger::IdError;
use serde::{Deserialize, Serialize};

use crate::ids::id_error;
use crate::limits::SINGLE_TAGS_MAX;

/// Identifies a process that changes objects. It is random, so a node that has lost changes cannot reuse their tags.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ReplicaId([u8; 8]);

impl ReplicaId {
    pub const fn new(random: [u8; 8]) -> Self {
        Self(random)
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        Some(Self(u64::from_str_radix(text, 16).ok()?.to_be_bytes()))
    }
}

impl fmt::Display for ReplicaId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", u64::from_be_bytes(self.0))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Tag {
    pub(crate) replica: ReplicaId,
    /// The first change has the counter 1.
    pub(crate) counter: u64,
}

/// The number of changes that a state contains from each replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VersionVector(BTreeMap<ReplicaId, u64>);

impl VersionVector {
    /// Whether this state contains every change of the other one.
    pub fn covers(&self, other: &Self) -> bool {
        other.latest().all(|tag| self.contains(tag))
    }

    pub(crate) fn count(&self, replica: ReplicaId) -> u64 {
        self.0.get(&replica).copied().unwrap_or(0)
    }

    pub(crate) fn contains(&self, tag: Tag) -> bool {
        tag.counter <= self.count(tag.replica)
    }

    pub(crate) fn latest(&self) -> impl Iterator<Item = Tag> {
        let tag = |(&replica, &counter)| Tag { replica, counter };
        self.0.iter().map(tag)
    }

    pub(crate) fn advance(&mut self, replica: ReplicaId) -> Tag {
        let counter = self.count(replica).saturating_add(1);
        self.0.insert(replica, counter);
        Tag { replica, counter }
    }

    pub(crate) fn join(&mut self, other: &Self) {
        for tag in other.latest() {
            if !self.contains(tag) {
                self.0.insert(tag.replica, tag.counter);
            }
        }
    }

    /// Returns the changes that both states contain.
    pub(crate) fn meet(&self, other: &Self) -> Self {
        let common = |tag: Tag| (tag.replica, tag.counter.min(other.count(tag.replica)));
        let counts = self.latest().map(common);
        Self(counts.filter(|(_, count)| *count > 0).collect())
    }
}

/// A set of changes that a client has seen: a state of some node, and the client's own later edits.
///
/// The text form lists the replicas with `.` between them. Each has its id, `-`, its count, and `_` before each single
/// tag, as in `00000000000000a1-7_9_12.00000000000000b2-3`. The empty version is `0`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    vector: VersionVector,
    singles: BTreeSet<Tag>,
}

impl Version {
    pub(crate) const fn vector(&self) -> &VersionVector {
        &self.vector
    }

    pub(crate) fn contains(&self, tag: Tag) -> bool {
        self.vector.contains(tag) || self.singles.contains(&tag)
    }

    pub(crate) fn is_within(&self, clock: &VersionVector) -> bool {
        clock.covers(&self.vector) && self.singles.iter().all(|tag| clock.contains(*tag))
    }

    /// Adds a change. Returns `None` if the version would have too many single tags.
    pub(crate) fn with(mut self, tag: Tag) -> Option<Self> {
        if !self.vector.contains(tag) {
            self.singles.insert(tag);
        }
        let replica = tag.replica;
        while let Some(counter) = self.vector.count(replica).checked_add(1)
            && self.singles.remove(&Tag { replica, counter })
        {
            self.vector.advance(replica);
        }
        (self.singles.len() <= SINGLE_TAGS_MAX).then_some(self)
    }

    fn parse(text: &str) -> Option<Self> {
        let mut version = Self::default();
        for part in text.split('.').filter(|_| text != "0") {
            let (replica, counters) = part.split_once('-')?;
            let replica = ReplicaId::parse(replica)?;
            let mut counters = counters.split('_').map(|it| it.parse::<u64>().ok());
            let count = counters.next()??;
            if count > 0 {
                version.vector.0.insert(replica, count);
            }
            for counter in counters {
                let counter = counter?;
                version = version.with(Tag { replica, counter })?;
            }
        }
        // Each version has one text form, since the keys of edits depend on it.
        (version.to_string() == text).then_some(version)
    }
}

impl From<VersionVector> for Version {
    fn from(vector: VersionVector) -> Self {
        let singles = BTreeSet::new();
        Self { vector, singles }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tags = self.vector.latest().chain(self.singles.iter().copied());
        let replicas: BTreeSet<_> = tags.map(|tag| tag.replica).collect();
        if replicas.is_empty() {
            return f.write_str("0");
        }
        let mut singles = self.singles.iter().peekable();
        for (index, replica) in replicas.into_iter().enumerate() {
            let separator = if index == 0 { "" } else { "." };
            write!(f, "{separator}{replica}-{}", self.vector.count(replica))?;
            while let Some(tag) = singles.next_if(|tag| tag.replica == replica) {
                write!(f, "_{}", tag.counter)?;
            }
        }
        Ok(())
    }
}

impl FromStr for Version {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        Self::parse(text).ok_or_else(|| id_error(text, "a version that a node has returned"))
    }
}
