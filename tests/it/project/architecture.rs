//! Checks that the layers of the architecture are respected: compares the crates in each manifest with those that the
//! crate may use.
//!
//! Two more checks support these tests. The compiler refuses a `use` of a crate that the manifest does not name. And
//! clippy's `disallowed-types` keeps clocks and hash maps out of the pure crates.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use serde_json::Value;

/// The workspace crates that each crate may use, with the root package last. The test fails for a crate that is not in
/// this list.
const LAYERS: &[(&str, &[&str])] = &[
    ("aegis-crypto", &[]),
    ("aegis-ledger", &["aegis-crypto"]),
    ("aegis-answers", &["aegis-crypto", "aegis-ledger"]),
    (
        "aegis-advice",
        &["aegis-answers", "aegis-crypto", "aegis-ledger"],
    ),
    (
        "aegis-client",
        &[
            "aegis-answers",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-ledger",
            "aegis-verify",
        ],
    ),
    ("aegis-pbft", &["aegis-crypto"]),
    ("aegis-sim", &["aegis-crypto", "aegis-ledger", "aegis-pbft"]),
    ("aegis-testkit", &["aegis-crypto", "aegis-ledger"]),
    ("aegis-gossip", &["aegis-crypto"]),
    ("aegis-drafts", &["aegis-crypto", "aegis-ledger"]),
    (
        "aegis-drafting",
        &[
            "aegis-crypto",
            "aegis-drafts",
            "aegis-files",
            "aegis-ledger",
        ],
    ),
    ("aegis-storage", &["aegis-crypto", "aegis-ledger"]),
    ("aegis-peers", &["aegis-crypto"]),
    (
        "aegis-committee",
        &[
            "aegis-crypto",
            "aegis-ledger",
            "aegis-pbft",
            "aegis-peers",
            "aegis-storage",
        ],
    ),
    (
        "aegis-raft",
        &[
            "aegis-crypto",
            "aegis-ledger",
            "aegis-peers",
            "aegis-storage",
        ],
    ),
    ("base2histogram", &[]),
    ("aegis-mcp", &[]),
    ("aegis-http", &["aegis-answers", "aegis-ledger"]),
    (
        "aegis-api",
        &[
            "aegis-advice",
            "aegis-answers",
            "aegis-crypto",
            "aegis-drafting",
            "aegis-drafts",
            "aegis-http",
            "aegis-language",
            "aegis-ledger",
            "aegis-mcp",
            "aegis-web",
        ],
    ),
    ("aegis-config", &["aegis-crypto", "aegis-ledger"]),
    (
        "aegis-verify",
        &["aegis-answers", "aegis-crypto", "aegis-ledger"],
    ),
    (
        "aegis-language",
        &["aegis-answers", "aegis-crypto", "aegis-ledger"],
    ),
    (
        "aegis-explain",
        &[
            "aegis-answers",
            "aegis-crypto",
            "aegis-language",
            "aegis-ledger",
            "aegis-verify",
        ],
    ),
    (
        "aegis-web",
        &[
            "aegis-answers",
            "aegis-crypto",
            "aegis-explain",
            "aegis-language",
            "aegis-ledger",
            "aegis-spreadsheets",
        ],
    ),
    ("aegis-files", &["aegis-crypto"]),
    ("aegis-spreadsheets", &[]),
    ("aegis-probes", &[]),
    ("aegis-elections", &["aegis-ledger", "aegis-spreadsheets"]),
    (
        "aegis-mailing",
        &[
            "aegis-crypto",
            "aegis-files",
            "aegis-language",
            "aegis-ledger",
        ],
    ),
    (
        "aegis-notify",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-config",
            "aegis-explain",
            "aegis-files",
            "aegis-language",
            "aegis-ledger",
            "aegis-mailing",
            "aegis-probes",
        ],
    ),
    (
        "aegis-registrar",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-http",
            "aegis-language",
            "aegis-ledger",
            "aegis-mailing",
            "aegis-probes",
            "aegis-spreadsheets",
        ],
    ),
    (
        "aegis-mirror",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-gossip",
            "aegis-http",
            "aegis-language",
            "aegis-ledger",
            "aegis-probes",
            "aegis-verify",
            "aegis-web",
        ],
    ),
    (
        "aegis-gate",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-ledger",
        ],
    ),
    (
        "aegis-agent",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-gate",
            "aegis-language",
            "aegis-ledger",
            "aegis-mcp",
        ],
    ),
    (
        "aegis-proxy",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-gate",
            "aegis-http",
            "aegis-ledger",
            "aegis-mcp",
        ],
    ),
    (
        "aegis-relay",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-ledger",
            "aegis-probes",
            "aegis-registrar",
        ],
    ),
    (
        "aegis-bench",
        &[
            "aegis-answers",
            "aegis-client",
            "aegis-crypto",
            "aegis-explain",
            "aegis-files",
            "aegis-ledger",
            "aegis-probes",
            "aegis-relay",
            "aegis-verify",
        ],
    ),
    (
        "aegis-node",
        &[
            "aegis-answers",
            "aegis-api",
            "aegis-client",
            "aegis-committee",
            "aegis-config",
            "aegis-crypto",
            "aegis-drafting",
            "aegis-explain",
            "aegis-files",
            "aegis-http",
            "aegis-ledger",
            "aegis-pbft",
            "aegis-peers",
            "aegis-probes",
            "aegis-raft",
            "aegis-storage",
            "aegis-verify",
        ],
    ),
    (
        "aegis-cli",
        &[
            "aegis-advice",
            "aegis-agent",
            "aegis-bench",
            "aegis-gate",
            "aegis-proxy",
            "aegis-relay",
            "aegis-answers",
            "aegis-api",
            "aegis-client",
            "aegis-config",
            "aegis-crypto",
            "aegis-elections",
            "aegis-explain",
            "aegis-files",
            "aegis-gossip",
            "aegis-http",
            "aegis-language",
            "aegis-ledger",
            "aegis-mailing",
            "aegis-mcp",
            "aegis-mirror",
            "aegis-node",
            "aegis-notify",
            "aegis-pbft",
            "aegis-probes",
            "aegis-registrar",
            "aegis-verify",
            "aegis-web",
        ],
    ),
    (
        "aegis-simulation",
        &[
            "aegis-api",
            "aegis-cli",
            "aegis-client",
            "aegis-committee",
            "aegis-config",
            "aegis-crypto",
            "aegis-files",
            "aegis-ledger",
            "aegis-node",
            "aegis-pbft",
            "aegis-peers",
            "aegis-raft",
            "aegis-sim",
            "aegis-storage",
            "aegis-testkit",
            "aegis-verify",
        ],
    ),
    ("aegis", &["aegis-cli"]),
];

