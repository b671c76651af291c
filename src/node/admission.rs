//! Admission control: decides which entries a leader refuses, and which nodes this node does not accept as leader.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use aegis_api::{CallerCheck, ClusterOperator};
use aegis_committee::{DistrustedNodes, LeaderFault};
use aegis_ledger::{Command, Entry, EntryProof, Level, PostQuantumStep, Principal, query};
use aegis_peers::{ErrorChain, NodeId};
use aegis_raft::{Admission, Decline};
use aegis_storage::Store;

use crate::observe::targets;

/// Refuses writes if the disk is nearly full, if a node could not read them, or if their sender may not give them. Also
/// refuses leaders about which validators have complained.
pub(crate) struct AdmissionControl {
    store: Store,
    free_floor_bytes: u64,
    callers: CallerCheck,
    pub(crate) distrust: Arc<DistrustedNodes>,
    may_have_committee: AtomicBool,
    timestamps_refused: AtomicU64,
}

impl AdmissionControl {
    /// Creates the admission control. Writes are refused while less than `free_floor_bytes` are
    /// free on the disk of `store`.
    pub(super) const fn new(
        store: Store,
        free_floor_bytes: u64,
        callers: CallerCheck,
        distrust: Arc<DistrustedNodes>,
    ) -> Self {
        Self {
            store,
            free_floor_bytes,
            callers,
            distrust,
            may_have_committee: AtomicBool::new(false),
            timestamps_refused: AtomicU64::new(0),
        }
    }

    /// Whether the cluster has a committee, or this node has the key of a seat in a future one.
    pub(crate) fn may_have_committee(&self) -> bool {
        self.may_have_committee.load(Ordering::Relaxed)
    }

    pub(super) fn expect_committee(&self) {
        self.may_have_committee.store(true, Ordering::Relaxed);
    }

    /// Accepts a node as leader again.
    pub(crate) async fn trust(&self, node: NodeId) -> Result<(), String> {
        let distrust = Arc::clone(&self.distrust);
        let cleared = tokio::task::spawn_blocking(move || distrust.clear(node)).await;
        let cleared = cleared.map_err(|error| error.to_string())?;
        if cleared.map_err(|error| ErrorChain(&error).to_string())? {
            tracing::info!(target: targets::BACKEND, node = node.get(), "the node was cleared and may lead again");
        }
        Ok(())
    }

    /// Returns the nodes that this one does not accept as leaders, with the validators' complaint.
    pub(crate) fn distrusted(&self) -> BTreeMap<NodeId, LeaderFault> {
        self.distrust.nodes()
    }

    /// Returns how many of the leader's log entries were refused because their timestamps were too far ahead.
    pub(crate) fn timestamps_refused(&self) -> u64 {
        self.timestamps_refused.load(Ordering::Relaxed)
    }

    /// Returns `None` unless the token may manage the cluster.
    pub(crate) fn operator(&self, token: &str) -> Option<ClusterOperator> {
        self.callers.operator(&self.store.view(), token)
    }

    fn check_sender(&self, from: NodeId, entry: &Entry, credential: &[u8]) -> Result<(), Decline> {
        // A node stops if its store cannot be read.
        let level = query::core(&self.store.view()).map_or(Level::One, |core| core.level);
        if !level.is_served() {
            return Err(Decline::Busy);
        }
        // Nodes with an older version would stop at a command above the cluster's level.
        if !level.reaches(entry.command.level()) {
            return Err(Decline::Unreadable);
        }
        let proves = |credential| self.callers.proves(&self.store.view(), entry, credential);
        match EntrySource::of(from, entry) {
            EntrySource::Sender => Ok(()),
            EntrySource::OtherNode => Err(Decline::Unreadable),
            EntrySource::Client if str::from_utf8(credential).is_ok_and(proves) => Ok(()),
            EntrySource::Client => Err(Decline::Unauthorized),
        }
    }

    pub(crate) fn has_lost_files(&self) -> bool {
        self.store.lost_file().is_some()
    }

    pub(crate) fn check_space(&self) -> Result<(), Decline> {
        if !self.store.is_low_on_space() {
            return Ok(());
        }
        Err(Decline::LowSpace {
            free_bytes: self.store.space().map_or(0, |space| space.free_bytes),
            floor_bytes: self.free_floor_bytes,
        })
    }
}

/// The only one who may ask for a forwarded entry.
enum EntrySource {
    Sender,
    /// The leader, or the node that the entry is about.
    OtherNode,
    Client,
}

impl EntrySource {
    fn of(from: NodeId, entry: &Entry) -> Self {
        // This match has no wildcard, so that a new command does not compile until it is listed.
        let is_own = match &entry.command {
            Command::Restored { .. } | Command::RaiseLevel { .. } | Command::ChangeMember { .. } => {
                return Self::OtherNode;
            }
            Command::ReportCleaning { node, .. } if *node != from.get() => return Self::OtherNode,
            Command::Cast(_) => entry.principal == Principal::Voters,
            Command::Tick
            | Command::CompareTables
            | Command::ReportCleaning { .. }
            | Command::RecordCertificate { .. }
            | Command::JointKey(_)
            | Command::Decrypt { .. }
            | Command::Sign(_)
            | Command::SignVerdicts(_)
            | Command::PostQuantum(
                PostQuantumStep::Announce(_) | PostQuantumStep::SignList(_) | PostQuantumStep::Prove(..),
            ) => entry.principal == Principal::System,
            // Validators submit these again, and the ledger verifies them.
            Command::Signed { .. } => entry.request.is_none() && query::MeetingStatement::of(&entry.command).is_some(),
            Command::RegisterAgents(_)
            | Command::RemoveAgent { .. }
            | Command::ReplaceKey { .. }
            | Command::Report { .. }
            | Command::IssueToken { .. }
            | Command::GrantToken { .. }
            | Command::RevokeToken { .. }
            | Command::Propose { .. }
            | Command::RefuseProposal { .. }
            | Command::Step { .. }
            | Command::Act(_)
            | Command::FoundCommittee { .. }
            | Command::PostQuantum(PostQuantumStep::Start) => false,
        };
        if is_own { Self::Sender } else { Self::Client }
    }
}

impl Admission for AdmissionControl {
    fn admit(&self, from: NodeId, payload: &[u8], credential: &[u8]) -> Result<(), Decline> {
        // The sender tries again, and by then another node may lead.
        if self.has_lost_files() {
            return Err(Decline::Busy);
        }
        self.check_space()?;
        let entry = Entry::decode(payload).map_err(|error| {
            tracing::error!(
                target: targets::ADMISSION, %error,
                "cannot decode a command that another node forwarded; it may run a newer version"
            );
            Decline::Unreadable
        })?;
        self.check_sender(from, &entry, credential).inspect_err(|reason| {
            tracing::warn!(
                target: targets::ADMISSION, node = from.get(), %reason, kind = entry.command.kind(),
                "refused a command that this node may not forward"
            );
        })
    }

    fn doubts_learners(&self) -> bool {
        self.may_have_committee()
    }

    fn is_false(&self, payload: &[u8]) -> bool {
        let own = self.store.identity().incarnation;
        let is_other_restore = |entry: Entry| matches!(entry.command.proof(), EntryProof::DataFolder { incarnation } if incarnation != own);
        Entry::is_of_system(payload) && Entry::decode(payload).is_ok_and(is_other_restore)
    }

    fn may_lead(&self, node: NodeId) -> bool {
        !self.distrust.contains(node)
    }

    fn stamp_refused(&self) {
        self.timestamps_refused.fetch_add(1, Ordering::Relaxed);
    }
}
