//! Disks that are full, fail, or return wrong data.

use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use aegis_storage::{LogRecord, Store, StoreOptions};
use aegis_testkit::rights;
use reqwest::{Method, StatusCode};
use rustix::process::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, HttpAnswer, eventually, read};
use crate::support::doctor::finding;
use crate::support::faults::{FaultyDisk, SyncFault};
use crate::support::load::{OnFailure, VoteLoad, assert_nothing_lost};

async fn prepared(cluster: &mut Cluster, voters: u32) -> BallotTerms {
    cluster.start_all();
    cluster.ready().await;
    cluster.register(1, voters).await;
    cluster.propose(1, "On a disk").await
}

/// A small file system in memory.
pub struct SmallDisk(PathBuf);

impl SmallDisk {
    fn mount(at: &Path, mebibytes: u32) -> Self {
        std::fs::create_dir_all(at).unwrap();
        let size = format!("size={mebibytes}m,mode=700");
        let status = Command::new("mount").args(["-t", "tmpfs", "-o", &size, "tmpfs"]).arg(at).status().unwrap();
        assert!(status.success());
        Self(at.to_owned())
    }

    /// Moves a folder and its files onto a small file system.
    pub fn under(folder: &Path, mebibytes: u32) -> Self {
        let before = folder.with_extension("before");
        std::fs::rename(folder, &before).unwrap();
        let disk = Self::mount(folder, mebibytes);
        let copied = Command::new("cp").arg("-a").arg(before.join(".")).arg(folder).status();
        assert!(copied.unwrap().success());
        disk
    }

    /// Fills the disk completely, until the returned value is dropped.
    pub fn fill(&self) -> FillerFile {
        self.fill_but(0)
    }

    /// Fills the disk except for this many mebibytes.
    pub fn fill_but(&self, mebibytes: u64) -> FillerFile {
        let hog = FillerFile(self.0.join("hog"));
        let file = std::fs::File::create(&hog.0).unwrap();
        let piece = vec![1; 1 << 20];
        let mut at = 0;
        while file.write_all_at(&piece, at).is_ok() {
            at += 1 << 20;
        }
        file.set_len(at.saturating_sub(mebibytes << 20)).unwrap();
        hog
    }
}

/// A file that fills a disk.
pub struct FillerFile(PathBuf);

impl Drop for FillerFile {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(&self.0).status();
    }
}

