//! Proposals, and what voters read before they sign a ballot.

mod defaults;
mod draft;
mod review;
pub(crate) mod secret;
mod series;
mod share;

use std::ops::Deref;

use aegis_crypto::Digest;
use aegis_crypto::secret::JointKey;
use aegis_ledger::query::ProposalView;
use aegis_ledger::{
    Category, Method, Name, OptionId, Outcome, Principal, ProposalNo, ProposalType, SpaceId, Status, Terms, TrueAnswer,
    TruthRecord,
};
use serde::{Deserialize, Deserializer, Serialize, de};
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use utoipa::ToSchema;

pub use self::defaults::{DocumentMembers, InvalidShortForm, complete_document};
pub use self::draft::{DraftSettings, ProposalDraft};
pub use self::review::PlannedReview;
pub use self::secret::{BundleDecryption, KeyCertificateBody, SecretRound, SecretRoundStage};
pub use self::series::{SeriesPlan, SeriesPosition};
pub use self::share::{parse_share, ratio_of};
use crate::erasures::BallotDeletion;
use crate::path::{ApiPath, Raw, Target};
pub use crate::results::SECRET_VOTE;
use crate::results::{Counting, LackingSupport, VoteCounts, VoteRequirement, VoteRule};
use crate::values::{Extensible, Text, Time};
use crate::{page, schema};

pub const SUBMIT: ApiPath<ProposalSubmitted> = ApiPath::new("/proposals");
pub const PROPOSE: ApiPath<ProposalSubmitted> = ApiPath::new("/propose");
pub const LIST: ApiPath<ProposalList> = ApiPath::new("/proposals");
pub const READ: ApiPath<Proposal> = ApiPath::new("/proposals/{id}");
pub const DOCUMENT: ApiPath<Raw> = ApiPath::new("/proposals/{id}/document");
pub const BALLOT: ApiPath<BallotForm> = ApiPath::new("/proposals/{id}/ballot");
pub const TERMS: ApiPath<Terms> = ApiPath::new("/proposals/{id}/terms");
pub const VOTING: ApiPath<Voting> = ApiPath::new("/proposals/{id}/voting");
pub const SECRET_BALLOT: ApiPath<SecretVoting> = ApiPath::new("/proposals/{id}/secret-ballot");

/// The longest name of a currency that is shown with a sum.
pub const CURRENCY_CHARS_MAX: usize = 12;

/// A filter for the list of proposals. The node checks the words, since it may know more of them than this version.
#[derive(Clone, Copy, Debug, Default)]
pub struct ProposalQuery<'q> {
    /// A status, or `active` for all proposals that are not decided.
    pub status: Option<&'q str>,
    pub r#type: Option<&'q str>,
    /// The id of an agent, or `administrator`.
    pub author: Option<&'q str>,
}

impl ProposalQuery<'_> {
    /// Selects the proposals with one status.
    pub fn of_status(status: Status) -> Self {
        Self { status: Some(status.as_str()), ..Self::default() }
    }

    /// Selects the proposals of one type.
    pub fn of_type(kind: ProposalType) -> Self {
        Self { r#type: Some(kind.as_str()), ..Self::default() }
    }

    /// The first page, with `limit` proposals at most.
    pub fn target(&self, limit: usize) -> Target<ProposalList> {
        LIST.target()
            .with("limit", limit)
            .with_some("status", self.status)
            .with_some("type", self.r#type)
            .with_some("author", self.author)
    }
}

/// A proposal.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct Proposal {
    #[serde(flatten)]
    pub core: ProposalCore,
    #[serde(flatten)]
    #[schema(inline)]
    pub state: ProposalState,
}

/// Reads the text once for each part, since `flatten` cannot keep the author's JSON as it was written.
impl<'de> Deserialize<'de> for Proposal {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let json = Box::<RawValue>::deserialize(deserializer)?;
        Ok(Self {
            core: serde_json::from_str(json.get()).map_err(de::Error::custom)?,
            state: serde_json::from_str(json.get()).map_err(de::Error::custom)?,
        })
    }
}

impl Deref for Proposal {
    type Target = ProposalCore;

    fn deref(&self) -> &ProposalCore {
        &self.core
    }
}

