//! Plans the nodes of a restore, and decides which old node's place each of them takes.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::plain;
use serde::Serialize;

use super::RestoreRefusal;
use crate::SavedMember;
use crate::folder::{
    ClusterSize, FolderState, NodeJob, NodePlan, PresentNode, check_one_for_each, first_port, plan_nodes, split_address,
};

/// The operator's choice of new hosts. Without any, the nodes keep their addresses.
#[derive(Clone, Copy, Debug, Default)]
pub struct NodeChoice<'a> {
    pub hosts: &'a [String],
    pub nodes: Option<u64>,
    pub witnesses: Option<u64>,
    pub standbys: Option<u64>,
    pub zones: &'a [String],
    pub port: Option<u16>,
}

/// The facts about a node that a snapshot lacks.
#[derive(Clone, Debug, Default)]
pub struct NodeFacts {
    pub job_without_vote: Option<NodeJob>,
    pub zone: Option<String>,
}

/// A node of the restored cluster.
#[derive(Debug, Serialize)]
pub struct Successor {
    pub id: u64,
    pub role: NodeJob,
    zone: Option<String>,
    api_address: String,
    /// The node whose place it takes.
    pub predecessor: Option<SavedMember>,
    /// Whether the node has its configuration and its keys already.
    pub is_kept: bool,
    #[serde(skip)]
    member: SavedMember,
}

impl Successor {
    fn new(node: &NodePlan, member: SavedMember, predecessor: Option<SavedMember>) -> Self {
        Self {
            id: node.id,
            role: node.job,
            zone: node.zone.clone(),
            api_address: member.api_address.clone(),
            predecessor,
            is_kept: false,
            member,
        }
    }
}

pub struct Successors {
    pub nodes: Vec<NodePlan>,
    pub places: Vec<Successor>,
    /// The old nodes whose places no node takes.
    dropped: Vec<(NodeJob, SavedMember)>,
}

impl Successors {
    pub fn plan(
        args: NodeChoice<'_>,
        members: &[SavedMember],
        facts: &BTreeMap<u64, NodeFacts>,
    ) -> Result<Self, RestoreRefusal> {
        let mut old = jobs(members, facts, args.standbys);
        if args.hosts.is_empty() {
            return Self::at_old_addresses(old, facts);
        }
        let count = |job| old.iter().filter(|(own, _)| *own == job).count() as u64;
        // --witnesses limits all nodes without a vote.
        let unless_limited = |job| args.witnesses.map_or(count(job), |_| 0);
        let counts = [
            (NodeJob::Voter, args.nodes.unwrap_or(count(NodeJob::Voter))),
            (NodeJob::Witness, args.witnesses.unwrap_or(count(NodeJob::Witness))),
            (NodeJob::Standby, args.standbys.unwrap_or(unless_limited(NodeJob::Standby))),
            (NodeJob::ReadReplica, unless_limited(NodeJob::ReadReplica)),
        ];
        let jobs: Vec<_> = counts.iter().flat_map(|&(job, count)| (0..count).map(move |_| job)).collect();
        let [(_, voters), ..] = counts;
        let witnesses = jobs.len() as u64 - voters;
        let port = args.port.unwrap_or_else(|| first_port(members.iter().map(|it| &it.api_address)));
        let mut nodes = plan_nodes(ClusterSize { voters, witnesses }, args.hosts, port)?;
        check_one_for_each(&nodes, args.zones.len(), "zones", "--zone")?;

        let mut predecessors = vec![None; nodes.len()];
        // A node on the host of an old one takes its place, so that the zone stays with the machine.
        for needs_same_host in [true, false] {
            for ((node, job), found) in nodes.iter().zip(&jobs).zip(&mut predecessors) {
                let is_at_host = |member: &SavedMember| {
                    split_address(&member.api_address).is_some_and(|(host, _)| host == node.host)
                };
                let fits =
                    |(own, member): &(NodeJob, SavedMember)| own == job && (!needs_same_host || is_at_host(member));
                if let Some(at) = old.iter().position(fits).filter(|_| found.is_none()) {
                    *found = Some(old.remove(at).1);
                }
            }
        }
        let mut places = Vec::new();
        for (at, ((node, role), predecessor)) in nodes.iter_mut().zip(jobs).zip(predecessors).enumerate() {
            let recorded = || facts.get(&predecessor.as_ref()?.id)?.zone.clone();
            node.zone = args.zones.get(at).cloned().or_else(recorded);
            node.job = role;
            places.push(Successor::new(node, node.saved_member(), predecessor));
        }
        Ok(Self { nodes, places, dropped: old })
    }

