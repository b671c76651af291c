//! Proposals, votes, results and approvals.

use std::collections::BTreeMap;

use aegis_crypto::{Digest, NumberText};
use aegis_ledger::{NamedRule, ProposalType, Rank};
use jiff::Timestamp;
use serde::Deserialize;

use crate::proposals::{SecretRound, SecretRoundStage};
pub use crate::results::{
    Breakdown, CountRules, GivenKeyCounts, OfferedOption, OptionsResult, VoteCounts,
};

#[derive(Clone, Debug, Deserialize)]
pub struct Proposal {
    pub proposal_id: String,
    pub title: String,
    pub status: String,
    pub author: String,
    pub electorate_size: Option<u64>,
    pub voting_deadline: Option<Timestamp>,
    pub voting_opened_at: Option<Timestamp>,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub opens_at: Option<Timestamp>,
    pub closed_at: Option<Timestamp>,
    pub votes: VoteCounts,
    /// Whether the votes are hidden. If so, `votes` contains only their total.
    #[serde(default)]
    pub hidden: bool,
    /// Whether the ballots are encrypted. Absent in answers of older nodes.
    #[serde(default)]
    pub secret: bool,
    pub outcome: Option<String>,
}

/// A proposal, with the contents of its document.
#[derive(Clone, Debug, Deserialize)]
pub struct ProposalDetails {
    pub proposal_id: String,
    pub title: String,
    pub description: String,
    pub r#type: String,
    pub category: String,
    pub method: String,
    pub author: String,
    pub status: String,
    pub round: u32,
    pub content: serde_json::Value,
    #[serde(default)]
    pub options: Vec<DocumentOption>,
    /// The electorate in the document, if the author has chosen one.
    pub electorate: Option<serde_json::Value>,
    /// The quorum in the document, if the author has chosen one.
    pub quorum: Option<serde_json::Value>,
    pub justification: Option<String>,
    pub electorate_size: Option<u64>,
    pub voting_deadline: Option<Timestamp>,
    #[serde(default)]
    pub opens_at: Option<Timestamp>,
    /// Why voting could not open at the time that the author had set.
    #[serde(default)]
    pub unopened: Option<String>,
    pub closed_at: Option<Timestamp>,
    pub votes: VoteCounts,
    #[serde(default)]
    pub hidden: bool,
    /// Whether the ballots are encrypted. Absent in answers of older nodes.
    #[serde(default)]
    pub secret: bool,
    pub secret_round: Option<SecretRound>,
    pub series: Option<SeriesPosition>,
    pub outcome: Option<String>,
    pub winner: Option<String>,
    #[serde(default)]
    pub certified: bool,
}

impl ProposalDetails {
    /// Returns true if ballots can be cast now. A secret vote has the status `voting` until it is decrypted.
    #[must_use]
    pub fn takes_ballots(&self) -> bool {
        let round = self.secret_round.as_ref();
        self.status == "voting" && round.is_none_or(|round| round.stage == SecretRoundStage::Open)
    }

    /// Returns true if the author has named or filtered the electors. Approvers do not count as electors here.
    #[must_use]
    pub fn has_chosen_electors(&self) -> bool {
        self.electorate.is_some() && self.r#type != ProposalType::Approval.as_str()
    }

    /// The names of the options, by id. Only some proposals, like imported elections, have names beside the ids.
    #[must_use]
    pub fn option_names(&self) -> BTreeMap<&str, &str> {
        let names = self.content.get("alternatives");
        let names = names.and_then(serde_json::Value::as_array);
        let names = names.filter(|names| names.len() == self.options.len());
        let names = names.into_iter().flatten();
        let names = names.filter_map(serde_json::Value::as_str);
        let ids = self.options.iter().map(DocumentOption::id);
        ids.zip(names).collect()
    }
}

/// The position of a proposal in a series of votes.
#[derive(Clone, Debug, Deserialize)]
pub struct SeriesPosition {
    pub first: String,
    pub place: u64,
    pub next: Option<String>,
    pub ended: Option<String>,
}

/// An option as its author wrote it.
#[derive(Clone, Debug, Deserialize)]
#[serde(untagged)]
pub enum DocumentOption {
    Named(String),
    Costly { id: String, cost: u64 },
}

impl DocumentOption {
    #[must_use]
    pub fn id(&self) -> &str {
        let (Self::Named(id) | Self::Costly { id, .. }) = self;
        id
    }
}

/// A closed round of voting on a proposal.
#[derive(Clone, Debug, Deserialize)]
pub struct Round {
    pub round: u32,
    pub outcome: String,
    pub closing: u64,
    pub closed_at: Timestamp,
    pub votes: VoteCounts,
    pub certified: bool,
    #[serde(default)]
    pub omitted: Vec<OmittedVoter>,
}

/// A ballot that a closing omits.
#[derive(Clone, Debug, Deserialize)]
pub struct OmittedVoter {
    pub voter: String,
}