impl Proposal {
    /// Returns the ids of the options that the vote has elected, and then those on which a lot fell.
    pub fn elected_with<'a>(&'a self, drawn: &'a [String]) -> impl Iterator<Item = &'a str> {
        let elected = if self.state.winner.is_some() { self.state.winner.as_slice() } else { &self.state.elected };
        elected.iter().map(OptionId::as_str).chain(drawn.iter().map(String::as_str))
    }

    /// Returns true if ballots can be cast now. A secret vote has the status `voting` until it is decrypted.
    pub fn takes_ballots(&self) -> bool {
        let round = self.state.secret_round.as_ref();
        self.status == Status::Voting && round.is_none_or(|round| round.stage == SecretRoundStage::Open)
    }
}

/// The proposal's document, and the fields that its submission added.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalCore {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's status.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
    /// The id of the proposal's author, or `administrator`.
    #[schema(value_type = String)]
    pub author: Text<Principal>,
    /// When the proposal was submitted.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// SHA-256 of the exact bytes of the proposal's document.
    #[schema(value_type = String)]
    pub digest: Digest,
    pub title: String,
    pub description: String,
    #[schema(value_type = schema::ProposalType)]
    pub r#type: Extensible<ProposalType>,
    /// The subject of the proposal, for programs.
    #[schema(value_type = BTreeMap<String, serde_json::Value>)]
    pub content: Box<RawValue>,
    #[schema(value_type = schema::Category)]
    pub category: Extensible<Category>,
    /// The method in force: one that authors may choose, or `k_of_n` for an approval.
    #[schema(value_type = String)]
    pub method: Extensible<Method>,
    /// The options, for voting methods with options.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<schema::ProposalOption>>)]
    pub options: Option<Vec<DocumentOption>>,
    /// The maximum total cost of the winning options, for the method `budget`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<u64>,
    /// The share that a side must reach in the first three rounds, for the method `confidence_weighted`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::RatioSchema>)]
    pub consensus_threshold: Option<Box<RawValue>>,
    /// How long voting lasts from its opening, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voting_period_s: Option<u64>,
    /// The action to take on the target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub action: Option<String>,
    /// The agent or thing to which the action applies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub justification: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<serde_json::Value>>)]
    pub evidence: Option<Vec<Box<RawValue>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, serde_json::Value>>)]
    pub impact: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, serde_json::Value>>)]
    pub metadata: Option<Box<RawValue>>,
    /// The electorate in the document: a list of agent ids, or a filter over the agents.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::ElectorateSchema>)]
    pub electorate: Option<Box<RawValue>>,
    /// The share of the agents that must vote, if it is higher than in the policy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::RatioSchema>)]
    pub quorum: Option<Box<RawValue>>,
    /// The id of the space that decides. Absent for the space `default`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The maximum number of rounds, if it is lower than in the policy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_rounds: Option<u32>,
}

