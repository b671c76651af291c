//! Pins the bytes of every message, and checks that invalid messages are refused.

use openraft::raft::AppendEntriesRequest;

use super::v1::{Append, WireDecline, WireEntry, WireLogId, WireVote};
use super::*;
use crate::record;
use crate::types::{self, Types, log_id};

const VOTER: WireVote = WireVote { term: 3, node: 2, committed: true };
const PLACE: WireLogId = WireLogId { term: 3, index: 300 };

/// Encodes, compares with the pinned bytes and decodes again.
macro_rules! pinned {
    ($message:expr, $hex:expr) => {{
        let message = $message;
        let bytes = encode(&message);
        let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        assert_eq!(hex, $hex);
        assert_eq!(decode(&bytes).ok(), Some(message));
    }};
}

#[test]
fn the_encoding_of_appends_is_stable() {
    let entries = vec![WireEntry { term: 3, record: Blob(b"ab") }, WireEntry { term: 3, record: Blob(b"c") }];
    pinned!(
        Append::V1 { leader: VOTER, previous: Some(PLACE), committed: None, entries },
        "000302010103ac02000203026162030163"
    );
    pinned!(
        Append::V1 { leader: VOTER, previous: None, committed: Some(PLACE), entries: Vec::new() },
        "00030201000103ac0200"
    );
    let answer = |result| AppendAnswer::V1 { result, clock_ms: 300 };
    pinned!(answer(AppendResult::Matches(Some(PLACE))), "00000103ac02ac02");
    pinned!(answer(AppendResult::Conflicts(PLACE)), "000103ac02ac02");
    pinned!(answer(AppendResult::Outvoted(VOTER)), "0002030201ac02");
    pinned!(answer(AppendResult::Ahead { stamp_ms: 5 }), "000305ac02");
}

#[test]
fn the_encoding_of_votes_and_transfers_is_stable() {
    pinned!(ElectionRequest::V1 { vote: VOTER, last: Some(PLACE), transfer: true }, "000302010103ac0201");
    pinned!(VoteAnswer::V1 { vote: VOTER, granted: true, last: None }, "000302010100");
    pinned!(Transfer::V1 { leader: VOTER, to: 1, last: Some(PLACE) }, "00030201010103ac02");
    pinned!(TransferAnswer::V1(TransferResult::Accepted), "0000");
    pinned!(TransferAnswer::V1(TransferResult::Outvoted { actual: VOTER }), "0001030201");
    pinned!(TransferAnswer::V1(TransferResult::Behind { actual: None }), "000200");
}

#[test]
fn the_encoding_of_submissions_and_reads_is_stable() {
    pinned!(Forward::V1 { payloads: vec![Blob(b"ab"), Blob(b"")] }, "000202616200");
    let outcomes = vec![
        WireOutcome::Applied { at: PLACE, answer: Blob(b"ok") },
        WireOutcome::NotWritten,
        WireOutcome::Unknown,
        WireOutcome::Declined(WireDecline::LowSpace { free_bytes: 1, floor_bytes: 2 }),
    ];
    pinned!(ForwardAnswer::V1 { outcomes }, "00040003ac02026f6b010203010102");
    pinned!(Barrier::V1, "00");
    pinned!(Inquiry::V1(Question::IsVoter(4)), "000004");
    pinned!(Inquiry::V1(Question::HasEntry(PLACE)), "000103ac02");
    let end = HistoryEnd { leader: VOTER, index: 5, digest: None, anchor: None };
    pinned!(HistoryQuestion::V1(Some(end)), "0001030201050000");
    pinned!(InquiryAnswer::V1 { is_so: true }, "0001");
    pinned!(BarrierAnswer::V1 { index: Some(300) }, "0001ac02");
    pinned!(BarrierAnswer::V1 { index: None }, "0000");
    pinned!(AwaitApplied::V1 { index: 300 }, "00ac02");
    pinned!(AskReach::V1, "00");
    let answering = Some(vec![2, 3]);
    pinned!(ReachAnswer::V1 { answering }, "0001020203");
    pinned!(AskClock::V1, "00");
    pinned!(ClockAnswer::V1 { clock_ms: 300 }, "00ac02");
}

