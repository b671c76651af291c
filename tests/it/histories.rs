//! One node goes back to a copy of its folder, and Raft commits a second history. No seat gives up the first one.

use std::fs;
use std::process::Command;

use aegis_config::Config;
use aegis_ledger::{AuditEntry, Record as _, key, query};
use aegis_storage::{Store, StoreOptions};
use reqwest::StatusCode;

use crate::cluster::{Cluster, read};
use crate::committee::certificate;

/// Nodes 2 and 4 have a history in which `prop_1` is approved and certified. They are down. Nodes 1 and 3 have rejected it
/// in another one.
pub struct Fork {
    pub cluster: Cluster,
    pub certificate: String,
}

impl Fork {
    pub async fn make() -> Self {
        let mut cluster = Cluster::init_with_committee();
        cluster.start_all();
        cluster.ready().await;
        cluster.attest(1).await;
        let (house, lunch) = (
            cluster.propose(1, "House").await,
            cluster.propose(1, "Lunch").await,
        );
        cluster.lead(1).await;
        cluster.settled().await;
        cluster.kill(3);
        let (store, old) = (
            cluster.node_dir(1).join("store"),
            cluster.dir.path().join("old"),
        );
        cluster.signal(1, "-STOP");
        assert!(
            Command::new("cp")
                .arg("-a")
                .args([&store, &old])
                .status()
                .unwrap()
                .success()
        );
        cluster.signal(1, "-CONT");
        cluster.lead(1).await;
        let (status, body) = cluster.post(1, "/votes", &house.vote(1, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        let first = certificate(&cluster, 2, "prop_1").await;
        certificate(&cluster, 4, "prop_1").await;
        for id in [2, 4] {
            cluster.stop(id).await;
        }
        cluster.kill(1);

        fs::remove_dir_all(&store).unwrap();
        fs::rename(old, store).unwrap();
        cluster.start_node(1);
        cluster.start_node(3);
        cluster.lead(1).await;
        for vote in [lunch.vote(1, "for"), house.vote(1, "against")] {
            let (status, body) = cluster.post(1, "/votes", &vote).await;
            assert_eq!(status, StatusCode::CREATED, "{body}");
        }
        Self {
            cluster,
            certificate: first,
        }
    }

    /// Starts a node of the first history, and checks that it stays out of the second one.
    pub async fn assert_refuses(&mut self, id: u64) {
        let cluster = &mut self.cluster;
        cluster.start_node(id);
        cluster.raises(id, "history_forked").await;
        assert_eq!(
            cluster.get_root(id, "/readyz").await.0,
            StatusCode::SERVICE_UNAVAILABLE
        );
        assert_eq!(
            cluster.get(id, "/proposals/prop_1").await.0,
            StatusCode::SERVICE_UNAVAILABLE
        );
        let (_, second) = cluster.get(1, "/proposals/prop_1?consistency=stale").await;
        assert!(
            second["status"] == "rejected" && second["certified"] == false,
            "{second}"
        );
    }

    fn store(&self, id: u64) -> Store {
        let config = Config::load(&self.cluster.node_dir(id).join("node.toml")).unwrap();
        Store::open(&config.storage.dir, &StoreOptions::default()).unwrap()
    }

    fn audit_entry(&self, id: u64, number: u64) -> AuditEntry {
        AuditEntry::read(&self.store(id).view(), &key::number(number))
            .unwrap()
            .unwrap()
    }

    /// Makes the second history longer than the first one. Then node 1 deletes its log, and leads again. Meanwhile
    /// `tamper` can change its tables.
    async fn force_snapshot(&mut self, tamper: impl FnOnce(&Self)) {
        self.cluster.lead(1).await;
        for _ in 0..5 {
            self.cluster.propose(1, "Filler").await;
        }
        self.cluster.stop(1).await;
        tamper(self);
        let store = self.store(1);
        let applied = store.read_applied().unwrap().unwrap();
        let ((version, term), _) = postcard::take_from_bytes::<(u8, u64)>(&applied.bytes).unwrap();
        let id = postcard::to_allocvec(&(version, term, applied.index)).unwrap();
        store.purge(applied.index, id.into()).unwrap();
        drop(store);
        self.cluster.start_node(1);
        self.cluster.lead(1).await;
        self.cluster.settled().await;
    }

    /// Replaces an audit entry of node 1, and returns the one that was there.
    fn forge(&self, number: u64, entry: &AuditEntry) -> AuditEntry {
        let (before, store) = (self.audit_entry(1, number), self.store(1));
        let applied = store.read_applied().unwrap().unwrap();
        store
            .commit_state(&[entry.put(key::number(number))], &applied)
            .unwrap();
        before
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_refuses_a_confirmed_snapshot_of_another_history() {
    let mut fork = Fork::make().await;
    fork.force_snapshot(|_| {}).await;
    for _ in 0..2 {
        fork.assert_refuses(4).await;
        assert_eq!(
            certificate(&fork.cluster, 4, "prop_1").await,
            fork.certificate
        );
        fork.cluster.kill(4);
    }
    let log = read(&fork.cluster.log(4));
    assert!(!log.contains("replaced the tables"), "{log}");
}

/// The forged row gets the second history onto the seat's node. Then the leader sends tables that others confirm.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unconfirmed_tables_do_not_make_a_seat_forget_its_history() {
    let mut fork = Fork::make().await;
    let last = query::core(&fork.store(4).view()).unwrap().audit_entries - 1;
    let (anchor, mut genuine) = (fork.audit_entry(4, last), None);
    fork.force_snapshot(|fork| genuine = Some(fork.forge(last, &anchor)))
        .await;

    fork.cluster.kill(3);
    // With its seat, node 4 would show node 1 a checkpoint of the first history, and node 1 would stop serving.
    let config = fork.cluster.node_dir(4).join("node.toml");
    let with_seat = read(&config);
    fs::write(&config, with_seat.replace("key = \"seat-key.pem\"", "")).unwrap();
    fork.cluster.start_node(4);
    assert!(!fork.cluster.installs(4).await);
    fork.cluster.kill(4);
    fs::write(&config, with_seat).unwrap();

    fork.cluster.start_node(3);
    fork.force_snapshot(|fork| _ = fork.forge(last, &genuine.unwrap()))
        .await;
    fork.assert_refuses(4).await;
}
