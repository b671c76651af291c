//! The page on which members enter, confirm and delete their mail address. Its script asks the registrar, so a node never
//! sees an address.

use askama::Template;

use super::joining::RegistrarAddress;
use crate::page::HtmlPage;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "mail.html")]
struct MailPage<'a> {
    shell: Shell,
    registrar: &'a str,
}

pub(super) fn page(shell: Shell, request: &BrowserRequest<'_>) -> HtmlPage {
    let RegistrarAddress { address, origin } = RegistrarAddress::named(request);
    let page = MailPage { shell, registrar: &address };
    HtmlPage::render(page.shell.language, 200, &page, Script::Mail, origin.as_deref())
}
