//! Runs one thread at a time. A thread runs until it waits; the seed then chooses the next one. When all threads wait,
//! the turn ends. Time passes only here.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::ptr;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use aegis_sim::random::Random;
use aegis_simulation::protocol::{Call, Turn};
use libc::{c_int, c_long, pthread_t};

use super::connections::connections;
use super::events::{InstanceId, events};
use super::{clock, disk, driver};

/// A busy guest ends its turn after this time, so that it cannot run ahead of the others.
const TURN_MAX: Duration = Duration::from_millis(1);
/// Each choice of a thread takes up to this many microseconds. Computing takes no time.
const SWITCH_US_MAX: u64 = 20;

pub(super) type ThreadId = u64;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Wait {
    /// The thread can run.
    Nothing,
    /// Until another thread wakes this address: that of a futex, a mutex or a condition variable.
    Address(usize),
    /// Until this instance of epoll has events.
    Events(InstanceId),
    Deadline,
}

struct Thread {
    handle: pthread_t,
    wait: Wait,
    deadline: Option<Duration>,
    timed_out: bool,
    baton: Arc<Baton>,
}

/// A thread waits for its baton in the kernel.
#[derive(Default)]
pub(super) struct Baton(AtomicU32);

impl Baton {
    fn pass(&self) {
        self.0.store(1, Ordering::Release);
        self.futex(libc::FUTEX_WAKE, 1);
    }

    fn take(&self) {
        while self.0.swap(0, Ordering::Acquire) == 0 {
            self.futex(libc::FUTEX_WAIT, 0);
        }
    }

    fn futex(&self, operation: c_int, value: u32) {
        let operation = operation | libc::FUTEX_PRIVATE_FLAG;
        // SAFETY: the address is that of a live `AtomicU32`, and there is no timeout.
        unsafe {
            real!(syscall(
                libc::SYS_futex => c_long,
                self.0.as_ptr() => *mut u32,
                operation => c_int,
                value => u32,
                ptr::null() => *const libc::timespec
            ) -> c_long);
        }
    }
}

struct Scheduler {
    threads: BTreeMap<ThreadId, Thread>,
    next_id: ThreadId,
    random: Random,
    turn_ends_at: Duration,
}

/// Only the running thread locks this, so no thread ever waits for it.
static SCHEDULER: Mutex<Scheduler> = Mutex::new(Scheduler {
    threads: BTreeMap::new(),
    next_id: 0,
    random: Random::new(0),
    turn_ends_at: Duration::ZERO,
});

thread_local! {
    static CURRENT: Cell<Option<ThreadId>> = const { Cell::new(None) };
}

fn scheduler() -> MutexGuard<'static, Scheduler> {
    SCHEDULER.try_lock().expect("only one thread runs")
}

/// False before the first turn, and in the last steps of a thread that has ended.
pub(super) fn is_simulated() -> bool {
    CURRENT.get().is_some()
}

/// Makes the calling thread the first one.
pub(super) fn start(seed: u64, turn: Turn) {
    let (id, _) = add();
    let mut scheduler = scheduler();
    scheduler.random = Random::new(seed);
    scheduler.begin(turn);
    CURRENT.set(Some(id));
}

/// Adds a thread that is about to be created. It must call [`enter`] first, and [`leave`] last.
pub(super) fn add() -> (ThreadId, Arc<Baton>) {
    let mut scheduler = scheduler();
    let (id, baton) = (scheduler.next_id, Arc::<Baton>::default());
    scheduler.next_id += 1;
    let thread = Thread { handle: 0, wait: Wait::Nothing, deadline: None, timed_out: false, baton: Arc::clone(&baton) };
    scheduler.threads.insert(id, thread);
    (id, baton)
}

pub(super) fn set_handle(id: ThreadId, handle: pthread_t) {
    scheduler().thread(id).handle = handle;
}

pub(super) fn enter(id: ThreadId, baton: &Baton) {
    baton.take();
    CURRENT.set(Some(id));
}

