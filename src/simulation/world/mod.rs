//! Hosts, their processes, the network between them, and virtual time. It knows nothing about Aegis.

pub mod disk;
mod network;
mod process;

use std::collections::BTreeMap;
use std::net::SocketAddrV4;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_sim::random::Random;
use mio::net::UnixStream;
use tempfile::TempDir;

pub use self::network::{Network, Obstacle, address};
pub use self::process::Exit;
use self::process::Process;
use crate::fact::Fact;
use crate::protocol::{Boot, Call, Machine, Turn};

/// The host n has the address 127.0.0.n.
pub type Host = u64;
pub type ProcessId = u64;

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
}

pub struct World {
    // The processes must end before their folder is deleted.
    guests: BTreeMap<ProcessId, Guest>,
    next_process: ProcessId,
    machines: BTreeMap<Host, Machine>,
    now: Duration,
    pub network: Network,
    pub random: Random,
    dir: TempDir,
}

impl World {
    #[must_use]
    pub fn new(seed: u64) -> Self {
        let (dir, mut random) = (TempDir::new().unwrap(), Random::new(seed));
        Self {
            guests: BTreeMap::new(),
            next_process: 0,
            machines: BTreeMap::new(),
            now: Duration::ZERO,
            network: Network::new(dir.path(), random.next()),
            random,
            dir,
        }
    }

    /// The time since the start of the run.
    #[must_use]
    pub const fn now(&self) -> Duration {
        self.now
    }

    /// All guests run in one folder. This returns the real path of a file in it.
    pub fn path(&self, file: impl AsRef<Path>) -> PathBuf {
        self.dir.path().join(file)
    }

    /// The first word is the name of a program of the guest.
    pub fn spawn(
        &mut self,
        host: Host,
        words: &[&str],
        environment: &[(String, String)],
    ) -> ProcessId {
        let guest = Guest {
            process: Process::spawn(self.dir.path(), words, environment),
            host,
            seed: Some(self.random.next()),
            next_turn: Some(self.now),
            is_paused: false,
        };
        self.next_process += 1;
        self.guests.insert(self.next_process, guest);
        self.next_process
    }

    pub fn kill(&mut self, id: ProcessId) {
        self.guests.remove(&id).expect("the process runs");
        self.network.collect(self.now);
    }

    /// A paused process gets no turns, as after SIGSTOP.
    pub fn set_paused(&mut self, id: ProcessId, is_paused: bool) {
        self.guests.get_mut(&id).unwrap().is_paused = is_paused;
    }

    #[must_use]
    pub fn machine(&self, host: Host) -> Machine {
        self.machines.get(&host).copied().unwrap_or_default()
    }

    pub fn change_machine(&mut self, host: Host, change: impl FnOnce(&mut Machine)) {
        change(self.machines.entry(host).or_default());
        for guest in self.guests.values_mut().filter(|it| it.host == host) {
            guest.next_turn = Some(self.now);
        }
    }

    /// Connects the driver itself to a port. Call [`Self::flush`] after writing to the socket.
    pub fn connect(&mut self, from: Host, to: SocketAddrV4) -> Option<UnixStream> {
        self.network.connect(from, to)
    }

    pub fn flush(&mut self) {
        self.network.collect(self.now);
    }

    /// Goes on to the next arrival or turn, but not beyond `limit`. Returns what has happened in the turn.
    pub fn step(&mut self, limit: Duration) -> Vec<(Host, ProcessId, Event)> {
        for id in self.network.deliver(self.now) {
            if let Some(guest) = self.guests.get_mut(&id) {
                guest.next_turn = Some(self.now);
            }
        }
        let running = self.guests.iter().filter(|(_, guest)| !guest.is_paused);
        let turn = running
            .filter_map(|(id, guest)| Some((guest.next_turn?, *id)))
            .min();
        match turn {
            Some((at, id)) if at <= self.now => self.give_turn(id),
            _ => {
                let times = [turn.map(|(at, _)| at), self.network.next_arrival()];
                self.now = times
                    .into_iter()
                    .flatten()
                    .fold(limit, Duration::min)
                    .max(self.now);
                Vec::new()
            }
        }
    }

    fn give_turn(&mut self, id: ProcessId) -> Vec<(Host, ProcessId, Event)> {
        let host = self.guests[&id].host;
        let turn = Turn {
            now: self.now,
            machine: self.machine(host),
        };
        let guest = self.guests.get_mut(&id).unwrap();
        match guest.seed.take() {
            Some(seed) => guest.process.send(&Boot { seed, turn }),
            None => guest.process.send(&turn),
        }
        let mut events = Vec::new();
        while let Some(call) = guest.process.receive() {
            match call {
                Call::Wait { now, until } => {
                    guest.next_turn = until;
                    self.network.collect(now);
                    return events;
                }
                Call::Listen(address) => self.network.listen(address, id),
                Call::Connect(to) => guest.process.send(&self.network.accept(host, id, to)),
                Call::Report(fact) => events.push((host, id, Event::Reported(fact))),
            }
        }
        let exit = self.guests.remove(&id).unwrap().process.exit();
        self.network.collect(self.now);
        events.push((host, id, Event::Ended(exit)));
        events
    }
}
