//! Tests which open connections survive a renewal of the credentials.

use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;

use aegis_peers::ca::Ca;
use aegis_peers::{Credentials, Endpoint, FrameStream, PeerMethod, Peers};
use bytes::Bytes;
use futures::{StreamExt, stream};
use rustls::version::TLS13;
use tokio::time::timeout;

use crate::raw::{Proof, RawClient, client_config, secure};
use crate::support::*;

/// A cluster that replaces its authority. Node 3 keeps a certificate of the old one.
struct Replacement {
    cluster: TestCluster,
    next: Ca,
}

impl Replacement {
    fn new() -> Self {
        Self { cluster: TestCluster::new([1, 2, 3]), next: Ca::generate(CLUSTER).unwrap() }
    }

    fn credentials(&self, number: u64, authorities: &str) -> Credentials {
        let issuer = match number {
            3 => &self.cluster.ca,
            _ => &self.next,
        };
        let issued = issuer.issue(node(number), &[]).unwrap();
        Credentials::from_pem(authorities, &issued.certificate_pem, &issued.key_pem).unwrap()
    }

    /// Creates an endpoint that trusts both authorities.
    fn endpoint(&self, number: u64) -> Endpoint {
        let both = [&self.next, &self.cluster.ca].map(Ca::certificate_pem);
        let credentials = self.credentials(number, &both.concat());
        Endpoint::new(identity(number), credentials, self.cluster.members.clone()).unwrap()
    }

    fn drop_old_authority(&self, endpoint: &Endpoint) {
        let number = endpoint.identity().node_id.get();
        let credentials = self.credentials(number, self.next.certificate_pem());
        endpoint.renew(credentials).unwrap();
    }
}

async fn start(endpoint: &Endpoint) -> RunningServer {
    serve(endpoint.clone(), "127.0.0.1:0".parse().unwrap()).await
}

/// A client with an endless stream on each lane.
struct BusyClient {
    peers: Peers,
    server: u64,
    streams: [FrameStream; 2],
}

impl BusyClient {
    async fn new(from: &Endpoint, to: &RunningServer) -> Self {
        let peers = Peers::new(Arc::new(from.clone()));
        peers.set_address(node(to.number), to.address.into());
        let open = async |method: PeerMethod| {
            let input = stream::once(async { Bytes::new() }).chain(stream::pending());
            let opened = peers.stream(node(to.number), method, input, LONG).await;
            let mut answers = opened.unwrap();
            answers.next().await.unwrap().unwrap();
            answers
        };
        Self { streams: [open(ECHO_EACH).await, open(FLOOD).await], server: to.number, peers }
    }

    async fn is_answered(&self, method: PeerMethod) -> bool {
        let call = self.peers.call(node(self.server), method, "x".into(), LONG);
        call.await.is_ok()
    }

    async fn assert_cut_off(mut self) {
        for answers in &mut self.streams {
            let broken = async { while answers.next().await.unwrap().is_ok() {} };
            timeout(LONG, broken).await.expect("the stream breaks");
        }
        assert!(!self.is_answered(ECHO).await && !self.is_answered(ECHO_LARGE).await);
    }

    async fn assert_served(&self) {
        assert!(self.is_answered(ECHO).await && self.is_answered(ECHO_LARGE).await);
    }
}

#[tokio::test]
async fn a_renewal_closes_only_the_incoming_connections_that_are_no_longer_trusted() {
    let replacement = Replacement::new();
    let own = replacement.endpoint(1);
    let server = start(&own).await;
    let trusted = BusyClient::new(&replacement.endpoint(2), &server).await;
    let stolen = BusyClient::new(&replacement.endpoint(3), &server).await;
    replacement.drop_old_authority(&own);
    stolen.assert_cut_off().await;
    trusted.assert_served().await;
    assert_eq!(server.counts.connected(), 4);
    assert_eq!(server.counts.disconnected.load(SeqCst), 2);
}

#[tokio::test]
async fn a_renewal_closes_only_the_outgoing_connections_that_are_no_longer_trusted() {
    let replacement = Replacement::new();
    let own = replacement.endpoint(1);
    let second = start(&replacement.endpoint(2)).await;
    let third = start(&replacement.endpoint(3)).await;
    let trusted = BusyClient::new(&own, &second).await;
    let stolen = BusyClient::new(&own, &third).await;
    replacement.drop_old_authority(&own);
    stolen.assert_cut_off().await;
    trusted.assert_served().await;
    assert_eq!(second.counts.connected(), 2);
    assert_eq!(second.counts.disconnected.load(SeqCst), 0);
}

#[tokio::test]
async fn a_handshake_that_began_before_a_renewal_does_not_escape_it() {
    let replacement = Replacement::new();
    let own = replacement.endpoint(1);
    let server = start(&own).await;
    let proof = Proof::issued(&replacement.cluster.ca, 3);
    let socket = secure(server.address, client_config(Some(proof), &[&TLS13])).await;
    replacement.drop_old_authority(&own);
    let client = RawClient::over(socket.unwrap()).await.unwrap();
    assert!(client.greet(identity(3)).await.is_err());
    assert_eq!(server.counts.connected(), 0);
}
