//! Two faulty validators: [`PastCommitReplayer`] replays commits from before a restore, and [`Colluder`] breaks
//! agreement if more than f seats are faulty.

use std::collections::BTreeMap;

use aegis_crypto::certificate::Certificate;
use aegis_pbft::{Message, Sequence, To, View};

use super::vote::place;
use super::{Actor, ActorContext};
use crate::forge::Forge;
use crate::history::RunHistory;
use crate::node::key;

/// Replays commits that all seats signed before a restore, in messages of the current incarnation. Before the restore,
/// the same ordinal belonged to another closing, so honest seats must reject these commits.
#[derive(Debug)]
pub struct PastCommitReplayer {
    early: bool,
}

impl PastCommitReplayer {
    /// If `early` is true, the commits are also sent before the ledger has the new closing.
    pub const fn new(early: bool) -> Self {
        Self { early }
    }

    fn send_past_commits(context: &mut ActorContext<'_>, view: View, sequence: Sequence) {
        let mut scope = context.forge.scope;
        scope.incarnation -= 1;
        let value = RunHistory::new(scope).plain(sequence);
        let mut signatures = BTreeMap::new();
        for seat in context.committee.seats().iter() {
            let message = Forge::new(key(seat), scope, seat).commit(view, sequence, &value);
            if let Message::Commit(commit) = &message {
                signatures.insert(seat, commit.signature.0);
            }
            context.send(To::All, message);
        }
        let statement = value.statement().to_owned();
        let committee = context.committee;
        let certificate = Certificate::assemble(committee, view.0, sequence.0, statement, signatures);
        if let Ok(certificate) = certificate {
            let envelope = certificate.to_envelope(committee).into_bytes();
            context.submit(envelope.clone());
            context.send(To::All, Message::Certificate(envelope));
        }
    }
}

impl Actor for PastCommitReplayer {
    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        if let Message::PrePrepare(proposal) = message {
            Self::send_past_commits(context, proposal.view, proposal.sequence);
        }
        true
    }

    fn tick(&mut self, context: &mut ActorContext<'_>) {
        let view = context.status.as_ref().map_or(View(0), |status| status.view);
        let closings = context.history.closings();
        if self.early {
            Self::send_past_commits(context, view, Sequence(closings + 1));
        }
        if closings > 0 {
            Self::send_past_commits(context, view, Sequence(closings));
        }
    }
}

/// Proposes two values and votes for both. With more than f such seats, two different certificates
/// are possible, which the tests must detect.
#[derive(Debug)]
pub struct Colluder;

impl Actor for Colluder {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        let Message::PrePrepare(proposal) = &message else {
            return context.send(to, message);
        };
        let (view, sequence) = (proposal.view, proposal.sequence);
        let other = context.history.contested(sequence);
        let other = context.forge.pre_prepare(view, sequence, &other);
        for seat in context.committee.seats().iter() {
            let proposal = if seat.0 % 2 == 0 { &other } else { &message };
            if seat != context.forge.seat {
                context.send(To::Seat(seat), proposal.clone());
            }
        }
        self.on_receive(context, &message);
    }

    fn on_receive(&mut self, context: &mut ActorContext<'_>, message: &Message) -> bool {
        if let (Some((view, sequence)), Message::PrePrepare(_)) = (place(message), message) {
            let both = [context.history.plain(sequence), context.history.contested(sequence)];
            for value in both {
                let prepare = context.forge.prepare(view, sequence, value.full_digest());
                let commit = context.forge.commit(view, sequence, &value);
                context.send(To::All, prepare);
                context.send(To::All, commit);
            }
        }
        true
    }
}
