//! A cache for the votes that an analysis has read. Clients often ask for several pages or several analyses in a row,
//! and the votes are then read only once.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_ledger::analysis::History;
use aegis_ledger::{Archive, ArchiveError, ReadAccess, query};
use aegis_locks::Mutex;

/// How long the votes are kept after the last analysis.
const CACHED_FOR: Duration = Duration::from_secs(60);

/// The votes that were read last.
#[derive(Clone, Default)]
pub(crate) struct VoteCache(Arc<Mutex<Option<CachedVotes>>>);

struct CachedVotes {
    /// The number of closings when the votes were read. The cached votes are outdated only after a further closing.
    closings: u64,
    count: usize,
    /// The spaces that the caller may read. Other callers may see other votes.
    read_access: ReadAccess,
    history: Arc<History>,
    used: Instant,
}

impl VoteCache {
    /// Returns the votes on at most `count` of the newest decided proposals. Callers that need the votes while another
    /// caller is reading them wait for the result.
    pub(crate) fn read(
        &self,
        archive: &dyn Archive,
        count: usize,
        read_access: &ReadAccess,
    ) -> Result<Arc<History>, ArchiveError> {
        let closings = query::core(archive)?.closings;
        let mut cached = self.0.lock();
        let known = cached
            .as_mut()
            .filter(|read| (read.closings, read.count, &read.read_access) == (closings, count, read_access));
        if let Some(read) = known {
            read.used = Instant::now();
            return Ok(Arc::clone(&read.history));
        }
        // The data can be large, so free the old data before reading the new.
        *cached = None;
        let history = Arc::new(query::history(archive, count)?);
        *cached = Some(CachedVotes {
            closings,
            count,
            read_access: read_access.clone(),
            history: Arc::clone(&history),
            used: Instant::now(),
        });
        Ok(history)
    }

    /// Waits for [`CACHED_FOR`], then deletes the votes if nobody has used them in that time.
    pub(crate) async fn forget(self) {
        tokio::time::sleep(CACHED_FOR).await;
        let mut cached = self.0.lock();
        if cached.as_ref().is_some_and(|read| read.used.elapsed() >= CACHED_FOR) {
            *cached = None;
        }
    }
}
