//! Invariants about a single validator: an honest validator never contradicts itself, even after crashes.

use aegis_crypto::{Digest, SeatNo};
use aegis_pbft::{Draft, Head, Message, NewView, Phase, Safety, Sequence, UnsafeDraft, View, ViewChange};

use crate::history::RunHistory;

use super::{EventFacts, Invariants, SentMessages, Stage};

/// Returns the view, the sequence number, the phase and the digest of a vote.
fn vote(message: &Message) -> Option<(View, Sequence, Phase, Digest)> {
    Some(match message {
        Message::PrePrepare(one) => {
            let digest = one.value.full_digest();
            (one.view, one.sequence, Phase::PrePrepare, digest)
        }
        Message::Prepare(one) => (one.view, one.sequence, Phase::Prepare, one.digest),
        Message::Commit(one) => {
            let digest = one.value.digest();
            (one.view, one.sequence, Phase::Commit, digest)
        }
        _ => return None,
    })
}

impl SentMessages {
    /// Records a message of a seat. Returns true if it is new.
    fn take(&mut self, message: &Message, history: &RunHistory) -> Result<bool, String> {
        if let Some((view, sequence, phase, digest)) = vote(message) {
            let contested = history.contested(sequence);
            // A commit contains the digest of the statement. Pre-prepares and prepares contain a digest that also
            // covers the attachment.
            let agreed = if digest == contested.digest() { contested.full_digest() } else { digest };
            return self.vote(view, sequence, phase, (digest, agreed));
        }
        match message {
            Message::Checkpoint(one) => {
                let digest = Digest::of(format!("{:?}", one.head));
                once(&mut self.heads, one.head.sequence, digest, "head")
            }
            Message::ViewChange(one) => {
                let fresh = once(&mut self.view_changes, one.view, view_change_digest(one), "view change")?;
                self.promise(one.view, fresh)?;
                Ok(fresh)
            }
            Message::NewView(one) => {
                let fresh = once(&mut self.new_views, one.view, new_view_digest(one), "new view")?;
                self.promise(one.view, fresh)?;
                Ok(fresh)
            }
            _ => Ok(false),
        }
    }

    fn promise(&mut self, view: View, fresh: bool) -> Result<(), String> {
        if fresh && view < self.promised {
            return Err(format!("asks for view {view} after view {}", self.promised));
        }
        self.promised = self.promised.max(view);
        Ok(())
    }

    fn vote(
        &mut self,
        view: View,
        sequence: Sequence,
        phase: Phase,
        (digest, full_digest): (Digest, Digest),
    ) -> Result<bool, String> {
        let what = "vote";
        let fresh = once(&mut self.votes, (view, sequence, phase), digest, what)?;
        if fresh && view < self.promised {
            return Err(format!("{phase:?} of {sequence} in view {view} after asking for view {}", self.promised));
        }
        let agreed = [Phase::PrePrepare, Phase::Prepare]
            .into_iter()
            .filter_map(|phase| self.votes.get(&(view, sequence, phase)));
        if fresh && agreed.clone().any(|agreed| *agreed != full_digest) {
            return Err(format!("two values for {sequence} in view {view}"));
        }
        if fresh && phase == Phase::Commit {
            self.committed.insert(sequence, (view, digest));
        }
        Ok(fresh)
    }
}

fn view_change_digest(change: &ViewChange) -> Digest {
    let prepared: Vec<_> =
        change.prepared.iter().map(|proof| (proof.sequence(), proof.view(), proof.value().digest())).collect();
    let stable = change.stable.as_ref().map(|stable| stable.head().sequence);
    Digest::of(format!("{stable:?} {prepared:?}"))
}

fn new_view_digest(new_view: &NewView) -> Digest {
    let changes = new_view.view_changes.iter();
    let changes: Vec<_> = changes.map(|one| (one.seat, view_change_digest(one))).collect();
    let proposals = new_view.proposals.iter();
    let proposals: Vec<_> = proposals.map(|one| (one.sequence, one.value.digest())).collect();
    Digest::of(format!("{changes:?} {proposals:?}"))
}

fn once<K: Ord + Copy + std::fmt::Debug>(
    sent: &mut std::collections::BTreeMap<K, Digest>,
    key: K,
    digest: Digest,
    what: &str,
) -> Result<bool, String> {
    match sent.insert(key, digest) {
        None => Ok(true),
        Some(before) if before == digest => Ok(false),
        Some(before) => Err(format!("two of {what} {key:?}: {before} and {digest}")),
    }
}

impl Invariants {
    /// An honest seat never signs two values for the same view, sequence number and phase, two heads for a checkpoint,
    /// or two view changes or two new views for a view. The seat signs nothing new in a view below one that it has
    /// requested. This must hold even after crashes.
    pub(super) fn no_contradiction(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        self.fresh.clear();
        for (_, packet) in &facts.sent {
            let Some(message) = &packet.message else {
                continue;
            };
            let signer = message.signer(stage.committee.seats());
            let Some(seat) = signer.filter(|seat| stage.honest.contains(*seat)) else {
                continue;
            };
            let sent = self.sent.entry(seat).or_default();
            let fresh = sent.take(message, stage.history).map_err(|detail| format!("seat {seat} signs {detail}"))?;
            if fresh {
                self.fresh.insert(seat);
            }
        }
        Ok(())
    }

