//! The routes behind a member's list of keys: names of devices, recovery codes, and whose key a key is.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::agents::Agent;
use aegis_crypto::Kid;
use aegis_language::t;
use aegis_ledger::{AgentId, Standing};
use axum::body::Body;
use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use http::StatusCode;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::folder::key_notes::{DeviceName, KeyNote};
use crate::folder::queue::DeviceRequest;
use crate::invitation::Invitation;
use crate::keys::devices::DeviceStatement;
use crate::keys::qr;
use crate::keys::waiting_keys::{WAIT, key_refused};
use crate::refusal::{JoinRefusal, refusal};
use crate::server::RegistrarServer;
use crate::signed::{Signed, SignedHead};

/// For this many seconds after joining, a member's first recovery code works at once.
const JOINING_SECONDS: i64 = 3_600;
/// A refused key is remembered for this many seconds after its waiting time.
const REFUSAL_KEPT_SECONDS: i64 = 7 * 86_400;

pub(crate) fn routes() -> Router<Arc<RegistrarServer>> {
    Router::new()
        .route("/devices/list", post(list))
        .route("/devices/name", post(rename))
        .route("/devices/code", post(add_code))
        .route("/devices/holder", post(holder))
        .route("/devices/qr", post(qr::draw))
}

/// The keys of a member: those that work, and those that wait.
#[derive(Serialize)]
struct KeyList {
    devices: Vec<ListedKey>,
}

