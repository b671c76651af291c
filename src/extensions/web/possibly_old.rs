//! Serves a page from the node's own data while it reaches no leader.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use aegis_answers::node::ClusterStatus;
use aegis_answers::{Raw, Target};
use aegis_ledger::ProposalNo;
use bytes::Bytes;
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp};

use crate::api::{Api, ApiError, RecountVerdict};

/// An election takes less time, so a read waits for its end.
const ELECTION_MAX: SignedDuration = SignedDuration::from_secs(5);

pub(crate) fn lacks_leader(status: &ClusterStatus) -> bool {
    status.leaderless_since.is_some_and(|since| Timestamp::now().duration_since(since.timestamp()) > ELECTION_MAX)
}

/// Whether a page has data that no leader has confirmed.
#[derive(Clone, Debug, Default)]
pub(crate) struct PossiblyOld(Arc<AtomicBool>);

impl PossiblyOld {
    pub(crate) fn is_set(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    fn set(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    pub(crate) fn over<'a>(&self, api: &'a dyn Api, status: Option<&ClusterStatus>) -> OwnDataIfNeeded<'a> {
        if status.is_some_and(lacks_leader) {
            self.set();
        }
        OwnDataIfNeeded { api, possibly_old: self.clone() }
    }
}

pub(crate) struct OwnDataIfNeeded<'a> {
    api: &'a dyn Api,
    possibly_old: PossiblyOld,
}

impl Api for OwnDataIfNeeded<'_> {
    fn get<'a>(&'a self, target: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>> {
        Box::pin(async move {
            if target.is_stale() {
                return self.api.get(target).await;
            }
            if !self.possibly_old.is_set() {
                match self.api.get(target).await {
                    Err(error) if error.is_unavailable() => self.possibly_old.set(),
                    answer => return answer,
                }
            }
            self.api.get(&target.clone().stale()).await
        })
    }

    fn recount(&self, proposal: ProposalNo) -> BoxFuture<'_, Option<RecountVerdict>> {
        self.api.recount(proposal)
    }
}
