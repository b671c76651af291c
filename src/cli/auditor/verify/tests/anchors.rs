//! Verifies bundles under an anchor. The forger in these tests has the Ed25519 key of every seat, of the registrar and of
//! every voter, but signs with ML-DSA keys of its own.

use aegis_crypto::note::{KeyList, PostQuantumCosigner, PostQuantumSecret, log_origin, seat_key_name};
use aegis_verify::TlogProof;

use super::made::{Lie, made};
use super::*;

/// A seat's Ed25519 key, and the ML-DSA key that it uses.
struct Seat(SecretKey, PostQuantumSecret, PostQuantumCosigner);

fn seats_with(numbers: [u8; 4], post_quantum_seed: impl Fn(u8) -> u8) -> [Seat; 4] {
    let cluster = genesis(4).cluster_id();
    numbers.map(|number| {
        let seed = SEATS + number - 1;
        let key = PostQuantumSecret::derive(&secret(post_quantum_seed(seed)), &cluster);
        let name = seat_key_name(&cluster, &format!("node-{number}"));
        let cosigner = PostQuantumCosigner::new(name, key.public()).unwrap();
        Seat(secret(seed), key, cosigner)
    })
}

fn honest(numbers: [u8; 4]) -> [Seat; 4] {
    seats_with(numbers, |seed| seed)
}

fn forgers() -> [Seat; 4] {
    seats_with([1, 2, 3, 4], |seed| seed + 30)
}

fn list(epoch: u64, seats: &[Seat], signers: &[Seat]) -> String {
    let cosigners = seats.iter().map(|seat| seat.2.clone()).collect();
    let list = KeyList::new(genesis(4).cluster_id(), epoch, 3, cosigners).unwrap();
    let notes = signers.iter().map(|seat| list.sign(&seat.2, &seat.0, &seat.1));
    let lines = notes.flat_map(|note| note.signatures().to_vec());
    Note::new(list.to_string(), lines.collect()).unwrap().to_text()
}

fn proof(bundle: &Bundle, signers: &[Seat], key_lists: Vec<String>) -> TlogProof {
    let published = bundle.checkpoint.as_ref().unwrap();
    let note = Note::parse(published.note.as_bytes()).unwrap();
    let root = *CheckpointBody::parse(note.text()).unwrap().root();
    let body = CheckpointBody::new(log_origin(&genesis(4).cluster_id(), 0), 3, root, Vec::new()).unwrap();
    let lines = signers.iter().map(|seat| seat.1.cosign(&seat.2, &body, 1).unwrap());
    TlogProof {
        key_lists,
        index: 2,
        path: published.proof.clone(),
        checkpoint: Note::new(body.to_text(), lines.collect()).unwrap(),
    }
}

fn anchored(bundle: &Bundle, proof: Option<&TlogProof>) -> (Exit, String) {
    let (folder, first) = (VerifyFolder::new(&genesis(4)), honest([1, 2, 3, 4]));
    let anchor = folder.put("anchor.txt", list(0, &first, &first));
    let file = folder.put("prop_7.bundle", text(bundle));
    if let Some(proof) = proof {
        folder.put("prop_7.tlog-proof", proof.to_string());
    }
    let (exit, out, err) = aegis(&["verify", "--bundle", &file, "--anchor", &anchor]);
    (exit, out + &err)
}

#[test]
fn an_anchor_leads_through_changes_of_all_seats() {
    let epochs = [[5, 2, 3, 4], [5, 6, 3, 4], [5, 6, 7, 4], [5, 6, 7, 8]].map(honest);
    let lists = epochs.iter().zip(1..).map(|(seats, epoch)| list(epoch, seats, seats));
    let mut proof = proof(&bundle(), &epochs[3][1..], lists.collect());
    let (exit, said) = anchored(&bundle(), Some(&proof));
    assert_eq!(exit, Exit::Done, "{said}");
    assert!(said.contains("by a quorum of epoch 4") && said.contains("-    contest:"), "{said}");

    // A founding replaces more seats at once than the earlier list can vouch for.
    proof.key_lists.remove(1);
    let (exit, said) = anchored(&bundle(), Some(&proof));
    assert_eq!(exit, Exit::Negative, "{said}");
    assert!(said.contains("they end with epoch 1"), "{said}");
}

#[test]
fn every_ed25519_key_together_gets_no_other_text_or_count_past_the_anchor() {
    let (seats, forgers) = (honest([1, 2, 3, 4]), forgers());
    let real = proof(&bundle(), &seats, Vec::new());
    assert_eq!(anchored(&bundle(), Some(&real)).0, Exit::Done);
    for forged in (0..4).map(|seed| made(seed, Lie::None)) {
        let (exit, out, err) = verify(&text(&forged));
        assert_eq!(exit, Exit::Done, "Ed25519 alone accepts the forgery: {out}{err}");
        let own = proof(&forged, &forgers, vec![list(1, &forgers, &forgers)]);
        let with_real_lines = TlogProof {
            checkpoint: Note::new(own.checkpoint.text().to_owned(), real.checkpoint.signatures().to_vec()).unwrap(),
            ..own.clone()
        };
        let by_two = proof(&forged, &seats[..2], vec![list(1, &forgers, &seats[..2])]);
        for proof in [None, Some(&real), Some(&own), Some(&with_real_lines), Some(&by_two)] {
            let (exit, said) = anchored(&forged, proof);
            assert_eq!(exit, Exit::Negative, "{said}");
        }
    }
}

/// A closing without ballots. Its audit entry is the same for every title.
fn without_ballots(title: &str) -> Bundle {
    let (genesis, document) = (genesis(4), DOCUMENT.replace("Lunch", title));
    let mut statement = Statement { proposal_digest: Digest::of(&document), ..statement(&genesis, 1) };
    let entry = entry(&statement, Tally::default());
    statement.audit_hash = entry.hash;
    Bundle {
        certificate: certify(0, &[100, 101, 102, 103], &statement),
        document,
        checkpoint: Some(published(&genesis, entry.hash, 3)),
        audit_entry: entry.into(),
        terms: None,
        electorate: Vec::new(),
        ballots: Vec::new(),
        evidence: Vec::new(),
        ..bundle()
    }
}

#[test]
fn a_closing_without_ballots_proves_no_text() {
    let real = proof(&without_ballots("Lunch"), &honest([1, 2, 3, 4]), Vec::new());
    let (exit, said) = anchored(&without_ballots("Lynch"), Some(&real));
    assert_eq!(exit, Exit::Negative, "{said}");
    assert!(said.contains("only ballots tie the proposal's text"), "{said}");
}
