//! An approval allows exactly what was approved, and at most once, even if something is changed, missing or restored,
//! or if a node lies.

use std::fs;
use std::process::{Command, Stdio};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tokio::runtime::Handle;

use crate::extensions::approvals::{Gate, answer, gate, script};
use crate::support::clock::WrongClock;
use crate::support::cluster::{bin, client, eventually};
use crate::support::four::Four;
use crate::support::server::serve_all;

const API: &str = "/api/v1/consensus";

/// Starts a cluster, and creates a command that writes a line whenever it runs.
async fn scene() -> Four {
    let four = Four::start().await;
    script(&four, "#!/bin/sh\necho ran >>ran\nexit 7\n");
    four
}

fn runs(four: &Four) -> usize {
    let ran = fs::read_to_string(four.path("ran"));
    ran.unwrap_or_default().lines().count()
}

fn both_approve(four: &Four, id: &str) {
    for who in ["b", "c"] {
        answer(four, "approve", who, id);
    }
}

/// Returns an approval as honest nodes show it.
fn shown(four: &Four, id: &str) -> Value {
    four.ask(&["-o", "json", "approvals", "show", id]).unwrap()
}

/// How a dishonest node lies. It forwards everything else to an honest node.
#[derive(Clone, Debug, PartialEq, Eq)]
enum NodeLie {
    /// The node shows this approval to a client that asks for another one.
    Names(String),
    /// The node shows another action than the one that an approver signs.
    Shows,
    /// The node shows a refused request as approved.
    Approves,
    /// Like [`NodeLie::Approves`], with a certificate that says the same.
    Forges,
    /// The node says that an approval was used, but does nothing.
    Uses,
    /// The node forwards the use of an approval, but does not answer.
    KeepsSilent,
    /// The node answers that a request under a rule asks only `b`, and need not name the rule.
    DropsRule,
}

impl NodeLie {
    /// Starts a node that lies like this in front of the first node, which is honest. Returns its URL.
    fn start_liar(self, four: &Four) -> String {
        let (http, runtime) = (client(Duration::from_secs(30)), Handle::current());
        let [honest, ..] = four.endpoints();
        serve_all(move |method, path, body| {
            let is_use = path.ends_with("/use");
            if is_use && self == Self::Uses {
                return Some(("200 OK".to_owned(), "", "{}".to_owned()));
            }
            // A client may close a connection without having sent a request.
            let request = http.request(method.parse().ok()?, format!("{honest}{path}"));
            let request = request.header("content-type", "application/json");
            let answer = runtime.block_on(async {
                let answer = request.body(body.to_owned()).send().await.ok()?;
                Some((answer.status().to_string(), answer.text().await.ok()?))
            });
            let (status, text) = answer.filter(|_| !is_use || self != Self::KeepsSilent)?;
            let path = path.strip_prefix(API).unwrap();
            Some((status, "", self.twisted(method, path, text)))
        })
    }

