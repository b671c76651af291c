//! Ends this node's leadership: by a transfer to a voter that can win, or else by a new term.
//!
//! openraft's own transfer checks nothing and cannot be cancelled. After it has begun, the leader accepts no commands and
//! sends no heartbeats. It would start an election before a target with a slow disk has won, so its elections pause.

use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::{NodeId, Peers};
use openraft::errors::Fatal;
use openraft::raft::VoteRequest;
use tokio::time::Instant;

use crate::admission::Admission;
use crate::apply::state::Core;
use crate::clock::check::ClockOffsets;
use crate::clock::watch::others;
use crate::election_pause::ElectionPause;
use crate::leadership::transfer_error::TransferError;
use crate::members::{lag, matched, other_voters, silence};
use crate::settings::{RaftSettings, millis};
use crate::types::{Metrics, RaftVote, RawId, Types, log_id, node_id};

const LOG_TARGET: &str = "aegis_raft::succession";

/// A leader resigns by voting for this id, which never starts an election. A vote for itself would not end openraft's
/// leadership.
const NOBODY: RawId = RawId::MAX;
/// A resignation counts as recent for this many of the longest election timeouts.
const RECENT_TIMEOUTS: u32 = 20;
/// A node that gives way starts no election for this many of the longest election timeouts.
const ABSTAINED_TIMEOUTS: u32 = 8;

#[derive(Clone)]
pub(crate) struct Succession {
    core: Core,
    offsets: Arc<ClockOffsets>,
    admission: Arc<dyn Admission>,
    settings: RaftSettings,
    election_pause: ElectionPause,
    peers: Peers,
    /// The last term in which this node has begun a transfer, and the time of the first one in that term.
    begun: Arc<Mutex<Option<(u64, Instant)>>>,
    resigned_at: Arc<Mutex<Option<Instant>>>,
}

impl Succession {
    pub(crate) fn new(
        core: Core,
        offsets: Arc<ClockOffsets>,
        admission: Arc<dyn Admission>,
        settings: RaftSettings,
        election_pause: ElectionPause,
        peers: Peers,
    ) -> Self {
        Self {
            core,
            offsets,
            admission,
            settings,
            election_pause,
            peers,
            begun: Arc::default(),
            resigned_at: Arc::default(),
        }
    }

    /// Checks that `to` can become the leader.
    pub(crate) fn check(&self, metrics: &Metrics, to: NodeId) -> Result<(), TransferError> {
        let mut voters = metrics.membership_config.membership().voter_ids();
        if !voters.any(|voter| voter == to.get()) {
            return Err(TransferError::NotVoter { to });
        }
        if !self.admission.may_lead(to) {
            return Err(TransferError::Distrusted { to });
        }
        if !self.answers(metrics, to.get()) {
            return Err(TransferError::Silent {
                to,
                silent_for: silence(metrics, to.get()),
                silent_max: self.silence_max(to.get()),
            });
        }
        self.check_clock_of(metrics, to)?;
        let lag = lag(metrics, matched(metrics, to.get()));
        // A voter that refuses the entries that it lacks will not get them during the transfer.
        let lag_max = match self.offsets.refused_by(to.get(), metrics.current_term) {
            Some(_) => 0,
            None => self.settings.transfer_lag_max,
        };
        if lag > lag_max {
            return Err(TransferError::Lagging { to, lag, lag_max });
        }
        Ok(())
    }

    fn answers(&self, metrics: &Metrics, voter: RawId) -> bool {
        silence(metrics, voter).is_some_and(|silent| silent <= self.silence_max(voter))
    }

    /// Silence counts from the sending of the last answered heartbeat, which can be two round trips ago.
    fn silence_max(&self, voter: RawId) -> Duration {
        let status = self.peers.status(node_id(voter));
        let round_trip = status.and_then(|it| it.control.round_trip).unwrap_or_default();
        self.settings.election_timeout_min + Duration::from_millis(2 * millis(round_trip))
    }

