//! Verifies the same bundles with this program and with `examples/verify_bundle.py`, which was written from the
//! documentation alone.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use aegis_answers::bundle::Bundle;
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde_json::Value;

use super::made::{Lie, OPTIONS, SecretLie, SeededRandom, made, made_secret, made_with_safeguards};
use super::{VerifyFolder, cancelled, contested, genesis, text};
use crate::terminal::failure::Exit;
use crate::tests::aegis;

/// The number of bundles that a test alters. `make soak` raises it.
fn alterations() -> u64 {
    std::env::var("AEGIS_SIM_SEEDS").map_or(300, |number| number.parse().unwrap())
}

/// The path of a file in the project.
pub(super) fn project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// The verdict of `examples/verify_bundle.py` on each file.
fn other_judge(genesis: &str, files: &[String]) -> BTreeMap<String, String> {
    // Only this interpreter finds the Python packages of the distribution.
    let output = Command::new("/usr/bin/python3")
        .arg("-B")
        .arg(project("examples/verify_bundle.py"))
        .arg(genesis)
        .args(files)
        .output()
        .unwrap();
    let said = String::from_utf8(output.stdout).unwrap();
    let failed = String::from_utf8(output.stderr).unwrap();
    assert_eq!(failed, "", "the Python verifier gave no verdict on some files");
    let said: BTreeMap<_, _> = said
        .lines()
        .filter_map(|line| line.split_once(": "))
        .map(|(file, verdict)| (file.to_owned(), verdict.to_owned()))
        .collect();
    assert_eq!(said.len(), files.len());
    said
}

/// Collects the JSON pointers of all values in a document.
fn places(value: &Value, at: &str, found: &mut Vec<String>) {
    let mut go = |name: &str, value| {
        let at = format!("{at}/{name}");
        places(value, &at, found);
        found.push(at);
    };
    match value {
        Value::Array(items) => {
            for (place, item) in items.iter().enumerate() {
                go(&place.to_string(), item);
            }
        }
        Value::Object(members) => {
            for (name, member) in members {
                go(name, member);
            }
        }
        _ => {}
    }
}

/// Changes or removes a random value.
fn alter(bundle: &mut Value, draw: &mut SeededRandom) {
    // Each field of a bundle is chosen with the same probability, whatever its length.
    let members: Vec<String> = bundle.as_object().unwrap().keys().cloned().collect();
    let member = format!("/{}", draw.one_of(&members));
    let mut all = vec![member.clone()];
    places(bundle.pointer(&member).unwrap(), &member, &mut all);
    let place = draw.one_of(&all);
    let other = bundle.pointer(&draw.one_of(&all)).unwrap().clone();
    if draw.one_in(5) {
        let (parent, name) = place.rsplit_once('/').unwrap();
        match bundle.pointer_mut(parent).unwrap() {
            Value::Array(items) => drop(items.remove(name.parse().unwrap())),
            Value::Object(members) => drop(members.remove(name)),
            _ => unreachable!("only arrays and objects contain other values"),
        }
        return;
    }
    match bundle.pointer_mut(&place).unwrap() {
        Value::Bool(value) => *value = !*value,
        Value::String(text) if !text.is_empty() && !draw.one_in(6) => {
            let at = draw.below(text.len());
            let with = draw.one_of(&["0", "1", "9", "a", "Z", "", "\n", "\""]);
            if text.is_char_boundary(at) && text.is_char_boundary(at + 1) {
                text.replace_range(at..=at, with);
            }
        }
        Value::Array(items) if !items.is_empty() && draw.one_in(2) => {
            let (one, two) = (draw.below(items.len()), draw.below(items.len()));
            if one == two {
                items.push(items[one].clone());
            } else {
                items.swap(one, two);
            }
        }
        value => *value = other,
    }
}

/// Checks that both verifiers have the same verdict on each file, and returns the valid files.
fn agreed_valid<'f>(genesis: &str, files: &'f [String]) -> Vec<&'f String> {
    let others = other_judge(genesis, files);
    let (mut valid, mut disagree) = (Vec::new(), Vec::new());
    for file in files {
        let (exit, _, fault) = aegis(&["verify", "--bundle", file, "--genesis", genesis]);
        let other = &others[file];
        let holds = exit == Exit::Done;
        valid.extend(holds.then_some(file));
        if holds == other.starts_with("not valid") {
            disagree.push(format!("{file}: {fault}, the other judge: {other}"));
        }
    }
    assert!(disagree.is_empty(), "{}: {disagree:#?}", disagree.len());
    valid
}

