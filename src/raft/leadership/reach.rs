//! Finds out that no other voter can call the leader.
//!
//! Heartbeats use the leader's own connections, so such a leader keeps its majority. But no other node can forward a
//! write or confirm a read. Every follower calls its leader once a second ([`leaderless`](crate::leadership::leaderless)). If all
//! these calls stay away, the leader asks the other voters whom they reach.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::{NodeId, PeerRefusal, Peers};
use bytes::Bytes;
use futures::future::join_all;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::status::Leaderless;
use crate::types::{RawId, node_id};
use crate::wire::{self, AskReach, REACH, ReachAnswer};

/// A leader becomes suspicious if no voter has called it for this long.
const UNCALLED_AFTER: Duration = Duration::from_secs(3);
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Clone)]
pub(crate) struct LeaderReach {
    peers: Peers,
    leaderless: watch::Receiver<Option<Leaderless>>,
    /// The time at which each node last asked this one to confirm that it leads.
    calls: Arc<Mutex<BTreeMap<RawId, Instant>>>,
}

impl LeaderReach {
    pub(crate) fn new(peers: Peers, leaderless: watch::Receiver<Option<Leaderless>>) -> Self {
        Self { peers, leaderless, calls: Arc::default() }
    }

    pub(crate) fn record_call(&self, from: NodeId) {
        let mut calls = self.calls.lock();
        calls.insert(from.get(), Instant::now());
    }

    /// Answers the question of a leader.
    pub(crate) fn answer(&self, body: &[u8]) -> Result<Bytes, PeerRefusal> {
        let AskReach::V1 = wire::decode(body).map_err(|error| error.to_refusal())?;
        let leaderless = self.leaderless.borrow();
        let answering = leaderless.as_ref().map(|it| it.answering.iter().map(|voter| voter.get()).collect());
        Ok(wire::encode(&ReachAnswer::V1 { answering }))
    }

    /// If none of the `others` can call this leader, returns those of them that reach enough voters to be elected.
    pub(crate) async fn better_leaders(&self, leader: RawId, others: &[RawId]) -> BTreeSet<RawId> {
        if self.was_called_by(others) {
            return BTreeSet::new();
        }
        let answers = join_all(others.iter().map(|voter| self.ask(*voter))).await;
        let answers: Vec<_> = answers.into_iter().flatten().collect();
        better_leaders(leader, others, &answers)
    }

    fn was_called_by(&self, voters: &[RawId]) -> bool {
        let calls = self.calls.lock();
        let mut last_calls = voters.iter().filter_map(|voter| calls.get(voter));
        last_calls.any(|at| at.elapsed() < UNCALLED_AFTER)
    }

    async fn ask(&self, voter: RawId) -> Option<(RawId, ReachAnswer)> {
        let question = wire::encode(&AskReach::V1);
        let answer = self.peers.call(node_id(voter), REACH, question, ANSWER_TIMEOUT);
        // A voter that is down is not chosen.
        Some((voter, wire::decode(&answer.await.ok()?).ok()?))
    }
}

fn better_leaders(leader: RawId, others: &[RawId], answers: &[(RawId, ReachAnswer)]) -> BTreeSet<RawId> {
    let mut better = BTreeSet::new();
    for (voter, ReachAnswer::V1 { answering }) in answers {
        let Some(answering) = answering.as_ref().filter(|it| !it.contains(&leader)) else {
            return BTreeSet::new();
        };
        let reached = others.iter().filter(|other| answering.contains(other));
        if 2 * reached.count() > others.len() + 1 {
            better.insert(*voter);
        }
    }
    better
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_better_leader_reaches_a_majority_while_nobody_reaches_the_present_one() {
        let better = |answers: &[(RawId, Option<&[RawId]>)]| {
            let answers = answers.iter().map(|(voter, answering)| {
                let answering = answering.map(<[_]>::to_vec);
                (*voter, ReachAnswer::V1 { answering })
            });
            Vec::from_iter(better_leaders(1, &[2, 3], &Vec::from_iter(answers)))
        };
        assert_eq!(better(&[(2, Some(&[2, 3])), (3, Some(&[3]))]), [2]);
        // Node 3 does not answer.
        assert_eq!(better(&[(2, Some(&[2, 3]))]), [2]);
        assert!(better(&[]).is_empty());
        assert!(better(&[(2, Some(&[2]))]).is_empty());
        assert!(better(&[(2, Some(&[2, 3])), (3, None)]).is_empty());
        assert!(better(&[(2, Some(&[2, 3])), (3, Some(&[1, 3]))]).is_empty());
    }
}
