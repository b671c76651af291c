//! Hosts, their processes, the network between them, and virtual time. It knows nothing about Aegis.

mod core;
pub mod disk;
mod folder;
pub mod link;
mod network;
mod process;

use std::collections::BTreeMap;
use std::mem;
use std::net::SocketAddrV4;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_sim::random::Random;
use tempfile::TempDir;

use self::core::Core;
pub use self::network::{Network, Obstacle, PEER_PORT, address};
pub use self::process::Exit;
use self::process::Process;
use crate::fact::Fact;
use crate::protocol::{Arrival, Boot, Call, EndId, Machine, Turn};

/// The host n has the address 127.0.0.n.
pub type Host = u64;
pub type ProcessId = u64;

const DRIVER: ProcessId = 0;

/// A request of the driver whose answer is on its way.
pub struct Exchange(EndId);

#[derive(Default)]
struct Answer {
    bytes: Vec<u8>,
    has_ended: bool,
}

/// Something that has happened in a turn.
#[derive(Debug)]
pub enum Event {
    Reported(Fact),
    Ended(Exit),
}

struct Guest {
    process: Process,
    host: Host,
    /// The seed that the process gets with its first turn.
    seed: Option<u64>,
    next_turn: Option<Duration>,
    is_paused: bool,
    arrivals: Vec<(EndId, Arrival)>,
}

pub struct World {
    // The processes must end before their folder is deleted.
    guests: BTreeMap<ProcessId, Guest>,
    next_process: ProcessId,
    machines: BTreeMap<Host, Machine>,
    now: Duration,
    pub network: Network,
    pub random: Random,
    answers: BTreeMap<EndId, Answer>,
    dir: TempDir,
    _core: Core,
}

impl World {
    pub fn new(seed: u64) -> Self {
        let mut random = Random::new(seed);
        Self {
            guests: BTreeMap::new(),
            next_process: DRIVER,
            machines: BTreeMap::new(),
            now: Duration::ZERO,
            network: Network::new(random.next()),
            random,
            answers: BTreeMap::new(),
            dir: folder::create(),
            _core: Core::occupy(),
        }
    }

    /// The time since the start of the run.
    pub const fn now(&self) -> Duration {
        self.now
    }

    /// All guests run in one folder. This returns the real path of a file in it.
    pub fn path(&self, file: impl AsRef<Path>) -> PathBuf {
        self.dir.path().join(file)
    }

    /// The first word is the name of a program of the guest.
    pub fn spawn(&mut self, host: Host, words: &[&str], environment: &[(String, String)]) -> ProcessId {
        let guest = Guest {
            process: Process::spawn(self.dir.path(), words, environment),
            host,
            seed: Some(self.random.next()),
            next_turn: Some(self.now),
            is_paused: false,
            arrivals: Vec::new(),
        };
        self.next_process += 1;
        self.guests.insert(self.next_process, guest);
        self.next_process
    }

    /// Returns the messages of a process that runs.
    pub fn stderr(&self, id: ProcessId) -> String {
        self.guests[&id].process.stderr()
    }

    pub fn kill(&mut self, id: ProcessId) {
        drop(self.remove(id));
    }

    fn remove(&mut self, id: ProcessId) -> Process {
        self.network.close_all(id);
        self.network.flush(self.now);
        self.guests.remove(&id).expect("the process runs").process
    }

    /// A paused process gets no turns, as after SIGSTOP.
    pub fn set_paused(&mut self, id: ProcessId, is_paused: bool) {
        self.guests.get_mut(&id).unwrap().is_paused = is_paused;
    }

    pub fn machine(&self, host: Host) -> Machine {
        self.machines.get(&host).copied().unwrap_or_default()
    }

    pub fn change_machine(&mut self, host: Host, change: impl FnOnce(&mut Machine)) {
        change(self.machines.entry(host).or_default());
        for guest in self.guests.values_mut().filter(|it| it.host == host) {
            guest.next_turn = Some(self.now);
        }
    }

