//! Comments on drafts, and the threads of proposals. They are outside of the ledger, and nobody signs them.

use aegis_ledger::{AgentId, ProposalNo};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::path::ApiPath;
use crate::schema;
use crate::values::{Extensible, Text, Time};

pub const THREAD: ApiPath<ProposalThread> = ApiPath::new("/proposals/{id}/comments");
pub const ADD: ApiPath<CommentSaved> = ApiPath::new("/proposals/{id}/comments");
pub const DELETE: ApiPath<CommentSaved> = ApiPath::new("/proposals/{id}/comments/delete");
pub const RECENT: ApiPath<RecentComments> = ApiPath::new("/comments");

/// A comment on a draft or a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Comment {
    /// The comment's id.
    pub id: String,
    /// The agent that wrote the comment, as a node recorded it.
    #[schema(value_type = String)]
    pub author: AgentId,
    /// The time at which the comment was written.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The comment as plain text.
    pub text: String,
    /// The id of the comment or suggestion that this one answers, or null. That one may have been deleted.
    pub reply_to: Option<String>,
    /// The passage of the draft that the comment is about, in the texts of the same answer, or null.
    pub passage: Option<CommentedPassage>,
}

/// One of the texts of a draft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DraftField {
    /// The proposal's title.
    Title,
    /// The proposal's description.
    Text,
    /// The proposal's options, one on each line.
    Options,
}

/// A passage of a draft. It is empty if all its characters were deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CommentedPassage {
    /// The text that contains the passage.
    pub field: DraftField,
    /// The position of the first code point.
    pub start: usize,
    /// The position after the last code point.
    pub end: usize,
}

/// A comment to add.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewComment {
    /// A random name for this request. A request that is sent again with the same `id` adds one comment.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::IdempotencyKey>)]
    pub id: Option<String>,
    /// The comment as plain text, at most 4 KiB.
    pub text: String,
    /// The id of the comment or suggestion that this one answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<String>,
    /// Only for drafts: the passage that the comment is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passage: Option<CommentedPassage>,
    /// Only for drafts: the version to which `passage` refers. The default is the node's newest version.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub base: Option<String>,
}

/// Names the comment to delete.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CommentChoice {
    /// The comment's id. In a draft, it can also be the id of a suggestion or of a kept copy.
    pub comment: String,
}

/// The result of adding or deleting a comment, a suggestion or a kept copy.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CommentSaved {
    /// The id of the comment, suggestion or kept copy.
    pub id: String,
    /// The version of the draft or thread with the change.
    pub version: String,
    /// The number of nodes that are known to have the change on disk.
    pub copies: usize,
}

/// The comments on a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ProposalThread {
    /// The proposal's id.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The version of this answer. Send it as `after` to wait for a change.
    pub version: String,
    /// Always false: comments are not signed, and no certificate covers them.
    pub signed: bool,
    /// Whether the thread accepts comments.
    #[schema(value_type = ThreadState)]
    pub state: Extensible<ThreadState>,
    /// The comments, oldest first.
    pub comments: Vec<Comment>,
    /// The id of the draft from which the proposal was submitted, while that draft exists.
    pub draft_id: Option<String>,
    /// The agents that supported that draft. Null without a draft, and during a hidden or secret vote.
    #[schema(value_type = Option<Vec<String>>)]
    pub supporters: Option<Vec<AgentId>>,
    /// Whether the caller may add a comment now.
    pub may_comment: bool,
    /// Whether the caller may delete the comments of others.
    pub may_moderate: bool,
}

/// The state of a proposal's thread. Comments can be deleted in every state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ThreadState {
    /// The proposal is in review or in voting, and members can comment.
    Open,
    /// The thread is read-only, because a hidden or secret vote is running.
    Paused,
    /// The thread is read-only, because the proposal is neither in review nor in voting.
    Closed,
}

/// The comments and suggestions of the last seven days, without their texts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RecentComments {
    /// The items of the drafts and threads that have changed since `after`, at most the newest 10,000. An item can appear
    /// in several answers.
    pub items: Vec<RecentComment>,
    /// The `after` of the next request. Another node, or one that has restarted, begins again with all items.
    pub next: String,
}

/// A comment or a suggestion, and whom it concerns.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RecentComment {
    /// The id of the comment or suggestion. It is unique within its draft or thread.
    pub id: String,
    /// Whether this is a suggestion.
    pub is_suggestion: bool,
    /// The name of the space.
    pub space: String,
    /// The id of the draft, or null for a comment on a proposal.
    pub draft_id: Option<String>,
    /// The id of the proposal, or null for an item of a draft.
    #[schema(value_type = Option<String>)]
    pub proposal_id: Option<Text<ProposalNo>>,
    /// The agent that wrote the item.
    #[schema(value_type = String)]
    pub author: AgentId,
    /// The time at which the item was written.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The draft's owner and editors or the proposal's author, and the author of what the item answers. The item's own
    /// author is left out.
    #[schema(value_type = Vec<String>)]
    pub recipients: Vec<AgentId>,
}
