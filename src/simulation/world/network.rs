//! Carries the bytes of all connections. A connection delays its bytes, stalls or breaks, but never loses any in the
//! middle.
//!
//! Signatures in TLS vary in length. So the network decides once for all that a guest has written to a connection in one
//! turn, and never by the number of bytes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{ErrorKind, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddrV4};
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_sim::random::Random;
use mio::net::{UnixListener, UnixStream};
use mio::{Events, Interest, Poll, Token};

use super::{Host, ProcessId};
use crate::order;
use crate::protocol::{self, HUB, socket_path};

const DELAY_MIN: Duration = Duration::from_micros(50);
const USUAL_DELAY_MAX: Duration = Duration::from_millis(1);
/// A guest that has written this much may be waiting for room in its socket.
const LARGE_WRITE: usize = 32 << 10;

/// Something that keeps bytes from arriving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    /// Nothing from the first host reaches the second one.
    Cut(Host, Host),
    /// Nothing reaches the host or leaves it, not even the end of a connection.
    Unplugged(Host),
    /// Connections to this port get no answer.
    SilentPort(Host, u16),
    /// This port refuses connections.
    ClosedPort(Host, u16),
}

#[must_use]
pub fn address(host: Host, port: u16) -> SocketAddrV4 {
    SocketAddrV4::new(Ipv4Addr::new(127, 0, 0, host.try_into().unwrap()), port)
}

fn host_of(address: SocketAddrV4) -> Host {
    address.ip().octets()[3].into()
}

/// The client of connection n is the end 2n, and its server is 2n + 1.
type EndId = usize;

struct End {
    host: Host,
    /// The address to which the client has connected.
    service: SocketAddrV4,
    /// A server has no socket until the first segment reaches its host.
    socket: Option<UnixStream>,
    /// `None` for the driver itself.
    process: Option<ProcessId>,
    /// The segments on their way to this end, each with its time of arrival. An empty segment ends the stream.
    incoming: VecDeque<(Duration, Vec<u8>)>,
    has_sent_all: bool,
    has_received_all: bool,
}

pub struct Network {
    dir: PathBuf,
    random: Random,
    hub: UnixListener,
    poll: Poll,
    events: Events,
    listeners: BTreeMap<SocketAddrV4, ProcessId>,
    ends: BTreeMap<EndId, End>,
    next_end: EndId,
    arrivals: BTreeSet<(Duration, EndId)>,
    /// The ends whose next segment waits for the end of an obstacle, or for room in the socket.
    stalled: BTreeSet<EndId>,
    obstacles: Vec<Obstacle>,
    delays_max: BTreeMap<Host, Duration>,
    /// The processes that have something new to read.
    woken: BTreeSet<ProcessId>,
}

impl Network {
    pub(super) fn new(dir: &Path, seed: u64) -> Self {
        let hub = dir.join(HUB);
        std::fs::create_dir(hub.parent().unwrap()).unwrap();
        Self {
            dir: dir.to_owned(),
            random: Random::new(seed),
            hub: UnixListener::bind(hub).expect("TMPDIR must be a short path"),
            poll: Poll::new().unwrap(),
            events: Events::with_capacity(1_024),
            listeners: BTreeMap::new(),
            ends: BTreeMap::new(),
            next_end: 0,
            arrivals: BTreeSet::new(),
            stalled: BTreeSet::new(),
            obstacles: Vec::new(),
            delays_max: BTreeMap::new(),
            woken: BTreeSet::new(),
        }
    }

    /// An obstacle that is added twice must be removed twice.
    pub fn add(&mut self, obstacle: Obstacle) {
        self.obstacles.push(obstacle);
        if let Obstacle::ClosedPort(host, port) = obstacle {
            self.break_connections(|end| end.service == address(host, port));
        }
    }

    pub fn remove(&mut self, obstacle: Obstacle) {
        let place = self.obstacles.iter().position(|it| *it == obstacle);
        self.obstacles.remove(place.unwrap());
    }

