//! `aegis gate`: a command runs only after others have approved exactly this command.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::process::{ChildStderr, Command, Stdio};

use rustix::process::Signal;

use crate::support::cluster::{bin, eventually};
use crate::support::four::Four;
use crate::support::running::{Running, send};

/// Agent `a` asks `b` and `c`, both of whom must approve, whether it may run `./deploy.sh`.
pub fn gate(four: &Four, words: &[&str]) -> Command {
    gate_of(four, "2", words, &["./deploy.sh", "4f2a"])
}

/// Agent `a` asks `b` and `c` whether it may run the command `gated`, and `need` of them must approve.
fn gate_of(four: &Four, need: &str, words: &[&str], gated: &[&str]) -> Command {
    let mut command = Command::new(bin());
    command
        .args(["gate", "--need", need, "--of", "b,c"])
        .args(["--agent", "a", "--key", &four.path("a.pem")])
        .args(["--genesis", &four.path("c/genesis.json")])
        .args(words)
        .arg("--")
        .args(gated)
        .current_dir(four.path("."))
        .env("AEGIS_ENDPOINT", four.endpoints().join(","))
        .env("AEGIS_ACCEPT_FEWER_NODES", "true")
        .env("SECRET", "is not passed on");
    command
}

/// A running `aegis gate` that waits for its approval.
pub struct Gate {
    process: Running,
    said: BufReader<ChildStderr>,
    pub id: String,
    /// What it wrote before the id.
    warnings: String,
}

impl Gate {
    pub fn ask(four: &Four, words: &[&str]) -> Self {
        Self::begin(&mut gate(four, words))
    }

    pub fn begin(command: &mut Command) -> Self {
        let mut process = Running(command.stderr(Stdio::piped()).spawn().unwrap());
        let mut said = BufReader::new(process.0.stderr.take().unwrap());
        // Warnings come before the id.
        let mut text = String::new();
        let id = loop {
            let start = text.len();
            if said.read_line(&mut text).unwrap() == 0 {
                panic!("{text}");
            }
            if text[start..].starts_with("prop_") {
                break text[start..].split_whitespace().next().unwrap().to_owned();
            }
        };
        Self { process, said, id, warnings: text }
    }

    /// Kills the process, as a failure of its machine would. The request stays pending.
    pub fn abandon(self) -> String {
        self.id
    }

    /// Sends SIGTERM, as a pipeline does to a step that it cancels.
    pub fn terminate(&self) {
        send(Signal::TERM, &self.process.0);
    }

    /// Waits for the process to end. Returns its exit code and what it wrote to standard error.
    pub fn end(mut self) -> (Option<i32>, String) {
        let mut said = self.warnings;
        self.said.read_to_string(&mut said).unwrap();
        (self.process.0.wait().unwrap().code(), said)
    }
}

/// Whether a line begins with `expected`, no matter how many spaces are between the words.
pub fn has_line(text: &str, expected: &str) -> bool {
    let mut lines = text.lines();
    lines.any(|line| {
        let words: Vec<_> = line.split_whitespace().collect();
        words.join(" ").starts_with(expected)
    })
}

pub fn answer(four: &Four, word: &str, who: &str, id: &str) -> String {
    let key = four.path(&format!("{who}.pem"));
    four.ok(&["approvals", word, id, "--agent", who, "--key", &key, "--yes"])
}

