//! A node changes each field of each answer, one at a time. A command must then fail, warn, or show and sign the same.

use std::collections::{BTreeMap, BTreeSet};
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::cluster::bin;
use crate::four::Four;
use crate::seal::{aegis, assert_fails, printed};
use crate::server::serve_all;

/// The lines of a request that must come from its signed text.
const PROVED_LINES: [&str; 6] = [
    "Logs",
    "signs an SSH",
    "logs in as",
    "with the key",
    "valid for",
    "permits",
];

/// Repeats the answers of a real node, and forwards nothing that changes the cluster.
#[derive(Default)]
struct Replay {
    answers: BTreeMap<String, String>,
    /// A path, and the answer in place of the real one.
    lie: Option<(String, String)>,
    sent: Vec<Value>,
}

struct LyingNode<'f> {
    four: &'f Four,
    url: String,
    replay: Arc<Mutex<Replay>>,
}

fn fetch(node: &str, path: &str) -> String {
    let mut curl = Command::new("curl");
    curl.args([
        "-sf",
        "--retry",
        "60",
        "--retry-delay",
        "1",
        "--noproxy",
        "*",
        &format!("{node}{path}"),
    ]);
    String::from_utf8(curl.output().unwrap().stdout).unwrap()
}

impl<'f> LyingNode<'f> {
    fn start(four: &'f Four) -> Self {
        let (replay, node) = (
            Arc::new(Mutex::new(Replay::default())),
            four.endpoints()[0].clone(),
        );
        let shared = Arc::clone(&replay);
        let url = serve_all(move |method, path, body| {
            let (mut replay, json) = (shared.lock().unwrap(), "content-type: application/json\r\n");
            if method != "GET" {
                replay.sent.push(serde_json::from_str(body).unwrap());
                let receipt = json!({
                    "vote_id": "vote_1_1", "proposal_id": "prop_99", "status": "voting", "digest": "0".repeat(64),
                    "timestamp": "2027-01-01T00:00:00Z", "created_at": "2027-01-01T00:00:00Z",
                });
                return Some(("201 Created", json, receipt.to_string()));
            }
            let answer = match replay.lie.clone().filter(|(about, _)| about == path) {
                Some((_, lie)) => lie,
                None => replay
                    .answers
                    .entry(path.to_owned())
                    .or_insert_with(|| fetch(&node, path))
                    .clone(),
            };
            Some(match answer.is_empty() {
                true => (
                    "404 Not Found",
                    json,
                    json!({"status": 404, "code": "not_found"}).to_string(),
                ),
                false => ("200 OK", json, answer),
            })
        });
        Self { four, url, replay }
    }

    fn run(&self, line: &str, lie: Option<(String, String)>) -> (Output, Vec<Value>) {
        self.replay.lock().unwrap().lie = lie;
        let mut command = Command::new(bin());
        command
            .args(["--timeout", "120"])
            .args(line.split(' '))
            .env("AEGIS_ENDPOINT", &self.url);
        let output = command.current_dir(self.four.path(".")).output().unwrap();
        (
            output,
            std::mem::take(&mut self.replay.lock().unwrap().sent),
        )
    }

    /// Returns the number of lies that were tried.
    fn try_all_lies(&self, line: &str) -> usize {
        self.replay.lock().unwrap().answers.clear();
        let (honest, sent) = self.run(line, None);
        assert!(honest.status.success(), "{line}: {honest:?}");
        let expected = proved(line, &honest, &sent);
        let answers = self.replay.lock().unwrap().answers.clone();
        let mut count = 0;
        for (path, answer) in answers {
            for lie in changes(&serde_json::from_str(&answer).unwrap_or_default()) {
                let (output, sent) = self.run(line, Some((path.clone(), lie.to_string())));
                let has_failed = output
                    .status
                    .code()
                    .is_some_and(|code| (1..=5).contains(&code))
                    && sent.is_empty();
                let is_marked = !doubts(&output).is_subset(&doubts(&honest));
                let is_same = output.status.success() && proved(line, &output, &sent) == expected;
                assert!(
                    has_failed || is_marked || is_same,
                    "{line}\n{path}: {lie}\n{output:?}\n{sent:?}\n{expected}"
                );
                count += 1;
            }
        }
        count
    }
}

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned()
}

fn doubts(output: &Output) -> BTreeSet<String> {
    let is_doubt = |line: &&str| line.contains("warning") || line.contains("the node's word");
    text(output)
        .lines()
        .filter(is_doubt)
        .map(str::to_owned)
        .collect()
}

