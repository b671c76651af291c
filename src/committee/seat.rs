//! Starts and stops the validator of a node's seat.

use std::convert::Infallible;
use std::io;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use aegis_crypto::{PublicKey, SeatNo, SecretKey, Signatures};
use aegis_ledger::Genesis;
use aegis_pbft::PbftSettings;
use aegis_peers::{ErrorChain, FrameStream, Peer};
use aegis_storage::{CommitteeReadError, Store};
use futures::StreamExt as _;
use futures::future::{self, Either, try_join};
use futures::stream::FuturesUnordered;
use thiserror::Error;
use tokio::runtime::Handle;
use tokio::sync::{oneshot, watch};

use crate::ballots::fetch::Fetcher;
use crate::delays::SeatDelays;
use crate::disk::{Arrangement, SafetyDisk};
use crate::distrust::DistrustedNodes;
use crate::error::ValidatorError;
use crate::gate::SigningGate;
use crate::inbox::Inbox;
use crate::network::{MESSAGES, NOTICES, Network};
use crate::observer::ValidatorObserver;
use crate::outbox::Outbox;
use crate::presence::{PresenceChallenge, SeatPresence};
use crate::record::Recorder;
use crate::secret::{HeldContributions, SeatLedger, SeatSecrets, SecretVoting};
use crate::service;
use crate::status::ValidatorStatus;
use crate::sums::SealedSums;
use crate::validator::{NodeContext, ValidatorLoop};
use crate::verdicts::VerdictSigner;
use crate::verdicts::collector::SignatureCollector;

/// The configuration of a seat.
pub struct SeatConfig {
    pub genesis: Arc<Genesis>,
    pub key: SecretKey,
    pub settings: PbftSettings,
    pub delays: Arc<dyn SeatDelays>,
    /// How long a leader may take for a task that it should do at once, before the validator complains.
    pub patience: Duration,
    /// The largest allowed difference between the clocks of honest nodes.
    pub clock_tolerance_ms: u64,
    /// The nodes that may not lead.
    pub distrust: Arc<DistrustedNodes>,
    pub store: Store,
    pub gate: Arc<SigningGate>,
    pub network: Network,
    pub fetcher: Fetcher,
    /// A cache of verified signatures.
    pub signatures: Signatures,
    /// Submits certificates and ballots to the ledger.
    pub recorder: Arc<dyn Recorder>,
    /// Records the metrics.
    pub observer: Arc<dyn ValidatorObserver>,
}

/// Why a validator cannot be started.
#[derive(Debug, Error)]
pub enum ValidatorStartError {
    #[error("cannot start the validator's thread")]
    Thread(#[source] io::Error),
    #[error("the validator cannot read its records")]
    Records(#[from] CommitteeReadError),
    /// The store has the records of another arrangement of seats. They may show what this key has already signed, and
    /// the validator would not find them, so it could sign a contradiction.
    #[error(
        "the data folder has the records of {found}, but the configuration is for {expected}; \
         restore the old configuration, or use a new data folder and a new key"
    )]
    Arrangement { found: Arrangement, expected: Arrangement },
}

/// The results of the validator's thread, and of the tasks for secret votes and verdicts.
type SeatEnds = FuturesUnordered<oneshot::Receiver<Result<(), ValidatorError>>>;

/// A running validator.
pub struct CommitteeSeat {
    key: SecretKey,
    inbox: Arc<Inbox>,
    observer: Arc<dyn ValidatorObserver>,
    status: watch::Receiver<Option<ValidatorStatus>>,
    ends: SeatEnds,
    /// Stops these tasks when it is dropped.
    stop: oneshot::Sender<Infallible>,
    disk: SafetyDisk,
}

/// A handle to a running validator, for the rest of the node.
#[derive(Clone)]
pub struct SeatHandle {
    key: SecretKey,
    inbox: Arc<Inbox>,
    observer: Arc<dyn ValidatorObserver>,
    status: watch::Receiver<Option<ValidatorStatus>>,
    disk: SafetyDisk,
}

