//! The copies that editors have kept of a draft's texts.

use aegis_answers::drafts::{self, Draft, KeptCopy};
use aegis_ledger::AgentId;
use askama::Template;
use serde_json::{Value, json};

use super::shown_title;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::notes::{self, deletion};
use crate::people::Names;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "draft-kept.html")]
struct KeptPage {
    shell: Shell,
    draft: Draft,
    /// The copies, newest first.
    copies: Vec<KeptCopy>,
    names: Names,
    /// The id of the copy whose texts the page shows.
    shown: Option<String>,
}

impl KeptPage {
    /// Returns the edits that put a copy's texts back, or `None` if the draft has them.
    fn restoring(&self, copy: &KeptCopy) -> Option<String> {
        let draft = &self.draft;
        let texts = [
            ("title", &draft.title, &copy.title),
            ("text", &draft.text, &copy.text),
            ("options", &draft.options, &copy.options),
        ];
        let changed = texts.into_iter().filter(|(_, old, new)| old != new);
        let edits = changed.map(
            |(field, old, new)| json!({"id": null, "base": draft.version, "field": field, "old": old, "new": new}),
        );
        let edits: Vec<_> = edits.collect();
        (!edits.is_empty()).then(|| Value::from(edits).to_string())
    }

    fn can_delete(&self, copy: &KeptCopy) -> bool {
        self.draft.may.delete || notes::writer(&self.shell).as_deref() == Some(copy.author.as_str())
    }
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    draft: Draft,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let mut copies = read(api, drafts::KEPT.of(&draft.id)).await?.kept;
    copies.reverse();
    let authors: Vec<&AgentId> = copies.iter().map(|copy| &copy.author).collect();
    let page =
        KeptPage { names: Names::read(api, authors).await?, shown: request.parameter("copy"), copies, draft, shell };
    Ok(HtmlPage::render(request.language, 200, &page, Script::Discussing, None))
}
