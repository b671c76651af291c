//! Submits the writes of clients to the log.

use std::sync::{Arc, LazyLock};

use aegis_api::{Credential, SubmitError};
use aegis_committee::{BallotForwarder, BallotForwarderConfig};
use aegis_ledger::{Answer, Entry, LogIndex, ReceivedBallot};
use aegis_raft::{Decline, RaftNode, RaftSubmitError};
use bytes::Bytes;
use jiff::Timestamp;
use tokio::runtime::Handle;

use super::retry::{BUSY_RETRY, LEADER_RETRY};
use crate::admission::AdmissionControl;
use crate::comparison::Comparisons;
use crate::leaderless;
use crate::observe::targets;
use crate::observe::traces::Traces;
use crate::received::ReceivedEntries;
use crate::replica::LedgerReplica;
use crate::setup::NodeSetup;

pub(crate) struct Writes {
    raft: Arc<RaftNode>,
    admission: Arc<AdmissionControl>,
    comparisons: Arc<Comparisons>,
    /// Sends ballots to the validators. It starts once there may be a committee.
    forwarder: LazyLock<BallotForwarder, Box<dyn FnOnce() -> BallotForwarder + Send>>,
    received: Arc<ReceivedEntries>,
    traces: Option<Arc<Traces>>,
}

impl Writes {
    pub(crate) fn start(setup: &NodeSetup, replica: &LedgerReplica) -> Self {
        let (observers, seat_number) = (setup.observers.clone(), setup.config.committee.is_trial().then_some(1));
        let (node, peers, kept) = (replica.raft.id(), replica.peers.clone(), Arc::clone(&replica.fetcher.kept));
        let (inboxes, runtime) = (replica.validators.inboxes().collect(), Handle::current());
        let start = move || {
            let (_core, observer) = (runtime.enter(), observers.committee(seat_number));
            BallotForwarder::start(BallotForwarderConfig { node, peers, inboxes, kept, observer })
        };
        let writes = Self {
            raft: Arc::clone(&replica.raft),
            admission: Arc::clone(&replica.admission),
            comparisons: Arc::clone(&replica.comparisons),
            forwarder: LazyLock::new(Box::new(start)),
            received: Arc::clone(&replica.received),
            traces: setup.traces.clone(),
        };
        // Its metrics must be there before the first ballot.
        writes.forwarder();
        writes
    }

    fn forwarder(&self) -> Option<&BallotForwarder> {
        self.admission.may_have_committee().then(|| &*self.forwarder)
    }

    pub(super) async fn submit(&self, entry: Entry, credential: Credential) -> Result<(LogIndex, Answer), SubmitError> {
        self.check_can_write()?;
        let is_held = self.forwarder().is_some_and(|forwarder| forwarder.forward_statement(&entry.command));
        let replicated = self.replicate(entry.encode().into(), Bytes::from_owner(credential)).await;
        replicated.map_err(|error| if is_held { SubmitError::Held(Box::new(error)) } else { error })
    }

    pub(super) fn needs_hints(&self) -> bool {
        self.received.needs_hints()
    }

    pub(super) async fn cast(&self, ballots: Vec<ReceivedBallot>) -> Result<Answer, SubmitError> {
        self.check_can_write()?;
        let (entry, signed) = Entry::casting(ballots);
        let encoded = Bytes::from(match signed.iter().map(|signed| signed.hint()).collect() {
            Some(hints) if self.needs_hints() => entry.encode_with_hints(hints),
            _ => entry.encode(),
        });
        // The validators get the ballots whatever the leader does, so the leader cannot suppress any.
        let forwarded = self.forwarder().map(|forwarder| {
            let leaves = signed.iter().map(|signed| signed.leaf()).collect();
            forwarder.forward(encoded.clone(), leaves)
        });
        self.received.add(encoded.clone(), signed);
        let replicated = self.replicate(encoded, Bytes::new()).await;
        match (replicated.map(|(_, answer)| answer), forwarded) {
            // The validators have the ballots, and submit them to the next leader.
            (Err(error), Some(_)) => Err(SubmitError::Held(Box::new(error))),
            (Ok(answer), Some(Some(forwarded))) if self.needs_hints() => {
                forwarded.answered();
                Ok(answer)
            }
            (result, _) => result,
        }
    }

    fn check_can_write(&self) -> Result<(), SubmitError> {
        if self.comparisons.fork(&self.raft).is_some() {
            return Err(SubmitError::Forked);
        }
        if let Some(index) = self.raft.unreadable() {
            return Err(SubmitError::Leaderless { detail: leaderless::left_raft(index), retry_after: LEADER_RETRY });
        }
        if self.admission.has_lost_files() {
            return Err(SubmitError::FilesLost);
        }
        // Only the leader checks its free space: a follower has to store everything that the leader accepts.
        if self.raft.is_leader() { self.admission.check_space().map_err(to_submit_error) } else { Ok(()) }
    }

    async fn replicate(&self, encoded: Bytes, credential: Bytes) -> Result<(LogIndex, Answer), SubmitError> {
        if let Some(traces) = &self.traces {
            traces.submitted(&encoded);
        }
        let committed = self.raft.submit_for(encoded, credential).await.map_err(|error| self.failure(error))?;
        Answer::decode(&committed.answer).map(|answer| (LogIndex(committed.position.index), answer)).map_err(|error| {
            tracing::error!(
                target: targets::BACKEND, %error,
                "cannot decode the leader's answer to a write"
            );
            SubmitError::Unknown
        })
    }

    /// Returns the answer with which the ledger would refuse an encoded entry.
    pub(super) async fn refusal(&self, payload: Bytes) -> Option<Answer> {
        let refused = self.raft.refusal(payload).await?;
        // If the answer does not decode, the entry is submitted to the log as usual.
        Answer::decode(&refused.answer).ok()
    }

    fn failure(&self, error: RaftSubmitError) -> SubmitError {
        match error {
            RaftSubmitError::Busy { .. } => SubmitError::Busy { retry_after: BUSY_RETRY },
            RaftSubmitError::NoLeader { .. } => self.no_leader(),
            RaftSubmitError::Declined(decline) => to_submit_error(decline),
            RaftSubmitError::Stopping => SubmitError::Stopping,
            RaftSubmitError::Unknown { .. } => SubmitError::Unknown,
            RaftSubmitError::TooLarge { bytes, bytes_max } => {
                // This is unexpected, since the API limits request bodies to far less.
                tracing::error!(
                    target: targets::BACKEND, bytes, bytes_max,
                    "an entry is too large for the log"
                );
                SubmitError::Unknown
            }
        }
    }

    fn no_leader(&self) -> SubmitError {
        let retry_after = LEADER_RETRY;
        match self.raft.status().leaderless {
            Some(leaderless) => {
                SubmitError::Leaderless { detail: leaderless::describe(&leaderless, Timestamp::now()), retry_after }
            }
            None => SubmitError::NoLeader { retry_after },
        }
    }
}

/// Converts a refusal by the admission control of this node or the leader into the error that clients get.
fn to_submit_error(decline: Decline) -> SubmitError {
    match decline {
        Decline::Busy => SubmitError::Busy { retry_after: BUSY_RETRY },
        Decline::LowSpace { free_bytes, floor_bytes } => SubmitError::LowSpace { free_bytes, floor_bytes },
        Decline::Unauthorized => SubmitError::Unauthorized,
        // The leader is too old to read the command. A retry succeeds once it is upgraded, or another node leads.
        Decline::Unreadable => SubmitError::NoLeader { retry_after: LEADER_RETRY },
    }
}
