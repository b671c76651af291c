//! Submits certificates, missing ballots and messages for secret votes to the replicated ledger.

use aegis_ledger::{Ballot, Command, HeadSignature, LedgerTime, OmittedBallot, Ordinal};
use aegis_peers::NodeId;
use futures::future::BoxFuture;
use thiserror::Error;

use crate::backdating::CommitReport;
use crate::leader::leader_monitor::LeaderReport;

/// Why a command was not recorded.
#[derive(Debug, Error)]
pub enum RecordError {
    /// There was no leader, or no room in its queue. The caller can try again.
    #[error("the command was not accepted: {0}")]
    NotAccepted(String),
    /// This node itself has too many pending commands, so the leader is not to blame.
    #[error("this node is busy")]
    Busy,
    /// The ledger rejected the command, for example because the certificate does not match the
    /// closing.
    #[error("the ledger rejected the command: {0}")]
    Refused(String),
}

/// Submits commands to the cluster's leader.
pub trait Recorder: Send + Sync {
    /// Records the certificate of a closing. If the certificate contests the closing, `omitted` has the omitted ballots
    /// that this validator knows. Returns `Ok` if the closing already has a certificate.
    fn record(
        &self,
        ordinal: Ordinal,
        envelope: String,
        omitted: Vec<OmittedBallot>,
    ) -> BoxFuture<'static, Result<(), RecordError>>;

    /// Records up to [`BATCH_MAX`](aegis_ledger::BATCH_MAX) signatures of heads of verdicts.
    fn sign_verdicts(&self, signatures: Vec<HeadSignature>) -> BoxFuture<'static, Result<(), RecordError>>;

    /// What this node knows about its leader.
    fn leader(&self) -> LeaderReport;

    /// The node that this one takes for the leader, which can be itself.
    fn leading_node(&self) -> Option<NodeId>;

    /// The time on this node's clock.
    fn now(&self) -> LedgerTime;

    /// The commit index that a leader has last confirmed.
    fn commit_report(&self) -> Option<CommitReport>;

    /// Tells the node that a quorum of seats has signed another history than it has. This method must not block.
    fn contradicted(&self);

    /// Returns true if a majority of the nodes currently follows the leader.
    fn is_led(&self) -> BoxFuture<'static, bool>;

    /// Submits ballots again. `Ok` means only that the leader accepted them: the ledger shows whether each ballot
    /// counts.
    fn cast(&self, ballots: Vec<Ballot>) -> BoxFuture<'static, Result<(), RecordError>>;

    /// Submits what the seat contributes to a joint key or to a decryption, or a member's statement for a meeting.
    /// `Ok` means that this node's ledger has applied the command.
    fn contribute(&self, contribution: Command) -> BoxFuture<'static, Result<(), RecordError>>;
}