    /// Returns `None` if the port refuses the connection.
    pub fn request(&mut self, from: Host, to: SocketAddrV4, bytes: &[u8]) -> Option<Exchange> {
        let end = self.network.connect(from, DRIVER, to)?;
        self.answers.insert(end, Answer::default());
        self.network.send(end, bytes);
        self.network.flush(self.now);
        Some(Exchange(end))
    }

    pub fn end_request(&mut self, Exchange(end): &Exchange) {
        self.network.shutdown(*end);
        self.network.flush(self.now);
    }

    pub fn is_answered(&self, Exchange(end): &Exchange) -> bool {
        self.answers[end].has_ended
    }

    /// Returns the answer if it is complete.
    pub fn close(&mut self, Exchange(end): Exchange) -> Option<Vec<u8>> {
        self.network.close(end);
        self.network.flush(self.now);
        let answer = self.answers.remove(&end)?;
        answer.has_ended.then_some(answer.bytes)
    }

    /// Goes on to the next arrival or turn, but not beyond `limit`. Returns what has happened in the turn.
    pub fn step(&mut self, limit: Duration) -> Vec<(Host, ProcessId, Event)> {
        self.deliver();
        match self.next_turn() {
            Some((at, id)) if at <= self.now => self.give_turn(id, limit),
            _ => {
                self.now = self.next_event(limit).max(self.now);
                self.deliver();
                Vec::new()
            }
        }
    }

    fn deliver(&mut self) {
        for (process, end, arrival) in self.network.deliver(self.now) {
            if let Some(guest) = self.guests.get_mut(&process) {
                guest.arrivals.push((end, arrival));
                guest.next_turn = Some(self.now);
            } else if let Some(answer) = self.answers.get_mut(&end) {
                match arrival {
                    Arrival::Bytes(bytes) => answer.bytes.extend(bytes),
                    _ => answer.has_ended = true,
                }
            }
        }
    }

    fn next_turn(&self) -> Option<(Duration, ProcessId)> {
        let running = self.guests.iter().filter(|(_, guest)| !guest.is_paused);
        running.filter_map(|(id, guest)| Some((guest.next_turn?, *id))).min()
    }

    fn next_event(&self, limit: Duration) -> Duration {
        let turn = self.next_turn().map_or(limit, |(at, _)| at.min(limit));
        self.network.next_arrival().map_or(turn, |at| at.min(turn))
    }

    fn give_turn(&mut self, id: ProcessId, limit: Duration) -> Vec<(Host, ProcessId, Event)> {
        let guest = self.guests.get_mut(&id).unwrap();
        let host = guest.host;
        guest.next_turn = None;
        let turn = Turn {
            arrivals: mem::take(&mut guest.arrivals),
            now: self.now,
            alone_until: self.next_event(limit),
            machine: self.machine(host),
        };
        let guest = self.guests.get_mut(&id).unwrap();
        match guest.seed.take() {
            Some(seed) => {
                let stdout = guest.process.stdout();
                guest.process.send(&Boot { seed, stdout, turn });
            }
            None => guest.process.send(&turn),
        }
        let mut events = Vec::new();
        while let Some(call) = guest.process.receive() {
            match call {
                Call::Wait { now, until } => {
                    guest.next_turn = until;
                    self.network.flush(now);
                    return events;
                }
                Call::Slept(until) => self.now = until,
                Call::Listen(address) => self.network.listen(address, id),
                Call::StopListening(address) => self.network.stop_listening(address),
                Call::Connect(to) => guest.process.send(&self.network.connect(host, id, to)),
                Call::Send(end, bytes) => self.network.send(end, &bytes),
                Call::Shutdown(end) => self.network.shutdown(end),
                Call::Close(end) => self.network.close(end),
                Call::Report(fact) => events.push((host, id, Event::Reported(fact))),
            }
        }
        events.push((host, id, Event::Ended(self.remove(id).exit())));
        events
    }
}
