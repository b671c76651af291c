//! The body of `POST /mirror/gossip` and of its answer. `docs/mirrors.md` describes the fields.

use aegis_client::others::{one_line, with_causes};
use aegis_crypto::Digest;
use aegis_crypto::json::{JsonError, Limits, from_slice_strict};
use aegis_gossip::ADDRESSES_PER_MESSAGE_MAX;
use aegis_verify::{CheckpointFault, ForkFault, ForkProof};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

pub(super) const MESSAGE_BYTES_MAX: usize = 64 << 10;
/// The most bytes of committee changes that a message has for one history. Even those of the largest committee fit.
pub(super) const CHANGES_BYTES_MAX: usize = 12 << 10;
/// The most proofs that a mirror keeps.
pub(super) const FORKS_MAX: usize = 16;
const LIMITS: Limits = Limits { depth: 8, bytes: MESSAGE_BYTES_MAX };

/// The reason why a message is refused.
#[derive(Debug, thiserror::Error)]
pub(super) enum MessageFault {
    #[error("the message has more than {MESSAGE_BYTES_MAX} bytes")]
    TooLong,
    #[error("the message is not gossip")]
    Json(#[source] JsonError),
    #[error("the message has more than {ADDRESSES_PER_MESSAGE_MAX} addresses or {FORKS_MAX} forks")]
    TooMany,
    #[error("the message is about the cluster {found}, not {expected}")]
    OtherCluster { found: Digest, expected: Digest },
    #[error("the message's checkpoint is not valid")]
    Checkpoint(#[source] CheckpointFault),
    #[error("the message's fork proof is not valid")]
    Proof(#[source] ForkFault),
}

impl MessageFault {
    /// Whether no honest mirror sends such a message. The other faults can be those of a proxy or of a wrong address.
    pub(super) const fn is_forgery(&self) -> bool {
        matches!(self, Self::Checkpoint(_) | Self::Proof(_))
    }

    /// The fault and its causes on one line.
    pub(super) fn in_words(&self) -> String {
        one_line(&with_causes(self))
    }
}

/// Unknown fields are ignored, so that later versions can add some.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct GossipMessage {
    pub(super) cluster: Digest,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) from: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) checkpoint: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) committee_changes: Vec<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) wants_changes: bool,
    #[serde(default)]
    pub(super) forks: Vec<Digest>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) proof: Option<ForkProof>,
    #[serde(default)]
    pub(super) addresses: Vec<String>,
}

impl GossipMessage {
    pub(super) fn parse(bytes: &[u8]) -> Result<Self, MessageFault> {
        let message: Self = from_slice_strict(bytes, LIMITS).map_err(MessageFault::Json)?;
        if message.addresses.len() > ADDRESSES_PER_MESSAGE_MAX || message.forks.len() > FORKS_MAX {
            return Err(MessageFault::TooMany);
        }
        Ok(message)
    }

    /// Encodes the message. With a large committee and a proof, there may be no room for the sender's own history.
    pub(super) fn encode(mut self) -> Bytes {
        let encode = |message: &Self| serde_json::to_vec(message).expect("its keys are texts");
        let whole = encode(&self);
        if whole.len() <= MESSAGE_BYTES_MAX {
            return whole.into();
        }
        (self.checkpoint, self.committee_changes) = (None, Vec::new());
        encode(&self).into()
    }
}
