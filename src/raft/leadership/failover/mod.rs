//! Replaces a leader whose process has died, without waiting for its lease and the election timeout (ADR 38).
//!
//! A follower that finds the leader [down](aegis_peers::Peers::is_down) asks the other voters for a pre-vote with the
//! flag `transfer`. A voter grants it only if it finds the same leader down, too. With a majority, the follower starts
//! an election as if the leader had transferred leadership to it, so the leases do not count. Until then no node
//! changes any state, and a false alarm leaves no trace.

mod candidacy;

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::time::Duration;

use futures::future::join_all;
use openraft::errors::Fatal;
use openraft::raft::{TransferLeaderRequest, VoteRequest, VoteResponse};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use self::candidacy::VoterState;
use crate::leader_access::LeaderAccess;
use crate::protocol::network::request_vote;
use crate::settings::RaftSettings;
use crate::types::{RawId, Types, node_id};
use crate::wire::PRE_VOTE;

const LOG_TARGET: &str = "aegis_raft::failover";

/// The pause between two rounds of pre-votes.
const ROUND_PAUSE: Duration = Duration::from_millis(10);

#[derive(Clone)]
pub(crate) struct Failover {
    leader_access: LeaderAccess,
    /// The timeout of a probe or a pre-vote, and the head start of each better candidate.
    step: Duration,
    /// A follower repeats its pre-votes for this long. After that, the usual elections begin.
    window: Duration,
}

impl Failover {
    pub(crate) fn new(leader_access: LeaderAccess, settings: &RaftSettings) -> Self {
        Self {
            leader_access,
            step: settings.election_timeout_min / 3,
            window: settings.election_timeout_max + settings.election_timeout_min,
        }
    }

    /// Watches each leader until `stop` is cancelled or the core stops.
    pub(crate) async fn run(self, stop: CancellationToken) {
        let mut leadership = self.leader_access.leadership.clone();
        loop {
            let current = *leadership.borrow();
            let leader = current.leader.filter(|id| *id != self.leader_access.id);
            tokio::select! {
                () = stop.cancelled() => return,
                changed = leadership.wait_for(|now| *now != current) => if changed.is_err() { return },
                Some(Err(fatal)) = async { Some(self.watch(leader?).await) } => {
                    return tracing::debug!(target: LOG_TARGET, %fatal, "failover ends with the Raft core");
                }
            }
        }
    }

    /// Answers the pre-vote of a follower that has found its leader down.
    pub(crate) async fn pre_vote(&self, request: &VoteRequest<Types>) -> Result<VoteResponse<Types>, Fatal<Types>> {
        let state = self.state().await?;
        let is_granted = match state.leader_to_replace(request) {
            Some(leader) => self.is_down(leader).await,
            None => false,
        };
        Ok(VoteResponse::new(state.vote, state.last, is_granted))
    }

    async fn watch(&self, leader: RawId) -> Result<Infallible, Fatal<Types>> {
        let peers = &self.leader_access.peers;
        loop {
            peers.disconnected_from(node_id(leader)).await;
            tokio::select! {
                () = peers.connected_from(node_id(leader)) => {}
                campaign = self.campaign(leader) => {
                    campaign?;
                    peers.connected_from(node_id(leader)).await;
                }
            }
        }
    }

    async fn campaign(&self, leader: RawId) -> Result<(), Fatal<Types>> {
        let until = Instant::now() + self.window;
        let mut majority_since = None;
        while Instant::now() < until {
            let state = self.state().await?;
            if !state.may_replace(leader) {
                break;
            }
            if let Some(rank) = self.round(&state, leader).await {
                let since = *majority_since.get_or_insert_with(Instant::now);
                if since.elapsed() >= self.step * rank {
                    return self.elect(&state, leader).await;
                }
            }
            sleep(ROUND_PAUSE).await;
        }
        Ok(())
    }

    /// Returns this node's [rank](VoterState::rank) if a majority finds the leader down and would elect this node.
    async fn round(&self, state: &VoterState, leader: RawId) -> Option<u32> {
        if !self.is_down(leader).await {
            return None;
        }
        let request = &state.pre_vote_request();
        let voters: BTreeSet<RawId> = state.voter_sets.iter().flatten().copied().collect();
        let others = voters.into_iter().filter(|voter| ![state.id, leader].contains(voter));
        let answers = join_all(others.map(|voter| async move {
            let peers = &self.leader_access.peers;
            request_vote(peers, voter, PRE_VOTE, request, self.step)
                .await
                .inspect_err(|error| tracing::debug!(target: LOG_TARGET, voter, %error, "no answer to a pre-vote"))
                .ok()
                .map(|answer| (voter, answer))
        }));
        let answers: Vec<_> = answers.await.into_iter().flatten().collect();
        state.rank(&answers, |voter| self.leader_access.admission.may_lead(node_id(voter)))
    }

    async fn elect(&self, state: &VoterState, leader: RawId) -> Result<(), Fatal<Types>> {
        tracing::warn!(target: LOG_TARGET, leader, "the leader is down: starting an election");
        let request = TransferLeaderRequest::new(state.vote, state.id, state.last);
        let core = &self.leader_access.core;
        if let Err(error) = core.handle_transfer_leader(request).await? {
            tracing::info!(target: LOG_TARGET, %error, "the election was not started");
        }
        Ok(())
    }

    async fn is_down(&self, leader: RawId) -> bool {
        let peers = &self.leader_access.peers;
        peers.is_down(node_id(leader), self.step).await
    }

    async fn state(&self) -> Result<VoterState, Fatal<Types>> {
        let LeaderAccess { id, core, .. } = &self.leader_access;
        let id = *id;
        core.with_raft_state(move |state| {
            let membership = state.membership_state.effective().membership();
            VoterState {
                id,
                vote: *state.vote_ref(),
                last: state.log_ids.last().copied(),
                voter_sets: membership.get_joint_config().clone(),
            }
        })
        .await
    }
}
