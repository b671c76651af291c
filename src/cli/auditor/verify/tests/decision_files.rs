//! Tests decision files: creating them from a bundle, reading them after an editor has saved them, finding changes, and
//! explaining them.

use serde_json::{Value, json};

use super::*;
use crate::auditor::verify::decision_file;
use crate::terminal::console::tests::console;

/// The decision file of [`bundle`].
fn decided() -> String {
    let folder = VerifyFolder::new(&genesis(4));
    let file = folder.put("bundle", text(&bundle()));
    let (mut console, out, _) = console(false);
    let made = decision_file(&mut console, file.as_ref(), &[]).unwrap();
    assert_eq!(out.text(), "", "successful checks were printed");
    made.to_text()
}

/// A decision file with these texts, and a certificate with their digests.
fn naming(document: &str, result: &str) -> String {
    let genesis = genesis(4);
    let statement = Statement {
        outcome: Outcome::Approved,
        proposal_digest: Digest::of(document),
        result: Digest::of(result),
        ..statement(&genesis, 1)
    };
    let certificate = certify(0, &[100, 101, 102, 103], &statement);
    let file = json!({
        "version": "1", "certificate": certificate, "document": document, "result": result,
    });
    file.to_string()
}

fn verify_file(file: impl AsRef<[u8]>, words: &[&str]) -> (Exit, String, String) {
    let folder = VerifyFolder::new(&genesis(4));
    let (file, genesis) = (folder.put("decision", file), folder.path("genesis.json"));
    aegis(&[words, &["verify", &file, "--genesis", &genesis]].concat())
}

#[test]
fn a_decision_file_is_explained_in_words() {
    let (exit, out, err) = verify_file(decided(), &[]);
    assert_eq!((exit, err.as_str()), (Exit::Done, ""), "{out}");
    let words = "\n\
        Lunch\n  \
          decision  approved\n  \
          votes     3 for, 0 against, 0 abstained\n  \
          voted     4 of 5 electors, 1 not counted because of evidence against them; the quorum is 2\n  \
          threshold at least 50.1 %\n            \
                    only the bundle shows whether the policy counts ties, abstentions or later rounds otherwise\n  \
          policy    standard, version 1\n  \
          closed    2027-01-15T08:01:00.000Z\n  \
          final     not before 2027-01-18T08:01:00.000Z; only the verdict shows how the proposal has ended\n  \
          proposal  prop_7, round 1, closing 1 of cluster ";
    assert!(out.contains(words), "{out}");
    for line in ["ok   document: its digest is ", "ok   result: its digest is "] {
        assert!(out.contains(line), "{out}");
    }
    assert!(out.contains("It does not prove how anybody voted"), "{out}");
    assert!(out.contains("This file shows only round 1 of prop_7, in the space default."), "{out}");
}

#[test]
fn the_certificate_in_a_decision_file_is_unchanged() {
    let file: Value = serde_json::from_str(&decided()).unwrap();
    assert_eq!(file["certificate"], bundle().certificate);
    assert_eq!(file["document"], DOCUMENT);
    let (exit, out, err) = verify_file(file["certificate"].as_str().unwrap(), &[]);
    assert_eq!(exit, Exit::Done, "{out}{err}");
    assert!(out.contains("prop_7 is approved: round 1"), "{out}");
    assert!(out.contains("This file shows only round 1 of prop_7, and not its space."), "{out}");
}

#[test]
fn json_output_contains_the_certified_texts() {
    let read = |out: &str| serde_json::from_str::<Value>(out).unwrap();
    let (exit, out, _) = verify_file(decided(), &["-o", "json"]);
    assert_eq!(exit, Exit::Done);
    let mut shown = read(&out);
    assert_eq!(shown["document"]["title"], "Lunch");
    assert_eq!(shown["result"]["choices"]["for"]["heads"], "3");
    assert_eq!(shown["checks"].as_array().unwrap().len(), 4);
    // The other fields are the same as for the certificate without the texts.
    let (_, out, _) = verify_file(bundle().certificate, &["-o", "json"]);
    let alone = read(&out);
    let members = shown.as_object_mut().unwrap();
    members.retain(|name, _| name != "document" && name != "result");
    members["checks"].as_array_mut().unwrap().truncate(2);
    assert_eq!(shown, alone);
}

