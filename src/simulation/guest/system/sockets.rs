//! TCP over IPv4. Each socket is really a Unix socket to the driver, so a guest cannot reach any real port.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddrV4};
use std::os::fd::BorrowedFd;
use std::path::Path;
use std::sync::Mutex;
use std::time::Duration;
use std::{fs, io, mem, ptr};

use aegis_simulation::protocol::{self, Call, HUB, socket_path};
use libc::{c_char, c_int, c_void, epoll_event, sockaddr_in, sockaddr_un, socklen_t};

use super::scheduler::{self, Wait};
use super::{clock, driver, fail};

const UNBOUND: SocketAddrV4 = SocketAddrV4::new(Ipv4Addr::UNSPECIFIED, 0);

#[derive(Clone, Copy)]
struct Addresses {
    local: SocketAddrV4,
    peer: SocketAddrV4,
}

/// The addresses of each socket. A new socket with the same descriptor replaces the entry.
static SOCKETS: Mutex<BTreeMap<c_int, Addresses>> = Mutex::new(BTreeMap::new());

fn remember(socket: c_int, local: SocketAddrV4, peer: SocketAddrV4) {
    let addresses = Addresses { local, peer };
    SOCKETS.lock().unwrap().insert(socket, addresses);
}

fn addresses(socket: c_int) -> Addresses {
    SOCKETS.lock().unwrap()[&socket]
}

fn parse(address: &sockaddr_in) -> SocketAddrV4 {
    let ip = u32::from_be(address.sin_addr.s_addr).into();
    SocketAddrV4::new(ip, u16::from_be(address.sin_port))
}

fn length_of<T>() -> socklen_t {
    size_of::<T>().try_into().unwrap()
}

fn put(address: SocketAddrV4, out: &mut sockaddr_in, length: &mut socklen_t) -> c_int {
    out.sin_family = libc::AF_INET.try_into().unwrap();
    out.sin_addr.s_addr = u32::from(*address.ip()).to_be();
    out.sin_port = address.port().to_be();
    *length = length_of::<sockaddr_in>();
    0
}

fn unix(path: &Path) -> sockaddr_un {
    // SAFETY: all zeros are a valid address.
    let mut address: sockaddr_un = unsafe { mem::zeroed() };
    address.sun_family = libc::AF_UNIX.try_into().unwrap();
    let path = path.as_os_str().as_encoded_bytes();
    for (place, byte) in address.sun_path.iter_mut().zip(path) {
        *place = c_char::from_ne_bytes([*byte]);
    }
    address
}

#[unsafe(no_mangle)]
extern "C" fn socket(domain: c_int, kind: c_int, _protocol: c_int) -> c_int {
    if domain != libc::AF_INET {
        return fail(libc::EAFNOSUPPORT);
    }
    // SAFETY: the call takes no pointers.
    let socket =
        unsafe { real!(socket(libc::AF_UNIX => c_int, kind => c_int, 0 => c_int) -> c_int) };
    remember(socket, UNBOUND, UNBOUND);
    socket
}

#[unsafe(no_mangle)]
extern "C" fn bind(socket: c_int, address: &sockaddr_in, _: socklen_t) -> c_int {
    let address = parse(address);
    let path = socket_path(address);
    if let Err(error) = fs::remove_file(&path) {
        assert_eq!(error.kind(), io::ErrorKind::NotFound);
    }
    remember(socket, address, UNBOUND);
    driver::send(&Call::Listen(address));
    let length = length_of::<sockaddr_un>();
    // SAFETY: the address and the length belong together.
    unsafe {
        real!(bind(socket => c_int, &unix(&path) => &sockaddr_un, length => socklen_t) -> c_int)
    }
}

#[unsafe(no_mangle)]
extern "C" fn connect(socket: c_int, address: &sockaddr_in, _: socklen_t) -> c_int {
    let (hub, length) = (unix(Path::new(HUB)), length_of::<sockaddr_un>());
    // SAFETY: the address and the length belong together.
    let failure = unsafe {
        real!(connect(socket => c_int, &hub => &sockaddr_un, length => socklen_t) -> c_int)
    };
    assert_eq!(failure, 0, "{}", io::Error::last_os_error());
    let address = parse(address);
    remember(socket, UNBOUND, address);
    driver::send(&Call::Connect(address));
    match driver::receive() {
        true => 0,
        false => fail(libc::ECONNREFUSED),
    }
}

#[unsafe(no_mangle)]
extern "C" fn accept4(
    listener: c_int,
    out: &mut sockaddr_in,
    length: &mut socklen_t,
    flags: c_int,
) -> c_int {
    // SAFETY: the call allows null pointers.
    let socket = unsafe {
        real!(accept4(
            listener => c_int,
            ptr::null_mut() => *mut c_void,
            ptr::null_mut() => *mut c_void,
            flags => c_int
        ) -> c_int)
    };
    if socket >= 0 {
        // SAFETY: the socket is open.
        let borrowed = unsafe { BorrowedFd::borrow_raw(socket) };
        let stream = fs::File::from(borrowed.try_clone_to_owned().unwrap());
        let peer = protocol::receive(stream).expect("the driver sends the client's address first");
        remember(socket, addresses(listener).local, peer);
        put(peer, out, length);
    }
    socket
}

#[unsafe(no_mangle)]
extern "C" fn getsockname(socket: c_int, out: &mut sockaddr_in, length: &mut socklen_t) -> c_int {
    put(addresses(socket).local, out, length)
}

#[unsafe(no_mangle)]
extern "C" fn getpeername(socket: c_int, out: &mut sockaddr_in, length: &mut socklen_t) -> c_int {
    put(addresses(socket).peer, out, length)
}

#[unsafe(no_mangle)]
const extern "C" fn setsockopt(
    _: c_int,
    _: c_int,
    _: c_int,
    _: *const c_void,
    _: socklen_t,
) -> c_int {
    0
}

#[unsafe(no_mangle)]
unsafe extern "C" fn epoll_wait(
    epoll: c_int,
    events: *mut epoll_event,
    capacity: c_int,
    timeout_ms: c_int,
) -> c_int {
    let timeout = u64::try_from(timeout_ms).ok().map(Duration::from_millis);
    let deadline = timeout.map(|timeout| clock::now() + timeout);
    scheduler::block(Wait::Events(epoll), deadline);
    // SAFETY: the arguments are the caller's.
    unsafe {
        real!(epoll_wait(
            epoll => c_int,
            events => *mut epoll_event,
            capacity => c_int,
            0 => c_int
        ) -> c_int)
    }
}
