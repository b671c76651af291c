//! A draft: the form of a proposal, with suggestions, comments and supporters.

use aegis_answers::drafts::{self, Draft, SuggestionStatus};
use aegis_language::Text;
use aegis_ledger::AgentId;
use askama::Template;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde_json::json;

use super::{comment_count, shown_title, suggestion_count};
use crate::api::{Api, ApiError};
use crate::page::HtmlPage;
use crate::pages::markdown::Description;
use crate::pages::notes::{self, Note, NoteList, Supporters};
use crate::pages::proposing::choices::{self, KINDS, UNTIL};
use crate::pages::proposing::{ProposalFields, from_draft};
use crate::people::{Names, Person};
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "draft.html")]
struct DraftPage {
    shell: Shell,
    draft: Draft,
    fields: ProposalFields,
    preview: Description,
    owner: Person,
    editors: Vec<Person>,
    expires_on: Option<Date>,
    /// `None` during a hidden or secret vote.
    supporters: Option<Supporters>,
    supports: bool,
    can_take_over: bool,
    open_suggestions: NoteList,
    decided_suggestions: NoteList,
    comments: NoteList,
}

/// A choice for a setting.
struct SettingChoice {
    value: String,
    words: Text,
    is_chosen: bool,
    /// The body of the request that chooses it.
    body: String,
}

impl DraftPage {
    fn title(&self) -> Text {
        shown_title(&self.draft.title)
    }

    /// The words of the link to the comments, which a narrow screen shows below the form.
    fn discussion(&self) -> Text {
        let open = self.open_suggestions.notes.len();
        Text::series([(open > 0).then(|| suggestion_count(open)), Some(comment_count(self.draft.comments.len()))])
    }

    fn kinds(&self) -> Vec<SettingChoice> {
        let kinds = KINDS.iter().map(|(kind, words)| SettingChoice {
            value: (*kind).to_owned(),
            words: words(),
            is_chosen: *kind == self.fields.kind(),
            body: json!({"method": from_draft::method_of(kind)}).to_string(),
        });
        kinds.collect()
    }

    fn periods(&self) -> Vec<SettingChoice> {
        let periods = choices::periods(self.draft.period_s).into_iter().filter(|(value, _)| value != UNTIL);
        let periods = periods.map(|(value, words)| SettingChoice {
            is_chosen: value == self.fields.period(),
            body: json!({"period_s": value.parse::<u64>().ok()}).to_string(),
            value,
            words,
        });
        periods.collect()
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    draft: Draft,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let comments = draft.comments.iter().map(|comment| &comment.author);
    let suggestions = draft.suggestions.iter().map(|it| &it.author);
    let people = [&draft.owner].into_iter().chain(&draft.editors);
    let people: Vec<&AgentId> = people.chain(comments).chain(suggestions).collect();
    let names = Names::read(api, people).await?;
    let is_reader = |id: &AgentId| shell.reader.as_deref() == Some(id.as_str());
    let list = |notes: Vec<Note>| NoteList {
        subject: draft.id.clone(),
        add: drafts::COMMENT,
        delete: drafts::DELETE_COMMENT,
        reader: notes::writer(&shell),
        can_reply: draft.may.comment,
        can_decide: draft.may.edit,
        can_delete_all: draft.may.delete,
        notes,
    };
    let (suggestions, comments): (Vec<_>, Vec<_>) =
        Note::of_draft(&draft, &names).into_iter().partition(|note| note.suggestion.is_some());
    let (open, decided) = suggestions.into_iter().partition(|note| note.has_status(SuggestionStatus::Open));
    let mut fields = ProposalFields::parse("", TimeZone::UTC);
    from_draft::fill(&mut fields, &draft);
    let page = DraftPage {
        preview: Description::new("", &draft.text),
        owner: names.of(&draft.owner),
        can_take_over: draft.may.comment && draft.may.delete && !names.may_vote(&draft.owner),
        editors: draft.editors.iter().map(|id| names.of(id)).collect(),
        expires_on: draft.expiry().map(|at| TimeZone::UTC.to_datetime(at).date()),
        supporters: Supporters::read(api, draft.supporters.as_deref()).await?,
        supports: draft.supporters.iter().flatten().any(is_reader),
        open_suggestions: list(open),
        decided_suggestions: list(decided),
        comments: list(comments),
        fields,
        draft,
        shell,
    };
    let script = if page.shell.signs { Script::Reading } else { Script::Drafting };
    Ok(HtmlPage::render(request.language, 200, &page, script, None))
}
