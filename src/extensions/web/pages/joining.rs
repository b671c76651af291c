//! Joining with an invitation or a recovery code, and the keys of a member.

use aegis_answers::agents::{self, Agent};
use aegis_language::{Text, t};
use askama::Template;

use crate::api::{Api, ApiError, read_if_visible};
use crate::page::HtmlPage;
use crate::replacement::Replacement;
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "join.html")]
struct JoinPage<'a> {
    shell: Shell,
    registrar: &'a RegistrarAddress,
    /// Whether the page asks for a recovery code instead of reading a link.
    recovers: bool,
}

#[derive(Template)]
#[template(path = "keys.html")]
struct KeysPage<'a> {
    shell: Shell,
    registrar: &'a RegistrarAddress,
    member: Option<Agent>,
}

#[derive(Template)]
#[template(path = "code.html")]
struct CodePage<'a> {
    shell: Shell,
    registrar: &'a RegistrarAddress,
    member: Option<Agent>,
}

/// The page to which the registrar sends people who open an invitation, and the one for using a recovery code.
pub(super) fn join(shell: Shell, request: &BrowserRequest<'_>) -> HtmlPage {
    let registrar = &RegistrarAddress::named(request);
    let page = JoinPage { shell, registrar, recovers: request.path == "recover" };
    HtmlPage::render(page.shell.language, 200, &page, Script::Joining, registrar.origin.as_deref())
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
            origin => Self { address: address.trim_end_matches('/').to_owned(), origin },
        }
    }

    /// The address of the page for using a recovery code.
    fn recovery_page(&self) -> String {
        let address = self.origin.as_ref().map(|_| self.address.as_str());
        link("/recover", &[("registrar", address)])
    }
}

/// Returns the origin of a web address, like `https://join.example.org`. Its characters cannot end a directive of the
/// content security policy.
fn origin(address: &str) -> Option<String> {
    let (scheme, rest) = address.split_once("://")?;
    let host = rest.split(['/', '?', '#']).next()?;
    let is_host = |char: char| char.is_ascii_alphanumeric() || ".-:[]".contains(char);
    let is_valid = ["http", "https"].contains(&scheme) && !host.is_empty() && host.chars().all(is_host);
    is_valid.then(|| format!("{scheme}://{host}"))
}

async fn read_member(api: &dyn Api, shell: &Shell) -> Result<Option<Agent>, ApiError> {
    match &shell.reader {
        Some(reader) => read_if_visible(api, agents::READ.of(reader)).await,
        None => Ok(None),
    }
}

pub(super) async fn keys(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let registrar = &RegistrarAddress::named(request);
    let member = read_member(api, &shell).await?;
    // The node has caught up by now, so a replacement that was refused a moment ago is gone.
    shell.replacement = Replacement::read(api, request.reader).await?;
    // `aegis ui` signs with a key file, so the keys of the browser do not matter there.
    let script = if shell.signs { Script::Reading } else { Script::Keys };
    let page = KeysPage { member, registrar, shell };
    let origin = registrar.origin.as_deref();
    Ok(HtmlPage::render(page.shell.language, 200, &page, script, origin))
}

/// The page that makes and shows a recovery code.
pub(super) async fn code(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let registrar = &RegistrarAddress::named(request);
    let page = CodePage { member: read_member(api, &shell).await?, registrar, shell };
    let origin = registrar.origin.as_deref();
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::RecoveryCode, origin))
}

/// Stands for the name of a device, until a script fills it in.
fn unnamed_device() -> Text {
    t!("joining-key").within("b", &[("data-fill", "device"), ("dir", "auto")])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_web_addresses_have_an_origin() {
        for (address, expected) in [
            ("https://join.example.org/aegis", Some("https://join.example.org")),
            ("http://127.0.0.1:8010", Some("http://127.0.0.1:8010")),
            ("https://x; script-src *", None),
            ("javascript:alert(1)", None),
            ("https://", None),
        ] {
            assert_eq!(origin(address).as_deref(), expected, "{address}");
        }
    }
}
