//! Advice on a proposal: changes, warnings, precedents and forecasts.

use aegis_ledger::{AgentId, ProposalNo, Status};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::path::{ApiPath, Target};
use crate::values::{Decimal, Extensible, Text};

pub const READ: ApiPath<Advice> = ApiPath::new("/proposals/{id}/advice");

/// Asks for the advice that `agent` may see. A token of an agent takes precedence over `agent`.
pub fn target(proposal: impl std::fmt::Display, agent: Option<impl std::fmt::Display>) -> Target<Advice> {
    READ.of(proposal).with_some("agent", agent)
}

/// Changes, warnings, precedents and forecasts for a proposal. Advice never changes a count.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Advice {
    #[schema(value_type = String, example = "prop_12345")]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's title.
    pub title: String,
    /// The number of other proposals of the same space that were compared with this one.
    pub compared: u64,
    /// The changes since the last approved request for the same program or rule. Null for a vote, and if there is no
    /// such request.
    pub changed: Option<RequestChanges>,
    /// The checks that have found something.
    pub warnings: Vec<AdviceWarning>,
    /// The most similar proposals, at most three.
    pub precedents: Vec<Precedent>,
    /// The turnout so far, and its forecast. Null for an approval, and unless voting is open.
    pub turnout: Option<TurnoutAdvice>,
    /// The forecast of the outcome. Null for an approval, and unless voting is open.
    pub outcome: Option<OutcomeAdvice>,
}

/// The differences between a request and an earlier one that was approved.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RequestChanges {
    /// The earlier request.
    #[schema(value_type = String)]
    pub since: Text<ProposalNo>,
    /// Both requests have this in common: their `program`, their `rule`, or the names of their `fields`.
    #[schema(value_type = String)]
    pub same: Extensible<CommonPart>,
    /// The agents who approved the earlier request.
    #[schema(value_type = Vec<String>)]
    pub approved_by: Vec<AgentId>,
    /// The differences between the actions, most important first. Empty if the actions are equal.
    pub changes: Vec<FieldChange>,
    /// The number of further differences that are not listed.
    pub omitted: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CommonPart {
    Program,
    Rule,
    Fields,
}

/// One difference between two actions.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FieldChange {
    /// A field was `added`, `removed` or `changed`; or a list has an `item_added`, an `item_removed`, or was `reordered`.
    #[schema(value_type = String)]
    pub kind: Extensible<FieldChangeKind>,
    /// The path of the field in the action, like `["environment", "PATH"]`.
    pub field: Vec<String>,
    /// The earlier value, or the item that was removed.
    #[schema(value_type = Option<Value>)]
    pub before: Option<Box<RawValue>>,
    /// The present value, or the item that was added.
    #[schema(value_type = Option<Value>)]
    pub after: Option<Box<RawValue>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FieldChangeKind {
    Added,
    Removed,
    Changed,
    ItemAdded,
    ItemRemoved,
    Reordered,
}

/// The finding of a fixed check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AdviceWarning {
    /// `precedent_failed`, `precedent_rolled_back`, `precedent_rejected`, `large_number`, `first_request`, `new_program`,
    /// `new_machine`, `new_recipient`, `new_requester`, `fewer_approvals`, `irreversible`, `chosen_electors`,
    /// `chosen_method`, `short_period` or `weaker_policy`.
    #[schema(value_type = String)]
    pub kind: Extensible<WarningKind>,
    /// A sentence with the evidence. What authors wrote is quoted as JSON in it.
    pub text: String,
    /// The earlier proposal that is the evidence, or null.
    #[schema(value_type = Option<String>)]
    pub proposal_id: Option<Text<ProposalNo>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WarningKind {
    PrecedentFailed,
    PrecedentRolledBack,
    PrecedentRejected,
    LargeNumber,
    FirstRequest,
    NewProgram,
    NewMachine,
    NewRecipient,
    NewRequester,
    FewerApprovals,
    Irreversible,
    ChosenElectors,
    ChosenMethod,
    ShortPeriod,
    WeakerPolicy,
}

