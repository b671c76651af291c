//! Uses drafts, comments and shared state through the command line, both clients and MCP.

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::extensions::examples::Dev;
use crate::support::cluster::bin;
use crate::support::files::project;

/// The expected output of `drafts.py` and `drafts.mjs`.
const TOLD: &str = "\
a member edits: 403
merged: Order 🍵 for three.
supporters: demo-2 kept: First comments: 0
proposed: Order 🍵 for three. Tea Café 7200
submitted once: true
thread: When?
shared: 3 ben 20
";

/// A member of a private space, who has a key and no token.
struct Coauthor<'a> {
    dev: &'a Dev,
    id: String,
    key: String,
}

impl<'a> Coauthor<'a> {
    fn register(dev: &'a Dev, name: &str) -> Self {
        let key = format!("{}/{name}.pem", dev.text("dir"));
        dev.aegis(&["keygen", &key]);
        let keys = ["--key", &key, "--registrar-key", dev.text("registrar_key")];
        let words = ["-o", "json", "--space", "board", "agent", "register", name];
        let agent: Value = serde_json::from_str(&dev.aegis(&[&words[..], &keys].concat())).unwrap();
        let id = agent["agent_id"].as_str().unwrap().to_owned();
        Self { dev, id, key }
    }

    fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command.args(words).env_remove("VISUAL").envs([
            ("AEGIS_ENDPOINT", self.dev.text("endpoint")),
            ("AEGIS_AGENT", &self.id),
            ("AEGIS_KEY_FILE", &self.key),
            ("TMPDIR", self.dev.text("dir")),
        ]);
        command
    }

    fn ok(&self, words: &[&str]) -> String {
        output_of(&mut self.command(words)).trim_end().to_owned()
    }

    fn refused(&self, words: &[&str]) -> String {
        complaint_of(&mut self.command(words))
    }
}

fn output_of(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let complaints = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command:?}: {complaints}");
    String::from_utf8(output.stdout).unwrap()
}

