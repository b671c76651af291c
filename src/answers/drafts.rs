//! Drafts, in which people and agents write a proposal together. They are outside of the ledger.
//!
//! Positions in texts count Unicode code points. Versions are opaque, and every node understands those of the others.

mod requests;

use aegis_ledger::{AgentId, ProposalNo};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

pub use crate::comments::DraftField;
use crate::comments::{Comment, CommentSaved};
use crate::page;
use crate::path::{ApiPath, Raw};
use crate::proposals::ProposalSubmitted;
use crate::values::{Extensible, Text, Time};
pub use requests::{
    EditRequest, EditorsRequest, KeepRequest, NewDraft, SettingsRequest, SubmitDraftRequest, SuggestionChoice,
    SupportRequest, TextSplice,
};

pub const CREATE: ApiPath<Draft> = ApiPath::new("/drafts");
pub const LIST: ApiPath<DraftList> = ApiPath::new("/drafts");
pub const READ: ApiPath<Draft> = ApiPath::new("/drafts/{id}");
pub const DELETE: ApiPath<Raw> = ApiPath::new("/drafts/{id}");
pub const EDIT: ApiPath<DraftEdited> = ApiPath::new("/drafts/{id}/edits");
pub const SET_SETTINGS: ApiPath<DraftSaved> = ApiPath::new("/drafts/{id}/settings");
pub const SET_EDITORS: ApiPath<DraftSaved> = ApiPath::new("/drafts/{id}/editors");
pub const SUPPORT: ApiPath<DraftSaved> = ApiPath::new("/drafts/{id}/support");
pub const COMMENT: ApiPath<CommentSaved> = ApiPath::new("/drafts/{id}/comments");
pub const DELETE_COMMENT: ApiPath<CommentSaved> = ApiPath::new("/drafts/{id}/comments/delete");
pub const SUGGEST: ApiPath<CommentSaved> = ApiPath::new("/drafts/{id}/suggestions");
pub const ACCEPT: ApiPath<DraftSaved> = ApiPath::new("/drafts/{id}/suggestions/accept");
pub const REJECT: ApiPath<DraftSaved> = ApiPath::new("/drafts/{id}/suggestions/reject");
pub const KEEP: ApiPath<CommentSaved> = ApiPath::new("/drafts/{id}/kept");
pub const KEPT: ApiPath<KeptCopies> = ApiPath::new("/drafts/{id}/kept");
pub const SUBMIT: ApiPath<ProposalSubmitted> = ApiPath::new("/drafts/{id}/submit");

/// The scheme of the header `Authorization` for a draft pass.
pub const PASS_SCHEME: &str = "DraftPass";

/// A draft with its comments, suggestions and supporters.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Draft {
    /// The draft's id.
    pub id: String,
    /// The name of the draft's space.
    pub space: String,
    /// The agent that chooses the editors and submits the draft.
    #[schema(value_type = String)]
    pub owner: AgentId,
    /// The other agents that may edit the draft.
    #[schema(value_type = Vec<String>)]
    pub editors: Vec<AgentId>,
    /// The time at which the draft was created.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The time at which the draft was last changed.
    #[schema(value_type = String, format = DateTime)]
    pub changed_at: Time,
    /// The time at which the draft will be deleted, unless it changes before it is submitted. It is in the year 9999 if
    /// the draft stays.
    #[schema(value_type = String, format = DateTime)]
    pub expires_at: Time,
    /// The version of this answer. Send it as the `base` of an edit, or as `after` to wait for a change.
    pub version: String,
    /// The proposal's title.
    pub title: String,
    /// The proposal's description.
    pub text: String,
    /// The proposal's options, one on each line.
    pub options: String,
    /// The name of the voting method, or null if none is chosen.
    pub method: Option<String>,
    /// The voting period in seconds, or null if none is chosen.
    pub period_s: Option<u64>,
    /// The splices that lead from the version in `after` to this one. Null without `after`, or if the node lacks that
    /// version.
    pub changes: Option<DraftChanges>,
    /// The comments, oldest first.
    pub comments: Vec<Comment>,
    /// The suggestions, oldest first.
    pub suggestions: Vec<Suggestion>,
    /// The agents that support the draft. Null during a hidden or secret vote on its proposal.
    #[schema(value_type = Option<Vec<String>>)]
    pub supporters: Option<Vec<AgentId>>,
    /// The `jti` with which the owner signs the proposal. It changes only after a refusal, so a draft is submitted once.
    pub submission_id: String,
    /// The draft's submission, or null if it can still be changed.
    pub submission: Option<DraftSubmission>,
    /// The caller's present rights on the draft.
    pub may: DraftRights,
}

/// The `expires_at` of a draft that stays: the beginning of the year 9999, in Unix milliseconds.
pub const NEVER_MS: u64 = 253_370_764_800_000;

impl Draft {
    /// Returns `None` if the draft stays until somebody deletes it.
    pub fn expiry(&self) -> Option<jiff::Timestamp> {
        Some(self.expires_at.timestamp()).filter(|at| u64::try_from(at.as_millisecond()) != Ok(NEVER_MS))
    }

