use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use serde_json::json;

use super::*;
use crate::folder::RecordedNode;
use crate::{DataPosition, LogEnd};

fn members(hosts: &[u64]) -> Vec<SavedMember> {
    let member = |id: &u64| SavedMember {
        id: *id,
        name: format!("node-{id}"),
        voter: true,
        peer_address: format!("h{id}:8004"),
        api_address: format!("h{id}:8003"),
    };
    hosts.iter().map(member).collect()
}

fn backup(index: u64) -> SnapshotSummary {
    SnapshotSummary {
        cluster_id: Digest::ZERO,
        incarnation: 7,
        index,
        bytes: 1 << 20,
        digest: Digest::ZERO,
        records: BTreeMap::new(),
        members: members(&[1, 2, 3]),
        seats: None,
        last_write_at: String::new(),
        backup: None,
        lacks: Vec::new(),
    }
}

fn machine(index: u64, hosts: &[u64]) -> FolderState {
    let mut state = FolderState::default();
    state.data.push(StoredData {
        dir: "store".into(),
        node: 1,
        position: DataPosition { cluster_id: Digest::ZERO, incarnation: 7, index },
        members: members(hosts),
        has_run: true,
        testimony: None,
        log_start: None,
        log_end: LogEnd { index, term: 1, head: None, writes: Vec::new() },
        set_back: BTreeSet::new(),
    });
    state
}

/// These nodes of the cluster on the hosts 1 to 3 answer.
fn running(nodes: &[u64], leader: Option<u64>) -> RunningNodes {
    let members = members(&[1, 2, 3]).into_iter().map(|it| {
        json!({
            "id": it.id, "name": it.name, "role": "voter", "state": "following", "api_address": it.api_address,
            "peer_address": it.peer_address,
        })
    });
    let members = Vec::from_iter(members);
    let status = |id: &u64| {
        json!({
            "cluster_id": Digest::ZERO, "cluster_name": "c", "incarnation": 7, "node_id": id, "node_name": "n",
            "role": "follower", "leader": leader, "term": 1, "last_index": 1, "committed_index": 1, "applied_index": 1,
            "members": members, "proposals": {}, "free_bytes": 0, "alarms": [], "version": "0",
        })
    };
    let statuses = nodes.iter().map(|id| serde_json::from_str(&status(id).to_string()).unwrap());
    RunningNodes { statuses: statuses.collect(), refusing: BTreeSet::new() }
}

