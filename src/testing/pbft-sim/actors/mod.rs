//! Faulty validators. Each type has one kind of misbehaviour.
//!
//! An actor sits between the network and the seat's own validator, its *shadow*. The actor receives incoming messages
//! first. It can change, delay or drop the messages that the shadow sends, and it can sign any message with the seat's
//! key.

mod fuzz;
mod past_commits;
mod planted;
mod primary;
mod vote;

use std::fmt;
use std::sync::Arc;

use aegis_crypto::Committee;
use aegis_pbft::{Message, ReplicaStatus, Safety, Scope, To};

use crate::forge::Forge;
use crate::history::RunHistory;
use crate::random::Random;

pub use fuzz::{Fuzzer, Replayer};
pub use past_commits::{Colluder, PastCommitReplayer};
pub use planted::{
    EarlyVoter, FewSigners, ForgetfulVoter, LowerViewRequester, PastViewVoter, ProofOmitter, RepeatedSigner,
    SecondCommitter,
};
pub use primary::{
    AttachmentCorrupter, Equivocator, InvalidViewStarter, LateEquivocator, LyingPrimary, PreparingPrimary,
    SecondProposal, SlowPrimary,
};
pub use vote::{
    DoubleVoter, Impersonator, LateSilence, OldEpoch, Outsider, Repeater, SelectiveSender, Silent, ViewRusher,
};

/// A validator that does not follow the protocol.
pub trait Actor: fmt::Debug {
    /// Called when the shadow sends a message.
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: To, message: Message) {
        context.send(to, message);
    }

    /// Called for each incoming message. Returns true if the shadow may receive it too.
    fn on_receive(&mut self, _context: &mut ActorContext<'_>, _message: &Message) -> bool {
        true
    }

    /// Called at regular intervals.
    fn tick(&mut self, _context: &mut ActorContext<'_>) {}

    /// Returns true if the actor counts as honest. Such an actor simulates a bug that the invariants must find.
    fn counts_as_honest(&self) -> bool {
        false
    }
}

/// A message or a certificate that an actor sends.
#[derive(Debug)]
pub(crate) enum ActorMessage {
    Message { to: To, message: Message, scope: Scope },
    Raw { to: To, bytes: Vec<u8> },
    Submit(Vec<u8>),
}

/// The information and the actions that are available to an actor.
#[derive(Debug)]
pub struct ActorContext<'a> {
    /// Signs messages with the key of the actor's seat.
    pub forge: &'a mut Forge,
    /// The simulated time.
    pub now_ms: u64,
    pub random: &'a mut Random,
    /// The complete ledger, including entries that have not reached the other seats yet.
    pub history: &'a RunHistory,
    pub committee: &'a Arc<Committee>,
    /// The status of the shadow while it runs.
    pub status: Option<ReplicaStatus>,
    /// The messages that the shadow has signed, while it runs.
    pub safety: Option<&'a Safety>,
    pub(crate) out: Vec<ActorMessage>,
}

impl ActorContext<'_> {
    /// Sends a message in the scope of `forge`.
    pub fn send(&mut self, to: To, message: Message) {
        let scope = self.forge.scope;
        self.out.push(ActorMessage::Message { to, message, scope });
    }

    pub fn send_raw(&mut self, to: To, bytes: Vec<u8>) {
        self.out.push(ActorMessage::Raw { to, bytes });
    }

    /// Submits a certificate to the ledger.
    pub fn submit(&mut self, envelope: Vec<u8>) {
        self.out.push(ActorMessage::Submit(envelope));
    }
}

/// Returns a random actor. Only actors that need no special scenario are chosen.
pub fn any(random: &mut Random) -> Box<dyn Actor> {
    match random.below(19) {
        0 => Box::new(Silent),
        1 => Box::new(Equivocator),
        2 => Box::new(Repeater),
        3 => Box::new(Impersonator),
        4 => Box::new(Outsider),
        5 => Box::new(OldEpoch),
        6 => Box::new(Fuzzer),
        7 => Box::new(PreparingPrimary),
        8 => Box::new(SlowPrimary::new(random.between(50, 900))),
        9 => Box::new(Replayer::default()),
        10 => Box::new(InvalidViewStarter),
        11 => Box::new(SecondProposal),
        12 => Box::new(AttachmentCorrupter { proposes: random.chance(500) }),
        13 => Box::new(DoubleVoter::default()),
        14 => Box::new(SelectiveSender::new(random.next())),
        15 => Box::new(LyingPrimary),
        16 => Box::new(PastCommitReplayer::new(random.chance(500))),
        17 => Box::new(LateEquivocator { at_ms: random.below(10_000) }),
        _ => Box::new(ViewRusher::new(random.between(1, 30))),
    }
}
