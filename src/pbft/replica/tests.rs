//! Compares how the replica counts votes with an oracle that keeps every message and recomputes everything.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;

use super::*;
use crate::testing::{Seat, committee, head, scope, value};

/// The sequence numbers that the messages are about.
const SEQUENCES: std::ops::RangeInclusive<u64> = 1..=3;

/// A message to the replica. Values are numbers, and the only views are 0 and 1.
#[derive(Clone, Copy, Debug)]
enum TestMessage {
    PrePrepare {
        view: u64,
        sequence: u64,
    },
    Prepare {
        seat: u8,
        view: u64,
        sequence: u64,
        which: u8,
    },
    Commit {
        seat: u8,
        view: u64,
        sequence: u64,
        which: u8,
    },
    Checkpoint {
        seat: u8,
        sequence: u64,
        which: u8,
    },
    /// View 1 starts, and no value was prepared in view 0.
    NewView,
}

fn named(sequence: u64, which: u8) -> Value {
    value(sequence, &format!("outcome {which}"))
}

fn count(seats: u8) -> aegis_crypto::SeatCount {
    aegis_crypto::SeatCount::new(seats.into()).unwrap()
}

/// The value that the primary of a view proposes. In this test a primary never contradicts itself, because it would
/// lose its view. A transcript covers that case.
fn proposed(view: u64, sequence: u64) -> u8 {
    u8::try_from((view + sequence) % 2).unwrap()
}

/// A replica and everything that it has received and sent, in order.
struct TestReplica {
    me: u8,
    seats: u8,
    replica: Replica,
    messages: Vec<TestMessage>,
}

impl TestReplica {
    fn new(me: u8, seats: u8) -> Self {
        let committee = committee(seats);
        let (safety, _) = Safety::restore(SeatNo(me), scope(), committee.clone(), &[]).unwrap();
        let base = EpochStart::default();
        let (replica, _) = Replica::start(PbftSettings::default(), committee, base, &safety, MonotonicTime(0));
        let mut test_replica = Self { me, seats, replica, messages: Vec::new() };
        for sequence in SEQUENCES {
            let value = named(sequence, proposed(0, sequence));
            test_replica.step(Input::Request(Request {
                sequence: Sequence(sequence),
                value,
                tree_size: 1,
                tree_root: Digest::of("tree"),
                has_objection: false,
            }));
        }
        test_replica
    }

    fn primary(&self, view: u64) -> u8 {
        u8::try_from(view % u64::from(self.seats)).unwrap()
    }

    /// Handles an input, signs all drafts, and accepts all proposed values that have to be judged.
    fn step(&mut self, input: Input) {
        let mut inputs = vec![input];
        while let Some(input) = inputs.pop() {
            for output in self.replica.step(MonotonicTime(0), input) {
                match output {
                    Output::Sign(draft) => {
                        let Some(message) = Seat::unsigned(self.me).sign_draft(draft) else {
                            continue;
                        };
                        self.record_own(&message);
                        inputs.push(Input::Own(VerifiedFrame::own(scope(), message).unwrap()));
                    }
                    Output::Act(ReplicaEffect::Judge { sequence, value, .. }) => {
                        inputs.push(Input::Verdict { sequence, digest: value.digest(), acceptable: true })
                    }
                    _ => {}
                }
            }
        }
    }

    /// Records a message of this seat. The oracle counts it like a received message.
    fn record_own(&mut self, message: &Message) {
        let which = |sequence: Sequence, digest: Digest| {
            (0..=3).find(|which| named(sequence.0, *which).digest() == digest).unwrap()
        };
        let seat = self.me;
        self.messages.push(match message {
            Message::PrePrepare(message) => {
                let (view, sequence) = (message.view.0, message.sequence.0);
                assert_eq!(message.value.digest(), named(sequence, proposed(0, sequence)).digest());
                TestMessage::PrePrepare { view, sequence }
            }
            Message::Prepare(message) => TestMessage::Prepare {
                seat,
                view: message.view.0,
                sequence: message.sequence.0,
                which: which(message.sequence, message.digest),
            },
            Message::Commit(message) => TestMessage::Commit {
                seat,
                view: message.view.0,
                sequence: message.sequence.0,
                which: which(message.sequence, message.value.digest()),
            },
            _ => return,
        });
    }

