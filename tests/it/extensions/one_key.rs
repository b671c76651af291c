//! Tests that several programs can sign with the same agent's key at the same time.

use std::collections::BTreeSet;
use std::fs;
use std::process::{Child, Command, Stdio};

use crate::extensions::approvals::script;
use crate::support::cluster::{bin, eventually};
use crate::support::files::project;
use crate::support::four::Four;

/// Starts a program and captures its output.
fn start(command: &mut Command) -> Child {
    let piped = command.stdout(Stdio::piped()).stderr(Stdio::piped());
    piped.stdin(Stdio::null()).spawn().unwrap()
}

/// Waits for all programs, checks that they succeeded, and returns what each printed.
fn end(programs: Vec<Child>) -> Vec<String> {
    let outputs = programs.into_iter().map(|program| program.wait_with_output().unwrap());
    let text = outputs.map(|output| {
        let [text, complaints] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        assert!(output.status.success(), "{text}{complaints}");
        text
    });
    text.collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn parallel_jobs_of_one_agent_each_run_once() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let four = Four::start().await;
    let endpoints = four.endpoints().join(",");
    let aegis = |agent: &str, words: &[&str]| {
        let mut command = Command::new(bin());
        command
            .args(words)
            .args(["--agent", agent, "--key", &four.path(&format!("{agent}.pem"))])
            .env("AEGIS_ENDPOINT", &endpoints);
        command
    };
    let proposal = four.ok(&["propose", "--quiet", "--open", "--title", "Lunch"]);
    let proposal = proposal.trim();
    script(&four, "#!/bin/sh\necho \"$1\" >>ran\n");

    let (mut gates, mut jobs, mut names) = (Vec::new(), Vec::new(), BTreeSet::new());
    for number in 0..8 {
        let name = format!("gate-{number}");
        let words = ["gate", "--need", "1", "--of", "b", "--genesis"];
        let mut gate = aegis("a", &[&words[..], &[&four.path("c/genesis.json")]].concat());
        let gate = gate.args(["--", "./deploy.sh", &name]);
        gates.push(start(gate.current_dir(four.path("."))));
        names.insert(name);
    }
    // Only the system's own Python finds the packages of the distribution.
    for (interpreter, program) in [("/usr/bin/python3", "jobs.py"), ("node", "jobs.mjs")] {
        let own: Vec<_> = (0..6).map(|number| format!("{program}-{number}")).collect();
        let mut command = Command::new(interpreter);
        command
            .arg(project("tests/clients").join(program))
            .args([&endpoints, &four.path("."), proposal])
            .args(&own)
            .env("PYTHONDONTWRITEBYTECODE", "1");
        jobs.push(start(&mut command));
        names.extend(own);
    }

    // The approvals are given at the same time, too, by processes that share a key.
    let pending = eventually("all jobs have asked for an approval", || {
        let pending = four.ask(&["-o", "json", "approvals"]);
        let pending = pending.and_then(|found| found["approvals"].as_array().cloned());
        let pending = pending.filter(|pending| pending.len() == names.len());
        std::future::ready(pending)
    })
    .await;
    let answers = pending.iter().map(|approval| {
        let id = approval["approval_id"].as_str().unwrap();
        start(&mut aegis("b", &["approvals", "approve", id, "--yes"]))
    });
    end(answers.collect());
    end(gates);
    let made: BTreeSet<_> = end(jobs).into_iter().collect();
    assert_eq!(made.len(), 1, "the jobs have printed different results: {made:?}");

    let ran = fs::read_to_string(four.path("ran")).unwrap();
    let mut ran: Vec<_> = ran.lines().map(str::to_owned).collect();
    ran.sort();
    assert_eq!(ran, names.into_iter().collect::<Vec<_>>());
    let results = four.ask(&["-o", "json", "results", proposal]).unwrap();
    let counted = &results["results"]["breakdown"];
    assert_eq!(counted["for"], 1, "{results}");
}
