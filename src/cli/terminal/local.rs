//! The interface to the node's own code.
//!
//! Commands are clients of a cluster. Running a node, issuing certificates and reading snapshots are
//! implemented in other crates, on which this one does not depend. The program passes them in as a [`Local`].

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use aegis_crypto::{Committee, Digest, SeatNo, SecretKey};
use aegis_ledger::{Genesis, SeatRecord};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use zeroize::Zeroizing;

use crate::terminal::failure::Failure;

/// Called once, when a node answers `/readyz` with 200. The function must not block.
pub type ReadyCallback = Box<dyn FnOnce() + Send>;

/// Converts a call of one of [`aegis_mcp::READ_TOOLS`] to the path and query of a request. The error says which argument
/// is wrong.
pub type ToolRequest = fn(&str, &Map<String, Value>) -> Result<String, String>;

/// The state of a node whose checks found no reason why it could not start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartOutlook {
    Ready,
    /// A process has the data folder open.
    Running,
    /// The data folder was not opened, since that would leave files in it which its owner cannot use.
    OtherOwner {
        uid: u32,
    },
}

/// Functions of the node that commands need.
pub trait Local: Sync {
    /// Checks a configuration file as `serve` does before it starts.
    ///
    /// # Errors
    /// With [`Exit::Negative`](crate::Exit::Negative), naming file, key and reason.
    fn check_config(&self, config: &Path) -> Result<(), Failure>;

    /// Checks a configuration file, and then opens and closes the node's data folder and ports.
    ///
    /// # Errors
    /// With [`Exit::Negative`](crate::Exit::Negative), saying what keeps the node from starting.
    fn check_start(&self, config: &Path) -> Result<StartOutlook, Failure>;

    /// Runs a node until SIGINT or SIGTERM. Further signals do not interrupt its shutdown.
    ///
    /// # Errors
    /// If it cannot start, or if it stopped because something failed.
    fn serve(&self, config: &Path, ready: ReadyCallback) -> Result<(), Failure>;

    /// Creates the certificate authority of a cluster. `key` is its private key, if it has one already.
    ///
    /// # Errors
    /// If no certificate can be made.
    fn new_authority(&self, cluster_id: Digest, key: Option<&str>) -> Result<Credential, Failure>;

    /// Creates a key for a node, and a certificate for connections to other nodes or for its API.
    ///
    /// # Errors
    /// If the authority cannot be read or has expired, or a host name is not valid in a certificate.
    fn issue_certificate(
        &self,
        authority: &Credential,
        node: u64,
        hosts: &[String],
        seen_by: SeenBy,
    ) -> Result<Credential, Failure>;

    /// Creates a node's empty data folder, which records the cluster, its incarnation and the node. A node never creates
    /// its own folder: if it lost its data, it must not vote again as if it had never voted.
    ///
    /// # Errors
    /// If the folder is not empty or cannot be created.
    fn create_store(
        &self,
        dir: &Path,
        cluster_id: Digest,
        node: u64,
        incarnation: u64,
    ) -> Result<(), Failure>;

    /// Reads a whole snapshot file and checks every byte of it.
    ///
    /// # Errors
    /// With [`Exit::Negative`](crate::Exit::Negative) if it is damaged.
    fn snapshot_status(&self, file: &Path) -> Result<SnapshotSummary, Failure>;

    /// Returns the members that a snapshot or the folder of a stopped node shows. Returns `None` for other files.
    ///
    /// # Errors
    /// If the file or the folder cannot be read.
    fn members_in(&self, path: &Path) -> Result<Option<Vec<SavedMember>>, Failure>;

    /// Creates the data folders of nodes from a snapshot, all with the same new incarnation. `nodes` are the nodes'
    /// configuration files, which name the data folders.
    ///
    /// # Errors
    /// If the snapshot is damaged or belongs to another cluster, or a data folder is not empty.
    fn restore(
        &self,
        input: &RestoreInput<'_>,
        nodes: &[PathBuf],
    ) -> Result<RestoreResult, Failure>;

    /// Decides everything that a restore changes, and writes it to the new file `plan`.
    ///
    /// # Errors
    /// If the snapshot is damaged or belongs to another cluster, or the file cannot be created.
    fn plan_restore(
        &self,
        input: &RestoreInput<'_>,
        genesis: &Genesis,
        plan: &Path,
    ) -> Result<RestoreResult, Failure>;