/// A similar proposal, and what became of it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Precedent {
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The precedent's title.
    pub title: String,
    /// The precedent's status. It is `voting` while the result is hidden.
    #[schema(value_type = String)]
    pub status: Extensible<Status>,
    /// The `ending` of an approval that was not given. Absent in all other precedents.
    #[schema(value_type = Option<String>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ending: Option<Extensible<aegis_ledger::query::ApprovalEnding>>,
    /// `pending`, `upheld` (the decision stands) or `revote`. Null if nobody has appealed.
    #[schema(value_type = Option<String>)]
    pub appeal: Option<Extensible<AppealState>>,
    /// The proposal that has undone this one, or null.
    #[schema(value_type = Option<String>)]
    pub rolled_back_by: Option<Text<ProposalNo>>,
    /// The effect that the author expected, or null.
    pub expected: Option<String>,
    /// The report on the effect, or null. A missing report does not mean success.
    pub report: Option<PrecedentReport>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AppealState {
    Pending,
    Upheld,
    Revote,
}

/// The report on a decision that was carried out.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PrecedentReport {
    /// `worked` (it had the intended effect), `ran` (an approved action ended without an error) or `failed`.
    #[schema(value_type = String)]
    pub result: Extensible<ReportedResult>,
    /// The words of the report.
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReportedResult {
    Worked,
    Ran,
    Failed,
}

/// The turnout of an open vote.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TurnoutAdvice {
    /// The number of electors who have voted.
    pub voted: u64,
    /// The number of electors.
    pub electorate_size: u64,
    /// The turnout that makes a quorum. Abstentions that do not count towards the quorum raise it.
    pub quorum: u64,
    /// The electors who voted in at least three of the last five votes, and have not voted yet. Empty with more than
    /// 1,000 electors.
    #[schema(value_type = Vec<String>)]
    pub missing: Vec<AgentId>,
    /// The forecast, or null.
    pub forecast: Option<TurnoutForecast>,
    /// The reason why there is no forecast: `too_little_history` or `no_better_than_baseline`. Null if there is one.
    #[schema(value_type = Option<String>)]
    pub withheld: Option<Extensible<NoForecast>>,
    /// The score of earlier such forecasts in this space.
    pub score: ForecastScore,
}

/// The final turnout, if the vote goes on as earlier ones did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TurnoutForecast {
    /// The lower end of the range that holds in about 80 % of votes.
    pub low: u64,
    /// The upper end of this range.
    pub high: u64,
    /// The number of earlier votes that were used.
    pub scenarios: u64,
    /// The number of these votes that would have reached the quorum from here.
    pub reaching_quorum: u64,
}

/// The forecast of an open vote's outcome.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OutcomeAdvice {
    /// Whether approval is `likely`, `open` or `unlikely`. Null if there is no forecast.
    #[schema(value_type = Option<String>)]
    pub forecast: Option<Extensible<Likelihood>>,
    /// The reason why there is no forecast: `hidden`, `not_two_sides`, `unequal_power`, `too_little_history`,
    /// `no_better_than_baseline`, `not_voted`, `unknown_reader` or `no_ballots`. Null if there is one.
    #[schema(value_type = Option<String>)]
    pub withheld: Option<Extensible<NoForecast>>,
    /// The score of earlier such forecasts in this space.
    pub score: ForecastScore,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Likelihood {
    Likely,
    Open,
    Unlikely,
}

/// The reason why a forecast is not shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoForecast {
    Hidden,
    NotTwoSides,
    UnequalPower,
    TooLittleHistory,
    NoBetterThanBaseline,
    NotVoted,
    UnknownReader,
    NoBallots,
}

/// The result of replaying a forecast on the last votes of a space. A lower Brier score is better.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ForecastScore {
    /// The number of forecasts that were scored.
    pub forecasts: u64,
    /// Their mean squared error, or 0 if there are none.
    #[schema(value_type = f64)]
    pub brier: Decimal,
    /// The mean squared error of the baseline on the same votes.
    #[schema(value_type = f64)]
    pub baseline_brier: Decimal,
}

impl ForecastScore {
    /// A forecast is shown only after this many were scored.
    pub const FORECASTS_MIN: u64 = 10;

    /// Returns the reason why forecasts with this score are not shown, if there is one.
    pub fn objection(&self) -> Option<NoForecast> {
        if self.forecasts < Self::FORECASTS_MIN {
            return Some(NoForecast::TooLittleHistory);
        }
        (self.brier >= self.baseline_brier).then_some(NoForecast::NoBetterThanBaseline)
    }
}

/// The scores of both kinds of forecasts in a space.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ForecastQuality {
    /// The forecasts of whether a vote reaches its quorum.
    pub quorum: ForecastScore,
    /// The forecasts of whether a proposal is approved.
    pub outcome: ForecastScore,
}
