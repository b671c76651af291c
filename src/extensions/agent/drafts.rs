//! The MCP tools for drafts, comments and shared state.

use aegis_answers::comments::{Comment, DraftField, NewComment};
use aegis_answers::drafts::{Draft, EditRequest, NewDraft, SettingsRequest, Suggestion};
use aegis_answers::proposals::ProposalDraft;
use aegis_answers::shared::{SharedChangeRequest, SharedType};
use aegis_client::proposing::{check_draft, document_of_draft};
use aegis_client::{Client, DraftClient, shared};
use aegis_mcp::schemars::{self, JsonSchema};
use serde::Deserialize;
use serde_json::{Value, json};

use super::views::filled;
use crate::error::{AgentError, wrong};

/// The draft or the comments to read.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct DraftLookup {
    /// A draft, or a proposal like prop_17 for its comments; without it, the drafts are listed
    id: Option<String>,
}

/// A change of a draft.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct DraftAction {
    /// What to do. Only editors edit, accept and reject; only the owner submits, which opens voting
    #[schemars(extend("enum" = ["create", "edit", "suggest", "comment", "accept", "reject", "support",
        "withdraw_support", "set_method", "submit"]))]
    action: String,
    /// The draft; for comment also a proposal
    id: Option<String>,
    /// For create: the title
    title: Option<String>,
    /// For create: the ids of other editors
    #[serde(default)]
    editors: Vec<String>,
    /// For edit and suggest; text if absent. Options are one on each line
    #[schemars(with = "Option<String>", extend("enum" = ["title", "text", "options"]))]
    field: Option<DraftField>,
    /// For edit and suggest: the passage to replace, which must occur exactly once; empty for an empty field
    old: Option<String>,
    /// The text of the draft, of the replacement or of the comment; for set_method, a method like plurality
    text: Option<String>,
    /// For suggest: your reason
    note: Option<String>,
    /// The suggestion to accept or reject, or the comment to answer
    item: Option<String>,
    /// For submit: the `version` that you have read
    version: Option<String>,
}

/// A request to shared state.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct SharedAction {
    /// `add` is for counters and sets, `remove` for sets, and `set` for registers
    #[schemars(extend("enum" = ["list", "get", "add", "remove", "set"]))]
    action: String,
    /// The object's name
    name: Option<String>,
    /// The whole number, the item, or the register's JSON value as text
    value: Option<String>,
    /// For add: creates the object if it does not exist, as a g_counter, pn_counter or or_set
    #[serde(rename = "type")]
    #[schemars(with = "Option<String>")]
    kind: Option<SharedType>,
}

fn needed<'a>(name: &str, value: Option<&'a String>) -> Result<&'a str, AgentError> {
    let missing = || wrong(format_args!("this action needs `{name}`"));
    value.map(String::as_str).ok_or_else(missing)
}

fn unknown(action: &str) -> AgentError {
    wrong(format_args!("there is no action `{action}`"))
}

impl DraftLookup {
    pub(super) async fn read(self, drafts: DraftClient<'_>) -> Result<Value, AgentError> {
        let Some(id) = self.id else {
            return Ok(json!({"drafts": drafts.list().await?}));
        };
        match id.parse() {
            Ok(proposal) => Ok(drafts.thread(proposal).await?.raw.read()?),
            Err(_) => Ok(view(&drafts.read(&id).await?.value)),
        }
    }
}

