//! A node that changes each field of each answer, one at a time.

use std::collections::{BTreeMap, BTreeSet};
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::support::cluster::bin;
use crate::support::four::Four;
use crate::support::server::serve_all;

/// The words that a liar would rather say.
const OPPOSITES: [(&str, &str); 7] = [
    ("approved", "rejected"),
    ("rejected", "approved"),
    ("refused", "approved"),
    ("pending", "approved"),
    ("for", "against"),
    ("against", "for"),
    ("prod", "staging"),
];

/// What a program has done with the node's answers.
#[derive(Debug)]
pub struct Reaction {
    /// Whether it has said that something is wrong, and gone no further.
    pub has_refused: bool,
    /// What it has shown as proved, or acted on.
    pub proved: Value,
    /// All that it has shown.
    pub text: String,
}

impl Reaction {
    fn doubts(&self) -> BTreeSet<&str> {
        let is_doubt = |line: &&str| line.contains("warning") || line.contains("the node's word");
        self.text.lines().filter(is_doubt).collect()
    }
}

/// Repeats the answers of a real node, and forwards nothing that changes the cluster.
#[derive(Default)]
struct Replay {
    answers: BTreeMap<String, String>,
    refusals: BTreeMap<String, String>,
    /// A path, and the answer in place of the real one.
    lie: Option<(String, String)>,
    sent: Vec<Value>,
}

pub struct LyingNode<'f> {
    four: &'f Four,
    pub url: String,
    replay: Arc<Mutex<Replay>>,
}

fn curl(options: &[&str], node: &str, path: &str) -> String {
    let mut curl = Command::new("curl");
    curl.args(options).args(["--noproxy", "*", &format!("{node}{path}")]);
    String::from_utf8(curl.output().unwrap().stdout).unwrap()
}

/// Returns nothing if the node refuses.
pub fn fetch(node: &str, path: &str) -> String {
    curl(&["-sf", "--retry", "60", "--retry-delay", "1"], node, path)
}

impl<'f> LyingNode<'f> {
    pub fn start(four: &'f Four) -> Self {
        let (replay, node) = (Arc::new(Mutex::new(Replay::default())), four.endpoints()[0].clone());
        let shared = Arc::clone(&replay);
        let url = serve_all(move |method, path, body| {
            let (mut replay, json) = (shared.lock().unwrap(), "content-type: application/json\r\n");
            if method != "GET" {
                replay.sent.push(serde_json::from_str(body).unwrap_or_default());
                let receipt = json!({
                    "vote_id": "vote_1_1", "proposal_id": "prop_99", "status": "voting", "digest": "0".repeat(64),
                    "timestamp": "2027-01-01T00:00:00Z", "created_at": "2027-01-01T00:00:00Z",
                });
                return Some(("201 Created".to_owned(), json, receipt.to_string()));
            }
            let answer = match replay.lie.clone().filter(|(about, _)| about == path) {
                Some((_, lie)) => lie,
                None => replay.answers.entry(path.to_owned()).or_insert_with(|| fetch(&node, path)).clone(),
            };
            if !answer.is_empty() {
                return Some(("200 OK".to_owned(), json, answer));
            }
            let known = replay.refusals.entry(path.to_owned());
            let problem = known.or_insert_with(|| curl(&["-s"], &node, path)).clone();
            let status = &serde_json::from_str::<Value>(&problem).unwrap()["status"];
            Some((format!("{status} Refused"), json, problem))
        });
        Self { four, url, replay }
    }

    /// A lie can make a command wait, so it then gets little time.
    pub fn command(&self, line: &str) -> Command {
        let timeout = if self.replay.lock().unwrap().lie.is_some() { "2" } else { "120" };
        let mut command = Command::new(bin());
        command
            .args(["--timeout", timeout])
            .args(line.split(' '))
            .env("AEGIS_ENDPOINT", &self.url)
            .env("AEGIS_ACCEPT_FEWER_NODES", "true")
            .current_dir(self.four.path("."));
        command
    }

    pub fn run_with_lie(&self, line: &str, lie: Option<(String, String)>) -> Output {
        self.replay.lock().unwrap().lie = lie;
        self.command(line).output().unwrap()
    }

