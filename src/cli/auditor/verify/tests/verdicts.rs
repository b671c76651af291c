//! The command, the clients and the example judge the same verdicts.

use std::ffi::OsString;
use std::process::Command;

use aegis_testkit::verdicts::{VerdictCase, cases, founded_between_verdicts};
use serde_json::{Value, json};

use super::judges::project;
use super::{VerifyFolder, genesis};
use crate::connection::context::Context;
use crate::terminal::console::tests::console;
use crate::terminal::failure::Exit;
use crate::tests::aegis;

/// Writes the files of each case, and returns the arguments of a verifier by their names in Python. The content is a text.
fn written(folder: &VerifyFolder, cases: &[VerdictCase]) -> Vec<Value> {
    let write = |(at, case): (usize, &VerdictCase)| {
        let mut arguments = case.demand.clone();
        arguments["content"] = json!(case.demand["content"].to_string());
        arguments["file"] = json!(folder.put(&format!("{at}.verdict"), &case.file));
        arguments["genesis"] = json!(folder.put(&case.genesis.cluster_id().to_string(), case.genesis.bytes()));
        if let Some(founding) = &case.founding {
            arguments["accept_founding"] = json!(folder.put(&format!("{at}.founding"), founding));
        }
        arguments
    };
    cases.iter().enumerate().map(write).collect()
}

fn verify(arguments: &Value) -> (Exit, String, String) {
    let mut line = vec!["verify".to_owned()];
    line.extend(arguments.as_object().unwrap().iter().map(|(name, value)| match (name.as_str(), value.as_str()) {
        ("file", Some(file)) => file.to_owned(),
        (name, Some(value)) => format!("--{}={value}", name.replace('_', "-")),
        (name, None) => format!("--{}", name.replace('_', "-")),
    }));
    aegis(&Vec::from_iter(line.iter().map(String::as_str)))
}

#[test]
fn the_command_succeeds_only_for_the_expected_yes_and_otherwise_says_one_line() {
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    for (case, arguments) in cases.iter().zip(written(&folder, &cases)) {
        let (exit, out, err) = verify(&arguments);
        let said = match exit {
            Exit::Done => "yes",
            Exit::OtherDecision => "other",
            Exit::Negative | Exit::Failed => "invalid",
            _ => panic!("{}: {err}", case.name),
        };
        assert_eq!(said, case.right, "{}: {out}{err}", case.name);
        if exit != Exit::Done && case.file.contains("\"verdict\":") {
            assert_eq!((out.as_str(), err.lines().count()), ("", 1), "{}: {err}", case.name);
        }
    }
}

#[test]
fn without_a_content_the_first_line_says_what_is_decided_and_where() {
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    let all = written(&folder, &cases);
    for (name, expected) in [
        ("the members have said yes", "prop_3 is final: yes, by the members, in the space default"),
        ("a rejection", "prop_2 is final: no (rejected), by the members, in the space default"),
        (
            "an arbiter has overruled the majority",
            "prop_1 is final: yes, by the policy's arbiter, in the space default",
        ),
        ("an election", "prop_7 is final: elected x, by the members, in the space default"),
        ("one colleague has approved it", "prop_8 is final: yes, by the approvers under version 1 of the rule coffee,"),
    ] {
        let arguments = &all[cases.iter().position(|case| case.name == name).unwrap()];
        let (exit, out, err) = verify(&json!({"file": arguments["file"], "genesis": arguments["genesis"]}));
        assert!(exit == Exit::Done && out.starts_with(expected), "{out}{err}");
    }
}

#[test]
fn the_content_and_the_verdict_can_be_files_as_windows_saves_them() {
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    let mut arguments = written(&folder, &cases[..1]).remove(0);
    let as_saved =
        |json: &str| format!("\u{feff}{:#}\n", serde_json::from_str::<Value>(json).unwrap()).replace('\n', "\r\n");
    arguments["content"] = json!(folder.put("deploy.json", as_saved(arguments["content"].as_str().unwrap())));
    arguments["file"] = json!(folder.put("saved.verdict", as_saved(&cases[0].file)));
    assert_eq!(verify(&arguments).0, Exit::Done);
    arguments["content"] = json!("missing.json");
    assert_eq!(verify(&arguments).0, Exit::Usage);
}

