//! Compares this node's tables with those of the other nodes, and decides whether its seat may sign (ADR 32).
//!
//! A node trusts tables that it has computed from the log or that an operator has restored. A snapshot from the leader
//! can contain anything, so the node trusts it only if f + 1 seats have signed its digest. Nodes hash their tables at
//! certain log entries, and answer each other's questions about these digests.
//!
//! | module | job |
//! | --- | --- |
//! | `record` | what the node remembers on disk |
//! | `history` | keeps the node from giving up its history, and silences it if a quorum has another |
//! | `hashing` | computes digests in the background |
//! | `survey` | asks the other nodes, and answers them |
//! | `snapshots` | decides about a snapshot from the leader |
//! | `retention` | keeps the entries in the log that too few seats have |
//! | `lag` | finds out whether a quorum of seats has gone on without this node |
//! | `review` | draws the conclusions from each comparison, and starts the daily one |
//! | `findings` | the alarms and the complaints that follow |

mod findings;
mod hashing;
mod history;
mod lag;
mod record;
mod retention;
mod review;
mod snapshots;
mod survey;

use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use aegis_answers::node::Alarm;
use aegis_committee::{Leader, SigningGate};
use aegis_crypto::Digest;
use aegis_crypto::claims::TablesClaims;
use aegis_ledger::{ArchiveError, Command, Entry, Genesis, Principal};
use aegis_locks::Mutex;
use aegis_peers::Peers;
use aegis_storage::Store;
use anyhow::Result;
use bytes::Bytes;
use tokio::sync::{Notify, watch};

use self::findings::Findings;
use self::hashing::HashQueue;
pub(crate) use self::history::Fork;
pub use self::record::has_trusted_tables;
use self::record::{TrustRecord, TrustedFacts};
pub(crate) use self::retention::SeatRetention;
pub(crate) use self::review::Reviewer;
pub(crate) use self::snapshots::SnapshotCheck;
pub(crate) use self::survey::TABLES;
use crate::validators::validator_links::ValidatorLinks;

/// The state that all parts of this module share.
pub(crate) struct Comparisons {
    store: Store,
    genesis: Arc<Genesis>,
    peers: Peers,
    validators: ValidatorLinks,
    gate: Arc<SigningGate>,
    /// The record as it is on disk.
    record: watch::Sender<TrustRecord>,
    /// Locked while the record changes.
    saving: Mutex<()>,
    /// Locked while a snapshot is installed, and while the node judges its tables.
    tables: Arc<tokio::sync::Mutex<()>>,
    queue: HashQueue,
    /// Notified when a quorum of seats has signed another history.
    contradicted: Notify,
    findings: Mutex<Findings>,
    applied_by_quorum: AtomicU64,
}

impl Comparisons {
    pub(super) fn open(
        store: Store,
        genesis: Arc<Genesis>,
        peers: Peers,
        validators: ValidatorLinks,
    ) -> Result<Arc<Self>> {
        let record = TrustRecord::read(&store)?;
        Ok(Arc::new(Self {
            store,
            genesis,
            peers,
            validators,
            gate: Arc::new(SigningGate::new(record.signs_from())),
            record: watch::Sender::new(record),
            saving: Mutex::default(),
            tables: Arc::default(),
            queue: HashQueue::default(),
            contradicted: Notify::new(),
            findings: Mutex::default(),
            applied_by_quorum: AtomicU64::default(),
        }))
    }

    pub(crate) fn gate(&self) -> Arc<SigningGate> {
        Arc::clone(&self.gate)
    }

    pub(crate) fn trusts_tables(&self) -> bool {
        self.record.borrow().is_trusted()
    }

    pub(crate) fn alarms(&self) -> Vec<Alarm> {
        self.findings.lock().alarms()
    }

    /// Returns true if f + 1 seats have other tables than this leader has, or has sent.
    pub(crate) fn has_wrong_tables(&self, leader: Leader) -> bool {
        self.findings.lock().has_wrong_tables(leader)
    }

    /// Changes the record on disk, and then lets the change take effect. Blocks.
    fn update(&self, change: impl FnOnce(&mut TrustRecord)) -> Result<()> {
        let _saving = self.saving.lock();
        let mut record = self.record.borrow().clone();
        let signed_from = record.signs_from();
        change(&mut record);
        record.save(&self.store)?;
        if record.signs_from() != signed_from {
            self.gate.set(record.signs_from());
            self.validators.wake();
        }
        self.record.send_replace(record);
        Ok(())
    }

    /// Returns what the node knows from the last tables that it has trusted.
    fn trusted_facts(&self) -> Result<TrustedFacts, ArchiveError> {
        // The view comes first: the record has a doubt before unconfirmed tables are installed.
        let view = self.store.view();
        let doubt = self.record.borrow().doubt.clone();
        match doubt {
            Some(doubt) => Ok(doubt.facts),
            None => TrustedFacts::of(&view, &self.genesis),
        }
    }

    fn claims(&self, index: u64, digest: Digest, confirmed: bool) -> TablesClaims {
        let identity = self.store.identity();
        TablesClaims { aud: identity.cluster_id, incarnation: identity.incarnation, index, digest, confirmed }
    }
}

/// Returns the log entry at which all nodes hash their tables.
fn comparison_entry() -> Bytes {
    let entry = Entry { principal: Principal::System, request: None, command: Command::CompareTables };
    entry.encode().into()
}
