//! Gives the nodes of a new cluster their numbers, hosts and ports.

use super::error::{FolderError, FolderResult};
use super::plan::{NodePlan, Ports, split_address};
use super::register::NodeJob;

const NODES_MAX: u64 = 31;
pub const DEFAULT_PORT: u16 = 8003;

/// The number of nodes of each kind. Voting nodes have the lower ids.
#[derive(Clone, Copy, Debug)]
pub struct ClusterSize {
    pub voters: u64,
    pub witnesses: u64,
}

/// `hosts` has one host for all nodes, or one for each.
pub fn plan_nodes(size: ClusterSize, hosts: &[String], port: u16) -> FolderResult<Vec<NodePlan>> {
    let nodes = size.voters.saturating_add(size.witnesses);
    if nodes > NODES_MAX {
        return Err(FolderError::Layout(format!("{nodes} nodes are too many: a new cluster has at most {NODES_MAX}")));
    }
    let given = u64::try_from(hosts.len()).unwrap_or(u64::MAX);
    if given != 1 && given != nodes {
        let or = if given == size.voters { ", or leave the witnesses out with --witnesses 0" } else { "" };
        let what = format!("there are {nodes} nodes and {given} hosts; give one --host, or one for each node{or}");
        return Err(FolderError::Layout(what));
    }
    let mut plan: Vec<NodePlan> = Vec::new();
    for (id, host) in (1..=nodes).zip(hosts.iter().cycle()) {
        let before = plan.iter().filter(|node| node.host == *host).count();
        let number = u64::try_from(before).unwrap_or(u64::MAX).saturating_add(1);
        let ports = Ports::of(port, number).ok_or(FolderError::NoPorts(port))?;
        plan.push(NodePlan { job: NodeJob::of_founder(id, size.voters), ..NodePlan::new(id, host, ports) });
    }
    Ok(plan)
}

/// Returns the API port of the first node on a machine of a cluster with these addresses.
pub fn first_port<'a>(addresses: impl Iterator<Item = &'a String>) -> u16 {
    let ports = addresses.filter_map(|address| Some(split_address(address)?.1));
    ports.min().unwrap_or(DEFAULT_PORT)
}

/// Refuses an option that is given for only some of the nodes, or too often.
pub fn check_one_for_each(nodes: &[NodePlan], given: usize, what: &str, option: &str) -> FolderResult<()> {
    let nodes = nodes.len();
    if given == 0 || given == nodes {
        return Ok(());
    }
    Err(FolderError::Layout(format!("there are {nodes} nodes and {given} {what}; give one {option} for each node")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn voters(voters: u64) -> ClusterSize {
        ClusterSize { voters, witnesses: 0 }
    }

    #[test]
    fn the_default_number_of_witnesses_depends_on_the_voters() {
        let size = ClusterSize { voters: 3, witnesses: 1 };
        let plan = plan_nodes(size, &hosts(&["a", "a", "a", "b"]), 8003).unwrap();
        let witnesses: Vec<_> = plan.iter().map(|node| node.is_witness()).collect();
        assert_eq!(witnesses, [false, false, false, true]);
        assert_eq!(plan[3].api_address(), "b:8003");
    }

    fn hosts(hosts: &[&str]) -> Vec<String> {
        hosts.iter().map(|host| (*host).to_owned()).collect()
    }

    #[test]
    fn nodes_on_one_host_get_different_ports() {
        let plan = plan_nodes(voters(3), &hosts(&["127.0.0.1"]), 8003).unwrap();
        let ports: Vec<_> = plan.iter().map(|node| (node.ports.api, node.ports.peers, node.ports.events)).collect();
        assert_eq!(ports, [(8003, 8004, 8006), (8013, 8014, 8016), (8023, 8024, 8026)]);
    }

    #[test]
    fn nodes_on_different_hosts_get_the_same_ports() {
        let plan = plan_nodes(voters(3), &hosts(&["a", "b", "a"]), 8003).unwrap();
        let apis: Vec<_> = plan.iter().map(NodePlan::api_address).collect();
        assert_eq!(apis, ["a:8003", "b:8003", "a:8013"]);
    }

    #[test]
    fn an_impossible_plan_is_refused() {
        assert!(matches!(plan_nodes(voters(3), &hosts(&["a", "b"]), 8003), Err(FolderError::Layout(_))));
        assert!(matches!(plan_nodes(voters(3), &hosts(&["a"]), 65_520), Err(FolderError::NoPorts(_))));
        let size = ClusterSize { voters: 31, witnesses: 1 };
        assert!(matches!(plan_nodes(size, &hosts(&["a"]), 8003), Err(FolderError::Layout(_))));
    }
}
