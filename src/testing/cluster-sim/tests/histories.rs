//! A node goes back to a copy of its folder.

use std::time::Duration;

use aegis_ledger::{AuditEntry, Record as _, query};
use aegis_simulation::cluster::{AGENTS, Cluster};
use aegis_simulation::pretender::{LogRecord, Pretender};

use crate::support::{WITNESS, assert_tables_agree, begun, installs, seconds, set_seated, with_store};

/// Nodes 2 and 4 have a history in which `prop_1` is approved and certified. They are down. Nodes 1 and 3 have rejected it
/// in another one.
struct Fork {
    cluster: Cluster,
    certificate: String,
}

impl Fork {
    fn make() -> Self {
        let mut cluster = begun(Cluster::with_committee());
        let [house, lunch] = ["House", "Lunch"].map(|title| cluster.propose(1, title));
        cluster.settled();
        cluster.kill(3);
        cluster.copy_folder(1);
        cluster.approve(1, &house);
        let certificate = cluster.certificate(2, "prop_1");
        cluster.certificate(WITNESS, "prop_1");
        cluster.stop(2);
        cluster.stop(WITNESS);
        cluster.kill(1);

        cluster.set_back(1);
        cluster.start(1);
        cluster.start(3);
        cluster.lead(1);
        cluster.approve(1, &lunch);
        for voter in 1..=AGENTS {
            cluster.vote(1, &house, voter, "against").is(201);
        }
        Self { cluster, certificate }
    }

    /// Starts a node of the first history, and checks that it stays out of the second one.
    fn assert_refuses(&mut self, id: u64) {
        let cluster = &mut self.cluster;
        cluster.start(id);
        cluster.raises(id, "history_forked");
        assert!(!cluster.is_ready(id));
        cluster.get(id, "/proposals/prop_1").is(503);
        let second = cluster.get_stale(1, "/proposals/prop_1").unwrap().body;
        assert!(second["status"] == "rejected" && second["certified"] == false, "{second}");
        assert_eq!(cluster.certificate(id, "prop_1"), self.certificate);
    }

    /// Makes the second history longer than the first one. Then node 1 deletes its log, and leads again. Meanwhile
    /// `tamper` can change its tables.
    fn force_snapshot(&mut self, tamper: impl FnOnce(&Cluster)) {
        let cluster = &mut self.cluster;
        cluster.lead(1);
        cluster.fill(1, 5);
        cluster.stop(1);
        tamper(cluster);
        with_store(cluster, 1, |store| {
            let applied = store.read_applied().unwrap().unwrap();
            let ((version, term), _) = postcard::take_from_bytes::<(u8, u64)>(&applied.bytes).unwrap();
            let id = postcard::to_vec(&(version, term, applied.index)).unwrap();
            store.purge(applied.index, id.into()).unwrap();
        });
        cluster.start(1);
        cluster.lead(1);
        cluster.settled();
    }
}

fn audit_entry(cluster: &Cluster, id: u64, number: u64) -> AuditEntry {
    let read = with_store(cluster, id, |store| AuditEntry::read(&store.view(), number));
    read.unwrap().unwrap()
}

/// Replaces an audit entry of node 1, and returns the one that was there.
fn forge(cluster: &Cluster, number: u64, entry: &AuditEntry) -> AuditEntry {
    let before = audit_entry(cluster, 1, number);
    with_store(cluster, 1, |store| {
        let applied = store.read_applied().unwrap().unwrap();
        store.commit_state(&[entry.put(number)], &applied).unwrap();
    });
    before
}

#[test]
fn a_seat_refuses_the_log_of_another_history() {
    let mut fork = Fork::make();
    for id in [WITNESS, 2] {
        fork.assert_refuses(id);
    }
    fork.cluster.finding("history_forked");
}

#[test]
fn a_seat_refuses_a_confirmed_snapshot_of_another_history() {
    let mut fork = Fork::make();
    fork.force_snapshot(|_| {});
    for _ in 0..2 {
        fork.assert_refuses(WITNESS);
        fork.cluster.kill(WITNESS);
    }
    assert!(!fork.cluster.has_logged(WITNESS, "replaced the tables"));
}

