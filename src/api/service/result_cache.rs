//! Keeps the answers about results, which many readers poll. An answer serves readers with the same rights, for as long as
//! their view has the same rows from which it was built (ADR 76).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, MutexGuard};

use aegis_ledger::{Archive, ArchiveError, ProposalNo, ReadAccess, RowGroup, RowVersion, ScanOrder, Table, Visitor};
use aegis_locks::Mutex;
use bytes::Bytes;

/// A larger cache is emptied.
const BYTES_MAX: usize = 16 << 20;

type ResultKey = (ProposalNo, ReadAccess);

#[derive(Default)]
pub(crate) struct ResultCache(Mutex<CachedResults>);

#[derive(Default)]
struct CachedResults {
    answers: BTreeMap<ResultKey, CachedResult>,
    bytes: usize,
}

struct CachedResult {
    body: Bytes,
    sources: Vec<(RowGroup, RowVersion)>,
}

/// An archive that notes what is read from it, including rows that do not exist.
#[derive(Clone)]
pub(crate) struct TrackedArchive {
    archive: Arc<dyn Archive>,
    read: Arc<Mutex<BTreeSet<RowGroup>>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock()
}

impl ResultCache {
    pub(crate) fn get(&self, key: &ResultKey, archive: &dyn Archive) -> Option<Bytes> {
        let cached = lock(&self.0);
        let CachedResult { body, sources } = cached.answers.get(key)?;
        sources.iter().all(|(rows, version)| archive.version(*rows) == Some(*version)).then(|| body.clone())
    }

    pub(crate) fn insert(&self, key: ResultKey, body: Bytes, source: &TrackedArchive) {
        let versioned = |rows: &RowGroup| Some((*rows, source.archive.version(*rows)?));
        let Some(sources) = lock(&source.read).iter().map(versioned).collect() else {
            return;
        };
        let (answer, mut cached) = (CachedResult { body, sources }, lock(&self.0));
        cached.bytes += answer.bytes();
        cached.bytes -= cached.answers.insert(key, answer).map_or(0, |old| old.bytes());
        if cached.bytes > BYTES_MAX {
            *cached = CachedResults::default();
        }
    }
}

impl CachedResult {
    fn bytes(&self) -> usize {
        self.body.len() + size_of_val(&*self.sources)
    }
}

impl TrackedArchive {
    pub(crate) fn new(archive: Box<dyn Archive>) -> Self {
        Self { archive: archive.into(), read: Arc::default() }
    }
}

impl Archive for TrackedArchive {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        lock(&self.read).insert(RowGroup::of_key(table, key));
        self.archive.get(table, key)
    }

    fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: Option<&[u8]>,
        order: ScanOrder,
        visit: Visitor<'_>,
    ) -> Result<(), ArchiveError> {
        lock(&self.read).insert(RowGroup::of_range(table, from, to));
        self.archive.scan(table, from, to, order, visit)
    }
}
