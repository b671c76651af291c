//! Proposals, results and decisions in requests and answers.

use std::borrow::Cow;

use aegis_answers::SECRET_VOTE;
use aegis_answers::{
    BallotForm, Breakdown, GivenKeyCounts, KeyCertificateBody, SecretRound, VoteCounts,
};
use aegis_crypto::Digest;
use aegis_crypto::secret::JointKey;
use aegis_ledger::query::ProposalView;
use aegis_ledger::{
    Category, ClosingRecord, Document, Electorate, FrozenTerms, Method, OptionId, Ordinal, Outcome,
    Ppb, Principal, ProposalNo, ProposalType, Series, Status, Terms,
};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use super::schema;
use super::text::{Decimal, Text, Time, parse_time};
use crate::problem::Problem;

/// A proposal to submit. Its document is this object without `signature`, in canonical form, and has at most 64 KiB.
/// Instead of `secret`, the document has the setting in `metadata`.
/// The answer gives the document's SHA-256. The same type reads the stored document.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ProposalRequest)]
#[expect(
    dead_code,
    reason = "some fields are only checked here; answers read them from the ledger's records"
)]
pub(crate) struct ProposalRequest<'a> {
    /// The title: one line of 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    title: String,
    /// A description for people; at most 32 KiB.
    description: String,
    /// The type of the proposal.
    #[schema(value_type = schema::ProposalType)]
    r#type: ProposalType,
    /// The subject of the proposal, for programs.
    #[serde(borrow)]
    #[schema(value_type = std::collections::BTreeMap<String, serde_json::Value>)]
    content: &'a RawValue,
    /// When voting ends. Give either this or `voting_period_s`.
    #[schema(format = DateTime)]
    voting_deadline: Option<String>,
    /// How long voting lasts from its opening, in seconds. Without this and `voting_deadline`, the policy's period
    /// applies.
    voting_period_s: Option<u64>,
    /// The category. It can be higher than the default of the proposal's type or action, but not lower.
    #[schema(value_type = Option<schema::Category>)]
    category: Option<Category>,
    /// The voting method, if the policy lets the author choose one.
    #[schema(value_type = Option<schema::Method>)]
    method: Option<String>,
    /// The options of a many-option method: names, or for `budget` objects of `id` and `cost`.
    #[serde(borrow)]
    #[schema(value_type = Option<Vec<schema::ProposalOption>>)]
    options: Option<&'a RawValue>,
    /// The maximum total cost of the winning options, for the method `budget`.
    budget: Option<u64>,
    /// The share that a side must reach, for the method `confidence_weighted`: more than one half, and 0.67 by default.
    /// Above the category `standard` it must reach the policy's threshold, and `max_rounds` must be at most 3 unless the
    /// policy has more rounds.
    #[serde(borrow)]
    #[schema(value_type = Option<schema::RatioSchema>)]
    consensus_threshold: Option<&'a RawValue>,
    /// The action to take on the target.
    action: Option<String>,
    /// The agent or thing to which the action applies.
    target: Option<String>,
    /// The reasons for the proposal; at most 32 KiB.
    justification: Option<String>,
    /// Evidence that supports the proposal.
    #[serde(borrow)]
    #[schema(value_type = Option<Vec<serde_json::Value>>)]
    evidence: Option<Vec<&'a RawValue>>,
    /// The changes that the proposal would bring.
    #[serde(borrow)]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    impact: Option<&'a RawValue>,
    /// Any data that the author's programs need. The field `aegis` is reserved for the settings of the proposal, like
    /// `{"opens_at": "2027-01-04T09:00:00Z", "results": "at_end"}`.
    #[serde(borrow)]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    metadata: Option<&'a RawValue>,
    /// The agents that may vote: a list of ids, or a filter over the agents.
    #[serde(default, borrow, deserialize_with = "electorate")]
    #[schema(value_type = Option<schema::ElectorateSchema>)]
    electorate: Option<&'a RawValue>,
    /// The share of the agents that must vote, if it should be higher than in the policy.
    #[serde(borrow)]
    #[schema(value_type = Option<schema::RatioSchema>)]
    quorum: Option<&'a RawValue>,
    /// The id of the space that decides. It must be the author's space. Absent for the space `default`.
    #[schema(value_type = Option<schema::SpaceId>)]
    space: Option<Cow<'a, str>>,
    /// The maximum number of rounds, if it should be lower than in the policy.
    max_rounds: Option<u32>,
    /// Whether to open voting at once.
    open: Option<bool>,
    /// Whether the ballots are encrypted, so that only their sum is ever decrypted. This is an experiment whose proofs
    /// are not yet reviewed, and the parameter `experiments.secret_ballots` must allow it. It is the same as
    /// `{"aegis": {"results": "secret"}}` in `metadata`, which a signature over the document covers.
    pub(crate) secret: Option<bool>,
    /// The author's signature over the document's digest: a compact JWS of type `aegis-proposal+jws`.
    pub(crate) signature: Option<String>,
}

