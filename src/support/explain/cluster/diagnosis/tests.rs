//! The findings that real nodes cannot cause in a short test. `tests/it/operations/doctor.rs` causes the others.

use aegis_answers::Time;
use aegis_answers::cluster::MemberState;
use aegis_answers::node::Alarm;
use aegis_ledger::LedgerTime;
use serde_json::json;

use super::*;

mod quorums;

const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

/// Returns the problems of three voting nodes and a learner, after `change` has changed their readings.
fn problems(change: impl FnOnce(&mut [NodeReading])) -> Vec<String> {
    let found = diagnosis(None, |_, nodes| change(nodes));
    found.causes().map(|finding| finding.problem.clone()).collect()
}

fn findings(change: impl FnOnce(&mut ClusterStatus, &mut [NodeReading])) -> Vec<Finding> {
    findings_with(None, change)
}

fn findings_with(
    committee: Option<&CommitteeOverview>,
    change: impl FnOnce(&mut ClusterStatus, &mut [NodeReading]),
) -> Vec<Finding> {
    diagnosis(committee, change).findings
}

fn diagnosis(
    committee: Option<&CommitteeOverview>,
    change: impl FnOnce(&mut ClusterStatus, &mut [NodeReading]),
) -> Diagnosis {
    let members = (1..=4).map(|id| {
        json!({"id": id, "name": format!("node-{id}"), "role": if id < 4 { "voter" } else { "learner" },
            "state": "following", "peer_address": "h:2", "api_address": "h:1", "lag": 0})
    });
    let status = json!({
        "cluster_id": aegis_crypto::Digest::ZERO, "cluster_name": "demo", "incarnation": 0, "node_id": 1,
        "node_name": "node-1", "role": "leader", "leader": 1, "committed_index": 1, "free_bytes": 1,
        "term": 1, "last_index": 1, "applied_index": 1, "members": members.collect::<Vec<_>>(), "proposals": {},
        "version": "1", "alarms": [],
    });
    let healthy = "# HELP x\naegis_disk_free_bytes 9e12\naegis_disk_full_timestamp_seconds 0\n\
                   aegis_setting{key=\"raft.election_timeout_ms_max\"} 850\naegis_peer_round_trip_seconds{peer=\"3\"} NaN";
    let nodes = (1..=4).map(|id| NodeReading {
        id,
        name: format!("node-{id}"),
        version: "1".to_owned(),
        metrics: diagnosed_metrics(healthy),
        ..NodeReading::default()
    });
    let mut nodes: Vec<_> = nodes.collect();
    let mut status = serde_json::from_value(status).unwrap();
    change(&mut status, &mut nodes);
    Examination::new(status, nodes, committee.cloned(), NOW).diagnose()
}

/// Returns each finding's code, and that of its cause.
fn related(found: &[Finding]) -> Vec<(Condition, Option<Condition>)> {
    found.iter().map(|it| (it.code.known().unwrap(), it.part_of)).collect()
}

fn with_metrics(metrics: &str) -> Vec<String> {
    problems(|nodes| nodes[0].metrics.extend(diagnosed_metrics(metrics)))
}

#[test]
fn different_versions_are_listed_with_their_nodes() {
    assert_eq!(
        problems(|nodes| nodes[1].version = "2".to_owned()),
        ["the nodes run different versions: 1 on node-1, node-3, node-4; 2 on node-2"]
    );
}

#[test]
fn a_silent_node_explains_the_drafts_that_it_lacks() {
    let codes = |state: MemberState| {
        let found = findings(|status, nodes| {
            status.members[3].state = state.into();
            nodes[0].alarms = vec![Alarm::new(Condition::DraftsDiffer, "node 4 lacks changes")];
        });
        related(&found)
    };
    assert_eq!(codes(MemberState::Following), [(Condition::DraftsDiffer, None)]);
    let cause = Condition::NodeCutOff;
    assert_eq!(codes(MemberState::Silent), [(cause, None), (Condition::DraftsDiffer, Some(cause))]);
}

#[test]
fn a_disk_that_is_full_within_a_week_is_found() {
    assert_eq!(
        with_metrics("aegis_disk_full_timestamp_seconds 1800216000"),
        ["if its disk keeps filling as fast, it is full in 2.5 days"]
    );
    assert!(with_metrics("aegis_disk_full_timestamp_seconds 1801000000").is_empty());
}

