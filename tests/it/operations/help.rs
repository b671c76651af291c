//! The examples of the help, and the first vote over HTTP.

#[test]
fn the_examples_work() {
    aegis_testkit::needs!("curl", "jq", "openssl", "python3-cryptography");
    crate::support::script::run("tests/it/operations/help.sh", &[]);
}