/// The forged row gets the second history onto the seat's node. Then the leader sends tables that others confirm.
#[test]
fn unconfirmed_tables_do_not_make_a_seat_forget_its_history() {
    let mut fork = Fork::make();
    let last = with_store(&fork.cluster, WITNESS, |store| query::core(&store.view()).unwrap().audit_entries - 1);
    let (anchor, mut genuine) = (audit_entry(&fork.cluster, WITNESS, last), None);
    // Without a majority, a leader sends a snapshot only until its lease ends.
    fork.cluster.set("raft.election_timeout_ms_max", 20_000);
    fork.force_snapshot(|cluster| genuine = Some(forge(cluster, last, &anchor)));

    let cluster = &mut fork.cluster;
    cluster.kill(3);
    // With its seat, node 4 would show node 1 a checkpoint of the first history, and node 1 would stop serving.
    set_seated(cluster, WITNESS, false);
    cluster.start(WITNESS);
    assert!(!installs(cluster, WITNESS));
    cluster.kill(WITNESS);
    set_seated(cluster, WITNESS, true);

    cluster.start(3);
    fork.force_snapshot(|cluster| _ = forge(cluster, last, &genuine.unwrap()));
    fork.cluster.start(WITNESS);
    fork.cluster.raises(WITNESS, "history_forked");
    assert!(!fork.cluster.is_ready(WITNESS));
    fork.cluster.get(WITNESS, "/proposals/prop_1").is(503);
    let second = fork.cluster.get_stale(1, "/proposals/prop_1").unwrap().body;
    assert!(second["status"] == "rejected" && second["certified"] == false, "{second}");
}

/// Both histories have a comparison at the same index, and two seats agree on the first one.
#[test]
fn a_seat_that_knows_of_a_fork_blames_no_leader() {
    let applied = |cluster: &mut Cluster| cluster.status(1).unwrap()["applied_index"].clone();
    let mut cluster = begun(Cluster::with_committee());
    cluster.settled();
    cluster.kill(3);
    cluster.copy_folder(1);
    cluster.fill(1, 3);
    let before_comparison = applied(&mut cluster);
    cluster.cli("cluster compare");
    for id in [1, 2, WITNESS] {
        cluster.kill(id);
    }
    cluster.set_back(1);
    cluster.start(1);
    cluster.start(3);
    cluster.lead(1);
    cluster.until("the second history is as long", |cluster| {
        cluster.fill(1, 1);
        (applied(cluster) == before_comparison).then_some(())
    });
    cluster.cli("cluster compare");
    for id in [2, WITNESS] {
        cluster.start(id);
    }
    for id in [2, WITNESS] {
        cluster.raises(id, "history_forked");
        cluster.raises(id, "tables_differ");
    }
    cluster.lead(3);
    cluster.run_for(seconds(3));
    for id in [2, WITNESS] {
        assert!(!cluster.has_logged(id, "complains"), "node {id}");
    }
}

/// After a fork, an honest leader too can name a committed entry of the other history.
#[test]
fn a_commit_index_beyond_the_log_makes_no_node_skip_entries() {
    let mut cluster = begun(Cluster::of(3));
    let liar = Pretender::replace(&mut cluster, 3);
    let ((earlier, index), term) = (liar.last, liar.last.0 + 1);
    for (stamped, claimed) in [(term, earlier), (term + 1, term)] {
        let records = [LogRecord::blank(stamped)];
        let is_taken = liar.append_committed(&mut cluster, 2, term, &records, (claimed, index + 10));
        assert_eq!(is_taken, stamped == term);
        cluster.run_for(Duration::from_millis(100));
        assert_eq!(cluster.status(2).unwrap()["applied_index"], index);
    }
    cluster.kill(3);
    cluster.start_all();
    cluster.fill(2, 12);
    assert_tables_agree(&mut cluster);
}

/// Node 3 loses 20 entries that it has acknowledged.
fn set_back_follower(cluster: &mut Cluster) {
    cluster.copy_folder(3);
    cluster.fill(1, 20);
    cluster.settled();
    cluster.run_for(seconds(1));
    assert_eq!(cluster.alarm(1, "node_set_back"), None);
    cluster.kill(3);
    cluster.set_back(3);
    cluster.start_all();
}

#[test]
fn a_follower_with_an_older_folder_catches_up() {
    let mut cluster = begun(Cluster::of(3));
    set_back_follower(&mut cluster);
    cluster.kill(2);
    cluster.fill(1, 1);
}

#[test]
fn a_seat_that_was_set_back_needs_a_new_key() {
    let mut cluster = begun(Cluster::with_committee());
    set_back_follower(&mut cluster);
    let found = cluster.finding("node_set_back");
    assert!(found["problem"].as_str().unwrap().starts_with("node 3 "), "{found}");
    assert!(found["remedy"].as_str().unwrap().contains("a new key"), "{found}");
    cluster.rotate_key(1, 3);
    cluster.until("the alarm ends", |cluster| cluster.alarm(1, "node_set_back").is_none().then_some(()));
}