/// Restores the backup with the index 100 to these hosts.
fn decide(
    hosts: &[u64],
    states: &[FolderState],
    running: &RunningNodes,
    change: impl FnOnce(&mut RestoreSurvey<'_>),
) -> Result<RestoreDecision, RestoreRefusal> {
    let (source, machines) = (backup(100), Vec::from_iter(states.iter().map(|it| ("h".to_owned(), it.clone()))));
    let data = states.iter().enumerate().flat_map(|(at, state)| {
        state.data.iter().map(move |data| SurveyedData { machine: Some(at), is_source: false, data })
    });
    let mut survey = RestoreSurvey {
        source: &source,
        members: &source.members,
        later: &[],
        registers: &[Register { incarnation: 7, ..Register::default() }],
        restores: 0,
        machines: &machines,
        data: &Vec::from_iter(data),
        running,
        believes_nodes: true,
        given_up: None,
    };
    change(&mut survey);
    survey.decide(&members(hosts))
}

#[test]
fn a_cluster_that_works_is_ended_only_if_the_operator_names_it() {
    for (nodes, leader, works) in [(&[1][..], Some(2), true), (&[1, 2], None, true), (&[1], None, false)] {
        let running = running(nodes, leader);
        let refused = decide(&[1, 4, 5], &[], &running, |_| {});
        assert_eq!(matches!(refused, Err(RestoreRefusal::ClusterWorks { incarnation: 7, .. })), works, "{nodes:?}");
        let old = decide(&[1, 4, 5], &[], &running, |it| it.given_up = Some(7)).unwrap().old_cluster;
        assert_eq!(old, OldCluster { ended: [7].into(), is_copy: false, left_behind: members(&[2, 3]) });
    }
}

#[test]
fn a_restore_on_other_hosts_is_a_copy_only_while_the_cluster_works() {
    let copy = decide(&[4, 5, 6], &[], &running(&[1, 2], Some(1)), |_| {}).unwrap().old_cluster;
    assert_eq!(copy, OldCluster { is_copy: true, ..OldCluster::default() });
    let moved = decide(&[4, 5, 6], &[], &RunningNodes::default(), |_| {}).unwrap().old_cluster;
    assert_eq!(moved, OldCluster { left_behind: members(&[1, 2, 3]), ..OldCluster::default() });
}

#[test]
fn a_node_that_refuses_the_token_counts_as_running() {
    let running = RunningNodes { refusing: ["h1".to_owned()].into(), ..RunningNodes::default() };
    assert!(matches!(decide(&[4, 5, 6], &[], &running, |_| {}), Err(RestoreRefusal::TokenRefused(_))));
}

#[test]
fn newer_data_is_believed_unless_a_node_has_lied() {
    let (states, none) = ([99, 100, 120].map(|index| machine(index, &[1, 2, 3])), RunningNodes::default());
    let decision = decide(&[1, 2, 3], &states, &none, |_| {}).unwrap();
    assert_eq!(decision.beliefs, [Belief::Doubted { may_be_newer: false }, Belief::Believed, Belief::Believed]);
    assert!(decision.knows_the_end);
    let doubted = decide(&[1, 2, 3], &states, &none, |it| it.believes_nodes = false).unwrap();
    assert_eq!(doubted.beliefs, [Belief::Doubted { may_be_newer: true }; 3]);
    let one_of_three = [machine(120, &[1, 2, 3]), FolderState::default(), FolderState::default()];
    assert!(!decide(&[1, 2, 3], &one_of_three, &none, |_| {}).unwrap().knows_the_end);
}

#[test]
fn a_machine_can_show_earlier_restores_but_not_use_up_their_numbers() {
    let restores = |count: u64| {
        let states = [machine(count * 1_000_000_000_000, &[1, 2, 3])];
        decide(&[1, 2, 3], &states, &RunningNodes::default(), |_| {}).map(|it| it.restores)
    };
    assert_eq!(restores(2).unwrap(), 2);
    assert!(matches!(restores(8_000), Err(RestoreRefusal::FalseRestores { restores: 8_000, .. })));
}

#[test]
fn a_new_member_needs_most_machines_and_the_operators_folder() {
    let (source, mut register) = (backup(100), Register::default());
    let at_the_end = |register: &Register, reports: &[&[u64]]| {
        let known = KnownMembers { source: &source, saved: &source.members, later: &[], register };
        let (members, disagree) = known.at_the_end(&Vec::from_iter(reports.iter().map(|it| machine(120, it))));
        (Vec::from_iter(members.iter().map(|it| it.id)), disagree)
    };
    assert_eq!(at_the_end(&register, &[&[1, 3, 5], &[1, 3, 5]]), (vec![1, 2, 3], true));
    let (api_address, peer_address) = ("h5:8003".to_owned(), Some("h5:8004".to_owned()));
    register.nodes.insert(5, RecordedNode { api_address, peer_address, ..RecordedNode::default() });
    assert_eq!(at_the_end(&register, &[&[1, 3, 5], &[1, 3, 5]]), (vec![1, 3, 5], false));
    assert_eq!(at_the_end(&register, &[&[1, 3, 5], &[1, 2, 3]]), (vec![1, 2, 3], true));
    assert_eq!(at_the_end(&register, &[&[1]]), (vec![1, 2, 3], true));
    assert_eq!(at_the_end(&register, &[]), (vec![1, 2, 3], false));
}
