//! The files and the stopped clusters of released versions.
//!
//! The clock of the nodes begins at the time at which the release was stopped, so the tests do not depend on today's
//! date.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use aegis_ledger::Level;
use aegis_testkit::released::{self, COMMITS, NEWEST};
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;
use tempfile::TempDir;

use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, bin, eventually};
use crate::support::files::files;

/// The first release with secret votes and with orders to erase texts.
pub const THIRD: &str = "9009866";
/// The first release with elections of several seats, drafts, signers, quantum-safe proofs and mirrors.
pub const FOURTH: &str = "f2c475c";
/// The first release with meetings, departures, exports, deletions and the MCP proxy.
pub const FIFTH: &str = "8fd6057";
/// The first release with backups in one file, and in which a majority of those present is more than half.
pub const SIXTH: &str = "bd287e7";
/// The first release with panels, and with safeguards for short votes.
pub const SEVENTH: &str = "cc88a75";
/// The first release with verdicts, parameters and continuous backups.
pub const EIGHTH: &str = "b478a41";

/// The data of a released version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Release(pub &'static str);

impl Release {
    pub fn all() -> impl Iterator<Item = Self> {
        COMMITS.into_iter().map(Self)
    }

    /// The release of this commit, and all later ones.
    pub fn since(commit: &'static str) -> impl Iterator<Item = Self> {
        assert!(COMMITS.contains(&commit));
        Self::all().skip_while(move |release| release.0 != commit)
    }

    /// Returns true if this is the release of that commit, or a later one.
    pub fn is_at_least(self, commit: &'static str) -> bool {
        Self::since(commit).any(|release| release == self)
    }

    pub fn folder(self) -> PathBuf {
        released::folder(self.0)
    }

    pub fn path(self, name: &str) -> String {
        self.folder().join(name).to_str().unwrap().to_owned()
    }

    pub fn read(self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    /// Unpacks these files of an archive, or all if none are named.
    pub fn unpack(self, archive: &str, files: &[&str]) -> TempDir {
        let folder = TempDir::new().unwrap();
        let mut tar = Command::new("tar");
        tar.args(["--no-same-owner", "-xJf", &self.path(archive), "-C"]);
        assert!(tar.arg(folder.path()).args(files).status().unwrap().success());
        folder
    }

    pub fn answer(self, file: &str) -> Value {
        serde_json::from_str(&released::answers(self.0)[file]).unwrap()
    }

    /// Returns the paths of the release's bundles.
    pub fn bundles(self) -> Vec<String> {
        let bundles = files(&self.folder(), "*.bundle");
        assert!(bundles.len() >= 2, "{bundles:?}");
        bundles
    }
}

/// The cluster of a release.
pub struct ReleasedCluster {
    pub cluster: Cluster,
    pub release: Release,
    pub clock: WrongClock,
    /// The offset by which the cluster's clock is ahead of this machine's.
    pub ahead: SignedDuration,
}

impl ReleasedCluster {
    /// Unpacks these files of the stopped cluster, or all if none are named.
    pub fn unpack(release: Release, files: &[&str], nodes: u8) -> Self {
        let folder = release.unpack("nodes.tar.xz", files);
        let audit = release.answer("audit_limit_1000.json");
        let last = audit["entries"].as_array().unwrap().last().unwrap();
        let stopped: Timestamp = last["time"].as_str().unwrap().parse().unwrap();
        let mut unpacked = Self {
            cluster: Cluster::found_in(folder, nodes),
            release,
            clock: WrongClock::new(),
            ahead: stopped.duration_since(Timestamp::now()),
        };
        unpacked.advance(SignedDuration::from_mins(1));
        unpacked
    }

    pub fn stopped(release: Release) -> Self {
        let released = Self::unpack(release, &[], 4);
        move_to_free_addresses(&released.cluster);
        released
    }

    /// Unpacks the four nodes of the newest release, without starting them.
    pub fn newest() -> Self {
        Self::stopped(Release(NEWEST))
    }

    /// Starts the four nodes from their data folders.
    pub async fn start(release: Release) -> Self {
        let mut released = Self::stopped(release);
        released.start_nodes().await;
        released
    }

    pub async fn restart_after(&mut self, time: SignedDuration) {
        self.cluster.kill_all();
        self.advance(time);
        self.start_nodes().await;
    }

    pub async fn start_nodes(&mut self) {
        self.cluster.start_all_with(self.clock.rule());
        self.cluster.ready().await;
    }

    pub fn advance(&mut self, time: SignedDuration) {
        self.ahead += time;
        self.clock.set(&format!("{:+}", self.ahead.as_secs()));
    }

    /// Returns a command with the administrator's token, in the cluster's folder and with its clock.
    pub fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command
            .args(words)
            .current_dir(self.cluster.data())
            .env("AEGIS_ENDPOINT", self.cluster.endpoints())
            .env("AEGIS_TOKEN_FILE", self.cluster.token_file());
        self.clock.rule()(&mut command);
        command
    }

    pub fn run(&self, words: &[&str]) -> String {
        output_of(&mut self.command(words))
    }

    pub async fn raise_to_the_newest_level(&self) {
        loop {
            let level = eventually("all nodes know the next level", async || {
                let level = self.cluster.status(1).await?["level"].take();
                (level["number"] == Level::LATEST.number() || level["rises_in_s"].is_u64()).then_some(level)
            })
            .await;
            if level["number"] == Level::LATEST.number() {
                return;
            }
            self.run(&["cluster", "level", "raise"]);
            eventually("the level has risen", async || {
                self.cluster.status(1).await.filter(|status| status["level"]["number"] != level["number"])
            })
            .await;
        }
    }
}

pub fn output_of(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// Gives each node a loopback address of its own and the usual ports in all configurations. At 127.0.0.1, any other
/// connection of this machine may use their ports. The cluster stays public, as the changelog describes.
fn move_to_free_addresses(cluster: &Cluster) {
    for id in cluster.ids() {
        let file = cluster.node_dir(id).join("node.toml");
        let text = fs::read_to_string(&file).unwrap();
        let mut parts = text.split("127.0.0.1:");
        let mut moved = parts.next().unwrap().to_owned();
        for part in parts {
            // The ports of the nodes are ten apart.
            let node = part.as_bytes()[3] - b'0' + 1;
            write!(moved, "{}:800{}", cluster.ip(node.into()), &part[4..]).unwrap();
        }
        fs::write(file, moved).unwrap();
        cluster.set_open_reads(id, true);
    }
}