impl ProposalRequest<'_> {
    /// Checks the deadline before the ledger does, to give a more helpful error.
    pub(crate) fn check_deadline(&self) -> Result<(), Problem> {
        let deadline = self.voting_deadline.as_deref();
        deadline.map_or(Ok(()), |text| parse_time("voting_deadline", text).map(drop))
    }
}

/// Checks the form of the electorate, and keeps its original text.
fn electorate<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<&'de RawValue>, D::Error> {
    let raw = Option::<&RawValue>::deserialize(deserializer)?;
    if let Some(raw) = raw {
        serde_json::from_str::<Electorate>(raw.get()).map_err(D::Error::custom)?;
    }
    Ok(raw)
}

/// A submitted proposal.
#[derive(Serialize, ToSchema)]
#[schema(as = ProposalSubmitted)]
pub(crate) struct SubmittedBody {
    /// The proposal's id.
    #[schema(value_type = String, example = "prop_12345")]
    pub(crate) proposal_id: Text<ProposalNo>,
    /// `draft`, or `voting` if voting opened at once.
    #[schema(value_type = String)]
    pub(crate) status: Status,
    /// When the proposal was submitted.
    #[schema(value_type = String, format = DateTime)]
    pub(crate) created_at: Time,
    /// SHA-256 of the exact bytes of the proposal's document.
    #[schema(value_type = String)]
    pub(crate) digest: Digest,
}

/// A signed command.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = OrderRequest)]
pub(crate) struct OrderBody<'a> {
    /// The signed statement: a compact JWS of type `aegis-command+jws`. Its claims are `aud` (the cluster's id), `sub`
    /// (the signer: an agent's id, `administrator` or `registrar`), `command`, the subject of the command (`proposal`
    /// for a step, `agent` for `remove_agent`), `iat`, and optionally `exp`. In a cluster with a committee it also
    /// needs `seq`, which must rise with every command that the key signs; in other clusters, `jti`.
    #[serde(borrow)]
    pub(crate) signature: Cow<'a, str>,
}

/// The result of a step that changed a proposal's status.
#[derive(Serialize, ToSchema)]
#[schema(as = ProposalStepped)]
pub(crate) struct SteppedBody {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub(crate) proposal_id: Text<ProposalNo>,
    /// The proposal's new status.
    #[schema(value_type = String)]
    pub(crate) status: Status,
}

/// The name and version of a policy.
#[derive(Serialize, ToSchema)]
#[schema(as = PolicyName)]
pub(crate) struct PolicyName {
    /// The policy's name.
    name: String,
    /// The policy's version.
    version: u32,
}

