//! Deletes the addresses of members who were removed or whose texts were erased, and mails that have expired.
//!
//! No event says that a member was removed. So the registrar asks the cluster about one member after another.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::erasures::{Erasure, ErasureStatus};
use aegis_client::until_answered;
use aegis_files::state::StateError;
use aegis_ledger::AgentId;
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

/// The time at which all texts of each agent were last erased, in Unix seconds.
pub(crate) fn erased_at(erasures: Vec<Erasure>) -> BTreeMap<AgentId, i64> {
    let mut erased = BTreeMap::new();
    for erasure in erasures {
        let is_complete = erasure.status == ErasureStatus::Done && erasure.proposal_id.is_none();
        if let (true, Some(agent), Some(at)) = (is_complete, erasure.agent_id, erasure.ended_at) {
            let last = erased.entry(agent).or_insert(i64::MIN);
            *last = at.timestamp().as_second().max(*last);
        }
    }
    erased
}

impl RegistrarServer {
    /// Deletes addresses in time, until this future is dropped. A failure is tried again.
    pub(crate) async fn watch_addresses(&self, task: &WatchedTask, note: impl Fn(String)) {
        let members = async {
            let (mut chore, mut checked_index) = (RegistrarChore::new(task, ROUND_PAUSE), None);
            let failed = |reason: &str| {
                note(format!(
                    "cannot delete the mail addresses of former members: {reason}"
                ))
            };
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
        let erased = erased_at(until_answered(|| self.client.erasures(None)).await?);
        for space in spaces {
            for member in space.members()? {
                // An agent that is not found keeps its address, since a token for another space finds nobody.
                let agent = until_answered(|| self.registered(&member)).await?;
                let removed = agent.filter(|agent| agent.is_gone()).map(|_| i64::MAX);
                if let Some(until) = removed.or(erased.get(&member).copied()) {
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
    fn only_a_finished_erasure_of_all_texts_of_an_agent_counts() {
        let erasure = |agent: &str, proposal: Value, status: &str, second: u8| {
            let time = format!("1970-01-01T00:00:0{second}Z");
            let erasure = json!({
                "erasure_id": "erasure_1", "agent_id": agent, "proposal_id": proposal, "ground": "request",
                "ordered_by": agent, "ordered_at": time, "due_at": time, "status": status, "ended_at": time, "texts": 0,
            });
            from_value(erasure).unwrap()
        };
        let erased = erased_at(vec![
            erasure("ann", Value::Null, "done", 7),
            erasure("ann", Value::Null, "done", 3),
            erasure("bob", Value::Null, "withdrawn", 7),
            erasure("cy", json!("prop_1"), "done", 7),
        ]);
        assert_eq!(erased, BTreeMap::from([("ann".parse().unwrap(), 7)]));
    }
}
