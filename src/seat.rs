//! The node's seats in the committee: their configuration and their access to the ledger.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use aegis_cli::secret;
use aegis_committee::{
    CommitteeSeat, DistrustedNodes, InProcess, Leader, LeaderReport, Network, PbftSettings,
    RecordError, Recorder, SeatHandle, ValidatorObserver,
};
use aegis_config::Config;
use aegis_crypto::SecretKey;
use aegis_ledger::{
    Answer, Ballot, Command, Entry, Genesis, LedgerTime, OmittedBallot, Ordinal, Principal,
};
use aegis_peers::Peers;
use aegis_raft::{Clock, RaftMemberRole, RaftNode, RaftSubmitError};
use aegis_storage::Store;
use anyhow::{Context as _, Result, bail};
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt as _, StreamExt as _};
use tokio::sync::watch;

use crate::admission::AdmissionControl;
use crate::comparison::Comparisons;
use crate::machine::ValidatorLinks;
use crate::observe::Observers;

/// What is needed to start the seats.
pub(crate) struct SeatParts<'a> {
    pub(crate) config: &'a Config,
    pub(crate) genesis: Arc<Genesis>,
    pub(crate) store: Store,
    pub(crate) peers: Peers,
    pub(crate) leader: LeaderWatch,
    pub(crate) distrust: Arc<DistrustedNodes>,
    pub(crate) validators: ValidatorLinks,
    pub(crate) observers: &'a Observers,
}

/// Starts the validators of a node that has seats.
pub(crate) fn start_seats(parts: &SeatParts<'_>) -> Result<NodeSeats> {
    let is_trial = parts.config.committee.is_trial();
    let keys = parts.config.committee.keys().iter();
    let links: Vec<_> = (1..)
        .zip(parts.validators.inboxes())
        .map(|(number, inbox)| {
            let observer = parts.observers.committee(is_trial.then_some(number));
            (inbox, observer)
        })
        .collect();
    let networks = if is_trial {
        let validators = InProcess::of(links.clone()).into_iter();
        validators.map(Network::Process).collect()
    } else {
        vec![Network::Nodes(parts.peers.clone())]
    };
    let seats = keys
        .zip(links)
        .zip(networks)
        .map(|((key, (inbox, observer)), network)| {
            let seat = parts.seat(key, network, observer)?;
            CommitteeSeat::start(seat, inbox).context("cannot start the validator")
        })
        .collect::<Result<_>>()?;
    Ok(NodeSeats { seats, is_trial })
}

impl SeatParts<'_> {
    fn seat(
        &self,
        path: &Path,
        network: Network,
        observer: Arc<dyn ValidatorObserver>,
    ) -> Result<aegis_committee::SeatConfig> {
        let config = &self.config.committee;
        let pem = secret::read(path)?;
        let key = SecretKey::from_pem(&pem)
            .with_context(|| format!("{} is not the private key of a seat", path.display()))?;
        let recorder = LeaderRecorder(self.leader.clone());
        Ok(aegis_committee::SeatConfig {
            genesis: Arc::clone(&self.genesis),
            key,
            settings: PbftSettings {
                timeout_ms: config.timeout_ms,
                timeout_max_ms: config.timeout_ms_max,
                resend_ms: config.resend_ms,
                quiet_ms: config.quiet_ms,
            },
            patience: Duration::from_millis(config.complaint_ms),
            distrust: Arc::clone(&self.distrust),
            store: self.store.clone(),
            gate: self.leader.comparisons.gate(),
            network,
            signatures: self.validators.signatures.clone(),
            recorder: Arc::new(recorder),
            observer,
        })
    }
}

/// A node's seats: none, one, or in a trial (`aegis dev`) all seats of the committee.
#[derive(Default)]
pub(crate) struct NodeSeats {
    seats: Vec<CommitteeSeat>,
    is_trial: bool,
}

impl NodeSeats {
    /// Returns handles to the validators for the rest of the node.
    pub(crate) fn seat_handles(&self) -> Vec<SeatHandle> {
        self.seats.iter().map(CommitteeSeat::seat_handle).collect()
    }

    /// Returns the validator that receives messages from other nodes. There is none in a trial,
    /// where a single process has all seats.
    pub(crate) fn handle_for_nodes(&self) -> Option<SeatHandle> {
        match self.seats.as_slice() {
            [seat] if !self.is_trial => Some(seat.seat_handle()),
            _ => None,
        }
    }

