//! The operating system as a guest sees it.
//!
//! This module defines functions of the C library. The linker prefers them to the library's own, also for calls from
//! `std`, tokio and RocksDB. So the product needs no seams, and no other binary contains any of this.

#![expect(
    unsafe_code,
    reason = "it implements functions of the C library; their callers uphold the contracts in the manual pages"
)]

/// Calls the C library's own function, which ours hides.
macro_rules! real {
    ($name:ident($($argument:expr => $type:ty),*) -> $result:ty) => {{
        use std::sync::atomic::{AtomicPtr, Ordering::Relaxed};
        static FOUND: AtomicPtr<libc::c_void> = AtomicPtr::new(std::ptr::null_mut());
        if FOUND.load(Relaxed).is_null() {
            let name = concat!(stringify!($name), "\0");
            FOUND.store(libc::dlsym(libc::RTLD_NEXT, name.as_ptr().cast()), Relaxed);
        }
        type Function = unsafe extern "C" fn($($type),*) -> $result;
        std::mem::transmute::<*mut libc::c_void, Function>(FOUND.load(Relaxed))($($argument),*)
    }};
}

mod clock;
mod connections;
mod disk;
mod driver;
mod epoll;
mod events;
mod files;
mod folders;
mod random;
mod scheduler;
mod sleeps;
mod sockets;
mod threads;

use aegis_simulation::protocol::Boot;

pub(crate) use clock::with_racing_clock;
pub(crate) use driver::{flush, report};

/// Waits for the first turn. From then on, this process has simulated time, randomness, sockets and syncs.
pub(crate) fn boot() {
    let Boot { seed, turn, .. } = driver::connect();
    random::seed(seed);
    scheduler::start(!seed, turn);
}

/// Sets `errno`, and returns the result of a failed call.
fn fail<T: From<i8>>(error: libc::c_int) -> T {
    // SAFETY: the pointer is valid for as long as the thread runs.
    unsafe { *libc::__errno_location() = error };
    T::from(-1)
}
