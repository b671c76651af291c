//! Who is in a space or was invited to it, and the invitations for a list of people.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use aegis_answers::Extensible;
use aegis_answers::agents::Agent;
use aegis_answers::invitations::{InvitationEntry, InvitationState};
use aegis_crypto::Digest;
use aegis_crypto::claims::AgentType;
use aegis_ledger::{AgentId, InvitationPurpose, Role, SpaceId, Standing};

use crate::folder::invitees::{DraftInvitation, Invitee};
use crate::invitation::Invitation;
use crate::inviter::{InviteError, Inviter, in_background};
use crate::lists::{KnownPerson, KnownState, ListPlan, PlannedRow, RowStep};

/// The members of a space, and the people who were invited to it.
pub struct Roster {
    space: Option<SpaceId>,
    agents: Vec<Agent>,
    /// The owners and managers.
    managers: BTreeSet<AgentId>,
    pub(crate) invitees: BTreeMap<AgentId, Invitee>,
    /// The latest recorded invitation of each person.
    latest: BTreeMap<AgentId, InvitationEntry>,
}

impl Roster {
    /// The people whom a list must not invite a second time.
    pub fn known(&self) -> Vec<KnownPerson> {
        let invited = self.invitees.iter().map(|(id, invitee)| KnownPerson {
            id: id.clone(),
            name: invitee.name.clone(),
            fingerprint: invitee.fingerprint,
            state: KnownState::Invited,
        });
        self.agents.iter().map(KnownPerson::from).chain(invited).collect()
    }

    /// Whether a row keeps the invitation that it has. A new one would end a link that may have been sent.
    pub(crate) fn keeps_invitation(&self, row: &PlannedRow) -> bool {
        let Some(id) = row.id.as_ref().filter(|_| row.step == RowStep::InviteAgain) else {
            return false;
        };
        self.latest.get(id).is_some_and(|latest| {
            let has_weight = row.person.weight.is_none_or(|weight| weight == latest.weight);
            // A list gives no roles, so it must not replace an invitation with one.
            latest.role != Role::Member || (has_weight && self.works(latest))
        })
    }

    fn works(&self, entry: &InvitationEntry) -> bool {
        state_now(entry, &self.managers) == InvitationState::Open
    }

    /// The number of people who can still join with their invitations.
    pub(crate) fn awaited(&self) -> usize {
        let latest = self.latest.values();
        latest.filter(|latest| latest.purpose == InvitationPurpose::Join && self.works(latest)).count()
    }
}

pub(crate) fn may_invite(agent: &Agent) -> bool {
    agent.status.known().is_some_and(Standing::may_vote)
        && (agent.has_role(Role::Owner) || agent.has_role(Role::Manager))
}

/// The ledger refuses an open invitation whose inviter is no owner or manager any more, so it counts as expired.
pub(crate) fn state_now(entry: &InvitationEntry, managers: &BTreeSet<AgentId>) -> Extensible<InvitationState> {
    let is_orphaned = entry.asked_by.as_ref().is_some_and(|id| !managers.contains(id));
    if is_orphaned && entry.state == InvitationState::Open {
        InvitationState::Expired.into()
    } else {
        entry.state.clone()
    }
}

/// Returns a random id, which says nothing about the person.
fn new_id(space: Option<&SpaceId>) -> Result<AgentId, getrandom::Error> {
    let drawn = getrandom::u64()?;
    let id = match space {
        Some(space) => format!("{space}.{drawn:016x}"),
        None => format!("p-{drawn:016x}"),
    };
    Ok(id.parse().expect("hexadecimal digits make an id"))
}

