//! Panels of agents on a real node: the manual's example, and the clients' one call.

use std::process::Command;
use std::{env, fs};

use serde_json::{Value, json};

use crate::extensions::examples::Dev;
use crate::support::cluster::bin;
use crate::support::files::project;

/// Runs shell commands as after the first commands of `aegis dev`, and returns their output.
fn shell(dev: &Dev, commands: &str) -> String {
    let programs = tempfile::tempdir().unwrap();
    std::os::unix::fs::symlink(bin(), programs.path().join("aegis")).unwrap();
    // Only the system's own Python finds the packages of the distribution.
    std::os::unix::fs::symlink("/usr/bin/python3", programs.path().join("python3")).unwrap();
    let output = Command::new("bash")
        .args(["-ec", commands])
        .current_dir(dev.text("dir"))
        .env("PATH", format!("{}:{}", programs.path().display(), env::var("PATH").unwrap()))
        .env("PROJECT", project(""))
        .env("PYTHONPATH", project("clients/python"))
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .envs(
            ["endpoint", "token_file", "registrar_key"]
                .map(|it| (format!("AEGIS_{}", it.to_uppercase()), dev.text(it))),
        )
        .output()
        .unwrap();
    let [said, complaints] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{said}{complaints}");
    said
}

fn example() -> String {
    let page = fs::read_to_string(project("docs/panels.md")).unwrap();
    page.split("```sh\n").nth(1).unwrap().split("```").next().unwrap().to_owned()
}

#[test]
fn the_panel_of_the_manual_learns_to_believe_the_one_who_is_right() {
    aegis_testkit::needs!("python3-cryptography");
    let (dev, example) = (Dev::start(), example());
    assert!(example.lines().count() <= 15);
    let longer = example
        .replace("for number in range(40):", "random.seed(1)\nfor number in range(80):")
        .replace("\nEND", "\n    print('right' if number >= 40 and decided.answer == truth else '', flush=True)\nEND");
    let said = shell(&dev, &longer);
    assert!(said.lines().filter(|line| *line == "right").count() >= 36, "{said}");
    assert!(said.lines().any(|line| line.split_whitespace().skip(1).take(2).eq(["80", "0"])), "{said}");

    let verified = shell(
        &dev,
        "aegis proposal bundle prop_80 --out last.bundle
        aegis verify last.bundle --genesis genesis.json 2>&1
        python3 $PROJECT/examples/verify_bundle.py genesis.json last.bundle
        aegis proposal show prop_80",
    );
    assert!(verified.contains("only the committee vouches for the electors' record"), "{verified}");
    assert!(verified.contains("truth     against, by administrator"), "{verified}");
    let policies: Value = serde_json::from_str(&dev.aegis(&["-o", "json", "policy", "list"])).unwrap();
    assert!(policies["policies"].as_array().unwrap().iter().any(|policy| policy["name"] == "panel"));
}

#[test]
fn the_call_runs_the_rounds_and_names_those_who_fail() {
    aegis_testkit::needs!("node", "python3-cryptography");
    for program in ["python3 $PROJECT/tests/clients/panel.py", "node $PROJECT/tests/clients/panel.mjs"] {
        let dev = Dev::start();
        let example = example();
        shell(&dev, example.split("python3").next().unwrap());
        shell(
            &dev,
            "aegis keygen 6.pem; aegis agent register agent-6 --key 6.pem --space lab --type oracle --weight 0",
        );
        let told: Value = serde_json::from_str(&shell(&dev, &format!("{program} $AEGIS_ENDPOINT"))).unwrap();
        let expected = json!({
            "persuaded": {"answer": "for", "rounds": 2, "failed": [], "carried": true, "learned": true},
            "troubled": {"answer": "against", "rounds": 1, "failed": ["agent-4", "agent-5"], "carried": false, "learned": true},
            "options": {"answer": "tea", "rounds": 1, "failed": [], "carried": false, "learned": true},
            "some": {"answer": "for", "rounds": 1, "failed": [], "carried": false, "learned": false},
            "standard": {"answer": null, "rounds": 1, "failed": ["demo-2", "demo-3"], "carried": false},
        });
        assert_eq!(told, expected, "{program}");
    }
}
