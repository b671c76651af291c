//! Verifies incoming messages. Only a message with valid signatures and valid proofs becomes [`VerifiedFrame`], the
//! type that the replica accepts.
//!
//! The result depends only on the message and the committee, so messages can be verified on any number of threads. The
//! replica then decides what to do with a message.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_crypto::certificate::{Certificate, CertificateError, STATEMENT_DEPTH_MAX};
use aegis_crypto::{Committee, Digest, JsonLimits, SeatCount, SeatNo, Signatures, from_slice_strict};
use serde::Deserialize;
use thiserror::Error;

use crate::ids::{Scope, Sequence, View};
use crate::message::{Frame, Message, NewView, ViewChange};
use crate::normal_case::{Checkpoint, Commit, PrePrepare, Prepare};
use crate::proof::{QuorumProofError, StableCheckpoint, check_ascending, verify_one, verify_with};
use crate::settings::WINDOW;
use crate::value::{STATEMENT_BYTES_MAX, Value};

/// A message with valid signatures and valid proofs in its scope.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifiedFrame(pub(crate) VerifiedMessage, pub(crate) Scope);

impl VerifiedFrame {
    /// Wraps a message that this seat's own safety module has signed. Returns `None` for messages
    /// that a quorum signs.
    pub(crate) fn own(scope: Scope, message: Message) -> Option<Self> {
        let verified = match message {
            Message::PrePrepare(message) => VerifiedMessage::PrePrepare(message),
            Message::Prepare(message) => VerifiedMessage::Prepare(message),
            Message::Commit(message) => VerifiedMessage::Commit(message),
            Message::Checkpoint(message) => VerifiedMessage::Checkpoint(message),
            Message::ViewChange(message) => VerifiedMessage::ViewChange(message),
            Message::NewView(message) => VerifiedMessage::NewView(message),
            Message::Certificate(_) | Message::Stable(_) => return None,
        };
        Some(Self(verified, scope))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum VerifiedMessage {
    PrePrepare(Arc<PrePrepare>),
    Prepare(Prepare),
    Commit(Commit),
    Checkpoint(Checkpoint),
    ViewChange(Arc<ViewChange>),
    NewView(Arc<NewView>),
    Certificate(Arc<Certificate>),
    Stable(StableCheckpoint),
}

impl VerifiedMessage {
    /// The seat that signed the message, or `None` if a quorum signed it.
    pub(crate) fn signer(&self, seats: SeatCount) -> Option<SeatNo> {
        match self {
            Self::PrePrepare(message) => Some(seats.primary(message.view.0)),
            Self::Prepare(message) => Some(message.seat),
            Self::Commit(message) => Some(message.seat),
            Self::Checkpoint(message) => Some(message.seat),
            Self::ViewChange(message) => Some(message.seat),
            Self::NewView(message) => Some(seats.primary(message.view.0)),
            Self::Certificate(_) | Self::Stable(_) => None,
        }
    }
}

/// Why a message is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Invalid {
    #[error("the message is for {found}, but this committee has {expected}")]
    Scope { found: Box<Scope>, expected: Box<Scope> },
    #[error("a signer or its signature is invalid")]
    Signer(#[source] QuorumProofError),
    #[error("the stable checkpoint is invalid")]
    Stable(#[source] QuorumProofError),
    #[error("the proof that sequence {sequence} was prepared is invalid")]
    Prepared { sequence: Sequence, source: QuorumProofError },
    /// A view change contains a proof for a view or sequence number that is not allowed in it.
    #[error("the proof for sequence {sequence} of view {view} is out of range: {bound}")]
    Range {
        sequence: Sequence,
        view: View,
        /// The violated limit, e.g. `the sequence must be above 5`.
        bound: String,
    },
    #[error("the new view has {found} view changes, not {expected}")]
    ViewChanges { found: usize, expected: u8 },
    #[error("the view change of seat {seat} is for view {found}, not {expected}")]
    OtherView { seat: SeatNo, found: View, expected: View },
    #[error("the view change of seat {seat} is invalid")]
    ViewChange { seat: SeatNo, source: Box<Invalid> },
    /// If both numbers are equal, at least one proposed value differs.
    #[error("the proposals do not follow from the view changes: found {found}, expected {expected}")]
    Proposals { found: usize, expected: usize },
    #[error("the certificate is invalid")]
    Certificate(#[source] CertificateError),
    #[error("the statement is not about closing {sequence} of this cluster and incarnation")]
    Statement { sequence: Sequence },
}

/// The fields of a statement that name its cluster, incarnation and closing. A commit signs the certificate's payload,
/// which names the cluster and the incarnation only in the statement. So the verifier must check these fields.
/// Otherwise, a commit from before a restore would count for a new closing, or would look like evidence that its signer
/// contradicts itself.
#[derive(Deserialize)]
struct StatementScope {
    cluster: Digest,
    incarnation: String,
    ordinal: String,
}

#[derive(Clone, Debug)]
pub struct MessageVerifier {
    scope: Scope,
    committee: Arc<Committee>,
    signatures: Signatures,
}

impl MessageVerifier {
    /// Creates a verifier of the messages that the committee's seats sign in this scope.
    pub fn new(scope: Scope, committee: Arc<Committee>) -> Self {
        Self { scope, committee, signatures: Signatures::default() }
    }

    /// Adds a cache of verified signatures. It saves time because the signatures of commits appear again in
    /// certificates.
    #[must_use]
    pub fn with_signatures(mut self, signatures: Signatures) -> Self {
        self.signatures = signatures;
        self
    }

    /// Checks everything about a message that does not depend on the replica's state.
    pub fn verify(&self, frame: Frame) -> Result<VerifiedFrame, Invalid> {
        if frame.scope != self.scope {
            return Err(Invalid::Scope { found: Box::new(frame.scope), expected: Box::new(self.scope) });
        }
        let verified = match frame.message {
            Message::PrePrepare(message) => {
                self.pre_prepare(&message)?;
                VerifiedMessage::PrePrepare(message)
            }
            Message::Prepare(message) => {
                let digest = &message.digest;
                let signed = self.scope.prepare(message.view, message.sequence, digest);
                self.signer(message.seat, &signed, &message.signature)?;
                VerifiedMessage::Prepare(message)
            }
            Message::Commit(message) => {
                let statement = message.value.statement();
                let signed = self.scope.commit(message.view, message.sequence, statement);
                let (committee, signatures) = (&self.committee, &self.signatures);
                verify_with(committee, message.seat, &signed, &message.signature, signatures)
                    .map_err(Invalid::Signer)?;
                self.statement(message.sequence, statement)?;
                VerifiedMessage::Commit(message)
            }
            Message::Checkpoint(message) => {
                let signed = self.scope.note(&message.head).to_text();
                self.signer(message.seat, signed.as_bytes(), &message.signature)?;
                VerifiedMessage::Checkpoint(message)
            }
            Message::ViewChange(message) => {
                self.view_change(&message)?;
                VerifiedMessage::ViewChange(message)
            }
            Message::NewView(message) => {
                self.new_view(&message)?;
                VerifiedMessage::NewView(message)
            }
            Message::Certificate(envelope) => {
                let certificate = Certificate::parse(&envelope)
                    .and_then(|found| found.verify_with(&self.committee, &self.signatures))
                    .map_err(Invalid::Certificate)?;
                self.statement(Sequence(certificate.sequence()), certificate.statement())?;
                VerifiedMessage::Certificate(Arc::new(certificate))
            }
            Message::Stable(stable) => {
                stable.verify(&self.scope, &self.committee).map_err(Invalid::Stable)?;
                VerifiedMessage::Stable(stable)
            }
        };
        Ok(VerifiedFrame(verified, self.scope))
    }

    fn signer(&self, seat: SeatNo, signed: &[u8], signature: &crate::Signature) -> Result<(), Invalid> {
        verify_one(&self.committee, seat, signed, signature).map_err(Invalid::Signer)
    }

    /// Checks that a statement is about this closing of this cluster and incarnation. The replica
    /// compares the rest of the statement with the local ledger.
    fn statement(&self, sequence: Sequence, statement: &str) -> Result<(), Invalid> {
        let limits = JsonLimits { depth: STATEMENT_DEPTH_MAX, bytes: STATEMENT_BYTES_MAX };
        let named: Option<StatementScope> = from_slice_strict(statement.as_bytes(), limits).ok();
        let matches_scope = named.is_some_and(|named| {
            named.cluster == self.scope.cluster
                && named.incarnation == self.scope.incarnation.to_string()
                && named.ordinal == sequence.to_string()
        });
        if matches_scope { Ok(()) } else { Err(Invalid::Statement { sequence }) }
    }

    fn pre_prepare(&self, message: &PrePrepare) -> Result<(), Invalid> {
        let digest = message.value.full_digest();
        let signed = self.scope.pre_prepare(message.view, message.sequence, &digest);
        let primary = self.committee.seats().primary(message.view.0);
        self.signer(primary, &signed, &message.signature)
    }

    /// A view change is valid only if all its proofs are valid (OSDI '99, section 4.4).
    fn view_change(&self, message: &ViewChange) -> Result<(), Invalid> {
        let digest = self.scope.view_change_digest(message.view, message.stable.as_ref(), &message.prepared);
        let signed = Scope::view_change(&digest);
        self.signer(message.seat, &signed, &message.signature)?;
        if let Some(stable) = &message.stable {
            stable.verify(&self.scope, &self.committee).map_err(Invalid::Stable)?;
        }
        let mut above = message.stable.as_ref().map(|stable| stable.head().sequence);
        for proof in &message.prepared {
            let (sequence, view) = (proof.sequence(), proof.view());
            let range = |bound: String| Invalid::Range { sequence, view, bound };
            if above.is_some_and(|above| sequence <= above) {
                return Err(range(format!("the sequence must be above {}", above.unwrap_or_default())));
            }
            if view >= message.view {
                return Err(range(format!("the view must be below {}", message.view)));
            }
            proof.verify(&self.scope, &self.committee).map_err(|source| Invalid::Prepared { sequence, source })?;
            above = Some(sequence);
        }
        self.check_window(message)
    }

    /// Checks the sequence numbers of the proofs. An honest validator prepares nothing above its high watermark.
    fn check_window(&self, message: &ViewChange) -> Result<(), Invalid> {
        let (Some(first), Some(last)) = (message.prepared.first(), message.prepared.last()) else {
            return Ok(());
        };
        let low = match &message.stable {
            Some(stable) => stable.head().sequence.next(),
            // The message does not contain the sequence number at which the epoch starts. Counting from the first proof
            // is good enough, because this check only limits the number of proofs.
            None => first.sequence(),
        };
        let high = low.plus(WINDOW);
        if last.sequence() < high {
            return Ok(());
        }
        Err(Invalid::Range {
            sequence: last.sequence(),
            view: last.view(),
            bound: format!("the sequence must be below {high}"),
        })
    }

    /// Checks a new view. It must have a quorum of distinct, valid view changes to this view, and exactly the
    /// pre-prepares that follow from them. To check the pre-prepares, their values are computed again (set O in OSDI
    /// '99, section 4.4).
    fn new_view(&self, message: &NewView) -> Result<(), Invalid> {
        let quorum = self.committee.seats().quorum();
        if message.view_changes.len() != usize::from(quorum) {
            return Err(Invalid::ViewChanges { found: message.view_changes.len(), expected: quorum });
        }
        check_ascending(message.view_changes.iter().map(|change| change.seat)).map_err(Invalid::Signer)?;
        let digests: Vec<(Sequence, Digest)> =
            message.proposals.iter().map(|proposal| (proposal.sequence, proposal.value.digest())).collect();
        let digest = self.scope.new_view_digest(message.view, &message.view_changes, digests.iter().copied());
        let primary = self.committee.seats().primary(message.view.0);
        self.signer(primary, &Scope::new_view(&digest), &message.signature)?;
        for change in &message.view_changes {
            let seat = change.seat;
            if change.view != message.view {
                return Err(Invalid::OtherView { seat, found: change.view, expected: message.view });
            }
            self.view_change(change).map_err(|source| Invalid::ViewChange { seat, source: Box::new(source) })?;
        }
        let selected = selection(&message.view_changes);
        let expected = selected.iter().map(|(sequence, value)| (*sequence, value.full_digest()));
        let proposed = message.proposals.iter();
        if !expected.eq(proposed.map(|proposal| (proposal.sequence, proposal.value.full_digest()))) {
            return Err(Invalid::Proposals { found: digests.len(), expected: selected.len() });
        }
        message.proposals.iter().try_for_each(|proposal| {
            if proposal.view == message.view {
                self.pre_prepare(proposal)
            } else {
                Err(Invalid::OtherView { seat: primary, found: proposal.view, expected: message.view })
            }
        })
    }
}

/// Returns the newest stable checkpoint in the view changes. Its sequence number is min-s (OSDI
/// '99, section 4.4).
pub(crate) fn newest_stable(view_changes: &[Arc<ViewChange>]) -> Option<&StableCheckpoint> {
    view_changes.iter().filter_map(|change| change.stable.as_ref()).max_by_key(|stable| stable.head().sequence)
}

/// Computes the values with which a new view must start from a quorum of view changes (OSDI '99, section 4.4). Each
/// sequence number above the newest stable checkpoint for which a view change proves a prepared value gets the value
/// that was prepared in the highest view.
///
/// The paper fills the gaps with null requests. Here each sequence number belongs to a real closing, so a number
/// without a prepared value stays open, and the new primary proposes a value for it. This is safe: if a value had been
/// committed in an earlier view, every quorum would contain a seat that had prepared it.
pub(crate) fn selection(view_changes: &[Arc<ViewChange>]) -> BTreeMap<Sequence, Value> {
    let low = newest_stable(view_changes).map_or(Sequence(0), |stable| stable.head().sequence);
    let mut newest: BTreeMap<Sequence, (View, &Value)> = BTreeMap::new();
    let proofs = view_changes.iter().flat_map(|change| &change.prepared);
    for proof in proofs.filter(|proof| proof.sequence() > low) {
        let (view, value) = (proof.view(), proof.value());
        let entry = newest.entry(proof.sequence()).or_insert((view, value));
        if view > entry.0 {
            *entry = (view, value);
        }
    }
    newest.into_iter().map(|(sequence, (_, value))| (sequence, value.clone())).collect()
}

#[cfg(test)]
mod tests;
