//! The pages on which members write a proposal together. They open on a node without a majority too.
//!
//! A page only reads. Its script sends each change with the draft pass, and then asks for the page's parts again.

mod editors;
mod kept;
mod list;
mod page;

use aegis_language::{Text, ToText, t};
use askama::Template;

use super::proposing::from_draft::read_draft;
use crate::api::{Api, ApiError};
use crate::page::HtmlPage;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;
pub(super) use list::RecentDrafts;

/// The status of the API's answer about a deleted draft.
const GONE: u16 = 410;

#[derive(Template)]
#[template(path = "draft-deleted.html")]
struct DeletedDraftPage {
    shell: Shell,
}

/// Renders the page at a path that begins with `drafts`.
pub(super) async fn respond(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let mut parts = request.path.splitn(3, '/').skip(1);
    let Some(id) = parts.next() else {
        return list::page(api, shell, request).await;
    };
    let draft = match read_draft(api, &shell, id).await {
        Err(error) if error.status == GONE => {
            let page = DeletedDraftPage { shell };
            return Ok(HtmlPage::render(page.shell.language, GONE, &page, Script::Drafting, None));
        }
        draft => draft?,
    };
    match parts.next() {
        None => page::page(api, shell, draft, request).await,
        Some("editors") => editors::page(api, shell, draft, request).await,
        Some("kept") => kept::page(api, shell, draft, request).await,
        Some(_) => Err(ApiError::hidden()),
    }
}

/// A draft needs no title until it is submitted.
fn shown_title(title: &str) -> Text {
    match title.trim() {
        "" => t!("draft-untitled-draft"),
        title => title.to_text().within("bdi", &[("translate", "no")]),
    }
}

fn comment_count(count: usize) -> Text {
    t!("draft-comment-comments", count)
}

fn suggestion_count(count: usize) -> Text {
    t!("draft-open-suggestion-open-suggestions", count)
}
