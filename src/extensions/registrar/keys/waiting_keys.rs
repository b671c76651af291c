//! Keys that wait before the registrar adds them to a member.
//!
//! Without this delay, a page that lies could add a key of its own and revoke all of the member's keys. Until the time
//! is over, the member can refuse the new key with any other one, and an operator can approve it at once.

use std::time::Duration;

use aegis_answers::agents::Agent;
use aegis_crypto::Kid;
use aegis_crypto::claims::RegistrationClaims;
use aegis_language::t;
use aegis_ledger::{AgentId, KEYS_MAX};
use aegis_probes::WatchedTask;
use http::StatusCode;
use serde::Serialize;

use crate::chores::RegistrarChore;
use crate::folder::key_notes::KeyNote;
use crate::folder::queue::{DeviceRequest, JoinRequest};
use crate::invitation::Invitation;
use crate::refusal::{JoinRefusal, not_signed, refusal};
use crate::server::RegistrarServer;

/// The waiting time of a key that a member adds.
pub(crate) const WAIT: Duration = Duration::from_secs(86_400);
/// The pause between two searches for keys whose waiting time is over.
const CHECK_PAUSE: Duration = Duration::from_secs(10);
/// The pause between two searches for files about keys that have ended.
const TIDY_PAUSE: Duration = Duration::from_secs(3_600);

#[derive(Serialize)]
pub(crate) struct WaitingKey {
    pub(crate) kid: Kid,
    /// The time from which the key works, in Unix seconds.
    pub(crate) from: i64,
}

pub(crate) fn key_refused() -> JoinRefusal {
    let detail = t!("registrar-key-refused-link");
    refusal(StatusCode::FORBIDDEN, "request_refused", detail)
}

/// Whether the key that asked for a new one is still the member's. A thief's additions end with the stolen key.
fn is_backed_by(member: &Agent, device: &DeviceRequest) -> bool {
    let is_present = |signer| member.kids().any(|kid| kid == signer);
    device.added_by.is_none_or(is_present)
}

impl RegistrarServer {
    /// The keys that a member has added, and that do not work yet.
    pub(crate) fn waiting_keys(&self, member: &Agent) -> Result<Vec<WaitingKey>, JoinRefusal> {
        let waiting = self.queue.waiting()?.into_iter();
        let keys = waiting.filter_map(|(kid, request)| {
            let waits = request.is_device_of(&member.agent_id) && member.kids().all(|own| own != kid);
            let device = request.device.filter(|it| waits && is_backed_by(member, it));
            let from = device?.from;
            Some(WaitingKey { kid, from })
        });
        Ok(keys.collect())
    }

    /// Lets the key of a proof wait, unless the member has it already. A key that the cluster would refuse after the
    /// waiting time is refused now.
    pub(crate) async fn queue_key(
        &self,
        member: &Agent,
        added_by: Kid,
        proof: String,
        wait: Duration,
    ) -> Result<Kid, JoinRefusal> {
        let device = DeviceRequest {
            agent: member.agent_id.clone(),
            from: Invitation::until(wait),
            proof,
            added_by: Some(added_by),
            replacement: None,
        };
        let (_, registration) = self.accept_device(&device).await?;
        let kid = registration.jwk.public_key().kid();
        let _turn = self.changing_waiting_keys.lock().await;
        let waiting = self.waiting_keys(member)?;
        let waiting = waiting.iter().map(|waiting| waiting.kid);
        let kids: Vec<Kid> = member.kids().chain(waiting).collect();
        if kids.contains(&kid) {
            return Ok(kid);
        }
        if member.retired_kids.contains(&kid) || self.queue.refused(&kid)?.is_some() {
            return Err(key_refused());
        }
        if kids.len() >= KEYS_MAX {
            let detail = t!("registrar-you-key-keys", max = KEYS_MAX);
            return Err(refusal(StatusCode::CONFLICT, "keys_max", detail));
        }
        self.queue.ask(&kid, &JoinRequest::of_device(device))?;
        Ok(kid)
    }