/// Returns what a command has shown as proved, and what it has signed. The cluster refuses a ballot for another round or
/// cluster, and a request that names other voters or another definition than its signer's.
fn proved(line: &str, output: &Output, sent: &[Value]) -> Value {
    let text = text(output);
    let lines = Vec::from_iter(
        text.lines()
            .filter(|line| PROVED_LINES.iter().any(|it| line.contains(it))),
    );
    let signed = sent.iter().map(|body| {
        match body["signature"]
            .as_str()
            .filter(|_| body["title"].is_null())
        {
            Some(ballot) => {
                let claims: Value = serde_json::from_slice(
                    &URL_SAFE_NO_PAD
                        .decode(ballot.split('.').nth(1).unwrap())
                        .unwrap(),
                )
                .unwrap();
                json!([
                    claims["sub"],
                    claims["proposal"],
                    claims["digest"],
                    claims["choice"]
                ])
            }
            None => {
                assert!(body["content"]["action"].is_object(), "{body}");
                json!([
                    body["content"]["action"],
                    body["metadata"]["aegis"]["signer"]["name"]
                ])
            }
        }
    });
    let key = line
        .starts_with("signer key")
        .then(|| String::from_utf8_lossy(&output.stdout));
    json!({"lines": lines, "signed": Vec::from_iter(signed), "key": key})
}

/// Returns the copies of a value in which one field is different.
fn changes(value: &Value) -> Vec<Value> {
    let with = |place: &dyn Fn(&mut Value) -> &mut Value, inner| {
        let mut copy = value.clone();
        *place(&mut copy) = inner;
        copy
    };
    match value {
        Value::Null => Vec::new(),
        Value::Bool(it) => vec![json!(!it)],
        Value::Number(it) => vec![json!(it.as_u64().map_or(0, |it| it + 1))],
        Value::String(it) if it.starts_with("prop_") => (1..=3)
            .map(|no| json!(format!("prop_{no}")))
            .filter(|other| other != value)
            .collect(),
        Value::String(it) if it.contains("root") => vec![json!(it.replace("root", "guest"))],
        Value::String(it) if it == "prod" => vec![json!("staging")],
        Value::String(it) => {
            let rest: String = it.chars().skip(1).collect();
            vec![json!(format!(
                "{}{rest}",
                if it.starts_with('c') { 'b' } else { 'c' }
            ))]
        }
        // All items of a list have the same fields.
        Value::Array(items) => items.first().map_or_else(Vec::new, |first| {
            let changed = changes(first)
                .into_iter()
                .map(|item| with(&|copy| &mut copy[0], item));
            changed.chain([json!(items[1..])]).collect()
        }),
        Value::Object(fields) => {
            let of_field = |(name, field): (&String, _)| {
                Vec::from_iter(
                    changes(field)
                        .into_iter()
                        .map(|it| with(&|copy| &mut copy[name], it)),
                )
            };
            fields.iter().flat_map(of_field).collect()
        }
    }
}

pub(super) fn no_changed_field_goes_unnoticed(four: &Four, request: &str) {
    let (node, key) = (
        LyingNode::start(four),
        "signer key prod --genesis c/genesis.json",
    );
    let right_key = printed(aegis(four, key));
    for line in [
        &format!("vote {request} for --agent b --key b.pem"),
        &format!("approvals approve {request} --yes --agent b --key b.pem"),
        &format!("approvals show {request}"),
        &format!("proposals show {request}"),
        "seal prod id.pub --login root --detach --agent a --key a.pem",
        "signer change prod --need 3 --agent a --key a.pem",
        key,
    ] {
        assert!(node.try_all_lies(line) > 20, "{line}");
    }

    let (output, _) = node.run(key, None);
    assert!(
        text(&output).contains("only 1 of the 2 necessary nodes"),
        "{output:?}"
    );
    assert_eq!(printed(output), right_key);
    let path = "/api/v1/consensus/signers/prod";
    let other = fetch(&four.endpoints()[0], &path.replace("prod", "staging"));
    let mut earlier: Value = serde_json::from_str(&fetch(&four.endpoints()[0], path)).unwrap();
    earlier["defined_by"] = earlier["created_by"].clone();
    let with_honest_node = format!("{key} --endpoint {},{}", node.url, four.endpoints()[1]);
    let (output, _) = node.run(
        &with_honest_node,
        Some((path.to_owned(), earlier.to_string())),
    );
    assert_fails(&output, 5, "the nodes name different keys or definitions");
    for line in [key, "seal prod id.pub --login root --detach"] {
        assert_fails(
            &node.run(line, Some((path.to_owned(), other.clone()))).0,
            5,
            "has not defined the signer prod",
        );
    }
}
