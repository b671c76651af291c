//! Ballots: how they are cast, and how they are recorded.

use std::borrow::Cow;
use std::collections::BTreeMap;

use aegis_crypto::secret::EncryptedBallot;
use aegis_crypto::{Digest, NumberText};
use aegis_ledger::query::CountedBallot;
use aegis_ledger::{
    AgentId, BallotAnswer, BallotRecord, BodyReport, CastReceipt, ProposalNo, ProposalType, Rank, VoteId,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::batch::ItemRefused;
use crate::bundle::BundleKey;
use crate::path::ApiPath;
use crate::proposals::Proposal;
use crate::values::{Decimal, Extensible, Text, Time};
use crate::{page, schema};

/// The shell commands of a first vote with `aegis dev`.
pub const FIRST_VOTE: &str = r#"P=$(curl -s $API/proposals -H "$ADMIN" --json '{"title":"Lunch","open":true,"electorate":["demo-1"],"voting_period_s":3600}' | jq -r '.proposal_id // error(.detail)')
curl -s $API/proposals/$P/ballot --json '{"agent":"demo-1","vote":"for"}' | jq -j '.to_sign // error(.detail)' >ballot
S=$(openssl pkeyutl -sign -rawin -inkey demo-1.pem -in ballot | basenc --base64url -w0 | tr -d =)
curl -s $API/votes --json '{"signature":"'$(cat ballot).$S'"}' | jq .
curl -s "$API/proposals/$P/results?wait=30s" | jq '.detail // .outcome'
"#;

pub const WRITE: ApiPath<BallotToSign> = ApiPath::new("/proposals/{id}/ballot");
pub const CAST: ApiPath<VoteRecorded> = ApiPath::new("/votes");
pub const CAST_BATCH: ApiPath<VoteResults> = ApiPath::new("/votes/batch");
pub const READ: ApiPath<VoteEntry> = ApiPath::new("/votes/{id}");
pub const PROVE: ApiPath<CountedVote> = ApiPath::new("/votes/{id}/proof");
pub const OF_PROPOSAL: ApiPath<VoteList> = ApiPath::new("/proposals/{id}/votes");
pub const CURRENT: ApiPath<VoteList> = ApiPath::new("/proposals/{id}/current-votes");
pub const OF_BODIES: ApiPath<VoteList> = ApiPath::new("/proposals/{id}/bodies");
pub const NON_VOTERS: ApiPath<NonVoterList> = ApiPath::new("/proposals/{id}/non-voters");
pub const OF_AGENT: ApiPath<VoteList> = ApiPath::new("/agents/{id}/votes");
pub const OPEN_OF_AGENT: ApiPath<OpenVoteList> = ApiPath::new("/agents/{id}/open-votes");

/// A signed ballot, as a voter sends it. The other fields repeat what `signature` says.
#[derive(Clone, Debug, Serialize)]
pub struct Vote<'a> {
    pub proposal_id: Text<ProposalNo>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approvals: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ranking: Option<Vec<Rank>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub allocation: Option<BTreeMap<String, u32>>,
    pub confidence: NumberText,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub justification: Option<&'a str>,
    pub signature: String,
}

/// A ballot that lacks only its signature.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct BallotToSign {
    /// The header and the claims of a compact JWS. Append a dot and the Ed25519 signature of this text, in base64url without padding.
    pub to_sign: String,
}

/// A recorded ballot.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteRecorded {
    /// The ballot's id.
    #[schema(value_type = String, example = "vote_17_203")]
    pub vote_id: Text<VoteId>,
    /// Always `recorded`.
    #[schema(value_type = String)]
    pub status: Extensible<VoteStatus>,
    /// When the ballot was recorded.
    #[schema(value_type = String, format = DateTime)]
    pub timestamp: Time,
    /// Present if the ballot is evidence against its voter, because its reason is too short.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VoteStatus {
    Recorded,
}

impl From<&CastReceipt> for VoteRecorded {
    fn from(receipt: &CastReceipt) -> Self {
        Self {
            vote_id: Text(receipt.vote),
            status: VoteStatus::Recorded.into(),
            timestamp: Time(receipt.time),
            warning: None,
        }
    }
}