    /// Delays each segment from or to a host by up to this time. `None` makes the host as fast as usual.
    pub fn set_delay(&mut self, host: Host, longest: Option<Duration>) {
        self.delays_max
            .insert(host, longest.unwrap_or(USUAL_DELAY_MAX));
    }

    /// Breaks all connections of a host.
    pub fn reset(&mut self, host: Host) {
        self.break_connections(|end| end.host == host && end.service.port() != order::PORT);
    }

    fn break_connections(&mut self, chosen: impl Fn(&End) -> bool) {
        let ends = self.ends.iter().filter(|(_, end)| chosen(end));
        for id in Vec::from_iter(ends.map(|(id, _)| *id)) {
            self.close(id);
        }
    }

    pub(super) fn listen(&mut self, address: SocketAddrV4, process: ProcessId) {
        self.listeners.insert(address, process);
    }

    /// Takes the connection that a guest has just made. Returns false if the port refuses it.
    pub(super) fn accept(&mut self, from: Host, process: ProcessId, to: SocketAddrV4) -> bool {
        let (socket, _) = self.hub.accept().unwrap();
        self.open(socket, from, Some(process), to)
    }

    /// Connects the driver itself to a port. The socket does not block.
    pub(super) fn connect(&mut self, from: Host, to: SocketAddrV4) -> Option<UnixStream> {
        let (ours, theirs) = UnixStream::pair().unwrap();
        self.open(ours, from, None, to).then_some(theirs)
    }

    fn open(
        &mut self,
        socket: UnixStream,
        from: Host,
        process: Option<ProcessId>,
        service: SocketAddrV4,
    ) -> bool {
        let (client, server) = (self.next_end, self.next_end + 1);
        self.next_end += 2;
        for (id, host) in [(client, from), (server, host_of(service))] {
            let end = End {
                host,
                service,
                socket: None,
                process: None,
                incoming: VecDeque::new(),
                has_sent_all: false,
                has_received_all: false,
            };
            self.ends.insert(id, end);
        }
        self.attach(client, socket, process);
        self.is_blocked(server) || self.reach(server)
    }

    fn end(&mut self, id: EndId) -> &mut End {
        self.ends.get_mut(&id).unwrap()
    }

    fn attach(&mut self, id: EndId, mut socket: UnixStream, process: Option<ProcessId>) {
        let registry = self.poll.registry();
        let registered = registry.register(&mut socket, Token(id), Interest::READABLE);
        registered.unwrap();
        let end = self.end(id);
        (end.socket, end.process) = (Some(socket), process);
    }

    /// Connects to the server's listener. If there is none, closes the connection and returns false.
    fn reach(&mut self, server: EndId) -> bool {
        let service = self.ends[&server].service;
        let closed = Obstacle::ClosedPort(host_of(service), service.port());
        let socket = match self.obstacles.contains(&closed) {
            true => None,
            false => UnixStream::connect(self.dir.join(socket_path(service))).ok(),
        };
        let Some(socket) = socket else {
            self.close(server);
            return false;
        };
        let port = 32_768 + u16::try_from(server / 2 % 28_000).unwrap();
        protocol::send(&socket, &address(self.ends[&(server ^ 1)].host, port)).unwrap();
        let process = self.listeners[&service];
        self.attach(server, socket, Some(process));
        self.woken.insert(process);
        true
    }

    /// Closes both ends of a connection.
    fn close(&mut self, id: EndId) {
        for id in [id, id ^ 1] {
            let Some(mut end) = self.ends.remove(&id) else {
                continue;
            };
            self.stalled.remove(&id);
            self.woken.extend(end.process);
            // While another thread of the driver starts a process, that process has a copy of the socket.
            if let Some(socket) = &mut end.socket {
                self.poll.registry().deregister(socket).unwrap();
                socket.shutdown(Shutdown::Both).unwrap();
            }
        }
    }

