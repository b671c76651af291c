//! Proof that a validator signed contradicting messages. Anyone can verify the proof.

use aegis_crypto::{Committee, Digest, SeatNo};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

use crate::ids::{Scope, Sequence, View};
use crate::message::{Frame, Message, MessageDecodeError, decode, encode};
use crate::verify::MessageVerifier;

/// Two messages of the same seat that contradict each other. An honest seat signs at most one of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Evidence {
    /// The scope in which both messages were signed.
    pub scope: Scope,
    pub first: Message,
    pub second: Message,
}

impl Message {
    /// Returns the view, the sequence number and the digest of the value for which the message votes.
    pub fn claim(&self) -> Option<(Option<View>, Sequence, Digest)> {
        match self {
            Self::PrePrepare(message) => Some((Some(message.view), message.sequence, message.value.full_digest())),
            Self::Prepare(message) => Some((Some(message.view), message.sequence, message.digest)),
            Self::Commit(message) => Some((Some(message.view), message.sequence, message.value.digest())),
            Self::Checkpoint(message) => {
                let head = &message.head;
                let named = Digest::of(encode(head));
                Some((None, head.sequence, named))
            }
            Self::Stable(_) | Self::ViewChange(_) | Self::NewView(_) | Self::Certificate(_) => None,
        }
    }
}

impl Evidence {
    /// Returns the seat that signed both messages, if they prove a contradiction. Both messages must be valid, of the
    /// same type, from the same signer, and for the same view and sequence number, but for different values.
    pub fn convicts(&self, committee: &Arc<Committee>) -> Option<SeatNo> {
        let (first, second) = (self.first.claim()?, self.second.claim()?);
        let seats = committee.seats();
        let signer = self.first.signer(seats)?;
        let contradicts = self.first.kind() == self.second.kind()
            && self.second.signer(seats) == Some(signer)
            && (first.0, first.1) == (second.0, second.1)
            && first.2 != second.2;
        let verifier = MessageVerifier::new(self.scope, committee.clone());
        let valid = |message: &Message| {
            let frame = Frame { scope: self.scope, message: message.clone() };
            verifier.verify(frame).is_ok()
        };
        (contradicts && valid(&self.first) && valid(&self.second)).then_some(signer)
    }

    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, MessageDecodeError> {
        decode(bytes, "evidence")
    }
}
