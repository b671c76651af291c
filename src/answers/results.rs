//! The results of votes: counts, rounds and decisions.

mod requirement;
mod rule;

use aegis_ledger::query::ProposalView;
use aegis_ledger::{
    AgentId, ClosingRecord, CountingSettings, Document, FrozenTerms, FullResult, Method, OmittedBallot, OptionId,
    Ordinal, Outcome, OutstandingVotes, Ppb, ProposalNo, RoundRecord, ShareBase, Status, Tally, TieRule,
};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

pub use self::requirement::{PresentElectors, VoteRequirement};
pub use self::rule::{LackingSupport, NeededSupport, VoteRule};
use crate::page;
use crate::path::{ApiPath, Raw};
use crate::values::{Decimal, Extensible, Text, Time};

/// Says what readers should know about every secret vote.
pub const SECRET_VOTE: &str =
    "secret: ballots are encrypted; the proofs are not yet reviewed by anybody outside of the project";

pub const OF_PROPOSAL: ApiPath<ProposalResults> = ApiPath::new("/proposals/{id}/results");
pub const ROUNDS: ApiPath<RoundList> = ApiPath::new("/proposals/{id}/rounds");
pub const CERTIFICATE: ApiPath<Raw> = ApiPath::new("/proposals/{id}/certificate");
pub const BUNDLE: ApiPath<Raw> = ApiPath::new("/proposals/{id}/bundle");
pub const VERDICT: ApiPath<Raw> = ApiPath::new("/proposals/{id}/verdict");
pub const VERDICTS: ApiPath<aegis_ledger::VerdictPage> = ApiPath::new("/verdicts");
pub const DECISIONS: ApiPath<DecisionList> = ApiPath::new("/decisions");

/// The interim or final result of a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalResults {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// How voting ended, as in the proposal: for example `approved`, `rejected` or `no_quorum`. It stays when the status moves
    /// on, also during an appeal. Null until voting has ended, and while a further round is open.
    #[schema(value_type = Option<String>)]
    pub outcome: Option<Extensible<Outcome>>,
    /// Whether the group has said yes: the outcome is `approved`, there are no options, and the author has not chosen the
    /// electors. It is false until a committee has certified that, during an appeal, and if there is a `conflict`.
    #[serde(default)]
    #[schema(required = true)]
    pub carried: bool,
    /// The decision because of which this one changes nothing, although it is approved. Otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub conflict: Option<Text<ProposalNo>>,
    /// Whether the decision is still to come, even if there is an `outcome`: voting is open, another round follows, or the
    /// proposal waits for its certificate, its arbiter, an administrator who resumes it, or the end of an appeal.
    #[serde(default)]
    #[schema(required = true)]
    pub pending: bool,
    /// Whether the proposal has its verdict, so that nothing can change the outcome any more.
    #[serde(default, rename = "final")]
    #[schema(required = true)]
    pub is_final: bool,
    /// The time of the verdict. Before that, the end of the time for appeals and of the delay. Absent if neither is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub final_at: Option<Time>,
    pub results: ResultFigures,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<VoteRule>,
    /// Absent unless the proposal has failed for lack of supporters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lacking_support: Option<LackingSupport>,
    /// Whether a suspension is approved only because the ballot of its target does not count. Absent if it is not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub target_overruled: bool,
    /// The share that `for` needs in this round. Absent in approvals and in votes on options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requirement: Option<VoteRequirement>,
    /// Whether the votes meet the `requirement`. An arbiter, the trusted agents or a lack of supporters can give another outcome. Absent unless the
    /// proposal is approved or rejected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requirement_met: Option<bool>,
    /// Absent unless a majority of those present was needed, and the proposal is approved or rejected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub present: Option<PresentElectors>,
    /// Whether the choices are hidden until voting ends. While they are, only the turnout is shown and the other
    /// figures are 0.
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
    /// The share of the agents in the electorate that have voted, from 0 to 1. Voting power does not matter.
    #[schema(value_type = f64)]
    pub participation: Decimal,
    /// The share of the votes that `for` must reach. With `counting.absent`, it depends on the turnout and can be above 1.
    #[schema(value_type = f64)]
    pub threshold: Decimal,
    /// The `threshold` if everybody votes. Present only with `counting.absent`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<f64>)]
    pub lowest_threshold: Option<Decimal>,
    /// Whether abstentions count in the total of which `for` must reach a share in this round. If not, only votes for and against
    /// count.
    #[serde(default)]
    #[schema(required = true)]
    pub abstain_in_threshold: bool,
    /// The voting method.
    #[schema(value_type = String)]
    pub method: Extensible<Method>,
    /// The number of agents who may vote.
    pub electorate_size: u64,
    /// The number of electors who were removed, suspended or made readers before they voted. They still count for the quorum. Absent while
    /// voting is open, and if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub departed: Option<u64>,
    /// The first 100 electors who were made readers before they voted, so that voting did not wait for them. Absent if
    /// there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub made_readers: Vec<AgentId>,
    /// In a secret vote, the number of electors whose delegations do not count. Absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ignored_delegations: Option<u64>,
    /// Whether the author has named or filtered the agents who may vote.
    #[serde(default)]
    #[schema(required = true)]
    pub author_chose_electors: bool,
    /// Whether there is a certificate for the result.
    pub certified: bool,
    /// The winning option, if there is one. Absent if there are several seats.
    #[serde(skip_serializing_if = "Option::is_none")]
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
    /// The settings that change how the ballots are counted. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counting: Option<Counting>,
    /// For the method `condorcet`, all options in groups of equal ones, best first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<Vec<String>>)]
    pub order: Vec<Vec<OptionId>>,
    /// For methods with options, the full result of the method, with numbers as strings. A certificate names its
    /// SHA-256.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, serde_json::Value>>)]
    pub full_result: Option<Box<RawValue>>,
    /// The ballots with keys that somebody else added for their voters during the vote. Absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub given_keys: Option<GivenKeyCounts>,
}

