//! Permissions. Every operation declares who may do it ([`AuthorizedGroup`]), and this module checks whether a
//! principal is one of them. Voting and delegating need no permission, since every agent does so only for itself.

use aegis_crypto::claims::AgentType;

use crate::memory::Ledger;
use crate::refusals::{OracleTask, Reason, Refusal};
use crate::tables::{AgentSummary, AppealRecord, CommandError, ProposalRecord, Transaction};
use crate::types::{AgentId, AuthorizedGroup, Permission, Principal, ProposalNo, Role, SpaceId};

/// The subject of an operation, if the permission depends on it.
#[derive(Clone, Copy)]
pub(crate) enum PermissionSubject<'a> {
    /// The permission does not depend on a subject.
    Nothing,
    Agent(&'a AgentId),
    Proposal(&'a ProposalRecord),
    /// A space; `None` stands for `default`.
    Space(Option<&'a SpaceId>),
}

/// An agent or a proposal that a command names. It determines the space that the command concerns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Agent(AgentId),
    Proposal(ProposalNo),
}

impl Ledger {
    /// Fails unless the principal has the permission.
    pub(crate) fn require(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        who: impl Into<Permission>,
        about: PermissionSubject<'_>,
        refused: Reason,
    ) -> Result<(), CommandError> {
        let who = who.into();
        if self.is_among(tx, by, who.by, about)? || self.has_role(tx, by, who.role, about)? {
            Ok(())
        } else {
            Err(forbidden(by, refused).into())
        }
    }

    /// Returns true if the principal has at least this role in the space of the subject.
    fn has_role(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        least: Option<Role>,
        about: PermissionSubject<'_>,
    ) -> Result<bool, CommandError> {
        let (Some(least), Principal::Agent(id)) = (least, by) else {
            return Ok(false);
        };
        let holder = self.agents.get(id);
        let holder = holder.filter(|agent| agent.role >= least && !agent.standing.is_final());
        if holder.is_none() {
            return Ok(false);
        }
        let space = match about {
            PermissionSubject::Nothing => return Ok(false),
            PermissionSubject::Agent(agent) => self.spaces.space_of(agent).map(|space| space.id.clone()),
            PermissionSubject::Proposal(record) => tx.space_of(record.no)?,
            PermissionSubject::Space(space) => space.cloned(),
        };
        Ok(self.spaces.space_of(id).map(|space| &space.id) == space.as_ref())
    }

    /// Returns the reason for the refusal if somebody who is not an oracle tries a task that is reserved for oracles.
    pub(crate) const fn only_oracles(&self, task: OracleTask) -> Reason {
        let attested = self.committee.is_some();
        Reason::OnlyOracles { task, attested }
    }

    fn is_among(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        who: AuthorizedGroup,
        about: PermissionSubject<'_>,
    ) -> Result<bool, CommandError> {
        let record = match about {
            PermissionSubject::Proposal(record) => Some(record),
            PermissionSubject::Nothing | PermissionSubject::Agent(_) | PermissionSubject::Space(_) => None,
        };
        let frozen = record.and_then(|record| record.frozen.as_ref());
        let policy = frozen.map(|frozen| &frozen.policy);
        let is_administrator = *by == Principal::Administrator;
        let is_author = record.is_some_and(|record| record.author == *by);
        let id = by.agent();
        Ok(match who {
            AuthorizedGroup::Administrator => is_administrator,
            AuthorizedGroup::Voter => *by == Principal::Voters,
            AuthorizedGroup::Proposer => is_administrator || id.is_some(),
            AuthorizedGroup::Operator => {
                let agent = id.map(|id| self.present_agent(id)).transpose()?;
                is_administrator || agent.is_some_and(|agent| agent.is_operator)
            }
            AuthorizedGroup::Owner => matches!(about, PermissionSubject::Space(space) if self.owns(by, space)),
            AuthorizedGroup::Author => is_administrator || is_author,
            AuthorizedGroup::Delegator => id.is_some(),
            AuthorizedGroup::Member | AuthorizedGroup::Manager | AuthorizedGroup::Chair | AuthorizedGroup::Officer => {
                false
            }
            AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey => {
                let is_agent = matches!(about, PermissionSubject::Agent(agent) if id == Some(agent));
                is_administrator || *by == Principal::Registrar || is_agent
            }
            AuthorizedGroup::Registrar => is_administrator || *by == Principal::Registrar,
            AuthorizedGroup::Decider => id.is_some_and(|id| self.decides(id)),
            AuthorizedGroup::Itself => {
                matches!(about, PermissionSubject::Agent(agent) if id == Some(agent))
            }
            AuthorizedGroup::Elector => match (record, id) {
                (Some(record), Some(id)) => tx.elector_index(record, id)?.is_ok(),
                _ => false,
            },
            AuthorizedGroup::Reviewer => {
                let reviewers = policy.map(|policy| policy.reviewers.as_slice());
                let is_reviewer = id.is_some_and(|id| reviewers.unwrap_or_default().contains(id));
                is_administrator || is_reviewer || self.reviews_as_owner(tx, by, record)?
            }
            AuthorizedGroup::Arbiter => {
                let arbiter = policy.and_then(|policy| policy.arbiter.as_ref());
                arbiter.is_some() && arbiter == id
            }
            AuthorizedGroup::AuthorOrOracle if is_author => true,
            AuthorizedGroup::Oracle | AuthorizedGroup::AuthorOrOracle => {
                is_administrator || self.is_one_of(id, &[AgentType::Oracle])?
            }
            AuthorizedGroup::Analyser => {
                is_administrator || self.is_one_of(id, &[AgentType::Oracle, AgentType::System])?
            }
        })
    }

    /// Returns true if the principal reviews an appeal because it owns the proposal's space. Policies belong to the
    /// whole cluster, so a space cannot name reviewers itself, and those of other spaces cannot see its proposals.
    fn reviews_as_owner(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        record: Option<&ProposalRecord>,
    ) -> Result<bool, CommandError> {
        let record = record.filter(|_| self.core.level.lets_owners_review());
        let (Some(record), Principal::Agent(id)) = (record, by) else {
            return Ok(false);
        };
        let Some(space) = tx.space_of(record.no)? else {
            return Ok(false);
        };
        let mut named = record.frozen.iter().flat_map(|it| &it.policy.reviewers);
        let is_here = |id: &AgentId| self.spaces.space_of(id).is_some_and(|it| it.id == space);
        if named.any(is_here) || !self.owns(by, Some(&space)) {
            return Ok(false);
        }
        let appeal = tx.read::<AppealRecord>(record.no)?;
        Ok(!appeal.map_or(Ok(false), |appeal| tx.has_appealed(record.no, &appeal, id))?)
    }

    /// Returns true if the agent has one of these types. In a cluster with a committee it must also be attested.
    fn is_one_of(&self, id: Option<&AgentId>, types: &[AgentType]) -> Result<bool, Refusal> {
        let agent: Option<&AgentSummary> = id.map(|id| self.present_agent(id)).transpose()?;
        Ok(agent.is_some_and(|agent| {
            let counts = self.committee.is_none() || agent.is_attested;
            types.contains(&agent.agent_type) && counts
        }))
    }
}

pub(crate) fn forbidden(principal: &Principal, action: Reason) -> Refusal {
    Refusal::Forbidden { who: principal.to_string(), action }
}
