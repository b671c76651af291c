//! Describes the members of the cluster to clients.

use std::collections::BTreeSet;
use std::sync::Arc;

use aegis_answers::cluster::{Member, MemberRole, MemberState, NodeNumber};
use aegis_peers::NodeId;
use aegis_raft::{RaftMember, RaftMemberRole, RaftMemberState};

use crate::cluster::reports::PeerReports;

/// The facts about the members that Raft does not have.
pub(super) struct MemberDirectory {
    /// The witnesses that the node's configuration names.
    pub(super) witnesses: BTreeSet<NodeId>,
    pub(super) reports: Arc<PeerReports>,
}

impl MemberDirectory {
    pub(super) fn is_witness(&self, node: NodeNumber) -> bool {
        NodeId::new(node.0).is_some_and(|id| self.witnesses.contains(&id))
    }

    pub(super) fn describe(&self, members: &[RaftMember]) -> Vec<Member> {
        let seats_by_node = self.reports.seats_by_node();
        let describe = |member: &RaftMember| {
            let id = NodeNumber(member.id.get());
            let report = self.reports.standby_report(member.id);
            let contact = self.reports.contacts.get(member.id);
            let learns = member.role == RaftMemberRole::Learner;
            let standby = learns && self.reports.is_standby(member.id);
            // A witness that replaced another is in no node's configuration, but holds a committee seat.
            let is_seated = seats_by_node.iter().any(|(node, _)| *node == id);
            Member {
                id,
                name: member.node.name.clone(),
                role: role(member.role).into(),
                peer_address: member.node.peer_addr.clone(),
                api_address: member.node.api_addr.clone(),
                state: state(member.state).into(),
                witness: learns && !standby && (self.is_witness(id) || is_seated),
                lag: member.lag,
                last_contact_ms: member.silent_for.map(|time| u64::try_from(time.as_millis()).unwrap_or(u64::MAX)),
                standby,
                zone: report.zone,
                silent_since: contact.as_ref().and_then(|contact| contact.silent_since()),
                last_absence: contact.and_then(|contact| contact.last_absence()),
            }
        };
        members.iter().map(describe).collect()
    }
}

const fn role(role: RaftMemberRole) -> MemberRole {
    match role {
        RaftMemberRole::Voter => MemberRole::Voter,
        RaftMemberRole::Learner => MemberRole::Learner,
    }
}

const fn state(state: RaftMemberState) -> MemberState {
    match state {
        RaftMemberState::Leading => MemberState::Leading,
        RaftMemberState::Following => MemberState::Following,
        RaftMemberState::Silent => MemberState::Silent,
        RaftMemberState::Unknown => MemberState::Unknown,
    }
}
