//! Joining with an invitation, and the keys of a member.

use askama::Template;
use serde::Deserialize;

use crate::api::{Api, ApiError, read_if_visible, segment};
use crate::page::{HtmlPage, Shell};
use crate::request::BrowserRequest;
use crate::scripts::Script;

#[derive(Template)]
#[template(path = "join.html")]
struct JoinPage {
    shell: Shell,
    /// The registrar's address.
    registrar: String,
}

#[derive(Template)]
#[template(path = "keys.html")]
struct KeysPage {
    shell: Shell,
    registrar: String,
    member: Option<KeyOwner>,
    kids: Vec<String>,
}

#[derive(Deserialize)]
struct KeyOwner {
    agent_id: String,
    name: String,
    kid: String,
    #[serde(default)]
    more_kids: Vec<String>,
}

/// The page to which the registrar sends people who open an invitation.
pub(super) fn join(shell: Shell, request: &BrowserRequest<'_>) -> HtmlPage {
    let registrar = RegistrarAddress::named(request);
    let page = JoinPage {
        shell,
        registrar: registrar.address,
    };
    HtmlPage::render(200, &page, Script::Joining, registrar.origin.as_deref())
}

/// The registrar that the address of a page names. A node does not know it.
#[derive(Default)]
struct RegistrarAddress {
    address: String,
    origin: Option<String>,
}

impl RegistrarAddress {
    fn named(request: &BrowserRequest<'_>) -> Self {
        let address = request.parameter("registrar").unwrap_or_default();
        match origin(&address) {
            None => Self::default(),
            origin => Self {
                address: address.trim_end_matches('/').to_owned(),
                origin,
            },
        }
    }
}

/// Returns the origin of a web address, like `https://join.example.org`. Its characters cannot end a directive of the
/// content security policy.
fn origin(address: &str) -> Option<String> {
    let (scheme, rest) = address.split_once("://")?;
    let host = rest.split(['/', '?', '#']).next()?;
    let is_host = |char: char| char.is_ascii_alphanumeric() || ".-:[]".contains(char);
    let is_valid =
        ["http", "https"].contains(&scheme) && !host.is_empty() && host.chars().all(is_host);
    is_valid.then(|| format!("{scheme}://{host}"))
}

pub(super) async fn keys(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let registrar = RegistrarAddress::named(request);
    let member: Option<KeyOwner> = match &shell.reader {
        Some(reader) => read_if_visible(api, &format!("/agents/{}", segment(reader))).await?,
        None => None,
    };
    let kids = member.iter().flat_map(|member| {
        let more = member.more_kids.iter();
        std::iter::once(&member.kid).chain(more).cloned()
    });
    let page = KeysPage {
        registrar: registrar.address,
        kids: kids.collect(),
        member,
        shell,
    };
    Ok(HtmlPage::render(
        200,
        &page,
        Script::Keys,
        registrar.origin.as_deref(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_web_addresses_have_an_origin() {
        for (address, expected) in [
            (
                "https://join.example.org/aegis",
                Some("https://join.example.org"),
            ),
            ("http://127.0.0.1:8010", Some("http://127.0.0.1:8010")),
            ("https://x; script-src *", None),
            ("javascript:alert(1)", None),
            ("https://", None),
        ] {
            assert_eq!(origin(address).as_deref(), expected, "{address}");
        }
    }
}
