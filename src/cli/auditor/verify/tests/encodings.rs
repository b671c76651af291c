//! Verifies the proofs of a release after Windows has saved them.

use std::fs;

use crate::terminal::failure::Exit;
use crate::tests::aegis;

const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/data/released/b478a41");
/// Each command with the file that it verifies.
const PROOFS: [(&str, &str); 5] = [
    ("verify FILE --genesis GENESIS", "approved.certificate"),
    ("verify FILE --genesis GENESIS", "approved.bundle"),
    ("verify --bundle FILE --genesis GENESIS", "approved.bundle"),
    ("verify --minutes FILE --genesis GENESIS", "minutes.json"),
    ("audit verify --file FILE", "audit.ndjson"),
];

type Saving = fn(String) -> Vec<u8>;

fn verify((command, name): (&str, &str), proof: Saving, genesis: Saving) -> (Exit, String, String) {
    let folder = tempfile::tempdir().unwrap();
    let [file, genesis] = [(name, proof), ("genesis.json", genesis)].map(|(name, save)| {
        let path = folder.path().join(name);
        fs::write(&path, save(fs::read_to_string(format!("{RELEASED}/{name}")).unwrap())).unwrap();
        path.to_str().unwrap().to_owned()
    });
    let words = command.split(' ').map(|word| match word {
        "FILE" => &file,
        "GENESIS" => &genesis,
        word => word,
    });
    aegis(&Vec::from_iter(words))
}

fn wide(text: String) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_proof_with_a_byte_order_mark_is_valid() {
    let marked: Saving = |text| format!("\u{feff}{text}").into();
    let redirected: Saving = |text| wide(format!("\u{feff}{}\r\n", text.trim_end().replace('\n', "\r\n")));
    for proof in PROOFS {
        let original = verify(proof, String::into_bytes, String::into_bytes);
        assert_eq!(original.0, Exit::Done, "{proof:?}: {}", original.2);
        for save in [marked, redirected] {
            assert_eq!(verify(proof, save, save), original, "{proof:?}");
        }
    }
}

#[test]
fn an_audit_export_may_end_with_blank_lines() {
    let (exit, _, err) = verify(PROOFS[4], |text| format!("{text}\n\r\n").into(), String::into_bytes);
    assert_eq!(exit, Exit::Done, "{err}");
}

#[test]
fn a_proof_in_another_encoding_is_not_called_invalid() {
    let older: Saving = |text| {
        let (start, end) = text.split_at(text.rfind('"').unwrap());
        [start.as_bytes(), b"\xe9", end.as_bytes()].concat()
    };
    for proof in PROOFS {
        for (save, cause) in [(older, "is not valid UTF-8"), (wide, "UTF-16 without a byte order mark")] {
            let (exit, out, err) = verify(proof, save, String::into_bytes);
            assert_eq!((exit, out.as_str()), (Exit::Failed, ""), "{proof:?}: {err}");
            assert!(err.contains(cause) && err.contains("as UTF-8"), "{proof:?}: {err}");
        }
    }
}
