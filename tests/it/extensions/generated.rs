//! A client that a standard generator creates from the OpenAPI document. It must compile, register agents, propose and
//! vote with every method, and read every type of proposal, all without a cast.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

use aegis_ledger::{Method, ProposalType};
use serde_json::{Value, json};

use crate::extensions::examples::Dev;
use crate::support::files::project;

/// Runs a program that `scripts/deps` has installed, and returns its output.
fn run(folder: &Path, program: impl Into<PathBuf>, arguments: &[&str]) -> String {
    let mut command = Command::new(program.into());
    let output = command.args(arguments).current_dir(folder).output();
    let output = output.expect("`scripts/deps` installs what this test runs");
    let text = [&output.stdout[..], &output.stderr].concat();
    let text = String::from_utf8(text).unwrap();
    assert!(output.status.success(), "{command:?}: {text}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_generated_client_decides_by_every_method_and_reads_every_type() {
    aegis_testkit::needs!("node_modules");
    let (sources, folder) = (project("tests/clients"), tempfile::tempdir().unwrap());
    let (folder, modules) = (folder.path(), sources.join("node_modules"));
    for name in ["client.ts", "tsconfig.json", "package.json"] {
        fs::copy(sources.join(name), folder.join(name)).unwrap();
    }
    symlink(&modules, folder.join("node_modules")).unwrap();
    let tool = |name: &str| modules.join(".bin").join(name);

    let dev = Dev::start();
    let document = format!("{}/openapi.json", dev.text("endpoint"));
    run(folder, "curl", &["-sSf", "-o", "openapi.json", &document]);
    run(folder, tool("openapi-typescript"), &["openapi.json", "-o", "api.d.ts"]);
    run(folder, tool("tsc"), &[]);
    let token = fs::read_to_string(dev.text("token_file")).unwrap();
    let registrar = dev.text("registrar_key");
    let client = ["client.js", dev.text("endpoint"), token.trim(), registrar];
    let output = run(folder, "node", &client);

    let mut output = output.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    for method in Method::ALL {
        let decided = output.next().unwrap();
        assert_eq!(decided["method"], method.as_str());
        assert_eq!(decided["status"], "approved", "{decided}");
        let between_options = !decided["winner"].is_null();
        assert!(!between_options || decided["winner"] == "tea", "{decided}");
    }
    for kind in ProposalType::ALL {
        let read = output.next().unwrap();
        assert_eq!(read["type"], kind.as_str());
        assert_eq!(read["isKnown"], true, "{read}");
        let is_approval = kind == ProposalType::Approval;
        assert_eq!(read["method"] == "k_of_n", is_approval, "{read}");
    }
    assert_eq!(output.next(), Some(json!({"cancelled": "cancelled", "delegated": 204})));
}
