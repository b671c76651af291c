//! The state of all sockets, and what the network has delivered to them.

use std::collections::{BTreeMap, VecDeque};
use std::net::{Ipv4Addr, SocketAddrV4};
use std::os::fd::RawFd;
use std::sync::{Mutex, MutexGuard};

use aegis_simulation::protocol::{Arrival, Call, EndId};
use libc::{EPOLLIN, EPOLLOUT, EPOLLRDHUP};

use super::driver;
use super::events::events;

pub(super) const UNBOUND: SocketAddrV4 = SocketAddrV4::new(Ipv4Addr::UNSPECIFIED, 0);

/// This guest's end of a connection.
pub(super) struct Stream {
    pub(super) end: EndId,
    pub(super) local: SocketAddrV4,
    pub(super) peer: SocketAddrV4,
    pub(super) unread: Vec<u8>,
    pub(super) has_received_all: bool,
    pub(super) can_send: bool,
    pub(super) is_full: bool,
    /// `None` until it is accepted.
    socket: Option<RawFd>,
}

impl Stream {
    fn raise_events(&self) {
        let end = if self.has_received_all { EPOLLRDHUP } else { 0 };
        if let Some(socket) = self.socket {
            events().raise(socket, EPOLLIN | EPOLLOUT | end);
        }
    }
}

pub(super) struct Listener {
    pub(super) address: SocketAddrV4,
    pub(super) backlog: VecDeque<EndId>,
}

pub(super) struct Connections {
    pub(super) listeners: BTreeMap<RawFd, Listener>,
    streams: BTreeMap<EndId, Stream>,
    ends: BTreeMap<RawFd, EndId>,
}

static CONNECTIONS: Mutex<Connections> =
    Mutex::new(Connections { listeners: BTreeMap::new(), streams: BTreeMap::new(), ends: BTreeMap::new() });

pub(super) fn connections() -> MutexGuard<'static, Connections> {
    CONNECTIONS.lock().unwrap()
}

impl Connections {
    pub(super) fn stream(&mut self, socket: RawFd) -> Option<&mut Stream> {
        self.streams.get_mut(self.ends.get(&socket)?)
    }

    pub(super) fn open(&mut self, end: EndId, local: SocketAddrV4, peer: SocketAddrV4) {
        let stream = Stream {
            end,
            local,
            peer,
            unread: Vec::new(),
            has_received_all: false,
            can_send: true,
            is_full: false,
            socket: None,
        };
        self.streams.insert(end, stream);
    }

    pub(super) fn attach(&mut self, end: EndId, socket: RawFd) {
        self.ends.insert(socket, end);
        self.change(end, |it| it.socket = Some(socket));
    }

    fn change(&mut self, end: EndId, change: impl FnOnce(&mut Stream)) {
        let stream = self.streams.get_mut(&end).unwrap();
        change(stream);
        stream.raise_events();
    }

    pub(super) fn deliver(&mut self, end: EndId, arrival: Arrival) {
        match arrival {
            Arrival::Connection { from, to } => {
                self.open(end, to, from);
                let mut listeners = self.listeners.iter_mut();
                let (socket, listener) = listeners.find(|(_, it)| it.address == to).unwrap();
                listener.backlog.push_back(end);
                events().raise(*socket, EPOLLIN);
            }
            Arrival::Bytes(bytes) => self.change(end, |it| it.unread.extend_from_slice(&bytes)),
            Arrival::Backlog { is_full } => self.change(end, |it| it.is_full = is_full),
            Arrival::End => self.change(end, |it| it.has_received_all = true),
            Arrival::Break => {
                self.change(end, |it| (it.has_received_all, it.can_send) = (true, false));
            }
        }
    }

    pub(super) fn close(&mut self, socket: RawFd) {
        let mut ends = Vec::from_iter(self.ends.remove(&socket));
        if let Some(listener) = self.listeners.remove(&socket) {
            driver::send(&Call::StopListening(listener.address));
            ends.extend(listener.backlog);
        }
        for end in ends {
            self.streams.remove(&end);
            driver::send(&Call::Close(end));
        }
    }
}
