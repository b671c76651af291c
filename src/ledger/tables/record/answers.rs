//! The answers of a round's voters.

use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::tables::Record;
use crate::types::{AgentNo, Choice, ProposalNo};

/// Approximate size of an answer without a justification, in bytes.
const ANSWER_BYTES: usize = 16;

/// The answers of the voters in a proposal's last round, or a part of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswersRecord {
    /// In the order of the agents' numbers; at level 1, of their ids.
    pub answers: Vec<Answered>,
}

impl Record for AnswersRecord {
    record!(in Answers, "record of answers", key::part(no: ProposalNo, part: u32));

    fn usual_bytes(&self) -> usize {
        self.answers.len().saturating_mul(ANSWER_BYTES)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answered {
    pub agent: AgentNo,
    /// The number of the ballot.
    pub number: u64,
    /// For, against or abstain. `None` if the ballot marks options.
    pub choice: Option<Choice>,
    /// The first half of the digest of the normalized justification.
    pub words: Option<u128>,
    /// Whether the ballot was excluded from the count because of evidence.
    pub excluded: bool,
    /// How much the decision changed the voter's accuracy score, in parts per billion.
    pub effect: i64,
}
