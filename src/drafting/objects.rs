//! The objects of a node, in memory and in their files.
//!
//! A change is merged in memory at once, and written by the next [`Objects::flush`]. If that fails, the change stays in
//! memory, and later flushes try again.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::mem;
use std::path::PathBuf;
use std::sync::Arc;

use aegis_drafts::{Crdt, Delta, MergeError, ReplicaId, Writer};
use aegis_ledger::ProposalNo;
use tokio::sync::watch;

use crate::cache::ObjectCache;
use crate::digests::DigestTree;
use crate::erasures::ErasedComments;
use crate::error::DraftingError;
use crate::files::{ObjectFiles, StoredObject};
use crate::key::ObjectKey;
use crate::record;
use crate::summary::ObjectSummary;

/// If the files are larger than this, the node accepts only changes that delete something.
pub(crate) const BYTES_MAX: u64 = 1 << 30;
/// Other nodes can send more, since each of them applies the limit by itself.
const REPLICATED_BYTES_MAX: u64 = 2 * BYTES_MAX;
/// Each file counts with this much more than its length, since even that of a deleted object takes a block of the disk.
const FILE_OVERHEAD_BYTES: u64 = 4 << 10;
/// A file is rewritten when it has grown to twice its compact size and this much more.
const SLACK_BYTES: u64 = 64 << 10;
const POSITIONS_PER_MS: u64 = 1_000;

/// A change that this node has made, on its way to the other nodes.
pub(crate) struct OutgoingDelta {
    pub(crate) key: ObjectKey,
    pub(crate) delta: Vec<u8>,
    /// Counts the nodes that have the change on disk.
    pub(crate) copies: watch::Sender<usize>,
}

/// The outcome of writing the changes to the files.
#[derive(Default)]
pub(crate) struct FlushOutcome {
    pub(crate) changed: BTreeSet<ObjectKey>,
    /// The changes of this node that are on disk now, in their order.
    pub(crate) outgoing: Vec<OutgoingDelta>,
    pub(crate) failed: BTreeMap<ObjectKey, Arc<io::Error>>,
}

struct ObjectEntry {
    summary: ObjectSummary,
    file_bytes: u64,
    /// The size of the file after it was last rewritten.
    compact_bytes: u64,
}

/// A write that an object's file still needs.
enum PendingWrite {
    Records(Vec<u8>),
    Rewrite,
}

/// All objects of a node.
pub struct Objects {
    files: ObjectFiles,
    /// The replica id is random, so a node never uses a tag again after it has lost a change.
    replica: u64,
    entries: BTreeMap<ObjectKey, ObjectEntry>,
    tree: DigestTree,
    cache: ObjectCache,
    pending: BTreeMap<ObjectKey, PendingWrite>,
    /// The objects whose files may contain deleted content.
    stale: BTreeSet<ObjectKey>,
    /// The files that could not be read when the node started.
    unread: BTreeSet<PathBuf>,
    changed: BTreeSet<ObjectKey>,
    outgoing: Vec<OutgoingDelta>,
    /// `None` until the orders were read.
    erased: Option<ErasedComments>,
    empty: Crdt,
    bytes: u64,
    sequence: u64,
    now_ms: u64,
    is_low_on_space: bool,
    confirmed_ms: Option<u64>,
}

impl Objects {
    /// Reads all files in a folder, which need not exist.
    pub(crate) fn open(dir: PathBuf) -> io::Result<Self> {
        Self::of(ObjectFiles::new(dir))
    }

    /// Fails unless all files can be read, and changes none.
    pub(crate) fn of_stopped_node(dir: PathBuf) -> io::Result<Self> {
        let mut objects = Self::of(ObjectFiles::of_stopped_node(dir))?;
        objects.read_unread().map(|()| objects)
    }

    fn of(files: ObjectFiles) -> io::Result<Self> {
        let mut objects = Self {
            unread: files.list()?.into_iter().collect(),
            confirmed_ms: files.read_confirmed_ms()?,
            files,
            replica: getrandom::u64()?,
            entries: BTreeMap::new(),
            tree: DigestTree::default(),
            cache: ObjectCache::default(),
            pending: BTreeMap::new(),
            stale: BTreeSet::new(),
            changed: BTreeSet::new(),
            outgoing: Vec::new(),
            erased: None,
            empty: Crdt::default(),
            bytes: 0,
            sequence: 0,
            now_ms: 0,
            is_low_on_space: false,
        };
        if let Err(error) = objects.read_unread() {
            tracing::warn!(%error, "a file of drafts cannot be read; will retry");
        }
        Ok(objects)
    }