#[derive(Serialize)]
struct ListedKey {
    kid: Kid,
    name: Option<DeviceName>,
    is_code: bool,
    is_replacement: bool,
    /// The time when the key was added, in Unix seconds.
    since: Option<i64>,
    /// For a key that waits: the time from which it works, in Unix seconds.
    from: Option<i64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NameRequest {
    kid: Kid,
    name: DeviceName,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CodeRequest {
    /// The registration, signed with the key of the code. The code itself never leaves the browser.
    proof: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct HolderRequest {
    statement: String,
}

/// A question about the key that signs it. The key need not work yet.
#[derive(Deserialize)]
struct HolderQuestion {
    /// The agent's id, if the device knows it.
    sub: Option<AgentId>,
    /// A name for the device, unless it has one already.
    name: Option<DeviceName>,
}

#[derive(Serialize)]
struct KeyHolder {
    agent: AgentId,
    /// For a key that waits: the time from which it works, in Unix seconds.
    from: Option<i64>,
}

fn now() -> i64 {
    Invitation::until(Duration::ZERO)
}

fn unknown_key() -> JoinRefusal {
    let detail = t!("registrar-key-neither-works");
    refusal(StatusCode::NOT_FOUND, "unknown_key", detail)
}

async fn list(
    State(registrar): State<Arc<RegistrarServer>>,
    Signed { member, .. }: Signed<IgnoredAny>,
) -> Result<Json<KeyList>, JoinRefusal> {
    Ok(Json(registrar.list_keys(&member)?))
}

async fn rename(
    State(registrar): State<Arc<RegistrarServer>>,
    Signed { member, body }: Signed<NameRequest>,
) -> Result<Json<KeyList>, JoinRefusal> {
    if !member.kids().any(|kid| kid == body.kid) {
        return Err(unknown_key());
    }
    let notes = registrar.queue.key_notes();
    let mut note = notes.read(&body.kid)?.unwrap_or_else(|| KeyNote::new(member.agent_id.clone(), None));
    note.name = Some(body.name);
    notes.write(&body.kid, &note)?;
    Ok(Json(registrar.list_keys(&member)?))
}

/// Adds the key of a recovery code. A repeated request changes nothing.
///
/// A code is needed most on the first day, by somebody who has joined in a private window. So the first one does not
/// wait. That gives a page that lies nothing new: the page that has just used the invitation could have kept it.
async fn add_code(
    State(registrar): State<Arc<RegistrarServer>>,
    head: SignedHead,
    body: Body,
) -> Result<Json<KeyHolder>, JoinRefusal> {
    let CodeRequest { proof } = head.read_json(body).await?;
    let (member, agent) = (&head.member, head.member.agent_id.clone());
    let is_first =
        member.more_kids.is_empty() && member.retired_kids.is_empty() && registrar.waiting_keys(member)?.is_empty();
    let has_just_joined = now() - member.registered_at.timestamp().as_second() < JOINING_SECONDS;
    let wait = if is_first && has_just_joined { Duration::ZERO } else { WAIT };
    let kid = registrar.queue_key(member, head.signer, proof, wait).await?;
    let notes = registrar.queue.key_notes();
    if notes.read(&kid)?.is_none() {
        let mut note = KeyNote::new(agent.clone(), Some(now()));
        note.is_code = true;
        notes.write(&kid, &note)?;
    }
    Ok(Json(registrar.find_holder(&kid, Some(agent)).await?))
}

/// Tells a device whose key it has, so that nobody has to type an id with a recovery code.
async fn holder(
    State(registrar): State<Arc<RegistrarServer>>,
    Json(body): Json<HolderRequest>,
) -> Result<Json<KeyHolder>, JoinRefusal> {
    let statement = DeviceStatement::read(&body.statement, &registrar)?;
    let HolderQuestion { sub, name } = statement.content;
    let (kid, notes) = (statement.jwk.public_key().kid(), registrar.queue.key_notes());
    let agent = notes.read(&kid)?.map(|note| note.agent).or(sub);
    let holder = registrar.find_holder(&kid, agent).await?;
    // If the key was registered just now, that has changed its note.
    let mut note = notes.read(&kid)?.unwrap_or_else(|| KeyNote::new(holder.agent.clone(), Some(now())));
    if note.name.is_none() && name.is_some() {
        note.name = name;
        notes.write(&kid, &note)?;
    }
    Ok(Json(holder))
}

impl RegistrarServer {
    fn list_keys(&self, member: &Agent) -> Result<KeyList, JoinRefusal> {
        let working = member.kids().map(|kid| (kid, None));
        let waiting = self.waiting_keys(member)?.into_iter();
        let mut devices = Vec::new();
        for (kid, from) in working.chain(waiting.map(|key| (key.kid, Some(key.from)))) {
            let note = self.queue.key_notes().read(&kid)?;
            let note = note.unwrap_or_else(|| KeyNote::new(member.agent_id.clone(), None));
            devices.push(ListedKey {
                kid,
                name: note.name,
                is_code: note.is_code,
                is_replacement: note.is_replacement,
                since: note.since,
                from,
            });
        }
        Ok(KeyList { devices })
    }

    /// Finds the member for whom a key waits, or confirms that it is a key of `agent`.
    async fn find_holder(&self, kid: &Kid, mut agent: Option<AgentId>) -> Result<KeyHolder, JoinRefusal> {
        let waiting = || Ok::<_, JoinRefusal>(self.queue.asked(kid)?.and_then(|asked| asked.device));
        if let Some(device) = waiting()? {
            self.advance_key(kid).await?;
            agent = Some(device.agent);
        }
        if let Some(DeviceRequest { agent, from, .. }) = waiting()? {
            let from = Some(from);
            return Ok(KeyHolder { agent, from });
        }
        if self.queue.refused(kid)?.is_some() {
            return Err(key_refused());
        }
        let agent = agent.ok_or_else(unknown_key)?;
        match self.registered(&agent).await? {
            Some(member) if member.has(kid) && !member.is_gone() => Ok(KeyHolder { agent, from: None }),
            _ => Err(unknown_key()),
        }
    }

    /// Deletes the notes about keys that were revoked or refused, and about those of removed members.
    pub(crate) async fn forget_ended_keys(&self) -> Result<(), JoinRefusal> {
        let before = now() - REFUSAL_KEPT_SECONDS;
        self.queue.forget_refused_devices(before)?;
        // A key is queued or registered before it gets its note, and it is registered before it leaves the queue. So in
        // this order, no key that is being added can be missed.
        let notes = self.queue.key_notes();
        let noted = notes.kids()?;
        if noted.is_empty() {
            return Ok(());
        }
        let waiting = self.queue.waiting()?.into_iter().map(|(kid, _)| kid);
        let agents = self.client.agents().await?;
        let members = agents.iter().filter(|agent| !agent.status.known().is_some_and(Standing::is_final));
        let kept: BTreeSet<Kid> = waiting.chain(members.flat_map(Agent::kids)).collect();
        for kid in noted.iter().filter(|kid| !kept.contains(kid)) {
            let Some(note) = notes.read(kid)? else {
                continue;
            };
            // An agent that is not found keeps its notes, since a token for another space finds nobody.
            let agent = self.registered(&note.agent).await?;
            if agent.is_some_and(|agent| agent.is_gone() || !agent.has(kid)) {
                notes.remove(kid)?;
            }
        }
        Ok(())
    }
}
