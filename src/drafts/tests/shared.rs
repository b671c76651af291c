//! Compares the four shared types with models that keep every operation.

use std::collections::BTreeSet;

use proptest::collection::vec;
use proptest::prelude::*;

use super::*;

impl TestNode {
    pub(super) fn with_shared<const COUNT: usize>(kind: SharedKind) -> [Self; COUNT] {
        std::array::from_fn(|index| {
            let mut node = Self::new(u8::try_from(index).unwrap());
            node.register(kind).unwrap();
            node
        })
    }

    pub(super) fn register(&mut self, kind: SharedKind) -> Result<(), DraftRefusal> {
        let delta = Shared::of(&self.crdt).register(&self.writer, &actor("ada"), kind)?;
        self.merge(&delta).unwrap();
        Ok(())
    }

    pub(super) fn change_shared(&mut self, request: usize, change: SharedChange) -> Result<Delta, DraftRefusal> {
        let shared = Shared::of(&self.crdt);
        let delta = shared.change(&self.writer, &actor("ben"), &request.to_string(), change)?;
        self.merge(&delta).unwrap();
        Ok(delta)
    }

    fn value(&self) -> Option<SharedValue> {
        Shared::of(&self.crdt).value()
    }
}

/// An operation, and the earlier ones that its node knew.
struct ModelOperation {
    change: SharedChange,
    past: BTreeSet<usize>,
}

/// The number of an operation is also its time.
fn model(kind: SharedKind, log: &[ModelOperation], known: &BTreeSet<usize>) -> SharedValue {
    let operations = || known.iter().map(|&number| (number, &log[number]));
    let (mut count, mut items, mut last) = (0, BTreeSet::new(), None);
    for (number, operation) in operations() {
        match &operation.change {
            SharedChange::Increment(step) => count += i128::from(*step),
            SharedChange::Set(value) | SharedChange::SetAt(value, _) => last = Some(value.clone()),
            SharedChange::Remove(_) => {}
            SharedChange::Add(item) => {
                let removes = |(_, later): (_, &ModelOperation)| {
                    matches!(&later.change, SharedChange::Remove(it) if it == item) && later.past.contains(&number)
                };
                if !operations().any(removes) {
                    items.insert(item.clone());
                }
            }
        }
    }
    match kind {
        SharedKind::GCounter | SharedKind::PnCounter => SharedValue::Count(count),
        SharedKind::OrSet => SharedValue::Items(items.into_iter().collect()),
        SharedKind::LwwRegister => SharedValue::Register(last),
    }
}

