use std::collections::BTreeSet;
use std::sync::Mutex;

use aegis_crypto::Fingerprint;
use proptest::prelude::*;

use super::*;
use crate::evidence::Evidence;
use crate::normal_case::Head;
use crate::proof::PreparedProof;
use crate::signature::Signature;
use crate::testing::{Seat, committee, head, prepared, proof, scope, stable, stable_of, value, value_in};

fn verify_in(count: u8, message: Message) -> Result<VerifiedFrame, Invalid> {
    let scope = scope();
    MessageVerifier::new(scope, committee(count)).verify(Frame { scope, message })
}

fn verify(message: Message) -> Result<VerifiedFrame, Invalid> {
    verify_in(4, message)
}

/// Proof that a committee of four prepared a value in view 0.
fn prepared_in_0(sequence: u64, outcome: &str) -> Arc<PreparedProof> {
    prepared(&committee(4), Seat::signing, 0, sequence, &value(sequence, outcome))
}

fn signatures(head: Head, seats: &[u8]) -> Vec<(SeatNo, Signature)> {
    seats.iter().map(|seat| (SeatNo(*seat), Seat::signing(*seat).checkpoint(head).signature)).collect()
}

fn prepares(sequence: u64, digest: Digest, seats: &[u8]) -> Vec<(SeatNo, Signature)> {
    seats
        .iter()
        .map(|seat| {
            let prepare = Seat::signing(*seat).prepare(0, sequence, digest);
            (SeatNo(*seat), prepare.signature)
        })
        .collect()
}

/// A view change of seat 2 to view 1 that contains a proof.
fn view_change_with(proof: Arc<PreparedProof>) -> Message {
    Message::ViewChange(Seat::signing(2).view_change(1, None, vec![proof]))
}

/// Three view changes to view 1. The view change of seat 1 contains a proof.
fn quorum_of_changes() -> Vec<Arc<ViewChange>> {
    vec![
        Seat::signing(0).view_change(1, None, vec![]),
        Seat::signing(1).view_change(1, None, vec![prepared_in_0(5, "approved")]),
        Seat::signing(3).view_change(1, None, vec![]),
    ]
}

fn rejection(message: Arc<NewView>) -> Invalid {
    verify(Message::NewView(message)).unwrap_err()
}

#[test]
fn messages_of_another_scope_are_rejected() {
    let ours = scope();
    let cluster = Digest::of("another cluster");
    let incarnation = ours.incarnation + 1;
    let epoch = ours.epoch + 1;
    for theirs in [Scope { cluster, ..ours }, Scope { incarnation, ..ours }, Scope { epoch, ..ours }] {
        let prepare = Seat::signing_in(theirs, 2).prepare(0, 1, Digest::of("a value"));
        let named = Frame { scope: theirs, message: Message::Prepare(prepare.clone()) };
        let verifier = MessageVerifier::new(ours, committee(4));
        assert_eq!(verifier.verify(named), Err(Invalid::Scope { found: Box::new(theirs), expected: Box::new(ours) }));
        // If the scope in the frame is replaced by ours, the signature is invalid.
        let proposal = Seat::signing_in(theirs, 0).pre_prepare(0, 1, &value(1, "approved"));
        let checkpoint = Seat::signing_in(theirs, 2).checkpoint(head(1, "tree"));
        let change = Seat::signing_in(theirs, 2).view_change(1, None, vec![]);
        for (seat, message) in [
            (2, Message::Prepare(prepare)),
            (0, Message::PrePrepare(proposal)),
            (2, Message::Checkpoint(checkpoint)),
            (2, Message::ViewChange(change)),
        ] {
            let signer = Invalid::Signer(QuorumProofError::Signature(SeatNo(seat)));
            assert_eq!(verify(message), Err(signer));
        }
    }
}

