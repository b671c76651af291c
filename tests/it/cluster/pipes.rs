//! Exit codes behind real pipes, and the options that commands share.

use crate::support::script;

#[test]
fn exit_code_0_means_done_or_verified() {
    aegis_testkit::needs!("jq");
    script::run("tests/it/cluster/pipes.sh", &[]);
}
