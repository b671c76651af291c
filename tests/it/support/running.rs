//! A process that is killed when its test ends.

use std::io::BufReader;
use std::process::{Child, ChildStdout, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process};

use crate::support::cluster::eventually;

pub fn send(signal: Signal, process: &Child) {
    kill_process(Pid::from_child(process), signal).unwrap();
}

pub struct Running(pub Child);

impl Drop for Running {
    fn drop(&mut self) {
        // An error means that the process has ended already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Running {
    /// Starts the process, and returns its output.
    pub fn start(command: &mut Command) -> (Self, BufReader<ChildStdout>) {
        let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn().unwrap();
        let out = BufReader::new(child.stdout.take().unwrap());
        (Self(child), out)
    }

    /// Sends Ctrl-C, after which the process must end successfully.
    pub async fn interrupt(mut self) {
        send(Signal::INT, &self.0);
        let status = eventually("the command ends", || std::future::ready(self.0.try_wait().unwrap())).await;
        assert!(status.success(), "{status}");
    }
}
