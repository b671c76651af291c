//! Submits the writes of clients to the log.

use std::sync::Arc;

use aegis_api::SubmitError;
use aegis_committee::{BallotForwarder, BallotForwarderConfig};
use aegis_ledger::{Answer, Command, Entry};
use aegis_raft::{Decline, RaftNode, RaftSubmitError};
use bytes::Bytes;
use jiff::Timestamp;

use super::retry::{BUSY_RETRY, LEADER_RETRY};
use crate::node::admission::AdmissionControl;
use crate::node::leaderless;
use crate::node::replica::LedgerReplica;
use crate::node::setup::NodeSetup;
use crate::node::validator_links::ValidatorLinks;
use crate::observe::targets;
use crate::observe::traces::Traces;

pub(crate) struct Writes {
    raft: Arc<RaftNode>,
    admission: Arc<AdmissionControl>,
    /// Sends ballots to the validators, if there may be a committee.
    forwarder: Option<BallotForwarder>,
    traces: Option<Arc<Traces>>,
}

impl Writes {
    /// Starts the task that sends ballots to the validators. It ends when this value is dropped.
    pub(crate) fn start(setup: &NodeSetup, replica: &LedgerReplica) -> Self {
        let forwarder = replica.admission.may_have_committee().then(|| {
            let validators = replica.validators.iter();
            let seat_number = setup.config.committee.is_trial().then_some(1);
            BallotForwarder::start(BallotForwarderConfig {
                node: replica.raft.id(),
                peers: replica.peers.clone(),
                inboxes: validators.flat_map(ValidatorLinks::inboxes).collect(),
                observer: setup.observers.committee(seat_number),
            })
        });
        Self {
            raft: Arc::clone(&replica.raft),
            admission: Arc::clone(&replica.admission),
            forwarder,
            traces: setup.traces.clone(),
        }
    }

    pub(super) async fn submit(&self, entry: Entry) -> Result<Answer, SubmitError> {
        // Only the leader checks its free space: a follower has to store everything that the leader accepts.
        if self.raft.is_leader() {
            self.admission.check_space().map_err(to_submit_error)?;
        }
        let is_cast = matches!(entry.command, Command::Cast(_));
        let encoded = Bytes::from(entry.encode());
        if let Some(traces) = &self.traces {
            traces.submitted(&encoded);
        }
        // The validators get ballots before the leader does, so the leader cannot suppress any.
        let forwarder = self.forwarder.as_ref().filter(|_| is_cast);
        if let Some(forwarder) = forwarder {
            forwarder.forward(encoded.clone());
        }
        let committed = self.raft.submit(encoded).await;
        let committed = committed.map_err(|error| self.failure(error));
        let committed = committed.map_err(|error| match forwarder {
            // The validators have the ballot, and submit it to the next leader.
            Some(_) => SubmitError::Held(Box::new(error)),
            None => error,
        })?;
        Answer::decode(&committed.answer).map_err(|error| {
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
            RaftSubmitError::Busy { .. } => SubmitError::Busy {
                retry_after: BUSY_RETRY,
            },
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
            Some(leaderless) => SubmitError::Leaderless {
                detail: leaderless::describe(&leaderless, Timestamp::now()),
                retry_after,
            },
            None => SubmitError::NoLeader { retry_after },
        }
    }
}

/// Converts a refusal by the admission control of this node or the leader into the error that clients get.
fn to_submit_error(decline: Decline) -> SubmitError {
    match decline {
        Decline::Busy => SubmitError::Busy {
            retry_after: BUSY_RETRY,
        },
        Decline::LowSpace {
            free_bytes,
            floor_bytes,
        } => SubmitError::LowSpace {
            free_bytes,
            floor_bytes,
        },
        // The leader is too old to read the command. A retry succeeds once it is upgraded, or another node leads.
        Decline::Unreadable => SubmitError::NoLeader {
            retry_after: LEADER_RETRY,
        },
    }
}
