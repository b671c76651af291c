//! Sleeps.

use std::time::Duration;

use libc::{c_int, clockid_t, timespec};

use super::clock::{duration, until};
use super::scheduler;

#[unsafe(no_mangle)]
unsafe extern "C" fn clock_nanosleep(
    clock: clockid_t,
    flags: c_int,
    time: *const timespec,
    _left: *mut timespec,
) -> c_int {
    // SAFETY: the caller passes a valid time.
    let time = unsafe { &*time };
    scheduler::sleep(match flags & libc::TIMER_ABSTIME {
        0 => duration(time),
        _ => until(clock, time),
    });
    0
}

#[unsafe(no_mangle)]
unsafe extern "C" fn nanosleep(time: *const timespec, left: *mut timespec) -> c_int {
    // SAFETY: the contracts are the same.
    unsafe { clock_nanosleep(libc::CLOCK_MONOTONIC, 0, time, left) }
}

#[unsafe(no_mangle)]
extern "C" fn usleep(microseconds: libc::useconds_t) -> c_int {
    scheduler::sleep(Duration::from_micros(microseconds.into()));
    0
}
