//! HTTPS on the port of the API, beside plain HTTP.

use std::fs;
use std::net::TcpStream;
use std::os::unix::fs::{PermissionsExt as _, chown};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use rcgen::{CertificateParams, KeyPair};
use reqwest::Certificate;
use rustix::process::Signal;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::{ClientConfig, ClientConnection, NamedGroup, ProtocolVersion, RootCertStore};

use crate::support::cluster::{Cluster, aegis, aegis_ok, eventually, read};

/// Completes a TLS handshake with a node, and returns the connection.
fn shake(cluster: &Cluster, id: u64) -> ClientConnection {
    let mut roots = RootCertStore::empty();
    let authority = fs::read(cluster.data().join("ca.pem")).unwrap();
    roots.add(CertificateDer::from_pem_slice(&authority).unwrap()).unwrap();
    let config = ClientConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into());
    let config =
        config.with_safe_default_protocol_versions().unwrap().with_root_certificates(roots).with_no_client_auth();
    let name = ServerName::IpAddress(std::net::IpAddr::from(cluster.ip(id)).into());
    let mut connection = ClientConnection::new(Arc::new(config), name).unwrap();
    let mut stream = TcpStream::connect((cluster.ip(id), 8003)).unwrap();
    while connection.is_handshaking() {
        connection.complete_io(&mut stream).unwrap();
    }
    connection
}

fn certificate(connection: &ClientConnection) -> Vec<u8> {
    connection.peer_certificates().unwrap()[0].to_vec()
}

#[tokio::test(flavor = "multi_thread")]
async fn one_port_speaks_https_and_http() {
    let cluster = Cluster::start(1).await;
    let authority = fs::read(cluster.data().join("ca.pem")).unwrap();
    let client =
        reqwest::Client::builder().tls_certs_only([Certificate::from_pem(&authority).unwrap()]).build().unwrap();
    for scheme in ["http", "https"] {
        let url = format!("{scheme}://{}:8003/livez", cluster.ip(1));
        assert_eq!(client.get(&url).send().await.unwrap().status(), 200, "{url}");
    }
    let connection = shake(&cluster, 1);
    assert_eq!(connection.protocol_version(), Some(ProtocolVersion::TLSv1_3));
    let group = connection.negotiated_key_exchange_group().unwrap().name();
    assert_eq!(group, NamedGroup::X25519MLKEM768);
}

/// The certificate must also be valid for `localhost`.
#[tokio::test(flavor = "multi_thread")]
async fn a_certificate_is_also_valid_for_localhost() {
    let cluster = Cluster::start(1).await;
    let authority = fs::read(cluster.data().join("ca.pem")).unwrap();
    let client = reqwest::Client::builder()
        .tls_certs_only([Certificate::from_pem(&authority).unwrap()])
        .resolve("localhost", (cluster.ip(1), 8003).into())
        .build()
        .unwrap();
    let answer = client.get("https://localhost:8003/livez").send().await;
    assert_eq!(answer.unwrap().status(), 200);
}

/// The certificate of the cluster's authority is in the same folder as the token that `aegis init` has created.
#[tokio::test(flavor = "multi_thread")]
async fn the_command_line_trusts_the_cluster_from_the_start() {
    let cluster = Cluster::start(1).await;
    let endpoint = format!("https://{}:8003", cluster.ip(1));
    let token = cluster.token_file();
    let status = ["--endpoint", &endpoint, "status"];
    let known = ["--token-file", token.to_str().unwrap()];
    assert!(aegis_ok(&[&known[..], &status].concat()).contains("node-1"));
    let authority = cluster.data().join("ca.pem");
    let named = ["--ca-file", authority.to_str().unwrap()];
    assert!(aegis_ok(&[&named[..], &status].concat()).contains("node-1"));
    let refused = aegis(&status);
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert_eq!(refused.status.code(), Some(4), "{stderr}");
    assert!(stderr.contains("--ca-file"), "{stderr}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_changed_certificate_is_reloaded() {
    let cluster = Cluster::start(1).await;
    let before = certificate(&shake(&cluster, 1));
    let (data, host) = (cluster.data(), cluster.ip(1).to_string());
    aegis_ok(&["init", "--dir", data.to_str().unwrap(), "--renew", "1", "--host", &host]);
    let replace = |name: &str| {
        let renewed = data.join("renewed-1").join(name);
        fs::rename(renewed, cluster.node_dir(1).join(Path::new(name))).unwrap();
    };
    replace("api.pem");
    replace("api-key.pem");
    eventually("the new certificate is served", async || (certificate(&shake(&cluster, 1)) != before).then_some(()))
        .await;
}

/// A certificate for the API that the cluster's authority has not signed.
struct Public<'c>(&'c Cluster);