/// The results of a batch of ballots.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteResults {
    /// The result of each ballot, in the order of the request.
    pub results: Vec<VoteResult>,
}

impl VoteResults {
    /// Fails with the first refusal if any ballot was refused. `what` says what the batch was for, like "cast ballots".
    pub fn all_succeeded(&self, what: &str) -> Result<(), ItemRefused> {
        match self.results.iter().find(|result| result.status >= 300) {
            None => Ok(()),
            Some(refused) => Err(ItemRefused {
                what: what.to_owned(),
                code: refused.code.as_deref().unwrap_or_default().to_owned(),
                detail: refused.detail.clone().unwrap_or_default(),
            }),
        }
    }
}

/// The result of one ballot of a batch. If it was refused, this is a problem document.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteResult {
    /// The HTTP status that a request with only this ballot would have returned.
    pub status: u16,
    /// The ballot's id, if it was recorded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub vote_id: Option<Text<VoteId>>,
    /// The stable error code, if the ballot was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub code: Option<Cow<'static, str>>,
    /// What is wrong and what to do, if the ballot was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Present if the ballot is evidence against its voter, because its reason is too short.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
}

/// A recorded ballot.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteEntry {
    /// The ballot's id.
    #[schema(value_type = String)]
    pub vote_id: Text<VoteId>,
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The id of the agent that voted.
    #[schema(value_type = String)]
    pub voter: AgentId,
    /// The round in which the ballot counts.
    pub round: u32,
    /// The choice: `for`, `against`, `abstain` or an option. Absent if the ballot has `approvals`, a `ranking` or an
    /// `allocation` instead, and while it is hidden.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<String>,
    /// The approved options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approvals: Option<Vec<String>>,
    /// The options, best first. Options that rank equally are in an inner array.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<schema::RankSchema>>)]
    pub ranking: Option<Vec<Rank>>,
    /// The credits spent on each option, or on `for` or `against`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub allocation: Option<BTreeMap<String, u32>>,
    /// Whether the choice is hidden until voting ends. While it is, `confidence` is 0 and `signature` is empty.
    #[serde(default)]
    #[schema(required = true)]
    pub hidden: bool,
    /// The encrypted choice of a secret vote, in base64url without padding.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub encrypted: Option<EncryptedBallot>,
    /// The first half of `long_code`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The code of the encrypted choice, by which its voter recognises it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub long_code: Option<String>,
    /// The voter's confidence, from 0 to 1.
    #[schema(value_type = f64)]
    pub confidence: Decimal,
    /// The ballot's voting power.
    #[schema(value_type = f64)]
    pub power: Decimal,
    /// The voter's reason, or null if the voter gave none or it was erased.
    pub justification: Option<String>,
    /// SHA-256 of the justification, as the voter signed it. It remains when the text is erased.
    #[schema(value_type = Option<String>)]
    pub justification_sha256: Option<Digest>,
    /// The count of the members' votes, if the voter says that it is a body of a federation. Otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub body: Option<BodyDecision>,
    /// When the ballot was recorded.
    #[schema(value_type = String, format = DateTime)]
    pub timestamp: Time,
    /// The log index of the entry that recorded the ballot.
    pub index: u64,
    /// The voter's signed statement: a compact JWS of type `aegis-vote+jws`.
    pub signature: String,
    /// The key that has signed the ballot. Absent unless it was requested with `keys`, and while the ballot is hidden.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<Box<BundleKey>>,
    /// The reason with its salt, whose digest is `justification_sha256`. Absent without `key`, and if the reason has no salt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub salted_justification: Option<String>,
}

/// A body's own decision, as its ballot reports it. Only the body's bundle proves it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BodyDecision {
    /// The number of members for each side or option.
    pub votes: Vec<MemberVotes>,
    /// The number of members who could vote.
    pub members: u64,
    /// The id of the body's cluster.
    #[schema(value_type = String)]
    pub cluster_id: Digest,
    /// The id of the body's proposal in its cluster.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The SHA-256 of the statement that the body's committee has certified.
    #[schema(value_type = String)]
    pub statement_sha256: Digest,
}