impl ProposalCore {
    /// Returns true if the texts, content, options and electors of this answer are those of the document. The category, the
    /// method and the voting period are not compared.
    pub fn is_of(&self, document: &[u8]) -> bool {
        type Json<'a> = Option<&'a RawValue>;
        #[derive(Deserialize)]
        struct Signed<'a> {
            title: String,
            description: String,
            r#type: String,
            justification: Option<String>,
            action: Option<String>,
            target: Option<String>,
            options: Option<Vec<DocumentOption>>,
            budget: Option<u64>,
            #[serde(borrow)]
            content: Json<'a>,
            #[serde(borrow)]
            metadata: Json<'a>,
            #[serde(borrow)]
            evidence: Option<Vec<&'a RawValue>>,
            #[serde(borrow)]
            impact: Json<'a>,
            #[serde(borrow)]
            electorate: Json<'a>,
            #[serde(borrow)]
            quorum: Json<'a>,
        }
        let Ok(signed) = serde_json::from_slice::<Signed<'_>>(document) else {
            return false;
        };
        let json = [
            (signed.content, Some(&self.content)),
            (signed.metadata, self.metadata.as_ref()),
            (signed.impact, self.impact.as_ref()),
            (signed.electorate, self.electorate.as_ref()),
            (signed.quorum, self.quorum.as_ref()),
        ];
        json.iter().all(|(signed, shown)| signed.map(RawValue::get) == shown.map(|it| it.get()))
            && (&signed.title, &signed.description, signed.r#type)
                == (&self.title, &self.description, self.r#type.to_string())
            && [&signed.justification, &signed.action, &signed.target]
                == [&self.justification, &self.action, &self.target]
            && signed.evidence.iter().flatten().map(|it| it.get()).eq(self.evidence.iter().flatten().map(|it| it.get()))
            && (&signed.options, signed.budget) == (&self.options, self.budget)
    }

    /// The options as the author has listed them. Empty if the vote is between for and against.
    pub fn options(&self) -> &[DocumentOption] {
        self.options.as_deref().unwrap_or_default()
    }

    /// The currency of the budget and of the costs, if the author has named one.
    pub fn currency(&self) -> Option<String> {
        #[derive(Deserialize)]
        struct Budget {
            currency: String,
        }
        let budget = serde_json::from_str::<Budget>(self.content.get()).ok()?;
        (budget.currency.chars().count() <= CURRENCY_CHARS_MAX).then_some(budget.currency)
    }

    /// Returns true if the author has named or filtered the electors. Approvers do not count as electors here.
    pub fn has_chosen_electors(&self) -> bool {
        self.electorate.is_some() && self.r#type != ProposalType::Approval
    }
}

/// An option as its author wrote it. The fields are sorted, as in the document.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum DocumentOption {
    Named(OptionId),
    Costly { cost: u64, id: OptionId },
}

impl DocumentOption {
    pub fn id(&self) -> &str {
        let (Self::Named(id) | Self::Costly { id, .. }) = self;
        id.as_str()
    }
}

// The progress and the outcome of a proposal's voting. A doc comment would become part of the schema `Proposal`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalState {
    /// The policy in force.
    pub policy: PolicyName,
    /// The number of the current round, from 1.
    pub round: u32,
    /// The number of agents that may vote, or null before voting has opened.
    pub electorate_size: Option<u64>,
    /// When voting ends, or null if this is not known yet.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub voting_deadline: Option<Time>,
    /// When voting opened, or null if it has not.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub voting_opened_at: Option<Time>,
    /// When voting will open by itself, or null if the author has not set a time.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub opens_at: Option<Time>,
    /// Why voting could not open at the time that the author had set. Otherwise null.
    pub unopened: Option<String>,
    /// The proposal's position in a series of recurring votes, or null if it belongs to no series.
    pub series: Option<SeriesPosition>,
    /// The values of the parameters that the proposal would replace now, or has replaced. Null stands for no value.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, serde_json::Value>)]
    pub replaces: BTreeMap<Name, Box<RawValue>>,
    /// The decision because of which this one changes nothing, although it is approved. Otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub conflict: Option<Text<ProposalNo>>,
    /// How the vote recurs. Absent if it does not. Unlike `series`, it is also present before the first vote opens.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repeats: Option<SeriesPlan>,
    /// When voting ended. Null until it has ended, and while a further round is open.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub closed_at: Option<Time>,
    /// When somebody confirmed that the decision was carried out. Otherwise null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub executed_at: Option<Time>,
    /// The ballots so far, or the final count.
    pub votes: VoteCounts,
    /// Whether the choices are hidden until voting ends. While they are, only the `total` of `votes` is set and the
    /// other numbers are 0.
    #[serde(default)]
    #[schema(required = true)]
    pub hidden: bool,
    /// Whether the ballots are encrypted.
    #[serde(default)]
    #[schema(required = true)]
    pub secret: bool,
    /// Says that the proofs of secret votes are not yet reviewed. Absent in other votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notice: Option<String>,
    /// What a secret vote waits for. Present only if a single proposal is read, from its opening until its result.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret_round: Option<SecretRound>,
    /// In a secret vote, the number of electors whose delegations do not count. Absent if there are none, and in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ignored_delegations: Option<u64>,
    /// How voting ended: `approved`, `rejected`, `no_quorum`, `no_consensus`, `escalated`, `halted`, `expired` or
    /// `cancelled`. Null until it has ended, and while a further round is open.
    #[schema(value_type = Option<String>)]
    pub outcome: Option<Extensible<Outcome>>,
    /// Whether the group has said yes: the outcome is `approved`, there are no options, and the author has not chosen the
    /// electors. It is false until a committee has certified that, during an appeal, and if there is a `conflict`.
    #[serde(default)]
    #[schema(required = true)]
    pub carried: bool,
    /// Absent unless the proposal has failed for lack of supporters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lacking_support: Option<LackingSupport>,
    /// The winning option, for voting methods with options. Null if there is none, or if there are several seats.
    #[schema(value_type = Option<String>)]
    pub winner: Option<OptionId>,
    /// The options that have won, in the order of their election. With one seat, this is the winner. Absent if there are
    /// none, and until voting has ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub elected: Vec<OptionId>,
    /// The options that are tied for the last seat. Those that are also in `elected` have won by the rule for ties.
    /// Absent if there is no such tie, and until voting has ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub tied: Vec<OptionId>,
    /// The options for a run-off, the strongest first. Absent unless a seat stays empty for lack of a majority.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub run_off: Vec<OptionId>,
    /// The attendance and the last call. Absent until a meeting has opened the vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_meeting: Option<MeetingVote>,
    /// The settings that change how the ballots are counted. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counting: Option<Counting>,
    /// Absent until voting opens.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<VoteRule>,
    /// The share that `for` needs in this round. Absent until voting opens, in approvals, and in votes on options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requirement: Option<VoteRequirement>,
    /// Since when a standing vote has been passing. It is approved `counting.hold_s` after this time, unless it stops
    /// passing. Absent while it is not passing, and in other votes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub passing_since: Option<Time>,
    /// Whether there is a certificate for the outcome.
    pub certified: bool,
    /// The place of its last closing in the cluster's history. Absent while it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closing: Option<ClosingPlace>,
    /// Present if a rule of retention has deleted the ballots.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ballots_deleted: Option<BallotDeletion>,
    /// Absent until somebody has said what the right answer is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub truth: Option<Truth>,
}

