//! The problem document, with which nodes refuse requests.

use std::collections::BTreeMap;
use std::fmt;

use aegis_ledger::{Ratio, TieRule};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::text::plain;
use crate::tiers::TierOfProposal;
use crate::values::{Text, Time};

/// A problem document (RFC 9457): the answer to a request that failed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Problem)]
pub struct ProblemDocument {
    /// The type of problem as a URI: `urn:aegis:problem:` followed by the `code`.
    #[serde(default)]
    #[schema(required = true)]
    pub r#type: String,
    /// A short title of the type of problem, for people.
    #[serde(default)]
    #[schema(required = true)]
    pub title: String,
    /// The HTTP status of the answer.
    #[serde(default)]
    #[schema(required = true)]
    pub status: u16,
    /// What went wrong and what to do, for people.
    #[serde(default)]
    #[schema(required = true)]
    pub detail: String,
    /// The type of problem, for programs. Codes never change.
    #[serde(default)]
    #[schema(required = true)]
    pub code: String,
    /// The exact reason of a refusal that members can meet on the pages, for programs and for translations. Reasons never
    /// change, but more are added.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The values that belong to `reason`. Times are in RFC 3339, and a name that ends in `_s` has seconds.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub arguments: BTreeMap<String, String>,
    /// Only for writes. If false, this request has changed nothing, and never will. If true, it has taken effect or may still
    /// do so: send it again to find out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub may_take_effect: Option<bool>,
    /// Only if `may_take_effect` is true, and nothing in the request identified it: the key that the node has chosen. Send it as
    /// `Idempotency-Key` when you repeat the request (for drafts and comments, as `id`), or it may take effect twice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub idempotency_key: Option<String>,
    /// Only with `stale_seq` and `already_voted`. With `stale_seq`, the last `seq` that was used with the key; with
    /// `already_voted`, the `seq` of the recorded ballot. Sign again with a greater `seq`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_seq: Option<u64>,
    /// Only with `expired_statement`: the ledger time at which the statement was checked. Compare it with your clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ledger_time: Option<Time>,
    /// Only with `no_leader`: the number of seconds since a leader last answered the node. Absent if this is not longer
    /// than an election takes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leaderless_s: Option<u64>,
    /// Only with `policy_violation`, if a proposal asks for less than its tier. Add what the tier needs, and submit the
    /// proposal again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tier: Option<Box<TierOfProposal>>,
    /// Only with `policy_violation`, if a signed proposal would not keep its threshold in every round. Add these fields to the
    /// document, and sign it again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needs: Option<Box<DocumentNeeds>>,
}

/// The fields that a proposal's document lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DocumentNeeds {
    /// The threshold of the proposal's category, like `0.75` or `2/3`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub consensus_threshold: Option<Text<Ratio>>,
    /// The last round in which the threshold holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_rounds: Option<u32>,
    /// The setting `tie`, which belongs in `metadata.aegis`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "undecided")]
    pub tie: Option<TieRule>,
}

impl ProblemDocument {
    /// Whether the write that got this answer may take effect. Proxies do not say so.
    pub fn leaves_write_open(&self) -> bool {
        let guess = || matches!(self.status, 500 | 502 | 504) || self.reason.as_deref() == Some("ballot_held");
        self.may_take_effect.unwrap_or_else(guess)
    }
}

impl fmt::Display for ProblemDocument {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = if self.detail.is_empty() { &self.title } else { &self.detail };
        f.write_str(&plain(words))?;
        match self.code.as_str() {
            "" => write!(f, " [{}]", self.status),
            code => write!(f, " [{}]", plain(code)),
        }
    }
}