    /// If the power fails after an honest seat has sent a message, the seat's records must still prevent it from
    /// contradicting the message.
    pub(super) fn durability(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for seat in &self.fresh {
            let Some(node) = stage.node(*seat) else {
                continue;
            };
            let records = node.disk().durable();
            let committee = stage.committee.clone();
            let (safety, _) = Safety::restore(*seat, *stage.scope, committee, &records)
                .map_err(|error| format!("the disk of seat {seat}: {error}"))?;
            let own = facts
                .sent
                .iter()
                .filter_map(|(_, packet)| packet.message.as_ref())
                .filter(|message| message.signer(stage.committee.seats()) == Some(*seat));
            for message in own {
                if !is_kept(&safety, message) {
                    return Err(format!("seat {seat} sent a {} that its disk does not have", message.kind()));
                }
            }
        }
        Ok(())
    }

    /// A view change has proofs of all values that its signer has committed to after its stable checkpoint.
    pub(super) fn nothing_left_out(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for (_, packet) in &facts.sent {
            let Some(Message::ViewChange(change)) = &packet.message else {
                continue;
            };
            if !stage.honest.contains(change.seat) {
                continue;
            }
            let Some(sent) = self.sent.get(&change.seat) else {
                continue;
            };
            let stable = change.stable.as_ref();
            let low = stable.map_or(Sequence(0), |stable| stable.head().sequence);
            for (sequence, (view, digest)) in sent.committed.range(low.next()..) {
                let is_included = change.prepared.iter().any(|proof| {
                    let same = proof.view() == *view && proof.value().digest() == *digest;
                    proof.sequence() == *sequence && (same || proof.view() > *view)
                });
                if !is_included && *view < change.view {
                    return Err(missing(change.seat, *sequence, *view));
                }
            }
        }
        Ok(())
    }

    /// No replica requests a signature that its safety module has to refuse. A refusal shows a bug in the replica, or a
    /// message of a faulty seat that the replica should have rejected.
    pub(super) fn nothing_refused(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for (seat, draft, why) in &facts.refused {
            self.refusals += 1;
            if stage.honest.contains(*seat) && !is_expected(draft, why) {
                return Err(format!("seat {seat} asked for {draft:?}, but {why}"));
            }
        }
        Ok(())
    }

    /// Evidence always proves a contradiction, and never one of an honest seat.
    pub(super) fn honest_not_convicted(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for (accuser, evidence) in &facts.evidence {
            if !stage.honest.contains(*accuser) {
                continue;
            }
            let Some(convicted) = evidence.convicts(stage.committee) else {
                return Err(format!("seat {accuser} reports evidence that proves no contradiction"));
            };
            if stage.honest.contains(convicted) {
                return Err(format!("evidence convicts the honest seat {convicted}"));
            }
            self.convicted.insert(convicted);
        }
        Ok(())
    }

    /// No honest seat sends a message to itself.
    pub(super) fn none_to_oneself(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let mut senders = stage.honest_of(&facts.to_self);
        senders.next().map_or(Ok(()), |seat| Err(format!("seat {seat} sends a message to itself")))
    }
}

fn missing(seat: SeatNo, sequence: Sequence, view: View) -> String {
    format!("the view change of seat {seat} leaves out {sequence}, committed in view {view}")
}

/// After a restart, a primary may try to start its view with another quorum of view changes. The safety module then
/// refuses, which is expected.
const fn is_expected(draft: &Draft, why: &UnsafeDraft) -> bool {
    matches!((draft, why), (Draft::NewView { .. }, UnsafeDraft::Twice { .. }))
}

/// Returns true if a safety module that is restored from these records could not contradict the message.
fn is_kept(safety: &Safety, message: &Message) -> bool {
    let stable = safety.stable().map_or(Sequence(0), |stable| stable.head().sequence);
    match message {
        Message::Checkpoint(one) => {
            let head = Head { tree_size: !one.head.tree_size, ..one.head };
            safety.clone().review(&Draft::Checkpoint { head }).is_err()
        }
        Message::ViewChange(one) => safety.promised() >= one.view,
        Message::NewView(one) => safety.promised() >= one.view,
        _ => vote(message).is_none_or(|(view, sequence, phase, digest)| {
            let is_recorded = safety
                .votes()
                .any(|kept| (kept.view, kept.sequence, kept.phase, kept.digest) == (view, sequence, phase, digest));
            let proved = phase != Phase::Commit
                || safety.prepared().any(|proof| proof.sequence() == sequence && proof.view() >= view);
            sequence <= stable || (proved && (is_recorded || view < safety.promised()))
        }),
    }
}
