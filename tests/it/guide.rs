//! Runs every command of the operator's manual, from top to bottom.

use std::process::Command;

use crate::cluster::BIN;
use crate::monitoring::project;
use crate::rights;

/// `guide.sh` runs the commands unchanged. It has namespaces of its own, in which each machine is a network address and
/// a folder.
#[test]
fn every_command_of_the_manual_works() {
    if rights::ran_in_namespaces() {
        return;
    }
    let output = Command::new(project("tests/it/own-root.sh"))
        .args([BIN, "bash", "tests/it/guide.sh", "/program"])
        .args(["/project/docs/operations.md", "/project/docs/access.md"])
        .output()
        .unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{stdout}\n{stderr}");
    assert!(stdout.contains("followed"), "{stdout}");
}
