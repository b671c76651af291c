//! Ballots in requests.

use std::borrow::Cow;
use std::collections::BTreeMap;

use aegis_answers::schema;
use aegis_crypto::{Kid, NumberText};
use aegis_ledger::{AgentId, BallotAnswer, CheckedBallot, Choice, Ppb, ProposalNo, Rank, Refusal};
use serde::Deserialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::problem::Problem;

/// A signed ballot. Only `signature` is needed, and `justification` if the ballot has one. Other fields must agree with the signed claims.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Vote)]
pub(crate) struct VoteRequest<'a> {
    /// The id of the proposal.
    #[serde(borrow)]
    #[schema(example = "prop_12345")]
    pub(crate) proposal_id: Option<Cow<'a, str>>,
    /// The choice: `for`, `against` or `abstain` (`approve` and `reject` mean `for` and `against`), or an option.
    /// Depending on the proposal's method, a ballot has one of `vote`, `approvals`, `ranking` and `allocation`.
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
    /// The voter's confidence, from 0 to 1. A value with more than 9 decimals is rounded half up, here and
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
        let proposal: ProposalNo = match &self.proposal_id {
            Some(id) => id.parse().map_err(|_| Refusal::unknown_proposal(id))?,
            None => signed.proposal,
        };
        let said = answer(self.vote.as_deref(), &self.approvals, &self.ranking, &self.allocation)?;
        if said.is_some() && matches!(signed.said, BallotAnswer::Encrypted(_)) {
            return Err(Problem::invalid_field("vote", "leave out the choice, since the ballot is encrypted"));
        }
        let confidence = confidence(self.confidence.as_ref(), signed.confidence)?;
        if proposal != signed.proposal {
            return Err(Refusal::mismatch("proposal", signed.proposal, proposal).into());
        }
        if let Some(said) = said.filter(|said| !means_the_same(said, &signed.said)) {
            let (signed, expected) = (written(&signed.said), written(&said));
            return Err(Refusal::mismatch(member(&said), signed, expected).into());
        }
        if confidence != signed.confidence {
            return Err(Refusal::mismatch("confidence", signed.confidence, confidence).into());
        }
        Ok(signed.check_justification(self.justification.as_deref())?)
    }
}

/// A voter and its answer: one of `vote`, `approvals`, `ranking` and `allocation`, depending on the proposal's method.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BallotTextRequest {
    /// The voter's id.
    #[schema(value_type = schema::AgentId)]
    pub(crate) agent: AgentId,
    /// The thumbprint of the key that will sign. It is needed only if the agent has several keys.
    #[schema(value_type = Option<schema::Thumbprint>)]
    pub(crate) kid: Option<Kid>,
    /// The choice: `for`, `against`, `abstain` or an option.
    #[schema(example = "for")]
    vote: Option<String>,
    /// The approved options.
    approvals: Option<Vec<String>>,
    /// The options, best first. Options that rank equally are in an inner array.
    #[schema(value_type = Option<Vec<schema::RankSchema>>)]
    ranking: Option<Vec<Rank>>,
    /// The credits that the voter spends on each option, or on `for` or `against`.
    allocation: Option<BTreeMap<String, u32>>,
    /// The voter's confidence: by default 1, or 0.99 with the method `confidence_weighted`.
    #[schema(value_type = Option<f64>, minimum = 0, maximum = 1)]
    pub(crate) confidence: Option<NumberText>,
    /// The voter's reason, which the method `confidence_weighted` needs. Send the same text with the vote.
    pub(crate) justification: Option<String>,
}

impl BallotTextRequest {
    pub(crate) fn answer(&self) -> Result<BallotAnswer, Problem> {
        answer(self.vote.as_deref(), &self.approvals, &self.ranking, &self.allocation)?.ok_or_else(not_one_answer)
    }
}

fn answer(
    vote: Option<&str>,
    approvals: &Option<Vec<String>>,
    ranking: &Option<Vec<Rank>>,
    allocation: &Option<BTreeMap<String, u32>>,
) -> Result<Option<BallotAnswer>, Problem> {
    Ok(Some(match (vote, approvals, ranking, allocation) {
        (None, None, None, None) => return Ok(None),
        (Some(choice), None, None, None) => choice.into(),
        (None, Some(approvals), None, None) => BallotAnswer::Approvals(approvals.clone()),
        (None, None, Some(ranking), None) => BallotAnswer::Ranking(ranking.clone()),
        (None, None, None, Some(allocation)) => BallotAnswer::Allocation(allocation.clone()),
        _ => return Err(not_one_answer()),
    }))
}

fn not_one_answer() -> Problem {
    Problem::invalid_field("vote", "a ballot has one of `vote`, `approvals`, `ranking` and `allocation`")
}

pub(crate) fn confidence(number: Option<&NumberText>, default: Ppb) -> Result<Ppb, Refusal> {
    let Some(number) = number else {
        return Ok(default);
    };
    Ppb::rounded(number.as_str())
        .map_err(|_| Refusal::InvalidConfidence { confidence: number.as_str().chars().take(40).collect() })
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
    #[schema(max_items = 256, value_type = Vec<VoteRequest>)]
    pub(crate) votes: Vec<&'a RawValue>,
}
