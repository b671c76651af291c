//! Measures a search in a million reasons on a real node. Run with `cargo bench --bench search`, and add
//! `-- BINARY...` to measure other binaries instead of this one.

#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use aegis_ledger::{Change, ProposalNo, Table, VoteId, key, salted};
use aegis_storage::{Store, StoreOptions};

const ENDPOINT: &str = "http://127.0.0.1:8003";
const PROPOSALS: u64 = 100;
const REASONS_EACH: u64 = 10_000;
const WORDS: [&str; 24] = [
    "the", "park", "needs", "more", "trees", "and", "a", "quiet", "place", "to", "sit", "near", "water", "because",
    "children", "play", "there", "every", "day", "but", "money", "is", "short", "año",
];

/// A node that is killed at the end.
struct Node(Child);

impl Drop for Node {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

/// A binary, and the folder of its cluster.
struct Setup<'a> {
    binary: &'a str,
    dir: &'a Path,
}

impl Setup<'_> {
    fn run(&self, words: &[&str]) -> Output {
        let mut command = Command::new(self.binary);
        command
            .args(words)
            .env("AEGIS_ENDPOINT", ENDPOINT)
            .env("AEGIS_TOKEN_FILE", self.dir.join("operator/admin.token"));
        command.output().unwrap()
    }

    fn aegis(&self, words: &[&str]) -> String {
        let output = self.run(words);
        assert!(output.status.success(), "{words:?}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn start(&self) -> Node {
        let node = Command::new(self.binary)
            .args(["serve", "--config"])
            .arg(self.dir.join("node-1/node.toml"))
            .stderr(Stdio::null())
            .spawn();
        let node = Node(node.unwrap());
        while !self.run(&["status"]).status.success() {
            sleep(Duration::from_millis(50));
        }
        node
    }
}

/// A reason of about 30 words, with a salt.
fn reason(seed: u64) -> String {
    let mut state = seed;
    let words = (0..20 + seed % 20).map(|_| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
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
                let vote = VoteId { proposal: ProposalNo(proposal), number };
                let text = reason(proposal * REASONS_EACH + number);
                bytes += text.len();
                Change { table: Table::Texts, key: key::vote(vote), value: Some(text.into_bytes()) }
            })
            .collect();
        store.commit_state(&changes, &applied).unwrap();
    }
    bytes
}

fn main() {
    let others = std::env::args().skip(1).filter(|word| !word.starts_with("--"));
    let mut binaries: Vec<String> = others.collect();
    if binaries.is_empty() {
        binaries.push(env!("CARGO_BIN_EXE_aegis").to_owned());
    }
    binaries.iter().for_each(|binary| measure(binary));
}

fn measure(binary: &str) {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("c");
    let (setup, path) = (Setup { binary, dir: &dir }, dir.to_str().unwrap());
    setup.aegis(&["init", "--no-committee", "--public", "--nodes", "1", "--dir", path]);
    let node = setup.start();
    for _ in 0..PROPOSALS {
        setup.aegis(&["propose", "--quiet", "--title", "Benches"]);
    }
    drop(node);
    let bytes = add_reasons(&dir);
    println!("{binary}: {} reasons, {} MB", PROPOSALS * REASONS_EACH, bytes / 1_000_000);
    let _node = setup.start();
    for words in ["nowhere", "\"quiet water\" nowhere"] {
        for _ in 0..3 {
            let began = Instant::now();
            let found = setup.aegis(&["search", words]);
            assert_eq!(found, "nothing was found\n");
            println!("{words}: {:.2} s", began.elapsed().as_secs_f64());
        }
    }
}
