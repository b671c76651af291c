//! The monotonic clock and the wall clock.

use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64};
use std::time::Duration;

use aegis_simulation::protocol::START;
use libc::{c_int, c_void, clockid_t, time_t, timespec, timeval};

/// The monotonic clock starts at this value. So code may subtract this much from an `Instant`.
const UPTIME: Duration = Duration::from_secs(1_000_000);

static NOW_NS: AtomicU64 = AtomicU64::new(0);
static OFFSET_MS: AtomicI64 = AtomicI64::new(0);
static RACES: AtomicBool = AtomicBool::new(false);

/// The time since the start of the run.
pub(super) fn now() -> Duration {
    Duration::from_nanos(NOW_NS.load(Relaxed))
}

pub(super) fn set(now: Duration, offset_ms: i64) {
    NOW_NS.store(now.as_nanos().try_into().unwrap(), Relaxed);
    OFFSET_MS.store(offset_ms, Relaxed);
}

pub(super) fn advance(by: Duration) {
    NOW_NS.fetch_add(by.as_nanos().try_into().unwrap(), Relaxed);
}

/// Runs code that spins until the clock has moved, as the metrics' library does to calibrate the CPU's counter.
pub(crate) fn with_racing_clock<T>(work: impl FnOnce() -> T) -> T {
    let before = NOW_NS.load(Relaxed);
    RACES.store(true, Relaxed);
    let result = work();
    RACES.store(false, Relaxed);
    NOW_NS.store(before, Relaxed);
    result
}

fn read(clock: clockid_t) -> Duration {
    if RACES.load(Relaxed) {
        advance(Duration::from_secs(1));
    }
    if !matches!(clock, libc::CLOCK_REALTIME | libc::CLOCK_REALTIME_COARSE) {
        return UPTIME + now();
    }
    let offset = OFFSET_MS.load(Relaxed);
    let distance = Duration::from_millis(offset.unsigned_abs());
    if offset < 0 { START + now() - distance } else { START + now() + distance }
}

pub(super) fn duration(time: &timespec) -> Duration {
    let seconds = time.tv_sec.try_into().unwrap_or(0);
    Duration::new(seconds, time.tv_nsec.try_into().unwrap())
}

/// The time from now until a clock shows `time`.
pub(super) fn until(clock: clockid_t, time: &timespec) -> Duration {
    duration(time).saturating_sub(read(clock))
}

fn seconds(time: Duration) -> time_t {
    time.as_secs().try_into().unwrap()
}

#[unsafe(no_mangle)]
extern "C" fn clock_gettime(clock: clockid_t, out: &mut timespec) -> c_int {
    let time = read(clock);
    (out.tv_sec, out.tv_nsec) = (seconds(time), time.subsec_nanos().into());
    0
}

#[unsafe(no_mangle)]
extern "C" fn gettimeofday(out: &mut timeval, _zone: *mut c_void) -> c_int {
    let time = read(libc::CLOCK_REALTIME);
    (out.tv_sec, out.tv_usec) = (seconds(time), time.subsec_micros().into());
    0
}

#[unsafe(no_mangle)]
extern "C" fn time(out: Option<&mut time_t>) -> time_t {
    let time = seconds(read(libc::CLOCK_REALTIME));
    if let Some(out) = out {
        *out = time;
    }
    time
}