/// A page of the list of rounds.
#[derive(Clone, Debug, Deserialize)]
pub struct Rounds {
    pub rounds: Vec<Round>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct ApprovalDetails {
    pub approval_id: String,
    pub status: String,
    pub title: String,
    pub description: String,
    pub requester: String,
    pub action: serde_json::Map<String, serde_json::Value>,
    pub need: u64,
    pub approved_by: Vec<String>,
    /// The agents whose approvals no longer count, with the reasons. Absent in answers of older nodes.
    #[serde(default)]
    pub lapsed: BTreeMap<String, String>,
    pub refused_by: Vec<String>,
    pub awaits: Vec<String>,
    /// The approvers' reasons. Absent in answers of older nodes.
    #[serde(default)]
    pub reasons: BTreeMap<String, String>,
    pub until: Timestamp,
    /// The latest time at which the approval can be used, if the requester has set one.
    #[serde(default)]
    pub use_until: Option<Timestamp>,
    /// The rule that the request follows, if it names one. Absent in answers of older nodes.
    #[serde(default)]
    pub rule: Option<NamedRule>,
    /// Whether the approval was given, and then cancelled. Absent in answers of older nodes.
    #[serde(default)]
    pub withdrawn: bool,
    /// SHA-256 of the request's document. Absent in answers of older nodes.
    #[serde(default)]
    pub digest: Option<Digest>,
}

/// A submitted proposal.
#[derive(Clone, Debug, Deserialize)]
pub struct ProposalReceipt {
    pub proposal_id: String,
    pub status: String,
    pub digest: Digest,
}

/// The new status of a proposal after a step, such as `open` or `cancel`.
#[derive(Clone, Debug, Deserialize)]
pub struct SteppedReceipt {
    pub proposal_id: String,
    pub status: String,
}

/// A recorded ballot.
#[derive(Clone, Debug, Deserialize)]
pub struct VoteReceipt {
    pub vote_id: String,
    pub status: String,
}

/// An accepted ballot. While it is hidden, only its voter sees the answer.
#[derive(Clone, Debug, Deserialize)]
pub struct AcceptedVote {
    #[serde(default)]
    pub vote_id: String,
    pub voter: String,
    #[serde(default)]
    pub round: u32,
    pub vote: Option<String>,
    pub approvals: Option<Vec<String>>,
    pub ranking: Option<Vec<Rank>>,
    pub allocation: Option<BTreeMap<String, u32>>,
    pub justification: Option<String>,
    /// The short code of the encrypted ballot, in a secret vote.
    pub code: Option<String>,
    /// Absent in answers of older nodes.
    pub long_code: Option<String>,
}

/// The open votes in which an agent can take part.
#[derive(Clone, Debug, Deserialize)]
pub struct OpenVotes {
    pub open_votes: Vec<OpenVote>,
    pub next_cursor: Option<String>,
}

/// An open vote, as one of its voters sees it.
#[derive(Clone, Debug, Deserialize)]
pub struct OpenVote {
    pub proposal: ProposalDetails,
    /// The delegate, whose vote counts for this agent until the agent votes itself.
    pub delegate: Option<String>,
    /// The agent's own vote in the current round.
    pub vote: Option<AcceptedVote>,
}

impl OpenVote {
    /// An open vote, as a reader sees it who does not take part.
    #[must_use]
    pub const fn without_reader(proposal: ProposalDetails) -> Self {
        Self {
            proposal,
            delegate: None,
            vote: None,
        }
    }
}

/// The number of ballots on a proposal, and their voting power.
#[derive(Clone, Debug, Deserialize)]
pub struct Count {
    pub total_votes: u64,
    pub quorum_required: u64,
    pub breakdown: Breakdown,
    pub status: String,
    #[serde(default)]
    pub weighted_results: Option<VoteShares>,
    #[serde(default)]
    pub excluded: u64,
    #[serde(default)]
    pub delegated: u64,
}

/// The voting power of each answer, as a share of all power that was cast.
#[derive(Clone, Debug, Deserialize)]
pub struct VoteShares {
    pub r#for: NumberText,
    pub against: NumberText,
    pub abstain: NumberText,
}

/// The result of a vote, with its rules.
#[derive(Clone, Debug, Deserialize)]
pub struct Results {
    pub proposal_id: String,
    pub results: Count,
    /// Whether the votes are hidden. If so, `results` contains only the turnout.
    #[serde(default)]
    pub hidden: bool,
    /// Whether the ballots are encrypted. Absent in answers of older nodes.
    #[serde(default)]
    pub secret: bool,
    pub participation: NumberText,
    pub threshold: NumberText,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub abstain_in_threshold: bool,
    pub method: String,
    pub electorate_size: u64,
    /// Absent in answers of older nodes.
    #[serde(default)]
    pub author_chose_electors: bool,
    pub certified: bool,
    pub winner: Option<String>,
    pub full_result: Option<OptionsResult>,
    pub given_keys: Option<GivenKeyCounts>,
}
