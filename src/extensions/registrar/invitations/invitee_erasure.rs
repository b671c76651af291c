//! Deletes what the registrar's folder says about invited people, once their texts were erased or their invitation was
//! revoked, and about replacement links that have expired.

use std::collections::BTreeSet;
use std::time::{Duration, SystemTime};

use aegis_answers::invitations::AgentInvitations;
use aegis_client::until_answered;
use aegis_probes::WatchedTask;

use crate::chores::RegistrarChore;
use crate::inviter::in_background;
use crate::keys::replacement::REPLACEMENT_FOR;
use crate::mail::mail_erasure::ErasedAgents;
use crate::refusal::JoinRefusal;
use crate::server::RegistrarServer;

const INTERVAL: Duration = Duration::from_secs(3_600);

impl RegistrarServer {
    /// Deletes invitees in time, until this future is dropped. A failure is tried again.
    pub(crate) async fn watch_invitees(&self, task: &WatchedTask, note: impl Fn(String)) {
        let mut chore = RegistrarChore::new(task, INTERVAL);
        let failed = |reason: &str| note(format!("cannot delete the names of former invitees: {reason}"));
        loop {
            chore.end_round(self.forget_invitees().await, failed).await;
        }
    }

    async fn forget_invitees(&self) -> Result<(), JoinRefusal> {
        self.queue.forget_claims(SystemTime::now() - REPLACEMENT_FOR)?;
        let erased = ErasedAgents::of(until_answered(|| self.client.erasures(None)).await?);
        let recorded = until_answered(|| self.client.invitations()).await?;
        let revoked = recorded.into_iter().filter(AgentInvitations::is_revoked);
        let revoked: BTreeSet<_> = revoked.map(|recorded| recorded.agent_id).collect();
        let invitees = self.queue.invitees();
        // Until its link would have expired, a revoked invitation can be renewed.
        let forgotten = in_background(move || {
            invitees.forget(|id, invitee| erased.until(id).is_some() || (revoked.contains(id) && invitee.has_expired()))
        });
        Ok(forgotten.await?)
    }
}
