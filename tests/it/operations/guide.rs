//! Runs every command of the operator's manual, from top to bottom.

use std::process::Command;

use aegis_testkit::rights;

use crate::support::cluster::bin;
use crate::support::files::project;

/// The pages in the order in which their commands run. Each page continues with the cluster that the last one has left.
const PAGES: [&str; 15] = [
    "operations/setup.md",
    "operations/health.md",
    "governance.md#Signed commands",
    "voting-rules.md#Reports of oracles",
    "operations/nodes.md",
    "operations/committee.md",
    "operations/node-certificates.md",
    "operations/upgrade.md",
    "operations/backups.md",
    "operations/restores.md",
    "operations/audit-log.md",
    "operations/problems.md",
    "joining.md",
    "access.md",
    "spaces.md",
];

/// `guide.sh` runs the commands unchanged. It has namespaces of its own, in which each machine is a network address and
/// a folder.
#[test]
fn every_command_of_the_manual_works() {
    aegis_testkit::needs!("curl", "jq", "openssl", "python3-cryptography");
    if rights::ran_in_namespaces() {
        return;
    }
    let output = Command::new(project("tests/it/support/own-root.sh"))
        .args([bin(), "bash", "tests/it/operations/guide.sh", "/program"])
        .args(PAGES.map(|page| format!("/project/docs/{page}")))
        .output()
        .unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{stdout}\n{stderr}");
    assert!(stdout.contains("followed"), "{stdout}");
}
