//! The interface for the metrics of a validator.

use std::time::Duration;

use aegis_crypto::SeatNo;
use aegis_pbft::{Phase, ReplicaStatus, Sequence, ViewChangeReason};
use aegis_words::words;

use crate::distrust::LeaderFault;

words! {
    /// Why a message was dropped.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Dropped {
        /// The sending node has exceeded its limits.
        Flood = "flood",
        /// The message cannot be decoded.
        Malformed = "malformed",
        /// The message is for another cluster, incarnation or epoch.
        OtherScope = "other_scope",
        /// The message has an invalid signature or proof.
        Invalid = "invalid",
        /// The queue of messages to send was full, for example because a node does not accept any.
        Unsent = "unsent",
    }
}

/// Records the metrics of a validator. Its methods run on the validator's thread, so they must not
/// block.
pub trait ValidatorObserver: Send + Sync {
    fn dropped(&self, why: Dropped, count: u64);
    /// Receives the validator's status each time its thread has handled its inbox.
    fn reports_status(&self, status: &ReplicaStatus);
    /// A phase was reached this long after the ledger had the closing.
    fn reached(&self, closing: Sequence, phase: Phase, after: Duration);
    /// A closing was decided this long after the ledger had it.
    fn decided(&self, closing: Sequence, after: Duration);
    /// A certificate was recorded this long after the ledger had the closing.
    fn recorded(&self, after: Duration);
    /// The validator requests a view change.
    fn changes_view(&self, reason: ViewChangeReason);
    /// A validator signed two contradicting messages.
    fn evidence(&self, seat: SeatNo);
    /// A result that the primary proposed was rejected, because this field differs from the local ledger.
    fn disagrees(&self, primary: SeatNo, field: &str);
    /// A recount of the ballots does not confirm a closing of the local ledger.
    fn miscounted(&self);
    /// A quorum has signed another state of the audit log than this node has.
    fn diverged(&self);
    /// The safety module refused to sign.
    fn refused_to_sign(&self);
    /// This many ballots are held, because the ledger has neither stored them nor rejected them for good.
    fn holds(&self, ballots: usize);
    /// Ballots that the ledger lacked were submitted again.
    fn resubmitted(&self, ballots: usize);
    /// A validator objects to a closing that omits a ballot.
    fn objected(&self, seat: SeatNo);
    /// A validator complains about the leader.
    fn complained(&self, seat: SeatNo, fault: LeaderFault);
    /// The number of nodes that this node does not accept as leader.
    fn distrusts(&self, nodes: usize);
    /// Enough validators object to a closing to contest it.
    fn contested(&self);
}