    /// Sends a message to the replica, unless the replica itself would be its sender.
    fn receive(&mut self, message: TestMessage) {
        let verified = match message {
            TestMessage::PrePrepare { view, sequence } => {
                let primary = self.primary(view);
                let value = named(sequence, proposed(view, sequence));
                VerifiedMessage::PrePrepare(Seat::unsigned(primary).pre_prepare(view, sequence, &value))
            }
            TestMessage::Prepare { seat, view, sequence, which } => {
                let digest = named(sequence, which).digest();
                VerifiedMessage::Prepare(Seat::unsigned(seat).prepare(view, sequence, digest))
            }
            TestMessage::Commit { seat, view, sequence, which } => {
                let value = named(sequence, which);
                VerifiedMessage::Commit(Seat::unsigned(seat).commit(view, sequence, &value))
            }
            TestMessage::Checkpoint { seat, sequence, which } => {
                let head = head(sequence, &which.to_string());
                VerifiedMessage::Checkpoint(Seat::unsigned(seat).checkpoint(head))
            }
            TestMessage::NewView => {
                let changes = (0..count(self.seats).quorum())
                    .map(|seat| Seat::unsigned(seat).view_change(1, None, vec![]))
                    .collect();
                VerifiedMessage::NewView(Seat::unsigned(self.primary(1)).new_view_from(1, changes))
            }
        };
        let signer = verified.signer(count(self.seats));
        if let TestMessage::NewView = message {
            self.messages.push(message);
            let input = if signer == Some(SeatNo(self.me)) {
                Input::Own(VerifiedFrame(verified, scope()))
            } else {
                Input::Received(VerifiedFrame(verified, scope()))
            };
            return self.step(input);
        }
        if signer != Some(SeatNo(self.me)) {
            self.messages.push(message);
            self.step(Input::Received(VerifiedFrame(verified, scope())));
        }
    }
}

/// The definitions of the paper, applied to all messages so far.
struct PaperModel<'a> {
    seats: u8,
    /// The replica's seat. As the primary of view 1, it proposes the value of its ledger.
    me: u8,
    messages: &'a [TestMessage],
}

impl PaperModel<'_> {
    fn quorum(&self) -> usize {
        count(self.seats).quorum().into()
    }

    /// Position of the message that started view 1.
    fn new_view_position(&self) -> Option<usize> {
        self.messages.iter().position(|message| matches!(message, TestMessage::NewView))
    }

    fn view(&self) -> u64 {
        u64::from(self.new_view_position().is_some())
    }

    /// `committed`: a quorum of seats has sent a commit for the same value and view. Only the first
    /// commit of each seat's newest view counts. The earliest such value remains.
    fn committed(&self, upto: usize, sequence: u64) -> Option<u8> {
        let mut newest: BTreeMap<u8, (u64, u8)> = BTreeMap::new();
        self.messages[..upto].iter().find_map(|message| {
            let TestMessage::Commit { seat, view, sequence: of_sequence, which } = *message else {
                return None;
            };
            let verified = newest.get(&seat);
            if of_sequence == sequence && verified.is_none_or(|(newer, _)| *newer < view) {
                newest.insert(seat, (view, which));
            }
            let mut votes = newest.values();
            let same = |vote: (u64, u8)| newest.values().filter(|other| **other == vote).count();
            votes.find(|vote| same(**vote) >= self.quorum()).map(|(_, which)| *which)
        })
    }

    /// `prepared`: there is a pre-prepare in the current view, and enough backups whose first prepare matches it to
    /// form a quorum with the primary.
    fn prepared(&self, sequence: u64) -> Option<u8> {
        let view = self.view();
        let primary = u8::try_from(view % u64::from(self.seats)).unwrap();
        let position = self.messages.iter().position(|message| {
            matches!(message, TestMessage::PrePrepare { view: in_view, sequence: of_sequence }
                if (*in_view, *of_sequence) == (view, sequence))
        })?;
        let own_proposal = primary == self.me;
        let which = if own_proposal { proposed(0, sequence) } else { proposed(view, sequence) };
        // A pre-prepare that contradicts an earlier decision is not accepted. A pre-prepare that arrived before its
        // view started is considered when the view starts.
        let position = position.max(self.new_view_position().unwrap_or(0));
        if self.committed(position, sequence).is_some_and(|decided| decided != which && !own_proposal) {
            return None;
        }
        let mut first: BTreeMap<u8, u8> = BTreeMap::new();
        for message in self.messages {
            if let TestMessage::Prepare { seat, view: in_view, sequence: of_sequence, which } = *message
                && (in_view, of_sequence) == (view, sequence)
                && seat != primary
            {
                first.entry(seat).or_insert(which);
            }
        }
        let agreeing = first.values().filter(|agreed| **agreed == which).count();
        (agreeing + 1 >= self.quorum()).then_some(which)
    }

    /// The newest sequence number for which the first heads of a quorum of seats agree.
    fn stable(&self) -> u64 {
        let mut first: BTreeMap<(u64, u8), u8> = BTreeMap::new();
        for message in self.messages {
            if let TestMessage::Checkpoint { seat, sequence, which } = *message {
                first.entry((sequence, seat)).or_insert(which);
            }
        }
        SEQUENCES
            .filter(|sequence| {
                let heads: BTreeSet<u8> = first.values().copied().collect();
                heads.iter().any(|head| {
                    let agreeing =
                        first.iter().filter(|((of_sequence, _), signed)| of_sequence == sequence && *signed == head);
                    agreeing.count() >= self.quorum()
                })
            })
            .max()
            .unwrap_or(0)
    }
}

