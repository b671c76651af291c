//! Keeps a driver and its guests on one core. They take turns anyway, and a turn then takes a third less. As batch jobs
//! they do not interrupt the thread that wakes them, which saves another eighth.

#![expect(unsafe_code, reason = "the standard library cannot choose cores")]

use std::mem;
use std::sync::Mutex;

use libc::cpu_set_t;

const SET_SIZE: usize = size_of::<cpu_set_t>();

/// The number of this process's worlds on each core.
static WORLDS: Mutex<[u32; 8 * SET_SIZE]> = Mutex::new([0; _]);

/// Dropping this lets the thread use its former cores again.
pub(super) struct Core {
    number: usize,
    allowed: cpu_set_t,
}

impl Core {
    /// Moves the calling thread, and so its future guests, to a core with the fewest worlds.
    pub(super) fn occupy() -> Self {
        let mut worlds = WORLDS.lock().unwrap();
        // SAFETY: all zeros are an empty set or the priority 0, and every set has room for these cores.
        unsafe {
            let (mut allowed, mut chosen) = (mem::zeroed(), mem::zeroed());
            assert_eq!(libc::sched_getaffinity(0, SET_SIZE, &raw mut allowed), 0);
            let current = usize::try_from(libc::sched_getcpu()).unwrap();
            let number = (0..worlds.len())
                .filter(|core| libc::CPU_ISSET(*core, &allowed))
                .min_by_key(|core| (worlds[*core], *core != current))
                .unwrap();
            worlds[number] += 1;
            libc::CPU_SET(number, &mut chosen);
            allow(&chosen);
            let priority = &mem::zeroed();
            assert_eq!(libc::sched_setscheduler(0, libc::SCHED_BATCH, priority), 0);
            Self { number, allowed }
        }
    }
}

impl Drop for Core {
    fn drop(&mut self) {
        WORLDS.lock().unwrap()[self.number] -= 1;
        allow(&self.allowed);
    }
}

fn allow(cores: &cpu_set_t) {
    // SAFETY: the size is that of a set.
    assert_eq!(unsafe { libc::sched_setaffinity(0, SET_SIZE, cores) }, 0);
}