/// Models cannot count characters, so they get words instead of positions.
fn view(draft: &Draft) -> Value {
    let comment = |it: &Comment| {
        let about = it.passage.map(|passage| {
            let len = passage.end.saturating_sub(passage.start);
            draft.passage(passage.field, passage.start, len)
        });
        filled(json!({"id": it.id, "author": it.author, "text": it.text, "about": about, "reply_to": it.reply_to}))
    };
    let suggestion = |it: &Suggestion| {
        let changes = it.splices.iter().map(|splice| {
            let old = draft.passage(it.field, splice.at, splice.delete);
            json!({"old": old, "new": splice.insert})
        });
        filled(json!({
            "id": it.id,
            "author": it.author,
            "status": it.status,
            "field": it.field,
            "note": it.note,
            "changes": changes.collect::<Vec<_>>(),
        }))
    };
    Value::Object(filled(json!({
        "id": draft.id,
        "version": draft.version,
        "owner": draft.owner,
        "editors": draft.editors,
        "title": draft.title,
        "text": draft.text,
        "options": draft.options,
        "method": draft.method,
        "period_s": draft.period_s,
        "supporters": draft.supporters,
        "comments": draft.comments.iter().map(comment).collect::<Vec<_>>(),
        "suggestions": draft.suggestions.iter().map(suggestion).collect::<Vec<_>>(),
        "submission": draft.submission,
        "may": draft.may,
    })))
}

impl DraftAction {
    pub(super) async fn carry_out(self, client: &Client, drafts: DraftClient<'_>) -> Result<Value, AgentError> {
        let id = || needed("id", self.id.as_ref());
        let text = || needed("text", self.text.as_ref()).map(str::to_owned);
        let item = || needed("item", self.item.as_ref());
        let answer = match self.action.as_str() {
            "create" => return Ok(view(&drafts.create(self.new_draft()?).await?.value)),
            "edit" => {
                let copies = drafts.edit(id()?, self.edit(None)?).await?.copies;
                return Ok(json!({"copies": copies}));
            }
            "suggest" => drafts.suggest(id()?, self.edit(self.note.clone())?).await?.raw,
            "comment" => {
                let comment = NewComment { text: text()?, reply_to: self.item.clone(), ..NewComment::default() };
                drafts.comment(id()?, comment).await?.raw
            }
            "accept" => drafts.accept(id()?, item()?).await?.raw,
            "reject" => drafts.reject(id()?, item()?).await?.raw,
            "support" => drafts.support(id()?, true).await?.raw,
            "withdraw_support" => drafts.support(id()?, false).await?.raw,
            "set_method" => {
                let change = SettingsRequest { method: Some(text()?), period_s: None };
                drafts.change_settings(id()?, &change).await?.raw
            }
            "submit" => {
                let draft = drafts.read(id()?).await?;
                check_draft(&draft, Some(needed("version", self.version.as_ref())?))?;
                let choices = ProposalDraft { opens_at_once: true, ..ProposalDraft::default() };
                let document = document_of_draft(client, &draft, choices).await?;
                drafts.submit(&draft, &document).await?.raw
            }
            action => return Err(unknown(action)),
        };
        Ok(answer.read()?)
    }

    fn new_draft(&self) -> Result<NewDraft, AgentError> {
        let editors = self.editors.iter().map(|id| id.parse());
        Ok(NewDraft {
            title: needed("title", self.title.as_ref())?.to_owned(),
            text: self.text.clone().unwrap_or_default(),
            editors: editors.collect::<Result<_, _>>().map_err(wrong)?,
            ..NewDraft::default()
        })
    }

    fn edit(&self, note: Option<String>) -> Result<EditRequest, AgentError> {
        Ok(EditRequest {
            id: None,
            base: None,
            field: self.field.unwrap_or(DraftField::Text),
            splices: None,
            old: Some(self.old.clone().unwrap_or_default()),
            new: Some(needed("text", self.text.as_ref())?.to_owned()),
            note,
        })
    }
}

impl SharedAction {
    pub(super) async fn carry_out(self, drafts: DraftClient<'_>) -> Result<Value, AgentError> {
        let name = || needed("name", self.name.as_ref());
        let value = || needed("value", self.value.as_ref());
        let change = match self.action.as_str() {
            "list" => return Ok(json!({"objects": drafts.list_shared().await?})),
            "get" => return Ok(drafts.read_shared(name()?).await?.raw.read()?),
            "add" => shared::addition(drafts, name()?, value()?, self.kind).await?,
            "remove" => SharedChangeRequest { remove: Some(value()?.to_owned()), ..SharedChangeRequest::default() },
            "set" => shared::assignment(value()?),
            action => return Err(unknown(action)),
        };
        Ok(drafts.change_shared(name()?, change).await?.raw.read()?)
    }
}
