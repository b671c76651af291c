//! Nodes that stop, move and return.

use std::sync::atomic::Ordering::SeqCst;
use std::time::{Duration, Instant};

use aegis_peers::{Backoff, DrainResult, LinkError, PeerError, Peers, RefusalCode, StreamError};
use bytes::Bytes;
use futures::{StreamExt, stream};
use tokio::net::{TcpListener, TcpStream};

use crate::support::*;

async fn call(peers: &Peers) -> Result<Bytes, PeerError> {
    peers.call(node(1), ECHO, "x".into(), LONG).await
}

/// Pauses that are longer than any test, so a client makes only one attempt to connect.
const FOR_EVER: Backoff = Backoff { base: Duration::from_secs(3600), cap: Duration::from_secs(3600) };

#[tokio::test]
async fn a_client_reconnects_to_a_restarted_server() {
    let cluster = TestCluster::new([1, 2]);
    let port = vacant();
    let mut server = cluster.serve_at(1, port.address).await;
    let peers = cluster.peers_to(2, &server);
    for _ in 0..3 {
        until_ok(|| call(&peers)).await;
        server.tell_to_stop();
        assert_eq!(server.stopped().await, DrainResult { abandoned: 0 });
        let error = call(&peers).await.unwrap_err();
        assert!(error.is_without_effect(), "{error:?}");
        server = cluster.serve_at(1, port.address).await;
    }
    until_ok(|| call(&peers)).await;
}

#[tokio::test]
async fn a_client_connects_once_an_unreachable_peer_has_a_new_address() {
    let mut cluster = TestCluster::new([1, 2]);
    cluster.limits.backoff = FOR_EVER;
    let server = cluster.serve(1).await;
    let peers = cluster.peers(2);
    let port = vacant();
    peers.set_address(node(1), port.address.into());
    for _ in 0..3 {
        let error = call(&peers).await.unwrap_err();
        assert!(error.is_without_effect());
        let PeerError::Unreachable { source, .. } = error else {
            panic!("{error:?}");
        };
        assert!(matches!(*source.unwrap(), LinkError::Connect { .. }));
    }
    let status = peers.status(node(1)).unwrap().control;
    assert!(!status.connected && status.last_error.is_some());

    // The pause would last an hour, but the client tries a new address at once.
    peers.set_address(node(1), server.address.into());
    until_ok(|| call(&peers)).await;
    let connected = server.counts.connected();
    peers.set_address(node(1), server.address.into());
    call(&peers).await.unwrap();
    assert_eq!(server.counts.connected(), connected);
}

#[tokio::test]
async fn a_client_connects_once_an_unreachable_peer_has_connected_to_it() {
    let mut cluster = TestCluster::new([1, 2]);
    cluster.limits.backoff = FOR_EVER;
    let endpoint = cluster.endpoint_as(identity(2));
    let own_server = serve(endpoint.clone(), "127.0.0.1:0".parse().unwrap()).await;
    let (peers, port) = (Peers::new(endpoint.into()), vacant());
    peers.set_address(node(1), port.address.into());
    call(&peers).await.unwrap_err();

    let _server = cluster.serve_at(1, port.address).await;
    let returned = cluster.peers_to(1, &own_server);
    let greeted = returned.call(node(2), ECHO, "x".into(), LONG).await;
    greeted.unwrap();
    call(&peers).await.unwrap();
}

#[tokio::test]
async fn host_names_are_resolved() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let peers = cluster.peers(2);
    let address = format!("localhost:{}", server.address.port());
    peers.set_address(node(1), address.parse().unwrap());
    call(&peers).await.unwrap();

    peers.set_address(node(1), "no-such-host.invalid:1".parse().unwrap());
    until(async || {
        let error = peers.status(node(1))?.control.last_error?;
        matches!(*error, LinkError::Resolve { .. }).then_some(())
    })
    .await;
}

#[tokio::test]
async fn the_timeout_of_a_call_includes_the_first_connection_attempt() {
    let cluster = TestCluster::new([1, 2]);
    // This listener accepts connections, but sends nothing.
    let mute = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let peers = cluster.peers(2);
    peers.set_address(node(1), mute.local_addr().unwrap().into());
    let short = Duration::from_millis(50);
    let started = Instant::now();
    let error = peers.call(node(1), ECHO, "x".into(), short).await;
    assert!(matches!(error.unwrap_err(), PeerError::Unreachable { source: None, .. }));
    assert!(started.elapsed() >= short);
}

#[tokio::test]
async fn a_connection_to_a_silent_server_times_out() {
    let mut cluster = TestCluster::new([1, 2]);
    cluster.limits.handshake_timeout = Duration::from_millis(100);
    cluster.limits.backoff = FOR_EVER;
    let mute = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let peers = cluster.peers(2);
    peers.set_address(node(1), mute.local_addr().unwrap().into());
    let PeerError::Unreachable { source, .. } = call(&peers).await.unwrap_err() else {
        panic!();
    };
    assert!(matches!(&*source.unwrap(), LinkError::Slow { stage: "handshake", .. }));
}