/// A commit signs the certificate's payload, which contains the epoch, but has the cluster and the incarnation only in
/// the statement. A seat keeps its key when the cluster is restored, so a commit from before the restore must not count
/// after it.
#[test]
fn commits_from_another_scope_are_neither_votes_nor_evidence() {
    let ours = scope();
    let epoch = Scope { epoch: 1, ..ours };
    let commit = Seat::signing_in(epoch, 2).commit(0, 1, &value(1, "approved"));
    let signer = Invalid::Signer(QuorumProofError::Signature(SeatNo(2)));
    assert_eq!(verify(Message::Commit(commit)), Err(signer));

    let cluster = Digest::of("another cluster");
    let incarnation = ours.incarnation - 1;
    let here = Seat::signing(2).commit(0, 1, &value(1, "approved"));
    for theirs in [
        value_in(Scope { cluster, ..ours }, 1, "rejected"),
        value_in(Scope { incarnation, ..ours }, 1, "rejected"),
        value(2, "rejected"),
        Value::new(r#"{"outcome":"rejected"}"#, &[]).unwrap(),
        Value::new("rejected", &[]).unwrap(),
    ] {
        let sequence = Sequence(1);
        let commits = [0, 1, 2].map(|seat| Seat::signing(seat).commit(0, 1, &theirs));
        let commit = commits[2].clone();
        let there = Message::Commit(commit.clone());
        assert_eq!(verify(there), Err(Invalid::Statement { sequence }));
        let evidence = Evidence { scope: ours, first: Message::Commit(here.clone()), second: Message::Commit(commit) };
        assert_eq!(evidence.convicts(&committee(4)), None);

        let signatures = commits.into_iter().map(|commit| (commit.seat, commit.signature.0)).collect();
        let statement = theirs.statement().to_owned();
        let Ok(certificate) = Certificate::assemble(&committee(4), 0, 1, statement, signatures) else {
            continue;
        };
        let envelope = certificate.to_envelope(&committee(4)).into_bytes();
        assert_eq!(verify(Message::Certificate(envelope)), Err(Invalid::Statement { sequence }));
    }
}

#[test]
fn messages_of_a_missing_seat_are_rejected() {
    let stranger = Seat::signing(4);
    let no_seat = || Invalid::Signer(QuorumProofError::NoSeat(SeatNo(4)));
    let prepare = stranger.prepare(0, 1, Digest::of("a value"));
    assert_eq!(verify(Message::Prepare(prepare)), Err(no_seat()));
    let commit = stranger.commit(0, 1, &value(1, "approved"));
    assert_eq!(verify(Message::Commit(commit)), Err(no_seat()));
    let checkpoint = stranger.checkpoint(head(1, "tree"));
    assert_eq!(verify(Message::Checkpoint(checkpoint)), Err(no_seat()));
    let change = stranger.view_change(1, None, vec![]);
    assert_eq!(verify(Message::ViewChange(change)), Err(no_seat()));
    // A pre-prepare names no seat, so it is verified with the primary's key.
    let proposal = stranger.pre_prepare(0, 1, &value(1, "approved"));
    let signer = Invalid::Signer(QuorumProofError::Signature(SeatNo(0)));
    assert_eq!(verify(Message::PrePrepare(proposal)), Err(signer));
}

#[test]
fn invalid_prepared_proofs_are_rejected_with_the_reason() {
    let approved = value(1, "approved");
    let proposal = Seat::signing(0).pre_prepare(0, 1, &approved);
    let agreed = |seats: &[u8]| prepares(1, approved.digest(), seats);
    let rejection = |prepares: &[(SeatNo, Signature)]| {
        let message = view_change_with(proof(proposal.clone(), prepares));
        match verify(message).unwrap_err() {
            Invalid::Prepared { sequence, source } => {
                assert_eq!(sequence, Sequence(1));
                source
            }
            other => panic!("{other}"),
        }
    };
    assert!(verify(view_change_with(proof(proposal.clone(), &agreed(&[1, 3])))).is_ok());

    let count = |found| QuorumProofError::Count { found, expected: 2 };
    assert_eq!(rejection(&[]), count(0));
    assert_eq!(rejection(&agreed(&[1])), count(1));
    assert_eq!(rejection(&agreed(&[1, 2, 3])), count(3));
    let order = |first, second| QuorumProofError::Order { first: SeatNo(first), second: SeatNo(second) };
    assert_eq!(rejection(&agreed(&[3, 1])), order(3, 1));
    assert_eq!(rejection(&agreed(&[2, 2])), order(2, 2));
    assert_eq!(rejection(&agreed(&[0, 1])), QuorumProofError::Primary(SeatNo(0)));
    assert_eq!(rejection(&agreed(&[1, 4])), QuorumProofError::NoSeat(SeatNo(4)));
    let stranger = vec![agreed(&[1])[0], (SeatNo(2), agreed(&[4])[0].1)];
    assert_eq!(rejection(&stranger), QuorumProofError::Signature(SeatNo(2)));
    let other = prepares(1, value(1, "rejected").digest(), &[1, 2]);
    assert_eq!(rejection(&other), QuorumProofError::Signature(SeatNo(1)));
    let elsewhere = prepares(2, approved.digest(), &[1, 2]);
    assert_eq!(rejection(&elsewhere), QuorumProofError::Signature(SeatNo(1)));

    // A backup's pre-prepare is invalid, no matter how many seats accept it.
    let usurped = Seat::signing(1).pre_prepare(0, 1, &approved);
    let invalid = verify(view_change_with(proof(usurped, &agreed(&[1, 2])))).unwrap_err();
    let source = QuorumProofError::Signature(SeatNo(0));
    let sequence = Sequence(1);
    assert_eq!(invalid, Invalid::Prepared { sequence, source });
}

/// The 2f prepares of the paper are too few if n is not 3f + 1.
#[test]
fn a_prepared_proof_needs_a_quorum_in_committees_of_any_size() {
    let approved = value(1, "approved");
    for count in 1..=10_u8 {
        let needed = committee(count).seats().quorum() - 1;
        for found in 0..count {
            let seats: Vec<u8> = (1..=found).collect();
            let agreed = prepares(1, approved.digest(), &seats);
            let proposal = Seat::signing(0).pre_prepare(0, 1, &approved);
            let change = Seat::signing(0).view_change(1, None, vec![proof(proposal, &agreed)]);
            let verdict = verify_in(count, Message::ViewChange(change));
            assert_eq!(verdict.is_ok(), found == needed, "{found} of {count}");
        }
    }
}

#[test]
fn invalid_stable_checkpoints_are_rejected_with_the_reason() {
    let head = head(32, "tree");
    let verdict = |seats: &[u8]| verify(Message::Stable(stable_of(head, &signatures(head, seats))));
    assert!(verdict(&[0, 1, 3]).is_ok());
    let rejection = |seats: &[u8]| match verdict(seats).unwrap_err() {
        Invalid::Stable(source) => source,
        other => panic!("{other}"),
    };
    let count = |found| QuorumProofError::Count { found, expected: 3 };
    assert_eq!(rejection(&[]), count(0));
    assert_eq!(rejection(&[0, 1]), count(2));
    assert_eq!(rejection(&[0, 1, 2, 3]), count(4));
    let order = |first, second| QuorumProofError::Order { first: SeatNo(first), second: SeatNo(second) };
    assert_eq!(rejection(&[0, 2, 1]), order(2, 1));
    assert_eq!(rejection(&[0, 1, 1]), order(1, 1));
    assert_eq!(rejection(&[0, 1, 4]), QuorumProofError::NoSeat(SeatNo(4)));

    let other = crate::testing::head(32, "another tree");
    let mixed = stable_of(other, &signatures(head, &[0, 1, 2]));
    let change = Seat::signing(2).view_change(1, Some(mixed), vec![]);
    assert_eq!(verify(Message::ViewChange(change)), Err(Invalid::Stable(QuorumProofError::Signature(SeatNo(0)))));
}

#[test]
fn the_proofs_of_a_view_change_must_be_in_range_and_in_order() {
    let at = |sequence| prepared_in_0(sequence, "approved");
    let stable = stable(&committee(4), Seat::signing, head(32, "tree"));
    let rejection = |view, stable: Option<&StableCheckpoint>, prepared| {
        let change = Seat::signing(2).view_change(view, stable.cloned(), prepared);
        match verify(Message::ViewChange(change)).unwrap_err() {
            Invalid::Range { sequence, bound, .. } => (sequence.0, bound),
            other => panic!("{other}"),
        }
    };
    let expected = |sequence: u64, bound: &str| (sequence, bound.to_owned());

    // Sequence numbers must be distinct, ascending and above the checkpoint.
    assert_eq!(rejection(1, None, vec![at(7), at(6)]), expected(6, "the sequence must be above 7"));
    assert_eq!(rejection(1, None, vec![at(7), at(7)]), expected(7, "the sequence must be above 7"));
    assert_eq!(rejection(1, Some(&stable), vec![at(32)]), expected(32, "the sequence must be above 32"));
    // Proofs must come from earlier views.
    assert_eq!(rejection(0, None, vec![at(1)]), expected(1, "the view must be below 0"));
    // No honest seat prepares anything beyond its window.
    assert_eq!(rejection(1, Some(&stable), vec![at(161)]), expected(161, "the sequence must be below 161"));
    assert_eq!(rejection(1, None, vec![at(1), at(129)]), expected(129, "the sequence must be below 129"));
    for (stable, last) in [(Some(stable), 160), (None, 128)] {
        let first = if stable.is_some() { 33 } else { 1 };
        let change = Seat::signing(2).view_change(1, stable, vec![at(first), at(last)]);
        assert!(verify(Message::ViewChange(change)).is_ok());
    }
}

#[test]
fn a_new_view_needs_a_quorum_of_distinct_view_changes() {
    let primary = Seat::signing(1);
    assert!(verify(Message::NewView(primary.new_view_from(1, quorum_of_changes()))).is_ok());

    let mut few = quorum_of_changes();
    few.pop();
    let mut many = quorum_of_changes();
    many.insert(2, Seat::signing(2).view_change(1, None, vec![]));
    for changes in [vec![], few, many] {
        let found = changes.len();
        let expected = 3;
        assert_eq!(rejection(primary.new_view_from(1, changes)), Invalid::ViewChanges { found, expected });
    }

    let mut twice = quorum_of_changes();
    twice[2] = twice[1].clone();
    let order =
        |first, second| Invalid::Signer(QuorumProofError::Order { first: SeatNo(first), second: SeatNo(second) });
    assert_eq!(rejection(primary.new_view_from(1, twice)), order(1, 1));
    let mut unordered = quorum_of_changes();
    unordered.swap(0, 2);
    assert_eq!(rejection(primary.new_view_from(1, unordered)), order(3, 1));

    let mut other = quorum_of_changes();
    other[2] = Seat::signing(3).view_change(2, None, vec![]);
    assert_eq!(
        rejection(primary.new_view_from(1, other)),
        Invalid::OtherView { seat: SeatNo(3), found: View(2), expected: View(1) }
    );

    let mut forged = quorum_of_changes();
    forged[2] = Arc::new(ViewChange { seat: SeatNo(3), ..(*Seat::signing(2).view_change(1, None, vec![])).clone() });
    assert_eq!(
        rejection(primary.new_view_from(1, forged)),
        Invalid::ViewChange {
            seat: SeatNo(3),
            source: Box::new(Invalid::Signer(QuorumProofError::Signature(SeatNo(3)))),
        }
    );

    // Only the primary can start its view.
    assert_eq!(
        rejection(Seat::signing(2).new_view_from(1, quorum_of_changes())),
        Invalid::Signer(QuorumProofError::Signature(SeatNo(1)))
    );
}

#[test]
fn a_new_view_must_contain_exactly_the_required_proposals() {
    let primary = Seat::signing(1);
    let (approved, rejected) = (value(5, "approved"), value(5, "rejected"));
    let proposals = |proposals| rejection(primary.new_view(1, quorum_of_changes(), proposals));
    let mismatch = |found| Invalid::Proposals { found, expected: 1 };
    let right = primary.pre_prepare(1, 5, &approved);
    let extra = primary.pre_prepare(1, 6, &value(6, "approved"));
    assert_eq!(proposals(vec![]), mismatch(0));
    assert_eq!(proposals(vec![right.clone(), extra.clone()]), mismatch(2));
    assert_eq!(proposals(vec![right.clone(), right.clone()]), mismatch(2));
    assert_eq!(proposals(vec![extra]), mismatch(1));
    let altered = primary.pre_prepare(1, 5, &rejected);
    assert_eq!(proposals(vec![altered]), mismatch(1));
    let old = Seat::signing(0).pre_prepare(0, 5, &approved);
    assert_eq!(proposals(vec![old]), Invalid::OtherView { seat: SeatNo(1), found: View(0), expected: View(1) });
    let foreign = Seat::signing(2).pre_prepare(1, 5, &approved);
    assert_eq!(proposals(vec![foreign]), Invalid::Signer(QuorumProofError::Signature(SeatNo(1))));
    // These pre-prepares were added after signing.
    let mut later = (*primary.new_view(1, quorum_of_changes(), vec![])).clone();
    later.proposals.push(right);
    assert_eq!(rejection(Arc::new(later)), Invalid::Signer(QuorumProofError::Signature(SeatNo(1))));
}

/// After one bit of a message was flipped, the message must be invalid or have the same meaning.
#[test]
fn a_flipped_bit_is_rejected_or_has_no_effect() {
    let approved = value(5, "approved");
    let stable = stable(&committee(4), Seat::signing, head(4, "tree"));
    let changes = vec![
        Seat::signing(0).view_change(1, Some(stable.clone()), vec![]),
        Seat::signing(1).view_change(1, None, vec![prepared_in_0(5, "approved")]),
        Seat::signing(3).view_change(1, None, vec![]),
    ];
    let committed = (0..3)
        .map(|seat| {
            let commit = Seat::signing(seat).commit(0, 5, &approved);
            (SeatNo(seat), commit.signature.0)
        })
        .collect();
    let statement = approved.statement().to_owned();
    let certificate = Certificate::assemble(&committee(4), 0, 5, statement, committed).unwrap();
    let envelope = certificate.to_envelope(&committee(4)).into_bytes();
    for message in [
        Message::PrePrepare(Seat::signing(0).pre_prepare(0, 5, &approved)),
        Message::Prepare(Seat::signing(2).prepare(0, 5, approved.digest())),
        Message::Commit(Seat::signing(2).commit(0, 5, &approved)),
        Message::Checkpoint(Seat::signing(2).checkpoint(head(4, "tree"))),
        Message::ViewChange(changes[1].clone()),
        Message::NewView(Seat::signing(1).new_view_from(1, changes)),
        Message::Certificate(envelope),
        Message::Stable(stable),
    ] {
        let kind = message.kind();
        let verifier = MessageVerifier::new(scope(), committee(4));
        let scope = scope();
        let frame = Frame { scope, message };
        let bytes = frame.encode();
        let meant = verifier.verify(frame).unwrap();
        for place in 0..bytes.len() {
            let mut flipped = bytes.clone();
            flipped[place] ^= 1 << (place % 8);
            let Ok(frame) = Frame::decode(&flipped) else {
                continue;
            };
            if let Ok(verified) = verifier.verify(frame) {
                assert_eq!(verified, meant, "{kind}, byte {place}");
            }
        }
    }
}

/// A certificate contains signatures of earlier commits. With a cache, they must not be verified again.
#[test]
fn cached_signatures_of_commits_are_not_verified_again() {
    #[derive(Default)]
    struct Seen(Mutex<BTreeSet<Fingerprint>>);
    impl aegis_crypto::VerifiedSignatures for Seen {
        fn is_verified(&self, signature: &Fingerprint) -> bool {
            self.0.lock().unwrap().contains(signature)
        }
        fn remember(&self, signature: Fingerprint) {
            self.0.lock().unwrap().insert(signature);
        }
    }
    let seen = Arc::new(Seen::default());
    let verifier = MessageVerifier::new(scope(), committee(4)).with_signatures(Signatures::of(seen.clone()));
    let approved = value(5, "approved");
    let verify = |message| {
        let scope = scope();
        verifier.verify(Frame { scope, message }).unwrap();
        seen.0.lock().unwrap().len()
    };
    let commits = [0, 1, 3].map(|seat| Seat::signing(seat).commit(0, 5, &approved));
    let signatures = commits.iter().map(|one| (one.seat, one.signature.0)).collect();
    let statement = approved.statement().to_owned();
    let certificate = Certificate::assemble(&committee(4), 0, 5, statement, signatures).unwrap();
    let envelope = certificate.to_envelope(&committee(4)).into_bytes();
    for (known, commit) in (1..).zip(commits) {
        assert_eq!(verify(Message::Commit(commit)), known);
    }
    assert_eq!(verify(Message::Certificate(envelope)), 3);
}

/// The signature of a pre-prepare covers the attachment, so nobody can change the attachment on the way. The signature
/// of a commit does not cover an attachment, because a commit has none.
#[test]
fn an_attachment_is_covered_by_the_proposal_alone() {
    let statement = value(5, "contested").statement().to_owned();
    let with = Value::new(&statement, b"two objections").unwrap();
    assert!(verify(Message::PrePrepare(Seat::signing(0).pre_prepare(0, 5, &with))).is_ok());
    for spoiled in [b"".as_slice(), b"two objection5"] {
        let spoiled = Value::new(&statement, spoiled).unwrap();
        assert_eq!(with.digest(), spoiled.digest());
        let mut proposal = (*Seat::signing(0).pre_prepare(0, 5, &with)).clone();
        proposal.value = spoiled;
        assert_eq!(
            verify(Message::PrePrepare(Arc::new(proposal))),
            Err(Invalid::Signer(QuorumProofError::Signature(SeatNo(0))))
        );
    }
    assert_eq!(Seat::signing(2).commit(0, 5, &with).value.attachment(), b"");
}

/// Evidence consists of two messages of which an honest seat signs at most one.
#[test]
fn evidence_needs_two_contradicting_messages() {
    let (approved, rejected) = (value(5, "approved"), value(5, "rejected"));
    let convicts = |first: Message, second: Message| {
        let evidence = Evidence { scope: scope(), first, second };
        let kept = Evidence::decode(&evidence.encode()).unwrap();
        assert_eq!(kept, evidence);
        kept.convicts(&committee(4))
    };
    let agreed = |seat, view, sequence, value: &Value| {
        Message::Prepare(Seat::signing(seat).prepare(view, sequence, value.full_digest()))
    };
    let first = agreed(2, 0, 5, &approved);
    let guilty = Some(SeatNo(2));
    assert_eq!(convicts(first.clone(), agreed(2, 0, 5, &rejected)), guilty);
    for innocent in [
        first.clone(),
        agreed(3, 0, 5, &rejected),
        agreed(2, 1, 5, &rejected),
        agreed(2, 0, 6, &rejected),
        Message::Commit(Seat::signing(2).commit(0, 5, &rejected)),
        Message::Prepare(Prepare { seat: SeatNo(2), ..Seat::signing(3).prepare(0, 5, rejected.full_digest()) }),
    ] {
        assert_eq!(convicts(first.clone(), innocent), None);
    }
    let heads = ["tree", "another tree"].map(|tree| Message::Checkpoint(Seat::signing(2).checkpoint(head(32, tree))));
    let [one, other] = heads;
    assert_eq!(convicts(one, other), guilty);
    let proposals = [&approved, &rejected].map(|value| Message::PrePrepare(Seat::signing(0).pre_prepare(0, 5, value)));
    let [one, other] = proposals;
    assert_eq!(convicts(one, other), Some(SeatNo(0)));
    // Two different view changes of a seat are not evidence, because a checkpoint can become stable between them.
    let changes = [vec![], vec![prepared_in_0(5, "approved")]]
        .map(|claims| Message::ViewChange(Seat::signing(2).view_change(1, None, claims)));
    let [one, other] = changes;
    assert_eq!(convicts(one, other), None);
}

/// The values of the new view by their definition (set O in OSDI '99, section 4.4), for each sequence number.
fn naive_selection(changes: &[Arc<ViewChange>]) -> Vec<(u64, Digest)> {
    let low = changes
        .iter()
        .filter_map(|change| change.stable.as_ref())
        .map(|stable| stable.head().sequence.0)
        .max()
        .unwrap_or(0);
    (low + 1..=20)
        .filter_map(|sequence| {
            let proofs: Vec<_> = changes
                .iter()
                .flat_map(|change| &change.prepared)
                .filter(|proof| proof.sequence().0 == sequence)
                .collect();
            let newest = proofs.iter().map(|proof| proof.view()).max()?;
            let chosen = proofs.iter().find(|proof| proof.view() == newest)?;
            Some((sequence, chosen.value().digest()))
        })
        .collect()
}

proptest! {
    #[test]
    fn the_selection_matches_its_definition(
        seats in prop::collection::vec(
            (
                prop::option::of(1..8_u64),
                prop::collection::btree_map(1..12_u64, 0..4_u64, 0..6),
            ),
            3..6,
        ),
    ) {
        let committee = committee(4);
        let changes: Vec<_> = (0_u8..)
            .zip(seats)
            .map(|(seat, (checkpoint, claims))| {
                let low = checkpoint.unwrap_or(0);
                let stable = checkpoint
                    .map(|sequence| stable(&committee, Seat::unsigned, head(sequence, "tree")));
                let prepared = claims
                    .into_iter()
                    .filter(|(sequence, _)| *sequence > low)
                    .map(|(sequence, view)| {
                        // Honest seats prepare only one value for a view and sequence number, so the value depends on
                        // the view.
                        let value = value(sequence, &format!("view {view}"));
                        prepared(&committee, Seat::unsigned, view, sequence, &value)
                    })
                    .collect();
                Seat::unsigned(seat).view_change(9, stable, prepared)
            })
            .collect();
        let selected: Vec<_> = selection(&changes)
            .iter()
            .map(|(sequence, value)| (sequence.0, value.digest()))
            .collect();
        prop_assert_eq!(selected, naive_selection(&changes));
    }
}
