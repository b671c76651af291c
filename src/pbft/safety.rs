//! The safety rules that no signature may break. They are separate from the replica that follows
//! them.
//!
//! A validator that contradicts itself is Byzantine, whether it lies, has a bug, or has forgotten
//! in a crash what it had signed. The replica therefore only requests signatures and does not grant
//! them. [`Safety`] holds what was signed so far, as it is on disk, and checks every draft against
//! these rules:
//!
//! 1. The seat signs only one value for each view, sequence number and phase. It may sign the same
//!    value again, since signatures are deterministic and have the same bytes.
//! 2. It signs nothing in a view below the last one that it requested or entered.
//! 3. It signs a proposal only as the view's primary, and a prepare only as a backup. If the
//!    new-view message already contains a value for the sequence number, it signs only that value.
//! 4. It signs a commit only with a proof that the value was prepared, and only if it has not signed
//!    a proposal or a prepare for another value in the same view.
//! 5. It signs only one view change for each view, which must contain everything that it has
//!    prepared after the stable checkpoint.
//! 6. It signs a new view only as that view's primary, after it has requested the view, and only one
//!    for each view.
//! 7. It signs only one state ([`Head`]) for each checkpoint.
//! 8. It signs nothing for sequence numbers at or below the stable checkpoint.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use aegis_crypto::{Committee, Digest, SeatCount, SeatNo};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::draft::Draft;
use crate::ids::{Scope, Sequence, View};
use crate::message::{MessageDecodeError, NewView, decode, encode};
use crate::normal_case::Head;
use crate::proof::{PreparedProof, StableCheckpoint};
use crate::value::Value;

/// A phase of the protocol. A validator signs at most one value in each phase of a view and sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Phase {
    PrePrepare,
    Prepare,
    Commit,
}

impl fmt::Display for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::PrePrepare => "proposal",
            Self::Prepare => "prepare",
            Self::Commit => "commit",
        })
    }
}

/// A vote that this seat has signed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PhaseVote {
    pub view: View,
    pub sequence: Sequence,
    pub phase: Phase,
    /// Digest of the value and its attachment ([`Value::full_digest`]); for a commit, digest of the
    /// statement.
    pub digest: Digest,
    /// The value, if this seat proposed it as the primary.
    pub proposed: Option<Value>,
}

/// A write that must be on disk before a signature is released.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SafetyWrite {
    pub key: Vec<u8>,
    /// The new record, or `None` to delete the key.
    pub value: Option<Vec<u8>>,
}

/// Why a draft would contradict what this seat has signed before.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum UnsafeDraft {
    #[error("the {phase} of sequence {sequence} in view {view} was signed for {signed}, not for {requested}")]
    Contradiction { phase: Phase, view: View, sequence: Sequence, signed: Digest, requested: Digest },
    #[error("view {requested} is over: this seat has requested or entered view {promised}")]
    PastView {
        requested: View,
        /// The lowest view in which this seat may still sign.
        promised: View,
    },
    /// This seat would start a view as its primary without having requested that view.
    #[error("view {requested} was not requested: this seat has requested or entered view {promised}")]
    NotRequested { requested: View, promised: View },
    #[error("this seat has not entered view {requested}: it is in view {entered}")]
    NotEntered { requested: View, entered: View },
    #[error("sequence {requested} is not above the stable checkpoint at {stable}")]
    BelowCheckpoint { requested: Sequence, stable: Sequence },
    #[error("seat {me} may not send a {what} in view {view}, whose primary is seat {primary}")]
    Role {
        me: SeatNo,
        /// The kind of message: `proposal`, `prepare` or `new view`.
        what: &'static str,
        view: View,
        primary: SeatNo,
    },
    #[error("view {view} started with the value {expected} for sequence {sequence}, not with {requested}")]
    NotInNewView {
        view: View,
        sequence: Sequence,
        /// The value that the new view contains.
        expected: Digest,
        requested: Digest,
    },
    #[error("the view change omits the value that was prepared for sequence {0}")]
    ProofOmitted(Sequence),
    #[error("another {what} was signed for view {view}")]
    Twice {
        /// The kind of message: `view change` or `new view`.
        what: &'static str,
        view: View,
    },
    #[error("another state was signed for the checkpoint at sequence {0}")]
    OtherHead(Sequence),
}

