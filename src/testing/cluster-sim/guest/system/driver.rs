//! The connection to the driver. System calls are expensive, so a turn is one read and one write.

use std::fs::File;
use std::io::{self, BufReader, Write as _};
use std::os::fd::{AsFd, AsRawFd};
use std::sync::Mutex;
use std::time::Duration;

use aegis_simulation::fact::Fact;
use aegis_simulation::protocol::{self, Boot, Call};
use libc::c_int;
use serde::de::DeserializeOwned;

struct Connection {
    input: BufReader<File>,
    output: File,
    unsent: Vec<u8>,
    alone_until: Duration,
}

static CONNECTION: Mutex<Option<Connection>> = Mutex::new(None);

/// Takes the standard input and output for the connection, and gives the program others.
pub(super) fn connect() -> Boot {
    let mut input = BufReader::new(replace(io::stdin(), &File::open("/dev/null").unwrap()));
    let boot: Boot = protocol::receive(&mut input).unwrap_or_else(|_| end_without_driver());
    *CONNECTION.lock().unwrap() = Some(Connection {
        input,
        output: replace(io::stdout(), &File::create(&boot.stdout).unwrap()),
        unsent: Vec::new(),
        alone_until: Duration::ZERO,
    });
    // SAFETY: the call has no preconditions.
    assert_eq!(unsafe { libc::atexit(flush) }, 0);
    boot
}

fn replace(stream: impl AsFd, with: &File) -> File {
    let before = stream.as_fd().try_clone_to_owned().unwrap();
    let number = stream.as_fd().as_raw_fd();
    // SAFETY: both descriptors are open.
    assert_eq!(unsafe { libc::dup2(with.as_raw_fd(), number) }, number);
    before.into()
}

fn with_connection<T>(work: impl FnOnce(&mut Connection) -> T) -> T {
    work(CONNECTION.lock().unwrap().as_mut().unwrap())
}

/// The driver gets the call at the end of the turn. It kills a guest only between turns, so no call is lost.
pub(super) fn send(call: &Call) {
    with_connection(|it| {
        protocol::send(&mut it.unsent, call).unwrap();
        if !matches!(call, Call::Slept(_)) {
            it.alone_until = Duration::ZERO;
        }
    });
}

pub(super) fn set_alone_until(time: Duration) {
    with_connection(|it| it.alone_until = time);
}

/// Lets time pass within the turn. Returns false if something may happen elsewhere meanwhile.
pub(super) fn try_sleep(until: Duration) -> bool {
    let is_alone = with_connection(|it| until < it.alone_until);
    if is_alone {
        send(&Call::Slept(until));
    }
    is_alone
}

pub(crate) extern "C" fn flush() {
    with_connection(|it| it.output.write_all(it.unsent.drain(..).as_slice())).unwrap_or_else(|_| end_without_driver());
}

pub(super) fn ask<T: DeserializeOwned>(call: &Call) -> T {
    send(call);
    flush();
    with_connection(|it| protocol::receive(&mut it.input)).unwrap_or_else(|_| end_without_driver())
}

pub(crate) fn report(fact: Fact) {
    send(&Call::Report(fact));
}

#[unsafe(no_mangle)]
extern "C" fn _exit(code: c_int) -> ! {
    flush();
    end(code)
}

fn end_without_driver() -> ! {
    const MESSAGE: &str = "aegis-guest has no driver; run `make simulate`\n";
    // SAFETY: the pointer and the length belong together.
    unsafe { libc::write(2, MESSAGE.as_ptr().cast(), MESSAGE.len()) };
    end(1)
}

fn end(code: c_int) -> ! {
    // SAFETY: the call has no preconditions.
    unsafe { real!(_exit(code => c_int) -> !) }
}
