//! Threads, and the ways in which they wait for each other: futexes in Rust, and mutexes and condition variables in C++.

use std::ptr;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicU32, AtomicUsize};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use libc::{
    c_int, c_long, c_void, pthread_attr_t, pthread_cond_t, pthread_key_t, pthread_mutex_t, pthread_t, timespec,
};

use super::scheduler::{self, Baton, ThreadId, Wait};
use super::{clock, fail, random};

/// The number of cores that a guest sees, so that its pools have the same size on every machine.
const CORES: usize = 2;
/// The C library calls the destructors of thread-local values in up to this many rounds.
const DESTRUCTOR_ROUNDS: usize = 4;

type Routine = unsafe extern "C" fn(*mut c_void) -> *mut c_void;

struct NewThread {
    routine: Routine,
    argument: *mut c_void,
    id: ThreadId,
    baton: Arc<Baton>,
}

/// Other destructors may use locks, so a thread leaves the scheduler in the last round of this key's destructor.
static LAST_KEY: LazyLock<pthread_key_t> = LazyLock::new(|| {
    let mut key = 0;
    // SAFETY: the pointer is valid.
    let failure = unsafe { libc::pthread_key_create(&raw mut key, Some(count_round)) };
    assert_eq!(failure, 0);
    key
});

unsafe extern "C" fn count_round(round: *mut c_void) {
    if round.addr() == DESTRUCTOR_ROUNDS {
        return scheduler::leave();
    }
    // SAFETY: the key exists, and its value is only a number.
    unsafe { libc::pthread_setspecific(*LAST_KEY, ptr::without_provenance(round.addr() + 1)) };
}

