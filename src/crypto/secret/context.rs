//! What the proof of a ballot is bound to.

use std::iter;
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
    /// From one option up to this limit, or only the last option, which is the abstention.
    SomeOrNone(u8),
}

impl ChoiceRule {
    /// The sums that the proof of the sum allows, or `None` if a ballot has no such proof.
    pub(super) const fn sums(self) -> Option<RangeInclusive<u8>> {
        match self {
            Self::ExactlyOne => Some(1..=1),
            Self::Any => None,
            Self::AtMost(limit) => Some(0..=limit),
            Self::SomeOrNone(limit) => Some(1..=limit),
        }
    }

    /// The positions of the options that the proof of the sum adds up. An abstention counts as often as the limit, so
    /// that no other option can be chosen with it.
    pub(super) fn summands(self, options: usize) -> Vec<usize> {
        let repetitions = match self {
            Self::SomeOrNone(limit) => limit.saturating_sub(1),
            Self::ExactlyOne | Self::Any | Self::AtMost(_) => 0,
        };
        (0..options).chain(iter::repeat_n(options.saturating_sub(1), repetitions.into())).collect()
    }
}