    /// Creates the data folder of one node from a snapshot and its plan.
    ///
    /// # Errors
    /// If the plan is for another snapshot or for other nodes, if it was used already, or if the data folder is not empty.
    fn follow_plan(&self, files: &PlannedFiles<'_>, node: &Path) -> Result<RestoreResult, Failure>;

    /// Returns the seat of this committee that signed both of two contradictory messages. Returns `None` if the messages
    /// prove no such thing.
    ///
    /// # Errors
    /// If the bytes are not evidence.
    fn convict(&self, committee: &Committee, evidence: &[u8]) -> Result<Option<SeatNo>, Failure>;

    /// How a node converts the calls of its tools for language models. `aegis mcp` accepts them too.
    fn tool_requests(&self) -> ToolRequest;
}

/// The peers that check a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeenBy {
    Nodes,
    /// Clients of the API, including browsers.
    Clients,
}

/// A certificate with its private key, both as PEM.
pub struct Credential {
    pub certificate: String,
    /// The private key (PKCS#8).
    pub key: Zeroizing<String>,
}

/// A summary of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SnapshotSummary {
    pub cluster_id: Digest,
    /// The incarnation of the cluster in which the snapshot was taken.
    pub incarnation: u64,
    /// The last log index that the snapshot reflects.
    pub index: u64,
    /// The size of the snapshot in bytes.
    pub bytes: u64,
    /// SHA-256 of the whole snapshot.
    pub digest: Digest,
    /// The number of records of each kind.
    pub records: BTreeMap<String, u64>,
    /// The nodes that the cluster had.
    pub members: Vec<SavedMember>,
    /// The committee's seats, if they differ from those in the genesis document.
    pub seats: Option<Vec<SeatRecord>>,
}

/// A member of a cluster in a snapshot, or in a restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedMember {
    /// The node's number.
    pub id: u64,
    pub name: String,
    /// Whether the node has a vote in Raft. A node without a vote only receives the log.
    pub voter: bool,
    pub peer_address: String,
    pub api_address: String,
}

/// Everything from which a restore makes the new incarnation.
#[derive(Clone, Copy)]
pub struct RestoreInput<'a> {
    pub snapshot: &'a Path,
    /// The members of the new incarnation.
    pub members: &'a [SavedMember],
    /// Newer data, if there is any: a stopped node's folder, a newer snapshot, or an export of the audit log. The restore
    /// repeats the revocations and the stricter rules that it shows.
    pub newer: Option<&'a Path>,
    /// A file with drafts, comments and shared state, from `aegis snapshot save`.
    pub drafts: Option<&'a Path>,
    /// An administrator's key. It signs the repeated commands if the cluster has a committee.
    pub administrator: Option<&'a SecretKey>,
    /// The number of earlier restores that are known.
    pub restores: u64,
}

/// The files from which one node of a planned restore gets its data.
#[derive(Clone, Copy)]
pub struct PlannedFiles<'a> {
    pub snapshot: &'a Path,
    /// The digest of the snapshot, which has been checked.
    pub digest: Digest,
    pub plan: &'a Path,
    pub drafts: Option<&'a Path>,
    /// The number of the last restore of this node, or 0.
    pub restores: u64,
}

/// The result of a restoration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreResult {
    /// The new incarnation of the cluster.
    pub incarnation: u64,
    /// The log index at which the new incarnation begins.
    pub index: u64,
    /// The data folders that were created.
    pub folders: Vec<PathBuf>,
    /// The revocations and stricter rules from after the snapshot that the restore has repeated.
    pub ended_again: Vec<String>,
    /// The changes from after the snapshot that people have to repeat.
    pub to_end_again: Vec<String>,
    /// The secret votes whose ballots are void, and which begin again.
    pub repeated_votes: Vec<String>,
    /// The proposals whose time for ballots, appeals or rulings has ended since the snapshot, each with an explanation.
    pub overdue: Vec<String>,
    /// Whether the cluster has signers, whose keys change.
    pub has_signers: bool,
    /// The first number of new proposals and tokens.
    pub numbers_from: u64,
    /// The number of restores, including this one.
    pub restores: u64,
    /// The number of restored drafts, threads and shared objects, or `None` without a file of drafts.
    pub drafts: Option<usize>,
}