pub fn script(four: &Four, text: &str) {
    let path = four.path("deploy.sh");
    fs::write(&path, text).unwrap();
    fs::set_permissions(&path, fs::Permissions::from_mode(0o700)).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_command_runs_once_it_is_approved_and_only_then() {
    let mut four = Four::start().await;
    let ran = || fs::read_to_string(four.path("ran")).unwrap_or_default();
    script(&four, "#!/bin/sh\necho \"$1 ${SECRET-}\" >>ran\nexit 7\n");

    let gate = Gate::ask(&four, &["--title", "Deploy 4f2a"]);
    let shown = four.ok(&["approvals", "show", &gate.id]);
    for expected in ["a says: Deploy 4f2a", "program ./deploy.sh", "arguments 4f2a", "waits for b, c until"] {
        assert!(has_line(&shown, expected), "{expected}: {shown}");
    }
    let waiting = four.ok(&["approvals", "--agent", "b"]);
    assert!(waiting.contains(&gate.id), "{waiting}");
    answer(&four, "approve", "b", &gate.id);
    assert_eq!(ran(), "");
    answer(&four, "approve", "c", &gate.id);
    let id = gate.id.clone();
    let (code, said) = gate.end();
    assert_eq!((code, ran().as_str()), (Some(7), "4f2a \n"), "{said}");
    assert!(said.contains("approved by b, c"), "{said}");

    // The approval cannot be used again, and its certificate shows how the command ended.
    let key = four.path("a.pem");
    let again = four.run(&["proposals", "execute", &id, "--agent", "a", "--key", &key]);
    assert!(!again.status.success());
    let path = four.path("approval");
    four.ok(&["proposals", "certificate", &id, "--with-result", "--out", &path]);
    let genesis = four.path("c/genesis.json");
    let output = four.ok(&["verify", &path, "--genesis", &genesis]);
    assert!(output.contains("2 of 2"), "{output}");

    // The command does not run if its file has changed after the request.
    let gate = Gate::ask(&four, &[]);
    script(&four, "#!/bin/sh\necho other >>ran\n");
    answer(&four, "approve", "b", &gate.id);
    answer(&four, "approve", "c", &gate.id);
    let (code, said) = gate.end();
    assert_eq!((code, ran().as_str()), (Some(122), "4f2a \n"), "{said}");
    assert!(said.contains("./deploy.sh has changed since it was approved"), "{said}");

    // Terminating the gate terminates the command, and the result is recorded as well.
    script(&four, "#!/bin/sh\ntrap 'exit 9' TERM\ntouch up\nwhile :; do sleep 0.05; done\n");
    let gate = Gate::ask(&four, &[]);
    answer(&four, "approve", "b", &gate.id);
    answer(&four, "approve", "c", &gate.id);
    let up = std::path::PathBuf::from(four.path("up"));
    eventually("the command runs", || std::future::ready(up.exists().then_some(()))).await;
    gate.terminate();
    let (code, said) = gate.end();
    assert_eq!(code, Some(9), "{said}");
    assert!(!said.contains("cannot record"), "{said}");

    // Terminating the gate before the approval withdraws the request.
    let gate = Gate::ask(&four, &[]);
    gate.terminate();
    let id = gate.id.clone();
    let (code, said) = gate.end();
    assert_eq!(code, Some(122), "{said}");
    let waiting = four.ok(&["approvals"]);
    assert!(!waiting.contains(&id), "{waiting}");

    // One refusal is enough where both must approve.
    let gate = Gate::ask(&four, &[]);
    let key = four.path("c.pem");
    let words = ["approvals", "refuse", &gate.id, "--agent", "c", "--key", &key];
    four.ok(&[&words[..], &["--reason", "Not on a Friday"]].concat());
    let (code, said) = gate.end();
    assert_eq!(code, Some(120), "{said}");
    assert!(said.contains("refused by c (Not on a Friday)"), "{said}");
    // The command does not run if nobody answers in time.
    let (code, said) = Gate::ask(&four, &["--within", "1"]).end();
    assert_eq!(code, Some(121), "{said}");
    // The command does not run if the cluster cannot be reached, either, even after an approver has agreed.
    let gate = Gate::ask(&four, &["--within", "5", "--timeout", "2"]);
    answer(&four, "approve", "b", &gate.id);
    four.kill_all();
    let (code, said) = gate.end();
    assert_eq!(code, Some(122), "{said}");
    assert_eq!(fs::read_to_string(four.path("ran")).unwrap(), "4f2a \n");
}

/// Runs a command at a terminal where somebody types `keys`. Returns whether it succeeded, and its output.
fn typed(four: &Four, words: &[&str], keys: &str) -> (bool, String) {
    let command = [&[bin()], words].concat().join(" ");
    let mut terminal = Command::new("script")
        .args(["--quiet", "--return", "--command", &command, "/dev/null"])
        .env("AEGIS_ENDPOINT", four.endpoints().join(","))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut input = terminal.stdin.take().unwrap();
    input.write_all(keys.as_bytes()).unwrap();
    let output = terminal.wait_with_output().unwrap();
    drop(input);
    let said = String::from_utf8(output.stdout).unwrap();
    (output.status.success(), said)
}

#[tokio::test(flavor = "multi_thread")]
async fn approvers_must_confirm_and_everybody_learns_how_a_request_ended() {
    let four = Four::start().await;
    script(&four, "#!/bin/sh\ncat >>ran\necho \"$DEPLOY_TOKEN\" >>ran\n");
    let ran = || fs::read_to_string(four.path("ran")).unwrap_or_default();
    let approved_by = |id: &str| {
        let approval = four.ask(&["-o", "json", "approvals", "show", id]);
        approval.unwrap()["approved_by"].clone()
    };

    // Approvers see that there is a secret, and that the input may change.
    let mut command = gate(&four, &["--env", "DEPLOY_TOKEN", "--reason", "Fixes:\n- the login"]);
    command.env("DEPLOY_TOKEN", "hunter2").stdin(Stdio::piped());
    let mut gate = Gate::begin(&mut command);
    let mut input = gate.process.0.stdin.take().unwrap();
    input.write_all(b"typed\n").unwrap();
    drop(input);
    let shown = four.ok(&["approvals", "show", &gate.id]);
    for expected in ["reads a pipe", "secrets DEPLOY_TOKEN", "| - the login"] {
        assert!(has_line(&shown, expected), "{expected}: {shown}");
    }
    let text = four.ok(&["-o", "json", "approvals", "show", &gate.id]);
    assert!(!text.contains("hunter2"), "{text}");

    // Without a terminal and without --yes nothing is signed, no matter what the standard input contains.
    let key = four.path("b.pem");
    let approve = ["approvals", "approve", &gate.id, "--agent", "b", "--key", &key];
    for words in ["", "n\n", "y\n"] {
        let mut command = Command::new(bin());
        command.args(approve).env("AEGIS_ENDPOINT", four.endpoints().join(","));
        let mut process = command.stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        // The command may end without reading its input.
        let _ = process.stdin.take().unwrap().write_all(words.as_bytes());
        let output = process.wait_with_output().unwrap();
        let said = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(1), "{said}");
        assert!(said.contains("nothing was signed\nconfirm on a terminal, or with --yes"), "{said}");
    }
    assert!(!typed(&four, &approve, "n\n").0);
    assert_eq!(approved_by(&gate.id), serde_json::json!([]));
    let (is_done, said) = typed(&four, &approve, "y\n");
    assert!(is_done, "{said}");
    assert!(said.contains("Yours is approval 1 of 2"), "{said}");
    let key = four.path("c.pem");
    let words = ["approvals", "approve", &gate.id, "--agent", "c", "--key", &key, "--yes"];
    four.ok(&[&words[..], &["--reason", "LGTM\nShip it"]].concat());
    let id = gate.id.clone();
    let (code, said) = gate.end();
    assert_eq!((code, ran().as_str()), (Some(0), "typed\nhunter2\n"), "{said}");

    // The bundle says who approved, when and why.
    let bundle = four.path("bundle");
    four.ok(&["proposals", "bundle", &id, "--justifications", "--out", &bundle]);
    let genesis = four.path("c/genesis.json");
    let verify = ["verify", "--bundle", &bundle, "--genesis", &genesis];
    let text = four.ok(&verify);
    for expected in ["yes b at 2", "yes c at 2", "| Ship it", "asked b, c, until 2"] {
        assert!(has_line(&text, expected), "{expected}: {text}");
    }
    let found = four.ask(&[&["-o", "json"], &verify[..]].concat()).unwrap();
    let approval = &found["approval"];
    assert_eq!(approval["asked"], serde_json::json!(["b", "c"]));
    assert_eq!(approval["approved_by"][1]["agent"], "c");
    assert_eq!(approval["approved_by"][1]["reason"], "LGTM\nShip it");

    // If one of two approvers is enough, the request stays open after one refusal, and the requester hears of it at
    // once.
    let gate = Gate::begin(&mut gate_of(&four, "1", &["--within", "8"], &["true"]));
    let refuse = ["approvals", "refuse", &gate.id, "--agent", "c", "--key", &key];
    four.ok(&[&refuse[..], &["--reason", "Not on a Friday"]].concat());
    let again = four.run(&["approvals", "approve", &gate.id, "--agent", "c", "--key", &key, "--yes"]);
    let again = String::from_utf8(again.stderr).unwrap();
    assert!(again.contains("a refusal is final"), "{again}");
    let (code, said) = gate.end();
    assert_eq!(code, Some(120), "{said}");
    assert!(has_line(&said, "refused by c (Not on a Friday)"), "{said}");
    assert!(has_line(&said, "0 of 1 approved; waits for b until"), "{said}");
    assert!(said.contains("too few answered in time; there was no answer from b"), "{said}");

    // The request can be withdrawn while the gate waits.
    let gate = Gate::ask(&four, &[]);
    let id = gate.id.clone();
    four.ok(&["proposals", "cancel", &id, "--agent", "a", "--key", &four.path("a.pem")]);
    let (code, said) = gate.end();
    assert_eq!(code, Some(121), "{said}");
    assert!(said.contains("the request was withdrawn"), "{said}");
    let shown = four.ok(&["approvals", "show", &id]);
    assert!(has_line(&shown, "the request was withdrawn"), "{shown}");

    // Nobody is asked if the nodes belong to another cluster than the genesis document.
    let other = four.path("other");
    four.ok(&["init", "--committee", "--dir", &other]);
    let mut command = Command::new(bin());
    command.args(["gate", "--need", "1", "--of", "b", "--agent", "a"]);
    command.args(["--key", &four.path("a.pem"), "--genesis", &format!("{other}/genesis.json")]);
    let output = command.args(["--", "true"]).env("AEGIS_ENDPOINT", four.endpoints().join(",")).output().unwrap();
    let said = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2), "{said}");
    assert!(said.contains("nobody was asked"), "{said}");
    assert_eq!(four.ask(&["-o", "json", "approvals"]).unwrap()["approvals"], serde_json::json!([]));
}

