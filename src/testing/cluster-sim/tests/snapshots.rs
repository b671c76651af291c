//! A seat signs only from tables that it can trust: snapshots from leaders that lie, honest snapshots while nodes are
//! down, and comparisons of all nodes.

use std::fs;

use aegis_crypto::Certificate;
use aegis_ledger::{ProposalNo, ProposalRecord, Record as _, key};
use aegis_simulation::cluster::{Cluster, proposal};
use aegis_testkit::files::files_with;
use serde_json::{Value, json};

use crate::support::{WITNESS, begun, installs, minutes, seconds, with_store};

const UNCONFIRMED: &str = "tables_unconfirmed";

fn with_short_logs() -> Cluster {
    let mut cluster = Cluster::with_committee();
    cluster.keep_entries(5);
    cluster
}

/// Writes until the running nodes have deleted the entries that the others lack, and have applied the same entries.
fn outrun(cluster: &mut Cluster) {
    let lacked = cluster.status(1).unwrap()["last_index"].as_u64().unwrap() + 1;
    cluster.until("the logs are purged", |cluster| {
        cluster.fill(1, 1);
        let mut running = cluster.running().into_iter();
        running.all(|id| cluster.metric(id, "aegis_purged_index") >= Some(lacked)).then_some(())
    });
    cluster.settled();
}

/// Decides something through a node, and returns the epoch of its certificate.
fn certifies(cluster: &mut Cluster, id: u64) -> u64 {
    cluster.node_ready(id);
    let proposal = cluster.decide(id, "Budget");
    let envelope = cluster.certificate(id, &proposal);
    Certificate::parse(envelope.as_bytes()).unwrap().epoch()
}

/// Changes one row of a stopped node: a single ballot is a quorum for the first proposal.
fn lower_quorum(cluster: &mut Cluster, id: u64) {
    cluster.invariants.add_liar(id);
    with_store(cluster, id, |store| {
        let row = key::proposal(ProposalNo(1));
        let mut record = ProposalRecord::read_row(&store.view(), &row).unwrap().unwrap();
        record.frozen.as_mut().unwrap().quorum_required = 1;
        let applied = store.read_applied().unwrap().unwrap();
        store.commit_state(&[record.put_row(row)], &applied).unwrap();
    });
}

fn join(cluster: &mut Cluster) -> u64 {
    let id = cluster.add_node("");
    cluster.start(id);
    cluster.logged(id, "node started");
    cluster.add_learner(1, id);
    id
}

#[test]
fn a_leader_whose_snapshot_has_a_changed_row_is_refused_and_replaced() {
    let mut cluster = begun(with_short_logs());
    cluster.kill(3);
    outrun(&mut cluster);
    cluster.stop(1);
    lower_quorum(&mut cluster, 1);
    cluster.start(1);
    cluster.lead(1);
    cluster.settled();

    // One seat's word against the leader's is enough to refuse the snapshot.
    cluster.kill(2);
    cluster.start(3);
    cluster.logged(3, "refused a snapshot");
    assert!(!cluster.has_logged(3, "replaced the tables"));

    cluster.start(2);
    for id in [2, WITNESS] {
        let alarm = cluster.raises(id, "distrusted_node");
        assert!(alarm.contains("node 1") && alarm.contains("wrong_tables"), "{alarm}");
    }
    assert!(installs(&mut cluster, 3));
    assert_ne!(cluster.status(3).unwrap()["leader"], 1);
    certifies(&mut cluster, 3);
}

#[test]
fn a_seat_that_a_quorum_contradicts_stops_signing() {
    let mut cluster = begun(with_short_logs());
    cluster.fill(1, 1);
    cluster.settled();
    assert!(cluster.cli_ok("cluster compare").contains("All nodes have the same tables"));
    cluster.stop(WITNESS);
    assert_eq!(cluster.cli("cluster compare").code, Some(4));
    lower_quorum(&mut cluster, WITNESS);
    cluster.start_all();

    let compared = cluster.cli("cluster compare");
    let expected = "nodes 1, 2 and 3 agree; node 4 agrees with no other node";
    assert!(compared.code == Some(5) && compared.stderr.contains(expected), "{compared:?}");
    let alarm = cluster.raises(WITNESS, UNCONFIRMED);
    assert!(alarm.contains("the other seats have other tables"), "{alarm}");
    cluster.shown(WITNESS, "/committee", |it| it["seat"].is_null());
    for id in 1..=3 {
        assert_eq!(cluster.alarm(id, UNCONFIRMED), None);
    }
    certifies(&mut cluster, 1);
}

