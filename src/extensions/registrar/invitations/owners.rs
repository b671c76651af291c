//! The routes with which owners and managers look after the invitations of their space.
//!
//! The ledger decides what they may ask for. The checks here protect what only the registrar has: names and links.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::agents::Agent;
use aegis_answers::invitations::{self, InvitationEntry, InvitationState};
use aegis_answers::spaces::Space;
use aegis_client::Client;
use aegis_crypto::claims::AgentType;
use aegis_language::{Text, t};
use aegis_ledger::{AgentId, InvitationPurpose, KEYS_MAX, Role};
use axum::Json;
use axum::extract::State;
use http::StatusCode;
use serde::{Deserialize, Serialize};

use crate::invitation::Invitation;
use crate::invitations::roster::{may_invite, state_now};
use crate::inviter::Inviter;
use crate::keys::replacement::REPLACEMENT_FOR;
use crate::refusal::{JoinRefusal, refusal};
use crate::server::RegistrarServer;
use crate::signed::Signed;

/// The lifetime of an invitation by an owner or a manager.
pub(crate) const INVITED_FOR: Duration = Duration::from_secs(14 * 86_400);

/// An owner or a manager of a space other than `default`.
pub(crate) struct SpaceManager {
    pub(crate) agent: Agent,
    pub(crate) space: Space,
    /// A client that reads only this space.
    client: Client,
}

fn forbidden(detail: Text) -> JoinRefusal {
    refusal(StatusCode::FORBIDDEN, "forbidden", detail)
}

fn not_an_owner() -> JoinRefusal {
    forbidden(t!("registrar-only-owners-can"))
}

fn conflict(detail: Text) -> JoinRefusal {
    refusal(StatusCode::CONFLICT, "refused", detail)
}

fn unknown() -> JoinRefusal {
    let detail = t!("registrar-nobody-id-invited");
    refusal(StatusCode::NOT_FOUND, "unknown_agent", detail)
}

impl SpaceManager {
    pub(crate) async fn of(registrar: &RegistrarServer, agent: Agent) -> Result<Self, JoinRefusal> {
        if !may_invite(&agent) {
            return Err(forbidden(t!("registrar-only-owners-managers")));
        }
        let space = registrar.space_of(&agent.agent_id).await?;
        let space = space.ok_or_else(|| forbidden(t!("registrar-only-operator-invites")))?;
        let client = registrar.client.in_space(&space.space);
        Ok(Self { agent, space, client })
    }

    pub(crate) fn inviter<'a>(&'a self, registrar: &'a RegistrarServer) -> Inviter<'a> {
        Inviter { client: &self.client, asker: Some(&self.agent.agent_id), ..registrar.inviter() }
    }

    fn check_is_here(&self, id: &AgentId) -> Result<(), JoinRefusal> {
        if id.space().is_some_and(|space| space == self.space.id) { Ok(()) } else { Err(unknown()) }
    }

