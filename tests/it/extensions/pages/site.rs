//! A cluster as a group uses it: four nodes with a committee, the registrar, the notifier and a mail server, behind
//! Caddy with the configuration from the manual. `tests/clients/pages/site.mjs` is its counterpart in the journeys.

use std::fs::{self, File};
use std::io::BufRead as _;
use std::os::unix::fs::PermissionsExt as _;
use std::process::{Command, Stdio};

use crate::support::cluster::{Cluster, bin, eventually, read};
use crate::support::files::project;
use crate::support::running::Running;

/// The registrar and Caddy use the address that a node with this id would have.
const FRONT: u64 = 9;

pub struct Site {
    // They end before the cluster removes its folder.
    servers: Vec<Running>,
    pub cluster: Cluster,
    /// The public URL.
    url: String,
}

impl Site {
    pub async fn start() -> Self {
        let cluster = Cluster::init_with_committee();
        let mut site = Self { servers: Vec::new(), url: format!("https://{}:8443", cluster.ip(FRONT)), cluster };
        for id in site.cluster.ids() {
            site.start_node(id);
        }
        site.cluster.ready().await;
        site.start_registrar();
        site.start_notifier();
        site.start_caddy().await;
        site
    }

    pub fn start_node(&mut self, id: u64) {
        self.cluster.start_with(id, |node| {
            node.env("AEGIS__API__PUBLIC_URL", &self.url).env("AEGIS__API__TRUSTED_PROXIES", "127.0.0.1");
        });
    }

    /// Returns the path of the backup.
    pub fn back_up(&self) -> String {
        let snapshot = self.cluster.dir.path().join("state.snapshot").display().to_string();
        self.cluster.cli_ok(&["snapshot", "save", &snapshot]);
        snapshot
    }

    /// Destroys all nodes except for the keys of their seats, and restores them.
    pub async fn restore(&mut self, snapshot: &str) {
        let folder = self.cluster.dir.path().to_owned();
        self.cluster.kill_all();
        let mut restore = Command::new(bin());
        restore.args(["restore", snapshot, "--operator"]);
        restore.arg(self.cluster.data().join("operator"));
        for id in self.cluster.ids() {
            let (node, key) = (self.cluster.node_dir(id), folder.join(format!("{id}.pem")));
            fs::rename(node.join("seat-key.pem"), &key).unwrap();
            fs::remove_dir_all(node).unwrap();
            restore.args(["--host", &self.cluster.ip(id).to_string()]);
            restore.arg("--seat-key").arg(key);
        }
        let restored = restore.output().unwrap();
        assert!(restored.status.success(), "{restored:?}");
        for id in self.cluster.ids() {
            self.start_node(id);
        }
        self.cluster.ready().await;
    }

    /// The command for a program in `tests/clients/pages` that uses this site.
    pub fn journey(&self, name: &str) -> Command {
        let mut command = self.as_operator("node");
        command.arg(project("tests/clients/pages").join(name)).env("SITE_URL", &self.url).env("SITE_BINARY", bin());
        command
    }

    fn as_operator(&self, program: &str) -> Command {
        let data = self.cluster.data();
        let mut command = Command::new(program);
        command
            .current_dir(self.cluster.dir.path())
            .env("AEGIS_ENDPOINT", self.cluster.endpoints())
            .env("AEGIS_TOKEN_FILE", self.cluster.token_file())
            .env("AEGIS_GENESIS", data.join("genesis.json"))
            .env("AEGIS_REGISTRAR_KEY", data.join("operator/registrar.pem"));
        command
    }

    /// Starts a server, and returns the first line that it prints.
    fn serve(&mut self, command: &mut Command) -> String {
        let (server, output) = Running::start(command);
        self.servers.push(server);
        let mut lines = output.lines();
        let first = lines.next().expect("the server has ended").unwrap();
        // The server must be able to print the rest.
        std::thread::spawn(move || lines.for_each(drop));
        first
    }

    fn registrar_address(&self) -> String {
        format!("{}:8010", self.cluster.ip(FRONT))
    }

    fn start_registrar(&mut self) {
        let mut registrar = self.as_operator(bin());
        registrar
            .args(["registrar", "serve", "--listen", &self.registrar_address()])
            .args(["--public-url", &format!("{}/registrar", self.url)]);
        self.serve(&mut registrar);
    }

    fn start_notifier(&mut self) {
        let folder = self.cluster.dir.path().to_owned();
        let mails = folder.join("mails");
        File::create(&mails).unwrap();
        let mail_server = project("tests/clients/mail-server.mjs");
        let port = self.serve(Command::new("node").arg(mail_server).arg(mails));
        let config = folder.join("notify.toml");
        let text = format!(
            "[mail]\nserver = \"smtp://127.0.0.1:{port}\"\nfrom = \"Aegis <aegis@example.org>\"\n\
             [members]\nregistrar = \"registrar\"\n"
        );
        fs::write(&config, text).unwrap();
        fs::set_permissions(&config, fs::Permissions::from_mode(0o600)).unwrap();
        self.serve(self.as_operator(bin()).args(["notify", "serve"]));
    }

    async fn start_caddy(&mut self) {
        let folder = self.cluster.dir.path();
        fs::write(folder.join("Caddyfile"), self.caddyfile()).unwrap();
        let log = File::create(folder.join("caddy.log")).unwrap();
        let caddy = Command::new("caddy")
            .args(["run", "--config", "Caddyfile"])
            .current_dir(folder)
            .envs(["HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"].map(|name| (name, folder)))
            .stdin(Stdio::null())
            .stderr(log)
            .spawn();
        self.servers.push(Running(caddy.unwrap()));
        let client = reqwest::Client::builder().tls_danger_accept_invalid_certs(true);
        let (client, ready) = (client.build().unwrap(), format!("{}/readyz", self.url));
        eventually("Caddy serves the site", || async {
            let answer = client.get(&ready).send().await.ok()?;
            answer.status().is_success().then_some(())
        })
        .await;
    }

    /// The manual's configuration with the addresses of this site, and with a certificate that Caddy signs itself.
    fn caddyfile(&self) -> String {
        let manual = read(&project("docs/groups.md"));
        let documented = manual.split("```").find(|part| part.contains("reverse_proxy"));
        let nodes = self.cluster.endpoints().replace("http:", "https:");
        let authority = self.cluster.data().join("ca.pem");
        let front = self.cluster.ip(FRONT);
        let replacements = [
            ("https://10.0.0.1:8003 https://10.0.0.2:8003 https://10.0.0.3:8003", nodes.replace(',', " ")),
            ("/etc/caddy/ca.pem", authority.display().to_string()),
            ("127.0.0.1:8010", self.registrar_address()),
            ("vote.example.org {", format!("{} {{\nbind {front}", self.url)),
        ];
        let mut text = documented.unwrap().to_owned();
        for (example, own) in replacements {
            assert!(text.contains(example), "the manual lacks {example}");
            text = text.replace(example, &own);
        }
        format!("{{\nadmin off\nauto_https disable_redirects\nlocal_certs\nskip_install_trust\n}}\n{text}")
    }
}
