//! Runs the node's validator with the key that the committee names, and starts it anew when that key changes (ADR 85).

use std::sync::Arc;
use std::time::Duration;

use aegis_committee::{CommitteeSeat, InProcess, Network, PbftSettings, SeatConfig, ValidatorObserver};
use aegis_crypto::{PublicKey, SecretKey};
use aegis_files::secret;
use aegis_ledger::query;
use aegis_raft::OwnPast;
use anyhow::{Context as _, Result, anyhow, bail};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::sync::watch;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

use super::observe::targets;
use super::outside;
use super::recorder::LeaderRecorder;
use super::replica::LedgerReplica;
use super::setup::NodeSetup;
use crate::validators::key_choice::{Committees, KeyChoice};
use crate::validators::seat_keys::{HeldKeys, SeatKeyFiles};

/// A node reads its key files at this interval, and whenever the committee has changed.
const READ_EVERY: Duration = Duration::from_secs(2);
/// The interval while the old committee certifies its last closings.
const HANDING_OVER: Duration = Duration::from_millis(100);

/// A node's seats: none, one, or in a trial (`aegis dev`) all seats of the committee.
pub(crate) struct NodeSeats {
    task: JoinHandle<Result<()>>,
    stop: CancellationToken,
}

impl NodeSeats {
    pub(super) fn start(setup: &NodeSetup, replica: &LedgerReplica) -> Result<Self> {
        let trial_keys = setup.config.committee.trial_keys.iter().map(|file| secret::read_key(file));
        let mut keeper = SeatKeeper {
            files: SeatKeyFiles::of(&setup.config),
            trial_keys: trial_keys.collect::<Result<_, _>>()?,
            setup: setup.clone(),
            replica: replica.clone(),
            seats: Vec::new(),
        };
        keeper.start_validators()?;
        let stop = CancellationToken::new();
        Ok(Self { task: tokio::spawn(keeper.run(stop.clone())), stop })
    }

    /// Completes when a validator fails.
    pub(super) async fn failed(&mut self) -> anyhow::Error {
        match (&mut self.task).await {
            Ok(ended) => ended.err().unwrap_or_else(|| anyhow!("the validator stopped unexpectedly")),
            Err(error) => error.into(),
        }
    }

    /// Stops the validators. Each first finishes the messages that its thread is handling.
    pub(super) async fn stop(self) -> Result<()> {
        self.stop.cancel();
        self.task.await?
    }
}

/// Returns true if the seat with this key may have signed something that it no longer knows.
pub(crate) fn has_forgotten(past: &OwnPast, seat: Option<PublicKey>) -> bool {
    matches!(past, OwnPast::SetBack(lost) if seat.is_some_and(|key| lost.includes_seat(&key.to_bytes())))
}

struct SeatKeeper {
    files: SeatKeyFiles,
    trial_keys: Vec<SecretKey>,
    setup: NodeSetup,
    replica: LedgerReplica,
    seats: Vec<CommitteeSeat>,
}

impl SeatKeeper {
    async fn run(mut self, stop: CancellationToken) -> Result<()> {
        let (mut past, mut level) = (self.replica.raft.own_past(), self.replica.progress.level.clone());
        let (mut epoch, mut read_at) = (self.newest_epoch()?, Instant::now());
        self.set_gate(&mut past).await?;
        loop {
            let (files, changed) = (self.files.clone(), Arc::clone(&self.replica.validators.committee_changed));
            let read = async move {
                sleep_until(read_at).await;
                outside::run(move || Ok(files.read())).await
            };
            tokio::select! {
                () = stop.cancelled() => return self.stop_validators().await,
                reason = failure(&mut self.seats) => bail!("the validator failed: {reason}"),
                Ok(()) = past.changed() => self.set_gate(&mut past).await?,
                Ok(()) = level.changed() => self.set_gate(&mut past).await?,
                () = changed.notified(), if read_at > Instant::now() => {
                    if self.newest_epoch()? != epoch {
                        read_at = Instant::now();
                    }
                }
                held = read, if self.trial_keys.is_empty() => {
                    epoch = self.newest_epoch()?;
                    let Some(present) = stop.run_until_cancelled(self.choose(held?)).await else { continue };
                    let (choice, present) = present?;
                    self.change_key(choice, &mut past).await?;
                    read_at = Instant::now() + if present == epoch { READ_EVERY } else { HANDING_OVER };
                }
            }
        }
    }

    fn newest_epoch(&self) -> Result<Option<u64>> {
        let newest = query::newest_committee(&self.replica.store.view(), &self.setup.genesis)?;
        if newest.is_some() {
            self.replica.admission.expect_committee();
        }
        Ok(newest.map(|it| it.epoch))
    }