#[test]
fn a_limit_is_found_when_four_fifths_of_it_are_used() {
    let codes = |name: &str, used: u32| {
        let metrics =
            format!("aegis_limit_bytes{{limit=\"{name}\"}} 100\naegis_limit_used_bytes{{limit=\"{name}\"}} {used}");
        let found = findings(|_, nodes| nodes[0].metrics.extend(diagnosed_metrics(&metrics)));
        Vec::from_iter(found.into_iter().map(|finding| finding.code))
    };
    for name in ["snapshot_size", "snapshot_space", "drafts", "of_a_later_version"] {
        assert!(codes(name, 79).is_empty(), "{name}");
        assert_eq!(codes(name, 80), [Condition::LimitNear], "{name}");
    }
    assert_eq!(codes("snapshot_space", 101), [Condition::NoRoomForSnapshot]);
}

#[test]
fn a_node_that_refuses_a_snapshot_counts_as_lost_and_explains_its_lag() {
    for code in [Condition::NoSpaceForSnapshot, Condition::SnapshotTooLarge, Condition::SnapshotRefused] {
        for lag in [250, 5_000] {
            let found = diagnosis(None, |status, nodes| {
                status.members[2].lag = Some(lag);
                nodes[2].alarms = vec![Alarm::new(code, "it refuses")];
            });
            assert_eq!(Vec::from_iter(found.causes().map(|it| it.code.clone())), [code]);
            let headline = found.health.headline;
            assert!(headline.to_string().ends_with("stops if another voting node fails."), "{headline}");
        }
    }
}

#[test]
fn only_round_trips_between_voting_nodes_need_a_longer_election_timeout() {
    assert_eq!(
        with_metrics("aegis_peer_round_trip_seconds{peer=\"2\"} 0.5"),
        ["its election timeout of 850 ms is too short for round trips of 500 ms"]
    );
    assert!(with_metrics("aegis_peer_round_trip_seconds{peer=\"4\"} 0.5").is_empty());
}

#[test]
fn what_a_validator_has_seen_is_found() {
    let seen = with_metrics(
        "aegis_committee_alarm{code=\"miscounted\"} 0\n\
         aegis_committee_alarm{validator=\"1\",code=\"diverged\"} 1\n\
         aegis_committee_evidence_total{seat=\"2\"} 1\n\
         aegis_committee_disagreements_total{seat=\"3\",field=\"result\"} 1\n\
         aegis_committee_disagreements_total{seat=\"3\",field=\"outcome\"} 1",
    );
    assert_eq!(
        seen,
        [
            "its audit log differs from the one that the committee has signed",
            "it has proof that seat 2 has contradicted itself",
            "seat 3 has proposed a result that differs from its ledger",
        ]
    );
}

#[test]
fn broken_connections_are_found_although_all_nodes_answer_the_leader() {
    assert_eq!(
        problems(|nodes| nodes[1].silent_peers = vec![3]),
        ["it does not reach node-3, although the leader does"]
    );
    assert_eq!(
        problems(|nodes| nodes[1].alarms = vec![Alarm::new(Condition::NoLeader, "No leader")]),
        ["it does not reach the leader, although other nodes do"]
    );
}

#[test]
fn wrong_clocks_of_all_nodes_date_no_finding_in_the_future() {
    let hours = |hours| NOW + SignedDuration::from_hours(hours);
    let found = findings(|_, nodes| {
        for node in &mut *nodes {
            node.time = Some(hours(72));
        }
        nodes[0].alarms = vec![Alarm { since: Some(hours(71)), ..Alarm::new(Condition::LowSpace, "the disk is full") }];
    });
    assert_eq!(found[0].problem, "the nodes' clocks are 3 days ahead of this machine's");
    assert_eq!(found[1].since, Some(hours(-1)));
    assert!(
        problems(|nodes| nodes.iter_mut().zip([0, 0, 0, 9]).for_each(|(node, ahead)| node.time = Some(hours(ahead))))
            .is_empty()
    );
}