/// Why the records of the safety module cannot be used.
#[derive(Debug, Error)]
pub enum SafetyRestoreError {
    #[error("a record of the safety module cannot be decoded")]
    Record(#[source] MessageDecodeError),
    /// None of the records names the scope. They cannot be deleted as records of an earlier epoch, because they may
    /// belong to the current epoch and forbid a signature.
    #[error("the safety module has {found} records, but none of them names the scope")]
    NoScope { found: usize },
    #[error("a record of the safety module is stored under the wrong key")]
    Key,
    /// The records are from a later epoch, in which another committee has replaced this one.
    #[error("this seat has signed in epoch {found} and must not sign in epoch {requested} any more")]
    Epoch {
        found: u64,
        /// The epoch for which the safety module was opened.
        requested: u64,
    },
}

/// The content of a view change, without the number of its view. The whole content is stored, not only its digest,
/// because a seat must be able to repeat its view change after a restart. The seat could not build the same view change
/// again if a checkpoint had become stable in the meantime.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct SignedViewChange {
    stable: Option<StableCheckpoint>,
    prepared: Vec<Arc<PreparedProof>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
enum SafetyRecord {
    Scope(Scope),
    /// The lowest view in which this seat may still sign.
    Promised {
        view: View,
        /// The view change with which this seat requested the view; `None` once the view is entered.
        view_change: Option<SignedViewChange>,
    },
    /// The message that started the view which this seat entered last.
    Entered(Arc<NewView>),
    /// The new view that this seat has signed as its primary.
    SignedNewView {
        view: View,
        digest: Digest,
    },
    Stable(StableCheckpoint),
    Prepared(Arc<PreparedProof>),
    Vote(PhaseVote),
    Head {
        sequence: Sequence,
        digest: Digest,
    },
}

/// A record of the safety module about something that a quorum has signed.
pub enum QuorumRecord {
    Stable(Head),
    /// The seat has committed to this value.
    Prepared(Value),
}

impl QuorumRecord {
    /// Returns `None` for the other kinds of records.
    pub fn decode(record: &[u8]) -> Result<Option<Self>, MessageDecodeError> {
        Ok(match decode(record, "safety record")? {
            SafetyRecord::Stable(stable) => Some(Self::Stable(*stable.head())),
            SafetyRecord::Prepared(proof) => Some(Self::Prepared(proof.value().clone())),
            _ => None,
        })
    }
}

impl SafetyRecord {
    fn key(&self) -> Vec<u8> {
        let numbered = |kind: u8, numbers: &[u64]| {
            let mut key = vec![kind];
            for number in numbers {
                key.extend(number.to_be_bytes());
            }
            key
        };
        match self {
            Self::Scope(_) => numbered(0, &[]),
            Self::Promised { .. } => numbered(1, &[]),
            Self::Entered(_) => numbered(2, &[]),
            Self::SignedNewView { .. } => numbered(3, &[]),
            Self::Stable(_) => numbered(4, &[]),
            Self::Prepared(proof) => numbered(5, &[proof.sequence().0]),
            Self::Vote(vote) => {
                let mut key = numbered(6, &[vote.sequence.0, vote.view.0]);
                key.push(match vote.phase {
                    Phase::PrePrepare => 0,
                    Phase::Prepare => 1,
                    Phase::Commit => 2,
                });
                key
            }
            Self::Head { sequence, .. } => numbered(7, &[sequence.0]),
        }
    }

    fn put(&self) -> SafetyWrite {
        SafetyWrite { key: self.key(), value: Some(encode(self)) }
    }

