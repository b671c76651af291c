//! Chores: updates of voters' conduct that follow from a closing. They are spread over several log entries.

use serde::{Deserialize, Serialize};

use super::{key, record};
use crate::types::{AgentNo, Choice, EvidenceKind, ProposalNo};

/// A suspicious pattern that only a comparison of many ballots shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SuspiciousPattern {
    pub kind: EvidenceKind,
    /// The agent whose ballots show the pattern.
    pub agent: AgentNo,
    /// The number of the agent's ballot.
    pub number: u64,
    /// The number of ballots or agents that show the pattern.
    pub figure: u64,
}

impl SuspiciousPattern {
    pub(crate) const fn of(kind: EvidenceKind, (agent, number): (AgentNo, u64), figure: u64) -> Self {
        Self { kind, agent, number, figure }
    }
}

/// An update of the conduct of some voters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Chore {
    /// Records suspicious patterns as evidence.
    Find {
        proposal: ProposalNo,
        round: u32,
        found: Vec<SuspiciousPattern>,
        /// Whether each pattern produces an event.
        tells: bool,
    },
    /// Lowers the reputation of these agents.
    Penalise(Vec<AgentNo>),
    /// Updates the habits and the accuracy scores of some voters from their answers.
    Answers {
        proposal: ProposalNo,
        /// The part of the proposal's list of answers.
        part: u32,
        /// Whether the round was contested, which means that the smaller side had at least a fifth of the votes. `None`
        /// if the voters' habits were already updated.
        contested: Option<bool>,
        /// The side that the decision proved right. `None` if the accuracy scores do not change.
        right: Option<Choice>,
    },
    /// Undoes what a decision did to the accuracy scores of some voters.
    TakeBack {
        proposal: ProposalNo,
        /// The part of the proposal's list of answers.
        part: u32,
    },
}

record!(Chore in Chores, "chore", key::number(number: u64));