#[test]
fn the_encoding_of_snapshot_messages_is_stable() {
    let digest = [0xee; 32];
    let step = |step| Snapshot::V1 { leader: VOTER, last: PLACE, digest, step };
    let head = format!("0003020103ac02{}", "ee".repeat(32));
    pinned!(step(SnapshotStep::Offer { bytes: 300 }), format!("{head}00ac02"));
    pinned!(step(SnapshotStep::Chunk { offset: 5, data: Blob(b"ab") }), format!("{head}0105026162"));
    pinned!(step(SnapshotStep::Install), format!("{head}02"));
    pinned!(SnapshotAnswer::V1(SnapshotResult::SendFrom { offset: 300 }), "0000ac02");
    pinned!(SnapshotAnswer::V1(SnapshotResult::Done { vote: VOTER }), "0001030201");
    pinned!(SnapshotAnswer::V1(SnapshotResult::Outvoted { vote: VOTER }), "0002030201");
    pinned!(SnapshotAnswer::V1(SnapshotResult::Installing), "0003");
    pinned!(SnapshotAnswer::V1(SnapshotResult::Refused), "0004");
}

fn append() -> AppendEntriesRequest<Types> {
    let entry = |index, payload| types::RaftEntry { log_id: log_id(3, index), payload };
    AppendEntriesRequest {
        vote: types::RaftVote::new_committed(3, 2),
        prev_log_id: Some(log_id(2, 6)),
        leader_commit: Some(log_id(2, 5)),
        entries: vec![entry(7, types::Payload::Blank), entry(8, types::Payload::Normal(record::command(9, b"vote")))],
    }
}

#[test]
fn a_decoded_append_shares_the_memory_of_its_message() {
    let frame = append_to_wire(&append());
    let decoded = append_to_core(&frame).unwrap();
    assert_eq!(format!("{decoded:?}"), format!("{:?}", append()));

    let types::Payload::Normal(command) = &decoded.entries[1].payload else { unreachable!() };
    assert!(frame.as_ptr_range().contains(&command.0.as_ptr()));
}

#[test]
fn invalid_messages_are_rejected() {
    let frame = append_to_wire(&append());
    for cut in 0..frame.len() {
        assert!(append_to_core(&frame.slice(..cut)).is_err(), "cut at {cut}");
    }
    let trailing: Bytes = [&frame[..], &[0]].concat().into();
    assert!(matches!(append_to_core(&trailing), Err(WireError::Trailing { count: 1 })));
    assert!(matches!(decode::<Barrier>(&[1]), Err(WireError::Undecodable(_))));

    let unknown = Append::V1 {
        leader: VOTER,
        previous: None,
        committed: None,
        entries: vec![WireEntry { term: 1, record: Blob(&[9]) }],
    };
    assert!(matches!(append_to_core(&encode(&unknown)), Err(WireError::Record { index: 0, .. })));
}

proptest::proptest! {
    #[test]
    fn damaged_messages_are_refused_without_a_panic(
        bytes in proptest::collection::vec(proptest::num::u8::ANY, 0..200),
    ) {
        for start in [&[][..], &[0, 3, 2, 1, 1, 3, 0xac, 2, 0]] {
            let bytes = [start, &bytes].concat();
            if let Ok(append) = decode::<Append<'_>>(&bytes) {
                let again = encode(&append);
                proptest::prop_assert_eq!(decode(&again).ok(), Some(append));
            }
        }
    }
}

#[test]
fn a_node_cannot_speak_in_the_name_of_another() {
    let accepts = |from| check_sender(types::node_id(from), &VOTER.into()).is_ok();
    assert_eq!([1, 2, 3].map(accepts), [false, true, false]);
}

#[test]
fn every_reason_to_decline_survives_the_way_to_another_node() {
    use crate::Decline;
    let low_space = Decline::LowSpace { free_bytes: 1, floor_bytes: 2 };
    for why in [Decline::Busy, low_space, Decline::Unreadable, Decline::Unauthorized] {
        assert_eq!(Decline::from(WireDecline::from(why)), why);
    }
}
