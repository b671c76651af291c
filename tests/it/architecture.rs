//! Checks that the layers of the architecture are respected: compares the crates in each manifest with those that the
//! crate may use.
//!
//! Two more checks support these tests. The compiler refuses a `use` of a crate that the manifest does not name. And
//! clippy's `disallowed-types` keeps clocks and hash maps out of the pure crates.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

/// The workspace crates that each crate may use, with the root package last. The test fails for a crate that is not in
/// this list.
const LAYERS: &[(&str, &[&str])] = &[
    ("aegis-crypto", &[]),
    ("aegis-ledger", &["aegis-crypto"]),
    ("aegis-answers", &["aegis-crypto", "aegis-ledger"]),
    (
        "aegis-client",
        &["aegis-answers", "aegis-crypto", "aegis-ledger"],
    ),
    ("aegis-pbft", &["aegis-crypto"]),
    ("aegis-sim", &["aegis-crypto", "aegis-ledger", "aegis-pbft"]),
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
    ("aegis-mcp", &[]),
    (
        "aegis-api",
        &[
            "aegis-answers",
            "aegis-crypto",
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
        "aegis-explain",
        &[
            "aegis-answers",
            "aegis-crypto",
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
            "aegis-ledger",
        ],
    ),
    ("aegis-files", &["aegis-crypto"]),
    ("aegis-elections", &["aegis-ledger"]),
    (
        "aegis-notify",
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
        "aegis-registrar",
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
        "aegis-cli",
        &[
            "aegis-answers",
            "aegis-api",
            "aegis-client",
            "aegis-config",
            "aegis-crypto",
            "aegis-elections",
            "aegis-explain",
            "aegis-files",
            "aegis-ledger",
            "aegis-mcp",
            "aegis-notify",
            "aegis-registrar",
            "aegis-verify",
            "aegis-web",
        ],
    ),
    (
        "aegis",
        &[
            "aegis-answers",
            "aegis-api",
            "aegis-cli",
            "aegis-client",
            "aegis-committee",
            "aegis-config",
            "aegis-crypto",
            "aegis-explain",
            "aegis-ledger",
            "aegis-pbft",
            "aegis-peers",
            "aegis-raft",
            "aegis-storage",
        ],
    ),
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
            "getrandom",
            "hex",
            "serde",
            "serde_json",
            "sha2",
            "subtle",
            "thiserror",
            "zeroize",
        ],
    ),
    (
        "aegis-ledger",
        &[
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

/// Crates whose modules must not import each other in a circle.
const ACYCLIC: &[&str] = &[
    "src/api",
    "src/cli",
    "src/client",
    "src/crypto",
    "src/ledger",
    "src/verify",
];

/// How finely a crate is divided for a comparison of its imports.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Division {
    /// Each top-level file or folder is one part.
    Folders,
    /// Each module of a folder that only lists modules is a part of its own.
    Modules,
}

/// The folders of a crate whose `mod.rs` only lists modules.
fn listing_folders(root: &Path) -> BTreeSet<String> {
    let folders = std::fs::read_dir(root).unwrap();
    let folders = folders.map(|entry| entry.unwrap().path());
    let only_lists = |path: &PathBuf| {
        let text = std::fs::read_to_string(path.join("mod.rs")).unwrap_or_default();
        let is_list = |line: &str| {
            let is_module = line.contains("mod ") && line.ends_with(';');
            line.is_empty() || line.starts_with("//!") || is_module
        };
        !text.is_empty() && text.lines().all(is_list)
    };
    let name = |path: PathBuf| path.file_name().unwrap().to_str().unwrap().to_owned();
    folders.filter(only_lists).map(name).collect()
}

/// Maps each part of a crate to the parts that it imports from.
fn imports(root: &Path, division: Division) -> BTreeMap<String, BTreeSet<String>> {
    let lists = match division {
        Division::Folders => BTreeSet::new(),
        Division::Modules => listing_folders(root),
    };
    let part = |names: &[&str]| match names {
        [folder, module, ..] if lists.contains(*folder) => format!("{folder}::{module}"),
        [first, ..] => (*first).to_owned(),
        [] => String::new(),
    };
    let mut parts = BTreeMap::<String, BTreeSet<String>>::new();
    let mut folders = vec![root.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).unwrap() {
            let path = entry.unwrap().path();
            let inside = path.strip_prefix(root).unwrap().with_extension("");
            let names: Vec<_> = inside.iter().map(|name| name.to_str().unwrap()).collect();
            if names.last() == Some(&"tests") || names == ["lib"] {
                continue;
            }
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).unwrap();
                let code = text.split("#[cfg(test)]").next().unwrap();
                let used = code.split("use crate::").skip(1).flat_map(|rest| {
                    let paths = match rest.strip_prefix('{') {
                        Some(group) => group.split('}').next().unwrap().split(',').collect(),
                        None => vec![rest.split(';').next().unwrap()],
                    };
                    let used_part = |path: &str| {
                        let names = path.trim().split("::");
                        part(
                            &names
                                .map(|name| name.trim_matches(['{', ' ']))
                                .collect::<Vec<_>>(),
                        )
                    };
                    paths.into_iter().map(used_part).collect::<Vec<_>>()
                });
                let own = part(&names);
                let others: Vec<_> = used
                    .filter(|used| !used.is_empty() && *used != own)
                    .collect();
                parts.entry(own).or_default().extend(others);
            }
        }
    }
    parts
}

#[test]
fn modules_do_not_import_each_other_in_a_circle() {
    for (root, division) in ACYCLIC
        .iter()
        .flat_map(|root| [(root, Division::Folders), (root, Division::Modules)])
    {
        let mut left = imports(&crate::monitoring::project(root), division);
        assert!(left.len() > 10, "too few parts were found in {root}");
        // Remove every part that imports from none of the others, until nothing or a circle is left.
        loop {
            let names: BTreeSet<_> = left.keys().cloned().collect();
            let before = left.len();
            left.retain(|_, used| used.intersection(&names).next().is_some());
            if left.len() == before {
                break;
            }
        }
        assert!(
            left.is_empty(),
            "modules of {root} import each other in a circle: {left:#?}"
        );
    }
}

/// The code that carries out operations must not know HTTP, since other protocols use it as well.
#[test]
fn operations_do_not_depend_on_http() {
    let root = crate::monitoring::project("src/api");
    let used = &imports(&root, Division::Folders)["service"];
    for above in ["server", "routes", "rest", "edge", "events"] {
        assert!(!used.contains(above), "the service may not know {above}");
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
