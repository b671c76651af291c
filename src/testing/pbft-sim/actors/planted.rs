//! Simulated bugs: actors that count as honest, so the invariants must find them.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Committee, SeatNo};
use aegis_pbft::{Commit, Message, Prepare, Sequence, To, View, ViewChange};

use super::{Actor, ActorContext};

/// Bypasses its safety module: commits to a second value.
#[derive(Debug)]
pub struct SecondCommitter;

impl Actor for SecondCommitter {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if let Message::Commit(Commit { view, sequence, .. }) = message {
            let other = context.history.contested(sequence);
            let second = context.forge.commit(view, sequence, &other);
            context.send(to, second);
        }
        context.send(to, message);
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Votes before the vote is on its disk.
#[derive(Debug, Default)]
pub struct EarlyVoter {
    agreed: BTreeSet<(View, Sequence)>,
}

impl Actor for EarlyVoter {
    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        if let Message::PrePrepare(proposal) = message
            && self.agreed.insert((proposal.view, proposal.sequence))
        {
            let digest = proposal.value.full_digest();
            let prepare = context.forge.prepare(proposal.view, proposal.sequence, digest);
            context.send(To::All, prepare);
            return false;
        }
        true
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Submits certificates with f + 1 signers.
#[derive(Debug, Default)]
pub struct FewSigners {
    commits: BTreeMap<Sequence, BTreeMap<SeatNo, Commit>>,
}

impl Actor for FewSigners {
    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        if let Message::Commit(commit) = message {
            let commits = self.commits.entry(commit.sequence).or_default();
            commits.insert(commit.seat, commit.clone());
            if commits.len() >= usize::from(context.committee.seats().one_honest()) {
                let commits: Vec<&Commit> = commits.values().collect();
                if let Some(envelope) = envelope(context.committee, &commits) {
                    context.submit(envelope.into_bytes());
                }
            }
        }
        true
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Submits certificates with enough signatures, but all signatures are from the same seat.
#[derive(Debug)]
pub struct RepeatedSigner;

impl Actor for RepeatedSigner {
    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        if let Message::Commit(commit) = message
            && let Some(envelope) = envelope(context.committee, &[commit])
            && let Some((head, signature)) = envelope.split_once("\"signatures\":[")
        {
            let signature = signature.trim_end_matches("]}");
            let count = usize::from(context.committee.seats().quorum());
            let signatures = vec![signature; count].join(",");
            let counted = format!("{head}\"signatures\":[{signatures}]}}");
            context.submit(counted.into_bytes());
        }
        true
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Builds an envelope with the signatures of these commits, even if they are too few for a certificate.
fn envelope(committee: &Committee, commits: &[&Commit]) -> Option<String> {
    let first = commits.first()?;
    let keys = commits.iter().filter_map(|commit| committee.key(commit.seat).cloned());
    let few = Committee::new(committee.epoch(), keys.collect()).ok()?;
    let signatures = few.seats().iter().zip(commits).map(|(seat, commit)| (seat, commit.signature.0)).collect();
    let statement = first.value.statement().to_owned();
    let certificate = Certificate::assemble(&few, first.view.0, first.sequence.0, statement, signatures).ok()?;
    Some(certificate.to_envelope(&few))
}

/// Sends view changes without the proofs of the values that it has prepared.
#[derive(Debug)]
pub struct ProofOmitter;

impl Actor for ProofOmitter {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if let Message::ViewChange(change) = &message {
            let ViewChange { view, stable, .. } = &**change;
            let bare = context.forge.view_change(*view, stable.clone(), Vec::new());
            context.send(to, Message::ViewChange(bare));
        } else {
            context.send(to, message);
        }
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Votes in a view after it has requested the next one.
#[derive(Debug)]
pub struct PastViewVoter;

impl Actor for PastViewVoter {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        context.send(to, message.clone());
        if let Message::ViewChange(change) = message
            && let Some(status) = &context.status
        {
            let past = View(change.view.0 - 1);
            let sequence = status.high;
            let digest = context.history.plain(sequence).full_digest();
            let late = context.forge.prepare(past, sequence, digest);
            context.send(to, late);
        }
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Requests a lower view than before.
#[derive(Debug)]
pub struct LowerViewRequester;

impl Actor for LowerViewRequester {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if let Message::ViewChange(change) = &message {
            let higher = View(change.view.0 + 1);
            let ahead = context.forge.view_change(higher, None, Vec::new());
            context.send(to, Message::ViewChange(ahead));
        }
        context.send(to, message);
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}

/// Votes for another value after a restart, as if it had forgotten its vote.
#[derive(Debug, Default)]
pub struct ForgetfulVoter {
    voted: BTreeSet<(View, Sequence)>,
}

impl Actor for ForgetfulVoter {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        if let Message::Prepare(Prepare { view, sequence, .. }) = message {
            // Votes are repeated after every restart.
            if !self.voted.insert((view, sequence)) {
                let digest = context.history.contested(sequence).full_digest();
                let other = context.forge.prepare(view, sequence, digest);
                return context.send(to, other);
            }
        }
        context.send(to, message);
    }

    fn counts_as_honest(&self) -> bool {
        true
    }
}
