//! Carries the bytes of all connections. A connection delays its bytes, stalls or breaks, but never loses any in the
//! middle.
//!
//! Signatures in TLS vary in length. So the bytes of a handshake take no bandwidth, and nothing else depends on a number of bytes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::mem;
use std::net::{Ipv4Addr, SocketAddrV4};
use std::time::Duration;

use aegis_sim::random::Random;

use super::link::{LinkQueue, SlowLink};
use super::{Host, ProcessId};
use crate::order;
use crate::protocol::{Arrival, EndId};

pub const PEER_PORT: u16 = 8004;
/// Each end has sent its signature after this many turns.
const HANDSHAKE_TURNS: u32 = 2;
/// A link with a bandwidth delivers its bytes in pieces of this size.
const SEGMENT_BYTES: usize = 8 << 10;
/// A node cannot write to another one while this many of its bytes have not arrived.
const SEND_BUFFER_BYTES: usize = 64 << 10;
const DELAY_MIN: Duration = Duration::from_micros(50);
const USUAL_DELAY_MAX: Duration = Duration::from_millis(1);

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

pub fn address(host: Host, port: u16) -> SocketAddrV4 {
    SocketAddrV4::new(Ipv4Addr::new(127, 0, 0, host.try_into().unwrap()), port)
}