    fn is_blocked(&self, receiver: EndId) -> bool {
        let (from, to) = (&self.ends[&(receiver ^ 1)], &self.ends[&receiver]);
        let blocks = |obstacle: &Obstacle| match *obstacle {
            Obstacle::Cut(first, second) => (first, second) == (from.host, to.host),
            Obstacle::Unplugged(host) => host == from.host || host == to.host,
            Obstacle::SilentPort(host, port) => to.service == address(host, port),
            Obstacle::ClosedPort(..) => false,
        };
        to.service.port() != order::PORT && self.obstacles.iter().any(blocks)
    }

    /// Reads what has been written since the last call.
    pub(super) fn collect(&mut self, now: Duration) {
        let polled = self.poll.poll(&mut self.events, Some(Duration::ZERO));
        polled.unwrap();
        for id in BTreeSet::from_iter(self.events.iter().map(|event| event.token().0)) {
            let (end, mut bytes) = (self.end(id), Vec::new());
            if end.has_sent_all {
                continue;
            }
            let read = end.socket.as_ref().unwrap().read_to_end(&mut bytes);
            end.has_sent_all = !read.is_err_and(|error| error.kind() == ErrorKind::WouldBlock);
            let (has_ended, process) = (end.has_sent_all, end.process);
            self.woken
                .extend(process.filter(|_| bytes.len() >= LARGE_WRITE));
            if !bytes.is_empty() {
                self.transmit(id ^ 1, bytes, now);
            }
            if has_ended {
                self.transmit(id ^ 1, Vec::new(), now);
            }
        }
    }

    fn transmit(&mut self, to: EndId, bytes: Vec<u8>, now: Duration) {
        let [first, second] = [to, to ^ 1].map(|id| {
            let longest = self.delays_max.get(&self.ends[&id].host);
            longest.copied().unwrap_or(USUAL_DELAY_MAX)
        });
        let delay = self
            .random
            .below(first.max(second).as_micros().try_into().unwrap());
        let at = now + DELAY_MIN + Duration::from_micros(delay);
        let incoming = &mut self.end(to).incoming;
        let at = incoming.back().map_or(at, |(before, _)| at.max(*before));
        incoming.push_back((at, bytes));
        self.arrivals.insert((at, to));
    }

    pub(super) fn next_arrival(&self) -> Option<Duration> {
        self.arrivals.first().map(|(at, _)| *at)
    }

    /// Delivers what has arrived, and returns the processes that have something new to read.
    pub(super) fn deliver(&mut self, now: Duration) -> BTreeSet<ProcessId> {
        let mut ends = std::mem::take(&mut self.stalled);
        while self.next_arrival().is_some_and(|at| at <= now) {
            ends.extend(self.arrivals.pop_first().map(|(_, id)| id));
        }
        for id in ends {
            while let Some(end) = self.ends.get(&id)
                && end.incoming.front().is_some_and(|(at, _)| *at <= now)
            {
                if self.is_blocked(id) || !self.deliver_segment(id) {
                    self.stalled.insert(id);
                    break;
                }
            }
        }
        std::mem::take(&mut self.woken)
    }

    /// Returns false if the socket has no room.
    fn deliver_segment(&mut self, id: EndId) -> bool {
        if self.ends[&id].socket.is_none() && !self.reach(id) {
            return true;
        }
        let end = self.ends.get_mut(&id).unwrap();
        let mut socket = end.socket.as_ref().unwrap();
        let (_, bytes) = end.incoming.front_mut().unwrap();
        end.has_received_all = bytes.is_empty();
        let written = match end.has_received_all {
            true => socket.shutdown(Shutdown::Write).map(|()| 0),
            false => socket.write(bytes),
        };
        match written {
            Ok(count) if count == bytes.len() => drop(end.incoming.pop_front()),
            Ok(count) => drop(bytes.drain(..count)),
            Err(error) if error.kind() == ErrorKind::WouldBlock => return false,
            // The receiver has closed its socket. The sender learns that after it has got all earlier bytes.
            Err(_) => {
                end.incoming.clear();
                end.has_received_all = true;
            }
        }
        self.woken.extend(end.process);
        if end.has_received_all && self.ends[&(id ^ 1)].has_received_all {
            self.close(id);
        }
        true
    }
}