fn complaint_of(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let is_refusal = matches!(output.status.code(), Some(1 | 3));
    assert!(is_refusal, "{command:?}: {output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}

fn write_together(ada: &Coauthor, ben: &Coauthor) -> String {
    let id = &ada.ok(&["draft", "create", "--title", "Benches", "--text", "Buy two benches."]);
    assert_has(&ben.refused(&["draft", "edit", id]), &["aegis draft suggest"]);
    let suggestion = ben.ok(&["draft", "suggest", id, "--old", "two", "--new", "three"]);
    ben.ok(&["draft", "comment", id, "Oak?\x1b[2J", "--on", "benches"]);
    ben.ok(&["draft", "support", id]);
    let shown = ada.ok(&["draft", "show", id]);
    assert_has(&shown, &["- two\n    + three", "> benches\n    Oak?\u{fffd}[2J"]);
    assert_has(&ada.ok(&["draft", "editors", id, "--add", "ben"]), &[&ben.id]);
    ben.ok(&["draft", "keep", id, "--name", "First"]);

    // The suggestion is accepted while the editor is open.
    let editor = format!("{} draft accept {id} {suggestion} && sed -i s/Buy/Rent/", bin());
    let merged = output_of(ben.command(&["draft", "edit", id]).env("EDITOR", editor));
    assert_has(&merged, &["merged with the edits of others"]);
    assert_has(&ada.ok(&["draft", "show", id]), &["Rent three benches."]);
    assert_has(&ada.ok(&["draft", "show", id, "--kept"]), &["First", "Buy two benches."]);

    let (too_long, latin_1) = ("seq 100000 110000 >", r"printf 'Caf\351' >");
    for editor in [too_long, latin_1] {
        let complaint = complaint_of(ben.command(&["draft", "edit", id]).env("EDITOR", editor));
        let rescued = complaint.split("your text is in ").nth(1).unwrap();
        assert!(Path::new(rescued.lines().next().unwrap()).exists(), "{complaint}");
    }

    let export = format!("{}/export.json", ada.dev.text("dir"));
    std::fs::write(&export, ada.ok(&["draft", "export", id])).unwrap();
    let copy = &ada.ok(&["draft", "import", &export]);
    assert_has(&ben.ok(&["draft", "list"]), &[id, copy]);
    assert_eq!(ada.ok(&["draft", "export", copy]), ada.ok(&["draft", "export", id]));
    assert_has(&ada.refused(&["draft", "delete", copy]), &["--yes"]);
    ada.ok(&["draft", "delete", copy, "--yes"]);
    assert_has(&ben.refused(&["draft", "show", copy]), &["deleted"]);
    id.clone()
}

fn submit_and_ask(ada: &Coauthor, ben: &Coauthor, id: &str) {
    let options = "Oak 1 500 €\nPine: 400";
    ben.ok(&["draft", "edit", id, "--field", "options", "--new", options]);
    ben.ok(&["draft", "set", id, "--method", "budget", "--period", "2h"]);
    assert_has(&ben.refused(&["draft", "submit", id]), &["only the owner"]);
    let submit = ["draft", "submit", id, "--open", "--budget", "2000"];
    assert_has(&ada.refused(&submit), &["Rent three benches.", "--yes"]);
    // A refusal by the ledger does not block the next attempt.
    ada.refused(&[&submit[..], &["--yes", "--electorate", "nobody"]].concat());
    let receipt = ada.ok(&[&submit[..], &["--yes"]].concat());
    let proposal = receipt.split(' ').next().unwrap();
    assert_has(&ada.refused(&submit), &["already submitted as", proposal]);

    let read = ada.dev.aegis(&["-o", "json", "proposals", "show", proposal]);
    let origin = json!({"editors": [ada.id, ben.id], "id": id}).to_string();
    assert_has(&read, &[&origin, r#"["Oak","Pine"]"#, "1500"]);

    let question = ben.ok(&["proposal", "comment", proposal, "Who oils them?"]);
    ada.ok(&["proposal", "comment", proposal, "I do.", "--reply-to", &question]);
    ben.ok(&["proposal", "comment", proposal, "--delete", &question]);
    let thread = ben.ok(&["proposal", "comment", proposal]);
    assert_has(&thread, &["not signed", "I do.", &ben.id]);
    assert!(!thread.contains("oils"), "{thread}");
}

fn share_state(ada: &Coauthor, ben: &Coauthor) {
    ada.ok(&["shared", "add", "requests", "1", "--type", "g-counter"]);
    assert_eq!(ben.ok(&["shared", "add", "requests", "2"]), "3");
    assert_has(&ben.refused(&["shared", "add", "requests", "-1"]), &["pn_counter"]);
    ada.ok(&["shared", "create", "online", "--type", "or_set"]);
    ada.ok(&["shared", "add", "online", "7"]);
    assert_eq!(ben.ok(&["shared", "add", "online", "ben"]), "7\nben");
    assert_eq!(ben.ok(&["shared", "remove", "online", "7"]), "ben");
    ada.ok(&["shared", "set", "limits", r#"{"batch": 20}"#]);
    assert_eq!(ben.ok(&["shared", "show", "limits"]), r#"{"batch":20}"#);
    ada.ok(&["shared", "delete", "limits"]);
    assert_eq!(ben.ok(&["shared", "list"]).lines().count(), 3);
}

fn submit_with_a_token(ben: &Coauthor) {
    let token = format!("{}/ben.token", ben.dev.text("dir"));
    ben.dev.aegis(&["token", "create", "--agent", &ben.id, "--out", &token]);
    let run = |words: &[&str]| {
        let mut command = ben.command(words);
        command.env_remove("AEGIS_AGENT").env_remove("AEGIS_KEY_FILE");
        output_of(command.args(["--token-file", &token, "--space", "board"]))
    };
    let id = run(&["draft", "create", "--title", "Hedges", "--editor", "ada"]);
    let receipt = run(&["draft", "submit", id.trim(), "--open", "--hide-results", "--yes"]);
    let thread = run(&["proposal", "comment", receipt.split(' ').next().unwrap()]);
    assert_has(&thread, &["Nobody can comment during a hidden or secret vote."]);
}

#[test]
fn people_programs_and_models_write_proposals_together() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let dev = Dev::start();
    dev.aegis(&["space", "create", "board"]);
    let [ada, ben] = ["ada", "ben"].map(|name| Coauthor::register(&dev, name));
    let id = write_together(&ada, &ben);
    submit_and_ask(&ada, &ben, &id);
    submit_with_a_token(&ben);
    share_state(&ada, &ben);

    let place = [dev.text("endpoint"), dev.text("dir")];
    let program = |name| project("tests/clients").join(name);
    // Only the system's own Python finds the packages of the distribution.
    let mut python = Command::new("/usr/bin/python3");
    python.args(["-B", "-X", "utf8"]).arg(program("drafts.py"));
    assert_eq!(output_of(python.args(place)), TOLD);
    let node = || Command::new("node");
    assert_eq!(output_of(node().arg(program("drafts.mjs")).args(place)), TOLD);
    output_of(node().arg(program("draft-tools.mjs")).arg(bin()).args(place));
}
