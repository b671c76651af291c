//! A guest as the driver sees it.

use std::fs;
use std::io::{self, BufReader};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde::Serialize;
use tempfile::NamedTempFile;

use crate::protocol::{self, Call};

/// A guest whose turn lasts this long in real time has a thread that spins, or waits in a way that is not simulated. The limit
/// is high because simulations get only the CPU time that other tests leave.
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
    /// Only a socket has a timeout. The other direction is a pipe, because reading from a socket wakes its other end.
    calls: BufReader<UnixStream>,
    outputs: [NamedTempFile; 2],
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
        let outputs = [(); 2].map(|()| NamedTempFile::new_in(dir).unwrap());
        let inherited = ["RUST_LOG", "LLVM_PROFILE_FILE"].map(|name| Some((name, std::env::var_os(name)?)));
        let child = Command::new(guest())
            .arg0(words[0])
            .args(&words[1..])
            .current_dir(dir)
            .env_clear()
            .env("TZ", "UTC")
            .envs(inherited.into_iter().flatten())
            .envs(environment.iter().cloned())
            .stdin(Stdio::piped())
            .stdout(OwnedFd::from(theirs))
            .stderr(outputs[1].reopen().unwrap())
            .spawn();
        Self { child: child.unwrap(), calls: BufReader::new(ours), outputs }
    }

    pub(super) fn stdout(&self) -> PathBuf {
        self.outputs[0].path().to_owned()
    }

    pub(super) fn stderr(&self) -> String {
        fs::read_to_string(&self.outputs[1]).unwrap()
    }

    pub(super) fn send(&self, message: &impl Serialize) {
        protocol::send(self.child.stdin.as_ref().unwrap(), message).expect("a guest that waits cannot end");
    }

    /// Returns `None` if the process has ended.
    pub(super) fn receive(&mut self) -> Option<Call> {
        match protocol::receive(&mut self.calls) {
            Ok(call) => Some(call),
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => None,
            Err(error) => panic!("virtual time stands still in process {}: {error}", self.child.id()),
        }
    }

    pub(super) fn exit(mut self) -> Exit {
        let code = self.child.wait().unwrap().code();
        Exit { code, stdout: fs::read_to_string(&self.outputs[0]).unwrap(), stderr: self.stderr() }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }
}
