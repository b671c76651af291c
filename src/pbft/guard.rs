//! The safety module. It checks each message, writes it to disk, and then signs it. The key is not accessible in any
//! other way.

use std::sync::Arc;

use aegis_crypto::{Committee, SecretKey, Signatures};
use thiserror::Error;

use crate::draft::Draft;
use crate::ids::{Scope, Sequence, View};
use crate::message::{Message, NewView, ViewChange};
use crate::normal_case::{Checkpoint, Commit, PrePrepare, Prepare};
use crate::safety::{Safety, SafetyRestoreError, SafetyWrite, UnsafeDraft};
use crate::signature::Signature;
use crate::value::Value;

/// The storage of the safety module.
pub trait Disk {
    type Error: std::error::Error;

    /// Writes either all changes or none. When this method returns, the changes must survive a power loss.
    /// After an error it is unknown whether the changes were written. The safety module then signs nothing any more.
    fn write(&mut self, changes: Vec<SafetyWrite>) -> Result<(), Self::Error>;

    /// Learns of a draft that is on disk, before its signature leaves the safety module. Simulations record it as a
    /// [`GuardStep`](crate::GuardStep).
    fn accepted(&mut self, _safety: &Safety, _draft: &Draft) {}
}

/// A validator's key, protected by the rules of [`Safety`].
#[derive(Debug)]
pub struct Guard<D> {
    key: SecretKey,
    pub(crate) signatures: Signatures,
    safety: Safety,
    disk: D,
    failed: bool,
}

