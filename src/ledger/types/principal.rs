//! Principals, and the groups of people who may give a command.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::types::{AgentId, IdError, Role};

const SYSTEM: &str = "system";
const ADMINISTRATOR: &str = "administrator";
const VOTERS: &str = "voters";
const REGISTRAR: &str = "registrar";

/// The party on whose behalf a command is given. It is authenticated before the command enters the log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Principal {
    /// The cluster itself, for example for ticks.
    System,
    /// An administrator, authenticated by the administrator's token or by a signature.
    Administrator,
    /// An agent, authenticated by a token or a signature.
    Agent(AgentId),
    /// Voters, authenticated by the signatures on their ballots.
    Voters,
    /// The registrar, authenticated by a signature.
    Registrar,
}

impl Principal {
    pub(crate) const fn agent(&self) -> Option<&AgentId> {
        match self {
            Self::Agent(id) => Some(id),
            Self::System | Self::Administrator | Self::Voters | Self::Registrar => None,
        }
    }

    /// The names of the principals that are not agents. No agent can have such an id, since the audit log and
    /// idempotency keys identify a principal by its name only.
    pub const RESERVED: [&'static str; 4] = [SYSTEM, ADMINISTRATOR, VOTERS, REGISTRAR];

    /// Returns the principal with this name.
    /// Fails if the name is neither reserved nor the id of an agent.
    pub fn named(name: &str) -> Result<Self, IdError> {
        Ok(match name {
            SYSTEM => Self::System,
            ADMINISTRATOR => Self::Administrator,
            VOTERS => Self::Voters,
            REGISTRAR => Self::Registrar,
            id => Self::Agent(id.parse()?),
        })
    }
}

impl FromStr for Principal {
    type Err = IdError;

    fn from_str(name: &str) -> Result<Self, IdError> {
        Self::named(name)
    }
}

impl fmt::Display for Principal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::System => f.write_str(SYSTEM),
            Self::Administrator => f.write_str(ADMINISTRATOR),
            Self::Agent(id) => f.write_str(id.as_str()),
            Self::Voters => f.write_str(VOTERS),
            Self::Registrar => f.write_str(REGISTRAR),
        }
    }
}

/// Who may give a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Permission {
    pub(crate) by: AuthorizedGroup,
    /// The lowest role in the space that also permits the command.
    pub(crate) role: Option<Role>,
}

/// A group of people who may give a command. Administrators may give most commands as well. New variants are appended,
/// and none are reordered, since refusals contain them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AuthorizedGroup {
    /// The agent concerned, or the registrar.
    RegistrarOrAgent,
    /// Like `RegistrarOrAgent`, but an agent must sign with the key that it replaces.
    PresentKey,
    Oracle,
    /// The author of the proposal.
    Author,
    /// The agent whose votes are delegated.
    Delegator,
    Elector,
    /// An agent that the proposal's policy names as a reviewer of appeals. If it names none in the proposal's space,
    /// an owner of this space who has not appealed; this does not apply to `default`.
    Reviewer,
    /// The agent that the proposal's policy names as arbiter.
    Arbiter,
    /// The proposal's author, or an agent of the type `oracle`.
    AuthorOrOracle,
    /// An agent of the type `oracle` or `system`.
    Analyser,
    Administrator,
    /// The agent that signed the ballot.
    Voter,
    /// Any agent.
    Proposer,
    /// An operator: an agent that manages nodes, snapshots and spaces.
    Operator,
    /// An agent who votes on decisions that affect all spaces.
    Decider,
    /// The agent concerned, and nobody else.
    Itself,
    /// An owner of the space; in `default`, administrators as long as it has no owner.
    Owner,
    Registrar,
    /// An agent who can vote in its space. Meetings check this group and the following ones themselves.
    Member,
    Manager,
    /// The chair or the deputy of a meeting.
    Chair,
    /// The chair, the deputy or the secretary of a meeting.
    Officer,
}

impl fmt::Display for AuthorizedGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::RegistrarOrAgent => "the registrar, an administrator or the agent",
            Self::PresentKey => {
                "the agent's present key, the registrar or an administrator (the new key of an \
                 attested agent needs the registrar's attestation instead)"
            }
            Self::Oracle => "an attested oracle or an administrator",
            Self::Author => "the proposal's author or an administrator",
            Self::Delegator => "the agent whose votes they are",
            Self::Elector => "an elector",
            Self::Reviewer => "a reviewer whom the policy names, or an administrator",
            Self::Arbiter => "the policy's arbiter",
            Self::AuthorOrOracle => "the proposal's author, an oracle or an administrator",
            Self::Analyser => "an attested oracle or system agent, or an administrator",
            Self::Administrator => "an administrator",
            Self::Voter => "a voter",
            Self::Proposer => "an agent or an administrator",
            Self::Operator => "an operator or an administrator",
            Self::Decider => "one of those who decide for the cluster",
            Self::Itself => "the agent itself",
            Self::Member => "a member who can vote",
            Self::Manager => "a manager or an owner of the space",
            Self::Chair => "the chair or the deputy of the meeting",
            Self::Officer => "the chair, the deputy or the secretary of the meeting",
            Self::Registrar => "the registrar or an administrator",
            Self::Owner => "an owner of the space, or in `default` an administrator as long as nobody owns it",
        })
    }
}
