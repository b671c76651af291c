//! Keys for members who have lost their only device.
//!
//! An owner asks for the link, and could open it too. So its key waits for two days, unless an operator approves it. The
//! request is in the ledger, where the member sees it and can refuse it.

use std::time::Duration;

use aegis_crypto::Kid;
use aegis_crypto::claims::RegistrationClaims;
use aegis_ledger::AgentId;

use crate::folder::queue::{DeviceRequest, JoinRequest, ReplacementLink};
use crate::invitation::Invitation;
use crate::joining::LinkState;
use crate::refusal::{JoinRefusal, used};
use crate::server::RegistrarServer;

/// How long a replacement link can be opened.
pub(crate) const REPLACEMENT_FOR: Duration = Duration::from_secs(7 * 86_400);
const WAIT: Duration = Duration::from_secs(2 * 86_400);

impl RegistrarServer {
    /// Lets the key of a replacement link wait. Returns the time from which it works, in Unix seconds.
    pub(crate) async fn queue_replacement(
        &self,
        link: ReplacementLink,
        agent: AgentId,
        claims: &RegistrationClaims,
        proof: String,
    ) -> Result<i64, JoinRefusal> {
        let kid = claims.jwk.public_key().kid();
        let _turn = self.changing_waiting_keys.lock().await;
        if !self.queue.claim(link.digest, &kid)? {
            return Err(used());
        }
        // The same device may have opened an earlier link, which this one has replaced.
        let earlier = self.queue.asked(&kid)?.or(self.queue.refused(&kid)?);
        let earlier = earlier.and_then(|request| request.device?.replacement);
        if earlier.is_some_and(|earlier| earlier.digest != link.digest) {
            self.queue.clear(&kid)?;
        }
        let device =
            DeviceRequest { agent, from: Invitation::until(WAIT), proof, added_by: None, replacement: Some(link) };
        let from = device.from;
        self.queue.ask(&kid, &JoinRequest::of_device(device))?;
        // The key may have been waiting already.
        let waiting = self.queue.asked(&kid)?.and_then(|asked| asked.device);
        Ok(waiting.map_or(from, |waiting| waiting.from))
    }

    /// Refuses a waiting key whose replacement link has ended. Returns true if it did.
    pub(crate) async fn refuse_if_ended(&self, kid: &Kid, device: &DeviceRequest) -> Result<bool, JoinRefusal> {
        let Some(link) = &device.replacement else {
            return Ok(false);
        };
        match self.link_state(&device.agent, link.digest).await {
            Ok(LinkState::Open | LinkState::Used) => return Ok(false),
            Err(refusal) if !refusal.is_final() => return Err(refusal),
            Ok(LinkState::Unrecorded) | Err(_) => self.queue.refuse(kid)?,
        }
        Ok(true)
    }
}
