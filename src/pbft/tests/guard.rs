//! The safety module checks, persists and then signs. These tests cover failing disks and restarts.

use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_pbft::{
    Draft, EpochStart, Frame, Guard, GuardOpenError, GuardSignError, Head, Input, Message, MessageVerifier,
    MonotonicTime, PbftSettings, ReplicaEffect, Request, SafetyRestoreError, Scope, Sequence, Setup, SignOutcome,
    UnsafeDraft, Validator, View,
};

use crate::memory::{MemoryDisk, committee, committee_of, key, scope, value};

fn open(seat: u8, disk: &MemoryDisk) -> Guard<MemoryDisk> {
    Guard::open(key(seat), scope(), committee(4), &disk.records(), disk.clone()).unwrap()
}

fn proposal(sequence: u64, outcome: &str) -> Draft {
    Draft::PrePrepare { view: View(0), sequence: Sequence(sequence), value: value(sequence, outcome) }
}

fn prepare(sequence: u64, outcome: &str) -> Draft {
    Draft::Prepare { view: View(0), sequence: Sequence(sequence), digest: value(sequence, outcome).digest() }
}

fn checkpoint(tree: &str) -> Draft {
    Draft::Checkpoint {
        head: Head { sequence: Sequence(9), chain: Digest::of("chain"), tree_size: 90, tree_root: Digest::of(tree) },
    }
}

fn view_change(view: u64) -> Draft {
    Draft::ViewChange { view: View(view), stable: None, prepared: vec![] }
}

fn signed_message(outcome: SignOutcome) -> Message {
    match outcome {
        SignOutcome::Signed(message) => message,
        other => panic!("no message was signed: {other:?}"),
    }
}

#[test]
fn a_batch_is_checked_in_order_and_written_at_once() {
    let disk = MemoryDisk::default();
    let mut guard = open(1, &disk);
    disk.take_writes();
    let outcomes = guard
        .sign(vec![
            prepare(1, "approved"),
            prepare(2, "approved"),
            prepare(1, "rejected"),
            view_change(1),
            prepare(3, "approved"),
        ])
        .unwrap();
    let writes = disk.take_writes();
    assert_eq!(writes.len(), 1);
    assert_eq!(writes[0].len(), 3, "the write does not have the records of two votes and a view change");
    let kinds: Vec<_> = outcomes
        .iter()
        .map(|outcome| match outcome {
            SignOutcome::Signed(message) => message.kind(),
            SignOutcome::Kept => "kept",
            SignOutcome::Refused(_, UnsafeDraft::Contradiction { .. }) => "contradiction",
            SignOutcome::Refused(_, UnsafeDraft::PastView { .. }) => "past view",
            SignOutcome::Refused(..) => "refused otherwise",
        })
        .collect();
    assert_eq!(kinds, ["prepare", "prepare", "contradiction", "view_change", "past view"]);
}

#[test]
fn a_contradicting_draft_is_not_written() {
    let disk = MemoryDisk::default();
    let mut guard = open(1, &disk);
    guard.sign(vec![prepare(1, "approved")]).unwrap();
    disk.take_writes();
    let outcomes = guard.sign(vec![prepare(1, "rejected")]).unwrap();
    assert!(matches!(outcomes[..], [SignOutcome::Refused(..)]));
    assert_eq!(disk.take_writes().len(), 0);
}

#[test]
fn a_restarted_seat_signs_the_same_bytes() {
    let drafts = |seat: u8| match seat {
        0 => vec![proposal(1, "approved"), checkpoint("tree"), view_change(1)],
        _ => vec![prepare(1, "approved"), checkpoint("tree"), view_change(1)],
    };
    for seat in [0, 1] {
        let disk = MemoryDisk::default();
        let bytes = |outcomes: Vec<SignOutcome>| -> Vec<Vec<u8>> {
            let messages = outcomes.into_iter().map(signed_message);
            messages
                .map(|message| {
                    let scope = scope();
                    Frame { scope, message }.encode()
                })
                .collect()
        };
        let first = bytes(open(seat, &disk).sign(drafts(seat)).unwrap());
        disk.take_writes();
        // After a view change no votes are signed. Only the view change and heads can be repeated.
        let again = bytes(open(seat, &disk).sign(drafts(seat).split_off(1)).unwrap());
        assert_eq!(first[1..], again);
        let mut guard = open(seat, &disk);
        let vote = guard.sign(drafts(seat)).unwrap().remove(0);
        assert!(matches!(vote, SignOutcome::Refused(_, UnsafeDraft::PastView { .. })));
        assert_eq!(disk.take_writes().len(), 0, "a record was written again that was already on disk");
    }
    let disk = MemoryDisk::default();
    let first = signed_message(open(1, &disk).sign(vec![prepare(1, "approved")]).unwrap().remove(0));
    let again = signed_message(open(1, &disk).sign(vec![prepare(1, "approved")]).unwrap().remove(0));
    assert_eq!(first, again);
}

