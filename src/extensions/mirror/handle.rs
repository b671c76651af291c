//! Reads the state of a running mirror.

use std::sync::Arc;

use tokio::sync::watch;

use crate::gossip::GossipHandle;
use crate::settings::MirrorSettings;
use crate::state::{CopyState, SyncProgress};
use crate::status::{self, MirrorFork, MirrorNeighbour, MirrorStatus};
use crate::store::folder::ForgottenProposals;

/// A handle to a running mirror.
#[derive(Clone)]
pub struct MirrorHandle {
    pub(crate) settings: Arc<MirrorSettings>,
    pub(crate) state: watch::Receiver<Arc<CopyState>>,
    pub(crate) gossip: GossipHandle,
    pub(crate) forgotten: ForgottenProposals,
    /// The key that verifies the mirror's cosignatures.
    pub(crate) vkey: Arc<str>,
}

impl MirrorHandle {
    pub(crate) fn state(&self) -> Arc<CopyState> {
        Arc::clone(&self.state.borrow())
    }

    /// How far the present step of a sync is, if it is a long one.
    pub fn progress(&self) -> Option<SyncProgress> {
        self.state.borrow().progress
    }

    pub fn status(&self) -> MirrorStatus {
        let (state, gossip) = (self.state(), self.gossip.status());
        let (copy, genesis) = (&state.current, &self.settings.genesis);
        let neighbours = gossip.neighbours.iter().map(|it| MirrorNeighbour {
            url: it.url.to_string(),
            is_permanent: it.is_permanent,
            is_answering: it.is_answering,
            round_trip_ms: it.round_trip.and_then(|it| it.as_millis().try_into().ok()),
            entries: it.position.map(|position| position.size),
            problem: it.problem.clone(),
        });
        let forks = gossip.forks.iter().map(|it| MirrorFork { id: it.proven.id });
        MirrorStatus {
            cluster_id: genesis.cluster_id(),
            cluster_name: genesis.name().to_owned(),
            cluster_url: copy.position.cluster_url.clone(),
            incarnation: copy.number,
            committee_changes: copy.position.committee_changes.clone(),
            is_filled: copy.position.is_filled,
            listed_through: copy.position.listed_through,
            index: copy.position.index,
            synced_at: copy.position.synced_at,
            confirmed_at: copy.position.cosigned.as_ref().map(|it| it.signed_at),
            sync_error: state.failure.as_ref().map(|it| it.reason.clone()),
            entries: copy.tree.size(),
            closings: copy.counts(),
            downloads: state.downloads,
            lost: state.lost.clone(),
            cosigner: self.vkey.to_string(),
            neighbours: neighbours.collect(),
            forks: forks.collect(),
            alarms: status::alarms(&state, &gossip, &self.settings.accepted_restores),
        }
    }
}
