//! A cluster in a simulated world. Node n runs on host n, from the folder `c/node-n`.

mod http;
mod operator;
mod voting;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::path::PathBuf;
use std::time::Duration;
use std::{env, fs, thread};

use serde::Serialize;
use serde::de::DeserializeOwned;

pub use self::http::Answer;
use self::http::Exchange;
pub use self::voting::{AGENTS, BallotTerms, proposal};
use crate::fact::{Fact, LogLine};
use crate::invariants::{Invariant, Invariants};
use crate::order::{self, NodeOrder};
use crate::protocol::{Disk, START};
use crate::trace::Trace;
use crate::world::{Event, Exit, Host, ProcessId, World, address, disk};

/// The host of the commands and of the driver's own requests.
pub const OPERATOR: Host = 100;
pub const CLIENTS: Host = 101;
pub const API_PORT: u16 = 8003;
pub const PEER_PORT: u16 = 8004;
/// How long a scenario waits for something that must happen.
pub const PATIENCE: Duration = Duration::from_secs(60);
const PROBE_PAUSE: Duration = Duration::from_millis(100);

#[derive(Default)]
struct Node {
    process: Option<ProcessId>,
    /// The lines of all its processes.
    log: Vec<LogLine>,
}

pub struct Cluster {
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
        #[expect(
            clippy::print_stderr,
            reason = "it belongs to the message of the panic"
        )]
        {
            let (seed, path, last) = (self.seed, path.display(), self.trace.last_lines());
            eprintln!(
                "Seed {seed} has failed. {path} has the trace, which ends like this:\n{last}"
            );
        }
    }
}

/// The seed of scenarios: `SEED` from the environment, or 1.
fn scenario_seed() -> u64 {
    env::var("SEED").map_or(1, |seed| seed.parse().expect("SEED is a number"))
}

impl Cluster {
    /// Runs `aegis init` with these options, which must create this many nodes. No node is running yet.
    #[must_use]
    pub fn init(seed: u64, nodes: u64, options: &str) -> Self {
        let mut this = Self {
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
        let hosts: String = (1..=nodes)
            .map(|id| format!(" --host 127.0.0.{id}"))
            .collect();
        this.cli_ok(&format!("init --dir c {options}{hosts}"));
        this
    }

    /// Creates the voting nodes of a scenario.
    #[must_use]
    pub fn of(nodes: u64) -> Self {
        Self::init(scenario_seed(), nodes, &format!("--nodes {nodes}"))
    }

    /// Creates three voting nodes and a witness for a scenario, each with a seat.
    #[must_use]
    pub fn with_committee() -> Self {
        Self::init(scenario_seed(), 4, "--committee")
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

    #[must_use]
    pub fn ids(&self) -> Vec<u64> {
        self.nodes.keys().copied().collect()
    }

    #[must_use]
    pub fn running(&self) -> Vec<u64> {
        self.ids().into_iter().filter(|id| self.runs(*id)).collect()
    }

    #[must_use]
    pub fn runs(&self, id: u64) -> bool {
        self.nodes[&id].process.is_some()
    }

    /// The real path of a file of a node.
    #[must_use]
    pub fn file(&self, id: u64, name: &str) -> PathBuf {
        self.world.path(format!("c/node-{id}/{name}"))
    }

    /// Reads a file in the folder of the run.
    #[must_use]
    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.world.path(file)).unwrap()
    }

    pub fn note(&mut self, host: Host, event: impl Display) {
        // The folder has another name in each run.
        let folder = self.world.path("").display().to_string();
        let event = event.to_string().replace(&folder, "");
        self.trace.add(self.world.now(), host, event);
    }
}

/// Processes and machines.
impl Cluster {
    pub fn start(&mut self, id: u64) {
        self.start_program(id, "node");
    }

    pub(crate) fn start_program(&mut self, id: u64, program: &str) {
        self.note(id, format_args!("* starts as a {program}"));
        let words = [program, &format!("c/node-{id}/node.toml")];
        let process = self
            .world
            .spawn(id, &words, &Vec::from_iter(self.settings.clone()));
        assert_eq!(
            self.node(id).process.replace(process),
            None,
            "node {id} runs already"
        );
        self.set_disk(id, self.world.machine(id).disk);
    }

    /// Starts all nodes that do not run, and waits until they are ready.
    pub fn start_all(&mut self) {
        for id in self.ids() {
            if !self.runs(id) {
                self.start(id);
            }
        }
        self.ready();
    }

