//! A guest as the driver sees it.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, BufReader, Read as _, Seek as _};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::Duration;

use serde::Serialize;

use crate::protocol::{self, Call};

/// A guest whose turn lasts this long in real time has a thread that spins, or waits in a way that is not simulated. The limit
/// is high because `make test` gives simulations only the CPU time that other tests leave.
const WATCHDOG: Duration = Duration::from_secs(900);

/// The exit code and the output of a process that has ended.
#[derive(Clone, Debug)]
pub struct Exit {
    /// `None` after a signal.
    pub code: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

/// Dropping this kills the process.
pub(super) struct Process {
    child: Child,
    connection: BufReader<UnixStream>,
    outputs: [File; 2],
}

/// Cargo puts the guest beside other binaries, and above the tests.
fn guest() -> PathBuf {
    let own = std::env::current_exe().unwrap();
    let mut places = own.ancestors().skip(1).map(|dir| dir.join("aegis-guest"));
    let found = places.find(|path| path.is_file());
    found.expect("cargo has built aegis-guest")
}

impl Process {
    /// The process waits for its first message.
    pub(super) fn spawn(dir: &Path, words: &[&str], environment: &[(String, String)]) -> Self {
        let (ours, theirs) = UnixStream::pair().unwrap();
        ours.set_read_timeout(Some(WATCHDOG)).unwrap();
        let outputs = [(); 2].map(|()| tempfile::tempfile().unwrap());
        let filter = std::env::var_os("RUST_LOG").map(|filter| (OsStr::new("RUST_LOG"), filter));
        let child = Command::new(guest())
            .arg0(words[0])
            .args(&words[1..])
            .current_dir(dir)
            .env_clear()
            .env("TZ", "UTC")
            .envs(filter)
            .envs(environment.iter().cloned())
            .stdin(OwnedFd::from(theirs))
            .stdout(outputs[0].try_clone().unwrap())
            .stderr(outputs[1].try_clone().unwrap())
            .spawn();
        Self {
            child: child.unwrap(),
            connection: BufReader::new(ours),
            outputs,
        }
    }

    pub(super) fn send(&self, message: &impl Serialize) {
        protocol::send(self.connection.get_ref(), message).expect("a guest that waits cannot end");
    }

    /// Returns `None` if the process has ended.
    pub(super) fn receive(&mut self) -> Option<Call> {
        match protocol::receive(&mut self.connection) {
            Ok(call) => Some(call),
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => None,
            Err(error) => panic!(
                "virtual time stands still in process {}: {error}",
                self.child.id()
            ),
        }
    }

    pub(super) fn exit(mut self) -> Exit {
        let code = self.child.wait().unwrap().code();
        let [stdout, stderr] = self.outputs.each_mut().map(|file| {
            let mut text = String::new();
            file.rewind().unwrap();
            file.read_to_string(&mut text).unwrap();
            text
        });
        Exit {
            code,
            stdout,
            stderr,
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }
}
