//! Tests the remedy that the diagnosis chooses for committees of every size.

use super::*;

/// Each node votes and has a seat. The last ones were set back, and those before them are down.
fn cluster(seats: usize, down: usize, set_back: usize) -> Examination {
    let (first_down, first_set_back) = (seats - down - set_back + 1, seats - set_back + 1);
    let is_down = |id: &usize| (first_down..first_set_back).contains(id);
    let members = (1..=seats).map(|id| {
        json!({"id": id, "name": format!("node-{id}"), "role": "voter", "peer_address": "h:2", "api_address": "h:1",
            "state": if is_down(&id) { "silent" } else { "following" }, "lag": 0})
    });
    let asked = (1..=seats).find(|id| !is_down(id)).unwrap();
    let leader = (2 * down < seats).then_some(asked);
    let silent = Vec::from_iter((first_down..=seats).map(|id| format!("node-{id}")));
    let status = json!({
        "cluster_id": aegis_crypto::Digest::ZERO, "cluster_name": "demo", "incarnation": 0, "node_id": asked,
        "node_name": "node", "role": "leader", "leader": leader, "committed_index": 1, "free_bytes": 1, "term": 1,
        "leaderless_since": leader.is_none().then_some(NOW), "last_index": 1, "applied_index": 1, "proposals": {},
        "members": Vec::from_iter(members), "version": "1", "alarms": [],
        "committee": {"epoch": 0, "certified": 0, "uncertified": 0, "seats": seats, "silent_seats": silent},
    });
    let nodes = (1..=seats).filter(|id| !is_down(id)).map(|id| {
        let name = format!("node-{id}");
        let alarm = Alarm::new(Condition::SeatSetBack, "set back").about_seat(name.parse().ok()).with_remedy("new key");
        let alarms = Vec::from_iter((id >= first_set_back).then_some(alarm));
        NodeReading { id: id.try_into().unwrap(), name, alarms, last_index: Some(1), ..NodeReading::default() }
    });
    Examination::new(serde_json::from_value(status).unwrap(), nodes.collect(), None, NOW)
}

#[test]
fn a_restore_is_advised_only_if_the_seats_that_can_return_are_no_quorum() {
    for seats in 1..=31 {
        // Any two quorums share one more seat than may lie.
        let liars = (seats - 1) / 3;
        let quorum = (1..=seats).find(|quorum| 2 * quorum > seats + liars).unwrap();
        for (down, set_back) in (0..seats).flat_map(|down| (0..=seats - down).map(move |set_back| (down, set_back))) {
            let found = cluster(seats, down, set_back).diagnose();
            let needs_restore = seats - set_back < quorum;
            let case = format!("{seats} seats, {down} down, {set_back} set back");
            assert_eq!(found.causes().any(|it| it.stops_nodes), needs_restore, "{case}");
            let new_keys = found.causes().filter(|it| it.remedy == "new key").count();
            assert_eq!(new_keys, if needs_restore { 0 } else { set_back }, "{case}");
            assert_eq!(found.health.is_down, 2 * down >= seats || seats - down - set_back < quorum, "{case}");
        }
    }
}

#[test]
fn a_restore_comes_after_the_snapshot_of_a_node_that_has_lost_its_files_and_takes_the_longest_log() {
    for (last_index, source) in [(1, "`aegis restore --survivor "), (2, "`aegis restore SNAPSHOT`")] {
        let mut examined = cluster(4, 0, 2);
        examined.nodes[0].alarms = vec![Alarm::new(Condition::FilesLost, "deleted")];
        examined.nodes[0].last_index = Some(last_index);
        let found = examined.diagnose();
        let [first, second, ..] = Vec::from_iter(found.causes())[..] else { panic!("{found:#?}") };
        assert!(first.remedy.starts_with("before you stop any node, run `aegis snapshot save"), "{first:?}");
        assert!(second.remedy.contains(source) && !second.remedy.contains("--survivor 1"), "{second:?}");
    }
}
