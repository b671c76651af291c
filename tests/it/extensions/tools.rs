//! The operations as tools for language models. The official clients call them over the pipes of a process and over
//! HTTP.

use std::fs;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};

use crate::extensions::approvals::answer;
use crate::extensions::examples::Dev;
use crate::support::cluster::{Cluster, aegis_ok, bin, eventually};
use crate::support::files::project;
use crate::support::four::Four;

/// Runs a program in `tests/clients` to its end, and returns its output.
fn run(command: &mut Command) -> String {
    let output = command.current_dir(project("tests/clients")).output();
    let output = output.expect("`scripts/deps` installs what this test runs");
    let stdout = String::from_utf8(output.stdout).unwrap();
    let complaints = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command:?}: {stdout}{complaints}");
    stdout
}

#[test]
fn the_official_clients_call_every_tool() {
    aegis_testkit::needs!("node_modules", "python3-cryptography", "python_modules");
    let dev = Dev::start();
    let arguments = [bin(), dev.text("endpoint"), dev.text("dir")];
    let output = run(Command::new("node").arg("tools.mjs").args(arguments));
    assert_eq!(output, "every tool answers: true\n");
    let output = run(python().arg("tools.py").args(arguments));
    assert_eq!(output, "a proposal and an approval are decided\n");
}

#[test]
fn approvals_of_models_end_as_they_should() {
    aegis_testkit::needs!("node_modules");
    let dev = Dev::start();
    let arguments = [bin(), dev.text("endpoint"), dev.text("dir")];
    let output = run(Command::new("node").arg("approvals.mjs").args(arguments));
    assert_eq!(output, "approvals end as they should\n");
}

fn python() -> Command {
    let mut python = Command::new("/usr/bin/python3");
    python.env("PYTHONPATH", "python_modules:../../clients/python").arg("-B");
    python
}

#[test]
fn a_guarded_call_reaches_the_server_once_and_only_with_its_approval() {
    aegis_testkit::needs!("node_modules", "python3-cryptography", "python_modules");
    let dev = Dev::start();
    let arguments = [bin(), dev.text("endpoint"), dev.text("dir")];
    let output = run(Command::new("node").arg("proxy.mjs").args(arguments));
    assert_eq!(output, "only approved calls have run\n");
    assert_eq!(run(python().arg("proxy.py").args(arguments)), output);
}

/// Returns a policy in which a rule guards the tool `pay` of a server that logs its calls.
pub fn bank_policy(rule: &str) -> String {
    let command = json!(["node", project("tests/clients/logging-server.mjs")]);
    format!("server = 'bank'\ncommand = {command}\n[tools.pay]\nrule = '{rule}'")
}

/// Starts a proxy, calls `pay` through it, and returns the text of the result.
pub async fn call_pay(proxy: Command, payee: &str) -> Result<String, String> {
    let mut proxy = tokio::process::Command::from(proxy);
    let proxy = proxy.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut proxy = proxy.kill_on_drop(true).spawn().unwrap();
    let host =
        json!({"protocolVersion": "2025-11-25", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}});
    for mut message in [
        json!({"id": 1, "method": "initialize", "params": host}),
        json!({"method": "notifications/initialized"}),
        json!({"id": 2, "method": "tools/call", "params": {"name": "pay", "arguments": {"to": payee}}}),
    ] {
        message["jsonrpc"] = "2.0".into();
        let (input, line) = (proxy.stdin.as_mut().unwrap(), format!("{message}\n"));
        let written = input.write_all(line.as_bytes()).await;
        written.map_err(|error| error.to_string())?;
    }
    let mut lines = BufReader::new(proxy.stdout.take().unwrap()).lines();
    while let Some(line) = lines.next_line().await.unwrap() {
        let answer: Value = serde_json::from_str(&line).unwrap();
        if answer["id"] == 2 {
            let text = answer["result"]["content"][0]["text"].as_str();
            return text.map(str::to_owned).ok_or(line);
        }
    }
    Err("the proxy has ended without an answer".to_owned())
}

/// Returns the id of the request for which a call waits.
pub fn awaited_request(answer: &str) -> Option<&str> {
    answer.split_once(" waits for ")?.0.rsplit(' ').next()
}

async fn pay(four: &Four) -> String {
    let options = "--policy bank.toml --agent bot --key bot.pem --genesis c/genesis.json --allow-public --wait 1s";
    let mut proxy = Command::new(bin());
    proxy.args(["mcp", "proxy", "--endpoint", &four.endpoints().join(",")]);
    proxy.args(options.split(' ')).current_dir(four.path(""));
    call_pay(proxy, "ada").await.unwrap()
}