    /// Within this time after a transfer has begun, the other voters have started elections of their own.
    pub(crate) fn transfer_timeout(&self) -> Duration {
        self.settings.election_timeout_max * 3
    }

    /// Checks that the clock of `to` agrees with the median of the members' clocks. If its clock is unknown, the check
    /// succeeds.
    fn check_clock_of(&self, metrics: &Metrics, to: NodeId) -> Result<(), TransferError> {
        let offset = self.offsets.offset_of(to.get());
        let Some((offset, median)) = offset.zip(self.offsets.median(others(metrics))) else {
            return Ok(());
        };
        let off = Duration::from_millis(offset.abs_diff(median));
        let off_max = self.settings.clock_tolerance;
        if off > off_max {
            return Err(TransferError::WrongClock { to, off, off_max });
        }
        Ok(())
    }

    /// Returns the voters that can become the leader, those with the most log entries first.
    pub(crate) fn successors(&self, metrics: &Metrics) -> Vec<RawId> {
        let mut successors = other_voters(metrics);
        successors.retain(|voter| self.check(metrics, node_id(*voter)).is_ok());
        successors.sort_by_key(|voter| Reverse(matched(metrics, *voter).map(|last| last.index)));
        successors
    }

    /// Returns true if the other voters that answer are a majority, and one of them may lead.
    pub(crate) fn can_others_elect(&self, metrics: &Metrics) -> bool {
        let mut voters = other_voters(metrics);
        let all = voters.len() + 1;
        voters.retain(|voter| self.answers(metrics, *voter));
        let may_lead = |voter: &RawId| self.admission.may_lead(node_id(*voter));
        2 * voters.len() > all && voters.iter().any(may_lead)
    }

    pub(crate) async fn transfer(&self, term: u64, to: RawId) -> Result<(), Fatal<Types>> {
        if self.transfer_age(term).is_none() {
            let mut begun = self.begun.lock();
            *begun = Some((term, Instant::now()));
        }
        self.election_pause.begin(self.transfer_timeout());
        self.core.trigger().transfer_leader(to).await
    }

    /// Returns the time since this node has begun a transfer in this term.
    pub(crate) fn transfer_age(&self, term: u64) -> Option<Duration> {
        let begun = *self.begun.lock();
        begun.and_then(|(then, at)| (then == term).then(|| at.elapsed()))
    }

    /// Stops leading, and enters the term after `term`. Nothing happens if this node has left `term` already. The node
    /// can be elected again.
    pub(crate) async fn resign(&self, term: u64) -> Result<(), Fatal<Types>> {
        *self.resigned_at.lock() = Some(Instant::now());
        let next = term.saturating_add(1);
        let mut request = VoteRequest::new(RaftVote::new(next, NOBODY), Some(log_id(next, 0)));
        // Without this, the leader's own lease would refuse the vote.
        request.leadership_transfer_from = Some(self.core.with_raft_state(|state| *state.vote_ref()).await?);
        if let Err(error) = self.core.vote(request).await {
            return Err(error.into_fatal().unwrap_or(Fatal::Stopped));
        }
        Ok(())
    }

    pub(crate) fn has_just_resigned(&self) -> bool {
        let resigned_at = *self.resigned_at.lock();
        resigned_at.is_some_and(|at| at.elapsed() < self.settings.election_timeout_max * RECENT_TIMEOUTS)
    }

    /// Resigns, and starts no election until the others have had the time for several. Otherwise this node would win
    /// again, since it has the longest log.
    pub(crate) async fn give_way(&self, term: u64) -> Result<(), Fatal<Types>> {
        let _hold = self.election_pause.hold();
        self.resign(term).await?;
        let wait = self.core.wait(Some(self.settings.election_timeout_max * ABSTAINED_TIMEOUTS));
        let is_replaced = |now: &Metrics| now.current_term > term && now.current_leader.is_some();
        if let Err(error) = wait.metrics(is_replaced, "another leader").await {
            tracing::debug!(target: LOG_TARGET, %error, "the other voters have elected no leader");
        }
        Ok(())
    }
}
