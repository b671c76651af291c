//! The functions of TCP over IPv4, none of which blocks. A real Unix socket reserves each descriptor and is never
//! connected, so a guest cannot reach any real port.

use std::collections::VecDeque;
use std::io::IoSlice;
use std::net::SocketAddrV4;
use std::slice;

use aegis_simulation::protocol::Call;
use libc::{c_int, c_uint, c_void, sockaddr_in, socklen_t, ssize_t};

use super::connections::{Listener, Stream, UNBOUND, connections};
use super::{driver, fail};

fn parse(address: &sockaddr_in) -> SocketAddrV4 {
    let ip = u32::from_be(address.sin_addr.s_addr).into();
    SocketAddrV4::new(ip, u16::from_be(address.sin_port))
}

fn put(address: SocketAddrV4, out: &mut sockaddr_in, length: &mut socklen_t) -> c_int {
    out.sin_family = libc::AF_INET.try_into().unwrap();
    out.sin_addr.s_addr = u32::from(*address.ip()).to_be();
    out.sin_port = address.port().to_be();
    *length = size_of::<sockaddr_in>().try_into().unwrap();
    0
}

fn with_stream<T: From<i8>>(socket: c_int, work: impl FnOnce(&mut Stream) -> T) -> T {
    let result = connections().stream(socket).map(work);
    result.unwrap_or_else(|| fail(libc::ENOTCONN))
}

#[unsafe(no_mangle)]
extern "C" fn socket(domain: c_int, kind: c_int, _protocol: c_int) -> c_int {
    if domain != libc::AF_INET {
        return fail(libc::EAFNOSUPPORT);
    }
    // SAFETY: the call takes no pointers.
    unsafe { real!(socket(libc::AF_UNIX => c_int, kind => c_int, 0 => c_int) -> c_int) }
}

#[unsafe(no_mangle)]
extern "C" fn bind(socket: c_int, address: &sockaddr_in, _: socklen_t) -> c_int {
    let listener = Listener { address: parse(address), backlog: VecDeque::new() };
    connections().listeners.insert(socket, listener);
    0
}

#[unsafe(no_mangle)]
extern "C" fn listen(socket: c_int, _backlog: c_int) -> c_int {
    driver::send(&Call::Listen(connections().listeners[&socket].address));
    0
}

#[unsafe(no_mangle)]
extern "C" fn connect(socket: c_int, address: &sockaddr_in, _: socklen_t) -> c_int {
    let address = parse(address);
    let Some(end) = driver::ask(&Call::Connect(address)) else {
        return fail(libc::ECONNREFUSED);
    };
    connections().open(end, UNBOUND, address);
    connections().attach(end, socket);
    0
}

#[unsafe(no_mangle)]
extern "C" fn accept4(listener: c_int, out: &mut sockaddr_in, length: &mut socklen_t, flags: c_int) -> c_int {
    let mut connections = connections();
    let listener = connections.listeners.get_mut(&listener).unwrap();
    let Some(end) = listener.backlog.pop_front() else {
        return fail(libc::EAGAIN);
    };
    let socket = socket(libc::AF_INET, libc::SOCK_STREAM | flags, 0);
    connections.attach(end, socket);
    put(connections.stream(socket).unwrap().peer, out, length);
    socket
}

#[unsafe(no_mangle)]
extern "C" fn getsockname(socket: c_int, out: &mut sockaddr_in, length: &mut socklen_t) -> c_int {
    if let Some(listener) = connections().listeners.get(&socket) {
        return put(listener.address, out, length);
    }
    with_stream(socket, |it| put(it.local, out, length))
}

#[unsafe(no_mangle)]
extern "C" fn getpeername(socket: c_int, out: &mut sockaddr_in, length: &mut socklen_t) -> c_int {
    with_stream(socket, |it| put(it.peer, out, length))
}

#[unsafe(no_mangle)]
const extern "C" fn setsockopt(_: c_int, _: c_int, _: c_int, _: *const c_void, _: socklen_t) -> c_int {
    0
}

#[unsafe(no_mangle)]
unsafe extern "C" fn recv(socket: c_int, out: *mut u8, room: usize, flags: c_int) -> ssize_t {
    with_stream(socket, |stream| {
        if stream.unread.is_empty() && !stream.has_received_all {
            return fail(libc::EAGAIN);
        }
        let count = stream.unread.len().min(room);
        // SAFETY: the caller has this much room.
        unsafe { out.copy_from(stream.unread.as_ptr(), count) };
        if flags & libc::MSG_PEEK == 0 {
            stream.unread.drain(..count);
        }
        count.cast_signed()
    })
}

fn transmit(stream: &Stream, bytes: Vec<u8>) -> ssize_t {
    if !stream.can_send {
        return fail(libc::EPIPE);
    }
    if stream.is_full {
        return fail(libc::EAGAIN);
    }
    let count = bytes.len();
    driver::send(&Call::Send(stream.end, bytes));
    count.cast_signed()
}

#[unsafe(no_mangle)]
unsafe extern "C" fn send(socket: c_int, bytes: *const u8, count: usize, _: c_int) -> ssize_t {
    // SAFETY: the arguments are the caller's.
    let bytes = unsafe { slice::from_raw_parts(bytes, count) };
    with_stream(socket, |stream| transmit(stream, bytes.to_vec()))
}

#[unsafe(no_mangle)]
unsafe extern "C" fn writev(file: c_int, parts: *const IoSlice<'_>, count: c_uint) -> ssize_t {
    // SAFETY: the arguments are the caller's, and an `IoSlice` is an `iovec`.
    let parts = unsafe { slice::from_raw_parts(parts, count as usize) };
    let bytes = Vec::from_iter(parts.iter().map(|part| &**part)).concat();
    match connections().stream(file) {
        Some(stream) => transmit(stream, bytes),
        // SAFETY: the pointer and the length belong together.
        None => unsafe { libc::write(file, bytes.as_ptr().cast(), bytes.len()) },
    }
}

#[unsafe(no_mangle)]
extern "C" fn shutdown(socket: c_int, directions: c_int) -> c_int {
    assert_eq!(directions, libc::SHUT_WR, "no other shutdown is simulated");
    with_stream(socket, |stream| {
        stream.can_send = false;
        driver::send(&Call::Shutdown(stream.end));
        0
    })
}