fn host_of(address: SocketAddrV4) -> Host {
    address.ip().octets()[3].into()
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Socket {
    /// A server has no socket until the first segment reaches its host.
    Unreached,
    Open(ProcessId),
    Closed,
}

struct End {
    host: Host,
    /// The address to which the client has connected.
    service: SocketAddrV4,
    socket: Socket,
    /// The segments on their way to this end, each with its time of arrival.
    incoming: VecDeque<(Duration, Arrival)>,
    /// The number of turns in which this end has written.
    turns: u32,
    is_full: bool,
    has_sent_all: bool,
    has_received_all: bool,
}

pub struct Network {
    random: Random,
    listeners: BTreeMap<SocketAddrV4, ProcessId>,
    ends: BTreeMap<EndId, End>,
    next_end: EndId,
    /// The bytes that each end has written in this turn.
    written: BTreeMap<EndId, Vec<u8>>,
    arrivals: BTreeSet<(Duration, EndId)>,
    /// The ends whose next segment waits for the end of an obstacle.
    stalled: BTreeSet<EndId>,
    obstacles: Vec<Obstacle>,
    delays_max: BTreeMap<Host, Duration>,
    links: BTreeMap<Host, SlowLink>,
    outgoing: BTreeMap<Host, LinkQueue>,
    incoming: BTreeMap<Host, LinkQueue>,
    delivered: Vec<(ProcessId, EndId, Arrival)>,
}

impl Network {
    pub(super) const fn new(seed: u64) -> Self {
        Self {
            random: Random::new(seed),
            listeners: BTreeMap::new(),
            ends: BTreeMap::new(),
            next_end: 0,
            written: BTreeMap::new(),
            arrivals: BTreeSet::new(),
            stalled: BTreeSet::new(),
            obstacles: Vec::new(),
            delays_max: BTreeMap::new(),
            links: BTreeMap::new(),
            outgoing: BTreeMap::new(),
            incoming: BTreeMap::new(),
            delivered: Vec::new(),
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
        let stalled = mem::take(&mut self.stalled).into_iter();
        self.arrivals.extend(stalled.map(|id| (Duration::ZERO, id)));
    }

    /// Delays each segment from or to a host by up to this time. `None` makes the host as fast as usual.
    pub fn set_delay(&mut self, host: Host, longest: Option<Duration>) {
        self.delays_max.insert(host, longest.unwrap_or(USUAL_DELAY_MAX));
    }

    pub fn set_link(&mut self, host: Host, link: SlowLink) {
        self.links.insert(host, link);
    }

    /// Returns the number of bytes that other nodes have sent to a host.
    pub fn bytes_sent_to(&self, host: Host) -> usize {
        self.incoming.get(&host).map_or(0, |queue| queue.carried)
    }

    /// Breaks all connections of a host.
    pub fn reset(&mut self, host: Host) {
        self.break_connections(|end| end.host == host && end.service.port() != order::PORT);
    }

    fn ends_where(&self, chosen: impl Fn(&End) -> bool) -> Vec<EndId> {
        let ends = self.ends.iter().filter(|(_, end)| chosen(end));
        ends.map(|(id, _)| *id).collect()
    }

    fn break_connections(&mut self, chosen: impl Fn(&End) -> bool) {
        for id in self.ends_where(chosen) {
            self.break_connection(id);
        }
    }

    fn break_connection(&mut self, id: EndId) {
        for id in [id, id ^ 1] {
            if let Some(Socket::Open(process)) = self.ends.remove(&id).map(|end| end.socket) {
                self.delivered.push((process, id, Arrival::Break));
            }
        }
    }

    pub(super) fn listen(&mut self, address: SocketAddrV4, process: ProcessId) {
        self.listeners.insert(address, process);
    }

    pub(super) fn stop_listening(&mut self, address: SocketAddrV4) {
        self.listeners.remove(&address);
    }

    /// Returns the client's end, or `None` if the port refuses the connection.
    pub(super) fn connect(&mut self, from: Host, process: ProcessId, service: SocketAddrV4) -> Option<EndId> {
        let (client, server) = (self.next_end, self.next_end + 1);
        self.next_end += 2;
        for (id, host) in [(client, from), (server, host_of(service))] {
            let end = End {
                host,
                service,
                socket: Socket::Unreached,
                incoming: VecDeque::new(),
                turns: 0,
                is_full: false,
                has_sent_all: false,
                has_received_all: false,
            };
            self.ends.insert(id, end);
        }
        (self.is_blocked(server) || self.reach(server)).then(|| {
            self.end(client).socket = Socket::Open(process);
            client
        })
    }

    fn end(&mut self, id: EndId) -> &mut End {
        self.ends.get_mut(&id).unwrap()
    }

    /// Connects to the server's listener. If there is none, breaks the connection and returns false.
    fn reach(&mut self, server: EndId) -> bool {
        let to = self.ends[&server].service;
        let closed = Obstacle::ClosedPort(host_of(to), to.port());
        let listener = self.listeners.get(&to);
        let Some(&process) = listener.filter(|_| !self.obstacles.contains(&closed)) else {
            self.break_connection(server);
            return false;
        };
        let port = 32_768 + u16::try_from(server / 2 % 28_000).unwrap();
        let from = address(self.ends[&(server ^ 1)].host, port);
        self.end(server).socket = Socket::Open(process);
        self.delivered.push((process, server, Arrival::Connection { from, to }));
        true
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

    pub(super) fn send(&mut self, id: EndId, bytes: &[u8]) {
        self.written.entry(id).or_default().extend_from_slice(bytes);
    }

    pub(super) fn shutdown(&mut self, id: EndId) {
        if let Some(end) = self.ends.get_mut(&id).filter(|end| !end.has_sent_all) {
            end.has_sent_all = true;
            self.written.entry(id).or_default();
        }
    }

    pub(super) fn close(&mut self, id: EndId) {
        self.shutdown(id);
        if let Some(end) = self.ends.get_mut(&id) {
            end.socket = Socket::Closed;
        }
    }

    pub(super) fn close_all(&mut self, process: ProcessId) {
        self.listeners.retain(|_, owner| *owner != process);
        for id in self.ends_where(|end| end.socket == Socket::Open(process)) {
            self.close(id);
        }
    }

    /// Transmits what has been written since the last call.
    pub(super) fn flush(&mut self, now: Duration) {
        while let Some((id, bytes)) = self.written.pop_first() {
            if !bytes.is_empty() {
                self.carry(id, bytes, now);
            }
            if self.ends[&id].has_sent_all {
                self.transmit(id ^ 1, Arrival::End, now);
            }
        }
    }

    /// Sends bytes over the links of both hosts.
    fn carry(&mut self, from: EndId, bytes: Vec<u8>, now: Duration) {
        if self.ends[&from].service.port() != PEER_PORT {
            return self.transmit(from ^ 1, Arrival::Bytes(bytes), now);
        }
        self.end(from).turns += 1;
        let is_counted = self.ends[&from].turns > HANDSHAKE_TURNS;
        let hosts = [from, from ^ 1].map(|id| self.ends[&id].host);
        let [up, down] = hosts.map(|host| self.links.get(&host).copied().unwrap_or_default());
        let is_limited = is_counted && up.bits_per_s.or(down.bits_per_s).is_some();
        for segment in bytes.chunks(if is_limited { SEGMENT_BYTES } else { usize::MAX }) {
            let size = segment.len() * usize::from(is_counted);
            let sent = self.outgoing.entry(hosts[0]).or_default().carry(up, size, now);
            let received = self.incoming.entry(hosts[1]).or_default().carry(down, size, now);
            let at = sent.max(received) + up.round_trip.max(down.round_trip) / 2;
            self.transmit(from ^ 1, Arrival::Bytes(segment.to_vec()), at);
        }
        self.report_backlog(from);
    }

    fn report_backlog(&mut self, sender: EndId) {
        let sizes = self.ends[&(sender ^ 1)].incoming.iter().map(|(_, segment)| match segment {
            Arrival::Bytes(bytes) => bytes.len(),
            _ => 0,
        });
        let is_full = sizes.sum::<usize>() >= SEND_BUFFER_BYTES;
        let end = self.end(sender);
        if mem::replace(&mut end.is_full, is_full) != is_full
            && let Socket::Open(process) = end.socket
        {
            self.delivered.push((process, sender, Arrival::Backlog { is_full }));
        }
    }

    fn transmit(&mut self, to: EndId, segment: Arrival, now: Duration) {
        let [first, second] = [to, to ^ 1].map(|id| {
            let longest = self.delays_max.get(&self.ends[&id].host);
            longest.copied().unwrap_or(USUAL_DELAY_MAX)
        });
        let delay = self.random.below(first.max(second).as_micros().try_into().unwrap());
        let at = now + DELAY_MIN + Duration::from_micros(delay);
        let incoming = &mut self.end(to).incoming;
        let at = incoming.back().map_or(at, |(before, _)| at.max(*before));
        incoming.push_back((at, segment));
        self.arrivals.insert((at, to));
    }

    pub(super) fn next_arrival(&self) -> Option<Duration> {
        self.arrivals.first().map(|(at, _)| *at)
    }

    /// Returns what has arrived since the last call.
    pub(super) fn deliver(&mut self, now: Duration) -> Vec<(ProcessId, EndId, Arrival)> {
        while self.next_arrival().is_some_and(|at| at <= now) {
            let (_, id) = self.arrivals.pop_first().unwrap();
            while let Some(end) = self.ends.get(&id)
                && end.incoming.front().is_some_and(|(at, _)| *at <= now)
            {
                if self.is_blocked(id) {
                    self.stalled.insert(id);
                    break;
                }
                self.deliver_segment(id);
            }
        }
        mem::take(&mut self.delivered)
    }

    fn deliver_segment(&mut self, id: EndId) {
        if self.ends[&id].socket == Socket::Unreached && !self.reach(id) {
            return;
        }
        let end = self.ends.get_mut(&id).unwrap();
        let (_, segment) = end.incoming.pop_front().unwrap();
        // The sender learns of a closed socket after it has got all earlier bytes.
        end.has_received_all = segment == Arrival::End || end.socket == Socket::Closed;
        if let Socket::Open(process) = end.socket {
            self.delivered.push((process, id, segment));
        }
        if end.has_received_all && self.ends[&(id ^ 1)].has_received_all {
            self.break_connection(id);
        } else if self.ends[&(id ^ 1)].is_full {
            self.report_backlog(id ^ 1);
        }
    }
}