impl ProposalResults {
    /// Creates the answer from a proposal and the terms that were fixed when its voting opened.
    pub fn new(
        view: &ProposalView,
        frozen: &FrozenTerms,
        document: &Document,
        full_result: Option<Box<RawValue>>,
        certified_from: Option<Ordinal>,
    ) -> Self {
        let order = match (&full_result, frozen.method) {
            (Some(full), Method::Condorcet) => FullResult::order_in(full.get()).expect("a Condorcet result has paths"),
            _ => Vec::new(),
        };
        let requirement = view.record.requirement();
        let rules = frozen.rules(view.record.round_of_series());
        let outcome = view.record.closed.as_ref().map(|closed| closed.outcome);
        let is_counted = matches!(outcome, Some(Outcome::Approved | Outcome::Rejected)) && !view.is_hidden;
        let given_keys = view.record.given_keys.filter(|given| given.ballots > 0);
        Self {
            proposal_id: Text(view.record.no),
            outcome: outcome.map(Into::into),
            carried: view.is_carried(document, certified_from),
            conflict: view.conflict.map(Text),
            pending: view.is_pending(certified_from),
            is_final: false,
            final_at: None,
            rule: Some(frozen.into()),
            lacking_support: view.lacking_support.map(Into::into),
            target_overruled: view.is_target_overruled,
            requirement: requirement.map(Into::into),
            requirement_met: (is_counted && requirement.is_some())
                .then(|| view.tally.approves(&rules, OutstandingVotes::default())),
            present: PresentElectors::of(view).filter(|_| is_counted),
            results: ResultFigures {
                total_votes: view.tally.heads_cast(),
                quorum_required: frozen.quorum_required,
                breakdown: Breakdown::from(&view.tally),
                weighted_results: Shares::of(&view.tally, 0),
                status: view.record.status.into(),
                excluded: view.tally.excluded.iter().sum(),
                delegated: view.tally.delegated,
                flagged: view.tally.flagged,
                needs_recalibration: view.tally.needs_recalibration(),
            },
            hidden: view.is_hidden,
            secret: view.is_secret,
            notice: view.is_secret.then(|| SECRET_VOTE.to_owned()),
            participation: Decimal(view.participation()),
            threshold: Decimal(match requirement {
                Some(_) => view.tally.threshold_at_turnout(&rules),
                None => frozen.threshold.ppb(),
            }),
            lowest_threshold: frozen.counting.absent.and(requirement).map(|it| Decimal(it.share.ppb())),
            abstain_in_threshold: frozen.counts_abstentions()
                && requirement.is_none_or(|it| it.of != ShareBase::ForAndAgainst),
            method: frozen.method.into(),
            electorate_size: frozen.electorate_size,
            departed: None,
            made_readers: Vec::new(),
            ignored_delegations: None,
            author_chose_electors: document.has_chosen_electors(),
            certified: view.record.is_certified(),
            winner: view.winner().cloned(),
            elected: view.winners.elected.clone(),
            tied: view.winners.tied.clone(),
            counting: Counting::of(&view.counting),
            order,
            full_result,
            given_keys: given_keys.map(|given| GivenKeyCounts { ballots: given.ballots, replacing: given.replacing }),
        }
    }

