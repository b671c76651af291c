//! Inviting people, and helping a member who has lost their device. The scripts of these pages ask the registrar, so a
//! node never sees a link or a list.

use aegis_language::{Text, t};
use aegis_ledger::Role;
use askama::Template;

use super::member::ShownMember;
use crate::api::{Api, ApiError};
use crate::page::HtmlPage;
use crate::pages::joining::RegistrarAddress;
use crate::policies::SpacePolicies;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "invite.html")]
struct InvitePage<'a> {
    shell: Shell,
    registrar: &'a str,
    about_weights: Option<Text>,
}

pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let RegistrarAddress { address, origin } = RegistrarAddress::named(request);
    let page = InvitePage {
        about_weights: SpacePolicies::read(api, shell.space()).await?.about_weights(),
        shell,
        registrar: &address,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Inviting, origin.as_deref()))
}

#[derive(Template)]
#[template(path = "new-key.html")]
struct NewKeyPage<'a> {
    shell: Shell,
    registrar: &'a str,
    member: ShownMember,
}

pub(super) async fn new_key(
    api: &dyn Api,
    shell: Shell,
    id: &str,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let member = ShownMember::read(api, &shell, id).await?;
    if !member.allows(Role::Owner) || member.agent.role == Role::Owner {
        return super::member::page(api, shell, id).await;
    }
    let RegistrarAddress { address, origin } = RegistrarAddress::named(request);
    let page = NewKeyPage { shell, registrar: &address, member };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Inviting, origin.as_deref()))
}

/// Stands for the name of whoever has asked for a link, until a script fills it in.
fn asker() -> Text {
    t!("inviting-operator").within("bdi", &[("translate", "no"), ("data-fill", "asker")])
}

/// Returns the message for an invited person. A script fills in the words in braces.
fn invitation(group: &str) -> Text {
    let [name, until, link] = ["{name}", "{until}", "{link}"];
    t!("invite-message", name, group, until, link)
}

/// Like [`invitation`], for a member who gets a new key.
fn replacement(group: &str) -> Text {
    let [name, link] = ["{name}", "{link}"];
    t!("keys-replacement-message", name, group, link)
}
