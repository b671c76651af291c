//! Decodes committed entries, and reads and verifies their ballots on all cores.

use std::sync::{Arc, OnceLock};

use aegis_ledger::codec::CodecError;
use aegis_ledger::{Ballot, BallotHint, Command, Entry, Ledger, PreparedBallot};
use aegis_raft::CommittedEntry;
use rayon_core::{ThreadPool, ThreadPoolBuilder};

use super::received::ReceivedEntries;
use crate::observe::targets;

/// Ballots that are larger than this may be encrypted.
pub(super) const PLAIN_BALLOT_BYTES_MAX: usize = 1 << 10;

// The work for a ballot, in units of the time that it takes to read one.
const SIGNATURE_WORK: usize = 10;
const PROOF_WORK: usize = 160;
/// Less work is not worth waking a thread, and smaller batches need more time for each signature.
const PIECE_WORK_MIN: usize = 32 * SIGNATURE_WORK;

pub(super) struct PreparedEntry {
    pub(super) entry: Entry,
    pub(super) ballots: Vec<PreparedBallot>,
}

pub(super) struct Preparer {
    /// The threads start with the first batch that needs them. `None` means that they could not be started.
    pool: OnceLock<Option<ThreadPool>>,
    pub(super) received: Arc<ReceivedEntries>,
}

type HintedBallot<'a> = (&'a Ballot, Option<&'a BallotHint>);

impl Preparer {
    pub(super) const fn new(received: Arc<ReceivedEntries>) -> Self {
        Self { pool: OnceLock::new(), received }
    }

    pub(super) fn prepare(
        &self,
        ledger: &Ledger,
        entries: &[CommittedEntry],
    ) -> Vec<Result<PreparedEntry, CodecError>> {
        let decode = |committed: &CommittedEntry| {
            let (entry, hints) = Entry::decode_with_hints(&committed.payload)?;
            Ok((entry, hints, self.received.take(&committed.payload)))
        };
        let decoded: Vec<Result<_, CodecError>> = entries.iter().map(decode).collect();
        let mut unread = Vec::new();
        for (entry, hints, _) in decoded.iter().flatten().filter(|(.., received)| received.is_none()) {
            let ballots = ballots_of(entry).iter().enumerate();
            unread.extend(ballots.map(|(place, ballot)| (ballot, hints.get(place))));
        }
        let mut read = self.read(ledger, &unread).into_iter();
        let mut combine = |(entry, _, received): (Entry, _, Option<Vec<_>>)| PreparedEntry {
            ballots: match received {
                Some(received) => received.into_iter().map(Some).collect(),
                None => read.by_ref().take(ballots_of(&entry).len()).collect(),
            },
            entry,
        };
        decoded.into_iter().map(|decoded| decoded.map(&mut combine)).collect()
    }

    fn read(&self, ledger: &Ledger, ballots: &[HintedBallot<'_>]) -> Vec<PreparedBallot> {
        let work: usize = ballots.iter().map(|(ballot, _)| work_for(ledger, ballot)).sum();
        let pieces = work / PIECE_WORK_MIN;
        let Some(pool) = (pieces > 1).then(|| self.pool()).flatten() else {
            return ledger.prepare_ballots(ballots);
        };
        let pieces = pieces.min(pool.current_num_threads());
        let mut read = vec![Vec::new(); pieces];
        pool.in_place_scope(|scope| {
            let mut work = ballots.chunks(ballots.len().div_ceil(pieces)).zip(&mut read);
            let own = work.next();
            for (piece, read) in work {
                scope.spawn(move |_| *read = ledger.prepare_ballots(piece));
            }
            if let Some((piece, read)) = own {
                *read = ledger.prepare_ballots(piece);
            }
        });
        read.into_iter().flatten().collect()
    }

    /// Returns the pool if it has several threads.
    fn pool(&self) -> Option<&ThreadPool> {
        let pool = self.pool.get_or_init(start_pool).as_ref();
        pool.filter(|pool| pool.current_num_threads() > 1)
    }
}

fn start_pool() -> Option<ThreadPool> {
    let pool = ThreadPoolBuilder::new().thread_name(|_| "ballots".to_owned());
    let pool = pool.build().inspect_err(|error| {
        tracing::warn!(target: targets::MACHINE, %error, "cannot start threads; ballots are read on one core");
    });
    pool.ok()
}

fn ballots_of(entry: &Entry) -> &[Ballot] {
    match &entry.command {
        Command::Cast(ballots) => ballots,
        _ => &[],
    }
}

fn work_for(ledger: &Ledger, ballot: &Ballot) -> usize {
    match ledger.committee() {
        None => 1,
        Some(_) if ledger.has_secret_vote() && ballot.jws.len() > PLAIN_BALLOT_BYTES_MAX => PROOF_WORK,
        Some(_) => SIGNATURE_WORK,
    }
}
