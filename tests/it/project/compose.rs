//! The cluster in `compose.yaml`. Its commands run as processes, since not every machine has a
//! container engine.

use std::process::Command;

use aegis_testkit::rights;

use crate::support::cluster::bin;
use crate::support::files::project;

#[test]
fn the_cluster_in_compose_yaml_certifies_decisions_and_restarts() {
    if !rights::is_root() {
        return rights::skip("it needs root to run services as other users");
    }
    let output = Command::new("unshare")
        .args(["--mount", "--net", "--pid", "--fork", "--kill-child"])
        .arg("--mount-proc")
        .arg(project("tests/it/support/own-root.sh"))
        .args([bin(), "tests/it/project/compose.py", "/program/aegis"])
        .output()
        .unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{stdout}\n{stderr}");
    assert!(stdout.ends_with("composed\n"), "{stdout}");
}
