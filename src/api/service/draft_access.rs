//! Finds out who makes a request about drafts, threads or shared state.
//!
//! These requests work without a Raft majority, so the rights come from this node's own tables.

use std::time::Duration;

use aegis_drafts::Actor;
use aegis_explain::ProblemReason;
use aegis_ledger::{AgentId, AgentRecord, Archive, Principal, ProblemCode, Role, SpaceId, query};

use super::{CallerIdentity, Service};
use crate::backend::{Consistency, LedgerView};
use crate::problem::Problem;

/// A node that no leader has answered for this long no longer trusts the rights that it knows.
const RIGHTS_AGE_MAX: Duration = Duration::from_secs(7 * 86_400);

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
                agent: agent.expect("the name has the form of an id, although no agent can have it"),
                is_manager: true,
            },
            is_administrator: true,
            may_write: false,
        }
    }

    fn member(record: AgentRecord) -> Self {
        let may_write = record.role >= Role::Member && record.standing.may_vote();
        Self {
            actor: Actor { agent: record.id, is_manager: may_write && record.role >= Role::Manager },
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
            (false, false) => {
                Err(Problem::forbidden("an agent with the role `reader`, or in quarantine, cannot write")
                    .with_reason(ProblemReason::may_not_write()))
            }
        }
    }
}

/// Returns the record of an agent that is neither removed nor a guest.
pub(crate) fn member_record(archive: &dyn Archive, id: &AgentId) -> Result<Option<AgentRecord>, Problem> {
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
        let guest = || Problem::forbidden("only members of a space can do this, and guests are none");
        Ok(Some(DraftCaller::member(record.ok_or_else(guest)?)))
    }

    async fn view_of_rights(&self) -> Result<LedgerView, Problem> {
        if self.backend.drafting().unconfirmed_for() <= RIGHTS_AGE_MAX {
            return Ok(self.backend.view(Consistency::Stale).await?);
        }
        let detail = "no leader has answered this node for over 7 days, so it does not know who is still a member; \
                      send the request to another node";
        let outdated = Problem::new(ProblemCode::RightsOutdated, detail);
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