#[test]
fn both_verifiers_agree_about_altered_bundles_of_secret_votes() {
    aegis_testkit::needs!("python3-cryptography");
    let folder = VerifyFolder::new(&genesis(4));
    let mut files = Vec::new();
    for seed in 0..alterations() {
        let mut draw = SeededRandom::of(seed);
        let (lie, secret_lie) = match seed % 8 {
            0 => (draw.one_of(&Lie::ALL[1..]), SecretLie::None),
            1 => (Lie::None, draw.one_of(&SecretLie::ALL)),
            _ => (Lie::None, SecretLie::None),
        };
        let mut bundle = serde_json::to_value(made_secret(seed, lie, secret_lie)).unwrap();
        match bundle.get_mut("decryption") {
            _ if seed % 8 < 2 => {}
            Some(decryption) if seed % 2 == 0 => alter(decryption, &mut draw),
            _ => alter(&mut bundle, &mut draw),
        }
        files.push(folder.put(&format!("{seed}-{lie:?}-{secret_lie:?}"), bundle.to_string()));
    }
    let valid = agreed_valid(&folder.path("genesis.json"), &files);
    assert!((2..30).contains(&(valid.len() * 100 / files.len())), "{} hold", valid.len());
    let lies: Vec<_> = valid.iter().filter(|file| !file.ends_with("-None")).collect();
    assert!(lies.is_empty(), "{lies:?}");
}

#[test]
fn both_verifiers_accept_every_kind_of_secret_vote() {
    aegis_testkit::needs!("python3-cryptography");
    let folder = VerifyFolder::new(&genesis(4));
    let genesis = folder.path("genesis.json");
    let bundle = |seed| text(&made_secret(seed, Lie::None, SecretLie::None));
    let files: Vec<_> = (0..60).map(|seed| folder.put(&seed.to_string(), bundle(seed))).collect();
    for file in &files {
        let (exit, out, err) = aegis(&["verify", "--bundle", file, "--genesis", &genesis]);
        assert!(exit == Exit::Done && out.contains("not yet reviewed"), "{file}: {out}{err}");
    }
    let others = other_judge(&genesis, &files);
    let is_valid = |verdict: &String| verdict.contains("not yet reviewed");
    assert!(others.values().all(is_valid), "{others:#?}");
}

#[test]
fn both_verifiers_agree_about_altered_bundles() {
    aegis_testkit::needs!("python3-cryptography");
    let folder = VerifyFolder::new(&genesis(4));
    let genesis = folder.path("genesis.json");
    let mut files = Vec::new();
    for seed in 0..alterations() {
        let half = usize::try_from(seed / 2).unwrap();
        let lie = match seed % 2 {
            0 => Lie::None,
            _ => Lie::ALL[half % Lie::ALL.len()],
        };
        let mut bundle = serde_json::to_value(made(seed, lie)).unwrap();
        if lie == Lie::None {
            alter(&mut bundle, &mut SeededRandom::of(seed));
        }
        files.push(folder.put(&format!("{seed}-{lie:?}"), bundle.to_string()));
    }
    let held = agreed_valid(&genesis, &files).len();
    // Not every change makes a bundle invalid: some only remove a reason, and some lies do not apply to the vote.
    assert!((5..50).contains(&(held * 100 / files.len())), "{held} hold");
}

#[test]
fn both_verifiers_accept_every_kind_of_bundle() {
    aegis_testkit::needs!("python3-cryptography");
    let folder = VerifyFolder::new(&genesis(4));
    let genesis = folder.path("genesis.json");
    let others = [contested(), cancelled()];
    let bundles: Vec<_> = (0..250).map(|seed| made(seed, Lie::None)).chain(others).collect();
    for setting in ["seats", "choose", "complete", "tie", "threshold", "absent", "hold_s"] {
        let has_it = |bundle: &&Bundle| bundle.document.contains(&format!("\"{setting}\":"));
        assert!(bundles.iter().filter(has_it).count() >= 3, "{setting}");
    }
    let files = (0_u16..).zip(&bundles);
    let files = files.map(|(place, bundle)| folder.put(&place.to_string(), text(bundle)));
    let files: Vec<_> = files.collect();
    let others = other_judge(&genesis, &files);
    for file in &files {
        let (exit, out, err) = aegis(&["verify", "--bundle", file, "--genesis", &genesis]);
        assert_eq!(exit, Exit::Done, "{file}: {out}{err}, the other judge: {}", others[file]);
        assert!(!others[file].starts_with("not valid"), "{file}: {}", others[file]);
    }
}

