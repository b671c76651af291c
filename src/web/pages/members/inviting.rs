//! Inviting people, and helping a member who has lost their device. The scripts of these pages ask the registrar, so a
//! node never sees a link or a list.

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
    about_weights: Option<String>,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let RegistrarAddress { address, origin } = RegistrarAddress::named(request);
    let page = InvitePage {
        about_weights: SpacePolicies::read(api, shell.space())
            .await?
            .about_weights(),
        shell,
        registrar: &address,
    };
    Ok(HtmlPage::render(
        200,
        &page,
        Script::Inviting,
        origin.as_deref(),
    ))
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
    let page = NewKeyPage {
        shell,
        registrar: &address,
        member,
    };
    Ok(HtmlPage::render(
        200,
        &page,
        Script::Inviting,
        origin.as_deref(),
    ))
}
