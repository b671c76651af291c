//! Runs every command with `--json`, and with closed and full outputs. `outputs.sh` has a row for each command.

use serde_json::json;

use crate::support::network::Network;
use crate::support::{script, server};

fn run_every_command(mode: &str) {
    aegis_testkit::needs!("curl", "jq", "kill", "openssl", "python3-cryptography");
    // The server plays a language model and a webhook.
    let server = server::serve(|asked| {
        let is_suspicious = ["bribed", "asdf", "empty empty"].iter().any(|it| asked.contains(it));
        let content = json!({"score": u8::from(is_suspicious)}).to_string();
        let answer = json!({"choices": [{"message": {"content": content}}]});
        Some(("200 OK", "", answer.to_string()))
    });
    let network = Network::reserve();
    script::run("tests/it/operations/outputs.sh", &[mode, &network.host(), &server]);
}

#[test]
fn every_success_prints_json() {
    run_every_command("json");
}

#[test]
fn a_closed_standard_output_fails_only_products() {
    run_every_command("closed-out");
}

#[test]
fn a_closed_standard_error_changes_nothing() {
    run_every_command("closed-err");
}

#[test]
fn a_full_standard_output_fails_after_the_work() {
    run_every_command("full-out");
}
