//! Everything that operators do and experience, under a load of signed votes.

use std::fs;
use std::time::Duration;

use aegis_testkit::rights;
use rustix::process::Signal;

use crate::operations::disk::SmallDisk;
use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, aegis_ok, eventually};
use crate::support::load::{OnFailure, VoteLoad, assert_nothing_lost};

const VOTERS: u32 = 100;
/// More proposals than can be voted on in the meantime.
const PROPOSALS: usize = 120;

/// Replaces the cluster's certificate authority and the certificate of every node, while all nodes
/// are running.
fn exchange_certificates(cluster: &Cluster) {
    let data = cluster.data();
    let init = |words: &[&str]| {
        let dir = ["init", "--dir", data.to_str().unwrap()];
        aegis_ok(&[&dir[..], words].concat());
    };
    init(&["--renew-authority"]);
    for id in cluster.ids() {
        fs::copy(data.join("ca.pem"), cluster.node_dir(id).join("ca.pem")).unwrap();
        cluster.signal(id, Signal::HUP);
    }
    for id in cluster.ids() {
        let (number, host) = (id.to_string(), cluster.ip(id).to_string());
        init(&["--renew", &number, "--host", &host]);
        for file in fs::read_dir(data.join(format!("renewed-{id}"))).unwrap() {
            let file = file.unwrap();
            fs::rename(file.path(), cluster.node_dir(id).join(file.file_name())).unwrap();
        }
        cluster.signal(id, Signal::HUP);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_acknowledged_vote_is_lost_during_failures_and_maintenance() {
    aegis_testkit::needs!("faketime");
    if rights::ran_in_namespaces() {
        return;
    }
    let mut cluster = Cluster::init_with_committee();
    let disk = SmallDisk::under(&cluster.node_dir(1).join("store"), 320);
    let clocks = [(); 4].map(|()| WrongClock::new());
    let clock_of = |id: u64| &clocks[usize::try_from(id).unwrap() - 1];
    for id in cluster.ids() {
        cluster.start_with(id, clock_of(id).rule());
    }
    cluster.ready().await;
    cluster.attest(VOTERS).await;
    let mut proposals = Vec::new();
    for number in 0..PROPOSALS {
        proposals.push(cluster.propose(1, &format!("Number {number}")).await);
    }
    let (patient, hasty) = proposals.split_at(PROPOSALS / 2);
    let repeated = VoteLoad::start(&cluster, patient, VOTERS, 3, OnFailure::Repeat);
    let once = VoteLoad::start(&cluster, hasty, VOTERS, 1, OnFailure::Count);
    repeated.reached(20).await;

    for offset in ["+15m", "+365d"] {
        let leader = cluster.leader().await;
        clock_of(leader).set(offset);
        cluster.leader_other_than(leader).await;
        clock_of(leader).set("+0");
        repeated.reached(repeated.count() + 20).await;
    }
    exchange_certificates(&cluster);

    eventually("node 1 leads", async || {
        let to = ["cluster", "transfer-leader", "1", "--wait"];
        cluster.cli(&to).status.success().then_some(())
    })
    .await;
    let hog = disk.fill();
    cluster.leader_other_than(1).await;
    repeated.reached(repeated.count() + 20).await;
    drop(hog);

    // A follower moves to another address, and proves its identity with its new certificate.
    let leader = cluster.leader().await;
    let moves = if leader == 2 { 3 } else { 2 };
    cluster.stop(moves).await;
    let config = cluster.node_dir(moves).join("node.toml");
    let own = format!("{}:8004\"", cluster.ip(moves));
    let text = fs::read_to_string(&config).unwrap();
    fs::write(&config, text.replace(&own, &own.replace("8004", "8104"))).unwrap();
    cluster.start_with(moves, clock_of(moves).rule());
    let (number, ip) = (moves.to_string(), cluster.ip(moves));
    let (peers, api) = (format!("{ip}:8104"), format!("{ip}:8003"));
    let words = ["cluster", "move", &number, "--peer-address", &peers];
    cluster.cli_ok(&[&words[..], &["--api-address", &api]].concat());
    cluster.ready().await;
    repeated.reached(repeated.count() + 20).await;

    for (load, ballots) in [(repeated, patient), (once, hasty)] {
        let outcome = load.stop().await;
        assert!(!outcome.acknowledged.is_empty());
        // On an idle machine, the longest gap is 2 s. But other tests run at the same time.
        let longest = outcome.longest_gap;
        assert!(longest < Duration::from_secs(10), "no answer for {longest:?}");
        assert_nothing_lost(&cluster, moves, &outcome, ballots).await;
    }
    cluster.assert_states_agree().await;
    eventually("every closing is certified", async || {
        let status = cluster.status(1).await?;
        (status["committee"]["uncertified"] == 0).then_some(())
    })
    .await;
}
