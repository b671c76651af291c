//! The functions of epoll, as mio uses them. The real descriptors only reserve their numbers.

use std::time::Duration;

use libc::{c_int, c_uint, epoll_event};

use super::clock;
use super::events::events;
use super::scheduler::{self, Wait};

#[unsafe(no_mangle)]
extern "C" fn epoll_create1(flags: c_int) -> c_int {
    // SAFETY: the call takes no pointers.
    let epoll = unsafe { real!(epoll_create1(flags => c_int) -> c_int) };
    events().add_instance(epoll);
    epoll
}

#[unsafe(no_mangle)]
extern "C" fn eventfd(value: c_uint, flags: c_int) -> c_int {
    // SAFETY: the call takes no pointers.
    let file = unsafe { real!(eventfd(value => c_uint, flags => c_int) -> c_int) };
    events().add_eventfd(file);
    file
}

/// The C function is variadic, like `syscall`.
#[unsafe(no_mangle)]
unsafe extern "C" fn fcntl(file: c_int, command: c_int, argument: usize) -> c_int {
    // SAFETY: the arguments are the caller's.
    let result = unsafe { real!(fcntl(file => c_int, command => c_int, argument => usize) -> c_int) };
    if command == libc::F_DUPFD_CLOEXEC {
        events().duplicate(file, result);
    }
    result
}

#[unsafe(no_mangle)]
extern "C" fn epoll_ctl(epoll: c_int, operation: c_int, file: c_int, event: Option<&epoll_event>) -> c_int {
    match operation {
        libc::EPOLL_CTL_DEL => events().unwatch(file),
        _ => events().watch(epoll, file, event.unwrap().u64),
    }
    0
}

#[unsafe(no_mangle)]
unsafe extern "C" fn epoll_wait(epoll: c_int, out: *mut epoll_event, capacity: c_uint, timeout_ms: c_int) -> c_uint {
    let instance = events().instance(epoll);
    let timeout = u64::try_from(timeout_ms).ok().map(Duration::from_millis);
    let deadline = timeout.map(|timeout| clock::now() + timeout);
    scheduler::block(Wait::Events(instance), deadline);
    let mut count = 0;
    while count < capacity
        && let Some(event) = events().take(instance)
    {
        // SAFETY: the caller has room for `capacity` events.
        unsafe { out.add(count as usize).write(event) };
        count += 1;
    }
    count
}
