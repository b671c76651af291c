//! Verifies the files that released versions have written. The tests of `aegis verify` check altered files.

use std::fs::{self, File};
use std::io::Cursor;
use std::path::PathBuf;

use aegis_ledger::{Genesis, Outcome};

use crate::*;

/// The folders of the released versions, each with its genesis document.
fn released() -> Vec<(PathBuf, Genesis)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/data/released");
    let folders = fs::read_dir(folder).unwrap();
    let folders = folders.map(|entry| entry.unwrap().path());
    let folders = folders.filter(|path| path.is_dir());
    let genesis = |path: PathBuf| {
        let genesis = Genesis::parse(fs::read(path.join("genesis.json")).unwrap()).unwrap();
        (path, genesis)
    };
    folders.map(genesis).collect()
}

fn verify_bundle(report: &mut dyn CheckReporter, pin: Pin<'_>, bytes: Vec<u8>) -> Result<ProvenBundle, VerifyError> {
    let mut checks = Checks::new(report);
    let bundle = BundleFile::open(&mut checks, Cursor::new(bytes))?;
    let genesis = bundle.genesis(&mut checks, pin)?;
    let proven = bundle.recount(&mut checks, &genesis, Vec::new())?;
    proven.check_log(&mut checks)?;
    Ok(proven)
}

#[test]
fn released_bundles_and_certificates_are_valid() {
    for (folder, genesis) in released() {
        for name in ["approved", "ranked"] {
            let mut report = Vec::new();
            let bundle = fs::read(folder.join(format!("{name}.bundle"))).unwrap();
            let proven = verify_bundle(&mut report, Pin::Genesis(&genesis), bundle).unwrap();
            assert_eq!(proven.decision().statement.outcome, Outcome::Approved);
            let fails = |check: &Check| matches!(check, Check::Fails(_));
            assert!(report.len() > 10 && !report.iter().any(fails), "{report:?}");

            let mut checks = Checks::new(&mut report);
            let epochs = first_committee(&mut checks, &genesis, Vec::new()).unwrap();
            let certificate = fs::read(folder.join(format!("{name}.certificate"))).unwrap();
            let decision_file = proven.into_decision_file().to_text();
            for file in [certificate, decision_file.into_bytes()] {
                let file = CertificateFile::parse(&file).unwrap();
                file.verify(&mut checks, &epochs).unwrap();
            }
        }
    }
}

#[test]
fn invalid_bundles_and_unreadable_files_have_different_errors() {
    let (folder, genesis) = released().remove(0);
    let bundle = fs::read_to_string(folder.join("approved.bundle")).unwrap();
    let mut report = Vec::new();
    let altered = bundle.replacen(r#""seq":""#, r#""seq":"1"#, 1).into_bytes();
    let invalid = verify_bundle(&mut report, Pin::Genesis(&genesis), altered);
    assert!(matches!(invalid, Err(VerifyError::Invalid { .. })));
    assert!(matches!(report.last(), Some(Check::Fails(_))));

    // A folder can be opened, but not read.
    let folder = File::open(folder).unwrap();
    let unreadable = BundleFile::open(&mut Checks::new(&mut report), folder);
    assert!(matches!(unreadable, Err(VerifyError::Unreadable(_))));
}

#[test]
fn a_report_can_end_the_verification() {
    struct StoppingReporter(u32);

    impl CheckReporter for StoppingReporter {
        fn add(&mut self, _: Check) -> Result<(), ReceiverStopped> {
            self.0 = self.0.checked_sub(1).ok_or(ReceiverStopped)?;
            Ok(())
        }
    }

    let (folder, _) = released().remove(0);
    let bundle = fs::read(folder.join("approved.bundle")).unwrap();
    for checks in 0..4 {
        let stopped = verify_bundle(&mut StoppingReporter(checks), Pin::None, bundle.clone());
        assert!(matches!(stopped, Err(VerifyError::Stopped)));
    }
}
