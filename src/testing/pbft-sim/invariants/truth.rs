//! Invariants about the results: certified values and stable checkpoints are unique and correct.

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Committee, Digest, SeatSet};
use aegis_pbft::{Head, Message, Sequence, StableCheckpoint};

use super::{EventFacts, Invariants, Stage};
use crate::history::{FORGED_OUTCOME, RunHistory};

impl Invariants {
    fn certify(&mut self, sequence: Sequence, digest: Digest) {
        let values = self.certifiable.entry(sequence).or_default();
        values.insert(digest);
    }

    /// There is never a quorum for two different statements with the same sequence number. This holds for certificates
    /// and for the commits that were sent.
    pub(super) fn agreement(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let quorum = stage.committee.seats().quorum();
        let mut changed = Vec::new();
        for (_, packet) in &facts.sent {
            match &packet.message {
                Some(Message::Commit(commit)) => {
                    let digest = commit.value.digest();
                    let key = (commit.sequence, commit.view, digest);
                    let signers: &mut SeatSet = self.commits.entry(key).or_default();
                    signers.insert(commit.seat);
                    if signers.len() >= quorum {
                        changed.push((commit.sequence, digest));
                    }
                }
                Some(Message::Certificate(envelope)) => {
                    changed.extend(certified(envelope, stage.committee));
                }
                _ => {}
            }
        }
        changed.extend(facts.decided.iter().map(|(_, certificate)| {
            let sequence = Sequence(certificate.sequence());
            (sequence, Digest::of(certificate.statement()))
        }));
        for (sequence, digest) in changed {
            self.certify(sequence, digest);
            let values = self.certifiable(sequence);
            if values.len() > 1 {
                return Err(format!("sequence {sequence} can be certified as {values:?}"));
            }
        }
        Ok(())
    }

    /// A certified value is in the ledger of an honest validator, or its node has accepted it.
    pub(super) fn validity(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let honest = facts
            .accepted
            .iter()
            .filter(|(seat, _, _)| stage.honest.contains(*seat))
            .map(|(_, sequence, digest)| (*sequence, *digest));
        self.accepted.extend(honest);
        for (_, certificate) in &facts.decided {
            let sequence = Sequence(certificate.sequence());
            let digest = Digest::of(certificate.statement());
            if !self.accepted.contains(&(sequence, digest)) {
                let statement = certificate.statement();
                return Err(format!("no honest validator accepted {statement} as {sequence}"));
            }
        }
        Ok(())
    }

    /// No certificate has an outcome that comes from a forged snapshot.
    pub(super) fn nothing_forged(&mut self, facts: &EventFacts, _: &Stage<'_>) -> Result<(), String> {
        let mut statements = facts.decided.iter().map(|(_, it)| it.statement());
        match statements.find(|statement| statement.contains(FORGED_OUTCOME)) {
            Some(statement) => Err(format!("{statement} is certified")),
            None => Ok(()),
        }
    }

    /// A validator reports only one decision for each sequence number, even if it learns of the decision in several
    /// ways.
    pub(super) fn decided_once(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for seat in &facts.opened {
            self.decided.retain(|(decided, _)| decided != seat);
        }
        for (seat, certificate) in &facts.decided {
            let sequence = Sequence(certificate.sequence());
            if !self.decided.insert((*seat, sequence)) && stage.honest.contains(*seat) {
                return Err(format!("seat {seat} decides {sequence} again"));
            }
        }
        Ok(())
    }

    /// Every certificate that an honest validator reports or sends is valid.
    pub(super) fn certificates_verify(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let decided = facts.decided.iter().map(|(seat, certificate)| {
            let envelope = certificate.to_envelope(stage.committee);
            (*seat, envelope.into_bytes())
        });
        let submitted = facts.submitted.iter().cloned();
        let taught = facts.sent.iter().filter_map(|(seat, packet)| {
            let Some(Message::Certificate(envelope)) = &packet.message else {
                return None;
            };
            Some((*seat, envelope.clone()))
        });
        let shown: Vec<_> = decided.chain(submitted).chain(taught).collect();
        for (seat, envelope) in shown {
            if !stage.honest.contains(seat) || !self.certificates.insert(Digest::of(&envelope)) {
                continue;
            }
            Certificate::parse(&envelope)
                .and_then(|unverified| unverified.verify(stage.committee))
                .map_err(|error| format!("seat {seat} has an invalid certificate: {error}"))?;
        }
        Ok(())
    }

    /// For every stable checkpoint, at least f + 1 honest validators have recorded all closings that it covers, and its
    /// head matches the ledger.
    pub(super) fn stable_is_recorded(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let honest = facts.stable.iter().filter(|(seat, _)| stage.honest.contains(*seat));
        for (_, stable) in honest {
            let head = stable.head();
            if self.stable.get(&head.sequence) == Some(head) {
                continue;
            }
            check_stable(stable, stage)?;
            if let Some(other) = self.stable.insert(head.sequence, *head) {
                return Err(format!("{other:?} and {head:?} are stable"));
            }
        }
        Ok(())
    }

    /// No honest validator reports that a quorum has signed another head than its own.
    pub(super) fn one_history(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let diverged = facts.diverged.iter().find(|(seat, _, _)| stage.honest.contains(*seat));
        diverged.map_or(Ok(()), |(seat, mine, theirs)| Err(format!("seat {seat} signed {mine:?}, a quorum {theirs:?}")))
    }
}

fn certified(envelope: &[u8], committee: &Committee) -> Option<(Sequence, Digest)> {
    let certificate = Certificate::parse(envelope).and_then(|unverified| unverified.verify(committee)).ok()?;
    Some((Sequence(certificate.sequence()), Digest::of(certificate.statement())))
}

fn check_stable(stable: &StableCheckpoint, stage: &Stage<'_>) -> Result<(), String> {
    let Head { sequence, chain, tree_size, tree_root } = *stable.head();
    stable
        .verify(stage.scope, stage.committee)
        .map_err(|error| format!("the stable checkpoint {sequence} is invalid: {error}"))?;
    let recorded = stage
        .nodes
        .iter()
        .filter(|node| stage.honest.contains(node.seat()) && node.recorded_upto() >= sequence)
        .count();
    let needed = stage.committee.seats().one_honest();
    if recorded < usize::from(needed) {
        return Err(format!("{recorded} honest ledgers have recorded all up to the stable checkpoint {sequence}"));
    }
    if (tree_size, tree_root) != RunHistory::tree(sequence) || Some(chain) != stage.history.chain(sequence) {
        return Err(format!("the stable checkpoint {sequence} does not match the ledger"));
    }
    Ok(())
}
