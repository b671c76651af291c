use aegis_answers::audit::ConsistencyProof;
use aegis_crypto::merkle::{SubtreeHashes as _, consistency_proof, inclusion_proof, root_of};
use aegis_testkit::MadeLog;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;
use crate::Epochs;

fn genesis_only(log: &MadeLog) -> CommitteeChain {
    CommitteeChain::new(Epochs::of(&log.genesis, Vec::new()).unwrap())
}

fn signed(log: &MadeLog) -> SignedHistory {
    let committees = genesis_only(log).branch(&log.changes).unwrap();
    SignedHistory::new(committees, log.note().as_bytes()).unwrap()
}

fn found(larger: &MadeLog, smaller: &MadeLog) -> Option<ForkProof> {
    signed(larger).fork_with(larger, &signed(smaller)).unwrap()
}

/// Finds the fork, and verifies its file with the genesis document alone.
fn proven(larger: &MadeLog, smaller: &MadeLog) -> ProvenFork {
    let file = found(larger, smaller).unwrap().to_text();
    let proof = ForkProof::parse(file.as_bytes()).unwrap();
    proof.verify(&genesis_only(larger)).unwrap()
}

fn consistency(larger: &MadeLog, from: u64) -> ConsistencyProof {
    let to = larger.size();
    ConsistencyProof {
        from,
        to,
        from_root: root_of(larger, from).unwrap(),
        to_root: root_of(larger, to).unwrap(),
        proof: consistency_proof(larger, from, to).unwrap(),
    }
}

/// The proof that an accuser would make of two histories, whether they contradict each other or not.
fn accusation(larger: &MadeLog, smaller: &MadeLog) -> ForkProof {
    let other = OtherText::Checkpoint(signed(smaller));
    let path = consistency(larger, smaller.size());
    ForkProof::new(&signed(larger), &other, path.from_root, path.proof)
}

#[test]
fn both_sides_prove_a_fork_at_any_two_sizes() {
    let common = MadeLog::new(4).grown("common", 1);
    for shorter in 1..=7 {
        for longer in shorter..=8 {
            let (smaller, larger) = (common.grown("a", shorter), common.grown("b", longer));
            let size = smaller.size();
            let fork = proven(&larger, &smaller);
            assert_eq!(fork.conflict, ForkConflict::Entries { size });
            let path = consistency(&larger, size);
            let from_below = signed(&smaller).fork_with_larger(&signed(&larger), &path);
            assert_eq!(from_below.unwrap(), Some(fork.proof));
        }
    }
}

#[test]
fn a_proof_names_the_seats_that_signed_both_histories() {
    let common = MadeLog::new(4);
    let (one, mut other) = (common.grown("a", 3), common.grown("b", 2));
    other.absent = 0;
    let fork = proven(&one, &other);
    assert_eq!(
        fork.to_string(),
        "two signed histories differ in the first 3 entries of the audit log; node-2, node-3 signed both"
    );
    assert_eq!(fork.id, proven(&other.grown("c", 5), &one).id);
    assert!(!fork.is_by_retired_keys(signed(&one).committee()));
}

#[test]
fn lag_restores_and_changes_of_the_committee_are_no_forks() {
    let snapshot = MadeLog::new(4).grown("common", 2);
    let changed = snapshot.grown("lost", 2).with_new_seat(5).grown("lost", 1);
    let mut restored = snapshot.clone();
    restored.incarnation = 77;
    let honest = [
        snapshot.clone(),
        snapshot.grown("lost", 1),
        changed.grown("lost", 4),
        changed,
        restored.grown("new", 1),
        restored.grown("new", 1).with_new_seat(6).grown("new", 3),
    ];
    for one in &honest {
        for other in &honest {
            assert_eq!(found(one, other), None);
            let certificate = other.certificate(None);
            let replaced = signed(one).fork_with_certificate(one, &certificate);
            assert_eq!(replaced.unwrap(), None);
            if one.size() >= other.size() {
                let fault = accusation(one, other).verify(&genesis_only(one));
                match fault.unwrap_err() {
                    ForkFault::Consistent => assert_eq!(one.incarnation, other.incarnation),
                    ForkFault::Incarnations { .. } => {}
                    fault => panic!("{fault}"),
                }
            }
        }
    }
}

#[test]
fn a_server_cannot_frame_the_committee_with_a_false_root() {
    let smaller = MadeLog::new(4).grown("a", 3);
    let larger = smaller.grown("a", 3);
    let mut path = consistency(&larger, smaller.size());
    let compare = |path: &ConsistencyProof| signed(&smaller).fork_with_larger(&signed(&larger), path);
    assert_eq!(compare(&path), Ok(None));
    path.from_root = Digest::of("false");
    assert!(compare(&path).is_err());
    let framed = ForkProof { hash: path.from_root, ..accusation(&larger, &smaller) };
    let fault = framed.verify(&genesis_only(&larger)).unwrap_err();
    assert!(matches!(fault, ForkFault::Tree(_)), "{fault}");
}