    fn delete(&self) -> SafetyWrite {
        SafetyWrite { key: self.key(), value: None }
    }
}

/// Everything that this seat has signed in one scope and that still restricts what it may sign.
#[derive(Clone, Debug)]
pub struct Safety {
    me: SeatNo,
    scope: Scope,
    committee: Arc<Committee>,
    /// This seat signs nothing in views below this one.
    promised: View,
    /// The view change that was signed for `promised`; `None` once that view is entered.
    view_change: Option<SignedViewChange>,
    entered: Option<Arc<NewView>>,
    /// The last new view that this seat has signed as its primary.
    signed_new_view: Option<(View, Digest)>,
    stable: Option<StableCheckpoint>,
    prepared: BTreeMap<Sequence, Arc<PreparedProof>>,
    votes: BTreeMap<(Sequence, View, Phase), PhaseVote>,
    heads: BTreeMap<Sequence, Digest>,
}

impl Safety {
    /// Restores the state from its records. The returned changes must be written before the first signature. They
    /// delete records of an earlier epoch or of another incarnation.
    /// Fails if the records are invalid or belong to a later epoch.
    pub fn restore(
        me: SeatNo,
        scope: Scope,
        committee: Arc<Committee>,
        records: &[(Vec<u8>, Vec<u8>)],
    ) -> Result<(Self, Vec<SafetyWrite>), SafetyRestoreError> {
        let mut safety = Self {
            me,
            scope,
            committee,
            promised: View(0),
            view_change: None,
            entered: None,
            signed_new_view: None,
            stable: None,
            prepared: BTreeMap::new(),
            votes: BTreeMap::new(),
            heads: BTreeMap::new(),
        };
        let mut found = None;
        let mut decoded = Vec::with_capacity(records.len());
        for (key, value) in records {
            let record: SafetyRecord = decode(value, "safety record").map_err(SafetyRestoreError::Record)?;
            if record.key() != *key {
                return Err(SafetyRestoreError::Key);
            }
            if let SafetyRecord::Scope(scope) = &record {
                found = Some(*scope);
            }
            decoded.push(record);
        }
        if found == Some(scope) {
            for record in decoded {
                safety.load(record);
            }
            return Ok((safety, Vec::new()));
        }
        if let Some(found) =
            found.filter(|found| found.cluster == scope.cluster && found.incarnation == scope.incarnation)
            && found.epoch > scope.epoch
        {
            return Err(SafetyRestoreError::Epoch { found: found.epoch, requested: scope.epoch });
        }
        if found.is_none() && !decoded.is_empty() {
            let found = decoded.len();
            return Err(SafetyRestoreError::NoScope { found });
        }
        let mut changes: Vec<SafetyWrite> = decoded
            .iter()
            .filter(|record| !matches!(record, SafetyRecord::Scope(_)))
            .map(SafetyRecord::delete)
            .collect();
        changes.push(SafetyRecord::Scope(scope).put());
        Ok((safety, changes))
    }

    fn load(&mut self, record: SafetyRecord) {
        match record {
            SafetyRecord::Scope(_) => {}
            SafetyRecord::Promised { view, view_change } => {
                (self.promised, self.view_change) = (view, view_change);
            }
            SafetyRecord::Entered(new_view) => self.entered = Some(new_view),
            SafetyRecord::SignedNewView { view, digest } => self.signed_new_view = Some((view, digest)),
            SafetyRecord::Stable(stable) => self.stable = Some(stable),
            SafetyRecord::Prepared(proof) => {
                self.prepared.insert(proof.sequence(), proof);
            }
            SafetyRecord::Vote(vote) => {
                self.votes.insert((vote.sequence, vote.view, vote.phase), vote);
            }
            SafetyRecord::Head { sequence, digest } => {
                self.heads.insert(sequence, digest);
            }
        }
    }

    pub const fn scope(&self) -> &Scope {
        &self.scope
    }

    pub const fn seat(&self) -> SeatNo {
        self.me
    }

    pub(crate) fn seats(&self) -> SeatCount {
        self.committee.seats()
    }

    /// The last view that this seat has requested or entered.
    pub const fn promised(&self) -> View {
        self.promised
    }

    /// The signed view change to the promised view, if that view has not started.
    pub(crate) fn signed_view_change(&self) -> Option<Draft> {
        self.view_change.clone().map(|signed| Draft::ViewChange {
            view: self.promised,
            stable: signed.stable,
            prepared: signed.prepared,
        })
    }

    /// The message that started the current view; `None` in the first view.
    pub const fn entered(&self) -> Option<&Arc<NewView>> {
        self.entered.as_ref()
    }

    pub const fn stable(&self) -> Option<&StableCheckpoint> {
        self.stable.as_ref()
    }

    /// Proofs of the values that were prepared after the stable checkpoint.
    pub fn prepared(&self) -> impl Iterator<Item = &Arc<PreparedProof>> {
        self.prepared.values()
    }

    /// The votes in the current view after the stable checkpoint.
    pub fn votes(&self) -> impl Iterator<Item = &PhaseVote> {
        self.votes.values()
    }

    fn entered_view(&self) -> View {
        self.entered.as_ref().map_or(View(0), |new_view| new_view.view)
    }

    /// Checks a draft and records it as signed. The returned changes must be on disk before the signature leaves the
    /// safety module. The list is empty if the same draft was signed before.
    /// Returns the contradiction. The state has not changed in that case.
    pub fn review(&mut self, draft: &Draft) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        match draft {
            Draft::PrePrepare { view, sequence, value } => self.review_vote(PhaseVote {
                view: *view,
                sequence: *sequence,
                phase: Phase::PrePrepare,
                digest: value.full_digest(),
                proposed: Some(value.clone()),
            }),
            Draft::Prepare { view, sequence, digest } => self.review_vote(PhaseVote {
                view: *view,
                sequence: *sequence,
                phase: Phase::Prepare,
                digest: *digest,
                proposed: None,
            }),
            Draft::Commit { proof } => self.review_commit(proof),
            Draft::Checkpoint { head } => self.review_head(head),
            Draft::ViewChange { view, stable, prepared } => self.review_view_change(*view, stable.as_ref(), prepared),
            Draft::NewView { view, view_changes, proposals } => {
                let digests = proposals.iter().map(|(sequence, value)| (*sequence, value.digest()));
                let digest = self.scope.new_view_digest(*view, view_changes, digests);
                self.review_new_view(*view, digest)
            }
            Draft::Enter { new_view } => self.review_enter(new_view),
            Draft::Stable { stable } => Ok(self.delete_covered(stable)),
        }
    }

