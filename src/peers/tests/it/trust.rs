//! Tests which peers pass the TLS handshake, as clients and as servers.

use std::sync::Arc;

use aegis_peers::ca::Ca;
use aegis_peers::{
    ClusterId, Credentials, CredentialsError, Direction, Endpoint, EndpointError, FailureKind, IdentityError,
    LinkError, PeerError, Peers,
};
use rcgen::ExtendedKeyUsagePurpose;
use rustls::version::{TLS12, TLS13};
use time::{Duration, OffsetDateTime};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::raw::{Proof, RawClient, RawServer, client_config, secure, uri};
use crate::support::*;

/// Returns true if a client with this configuration gets an answer to its greeting.
async fn gets_in(server: &RunningServer, config: rustls::ClientConfig) -> bool {
    let Ok(socket) = secure(server.address, config).await else {
        return false;
    };
    let Ok(client) = RawClient::over(socket).await else {
        return false;
    };
    client.greet(identity(2)).await.is_ok()
}

/// Checks that the server still serves a valid client.
async fn still_serves(cluster: &TestCluster, server: &RunningServer) {
    let peers = cluster.peers_to(2, server);
    peers.call(node(1), ECHO, "x".into(), LONG).await.unwrap();
}

#[tokio::test]
async fn a_valid_certificate_is_accepted() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    for proof in [Proof::issued(&cluster.ca, 2), Proof::forged(&cluster.ca, 2, |_| {})] {
        assert!(gets_in(&server, client_config(Some(proof), &[&TLS13])).await);
    }
}

#[tokio::test]
async fn invalid_certificates_are_rejected() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let ca = &cluster.ca;
    let now = OffsetDateTime::now_utc();
    let hour = Duration::hours(1);
    let other_cluster = ClusterId([2; 32]);
    let named = |uris: &[String]| {
        let names = uris.iter().map(|text| uri(text)).collect();
        Proof::forged(ca, 2, |params| params.subject_alt_names = names)
    };
    let bad = [
        ("a stranger's authority", Proof::issued(&Ca::generate(CLUSTER).unwrap(), 2), FailureKind::Handshake),
        ("expired", Proof::forged(ca, 2, |params| params.not_after = now - hour), FailureKind::Handshake),
        ("not yet valid", Proof::forged(ca, 2, |params| params.not_before = now + hour), FailureKind::Handshake),
        (
            "not for clients",
            Proof::forged(ca, 2, |params| {
                params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
            }),
            FailureKind::Handshake,
        ),
        ("of another cluster", named(&[format!("aegis://{other_cluster}/node/2")]), FailureKind::Identity),
        ("the name of an authority", named(&[format!("aegis://{CLUSTER}")]), FailureKind::Identity),
        ("nameless", named(&[]), FailureKind::Identity),
        (
            "of two names",
            named(&[format!("aegis://{CLUSTER}/node/2"), format!("aegis://{CLUSTER}/node/3")]),
            FailureKind::Identity,
        ),
        ("of another scheme", named(&[format!("spiffe://{CLUSTER}/node/2")]), FailureKind::Identity),
    ];
    for (what, proof, kind) in bad {
        server.counts.failures.lock().unwrap().clear();
        let config = client_config(Some(proof), &[&TLS13]);
        assert!(!gets_in(&server, config).await, "{what}");
        until(async || server.counts.saw(Direction::Inbound, kind).then_some(())).await;
    }
    assert_eq!(server.counts.connected(), 0);
    still_serves(&cluster, &server).await;
}

#[tokio::test]
async fn the_certificate_of_the_authority_is_rejected() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let proof = Proof::of_pem(cluster.ca.certificate_pem(), &cluster.ca.key_pem());
    assert!(!gets_in(&server, client_config(Some(proof), &[&TLS13])).await);
}

#[tokio::test]
async fn a_client_without_a_certificate_is_rejected() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    assert!(!gets_in(&server, client_config(None, &[&TLS13])).await);
    still_serves(&cluster, &server).await;
}

#[tokio::test]
async fn tls_1_2_is_rejected() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    let proof = Some(Proof::issued(&cluster.ca, 2));
    let refused = secure(server.address, client_config(proof, &[&TLS12])).await;
    let error = refused.unwrap_err().to_string();
    assert!(error.contains("ProtocolVersion"), "{error}");
    still_serves(&cluster, &server).await;
}

