//! People sign what they see, and a decision does what it says.

mod changed_fields;
mod changed_fields_of_servers;
pub mod lying_node;

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

use crate::extensions::approvals::has_line;
use crate::extensions::mirrors::process::MirrorProcess;
use crate::extensions::seal::{aegis, approve, assert_fails, command, define, printed};
use crate::support::cluster::{bin, eventually};
use crate::support::four::Four;

const AS_A: &str = "--agent a --key a.pem";

/// Returns the standard error of a process that must succeed.
#[track_caller]
fn told(output: Output) -> String {
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

/// Runs a shell's line at a terminal, where somebody answers no. Returns whether it succeeded, and its output.
fn at_terminal(four: &Four, line: &str) -> (bool, String) {
    let mut terminal = Command::new("script")
        .args(["--quiet", "--return", "--command", &line.replace("aegis", bin()), "/dev/null"])
        .current_dir(four.path("."))
        .env("SHELL", "/bin/sh")
        .env("AEGIS_ENDPOINT", four.endpoints().join(","))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut input = terminal.stdin.take().unwrap();
    input.write_all(b"n\n").unwrap();
    let output = terminal.wait_with_output().unwrap();
    (output.status.success(), String::from_utf8(output.stdout).unwrap())
}

fn a_voter_sees_the_effect_and_only_a_person_is_asked(four: &Four, request: &str) {
    let vote = format!("aegis vote {request} for --agent b --key b.pem");
    let (has_voted, said) = at_terminal(four, &format!("exec {vote}"));
    assert!(!has_voted && has_line(&said, "logs in as root") && said.contains("Vote for this?"), "{said}");
    for line in [format!("{vote}; exit $?"), format!("exec {vote} --yes")] {
        let (has_voted, said) = at_terminal(four, &line);
        assert!(has_voted && has_line(&said, "logs in as root") && !said.contains('?'), "{said}");
    }
    let shown = four.ok(&["proposals", "show", request]);
    assert!(shown.contains("aegis approval approve") && !shown.contains("not signed"), "{shown}");

    let gate = format!("exec aegis gate --detach t --need 1 --of b {AS_A} -- echo postgres://app:hunter2@db/app");
    let (has_asked, said) = at_terminal(four, &gate);
    assert!(!has_asked && said.contains("with --env instead") && !Path::new(&four.path("t")).exists(), "{said}");
}

fn a_request_with_a_token_is_not_signed_by_its_requester(four: &Four) {
    let document = r#"{"title":"Pay","description":"","type":"approval","electorate":["b"],"quorum":1,"open":true,
        "content":{"requester":"a","action":{"wei":25000000000000000001},"run_sha256":"RUN"}}"#;
    fs::write(four.path("request.json"), document.replace("RUN", &"0".repeat(64))).unwrap();
    printed(aegis(four, "token create --agent a --out a.token"));
    for (who, is_signed) in [("--token-file a.token", false), (AS_A, true)] {
        let id = printed(aegis(four, &format!("propose -q --file request.json {who}")));
        let shown = four.ok(&["approvals", "show", &id]);
        assert!(shown.contains("25000000000000000001") && shown.contains("not signed by a") != is_signed, "{shown}");
        printed(aegis(four, &format!("approvals approve {id} --yes --agent b --key b.pem")));
        for (option, is_proved) in [("", false), (" --author-signature", is_signed)] {
            fs::write(four.path("bundle"), printed(aegis(four, &format!("proposals bundle {id} --wait{option}"))))
                .unwrap();
            let report = printed(aegis(four, "verify --bundle bundle --genesis c/genesis.json"));
            assert_eq!(report.contains("a has signed the document"), is_proved, "{report}");
            assert_eq!(report.contains("no signature in this bundle proves"), !is_proved, "{report}");
        }
    }
}

fn a_change_of_a_signer_is_compared_with_its_present_definition(four: &Four) {
    let id = printed(aegis(four, "signer change prod --need 1 --title Tidy"));
    for output in [aegis(four, &format!("approvals show {id}")), aegis(four, &format!("proposals show {id}"))] {
        let shown = printed(output);
        assert!(shown.contains("; was 2 of") && !shown.contains("is gone"), "{shown}");
    }
}