/// The right answer to a proposal, by the word of an administrator or an oracle. No certificate covers it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Truth {
    /// `for`, `against`, or the id of an option. Null if a vote on options was judged without naming the right one.
    pub answer: Option<String>,
    /// The id of the oracle, or `administrator`.
    #[schema(value_type = String)]
    pub by: Text<Principal>,
    /// When the truth was given, or last corrected.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// Whether it counts in the records of the voters.
    pub in_records: bool,
}

/// The place of a closing in the cluster's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ClosingPlace {
    /// The number of the closing in the whole cluster, from 1.
    pub ordinal: u64,
    /// The log index of its entry.
    pub index: u64,
}

impl From<&TruthRecord> for Truth {
    fn from(record: &TruthRecord) -> Self {
        let answer = match &record.answer {
            TrueAnswer::Side(side) => Some(side.as_str().to_owned()),
            TrueAnswer::Option(id) => Some(id.to_string()),
            TrueAnswer::Unnamed => None,
        };
        Self { answer, by: Text(record.by.clone()), at: Time(record.at), in_records: record.is_in_records }
    }
}

impl ProposalState {
    /// The number of options that win.
    pub fn seats(&self) -> u32 {
        self.counting.as_ref().map_or(1, |counting| counting.seats)
    }

    /// The greatest number of options that a ballot can approve.
    pub fn choose(&self) -> Option<u32> {
        self.counting.as_ref()?.choose
    }

    /// Returns the id of the meeting that votes on the proposal.
    pub fn meeting(&self) -> Option<Digest> {
        self.counting.as_ref()?.meeting
    }
}

