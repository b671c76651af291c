//! An operator who knows nothing but what the doctor prints, and does exactly that.

use std::fs;
use std::time::Duration;

use aegis_answers::Condition;
use serde_json::Value;

use crate::cluster::Cluster;
use crate::replacement::Replacement;

const ROUNDS_MAX: usize = 12;
/// The nodes tell each other about their seats within this time.
const NEWS: Duration = Duration::from_secs(8);

/// Follows the remedies in their order until the cluster is healthy. Returns the conditions that it has acted on.
pub fn follow_the_doctor(cluster: &mut Cluster) -> Vec<Condition> {
    let mut followed = Vec::new();
    for _ in 0..ROUNDS_MAX {
        cluster.run_for(NEWS);
        let report = cluster.doctor();
        if report["healthy"] == true {
            return followed;
        }
        let mut snapshot = None;
        for finding in report["findings"].as_array().unwrap().iter().filter(|it| it["part_of"].is_null()) {
            let condition = serde_json::from_value(finding["code"].clone()).unwrap();
            followed.push(condition);
            if follow(cluster, condition, finding, &mut snapshot) {
                break;
            }
        }
    }
    panic!("after {followed:?}, the doctor still says {}", cluster.doctor());
}

/// Returns true if the cluster has changed, so that the doctor must be asked again.
fn follow(cluster: &mut Cluster, condition: Condition, finding: &Value, snapshot: &mut Option<String>) -> bool {
    let remedy = finding["remedy"].as_str().unwrap();
    let command = |start: &str| remedy.split('`').find_map(|it| it.strip_prefix(start)).expect(remedy).to_owned();
    let name = finding["subject"].as_str().or(finding["node"].as_str());
    let node = || name.unwrap().strip_prefix("node-").unwrap().parse().unwrap();
    if finding["stops_nodes"] == true {
        cluster.restore_in_place(&command("aegis ").replace("SNAPSHOT", snapshot.as_deref().unwrap_or_default()));
        cluster.ready();
        return true;
    }
    match condition {
        Condition::FilesLost => {
            let has_leader = cluster.cli_json("status")["leader"].is_u64();
            let saved = cluster.cli_ok(&(command("aegis ") + if has_leader { "" } else { " --stale" }));
            let mut words = saved.split_whitespace().map(|word| word.trim_end_matches([':', ',', '.']));
            *snapshot = Some(words.find(|word| word.ends_with(".aegis")).expect(&saved).to_owned());
            if !remedy.contains("replace this node") {
                return false;
            }
            Replacement::prepare(cluster, node()).finish(cluster);
        }
        Condition::NodeSilent => cluster.start(node()),
        Condition::NoLeader => cluster.start_all(),
        Condition::SeatSetBack | Condition::NodeSetBack if remedy.contains("rotate-key") => {
            let (line, via) = (command("aegis "), cluster.leader());
            let asked = cluster.cli_json(&line);
            let terms = cluster.ballot(via, asked["proposal_id"].as_str().unwrap());
            cluster.approve(via, &terms);
            cluster.certificate(via, &terms.proposal);
            cluster.give_seat_key(node(), line.rsplit(' ').next().unwrap());
        }
        Condition::NodeSetBack | Condition::OldSeatKey => fs::remove_file(cluster.world.path(command("rm "))).unwrap(),
        Condition::OldData => fs::remove_dir_all(cluster.world.path(command("rm -r "))).unwrap(),
        Condition::CommitteeSmall => return false,
        _ => panic!("the operator cannot follow {finding}"),
    }
    true
}
