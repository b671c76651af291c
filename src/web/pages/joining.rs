//! Joining with an invitation, and the keys of a member.

use aegis_answers::agents::{self, Agent};
use aegis_crypto::Kid;
use askama::Template;

use crate::api::{Api, ApiError, read_if_visible};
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
    member: Option<Agent>,
    kids: Vec<Kid>,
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
pub(super) struct RegistrarAddress {
    pub(super) address: String,
    pub(super) origin: Option<String>,
}

impl RegistrarAddress {
    pub(super) fn named(request: &BrowserRequest<'_>) -> Self {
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
    let member = match &shell.reader {
        Some(reader) => read_if_visible(api, agents::READ.of(reader)).await?,
        None => None,
    };
    let page = KeysPage {
        registrar: registrar.address,
        kids: member.iter().flat_map(Agent::kids).collect(),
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
