//! Deletes the addresses of members who were removed or whose texts were erased, and mails that have expired.
//!
//! No event says that a member was removed. So the registrar asks the cluster about one member after another.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use aegis_answers::erasures::{Erasure, ErasureStatus};
use aegis_client::until_answered;
use aegis_files::state::StateError;
use aegis_ledger::{AgentId, SpaceId};
use aegis_probes::WatchedTask;
use tokio::time::sleep;

use crate::chores::RegistrarChore;
use crate::invitation::Invitation;
use crate::refusal::JoinRefusal;
use crate::server::RegistrarServer;

/// The pause between two rounds through all members.
const ROUND_PAUSE: Duration = Duration::from_secs(5);
/// The pause between two members. A round through 10,000 members takes about ten minutes.
const MEMBER_PAUSE: Duration = Duration::from_millis(50);
/// The pause between two searches for expired mails, which are left only if no notifier sends them.
const OUTBOX_PAUSE: Duration = Duration::from_secs(3_600);

/// The agents whose texts were all erased, and the spaces that were deleted.
#[derive(Default)]
pub(crate) struct ErasedAgents {
    /// The time of each agent's last erasure, in Unix seconds.
    agents: BTreeMap<AgentId, i64>,
    spaces: BTreeSet<SpaceId>,
}

impl ErasedAgents {
    pub(crate) fn of(erasures: Vec<Erasure>) -> Self {
        let mut erased = Self::default();
        for erasure in erasures.into_iter().filter(|it| it.status == ErasureStatus::Done) {
            erased.spaces.extend(erasure.space_id);
            if let (None, Some(agent), Some(at)) = (erasure.proposal_id, erasure.agent_id, erasure.ended_at) {
                let last = erased.agents.entry(agent).or_insert(i64::MIN);
                *last = at.timestamp().as_second().max(*last);
            }
        }
        erased
    }

    /// Returns the time up to which nothing about an agent may be kept, in Unix seconds.
    pub(crate) fn until(&self, agent: &AgentId) -> Option<i64> {
        if agent.space().is_some_and(|space| self.spaces.contains(&space)) {
            Some(i64::MAX)
        } else {
            self.agents.get(agent).copied()
        }
    }
}

impl RegistrarServer {
    /// Deletes addresses in time, until this future is dropped. A failure is tried again.
    pub(crate) async fn watch_addresses(&self, task: &WatchedTask, note: impl Fn(String)) {
        let members = async {
            let (mut chore, mut checked_index) = (RegistrarChore::new(task, ROUND_PAUSE), None);
            let failed = |reason: &str| note(format!("cannot delete the mail addresses of former members: {reason}"));
            loop {
                let result = self.check_members(&mut checked_index).await;
                chore.end_round(result, failed).await;
            }
        };
        let outboxes = async {
            let mut chore = RegistrarChore::new(task, OUTBOX_PAUSE);
            let failed = |reason: &str| note(format!("cannot delete expired mails: {reason}"));
            loop {
                let result = self.discard_expired_mails().map_err(JoinRefusal::from);
                chore.end_round(result, failed).await;
            }
        };
        tokio::join!(members, outboxes);
    }

    /// Checks all members, unless the ledger is still at the index at which the last round began.
    async fn check_members(&self, checked_index: &mut Option<u64>) -> Result<(), JoinRefusal> {
        let spaces = self.mail.folder.spaces()?;
        if spaces.is_empty() {
            return Ok(());
        }
        let index = until_answered(|| self.client.status()).await?.applied_index;
        if *checked_index == Some(index) {
            return Ok(());
        }
        let erased = ErasedAgents::of(until_answered(|| self.client.erasures(None)).await?);
        for space in spaces {
            for member in space.members()? {
                // An agent that is not found keeps its address, since a token for another space finds nobody.
                let agent = until_answered(|| self.registered(&member)).await?;
                let removed = agent.filter(|agent| agent.is_gone()).map(|_| i64::MAX);
                if let Some(until) = removed.or(erased.until(&member)) {
                    self.mail.erase(&member, until)?;
                }
                sleep(MEMBER_PAUSE).await;
            }
        }
        *checked_index = Some(index);
        Ok(())
    }

    fn discard_expired_mails(&self) -> Result<(), StateError> {
        let now = Invitation::until(Duration::ZERO);
        for space in self.mail.folder.spaces()? {
            space.outbox().discard(|mail| mail.until <= now)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;

    #[test]
    fn only_a_finished_erasure_of_all_texts_of_an_agent_or_of_its_space_counts() {
        let erasure = |agent: &str, proposal: Value, status: &str, second: u8| {
            let time = format!("1970-01-01T00:00:0{second}Z");
            let erasure = json!({
                "erasure_id": "erasure_1", "agent_id": agent, "proposal_id": proposal, "ground": "request",
                "ordered_by": agent, "ordered_at": time, "due_at": time, "status": status, "ended_at": time, "texts": 0,
            });
            from_value::<Erasure>(erasure).unwrap()
        };
        let of_space = Erasure {
            agent_id: None,
            space_id: Some("9f2c01d4e8a7b365".parse().unwrap()),
            ..erasure("x", Value::Null, "done", 7)
        };
        let erased = ErasedAgents::of(vec![
            of_space,
            erasure("ann", Value::Null, "done", 7),
            erasure("ann", Value::Null, "done", 3),
            erasure("bob", Value::Null, "withdrawn", 7),
            erasure("cy", json!("prop_1"), "done", 7),
        ]);
        let until = ["ann", "bob", "cy", "9f2c01d4e8a7b365.dee"].map(|id| erased.until(&id.parse().unwrap()));
        assert_eq!(until, [Some(7), None, None, Some(i64::MAX)]);
    }
}