impl Inviter<'_> {
    pub(crate) async fn invitees(&self, space: Option<&SpaceId>) -> Result<BTreeMap<AgentId, Invitee>, InviteError> {
        let (invitees, space) = (self.queue.invitees(), space.cloned());
        Ok(in_background(move || invitees.of_space(space.as_ref())).await?)
    }

    /// Reads the people of a space; `None` stands for `default`.
    pub async fn roster(&self, space: Option<&SpaceId>) -> Result<Roster, InviteError> {
        let recorded = self.client.invitations().await?.into_iter();
        let latest = recorded.filter_map(|mut one| Some((one.agent_id, one.invitations.pop()?)));
        let agents = self.client.agents().await?;
        let managers = agents.iter().filter(|agent| may_invite(agent));
        Ok(Roster {
            space: space.cloned(),
            latest: latest.collect(),
            managers: managers.map(|agent| agent.agent_id.clone()).collect(),
            agents,
            invitees: self.invitees(space).await?,
        })
    }

    /// Signs an open invitation again, which gives the same link. An owner or a manager gets only the links for which
    /// they have asked, since members are told who has invited whom.
    pub(crate) fn open_link(&self, id: &AgentId, invitee: &Invitee, entry: &InvitationEntry) -> Option<String> {
        let is_own = self.asker.is_none() || self.asker == entry.asked_by.as_ref();
        if !is_own || entry.state != InvitationState::Open {
            return None;
        }
        let (id, name) = (id.clone(), invitee.name.clone());
        let invitation = Invitation {
            exp: entry.expires_at.timestamp().as_second(),
            weight: entry.weight,
            ..Invitation::new(self.cluster_id, id, name, invitee.r#type, Duration::ZERO)
        };
        let signed = invitation.sign(self.key);
        (Digest::of(&signed) == entry.digest).then(|| self.link(&signed))
    }

    /// The link of a row that keeps its invitation, if this inviter may have it.
    pub(crate) fn kept_link(&self, roster: &Roster, row: &PlannedRow) -> Option<(AgentId, String)> {
        let id = row.id.as_ref().filter(|_| roster.keeps_invitation(row))?;
        let link = self.open_link(id, roster.invitees.get(id)?, roster.latest.get(id)?)?;
        Some((id.clone(), link))
    }

    /// Invites the people of a list. Returns the id and the link for each row that has one.
    pub async fn invite_list(
        &self,
        plan: &ListPlan,
        roster: &Roster,
        r#type: AgentType,
        lasting: Duration,
    ) -> Result<Vec<Option<(AgentId, String)>>, InviteError> {
        let (mut links, mut drafts, mut places) = (Vec::new(), Vec::new(), Vec::new());
        for (place, row) in plan.rows.iter().enumerate() {
            links.push(self.kept_link(roster, row));
            if row.step.has_link() && !roster.keeps_invitation(row) {
                let draft = self.draft(roster, row, r#type, lasting).await?;
                places.push((place, draft.invitation.agent_id.clone()));
                drafts.push(draft);
            }
            // Signing the links of a long list must not hold up other requests.
            tokio::task::coop::consume_budget().await;
        }
        let issued = self.invite_all(drafts, Role::Member).await?;
        for ((place, id), link) in places.into_iter().zip(issued) {
            links[place] = Some((id, link));
        }
        Ok(links)
    }

    async fn draft(
        &self,
        roster: &Roster,
        row: &PlannedRow,
        r#type: AgentType,
        lasting: Duration,
    ) -> Result<DraftInvitation, InviteError> {
        let id = match &row.id {
            // Owners and managers choose no ids: an id can look like somebody else's, or be meant for them.
            Some(id) if self.asker.is_none() || row.step != RowStep::Invite => id.clone(),
            _ => new_id(roster.space.as_ref())?,
        };
        let earlier = roster.latest.get(&id).map(|latest| latest.weight);
        let mut invitation = Invitation {
            weight: row.person.weight.or(earlier).unwrap_or(1),
            ..Invitation::new(self.cluster_id, id, row.person.name.clone(), r#type, lasting)
        };
        if row.step == RowStep::AddKey {
            invitation = invitation.for_present_keys(self.client).await?;
        }
        Ok(DraftInvitation { invitation, fingerprint: Some(row.person.fingerprint()) })
    }
}

#[cfg(test)]
mod tests {
    use InvitationState::*;
    use aegis_answers::Time;
    use aegis_ledger::LedgerTime;

    use super::*;

    #[test]
    fn an_invitation_works_only_while_its_inviter_may_invite() {
        let managers = BTreeSet::from(["owner".parse().unwrap()]);
        for (asker, recorded, listed) in
            [(None, Open, Open), (Some("owner"), Open, Open), (Some("gone"), Open, Expired), (Some("gone"), Used, Used)]
        {
            let entry = InvitationEntry {
                purpose: InvitationPurpose::Join.into(),
                state: recorded.into(),
                asked_by: asker.map(|id| id.parse().unwrap()),
                created_at: Time(LedgerTime(0)),
                expires_at: Time(LedgerTime(0)),
                ended_at: None,
                role: Role::Member.into(),
                weight: 1,
                digest: Digest::ZERO,
            };
            assert_eq!(state_now(&entry, &managers), listed, "{asker:?}");
        }
    }
}
