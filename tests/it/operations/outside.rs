//! Things outside of the cluster hang for all nodes at once.

use std::fs;
use std::io::{self, PipeReader, PipeWriter, Write as _};
use std::net::TcpListener;
use std::os::unix::net::UnixDatagram;

use reqwest::StatusCode;
use rustix::io::ioctl_fionbio;
use rustix::process::Signal;
use serde_json::json;

use crate::support::cluster::{Cluster, eventually, read};
use crate::support::faults::{FaultyDisk, SyncFault};

/// The output of a log collector that hangs.
fn full_pipe() -> (PipeReader, PipeWriter) {
    let (reader, mut writer) = io::pipe().unwrap();
    ioctl_fionbio(&writer, true).unwrap();
    while writer.write(&[b'\n'; 4096]).is_ok() {}
    ioctl_fionbio(&writer, false).unwrap();
    (reader, writer)
}

fn name(cluster: &Cluster, id: u64) -> String {
    format!("{}.test", cluster.ip(id).to_string().replace('.', "-"))
}

/// Three nodes that know each other only by names.
fn with_names() -> Cluster {
    let cluster = Cluster::init(3);
    for id in cluster.ids() {
        let config = cluster.node_dir(id).join("node.toml");
        let named = cluster.ids().into_iter().fold(read(&config), |text, peer| {
            let key = |host: String| format!("peer_address = \"{host}:");
            assert!(text.contains(&key(cluster.ip(peer).to_string())), "{text}");
            text.replace(&key(cluster.ip(peer).to_string()), &key(name(&cluster, peer)))
        });
        fs::write(config, named).unwrap();
    }
    cluster
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_reconnect_decide_and_stop_while_everything_around_them_hangs() {
    let (mut cluster, faults, (_unread, output)) = (with_names(), FaultyDisk::new(), full_pipe());
    let systemd = cluster.dir.path().join("notify");
    let (_deaf, filler) = (UnixDatagram::bind(&systemd).unwrap(), UnixDatagram::unbound().unwrap());
    filler.set_nonblocking(true).unwrap();
    while filler.send_to(b"x", &systemd).is_ok() {}
    let collector = TcpListener::bind((cluster.ip(1), 0)).unwrap();
    let collector = format!("http://{}:{}", name(&cluster, 1), collector.local_addr().unwrap().port());
    cluster.start_all_with(|command| {
        faults.attach(command);
        command.stdout(output.try_clone().unwrap()).stderr(output.try_clone().unwrap());
        command.env("NOTIFY_SOCKET", &systemd).env("OTEL_EXPORTER_OTLP_ENDPOINT", &collector);
    });
    cluster.ready().await;
    cluster.register(1, 1).await;

    faults.begin(SyncFault::NamesStall);
    faults.begin(SyncFault::OtherFilesStall);
    cluster.signal(1, Signal::HUP);
    cluster.signal(2, Signal::STOP);
    cluster.signal(3, Signal::STOP);
    // By then node 1 has logged an error, has lost its connections, and has looked for new certificates.
    eventually("node 1 has had no leader for long", async || {
        (cluster.get(1, "/proposals").await.1["leaderless_s"].as_u64()? > 10).then_some(())
    })
    .await;
    cluster.signal(2, Signal::CONT);
    cluster.signal(3, Signal::CONT);
    cluster.ready().await;
    for id in cluster.ids() {
        let ballot = cluster.propose(id, "Nothing waits").await;
        assert_eq!(cluster.post(id, "/votes", &ballot.vote(1, "for")).await.0, StatusCode::CREATED);
    }
    cluster.cli_ok(&["status"]);
    cluster.cli_ok(&["snapshot", "save", cluster.dir.path().join("backup").to_str().unwrap()]);
    for id in cluster.ids() {
        cluster.stop(id).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_fails_ends_although_nobody_reads_why() {
    let (mut cluster, faults, (_unread, output)) = (Cluster::init(1), FaultyDisk::new(), full_pipe());
    let start = |cluster: &mut Cluster| {
        cluster.start_all_with(|command| {
            faults.attach(command);
            command.stderr(output.try_clone().unwrap());
        });
    };
    let taken = TcpListener::bind((cluster.ip(1), 8003)).unwrap();
    start(&mut cluster);
    assert_eq!(cluster.ended(1).await.code(), Some(1));
    drop(taken);

    start(&mut cluster);
    cluster.ready().await;
    faults.begin(SyncFault::Fails);
    let document = json!({"title": "Lost", "description": "", "type": "decision", "content": {}});
    cluster.request(reqwest::Method::POST, 1, "/proposals").json(&document).send().await.ok();
    assert_eq!(cluster.ended(1).await.code(), Some(74));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_wait_for_a_slow_name_server_and_name_a_silent_one() {
    let (mut cluster, faults) = (with_names(), FaultyDisk::new());
    faults.begin(SyncFault::NamesAreSlow);
    cluster.start_all_with(|command| faults.attach(command));
    cluster.ready().await;

    faults.begin(SyncFault::NamesStall);
    cluster.stop(3).await;
    cluster.start_with(3, |command| faults.attach(command));
    let alarm = cluster.raises(3, "name_unresolved").await;
    assert!(alarm.contains(&name(&cluster, 1)) && alarm.contains("look-up"), "{alarm}");
    faults.end(SyncFault::NamesStall);
    cluster.node_ready(3).await;
}
