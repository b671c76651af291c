//! Further devices of a member. A key that the member has already can ask for another one.
//!
//! The new key only works after a day. Without this delay, a page that lies could add a key of its own and revoke all of
//! the member's keys. Until then, the member can refuse the new key with any other one, and an operator can approve it
//! at once.

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::agents::Agent;
use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Digest, Jwk, Jws, Kid, Typ};
use aegis_ledger::{AgentId, KEYS_MAX, STATEMENT_BYTES_MAX};
use axum::Json;
use axum::extract::State;
use http::StatusCode;
use serde::{Deserialize, Serialize};

use crate::invitation::Invitation;
use crate::queue::{DeviceRequest, JoinRequest};
use crate::refusal::{JoinRefusal, refusal};
use crate::server::RegistrarServer;
use crate::signed::{STATEMENT_SECONDS_MAX, not_signed};

/// The waiting time of a new key.
pub(crate) const WAIT: Duration = Duration::from_secs(86_400);
/// The interval at which the registrar looks for keys whose waiting time is over.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// The interval at which it deletes its notes about keys that have ended.
const TIDY_INTERVAL: Duration = Duration::from_secs(3_600);

/// The claims of a statement about devices, signed with a present key of the agent.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct DeviceClaims {
    /// The cluster's id.
    aud: Digest,
    /// The agent's id.
    sub: AgentId,
    command: DeviceCommand,
    /// The agent's type, which the new key has to register.
    r#type: AgentType,
    /// The key that signs the statement.
    jwk: Jwk,
    /// The time when the statement expires, in Unix seconds.
    exp: i64,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum DeviceCommand {
    /// Adds the key that comes with the statement.
    Add,
    /// Lists the keys that wait.
    List,
    /// Refuses a key that waits.
    Refuse(Kid),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DeviceBody {
    /// The signed statement.
    statement: String,
    /// For the command `add`: the registration, signed with the new key.
    proof: Option<String>,
}

/// The keys of an agent that wait.
#[derive(Serialize)]
pub(crate) struct WaitingDevices {
    devices: Vec<WaitingDevice>,
}

#[derive(Serialize)]
pub(crate) struct WaitingDevice {
    pub(crate) kid: Kid,
    /// The time from which the key works, in Unix seconds.
    pub(crate) from: i64,
}

pub(crate) fn key_refused() -> JoinRefusal {
    let detail = "this key was refused, on another device or by an operator; create another link";
    refusal(StatusCode::FORBIDDEN, "request_refused", detail)
}

/// Adds, lists or refuses further devices. Returns those that wait.
pub(crate) async fn devices(
    State(registrar): State<Arc<RegistrarServer>>,
    Json(body): Json<DeviceBody>,
) -> Result<Json<WaitingDevices>, JoinRefusal> {
    let damaged = |_| not_signed("the link is incomplete or was changed: copy the whole link");
    let statement =
        Jws::parse(&body.statement, Typ::DEVICE, STATEMENT_BYTES_MAX).map_err(damaged)?;
    let claims: DeviceClaims = statement.claims().map_err(damaged)?;
    statement.verify(claims.jwk.public_key()).map_err(damaged)?;
    let now = Invitation::until(Duration::ZERO);
    if claims.exp <= now || claims.exp - now > STATEMENT_SECONDS_MAX {
        return Err(not_signed("the link has expired; create another one"));
    }
    if claims.aud != registrar.cluster_id {
        return Err(not_signed("the link is for another cluster"));
    }
    let member = registrar.holder(&claims.sub, &claims.jwk).await?;
    match claims.command {
        DeviceCommand::List => {}
        DeviceCommand::Refuse(kid) => {
            let asked = registrar.queue.asked(&kid)?;
            if asked.is_some_and(|asked| asked.is_device_of(&claims.sub)) {
                registrar.queue.refuse(&kid)?;
            }
        }
        DeviceCommand::Add => {
            let proof = body.proof;
            let proof = proof.ok_or_else(|| not_signed("the new key is missing"))?;
            registrar.queue_device(&member, proof, WAIT).await?;
        }
    }
    registrar
        .register_waiting_devices(Some(&claims.sub))
        .await?;
    let devices = registrar.waiting_keys(&claims.sub)?;
    Ok(Json(WaitingDevices { devices }))
}

impl RegistrarServer {
    /// The keys that a member has added, and that do not work yet.
    pub(crate) fn waiting_keys(&self, agent: &AgentId) -> Result<Vec<WaitingDevice>, JoinRefusal> {
        let waiting = self.queue.waiting()?.into_iter();
        let devices = waiting.filter_map(|(kid, request)| {
            let is_own = request.is_device_of(agent);
            let from = request.device.filter(|_| is_own)?.from;
            Some(WaitingDevice { kid, from })
        });
        Ok(devices.collect())
    }

    /// Lets the key of a proof wait, unless the member has it already. A key that the cluster would refuse after the
    /// waiting time is refused now.
    pub(crate) async fn queue_device(
        &self,
        member: &Agent,
        proof: String,
        wait: Duration,
    ) -> Result<Kid, JoinRefusal> {
        let device = DeviceRequest {
            agent: member.agent_id.clone(),
            from: Invitation::until(wait),
            proof,
            replacement: None,
        };
        let (_, registration) = self.accept_device(&device).await?;
        let kid = registration.jwk.public_key().kid();
        let waiting = self.waiting_keys(&member.agent_id)?;
        let waiting = waiting.iter().map(|waiting| waiting.kid);
        let kids: Vec<Kid> = member.kids().chain(waiting).collect();
        if kids.contains(&kid) {
            return Ok(kid);
        }
        if member.retired_kids.contains(&kid) || self.queue.refused(&kid)?.is_some() {
            return Err(key_refused());
        }
        if kids.len() >= KEYS_MAX {
            let detail = format!("you have {KEYS_MAX} keys already; revoke one of them first");
            return Err(refusal(StatusCode::CONFLICT, "keys_max", detail));
        }
        self.queue.ask(&kid, &JoinRequest::of_device(device))?;
        Ok(kid)
    }

    /// Checks the proof for another key of a member, and returns what the registrar has to attest.
    async fn accept_device(
        &self,
        device: &DeviceRequest,
    ) -> Result<(Invitation, RegistrationClaims), JoinRefusal> {
        let registered = self.registered(&device.agent).await?;
        let registered = registered.ok_or_else(|| not_signed("the agent was removed"))?;
        let invitation = registered.invitation(self.cluster_id, WAIT)?;
        let (text, now) = (
            invitation.sign(&self.key),
            Invitation::until(Duration::ZERO),
        );
        let accepted = Invitation::accept(&text, &device.proof, &self.key, self.cluster_id, now);
        Ok(accepted?)
    }

    /// Registers the keys whose waiting time is over, of this agent or of all. One that fails does not stop the others;
    /// the last error is returned.
    pub(crate) async fn register_waiting_devices(
        &self,
        agent: Option<&AgentId>,
    ) -> Result<(), JoinRefusal> {
        let now = Invitation::until(Duration::ZERO);
        let mut outcome = Ok(());
        for (kid, request) in self.queue.waiting()? {
            let is_wanted = |device: &DeviceRequest| agent.is_none_or(|id| device.agent == *id);
            let Some(device) = request.device.filter(is_wanted) else {
                continue;
            };
            if self.refuse_if_ended(&kid, &device).await? || device.from > now {
                continue;
            }
            match self.register_device(device).await {
                Ok(()) => self.queue.forget(&kid)?,
                Err(refusal) => {
                    // For example, the agent was removed, or has as many keys as it can have.
                    if refusal.is_final() {
                        self.queue.refuse(&kid)?;
                    }
                    outcome = Err(refusal);
                }
            }
        }
        outcome
    }

    async fn register_device(&self, device: DeviceRequest) -> Result<(), JoinRefusal> {
        let (invitation, claims) = self.accept_device(&device).await?;
        match device.replacement {
            Some(link) => {
                self.use_invitation(&invitation, link.digest, &claims, device.proof)
                    .await?
            }
            None => self.register(&invitation, &claims, device.proof).await?,
        };
        Ok(())
    }

    /// Registers waiting keys in time and forgets ended ones, until this future is dropped. A failure is tried again.
    pub(crate) async fn watch_devices(&self, mut note: impl FnMut(String)) {
        let [mut check, mut tidy] = [CHECK_INTERVAL, TIDY_INTERVAL].map(tokio::time::interval);
        loop {
            let (failure, outcome) = tokio::select! {
                _ = check.tick() => ("a waiting key cannot be registered", self.register_waiting_devices(None).await),
                _ = tidy.tick() => ("the names of old devices cannot be deleted", self.forget_ended_keys().await),
            };
            if let Err(refusal) = outcome {
                note(format!("{failure}: {}", refusal.detail()));
            }
        }
    }
}
