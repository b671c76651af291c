//! Randomness from the seed. `std`, tokio, openraft and the keys of a cluster all get theirs from `getrandom`.

use std::slice;
use std::sync::Mutex;

use aegis_sim::random::Random;
use libc::{c_uint, c_void, ssize_t};

static RANDOM: Mutex<Random> = Mutex::new(Random::new(0));

pub(super) fn seed(seed: u64) {
    *RANDOM.lock().unwrap() = Random::new(seed);
}

#[unsafe(no_mangle)]
pub(super) unsafe extern "C" fn getrandom(out: *mut c_void, length: usize, _: c_uint) -> ssize_t {
    // Libraries ask for no bytes at no address, to find out whether this function exists.
    if length > 0 {
        // SAFETY: the caller passes a buffer of this length.
        let out = unsafe { slice::from_raw_parts_mut(out.cast::<u8>(), length) };
        let mut random = RANDOM.lock().unwrap();
        for part in out.chunks_mut(8) {
            part.copy_from_slice(&random.next().to_le_bytes()[..part.len()]);
        }
    }
    length.try_into().unwrap()
}