pub(super) fn leave() {
    let mut scheduler = scheduler();
    let thread = scheduler.threads.remove(&CURRENT.get().unwrap()).unwrap();
    scheduler.wake(address_of(thread.handle), usize::MAX);
    let next = scheduler.choose();
    let baton = Arc::clone(&scheduler.thread(next).baton);
    drop(scheduler);
    CURRENT.set(None);
    baton.pass();
}

pub(super) fn wait_for_end(handle: pthread_t) {
    let runs = || scheduler().threads.values().any(|it| it.handle == handle);
    while runs() {
        block(Wait::Address(address_of(handle)), None);
    }
}

fn address_of(handle: pthread_t) -> usize {
    usize::try_from(handle).unwrap()
}

/// Lets other threads run until the wait is over. Returns false if the deadline came first.
pub(super) fn block(wait: Wait, deadline: Option<Duration>) -> bool {
    let id = CURRENT.get().unwrap();
    let mut state = scheduler();
    let thread = state.thread(id);
    (thread.wait, thread.deadline, thread.timed_out) = (wait, deadline, false);
    let next = state.choose();
    if next != id {
        let [own, other] = [id, next].map(|id| Arc::clone(&state.thread(id).baton));
        drop(state);
        other.pass();
        own.take();
        state = scheduler();
    }
    !state.thread(id).timed_out
}

pub(super) fn sleep(duration: Duration) {
    block(Wait::Deadline, clock::now().checked_add(duration));
}

/// Wakes up to `count` threads that wait at an address, and returns their number.
pub(super) fn wake(address: usize, count: usize) -> usize {
    scheduler().wake(address, count)
}

/// Returns a number below `bound`.
pub(super) fn draw(bound: u64) -> u64 {
    scheduler().random.below(bound)
}

impl Thread {
    const fn resume(&mut self, timed_out: bool) {
        (self.wait, self.deadline, self.timed_out) = (Wait::Nothing, None, timed_out);
    }
}

impl Scheduler {
    fn thread(&mut self, id: ThreadId) -> &mut Thread {
        self.threads.get_mut(&id).unwrap()
    }

    fn begin(&mut self, turn: Turn) {
        clock::set(turn.now.max(clock::now()), turn.machine.clock_offset_ms);
        self.turn_ends_at = clock::now() + TURN_MAX;
        driver::set_alone_until(turn.alone_until);
        for (end, arrival) in turn.arrivals {
            connections().deliver(end, arrival);
        }
        if let Some(waiters) = disk::set_disk(turn.machine.disk) {
            self.wake(waiters, usize::MAX);
        }
    }

    fn wake(&mut self, address: usize, count: usize) -> usize {
        let threads = self.threads.values_mut();
        let waiting = threads.filter(|thread| thread.wait == Wait::Address(address));
        waiting.take(count).map(|it| it.resume(false)).count()
    }

    /// Returns the thread that runs next, in this turn or in a later one.
    fn choose(&mut self) -> ThreadId {
        let switch = self.random.between(1, SWITCH_US_MAX);
        clock::advance(Duration::from_micros(switch));
        loop {
            let (ready, now) = (self.ready(), clock::now());
            let until = match self.random.pick(&ready) {
                Some(id) if now < self.turn_ends_at => return *id,
                Some(_) => Some(now),
                None => self.threads.values().filter_map(|it| it.deadline).min(),
            };
            match until {
                Some(at) if driver::try_sleep(at) => {
                    clock::advance(at - now);
                    self.turn_ends_at = at + TURN_MAX;
                }
                _ => self.begin(driver::ask(&Call::Wait { now, until })),
            }
        }
    }

    fn ready(&mut self) -> Vec<ThreadId> {
        let (mut ready, now) = (Vec::new(), clock::now());
        for (id, thread) in &mut self.threads {
            match thread.wait {
                Wait::Events(epoll) if events().first_pending(epoll).is_some() => thread.resume(false),
                _ if thread.deadline.is_some_and(|at| at <= now) => thread.resume(true),
                _ => {}
            }
            if thread.wait == Wait::Nothing {
                ready.push(*id);
            }
        }
        ready
    }
}