    fn process(&self, id: u64) -> ProcessId {
        self.nodes[&id].process.expect("the node runs")
    }

    pub fn kill(&mut self, id: u64) {
        self.note(id, "* is killed");
        self.world.kill(self.process(id));
        self.node(id).process = None;
    }

    /// Kills a node, and cuts off what it has not synced.
    pub fn lose_power(&mut self, id: u64) {
        self.kill(id);
        self.note(id, "* has lost power");
        disk::lose_power(&self.file(id, "store"), &mut self.world.random);
    }

    /// Begins a graceful stop. Returns false if the node takes no orders yet.
    pub fn ask_to_stop(&mut self, id: u64) -> bool {
        self.note(id, "* is asked to stop");
        self.may_end.insert(self.process(id));
        self.send_order(id, &NodeOrder::Stop).is_some()
    }

    /// Stops a node gracefully, which must succeed.
    pub fn stop(&mut self, id: u64) {
        assert!(self.ask_to_stop(id));
        let exit = self.wait_for_exit(self.process(id));
        assert_eq!(exit.code, Some(0), "{exit:?}");
    }

    /// Removes a running node from the members, and then kills it for good.
    pub fn remove(&mut self, id: u64) {
        self.cli_ok(&format!("cluster remove {id} --force --yes"));
        self.kill(id);
        self.nodes.remove(&id);
    }

    pub fn set_paused(&mut self, id: u64, is_paused: bool) {
        self.note(
            id,
            if is_paused {
                "* is paused"
            } else {
                "* continues"
            },
        );
        self.world.set_paused(self.process(id), is_paused);
    }

    pub fn set_disk(&mut self, id: u64, disk: Disk) {
        if matches!(disk, Disk::Full | Disk::Failing) {
            self.may_end.extend(self.nodes[&id].process);
        }
        self.world.change_machine(id, |machine| machine.disk = disk);
    }

    /// Sets how far the clock of a node is ahead.
    pub fn set_clock(&mut self, id: u64, offset_ms: i64) {
        self.note(
            id,
            format_args!("* has a clock that is {offset_ms} ms ahead"),
        );
        let true_offset_ms = self.world.machine(OPERATOR).clock_offset_ms;
        self.invariants.note_clock(id, offset_ms);
        self.world.change_machine(id, |machine| {
            machine.clock_offset_ms = true_offset_ms + offset_ms
        });
    }

    /// Moves all clocks ahead together, which is faster than to wait.
    pub fn skip(&mut self, time: Duration) {
        self.note(OPERATOR, format_args!("* all clocks skip {time:?}"));
        let by = i64::try_from(time.as_millis()).unwrap();
        for host in 1..=CLIENTS {
            self.world
                .change_machine(host, |machine| machine.clock_offset_ms += by);
        }
    }

    /// What the clock of a host shows, in milliseconds since 1970.
    #[must_use]
    pub fn clock_ms(&self, host: Host) -> u64 {
        let now = u64::try_from((START + self.world.now()).as_millis()).unwrap();
        now.saturating_add_signed(self.world.machine(host).clock_offset_ms)
    }

    #[must_use]
    pub fn now_ms(&self) -> u64 {
        self.clock_ms(OPERATOR)
    }

    /// Copies the data folder of a node in one moment, like a snapshot of its disk.
    pub fn copy_folder(&mut self, id: u64) {
        self.note(id, "* has its folder copied");
        disk::copy(&self.file(id, "store"), &self.file(id, "copy"));
    }

    /// Sets a stopped node back to the copy of its folder. From then on it counts as a liar.
    pub fn set_back(&mut self, id: u64) {
        self.invariants.add_liar(id);
        self.set_back_secretly(id);
    }

    /// Like [`Self::set_back`], but the invariants still take the node for honest. That is a planted bug.
    pub fn set_back_secretly(&mut self, id: u64) {
        assert!(!self.runs(id));
        self.note(id, "* is set back to the copy of its folder");
        disk::copy(&self.file(id, "copy"), &self.file(id, "store"));
    }

    pub(crate) fn send_order(&mut self, host: Host, order: &impl Serialize) -> Option<Exchange> {
        let order = postcard::to_allocvec(order).unwrap();
        let exchange = Exchange::begin(&mut self.world, address(host, order::PORT), &order)?;
        exchange.end_request(&mut self.world);
        Some(exchange)
    }

