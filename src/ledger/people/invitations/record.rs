//! The stored invitations of an agent.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::tables::{key, record};
use crate::types::{AgentId, LedgerTime, Role, SpaceId};

/// The most invitations of one agent that are kept although they were not used.
const UNUSED_MAX: usize = 16;

/// The invitations of an agent, who need not have joined.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvitationsRecord {
    pub agent: AgentId,
    /// The agent's space, or `None` for `default`.
    pub space: Option<SpaceId>,
    /// The invitations, oldest first. Only the last one can be open.
    pub invitations: Vec<RecordedInvitation>,
    /// The last time when the role or the groups of the agent were changed while it had special rights.
    pub had_special_rights_at: Option<LedgerTime>,
}

record!(InvitationsRecord in Invitations, "record of invitations", key::agent(id: &'a AgentId));

/// An invitation. Its text, with the person's name, is only in its link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedInvitation {
    /// SHA-256 of the signed invitation. It is zero for one that was revoked without having been recorded.
    pub digest: Digest,
    pub purpose: InvitationPurpose,
    /// The owner or manager who asked for the invitation, or `None` for whoever has the registrar's key.
    pub asked_by: Option<AgentId>,
    /// The role of a new agent.
    pub role: Role,
    pub weight: u32,
    pub created_at: LedgerTime,
    pub expires_at: LedgerTime,
    /// How and when the invitation ended, unless it is open or has expired.
    pub end: Option<(InvitationEnd, LedgerTime)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InvitationPurpose {
    /// A new agent joins.
    Join,
    /// A registered agent gets another key.
    Key,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvitationEnd {
    Used,
    /// The registrar or an administrator revoked it, or a newer invitation replaced it.
    Revoked,
    /// The agent refused it with a key that it has.
    Refused,
}

impl RecordedInvitation {
    pub(super) fn ended_as(&self, end: InvitationEnd) -> Option<LedgerTime> {
        let found = self.end.filter(|(found, _)| *found == end);
        found.map(|(_, time)| time)
    }
}

impl InvitationsRecord {
    /// The invitation that has not ended. It may have expired.
    pub(super) fn open(&mut self) -> Option<&mut RecordedInvitation> {
        self.invitations.last_mut().filter(|last| last.end.is_none())
    }

    /// Adds an invitation, which ends the one before it.
    pub(super) fn push(&mut self, invitation: RecordedInvitation) {
        if let Some(open) = self.open() {
            open.end = Some((InvitationEnd::Revoked, invitation.created_at));
        }
        let is_unused = |earlier: &RecordedInvitation| earlier.ended_as(InvitationEnd::Used).is_none();
        let unused = self.invitations.iter().filter(|earlier| is_unused(earlier));
        if unused.count() >= UNUSED_MAX
            && let Some(oldest) = self.invitations.iter().position(is_unused)
        {
            self.invitations.remove(oldest);
        }
        self.invitations.push(invitation);
    }
}
