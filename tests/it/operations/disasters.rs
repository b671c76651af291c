//! A drill of an operator's worst days, on separate hosts and with the commands of the manual.

use std::process::Command;

use aegis_testkit::rights;

use crate::support::cluster::bin;
use crate::support::files::project;

fn drill(script: &str, check: impl FnOnce(&str) -> bool) {
    if !rights::is_root() {
        return rights::skip("sshd needs root");
    }
    if rights::ran_in_namespaces() {
        return;
    }
    let output = Command::new(project("tests/it/support/own-root.sh")).args([bin(), "bash", script]).output().unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && check(&stdout), "{stdout}\n{stderr}");
}

#[test]
fn every_command_of_the_page_for_three_nodes_works() {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography", "ssh", "sshd");
    drill("tests/it/operations/three_nodes.sh", |said| said.contains("followed 16 commands"));
}

#[test]
fn three_running_nodes_get_four_seats_and_a_new_authority_without_a_restart() {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography", "ssh", "sshd");
    drill("tests/it/operations/machines.sh", |said| said.contains("reached every goal"));
}

#[test]
fn the_cluster_is_what_it_was_after_the_loss_of_one_disk_and_of_all() {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography", "ssh", "sshd");
    drill("tests/it/operations/disasters.sh", |said| said.matches("is what it was").count() == 5);
}

#[test]
fn a_service_goes_on_after_all_machines_were_lost_and_restored_from_an_s3_store() {
    aegis_testkit::needs!(
        "age",
        "curl",
        "jq",
        "kill",
        "openssl",
        "python3-cryptography",
        "rclone",
        "ssh",
        "sshd",
        "weed"
    );
    drill("tests/it/operations/total_loss.sh", |said| said.contains("the service goes on"));
}

#[test]
fn ssh_asks_one_question_at_a_time_and_each_mistake_gets_its_advice() {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography", "ssh", "sshd");
    drill("tests/it/operations/logins.sh", |said| said.contains("the nodes have started"));
}
