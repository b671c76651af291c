//! The state of the machine's disk, which the driver sets with each turn.

use std::sync::Mutex;

use aegis_simulation::protocol::Disk;

static DISK: Mutex<Disk> = Mutex::new(Disk::Fast);

pub(super) fn disk() -> Disk {
    *DISK.lock().unwrap()
}

/// The address at which syncs wait while the disk is stalled.
pub(super) fn stalled() -> usize {
    (&raw const DISK).addr()
}

/// If the disk has changed, returns the address to wake.
pub(super) fn set_disk(disk: Disk) -> Option<usize> {
    let before = std::mem::replace(&mut *DISK.lock().unwrap(), disk);
    (before != disk).then(stalled)
}