#[test]
fn the_clocks_of_older_nodes_are_judged_by_their_last_write() {
    let written = |hours| {
        let time = NOW + SignedDuration::from_hours(hours);
        let time = Time(LedgerTime(time.as_millisecond().unsigned_abs()));
        findings(|status, _| status.ledger_time = Some(time))
    };
    assert_eq!(written(5)[0].problem, "the nodes' clocks are 5 hours ahead of this machine's");
    assert!(written(-5).is_empty());
}

#[test]
fn a_silent_seat_is_certain_only_if_no_node_that_answers_can_have_it() {
    let key = aegis_crypto::Jwk::from(aegis_crypto::SecretKey::from_seed(&[1; 32]).public());
    for (state, holder, is_provisional) in [
        (MemberState::Silent, None, false),
        (MemberState::Following, None, true),
        // The node that described the committee knows more than the one that gave the status.
        (MemberState::Following, Some(4), true),
    ] {
        let seats = (1..).zip([Some(1), Some(2), Some(3), holder]).map(|(seat, node)| {
            json!({"seat": seat, "name": format!("node-{seat}"), "public_key": key, "kid": key.public_key().kid(), "node": node})
        });
        let committee = json!({
            "epoch": 0, "since": 1, "n": 4, "tolerates": 1, "quorum": 3, "members": seats.collect::<Vec<_>>(),
        });
        let summary = json!({"epoch": 0, "certified": 0, "uncertified": 0, "seats": 4, "silent_seats": ["node-4"]});
        let found = findings_with(Some(&serde_json::from_value(committee).unwrap()), |status, _| {
            status.committee = serde_json::from_value(summary).unwrap();
            status.members[3].state = state.into();
        });
        let silent = found.iter().find(|finding| finding.code == Condition::SeatSilent);
        assert_eq!(silent.unwrap().is_provisional, is_provisional, "{state:?} {holder:?}");
    }
}

#[test]
fn the_headline_does_not_count_on_a_node_that_cannot_serve() {
    let faults: [fn(&mut ClusterStatus, &mut NodeReading); 4] = [
        |_, node| node.metrics.extend(diagnosed_metrics("aegis_behind_seconds 4")),
        |_, node| node.alarms = vec![Alarm::new(Condition::FilesLost, "deleted")],
        |_, node| node.alarms = vec![Alarm::new(Condition::NoLeader, "No leader")],
        |status, _| status.members[2].lag = Some(5_000),
    ];
    for fault in faults {
        let headline = |second: MemberState| {
            let found = diagnosis(None, |status, nodes| {
                status.members[1].state = second.into();
                fault(status, &mut nodes[2]);
            });
            let mut nodes = found.findings.iter().map(|it| it.node.as_deref());
            assert!(nodes.any(|node| node == Some("node-3")), "{found:?}");
            found.health.headline
        };
        assert!(headline(MemberState::Following).to_string().ends_with("stops if another voting node fails."));
        assert_eq!(headline(MemberState::Silent), "Too few voting nodes can serve requests.");
    }
}

#[test]
fn a_distrusted_voter_counts_as_lost_and_is_trusted_first() {
    let distrust = |nodes: &mut [NodeReading]| {
        nodes[2].alarms = vec![Alarm::new(Condition::DistrustedNode, "any words").about_node(2)];
    };
    let headline = diagnosis(None, |_, nodes| distrust(nodes)).health.headline;
    assert!(headline.to_string().ends_with("stops if another voting node fails."), "{headline}");

    let found = diagnosis(None, |status, nodes| {
        distrust(nodes);
        (status.leader, status.leaderless_since) = (None, Some(Time(LedgerTime(1))));
        status.members[0].state = MemberState::Silent.into();
    });
    assert_eq!(found.health.headline, "Nothing can be decided now.");
    let leaderless = found.findings.iter().find(|it| it.code == Condition::NoLeader).unwrap();
    let first_command = leaderless.remedy.split('`').nth(1);
    assert_eq!(first_command, Some("aegis committee trust 2"));
}

#[test]
fn a_leader_that_nobody_can_call_is_blamed_instead_of_its_followers() {
    let found = diagnosis(None, |_, nodes| {
        for node in &mut nodes[1..] {
            node.alarms = vec![Alarm::new(Condition::NoLeader, "No leader")];
        }
    });
    let blamed = found.causes().map(|it| (it.code.known().unwrap(), it.node.as_deref()));
    assert_eq!(Vec::from_iter(blamed), [(Condition::LeaderUnreachable, Some("node-1"))]);
    assert_eq!(found.health.headline, "Too few voting nodes can serve requests.");
}