fn a_policy_changes_or_its_author_is_told(four: &Four) {
    let mut policy = four.ask(&["-o", "json", "policy", "show", "standard"]).unwrap();
    (policy["version"], policy["threshold"]) = (json!(2), json!("2/3"));
    let propose = |content: &Value| {
        four.run(&["propose", "--title", "T", "--type", "policy_update", "--content", &content.to_string()])
    };
    assert_fails(&propose(&policy), 2, r#"{"policy": ...}"#);
    assert_eq!(told(propose(&json!({"policy": policy}))), "");
    assert!(told(propose(&json!({"threshold": "2/3"}))).contains("changes nothing in Aegis"));
}

fn a_command_changes_the_named_space_or_says_that_it_does_not(four: &Four) {
    printed(aegis(four, "space create board"));
    for line in [
        "policy set-tiers spending content.amount --over 1000=significant",
        "approval allow-any-approvers",
        "agent reset-reputations",
        "agent rename a Ann",
        "propose --title T --agent a --key a.pem",
    ] {
        assert_fails(&aegis(four, &format!("--space board {line}")), 2, "--space names board");
        let warning = told(command(four, line).env("AEGIS_SPACE", "board").output().unwrap());
        assert!(warning.contains("AEGIS_SPACE names board"), "{line}: {warning}");
    }
    assert_fails(&aegis(four, "--space nosuch policy delete-tiers spending"), 2, "the space default");
    told(command(four, "policy delete-tiers spending").env("AEGIS_SPACE", "nosuch").output().unwrap());
    for (line, option) in [("--space board committee status", "--space"), ("-o json completions bash", "-o json")] {
        assert!(told(aegis(four, line)).contains(&format!("{option} has no effect")), "{line}");
    }
}

/// The mirror also meets an approval that was cancelled after it was certified.
async fn a_removed_member_does_not_vote_through_her_delegate(four: &Four) {
    let approval = printed(aegis(four, &format!("signer request prod id.pub --login guest --detach {AS_A}")));
    approve(four, &approval);
    printed(aegis(four, &format!("proposals certificate {approval} --wait")));
    printed(aegis(four, &format!("proposals cancel {approval} {AS_A}")));

    printed(aegis(four, "delegation create a --agent b --key b.pem"));
    let id = printed(aegis(four, "propose -q --open --title Benches"));
    assert!(told(aegis(four, "agent remove b")).contains("Benches"));
    printed(aegis(four, &format!("vote {id} for {AS_A}")));
    printed(aegis(four, &format!("vote {id} against --agent c --key c.pem")));
    fs::write(four.path("bundle"), printed(aegis(four, &format!("proposals bundle {id} --wait")))).unwrap();
    let report = printed(aegis(four, "verify --bundle bundle --genesis c/genesis.json"));
    assert!(report.contains("rejected") && report.contains("departures"), "{report}");

    let mirror = MirrorProcess::new(Path::new(&four.path("c/genesis.json")), &four.endpoints());
    let closings = four.ask(&["-o", "json", "committee", "status"]).unwrap()["certified_through"].clone();
    let status = eventually("the mirror has every closing", async || {
        let status: Value = serde_json::from_slice(&mirror.once(&["-o", "json"]).stdout).ok()?;
        (status["listed_through"] == closings).then_some(status)
    })
    .await;
    assert_eq!((&status["closings"]["recounted"], &status["alarms"]), (&closings, &json!([])), "{status}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_sign_what_they_see_and_decisions_do_what_they_say() {
    aegis_testkit::needs!("curl", "ssh");
    let four = Four::start().await;
    printed(aegis(&four, "signer allow"));
    define(&four, "create", "prod", "--kind ssh --need 2 --of a,b,c --logins guest,root").await;
    define(&four, "create", "staging", "--kind ssh --need 2 --of a,b,c --logins guest,root").await;
    define(&four, "change", "prod", "--longest 8h").await;
    let mut keygen = Command::new("ssh-keygen");
    printed(keygen.args(["-q", "-N", "", "-t", "ed25519", "-f", &four.path("id")]).output().unwrap());
    let request =
        printed(aegis(&four, &format!("signer request prod id.pub --login root --title Logs --detach {AS_A}")));

    changed_fields::of_requests_to_signers(&four, &request);
    a_voter_sees_the_effect_and_only_a_person_is_asked(&four, &request);
    a_request_with_a_token_is_not_signed_by_its_requester(&four);
    a_change_of_a_signer_is_compared_with_its_present_definition(&four);
    a_policy_changes_or_its_author_is_told(&four);
    a_command_changes_the_named_space_or_says_that_it_does_not(&four);
    a_removed_member_does_not_vote_through_her_delegate(&four).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_command_with_a_genesis_document_believes_a_changed_field() {
    aegis_testkit::needs!("curl", "ssh");
    let four = Four::start().await;
    for command in ["signer allow", "policy allow-secret-votes"] {
        printed(aegis(&four, command));
    }
    let (decided, _) = four.decide("Roof");
    eventually("a checkpoint covers the decision", async || {
        aegis(&four, "audit checkpoint").status.success().then_some(())
    })
    .await;
    changed_fields::of_a_mirror(&four);
    changed_fields::of_checkpoints(&four);
    changed_fields::of_a_gate(&four);

    for (agent, kind) in [("model", "llm"), ("d", "human")] {
        printed(aegis(&four, &format!("keygen {agent}.pem")));
        let key = format!("--key {agent}.pem --registrar-key c/operator/registrar.pem");
        printed(aegis(&four, &format!("agent register {agent} --type {kind} {key}")));
    }
    changed_fields_of_servers::of_a_model(&four, &decided);
    define(&four, "create", "prod", "--kind ssh --need 2 --of a,b,c --logins guest,root").await;
    printed(
        Command::new("ssh-keygen").args(["-q", "-N", "", "-t", "ed25519", "-f", &four.path("id")]).output().unwrap(),
    );
    let request =
        printed(aegis(&four, &format!("signer request prod id.pub --login root --title Logs --detach {AS_A}")));
    changed_fields_of_servers::of_pages(&four, &request, &decided);
    let secret = eventually("a joint key is ready", async || {
        let output = aegis(&four, "propose -q --open --secret --title Chair");
        output.status.success().then(|| printed(output))
    });
    changed_fields::of_a_secret_vote(&four, &secret.await);
}
