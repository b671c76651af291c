//! A node's copy of the ledger, and the Raft node that keeps it current.

use std::sync::Arc;
use std::time::Duration;

use aegis_api::CallerCheck;
use aegis_committee::{DistrustedNodes, Fetcher};
use aegis_config::RaftConfig;
use aegis_drafting::Drafting;
use aegis_ledger::query;
use aegis_peers::Peers;
use aegis_raft::{Clock, RaftNode, RaftParts, RaftSettings, SystemClock};
use aegis_storage::Store;
use anyhow::{Context, Result};

use super::admission::AdmissionControl;
use super::backup_progress::{BackupProgress, NodeRetention};
use super::comparison::{Comparisons, SeatRetention, SnapshotCheck};
use super::conduct::NodeConduct;
use super::connections::Connections;
use super::drafts;
use super::machine::{LedgerMachine, LedgerProgress};
use super::preparer::Preparer;
use super::received::ReceivedEntries;
use super::setup::NodeSetup;
use crate::disk::cleaning_failure::CleaningFailure;
use crate::validators::delays::Delays;
use crate::validators::key_choice::{Committees, KeyChoice};
use crate::validators::seat_keys::SeatKeyFiles;
use crate::validators::validator_links::ValidatorLinks;

#[derive(Clone)]
pub(crate) struct LedgerReplica {
    pub(super) raft: Arc<RaftNode>,
    pub(super) store: Store,
    pub(super) peers: Peers,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) admission: Arc<AdmissionControl>,
    pub(super) comparisons: Arc<Comparisons>,
    pub(super) progress: LedgerProgress,
    pub(super) received: Arc<ReceivedEntries>,
    pub(super) fetcher: Fetcher,
    pub(super) drafting: Arc<Drafting>,
    pub(super) backups: Arc<BackupProgress>,
    pub(super) cleaning: CleaningFailure,
    pub(super) delays: Arc<Delays>,
    pub(super) validators: ValidatorLinks,
}

impl LedgerReplica {
    /// Starts Raft, which loads the ledger.
    pub(super) async fn start(
        setup: &NodeSetup,
        store: Store,
        connections: &Connections,
        conduct: &dyn NodeConduct,
    ) -> Result<Self> {
        let config = &setup.config;
        let peers = conduct.peers(connections.peers.clone());
        let validators = validator_links(setup, &store)?;
        let received = Arc::new(ReceivedEntries::default());
        let preparer = Preparer::new(Arc::clone(&received));
        let clock: Arc<dyn Clock> = Arc::new(SystemClock);
        let admission = Arc::new(admission_control(setup, &store, &validators)?);
        let comparisons =
            Comparisons::open(store.clone(), Arc::clone(&setup.genesis), peers.clone(), validators.clone())
                .context("cannot read whether this node trusts its tables")?;
        let (machine, progress) = LedgerMachine::new(
            Arc::clone(&setup.genesis),
            config.known_level(),
            validators.clone(),
            Arc::clone(&comparisons),
            preparer,
            setup.observers.ledger(),
            setup.traces.clone(),
        );
        let backups = Arc::new(BackupProgress::open(store.clone()));
        let raft = RaftNode::start(RaftParts {
            settings: raft_settings(&config.raft),
            store: store.clone(),
            peers: peers.clone(),
            roster: Arc::clone(&connections.roster),
            machine: Box::new(machine),
            admission: conduct.admission(admission.clone()),
            guard: Arc::new(SnapshotCheck(Arc::clone(&comparisons))),
            retention: Arc::new(NodeRetention(SeatRetention(Arc::clone(&comparisons)), Arc::clone(&backups))),
            clock: Arc::clone(&clock),
            observer: setup.observers.raft(),
            seat: validators.key().map(|key| key.public().to_bytes()),
        });
        let raft = Arc::new(raft.await.context("cannot start Raft")?);
        let fetcher =
            Fetcher { node: raft.id(), peers: peers.clone(), kept: Arc::default(), requested: Arc::default() };
        Ok(Self {
            drafting: drafts::open(&raft, &store, &peers, &progress),
            raft,
            store,
            peers,
            clock,
            admission,
            comparisons,
            progress,
            received,
            fetcher,
            backups,
            cleaning: CleaningFailure::default(),
            delays: setup.observers.delays(),
            validators,
        })
    }
}

fn validator_links(setup: &NodeSetup, store: &Store) -> Result<ValidatorLinks> {
    let committee = &setup.config.committee;
    if committee.is_trial() {
        return Ok(ValidatorLinks::new(committee.trial_keys.len(), KeyChoice::default()));
    }
    let files = SeatKeyFiles::of(&setup.config);
    files.check()?;
    let committees =
        Committees::read(&store.view(), &setup.genesis).context("cannot read the committee from the data folder")?;
    Ok(ValidatorLinks::new(1, committees.choose(&files.read().keys, None)))
}

fn admission_control(setup: &NodeSetup, store: &Store, validators: &ValidatorLinks) -> Result<AdmissionControl> {
    let (config, genesis) = (&setup.config, &setup.genesis);
    let floor_bytes = u64::from(config.storage.free_floor_mib) << 20;
    let distrust = DistrustedNodes::open(store.clone()).context("cannot read which nodes may not lead")?;
    let callers = CallerCheck::new(Arc::clone(genesis), config.cluster.admin_token_sha256, validators.signatures());
    let admission = AdmissionControl::new(store.clone(), floor_bytes, callers, Arc::new(distrust));
    if query::newest_committee(&store.view(), genesis)?.is_some() {
        admission.expect_committee();
    }
    Ok(admission)
}

fn raft_settings(config: &RaftConfig) -> RaftSettings {
    let ms = Duration::from_millis;
    RaftSettings {
        heartbeat_interval: ms(config.heartbeat_ms),
        election_timeout_min: ms(config.election_timeout_ms_min),
        election_timeout_max: ms(config.election_timeout_ms_max),
        replication_timeout: ms(config.replication_timeout_ms),
        snapshot_every: config.snapshot_every,
        log_kept: config.log_kept,
        log_kept_bytes: u64::from(config.log_kept_mib) << 20,
        snapshot_timeout: ms(config.snapshot_timeout_ms),
        clock_tolerance: ms(config.clock_tolerance_ms),
        submit_deadline: ms(config.submit_deadline_ms),
        read_deadline: ms(config.read_deadline_ms),
        proposals_max: config.proposals_max,
        transfer_lag_max: config.transfer_lag_max,
        promote_lag_max: config.promote_lag_max,
    }
}
