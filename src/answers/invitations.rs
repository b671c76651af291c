//! Invitations: who invited whom, and who asked for a new key.

use aegis_crypto::Digest;
use aegis_ledger::{
    AgentId, InvitationEnd, InvitationPurpose, InvitationsRecord, LedgerTime, RecordedInvitation, Role,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::page;
use crate::path::ApiPath;
use crate::values::{Extensible, Time};

pub const LIST: ApiPath<InvitationList> = ApiPath::new("/invitations");
pub const READ: ApiPath<AgentInvitations> = ApiPath::new("/invitations/{id}");

/// The invitations of an agent, who need not have joined.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AgentInvitations {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The invitations, oldest first. Only the last one can be open. Of those that were not used, the last 16 are kept.
    pub invitations: Vec<InvitationEntry>,
}

/// An invitation.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct InvitationEntry {
    /// `join` for a new agent, or `key` for another key of a registered one.
    #[schema(value_type = String)]
    pub purpose: Extensible<InvitationPurpose>,
    /// `open`, `expired`, `used`, `revoked` (also by a newer invitation), or `refused` by the agent.
    #[schema(value_type = String)]
    pub state: Extensible<InvitationState>,
    /// The owner or manager who asked for the invitation, or null for the operator.
    #[schema(value_type = Option<String>)]
    pub asked_by: Option<AgentId>,
    /// When the invitation was made.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The time from which the invitation cannot be used.
    #[schema(value_type = String, format = DateTime)]
    pub expires_at: Time,
    /// When the invitation was used, revoked or refused. Null if it is open or has expired.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    /// The role that a new agent gets.
    #[schema(value_type = String)]
    pub role: Extensible<Role>,
    /// The agent's voting weight.
    pub weight: u32,
    /// SHA-256 of the signed invitation, which is the part of its link after `#`.
    #[schema(value_type = String)]
    pub digest: Digest,
}

/// The values of [`InvitationEntry::state`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InvitationState {
    Open,
    Expired,
    Used,
    Revoked,
    Refused,
}

impl InvitationEntry {
    fn new(invitation: RecordedInvitation, now: LedgerTime) -> Self {
        let state = match invitation.end {
            Some((InvitationEnd::Used, _)) => InvitationState::Used,
            Some((InvitationEnd::Revoked, _)) => InvitationState::Revoked,
            Some((InvitationEnd::Refused, _)) => InvitationState::Refused,
            None if now < invitation.expires_at => InvitationState::Open,
            None => InvitationState::Expired,
        };
        Self {
            purpose: invitation.purpose.into(),
            state: state.into(),
            asked_by: invitation.asked_by,
            created_at: Time(invitation.created_at),
            expires_at: Time(invitation.expires_at),
            ended_at: invitation.end.map(|(_, time)| Time(time)),
            role: invitation.role.into(),
            weight: invitation.weight,
            digest: invitation.digest,
        }
    }
}

impl AgentInvitations {
    /// Describes the invitations at the time `now`.
    pub fn new(record: InvitationsRecord, now: LedgerTime) -> Self {
        let invitations = record.invitations.into_iter();
        Self {
            agent_id: record.agent,
            invitations: invitations.map(|invitation| InvitationEntry::new(invitation, now)).collect(),
        }
    }

    /// The invitation with which the agent has joined.
    pub fn joined_with(&self) -> Option<&InvitationEntry> {
        self.invitations.iter().find(|invitation| {
            invitation.purpose == InvitationPurpose::Join && invitation.state == InvitationState::Used
        })
    }

    /// Whether the latest invitation was one to join, and was revoked.
    pub fn is_revoked(&self) -> bool {
        self.invitations
            .last()
            .is_some_and(|latest| latest.purpose == InvitationPurpose::Join && latest.state == InvitationState::Revoked)
    }

    /// The invitations for another key for which owners have asked.
    pub fn replacements(&self) -> impl Iterator<Item = &InvitationEntry> {
        self.invitations
            .iter()
            .filter(|invitation| invitation.purpose == InvitationPurpose::Key && invitation.asked_by.is_some())
    }

    /// The replacement whose key does not work yet, and which the agent can refuse.
    pub fn open_replacement(&self) -> Option<&InvitationEntry> {
        self.replacements().find(|invitation| invitation.state == InvitationState::Open)
    }
}

/// A page of the list of invitations.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct InvitationList {
    /// The agents who were invited, sorted by id.
    pub agents: Vec<AgentInvitations>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(InvitationList, agents: AgentInvitations);