/// The handshake timeout applies only to the greeting, so a connection stays open if nothing is sent after it.
#[tokio::test]
async fn an_idle_connection_stays_open() {
    let mut cluster = TestCluster::new([1, 2]);
    cluster.limits.handshake_timeout = Duration::from_millis(200);
    let server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    let both = || {
        let status = peers.status(node(1))?;
        (status.control.connected && status.bulk.connected).then_some(status)
    };
    let began = until(async || both()).await;
    tokio::time::sleep(4 * cluster.limits.handshake_timeout).await;
    let now = both().expect("a connection was closed");
    assert_eq!((now.control.since, now.bulk.since), (began.control.since, began.bulk.since));
}

#[tokio::test]
async fn a_stopping_server_finishes_calls_in_progress() {
    let cluster = TestCluster::new([1, 2]);
    let mut server = cluster.serve(1).await;
    let address = server.address;
    let peers = cluster.peers_to(2, &server);
    let calls: Vec<_> = (0..10)
        .map(|_| {
            let peers = peers.clone();
            tokio::spawn(async move { peers.call(node(1), WAIT, "x".into(), LONG).await })
        })
        .collect();
    server.wait_for_arrivals(10).await;
    server.tell_to_stop();
    // The server accepts no new connections.
    until(async || TcpStream::connect(address).await.err()).await;
    server.gate.add_permits(10);
    for call in calls {
        assert_eq!(call.await.unwrap().unwrap(), "x");
    }
    assert_eq!(server.stopped().await, DrainResult { abandoned: 0 });
}

#[tokio::test]
async fn a_stopping_server_refuses_new_requests() {
    let mut cluster = TestCluster::new([1, 2]);
    cluster.limits.backoff = FOR_EVER;
    let mut server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    let waiting = {
        let peers = peers.clone();
        tokio::spawn(async move { peers.call(node(1), WAIT, "x".into(), LONG).await })
    };
    server.wait_for_arrivals(1).await;
    server.tell_to_stop();
    // The client sends no new requests on the old connection, although that connection still waits for an answer.
    let error = until(async || call(&peers).await.err()).await;
    assert!(error.is_without_effect(), "{error:?}");
    server.gate.add_permits(1);
    assert_eq!(waiting.await.unwrap().unwrap(), "x");
    server.stopped().await;
}

#[tokio::test]
async fn a_stopping_server_ends_its_streams() {
    let cluster = TestCluster::new([1, 2]);
    let mut server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    let input = stream::pending();
    let mut answers = peers.stream(node(1), ECHO_EACH, input, LONG).await.unwrap();
    server.tell_to_stop();
    match answers.next().await.unwrap().unwrap_err() {
        StreamError::Refused(refusal) => assert_eq!(refusal.code(), RefusalCode::ShuttingDown),
        other => panic!("{other:?}"),
    }
    drop(answers);
    assert_eq!(server.stopped().await, DrainResult { abandoned: 0 });
}

#[tokio::test]
async fn a_stopping_server_abandons_long_calls() {
    let mut cluster = TestCluster::new([1, 2]);
    cluster.limits.drain_timeout = Duration::from_millis(100);
    let mut server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    let waiting = {
        let peers = peers.clone();
        tokio::spawn(async move { peers.call(node(1), WAIT, "x".into(), LONG).await })
    };
    server.wait_for_arrivals(1).await;
    server.tell_to_stop();
    assert_eq!(server.stopped().await, DrainResult { abandoned: 1 });
    let error = waiting.await.unwrap().unwrap_err();
    assert!(matches!(error, PeerError::Broken { .. }), "{error:?}");
    assert!(!error.is_without_effect());
}

#[tokio::test]
async fn removing_a_peer_cancels_its_calls() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    let waiting = {
        let peers = peers.clone();
        tokio::spawn(async move { peers.call(node(1), WAIT, "x".into(), LONG).await })
    };
    server.wait_for_arrivals(1).await;
    peers.remove(node(1));
    let error = waiting.await.unwrap().unwrap_err();
    assert!(matches!(error, PeerError::Broken { .. }), "{error:?}");
    assert!(matches!(call(&peers).await.unwrap_err(), PeerError::UnknownPeer { .. }));
    assert!(peers.status(node(1)).is_none());
}

#[tokio::test]
async fn dropping_the_pool_closes_its_connections() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    call(&peers).await.unwrap();
    until(async || (server.counts.connected() == 2).then_some(())).await;
    let clone = peers.clone();
    drop(peers);
    call(&clone).await.unwrap();
    drop(clone);
    until(async || (server.counts.disconnected.load(SeqCst) == 2).then_some(())).await;
}

#[tokio::test]
async fn a_large_transfer_does_not_delay_a_heartbeat() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let peers = cluster.peers_to(2, &server);
    // Sends messages on the bulk lane as fast as the server reads them.
    let input = stream::pending();
    let mut flood = peers.stream(node(1), FLOOD, input, LONG).await.unwrap();
    let reading = tokio::spawn(async move { while flood.next().await.is_some() {} });
    for _ in 0..100 {
        call(&peers).await.unwrap();
    }
    reading.abort();
}
