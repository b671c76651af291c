//! A real HAProxy with `config/haproxy.cfg`, in front of three nodes.

use std::fs::{self, File};
use std::process::Command;

use reqwest::{Certificate, Client, RequestBuilder};

use crate::support::cluster::{Cluster, PATIENCE, eventually};
use crate::support::files::read;
use crate::support::running::Running;

/// A path for each backend of the proxy.
const PATHS: [&str; 2] = ["/api/v1/consensus/status", "/api/v1/consensus/drafts"];

struct Proxy {
    _process: Running,
    http: Client,
    root: String,
}

/// Starts HAProxy with a configuration. Debian installs it outside of the `PATH` of users.
fn haproxy(cluster: &Cluster, name: &str, config: &str) -> Running {
    let file = cluster.dir.path().join(name);
    fs::write(&file, config).unwrap();
    let log = File::create(file.with_extension("log")).unwrap();
    let path = format!("{}:/usr/sbin", std::env::var("PATH").unwrap());
    let mut command = Command::new("haproxy");
    command.env("PATH", path).args(["-db", "-f"]).arg(file);
    let process = command.stderr(log).spawn();
    Running(process.expect("HAProxy runs; `scripts/deps` installs it"))
}

/// Writes a node's certificate and key into one file, as HAProxy wants them, and returns its path.
fn certificate_of(cluster: &Cluster, id: u64) -> String {
    let node = cluster.node_dir(id);
    let parts = ["api.pem", "api-key.pem"].map(|name| fs::read(node.join(name)).unwrap());
    let file = cluster.dir.path().join(format!("front-{id}.pem"));
    fs::write(&file, parts.concat()).unwrap();
    file.display().to_string()
}

impl Proxy {
    /// Changes only addresses and paths. The proxy borrows the host and the certificate of node 1.
    async fn start(cluster: &Cluster) -> Self {
        let (host, authority) = (cluster.ip(1), cluster.data().join("ca.pem"));
        let mut config = read("config/haproxy.cfg")
            .replace("bind :80", &format!("bind {host}:8080"))
            .replace("bind :443", &format!("bind {host}:8443"))
            .replace("/etc/haproxy/aegis.example.org.pem", &certificate_of(cluster, 1))
            .replace("/etc/haproxy/ca.pem", authority.to_str().unwrap());
        for id in cluster.ids() {
            config = config.replace(&format!(" 10.0.0.{id}:"), &format!(" {}:", cluster.ip(id)));
        }
        let authority = Certificate::from_pem(&fs::read(authority).unwrap()).unwrap();
        let http = Client::builder().no_proxy().tls_certs_only([authority]);
        // On a connection that was used before, HAProxy reports a lost request by closing it, and not with a status.
        let http = http.pool_max_idle_per_host(0);
        let proxy = Self {
            _process: haproxy(cluster, "proxy.cfg", &config),
            http: http.timeout(PATIENCE).build().unwrap(),
            root: format!("https://{host}:8443"),
        };
        eventually("the proxy listens", || async { proxy.get(PATHS[0]).send().await.ok() }).await;
        proxy
    }

    fn get(&self, path: &str) -> RequestBuilder {
        self.http.get(format!("{}{path}", self.root))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_proxy_passes_over_a_stopped_node_but_repeats_no_request() {
    aegis_testkit::needs!("haproxy");
    let mut cluster = Cluster::start(3).await;
    let token = fs::read_to_string(cluster.token_file()).unwrap();
    // Each node stops once, since one of them is the node that the proxy has chosen for this client's drafts. Each time a
    // new proxy runs, whose health checks have not noticed yet.
    for id in cluster.ids() {
        cluster.ready().await;
        let proxy = Proxy::start(&cluster).await;
        cluster.stop(id).await;
        for path in PATHS {
            for _ in 0..3 {
                let answer = proxy.get(path).bearer_auth(token.trim()).send().await;
                assert_eq!(answer.unwrap().status(), 200, "{path} without node {id}");
            }
        }
        if id < 3 {
            cluster.start_node(id);
        }
    }

    // This server takes the place of node 3. It is ready, but closes the connection of each request that it has read.
    let config = format!(
        "frontend crashing\n mode http\n timeout client 1m\n bind {}:8003 ssl crt {}\n \
         http-request return status 200 if {{ path /readyz /livez }}\n http-request reject\n",
        cluster.ip(3),
        certificate_of(&cluster, 3),
    );
    let _crashing = haproxy(&cluster, "crashing.cfg", &config);
    let proxy = Proxy::start(&cluster).await;
    eventually("a lost request is not sent to another node", || async {
        let answer = proxy.get(PATHS[0]).send().await.ok()?;
        (answer.status() == 502).then_some(())
    })
    .await;
}
