//! Starts and stops the node's seats in the committee.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use aegis_committee::{
    CommitteeSeat, DistrustedNodes, InProcess, Network, PbftSettings, SeatHandle, ValidatorObserver,
};
use aegis_crypto::PublicKey;
use aegis_raft::OwnPast;
use anyhow::{Context as _, Result, bail};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::task::spawn_blocking;

use super::recorder::LeaderRecorder;
use super::replica::LedgerReplica;
use super::setup::{NodeSetup, read_seat_key};
use super::validator_links::ValidatorLinks;

/// A node's seats: none, one, or in a trial (`aegis dev`) all seats of the committee.
#[derive(Default)]
pub(crate) struct NodeSeats {
    seats: Vec<CommitteeSeat>,
    is_trial: bool,
}

impl NodeSeats {
    /// Starts a validator for each seat of the node.
    pub(super) fn start(setup: &NodeSetup, replica: &LedgerReplica) -> Result<Self> {
        let Some(validators) = &replica.validators else {
            return Ok(Self::default());
        };
        let distrust = replica.admission.distrust.as_ref();
        let parts =
            SeatParts { setup, replica, validators, distrust: distrust.context("a seat belongs to a committee")? };
        let is_trial = setup.config.committee.is_trial();
        let keys = setup.config.committee.keys().iter();
        let links: Vec<_> = (1..)
            .zip(validators.inboxes())
            .map(|(number, inbox)| {
                let observer = setup.observers.committee(is_trial.then_some(number));
                (inbox, observer)
            })
            .collect();
        let networks = if is_trial {
            let validators = InProcess::of(links.clone()).into_iter();
            validators.map(Network::Process).collect()
        } else {
            vec![Network::Nodes(replica.peers.clone())]
        };
        let seats = keys
            .zip(links)
            .zip(networks)
            .map(|((key, (inbox, observer)), network)| {
                let seat = parts.seat(key, network, observer)?;
                CommitteeSeat::start(seat, inbox).context("cannot start the validator")
            })
            .collect::<Result<_>>()?;
        Ok(Self { seats, is_trial })
    }

    /// Returns handles to the validators for the rest of the node.
    pub(super) fn seat_handles(&self) -> Vec<SeatHandle> {
        self.seats.iter().map(CommitteeSeat::seat_handle).collect()
    }

    /// Returns the validator that receives messages from other nodes. There is none in a trial,
    /// where a single process has all seats.
    pub(super) fn handle_for_nodes(&self) -> Option<SeatHandle> {
        match self.seats.as_slice() {
            [seat] if !self.is_trial => Some(seat.seat_handle()),
            _ => None,
        }
    }

    /// Completes when a validator fails. Returns the reason.
    pub(super) async fn failed(&mut self) -> String {
        let ends = self.seats.iter_mut().map(CommitteeSeat::ended);
        let mut ends: FuturesUnordered<_> = ends.collect();
        while let Some(end) = ends.next().await {
            if let Some(reason) = end {
                return reason;
            }
        }
        std::future::pending().await
    }

    /// Stops the validators. Each first finishes the messages that its thread is handling.
    pub(super) async fn stop(self) -> Result<()> {
        for seat in self.seats {
            if let Some(reason) = seat.stop().await {
                bail!("the validator failed: {reason}");
            }
        }
        Ok(())
    }
}

/// Keeps the seat silent until the members have said that the node was not set back. If it was, only a new key can sign.
pub(super) fn guard_memory(replica: &LedgerReplica) -> impl Future<Output = ()> + use<> {
    let (mut past, seat) = (replica.raft.own_past(), replica.seat);
    let (gate, validators) = (replica.comparisons.gate(), replica.validators.clone());
    async move {
        loop {
            let remembers = match &*past.borrow_and_update() {
                OwnPast::Unknown => false,
                known => !has_forgotten(known, seat),
            };
            let gate = Arc::clone(&gate);
            spawn_blocking(move || gate.set_remembers(remembers)).await.expect("setting a value does not panic");
            validators.iter().for_each(ValidatorLinks::wake);
            if past.changed().await.is_err() {
                return;
            }
        }
    }
}

/// Returns true if the seat with this key may have signed something that it no longer knows.
pub(crate) fn has_forgotten(past: &OwnPast, seat: Option<PublicKey>) -> bool {
    matches!(past, OwnPast::SetBack(lost) if seat.is_some_and(|key| lost.includes_seat(&key.to_bytes())))
}

/// The parts that all seats of a node share.
struct SeatParts<'a> {
    setup: &'a NodeSetup,
    replica: &'a LedgerReplica,
    validators: &'a ValidatorLinks,
    distrust: &'a Arc<DistrustedNodes>,
}

impl SeatParts<'_> {
    fn seat(
        &self,
        path: &Path,
        network: Network,
        observer: Arc<dyn ValidatorObserver>,
    ) -> Result<aegis_committee::SeatConfig> {
        let config = &self.setup.config.committee;
        Ok(aegis_committee::SeatConfig {
            genesis: Arc::clone(&self.setup.genesis),
            key: read_seat_key(path)?,
            settings: PbftSettings {
                timeout_ms: config.timeout_ms,
                timeout_max_ms: config.timeout_ms_max,
                resend_ms: config.resend_ms,
                quiet_ms: config.quiet_ms,
            },
            delays: self.replica.delays.clone(),
            patience: Duration::from_millis(config.complaint_ms),
            clock_tolerance_ms: self.setup.config.raft.clock_tolerance_ms,
            distrust: Arc::clone(self.distrust),
            store: self.replica.store.clone(),
            gate: self.replica.comparisons.gate(),
            network,
            fetcher: self.replica.fetcher.clone(),
            signatures: self.validators.signatures.clone(),
            recorder: Arc::new(LeaderRecorder::new(self.replica)),
            observer,
        })
    }
}