#[test]
fn the_regular_comparison_finds_a_damaged_row_without_a_committee() {
    const ALARM: &str = r#"aegis_alarm{code="tables_differ"}"#;
    let mut cluster = Cluster::of(3);
    cluster.set("storage.comparison_interval_s", 1);
    cluster.begin();
    cluster.fill(1, 1);
    cluster.settled();
    cluster.stop(3);
    lower_quorum(&mut cluster, 3);
    cluster.start(3);

    for id in 1..=3 {
        cluster.metric_is(id, ALARM, 1);
    }
    let doctor = cluster.cli("doctor");
    let expected = "nodes 1 and 2 agree; node 3 agrees with no other node";
    assert!(doctor.code == Some(5) && doctor.stdout.contains(expected), "{doctor:?}");
    cluster.lead(1);
    cluster.remove(3);
    cluster.metric_is(1, ALARM, 0);
}

#[test]
fn a_node_that_missed_two_changes_of_the_committee_signs_again_under_load() {
    let mut cluster = begun(with_short_logs());
    cluster.kill(3);
    for id in [2, WITNESS] {
        cluster.rotate_key(1, id);
    }
    cluster.lead(1);
    outrun(&mut cluster);
    cluster.kill(WITNESS);
    cluster.start(3);
    cluster.until("node 3 has a snapshot", |cluster| {
        cluster.fill(1, 5);
        cluster.has_logged(3, "replaced the tables").then_some(())
    });
    assert!(installs(&mut cluster, 3));
    assert_eq!(certifies(&mut cluster, 3), 2);
}

/// Nothing can commit until the node has its snapshot, so no comparison can either.
#[test]
fn a_voter_that_the_majority_needs_gets_a_confirmed_snapshot() {
    let mut cluster = begun(with_short_logs());
    cluster.kill(3);
    outrun(&mut cluster);
    assert!(!cluster.has_logged(1, "snapshot written"), "a dead member cost a file");
    cluster.kill(2);
    cluster.start(3);
    assert!(installs(&mut cluster, 3));
    certifies(&mut cluster, 3);
}

#[test]
fn a_voter_that_the_majority_needs_does_not_wait_for_the_snapshots_of_others() {
    let mut cluster = begun(with_short_logs());
    let away = [join(&mut cluster), join(&mut cluster), 3];
    for id in away {
        cluster.kill(id);
    }
    outrun(&mut cluster);
    cluster.kill(2);
    let began = cluster.world.now();
    for id in away {
        cluster.start(id);
        cluster.run_for(seconds(1));
    }
    // A node that applies an entry while it checks a snapshot confirms the tables only after it has installed them.
    if !installs(&mut cluster, 3) {
        cluster.logged(3, "this node trusts its tables");
    }
    let took = cluster.world.now() - began;
    assert!(took < seconds(8), "it took {took:?}");
}

/// The witness learns of the old leader's last commits only after the new leader has committed an entry.
#[test]
fn a_voter_that_the_majority_needs_does_not_wait_long_for_a_seat_that_is_behind() {
    let mut cluster = begun(with_short_logs());
    cluster.kill(3);
    outrun(&mut cluster);
    cluster.kill(WITNESS);
    cluster.fill(1, 2);
    cluster.settled();
    cluster.kill(1);
    let began = cluster.world.now();
    cluster.start(WITNESS);
    cluster.start(3);
    assert!(!installs(&mut cluster, 3));
    let took = cluster.world.now() - began;
    assert!(took < seconds(15), "it took {took:?}");
    certifies(&mut cluster, 3);
}

#[test]
fn a_seat_with_unconfirmed_tables_is_silent_while_raft_goes_on() {
    let mut cluster = begun(with_short_logs());
    cluster.kill(3);
    outrun(&mut cluster);
    // From here on the voters keep their logs, so that the witness can return without a snapshot.
    cluster.keep_entries(10_000);
    cluster.stop(1);
    cluster.start(1);
    cluster.lead(1);
    cluster.settled();
    cluster.kill(2);
    cluster.kill(WITNESS);
    cluster.start(3);
    assert!(!installs(&mut cluster, 3));
    cluster.node_ready(3);
    let proposal = cluster.decide(3, "Budget");

    cluster.kill(3);
    cluster.start(3);
    cluster.node_ready(3);
    cluster.raises(3, UNCONFIRMED);
    assert!(cluster.get(3, "/committee").is(200)["seat"].is_null());

    // The certificate needs node 3, since node 2 stays down.
    cluster.start(WITNESS);
    cluster.certificate(3, &proposal);
}