/// The proposal's document, and the fields that its submission added.
#[derive(Serialize, ToSchema)]
#[schema(as = ProposalCore)]
pub(crate) struct ProposalCore<'a> {
    /// The proposal's id.
    #[schema(value_type = String)]
    proposal_id: Text<ProposalNo>,
    /// The proposal's status.
    #[schema(value_type = String)]
    status: Status,
    /// The id of the proposal's author, or `administrator`.
    #[schema(value_type = String)]
    author: Text<Principal>,
    /// When the proposal was submitted.
    #[schema(value_type = String, format = DateTime)]
    created_at: Time,
    /// SHA-256 of the exact bytes of the proposal's document.
    #[schema(value_type = String)]
    digest: Digest,
    title: String,
    description: String,
    #[schema(value_type = schema::ProposalType)]
    r#type: ProposalType,
    /// The subject of the proposal, for programs.
    #[schema(value_type = std::collections::BTreeMap<String, serde_json::Value>)]
    content: &'a RawValue,
    #[schema(value_type = schema::Category)]
    category: Category,
    /// The method in force: one that authors may choose, or `k_of_n` for an approval.
    method: &'static str,
    /// The options, for voting methods with options.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<schema::ProposalOption>>)]
    options: Option<&'a RawValue>,
    /// The maximum total cost of the winning options, for the method `budget`.
    #[serde(skip_serializing_if = "Option::is_none")]
    budget: Option<u64>,
    /// The share that a side must reach, for the method `confidence_weighted`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::RatioSchema>)]
    consensus_threshold: Option<&'a RawValue>,
    /// How long voting lasts from its opening, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    voting_period_s: Option<u64>,
    /// The action to take on the target.
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<String>,
    /// The agent or thing to which the action applies.
    #[serde(skip_serializing_if = "Option::is_none")]
    target: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    justification: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<serde_json::Value>>)]
    evidence: Option<Vec<&'a RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    impact: Option<&'a RawValue>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    metadata: Option<&'a RawValue>,
    /// The electorate in the document: a list of agent ids, or a filter over the agents.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::ElectorateSchema>)]
    electorate: Option<&'a RawValue>,
    /// The share of the agents that must vote, if it is higher than in the policy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::RatioSchema>)]
    quorum: Option<&'a RawValue>,
    /// The id of the space that decides. Absent for the space `default`.
    #[serde(skip_serializing_if = "Option::is_none")]
    space: Option<Cow<'a, str>>,
    /// The maximum number of rounds, if it is lower than in the policy.
    #[serde(skip_serializing_if = "Option::is_none")]
    max_rounds: Option<u32>,
}

impl<'a> ProposalCore<'a> {
    pub(crate) fn new(view: &ProposalView, document: ProposalRequest<'a>, status: Status) -> Self {
        let record = &view.record;
        let chosen = Method::ALL
            .into_iter()
            .find(|method| document.method.as_deref() == Some(method.as_str()));
        let in_force = record.frozen.as_ref().map(|frozen| frozen.method);
        Self {
            proposal_id: Text(record.no),
            status,
            author: Text(record.author.clone()),
            created_at: Time(record.created_at),
            digest: record.digest,
            title: document.title,
            description: document.description,
            r#type: record.kind,
            content: document.content,
            category: record.category,
            method: in_force.or(chosen).unwrap_or(view.policy.method).as_str(),
            options: document.options,
            budget: document.budget,
            consensus_threshold: document.consensus_threshold,
            voting_period_s: document.voting_period_s,
            action: document.action,
            target: document.target,
            justification: document.justification,
            evidence: document.evidence,
            impact: document.impact,
            metadata: document.metadata,
            electorate: document.electorate,
            quorum: document.quorum,
            space: document.space,
            max_rounds: document.max_rounds,
        }
    }
}

/// A proposal.
#[derive(Serialize, ToSchema)]
#[schema(as = Proposal)]
pub(crate) struct ProposalBody<'a> {
    #[serde(flatten)]
    core: ProposalCore<'a>,
    /// The policy in force.
    policy: PolicyName,
    /// The number of the current round, from 1.
    round: u32,
    /// The number of agents that may vote, or null before voting has opened.
    electorate_size: Option<u64>,
    /// When voting ends, or null if this is not known yet.
    #[schema(value_type = Option<String>, format = DateTime)]
    voting_deadline: Option<Time>,
    /// When voting opened, or null if it has not.
    #[schema(value_type = Option<String>, format = DateTime)]
    voting_opened_at: Option<Time>,
    /// When voting will open by itself, or null if the author has not set a time.
    #[schema(value_type = Option<String>, format = DateTime)]
    opens_at: Option<Time>,
    /// Why voting could not open at the time that the author had set. Otherwise null.
    unopened: Option<String>,
    /// The proposal's position in a series of recurring votes, or null if it belongs to no series.
    series: Option<SeriesBody>,
    /// When voting ended. Null until it has ended, and while a further round is open.
    #[schema(value_type = Option<String>, format = DateTime)]
    closed_at: Option<Time>,
    /// When somebody confirmed that the decision was carried out. Otherwise null.
    #[schema(value_type = Option<String>, format = DateTime)]
    executed_at: Option<Time>,
    /// The ballots so far, or the final count.
    votes: VoteCounts,
    /// Whether the choices are hidden until voting ends. While they are, only the `total` of `votes` is set and the
    /// other numbers are 0.
    hidden: bool,
    /// Whether the ballots are encrypted.
    secret: bool,
    /// Says that the proofs of secret votes are not yet reviewed. Absent in other votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    notice: Option<&'static str>,
    /// What a secret vote waits for. Present only if a single proposal is read, from its opening until its result.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) secret_round: Option<SecretRound>,
    /// How voting ended: `approved`, `rejected`, `no_quorum`, `no_consensus`, `escalated`, `halted`, `expired` or
    /// `cancelled`. Null until it has ended, and while a further round is open.
    #[schema(value_type = Option<String>)]
    outcome: Option<Outcome>,
    /// The winning option, for voting methods with options. Null if there is none.
    #[schema(value_type = Option<String>)]
    winner: Option<Text<OptionId>>,
    /// Whether there is a certificate for the outcome.
    certified: bool,
}

