//! The page on which owners change the look and the name of their space.

use aegis_answers::looks::{self, Look};
use aegis_ledger::{FOOTER_CHARS_MAX, LOGO_BYTES_MAX, LOGO_PIXELS_MAX, LOOK_TITLE_CHARS_MAX, Role};
use askama::Template;

use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "look.html")]
struct LookPage {
    shell: Shell,
    /// The look of the reader's space. `None` if the reader owns none.
    own: Option<Look>,
    is_saved: bool,
}

pub(super) async fn page(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let mut own = None;
    let space = shell.space().filter(|_| shell.has_role(Role::Owner));
    if let Some(space) = space.map(|space| space.id.clone()) {
        // An owner has to see a change at once, even if another node has made it.
        let looks = read(api, looks::READ.of(&space)).await?;
        own.clone_from(&looks.space);
        shell.set_look(Some(&space), looks);
    }
    let status = if own.is_some() { 200 } else { 403 };
    let page = LookPage { is_saved: request.parameter("saved").is_some(), shell, own };
    Ok(HtmlPage::render(page.shell.language, status, &page, Script::Look, None))
}
