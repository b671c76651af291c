//! Backups of a running cluster: they are saved and recorded, and leave nothing behind.

mod following;
mod freshness;
mod proxy;
mod sizes;
mod upload;

use std::fs;
use std::net::SocketAddr;
use std::os::unix::fs::{PermissionsExt as _, chown};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicU8, Ordering};

use aegis_testkit::rights;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::StatusCode;
use rustix::process::Signal;
use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpSocket;

use self::proxy::Disturbance;
use crate::support::cluster::{Cluster, bin, eventually, metric};
use crate::support::running::send;

const BACKUP: &str = "aegis_backup_last_success_timestamp_seconds";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_is_recorded_over_http_1_1_and_http_2() {
    aegis_testkit::needs!("curl");
    let cluster = Cluster::start(1).await;
    let url = cluster.url(1, "/cluster/snapshot");
    let token = format!("authorization: Bearer {}", cluster.token);
    let mut last = cluster.metric(1, BACKUP).await.unwrap();
    assert!(last < 1.0, "{last}");
    for (protocol, version) in [("--http1.1", "1.1"), ("--http2-prior-knowledge", "2")] {
        let words = ["--silent", "--output", "/dev/null", "--write-out"];
        let curl = Command::new("curl")
            .args(words)
            .args(["%{http_code} %{http_version}", "--header", &token, protocol, &url])
            .output()
            .unwrap();
        let stdout = String::from_utf8(curl.stdout).unwrap();
        assert_eq!(stdout, format!("200 {version}"));
        let noted = cluster.metric(1, BACKUP).await.unwrap();
        assert!(noted > last, "{protocol}: {noted} {last}");
        last = noted;
    }
}