impl<'a> ProposalBody<'a> {
    pub(crate) fn new(view: &ProposalView, document: ProposalRequest<'a>) -> Self {
        let record = &view.record;
        let frozen = record.frozen.as_ref();
        let deadline = frozen
            .map(|frozen| frozen.deadline)
            .or(record.asked_deadline);
        Self {
            core: ProposalCore::new(view, document, record.status),
            policy: PolicyName {
                name: view.policy.name.clone().into(),
                version: view.policy.version,
            },
            round: record.round,
            electorate_size: frozen.map(|frozen| frozen.electorate_size),
            voting_deadline: deadline.map(Time),
            voting_opened_at: frozen.map(|frozen| Time(frozen.opened_at)),
            opens_at: record.opens_at().map(Time),
            unopened: view.schedule.unopened.as_ref().map(ToString::to_string),
            series: view.schedule.series.as_ref().map(SeriesBody::from),
            closed_at: record.closed.as_ref().map(|closed| Time(closed.at)),
            executed_at: record.executed_at.map(Time),
            votes: VoteCounts::from(&view.tally),
            hidden: view.is_hidden,
            secret: view.is_secret,
            notice: view.is_secret.then_some(SECRET_VOTE),
            secret_round: None,
            outcome: record.closed.as_ref().map(|closed| closed.outcome),
            winner: view.winner().cloned().map(Text),
            certified: record.is_certified(),
        }
    }
}

/// The position of a proposal in a series of recurring votes.
#[derive(Serialize, ToSchema)]
#[schema(as = Series)]
pub(crate) struct SeriesBody {
    /// The id of the first proposal.
    #[schema(value_type = String)]
    first: Text<ProposalNo>,
    /// The position in the series, from 1. Votes that did not happen are counted too.
    place: u32,
    /// The id of the next proposal, or null if there is none. To end the series, cancel the next proposal before its
    /// voting opens.
    #[schema(value_type = Option<String>)]
    next: Option<Text<ProposalNo>>,
    /// Why the series ended early. Otherwise null.
    ended: Option<String>,
}

impl From<&Series> for SeriesBody {
    fn from(series: &Series) -> Self {
        Self {
            first: Text(series.first),
            place: series.place,
            next: series.next.map(Text),
            ended: series.ended.as_ref().map(ToString::to_string),
        }
    }
}

/// A page of the list of proposals.
#[derive(Serialize, ToSchema)]
#[schema(as = ProposalList)]
pub(crate) struct ProposalList {
    /// The proposals, newest first.
    #[schema(value_type = Vec<ProposalBody>)]
    pub(crate) proposals: Vec<Box<RawValue>>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 200,000 proposals without a match.
    pub(crate) next_cursor: Option<String>,
}

/// Everything that a voter needs. The ballot's `digest` follows from the document and the terms.
#[derive(Serialize, ToSchema)]
#[schema(as = Voting)]
pub(crate) struct VotingBody {
    /// The exact text of the document.
    pub(crate) document: String,
    /// The rules of the vote, to which a voter agrees by signing a ballot.
    #[schema(value_type = schema::TermsSchema)]
    pub(crate) terms: Terms,
    /// The claims of a ballot that are the same for all voters.
    pub(crate) ballot: BallotForm,
    /// Whether to put a salt before a reason: `salt:`, 32 random hexadecimal digits and a line feed. Sign and send both
    /// together. Then nobody can guess the reason from its digest after it was erased.
    pub(crate) salts_reasons: bool,
}

