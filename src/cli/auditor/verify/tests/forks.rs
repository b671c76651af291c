//! Verifies fork proofs that are written as the documentation describes them.

use serde_json::{Value, json};

use super::*;

/// A checkpoint of one entry, which these seats of the first committee have signed.
fn checkpoint(genesis: &Genesis, incarnation: u64, entry: &str, seats: [u8; 3]) -> String {
    let origin = format!("aegis/{}", genesis.cluster_id());
    let lines = format!("incarnation {incarnation},epoch 0,ordinal 1,chain {}", Digest::ZERO);
    let lines = lines.split(',').map(str::to_owned).collect();
    let body = CheckpointBody::new(origin.clone(), 1, leaf_hash(entry.as_bytes()), lines).unwrap();
    let signatures = seats.map(|seat| {
        let key = secret(SEATS + seat - 1);
        let named = NoteKey::new(format!("{origin}/node-{seat}"), key.public()).unwrap();
        named.line(&key.sign(&signed_text(&body)))
    });
    Note::new(body.to_text(), signatures.into()).unwrap().to_text()
}

#[test]
fn a_fork_proof_names_the_seats_that_signed_both_histories() {
    let genesis = genesis(4);
    let folder = VerifyFolder::new(&genesis);
    let verify = |incarnation, entry, more: &[&str]| {
        let proof = json!({
            "version": "1", "hash": leaf_hash(b"one"), "proof": [],
            "checkpoint": checkpoint(&genesis, 0, "one", [1, 2, 3]),
            "other_checkpoint": checkpoint(&genesis, incarnation, entry, [2, 3, 4]),
        });
        let (file, genesis) = (folder.put("fork.json", proof.to_string()), folder.path("genesis.json"));
        aegis(&[&["verify", "--fork", &file, "--genesis", &genesis], more].concat())
    };
    let (exit, out, err) = verify(0, "other", &[]);
    assert_eq!(exit, Exit::Done, "{err}");
    assert!(out.contains("; node-2, node-3 signed both.\n\nHonest seats never"), "{out}");

    let change = Statement {
        next_committee: Some(NextCommittee { epoch: 1, seats: seats(&[100, 101, 102, 104]) }),
        ..statement(&genesis, 2)
    };
    let change = folder.put("change", certify(0, &[100, 101, 102, 103], &change));
    let (_, out, _) = verify(0, "other", &["-o", "json", "--committee-certificates", &change]);
    let found: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(found["signed_both"], json!(["node-2", "node-3"]));
    assert_eq!(found["retired"], true);

    for (incarnation, entry, why) in [(0, "one", "do not contradict"), (7, "other", "a restore is not a fork")] {
        let (exit, _, err) = verify(incarnation, entry, &[]);
        assert!(exit == Exit::Negative && err.contains(why), "{err}");
    }
}