impl CommitteeSeat {
    /// Starts the validator's thread. Messages are sent on the current tokio runtime.
    /// Fails if the thread cannot be started, or if the store has the records of another arrangement of seats.
    ///
    /// # Panics
    /// Panics outside a tokio runtime.
    pub fn start(config: SeatConfig, inbox: Arc<Inbox>) -> Result<Self, ValidatorStartError> {
        let runtime = Handle::current();
        let (published, status) = watch::channel(None);
        let (end, validator_ended) = oneshot::channel();
        let (end_of_tasks, tasks_ended) = oneshot::channel();
        let (stop, stopped) = oneshot::channel();
        let disk = match &config.network {
            Network::Nodes(_) => SafetyDisk::of_one(config.store.clone()),
            Network::Process(_) => SafetyDisk::of_several(config.store.clone(), &config.key.public()),
        };
        if let Some(found) = disk.other_arrangement()? {
            return Err(ValidatorStartError::Arrangement { found, expected: disk.arrangement() });
        }
        inbox.open();
        let observer = Arc::clone(&config.observer);
        let sums = Arc::new(SealedSums::default());
        let ledger = SeatLedger {
            genesis: Arc::clone(&config.genesis),
            store: config.store.clone(),
            gate: Arc::clone(&config.gate),
            sums: Arc::clone(&sums),
            clock_tolerance_ms: config.clock_tolerance_ms,
        };
        let secrets = SeatSecrets { key: config.key.clone(), disk: disk.clone() };
        let recorder = Arc::clone(&config.recorder);
        let contributions = Arc::new(HeldContributions::default());
        let held = Arc::clone(&contributions);
        let collector = SignatureCollector::default();
        let verdict_signer = Arc::new(VerdictSigner {
            ledger: ledger.clone(),
            key: config.key.clone(),
            disk: disk.clone(),
            signatures: config.signatures.clone(),
            recorder: Arc::clone(&recorder),
            inbox: Arc::clone(&inbox),
            collector: collector.clone(),
        });
        let secret_voting = SecretVoting::new(ledger, secrets, recorder, Arc::clone(&inbox), held);
        let outbox = |method| {
            let observer = Arc::clone(&observer);
            Outbox::new(method, config.network.clone(), runtime.clone(), observer)
        };
        let (of_secret_votes, of_verdicts) = (outbox(NOTICES), outbox(NOTICES));
        let context = NodeContext {
            genesis: config.genesis,
            key: config.key.clone(),
            settings: config.settings,
            delays: config.delays,
            patience: config.patience,
            clock_tolerance_ms: config.clock_tolerance_ms,
            distrust: config.distrust,
            store: config.store,
            gate: config.gate,
            signatures: config.signatures,
            recorder: config.recorder,
            observer: config.observer,
            inbox: Arc::clone(&inbox),
            contributions,
            collector,
            sums,
            fetcher: config.fetcher,
            outbox: outbox(MESSAGES),
            notices: outbox(NOTICES),
            disk: disk.clone(),
            runtime: runtime.clone(),
            published,
        };
        thread::Builder::new()
            .name("validator".to_owned())
            .spawn(move || {
                // Sending fails only if nobody waits for the end of the validator any more.
                let _ = end.send(ValidatorLoop::new(context).and_then(ValidatorLoop::run));
            })
            .map_err(ValidatorStartError::Thread)?;
        runtime.spawn(async move {
            let work = Box::pin(try_join(secret_voting.run(of_secret_votes), verdict_signer.run(of_verdicts)));
            let end = match future::select(work, stopped).await {
                Either::Left((Err(error), _)) => Err(error),
                Either::Right(_) => Ok(()),
            };
            // Sending fails only if nobody waits for the end of the seat any more.
            let _ = end_of_tasks.send(end);
        });
        Ok(Self {
            key: config.key,
            inbox,
            observer,
            status,
            ends: [validator_ended, tasks_ended].into_iter().collect(),
            stop,
            disk,
        })
    }

    pub fn seat_handle(&self) -> SeatHandle {
        SeatHandle {
            key: self.key.clone(),
            inbox: Arc::clone(&self.inbox),
            observer: Arc::clone(&self.observer),
            status: self.status.clone(),
            disk: self.disk.clone(),
        }
    }

    /// Completes when the validator has ended. Returns the error if the validator failed.
    pub async fn ended(&mut self) -> Option<String> {
        failure(&mut self.ends).await
    }

    /// Stops the validator after its current batch of messages. Returns the error if the validator failed.
    pub async fn stop(self) -> Option<String> {
        let Self { inbox, stop, mut ends, .. } = self;
        inbox.stop();
        drop(stop);
        failure(&mut ends).await
    }
}

/// Waits until a part of the seat fails, or until all have ended.
async fn failure(ends: &mut SeatEnds) -> Option<String> {
    while let Some(end) = ends.next().await {
        match end {
            Ok(Ok(())) => {}
            Ok(Err(error)) => return Some(ErrorChain(&error).to_string()),
            Err(_) => return Some("the validator panicked".to_owned()),
        }
    }
    None
}

impl SeatHandle {
    /// Receives the protocol messages of another validator.
    pub fn receive(&self, from: Peer, input: FrameStream) -> FrameStream {
        self.receive_with(from, input, Inbox::push)
    }

    /// Receives the notices of a node.
    pub fn receive_notices(&self, from: Peer, input: FrameStream) -> FrameStream {
        self.receive_with(from, input, Inbox::push_notice)
    }

    fn receive_with(&self, from: Peer, input: FrameStream, push: service::Push) -> FrameStream {
        let (inbox, observer) = (Arc::clone(&self.inbox), Arc::clone(&self.observer));
        service::receive(from.node_id, input, push, inbox, observer)
    }

    /// The validator's status; `None` if its key has no seat in the epoch.
    pub fn status(&self) -> Option<ValidatorStatus> {
        self.status.borrow().clone()
    }

    /// Returns the seat's key, if the validator would sign a result now.
    pub fn signing_key(&self) -> Option<PublicKey> {
        self.status.borrow().as_ref().map(|_| self.key.public())
    }

    /// Returns `None` unless the validator would sign a result now.
    pub fn prove_presence(&self, challenge: &PresenceChallenge) -> Option<SeatPresence> {
        self.status().map(|own| challenge.answer(&self.key, own.epoch, own.status.view.0))
    }

    /// Helps a seat that has missed a view change. A backup in an old view sends nothing, so only its proof shows that.
    pub fn notice_presence(&self, seat: SeatNo, presence: &SeatPresence) {
        if self.status().is_some_and(|own| own.epoch == presence.epoch && own.status.view.0 > presence.view) {
            self.inbox.seat_is_behind(seat);
        }
    }

    /// The saved evidence, each piece encoded.
    pub fn evidence(&self) -> Result<Vec<Vec<u8>>, CommitteeReadError> {
        self.disk.evidence()
    }
}