/// Waits until a node has noticed that its disk is full. It does not measure its free space all the
/// time.
async fn knows_that_it_is_full(cluster: &Cluster, node: u64) {
    eventually("the node knows that its disk is full", async || {
        let status = cluster.status(node).await?;
        status["alarms"].to_string().contains("low_space").then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_disk_refuses_writes_serves_reads_and_recovers() {
    if rights::ran_in_namespaces() {
        return;
    }
    let place = TempDir::new().unwrap();
    let disk = SmallDisk::mount(&place.path().join("small"), 256);
    let home = tempfile::Builder::new().tempdir_in(&disk.0).unwrap();
    let mut cluster = Cluster::init_in(home, 1);
    let ballot = prepared(&mut cluster, 10).await;
    let (status, body) = cluster.post(1, "/votes", &ballot.vote(1, "for")).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");

    let hog = disk.fill();
    knows_that_it_is_full(&cluster, 1).await;
    let (status, refused) = cluster.post(1, "/votes", &ballot.vote(2, "for")).await;
    assert_eq!(status, StatusCode::INSUFFICIENT_STORAGE, "{refused}");
    assert_eq!(refused["code"], "low_space", "{refused}");
    assert_eq!(cluster.results(1, &ballot.proposal).await["results"]["total_votes"], 1);
    let (_, health) = cluster.get_root(1, "/health").await;
    assert!(health.to_string().contains("low_space"), "{health}");

    drop(hog);
    eventually("writes are accepted again", || async {
        let (status, _) = cluster.post(1, "/votes", &ballot.vote(3, "for")).await;
        (status == StatusCode::CREATED).then_some(())
    })
    .await;
    drop(cluster);
}

/// Checks that a node has ended with EX_IOERR of `sysexits.h`, and that its last log line says why.
async fn ended_by_its_disk(cluster: &mut Cluster, node: u64, why: &str) {
    let status = cluster.ended(node).await;
    assert_eq!(status.code(), Some(aegis_storage::EXIT_CODE), "{status}");
    let log = read(&cluster.log(node));
    let last = log.lines().last().unwrap();
    assert!(last.contains(" ERROR ") && last.contains(why), "{last}");
}

/// Returns a proposal of almost the largest size that is allowed.
fn large() -> Value {
    json!({
        "title": "Large", "description": "", "type": "decision",
        "content": {"text": "x".repeat(60_000)},
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_with_a_full_disk_hands_over() {
    if rights::ran_in_namespaces() {
        return;
    }
    let mut cluster = Cluster::init(3);
    let disk = SmallDisk::under(&cluster.node_dir(1).join("store"), 256);
    let ballot = prepared(&mut cluster, 31).await;
    let to = json!({"to": 1});
    let (status, body) = cluster.post(2, "/cluster/transfer-leader", &to).await;
    assert_eq!(status, StatusCode::OK, "{body}");
    let hog = disk.fill();
    knows_that_it_is_full(&cluster, 1).await;

    // For a moment, the leader refuses all writes, including those that other nodes forward. Then
    // another node leads.
    let mut written = 0;
    while written < 20 {
        let request = cluster.request(Method::POST, written % 3 + 1, "/proposals");
        let answer = HttpAnswer::to(request.json(&large())).await;
        if answer.status == StatusCode::CREATED {
            written += 1;
        } else {
            answer.assert_retry(StatusCode::INSUFFICIENT_STORAGE, "low_space");
        }
    }
    assert_ne!(cluster.leader().await, 1);
    let refused = cluster.cli(&["cluster", "transfer-leader", "1"]);
    let stderr = String::from_utf8_lossy(&refused.stderr).into_owned();
    assert!(stderr.contains("less free disk space"), "{stderr}");
    for node in cluster.ids() {
        assert!(cluster.is_alive(node), "node {node} has ended");
        let (_, status) = cluster.get(node, "/status?consistency=linearizable").await;
        assert_eq!(status["proposals"]["draft"], written, "{status}");
    }

    drop(hog);
    for voter in 1..=30 {
        let node = u64::from(voter) % 3 + 1;
        let vote = ballot.vote(voter, "for");
        eventually("the ballot is accepted", async || {
            let (status, _) = cluster.post(node, "/votes", &vote).await;
            status.is_success().then_some(())
        })
        .await;
    }
    cluster.assert_states_agree().await;
    let results = cluster.results(1, &ballot.proposal).await;
    assert_eq!(results["results"]["total_votes"], 30);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_whose_disk_is_full_ends_and_comes_back() {
    if rights::ran_in_namespaces() {
        return;
    }
    let mut cluster = Cluster::init(3);
    let disk = SmallDisk::under(&cluster.node_dir(3).join("store"), 256);
    cluster.start_all();
    cluster.ready().await;
    let to = json!({"to": 1});
    let (status, body) = cluster.post(2, "/cluster/transfer-leader", &to).await;
    assert_eq!(status, StatusCode::OK, "{body}");
    let hog = disk.fill();
    let mut written = 0;
    // RocksDB has some space in reserve.
    while cluster.is_alive(3) {
        assert!(written < 1_000, "the node has written more than its disk can hold");
        let (status, body) = cluster.post(2, "/proposals", &large()).await;
        assert_eq!(status, StatusCode::CREATED, "the other nodes refuse a ballot: {body}");
        written += 1;
    }
    ended_by_its_disk(&mut cluster, 3, "the disk is full").await;
    drop(hog);
    cluster.start_node(3);
    cluster.node_ready(3).await;
    cluster.assert_states_agree().await;
}

fn start_with_faulty_disk(cluster: &mut Cluster, node: u64) -> FaultyDisk {
    let disk = FaultyDisk::new();
    cluster.start_with(node, |command| disk.attach(command));
    disk
}

/// The leader's heartbeats do not need its disk, so its followers see no reason for an election.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_disk_stalls_is_replaced_and_reported() {
    let mut cluster = Cluster::init(3);
    let disks = [1, 2, 3].map(|node| start_with_faulty_disk(&mut cluster, node));
    cluster.ready().await;
    cluster.register(1, 20).await;
    let ballots = [cluster.propose(1, "On a stalled disk").await];
    let leader = cluster.leader().await;
    let disk = &disks[usize::try_from(leader).unwrap() - 1];
    disk.begin(SyncFault::Stalls);
    let others = [leader % 3 + 1, (leader + 1) % 3 + 1];
    let load = VoteLoad::start_at(&cluster, &others, &ballots, 20, 2, OnFailure::Repeat);
    let outcome = load.finish().await;
    cluster.leader_other_than(leader).await;
    let found = finding(&cluster, "disk_stalled").await;
    assert_eq!(found["node"], format!("node-{leader}"));

    disk.end(SyncFault::Stalls);
    cluster.ready().await;
    assert_nothing_lost(&cluster, leader, &outcome, &ballots).await;
    cluster.assert_states_agree().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_whose_disk_hangs_still_stops() {
    let (mut cluster, disk) = (Cluster::init(1), FaultyDisk::new());
    cluster.start_with(1, |command| {
        disk.attach(command);
        command.env("AEGIS__API__DRAIN_TIMEOUT_MS", "100");
    });
    cluster.ready().await;
    // Otherwise the sync of this flag could stall first, and the write would not reach the disk.
    let flag = cluster.node_dir(1).join("store/mark-has-voted");
    eventually("the node has its flag", async || flag.exists().then_some(())).await;
    cluster.register(1, 1).await;
    disk.begin(SyncFault::Stalls);
    let write = json!({"title": "Never stored", "description": "", "type": "decision", "content": {}});
    tokio::spawn(cluster.request(Method::POST, 1, "/proposals").json(&write).send());
    cluster.raises(1, "disk_stalled").await;
    cluster.signal(1, Signal::TERM);
    assert_eq!(cluster.ended(1).await.code(), Some(1));
    cluster.logged(1, "did not stop in time").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_failed_sync_the_process_ends_and_starts_again_with_its_data() {
    let mut cluster = Cluster::init(1);
    let disk = start_with_faulty_disk(&mut cluster, 1);
    cluster.ready().await;
    cluster.register(1, 3).await;
    let ballot = cluster.propose(1, "On a failing disk").await;
    disk.begin(SyncFault::Fails);
    let answer = cluster.http.post(cluster.url(1, "/votes")).json(&ballot.vote(1, "for")).send().await;
    assert!(answer.is_err() || !answer.unwrap().status().is_success(), "a ballot was acknowledged without a sync");
    ended_by_its_disk(&mut cluster, 1, "a sync of the log failed").await;
    disk.end(SyncFault::Fails);
    cluster.start_node(1);
    cluster.ready().await;
    cluster.logged(1, "the data is intact").await;
    let (status, body) = cluster.post(1, "/votes", &ballot.vote(2, "for")).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
}

/// A validator that cannot store its vote does not send it, and sends nothing more.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_validator_whose_sync_fails_falls_silent() {
    let mut cluster = Cluster::init_with_committee();
    for node in 1..=3 {
        cluster.start_node(node);
    }
    // The witness has a committee seat, but no vote in Raft.
    let disk = start_with_faulty_disk(&mut cluster, 4);
    cluster.ready().await;
    cluster.attest(1).await;
    let mut decided = Vec::new();
    for number in 0..6 {
        if number == 3 {
            disk.begin(SyncFault::Fails);
        }
        let ballot = cluster.propose(1, &format!("Decision {number}")).await;
        let (status, body) = cluster.post(1, "/votes", &ballot.vote(1, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        decided.push(ballot.proposal);
    }
    let status = cluster.ended(4).await;
    assert_eq!(status.code(), Some(aegis_storage::EXIT_CODE), "{status}");
    for proposal in decided {
        eventually("the other validators certify the decision", async || {
            let path = format!("/proposals/{proposal}?consistency=stale");
            let (_, body) = cluster.get(2, &path).await;
            (body["certified"] == true).then_some(())
        })
        .await;
    }
    cluster.assert_nobody_is_convicted().await;
}

/// Damages the folder of a stopped node. The node must report the damage and end.
async fn refuses_to_start(cluster: &mut Cluster, expected: &[&str]) {
    let before = read(&cluster.log(1)).len();
    cluster.start_node(1);
    let status = tokio::time::timeout(Duration::from_secs(30), cluster.ended(1))
        .await
        .expect("the node has not ended by itself");
    assert!(!status.success(), "{status}");
    let log = read(&cluster.log(1));
    assert!(expected.iter().any(|text| log[before..].contains(text)), "{}", &log[before..]);
}

fn files(dir: &Path, suffix: &str) -> Vec<PathBuf> {
    let mut found: Vec<_> = std::fs::read_dir(dir)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.to_str().unwrap().ends_with(suffix))
        .collect();
    found.sort();
    found
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_damaged_log_is_not_opened() {
    let mut cluster = Cluster::init(1);
    let ballot = prepared(&mut cluster, 200).await;
    for voter in 1..=100 {
        let (status, body) = cluster.post(1, "/votes", &ballot.vote(voter, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    cluster.kill(1);
    let db = cluster.node_dir(1).join("store/db");
    let logs = files(&db, ".log");
    let newest = logs.last().unwrap().clone();
    let whole = std::fs::read(&newest).unwrap();

    let mut flipped = whole.clone();
    let middle = flipped.len() / 2;
    flipped[middle] ^= 0x10;
    std::fs::write(&newest, &flipped).unwrap();
    refuses_to_start(&mut cluster, &["orrupt", "checksum"]).await;

    std::fs::remove_file(&newest).unwrap();
    refuses_to_start(&mut cluster, &["missing", "lost", "Missing"]).await;

    std::fs::write(&newest, &whole).unwrap();
    cluster.start_node(1);
    cluster.node_ready(1).await;
    assert_eq!(cluster.results(1, &ballot.proposal).await["results"]["total_votes"], 100);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_lost_its_data_folder_cannot_start_under_its_id() {
    let mut cluster = Cluster::init(1);
    cluster.start_all();
    cluster.ready().await;
    cluster.kill(1);
    std::fs::remove_dir_all(cluster.node_dir(1).join("store")).unwrap();
    refuses_to_start(&mut cluster, &["new id"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_secret_that_others_may_read_stops_the_node() {
    use std::os::unix::fs::PermissionsExt;
    let mut cluster = Cluster::init(1);
    let key = cluster.node_dir(1).join("node-key.pem");
    std::fs::set_permissions(&key, std::fs::Permissions::from_mode(0o644)).unwrap();
    refuses_to_start(&mut cluster, &["chmod 600"]).await;
}

/// CRC-32C (RFC 3720, appendix B.4), bit by bit.
fn crc32c(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(u32::MAX, |crc, byte| {
        (0..8).fold(crc ^ u32::from(*byte), |crc, _| (crc >> 1) ^ (0x82f6_3b78 & (crc & 1).wrapping_neg()))
    })
}

/// Replaces bytes in a data folder that was never opened. All its records are still in RocksDB's
/// log, where each has a masked checksum, its length, its type and its payload.
fn rewrite(db: &Path, from: &[u8], to: &[u8]) {
    const HEAD: usize = 7;
    let log = files(db, ".log").pop().unwrap();
    let mut bytes = std::fs::read(&log).unwrap();
    let mut at = 0;
    let record = loop {
        let len = usize::from(u16::from_le_bytes([bytes[at + 4], bytes[at + 5]]));
        let record = at..at + HEAD + len;
        if let Some(place) = bytes[record.clone()].windows(from.len()).position(|window| window == from) {
            bytes[at + place..][..to.len()].copy_from_slice(to);
            break record;
        }
        at = record.end;
    };
    let crc = crc32c(&bytes[record.start + 6..record.end]);
    let masked = crc.rotate_right(15).wrapping_add(0xa282_ead8);
    bytes[record.start..][..4].copy_from_slice(&masked.to_le_bytes());
    std::fs::write(&log, bytes).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn data_of_a_newer_binary_is_not_opened() {
    let mut cluster = Cluster::init(1);
    let db = cluster.node_dir(1).join("store/db");
    rewrite(&db, b"format\x04\0\0\0\x01", b"format\x04\0\0\0\x02");
    let expected = "the data has format 2, but this version knows only 1";
    refuses_to_start(&mut cluster, &[expected]).await;
}

/// A node must not skip an entry that it cannot read. It leaves Raft, and says why.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_entry_of_a_newer_binary_raises_an_alarm() {
    let mut cluster = Cluster::start(1).await;
    cluster.stop(1).await;
    append_unreadable(&cluster.node_dir(1).join("store"));
    cluster.start_node(1);
    cluster.raises(1, "entry_unreadable").await;
    cluster.logged(1, "1 bytes are not an encoded entry").await;
    assert!(cluster.get(1, "/proposals").await.0.is_server_error());
}

/// Appends a command of one byte to the log, in the term of the last entry.
fn append_unreadable(dir: &Path) {
    let store = Store::open(dir, &StoreOptions::default()).unwrap();
    let last = store.log_bounds().last.unwrap();
    let last = store.read_log(last..last + 1, usize::MAX).unwrap().remove(0);
    let (term, kind, stamp) = (&last.payload[..8], [1], [0; 8]);
    let record = LogRecord { index: last.index + 1, payload: [term, &kind, &stamp, &[0xff]].concat().into() };
    let (done, appended) = std::sync::mpsc::channel();
    let done = Box::new(move |result| done.send(result).unwrap());
    store.append(vec![record], done).unwrap();
    appended.recv().unwrap().unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn data_of_another_user_is_named_and_a_restore_leaves_none() {
    use std::os::unix::fs::chown;
    let mut cluster = Cluster::start(1).await;
    let path = |name| cluster.node_dir(1).join(name).display().to_string();
    let [config, key, store, snapshot] = ["node.toml", "node-key.pem", "store", "s"].map(path);
    cluster.cli_ok(&["snapshot", "save", &snapshot]);
    cluster.kill(1);
    // Only root can give a file away.
    if chown(key, Some(4_242), None).is_err() {
        return;
    }
    let examined = cluster.cli(&["doctor", "--config", &config]);
    assert!(String::from_utf8_lossy(&examined.stderr).contains("chown -RH 4242"), "{examined:?}");
    std::fs::remove_dir_all(store).unwrap();
    cluster.cli_ok(&["snapshot", "restore", &snapshot, "--to", &config]);
    cluster.cli_ok(&["doctor", "--config", &config]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_starts_again_after_its_manifest_had_no_space() {
    let (mut cluster, disk) = (Cluster::init(1), FaultyDisk::new());
    cluster.start_all_with(|command| disk.attach(command.env("AEGIS__STORAGE__MEMTABLE_MIB", "8")));
    cluster.ready().await;
    disk.begin(SyncFault::ManifestIsFull);
    let document =
        json!({"title": "Large", "description": "", "type": "decision", "content": {"x": "x".repeat(60_000)}});
    let write = async || {
        let mut acknowledged = 0;
        let send = || cluster.request(Method::POST, 1, "/proposals").json(&document).send();
        while send().await.is_ok_and(|answer| answer.status().is_success()) {
            acknowledged += 1;
        }
        acknowledged
    };
    let acknowledged: u32 = futures::future::join_all((0..6).map(|_| write())).await.into_iter().sum();
    assert_eq!(cluster.ended(1).await.code(), Some(74));
    cluster.logged(1, "the disk is full").await;

    cluster.start_node(1);
    cluster.ready().await;
    assert_eq!(cluster.get(1, &format!("/proposals/prop_{acknowledged}")).await.0, StatusCode::OK);
}