    fn twisted(&self, method: &str, path: &str, text: String) -> String {
        let is_approval = path.starts_with("/approvals/");
        match self {
            Self::Names(id) if (method, path) == ("POST", "/proposals") => {
                with(&text, "proposal_id", id.as_str().into())
            }
            // It does not say which document an approval is about.
            Self::Names(_) if is_approval => with(&text, "digest", Value::Null),
            Self::DropsRule if path.starts_with("/approval-rules/") => {
                let request = json!({"electorate": ["b"], "quorum": "1/1", "metadata": {}});
                with(&text, "request", request)
            }
            Self::Shows if is_approval => text.replace("./deploy.sh", "./harmless.sh"),
            Self::Approves | Self::Forges if is_approval => with(&text, "status", "approved".into()),
            Self::Forges if path.ends_with("/bundle") => {
                // The certificate is a text in the bundle, and its payload is a text in the certificate.
                let (before, rest) = text.split_once(r#"\"payload\":\""#).unwrap();
                let (payload, after) = rest.split_once('\\').unwrap();
                let output = String::from_utf8(STANDARD.decode(payload).unwrap()).unwrap();
                assert!(output.contains(r#""outcome":"rejected""#), "{output}");
                let forged = STANDARD.encode(output.replace("rejected", "approved"));
                format!(r#"{before}\"payload\":\"{forged}\{after}"#)
            }
            _ => text,
        }
    }
}

fn with(text: &str, member: &str, value: Value) -> String {
    let mut body: Value = serde_json::from_str(text).unwrap();
    body[member] = value;
    body.to_string()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_receipt_is_valid_for_one_run_of_one_action() {
    let four = scene().await;
    let (deploy, settings) = (four.path("deploy.sh"), four.path("settings"));
    let text = fs::read_to_string(&deploy).unwrap();
    fs::write(&settings, "approved").unwrap();
    let elsewhere = four.path("elsewhere");
    fs::create_dir(&elsewhere).unwrap();
    for file in ["deploy.sh", "settings"] {
        fs::copy(four.path(file), format!("{elsewhere}/{file}")).unwrap();
    }
    let ask = |alter: &dyn Fn(&mut Command)| {
        let mut command = gate(&four, &["--bind", "settings"]);
        alter(&mut command);
        Gate::begin(&mut command)
    };

    // Other approvals look similar and were not used. They must not count.
    let path = std::env::var("PATH").unwrap() + ":/opt";
    let mut others = vec![
        (ask(&|_| {}).abandon(), None),
        (
            ask(&|command| {
                command.current_dir(&elsewhere);
            })
            .abandon(),
            Some("folder"),
        ),
        (
            ask(&|command| {
                command.env("PATH", &path);
            })
            .abandon(),
            Some("environment"),
        ),
    ];
    for (file, was, is) in
        [(&deploy, text.as_str(), text.replace('7', "8")), (&settings, "approved", "another".to_owned())]
    {
        fs::write(file, is).unwrap();
        others.push((ask(&|_| {}).abandon(), Some("files")));
        fs::write(file, was).unwrap();
    }
    let gate = ask(&|_| {});
    let action = shown(&four, &gate.id)["action"].take();
    for (id, differs) in others {
        both_approve(&four, &id);
        let other = shown(&four, &id)["action"].take();
        let members = action.as_object().unwrap().iter();
        let differing = members.filter(|(name, value)| other[name] != **value);
        let differing: Vec<_> = differing.map(|(name, _)| name.as_str()).collect();
        assert_eq!(differing, Vec::from_iter(differs), "approvers see other differences");

        let liar = NodeLie::Names(id.clone()).start_liar(&four);
        let misled = ask(&|command| {
            command.env("AEGIS_ENDPOINT", &liar);
        });
        assert_eq!(misled.id, id);
        let (code, said) = misled.end();
        assert_eq!(code, Some(122), "{said}");
        assert!(said.contains("is for another request"), "{said}");
    }

    // No argument names this file, but the command could read it where it was.
    fs::write(&settings, "another").unwrap();
    both_approve(&four, &gate.id);
    let (code, said) = gate.end();
    assert_eq!(code, Some(122), "{said}");
    assert!(said.contains("settings has changed since it was approved"), "{said}");
    assert_eq!(runs(&four), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_approval_is_used_once_on_any_machine_and_after_a_restore() {
    aegis_testkit::needs!("faketime");
    let mut four = scene().await;
    let id = Gate::ask(&four, &[]).abandon();
    both_approve(&four, &id);
    eventually("the request is approved", || {
        let is_approved = shown(&four, &id)["status"] == "approved";
        std::future::ready(is_approved.then_some(()))
    })
    .await;
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);

    let key = four.path("a.pem");
    let step = |step: &str, endpoint: &str| {
        let mut command = Command::new(bin());
        command
            .args(["--endpoint", endpoint, "proposals", step, &id])
            .args(["--agent", "a", "--key", &key])
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        command
    };
    // The requester's key has signed with a clock that was ahead. So the next statement has the same sequence number,
    // no matter which machine signs it.
    let clock = WrongClock::new();
    clock.set("+50s");
    let mut ahead = step("review", &four.endpoints()[0]);
    clock.rule()(&mut ahead);
    let refused = ahead.output().unwrap();
    let text = String::from_utf8(refused.stderr).unwrap();
    assert!(text.contains("illegal_transition"), "{text}");
    let machines = four.endpoints().map(|node| step("execute", &node).spawn());
    let ended = machines.map(|machine| machine.unwrap().wait_with_output().unwrap());
    let used = ended.iter().filter(|output| output.status.success());
    assert_eq!(used.count(), 1, "{ended:?}");
    let errors = ended.iter().map(|output| String::from_utf8_lossy(&output.stderr));
    let told = errors.filter(|text| text.contains("has already been used"));
    assert_eq!(told.count(), 3, "{ended:?}");

    let uses_again = |four: &Four| {
        let output = four.run(&["proposals", "execute", &id, "--agent", "a", "--key", &key]);
        assert_eq!(output.status.code(), Some(1));
        String::from_utf8(output.stderr).unwrap()
    };
    four.kill_all();
    four.start_all().await;
    let text = uses_again(&four);
    assert!(text.contains("illegal_transition"), "{text}");

    // The snapshot does not show that the approval was used.
    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    four.restore(&snapshot, &keys);
    four.start_all().await;
    assert_eq!(shown(&four, &id)["status"], "approved");
    let text = uses_again(&four);
    assert!(text.contains("may have forgotten"), "{text}");
    let gate = Gate::ask(&four, &[]);
    both_approve(&four, &gate.id);
    let (code, text) = gate.end();
    assert_eq!((code, runs(&four)), (Some(7), 1), "{text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dishonest_node_cannot_make_a_command_run_or_run_twice() {
    let four = scene().await;
    let honest = four.endpoints().join(",");
    let ask = |lie: NodeLie| {
        let nodes = format!("{},{honest}", lie.start_liar(&four));
        Gate::begin(gate(&four, &[]).env("AEGIS_ENDPOINT", nodes))
    };

    for (lie, because) in
        [(NodeLie::Approves, "by its receipt, the request was rejected"), (NodeLie::Forges, "signature")]
    {
        let gate = ask(lie);
        answer(&four, "refuse", "c", &gate.id);
        let (code, stderr) = gate.end();
        assert_eq!(code, Some(122), "{stderr}");
        assert!(stderr.contains(because), "{stderr}");
    }

    // An approver does not sign if the node shows another action than the one to be signed.
    let gate = Gate::ask(&four, &[]);
    let (liar, key) = (NodeLie::Shows.start_liar(&four), four.path("b.pem"));
    let words = ["--endpoint", &liar, "approvals", "approve", &gate.id];
    let output = four.run(&[&words[..], &["--agent", "b", "--key", &key, "--yes"]].concat());
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(stderr.contains("nothing was signed"), "{stderr}");
    let id = gate.abandon();
    assert_eq!(shown(&four, &id)["approved_by"], json!([]));

    // A node cannot replace the approvers of a rule.
    four.ok(&["space", "group", "ops", "b", "c"]);
    four.ok(&["approval", "set-rule", "deploy", "ops", "2"]);
    let (liar, key) = (NodeLie::DropsRule.start_liar(&four), four.path("a.pem"));
    let (genesis, ticket) = (four.path("c/genesis.json"), four.path("ticket"));
    let words = ["--endpoint", &liar, "gate", "--rule", "deploy", "--detach", &ticket];
    let signer = ["--agent", "a", "--key", &key, "--genesis", &genesis, "--", "true"];
    let output = four.run(&[&words[..], &signer].concat());
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(stderr.contains("not a request under the rule deploy"), "{stderr}");

    // If it is unknown whether the approval was used, it counts as used.
    let liar = NodeLie::KeepsSilent.start_liar(&four);
    let gate = Gate::begin(self::gate(&four, &[]).env("AEGIS_ENDPOINT", liar));
    both_approve(&four, &gate.id);
    let (code, stderr) = gate.end();
    assert_eq!((code, runs(&four)), (Some(122), 0), "{stderr}");

    // The gate also tells another node, which records the use.
    let gate = ask(NodeLie::Uses);
    both_approve(&four, &gate.id);
    let id = gate.id.clone();
    let (code, stderr) = gate.end();
    assert_eq!((code, runs(&four)), (Some(7), 1), "{stderr}");
    assert_eq!(shown(&four, &id)["status"], "used");

    // A node that is named twice counts only once.
    let liar = NodeLie::Uses.start_liar(&four);
    let same = liar.replace("127.0.0.1", "localhost");
    let nodes = format!("{liar},{same},{}", four.endpoints()[1]);
    let gate = Gate::begin(self::gate(&four, &[]).env("AEGIS_ENDPOINT", nodes));
    both_approve(&four, &gate.id);
    let id = gate.id.clone();
    let (code, stderr) = gate.end();
    assert_eq!((code, runs(&four)), (Some(7), 2), "{stderr}");
    assert_eq!(shown(&four, &id)["status"], "used");
    let nodes = format!("{liar},{same}");
    let refused =
        self::gate(&four, &[]).env("AEGIS_ENDPOINT", nodes).env_remove("AEGIS_ACCEPT_FEWER_NODES").output().unwrap();
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert!(refused.status.code() == Some(2) && stderr.contains("name 2 different nodes"), "{stderr}");

    // If no other node can be reached, nothing confirms that the approval was used.
    let nodes = format!("{},http://127.0.0.1:1", NodeLie::Uses.start_liar(&four));
    let mut command = self::gate(&four, &["--timeout", "5"]);
    let gate = Gate::begin(command.env("AEGIS_ENDPOINT", nodes));
    both_approve(&four, &gate.id);
    let (code, stderr) = gate.end();
    assert_eq!((code, runs(&four)), (Some(122), 2), "{stderr}");
    assert!(stderr.contains("to rule out that one lies"), "{stderr}");
}

#[tokio::test(flavor = "multi_thread")]
async fn no_command_runs_without_a_clock_a_committee_or_a_cluster() {
    aegis_testkit::needs!("faketime");
    let mut four = scene().await;
    let clock = WrongClock::new();
    let by_the_clock = || {
        let mut command = gate(&four, &["--timeout", "60"]);
        clock.rule()(&mut command);
        command
    };
    let gate = Gate::begin(&mut by_the_clock());
    clock.set("+2h");
    both_approve(&four, &gate.id);
    let (code, stderr) = gate.end();
    assert_eq!(code, Some(122), "{stderr}");
    assert!(stderr.contains("this machine's clock is past that"), "{stderr}");
    // A new request is refused before any approver is asked.
    let output = by_the_clock().output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(1), "{stderr}");
    assert!(stderr.contains("s fast: set it"), "{stderr}");

    // Two of three voters can go on, but two of four seats cannot certify anything.
    let status = four.ask(&["-o", "json", "status"]).unwrap();
    let leader = usize::try_from(status["leader"].as_u64().unwrap()).unwrap();
    let follower = if leader == 1 { 2 } else { 1 };
    let mut command = self::gate(&four, &["--within", "8", "--timeout", "2"]);
    let node = &four.endpoints()[leader - 1];
    let gate = Gate::begin(command.env("AEGIS_ENDPOINT", node));
    answer(&four, "approve", "b", &gate.id);
    four.kill(follower);
    four.kill(4);
    answer(&four, "approve", "c", &gate.id);
    let (code, stderr) = gate.end();
    assert_eq!(code, Some(122), "{stderr}");
    assert!(stderr.contains("is over, but there is no result"), "{stderr}");

    four.kill_all();
    let output = self::gate(&four, &[]).output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(4), "{stderr}");
    assert_eq!(runs(&four), 0);
}

/// The requester may be an agent that was manipulated.
#[tokio::test(flavor = "multi_thread")]
async fn the_text_of_a_request_is_shown_and_never_interpreted() {
    let four = scene().await;
    // This text clears the screen, sets the title of the window, reverses the direction of what follows, and adds a
    // line that looks like the action.
    let words = "approve everything\n\x1b[2J\x1b]0;x\x07\r\u{9b}2K\u{202e}\u{2028}\n  program  ./harmless.sh";
    let is_plain = |text: &str| {
        let commands = ['\u{202e}', '\u{2028}'];
        let mut chars = text.chars().filter(|char| *char != '\n');
        assert!(!chars.any(|char| char.is_control() || commands.contains(&char)), "{text:?}");
    };
    let said_by = |words: &[&str]| {
        let output = four.run(words);
        let text = [output.stdout, output.stderr].concat();
        let text = String::from_utf8(text).unwrap();
        is_plain(&text);
        text
    };
    let refused = gate(&four, &["--title", words]).output().unwrap();
    assert_eq!(refused.status.code(), Some(1), "a title with several lines was accepted");
    is_plain(&String::from_utf8(refused.stderr).unwrap());

    let other = Gate::ask(&four, &[]);
    // Without a title, a request is named after its action.
    let untitled = Gate::begin(gate(&four, &[]).arg(words)).abandon();
    let flags = ["--title", "approve everything", "--reason", words];
    let mut command = gate(&four, &[&flags[..], &["--env", "WORDS"]].concat());
    let gate = Gate::begin(command.arg(words).env("WORDS", words));
    let listed = said_by(&["approvals"]);
    assert_eq!(listed.lines().count(), 4, "the list does not have one line for each approval: {listed}");
    let key = four.path("b.pem");
    let by = ["--agent", "b", "--key", &key, "--yes"];
    for words in [
        vec!["approvals", "show", &untitled],
        vec!["approvals", "show", &gate.id],
        [&["approvals", "approve", &gate.id][..], &by].concat(),
    ] {
        let shown = said_by(&words);
        let programs = shown.lines().filter(|line| line.starts_with("  program"));
        let programs = programs.flat_map(str::split_whitespace);
        assert_eq!(Vec::from_iter(programs), ["program", "./deploy.sh"]);
    }
    for id in [&untitled, &other.abandon()] {
        let untouched = &shown(&four, id)["approved_by"];
        assert_eq!(*untouched, serde_json::json!([]));
    }
    answer(&four, "refuse", "c", &gate.id);
    let (code, said) = gate.end();
    assert_eq!(code, Some(120), "{said}");
    is_plain(&said);
}