#[test]
fn a_seat_with_unconfirmed_tables_has_not_lost_its_key() {
    let found = findings(|status, nodes| {
        let summary = json!({"epoch": 0, "certified": 0, "uncertified": 0, "seats": 4, "silent_seats": ["node-4"]});
        status.committee = serde_json::from_value(summary).unwrap();
        nodes[3].alarms = vec![Alarm::new(Condition::TablesUnconfirmed, "unconfirmed")];
    });
    let cause = Condition::TablesUnconfirmed;
    assert_eq!(related(&found), [(cause, None), (Condition::SeatSilent, Some(cause))]);
}

#[test]
fn a_node_that_is_down_with_its_seat_is_one_cause() {
    let summary = json!({"epoch": 0, "certified": 0, "uncertified": 0, "seats": 4, "silent_seats": ["node-3"]});
    let found = findings_with(None, |status, nodes| {
        status.committee = serde_json::from_value(summary).unwrap();
        status.members[2].state = MemberState::Silent.into();
        nodes[2].id = 9;
    });
    assert_eq!(related(&found), [(Condition::NodeSilent, None), (Condition::SeatSilent, Some(Condition::NodeSilent))]);
    assert!(found[0].problem.contains("its seat") && found[0].remedy.contains("moves the seat"));
}

#[test]
fn of_every_pair_of_conditions_both_appear_and_lost_files_come_first() {
    for (one, other) in Condition::ALL.iter().flat_map(|one| Condition::ALL.iter().map(move |other| (*one, *other))) {
        // A node can raise any code, and the first of them then meets all that the diagnosis concludes from it.
        for second in [1, 2] {
            let found = diagnosis(None, |_, nodes| {
                nodes[1].alarms.push(Alarm::new(one, "one"));
                nodes[second].alarms.push(Alarm::new(other, "other"));
            });
            for (condition, problem) in [(one, "one"), (other, "other")] {
                let finding = found.findings.iter().find(|it| it.code == condition && it.problem == problem).unwrap();
                let is_named = |it: &Finding| it.parts.iter().any(|part| part.starts_with(condition.code()));
                assert!(finding.part_of.is_none() || found.causes().any(is_named), "{found:#?}");
            }
            let has_lost_files = [one, other].contains(&Condition::FilesLost);
            assert_eq!(found.causes().next().unwrap().code == Condition::FilesLost, has_lost_files, "{found:#?}");
            assert!(!found.health.is_good);
        }
    }
}

#[test]
fn no_cause_hides_what_the_diagnosis_finds_by_itself() {
    let with = |alarm: Option<Condition>| {
        findings(|status, nodes| {
            status.members[2].lag = Some(5_000);
            status.members[3].state = MemberState::Silent.into();
            status.proposals.insert("halted".to_owned(), 1);
            nodes[1].version = "2".to_owned();
            nodes[2].metrics.extend(diagnosed_metrics("aegis_disk_free_bytes 1\naegis_memory_available_bytes 1"));
            nodes[2].alarms.extend(alarm.map(|it| Alarm::new(it, "raised")));
        })
    };
    let alone = with(None);
    assert_eq!(alone.len(), 6, "{alone:#?}");
    for condition in Condition::ALL {
        let beside = with(Some(*condition));
        assert!(alone.iter().all(|it| beside.iter().any(|other| other.problem == it.problem)), "{condition}");
    }
}

#[test]
fn a_member_that_has_told_nothing_is_not_healthy() {
    let found = diagnosis(None, |_, nodes| nodes[2].id = 9);
    assert_eq!(related(&found.findings), [(Condition::NotExamined, None)]);
    assert!(!found.health.is_good);
}

#[test]
fn a_node_without_a_vote_cannot_make_itself_the_survivor() {
    let found = findings(|status, nodes| {
        (status.leader, status.leaderless_since) = (None, Some(Time(LedgerTime(1))));
        (nodes[1].last_index, nodes[3].last_index) = (Some(7), Some(u64::MAX));
    });
    assert!(found[0].remedy.contains("`aegis restore --survivor 2`"), "{found:?}");
}
