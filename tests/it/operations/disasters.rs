//! A drill of an operator's worst days, on separate hosts and with the commands of the manual.

use std::process::Command;

use aegis_testkit::rights;

use crate::support::cluster::bin;
use crate::support::files::project;

#[test]
fn the_cluster_is_what_it_was_after_the_loss_of_one_disk_and_of_all() {
    if rights::ran_in_namespaces() {
        return;
    }
    let output = Command::new(project("tests/it/support/own-root.sh"))
        .args([bin(), "bash", "tests/it/operations/disasters.sh"])
        .output()
        .unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{stdout}\n{stderr}");
    assert_eq!(stdout.matches("is what it was").count(), 4, "{stdout}");
}
