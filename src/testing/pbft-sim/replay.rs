//! Gives the steps that safety modules have taken to `tests/proof/replay.py`, which checks them against the proof's actions.

use std::io::Write as _;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/proof/replay.py");

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recording {
    pub name: String,
    /// The numbers of the seats that may sign anything.
    pub faulty: Vec<u8>,
    /// True if administrators may have appointed a committee. The proof then holds only within each epoch.
    pub is_founded: bool,
    /// Each is a [`GuardStep`](aegis_pbft::GuardStep), in the order in which they were taken.
    pub steps: Vec<Value>,
}

/// Returns how often each action was taken, or the first step that the proof forbids.
///
/// # Panics
/// Panics if Python cannot be run.
pub fn check(recordings: &[Recording]) -> Result<String, String> {
    let mut python = Command::new("/usr/bin/python3");
    python.args(["-B", SCRIPT]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut python = python.spawn().expect("python3 is installed");
    let runs = recordings
        .iter()
        .map(|it| json!({"name": it.name, "faulty": it.faulty, "is_founded": it.is_founded, "steps": it.steps}));
    let written = python.stdin.take().expect("it is a pipe").write_all(Value::from_iter(runs).to_string().as_bytes());
    let output = python.wait_with_output().expect("Python has started");
    if output.status.success() && written.is_ok() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into_owned())
    }
}
