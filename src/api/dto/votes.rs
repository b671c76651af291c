//! Ballots in requests and answers.

use std::borrow::Cow;
use std::collections::BTreeMap;

use aegis_crypto::secret::EncryptedBallot;
use aegis_crypto::{Digest, NumberText};
use aegis_ledger::query::CountedBallot;
use aegis_ledger::{
    AgentId, BallotAnswer, BallotRecord, CastReceipt, CheckedBallot, Choice, Ppb, ProposalNo, Rank,
    Refusal, VoteId,
};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use super::schema;
use super::text::{Decimal, Text, Time};
use crate::problem::Problem;

/// A signed ballot. The fields besides `signature` repeat the signed choice for people to read, and must agree with it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Vote)]
pub(crate) struct VoteRequest<'a> {
    /// The id of the proposal.
    #[serde(borrow)]
    #[schema(example = "prop_12345")]
    pub(crate) proposal_id: Cow<'a, str>,
    /// The choice: `for`, `against` or `abstain` (`approve` and `reject` mean `for` and `against`), or an option.
    /// Depending on the proposal's method, a ballot has exactly one of `vote`, `approvals`, `ranking` and `allocation`.
    /// An encrypted ballot has none of them.
    #[schema(example = "for")]
    pub(crate) vote: Option<Cow<'a, str>>,
    /// The approved options.
    approvals: Option<Vec<String>>,
    /// The options, best first. Options that rank equally are in an inner array.
    #[schema(value_type = Option<Vec<schema::RankSchema>>)]
    ranking: Option<Vec<Rank>>,
    /// The credits that the voter spends on each option, or on `for` or `against`.
    allocation: Option<BTreeMap<String, u32>>,
    /// The voter's confidence, from 0 to 1; 1 if absent. A value with more than 9 decimals is rounded half up, here and
    /// in the statement.
    #[schema(value_type = Option<f64>, minimum = 0, maximum = 1)]
    pub(crate) confidence: Option<NumberText>,
    /// The voter's reason; at most 64 KiB. The signed statement contains its SHA-256.
    pub(crate) justification: Option<Cow<'a, str>>,
    /// The voter's signed statement: a compact JWS of type `aegis-vote+jws`.
    #[serde(borrow)]
    pub(crate) signature: Cow<'a, str>,
}

impl VoteRequest<'_> {
    /// Checks that the other fields of the request agree with the signed ballot.
    pub(crate) fn check_agreement(&self, signed: &CheckedBallot) -> Result<(), Problem> {
        let proposal: ProposalNo = self
            .proposal_id
            .parse()
            .map_err(|_| Refusal::unknown_proposal(&self.proposal_id))?;
        let said = match &signed.said {
            BallotAnswer::Encrypted(_) => self.unreadable_answer(&signed.said)?,
            _ => self.ballot_answer()?,
        };
        let confidence = self.confidence()?;
        if proposal != signed.proposal {
            return Err(Refusal::mismatch("proposal", signed.proposal, proposal).into());
        }
        if !means_the_same(&said, &signed.said) {
            let (signed, expected) = (written(&signed.said), written(&said));
            return Err(Refusal::mismatch(member(&said), signed, expected).into());
        }
        if confidence != signed.confidence {
            return Err(Refusal::mismatch("confidence", signed.confidence, confidence).into());
        }
        Ok(signed.check_justification(self.justification.as_deref())?)
    }

    /// Checks that a request with an encrypted ballot does not reveal the choice. Returns the encrypted choice.
    fn unreadable_answer(&self, encrypted: &BallotAnswer) -> Result<BallotAnswer, Problem> {
        let said = (&self.vote, &self.approvals, &self.ranking, &self.allocation);
        match said {
            (None, None, None, None) => Ok(encrypted.clone()),
            _ => Err(Problem::invalid_field(
                "vote",
                "leave out the choice, since the ballot is encrypted",
            )),
        }
    }

    fn ballot_answer(&self) -> Result<BallotAnswer, Problem> {
        let said = (&self.vote, &self.approvals, &self.ranking, &self.allocation);
        match said {
            (Some(choice), None, None, None) => {
                Ok(BallotAnswer::Choice(choice.as_ref().to_owned()))
            }
            (None, Some(approvals), None, None) => Ok(BallotAnswer::Approvals(approvals.clone())),
            (None, None, Some(ranking), None) => Ok(BallotAnswer::Ranking(ranking.clone())),
            (None, None, None, Some(allocation)) => {
                Ok(BallotAnswer::Allocation(allocation.clone()))
            }
            _ => Err(Problem::invalid_field(
                "vote",
                "a ballot has one of `vote`, `approvals`, `ranking` and `allocation`",
            )),
        }
    }

    fn confidence(&self) -> Result<Ppb, Refusal> {
        let Some(number) = &self.confidence else {
            return Ok(Ppb::ONE);
        };
        Ppb::rounded(number.as_str()).map_err(|_| Refusal::InvalidConfidence {
            confidence: number.as_str().chars().take(40).collect(),
        })
    }
}