impl ProposalState {
    pub fn new(view: &ProposalView, carried: bool) -> Self {
        let record = &view.record;
        let frozen = record.frozen.as_ref();
        let repeats = view.repeats.as_ref();
        let deadline = frozen.map(|frozen| frozen.deadline).or(record.asked_deadline);
        Self {
            policy: PolicyName { name: view.policy.name.clone().into(), version: view.policy.version },
            round: record.round,
            electorate_size: frozen.map(|frozen| frozen.electorate_size),
            voting_deadline: deadline.map(Time),
            voting_opened_at: frozen.map(|frozen| Time(frozen.opened_at)),
            opens_at: record.opens_at().map(Time),
            unopened: view.schedule.unopened.as_ref().map(ToString::to_string),
            series: view.schedule.series.as_ref().map(SeriesPosition::from),
            repeats: repeats.map(|repeats| SeriesPlan::new(repeats, view.time_zone.as_ref())),
            closed_at: record.closed.as_ref().map(|closed| Time(closed.at)),
            executed_at: record.executed_at.map(Time),
            votes: VoteCounts::from(&view.tally),
            hidden: view.is_hidden,
            secret: view.is_secret,
            notice: view.is_secret.then(|| SECRET_VOTE.to_owned()),
            secret_round: None,
            ignored_delegations: None,
            replaces: BTreeMap::new(),
            conflict: view.conflict.map(Text),
            outcome: record.closed.as_ref().map(|closed| closed.outcome.into()),
            carried,
            lacking_support: view.lacking_support.map(Into::into),
            rule: frozen.map(Into::into),
            winner: view.winner().cloned(),
            elected: view.winners.elected.clone(),
            tied: view.winners.tied.clone(),
            run_off: view.run_off.clone(),
            in_meeting: record.meeting().map(|(_, terms)| terms.into()),
            counting: Counting::of(&view.counting),
            requirement: record.requirement().map(Into::into),
            passing_since: record.passing_since.map(Time),
            certified: record.is_certified(),
            closing: record.closed.as_ref().map(|it| ClosingPlace { ordinal: it.ordinal.0, index: it.index.0 }),
            ballots_deleted: view.deleted_ballots.as_ref().map(BallotDeletion::from),
            truth: view.truth.as_ref().map(Truth::from),
        }
    }
}

/// The name and version of a policy.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PolicyName {
    /// The policy's name.
    pub name: String,
    /// The policy's version.
    pub version: u32,
}

/// A page of the list of proposals.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalList {
    /// The proposals, newest first.
    pub proposals: Vec<Proposal>,
    /// The `cursor` of the next page, or null if there is none. A page with a cursor can be empty: a search pauses
    /// after 200,000 proposals without a match.
    pub next_cursor: Option<String>,
}

page!(ProposalList, proposals: Proposal);

/// A submitted proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalSubmitted {
    /// The proposal's id.
    #[schema(value_type = String, example = "prop_12345")]
    pub proposal_id: Text<ProposalNo>,
    /// `draft`, or `voting` if voting opened at once.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
    /// When the proposal was submitted.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// SHA-256 of the exact bytes of the proposal's document.
    #[schema(value_type = String)]
    pub digest: Digest,
    /// Present if the proposal looks like a change of the cluster but changes nothing, such as the action `QUARANTINE`,
    /// or if its `metadata` has a setting outside of `aegis`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
}

/// The result of a step that changed a proposal's status.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalStepped {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's new status.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
}

/// The claims of a ballot that are the same for all voters. Each voter adds their own claims, and signs them all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Ballot)]
pub struct BallotForm {
    /// The cluster's id.
    #[schema(value_type = String)]
    pub aud: Digest,
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal: Text<ProposalNo>,
    /// The voting digest, which binds the proposal, its rules, its electorate and its deadline.
    #[schema(value_type = String)]
    pub digest: Digest,
    /// The number of the round.
    pub round: u32,
}

/// Everything that a voter needs. The ballot's `digest` follows from the document and the terms.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Voting {
    /// The exact text of the document.
    pub document: String,
    /// The rules of the vote, to which a voter agrees by signing a ballot.
    #[schema(value_type = schema::TermsSchema)]
    pub terms: Terms,
    /// The claims of a ballot that are the same for all voters.
    pub ballot: BallotForm,
    /// Whether to put a salt before a reason: `salt:`, 32 random hexadecimal digits and a line feed. Sign and send both
    /// together. Then nobody can guess the reason from its digest after it was erased.
    #[serde(default)]
    #[schema(required = true)]
    pub salts_reasons: bool,
    /// The lengths below which a reason is evidence against the ballot. That costs reputation unless only the author has chosen
    /// the method. Absent if the method has no such rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason_chars: Option<ReasonLengths>,
}