impl Public<'_> {
    fn file(&self, name: &str) -> PathBuf {
        self.0.dir.path().join(name)
    }

    /// Renews the certificate as an ACME client would: valid for 30 days from `days_ago` on, with a key that a group
    /// can read.
    fn renew(&self, days_ago: u32) {
        const DAY: Duration = Duration::from_secs(86_400);
        let from = SystemTime::now() - DAY * days_ago;
        let mut params = CertificateParams::new([self.0.ip(1).to_string()]).unwrap();
        (params.not_before, params.not_after) = (from.into(), (from + DAY * 30).into());
        let pair = KeyPair::generate().unwrap();
        let certificate = params.self_signed(&pair).unwrap();
        fs::write(self.file("new.pem"), certificate.pem()).unwrap();
        fs::write(self.file("new-key.pem"), pair.serialize_pem()).unwrap();
        let (key, for_group) = (self.file("new-key.pem"), fs::Permissions::from_mode(0o640));
        fs::set_permissions(&key, for_group).unwrap();
        chown(&key, None, Some(self.0.group(1))).unwrap();
        for (new, name) in [("new.pem", "front.pem"), ("new-key.pem", "front-key.pem")] {
            fs::rename(self.file(new), self.file(name)).unwrap();
        }
    }

    /// The certificate that the node serves to clients, as PEM.
    fn served(&self) -> String {
        let address = format!("{}:8003", self.0.ip(1));
        let shown = Command::new("openssl")
            .args(["s_client", "-connect", &address, "-showcerts"])
            .stdin(Stdio::null())
            .output()
            .unwrap();
        let text = String::from_utf8(shown.stdout).unwrap();
        let begin = text.find("-----BEGIN CERTIFICATE-----").unwrap();
        let end = text.find("-----END CERTIFICATE-----").unwrap();
        text[begin..end].to_owned()
    }

    fn is_served(&self) -> bool {
        read(&self.file("front.pem")).starts_with(&self.served())
    }
}

const CLIENTS: &str = "aegis_api_certificate_end_timestamp_seconds";
const PEERS: &str = "aegis_certificate_end_timestamp_seconds";

#[tokio::test(flavor = "multi_thread")]
async fn an_expired_certificate_is_refused_and_the_old_ones_stay() {
    aegis_testkit::needs!("openssl");
    let mut cluster = Cluster::init(1);
    let public = Public(&cluster);
    public.renew(1);
    let files = ["front.pem", "front-key.pem"].map(|name| public.file(name));
    cluster.start_all_with(|command| {
        command.env("AEGIS__API__CERTIFICATE", &files[0]).env("AEGIS__API__KEY", &files[1]);
    });
    cluster.ready().await;
    let public = Public(&cluster);
    assert!(public.is_served());
    let metrics = async || {
        let until = [CLIENTS, PEERS].map(|series| cluster.metric(1, series));
        futures::future::join_all(until).await
    };
    let before = metrics().await;
    assert!(before[0] < before[1], "{before:?}");

    // The times in certificates are whole seconds.
    let second = || jiff::Timestamp::now().as_second();
    let now = second();
    eventually("another second begins", || std::future::ready((second() > now).then_some(()))).await;
    // The node's own certificate is valid, but is not reloaded unless the public one is valid too.
    let data = cluster.data();
    let (folder, host) = (data.to_str().unwrap(), cluster.ip(1).to_string());
    aegis_ok(&["init", "--dir", folder, "--renew", "1", "--host", &host]);
    for name in ["node.pem", "node-key.pem"] {
        fs::rename(data.join("renewed-1").join(name), cluster.node_dir(1).join(name)).unwrap();
    }
    let served = public.served();
    public.renew(40);
    cluster.signal(1, Signal::HUP);
    let log = cluster.logged(1, "cannot use the certificates").await;
    assert!(log.contains("front.pem is valid only from"), "{log}");
    assert_eq!(public.served(), served);
    assert_eq!(metrics().await, before);

    public.renew(2);
    cluster.signal(1, Signal::HUP);
    cluster.logged(1, "reloaded the certificates").await;
    assert!(public.is_served());
    let after = metrics().await;
    assert!(after[0] < before[0] && after[1] > before[1], "{before:?} {after:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_log_reports_clients_that_do_not_support_tls_1_3() {
    aegis_testkit::needs!("openssl");
    let cluster = Cluster::start(1).await;
    let address = format!("{}:8003", cluster.ip(1));
    let refused = Command::new("openssl")
        .args(["s_client", "-tls1_2", "-connect", &address])
        .stdin(Stdio::null())
        .output()
        .unwrap();
    assert!(!refused.status.success());
    let log = cluster.logged(1, "does not support TLS 1.3").await;
    assert!(log.contains("1.3 client=127.0.0.1"), "{log}");
}
