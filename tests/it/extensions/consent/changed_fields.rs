//! A node changes each field of each answer, one at a time. A command must then fail, warn, or show and sign the same.

use std::fs;
use std::process::Output;

use serde_json::{Value, json};

use super::lying_node::{LyingNode, Reaction, fetch};
use crate::extensions::approvals::answer;
use crate::extensions::seal::{aegis, assert_fails, printed};
use crate::support::four::Four;

/// The lines of a request that must come from its signed text.
pub(super) const REQUEST_LINES: [&str; 6] =
    ["Logs", "signs an SSH", "logs in as", "with the key", "valid for", "permits"];
const GENESIS: &str = "--genesis c/genesis.json";

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned()
}

/// The lines that contain one of `proved` must not depend on the node.
fn reaction(output: &Output, proved: &[&str]) -> Reaction {
    let text = text(output);
    let lines = text.lines().filter(|line| proved.iter().any(|it| line.contains(it)));
    Reaction {
        has_refused: matches!(output.status.code(), Some(1..=5 | 120..=125)),
        proved: json!([output.status.code(), Vec::from_iter(lines)]),
        text,
    }
}

fn try_command(node: &LyingNode, line: &str, proved: &[&str]) {
    node.try_all_lies(line, || reaction(&node.command(line).output().unwrap(), proved));
}

pub(super) fn of_requests_to_signers(four: &Four, request: &str) {
    let (node, key) = (LyingNode::start(four), "signer key prod --genesis c/genesis.json");
    let right_key = printed(aegis(four, key));
    for line in [
        &format!("vote {request} for --agent b --key b.pem"),
        &format!("approvals approve {request} --yes --agent b --key b.pem"),
        &format!("approvals show {request}"),
        &format!("proposals show {request}"),
        "signer request prod id.pub --login root --detach --agent a --key a.pem",
        "signer change prod --need 3 --agent a --key a.pem",
    ] {
        try_command(&node, line, &REQUEST_LINES);
    }
    try_command(&node, key, &["ssh-ed25519"]);

    let output = node.run_with_lie(key, None);
    assert!(text(&output).contains("only 1 of the 2 necessary nodes"), "{output:?}");
    assert_eq!(printed(output), right_key);
    let path = "/api/v1/consensus/signers/prod";
    let other = fetch(&four.endpoints()[0], &path.replace("prod", "staging"));
    let mut earlier: Value = serde_json::from_str(&fetch(&four.endpoints()[0], path)).unwrap();
    earlier["defined_by"] = earlier["created_by"].clone();
    let with_honest_node = format!("{key} --endpoint {},{}", node.url, four.endpoints()[1]);
    let output = node.run_with_lie(&with_honest_node, Some((path.to_owned(), earlier.to_string())));
    assert_fails(&output, 5, "the nodes name different keys or definitions");
    for line in [key, "signer request prod id.pub --login root --detach"] {
        assert_fails(
            &node.run_with_lie(line, Some((path.to_owned(), other.clone()))),
            5,
            "has not defined the signer prod",
        );
    }
}

pub(super) fn of_a_gate(four: &Four) {
    let node = LyingNode::start(four);
    for (verb, expected) in [("approve", Some(0)), ("refuse", Some(120))] {
        let ask = format!("gate --detach {verb} --need 1 --of b --agent a --key a.pem {GENESIS} -- echo it-ran");
        let id = printed(aegis(four, &ask));
        answer(four, verb, "b", &id);
        printed(aegis(four, &format!("proposals certificate {id} --wait")));
        let resume = format!("gate --resume ticket --no-wait --agent a --key a.pem {GENESIS}");
        let run = || {
            fs::copy(four.path(verb), four.path("ticket")).unwrap();
            node.command(&resume).output().unwrap()
        };
        node.try_all_lies(&ask, || {
            let output = run();
            let mut reaction = reaction(&output, &["it-ran", "approved by"]);
            reaction.has_refused &= output.status.code() != expected && output.stdout.is_empty();
            reaction
        });
        assert_eq!(run().status.code(), expected);
    }
}

pub(super) fn of_checkpoints(four: &Four) {
    let node = LyingNode::start(four);
    printed(aegis(four, "committee keys --post-quantum"));
    for (line, proved) in [
        ("audit checkpoint --verify", &["entries under root"][..]),
        ("-o json audit checkpoint --compare", &["root", "size"]),
        ("committee keys", &["log ", "witness ", "group "]),
        ("committee keys --post-quantum", &["+"]),
    ] {
        try_command(&node, &format!("{line} {GENESIS}"), proved);
    }
}

pub(super) fn of_a_secret_vote(four: &Four, id: &str) {
    let node = LyingNode::start(four);
    let seed = "7".repeat(32);
    try_command(
        &node,
        &format!("proposal ballot check {id} for --agent a --seed {seed} {GENESIS}"),
        &["proposal  ", "answer  ", "code  "],
    );
    printed(aegis(four, &format!("vote {id} for --agent a --key a.pem {GENESIS}")));
    let find = format!(
        "-o json proposal ballot find {id} --agent a {GENESIS} --endpoint {},{}",
        node.url,
        four.endpoints()[1]
    );
    node.try_all_lies(&find, || {
        let output = node.command(&find).output().unwrap();
        let found: Vec<Value> = serde_json::from_slice(&output.stdout).unwrap_or_default();
        let mut codes = Vec::from_iter(found.iter().filter_map(|it| it["code"].as_str()));
        codes.dedup();
        Reaction { proved: json!(codes), ..reaction(&output, &[]) }
    });
}

/// The mirror may lack a decision, since a source can withhold it. But it must publish no other one.
pub(super) fn of_a_mirror(four: &Four) {
    let (node, mut right) = (LyingNode::start(four), None);
    let line = format!("mirror --once --allow-private --dir copy {GENESIS} --from {}", node.url);
    node.try_all_lies(&line, || {
        let output = node.command(&line).output().unwrap();
        let files = fs::read_dir(four.path("copy/incarnations/0/closings/0")).into_iter().flatten();
        let read = |file: std::io::Result<fs::DirEntry>| {
            serde_json::from_slice(&fs::read(file.unwrap().path()).unwrap()).unwrap()
        };
        let mut published: Vec<Value> = files.map(read).collect();
        fs::remove_dir_all(four.path("copy")).unwrap();
        let right = right.get_or_insert_with(|| published.clone());
        assert!(!right.is_empty());
        published.retain(|file| !right.contains(file));
        Reaction { proved: json!(published), ..reaction(&output, &[]) }
    });
}