#[test]
fn new_nodes_sign_after_a_founding_although_three_seats_are_lost() {
    let mut cluster = begun(with_short_logs());
    for id in [WITNESS, 3, 2] {
        cluster.remove(id);
    }
    outrun(&mut cluster);
    for _ in 0..3 {
        let id = join(&mut cluster);
        assert!(!installs(&mut cluster, id));
        cluster.metric_is(id, r#"aegis_alarm{code="tables_unconfirmed"}"#, 1);
    }
    cluster.cli_ok("committee found --out founding.json --yes");
    let proposal = cluster.decide(1, "Budget");
    let envelope = cluster.certificate(1, &proposal);
    std::fs::write(cluster.world.path("certificate"), envelope).unwrap();
    cluster.cli_ok("verify certificate --genesis c/genesis.json --accept-founding founding.json");
    let published: Value = serde_json::from_str(&cluster.read("founding.json")).unwrap();
    let statements = published["statements"].as_array().unwrap();
    assert_eq!(statements.len(), 1, "released verifiers refuse others");

    // A later node learns the committee from the administrators' statements. The new seats can confirm only a
    // snapshot from after the founding.
    outrun(&mut cluster);
    let id = join(&mut cluster);
    assert!(installs(&mut cluster, id));
}

#[test]
fn seats_that_were_away_in_turns_return_through_the_log() {
    return_in_turns(begun(with_short_logs()));
}

fn give_cause_to_purge(cluster: &mut Cluster) {
    for _ in 0..5 {
        cluster.fill(1, 5);
        cluster.run_for(seconds(2));
    }
}

fn return_in_turns(mut cluster: Cluster) {
    cluster.kill(3);
    cluster.kill(WITNESS);
    give_cause_to_purge(&mut cluster);
    cluster.kill(2);
    cluster.start(3);
    cluster.node_ready(3);
    give_cause_to_purge(&mut cluster);
    cluster.start_all();
    certifies(&mut cluster, 3);
    assert!(!cluster.has_logged(3, "replaced the tables"));
    outrun(&mut cluster);
}

#[test]
fn a_comparison_finds_damage_in_an_old_log_entry() {
    let mut cluster = begun(Cluster::of(1));
    let word = "Xylophone9f27".repeat(10);
    let mut large = proposal("Large", 3_600);
    large["content"] = json!({"text": "x".repeat(60_000)});
    // A start reads the last 8 MiB, and the few entries of a binary search for the terms.
    for number in 0..175 {
        if number == 27 {
            cluster.propose(1, &word);
        }
        cluster.post(1, "/proposals", &large).is(201);
    }
    // The start moves the entries from the write-ahead log into table files.
    cluster.stop(1);
    cluster.start_all();
    cluster.stop(1);
    let files = files_with(&cluster.file(1, "store/db"), &word);
    let (file, mut bytes, at) = files
        .lines()
        .find_map(|file| {
            let bytes = fs::read(file).unwrap();
            // Only the log is not compressed.
            let at = bytes.windows(word.len()).position(|it| it == word.as_bytes())?;
            Some((file, bytes, at))
        })
        .expect(&files);
    bytes[at] ^= 1;
    fs::write(file, bytes).unwrap();

    cluster.start_all();
    cluster.allow_end(1);
    cluster.cli("cluster compare");
    let error: String = cluster.logged(1, "storage failed").field("error");
    assert!(error.starts_with("the data of this node is damaged"), "{error}");
}

#[test]
fn an_erasure_leaves_the_log_to_two_seats_that_are_away() {
    const CLEANED: &str = "erased texts were removed";
    let mut cluster = Cluster::with_committee();
    cluster.begin();
    let erased = cluster.decide(1, "Roof");
    cluster.certificate(1, &erased);
    cluster.cli_ok(&format!("erasure erase-proposal {erased}"));
    for id in [3, WITNESS] {
        cluster.kill(id);
    }
    cluster.skip(minutes(8 * 24 * 60));
    cluster.logged(1, "too few seats have this entry");
    assert!(!cluster.has_logged(1, CLEANED) && !cluster.has_logged(2, CLEANED));

    // Node 1 alone could not confirm a snapshot.
    cluster.kill(2);
    for id in [3, WITNESS] {
        cluster.start(id);
    }
    cluster.ready();
    let next = cluster.decide(1, "Door");
    cluster.certified(1, &next);
    for id in cluster.running() {
        cluster.logged(id, CLEANED);
    }
}

#[test]
fn a_seat_that_waits_for_a_snapshot_does_not_blame_the_leader() {
    let mut cluster = begun(with_short_logs());
    cluster.open(1, "Roof", 5);
    cluster.settled();
    cluster.kill(3);
    let mut large = proposal("Large", 3_600);
    let letters = Vec::from_iter(('#'..='~').filter(|it| *it != '\\'));
    for _ in 0..24 {
        let text = (0..60_000).map(|_| *cluster.world.random.pick(&letters).unwrap());
        large["content"] = json!({"text": String::from_iter(text)});
        cluster.post(1, "/proposals", &large).is(201);
    }
    outrun(&mut cluster);
    cluster.set("storage.snapshot_mib_max", 1);
    cluster.start(3);
    cluster.run_for(seconds(20));
    assert!(cluster.alarm(3, "snapshot_too_large").is_some());
    assert!(!cluster.has_logged(3, "complains about its leader"));

    // Now the leader can commit nothing without this node, and no quorum of seats shows that the node is behind.
    cluster.open(1, "Door", 5);
    cluster.kill(3);
    cluster.kill(2);
    cluster.start(3);
    cluster.run_for(seconds(30));
    assert!(cluster.alarm(3, "snapshot_too_large").is_some());
    for id in [3, WITNESS] {
        assert!(!cluster.has_logged(id, "complains about its leader"), "node {id}");
    }
}