    fn at_old_addresses(
        mut old: Vec<(NodeJob, SavedMember)>,
        facts: &BTreeMap<u64, NodeFacts>,
    ) -> Result<Self, RestoreRefusal> {
        old.sort();
        let (mut nodes, mut places) = (Vec::new(), Vec::new());
        for (job, member) in old {
            let node = NodePlan::at(member.id, &member.api_address, Some(&member.peer_address));
            let node = node.ok_or(RestoreRefusal::NoAddress(member.id))?;
            let node = NodePlan { job, zone: facts.get(&member.id).and_then(|it| it.zone.clone()), ..node };
            places.push(Successor::new(&node, node.saved_member(), Some(member)));
            nodes.push(node);
        }
        Ok(Self { nodes, places, dropped: Vec::new() })
    }

    /// Lets the nodes that are still on their machines keep their numbers and addresses. Those at new addresses then get
    /// numbers above `last_id`, for which no lost machine has a certificate.
    pub fn keep_present(
        &mut self,
        states: &[FolderState],
        known: &[SavedMember],
        last_id: u64,
    ) -> Result<(), RestoreRefusal> {
        let mut taken = BTreeSet::new();
        if let Some(twice) = states.iter().flat_map(|it| &it.node).find(|it| !taken.insert(it.id)) {
            return Err(RestoreRefusal::FoundTwice(twice.id));
        }
        let highest = taken.last().map(|id| last_id.max(*id));
        let mut unused = highest.into_iter().flat_map(|id| id..=u64::MAX).skip(1);
        for ((node, place), state) in self.nodes.iter_mut().zip(&mut self.places).zip(states) {
            let predecessor = place.predecessor.take();
            let member = match &state.node {
                Some(present) => kept_member(node, present, known)?,
                None => {
                    let inherited = predecessor
                        .as_ref()
                        .filter(|it| it.api_address == node.api_address())
                        .map(|it| it.id)
                        .filter(|id| highest.is_some() && !taken.contains(id));
                    node.id = inherited.or_else(|| unused.next()).unwrap_or(node.id);
                    node.saved_member()
                }
            };
            *place = Successor { is_kept: state.node.is_some(), ..Successor::new(node, member, predecessor) };
        }
        Ok(())
    }

    pub fn is_kept(&self, id: u64) -> bool {
        self.places.iter().any(|it| it.id == id && it.is_kept)
    }

    /// Returns the nodes that `cluster.members` names. A node without a vote that is named there is a witness.
    pub fn founders(&self) -> Vec<NodePlan> {
        let founders = self.nodes.iter().filter(|node| node.job <= NodeJob::Witness);
        founders.cloned().collect()
    }

    pub fn members(&self) -> Vec<SavedMember> {
        self.places.iter().map(|place| place.member.clone()).collect()
    }

    pub fn predecessors(&self) -> BTreeMap<u64, u64> {
        self.places.iter().filter_map(|it| Some((it.id, it.predecessor.as_ref()?.id))).collect()
    }

    pub fn text(&self) -> String {
        let mut text = "\nThe nodes:".to_owned();
        for place in &self.places {
            let zone = place.zone.iter().map(|zone| format!(" in zone {zone}"));
            let old = place.predecessor.iter().filter(|old| !place.is_kept && **old != place.member);
            let kept = place.is_kept.then(|| ", with its configuration and its keys".to_owned());
            let old = old.map(|old| format!(", in place of node {} at {}", old.id, old.api_address));
            let rest: String = zone.chain(old).chain(kept).collect();
            let (id, role, address) = (place.id, place.role.as_str(), &place.api_address);
            text += &format!("\n  node {id}: {role} at {address}{}", plain(&rest));
        }
        for (job, member) in &self.dropped {
            text += &format!("\n  No node takes the place of the {} {}.", job.as_str(), plain(&member.name));
        }
        text
    }
}

