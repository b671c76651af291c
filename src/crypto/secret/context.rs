//! What the proof of a ballot is bound to.

use std::ops::RangeInclusive;

use super::joint_key::JointKey;
use crate::digest::{Digest, Hasher};

/// The voter and the vote that a ballot belongs to. The ballot's proof is valid for this context only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BallotContext<'a> {
    /// The digest that identifies the cluster.
    pub cluster: Digest,
    pub proposal: u64,
    /// The digest of the proposal and the rules that are voted on.
    pub voting_digest: Digest,
    pub round: u32,
    /// The voter's agent id.
    pub voter: &'a str,
    pub key: JointKey,
}

impl BallotContext<'_> {
    pub fn digest(&self) -> Digest {
        Hasher::tagged("aegis/secret-ballot/context/1")
            .digest(&self.cluster)
            .u64(self.proposal)
            .digest(&self.voting_digest)
            .u64(self.round.into())
            .bytes(self.voter.as_bytes())
            .digest(&Digest::from_bytes(self.key.to_bytes()))
            .finish()
    }
}

/// How many options a voter may choose.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChoiceRule {
    /// Exactly one. Abstaining is an option too.
    ExactlyOne,
    /// Any number, also none, as in approval voting.
    Any,
    /// Any number up to this limit, also none. The ballot does not reveal how many.
    AtMost(u8),
}

impl ChoiceRule {
    /// The numbers of chosen options that the proof of the sum allows, or `None` if a ballot has no such proof.
    pub(super) const fn sums(self) -> Option<RangeInclusive<u8>> {
        match self {
            Self::ExactlyOne => Some(1..=1),
            Self::Any => None,
            Self::AtMost(limit) => Some(0..=limit),
        }
    }
}