    /// The latest invitation of somebody in this space. Fails unless this manager could have asked for it.
    async fn latest_of(&self, id: &AgentId) -> Result<InvitationEntry, JoinRefusal> {
        self.check_is_here(id)?;
        let recorded = self.client.invitations_of(id).await?;
        let latest = recorded.and_then(|mut recorded| recorded.invitations.pop()).ok_or_else(unknown)?;
        if latest.role != Role::Member {
            return Err(forbidden(t!("registrar-only-operator-can")));
        }
        let is_plain = latest.weight == 1 && latest.purpose == InvitationPurpose::Join;
        if is_plain || self.agent.has_role(Role::Owner) { Ok(latest) } else { Err(not_an_owner()) }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct InviteePageRequest {
    cursor: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct InviteePage {
    invitations: Vec<LatestInvitation>,
    next_cursor: Option<String>,
}

#[derive(Serialize)]
struct LatestInvitation {
    agent_id: AgentId,
    /// `None` if another registrar has made the invitation.
    name: Option<String>,
    #[serde(flatten)]
    entry: InvitationEntry,
    /// Only for whoever asked for the invitation, and only while it is open.
    link: Option<String>,
}

/// Lists the latest invitation of each person in the space.
pub(crate) async fn list(
    State(registrar): State<Arc<RegistrarServer>>,
    Signed { member, body }: Signed<InviteePageRequest>,
) -> Result<Json<InviteePage>, JoinRefusal> {
    let manager = SpaceManager::of(&registrar, member).await?;
    let inviter = manager.inviter(&registrar);
    let page = invitations::LIST.target().largest_pages().with_some("cursor", body.cursor);
    let page = manager.client.read(&page).await?.value;
    let invitees = inviter.invitees(Some(&manager.space.id)).await?;
    let latest = page.agents.iter().filter_map(|recorded| recorded.invitations.last());
    let open = latest.filter(|entry| entry.state == InvitationState::Open);
    let askers: BTreeSet<_> = open.filter_map(|entry| entry.asked_by.clone()).collect();
    let mut managers = BTreeSet::new();
    for asker in askers {
        if registrar.registered(&asker).await?.is_some_and(|it| may_invite(&it.into_agent())) {
            managers.insert(asker);
        }
    }
    let invitations = page.agents.into_iter().filter_map(|mut recorded| {
        let (id, mut entry) = (recorded.agent_id, recorded.invitations.pop()?);
        entry.state = state_now(&entry, &managers);
        let invitee = invitees.get(&id);
        Some(LatestInvitation {
            name: invitee.map(|invitee| invitee.name.clone()),
            link: invitee.and_then(|invitee| inviter.open_link(&id, invitee, &entry)),
            agent_id: id,
            entry,
        })
    });
    let mut invitations: Vec<_> = invitations.collect();
    invitations.sort_by_cached_key(|latest| latest.name.as_deref().map(str::to_lowercase));
    Ok(Json(InviteePage { invitations, next_cursor: page.next_cursor }))
}

/// A request or an answer that is about one person.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AboutPerson {
    agent_id: AgentId,
}

#[derive(Serialize)]
pub(crate) struct NewLink {
    agent_id: AgentId,
    link: String,
}

/// Makes a new link for somebody who has not joined. The earlier one ends.
pub(crate) async fn renew(
    State(registrar): State<Arc<RegistrarServer>>,
    Signed { member, body }: Signed<AboutPerson>,
) -> Result<Json<NewLink>, JoinRefusal> {
    let (manager, agent_id) = (SpaceManager::of(&registrar, member).await?, body.agent_id);
    let _turn = registrar.busy_spaces.enter(&manager.space.id)?;
    let latest = manager.latest_of(&agent_id).await?;
    if registrar.registered(&agent_id).await?.is_some() {
        return Err(conflict(t!("registrar-person-joined-already")));
    }
    let inviter = manager.inviter(&registrar);
    let invitee = inviter.invitees(Some(&manager.space.id)).await?.remove(&agent_id);
    let invitee = invitee.filter(|invitee| invitee.r#type == AgentType::Human);
    let invitee = invitee.ok_or_else(|| conflict(t!("registrar-only-whoever-made")))?;
    let (cluster_id, id) = (registrar.cluster_id, agent_id.clone());
    let invitation = Invitation {
        weight: latest.weight,
        ..Invitation::new(cluster_id, id, invitee.name, invitee.r#type, INVITED_FOR)
    };
    let link = inviter.invite(invitation, Role::Member).await?;
    registrar.mail.withdraw_invitation(&agent_id)?;
    Ok(Json(NewLink { agent_id, link }))
}

pub(crate) async fn revoke(
    State(registrar): State<Arc<RegistrarServer>>,
    Signed { member, body }: Signed<AboutPerson>,
) -> Result<Json<AboutPerson>, JoinRefusal> {
    let manager = SpaceManager::of(&registrar, member).await?;
    let latest = manager.latest_of(&body.agent_id).await?;
    match latest.state.known() {
        Some(InvitationState::Used) => {
            return Err(conflict(t!("registrar-invitation-already-been-used")));
        }
        Some(InvitationState::Revoked | InvitationState::Refused) => {}
        // Otherwise one owner could keep another from getting a key.
        _ if latest.purpose == InvitationPurpose::Key && latest.asked_by.is_none() => {
            return Err(forbidden(t!("registrar-only-operator-can-revoke")));
        }
        _ => registrar.inviter().revoke(body.agent_id.clone()).await?,
    }
    registrar.mail.withdraw_invitation(&body.agent_id)?;
    Ok(Json(body))
}

/// Makes a link for a member who has lost their only device.
pub(crate) async fn replace_key(
    State(registrar): State<Arc<RegistrarServer>>,
    Signed { member, body }: Signed<AboutPerson>,
) -> Result<Json<NewLink>, JoinRefusal> {
    let (manager, agent_id) = (SpaceManager::of(&registrar, member).await?, body.agent_id);
    if !manager.agent.has_role(Role::Owner) {
        return Err(not_an_owner());
    }
    manager.check_is_here(&agent_id)?;
    let registered = registrar.registered(&agent_id).await?.ok_or_else(unknown)?;
    let invitation = Invitation {
        asked_by: Some(manager.agent.agent_id.clone()),
        ..registered.invitation(registrar.cluster_id, REPLACEMENT_FOR)?
    };
    // Otherwise the member would learn this only after the two days.
    if registered.into_agent().kids().count() >= KEYS_MAX {
        return Err(conflict(t!("registrar-member-key-keys", max = KEYS_MAX)));
    }
    let link = manager.inviter(&registrar).invite(invitation, Role::Member).await?;
    Ok(Json(NewLink { agent_id, link }))
}