/// Everything that a voter needs in a secret vote. The ballot's `digest` follows from the document and the terms.
#[derive(Serialize, ToSchema)]
#[schema(as = SecretVoting)]
pub(crate) struct SecretVotingBody {
    /// The exact text of the document.
    pub(crate) document: String,
    /// The rules of the vote, to which a voter agrees by signing a ballot.
    #[schema(value_type = schema::TermsSchema)]
    pub(crate) terms: Terms,
    /// The claims of a ballot that are the same for all voters.
    pub(crate) ballot: BallotForm,
    /// The joint key to which the ballot is encrypted, in 64 hexadecimal digits. It is the `joint_key` of the terms.
    #[schema(value_type = String)]
    pub(crate) joint_key: JointKey,
    /// How many options a voter can choose: `exactly_one` or `any`.
    #[schema(value_type = schema::ChoiceRule)]
    pub(crate) rule: &'static str,
    /// The options, in the order of their ciphertexts. Voters must not rely on this list: it follows from the terms.
    pub(crate) options: Vec<String>,
    /// The committee's signatures under the joint key.
    pub(crate) key_certificate: KeyCertificateBody,
    /// Says that the proofs of secret votes are not yet reviewed.
    pub(crate) notice: &'static str,
}

/// The interim or final result of a proposal.
#[derive(Serialize, ToSchema)]
#[schema(as = ProposalResults)]
pub(crate) struct ResultsBody {
    /// The proposal's id.
    #[schema(value_type = String)]
    proposal_id: Text<ProposalNo>,
    results: ResultFigures,
    /// Whether the choices are hidden until voting ends. While they are, only the turnout is shown and the other
    /// figures are 0.
    hidden: bool,
    /// Whether the ballots are encrypted.
    secret: bool,
    /// Says that the proofs of secret votes are not yet reviewed. Absent in other votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    notice: Option<&'static str>,
    /// The share of the agents in the electorate that have voted, from 0 to 1. Voting power does not matter.
    #[schema(value_type = f64)]
    participation: Decimal,
    /// The share of the votes that `for` must reach.
    #[schema(value_type = f64)]
    threshold: Decimal,
    /// Whether abstentions count in the total of which `for` must reach a share. If not, only votes for and against
    /// count.
    abstain_in_threshold: bool,
    /// The voting method.
    method: &'static str,
    /// The number of agents who may vote.
    electorate_size: u64,
    /// Whether the author has named or filtered the agents who may vote.
    author_chose_electors: bool,
    /// Whether there is a certificate for the result.
    certified: bool,
    /// The winning option, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    winner: Option<Text<OptionId>>,
    /// For methods with options, the full result of the method, with numbers as strings. A certificate names its
    /// SHA-256.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, serde_json::Value>>)]
    full_result: Option<Box<RawValue>>,
    /// The ballots with keys that somebody else added for their voters during the vote. Absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    given_keys: Option<GivenKeyCounts>,
}

/// The figures of a result.
#[derive(Serialize, ToSchema)]
#[schema(as = ResultFigures)]
pub(crate) struct ResultFigures {
    /// The number of ballots, including excluded ones.
    total_votes: u64,
    /// The number of ballots needed for a quorum.
    quorum_required: u64,
    /// The number of ballots for each answer, not weighted by power.
    breakdown: Breakdown,
    /// The share of each answer in all power that was cast.
    weighted_results: VoteSharesBody,
    /// The proposal's status.
    #[schema(value_type = String)]
    status: Status,
    /// The number of ballots that were excluded as suspicious. They count for the quorum, but not for the result.
    excluded: u64,
    /// The number of voters who are counted through a delegate.
    delegated: u64,
    /// The number of voters against whom there is evidence.
    flagged: u64,
    /// Whether more than 30 % of at least 5 voters are flagged. Somebody should then review the checks themselves.
    needs_recalibration: bool,
}

