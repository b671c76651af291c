//! Clocks of faketime.

use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use crate::support::faults::preload;

/// A clock that a test can set wrong, for the processes that use it.
pub struct WrongClock(TempDir);

impl WrongClock {
    pub fn new() -> Self {
        let clock = Self(TempDir::new().unwrap());
        clock.set("+0");
        clock
    }

    /// Sets the clock ahead by an offset such as `+15m` or `+400d`.
    pub fn set(&self, offset: &str) {
        let next = self.0.path().join("next");
        std::fs::write(&next, offset).unwrap();
        std::fs::rename(&next, self.0.path().join("offset")).unwrap();
    }

    /// Makes a command use this clock.
    pub fn rule(&self) -> impl Fn(&mut Command) + Send + Sync + use<> {
        let offset = self.0.path().join("offset");
        move |command| {
            let libraries = ["x86_64", "aarch64"]
                .map(|processor| format!("/usr/lib/{processor}-linux-gnu/faketime/libfaketimeMT.so.1"));
            let library = libraries.iter().find(|path| Path::new(path).exists());
            preload(command, Path::new(library.expect("faketime is installed")));
            command
                .env("FAKETIME_TIMESTAMP_FILE", &offset)
                .env("FAKETIME_NO_CACHE", "1")
                // Timers still run correctly.
                .env("FAKETIME_DONT_FAKE_MONOTONIC", "1")
                // With this fix, libfaketime ends the waits of jemalloc's threads at once, and they spin.
                .env("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        }
    }
}
