//! Signers know what they sign: if a node shows one thing and asks for a signature of another, the
//! command line and all examples refuse to sign.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};

use aegis_crypto::{Digest, SecretKey};
use aegis_ledger::{OptionTerms, Terms};
use serde_json::{Value, json};

use crate::support::cluster::bin;
use crate::support::files::project;

/// What a node says about `prop_1`, by the last part of the path.
type AnswersByPath = BTreeMap<&'static str, Value>;

fn terms() -> Terms {
    Terms {
        policy: r#"{"name":"standard","threshold":"1/2"}"#.to_owned(),
        method: "plurality".to_owned(),
        threshold: "1/2".to_owned(),
        power: "equal".to_owned(),
        max_rounds: 1,
        critical: true,
        options: ["against", "for"].map(|id| OptionTerms { id: id.to_owned(), cost: 1_000_000_000_000_000 }).into(),
        budget: 7,
        electorate_root: Digest::of("electors"),
        deadline_ms: 1_830_297_600_123,
        joint_key: None,
        proves_abstentions: false,
    }
}

fn truth() -> AnswersByPath {
    let document = json!({"content": {}, "title": "Lunch at noon, für alle"});
    let digest = terms().voting_digest(Digest::of(document.to_string()));
    let ballot = json!({
        "aud": Digest::of("cluster"), "proposal": "prop_1", "digest": digest, "round": 1,
    });
    let terms = serde_json::to_value(terms()).unwrap();
    BTreeMap::from([("document", document), ("terms", terms), ("ballot", ballot)])
}

/// A small node that gives these answers, and keeps the votes that it gets.
struct SmallNode {
    endpoint: String,
    votes: Arc<Mutex<Vec<Value>>>,
}

impl SmallNode {
    fn saying(said: AnswersByPath) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let endpoint = format!("http://{}", listener.local_addr().unwrap());
        let votes = Arc::new(Mutex::new(Vec::new()));
        let taken = Arc::clone(&votes);
        // The thread ends together with the test's process.
        std::thread::spawn(move || {
            for stream in listener.incoming() {
                serve(stream.unwrap(), &said, &taken);
            }
        });
        Self { endpoint, votes }
    }

    fn votes(&self) -> Vec<Value> {
        self.votes.lock().unwrap().clone()
    }
}

fn serve(stream: TcpStream, said: &AnswersByPath, votes: &Mutex<Vec<Value>>) {
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let (mut head, mut length) = (Vec::new(), 0);
    loop {
        let mut line = String::new();
        if reader.read_line(&mut line).unwrap() <= 2 {
            break;
        }
        if let Some(value) = line.to_lowercase().strip_prefix("content-length:") {
            length = value.trim().parse().unwrap();
        }
        head.push(line);
    }
    let Some(request) = head.first() else { return };
    let path = request.split(' ').nth(1).unwrap();
    let part = path.rsplit('/').next().unwrap();
    let answer = match part {
        "voting" => voting(said),
        _ => said.get(part).cloned(),
    };
    let answer = match answer {
        Some(answer) => answer.to_string(),
        None if part != "votes" => {
            let problem = json!({"status": 404, "code": "not_found", "title": "", "detail": "not here"});
            return answer_with(stream, "404 Not Found", &problem.to_string());
        }
        None => {
            let mut body = vec![0; length];
            reader.read_exact(&mut body).unwrap();
            votes.lock().unwrap().push(serde_json::from_slice(&body).unwrap());
            r#"{"vote_id":"vote_1_1","status":"recorded","timestamp":"2027-01-01T00:00:00Z"}"#.to_owned()
        }
    };
    answer_with(stream, "200 OK", &answer);
}

/// Returns all parts together, if the node has all of them.
fn voting(said: &AnswersByPath) -> Option<Value> {
    let [document, terms, ballot] = ["document", "terms", "ballot"].map(|part| said.get(part));
    Some(json!({"document": document?.to_string(), "terms": terms?, "ballot": ballot?}))
}

fn answer_with(mut stream: TcpStream, status: &str, answer: &str) {
    let length = answer.len();
    let head = format!("HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: {length}");
    write!(stream, "{head}\r\n\r\n{answer}").unwrap();
}