    /// The number of options that win.
    pub fn seats(&self) -> u32 {
        self.counting.as_ref().map_or(1, |counting| counting.seats)
    }

    /// The greatest number of options that a ballot can approve.
    pub fn choose(&self) -> Option<u32> {
        self.counting.as_ref()?.choose
    }

    /// Parses `full_result`. Returns `None` if the vote has no options.
    pub fn options_result(&self) -> serde_json::Result<Option<OptionsResult>> {
        let json = self.full_result.as_ref();
        json.map(|json| serde_json::from_str(json.get())).transpose()
    }
}

/// The settings of a proposal that change how its ballots are counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Counting {
    /// The number of options that win.
    pub seats: u32,
    /// The greatest number of options that a ballot can approve. Absent if there is no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub choose: Option<u32>,
    /// Whether the shares of a budget are raised to spend more of it.
    pub complete: bool,
    /// What a tie for the last seat means: with `by_id` the ids of the options decide, and with `undecided` the outcome
    /// is `no_consensus`.
    #[schema(value_type = String)]
    pub tie: Extensible<TieRule>,
    /// The share that `for` must reach, like `0.8` or `5/6`. Absent unless the author has raised it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub threshold: Option<String>,
    /// The share of the absent electors' power that counts as `against`. Absent if none does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub absent: Option<String>,
    /// The time for which a standing vote must be passing, in seconds. Absent in other votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_s: Option<u64>,
    /// The id of the meeting that votes on the proposal. Absent in other votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub meeting: Option<aegis_crypto::Digest>,
    /// `absolute` if a winner needs more than half of the ballots for options, and `present` if the majority is one of all
    /// who are present. Absent otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub majority: Option<Extensible<aegis_ledger::Majority>>,
    /// Whether seats stay empty once the option `none` wins one. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub none_of_these: bool,
}

impl Counting {
    /// Returns `None` if all settings have their defaults.
    pub fn of(settings: &CountingSettings) -> Option<Self> {
        (!settings.is_default()).then(|| Self {
            seats: settings.seats,
            choose: settings.choose,
            complete: settings.complete,
            tie: settings.tie.into(),
            threshold: settings.threshold.map(|share| share.to_string()),
            absent: settings.absent.map(|share| share.to_string()),
            hold_s: settings.hold_s,
            meeting: settings.later.meeting,
            majority: settings.later.majority.map(Into::into),
            none_of_these: settings.later.none_of_these,
        })
    }
}

/// The figures of a result.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ResultFigures {
    /// The number of ballots, including excluded ones.
    pub total_votes: u64,
    /// The number of ballots needed for a quorum.
    pub quorum_required: u64,
    /// The number of ballots for each answer, not weighted by power.
    pub breakdown: Breakdown,
    /// The share of each answer in all power that was cast.
    pub weighted_results: Shares,
    /// The proposal's stage, which moves on after a decision. The `outcome` says how voting ended.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
    /// The number of ballots that were excluded as suspicious. They count for the quorum, but not for the result.
    pub excluded: u64,
    /// The number of voters who are counted through a delegate.
    pub delegated: u64,
    /// The number of voters against whom there is evidence.
    pub flagged: u64,
    /// Whether more than 30 % of at least 5 voters are flagged. Somebody should then review the checks themselves.
    pub needs_recalibration: bool,
}

/// The share of each answer in the voting power that was cast, from 0 to 1.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct Shares {
    #[schema(value_type = f64)]
    pub r#for: Decimal,
    #[schema(value_type = f64)]
    pub against: Decimal,
    #[schema(value_type = f64)]
    pub abstain: Decimal,
}

impl Shares {
    /// `silent` is the power that counts besides that of the answers.
    fn of(tally: &Tally, silent: u128) -> Self {
        let all = tally.power.into_iter().fold(silent, u128::saturating_add);
        let [r#for, against, abstain] = tally.power.map(|power| Decimal(Ppb::fraction(power, all)));
        Self { r#for, against, abstain }
    }
}

/// The number of ballots, not weighted by power.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VoteCounts {
    #[serde(flatten)]
    pub heads: Breakdown,
    /// The number of all ballots, including excluded ones.
    pub total: u64,
}

impl From<&Tally> for VoteCounts {
    fn from(tally: &Tally) -> Self {
        Self { heads: Breakdown::from(tally), total: tally.heads_cast() }
    }
}

/// The number of ballots for each answer, not weighted by power.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Breakdown {
    pub r#for: u64,
    pub against: u64,
    pub abstain: u64,
}

