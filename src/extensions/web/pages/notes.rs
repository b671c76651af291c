//! Comments, suggestions and supporters, as the pages of drafts and questions show them. Nobody has signed them.

mod excerpt;

use std::collections::BTreeMap;

use aegis_answers::comments::{Comment, CommentSaved, DraftField};
use aegis_answers::drafts::{self, Draft, Suggestion, SuggestionStatus};
use aegis_answers::{ApiPath, Extensible, Target};
use aegis_ledger::AgentId;
use askama::Template;
use askama::filters::HtmlSafe;
use serde::de::DeserializeOwned;
use serde_json::json;

use super::text::with_links;
use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::people::{Names, Person};
use crate::shell::Shell;
use excerpt::{ChangeExcerpt, quote};

/// The most supporters that are named.
const SUPPORTERS_NAMED: usize = 30;
/// The most changes that a suggestion shows one by one. With more, it shows everything between the first and the last.
const CHANGES_APART_MAX: usize = 10;

/// A comment or a suggestion.
pub(super) struct Note {
    id: String,
    pub(super) author: Person,
    at: Moment,
    pub(super) text: String,
    passage: Option<QuotedPassage>,
    pub(super) suggestion: Option<ShownSuggestion>,
    replies: Vec<Note>,
}

struct QuotedPassage {
    field: DraftField,
    start: usize,
    end: usize,
    /// Empty if the passage was deleted.
    words: String,
}

pub(super) struct ShownSuggestion {
    field: DraftField,
    status: Extensible<SuggestionStatus>,
    changes: Vec<ChangeExcerpt>,
}

/// A list of notes with the buttons that its reader may use.
#[derive(Template)]
#[template(path = "notes.html")]
pub(super) struct NoteList {
    /// The id of the draft or the proposal.
    pub(super) subject: String,
    pub(super) add: ApiPath<CommentSaved>,
    pub(super) delete: ApiPath<CommentSaved>,
    pub(super) reader: Option<String>,
    pub(super) can_reply: bool,
    pub(super) can_decide: bool,
    pub(super) can_delete_all: bool,
    pub(super) notes: Vec<Note>,
}

#[derive(Template)]
#[template(path = "supporters.html")]
pub(super) struct Supporters {
    pub(super) count: usize,
    named: Vec<Person>,
}

/// A template escapes its own values.
impl HtmlSafe for NoteList {}
impl HtmlSafe for Supporters {}

/// The texts of a draft as code points, which positions count.
struct DraftChars([Vec<char>; 3]);

impl DraftChars {
    fn of(&self, field: DraftField) -> &[char] {
        let [title, text, options] = &self.0;
        match field {
            DraftField::Title => title,
            DraftField::Text => text,
            DraftField::Options => options,
        }
    }
}

impl Note {
    /// The suggestions and the comments of a draft, each with its replies.
    pub(super) fn of_draft(draft: &Draft, names: &Names) -> Vec<Self> {
        let texts = [&draft.title, &draft.text, &draft.options];
        let texts = DraftChars(texts.map(|text| text.chars().collect()));
        let suggestions = draft.suggestions.iter().map(|it| (Self::of_suggestion(it, &texts, names), None));
        let comments = draft.comments.iter().map(|comment| {
            let mut note = Self::of_comment(comment, names);
            note.passage = comment.passage.map(|passage| {
                let (field, text) = (passage.field, texts.of(passage.field));
                QuotedPassage {
                    field,
                    start: passage.start,
                    end: passage.end,
                    words: quote(text, passage.start..passage.end),
                }
            });
            (note, comment.reply_to.clone())
        });
        with_replies(suggestions.chain(comments).collect())
    }

    /// The comments on a proposal, each with its replies.
    pub(super) fn of_thread(comments: &[Comment], names: &Names) -> Vec<Self> {
        let notes = comments.iter().map(|it| (Self::of_comment(it, names), it.reply_to.clone()));
        with_replies(notes.collect())
    }

    pub(super) fn of_comment(comment: &Comment, names: &Names) -> Self {
        Self {
            id: comment.id.clone(),
            author: names.of(&comment.author),
            at: comment.created_at.into(),
            text: comment.text.clone(),
            passage: None,
            suggestion: None,
            replies: Vec::new(),
        }
    }

    fn of_suggestion(suggestion: &Suggestion, texts: &DraftChars, names: &Names) -> Self {
        let (field, text) = (suggestion.field, texts.of(suggestion.field));
        let splices = &suggestion.splices;
        let together = if splices.len() > CHANGES_APART_MAX { splices.len() } else { 1 };
        let changes = splices.chunks(together);
        Self {
            id: suggestion.id.clone(),
            author: names.of(&suggestion.author),
            at: suggestion.created_at.into(),
            text: suggestion.note.clone(),
            passage: None,
            suggestion: Some(ShownSuggestion {
                field,
                status: suggestion.status.clone(),
                changes: changes.map(|it| ChangeExcerpt::new(text, it)).collect(),
            }),
            replies: Vec::new(),
        }
    }