#[test]
fn a_decision_file_that_an_editor_has_saved_stays_valid() {
    let (file, certificate) = (decided(), bundle().certificate);
    let compact = serde_json::from_str::<Value>(&file).unwrap().to_string();
    for saved in [
        format!("\u{feff}{file}"),
        file.replace('\n', "\r\n"),
        format!("{file}\r\n\n"),
        compact,
        format!("\u{feff}{certificate}\r\n"),
    ] {
        let (exit, out, err) = verify_file(&saved, &[]);
        assert_eq!(exit, Exit::Done, "{saved:?}: {out}{err}");
    }
    // The signatures cover the certificate's exact bytes, so it cannot be indented.
    let value: Value = serde_json::from_str(&certificate).unwrap();
    let (exit, _, err) = verify_file(serde_json::to_string_pretty(&value).unwrap(), &[]);
    assert_eq!(exit, Exit::Failed);
    assert!(err.contains("do not change the file"), "{err}");
}

#[test]
fn the_changed_part_of_a_decision_file_is_named() {
    let file = decided();
    let cut = &file[..file.len() / 2];
    for (altered, expected) in [
        (file.replace("Lunch", "Dinner"), "the document's digest is "),
        (file.replace(r#"\"heads\":\"3\""#, r#"\"heads\":\"4\""#), "the result's digest is "),
        (
            file.replace(r#""version": "1""#, r#""version": "2""#),
            r#"the decision file has version "2", but this program knows only version "1""#,
        ),
        (file.replace(r#""result""#, r#""results""#), "the decision file is incomplete or malformed"),
        (cut.to_owned(), "neither a certificate nor a decision file"),
    ] {
        assert_ne!(altered, file);
        let (exit, out, err) = verify_file(altered, &[]);
        assert_eq!(exit, Exit::Negative, "{expected}: {out}");
        assert!(err.contains(expected), "{expected}: {err}");
    }
}

#[test]
fn decision_files_prove_later_committees() {
    let genesis = genesis(4);
    let (first, second) = ([100, 101, 102, 103], [100, 101, 102, 113]);
    let change = certify(0, &first, &decides(&genesis, 5, 1, &second));
    let newest = certify(1, &second, &statement(&genesis, 6));
    let result = FullResult::new(&Tally::default(), None).into_canonical();
    let with = |certificate: &str, changes: &[&str]| {
        let file = json!({
            "version": "1", "certificate": certificate, "document": DOCUMENT, "result": result,
            "committee_changes": changes,
        });
        file.to_string()
    };
    let (exit, out, err) = verify_file(with(&newest, &[&change]), &[]);
    assert_eq!(exit, Exit::Done, "{err}");
    assert!(out.contains("ok   epoch 1: closing 5 decides"), "{out}");
    let (exit, _, err) = verify_file(with(&newest, &[]), &[]);
    assert_eq!(exit, Exit::Failed);
    assert!(err.contains("--committee-certificates"), "{err}");

    // A decision file can be given in place of a committee's certificate, and replaces the certificates in the verified
    // file.
    let folder = VerifyFolder::new(&genesis);
    let later = folder.put("later", with(&change, &[]));
    let path = folder.path("genesis.json");
    for file in [newest.clone(), with(&newest, &[&change])] {
        let file = folder.put("newest", file);
        let words = ["verify", &file, "--genesis", &path];
        let (exit, out, err) = aegis(&[&words[..], &["--committee-certificates", &later]].concat());
        assert_eq!(exit, Exit::Done, "{out}{err}");
    }
}

#[test]
fn control_characters_are_removed_and_unknown_results_reported() {
    let result = FullResult::new(&Tally::default(), None).into_canonical();
    let (exit, out, err) = verify_file(naming(r#"{"title":"\u001b[2JLunch"}"#, &result), &[]);
    assert_eq!(exit, Exit::Done, "{err}");
    assert!(out.contains("\n\u{fffd}[2JLunch\n"), "{out:?}");
    assert!(out.contains("votes     none, since voting never opened"), "{out}");

    let (exit, out, err) = verify_file(naming(DOCUMENT, r#"{"choices":[]}"#), &[]);
    assert_eq!(exit, Exit::Done, "{err}");
    assert!(out.contains("-    explanation: this version of aegis cannot"), "{out}");
    assert!(out.contains("prop_7 is approved: round 1"), "{out}");
}
