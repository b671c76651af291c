//! The state of a mirror's copy. The follower owns it, and publishes a clone after each change.

use std::time::Instant;

use aegis_answers::{Extensible, Text, Time};
use aegis_ledger::{Outcome, ProposalNo};
use serde::{Deserialize, Serialize};

use crate::store::incarnation::IncarnationCopy;

#[derive(Clone, Debug)]
pub(crate) struct CopyState {
    /// The incarnation that the mirror follows.
    pub(crate) current: IncarnationCopy,
    /// The incarnations that restores have ended. They keep their trees, and the closings that were lost.
    pub(crate) former: Vec<IncarnationCopy>,
    pub(crate) lost: LostClosings,
    pub(crate) failure: Option<SyncFailure>,
    pub(crate) progress: Option<SyncProgress>,
    pub(crate) downloads: BundleDownloads,
}

impl CopyState {
    /// The current incarnation, and then the former ones.
    pub(crate) fn incarnations(&self) -> impl Iterator<Item = &IncarnationCopy> {
        std::iter::once(&self.current).chain(&self.former)
    }

    pub(crate) fn incarnations_mut(&mut self) -> impl Iterator<Item = &mut IncarnationCopy> {
        std::iter::once(&mut self.current).chain(&mut self.former)
    }
}

/// The certified closings that the cluster no longer has after a restore.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct LostClosings {
    pub count: u64,
    /// The first 100 of them.
    pub closings: Vec<LostClosing>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LostClosing {
    pub proposal_id: Text<ProposalNo>,
    pub outcome: Extensible<Outcome>,
    pub closed_at: Time,
    /// The path of the certificate on the mirror.
    pub certificate: String,
}

/// The syncs that have failed in a row.
#[derive(Clone, Debug)]
pub(crate) struct SyncFailure {
    pub(crate) since: Instant,
    /// The reason of the last one.
    pub(crate) reason: String,
    /// Whether it may pass without anybody's help.
    pub(crate) is_transient: bool,
}

/// How far a long step of a sync is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SyncProgress {
    /// What the step fetches, like `bundles`.
    pub what: &'static str,
    pub done: u64,
    pub total: u64,
}

/// The numbers of bundles that the mirror has fetched and recounted since it started.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct BundleDownloads {
    pub from_source: u64,
    pub from_neighbours: u64,
}