    /// Marks the keys that were replaced. Also returns the epoch whose keys are needed.
    async fn choose(&self, mut held: HeldKeys) -> Result<(KeyChoice, Option<u64>)> {
        let LedgerReplica { store, comparisons, validators, .. } = &self.replica;
        // The view comes first: a node distrusts tables before it installs them.
        let committees = Committees::read(&store.view(), &self.setup.genesis)?;
        let choice = committees.choose(&held.keys, validators.key().as_ref());
        for replaced in choice.replaced.iter().filter(|it| !it.is_marked && comparisons.trusts_tables()) {
            let (files, key) = (self.files.clone(), replaced.key);
            held.faults.extend(outside::run(move || files.mark_replaced(key)).await.err());
        }
        validators.own.send_modify(|own| own.faults = held.faults.iter().map(|it| format!("{it:#}")).collect());
        Ok((choice, committees.epoch()))
    }

    async fn change_key(&mut self, choice: KeyChoice, past: &mut watch::Receiver<OwnPast>) -> Result<()> {
        let key = choice.key.as_ref().map(SecretKey::public);
        let is_other = key != self.replica.validators.key().map(|it| it.public());
        if is_other {
            self.stop_validators().await?;
        }
        self.replica.validators.own.send_modify(|own| own.choice = choice);
        if is_other {
            tracing::info!(target: targets::NODE, key = key.map(|it| it.kid().to_string()), "the node has changed the key for its seat");
            self.replica.raft.set_seat(key.map(|it| it.to_bytes()));
            self.set_gate(past).await?;
            self.start_validators()?;
        }
        Ok(())
    }

    /// Keeps the seat silent until the cluster's level is served, and the members have said that the node was not set back.
    /// If it was, only a new key can sign.
    async fn set_gate(&self, past: &mut watch::Receiver<OwnPast>) -> Result<()> {
        let (gate, validators) = (self.replica.comparisons.gate(), &self.replica.validators);
        let remembers = match &*past.borrow_and_update() {
            OwnPast::Unknown => false,
            known => !has_forgotten(known, validators.key().map(|it| it.public())),
        };
        let is_ready = remembers && self.replica.progress.level.borrow().is_served();
        spawn_blocking(move || gate.set_ready(is_ready)).await?;
        validators.wake();
        Ok(())
    }

    fn start_validators(&mut self) -> Result<()> {
        let (validators, is_trial) = (&self.replica.validators, !self.trial_keys.is_empty());
        let keys = Vec::from_iter(self.trial_keys.iter().cloned().chain(validators.key()));
        if keys.is_empty() {
            return Ok(());
        }
        self.replica.admission.expect_committee();
        let observer = |number| self.setup.observers.committee(is_trial.then_some(number));
        let links = Vec::from_iter(validators.inboxes().zip((1..).map(observer)));
        let networks = if is_trial {
            InProcess::of(links.clone()).into_iter().map(Network::Process).collect()
        } else {
            vec![Network::Nodes(self.replica.peers.clone())]
        };
        for ((key, (inbox, observer)), network) in keys.into_iter().zip(links).zip(networks) {
            let seat = CommitteeSeat::start(self.seat(key, network, observer), inbox);
            self.seats.push(seat.context("cannot start the validator")?);
        }
        validators.set_handles(self.seats.iter().map(CommitteeSeat::seat_handle).collect());
        Ok(())
    }

    async fn stop_validators(&mut self) -> Result<()> {
        self.replica.validators.set_handles(Vec::new());
        for seat in std::mem::take(&mut self.seats) {
            if let Some(reason) = seat.stop().await {
                bail!("the validator failed: {reason}");
            }
        }
        Ok(())
    }

    fn seat(&self, key: SecretKey, network: Network, observer: Arc<dyn ValidatorObserver>) -> SeatConfig {
        let (config, replica) = (&self.setup.config.committee, &self.replica);
        SeatConfig {
            genesis: Arc::clone(&self.setup.genesis),
            key,
            settings: PbftSettings {
                timeout_ms: config.timeout_ms,
                timeout_max_ms: config.timeout_ms_max,
                resend_ms: config.resend_ms,
                quiet_ms: config.quiet_ms,
            },
            delays: replica.delays.clone(),
            patience: Duration::from_millis(config.complaint_ms),
            clock_tolerance_ms: self.setup.config.raft.clock_tolerance_ms,
            distrust: Arc::clone(&replica.admission.distrust),
            store: replica.store.clone(),
            gate: replica.comparisons.gate(),
            network,
            fetcher: replica.fetcher.clone(),
            signatures: replica.validators.signatures(),
            recorder: Arc::new(LeaderRecorder::new(replica)),
            observer,
        }
    }
}

/// Completes when a validator fails. Returns the reason.
async fn failure(seats: &mut [CommitteeSeat]) -> String {
    let mut ends: FuturesUnordered<_> = seats.iter_mut().map(CommitteeSeat::ended).collect();
    while let Some(end) = ends.next().await {
        if let Some(reason) = end {
            return reason;
        }
    }
    std::future::pending().await
}