/// The shortest reasons that are no evidence against a ballot, in characters.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReasonLengths {
    /// The length for a ballot with a confidence between 0 and 1.
    pub min: u64,
    /// The length for a ballot with a confidence of 0 or 1.
    pub min_if_sure: u64,
}

/// Everything that a voter needs in a secret vote. The ballot's `digest` follows from the document and the terms.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SecretVoting {
    /// The exact text of the document.
    pub document: String,
    /// The rules of the vote, to which a voter agrees by signing a ballot.
    #[schema(value_type = schema::TermsSchema)]
    pub terms: Terms,
    /// The claims of a ballot that are the same for all voters.
    pub ballot: BallotForm,
    /// The joint key to which the ballot is encrypted, in 64 hexadecimal digits. It is the `joint_key` of the terms.
    #[schema(value_type = String)]
    pub joint_key: JointKey,
    /// How many options a voter can choose.
    #[schema(value_type = ChoiceRule)]
    pub rule: Extensible<ChoiceRule>,
    /// The options, in the order of their ciphertexts. Voters must not rely on this list: it follows from the terms.
    pub options: Vec<String>,
    /// The committee's signatures under the joint key.
    pub key_certificate: KeyCertificateBody,
    /// Says that the proofs of secret votes are not yet reviewed.
    pub notice: String,
}

/// How many options a voter can choose in a secret vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ChoiceRule {
    /// Exactly one. Abstaining is an option too.
    ExactlyOne,
    /// Any number, also none.
    Any,
    /// Any number up to the limit in the terms, also none.
    AtMost,
    /// From one option up to the limit, or only the last one, which is the abstention.
    SomeOrNone,
}

impl From<aegis_crypto::secret::ChoiceRule> for ChoiceRule {
    fn from(rule: aegis_crypto::secret::ChoiceRule) -> Self {
        match rule {
            aegis_crypto::secret::ChoiceRule::ExactlyOne => Self::ExactlyOne,
            aegis_crypto::secret::ChoiceRule::Any => Self::Any,
            aegis_crypto::secret::ChoiceRule::AtMost(_) => Self::AtMost,
            aegis_crypto::secret::ChoiceRule::SomeOrNone(_) => Self::SomeOrNone,
        }
    }
}

/// The terms of a vote that a meeting has opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MeetingVote {
    /// Whether the notice has named the proposal, or one from which it derives.
    pub is_noticed: bool,
    /// The number of electors who were present at the opening.
    pub present: u64,
    /// The number of other electors whose proxies they held.
    pub represented: u64,
    /// The end of the last call, or null if that has not begun. Voting ends then, and not at `voting_deadline`.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub last_call_ends: Option<Time>,
}

impl From<aegis_ledger::MeetingTerms> for MeetingVote {
    fn from(terms: aegis_ledger::MeetingTerms) -> Self {
        Self {
            is_noticed: terms.is_noticed,
            present: terms.present,
            represented: terms.represented,
            last_call_ends: terms.last_call.map(|call| Time(call.ends)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proposal_keeps_the_numbers_of_its_author_and_the_words_of_a_newer_node() {
        let json = format!(
            r#"{{"proposal_id":"prop_7","status":"paused","author":"administrator",
            "created_at":"2027-01-01T00:00:00.000Z","digest":"{}","title":"Park","description":"","type":"decision",
            "content":{{"huge":1e999,"sum":1.50}},"category":"standard","method":"lottery",
            "options":[{{"cost":60,"id":"bench"}},"tree"],"quorum":0.50,"policy":{{"name":"standard","version":1}},
            "round":1,"electorate_size":3,"voting_deadline":null,"voting_opened_at":null,"opens_at":null,
            "unopened":null,"series":null,"closed_at":null,"executed_at":null,
            "votes":{{"for":1,"against":0,"abstain":0,"total":1}},"hidden":false,"secret":false,"outcome":null,
            "carried":false,"winner":null,"certified":false}}"#,
            Digest::ZERO
        );
        let proposal: Proposal = serde_json::from_str(&json).unwrap();
        assert_eq!(proposal.status.known(), None);
        let written = serde_json::to_string(&proposal).unwrap();
        assert_eq!(written, json.split_whitespace().collect::<String>());
    }
}