/// Lets an approver approve the call's request, for which the proxy must wait.
async fn approve_payment(four: &Four, who: &str) {
    let text = pay(four).await;
    let id = awaited_request(&text).expect(&text);
    answer(four, "approve", who, id);
    eventually("the approval is certified", || {
        let shown = four.ask(&["-o", "json", "approvals", "show", id]);
        std::future::ready(shown.filter(|it| it["status"] == "approved" && !it["certificate"].is_null()))
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_proxy_asks_again_after_an_approver_has_left_and_after_a_restore() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let mut four = Four::start().await;
    let (key, registrar) = (four.path("bot.pem"), four.path("c/operator/registrar.pem"));
    aegis_ok(&["keygen", &key]);
    four.ok(&["agent", "register", "bot", "--key", &key, "--registrar-key", &registrar]);
    four.ok(&["space", "group", "ops", "a", "b", "c"]);
    four.ok(&["approval", "set-rule", "payments", "ops", "1"]);
    fs::write(four.path("bank.toml"), bank_policy("payments")).unwrap();

    approve_payment(&four, "a").await;
    four.ok(&["agent", "remove", "a", "--registrar-key", &registrar]);
    approve_payment(&four, "b").await;
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);
    assert_eq!(pay(&four).await, "paid");

    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    four.restore(&snapshot, &keys);
    four.start_all().await;
    approve_payment(&four, "c").await;
    let calls = || fs::read_to_string(four.path("calls")).unwrap().lines().count();
    assert_eq!(calls(), 1);
    assert_eq!((pay(&four).await, calls()), ("paid".to_owned(), 2));
}

#[test]
fn the_proxy_and_both_clients_follow_the_same_rules() {
    aegis_testkit::needs!("node_modules");
    let dev = Dev::start();
    let arguments = [bin(), dev.text("endpoint"), dev.text("dir")];
    let output = run(Command::new("node").arg("guard-cases.mjs").args(arguments));
    assert_eq!(output, "all guards follow the same rules\n");
}

#[test]
fn the_manual_leads_to_a_guarded_file() {
    aegis_testkit::needs!("node_modules");
    let dev = Dev::start();
    let arguments = [bin(), dev.text("endpoint"), dev.text("dir")];
    let output = run(Command::new("node").arg("proxy-manual.mjs").args(arguments));
    assert_eq!(output, "the file was written after its approval\n");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn guarded_functions_run_once_with_and_without_a_committee() {
    aegis_testkit::needs!("node_modules", "python3-cryptography", "python_modules");
    let (dev, plain) = (Dev::start(), Cluster::start(1).await);
    let (root, folder) = (plain.root(1), plain.dir.path().to_str().unwrap());
    let arguments = [bin(), dev.text("endpoint"), dev.text("dir"), &root, folder];
    for (mut command, program) in [(python(), "guards.py"), (Command::new("node"), "guards.mjs")] {
        assert_eq!(run(command.arg(program).args(arguments)), "only approved calls have run\n");
    }
}

/// Runs the scenarios of the protocol's own test suite, except those that need special tools.
#[test]
fn a_node_conforms_to_the_protocol() {
    let dev = Dev::start();
    let url = format!("{}/mcp", dev.text("endpoint"));
    for scenario in ["server-initialize", "ping", "tools-list", "dns-rebinding-protection"] {
        let suite = "node_modules/.bin/conformance";
        let words = ["server", "--url", &url, "--scenario", scenario];
        let output = run(Command::new(suite).args(words));
        assert!(output.contains("0 failed"), "{scenario}: {output}");
    }
}

/// Starts `aegis mcp` in a folder where it has to fail, and returns what it printed.
fn refused(dev: &Dev, folder: &str, agent: [&str; 2]) -> String {
    let output = Command::new(bin())
        .args(["mcp", "--endpoint", dev.text("endpoint")])
        .args(["--agent", agent[0], "--key", agent[1]])
        .current_dir(folder)
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(!output.status.success(), "{stderr}");
    stderr
}

#[test]
fn a_model_that_would_act_as_a_person_is_refused_with_instructions() {
    let dev = Dev::start();
    let folder = dev.text("dir");
    let key = format!("{folder}/person.pem");
    let registrar = dev.text("registrar_key");
    dev.aegis(&["keygen", &key]);
    let register = ["agent", "register", "ann", "--type", "human", "--key", &key];
    dev.aegis(&[&register[..], &["--registrar-key", registrar]].concat());
    let output = refused(&dev, folder, ["ann", &key]);
    assert!(output.contains("ann is registered as a person"), "{output}");
    // The printed commands work as they are, except for the path of the registrar's key.
    let commands = output.lines().filter_map(|line| line.strip_prefix("  aegis "));
    let commands: Vec<_> = commands.collect();
    assert_eq!(commands.len(), 2, "{output}");
    for command in commands {
        let command = command.replace("registrar.pem", registrar);
        let command = command.replace("model.pem", &format!("{folder}/model.pem"));
        dev.aegis(&command.split(' ').collect::<Vec<_>>());
    }
    assert!(dev.aegis(&["agent", "show", "model"]).contains("llm"));
}

#[test]
fn the_error_for_a_missing_file_names_the_folder() {
    let dev = Dev::start();
    let output = refused(&dev, "/", ["demo-1", "demo-1.pem"]);
    assert!(output.contains("the file demo-1.pem does not exist in /\n"), "{output}");
}
