//! The connection to the driver, which is the guest's standard input.

use std::fs::File;
use std::io;
use std::os::fd::{AsFd, AsRawFd};
use std::os::unix::net::UnixStream;
use std::sync::LazyLock;

use aegis_simulation::fact::Fact;
use aegis_simulation::protocol::{self, Call};
use serde::de::DeserializeOwned;

/// Using this for the first time leaves the program an empty standard input.
static CONNECTION: LazyLock<UnixStream> = LazyLock::new(|| {
    let connection = io::stdin().as_fd().try_clone_to_owned().unwrap();
    let nothing = File::open("/dev/null").unwrap();
    // SAFETY: both descriptors are open.
    assert_eq!(unsafe { libc::dup2(nothing.as_raw_fd(), 0) }, 0);
    connection.into()
});

pub(super) fn send(call: &Call) {
    protocol::send(&*CONNECTION, call).unwrap_or_else(|_| end_without_driver());
}

pub(super) fn receive<T: DeserializeOwned>() -> T {
    protocol::receive(&*CONNECTION).unwrap_or_else(|_| end_without_driver())
}

pub(crate) fn report(fact: Fact) {
    send(&Call::Report(fact));
}

fn end_without_driver() -> ! {
    const MESSAGE: &str = "aegis-guest has no driver; run `make simulate`\n";
    // SAFETY: the pointer and the length belong together, and `_exit` has no preconditions.
    unsafe {
        libc::write(2, MESSAGE.as_ptr().cast(), MESSAGE.len());
        libc::_exit(1)
    }
}