    /// Asserts that the program refuses, warns, or shows and signs the same after each lie.
    pub fn try_all_lies(&self, name: &str, mut program: impl FnMut() -> Reaction) {
        let mut run = |lie| {
            self.replay.lock().unwrap().lie = lie;
            let reaction = program();
            let sent = std::mem::take(&mut self.replay.lock().unwrap().sent);
            (reaction, Vec::from_iter(sent.iter().filter_map(signed)))
        };
        self.replay.lock().unwrap().answers.clear();
        self.replay.lock().unwrap().refusals.clear();
        let (honest, expected) = run(None);
        assert!(!honest.has_refused, "{name}: {honest:?}");
        let mut answers = Vec::from_iter(self.replay.lock().unwrap().answers.clone());
        // The answers about different proposals have the same fields.
        let mut routes = BTreeSet::new();
        answers.retain(|(path, _)| routes.insert(path.replace(char::is_numeric, "")) || path.contains("certificate"));
        let (mut count, mut believed) = (0, Vec::new());
        for (path, answer) in answers {
            for (field, lie) in lies(&answer) {
                let (reaction, signed) = run(Some((path.clone(), lie)));
                let is_marked = !reaction.doubts().is_subset(&honest.doubts());
                let is_same = (&reaction.proved, &signed) == (&honest.proved, &expected);
                if !(is_same || is_marked || reaction.has_refused && signed.is_empty()) {
                    believed.push(format!("{path} {field}: {} {signed:?}", reaction.proved));
                }
                count += 1;
            }
        }
        self.replay.lock().unwrap().lie = None;
        assert!(count > 5, "{name} reads only {count} fields");
        assert!(believed.is_empty(), "{name} should give {} {expected:?}:\n{}", honest.proved, believed.join("\n"));
    }
}

/// Returns what matters of a signed request. The cluster refuses a ballot for another round or cluster, and a request that names
/// other voters or another definition than its signer's. The use of an approval shows in what the program does.
fn signed(body: &Value) -> Option<Value> {
    if body["title"].is_string() {
        assert!(body["content"]["action"].is_object(), "{body}");
        return Some(json!([body["content"]["action"], body["metadata"]["aegis"]["signer"]["name"]]));
    }
    let claims = URL_SAFE_NO_PAD.decode(body["signature"].as_str()?.split('.').nth(1)?).unwrap();
    let claims: Value = serde_json::from_slice(&claims).unwrap();
    claims.get("round")?;
    Some(json!([claims["sub"], claims["proposal"], claims["digest"], claims["choice"]]))
}

/// Returns the copies of an answer in which one field or line is different, each with the place of the change.
fn lies(answer: &str) -> Vec<(String, String)> {
    let Ok(value) = serde_json::from_str::<Value>(answer) else {
        let lines = Vec::from_iter(answer.lines().filter(|line| !line.is_empty()));
        let change = |line: &&str| (line.to_string(), answer.replacen(*line, &misspelt(line), 1));
        return lines.iter().map(change).collect();
    };
    let with = |(place, new): (String, Value)| {
        let mut copy = value.clone();
        *copy.pointer_mut(&place).unwrap() = new;
        (place, copy.to_string())
    };
    changes(String::new(), &value).into_iter().map(with).collect()
}

/// Changes the first character, so that a number stays a number and a digest a digest.
fn misspelt(text: &str) -> String {
    let first = match text.chars().next() {
        Some('1') => '2',
        Some('0'..='9') => '1',
        Some('c') => 'b',
        _ => 'c',
    };
    [first].into_iter().chain(text.chars().skip(1)).collect()
}

/// Returns the place of each field with other values for it.
fn changes(place: String, value: &Value) -> Vec<(String, Value)> {
    let others = match value {
        // A command would call a changed address.
        Value::String(_) if place.ends_with("_address") => Vec::new(),
        Value::Bool(it) => vec![json!(!it)],
        Value::Number(it) => vec![json!(it.as_u64().map_or(0, |it| it + 1))],
        Value::String(it) if it.starts_with("prop_") => {
            let ids = (1..=3).map(|no| json!(format!("prop_{no}")));
            ids.filter(|other| other != value).collect()
        }
        Value::String(it) if it.contains("root") => vec![json!(it.replace("root", "guest"))],
        Value::String(it) => {
            let opposite = OPPOSITES.iter().find(|(word, _)| word == it);
            vec![json!(opposite.map_or_else(|| misspelt(it), |(_, other)| other.to_string()))]
        }
        // All items of a list have the same fields.
        Value::Array(items) if !items.is_empty() => {
            return [changes(format!("{place}/0"), &items[0]), vec![(place, json!(items[1..]))]].concat();
        }
        Value::Object(fields) => {
            let of_field = |(name, field)| changes(format!("{place}/{name}"), field);
            return fields.iter().flat_map(of_field).collect();
        }
        _ => Vec::new(),
    };
    others.into_iter().map(|other| (place.clone(), other)).collect()
}
