//! Actions that the protocol requests from its caller.

use std::sync::Arc;

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Digest, SeatNo};

use crate::draft::Draft;
use crate::evidence::Evidence;
use crate::ids::{Sequence, View};
use crate::message::Message;
use crate::normal_case::Head;
use crate::proof::StableCheckpoint;
use crate::safety::{Phase, UnsafeDraft};
use crate::value::Value;

/// An action for the caller of the protocol, which must carry out all actions in order.
#[derive(Clone, Debug)]
pub enum ReplicaEffect {
    /// Send a signed message.
    Send { to: To, message: Message },
    /// Decide whether this validator may accept a proposed value that differs from the value of the local ledger. The
    /// caller must return the decision as [`Input::Verdict`](crate::Input::Verdict).
    Judge {
        view: View,
        sequence: Sequence,
        value: Value,
        /// True if the value was prepared in an earlier view. The value may then be rejected only for a reason that
        /// every other validator would find too.
        locked: bool,
    },
    /// Record a certificate in the ledger: the committee has decided on a value.
    Decided(Arc<Certificate>),
    /// Publish a stable checkpoint.
    Stable(StableCheckpoint),
    /// Keep the proof that a validator signed contradicting messages.
    Evidence(Box<Evidence>),
    /// Alert the operators: a quorum signed another head than this seat has. Either the local ledger or the ledgers of
    /// the quorum do not match the decisions.
    Diverged {
        /// The head of this seat.
        mine: Head,
        /// The head that a quorum signed.
        theirs: Head,
    },
    /// Alert the operators: the safety module refused to sign a draft, because the draft contradicts what this seat has
    /// signed before.
    Refused(Box<Draft>, UnsafeDraft),
    /// Log and count a step of the protocol.
    Note(ProtocolStep),
}

/// The recipients of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum To {
    /// Every other validator.
    All,
    Seat(SeatNo),
}

/// A step of the protocol, for logs and metrics.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtocolStep {
    /// This seat has reached a phase for a sequence number.
    Reached {
        sequence: Sequence,
        /// `PrePrepare` if this seat accepted the proposed value, `Prepare` if the value is prepared.
        phase: Phase,
    },
    /// This seat requests a view change.
    ChangingView { view: View, reason: ViewChangeReason },
    /// This seat has entered a view.
    Entered(View),
    /// This seat rejected a proposed value that differs from the value of its ledger.
    Disagreed {
        view: View,
        sequence: Sequence,
        /// Digest of the proposed value.
        proposed: Digest,
    },
}

/// Why a seat requests a view change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewChangeReason {
    /// A closing was not decided in time.
    Timeout(Sequence),
    /// The new view did not start in time.
    NewViewTimeout,
    /// The primary signed contradicting messages.
    Equivocation,
    /// The primary takes too long to propose values.
    Slow,
    /// f + 1 other seats request a view change. At least one of them is honest.
    Joined,
}