/// The number of a body's members who have made one choice.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct MemberVotes {
    /// `for`, `against`, `abstain` or an option.
    pub choice: String,
    pub members: u64,
}

impl From<BodyReport> for BodyDecision {
    fn from(report: BodyReport) -> Self {
        let votes = report.votes.into_iter();
        Self {
            votes: votes.map(|(choice, members)| MemberVotes { choice, members }).collect(),
            members: report.members,
            cluster_id: report.cluster,
            proposal_id: Text(report.proposal),
            statement_sha256: report.statement,
        }
    }
}

impl VoteEntry {
    pub fn new(vote: VoteId, record: BallotRecord, said: Option<BallotAnswer>, justification: Option<String>) -> Self {
        let hidden = record.is_hidden();
        let reason = justification.as_deref();
        let body = reason.and_then(|reason| BodyReport::parse(&record.jti, reason));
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
            voter: record.voter,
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
            body: body.map(BodyDecision::from),
            justification_sha256: record.justification.map(|text| text.digest),
            timestamp: Time(record.time),
            index: record.index.0,
            signature: record.jws,
            key: None,
            salted_justification: None,
        }
    }
}

/// A page of a list of ballots.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteList {
    /// The ballots.
    pub votes: Vec<VoteEntry>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(VoteList, votes: VoteEntry);

/// An elector that has cast no ballot in the current round.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NonVoter {
    /// The elector's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The id of the delegate whose ballot counts for this elector, or null if there is none.
    #[schema(value_type = Option<String>)]
    pub counted_through: Option<AgentId>,
    /// Whether the elector's present status and role allow it to vote.
    pub may_vote: bool,
}

/// A page of the electors that have not voted themselves.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NonVoterList {
    /// The electors, sorted by id.
    pub non_voters: Vec<NonVoter>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 10,000 electors.
    pub next_cursor: Option<String>,
}

page!(NonVoterList, non_voters: NonVoter);

/// An open vote in which an agent can take part.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OpenVote {
    /// The proposal.
    pub proposal: Proposal,
    /// The id of the agent that votes for this one, unless it votes itself. Null if there is none.
    #[schema(value_type = Option<String>)]
    pub delegate: Option<AgentId>,
    /// The agent's last vote in the current round, or null if it has not voted.
    pub vote: Option<VoteEntry>,
}

impl OpenVote {
    /// Returns true if this is no approval, and the agent has not voted.
    pub fn awaits_agent(&self) -> bool {
        let is_approval = self.proposal.r#type == ProposalType::Approval;
        self.vote.is_none() && !is_approval
    }

    /// Returns true if the vote [awaits the agent](Self::awaits_agent), and the agent has no delegate.
    pub fn depends_on_agent(&self) -> bool {
        self.awaits_agent() && self.delegate.is_none()
    }

    /// An open vote, as a reader sees it who does not take part.
    pub const fn without_reader(proposal: Proposal) -> Self {
        Self { proposal, delegate: None, vote: None }
    }
}

/// A page of the open votes of an agent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OpenVoteList {
    /// The open votes, newest first.
    pub open_votes: Vec<OpenVote>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 200,000 proposals without a match.
    pub next_cursor: Option<String>,
}

page!(OpenVoteList, open_votes: OpenVote);

/// The proof that a ballot was counted (RFC 6962): it is in the tree whose root the closing's certificate contains.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CountedVote {
    /// The ordinal of the closing.
    pub closing: u64,
    /// The ballot's position in the tree, from 0. Its leaf is the exact text of its `signature`.
    pub index: u64,
    /// The number of ballots in the tree.
    pub size: u64,
    /// The root of the tree, which is the `ballots_root` of the certified statement.
    #[schema(value_type = String)]
    pub root: Digest,
    /// The hashes on the way from the ballot to the root.
    #[schema(value_type = Vec<String>)]
    pub proof: Vec<Digest>,
}

impl CountedVote {
    pub fn new(counted: &CountedBallot, proof: Vec<Digest>) -> Self {
        Self { closing: counted.closing.0, index: counted.index, size: counted.size, root: counted.root, proof }
    }
}
