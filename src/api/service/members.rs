//! Adds, moves, promotes and removes nodes. Changes that could stop the cluster are refused unless they are forced.

use aegis_crypto::SeatCount;
use aegis_ledger::{ProblemCode, query};

use super::Service;
use crate::backend::{ChangeError, Consistency, Credential, Member, NewLearner, NodeAddresses, NodeNumber};
use crate::problem::Problem;
use crate::quorum::{QuorumOutlook, VoterChange, outlook, seats_left_without};

fn quorum_risk(detail: String) -> Problem {
    Problem::new(ProblemCode::QuorumRisk, detail)
}

/// Returns the members that have one of these addresses, each with the address. The addresses of a silent member are free,
/// so that a new node can run on the machine of a lost one. An API address that several members share belongs to a load
/// balancer.
fn holders<'a>(others: &'a [Member], peer: &'a str, api: &'a str) -> Vec<(&'a Member, &'a str)> {
    let has_api = |member: &Member| member.api_address.eq_ignore_ascii_case(api);
    let is_shared = others.iter().filter(|member| has_api(member)).count() > 1;
    let held = others.iter().filter(|member| !member.is_silent()).filter_map(|member| {
        let address = [peer, api].into_iter().find(|address| {
            member.peer_address.eq_ignore_ascii_case(address)
                || (member.api_address.eq_ignore_ascii_case(address) && !is_shared)
        });
        Some((member, address?))
    });
    held.collect()
}

impl Service {
    /// Fails if another member answers at one of these addresses.
    async fn check_addresses(&self, others: &[Member], peer: &str, api: &str) -> Result<(), ChangeError> {
        for (member, address) in holders(others, peer, api) {
            if !self.backend.has_left_address(member).await {
                let reason = format!(
                    "node {} has the address {address} already; choose another one, or, if that node has just stopped, \
                     try again when `aegis status` shows it as silent",
                    member.id
                );
                return Err(ChangeError::Invalid { reason });
            }
        }
        Ok(())
    }

    pub(crate) async fn add_learner(
        &self,
        token: Credential,
        learner: NewLearner,
        standby: Option<bool>,
    ) -> Result<(), ChangeError> {
        let members = self.backend.members().await?;
        // For an existing member, the backend says whether the request repeats an earlier one or contradicts it.
        if members.iter().all(|member| member.id != learner.id) {
            if let Some(member) = members.iter().find(|member| member.name == learner.name) {
                let reason = format!("node {} has the name {} already; choose another one", member.id, member.name);
                return Err(ChangeError::Invalid { reason });
            }
            self.check_addresses(&members, &learner.peer_address, &learner.api_address).await?;
        }
        self.backend.add_learner(token, learner, standby).await
    }

    pub(crate) async fn relocate(
        &self,
        token: Credential,
        id: NodeNumber,
        addresses: NodeAddresses,
    ) -> Result<(), ChangeError> {
        let mut others = self.backend.members().await?;
        others.retain(|member| member.id != id);
        self.check_addresses(&others, &addresses.peer_address, &addresses.api_address).await?;
        self.backend.relocate(token, id, addresses).await
    }

    pub(crate) async fn promote(&self, token: Credential, id: NodeNumber, is_forced: bool) -> Result<(), Problem> {
        self.check_quorum(VoterChange::Promote(id), is_forced).await?;
        if self.backend.is_witness(id) && !is_forced {
            return Err(quorum_risk(format!(
                "node {id} is a witness, which should not vote. If you make it a voter, you can undo this only by \
                 removing it from the cluster. Add another node as a voter instead, or force the change"
            )));
        }
        Ok(self.backend.promote(token, id).await?)
    }

    pub(crate) async fn remove(&self, token: Credential, id: NodeNumber, is_forced: bool) -> Result<(), Problem> {
        self.check_quorum(VoterChange::Remove(id), is_forced).await?;
        Ok(self.backend.remove(token, id).await?)
    }

    /// Refuses a change after which the next failure would stop the cluster, unless it is forced. A change that could
    /// not even be committed is always refused.
    async fn check_quorum(&self, change: VoterChange, is_forced: bool) -> Result<(), Problem> {
        let members = self.backend.members().await?;
        if let VoterChange::Remove(node) = change
            && !is_forced
        {
            self.check_committee(node).await?;
        }
        match outlook(&members, change) {
            QuorumOutlook::Safe => Ok(()),
            QuorumOutlook::Risky(_) if is_forced => Ok(()),
            QuorumOutlook::Risky(quorum) => Err(quorum_risk(format!(
                "after this change, {} of {} voters would be reachable, and at least {} must be, so the next \
                 failure would stop the cluster; add or repair a voter first, or force the change",
                quorum.answering, quorum.voters, quorum.needed
            ))),
            QuorumOutlook::Lost(quorum) => Err(Problem::new(
                ProblemCode::QuorumLost,
                format!(
                    "after this change, {} of {} voters would be reachable, and at least {} must be, so the \
                     change could not be committed; repair a voter or remove a silent one first",
                    quorum.answering, quorum.voters, quorum.needed
                ),
            )),
        }
    }

    /// Fails if the committee would lose its quorum, since a node that leaves takes the key of its seat with it.
    async fn check_committee(&self, node: NodeNumber) -> Result<(), Problem> {
        let backend = &self.backend;
        let view = backend.view(Consistency::Stale).await?;
        let Some(record) = query::newest_committee(&*view.archive, backend.genesis())? else {
            return Ok(());
        };
        let Some(committee) = SeatCount::new(record.seats.len()) else {
            return Ok(());
        };
        backend.refresh_seats().await;
        let Some((seat, left)) = seats_left_without(&backend.seats_by_node(), node, committee) else {
            return Ok(());
        };
        let seat = record.seats.get(usize::from(seat.0)).map_or("?", |seat| seat.name.as_str());
        Err(quorum_risk(format!(
            "the node holds the committee's seat {seat}. Without it, {left} of {} seats would be reachable, \
             and at least {} must be, so decisions would no longer be certified; give the seat a key on another \
             node first (`aegis committee rotate-key {seat}`), or force the change",
            committee.count(),
            committee.quorum()
        )))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(id: u64, state: &str) -> Member {
        let member = serde_json::json!({
            "id": id, "name": format!("node-{id}"), "role": "voter", "state": state,
            "peer_address": format!("host-{id}:8004"), "api_address": "api:8003",
        });
        serde_json::from_value(member).unwrap()
    }

    #[test]
    fn the_addresses_of_a_member_are_free_once_it_is_silent() {
        for (peer, api) in [("HOST-2:8004", "new:8003"), ("new:8004", "api:8003")] {
            assert_eq!(holders(&[member(2, "following")], peer, api).len(), 1);
            assert!(holders(&[member(2, "silent")], peer, api).is_empty());
        }
    }

    #[test]
    fn members_share_the_address_of_a_load_balancer() {
        let members = [member(1, "leading"), member(2, "following")];
        assert!(holders(&members, "host-3:8004", "api:8003").is_empty());
    }
}