#[test]
fn a_certificate_whose_entry_was_replaced_proves_a_fork() {
    let common = MadeLog::new(4).grown("common", 2);
    let (log, certificate) = (common.grown("a", 4), common.grown("b", 1).certificate(None));
    let proof = signed(&log).fork_with_certificate(&log, &certificate);
    let fork = proof.unwrap().unwrap().verify(&genesis_only(&log)).unwrap();
    let (proposal, entry) = (ProposalNo(3), 3);
    assert_eq!(fork.conflict, ForkConflict::Closing { proposal, entry });

    let honest = ForkProof {
        other_certificate: Some(common.certificate(None)),
        hash: log.node(0, 2).unwrap(),
        proof: inclusion_proof(&log, 2, log.size()).unwrap(),
        ..fork.proof
    };
    let fault = honest.verify(&genesis_only(&log)).unwrap_err();
    assert!(matches!(fault, ForkFault::Consistent), "{fault}");
}

#[test]
fn two_results_of_one_closing_are_a_fork() {
    let one = MadeLog::new(4).grown("a", 2);
    let mut other = one.clone();
    other.chain = Digest::of("contested");
    let ordinal = Ordinal(2);
    let conflict = proven(&one, &other).conflict;
    assert_eq!(conflict, ForkConflict::Statements { ordinal });
}

#[test]
fn changing_the_committee_does_not_hide_a_fork() {
    let common = MadeLog::new(4).grown("common", 1).with_new_seat(5);
    let one = common.with_new_seat(6).grown("a", 3);
    let other = common.with_new_seat(7).grown("b", 1);
    let fork = proven(&one, &other);
    assert_eq!(fork.culprits.len(), 3);
    assert!(!fork.is_by_retired_keys(signed(&common).committee()));
    assert!(fork.is_by_retired_keys(signed(&one).committee()));

    // A verifier that knows the older change completes a proof without it.
    let short = fork.proof.shortened(one.changes[1].len());
    assert_eq!(short.committee_changes, one.changes[1..]);
    let fault = short.verify(&genesis_only(&one)).unwrap_err();
    assert_eq!(fault.unknown_epoch(), Some((1, 0)));
    let completed = short.verify(signed(&other).committees()).unwrap();
    assert_eq!(completed.proof, fork.proof);
}

#[test]
fn retired_keys_cannot_take_the_id_of_a_fork_by_the_current_committee() {
    let old = MadeLog::new(4).grown("common", 1);
    let (real, invented) = (old.with_new_seat(5), old.with_new_seat(6));
    let fork_of = |log: &MadeLog| proven(&log.grown("a", 1), &log.grown("b", 1));
    let current = signed(&real);
    assert!(!fork_of(&real).is_by_retired_keys(current.committee()));
    for log in [&old, &invented] {
        assert!(fork_of(log).is_by_retired_keys(current.committee()));
        assert_ne!(fork_of(log).id, fork_of(&real).id);
    }
}

#[test]
fn lines_that_strangers_add_to_a_note_are_removed() {
    let common = MadeLog::new(4);
    let (one, other) = (common.grown("a", 2), common.grown("b", 1));
    let proof = found(&one, &other).unwrap();
    let note = one.note();
    let repeated = note.lines().last().unwrap();
    let padded =
        ForkProof { checkpoint: format!("{note}\u{2014} a-private-text AAAAAAAA\n{repeated}\n"), ..proof.clone() };
    assert_eq!(padded.verify(&genesis_only(&one)).unwrap().proof, proof);
}

#[test]
fn a_damaged_proof_is_refused_or_proves_the_same() {
    let common = MadeLog::new(4).with_new_seat(5);
    let (one, other) = (common.grown("a", 9), common.grown("b", 3));
    let replaced = signed(&one).fork_with_certificate(&one, &other.certificate(None));
    let proofs = [found(&one, &other).unwrap(), replaced.unwrap().unwrap()];
    let known = genesis_only(&one);
    let config = ProptestConfig {
        cases: 600,
        rng_seed: RngSeed::Fixed(44),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let inserted = prop::collection::vec(prop_oneof![any::<u8>(), b'0'..=b'z'], 0..3);
    proptest!(config, |(kind in 0..2_usize, at: prop::sample::Index, removed in 0..3_usize, inserted in inserted)| {
        let mut bytes = proofs[kind].to_text().into_bytes();
        let at = at.index(bytes.len() - removed);
        bytes.splice(at..at + removed, inserted);
        if let Ok(fork) = ForkProof::parse(&bytes).and_then(|proof| proof.verify(&known)) {
            prop_assert_eq!(&fork.proof, &proofs[kind]);
        }
    });
}