/// Creates a random message. There are few seats, views and values, so quorums and repetitions are likely.
fn message(seats: u8) -> impl Strategy<Value = TestMessage> {
    let (seat, view, which) = (0..seats, 0..2_u64, prop_oneof![4 => 0..2_u8, 1 => 2..4_u8]);
    let vote = (seat.clone(), view.clone(), SEQUENCES, which.clone());
    prop_oneof![
        2 => (view, SEQUENCES).prop_map(|(view, sequence)| TestMessage::PrePrepare { view, sequence }),
        10 => vote.clone().prop_map(|(seat, view, sequence, which)| TestMessage::Prepare {
            seat, view, sequence, which
        }),
        10 => vote.prop_map(|(seat, view, sequence, which)| TestMessage::Commit {
            seat, view, sequence, which
        }),
        3 => (seat, SEQUENCES, 0..2_u8).prop_map(|(seat, sequence, which)| TestMessage::Checkpoint {
            seat, sequence, which
        }),
        1 => Just(TestMessage::NewView),
    ]
}

fn messages_to_a_replica() -> impl Strategy<Value = (u8, u8, Vec<TestMessage>)> {
    (1..=10_u8).prop_flat_map(|seats| (0..seats, Just(seats), prop::collection::vec(message(seats), 0..150)))
}

proptest! {
    #[test]
    fn the_replica_counts_votes_as_the_paper_defines((me, seats, all) in messages_to_a_replica()) {
        let mut test_replica = TestReplica::new(me, seats);
        let mut entered = false;
        for message in all {
            if matches!(message, TestMessage::NewView) && std::mem::replace(&mut entered, true) {
                continue;
            }
            test_replica.receive(message);
            let oracle = PaperModel { seats, me, messages: &test_replica.messages };
            prop_assert_eq!(test_replica.replica.low.0, oracle.stable(), "after {:?}", message);
            prop_assert_eq!(test_replica.replica.view.0, oracle.view());
            for sequence in SEQUENCES.filter(|sequence| *sequence > oracle.stable()) {
                let slot = &test_replica.replica.slots[&Sequence(sequence)];
                let committing = slot.committing.then(|| {
                    let proof = slot.prepared.as_ref().unwrap();
                    assert_eq!(proof.view(), test_replica.replica.view);
                    proof.value().digest()
                });
                let prepared = oracle.prepared(sequence);
                prop_assert_eq!(
                    committing,
                    prepared.map(|which| named(sequence, which).digest()),
                    "prepared {} after {:?}", sequence, message
                );
                let decided = slot.decided.as_ref().map(|decided| decided.digest);
                let committed = oracle.committed(test_replica.messages.len(), sequence);
                prop_assert_eq!(
                    decided,
                    committed.map(|which| named(sequence, which).digest()),
                    "decided {} after {:?}", sequence, message
                );
            }
        }
    }
}

/// Messages for a distant window are dropped, and the number of kept messages is limited.
#[test]
fn the_number_of_early_messages_is_limited() {
    let mut test_replica = TestReplica::new(1, 4);
    let bound = crate::settings::EARLY_PER_SEAT_MAX;
    for sequence in 1..=300 {
        test_replica.receive(TestMessage::Prepare { seat: 2, view: 1, sequence: sequence % 128 + 1, which: 0 });
        test_replica.receive(TestMessage::Commit { seat: 3, view: 0, sequence: WINDOW + sequence, which: 0 });
    }
    assert_eq!(test_replica.replica.early_messages[&SeatNo(2)].len(), bound);
    let kept = usize::try_from(WINDOW).unwrap();
    assert_eq!(test_replica.replica.early_messages[&SeatNo(3)].len(), kept);
}
