//! Finds out who makes a request about drafts, threads or shared state.
//!
//! These requests work without a Raft majority, so the rights come from this node's own tables.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use aegis_drafts::Actor;
use aegis_ledger::{AgentId, AgentRecord, Archive, Principal, Role, SpaceId, query};
use http::StatusCode;

use super::{CallerIdentity, Service};
use crate::backend::{Consistency, LedgerView};
use crate::problem::Problem;

/// A node that no leader has answered for this long no longer trusts the rights that it knows.
const RIGHTS_AGE_MAX: Duration = Duration::from_secs(7 * 86_400);
const WRITES_PER_SECOND_MAX: u32 = 20;
const SECOND: Duration = Duration::from_secs(1);

/// The proof of identity in a request.
pub(crate) enum DraftCredential<'a> {
    Token(&'a str),
    /// A draft pass, and the request's header `Origin`.
    Pass(&'a str, Option<&'a [u8]>),
    /// The agent whose read pass the pages have checked.
    PageReader(&'a AgentId),
}

/// The administrator, or a member of a space.
#[derive(Clone, Debug)]
pub(crate) struct DraftCaller {
    pub(crate) actor: Actor,
    pub(crate) is_administrator: bool,
    /// Whether the caller may add something. Everybody may read, and delete what is theirs.
    pub(crate) may_write: bool,
}

impl DraftCaller {
    fn administrator() -> Self {
        let agent = Principal::Administrator.to_string().parse();
        Self {
            actor: Actor {
                agent: agent
                    .expect("the name has the form of an id, although no agent can have it"),
                is_manager: true,
            },
            is_administrator: true,
            may_write: false,
        }
    }

    fn member(record: AgentRecord) -> Self {
        let may_write = record.role >= Role::Member && record.standing.may_vote();
        Self {
            actor: Actor {
                agent: record.id,
                is_manager: may_write && record.role >= Role::Manager,
            },
            is_administrator: false,
            may_write,
        }
    }

    /// Returns the caller's space, or `None` for `default`.
    pub(crate) fn space(&self) -> Option<SpaceId> {
        self.actor.agent.space()
    }

    pub(crate) fn sees(&self, space: Option<&SpaceId>) -> bool {
        self.is_administrator || self.space().as_ref() == space
    }

    pub(crate) fn check_may_write(&self) -> Result<(), Problem> {
        match (self.may_write, self.is_administrator) {
            (true, _) => Ok(()),
            (false, true) => Err(Problem::forbidden(
                "the administrator can only read and delete here; use the token or key of an agent",
            )),
            (false, false) => Err(Problem::forbidden(
                "an agent with the role `reader`, or in quarantine, cannot write",
            )),
        }
    }
}

/// Returns the record of an agent that is neither removed nor a guest.
pub(crate) fn member_record(
    archive: &dyn Archive,
    id: &AgentId,
) -> Result<Option<AgentRecord>, Problem> {
    let record = query::agent(archive, id)?;
    Ok(record.filter(|record| !record.standing.is_final() && record.weight > 0))
}

impl Service {
    /// Returns the caller, or `None` for a token with a role.
    pub(crate) async fn draft_caller(
        &self,
        identity: &CallerIdentity,
        credential: DraftCredential<'_>,
    ) -> Result<Option<DraftCaller>, Problem> {
        let agent = match credential {
            DraftCredential::Token(token) => match self.known_holder(identity, token).await? {
                Some(Principal::Agent(agent)) => Some(agent),
                Some(_) => return Ok(Some(DraftCaller::administrator())),
                None => None,
            },
            DraftCredential::Pass(pass, origin) => {
                let pass = self.check_draft_pass(pass).await?;
                if origin.is_some_and(|origin| origin != pass.origin.as_bytes()) {
                    let detail = "the draft pass was signed by a page at another address";
                    return Err(Problem::forbidden(detail));
                }
                Some(pass.agent)
            }
            DraftCredential::PageReader(agent) => Some(agent.clone()),
        };
        let view = self.view_of_rights().await?;
        let Some(agent) = agent else {
            return Ok(None);
        };
        identity.identify(&Principal::Agent(agent.clone()));
        let record = member_record(&*view.archive, &agent)?;
        let guest =
            || Problem::forbidden("only members of a space can do this, and guests are none");
        Ok(Some(DraftCaller::member(record.ok_or_else(guest)?)))
    }

    async fn view_of_rights(&self) -> Result<LedgerView, Problem> {
        if self.backend.drafting().unconfirmed_for() <= RIGHTS_AGE_MAX {
            return Ok(self.backend.view(Consistency::Stale).await?);
        }
        let detail = "no leader has answered this node for over 7 days, so it does not know who is still a member; \
                      send the request to another node";
        let outdated = Problem::new(StatusCode::SERVICE_UNAVAILABLE, "rights_outdated", detail);
        let confirmed = self.backend.view(Consistency::Linearizable).await;
        confirmed.map_err(|_| outdated.retry_after(Duration::from_secs(60)))
    }

    /// Returns this node's own view if it has what a request needs. Otherwise the node may be a moment behind, and
    /// catches up first.
    pub(crate) async fn view_with(
        &self,
        is_enough: impl Fn(&dyn Archive) -> Result<bool, Problem>,
    ) -> Result<LedgerView, Problem> {
        let view = self.backend.view(Consistency::Stale).await?;
        if is_enough(&*view.archive)? {
            return Ok(view);
        }
        drop(view);
        Ok(self.backend.view(Consistency::Linearizable).await?)
    }
}

/// Limits the writes of each agent, with the generic cell rate algorithm.
#[derive(Default)]
pub(crate) struct WriteRates(Mutex<RateTable>);

#[derive(Default)]
struct RateTable {
    /// The time at which each agent has its whole allowance again.
    rested_at: BTreeMap<AgentId, Instant>,
    /// The size of the table at which rested agents are removed.
    sweep_at: usize,
}

impl WriteRates {
    pub(crate) fn admit(&self, agent: &AgentId, now: Instant) -> Result<(), Problem> {
        let mut table = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if table.rested_at.len() >= table.sweep_at {
            table.rested_at.retain(|_, rested_at| *rested_at > now);
            table.sweep_at = 2 * table.rested_at.len() + 64;
        }
        let rested_at = table.rested_at.entry(agent.clone()).or_insert(now);
        let next = now.max(*rested_at) + SECOND / WRITES_PER_SECOND_MAX;
        if next > now + SECOND {
            let detail =
                "an agent can write 20 times a second; send this write again after a pause";
            return Err(Problem::busy(detail, SECOND));
        }
        *rested_at = next;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_agent_can_write_twenty_times_a_second() {
        let (rates, start) = (WriteRates::default(), Instant::now());
        let admitted = |agent: &str, after_ms| {
            let (agent, now) = (agent.parse().unwrap(), Duration::from_millis(after_ms));
            let attempts = (0..100).map(|_| rates.admit(&agent, start + now));
            attempts.flatten().count()
        };
        assert_eq!(admitted("ada", 0), 20);
        assert_eq!(admitted("ben", 0), 20);
        assert_eq!(admitted("ada", 250), 5);
        assert_eq!(admitted("ada", 60_000), 20);
    }
}
