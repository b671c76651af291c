//! The examples of the help, and the first vote over HTTP.

#[test]
fn the_examples_work() {
    crate::support::script::run("tests/it/operations/help.sh", &[]);
}