fn change_of(kind: SharedKind, number: i64) -> SharedChange {
    match kind {
        SharedKind::GCounter => SharedChange::Increment(number.abs()),
        SharedKind::PnCounter => SharedChange::Increment(number),
        SharedKind::OrSet if number < 0 => SharedChange::Remove(number.abs().to_string()),
        SharedKind::OrSet => SharedChange::Add(number.to_string()),
        SharedKind::LwwRegister => SharedChange::Set(number.to_string()),
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn each_type_matches_its_model(
        kind in prop::sample::select(&SharedKind::ALL[..]),
        steps in vec((0..3_usize, 0..6_usize, -3..4_i64), 1..60),
    ) {
        let mut nodes: [_; 3] = TestNode::with_shared(kind);
        let (mut log, mut known) = (Vec::new(), vec![BTreeSet::new(); 3]);
        for (node, source, number) in steps {
            if let Some(other) = nodes.get(source).cloned() {
                nodes[node].repair_from(&other);
                known[node] = &known[node] | &known[source];
            } else {
                let change = change_of(kind, number);
                nodes[node].writer.now_ms = u64::try_from(log.len()).unwrap();
                nodes[node].change_shared(log.len(), change.clone()).unwrap();
                prop_assert!(nodes[node].change_shared(log.len(), change.clone()).unwrap().is_empty());
                let past = known[node].clone();
                known[node].insert(log.len());
                log.push(ModelOperation { change, past });
            }
            prop_assert_eq!(nodes[node].value(), Some(model(kind, &log, &known[node])));
        }
        heal(&mut nodes);
        for node in nodes {
            prop_assert_eq!(node.value(), Some(model(kind, &log, &(0..log.len()).collect())));
        }
    }
}

#[test]
fn a_counter_does_not_grow_with_its_increments() {
    let [mut node] = TestNode::with_shared(SharedKind::GCounter);
    let sizes = [0..1_000, 1_000..8_000].map(|requests| {
        for request in requests {
            node.change_shared(request, SharedChange::Increment(1)).unwrap();
        }
        node.whole_state().len()
    });
    assert_eq!(sizes[0], sizes[1]);
    assert_eq!(node.value(), Some(SharedValue::Count(8_000)));
}

#[test]
fn the_older_type_wins_a_name() {
    let [mut a, mut b] = [1, 2].map(TestNode::new);
    a.writer.now_ms += 1;
    a.register(SharedKind::GCounter).unwrap();
    a.change_shared(1, SharedChange::Increment(5)).unwrap();
    b.register(SharedKind::OrSet).unwrap();
    a.sync(&mut b);
    assert_eq!(a.value(), Some(SharedValue::Items(Vec::new())));
    assert_eq!(a.register(SharedKind::GCounter).unwrap_err().code().status(), 409);
}

#[test]
fn a_name_that_is_used_again_starts_empty() {
    let [mut a, mut b] = TestNode::with_shared(SharedKind::PnCounter);
    a.sync(&mut b);
    let remove = |name| Shared::of(&a.crdt).remove(&a.writer, &actor(name));
    assert_eq!(remove("ben").unwrap_err().code().status(), 403);
    a.merge(&remove("ada").unwrap()).unwrap();
    b.change_shared(1, SharedChange::Increment(5)).unwrap();
    a.sync(&mut b);
    assert_eq!(b.value(), None);
    b.register(SharedKind::PnCounter).unwrap();
    assert_eq!(b.value(), Some(SharedValue::Count(0)));
}

#[test]
fn changes_that_do_not_fit_are_refused() {
    let [mut counter] = TestNode::with_shared(SharedKind::GCounter);
    for request in 0..2 {
        counter.change_shared(request, SharedChange::Increment(i64::MAX)).unwrap();
    }
    for change in [SharedChange::Increment(-1), SharedChange::Increment(2), SharedChange::Add("a".into())] {
        assert_eq!(counter.change_shared(2, change).unwrap_err().code().status(), 422);
    }
    let [mut set] = TestNode::with_shared(SharedKind::OrSet);
    let long = SharedChange::Add("x".repeat(limits::SET_ITEM_BYTES_MAX + 1));
    assert_eq!(set.change_shared(1, long).unwrap_err().code().status(), 413);
}

#[test]
fn a_repeated_write_never_beats_a_later_one() {
    let [mut a, mut behind] = TestNode::with_shared(SharedKind::LwwRegister);
    let mut write = |request, value: &str| {
        let change = SharedChange::SetAt(value.to_owned(), Shared::of(&a.crdt).write_time_ms(&a.writer));
        a.change_shared(request, change.clone()).unwrap();
        change
    };
    let first = write(0, "1");
    for request in 1..300 {
        write(request, "2");
    }
    write(300, "old");
    write(301, "2");
    write(300, "old");
    behind.writer.now_ms += 60_000;
    a.writer.now_ms += 60_000;
    for node in [&mut a, &mut behind] {
        node.change_shared(0, first.clone()).unwrap();
    }
    a.sync(&mut behind);
    assert_eq!(behind.value(), Some(SharedValue::Register(Some("2".to_owned()))));

    a.change_shared(302, SharedChange::SetAt("3".to_owned(), u64::MAX)).unwrap();
    assert_eq!(Shared::of(&a.crdt).write_time_ms(&a.writer), a.writer.now_ms + 1);
}
