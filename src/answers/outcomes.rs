//! The effects of decisions, according to the reports on them.

use aegis_ledger::{Principal, ProposalNo};
use aegis_words::words;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::advice::ForecastQuality;
use crate::path::ApiPath;
use crate::values::{Text, Time};

pub const READ: ApiPath<DecisionOutcomes> = ApiPath::new("/analysis/outcomes");

/// The most proposals of a space that are analysed.
pub const PROPOSALS_MAX: usize = 10_000;

words! {
    /// The attribute by which decisions are grouped.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum OutcomeGrouping {
        #[default]
        Category = "category",
        Rule = "rule",
        Author = "author",
    }
}

/// The reports on the decisions of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DecisionOutcomes {
    /// The number of proposals that were analysed, newest first.
    pub analysed: u64,
    /// Whether these are all proposals of the space.
    pub complete: bool,
    /// The totals of all groups.
    pub all: OutcomeCounts,
    /// The groups, the largest first; at most 100.
    pub groups: Vec<OutcomeGroup>,
    /// The decisions whose report is overdue, the most overdue first; at most 100. This list also has those of which
    /// nobody has recorded that they were carried out.
    pub overdue: Vec<OverdueReport>,
    pub forecasts: ForecastQuality,
}

/// The numbers of decisions that were carried out. Each is in one of `worked`, `ran`, `failed` and `no_report`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OutcomeCounts {
    /// The number of decisions that were carried out, and of approvals that were used.
    pub carried_out: u64,
    /// The report says that the decision had the intended effect.
    pub worked: u64,
    /// The report on an approval says that its action ended without an error, which says nothing about its effect.
    pub ran: u64,
    /// The report says that the decision did not have the intended effect, or that the action failed.
    pub failed: u64,
    /// Nobody has reported.
    pub no_report: u64,
    /// The number of those without a report whose report is overdue.
    pub overdue: u64,
}

/// The decisions with one category, rule or author.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OutcomeGroup {
    /// The category, the name of the approval rule, or the author's id. Null for the decisions without a rule. All
    /// approvals have the category `approval`.
    pub name: Option<String>,
    pub counts: OutcomeCounts,
}

/// A decision whose report is overdue.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OverdueReport {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The proposal's title.
    pub title: String,
    /// The id of the proposal's author, or `administrator`.
    #[schema(value_type = String)]
    pub author: Text<Principal>,
    /// The time at which the report was due.
    #[schema(value_type = String, format = DateTime)]
    pub due_at: Time,
    /// Whether somebody has recorded that the decision was carried out.
    pub carried_out: bool,
}
