//! Measures a search in a million reasons on a real node. Run with `cargo bench --bench search`.

#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use aegis_ledger::{Change, ProposalNo, Table, VoteId, key, salted};
use aegis_storage::{Store, StoreOptions};

const AEGIS: &str = env!("CARGO_BIN_EXE_aegis");
const ENDPOINT: &str = "http://127.0.0.1:8003";
const PROPOSALS: u64 = 100;
const REASONS_EACH: u64 = 10_000;
const WORDS: [&str; 24] = [
    "the", "park", "needs", "more", "trees", "and", "a", "quiet", "place", "to", "sit", "near",
    "water", "because", "children", "play", "there", "every", "day", "but", "money", "is", "short",
    "año",
];

/// A node that is killed at the end.
struct Node(Child);

impl Drop for Node {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

fn run(dir: &Path, words: &[&str]) -> Output {
    let mut command = Command::new(AEGIS);
    command
        .args(words)
        .env("AEGIS_ENDPOINT", ENDPOINT)
        .env("AEGIS_TOKEN_FILE", dir.join("operator/admin.token"));
    command.output().unwrap()
}

fn aegis(dir: &Path, words: &[&str]) -> String {
    let output = run(dir, words);
    assert!(output.status.success(), "{words:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn start(dir: &Path) -> Node {
    let node = Command::new(AEGIS)
        .args(["serve", "--config"])
        .arg(dir.join("node-1/node.toml"))
        .stderr(Stdio::null())
        .spawn();
    let node = Node(node.unwrap());
    while !run(dir, &["status"]).status.success() {
        sleep(Duration::from_millis(50));
    }
    node
}

/// A reason of about 30 words, with a salt.
fn reason(seed: u64) -> String {
    let mut state = seed;
    let words = (0..20 + seed % 20).map(|_| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        WORDS[usize::try_from(state >> 33).unwrap() % WORDS.len()]
    });
    let text: Vec<&str> = words.collect();
    salted(&text.join(" "), u128::from(seed).to_be_bytes())
}

/// Writes the reasons as if voters had given them.
fn add_reasons(dir: &Path) -> usize {
    let store = Store::open(&dir.join("node-1/store"), &StoreOptions::default()).unwrap();
    let applied = store.read_applied().unwrap().unwrap();
    let mut bytes = 0;
    for proposal in 1..=PROPOSALS {
        let changes: Vec<Change> = (1..=REASONS_EACH)
            .map(|number| {
                let vote = VoteId {
                    proposal: ProposalNo(proposal),
                    number,
                };
                let text = reason(proposal * REASONS_EACH + number);
                bytes += text.len();
                Change {
                    table: Table::Texts,
                    key: key::vote(vote),
                    value: Some(text.into_bytes()),
                }
            })
            .collect();
        store.commit_state(&changes, &applied).unwrap();
    }
    bytes
}

fn main() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("c");
    let path = dir.to_str().unwrap();
    aegis(&dir, &["init", "--nodes", "1", "--dir", path]);
    let node = start(&dir);
    for _ in 0..PROPOSALS {
        aegis(&dir, &["propose", "--quiet", "--title", "Benches"]);
    }
    drop(node);
    let bytes = add_reasons(&dir);
    println!(
        "{} reasons, {} MB",
        PROPOSALS * REASONS_EACH,
        bytes / 1_000_000
    );
    let _node = start(&dir);
    for words in ["nowhere", "\"quiet water\" nowhere"] {
        for _ in 0..3 {
            let began = Instant::now();
            let found = aegis(&dir, &["search", words]);
            assert_eq!(found, "nothing was found\n");
            println!("{words}: {:.2} s", began.elapsed().as_secs_f64());
        }
    }
}
