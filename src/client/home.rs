//! The space in which a client works, and the ids of its agents.

use aegis_answers::spaces::CallerSpace;
use aegis_ledger::{AgentId, DEFAULT_SPACE, Principal, SpaceId};
use uuid::Uuid;

use crate::error::ClientError;
use crate::nodes::Client;

/// Makes a random part of an id.
pub fn drawn() -> String {
    let drawn = Uuid::new_v4().simple().to_string();
    drawn.chars().take(16).collect()
}

/// Returns the id of the client's space, or `None` for the space `default`. It asks a node only if the client has the space's name.
pub async fn current(client: &Client) -> Result<Option<SpaceId>, ClientError> {
    match client.space() {
        None => Ok(None),
        Some(name) if name.as_str() == DEFAULT_SPACE => Ok(None),
        Some(name) if let Ok(id) = name.as_str().parse() => Ok(Some(id)),
        Some(name) => Ok(Some(client.space_named(name).await?.value.id)),
    }
}

/// Returns the space of an agent, or `None` for the space `default`. An id may look as if it began with a space's id,
/// so this asks the cluster whether the space exists.
pub async fn of_agent(client: &Client, agent: &AgentId) -> Result<Option<SpaceId>, ClientError> {
    let Some(id) = agent.space() else {
        return Ok(None);
    };
    let spaces = client.spaces().await?;
    let is_there = spaces.iter().any(|space| space.id == id);
    Ok(is_there.then_some(id))
}

/// Returns the space to which a proposal goes: that of its author, or else that of the client.
pub(crate) async fn of_author(client: &Client, author: Option<&AgentId>) -> Result<Option<SpaceId>, ClientError> {
    match author {
        Some(id) => of_agent(client, id).await,
        None => current(client).await,
    }
}

/// Like [`Client::caller`]. It never returns `None`.
pub async fn of_caller(client: &Client) -> Result<Option<CallerSpace>, ClientError> {
    client.caller().await.map(Some)
}

/// Makes the id of a new agent in the client's space. It begins with the space's id; the rest is random if no id is
/// given.
pub async fn new_id(client: &Client, given: Option<&AgentId>) -> Result<AgentId, ClientError> {
    let space = current(client).await?;
    let id = match (space, given) {
        (None, Some(id)) => return Ok(id.clone()),
        (None, None) => return Err(ClientError::NoAgentId),
        (Some(space), Some(id)) => format!("{space}.{id}"),
        (Some(space), None) => format!("{space}.{}", drawn()),
    };
    id.parse().map_err(ClientError::IdInSpace)
}

/// Says why an id that a file names is nobody who could ever answer. Returns `None` if it is somebody.
pub async fn why_absent(client: &Client, id: &AgentId) -> Result<Option<String>, ClientError> {
    match client.agent(id).await {
        Ok(agent) => Ok(agent.status.known().filter(|it| it.is_final()).map(|standing| format!("{id} is {standing}"))),
        Err(ClientError::Refused(problem)) => Ok(Some(problem.detail)),
        Err(error) => Err(error),
    }
}

/// Completes the id of an agent like [`agent`], if the user typed one.
pub async fn agent_if_any(client: &Client, id: Option<&AgentId>) -> Result<Option<AgentId>, ClientError> {
    match id {
        Some(id) => agent(client, id).await.map(Some),
        None => Ok(None),
    }
}

/// Completes the author in a filter like [`agent`]. The administrator is an author too, but has no id.
pub async fn author(client: &Client, typed: Option<&str>) -> Result<Option<String>, ClientError> {
    match typed.map(Principal::named) {
        Some(Ok(Principal::Agent(id))) => Ok(Some(agent(client, &id).await?.to_string())),
        _ => Ok(typed.map(str::to_owned)),
    }
}

/// Completes an id that a user typed: in the client's space, `bea` is short for `9f2c01d4e8a7b365.bea`.
pub async fn agent(client: &Client, id: &AgentId) -> Result<AgentId, ClientError> {
    let space = match id.space() {
        Some(_) => None,
        None => current(client).await?,
    };
    let Some(space) = space else {
        return Ok(id.clone());
    };
    let member: AgentId = format!("{space}.{id}").parse().map_err(ClientError::IdInSpace)?;
    match client.agent(&member).await {
        Ok(_) => Ok(member),
        // The id may belong to an agent of the space `default`.
        Err(refused) if refused.refusal() == Some("unknown_agent") => Ok(id.clone()),
        Err(error) => Err(error),
    }
}