unsafe extern "C" fn run_thread(new: *mut c_void) -> *mut c_void {
    // SAFETY: `pthread_create` below has made the box, and its caller has passed the routine with its argument.
    unsafe {
        let new = Box::from_raw(new.cast::<NewThread>());
        scheduler::enter(new.id, &new.baton);
        count_round(ptr::null_mut());
        (new.routine)(new.argument)
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn pthread_create(
    handle: *mut pthread_t,
    attributes: *const pthread_attr_t,
    routine: Routine,
    argument: *mut c_void,
) -> c_int {
    let (id, baton) = scheduler::add();
    let new = Box::new(NewThread { routine, argument, id, baton });
    // SAFETY: the first two arguments are the caller's, and `run_thread` expects this box.
    unsafe {
        let failure = real!(pthread_create(
            handle => *mut pthread_t,
            attributes => *const pthread_attr_t,
            run_thread => Routine,
            Box::into_raw(new).cast() => *mut c_void
        ) -> c_int);
        assert_eq!(failure, 0, "cannot create a thread");
        scheduler::set_handle(id, *handle);
    }
    0
}

#[unsafe(no_mangle)]
unsafe extern "C" fn pthread_join(handle: pthread_t, result: *mut *mut c_void) -> c_int {
    scheduler::wait_for_end(handle);
    // SAFETY: the arguments are the caller's.
    unsafe { real!(pthread_join(handle => pthread_t, result => *mut *mut c_void) -> c_int) }
}

#[unsafe(no_mangle)]
extern "C" fn sched_yield() -> c_int {
    if scheduler::is_simulated() {
        scheduler::block(Wait::Nothing, None);
    }
    0
}

#[unsafe(no_mangle)]
extern "C" fn sched_getaffinity(_: libc::pid_t, _: usize, set: &mut libc::cpu_set_t) -> c_int {
    // SAFETY: every set has room for these cores.
    unsafe {
        libc::CPU_ZERO(set);
        (0..CORES).for_each(|core| libc::CPU_SET(core, set));
    }
    0
}

#[unsafe(no_mangle)]
const extern "C" fn sched_getcpu() -> c_int {
    0
}

/// The C function is variadic. Linux passes its integers like those of other functions, on x86-64 and on AArch64.
#[unsafe(no_mangle)]
unsafe extern "C" fn syscall(
    number: c_long,
    a: *mut c_void,
    b: usize,
    c: usize,
    d: *const c_void,
    e: usize,
    f: usize,
) -> c_long {
    #[expect(clippy::cast_possible_truncation, reason = "these arguments have 32 bits")]
    let (operation, value) = (b as u32, c as u32);
    // SAFETY: the arguments are the caller's.
    unsafe {
        match number {
            libc::SYS_futex if scheduler::is_simulated() => futex(a.cast(), operation.cast_signed(), value, d.cast()),
            libc::SYS_getrandom => random::getrandom(a, b, 0).try_into().unwrap(),
            _ => real!(syscall(
                number => c_long,
                a => *mut c_void,
                b => usize,
                c => usize,
                d => *const c_void,
                e => usize,
                f => usize
            ) -> c_long),
        }
    }
}

unsafe fn futex(word: *mut u32, operation: c_int, value: u32, timeout: *const timespec) -> c_long {
    let clock = match operation & libc::FUTEX_CLOCK_REALTIME {
        0 => libc::CLOCK_MONOTONIC,
        _ => libc::CLOCK_REALTIME,
    };
    // SAFETY: a wait has a valid word, and a valid timeout or none. A wake has neither.
    let timeout = match operation & libc::FUTEX_CMD_MASK {
        libc::FUTEX_WAIT => unsafe { timeout.as_ref() }.map(clock::duration),
        libc::FUTEX_WAIT_BITSET => unsafe { timeout.as_ref() }.map(|at| clock::until(clock, at)),
        libc::FUTEX_WAKE | libc::FUTEX_WAKE_BITSET => {
            let woken = scheduler::wake(word.addr(), value as usize);
            // On a real machine, the other thread sometimes overtakes this one.
            if woken > 0 && scheduler::draw(8) == 0 {
                sched_yield();
            }
            return woken.try_into().unwrap();
        }
        other => panic!("the futex operation {other} is not simulated"),
    };
    // SAFETY: see above.
    if unsafe { AtomicU32::from_ptr(word) }.load(Relaxed) != value {
        return fail(libc::EAGAIN);
    }
    if wait_at(word.addr(), timeout) { 0 } else { fail(libc::ETIMEDOUT) }
}

fn wait_at(address: usize, timeout: Option<Duration>) -> bool {
    let deadline = timeout.and_then(|timeout| clock::now().checked_add(timeout));
    scheduler::block(Wait::Address(address), deadline)
}

/// The number of threads that wait for any mutex. It is nearly always 0, which makes an unlock cheap.
static MUTEX_WAITERS: AtomicUsize = AtomicUsize::new(0);

#[unsafe(no_mangle)]
unsafe extern "C" fn pthread_mutex_lock(mutex: *mut pthread_mutex_t) -> c_int {
    loop {
        // SAFETY: the mutex is the caller's.
        match unsafe { libc::pthread_mutex_trylock(mutex) } {
            libc::EBUSY => {
                MUTEX_WAITERS.fetch_add(1, Relaxed);
                wait_at(mutex.addr(), None);
                MUTEX_WAITERS.fetch_sub(1, Relaxed);
            }
            result => return result,
        }
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn pthread_mutex_unlock(mutex: *mut pthread_mutex_t) -> c_int {
    if MUTEX_WAITERS.load(Relaxed) > 0 {
        scheduler::wake(mutex.addr(), usize::MAX);
    }
    // SAFETY: the mutex is the caller's.
    unsafe { real!(pthread_mutex_unlock(mutex => *mut pthread_mutex_t) -> c_int) }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn pthread_cond_timedwait(
    condition: *mut pthread_cond_t,
    mutex: *mut pthread_mutex_t,
    at: Option<&timespec>,
) -> c_int {
    let timeout = at.map(|at| clock::until(libc::CLOCK_REALTIME, at));
    // SAFETY: the caller holds the mutex.
    unsafe {
        pthread_mutex_unlock(mutex);
        let in_time = wait_at(condition.addr(), timeout);
        pthread_mutex_lock(mutex);
        if in_time { 0 } else { libc::ETIMEDOUT }
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn pthread_cond_wait(condition: *mut pthread_cond_t, mutex: *mut pthread_mutex_t) -> c_int {
    // SAFETY: the contracts are the same.
    unsafe { pthread_cond_timedwait(condition, mutex, None) }
}

#[unsafe(no_mangle)]
extern "C" fn pthread_cond_signal(condition: *mut pthread_cond_t) -> c_int {
    scheduler::wake(condition.addr(), 1);
    0
}

#[unsafe(no_mangle)]
extern "C" fn pthread_cond_broadcast(condition: *mut pthread_cond_t) -> c_int {
    scheduler::wake(condition.addr(), usize::MAX);
    0
}