    pub(super) fn has_status(&self, status: SuggestionStatus) -> bool {
        let suggestion = self.suggestion.as_ref();
        suggestion.is_some_and(|suggestion| suggestion.status.known() == Some(status))
    }

    fn choice(&self) -> String {
        json!({"suggestion": self.id}).to_string()
    }
}

/// Puts each reply below the note with which its conversation began. Each note comes with the id of the one that it answers.
/// A reply to a deleted note begins a conversation of its own.
fn with_replies(notes: Vec<(Note, Option<String>)>) -> Vec<Note> {
    let places: BTreeMap<&str, usize> = notes.iter().enumerate().map(|(at, (note, _))| (&*note.id, at)).collect();
    let parents = notes.iter().map(|(_, parent)| places.get(parent.as_deref()?));
    let parents: Vec<Option<usize>> = parents.map(Option::<&usize>::copied).collect();
    // A node's clock can put a reply before its parent, and a dishonest node can make a cycle.
    let first_of = |at: usize| {
        let chain = std::iter::successors(Some(at), |at| parents[*at]);
        let first = chain.take(parents.len()).last();
        first.filter(|it| parents[*it].is_none()).unwrap_or(at)
    };
    let mut conversations = BTreeMap::new();
    let mut replies = Vec::new();
    for (at, (note, _)) in notes.into_iter().enumerate() {
        match first_of(at) {
            first if first == at => drop(conversations.insert(at, note)),
            first => replies.push((first, note)),
        }
    }
    for (first, reply) in replies {
        conversations.entry(first).and_modify(|note: &mut Note| note.replies.push(reply));
    }
    conversations.into_values().collect()
}

impl NoteList {
    fn can_delete(&self, note: &Note) -> bool {
        self.can_delete_all || self.reader.as_ref() == Some(&note.author.id)
    }
}

impl Supporters {
    /// Returns `None` if the supporters are hidden.
    pub(super) async fn read(api: &dyn Api, ids: Option<&[AgentId]>) -> Result<Option<Self>, ApiError> {
        let Some(ids) = ids else {
            return Ok(None);
        };
        let named = &ids[..ids.len().min(SUPPORTERS_NAMED)];
        let names = Names::read(api, named).await?;
        let mut named: Vec<_> = named.iter().map(|id| names.of(id)).collect();
        named.sort();
        Ok(Some(Self { count: ids.len(), named }))
    }
}

/// Returns the name of a field in the form of a draft.
const fn name_of(field: DraftField) -> &'static str {
    match field {
        DraftField::Title => "title",
        DraftField::Text => "text",
        DraftField::Options => "options",
    }
}

/// The body of the request that deletes a note or a kept copy.
pub(super) fn deletion(id: &str) -> String {
    json!({"comment": id}).to_string()
}

/// The reader's id, if their browser can sign a draft pass.
pub(super) fn writer(shell: &Shell) -> Option<String> {
    shell.reader.clone().filter(|_| !shell.signs)
}

/// Reads drafts or comments for a page that is about something else. People must be able to vote whatever happens to drafts,
/// so a failure only leaves them out.
pub(super) async fn read_beside<A: DeserializeOwned>(api: &dyn Api, shell: &Shell, target: Target<A>) -> Option<A> {
    shell.member.as_ref()?;
    read_if_visible(api, target).await.unwrap_or_else(|error| {
        tracing::debug!(code = error.code, "a page leaves out drafts or comments");
        None
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn conversations(comments: &[(&str, Option<&str>)]) -> Vec<String> {
        let comments = comments.iter().map(|(id, reply_to)| {
            let comment = json!({
                "id": id, "author": "ann", "created_at": "2027-01-01T00:00:00.000Z", "text": "", "reply_to": reply_to,
            });
            serde_json::from_str(&comment.to_string()).unwrap()
        });
        let notes = Note::of_thread(&comments.collect::<Vec<_>>(), &Names::default());
        let ids = |note: &Note| {
            let all = [note].into_iter().chain(&note.replies);
            all.map(|note| note.id.as_str()).collect()
        };
        notes.iter().map(ids).collect()
    }

    #[test]
    fn every_comment_is_shown_once_whatever_it_answers() {
        let comments = [
            ("e", Some("b")),
            ("a", None),
            ("b", Some("a")),
            ("c", Some("deleted")),
            ("d", Some("c")),
            ("x", Some("y")),
            ("y", Some("x")),
        ];
        assert_eq!(conversations(&comments), ["aeb", "cd", "x", "y"]);
    }
}