/// All outside crates that the pure crates may use. None of them reads a clock, opens a file or a socket, logs, or runs
/// a task by itself. Only `crypto` uses `getrandom`, to create keys.
const PURE: &[(&str, &[&str])] = &[
    (
        "aegis-crypto",
        &[
            "aws-lc-rs",
            "base64",
            "blake3",
            "curve25519-dalek",
            "ed25519",
            "ed25519-dalek",
            "frost-core",
            "frost-ed25519",
            "getrandom",
            "hex",
            "k256",
            "num-bigint",
            "serde",
            "serde_json",
            "sha2",
            "sha3",
            "subtle",
            "thiserror",
            "zeroize",
        ],
    ),
    (
        "aegis-ledger",
        &[
            "base64",
            "jiff",
            "num-bigint",
            "num-integer",
            "postcard",
            "serde",
            "serde_json",
            "thiserror",
        ],
    ),
    ("aegis-pbft", &["postcard", "serde", "thiserror"]),
    ("aegis-gossip", &["serde"]),
    ("aegis-drafts", &["postcard", "serde", "thiserror"]),
    ("aegis-advice", &["serde", "serde_json"]),
];

/// Crates that only one other crate may use, so replacing them changes only one layer.
const SOLE_USERS: &[(&str, &str)] = &[("rocksdb", "aegis-storage"), ("openraft", "aegis-raft")];