    /// Tells the objects about the node, before a batch of jobs.
    pub(crate) fn begin(&mut self, now_ms: u64, is_low_on_space: bool) {
        // Members see positions in cursors. A plain count would tell them how busy the other spaces are.
        self.sequence = self.sequence.max(now_ms.saturating_mul(POSITIONS_PER_MS));
        self.now_ms = now_ms;
        self.is_low_on_space = is_low_on_space;
    }

    /// Returns an object. One that does not exist is empty.
    pub fn get(&mut self, key: &ObjectKey) -> Result<&Crdt, DraftingError> {
        self.load(key)?;
        Ok(self.cache.get(key).unwrap_or(&self.empty))
    }

    /// Returns an object if it is in memory.
    pub(crate) fn cached(&self, key: &ObjectKey) -> Option<&Crdt> {
        self.cache.get(key)
    }

    pub fn summary(&self, key: &ObjectKey) -> Option<&ObjectSummary> {
        self.entries.get(key).map(|entry| &entry.summary)
    }

    /// Lists the keys of all objects, including the deleted ones.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &ObjectKey> {
        self.entries.keys()
    }

    /// Lists the objects that exist and are not deleted, in the order of their keys.
    pub fn live(&self) -> impl Iterator<Item = (&ObjectKey, &ObjectSummary)> {
        let all = self.entries.iter().map(|(key, entry)| (key, &entry.summary));
        all.filter(|(_, summary)| summary.is_live)
    }

    /// Returns the draft that was submitted as a proposal.
    pub fn draft_of(&self, proposal: ProposalNo) -> Option<&ObjectKey> {
        // The keys of drafts come first.
        let drafts = self.entries.range(..ObjectKey::Thread(ProposalNo(0)));
        let mut submitted = drafts.filter(|(_, entry)| entry.summary.proposal == Some(proposal));
        submitted.next().map(|(key, _)| key)
    }

    /// Returns the writer with which to prepare the next change.
    pub fn writer(&self) -> Writer {
        Writer { replica: ReplicaId::new(self.replica.to_be_bytes()), now_ms: self.now_ms }
    }

    /// Returns a random number of this process, and a [position](ObjectSummary::sequence) that only later changes exceed.
    pub const fn position(&self) -> (u64, u64) {
        (self.replica, self.sequence)
    }

    /// Fails if the node accepts only changes that delete something.
    pub fn check_space(&self) -> Result<(), DraftingError> {
        self.check_space_up_to(BYTES_MAX)
    }

    /// Returns the size that counts towards the limits.
    pub(crate) fn counted_bytes(&self) -> u64 {
        self.bytes + FILE_OVERHEAD_BYTES * (self.file_count() as u64)
    }

    pub(crate) fn check_space_up_to(&self, bytes_max: u64) -> Result<(), DraftingError> {
        if self.is_low_on_space {
            return Err(DraftingError::LowSpace);
        }
        if self.counted_bytes() < bytes_max { Ok(()) } else { Err(DraftingError::Full { bytes_max }) }
    }

    /// Merges a change that was prepared on this node.
    pub fn commit(&mut self, key: &ObjectKey, delta: &Delta) -> Result<(), DraftingError> {
        self.load(key)?;
        self.merge_own(key, delta)?;
        self.erase(key)
    }

    /// Merges a change from another node. The inner error says that it does not fit the object.
    pub(crate) fn receive(
        &mut self,
        key: &ObjectKey,
        delta: &Delta,
        is_repair: bool,
    ) -> Result<Result<(), MergeError>, DraftingError> {
        self.load(key)?;
        if !self.entries.contains_key(key) {
            self.check_space_up_to(REPLICATED_BYTES_MAX)?;
        }
        match self.merge(key, delta) {
            Ok(Some(_)) => {
                // A repair can repeat content that this node has deleted.
                self.stale.extend(is_repair.then(|| key.clone()));
                self.erase(key).map(Ok)
            }
            outcome => Ok(outcome.map(drop)),
        }
    }

    fn merge_own(&mut self, key: &ObjectKey, delta: &Delta) -> Result<(), MergeError> {
        if let Some(delta) = self.merge(key, delta)? {
            self.outgoing.push(OutgoingDelta { key: key.clone(), delta, copies: watch::Sender::new(1) });
        }
        Ok(())
    }

    /// Merges a delta into an object that was loaded. Returns the encoded delta if it has changed the object.
    fn merge(&mut self, key: &ObjectKey, delta: &Delta) -> Result<Option<Vec<u8>>, MergeError> {
        let mut created = None;
        let crdt = match self.cache.get_mut(key) {
            Some(crdt) => crdt,
            None => created.insert(Crdt::default()),
        };
        let merged = crdt.merge(delta)?;
        if !merged.changed {
            return Ok(None);
        }
        let (encoded, is_deleted) = (delta.encode(), crdt.is_deleted());
        if created.is_some() || is_deleted {
            self.pending.insert(key.clone(), PendingWrite::Rewrite);
        }
        let pending = self.pending.entry(key.clone());
        if let PendingWrite::Records(records) = pending.or_insert(PendingWrite::Records(Vec::new())) {
            record::append(records, &encoded);
        }
        if let Some(crdt) = created {
            self.cache.insert(key.clone(), crdt);
        }
        if merged.dropped_content {
            self.stale.insert(key.clone());
        }
        self.summarize(key);
        Ok(Some(encoded))
    }

    /// Updates the summary of an object in memory.
    fn summarize(&mut self, key: &ObjectKey) {
        let crdt = self.cache.get(key).expect("the object was just changed or read");
        let old = self.summary(key).map(|summary| summary.digest);
        if old == Some(crdt.digest()) {
            return;
        }
        self.sequence += 1;
        let summary = ObjectSummary::new(key, crdt, self.sequence);
        self.tree.update(key, old, Some(summary.digest));
        self.changed.insert(key.clone());
        let sizes = self.entries.get(key);
        let (file_bytes, compact_bytes) = sizes.map_or((0, 0), |entry| (entry.file_bytes, entry.compact_bytes));
        let entry = ObjectEntry { summary, file_bytes, compact_bytes };
        self.entries.insert(key.clone(), entry);
    }

    /// Brings an object into memory, if it exists.
    fn load(&mut self, key: &ObjectKey) -> io::Result<()> {
        if self.cache.get_mut(key).is_some() {
            return Ok(());
        }
        let path = self.files.path(key);
        let known = self.summary(key).map(|summary| summary.digest);
        if known.is_none() && !self.unread.contains(&path) {
            return Ok(());
        }
        self.evict();
        match self.files.read(&path)? {
            Some(stored) => self.adopt(stored),
            None => self.forget(key),
        }
        self.unread.remove(&path);
        if known.is_some() && known != self.summary(key).map(|summary| summary.digest) {
            // The file has lost changes, whose tags this replica must not use again.
            self.replica = getrandom::u64()?;
        }
        Ok(())
    }

    pub(crate) fn read_unread(&mut self) -> io::Result<()> {
        let mut outcome = Ok(());
        for path in mem::take(&mut self.unread) {
            self.evict();
            match self.files.read(&path) {
                Ok(Some(stored)) => {
                    // The node may have stopped before it had removed deleted content.
                    let is_stale = stored.deltas > 1;
                    self.stale.extend(is_stale.then(|| stored.key.clone()));
                    self.adopt(stored);
                }
                Ok(None) => {}
                Err(error) => {
                    let detail = format!("{}: {error}", path.display());
                    outcome = Err(io::Error::new(error.kind(), detail));
                    self.unread.insert(path);
                }
            }
        }
        outcome
    }

    fn adopt(&mut self, stored: StoredObject) {
        let StoredObject { key, crdt, .. } = stored;
        if stored.is_damaged {
            self.pending.insert(key.clone(), PendingWrite::Rewrite);
        }
        self.cache.insert(key.clone(), crdt);
        self.summarize(&key);
        self.set_file_bytes(&key, stored.bytes, stored.deltas <= 1);
    }

    fn forget(&mut self, key: &ObjectKey) {
        if let Some(entry) = self.entries.remove(key) {
            self.bytes -= entry.file_bytes;
            self.tree.update(key, Some(entry.summary.digest), None);
            self.stale.remove(key);
        }
    }

    fn set_file_bytes(&mut self, key: &ObjectKey, bytes: u64, is_compact: bool) {
        let entry = self.entries.get_mut(key);
        let entry = entry.expect("an object in memory has an entry");
        self.bytes = self.bytes - entry.file_bytes + bytes;
        entry.file_bytes = bytes;
        self.cache.set_file_bytes(key, bytes);
        if is_compact {
            entry.compact_bytes = bytes;
        }
    }

    /// Frees memory. Objects whose changes are not on disk stay.
    fn evict(&mut self) {
        self.cache.evict(|key| self.pending.contains_key(key));
    }

    pub(crate) const fn knows_erasures(&self) -> bool {
        self.erased.is_some()
    }

    /// Erases the comments and objects that these orders name, now and whenever more of them arrive.
    pub(crate) fn set_erased(&mut self, erased: ErasedComments) -> Result<(), DraftingError> {
        self.erased = Some(erased);
        let keys: Vec<_> = self.live().map(|(key, _)| key.clone()).collect();
        // An object that cannot be read must not keep the others from being erased.
        let outcomes: Vec<_> = keys.iter().map(|key| self.erase(key)).collect();
        outcomes.into_iter().collect()
    }

    fn erase(&mut self, key: &ObjectKey) -> Result<(), DraftingError> {
        let (Some(erased), Some(summary)) = (&self.erased, self.summary(key)) else {
            return Ok(());
        };
        if erased.ends(key, summary) {
            self.load(key)?;
            return Ok(self.merge_own(key, &Delta::deletion())?);
        }
        for (author, until_ms) in erased.authors_in(summary) {
            let writer = self.writer();
            let delta = self.get(key)?.erase_author(&writer, &author, until_ms);
            if !delta.is_empty() {
                self.merge_own(key, &delta)?;
                self.pending.insert(key.clone(), PendingWrite::Rewrite);
            }
        }
        Ok(())
    }

    /// Rewrites the files that may contain deleted content. Fails if one of them cannot be read or written.
    pub(crate) fn compact(&mut self) -> Result<(), DraftingError> {
        let mut outcome = Ok(());
        if !self.unread.is_empty() {
            outcome = self.read_unread().map_err(DraftingError::from);
            if let Some(erased) = self.erased.take() {
                outcome = outcome.and(self.set_erased(erased));
            }
        }
        for key in self.stale.clone() {
            if let Err(error) = self.compact_file(&key) {
                outcome = Err(error.into());
            }
        }
        outcome
    }

    /// Rewrites a file without waiting for the next flush, so that its object can leave the memory again.
    fn compact_file(&mut self, key: &ObjectKey) -> io::Result<()> {
        self.load(key)?;
        if self.cache.get(key).is_some() {
            self.write(key, &PendingWrite::Rewrite)?;
            self.pending.remove(key);
        }
        Ok(())
    }

    /// Writes all changes to the files, and syncs them.
    pub(crate) fn flush(&mut self) -> FlushOutcome {
        let mut outcome = FlushOutcome::default();
        for (key, pending) in mem::take(&mut self.pending) {
            if let Err(error) = self.write(&key, &pending) {
                // The end of the file is unknown now, so nothing may be appended to it.
                self.pending.insert(key.clone(), PendingWrite::Rewrite);
                outcome.failed.insert(key, Arc::new(error));
            }
        }
        self.evict();
        outcome.changed = mem::take(&mut self.changed);
        outcome.outgoing = mem::take(&mut self.outgoing);
        let is_saved = |outgoing: &OutgoingDelta| !outcome.failed.contains_key(&outgoing.key);
        outcome.outgoing.retain(is_saved);
        outcome
    }

    fn write(&mut self, key: &ObjectKey, pending: &PendingWrite) -> io::Result<()> {
        let entry = &self.entries[key];
        if let PendingWrite::Records(records) = pending {
            let bytes = entry.file_bytes + records.len() as u64;
            if bytes <= 2 * entry.compact_bytes + SLACK_BYTES {
                self.files.append(key, records)?;
                self.set_file_bytes(key, bytes, false);
                return Ok(());
            }
        }
        let crdt = self.cache.get(key).expect("unsaved objects stay in memory");
        let bytes = self.files.rewrite(key, crdt)?;
        self.set_file_bytes(key, bytes, true);
        self.stale.remove(key);
        Ok(())
    }

    /// Returns the number of changes that this node has made since the last flush.
    pub(crate) const fn outgoing_count(&self) -> usize {
        self.outgoing.len()
    }

    /// Follows the number of copies of the last change, if there are more than `count` changes.
    pub(crate) fn copies_after(&self, count: usize) -> Option<watch::Receiver<usize>> {
        let last = self.outgoing.get(count..)?.last()?;
        Some(last.copies.subscribe())
    }

    pub(crate) const fn tree(&self) -> &DigestTree {
        &self.tree
    }

    /// Returns the number of files, including those of deleted objects.
    pub(crate) fn file_count(&self) -> usize {
        self.entries.len() + self.unread.len()
    }

    pub(crate) const fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(crate) const fn confirmed_ms(&self) -> Option<u64> {
        self.confirmed_ms
    }

    /// Records the time at which a leader has confirmed this node's tables.
    pub(crate) fn confirm(&mut self, time_ms: u64) -> io::Result<()> {
        self.confirmed_ms = Some(time_ms);
        self.files.write_confirmed_ms(time_ms)
    }
}
