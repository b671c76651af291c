//! The state of one sequence number.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Digest, SeatNo};

use super::Request;
use crate::ids::MonotonicTime;
use crate::normal_case::{Commit, PrePrepare, Prepare};
use crate::proof::PreparedProof;

#[derive(Clone, Debug, Default)]
pub(super) struct Slot {
    /// The closing in the local ledger.
    pub(super) request: Option<Request>,
    /// Time at which the closing entered the pipeline, to measure the delay of the primary's pre-prepare.
    pub(super) timed_since: Option<MonotonicTime>,
    /// Time at which this seat last proposed the closing, as the primary.
    pub(super) proposed_at: Option<MonotonicTime>,
    /// The primary's pre-prepare in the current view.
    pub(super) proposal: Option<SlotProposal>,
    /// The first prepare of each backup in the current view.
    pub(super) prepares: BTreeMap<SeatNo, Prepare>,
    /// Proof from the newest view in which this seat has prepared a value.
    pub(super) prepared: Option<Arc<PreparedProof>>,
    /// The commit of each seat from its newest view.
    pub(super) commits: BTreeMap<SeatNo, Commit>,
    pub(super) decided: Option<SlotDecision>,
    /// The value whose certificate the ledger has recorded.
    pub(super) recorded: Option<Digest>,
    /// What the safety module was asked to sign in the current view.
    pub(super) proposing: bool,
    pub(super) preparing: bool,
    pub(super) committing: bool,
    /// Time by which the value must be decided.
    pub(super) deadline: Option<MonotonicTime>,
}

/// The primary's pre-prepare in the current view.
#[derive(Clone, Debug)]
pub(super) struct SlotProposal {
    pub(super) message: Arc<PrePrepare>,
    /// True if the value was prepared in an earlier view.
    pub(super) locked: bool,
    pub(super) state: ProposalState,
}

/// This validator's decision about the value that the primary proposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProposalState {
    /// The validator waits for its ledger to have the closing, or for its own objection to be withdrawn.
    Waiting,
    /// The validator has asked its caller to judge the proposed value.
    Judged,
    Accepted,
    Refused,
}

/// A decision that this replica reached, or that another validator proved.
#[derive(Clone, Debug)]
pub(super) struct SlotDecision {
    pub(super) certificate: Arc<Certificate>,
    pub(super) digest: Digest,
    pub(super) at: MonotonicTime,
}

impl Slot {
    /// The digest of the decided value, if it is known.
    pub(super) fn decided_digest(&self) -> Option<Digest> {
        self.recorded.or_else(|| self.decided.as_ref().map(|decided| decided.digest))
    }

    /// Returns true if the ledger has the closing and there is no decision yet.
    pub(super) fn is_undecided(&self) -> bool {
        self.request.is_some() && self.decided_digest().is_none()
    }

    /// Returns true if the closing is undecided, and this seat has no objection to it.
    pub(super) fn awaits_decision(&self) -> bool {
        self.decided_digest().is_none() && self.request.as_ref().is_some_and(|request| !request.has_objection)
    }

    /// Drops the state of a view that ends. Prepared and committed values are kept.
    pub(super) fn leave_view(&mut self) {
        self.proposal = None;
        self.prepares.clear();
        (self.proposing, self.preparing, self.committing) = (false, false, false);
        self.deadline = None;
    }
}
