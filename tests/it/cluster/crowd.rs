//! A single client address that takes as much as it can get.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use reqwest::Client;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::io::AsyncWriteExt as _;
use tokio::net::{TcpSocket, TcpStream};

use crate::support::cluster::Cluster;

/// The address of the crowd. Other clients use 127.0.0.1.
const CROWD: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 9);
const CONNECTIONS: usize = 10_000;
/// A batch of votes that is never sent completely.
const SLOW: &str = "POST /api/v1/consensus/votes/batch HTTP/1.1\r\nhost: x\r\n\
    content-type: application/json\r\ncontent-length: 60000\r\n\r\n{\"votes\": [";

async fn slow_body(node: SocketAddr) -> std::io::Result<TcpStream> {
    let socket = TcpSocket::new_v4()?;
    socket.bind((CROWD, 0).into())?;
    let mut stream = socket.connect(node).await?;
    // A connection that was refused may be closed already.
    let _ = stream.write_all(SLOW.as_bytes()).await;
    Ok(stream)
}

#[tokio::test(flavor = "multi_thread")]
async fn one_address_with_ten_thousand_connections_cannot_prevent_votes() {
    let limits = getrlimit(Resource::Nofile);
    let all = Rlimit { current: limits.maximum, ..limits };
    setrlimit(Resource::Nofile, all).unwrap();
    let cluster = Cluster::start(1).await;
    cluster.register(1, 100).await;
    let ballot = cluster.propose(1, "While others push").await;
    let node = SocketAddr::from((cluster.ip(1), 8003));
    let mut crowd = Vec::new();
    for _ in 0..CONNECTIONS {
        crowd.push(slow_body(node).await.unwrap());
    }
    let refused = "aegis_connections_refused_total{listener=\"api\"}";
    assert!(cluster.metric(1, refused).await.unwrap() > 0.0, "a crowd");
    // Each voter uses a new connection.
    let voters = Client::builder().pool_max_idle_per_host(0).timeout(Duration::from_secs(30)).build().unwrap();
    for voter in 1..=100 {
        let vote = voters.post(cluster.url(1, "/votes"));
        let answer = vote.json(&ballot.vote(voter, "for")).send().await.unwrap();
        assert_eq!(answer.status(), 201, "{}", answer.text().await.unwrap());
    }
    drop(crowd);
}