    pub fn text_of(&self, field: DraftField) -> &str {
        match field {
            DraftField::Title => &self.title,
            DraftField::Text => &self.text,
            DraftField::Options => &self.options,
        }
    }

    /// Returns `len` code points from `start` on.
    pub fn passage(&self, field: DraftField, start: usize, len: usize) -> String {
        self.text_of(field).chars().skip(start).take(len).collect()
    }

    /// Returns the proposal's `metadata.draft`: the draft's id, and its editors with the owner first.
    pub fn metadata(&self) -> Value {
        let editors: Vec<_> = [&self.owner].into_iter().chain(&self.editors).collect();
        json!({"id": self.id, "editors": editors})
    }
}

/// The splices for each text of a draft.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DraftChanges {
    /// The splices of the title.
    pub title: Vec<TextSplice>,
    /// The splices of the description.
    pub text: Vec<TextSplice>,
    /// The splices of the options.
    pub options: Vec<TextSplice>,
}

/// An edit that waits for an editor's decision.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Suggestion {
    /// The suggestion's id.
    pub id: String,
    /// The agent that made the suggestion.
    #[schema(value_type = String)]
    pub author: AgentId,
    /// The time at which the suggestion was made.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The text that the suggestion changes.
    pub field: DraftField,
    /// The author's explanation. It can be empty.
    pub note: String,
    /// The changes that the suggestion would make to the text in this answer. Empty once it is accepted.
    pub splices: Vec<TextSplice>,
    /// Whether an editor has decided on the suggestion.
    #[schema(value_type = SuggestionStatus)]
    pub status: Extensible<SuggestionStatus>,
}

/// The state of a suggestion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SuggestionStatus {
    /// No editor has decided yet.
    Open,
    /// The suggestion is part of the text.
    Accepted,
    /// An editor has rejected the suggestion.
    Rejected,
}

/// The submission of a draft.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftSubmission {
    /// The id of the proposal.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
    /// The time at which the draft was submitted.
    #[schema(value_type = String, format = DateTime)]
    pub submitted_at: Time,
    /// Whether the draft has edits that arrived later, and are not part of the proposal.
    pub has_later_edits: bool,
}

/// The caller's rights on a draft.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DraftRights {
    /// Whether the caller may comment, suggest and support.
    pub comment: bool,
    /// Whether the caller may edit, accept and reject suggestions, and keep a copy.
    pub edit: bool,
    /// Whether the caller may choose the editors and submit the draft.
    pub submit: bool,
    /// Whether the caller may delete the draft, and the comments of others.
    pub delete: bool,
}

/// A page of drafts, the last changed first.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftList {
    /// The drafts.
    pub drafts: Vec<DraftSummary>,
    /// The `cursor` of the next page, or null on the last one.
    pub next_cursor: Option<String>,
}

page!(DraftList, drafts: DraftSummary);

/// A draft in a list.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftSummary {
    /// The draft's id.
    pub id: String,
    /// The name of the draft's space.
    pub space: String,
    /// The proposal's title.
    pub title: String,
    /// The agent that chooses the editors and submits the draft.
    #[schema(value_type = String)]
    pub owner: AgentId,
    /// The other agents that may edit the draft.
    #[schema(value_type = Vec<String>)]
    pub editors: Vec<AgentId>,
    /// The time at which the draft was last changed.
    #[schema(value_type = String, format = DateTime)]
    pub changed_at: Time,
    /// The number of comments.
    pub comments: usize,
    /// The number of open suggestions.
    pub open_suggestions: usize,
    /// The id of the proposal, or null if the draft has not been submitted.
    #[schema(value_type = Option<String>)]
    pub proposal_id: Option<Text<ProposalNo>>,
}

/// The result of an edit.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftEdited {
    /// The version of exactly the caller's text: the `base` with this edit. A caller that has typed on uses it as the
    /// `base` of its next edit.
    pub own: String,
    /// The version with the edits of all others.
    pub version: String,
    /// The splices that lead from `own` to `version`.
    pub changes: DraftChanges,
    /// The number of nodes that are known to have the edit on disk.
    pub copies: usize,
}

/// The result of a change that is not an edit.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftSaved {
    /// The draft's version with the change.
    pub version: String,
    /// The number of nodes that are known to have the change on disk.
    pub copies: usize,
}

/// The copies of a draft's texts that its editors have kept.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KeptCopies {
    /// The copies, oldest first.
    pub kept: Vec<KeptCopy>,
}

/// The texts of a draft at an earlier time.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KeptCopy {
    /// The copy's id.
    pub id: String,
    /// The name of the copy.
    pub name: String,
    /// The agent that kept the copy.
    #[schema(value_type = String)]
    pub author: AgentId,
    /// The time at which the copy was made.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The title at that time.
    pub title: String,
    /// The description at that time.
    pub text: String,
    /// The options at that time.
    pub options: String,
}
