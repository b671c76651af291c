//! The metrics of flagged voters.
//!
//! Some evidence says how a voter has answered. So a round is counted only when its closing is final, and it is read
//! through [`Visible`], which withholds the closings of votes whose answers are still hidden.

use aegis_api::metrics as catalogue;
use aegis_ledger::{Archive, ArchiveError, FLAGGED_SHARE_VOTERS_MIN, Ordinal, ReadAccess, Tally, Visible, query};
use aegis_raft::RaftNode;
use aegis_storage::Store;

use super::values::value;

/// The most closings that one sample reads. The next samples read the rest.
const CLOSINGS_MAX: u64 = 10_000;

#[derive(Default)]
pub(super) struct FlaggedVoters {
    /// The log index up to which all final closings are counted.
    counted_index: Option<u64>,
    /// The next closing to count. Closings that were final when the node started are not counted.
    next: Option<Ordinal>,
}

/// The rounds that have become final.
struct FinalRounds {
    tallies: Vec<Tally>,
    next: Ordinal,
    has_more: bool,
}

impl FlaggedVoters {
    /// Reads nothing unless the node has applied log entries since the last call.
    pub(super) async fn count_new_rounds(&mut self, raft: &RaftNode, store: &Store) -> anyhow::Result<()> {
        let applied = raft.status().applied_index;
        if self.next.is_some() && applied == self.counted_index {
            return Ok(());
        }
        let (store, next) = (store.clone(), self.next);
        let read = move || FinalRounds::read(Box::new(store.view()), next);
        let rounds = tokio::task::spawn_blocking(read).await??;
        // The series exist from the first sample on, so that Prometheus sees their first increase.
        let voters = catalogue::FLAGGED_VOTERS.with([]);
        let ratio = catalogue::FLAGGED_RATIO.with([]);
        for tally in rounds.tallies {
            voters.increment(tally.flagged);
            if tally.cast >= FLAGGED_SHARE_VOTERS_MIN {
                ratio.record(value(tally.flagged) / value(tally.cast));
            }
        }
        self.next = Some(rounds.next);
        self.counted_index = applied.filter(|_| !rounds.has_more);
        Ok(())
    }
}

impl FinalRounds {
    fn read(tables: Box<dyn Archive>, first: Option<Ordinal>) -> Result<Self, ArchiveError> {
        let Ordinal(end) = query::first_uncertified(&*tables)?;
        let first = first.map_or(end, |first| first.0);
        let next = end.min(first + CLOSINGS_MAX);
        let public = Visible::new(tables, ReadAccess::everything());
        let mut tallies = Vec::new();
        for ordinal in (first..next).map(Ordinal) {
            let Some(closing) = query::closing(&public, ordinal)? else {
                continue;
            };
            // A ruling, a cancellation and a decryption close a round for the second time.
            let earlier = closing.supersedes.map(|it| query::closing(&public, it)).transpose()?.flatten();
            if earlier.is_none_or(|earlier| earlier.round != closing.round) {
                tallies.push(closing.tally);
            }
        }
        Ok(Self { tallies, next: Ordinal(next), has_more: next < end })
    }
}
