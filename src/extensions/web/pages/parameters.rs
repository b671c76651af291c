//! The page with a space's parameters, or with the history of one.

use aegis_answers::parameters::{self, Parameter};
use askama::Template;

use super::decisions::listed_space;
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "parameters.html")]
struct ParametersPage {
    shell: Shell,
    /// The parameter whose history is shown.
    name: Option<String>,
    /// Each with the address of its history, and its time.
    rows: Vec<(Parameter, String, Moment)>,
    next: Option<String>,
}

pub(super) async fn page(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let space = listed_space(api, &mut shell, request).await?;
    let (name, cursor) = (request.parameter("name"), request.parameter("cursor"));
    let (listed, next) = if let Some(name) = &name {
        let target =
            parameters::HISTORY.of(name).with("space", space.as_deref().unwrap_or(aegis_ledger::DEFAULT_SPACE));
        let page = read(api, target.with_some("cursor", cursor)).await?;
        (page.versions, page.next_cursor)
    } else {
        let target = aegis_answers::governance::PARAMETERS.target().with_some("space", space.as_ref());
        let page = read(api, target.with_some("cursor", cursor)).await?;
        (page.parameters, page.next_cursor)
    };
    let address = |name: Option<&str>, cursor: Option<&str>| {
        link("/parameters", &[("space", space.as_deref()), ("name", name), ("cursor", cursor)])
    };
    let row = |parameter: Parameter| {
        let (history, since) = (address(Some(parameter.name.as_str()), None), parameter.since.into());
        (parameter, history, since)
    };
    let next = next.map(|cursor| address(name.as_deref(), Some(&cursor)));
    let page = ParametersPage { rows: listed.into_iter().map(row).collect(), shell, name, next };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}