/// The dependencies that each workspace member compiles into its library, by crate.
type Manifests = BTreeMap<String, BTreeSet<String>>;

fn cargo(arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO"))
        .args(arguments)
        .output()
        .expect("cargo ran this test, so it is there");
    assert!(
        output.status.success(),
        "cargo {arguments:?} failed: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).expect("cargo writes UTF-8")
}

/// Reads one kind of dependencies of every workspace member: `None` means normal ones, and otherwise `dev` or
/// `build`.
fn manifests(kinds: &[Option<&str>]) -> Manifests {
    let metadata = cargo(&[
        "metadata",
        "--format-version",
        "1",
        "--no-deps",
        "--offline",
    ]);
    let metadata: Value = serde_json::from_str(&metadata).expect("cargo metadata is JSON");
    let packages = metadata["packages"].as_array().expect("a list of packages");
    packages
        .iter()
        .map(|package| {
            let dependencies = package["dependencies"].as_array().expect("a list");
            let named = dependencies
                .iter()
                .filter(|dependency| kinds.contains(&dependency["kind"].as_str()))
                .map(|dependency| text(&dependency["name"]))
                .collect();
            (text(&package["name"]), named)
        })
        .collect()
}

fn text(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

fn set(names: &[&str]) -> BTreeSet<String> {
    names.iter().map(|&name| name.to_owned()).collect()
}

fn is_ours(name: &str) -> bool {
    name == "aegis" || name.starts_with("aegis-")
}

#[test]
fn crates_name_only_the_layers_below_them() {
    let layers: BTreeMap<_, _> = LAYERS
        .iter()
        .map(|&(name, below)| (name.to_owned(), set(below)))
        .collect();
    let members = manifests(&[None, Some("build")]);
    assert_eq!(
        members.keys().collect::<Vec<_>>(),
        layers.keys().collect::<Vec<_>>(),
        "LAYERS does not have the same crates as the workspace"
    );
    for (name, dependencies) in &members {
        let ours: BTreeSet<_> = dependencies
            .iter()
            .filter(|name| is_ours(name))
            .cloned()
            .collect();
        let above: Vec<_> = ours.difference(&layers[name]).collect();
        assert!(above.is_empty(), "{name} may not depend on {above:?}");
    }
}

#[test]
fn pure_crates_have_no_dependencies_with_side_effects() {
    let members = manifests(&[None, Some("build")]);
    for &(name, allowed) in PURE {
        let foreign: BTreeSet<_> = members[name]
            .iter()
            .filter(|name| !is_ours(name))
            .cloned()
            .collect();
        let extra: Vec<_> = foreign.difference(&set(allowed)).cloned().collect();
        assert!(
            extra.is_empty(),
            "{name} is pure and may not depend on {extra:?}"
        );
    }
}

#[test]
fn each_engine_has_one_dependent_crate() {
    let members = manifests(&[None, Some("build"), Some("dev")]);
    for &(engine, user) in SOLE_USERS {
        let users: Vec<_> = members
            .iter()
            .filter(|(_, dependencies)| dependencies.contains(engine))
            .map(|(name, _)| name.as_str())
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
    let crates: BTreeSet<_> = tree
        .lines()
        .filter_map(|line| line.split_whitespace().next())
        .collect();
    assert!(
        crates.contains("aws-lc-rs"),
        "rustls does not use aws-lc-rs"
    );
    assert!(
        !crates.contains("ring"),
        "ring is a dependency; `cargo tree -i ring` shows why"
    );
}

/// The simulation's guest defines these functions, and so has seeded randomness and a virtual clock.
#[test]
fn the_binary_takes_randomness_and_time_from_the_system() {
    let mut symbols = Command::new("nm");
    let output = symbols
        .args(["--dynamic", crate::support::cluster::bin()])
        .output();
    let symbols = String::from_utf8(output.unwrap().stdout).unwrap();
    for function in ["getrandom", "syscall", "clock_gettime"] {
        let is_imported = |kind| symbols.contains(&format!(" {kind} {function}@"));
        assert!(is_imported('U') || is_imported('w'), "{function}");
    }
}