    /// Completes when a validator fails. Returns the reason.
    pub(crate) async fn failed(&mut self) -> String {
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
    pub(crate) async fn stop(self) -> Result<()> {
        for seat in self.seats {
            if let Some(reason) = seat.stop().await {
                bail!("the validator failed: {reason}");
            }
        }
        Ok(())
    }
}

/// Maximum number of committed entries that a node may still have to apply while it judges its
/// leader by its own ledger.
const BEHIND_MAX: u64 = 64;

/// Lets a validator write certificates and ballots to the ledger through the leader, and watch that
/// leader.
struct LeaderRecorder(LeaderWatch);

/// The data from which a validator judges this node's leader.
#[derive(Clone)]
pub(crate) struct LeaderWatch {
    pub(crate) raft: Arc<RaftNode>,
    /// The time of the ledger's next automatic step, such as the end of a vote.
    pub(crate) due: watch::Receiver<Option<LedgerTime>>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) admission: Arc<AdmissionControl>,
    pub(crate) comparisons: Arc<Comparisons>,
}

impl LeaderRecorder {
    fn submit(
        &self,
        principal: Principal,
        command: Command,
    ) -> BoxFuture<'static, Result<(), RecordError>> {
        let raft = Arc::clone(&self.0.raft);
        let entry = Entry {
            principal,
            request: None,
            command,
        };
        async move {
            let not_recorded = |error: String| RecordError::NotAccepted(error);
            let committed =
                raft.submit(entry.encode().into())
                    .await
                    .map_err(|error| match error {
                        RaftSubmitError::Busy { .. } => RecordError::Busy,
                        error => not_recorded(error.to_string()),
                    })?;
            let answer = Answer::decode(&committed.answer)
                .map_err(|error| not_recorded(error.to_string()))?;
            match answer.outcome {
                Ok(_) => Ok(()),
                Err(refusal) => Err(RecordError::Refused(refusal.to_string())),
            }
        }
        .boxed()
    }
}

impl Recorder for LeaderRecorder {
    fn record(
        &self,
        ordinal: Ordinal,
        envelope: String,
        omitted: Vec<OmittedBallot>,
    ) -> BoxFuture<'static, Result<(), RecordError>> {
        let command = Command::RecordCertificate {
            ordinal,
            envelope,
            omitted,
        };
        self.submit(Principal::System, command)
    }

    fn leader(&self) -> LeaderReport {
        let LeaderWatch {
            raft,
            due,
            clock,
            admission,
            comparisons,
        } = &self.0;
        let status = raft.status();
        let committed = status.committed_index.unwrap_or(0);
        let is_behind = committed.saturating_sub(status.applied_index.unwrap_or(0)) > BEHIND_MAX;
        let leader = status
            .leader
            .filter(|leader| *leader != status.id && !is_behind);
        let due = due.borrow().map(|due| due.0);
        let now = LedgerTime(clock.now_ms());
        let voters = status.members.iter();
        let leader = leader.map(|leader| Leader {
            node: leader.get(),
            term: status.term,
        });
        LeaderReport {
            leader,
            has_wrong_tables: leader.is_some_and(|leader| comparisons.has_wrong_tables(leader)),
            is_behind,
            now,
            overdue: due.filter(|due| *due < now.0),
            stamps_refused: admission.timestamps_refused(),
            voters: voters
                .filter(|member| member.role == RaftMemberRole::Voter)
                .count(),
        }
    }

    fn is_led(&self) -> BoxFuture<'static, bool> {
        let raft = Arc::clone(&self.0.raft);
        async move { raft.read_barrier().await.is_ok() }.boxed()
    }

    fn cast(&self, ballots: Vec<Ballot>) -> BoxFuture<'static, Result<(), RecordError>> {
        self.submit(Principal::Voters, Command::Cast(ballots))
    }

    fn contribute(&self, contribution: Command) -> BoxFuture<'static, Result<(), RecordError>> {
        let submission = self.submit(Principal::System, contribution);
        let raft = Arc::clone(&self.0.raft);
        async move {
            submission.await?;
            let applied = raft.read_barrier().await;
            applied.map_err(|error| RecordError::NotAccepted(error.to_string()))?;
            Ok(())
        }
        .boxed()
    }
}