/// Returns true if two ballots mean the same. Sides have synonyms, for example `approve` for `for`.
fn means_the_same(one: &BallotAnswer, other: &BallotAnswer) -> bool {
    match (one, other) {
        (BallotAnswer::Choice(one), BallotAnswer::Choice(other)) => {
            let sides = (Choice::parse(one), Choice::parse(other));
            one == other || matches!(sides, (Some(one), Some(other)) if one == other)
        }
        _ => one == other,
    }
}

/// The name of the claim that contains this kind of choice.
const fn member(said: &BallotAnswer) -> &'static str {
    match said {
        BallotAnswer::Choice(_) => "choice",
        BallotAnswer::Approvals(_) => "approvals",
        BallotAnswer::Ranking(_) => "ranking",
        BallotAnswer::Allocation(_) => "allocation",
        BallotAnswer::Encrypted(_) => "encrypted",
    }
}

/// Writes a ballot's choice for people to read, cut off if it is long.
fn written(said: &BallotAnswer) -> String {
    let json = match said {
        BallotAnswer::Choice(choice) => return choice.chars().take(80).collect(),
        BallotAnswer::Approvals(options) => serde_json::to_string(options),
        BallotAnswer::Ranking(ranks) => serde_json::to_string(ranks),
        BallotAnswer::Allocation(spent) => serde_json::to_string(spent),
        BallotAnswer::Encrypted(ballot) => serde_json::to_string(ballot),
    };
    let json = json.expect("a choice that was parsed from JSON can be written as JSON");
    json.chars().take(200).collect()
}

/// Up to 256 ballots.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = VoteBatch)]
pub(crate) struct VoteBatch<'a> {
    /// The ballots. Each is accepted or refused on its own.
    #[serde(borrow)]
    #[schema(max_items = 256)]
    pub(crate) votes: Vec<VoteRequest<'a>>,
}

/// A recorded ballot.
#[derive(Serialize, ToSchema)]
#[schema(as = VoteRecorded)]
pub(crate) struct VoteRecordedBody {
    /// The ballot's id.
    #[schema(value_type = String, example = "vote_17_203")]
    vote_id: Text<VoteId>,
    /// Always `recorded`.
    status: &'static str,
    /// When the ballot was recorded.
    #[schema(value_type = String, format = DateTime)]
    timestamp: Time,
}

impl From<&CastReceipt> for VoteRecordedBody {
    fn from(receipt: &CastReceipt) -> Self {
        Self {
            vote_id: Text(receipt.vote),
            status: "recorded",
            timestamp: Time(receipt.time),
        }
    }
}

/// The result of one ballot of a batch.
#[derive(Serialize, ToSchema)]
#[schema(as = VoteResult)]
pub(crate) struct VoteResult {
    /// The HTTP status that a request with only this ballot would have returned.
    status: u16,
    /// The ballot's id, if it was recorded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    vote_id: Option<Text<VoteId>>,
    /// The stable error code, if the ballot was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'static str>,
    /// What is wrong and what to do, if the ballot was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    detail: Option<String>,
}

impl From<Result<CastReceipt, Problem>> for VoteResult {
    fn from(result: Result<CastReceipt, Problem>) -> Self {
        match result {
            Ok(receipt) => Self {
                status: if receipt.repeated { 200 } else { 201 },
                vote_id: Some(Text(receipt.vote)),
                code: None,
                detail: None,
            },
            Err(problem) => Self {
                status: problem.status().as_u16(),
                vote_id: None,
                code: Some(problem.code()),
                detail: Some(problem.detail().to_owned()),
            },
        }
    }
}

/// The results of a batch of ballots.
#[derive(Serialize, ToSchema)]
#[schema(as = VoteResults)]
pub(crate) struct VoteResults {
    /// The result of each ballot, in the order of the request.
    pub(crate) results: Vec<VoteResult>,
}

/// An open vote in which an agent can take part.
#[derive(Serialize, ToSchema)]
#[schema(as = OpenVote)]
pub(crate) struct OpenVoteBody {
    /// The proposal.
    #[schema(value_type = super::proposals::ProposalBody)]
    pub(crate) proposal: Box<RawValue>,
    /// The id of the agent that votes for this one, unless it votes itself. Null if there is none.
    #[schema(value_type = Option<String>)]
    pub(crate) delegate: Option<AgentId>,
    /// The agent's last vote in the current round, or null if it has not voted.
    pub(crate) vote: Option<VoteEntryBody>,
}

/// The proof that a ballot was counted (RFC 6962): it is in the tree whose root the closing's certificate contains.
#[derive(Serialize, ToSchema)]
#[schema(as = CountedVote)]
pub(crate) struct CountedVoteBody {
    /// The ordinal of the closing.
    closing: u64,
    /// The ballot's position in the tree, from 0. Its leaf is the exact text of its `signature`.
    index: u64,
    /// The number of ballots in the tree.
    size: u64,
    /// The root of the tree, which is the `ballots_root` of the certified statement.
    #[schema(value_type = String)]
    root: Digest,
    /// The hashes on the way from the ballot to the root.
    #[schema(value_type = Vec<String>)]
    proof: Vec<Digest>,
}

