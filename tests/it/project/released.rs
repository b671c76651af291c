//! Checks that this version is compatible with released ones: the stored data of all of them opens, and programs written
//! for the newest one keep working.
//!
//! `tests/data/released` has a folder for each released commit, with data and answers from its own binary.

mod answers;
mod features;
mod fifth;
mod levels;
mod openapi;
mod running;
mod services;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use aegis_testkit::released::{self, NEWEST};
use serde_json::Value;

use crate::support::cluster::aegis_ok;
use crate::support::files::project;
use crate::support::released::Release;

impl Release {
    /// The release's answers, each with its path below `/api/v1/consensus/`.
    fn answers(self) -> Vec<(String, Value)> {
        let parse = |(name, text): (String, String)| {
            let path = name.trim_end_matches(".json").replace('_', "/");
            let path = path.replace("prop/", "prop_").replace("/limit/", "?limit=").replace("/space/", "?space=");
            let path = path.replace("/outcome/approved?", "?outcome=approved&");
            (path, serde_json::from_str(&text).unwrap())
        };
        released::answers(self.0).into_iter().map(parse).collect()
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
fn every_folder_belongs_to_a_release() {
    let entries = fs::read_dir(project("tests/data/released")).unwrap();
    let folders = entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir());
    assert_eq!(BTreeSet::from_iter(folders), Release::all().map(Release::folder).collect());
}

#[test]
fn certificates_and_bundles_of_a_release_are_valid_offline() {
    for release in Release::all() {
        let genesis = release.path("genesis.json");
        for bundle in release.bundles() {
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

fn api_documents() -> (Value, Value) {
    let then = serde_json::from_str(&Release(NEWEST).read("openapi.json")).unwrap();
    (then, serde_json::to_value(aegis_api::openapi()).unwrap())
}

#[test]
fn clients_of_the_newest_release_find_every_route_and_field() {
    let (then, now) = api_documents();
    let mut breaks = openapi::breaks(&then, &now);
    // The nodes of the release never send this list. The changelog has the step.
    breaks.retain(|it| !it.contains("record_policies"));
    assert_eq!(breaks, [""; 0]);
}

/// A generated client calls functions and types by the names in the API document, so each schema and each operation
/// must keep its name.
#[test]
fn generated_clients_of_the_newest_release_find_every_name() {
    let (then, now) = api_documents();
    let [schemas, schemas_now] = [&then, &now].map(|document| names(&document["components"]["schemas"]));
    let gone = Vec::from_iter(schemas.difference(&schemas_now));
    assert!(gone.is_empty(), "{gone:#?}");

    let [mut operations, operations_now] = [&then, &now].map(operations);
    assert!(!operations.is_empty());
    operations.retain(|id, route| operations_now.get(id) != Some(&*route));
    assert!(operations.is_empty(), "operations were renamed or moved: {operations:#?}");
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