/// The exit code of a command, and what it wrote to standard error.
pub fn ended(command: &mut Command) -> (Option<i32>, String) {
    let output = command.output().unwrap();
    let said = String::from_utf8(output.stderr).unwrap();
    (output.status.code(), said)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_command_can_be_approved_now_and_run_later() {
    let mut four = Four::start().await;
    let deploy = "#!/bin/sh\ncat >>ran\necho \"$1 $DEPLOY_TOKEN\" >>ran\nexit 7\n";
    script(&four, deploy);
    let ran = |four: &Four| fs::read_to_string(four.path("ran")).unwrap_or_default();
    let ask = |four: &Four| {
        let words = ["--detach", "ticket.json", "--secret-env", "DEPLOY_TOKEN"];
        gate(four, &words).env("DEPLOY_TOKEN", "hunter2").output()
    };
    let resume = |four: &Four, ticket: &str, words: &[&str]| {
        let mut command = Command::new(bin());
        command
            .args(["gate", "--resume", &four.path(ticket), "--agent", "a"])
            .args(["--key", &four.path("a.pem")])
            .args(["--genesis", &four.path("c/genesis.json")])
            .args(words)
            .current_dir(four.path("."))
            .env("AEGIS_ENDPOINT", four.endpoints().join(","))
            .env("DEPLOY_TOKEN", "hunter3");
        ended(&mut command)
    };
    let asked = ask(&four).unwrap();
    let id = String::from_utf8(asked.stdout).unwrap().trim().to_owned();
    let said = String::from_utf8(asked.stderr).unwrap();
    assert!(said.contains("aegis gate --resume ticket.json"), "{said}");
    let ticket = four.path("ticket.json");
    let mode = fs::metadata(&ticket).unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    assert!(!fs::read_to_string(&ticket).unwrap().contains("hunter2"));
    let shown = four.ok(&["approvals", "show", &id]);
    for expected in ["this command may run later, once, until 20", "machine "] {
        assert!(has_line(&shown, expected), "{expected}: {shown}");
    }
    // An existing ticket is not overwritten, and nobody is asked for an approval that could not be used.
    assert_eq!(ask(&four).unwrap().status.code(), Some(1));
    let waiting = four.ask(&["-o", "json", "approvals"]).unwrap();
    assert_eq!(waiting["approvals"].as_array().unwrap().len(), 1);

    let (code, said) = resume(&four, "ticket.json", &["--no-wait"]);
    assert_eq!(code, Some(123), "{said}");
    assert!(said.contains("0 of 2 approved; waits for b, c"), "{said}");
    answer(&four, "approve", "b", &id);
    answer(&four, "approve", "c", &id);
    four.kill_all();
    let (code, said) = resume(&four, "ticket.json", &["--no-wait", "--timeout", "1"]);
    assert_eq!(code, Some(122), "{said}");
    four.start_all().await;

    script(&four, "#!/bin/sh\necho other >>ran\n");
    let (code, said) = resume(&four, "ticket.json", &[]);
    assert_eq!((code, ran(&four).as_str()), (Some(122), ""), "{said}");
    assert!(said.contains("./deploy.sh has changed since it was approved"), "{said}");
    script(&four, deploy);
    fs::copy(&ticket, four.path("copy.json")).unwrap();
    let (code, said) = resume(&four, "ticket.json", &[]);
    assert_eq!((code, ran(&four).as_str()), (Some(7), "4f2a hunter3\n"), "{said}");
    assert!(!fs::exists(&ticket).unwrap());
    let (code, said) = resume(&four, "copy.json", &[]);
    assert_eq!((code, ran(&four).as_str()), (Some(122), "4f2a hunter3\n"), "{said}");
    assert!(said.contains("already been used"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn removing_an_agent_lists_the_affected_approvals() {
    let four = Four::start().await;
    script(&four, "#!/bin/sh\n");
    let gate = Gate::ask(&four, &["--title", "Deploy 4f2a"]);
    answer(&four, "approve", "b", &gate.id);
    let agent = four.ask(&["-o", "json", "agent", "show", "b"]).unwrap();
    let kid = agent["kid"].as_str().unwrap();
    let registrar = four.path("c/operator/registrar.pem");
    let by = ["--registrar-key", &registrar];
    let open = format!("{} (Deploy 4f2a): it has approved", gate.id);
    for words in [vec!["agent", "revoke-key", "b", kid], vec!["agent", "remove", "b"]] {
        let (is_done, said) = typed(&four, &[&words[..], &by].concat(), "n\n");
        assert!(!is_done && said.contains(&open), "{words:?}: {said}");
    }
    // A script is warned, but not stopped.
    let removed = four.run(&[&["agent", "remove", "b"][..], &by].concat());
    let said = String::from_utf8(removed.stderr).unwrap();
    assert!(removed.status.success() && said.contains(&open), "{said}");
}

/// Runs a command without the capabilities that let root read every file.
fn without_reading_everything(command: &Command) -> Command {
    let mut bounded = if rustix::process::geteuid().is_root() {
        let mut bounded = Command::new("setpriv");
        bounded.args(["--bounding-set", "-dac_override,-dac_read_search"]);
        bounded.arg(command.get_program());
        bounded
    } else {
        Command::new(command.get_program())
    };
    bounded.args(command.get_args());
    for (name, value) in command.get_envs() {
        bounded.env(name, value.unwrap_or_default());
    }
    bounded.current_dir(command.get_current_dir().unwrap());
    bounded
}

/// `aegis proposal cancel` withdraws the request of a killed gate, and the next gate removes its copies.
#[tokio::test(flavor = "multi_thread")]
async fn a_gate_that_is_killed_leaves_nothing_behind() {
    let four = Four::start().await;
    let (copies, plan) = (four.path("copies"), four.path("plan"));
    fs::create_dir(&copies).unwrap();
    fs::write(&plan, "approved").unwrap();
    let left = || fs::read_dir(&copies).unwrap().count();
    let ask = || {
        let mut command = gate_of(&four, "1", &["--bind", "plan"], &["cat", "plan"]);
        Gate::begin(command.env("TMPDIR", &copies))
    };
    let id = ask().abandon();
    assert_eq!(left(), 1);
    four.ok(&["proposals", "cancel", &id, "--agent", "a", "--key", &four.path("a.pem")]);
    let gate = ask();
    assert_eq!(left(), 1, "a killed gate has left copies, or the copies of the running gate are missing");
    answer(&four, "approve", "b", &gate.id);
    let (code, said) = gate.end();
    assert_eq!((code, left()), (Some(0), 0), "{said}");

    // A program that this user may run but not read can be approved, too.
    let program = four.path("touch");
    fs::copy("/usr/bin/touch", &program).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o111)).unwrap();
    let command = gate_of(&four, "1", &[], &["./touch", "ran"]);
    let gate = Gate::begin(&mut without_reading_everything(&command));
    answer(&four, "approve", "b", &gate.id);
    let (code, said) = gate.end();
    assert_eq!((code, fs::exists(four.path("ran")).unwrap()), (Some(0), true), "{said}");
    assert!(has_line(&said, "these may still change before the command runs: ./touch"), "{said}");
}