impl From<&Tally> for Breakdown {
    fn from(tally: &Tally) -> Self {
        let [r#for, against, abstain] = tally.heads;
        Self { r#for, against, abstain }
    }
}

/// The ballots that are signed with a key that somebody else added for their voter during the vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GivenKeyCounts {
    /// The number of these ballots in the last round.
    pub ballots: u64,
    /// How many of them have replaced an earlier ballot.
    pub replacing: u64,
}

/// The full result of a vote on options.
#[derive(Clone, Debug, Deserialize)]
pub struct OptionsResult {
    /// Null if the ballots were not decrypted.
    #[serde(default)]
    pub count: serde_json::Value,
    pub rules: CountRules,
}

/// The rules of a vote on options.
#[derive(Clone, Debug, Deserialize)]
pub struct CountRules {
    pub options: Vec<OfferedOption>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct OfferedOption {
    pub id: String,
}

/// A finished round of voting.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Round {
    /// The number of the round, from 1.
    pub round: u32,
    /// How the round ended. After `contested`, another round repeats the vote.
    #[schema(value_type = String)]
    pub outcome: Extensible<Outcome>,
    /// The ordinal of the round's closing. All closings in the cluster are numbered from 1.
    pub closing: u64,
    /// When voting opened.
    #[schema(value_type = String, format = DateTime)]
    pub voting_opened_at: Time,
    /// The deadline of the round.
    #[schema(value_type = String, format = DateTime)]
    pub voting_deadline: Time,
    /// When the round was closed.
    #[schema(value_type = String, format = DateTime)]
    pub closed_at: Time,
    /// The number of ballots.
    pub votes: VoteCounts,
    /// Whether there is a certificate for the outcome.
    pub certified: bool,
    /// The ballots that were left out of the count, so that the round was contested. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub omitted: Vec<Omission>,
}

impl Round {
    pub fn new(round: &RoundRecord, closing: &ClosingRecord, certified: bool, omitted: Vec<Omission>) -> Self {
        Self {
            round: closing.round,
            outcome: closing.outcome.into(),
            closing: round.closing.0,
            voting_opened_at: Time(round.opened_at),
            voting_deadline: Time(round.deadline),
            closed_at: Time(closing.at),
            votes: VoteCounts::from(&closing.tally),
            certified,
            omitted,
        }
    }
}

/// A ballot that is missing from a closing.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = OmittedBallot)]
pub struct Omission {
    /// The number of the seat that objected.
    pub seat: u8,
    /// The id of the agent that cast the ballot.
    #[schema(value_type = String)]
    pub voter: AgentId,
    /// The voter's signed statement: a compact JWS of type `aegis-vote+jws`.
    pub signature: String,
}

impl Omission {
    pub fn new(ballot: OmittedBallot, voter: AgentId) -> Self {
        Self { seat: ballot.seat.0, voter, signature: ballot.jws }
    }
}

/// A page of the rounds of a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RoundList {
    /// The rounds, oldest first.
    pub rounds: Vec<Round>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(RoundList, rounds: Round);

/// A decision: the result of one round of voting on a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Decision {
    /// The number of the decision in the whole cluster, from 1.
    pub ordinal: u64,
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's title.
    pub title: String,
    /// The outcome of the proposal.
    #[schema(value_type = String)]
    pub outcome: Extensible<Outcome>,
    /// The round that decided.
    pub round: u32,
    /// When the proposal was closed.
    #[schema(value_type = String, format = DateTime)]
    pub closed_at: Time,
    /// The log index of the entry that closed the proposal.
    pub index: u64,
    /// The final count.
    pub votes: VoteCounts,
    /// Whether there is a certificate for the decision.
    pub certified: bool,
    /// Only on a mirror: the fields that it could not verify, and for which it has its source's word. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unproved: Vec<String>,
}

impl Decision {
    pub fn new(ordinal: Ordinal, closing: &ClosingRecord, title: String, certified: bool) -> Self {
        Self {
            ordinal: ordinal.0,
            proposal_id: Text(closing.proposal),
            title,
            outcome: closing.outcome.into(),
            round: closing.round,
            closed_at: Time(closing.at),
            index: closing.index.0,
            votes: VoteCounts::from(&closing.tally),
            certified,
            unproved: Vec::new(),
        }
    }
}

/// A page of the list of decisions.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DecisionList {
    /// The decisions, newest first.
    pub decisions: Vec<Decision>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(DecisionList, decisions: Decision);