impl CountedVoteBody {
    pub(crate) fn new(counted: &CountedBallot, proof: Vec<Digest>) -> Self {
        Self {
            closing: counted.closing.0,
            index: counted.index,
            size: counted.size,
            root: counted.root,
            proof,
        }
    }
}

/// A page of the open votes of an agent.
#[derive(Serialize, ToSchema)]
pub(crate) struct OpenVoteList {
    /// The open votes, newest first.
    #[schema(value_type = Vec<OpenVoteBody>)]
    pub(crate) open_votes: Vec<Box<RawValue>>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 200,000 proposals without a match.
    pub(crate) next_cursor: Option<String>,
}

/// A recorded ballot.
#[derive(Serialize, ToSchema)]
#[schema(as = VoteEntry)]
pub(crate) struct VoteEntryBody {
    /// The ballot's id.
    #[schema(value_type = String)]
    vote_id: Text<VoteId>,
    /// The proposal's id.
    #[schema(value_type = String)]
    proposal_id: Text<ProposalNo>,
    /// The id of the agent that voted.
    #[schema(value_type = String)]
    voter: Text<AgentId>,
    /// The round in which the ballot counts.
    round: u32,
    /// The choice: `for`, `against`, `abstain` or an option. Absent if the ballot has `approvals`, a `ranking` or an
    /// `allocation` instead, and while it is hidden.
    #[serde(skip_serializing_if = "Option::is_none")]
    vote: Option<String>,
    /// The approved options.
    #[serde(skip_serializing_if = "Option::is_none")]
    approvals: Option<Vec<String>>,
    /// The options, best first. Options that rank equally are in an inner array.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<schema::RankSchema>>)]
    ranking: Option<Vec<Rank>>,
    /// The credits spent on each option, or on `for` or `against`.
    #[serde(skip_serializing_if = "Option::is_none")]
    allocation: Option<BTreeMap<String, u32>>,
    /// Whether the choice is hidden until voting ends. While it is, `confidence` is 0 and `signature` is empty.
    hidden: bool,
    /// The encrypted choice of a secret vote, in base64url without padding.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    encrypted: Option<EncryptedBallot>,
    /// The first half of `long_code`.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    /// The code of the encrypted choice, by which its voter recognises it.
    #[serde(skip_serializing_if = "Option::is_none")]
    long_code: Option<String>,
    /// The voter's confidence, from 0 to 1.
    #[schema(value_type = f64)]
    confidence: Decimal,
    /// The ballot's voting power.
    #[schema(value_type = f64)]
    power: Decimal,
    /// The voter's reason, or null if the voter gave none or it was erased.
    justification: Option<String>,
    /// SHA-256 of the justification, as the voter signed it. It remains when the text is erased.
    #[schema(value_type = Option<String>)]
    justification_sha256: Option<Digest>,
    /// When the ballot was recorded.
    #[schema(value_type = String, format = DateTime)]
    timestamp: Time,
    /// The log index of the entry that recorded the ballot.
    index: u64,
    /// The voter's signed statement: a compact JWS of type `aegis-vote+jws`.
    signature: String,
}

impl VoteEntryBody {
    pub(crate) fn new(
        vote: VoteId,
        record: BallotRecord,
        said: Option<BallotAnswer>,
        justification: Option<String>,
    ) -> Self {
        let hidden = record.is_hidden();
        let (mut choice, mut approvals, mut ranking, mut allocation) = (None, None, None, None);
        let mut encrypted = None;
        match said {
            None => {}
            Some(BallotAnswer::Encrypted(said)) => encrypted = Some(said),
            // Synonyms are replaced by the name of the side: `approve` becomes `for`.
            Some(BallotAnswer::Choice(said)) => {
                let side = record.marks.side().map(|side| side.as_str().to_owned());
                choice = Some(side.unwrap_or(said));
            }
            Some(BallotAnswer::Approvals(said)) => approvals = Some(said),
            Some(BallotAnswer::Ranking(said)) => ranking = Some(said),
            Some(BallotAnswer::Allocation(said)) => allocation = Some(said),
        }
        Self {
            vote_id: Text(vote),
            proposal_id: Text(vote.proposal),
            voter: Text(record.voter),
            round: record.round,
            vote: choice,
            approvals,
            ranking,
            allocation,
            hidden,
            code: encrypted.as_ref().map(EncryptedBallot::short_code),
            long_code: encrypted.as_ref().map(EncryptedBallot::code),
            encrypted,
            confidence: Decimal(record.confidence),
            power: Decimal(record.power),
            justification,
            justification_sha256: record.justification.map(|text| text.digest),
            timestamp: Time(record.time),
            index: record.index.0,
            signature: record.jws,
        }
    }
}

/// A page of a list of ballots.
#[derive(Serialize, ToSchema)]
#[schema(as = VoteList)]
pub(crate) struct VoteList {
    /// The ballots.
    #[schema(value_type = Vec<VoteEntryBody>)]
    pub(crate) votes: Vec<Box<RawValue>>,
    /// The `cursor` of the next page, or null if there is none.
    pub(crate) next_cursor: Option<String>,
}
