//! Keeps a driver and its guests on one core. They take turns anyway, and a turn then takes a third less. As batch jobs
//! they do not interrupt the thread that wakes them, which saves another eighth. Their low priority lets tests in real time go first.

#![expect(unsafe_code, reason = "the standard library cannot choose cores")]

use std::mem;
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixDatagram};

use libc::cpu_set_t;

const SET_SIZE: usize = size_of::<cpu_set_t>();
const NICENESS: i32 = 10;

/// Dropping this lets the thread use its former cores again.
pub(super) struct Core {
    allowed: cpu_set_t,
    /// This is `None` if other worlds have all cores. The thread can then use any of them.
    _reservation: Option<UnixDatagram>,
}

impl Core {
    /// Moves the calling thread, and so its future guests, to a core that no other world on this machine has.
    pub(super) fn occupy() -> Self {
        // SAFETY: all zeros are an empty set or the priority 0, and every set has room for these cores.
        unsafe {
            let mut allowed = mem::zeroed();
            assert_eq!(libc::sched_getaffinity(0, SET_SIZE, &raw mut allowed), 0);
            let mut cores = (0..8 * SET_SIZE).filter(|core| libc::CPU_ISSET(*core, &allowed));
            let free = cores.find_map(|core| Some((core, reserve(core)?)));
            if let Some((core, _)) = free {
                let mut chosen = mem::zeroed();
                libc::CPU_SET(core, &mut chosen);
                allow(&chosen);
            }
            let priority = &mem::zeroed();
            assert_eq!(libc::sched_setscheduler(0, libc::SCHED_BATCH, priority), 0);
            let niceness = libc::getpriority(libc::PRIO_PROCESS, 0).max(NICENESS);
            assert_eq!(libc::setpriority(libc::PRIO_PROCESS, 0, niceness), 0);
            Self { allowed, _reservation: free.map(|(_, socket)| socket) }
        }
    }
}

impl Drop for Core {
    fn drop(&mut self) {
        allow(&self.allowed);
    }
}

/// Only one socket can have this name, and the system releases it even if the process is killed.
fn reserve(core: usize) -> Option<UnixDatagram> {
    let name = SocketAddr::from_abstract_name(format!("aegis-simulation-core-{core}")).unwrap();
    UnixDatagram::bind_addr(&name).ok()
}

fn allow(cores: &cpu_set_t) {
    // SAFETY: the size is that of a set.
    assert_eq!(unsafe { libc::sched_setaffinity(0, SET_SIZE, cores) }, 0);
}