/// Why the safety module cannot be opened.
#[derive(Debug, Error)]
pub enum GuardOpenError<E: std::error::Error> {
    #[error("the key has no seat in the committee of epoch {epoch}")]
    NoSeat { epoch: u64 },
    #[error("the records of what this seat has signed are invalid")]
    Restore(#[from] SafetyRestoreError),
    #[error("the safety module cannot write to disk")]
    Disk(#[source] E),
    #[error("the safety module signs nothing any more, because an earlier write failed")]
    Failed,
}

/// Why the safety module cannot sign.
#[derive(Debug, Error)]
pub enum GuardSignError<E: std::error::Error> {
    /// The write failed. It is unknown which records reached the disk, so nothing is signed any more.
    #[error("the safety module cannot write to disk")]
    Disk(#[source] E),
    #[error("the safety module signs nothing any more, because an earlier write failed")]
    Failed,
}

/// The result of a draft.
#[derive(Debug)]
pub enum SignOutcome {
    /// The signed message. The caller may send it, and must pass it to the replica as its own.
    Signed(Message),
    /// The draft only records that a view has started or that a checkpoint is stable. The record is on disk, and there
    /// is no message to send.
    Kept,
    /// Nothing was signed, because the draft contradicts what this seat has signed before.
    Refused(Draft, UnsafeDraft),
}

impl<D: Disk> Guard<D> {
    /// Opens the safety module of the seat that has this key. `records` holds what the seat has
    /// signed so far.
    /// Fails if the key has no seat, if the records are invalid, or if the first write fails.
    pub fn open(
        key: SecretKey,
        scope: Scope,
        committee: Arc<Committee>,
        records: &[(Vec<u8>, Vec<u8>)],
        mut disk: D,
    ) -> Result<Self, GuardOpenError<D::Error>> {
        let me = committee.seat_of(&key.public()).ok_or(GuardOpenError::NoSeat { epoch: scope.epoch })?;
        let (safety, changes) = Safety::restore(me, scope, committee, records)?;
        if !changes.is_empty() {
            disk.write(changes).map_err(GuardOpenError::Disk)?;
        }
        // The process may have ended right after it had written this.
        if let Some(new_view) = safety.entered().cloned() {
            disk.accepted(&safety, &Draft::Enter { new_view });
        }
        Ok(Self { key, signatures: Signatures::default(), safety, disk, failed: false })
    }

    /// What this seat has signed so far.
    pub const fn safety(&self) -> &Safety {
        &self.safety
    }

    /// Checks the drafts in order, saves all that are safe in one write, and signs them.
    /// Fails if this write or an earlier one failed.
    pub fn sign(&mut self, drafts: Vec<Draft>) -> Result<Vec<SignOutcome>, GuardSignError<D::Error>> {
        if self.failed {
            return Err(GuardSignError::Failed);
        }
        let mut changes = Vec::new();
        let mut reviewed = Vec::with_capacity(drafts.len());
        for draft in drafts {
            let verdict = self.safety.review(&draft);
            reviewed.push((draft, verdict.map(|change| changes.extend(change))));
        }
        if !changes.is_empty() {
            self.failed = true;
            self.disk.write(changes).map_err(GuardSignError::Disk)?;
            self.failed = false;
        }
        let outcomes = reviewed.into_iter().map(|(draft, verdict)| match verdict {
            Ok(()) => {
                self.disk.accepted(&self.safety, &draft);
                self.sign_reviewed(draft)
            }
            Err(contradiction) => SignOutcome::Refused(draft, contradiction),
        });
        Ok(outcomes.collect())
    }

    /// Returns true if a write has failed. Nothing is signed after that.
    pub(crate) const fn has_failed(&self) -> bool {
        self.failed
    }

    pub(crate) fn sign_bytes(&self, bytes: &[u8]) -> Signature {
        Signature(self.key.sign(bytes))
    }

    fn propose(&self, view: View, sequence: Sequence, value: Value) -> Arc<PrePrepare> {
        let bytes = self.safety.scope().pre_prepare(view, sequence, &value.full_digest());
        Arc::new(PrePrepare { view, sequence, value, signature: self.sign_bytes(&bytes) })
    }

    fn sign_reviewed(&self, draft: Draft) -> SignOutcome {
        let (scope, seat) = (self.safety.scope(), self.safety.seat());
        let message = match draft {
            Draft::PrePrepare { view, sequence, value } => Message::PrePrepare(self.propose(view, sequence, value)),
            Draft::Prepare { view, sequence, digest } => Message::Prepare(Prepare {
                view,
                sequence,
                digest,
                seat,
                signature: self.sign_bytes(&scope.prepare(view, sequence, &digest)),
            }),
            Draft::Commit { proof } => {
                let (view, sequence) = (proof.view(), proof.sequence());
                let value = proof.value().without_attachment();
                let bytes = scope.commit(view, sequence, value.statement());
                let signature = Signature(self.signatures.sign(&self.key, &bytes));
                Message::Commit(Commit { view, sequence, value, seat, signature })
            }
            Draft::Checkpoint { head } => Message::Checkpoint(Checkpoint {
                head,
                seat,
                signature: self.sign_bytes(scope.note(&head).to_text().as_bytes()),
            }),
            Draft::ViewChange { view, stable, prepared } => {
                let digest = scope.view_change_digest(view, stable.as_ref(), &prepared);
                Message::ViewChange(Arc::new(ViewChange {
                    view,
                    stable,
                    prepared,
                    seat,
                    signature: self.sign_bytes(&Scope::view_change(&digest)),
                }))
            }
            Draft::NewView { view, view_changes, proposals } => {
                Message::NewView(self.new_view(view, view_changes, proposals))
            }
            Draft::Enter { .. } | Draft::Stable { .. } => return SignOutcome::Kept,
        };
        SignOutcome::Signed(message)
    }

    fn new_view(
        &self,
        view: View,
        view_changes: Vec<Arc<ViewChange>>,
        proposals: Vec<(Sequence, Value)>,
    ) -> Arc<NewView> {
        let proposals: Vec<_> =
            proposals.into_iter().map(|(sequence, value)| self.propose(view, sequence, value)).collect();
        let digests = proposals.iter().map(|proposal| (proposal.sequence, proposal.value.digest()));
        let digest = self.safety.scope().new_view_digest(view, &view_changes, digests);
        Arc::new(NewView { view, view_changes, proposals, signature: self.sign_bytes(&Scope::new_view(&digest)) })
    }
}