fn kept_member(
    node: &mut NodePlan,
    present: &PresentNode,
    known: &[SavedMember],
) -> Result<SavedMember, RestoreRefusal> {
    let (id, host) = (present.id, node.host.clone());
    (node.id, node.ports.api, node.ports.peers) = (id, present.api_listen.port(), present.peers_listen.port());
    let is_there = |member: &&SavedMember| {
        member.id == id && split_address(&member.api_address).is_some_and(|(own, _)| own == host)
    };
    let listen = present.peers_listen.ip();
    match known.iter().find(is_there) {
        Some(member) if member.voter == (node.job == NodeJob::Voter) => Ok(member.clone()),
        Some(_) => Err(RestoreRefusal::OtherJob { id, host, job: node.job }),
        None if !listen.is_unspecified() && host.parse().is_ok_and(|ip: std::net::IpAddr| ip != listen) => {
            Err(RestoreRefusal::OtherAddress { id, host, listen })
        }
        None => Ok(SavedMember { name: present.name.clone(), ..node.saved_member() }),
    }
}

/// A node without a vote whose job is unknown counts as a witness, unless it is needed to make up the standbys.
fn jobs(
    members: &[SavedMember],
    facts: &BTreeMap<u64, NodeFacts>,
    standbys: Option<u64>,
) -> Vec<(NodeJob, SavedMember)> {
    let known = |member: &SavedMember| {
        if member.voter { Some(NodeJob::Voter) } else { facts.get(&member.id)?.job_without_vote }
    };
    let known_standbys = members.iter().filter(|it| known(it) == Some(NodeJob::Standby));
    let mut missing = 0..standbys.unwrap_or(0).saturating_sub(known_standbys.count() as u64);
    // Witnesses are founding members, so standbys have the higher numbers.
    let jobs = members.iter().rev().map(|member| {
        let guessed = || missing.next().map_or(NodeJob::Witness, |_| NodeJob::Standby);
        (known(member).unwrap_or_else(guessed), member.clone())
    });
    let mut jobs: Vec<_> = jobs.collect();
    jobs.reverse();
    jobs
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Restores a cluster in which the voting node 2 was replaced by node 6.
    fn restored(is_recorded: bool, choice: NodeChoice<'_>) -> Vec<String> {
        let old = [(1, None), (3, None), (4, Some(NodeJob::Witness)), (5, Some(NodeJob::Standby)), (6, None)];
        let members = old.map(|(id, job)| SavedMember {
            id,
            name: format!("node-{id}"),
            voter: job.is_none(),
            peer_address: format!("h{id}:8004"),
            api_address: format!("h{id}:8003"),
        });
        let facts = old.into_iter().filter(|_| is_recorded).map(|(id, job_without_vote)| {
            let zone = Some(format!("z{id}"));
            (id, NodeFacts { job_without_vote, zone })
        });
        let one = ["h".to_owned()];
        let choice = NodeChoice { hosts: if choice.hosts.is_empty() { &one } else { choice.hosts }, ..choice };
        let text = Successors::plan(choice, &members, &facts.collect()).unwrap().text();
        text.lines().skip(2).map(|line| line.trim().to_owned()).collect()
    }

    #[test]
    fn roles_are_kept_and_zones_stay_with_their_hosts() {
        let hosts = ["new", "h6", "h1", "h4", "h5"].map(str::to_owned);
        assert_eq!(
            restored(true, NodeChoice { hosts: &hosts, ..NodeChoice::default() }),
            [
                "node 1: voting node at new:8003 in zone z3, in place of node 3 at h3:8003",
                "node 2: voting node at h6:8003 in zone z6, in place of node 6 at h6:8003",
                "node 3: voting node at h1:8003 in zone z1, in place of node 1 at h1:8003",
                "node 4: witness at h4:8003 in zone z4",
                "node 5: standby at h5:8003 in zone z5",
            ]
        );
    }

    #[test]
    fn nodes_that_are_left_out_are_named() {
        let lines = restored(true, NodeChoice { nodes: Some(1), witnesses: Some(0), ..NodeChoice::default() });
        assert_eq!(lines.len(), 5);
        assert_eq!(lines[3], "No node takes the place of the standby node-5.");
    }

    #[test]
    fn an_older_backup_needs_an_option_for_its_standbys() {
        assert!(restored(false, NodeChoice::default())[4].starts_with("node 5: witness"));
        let lines = restored(false, NodeChoice { standbys: Some(1), ..NodeChoice::default() });
        assert_eq!(lines[4], "node 5: standby at h:8043, in place of node 5 at h5:8003");
    }
}
