//! The form on which a draft's owner chooses its editors.

use aegis_answers::drafts::Draft;
use aegis_language::t;
use askama::Template;

use super::shown_title;
use crate::api::{Api, ApiError};
use crate::page::HtmlPage;
use crate::picker::{Picker, PickerField};
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

const EDITORS: PickerField = PickerField { name: "editor", legend: || t!("draft-editors"), is_multiple: true };

#[derive(Template)]
#[template(path = "draft-editors.html")]
struct EditorsPage {
    shell: Shell,
    draft: Draft,
    picker: Picker,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    draft: Draft,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let editors = draft.editors.iter().map(|id| (EDITORS.name, id.as_str()));
    let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(editors).finish();
    let picker = Picker::read(api, &shell, EDITORS, &format!("{form}&{}", request.query)).await?;
    let page = EditorsPage { picker: picker.without(draft.owner.as_str()), draft, shell };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Discussing, None))
}
