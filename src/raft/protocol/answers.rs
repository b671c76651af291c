//! Checks the answers of followers before openraft sees them.

use std::sync::Arc;

use aegis_locks::Mutex;
use openraft::raft::AppendEntriesRequest;
use tokio::time::Instant;

use crate::admission::Admission;
use crate::apply::roster::Roster;
use crate::record;
use crate::types::{LogId, Payload, RaftVote, RawId, Types, node_id};
use crate::wire::{AppendResult, term_max};

/// A node that may not lead must be able to end a leader's term, since it takes no entries of an earlier term than its
/// own. It can do that again after each of these pauses, of which the last one repeats.
const BYSTANDER_PAUSES_S: [u64; 3] = [5, 60, 600];
/// Such a node leaves this many terms for elections.
const RESERVED_TERMS: u64 = 600;

#[derive(Debug, thiserror::Error)]
#[error("the answer of node {node} is not credible")]
pub(super) struct FalseAnswer {
    pub(super) node: RawId,
}

/// The facts about an append that its answer must fit.
#[derive(Clone, Copy)]
pub(super) struct SentAppend {
    pub(super) leader: RaftVote,
    previous: Option<LogId>,
    last: Option<LogId>,
    latest_stamp_ms: Option<u64>,
}

impl SentAppend {
    pub(super) fn of(request: &AppendEntriesRequest<Types>) -> Self {
        let stamps = request.entries.iter().filter_map(|entry| match &entry.payload {
            Payload::Normal(command) => Some(record::split_command(command).ok()?.0),
            Payload::Blank | Payload::Membership(_) => None,
        });
        Self {
            leader: request.vote,
            previous: request.prev_log_id,
            last: request.entries.last().map(|it| it.log_id).or(request.prev_log_id),
            latest_stamp_ms: stamps.max(),
        }
    }

    pub(super) fn allows(&self, result: AppendResult) -> bool {
        match result {
            AppendResult::Matches(last) => last.map(Into::into) == self.last,
            AppendResult::Conflicts(at) => Some(at.into()) == self.previous,
            AppendResult::Outvoted(_) => true,
            AppendResult::Ahead { stamp_ms } => Some(stamp_ms) <= self.latest_stamp_ms,
        }
    }
}

/// Decides whether a follower's report of a later term ends this node's leadership.
pub(crate) struct LaterTerms {
    roster: Arc<Roster>,
    admission: Arc<dyn Admission>,
    /// The last time at which a node that may not lead was believed, and the number of the pause after it.
    bystanders: Mutex<Option<(Instant, usize)>>,
}

impl LaterTerms {
    pub(crate) fn new(roster: Arc<Roster>, admission: Arc<dyn Admission>) -> Self {
        Self { roster, admission, bystanders: Mutex::default() }
    }

    /// Returns the vote to adopt. It names no leader, since only a leader's own requests are screened.
    pub(super) fn believe(&self, node: RawId, own: RaftVote, reported: RaftVote) -> Result<RaftVote, FalseAnswer> {
        let mut term = reported.leader_id.term;
        if !self.roster.is_voter(node) || !self.admission.may_lead(node_id(node)) {
            let mut last = self.bystanders.lock();
            if last.is_some_and(|(at, turn)| at.elapsed().as_secs() < BYSTANDER_PAUSES_S[turn]) {
                return Err(FalseAnswer { node });
            }
            let turn = last.map_or(0, |(_, turn)| turn + 1).min(BYSTANDER_PAUSES_S.len() - 1);
            *last = Some((Instant::now(), turn));
            term = term.min(term_max() - RESERVED_TERMS);
        }
        // A node that follows another leader in the same term needs a new term too.
        term = term.max(own.leader_id.term + 1);
        // A vote for the same candidate keeps this node from spoiling its election.
        let candidate =
            Some(reported.leader_id.voted_for).filter(|id| *id != own.leader_id.voted_for && self.roster.is_voter(*id));
        Ok(RaftVote::new(term, candidate.unwrap_or(node)))
    }
}