    /// Gives the program on a host an order, and waits for the answer.
    pub(crate) fn order<T: DeserializeOwned>(&mut self, host: Host, order: &impl Serialize) -> T {
        let exchange = self.until("the program takes orders", |this| {
            this.send_order(host, order)
        });
        let answer = self.finish(exchange, PATIENCE);
        postcard::from_bytes(&answer.expect("the program answers")).unwrap()
    }
}

/// Time.
impl Cluster {
    /// Goes on to the next event, checks the invariants, and returns what has been reported.
    fn step(&mut self, limit: Duration) -> Vec<(Host, Fact)> {
        let mut facts = Vec::new();
        for (host, process, event) in self.world.step(limit) {
            match event {
                Event::Reported(fact) => {
                    self.record(host, &fact);
                    facts.push((host, fact));
                }
                Event::Ended(exit) => self.record_exit(host, process, exit),
            }
        }
        facts
    }

    fn record(&mut self, host: Host, fact: &Fact) {
        if !matches!(fact, Fact::Synced) {
            self.note(host, fact);
        }
        if let Fact::Logged(line) = fact {
            self.node(host).log.push(line.clone());
        }
        let clock_ms = self.clock_ms(host);
        self.invariants.check(host, clock_ms, fact);
    }

    fn record_exit(&mut self, host: Host, process: ProcessId, exit: Exit) {
        let (code, errors) = (exit.code.unwrap_or(-1), exit.stderr.trim());
        self.note(host, format_args!("* has ended with {code} {errors}"));
        if let Some(node) = self.nodes.get_mut(&host) {
            node.process = None;
            Invariant::HonestNodesRun.require(self.may_end.contains(&process), || {
                format!("node {host} has ended with {code}: {errors}")
            });
        }
        self.exits.insert(process, exit);
    }

    pub fn run_for(&mut self, time: Duration) {
        self.run_until_fact(time, |_, _| false);
    }

    /// Runs until the end of a turn in which a guest reports such a fact, but no longer than `time`.
    pub fn run_until_fact(&mut self, time: Duration, is_it: impl Fn(Host, &Fact) -> bool) -> bool {
        let limit = self.world.now() + time;
        while self.world.now() < limit {
            if self
                .step(limit)
                .iter()
                .any(|(host, fact)| is_it(*host, fact))
            {
                return true;
            }
        }
        false
    }

    /// Runs until `probe` returns a value. Returns `None` if no probe that began within `time` has done so.
    pub fn within<T>(
        &mut self,
        time: Duration,
        mut probe: impl FnMut(&mut Self) -> Option<T>,
    ) -> Option<T> {
        let limit = self.world.now() + time;
        while self.world.now() <= limit {
            if let Some(value) = probe(self) {
                return Some(value);
            }
            self.run_for(PROBE_PAUSE);
        }
        None
    }

    #[track_caller]
    pub fn until<T>(&mut self, what: &str, probe: impl FnMut(&mut Self) -> Option<T>) -> T {
        match self.within(PATIENCE, probe) {
            Some(value) => value,
            None => panic!("waited {PATIENCE:?} in vain until {what}"),
        }
    }

    /// Returns how a process has ended, if it has.
    pub fn exit(&mut self, process: ProcessId) -> Option<Exit> {
        self.exits.remove(&process)
    }

    pub fn wait_for_exit(&mut self, process: ProcessId) -> Exit {
        let limit = self.world.now() + 5 * PATIENCE;
        loop {
            if let Some(exit) = self.exit(process) {
                return exit;
            }
            assert!(self.world.now() < limit, "a process does not end");
            self.step(limit);
        }
    }

    /// The lines that a node has logged with this text in their message.
    pub fn lines<'c>(&'c self, id: u64, text: &'c str) -> impl Iterator<Item = &'c LogLine> {
        let log = self.nodes[&id].log.iter();
        log.filter(move |line| line.message.contains(text))
    }

    #[must_use]
    pub fn has_logged(&self, id: u64, text: &str) -> bool {
        self.lines(id, text).next().is_some()
    }

    /// Waits until a node has logged a line with this text, and returns the first one.
    #[track_caller]
    pub fn logged(&mut self, id: u64, text: &str) -> LogLine {
        let what = format!("node {id} has logged {text:?}");
        self.until(&what, |this| this.lines(id, text).next().cloned())
    }
}