    /// Refuses a key if it waits for this member.
    pub(crate) async fn refuse_key(&self, member: &AgentId, kid: &Kid) -> Result<(), JoinRefusal> {
        let _turn = self.changing_waiting_keys.lock().await;
        let asked = self.queue.asked(kid)?;
        if asked.is_some_and(|asked| asked.is_device_of(member)) {
            self.queue.refuse(kid)?;
        }
        Ok(())
    }

    /// Checks the proof for another key of a member, and returns what the registrar has to attest.
    async fn accept_device(&self, device: &DeviceRequest) -> Result<(Invitation, RegistrationClaims), JoinRefusal> {
        let registered = self.registered(&device.agent).await?.filter(|agent| !agent.is_gone());
        let registered = registered.ok_or_else(|| not_signed(t!("registrar-member-removed")))?;
        let invitation = registered.invitation(self.cluster_id, WAIT)?;
        if !is_backed_by(&registered.into_agent(), device) {
            return Err(key_refused());
        }
        let (text, now) = (invitation.sign(&self.key), Invitation::until(Duration::ZERO));
        let accepted = Invitation::accept(&text, &device.proof, &self.key, self.cluster_id, now);
        Ok(accepted?)
    }

    /// Registers a waiting key if its time is over, and refuses it if it can never work.
    pub(crate) async fn advance_key(&self, kid: &Kid) -> Result<(), JoinRefusal> {
        let _turn = self.changing_waiting_keys.lock().await;
        let Some(device) = self.queue.asked(kid)?.and_then(|asked| asked.device) else {
            return Ok(());
        };
        if self.refuse_if_ended(kid, &device).await? {
            return Ok(());
        }
        let outcome = self.register_if_due(kid, device).await;
        if outcome.as_ref().is_err_and(JoinRefusal::is_final) {
            self.queue.refuse(kid)?;
        }
        outcome
    }

    async fn register_if_due(&self, kid: &Kid, device: DeviceRequest) -> Result<(), JoinRefusal> {
        let (invitation, claims) = self.accept_device(&device).await?;
        let now = Invitation::until(Duration::ZERO);
        if device.from > now {
            return Ok(());
        }
        if let Some(link) = device.replacement {
            let notes = self.queue.key_notes();
            let mut note = notes.read(kid)?.unwrap_or_else(|| KeyNote::new(device.agent, Some(now)));
            note.is_replacement = true;
            notes.write(kid, &note)?;
            let used = self.use_invitation(&invitation, link.digest, &claims, device.proof);
            used.await?;
        } else {
            self.register(&invitation, &claims, device.proof).await?;
        }
        Ok(self.queue.forget(kid)?)
    }

    /// Registers waiting keys in time and forgets ended ones, until this future is dropped. A failure is tried again.
    pub(crate) async fn watch_devices(&self, keys: &WatchedTask, deletion: &WatchedTask, note: impl Fn(String)) {
        let checking = async {
            let mut chore = RegistrarChore::new(keys, CHECK_PAUSE);
            let failed = |reason: &str| note(format!("cannot add all waiting keys: {reason}"));
            loop {
                chore.end_round(self.advance_keys(&note).await, failed).await;
            }
        };
        let tidying = async {
            let mut chore = RegistrarChore::new(deletion, TIDY_PAUSE);
            let failed = |reason: &str| note(format!("cannot delete the names of old devices: {reason}"));
            loop {
                chore.end_round(self.forget_ended_keys().await, failed).await;
            }
        };
        tokio::join!(checking, tidying);
    }

    /// Advances each key that may change. Fails if one of them has to be tried again.
    async fn advance_keys(&self, note: impl Fn(String)) -> Result<(), JoinRefusal> {
        let now = Invitation::until(Duration::ZERO);
        // A member refuses a replacement in the ledger, and operators should not find it among the pending keys then.
        let may_change = |device: DeviceRequest| device.from <= now || device.replacement.is_some();
        let mut result = Ok(());
        for (kid, request) in self.queue.waiting()? {
            if request.device.is_some_and(may_change)
                && let Err(refusal) = self.advance_key(&kid).await
            {
                note(format!("cannot add the key {kid}: {}", refusal.detail()));
                if !refusal.is_final() {
                    result = Err(refusal);
                }
            }
        }
        result
    }
}
