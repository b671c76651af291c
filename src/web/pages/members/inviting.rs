//! Inviting people, and helping a member who has lost their device. The scripts of these pages ask the registrar, so a
//! node never sees a link or a list.

use aegis_answers::invitations::{self, InvitationEntry, InvitationState};
use aegis_ledger::Role;
use askama::Template;

use super::member::ShownMember;
use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::page::{HtmlPage, Shell};
use crate::pages::joining::RegistrarAddress;
use crate::people::{Names, Person};
use crate::request::BrowserRequest;
use crate::scripts::Script;

#[derive(Template)]
#[template(path = "invite.html")]
struct InvitePage<'a> {
    shell: Shell,
    registrar: &'a str,
}

pub(super) fn page(shell: Shell, request: &BrowserRequest<'_>) -> HtmlPage {
    let RegistrarAddress { address, origin } = RegistrarAddress::named(request);
    let page = InvitePage {
        shell,
        registrar: &address,
    };
    HtmlPage::render(200, &page, Script::Inviting, origin.as_deref())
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

/// Who invited a member, and who asked for new keys for it.
#[derive(Default)]
pub(super) struct InvitationHistory {
    /// `None` if the member has joined without a recorded invitation.
    pub(super) inviter: Option<Inviter>,
    pub(super) new_keys: Vec<RequestedKey>,
}

pub(super) enum Inviter {
    Operator,
    Member(Person),
}

pub(super) struct RequestedKey {
    pub(super) asker: Person,
    pub(super) at: Moment,
    pub(super) outcome: &'static str,
}

impl InvitationHistory {
    pub(super) async fn read(api: &dyn Api, id: &str) -> Result<Self, ApiError> {
        let Some(found) = read_if_visible(api, invitations::READ.of(id)).await? else {
            return Ok(Self::default());
        };
        let askers = found.invitations.iter().flat_map(|entry| &entry.asked_by);
        let names = Names::read(api, askers).await?;
        let asker = |entry: &InvitationEntry| entry.asked_by.as_ref().map(|id| names.of(id));
        let new_keys = found.replacements().filter_map(|entry| {
            Some(RequestedKey {
                asker: asker(entry)?,
                at: entry.created_at.into(),
                outcome: match entry.state.known() {
                    Some(InvitationState::Open) => "It does not work yet.",
                    Some(InvitationState::Used) => "It was added.",
                    Some(InvitationState::Refused) => "The member refused it.",
                    Some(InvitationState::Expired | InvitationState::Revoked) => "It was not used.",
                    None => "",
                },
            })
        });
        let joined_with = found.joined_with();
        Ok(Self {
            new_keys: new_keys.collect(),
            inviter: joined_with
                .map(|entry| asker(entry).map_or(Inviter::Operator, Inviter::Member)),
        })
    }
}
