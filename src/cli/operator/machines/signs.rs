//! The signs by which the two halves of a command with `--through` know of each other.

use std::io::{self, Write as _};
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::Duration;
use std::{env, fs, thread};

use rustix::time::{ClockId, clock_gettime};

/// The node's half writes this control character to standard error when it starts, and while its work advances.
pub(super) const SIGN_OF_LIFE: u8 = 0x06;
/// This variable names the operator's current folder. Only a command that has not left the machine inherits it.
pub(super) const OPERATOR_FOLDER: &str = "AEGIS_THROUGH_FROM";

const SIGN_INTERVAL: Duration = Duration::from_millis(500);
/// A process that waits for a hanging disk takes less CPU time than this.
const WORK_MIN: Duration = Duration::from_millis(2);

pub(super) fn folder_id(dir: &Path) -> Option<String> {
    fs::metadata(dir).ok().map(|it| format!("{}:{}", it.dev(), it.ino()))
}

pub(crate) fn is_operator_folder(dir: &Path) -> bool {
    env::var(OPERATOR_FOLDER).is_ok_and(|id| Some(id) == folder_id(dir))
}

/// Gives signs of life until the process ends, or nobody reads them.
pub(crate) fn give_signs_of_life() {
    let sign = || io::stderr().write_all(&[SIGN_OF_LIFE]).is_ok();
    if sign() {
        thread::spawn(move || {
            let cpu_time = |clock| Duration::try_from(clock_gettime(clock)).unwrap_or_default();
            let work = || cpu_time(ClockId::ProcessCPUTime).saturating_sub(cpu_time(ClockId::ThreadCPUTime));
            loop {
                let before = work();
                while work() < before + WORK_MIN {
                    thread::sleep(SIGN_INTERVAL);
                }
                if !sign() {
                    return;
                }
            }
        });
    }
}