/// Makes the cluster's compressed snapshot larger than 10 MB, and so too large for the buffers between a node and a client.
async fn fill(cluster: &Cluster) {
    let mut drawn = vec![0; 24_000];
    for number in 0..440 {
        getrandom::fill(&mut drawn).unwrap();
        let document = json!({
            "title": format!("Proposal {number}"),
            "description": STANDARD.encode(&drawn),
            "type": "decision",
            "content": {},
        });
        let (status, body) = cluster.post(1, "/proposals", &document).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_interrupted_backup_is_not_recorded() {
    let cluster = Cluster::start(1).await;
    fill(&cluster).await;
    let socket = TcpSocket::new_v4().unwrap();
    socket.set_recv_buffer_size(4_096).unwrap();
    let address = (cluster.ip(1), 8003).into();
    let mut client = socket.connect(address).await.unwrap();
    let request = format!(
        "GET /api/v1/consensus/cluster/snapshot HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {}\r\n\r\n",
        cluster.token
    );
    client.write_all(request.as_bytes()).await.unwrap();
    let mut begun = [0; 12];
    client.read_exact(&mut begun).await.unwrap();
    assert_eq!(&begun, b"HTTP/1.1 200");
    // A pool would sometimes open one more connection, and keep it.
    let http = reqwest::Client::builder().pool_max_idle_per_host(0);
    let (http, root) = (http.build().unwrap(), cluster.root(1));
    let connections = async || metric(&http, &root, "aegis_connections{listener=\"api\"}").await;
    let before = connections().await.unwrap();
    drop(client);
    eventually("the node closes the connection", async || (connections().await? < before).then_some(())).await;
    assert_eq!(cluster.metric(1, BACKUP).await, Some(0.0));
}

/// Since version 254, systemd lets root own a credential, and gives the service access with an access control list. In
/// the file's mode, this looks as if root's group had access.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_accepts_a_token_from_systemd() {
    if !rights::is_root() {
        return rights::skip("it needs root to give a file to another owner");
    }
    const FOREIGN_GROUP: u32 = 4_242;
    let cluster = Cluster::start(1).await;
    let passed = cluster.dir.path().join("credentials");
    let token = passed.join("backups.token");
    fs::create_dir(&passed).unwrap();
    fs::write(&token, &cluster.token).unwrap();
    fs::set_permissions(&token, fs::Permissions::from_mode(0o440)).unwrap();
    chown(&token, Some(0), Some(FOREIGN_GROUP)).unwrap();
    let saved = cluster.dir.path().join("saved");
    fs::create_dir(&saved).unwrap();
    let save = |variable: &str| {
        let mut command = Command::new(bin());
        command
            .args(["snapshot", "save", "--keep", "14", "--into"])
            .arg(&saved)
            .env("AEGIS_ENDPOINT", cluster.endpoints())
            .env("AEGIS_TOKEN_FILE", &token)
            .env(variable, &passed);
        command.output().unwrap()
    };
    let elsewhere = save("ANOTHER_DIRECTORY");
    let stderr = String::from_utf8(elsewhere.stderr).unwrap();
    assert!(stderr.contains("mode 0440") && stderr.contains("chmod 600"), "{stderr}");
    let passed = save("CREDENTIALS_DIRECTORY");
    let stderr = String::from_utf8(passed.stderr).unwrap();
    assert!(passed.status.success(), "{stderr}");
    assert_eq!(snapshots(&saved).len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_goes_through_a_program_on_its_way_to_the_file() {
    let cluster = Cluster::start(1).await;
    let path = |name: &str| cluster.dir.path().join(name).to_str().unwrap().to_owned();
    let (plain, packed) = (path("plain"), path("packed"));
    let saved = cluster.cli_ok(&["snapshot", "save", &packed, "--", "gzip", "-9"]);
    assert!(saved.contains("(before gzip -9)"), "{saved}");
    let unpacked = Command::new("gzip").args(["-dc", &packed]).output();
    fs::write(&plain, unpacked.unwrap().stdout).unwrap();
    let status = cluster.cli_ok(&["snapshot", "status", &plain]);
    let digest = status.lines().find(|line| line.starts_with("digest"));
    assert!(saved.contains(digest.unwrap()), "{saved}{status}");

    cluster.cli_ok(&["snapshot", "save", &path("text"), "--", "sh", "-c", "xz | base64"]);

    // If the program fails or does not exist, there is no file.
    for (program, reason) in [("false", "false failed"), ("no-such-program", "cannot run")] {
        let file = path(program);
        let failed = cluster.cli(&["snapshot", "save", &file, "--", program]);
        let stderr = String::from_utf8(failed.stderr).unwrap();
        assert!(!failed.status.success() && stderr.contains(reason), "{stderr}");
        assert!(!Path::new(&file).exists());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_packed_snapshot_says_how_to_unpack_it() {
    aegis_testkit::needs!("xz");
    let cluster = Cluster::start(1).await;
    let path = |name: &str| cluster.dir.path().join(name).to_str().unwrap().to_owned();
    let (plain, operator) = (path("plain"), path("restored/operator"));
    fs::create_dir(path("restored")).unwrap();
    let copied = Command::new("cp").args(["-a", &path("c/operator"), &operator]).status();
    assert!(copied.unwrap().success());
    cluster.cli_ok(&["snapshot", "save", &plain]);
    let restore = ["restore", "--operator", &operator, "--host", "127.0.0.1"];
    for program in ["gzip", "xz"] {
        let packed = path(program);
        cluster.cli_ok(&["snapshot", "save", &packed, "--", program]);
        for words in [
            vec!["snapshot", "status", &packed],
            [&restore[..], &[&packed]].concat(),
            [&restore[..], &[&plain, "--newer", &packed]].concat(),
        ] {
            let refused = cluster.cli(&words);
            let advice = format!("is compressed with {program}; to read it, end `aegis restore` with: -- {program} -d");
            assert!(!refused.status.success(), "{words:?}");
            assert!(stderr(&refused).contains(&advice), "{words:?}: {}", stderr(&refused));
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_program_that_saves_no_snapshot_makes_no_backup() {
    let cluster = Cluster::start(1).await;
    let folder = folder(&cluster);
    let save = || save(&cluster, &cluster.root(1), &folder);
    let saved = save().output().unwrap();
    assert_eq!(String::from_utf8(saved.stdout).unwrap().lines().count(), 6);
    let (before, counted) = (names(&folder), cluster.metric(1, BACKUP).await);
    assert!(counted > Some(0.0));
    for (program, reason) in [
        ("dd of=/dev/null", "wrote 0 bytes"),
        ("cat >/dev/null; echo uploaded", "wrote 9 bytes"),
        ("cat >/dev/null; printf %080d 0", "too short for a snapshot"),
        ("sha512sum", "too short for a snapshot"),
        ("cat >/dev/null; printf %09000d 0", "is a message"),
        ("cat >/dev/null; seq -f 'sent part %g' 900", "is a message"),
        ("gzip | head -c 100", "too short for a snapshot"),
        ("head -c 200; cat >/dev/null", "incomplete or damaged"),
        ("cat; exit 1", "sh failed"),
    ] {
        let failed = save().args(["--", "sh", "-c", program]).output().unwrap();
        assert!(!failed.status.success(), "{program}");
        assert!(stderr(&failed).contains(reason), "{}", stderr(&failed));
        assert_eq!(names(&folder), before, "{program}");
        assert_eq!(cluster.metric(1, BACKUP).await, counted, "{program}");
    }
    let hangs = ["--stall-timeout", "1", "--", "sleep", "600"];
    let failed = stderr(&save().args(hangs).output().unwrap());
    assert!(failed.contains("sleep has made no progress"), "{failed}");
    for words in [&["snapshot", "save", "-"][..], &["audit", "export", "--out", "-"]] {
        let mut command = command(&cluster, &cluster.root(1));
        let refused = command.args(words).current_dir(&folder).output().unwrap();
        assert_eq!(refused.status.code(), Some(2), "{}", stderr(&refused));
        assert_eq!(names(&folder), before);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clusters_that_share_a_folder_rotate_only_their_own_backups() {
    let (first, second) = tokio::join!(Cluster::start(1), Cluster::start(1));
    let folder = folder(&first);
    let unknown = "aegis-20200101T030000Z.snapshot";
    fs::write(folder.join(unknown), "from an older version").unwrap();
    let saved_by = |cluster: &Cluster| {
        let mut save = save(cluster, &cluster.root(1), &folder);
        let saved = save.args(["--", "gzip"]).output().unwrap();
        assert!(saved.status.success(), "{}", stderr(&saved));
        let reported = format!("{unknown}, because its origin is unknown");
        assert!(stderr(&saved).contains(&reported), "{}", stderr(&saved));
        snapshots(&folder).pop().unwrap()
    };
    let [of_first, _, of_second] = [&first, &second, &second].map(saved_by);
    assert_eq!(snapshots(&folder), [unknown, &of_first, &of_second]);
}

fn command(cluster: &Cluster, endpoint: &str) -> Command {
    let mut command = Command::new(bin());
    command.env("AEGIS_ENDPOINT", endpoint).env("AEGIS_TOKEN_FILE", cluster.token_file());
    command
}

/// The command that saves a snapshot into a folder, and keeps only that one.
fn save(cluster: &Cluster, endpoint: &str, folder: &Path) -> Command {
    let mut command = command(cluster, endpoint);
    command.args(["snapshot", "save", "--keep", "1", "--into"]).arg(folder);
    command
}

fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn api_address(cluster: &Cluster, node: u64) -> SocketAddr {
    (cluster.ip(node), 8003).into()
}

/// Creates a folder for backups.
fn folder(cluster: &Cluster) -> PathBuf {
    let folder = cluster.dir.path().join("saved");
    fs::create_dir(&folder).unwrap();
    folder
}

/// Returns the names in a folder, in order.
fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).unwrap();
    let mut names: Vec<_> = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

fn snapshots(folder: &Path) -> Vec<String> {
    let mut names = names(folder);
    names.retain(|name| name.ends_with(".aegis") || name.ends_with(".snapshot"));
    names
}

/// A position in the middle of the answer with the snapshot of a cluster that has 200 agents.
const MIDDLE: usize = 4_000;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_that_is_cut_off_or_damaged_in_transit_leaves_no_file() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 200).await;
    let (node, folder) = (api_address(&cluster, 1), folder(&cluster));
    let cut = proxy::start(node, || Disturbance::EndsAfter(MIDDLE)).await;
    let damaged = proxy::start(node, || Disturbance::Flips(MIDDLE)).await;
    for (endpoint, code, reason) in [(cut, 1, "the answer broke off"), (damaged, 5, "is not a complete snapshot")] {
        let failed = save(&cluster, &endpoint, &folder).output().unwrap();
        assert_eq!(failed.status.code(), Some(code), "{}", stderr(&failed));
        assert!(stderr(&failed).contains(reason), "{}", stderr(&failed));
        assert_eq!(names(&folder), Vec::<String>::new());
    }
    assert_eq!(cluster.metric(1, BACKUP).await, Some(0.0));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn interrupted_backups_do_not_fill_the_disk() {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 200).await;
    let (node, folder) = (api_address(&cluster, 1), folder(&cluster));
    let stalled = proxy::start(node, || Disturbance::StallsAfter(MIDDLE)).await;
    for (signal, left) in [(Signal::INT, 0), (Signal::TERM, 0), (Signal::KILL, 1)] {
        let mut saving = save(&cluster, &stalled, &folder);
        let mut saving = saving.stderr(Stdio::null()).spawn().unwrap();
        eventually("the snapshot has begun", || {
            let sizes = names(&folder).into_iter().map(|name| folder.join(name).metadata());
            let begun = sizes.flatten().any(|partial| partial.len() > 0);
            std::future::ready(begun.then_some(()))
        })
        .await;
        send(signal, &saving);
        let ended = saving.wait().unwrap();
        assert!(!ended.success());
        assert_eq!(names(&folder).len(), left, "{signal:?}: {:?}", names(&folder));
    }
    let saved = save(&cluster, &cluster.root(1), &folder).output().unwrap();
    assert!(saved.status.success(), "{}", stderr(&saved));
    let saved = names(&folder);
    assert!(saved.len() == 1 && saved.iter().all(|name| name.starts_with("aegis-")), "{saved:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_waits_while_the_node_makes_another() {
    const BUSY: &[u8] = b"HTTP/1.1 429 Too Many Requests\r\ncontent-type: application/problem+json\r\n\
        content-length: 48\r\nretry-after: 1\r\nconnection: close\r\n\r\n\
        {\"code\":\"busy\",\"detail\":\"another is being made\"}";
    let cluster = Cluster::start(1).await;
    let folder = folder(&cluster);
    let requests = AtomicU8::new(0);
    let busy_twice = move || match requests.fetch_add(1, Ordering::Relaxed) {
        0 | 1 => Disturbance::Answer(BUSY),
        _ => Disturbance::None,
    };
    let endpoint = proxy::start(api_address(&cluster, 1), busy_twice).await;
    let saved = save(&cluster, &endpoint, &folder).output().unwrap();
    let stderr = stderr(&saved);
    assert!(saved.status.success(), "{stderr}");
    assert_eq!(stderr.matches("another is being made").count(), 1, "{stderr}");
    assert_eq!(snapshots(&folder).len(), 1);
}
