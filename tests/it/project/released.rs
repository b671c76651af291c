//! Checks that this version is compatible with released ones: programs written for them keep working, and their stored
//! data opens.
//!
//! `tests/data/released` has a folder for each released commit, with data, answers, an API document and shell
//! completions from its own binary.

mod answers;
mod features;
mod fifth;
mod openapi;
mod running;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::support::cluster::aegis_ok;
use crate::support::released::{FIRST, Release, SECOND, bundles_in};

/// The known mistakes in released API documents, by release. A `*` matches any text.
const CORRECTED: &str = include_str!("released/corrected.txt");

impl Release {
    /// The known mistakes in this release's API document.
    fn corrected(&self) -> impl Iterator<Item = &'static str> {
        let commit = self.0.file_name().unwrap().to_str().unwrap();
        let sections = CORRECTED.split("\n\n").map(str::lines);
        let own = sections.filter_map(move |mut lines| {
            let heading = lines.next()?;
            (heading.starts_with('[') && heading.contains(commit)).then_some(lines)
        });
        own.flatten()
    }

    /// The release's answers, each with its path below `/api/v1/consensus/`.
    fn answers(&self) -> Vec<(String, Value)> {
        let files = fs::read_dir(self.path("answers")).unwrap();
        let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
        names
            .map(|name| {
                let path = name.trim_end_matches(".json").replace('_', "/");
                let path = path.replace("prop/", "prop_").replace("/limit/", "?limit=");
                let path = path.replace("/outcome/approved?", "?outcome=approved&");
                (path, self.answer(&name))
            })
            .collect()
    }
}

/// Whether a line matches a pattern, in which a `*` matches any text.
fn is_like(line: &str, pattern: &str) -> bool {
    match pattern.split_once('*') {
        Some((begins, ends)) => {
            let rest = line.strip_prefix(begins);
            rest.is_some_and(|rest| rest.ends_with(ends))
        }
        None => line == pattern,
    }
}

/// Saves the certificates in a bundle that have changed the committee, and returns their paths.
fn save_committee_changes(bundle: &str, folder: &Path) -> Vec<String> {
    let bundle: Value = serde_json::from_slice(&fs::read(bundle).unwrap()).unwrap();
    let changes = bundle["committee_changes"].as_array().unwrap().iter();
    let save = |(number, change): (usize, &Value)| {
        let file = folder.join(number.to_string());
        fs::write(&file, change.as_str().unwrap()).unwrap();
        file.to_str().unwrap().to_owned()
    };
    changes.enumerate().map(save).collect()
}

#[test]
fn certificates_and_bundles_of_a_release_are_valid_offline() {
    for release in Release::all() {
        let genesis = release.path("genesis.json");
        for bundle in bundles_in(&release.0) {
            aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
            // This bundle was saved with a quantum-safe proof instead of a certificate.
            if bundle.ends_with("quantum.bundle") {
                continue;
            }
            let certificate = bundle.replace(".bundle", ".certificate");
            let folder = tempfile::tempdir().unwrap();
            let changes = save_committee_changes(&bundle, folder.path());
            let mut verify = vec!["verify", &certificate, "--genesis", &genesis];
            verify.extend(changes.iter().flat_map(|file| ["--committee-certificates", file]));
            aegis_ok(&verify);
        }
        aegis_ok(&["audit", "verify", "--file", &release.path("audit.ndjson")]);
    }
}

#[test]
fn clients_of_a_release_find_every_route_and_field() {
    let now = serde_json::to_value(aegis_api::openapi()).unwrap();
    for release in Release::all() {
        let then = serde_json::from_str(&release.read("openapi.json")).unwrap();
        let mut breaks = openapi::breaks(&then, &now);
        for corrected in release.corrected() {
            let before = breaks.len();
            breaks.retain(|line| !is_like(line, corrected));
            assert!(breaks.len() < before, "no mistake matches this correction: {corrected}");
        }
        assert!(breaks.is_empty(), "{}: {breaks:#?}", release.0.display());
    }
}

/// A generated client calls functions and types by the names in the API document, so each schema and each operation
/// must keep its name.
#[test]
fn generated_clients_of_a_release_find_every_name() {
    let now = serde_json::to_value(aegis_api::openapi()).unwrap();
    let (schemas_now, operations_now) = (names(&now["components"]["schemas"]), operations(&now));
    let document = |release: &Release| -> Value { serde_json::from_str(&release.read("openapi.json")).unwrap() };
    let kept_by_second = operations(&document(&Release::of(SECOND)));
    for release in &Release::all() {
        let then = document(release);
        let schemas = names(&then["components"]["schemas"]);
        let gone: Vec<_> = schemas.difference(&schemas_now).collect();
        assert!(gone.is_empty(), "{}: {gone:#?}", release.0.display());

        let mut operations = operations(&then);
        if release.is(FIRST) {
            operations.retain(|id, _| kept_by_second.contains_key(id));
        }
        assert!(!operations.is_empty());
        operations.retain(|id, route| operations_now.get(id) != Some(&*route));
        assert!(operations.is_empty(), "{}: operations were renamed or moved: {operations:#?}", release.0.display());
    }
}

/// The method and path of each operation, by its `operationId`.
fn operations(document: &Value) -> BTreeMap<String, String> {
    let paths = document["paths"].as_object().unwrap().iter();
    let operations = paths.flat_map(|(path, methods)| {
        let methods = methods.as_object().unwrap().iter();
        methods.map(move |(method, operation)| {
            let id = operation["operationId"].as_str().unwrap();
            (id.to_owned(), format!("{method} {path}"))
        })
    });
    operations.collect()
}

fn names(object: &Value) -> BTreeSet<String> {
    object.as_object().unwrap().keys().cloned().collect()
}
