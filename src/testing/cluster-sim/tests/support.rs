//! Helpers that several scenarios share.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use std::time::Duration;

use aegis_simulation::cluster::{BallotTerms, Cluster, open_store};
use aegis_simulation::world::disk;
use aegis_storage::Store;
use serde_json::json;

pub const WITNESS: u64 = 4;
pub const MINUTE_MS: u64 = 60_000;
pub const HOUR_MS: u64 = 60 * MINUTE_MS;

pub const fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

pub const fn minutes(count: u64) -> Duration {
    seconds(60 * count)
}

/// Starts a cluster with its agents. Node 1 leads.
pub fn begun(mut cluster: Cluster) -> Cluster {
    cluster.begin();
    cluster
}

/// Starts a cluster, and opens `prop_1`, for which `a1` and `a2` vote. The vote lasts an hour.
pub fn vote_of_an_hour(cluster: &mut Cluster) -> BallotTerms {
    cluster.begin();
    let terms = cluster.propose(1, "Roof");
    for voter in 1..=2 {
        cluster.vote(1, &terms, voter, "for").is(201);
    }
    terms
}

#[track_caller]
pub fn vote_secretly(cluster: &mut Cluster, voter: u32, proposal: &str, choice: &str) {
    act_as(cluster, voter, &format!("vote {proposal} {choice}"));
}

/// Runs a command that an agent signs.
#[track_caller]
pub fn act_as(cluster: &mut Cluster, voter: u32, line: &str) {
    let key = cluster.world.path("voter.pem");
    fs::write(&key, aegis_testkit::secret(voter).to_pem().as_bytes()).unwrap();
    fs::set_permissions(key, fs::Permissions::from_mode(0o600)).unwrap();
    cluster.cli_ok(&format!("{line} --agent a{voter} --key voter.pem"));
}

/// Opens the data folder of a node that does not run.
pub fn with_store<T>(cluster: &Cluster, id: u64, work: impl FnOnce(&Store) -> T) -> T {
    let folder = cluster.file(id, "store");
    let result = work(&open_store(&folder).unwrap());
    disk::sync_all(&folder);
    result
}

/// Takes the key of its seat from a node, or gives it back.
pub fn set_seated(cluster: &Cluster, id: u64, is_seated: bool) {
    let (with, without) = ("\nkey = \"seat-key.pem\"", "\n# no seat");
    let (from, to) = if is_seated { (without, with) } else { (with, without) };
    let file = cluster.file(id, "node.toml");
    let text = fs::read_to_string(&file).unwrap();
    assert!(text.contains(from), "{text}");
    fs::write(file, text.replace(from, to)).unwrap();
}

/// Checks that the nodes which answer have the same tables, and that none has raised a false alarm.
#[track_caller]
pub fn assert_tables_agree(cluster: &mut Cluster) {
    cluster.settled();
    let compared = cluster.cli("cluster compare");
    assert!(matches!(compared.code, Some(0 | 4)), "{compared:?}");
    for id in cluster.ids() {
        assert!(!cluster.has_logged(id, "the history has forked"), "node {id}");
    }
}

#[track_caller]
pub fn assert_nobody_is_convicted(cluster: &mut Cluster) {
    for id in cluster.running() {
        assert_eq!(cluster.get(id, "/committee/evidence").is(200)["evidence"], json!([]));
    }
}

/// Waits until a node has installed a snapshot, and returns whether the seats had confirmed the first one.
#[track_caller]
pub fn installs(cluster: &mut Cluster, id: u64) -> bool {
    cluster.logged(id, "replaced the tables").field("confirmed")
}

/// Waits until node 2 shows that a vote is repeated, and checks the bundle of the first round with both verifiers.
#[track_caller]
pub fn assert_first_round_is_contested(cluster: &mut Cluster, proposal: &str) {
    cluster.shown(2, &format!("/proposals/{proposal}"), |body| {
        assert_ne!(body["certified"], true, "{body}");
        body["round"] == 2 && body["status"] == "voting"
    });
    let endpoint = Cluster::endpoint(2);
    cluster.cli_ok(&format!("--endpoint {endpoint} proposals bundle {proposal} --round 1 --out bundle"));
    let said = verify_bundle(cluster);
    assert!(said.contains("contested"), "{said}");
}

/// Checks the file `bundle` with both verifiers, and returns the output of `aegis verify`.
#[track_caller]
pub fn verify_bundle(cluster: &mut Cluster) -> String {
    verify_bundle_in_python(cluster);
    cluster.cli_ok("verify --genesis c/genesis.json --bundle bundle")
}

#[track_caller]
fn verify_bundle_in_python(cluster: &Cluster) {
    aegis_testkit::needs!("python3-cryptography");
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../examples/verify_bundle.py");
    // Only the system's own Python finds the packages of the distribution.
    let mut python = Command::new("/usr/bin/python3");
    python.args(["-B", script, "c/genesis.json", "bundle"]);
    let output = python.current_dir(cluster.world.path("")).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}