#[test]
fn a_genuine_certificate_is_no_verdict() {
    let mut world = aegis_testkit::World::with_committee(4).and_agents(3);
    let no = world.propose();
    world.approve(no, 1..=3);
    let folder = VerifyFolder::new(&world.genesis);
    let file = folder.put("certificate", world.certificate(1));
    let (exit, out, err) = verify(&json!({"file": file, "genesis": folder.path("genesis.json"), "content": "{}"}));
    assert!(exit == Exit::OtherDecision && out.is_empty() && err.contains("shows one round"), "{out}{err}");
}

#[test]
fn a_refusal_shows_the_decided_content_or_says_that_the_file_is_no_verdict() {
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    let mut arguments = written(&folder, &cases[..1]).remove(0);
    let decided = arguments["content"].as_str().unwrap().to_owned();
    arguments["content"] = json!(decided.replace(":3", ":3.0"));
    let (exit, _, err) = verify(&arguments);
    assert!(exit == Exit::OtherDecision && err.contains(r#"has another content: {"deploy":"X","dry":false,"#), "{err}");
    arguments["file"] = json!(folder.put("foreign.json", decided));
    let (exit, out, err) = verify(&arguments);
    assert!(exit == Exit::Negative && out.is_empty() && err.contains("it is not a verdict"), "{out}{err}");
}

#[test]
fn an_expectation_that_would_not_be_checked_is_a_usage_error() {
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    let Value::Object(all) = written(&folder, &cases[..1]).remove(0) else { panic!("the arguments are an object") };
    for proof in ["file", "bundle", "export", "fork", "minutes"] {
        for (option, value) in [("action", "restart"), ("target", "db"), ("space", "default"), ("rule_version", "1")] {
            let (exit, out, err) = verify(&json!({proof: all["file"], "genesis": all["genesis"], option: value}));
            assert_eq!(exit, Exit::Usage, "{proof} with {option}: {out}{err}");
        }
    }
}

#[test]
fn a_space_from_the_environment_does_not_change_the_expected_group() {
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    let all = written(&folder, &cases);
    for (name, expected) in [("that space is expected", Exit::OtherDecision), ("another space is expected", Exit::Done)]
    {
        let case = &all[cases.iter().position(|case| case.name == name).unwrap()];
        let [file, genesis, content, space] =
            ["file", "genesis", "content", "space"].map(|it| case[it].as_str().unwrap());
        let words = ["aegis", "verify", file, "--genesis", genesis, "--content", content, "--space", space];
        let mut args = crate::line::read(words.map(OsString::from).into()).unwrap();
        // The option now looks as if it came from its variable, which a test cannot set for itself alone.
        args.global.typed.clear();
        let mut context = Context::new(console(false).0, &mut args.global);
        let ended = args.command.run(&mut context);
        assert_eq!(context.console.finish(ended), expected, "{name}");
    }
}

fn output_of(program: &str, script: &str, input: &str) -> (String, String) {
    let output = Command::new(program)
        .args([project(&format!("tests/clients/{script}")), input.into()])
        .env("PYTHONPATH", format!("{}:{}", project("clients/python").display(), project("examples").display()))
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .output()
        .unwrap();
    let err = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success(), "{script}: {err}");
    (String::from_utf8(output.stdout).unwrap(), err)
}

#[test]
fn the_feeds_of_the_clients_take_a_verdict_from_before_a_founding_as_uncertified() {
    aegis_testkit::needs!("python3-cryptography");
    let (world, founding) = founded_between_verdicts();
    let page = aegis_ledger::query::verdict_page(&world.tables, &world.genesis, None, 0, 9).unwrap();
    let (folder, genesis) = (VerifyFolder::new(&world.genesis), str::from_utf8(world.genesis.bytes()).unwrap());
    let input = folder.put("page.json", json!({"genesis": genesis, "founding": founding, "page": page}).to_string());
    output_of("/usr/bin/python3", "founded_feed.py", &input);
    output_of("node", "founded_feed.mjs", &input);
}

#[test]
fn the_clients_and_the_example_judge_verdicts_like_the_command() {
    aegis_testkit::needs!("python3-cryptography");
    let (folder, cases) = (VerifyFolder::new(&genesis(4)), cases());
    let list = folder.put("cases.json", json!(written(&folder, &cases)).to_string());
    for (program, script) in
        [("/usr/bin/python3", "verdicts.py"), ("/usr/bin/python3", "verdicts_example.py"), ("node", "verdicts.mjs")]
    {
        let (said, err) = output_of(program, script, &list);
        assert_eq!(said.lines().count(), cases.len(), "{script}: {err}");
        for (case, said) in cases.iter().zip(said.lines()) {
            assert_eq!(said, case.right, "{script}: {}", case.name);
        }
    }
}