#[tokio::test]
async fn connections_without_http_2_are_rejected() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    for protocols in [vec![], vec![b"http/1.1".to_vec()]] {
        let mut config = client_config(Some(Proof::issued(&cluster.ca, 2)), &[&TLS13]);
        config.alpn_protocols = protocols;
        assert!(!gets_in(&server, config).await);
    }
    still_serves(&cluster, &server).await;
}

#[tokio::test]
async fn connections_without_tls_are_rejected() {
    let cluster = TestCluster::new([1, 2]);
    let server = cluster.serve(1).await;
    for text in ["GET / HTTP/1.1\r\nhost: node-1\r\n\r\n", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"] {
        let mut socket = TcpStream::connect(server.address).await.unwrap();
        socket.write_all(text.as_bytes()).await.unwrap();
        let mut answer = Vec::new();
        // The server sends an alert and closes the connection, or resets it.
        let end = tokio::time::timeout(LONG, socket.read_to_end(&mut answer)).await;
        assert!(end.unwrap().is_err() || answer.len() < 16);
    }
    still_serves(&cluster, &server).await;
}

#[tokio::test]
async fn a_client_rejects_another_node_at_the_address() {
    let cluster = TestCluster::new([1, 2, 3]);
    let third = cluster.serve(3).await;
    let peers = cluster.peers(2);
    peers.set_address(node(1), third.address.into());
    let error = peers.call(node(1), ECHO, "x".into(), LONG).await;
    let error = error.unwrap_err();
    let PeerError::WrongIdentity { source, .. } = &error else {
        panic!("{error:?}");
    };
    assert_eq!(*source, IdentityError::OtherNode { dialled: node(1), found: node(3) });
    assert!(error.is_without_effect());
    assert_eq!(third.counts.connected(), 0);
    let status = peers.status(node(1)).unwrap().control;
    assert!(!status.connected);
    assert!(matches!(*status.last_error.unwrap(), LinkError::Identity { .. }));
}

#[tokio::test]
async fn a_client_rejects_a_server_of_another_cluster() {
    let cluster = TestCluster::new([1, 2]);
    let stranger = Proof::issued(&Ca::generate(CLUSTER).unwrap(), 1);
    let other = format!("aegis://{}/node/1", ClusterId([2; 32]));
    let other = Proof::forged(&cluster.ca, 1, |params| {
        params.subject_alt_names = vec![uri(&other)];
    });
    let expired = Proof::forged(&cluster.ca, 1, |params| {
        params.not_after = OffsetDateTime::now_utc() - Duration::hours(1);
    });
    for (proof, identity) in [(stranger, false), (other, true), (expired, false)] {
        let server = RawServer::bind(proof).await;
        let peers = cluster.peers(2);
        peers.set_address(node(1), server.address().into());
        let serving = tokio::spawn(async move {
            loop {
                let _refused = server.accept_tls().await;
            }
        });
        let error = peers.call(node(1), ECHO, "x".into(), LONG).await;
        let error = error.unwrap_err();
        assert!(error.is_without_effect());
        assert_eq!(matches!(error, PeerError::WrongIdentity { .. }), identity, "{error:?}");
        assert!(matches!(
            &*peers.status(node(1)).unwrap().control.last_error.unwrap(),
            LinkError::Identity { .. } | LinkError::Tls { .. }
        ));
        serving.abort();
    }
}