#[test]
fn nothing_is_signed_after_a_failed_write() {
    let disk = MemoryDisk::default();
    let mut guard = open(1, &disk);
    disk.0.borrow_mut().broken = true;
    assert!(matches!(guard.sign(vec![prepare(1, "approved")]), Err(GuardSignError::Disk(_))));
    // It is unknown whether the vote is on disk. The safety module therefore signs nothing any more, even if the disk
    // works again, and even for drafts that need no write.
    disk.0.borrow_mut().broken = false;
    for draft in [prepare(1, "approved"), prepare(2, "approved"), view_change(1)] {
        assert!(matches!(guard.sign(vec![draft]), Err(GuardSignError::Failed)));
    }
    assert!(matches!(guard.sign(vec![]), Err(GuardSignError::Failed)));
    // A restarted process reads the records and continues from there.
    let outcomes = open(1, &disk).sign(vec![prepare(1, "rejected")]).unwrap();
    assert!(matches!(outcomes[..], [SignOutcome::Signed(_)]));
}

#[test]
fn the_safety_module_must_be_able_to_write_its_scope() {
    let disk = MemoryDisk::default();
    disk.0.borrow_mut().broken = true;
    let opened = Guard::open(key(1), scope(), committee(4), &[], disk);
    assert!(matches!(opened, Err(GuardOpenError::Disk(_))));
}

#[test]
fn a_key_without_a_seat_signs_nothing() {
    let opened = Guard::open(key(7), scope(), committee(4), &[], MemoryDisk::default());
    assert!(matches!(opened, Err(GuardOpenError::NoSeat { epoch: 0 })));
}

#[test]
fn older_epochs_are_deleted_and_newer_ones_rejected() {
    let disk = MemoryDisk::default();
    open(1, &disk).sign(vec![prepare(1, "approved")]).unwrap();
    let next = Scope { epoch: 1, ..scope() };
    let open_next = || Guard::open(key(1), next, committee_of(1, 4), &disk.records(), disk.clone());
    let outcomes = open_next().unwrap().sign(vec![prepare(1, "rejected")]).unwrap();
    assert!(matches!(outcomes[..], [SignOutcome::Signed(_)]));
    let before = disk.records();
    let back = Guard::open(key(1), scope(), committee(4), &disk.records(), disk.clone());
    assert!(matches!(back, Err(GuardOpenError::Restore(SafetyRestoreError::Epoch { found: 1, requested: 0 }))));
    assert_eq!(disk.records(), before);
}

#[test]
fn a_validator_with_a_broken_disk_sends_nothing() {
    let disk = MemoryDisk::default();
    let setup = Setup {
        settings: PbftSettings::default(),
        scope: scope(),
        committee: committee(1),
        base: EpochStart::default(),
    };
    let (mut validator, effects) = Validator::open(setup, key(0), &[], disk.clone(), MonotonicTime(0)).unwrap();
    assert!(effects.is_empty());
    disk.0.borrow_mut().broken = true;
    let request = Request {
        sequence: Sequence(1),
        value: value(1, "approved"),
        tree_size: 1,
        tree_root: Digest::of("tree"),
        has_objection: false,
    };
    let failed = validator.handle(MonotonicTime(0), vec![Input::Request(request)]);
    assert!(matches!(failed, Err(GuardSignError::Disk(_))));
    disk.0.borrow_mut().broken = false;
    let recorded = Input::Recorded { sequence: Sequence(1), digest: value(1, "approved").digest() };
    // Inputs that need no signature are still handled after the error, although the caller must stop the validator.
    assert!(validator.handle(MonotonicTime(0), vec![recorded]).is_ok());
    let woken = validator.handle(MonotonicTime(10_000), vec![Input::Wake]);
    assert!(matches!(woken, Err(GuardSignError::Failed)));
}

/// All signed messages are valid, and so is the resulting certificate.
#[test]
fn all_signed_messages_are_valid() {
    let disk = MemoryDisk::default();
    let setup = Setup {
        settings: PbftSettings::default(),
        scope: scope(),
        committee: committee(1),
        base: EpochStart::default(),
    };
    let (mut validator, _) = Validator::open(setup, key(0), &[], disk, MonotonicTime(0)).unwrap();
    let request = Request {
        sequence: Sequence(1),
        value: value(1, "approved"),
        tree_size: 1,
        tree_root: Digest::of("tree"),
        has_objection: false,
    };
    let mut effects = validator.handle(MonotonicTime(0), vec![Input::Request(request)]).unwrap();
    while validator.has_more() {
        effects.extend(validator.handle(MonotonicTime(0), []).unwrap());
    }
    let verifier = MessageVerifier::new(scope(), committee(1));
    let verify = |message: Message| {
        let scope = scope();
        verifier.verify(Frame { scope, message })
    };
    let mut kinds = Vec::new();
    for effect in effects {
        match effect {
            ReplicaEffect::Send { message, .. } => {
                kinds.push(message.kind());
                verify(message).unwrap();
            }
            ReplicaEffect::Decided(certificate) => {
                kinds.push("certificate");
                let envelope = Arc::clone(&certificate).to_envelope(&committee(1));
                verify(Message::Certificate(envelope.into_bytes())).unwrap();
            }
            _ => {}
        }
    }
    assert_eq!(kinds, ["pre_prepare", "commit", "certificate"]);
}
