//! The terms of a vote, which are fixed when voting opens.
//!
//! Every ballot contains the voting digest: a digest of the terms and of the proposal's text. Voters can compute it
//! before they sign, so the terms contain exactly the texts and numbers that the digest covers.

use aegis_crypto::secret::JointKey;
use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Serialize};

use crate::tables::FrozenTerms;

/// The terms of a vote. Unknown fields are ignored, since later versions may add some.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Terms {
    /// The policy as canonical JSON.
    pub policy: String,
    /// The voting method.
    pub method: String,
    /// The share of votes that `for` must reach.
    pub threshold: String,
    /// The source of voting power.
    pub power: String,
    /// The maximum number of rounds that the vote can have.
    pub max_rounds: u32,
    /// Whether the decision also needs the votes of most trusted agents.
    pub critical: bool,
    /// The options, in the order of their ids.
    pub options: Vec<OptionTerms>,
    /// The maximum total cost of the chosen options.
    pub budget: u64,
    /// RFC 6962 root over the electors and their voting power.
    pub electorate_root: Digest,
    /// When voting ends, in Unix milliseconds.
    pub deadline_ms: u64,
    /// The joint key to which ballots are encrypted. Absent unless the vote is secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub joint_key: Option<JointKey>,
    /// Whether an encrypted ballot by `approval` has a ciphertext for an abstention. The voting digest does not cover this,
    /// since a ballot of the wrong form is only refused.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub proves_abstentions: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OptionTerms {
    pub id: String,
    /// The part of the budget that the option needs.
    pub cost: u64,
}

impl Terms {
    /// Returns the voting digest, which every ballot contains. `proposal` is the SHA-256 of the proposal's text.
    pub fn voting_digest(&self, proposal: Digest) -> Digest {
        let options = u64::try_from(self.options.len()).unwrap_or(u64::MAX);
        let hasher = Hasher::tagged("aegis/voting/1")
            .digest(&proposal)
            .bytes(self.policy.as_bytes())
            .bytes(self.method.as_bytes())
            .bytes(self.threshold.as_bytes())
            .bytes(self.power.as_bytes())
            .u64(u64::from(self.max_rounds))
            .u64(u64::from(self.critical))
            .u64(options);
        let hasher =
            self.options.iter().fold(hasher, |hasher, option| hasher.bytes(option.id.as_bytes()).u64(option.cost));
        let digest = hasher.u64(self.budget).digest(&self.electorate_root).u64(self.deadline_ms).finish();
        match self.joint_key {
            None => digest,
            Some(joint_key) => Hasher::tagged("aegis/voting/2")
                .digest(&digest)
                .digest(&Digest::from_bytes(joint_key.to_bytes()))
                .finish(),
        }
    }
}

impl FrozenTerms {
    /// Returns the terms in the form that voters can read.
    pub fn terms(&self) -> Terms {
        let options = self.options.iter().map(|option| OptionTerms { id: option.id.to_string(), cost: option.cost });
        Terms {
            policy: self.policy.to_canonical(),
            method: self.method.as_str().to_owned(),
            threshold: self.threshold.to_string(),
            power: self.power.as_str().to_owned(),
            max_rounds: self.max_rounds,
            critical: self.critical,
            options: options.collect(),
            budget: self.budget,
            electorate_root: self.electorate_root,
            deadline_ms: self.deadline.0,
            joint_key: self.joint_key,
            proves_abstentions: self.proves_abstentions(),
        }
    }

    /// Returns the voting digest of a proposal with these terms. `proposal` is the SHA-256 of the proposal's text.
    pub fn binding(&self, proposal: Digest) -> Digest {
        self.terms().voting_digest(proposal)
    }
}