    fn stable_sequence(&self) -> Sequence {
        self.stable.as_ref().map_or(Sequence(0), |stable| stable.head().sequence)
    }

    fn check_above_stable(&self, requested: Sequence) -> Result<(), UnsafeDraft> {
        let stable = self.stable_sequence();
        if requested > stable { Ok(()) } else { Err(UnsafeDraft::BelowCheckpoint { requested, stable }) }
    }

    /// Checks rules 1, 2, 3 and 8.
    fn review_vote(&mut self, vote: PhaseVote) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        let (view, sequence, phase) = (vote.view, vote.sequence, vote.phase);
        self.check_above_stable(sequence)?;
        if view < self.promised {
            return Err(UnsafeDraft::PastView { requested: view, promised: self.promised });
        }
        let entered = self.entered_view();
        if view != entered {
            return Err(UnsafeDraft::NotEntered { requested: view, entered });
        }
        let primary = self.committee.seats().primary(view.0);
        let wrong_role = match phase {
            Phase::PrePrepare if primary != self.me => Some("proposal"),
            Phase::Prepare if primary == self.me => Some("prepare"),
            Phase::PrePrepare | Phase::Prepare | Phase::Commit => None,
        };
        if let Some(what) = wrong_role {
            return Err(UnsafeDraft::Role { me: self.me, what, view, primary });
        }
        if let Some(expected) = self.new_view_value(sequence, phase)
            && expected != vote.digest
        {
            return Err(UnsafeDraft::NotInNewView { view, sequence, expected, requested: vote.digest });
        }
        match self.votes.get(&(sequence, view, phase)) {
            Some(signed) if signed.digest == vote.digest => return Ok(Vec::new()),
            Some(signed) => {
                return Err(UnsafeDraft::Contradiction {
                    phase,
                    view,
                    sequence,
                    signed: signed.digest,
                    requested: vote.digest,
                });
            }
            None => {}
        }
        let change = SafetyRecord::Vote(vote.clone()).put();
        self.votes.insert((sequence, view, phase), vote);
        Ok(vec![change])
    }

    /// The value with which the current view started for a sequence number.
    fn new_view_value(&self, sequence: Sequence, phase: Phase) -> Option<Digest> {
        let proposals = &self.entered.as_ref()?.proposals;
        let index = proposals.binary_search_by_key(&sequence, |proposal| proposal.sequence).ok()?;
        let value = &proposals.get(index)?.value;
        Some(match phase {
            Phase::PrePrepare | Phase::Prepare => value.full_digest(),
            Phase::Commit => value.digest(),
        })
    }

    /// Checks rule 4. The new proof replaces the proof of an earlier view, and is on disk before the commit is sent.
    fn review_commit(&mut self, proof: &Arc<PreparedProof>) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        let (view, sequence, digest) = (proof.view(), proof.sequence(), proof.value().digest());
        let full_digest = proof.value().full_digest();
        for phase in [Phase::PrePrepare, Phase::Prepare] {
            if let Some(signed) = self.votes.get(&(sequence, view, phase))
                && signed.digest != full_digest
            {
                return Err(UnsafeDraft::Contradiction {
                    phase,
                    view,
                    sequence,
                    signed: signed.digest,
                    requested: full_digest,
                });
            }
        }
        let mut changes =
            self.review_vote(PhaseVote { view, sequence, phase: Phase::Commit, digest, proposed: None })?;
        if !changes.is_empty() {
            changes.push(SafetyRecord::Prepared(proof.clone()).put());
            self.prepared.insert(sequence, proof.clone());
        }
        Ok(changes)
    }

    /// Checks rules 7 and 8.
    fn review_head(&mut self, head: &Head) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        let sequence = head.sequence;
        self.check_above_stable(sequence)?;
        let digest = Digest::of(self.scope.note(head).to_text());
        match self.heads.get(&sequence) {
            Some(signed) if *signed == digest => return Ok(Vec::new()),
            Some(_) => return Err(UnsafeDraft::OtherHead(sequence)),
            None => {}
        }
        self.heads.insert(sequence, digest);
        Ok(vec![SafetyRecord::Head { sequence, digest }.put()])
    }

    /// Checks rules 2 and 5.
    fn review_view_change(
        &mut self,
        view: View,
        stable: Option<&StableCheckpoint>,
        prepared: &[Arc<PreparedProof>],
    ) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        if view < self.promised || (view == self.promised && self.view_change.is_none()) {
            return Err(UnsafeDraft::PastView { requested: view, promised: self.promised });
        }
        for (sequence, kept) in &self.prepared {
            let is_included = prepared.iter().any(|proof| {
                let same = proof.value().digest() == kept.value().digest();
                proof.sequence() == *sequence && (proof.view() > kept.view() || (proof.view() == kept.view() && same))
            });
            if !is_included {
                return Err(UnsafeDraft::ProofOmitted(*sequence));
            }
        }
        let digest = self.scope.view_change_digest(view, stable, prepared);
        if let Some(signed) = self.view_change.as_ref().filter(|_| view == self.promised) {
            let signed_digest = self.scope.view_change_digest(view, signed.stable.as_ref(), &signed.prepared);
            return if signed_digest == digest {
                Ok(Vec::new())
            } else {
                let what = "view change";
                Err(UnsafeDraft::Twice { what, view })
            };
        }
        let view_change = Some(SignedViewChange { stable: stable.cloned(), prepared: prepared.to_vec() });
        (self.promised, self.view_change) = (view, view_change.clone());
        Ok(vec![SafetyRecord::Promised { view, view_change }.put()])
    }

    /// Checks rule 6.
    fn review_new_view(&mut self, view: View, digest: Digest) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        let primary = self.committee.seats().primary(view.0);
        if primary != self.me {
            return Err(UnsafeDraft::Role { me: self.me, what: "new view", view, primary });
        }
        if view > self.promised {
            return Err(UnsafeDraft::NotRequested { requested: view, promised: self.promised });
        }
        if view < self.promised {
            return Err(UnsafeDraft::PastView { requested: view, promised: self.promised });
        }
        match self.signed_new_view {
            Some((signed_view, signed)) if signed_view == view && signed == digest => {
                return Ok(Vec::new());
            }
            Some((signed_view, _)) if signed_view >= view => {
                let what = "new view";
                return Err(UnsafeDraft::Twice { what, view });
            }
            Some(_) | None => {}
        }
        self.signed_new_view = Some((view, digest));
        Ok(vec![SafetyRecord::SignedNewView { view, digest }.put()])
    }

    /// Checks rule 2, and deletes the votes of earlier views, which are never signed again.
    fn review_enter(&mut self, new_view: &Arc<NewView>) -> Result<Vec<SafetyWrite>, UnsafeDraft> {
        let view = new_view.view;
        if view < self.promised || view <= self.entered_view() {
            return Err(UnsafeDraft::PastView {
                requested: view,
                promised: self.promised.max(self.entered_view().next()),
            });
        }
        (self.promised, self.view_change) = (view, None);
        let mut changes = vec![
            SafetyRecord::Entered(new_view.clone()).put(),
            SafetyRecord::Promised { view, view_change: None }.put(),
        ];
        changes.extend(self.votes.values().map(|vote| SafetyRecord::Vote(vote.clone()).delete()));
        self.votes.clear();
        self.entered = Some(new_view.clone());
        Ok(changes)
    }

    /// Deletes the records that a stable checkpoint covers (OSDI '99, section 4.3).
    fn delete_covered(&mut self, stable: &StableCheckpoint) -> Vec<SafetyWrite> {
        let low = stable.head().sequence;
        if low <= self.stable_sequence() {
            return Vec::new();
        }
        let mut changes = vec![SafetyRecord::Stable(stable.clone()).put()];
        let above = self.prepared.split_off(&low.next());
        for proof in std::mem::replace(&mut self.prepared, above).into_values() {
            changes.push(SafetyRecord::Prepared(proof).delete());
        }
        let first = (low.next(), View(0), Phase::PrePrepare);
        let above = self.votes.split_off(&first);
        for vote in std::mem::replace(&mut self.votes, above).into_values() {
            changes.push(SafetyRecord::Vote(vote).delete());
        }
        let above = self.heads.split_off(&low.next());
        for (sequence, digest) in std::mem::replace(&mut self.heads, above) {
            changes.push(SafetyRecord::Head { sequence, digest }.delete());
        }
        self.stable = Some(stable.clone());
        changes
    }
}

#[cfg(test)]
mod tests;
