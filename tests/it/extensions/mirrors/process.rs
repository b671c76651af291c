//! A mirror as a process.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

use crate::support::clock::WrongClock;
use crate::support::cluster::{PATIENCE, bin, client};
use crate::support::network::Network;

pub struct MirrorProcess {
    pub url: String,
    pub dir: PathBuf,
    /// The options that every run has.
    words: Vec<String>,
    folder: TempDir,
    set_clock: Box<dyn Fn(&mut Command) + Send + Sync>,
    child: Option<Child>,
    http: reqwest::Client,
    _network: Network,
}

impl MirrorProcess {
    /// Chooses a folder and a loopback address. The genesis document is copied, since a restore removes it.
    pub fn new(genesis: &Path, from: &[String]) -> Self {
        let network = Network::reserve();
        let folder = tempfile::tempdir().unwrap();
        let path = |name| folder.path().join(name).to_str().unwrap().to_owned();
        std::fs::copy(genesis, path("genesis.json")).unwrap();
        let (genesis, from, dir) = (path("genesis.json"), from.join(","), path("copy"));
        let words = ["mirror", "--genesis", &genesis, "--from", &from, "--dir", &dir];
        Self {
            url: format!("http://{}:8020", network.host()),
            words: words.map(str::to_owned).into(),
            dir: dir.into(),
            folder,
            set_clock: Box::new(|_| {}),
            child: None,
            http: client(PATIENCE),
            _network: network,
        }
    }

    pub fn with_clock(mut self, clock: &WrongClock) -> Self {
        self.set_clock = Box::new(clock.rule());
        self
    }

    fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command.args(&self.words).arg("--allow-private").args(words);
        command.stdin(Stdio::null());
        (self.set_clock)(&mut command);
        command
    }

    pub fn start(&mut self, words: &[&str]) {
        self.kill();
        let log = self.folder.path().join("log");
        let log = File::options().append(true).create(true).open(log).unwrap();
        let mut command = self.command(words);
        command.args(["--listen", self.url.trim_start_matches("http://")]);
        command.args(["--public-url", &self.url]);
        command.stdout(log.try_clone().unwrap()).stderr(log);
        self.child = Some(command.spawn().unwrap());
    }

    pub fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            child.kill().unwrap();
            child.wait().unwrap();
        }
    }

    pub fn once(&self, words: &[&str]) -> Output {
        self.command(words).arg("--once").output().unwrap()
    }

    /// Returns `None` while the mirror does not listen.
    pub async fn status(&self) -> Option<Value> {
        let url = format!("{}/api/v1/consensus/mirror/status", self.url);
        self.http.get(url).send().await.ok()?.json().await.ok()
    }
}

impl Drop for MirrorProcess {
    fn drop(&mut self) {
        self.kill();
        if std::thread::panicking() {
            let log = std::fs::read_to_string(self.folder.path().join("log"));
            eprintln!("{}:\n{}", self.url, log.unwrap_or_default());
        }
    }
}
