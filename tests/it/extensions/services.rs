//! The clients read parameters and verdicts from `aegis dev`, and from nodes that lie.

use crate::support::script;

#[test]
fn the_python_client_reads_what_was_decided() {
    aegis_testkit::needs!("jq", "python3-cryptography");
    // Only the system's own Python finds the packages of the distribution.
    script::run("tests/clients/services.sh", &["/usr/bin/python3", "services.py"]);
}

#[test]
fn the_javascript_client_reads_what_was_decided() {
    aegis_testkit::needs!("jq", "node");
    script::run("tests/clients/services.sh", &["node", "services.mjs"]);
}
