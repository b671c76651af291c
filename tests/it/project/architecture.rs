//! Checks the rules of ADR 2 for the dependencies of crates.
//!
//! Two more checks support these tests. The compiler refuses a `use` of a crate that the manifest does not name. And
//! clippy's `disallowed-types` keeps clocks and hash maps out of the pure crates.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

/// The crates of the core and of `src/support`, from the bottom up. Each may use only those in earlier rows.
const ORDER: [&str; 11] = [
    "locks words",
    "crypto probes",
    "ledger pbft peers files",
    "storage answers config drafts",
    "verify language http fetch drafting advice",
    "explain",
    "api raft committee client",
    "node",
    "offline",
    "cli",
    "aegis",
];
/// These crates replicate the log. Only `node` and `offline` may use them, so the API and the libraries need no RocksDB.
const REPLICATION: [&str; 4] = ["storage", "peers", "raft", "committee"];

/// The pure crates, each with all that it may use. None of these libraries reads a clock, opens a file or a socket, logs,
/// or runs a task by itself. Only `crypto` uses `getrandom`, to create keys.
const PURE: [(&str, &str); 6] = [
    (
        "crypto",
        "aegis-locks aegis-words aws-lc-rs base64 blake3 curve25519-dalek ed25519 ed25519-dalek frost-core frost-ed25519 \
         getrandom hex k256 num-bigint serde serde_json sha2 sha3 subtle thiserror zeroize",
    ),
    (
        "ledger",
        "aegis-crypto aegis-locks aegis-words base64 jiff num-bigint num-integer postcard serde serde_json thiserror",
    ),
    ("pbft", "aegis-crypto postcard serde thiserror"),
    ("gossip", "aegis-crypto serde"),
    ("drafts", "aegis-crypto aegis-ledger aegis-words postcard serde thiserror"),
    ("advice", "aegis-answers aegis-crypto aegis-ledger aegis-locks serde serde_json"),
];

/// Crates that only one other crate may use, so replacing them changes only one layer.
const SOLE_USERS: [(&str, &str); 2] = [("rocksdb", "storage"), ("openraft", "raft")];

pub struct Member {
    /// The name of the package, without `aegis-`.
    pub name: String,
    pub folder: String,
    dependencies: BTreeSet<String>,
    dev_dependencies: BTreeSet<String>,
}

impl Member {
    fn is_in(&self, group: &str) -> bool {
        self.folder.starts_with(&format!("src/{group}/"))
    }

    fn row(&self) -> usize {
        let row = ORDER.iter().position(|row| row.split(' ').any(|name| name == self.name));
        row.unwrap_or_else(|| panic!("add {} to ORDER", self.name))
    }

    fn may_use(&self, other: &Self) -> bool {
        let (user, used) = (self.name.as_str(), other.name.as_str());
        if self.is_in("testing") || other.is_in("testing") {
            self.is_in("testing")
        } else if REPLICATION.contains(&used) && !REPLICATION.contains(&user) {
            ["node", "offline"].contains(&user)
        } else if self.is_in("extensions") {
            !["node", "offline"].contains(&used) && (used != "api" || user == "fronts")
        } else if other.is_in("extensions") {
            user == "cli"
        } else {
            other.row() < self.row()
                && !matches!((user, used), ("node" | "offline", "client") | ("client" | "verify", "drafts"))
        }
    }
}

fn cargo(arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO")).args(arguments).output().expect("cargo ran this test, so it is there");
    assert!(output.status.success(), "cargo {arguments:?} failed: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("cargo writes UTF-8")
}

fn metadata() -> Value {
    serde_json::from_str(&cargo(&["metadata", "--format-version=1", "--no-deps", "--offline"])).unwrap()
}

pub fn members() -> Vec<Member> {
    let metadata = metadata();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let member = |package: &Value| {
        let names = |is_dev| {
            let all = package["dependencies"].as_array().unwrap().iter();
            let of_kind = all.filter(|it| (it["kind"] == "dev") == is_dev);
            of_kind.map(|it| text(&it["name"])).collect()
        };
        let manifest = Path::new(package["manifest_path"].as_str().unwrap());
        let manifest = manifest.strip_prefix(text(&metadata["workspace_root"])).unwrap();
        Member {
            name: text(&package["name"]).replace("aegis-", ""),
            folder: manifest.parent().unwrap().display().to_string(),
            dependencies: names(false),
            dev_dependencies: names(true),
        }
    };
    metadata["packages"].as_array().unwrap().iter().map(member).collect()
}

fn named<'m>(members: &'m [Member], name: &str) -> &'m Member {
    members.iter().find(|member| member.name == name).unwrap()
}

#[test]
fn crates_name_only_the_layers_below_them() {
    let members = members();
    for user in &members {
        for used in user.dependencies.iter().filter_map(|it| it.strip_prefix("aegis-")) {
            assert!(user.may_use(named(&members, used)), "{} may not depend on {used}", user.name);
        }
    }
}

#[test]
fn a_plain_cargo_test_selects_every_crate() {
    let metadata = metadata();
    let count = |list: &str| metadata[list].as_array().unwrap().len();
    assert_eq!(count("workspace_default_members"), count("workspace_members"), "add the crate to `default-members`");
}

#[test]
fn planted_dependencies_are_refused() {
    let members = members();
    for (user, used) in [
        ("api", "web"),
        ("api", "raft"),
        ("api", "storage"),
        ("node", "fronts"),
        ("node", "client"),
        ("peers", "ledger"),
        ("verify", "http"),
        ("client", "drafts"),
        ("explain", "web"),
        ("mirror", "node"),
        ("web", "api"),
        ("cli", "testkit"),
    ] {
        assert!(!named(&members, user).may_use(named(&members, used)), "{user}, {used}");
    }
}

#[test]
fn pure_crates_have_no_dependencies_with_side_effects() {
    let members = members();
    for (name, allowed) in PURE {
        for used in &named(&members, name).dependencies {
            assert!(allowed.split(' ').any(|it| it == used), "{name} is pure and may not depend on {used}");
        }
    }
}

#[test]
fn each_engine_has_one_dependent_crate() {
    let members = members();
    for (engine, user) in SOLE_USERS {
        let users: Vec<_> = members
            .iter()
            .filter(|it| it.dependencies.contains(engine) || it.dev_dependencies.contains(engine))
            .map(|it| it.name.as_str())
            .collect();
        assert_eq!(users, [user], "{engine} has other users than {user}");
    }
}

#[test]
fn one_crypto_provider_is_linked() {
    let tree = cargo(&[
        "tree",
        "--workspace",
        "--offline",
        "--edges",
        "normal,build,dev",
        "--prefix",
        "none",
        "--format",
        "{p}",
    ]);
    let crates: BTreeSet<_> = tree.lines().filter_map(|line| line.split_whitespace().next()).collect();
    assert!(crates.contains("aws-lc-rs"), "rustls does not use aws-lc-rs");
    assert!(!crates.contains("ring"), "ring is a dependency; `cargo tree -i ring` shows why");
}

/// The simulation's guest defines these functions, and so has seeded randomness and a virtual clock.
#[test]
fn the_binary_takes_randomness_and_time_from_the_system() {
    let mut symbols = Command::new("nm");
    let output = symbols.args(["--dynamic", crate::support::cluster::bin()]).output();
    let symbols = String::from_utf8(output.unwrap().stdout).unwrap();
    for function in ["getrandom", "syscall", "clock_gettime"] {
        let is_imported = |kind| symbols.contains(&format!(" {kind} {function}@"));
        assert!(is_imported('U') || is_imported('w'), "{function}");
    }
}