#[test]
fn both_verifiers_count_with_safeguards_exactly_if_the_version_says_so() {
    aegis_testkit::needs!("python3-cryptography");
    let folder = VerifyFolder::new(&genesis(4));
    let (mut honest, mut relabelled, mut with_rights) = (Vec::new(), Vec::new(), 0);
    for seed in 0..2 * alterations() {
        let mut bundle = made_with_safeguards(seed);
        honest.push(folder.put(&seed.to_string(), text(&bundle)));
        let version = &mut bundle.terms.as_mut().unwrap().tally_version;
        with_rights += usize::from(*version > 200);
        if *version > 100 || seed % 10 == 0 {
            *version = (*version + 100 * (1 + u32::from(seed % 4 < 2))) % 300;
            relabelled.push(folder.put(&format!("{seed}-{version}"), text(&bundle)));
        }
    }
    assert!(relabelled.len() > honest.len() / 6 && with_rights > 0, "{} {with_rights}", relabelled.len());
    let genesis = folder.path("genesis.json");
    assert_eq!(agreed_valid(&genesis, &honest), Vec::from_iter(&honest));
    assert_eq!(agreed_valid(&genesis, &relabelled), [""; 0]);
}

#[test]
fn both_verifiers_warn_of_the_same_decisions_of_a_minority() {
    aegis_testkit::needs!("python3-cryptography");
    let folder = VerifyFolder::new(&genesis(4));
    let genesis = folder.path("genesis.json");
    let files =
        Vec::from_iter((0..1_000).map(|seed| made(seed, Lie::None)).enumerate().filter_map(|(seed, bundle)| {
            let terms = bundle.terms.as_ref()?;
            let may_lack = terms.power == aegis_ledger::PowerSource::Equal && !terms.options.is_empty();
            (may_lack || bundle.document.contains("hold_s")).then(|| folder.put(&seed.to_string(), text(&bundle)))
        }));
    let (others, mut warned) = (other_judge(&genesis, &files), 0);
    for file in &files {
        let (exit, out, err) = aegis(&["verify", "--bundle", file, "--genesis", &genesis]);
        let warns = format!("{out}{err}").contains("too few electors supported");
        assert_eq!((exit, warns), (Exit::Done, others[file].contains("too few supporters")), "{file}: {out}{err}");
        warned += u32::from(warns);
    }
    assert!(warned > 0);
}

/// Collects the names of all fields, also inside texts that are JSON, base64 or signed statements.
fn names(value: &Value, found: &mut BTreeSet<String>) {
    match value {
        Value::Object(members) => {
            for (name, member) in members {
                found.insert(name.clone());
                names(member, found);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| names(item, found)),
        Value::String(text) => {
            let parts = text.split('.').filter_map(|part| URL_SAFE_NO_PAD.decode(part).ok());
            let texts = parts.chain(STANDARD.decode(text).ok());
            for text in texts.chain([text.clone().into_bytes()]) {
                if let Ok(inner @ (Value::Object(_) | Value::Array(_))) = serde_json::from_slice(&text) {
                    names(&inner, found);
                }
            }
        }
        _ => {}
    }
}

#[test]
fn the_documentation_names_every_field_of_a_bundle() {
    let mut found = BTreeSet::new();
    for seed in 0..100 {
        let bundle = match seed % 10 {
            0 => made_secret(seed, Lie::None, SecretLie::None),
            _ => made(seed, Lie::None),
        };
        let mut bundle = serde_json::to_value(bundle).unwrap();
        // The fields of the proposal's own document are not part of the bundle's format.
        bundle.as_object_mut().unwrap().remove("document");
        names(&bundle, &mut found);
    }
    let pages = [
        "certificates",
        "counting",
        "formats/README",
        "formats/audit-entry",
        "formats/committees",
        "policies",
        "secret-format",
    ];
    let pages = pages.map(|page| std::fs::read_to_string(project(&format!("docs/{page}.md"))));
    let pages = pages.map(Result::unwrap).concat();
    // Some objects use the vote's options or numbers as field names.
    let is_own = |name: &String| OPTIONS.contains(&name.as_str()) || name.parse::<u8>().is_ok();
    let is_named = |name: &String| is_own(name) || pages.contains(&format!("`{name}`"));
    found.retain(|name| !is_named(name));
    assert!(found.is_empty(), "no page names {found:?}");
}
