//! Caches the counts of open rounds, so each query reads only the new ballots.

use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_locks::Mutex;

use super::{ROWS_SCANNED_MAX, ballots, closing, electorate};
use crate::decisions::HiddenRounds;
use crate::memory::Poll;
use crate::results::{FullResult, count_poll};
use crate::tables::{
    Archive, ArchiveError, BallotRecord, Departure, ElectorIndex, FrozenTerms, ProposalRecord, Record, Transaction,
};
use crate::types::{AgentId, ProposalNo};

/// The maximum number of rounds in the cache. The least recently used one is removed first.
const CACHED_MAX: usize = 16;

/// A cache of the counts of open rounds. The most recently used one is the last.
#[derive(Default)]
pub struct LiveResults(Mutex<Vec<CachedCount>>);

struct CachedCount {
    /// The round's voting digest.
    round: Digest,
    count: Arc<Mutex<LiveCount>>,
}

/// The count of a round's ballots that were read so far.
struct LiveCount {
    frozen: FrozenTerms,
    /// The electors, sorted by id, and the `seq` of the ballot that counts for each who voted.
    electors: Vec<(AgentId, Option<Option<u64>>)>,
    poll: Poll,
    departures: Vec<Departure>,
    /// The number of the last ballot that was read.
    read: u64,
    /// The result, until new ballots, evidence or departures change it.
    result: Option<FullResult>,
}

impl LiveResults {
    /// Returns the full result of a proposal's last closing, or of its ballots so far. Returns `None` before voting
    /// opens, and while answers are hidden.
    /// Fails if the archive cannot be read.
    pub fn result_of(&self, archive: &dyn Archive, no: ProposalNo) -> Result<Option<FullResult>, ArchiveError> {
        let Some(record) = ProposalRecord::read(archive, no)? else {
            return Ok(None);
        };
        let Some(frozen) = &record.frozen else {
            return Ok(None);
        };
        if HiddenRounds::of(archive, no)?.is_some() {
            return Ok(None);
        }
        if let Some(closed) = &record.closed {
            let closing = closing(archive, closed.ordinal)?
                .ok_or_else(|| ArchiveError { reason: format!("{no} is closed and has no closing") })?;
            let view = Transaction::reading(archive);
            let result = view.full_result(closed.ordinal, &closing, Some(frozen));
            return result.map(Some);
        }
        let count = match self.cached(frozen.voting_digest) {
            Some(count) => count,
            None => self.store(LiveCount::begin(archive, &record, frozen)?),
        };
        let mut count = count.lock();
        count.count_new_ballots(archive, &record).map(Some)
    }

    fn cached(&self, round: Digest) -> Option<Arc<Mutex<LiveCount>>> {
        let mut all = self.0.lock();
        let index = all.iter().position(|cached| cached.round == round)?;
        let cached = all.remove(index);
        let count = Arc::clone(&cached.count);
        all.push(cached);
        Some(count)
    }

    fn store(&self, count: LiveCount) -> Arc<Mutex<LiveCount>> {
        let round = count.frozen.voting_digest;
        let count = Arc::new(Mutex::new(count));
        let mut all = self.0.lock();
        if all.len() >= CACHED_MAX {
            all.remove(0);
        }
        let cached = Arc::clone(&count);
        all.push(CachedCount { round, count: cached });
        count
    }
}

impl LiveCount {
    fn begin(archive: &dyn Archive, record: &ProposalRecord, frozen: &FrozenTerms) -> Result<Self, ArchiveError> {
        let electorate = electorate(archive, record.no)?;
        let electors = electorate.map_or_else(Vec::new, |electorate| electorate.electors);
        let mut poll = Poll::new(frozen.method);
        for elector in &electors {
            poll.admit(elector, elector.delegate, frozen);
        }
        Ok(Self {
            frozen: frozen.clone(),
            electors: electors.into_iter().map(|elector| (elector.id, None)).collect(),
            poll,
            departures: Vec::new(),
            read: record.earlier_ballots,
            result: None,
        })
    }

    fn index_of(&self, agent: &AgentId) -> Option<usize> {
        self.electors.binary_search_by(|(id, _)| id.cmp(agent)).ok()
    }

    /// Counts the new ballots and returns the result. Ballots that another query has already counted stay counted, even
    /// if this view of the archive does not contain them yet.
    fn count_new_ballots(
        &mut self,
        archive: &dyn Archive,
        record: &ProposalRecord,
    ) -> Result<FullResult, ArchiveError> {
        let before = self.poll.tally();
        let read = self.read;
        loop {
            let page = ballots(archive, record.no, Some(self.read), ROWS_SCANNED_MAX)?;
            for (vote, ballot) in page.items {
                self.read = vote.number;
                self.take(ballot);
            }
            if page.next.is_none() {
                break;
            }
        }
        let view = Transaction::reading(archive);
        for (agent, piece) in view.round_evidence(record.no, record.round)? {
            let index = self.index_of(&agent).and_then(|index| ElectorIndex::try_from(index).ok());
            if let Some(index) = index {
                self.poll.apply_evidence(index, &piece);
            }
        }
        let departures = view.departures(record.no, record.round)?;
        if departures != self.departures {
            let index_of = |id: &AgentId| {
                let index = self.electors.binary_search_by(|(known, _)| known.cmp(id));
                ElectorIndex::try_from(index.ok()?).ok()
            };
            self.poll.apply_departures(&self.frozen, &departures, index_of);
            (self.departures, self.result) = (departures, None);
        }
        if self.read != read || self.poll.tally() != before {
            self.result = None;
        }
        let (poll, frozen) = (&self.poll, &self.frozen);
        let count = || count_poll(poll, frozen, record.round_of_series()).result;
        Ok(self.result.get_or_insert_with(count).clone())
    }

    fn take(&mut self, ballot: BallotRecord) {
        let Some(index) = self.index_of(&ballot.voter) else {
            return;
        };
        if let Some((_, before)) = self.electors.get_mut(index)
            && self.frozen.counts_after(*before, ballot.seq)
            && let Ok(index) = ElectorIndex::try_from(index)
        {
            *before = Some(ballot.seq);
            self.poll.cast(index, ballot.marks, ballot.confidence);
        }
    }
}