#[test]
fn mismatched_credentials_are_rejected() {
    let (ca, other) = (Ca::generate(CLUSTER).unwrap(), Ca::generate(CLUSTER).unwrap());
    let (first, second) = (ca.issue(node(1), &[]).unwrap(), ca.issue(node(2), &[]).unwrap());
    let ca_pem = ca.certificate_pem();
    let load = |ca: &str, certificate: &str, key: &str| Credentials::from_pem(ca, certificate, key).map(|_| ());
    load(ca_pem, &first.certificate_pem, &first.key_pem).unwrap();

    let (certificate, key) = (&first.certificate_pem, &first.key_pem);
    assert!(matches!(load(other.certificate_pem(), certificate, key), Err(CredentialsError::Mismatch(_))));
    assert!(matches!(load(ca_pem, certificate, &second.key_pem), Err(CredentialsError::Mismatch(_))));
    assert!(matches!(load(certificate, certificate, key), Err(CredentialsError::NotAnAuthority)));
    assert!(matches!(load(ca_pem, ca_pem, &ca.key_pem()), Err(CredentialsError::NotANode)));
    assert!(matches!(load(ca_pem, "", key), Err(CredentialsError::CertificatePem { whose: "node", .. })));
    assert!(matches!(load(ca_pem, certificate, "-"), Err(CredentialsError::KeyPem { .. })));
    let elsewhere = Ca::generate(ClusterId([2; 32])).unwrap();
    assert!(matches!(load(elsewhere.certificate_pem(), certificate, key), Err(CredentialsError::OtherCluster { .. })));
}

/// A cluster replaces its authority while it runs. Nodes that know both authorities accept the certificates of both.
/// Nodes that know only one authority accept only its certificates.
#[tokio::test]
async fn certificates_of_two_authorities_are_accepted() {
    let cluster = TestCluster::new([1, 2]);
    let next = Ca::generate(CLUSTER).unwrap();
    let both = [next.certificate_pem(), cluster.ca.certificate_pem()].concat();
    // The file has two certificates. With either key, the authority finds the certificate that belongs to the key.
    for key in [next.key_pem(), cluster.ca.key_pem()] {
        Ca::from_pem(&both, &key).unwrap();
    }
    let issued = |ca: &Ca, number, believed: &str| {
        let issued = ca.issue(node(number), &[]).unwrap();
        Credentials::from_pem(believed, &issued.certificate_pem, &issued.key_pem).unwrap()
    };
    let endpoint = cluster.endpoint_as(identity(1));
    let server = serve(endpoint.clone(), "127.0.0.1:0".parse().unwrap()).await;
    let gets_in = async |credentials: Credentials| {
        let endpoint = Endpoint::new(identity(2), credentials, cluster.members.clone()).unwrap();
        let peers = Peers::new(Arc::new(endpoint));
        peers.set_address(node(1), server.address.into());
        peers.call(node(1), ECHO, "x".into(), LONG).await.is_ok()
    };
    assert!(!gets_in(issued(&next, 2, &both)).await);
    endpoint.renew(issued(&cluster.ca, 1, &both)).unwrap();
    assert!(gets_in(issued(&next, 2, &both)).await);
    assert!(gets_in(issued(&cluster.ca, 2, &both)).await);
    endpoint.renew(issued(&next, 1, next.certificate_pem())).unwrap();
    assert!(gets_in(issued(&next, 2, next.certificate_pem())).await);
    assert!(!gets_in(issued(&cluster.ca, 2, &both)).await);
    let other = endpoint.renew(issued(&next, 2, &both));
    assert!(matches!(other, Err(EndpointError::OtherIdentity { .. })));
}

#[test]
fn expired_credentials_are_rejected() {
    let ca = Ca::generate(CLUSTER).unwrap();
    let past = OffsetDateTime::now_utc() - Duration::hours(1);
    let key = rcgen::KeyPair::generate().unwrap();
    let authority_key = rcgen::KeyPair::from_pem(&ca.key_pem()).unwrap();
    let issuer = rcgen::Issuer::from_ca_cert_pem(ca.certificate_pem(), authority_key).unwrap();
    let mut params = rcgen::CertificateParams::default();
    params.subject_alt_names = vec![uri(&format!("aegis://{CLUSTER}/node/1"))];
    params.not_after = past;
    let certificate = params.signed_by(&key, &issuer).unwrap().pem();
    let error = Credentials::from_pem(ca.certificate_pem(), &certificate, &key.serialize_pem());
    assert!(matches!(error.unwrap_err(), CredentialsError::NotValidNow { whose: "node", .. }));
}

#[test]
fn an_endpoint_needs_the_certificate_of_its_node() {
    let cluster = TestCluster::new([]);
    let claimed = identity(2);
    let endpoint = Endpoint::new(claimed, cluster.credentials(1), cluster.members.clone());
    assert!(matches!(endpoint.err(), Some(EndpointError::OtherIdentity { .. })));
}