/// Every program that signs ballots, with the arguments to vote `for` on `prop_1`.
fn voters(endpoint: &str, key: &Path) -> Vec<(&'static str, Command)> {
    let words = [endpoint, "prop_1", "ann", key.to_str().unwrap(), "for"];
    let example = |name, interpreter: &str| {
        let mut command = Command::new(interpreter);
        command.arg(project("examples").join(name)).args(words);
        command.env("PYTHONPATH", project("clients/python"));
        (name, command)
    };
    let mut cli = Command::new(bin());
    cli.args(["--endpoint", endpoint, "vote", "--agent", "ann", "--key"]);
    cli.arg(key).args(["prop_1", "for"]);
    vec![
        ("aegis vote", cli),
        // Only the system's own Python finds the packages of the distribution.
        example("vote.py", "/usr/bin/python3"),
        example("vote.mjs", "node"),
        example("vote.sh", "sh"),
    ]
}

fn key(folder: &Path) -> std::path::PathBuf {
    let path = folder.join("ann.pem");
    fs::write(&path, &*SecretKey::from_seed(&[7; 32]).to_pem()).unwrap();
    fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).unwrap();
    path
}

fn output_text(output: &Output) -> String {
    String::from_utf8([&output.stdout[..], &output.stderr].concat()).unwrap()
}

#[test]
fn voters_sign_exactly_what_they_were_shown() {
    aegis_testkit::needs!("curl", "jq", "node_modules", "openssl", "python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let key = key(folder.path());
    let node = SmallNode::saying(truth());
    for (count, (name, mut voter)) in (1..).zip(voters(&node.endpoint, &key)) {
        let output = voter.output().unwrap();
        let said = output_text(&output);
        assert!(output.status.success(), "{name}: {said}");
        assert!(said.contains("Lunch at noon, für alle"), "{name}: {said}");
        assert_eq!(node.votes().len(), count, "{name}");
    }
}

#[test]
fn a_dishonest_node_gets_no_signature() {
    aegis_testkit::needs!("curl", "jq", "node_modules", "openssl", "python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let key = key(folder.path());
    let lies = [
        ("document", "/title", json!("Lunch at one")),
        ("terms", "/deadline_ms", json!(1_830_297_600_124_u64)),
        ("terms", "/policy", json!("{}")),
        ("terms", "/options/0/cost", json!(1)),
        ("ballot", "/digest", json!(Digest::of("another"))),
        ("ballot", "/proposal", json!("prop_2")),
    ];
    for (part, member, lie) in lies {
        let mut answers = truth();
        *answers.get_mut(part).unwrap().pointer_mut(member).unwrap() = lie;
        let node = SmallNode::saying(answers);
        for (name, mut voter) in voters(&node.endpoint, &key) {
            let output = voter.output().unwrap();
            let said = output_text(&output);
            assert!(!output.status.success(), "{name}, {part}{member}: {said}");
            assert!(said.contains("nothing was signed"), "{name}, {part}{member}: {said}");
        }
        assert_eq!(node.votes(), [Value::Null; 0]);
    }
}

#[test]
fn a_node_that_does_not_show_the_terms_gets_no_signature() {
    aegis_testkit::needs!("curl", "jq", "node_modules", "openssl", "python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let mut answers = truth();
    answers.remove("terms");
    let node = SmallNode::saying(answers);
    for (name, mut voter) in voters(&node.endpoint, &key(folder.path())) {
        let output = voter.output().unwrap();
        assert!(!output.status.success(), "{name}");
        assert!(output_text(&output).contains("not here"), "{name}: {}", output_text(&output));
    }
    assert_eq!(node.votes(), [Value::Null; 0]);
}

/// On macOS, `openssl` is LibreSSL, which cannot sign such messages.
#[test]
fn the_shell_example_names_the_openssl_version_that_it_needs() {
    aegis_testkit::needs!("curl", "jq", "node_modules", "openssl", "python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let key = key(folder.path());
    let openssl = folder.path().join("openssl");
    fs::write(&openssl, "#!/bin/sh\necho LibreSSL 3.3.6\n").unwrap();
    fs::set_permissions(&openssl, fs::Permissions::from_mode(0o755)).unwrap();
    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
    let node = SmallNode::saying(truth());
    let (_, mut voter) = voters(&node.endpoint, &key).pop().unwrap();
    let output = voter.env("PATH", path).output().unwrap();
    let said = output_text(&output);
    assert!(!output.status.success(), "{said}");
    assert!(said.contains("needs OpenSSL 3") && said.contains("brew install openssl"), "{said}");
    assert_eq!(node.votes(), [Value::Null; 0]);
}
