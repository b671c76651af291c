//! The bodies of requests that change a draft.

use aegis_ledger::AgentId;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::comments::DraftField;
use crate::schema;

/// A draft to create. The caller becomes its owner.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct NewDraft {
    /// A random name for this request. A request that is sent again with the same `id` creates one draft.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::IdempotencyKey>)]
    pub id: Option<String>,
    /// The proposal's title.
    pub title: String,
    /// The proposal's description.
    pub text: String,
    /// The proposal's options, one on each line.
    pub options: String,
    /// The members of the space that may also edit the draft.
    #[schema(value_type = Vec<schema::AgentId>)]
    pub editors: Vec<AgentId>,
    /// The name of the voting method.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<String>,
    /// The voting period in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period_s: Option<u64>,
}

/// An edit or a suggestion. Give either `splices`, or `old` and `new`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditRequest {
    /// A random name for this request. A request that is sent again with the same `id` applies once.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::IdempotencyKey>)]
    pub id: Option<String>,
    /// The version that the caller has seen. `splices` need it; `old` refers to the node's newest version without it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub base: Option<String>,
    /// The text to change.
    pub field: DraftField,
    /// The changes of the text in `base`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub splices: Option<Vec<TextSplice>>,
    /// The whole text in `base`, or a passage that occurs in it exactly once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub old: Option<String>,
    /// The text that replaces `old`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub new: Option<String>,
    /// Only for a suggestion: an explanation for the editors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// Replaces a part of a text. All splices of a list refer to the same text. They are sorted, and do not overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TextSplice {
    /// The position, in Unicode code points from the beginning.
    pub at: usize,
    /// The number of code points to delete there.
    #[serde(default)]
    pub delete: usize,
    /// The text to insert there.
    #[serde(default)]
    pub insert: String,
}

/// Changes settings of a draft. Of two concurrent changes of a setting, the later one wins.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SettingsRequest {
    /// The name of the voting method. An empty name removes the setting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<String>,
    /// The voting period in seconds. 0 removes the setting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period_s: Option<u64>,
}

/// Changes the editors of a draft.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct EditorsRequest {
    /// The members of the space that become editors.
    #[schema(value_type = Vec<schema::AgentId>)]
    pub add: Vec<AgentId>,
    /// The agents that stop being editors.
    #[schema(value_type = Vec<schema::AgentId>)]
    pub remove: Vec<AgentId>,
    /// Makes the caller the draft's owner first. Managers can do that once its owner can no longer write.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub take_over: bool,
}

/// Gives or withdraws the caller's support.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SupportRequest {
    /// Whether the caller supports the draft.
    pub supports: bool,
}

/// Names the suggestion to accept or reject.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SuggestionChoice {
    /// The suggestion's id.
    pub suggestion: String,
}

/// Keeps a copy of a draft's texts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KeepRequest {
    /// A random name for this request. A request that is sent again with the same `id` keeps one copy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::IdempotencyKey>)]
    pub id: Option<String>,
    /// The name of the copy.
    #[serde(default)]
    pub name: String,
}

/// Submits a draft as a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SubmitDraftRequest {
    /// The version from which the proposal was made.
    pub version: String,
    /// The body of `POST /proposals`. If it has a `signature`, its `jti` must be the draft's `submission_id`.
    #[schema(value_type = Object)]
    pub proposal: Box<RawValue>,
}
