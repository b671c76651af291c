//! A cluster in a simulated world. Node n runs on host n, from the folder `c/node-n`.

mod http;
mod machines;
mod operator;
mod slowness;
mod voting;
mod waiting;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::path::PathBuf;
use std::time::Duration;
use std::{env, fs, thread};

pub use self::http::Answer;
pub use self::machines::open_store;
pub use self::voting::{BallotTerms, proposal};
use crate::fact::LogLine;
use crate::invariants::Invariants;
pub use crate::order::AGENTS;
use crate::trace::Trace;
pub use crate::world::PEER_PORT;
use crate::world::{Exit, Host, ProcessId, World};
pub use slowness::Slowness;

/// The host of `aegis snapshot follow`.
pub const FOLLOWER: Host = 99;
/// The host of the commands and of the driver's own requests.
pub const OPERATOR: Host = 100;
pub const CLIENTS: Host = 101;
pub const API_PORT: u16 = 8003;
/// The timeout of a wait in a scenario, in virtual time.
pub const PATIENCE: Duration = Duration::from_secs(60);

#[derive(Default)]
struct Node {
    process: Option<ProcessId>,
    /// The lines of all its processes.
    log: Vec<LogLine>,
}

pub struct Cluster {
    pub(crate) slowness: Option<Slowness>,
    /// The unscripted liar, and how many of 1,000 messages it falsifies.
    pub(crate) unscripted: Option<(u64, u64)>,
    pub world: World,
    pub invariants: Invariants,
    pub trace: Trace,
    seed: u64,
    nodes: BTreeMap<u64, Node>,
    /// The settings of all nodes, as variables of the environment.
    settings: BTreeMap<String, String>,
    /// The processes that were told to stop, or whose disk has failed.
    may_end: BTreeSet<ProcessId>,
    exits: BTreeMap<ProcessId, Exit>,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        if !thread::panicking() {
            return;
        }
        let name = thread::current().name().unwrap_or("run").replace("::", "-");
        let builder = &mut tempfile::Builder::new();
        let prefix = format!("aegis-{name}-seed-{}-", self.seed);
        let file = builder.prefix(&prefix).suffix(".trace").tempfile();
        let (_, path) = file.unwrap().keep().unwrap();
        fs::write(&path, self.trace.text()).unwrap();
        #[expect(clippy::print_stderr, reason = "it belongs to the message of the panic")]
        {
            let (seed, path, last) = (self.seed, path.display(), self.trace.last_lines());
            eprintln!("Seed {seed} has failed. {path} has the trace, which ends like this:\n{last}");
        }
    }
}

/// The seed of scenarios: `SEED` from the environment, or 1.
fn scenario_seed() -> u64 {
    env::var("SEED").map_or(1, |seed| seed.parse().expect("SEED is a number"))
}

impl Cluster {
    /// Runs `aegis init --public` with these options, which must create this many nodes. No node is running yet.
    pub fn init(seed: u64, nodes: u64, options: &str) -> Self {
        let mut this = Self {
            slowness: None,
            unscripted: None,
            world: World::new(seed),
            invariants: Invariants::default(),
            trace: Trace::default(),
            seed,
            nodes: (1..=nodes).map(|id| (id, Node::default())).collect(),
            settings: BTreeMap::new(),
            may_end: BTreeSet::new(),
            exits: BTreeMap::new(),
        };
        this.set("storage.ballast_mib", 0);
        let hosts: String = (1..=nodes).map(|id| format!(" --host 127.0.0.{id}")).collect();
        this.cli_ok(&format!("init --dir c --public {options}{hosts}"));
        this
    }

    /// Creates the voting nodes of a scenario.
    pub fn of(nodes: u64) -> Self {
        Self::init(scenario_seed(), nodes, &format!("--nodes {nodes} --no-committee"))
    }

    /// Creates three voting nodes and a witness for a scenario, each with a seat.
    pub fn with_committee() -> Self {
        Self::init(scenario_seed(), 4, "--committee")
    }

    /// Creates the cluster of a plain `aegis init`.
    pub fn with_three_seats() -> Self {
        Self::init(scenario_seed(), 3, "")
    }

    /// Changes a key of the configuration, such as `raft.log_kept`, for all nodes that start from now on.
    pub fn set(&mut self, key: &str, value: impl Display) {
        let variable = format!("AEGIS__{}", key.replace('.', "__").to_uppercase());
        self.settings.insert(variable, value.to_string());
    }

    /// Makes the nodes delete their logs early, so that a node that was away needs a snapshot.
    pub fn keep_entries(&mut self, count: u64) {
        self.set("raft.snapshot_every", count);
        self.set("raft.log_kept", count);
    }

    pub fn hold_at_level(&mut self, level: u32) {
        self.set("cluster.level", level);
        self.set("cluster.level_max", level);
    }

    fn node(&mut self, id: u64) -> &mut Node {
        self.nodes.entry(id).or_default()
    }

    pub fn ids(&self) -> Vec<u64> {
        self.nodes.keys().copied().collect()
    }

    pub fn running(&self) -> Vec<u64> {
        self.ids().into_iter().filter(|id| self.runs(*id)).collect()
    }

    /// Returns the running nodes except the unscripted liar.
    pub(crate) fn honest(&self) -> Vec<u64> {
        self.running().into_iter().filter(|id| !self.lies(*id)).collect()
    }

    fn lies(&self, id: u64) -> bool {
        self.unscripted.is_some_and(|(liar, _)| liar == id)
    }

    /// A liar without a vote gets no request, and so no token.
    pub(crate) fn endpoints(&self) -> Vec<String> {
        let ids = self.ids().into_iter().filter(|id| !self.lies(*id) || !self.invariants.learners.contains(id));
        ids.map(Self::endpoint).collect()
    }

    pub fn runs(&self, id: u64) -> bool {
        self.nodes[&id].process.is_some()
    }

    /// The real path of a file of a node.
    pub fn file(&self, id: u64, name: &str) -> PathBuf {
        self.world.path(format!("c/node-{id}/{name}"))
    }

    /// Reads a file in the folder of the run.
    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.world.path(file)).unwrap()
    }

    pub fn note(&mut self, host: Host, event: impl Display) {
        // The folder has another name in each run.
        let folder = self.world.path("").display().to_string();
        let event = event.to_string().replace(&folder, "");
        let who = match host {
            FOLLOWER => "follower".to_owned(),
            OPERATOR => "operator".to_owned(),
            CLIENTS => "clients".to_owned(),
            node => format!("node {node}"),
        };
        self.trace.add(self.world.now(), &who, event);
    }
}