/// The share of each answer in the voting power that was cast, from 0 to 1.
#[derive(Serialize, ToSchema)]
#[schema(as = Shares)]
pub(crate) struct VoteSharesBody {
    #[schema(value_type = f64)]
    r#for: Decimal,
    #[schema(value_type = f64)]
    against: Decimal,
    #[schema(value_type = f64)]
    abstain: Decimal,
}

impl ResultsBody {
    /// Creates the answer from a proposal and the terms that were fixed when its voting opened.
    pub(crate) fn new(
        view: &ProposalView,
        frozen: &FrozenTerms,
        document: &Document,
        full_result: Option<Box<RawValue>>,
    ) -> Self {
        let cast = view
            .tally
            .power
            .iter()
            .fold(0, |sum: u128, power| sum.saturating_add(*power));
        let [r#for, against, abstain] = view
            .tally
            .power
            .map(|power| Decimal(Ppb::fraction(power, cast)));
        let given_keys = view.record.given_keys.filter(|given| given.ballots > 0);
        Self {
            proposal_id: Text(view.record.no),
            results: ResultFigures {
                total_votes: view.tally.heads_cast(),
                quorum_required: frozen.quorum_required,
                breakdown: Breakdown::from(&view.tally),
                weighted_results: VoteSharesBody {
                    r#for,
                    against,
                    abstain,
                },
                status: view.record.status,
                excluded: view.tally.excluded.iter().sum(),
                delegated: view.tally.delegated,
                flagged: view.tally.flagged,
                needs_recalibration: view.tally.needs_recalibration(),
            },
            hidden: view.is_hidden,
            secret: view.is_secret,
            notice: view.is_secret.then_some(SECRET_VOTE),
            participation: Decimal(view.participation()),
            threshold: Decimal(threshold(frozen)),
            abstain_in_threshold: frozen.counts_abstentions(),
            method: frozen.method.as_str(),
            electorate_size: frozen.electorate_size,
            author_chose_electors: document.has_chosen_electors(),
            certified: view.record.is_certified(),
            winner: view.winner().cloned().map(Text),
            full_result,
            given_keys: given_keys.map(|given| GivenKeyCounts {
                ballots: given.ballots,
                replacing: given.replacing,
            }),
        }
    }
}

/// The share that `for` must reach. For the method `unanimous` it is 1, and the policy's threshold does not matter.
fn threshold(frozen: &FrozenTerms) -> Ppb {
    match frozen.method {
        Method::Unanimous => Ppb::ONE,
        _ => frozen.threshold.ppb(),
    }
}

/// A decision: the result of one round of voting on a proposal.
#[derive(Serialize, ToSchema)]
#[schema(as = Decision)]
pub(crate) struct DecisionBody {
    /// The number of the decision in the whole cluster, from 1.
    ordinal: u64,
    /// The proposal's id.
    #[schema(value_type = String)]
    proposal_id: Text<ProposalNo>,
    /// The proposal's title.
    title: String,
    /// The outcome of the proposal.
    #[schema(value_type = String)]
    outcome: Outcome,
    /// The round that decided.
    round: u32,
    /// When the proposal was closed.
    #[schema(value_type = String, format = DateTime)]
    closed_at: Time,
    /// The log index of the entry that closed the proposal.
    index: u64,
    /// The final count.
    votes: VoteCounts,
    /// Whether there is a certificate for the decision.
    certified: bool,
}

impl DecisionBody {
    pub(crate) fn new(
        ordinal: Ordinal,
        closing: &ClosingRecord,
        title: String,
        certified: bool,
    ) -> Self {
        Self {
            ordinal: ordinal.0,
            proposal_id: Text(closing.proposal),
            title,
            outcome: closing.outcome,
            round: closing.round,
            closed_at: Time(closing.at),
            index: closing.index.0,
            votes: VoteCounts::from(&closing.tally),
            certified,
        }
    }
}

/// A page of the list of decisions.
#[derive(Serialize, ToSchema)]
#[schema(as = DecisionList)]
pub(crate) struct DecisionList {
    /// The decisions, newest first.
    pub(crate) decisions: Vec<DecisionBody>,
    /// The `cursor` of the next page, or null if there is none.
    pub(crate) next_cursor: Option<String>,
}
