//! Repeats deletions in a copy that is older than they are.

use std::collections::BTreeSet;

use proptest::collection::vec;
use proptest::prelude::*;

use super::*;

/// Returns the node's deleted passages, as they are read from their text form.
fn passages(node: &TestNode) -> BTreeSet<DeletedPassage> {
    let texts = node.crdt.deleted_passages().map(|it| it.to_string());
    texts.map(|text| text.parse().unwrap()).collect()
}

fn shared_deletions(node: &TestNode) -> BTreeSet<SharedDeletion> {
    let texts = node.crdt.shared_deletions().map(|it| it.to_string());
    texts.map(|text| text.parse().unwrap()).collect()
}

impl TestNode {
    fn delete_passages(&mut self, passages: &BTreeSet<DeletedPassage>) {
        let delta = self.crdt.delete_passages(&self.writer, passages);
        self.merge(&delta).unwrap();
    }

    fn remove_shared(&mut self) {
        let delta = Shared::of(&self.crdt).remove(&self.writer, &actor("ada"));
        self.merge(&delta.unwrap()).unwrap();
    }
}

#[test]
fn nodes_with_an_older_copy_mark_each_deleted_passage_once() {
    let [mut newer, mut a, mut b] = TestNode::with_draft("We shall not pay the canary 100 euros.");
    newer.replace("not", "never").unwrap();
    newer.replace("the canary ", "").unwrap();
    for node in [&mut a, &mut b] {
        node.delete_passages(&passages(&newer));
        node.delete_passages(&passages(&newer));
    }
    a.sync(&mut b);
    assert_eq!(a.text(), "We shall […] pay […]100 euros.");
    assert_eq!(b.text(), a.text());
    assert!(!a.stores("canary"));
}

#[test]
fn a_passage_is_found_under_each_tag_of_its_edit() {
    let [mut a, mut b] = TestNode::with_draft("oak");
    let edit = a.replacing("oak", "oak canary");
    a.edit("ada", &edit).unwrap();
    b.edit("ada", &edit).unwrap();
    let mut older = b.clone();
    a.sync(&mut b);
    a.replace(" canary", "").unwrap();
    older.delete_passages(&passages(&a));
    assert_eq!(older.text(), "oak[…]");
}

#[test]
fn a_passage_that_reaches_beyond_its_edit_deletes_nothing_of_another() {
    let [mut node] = TestNode::with_draft("oak");
    node.replace("oak", "oak elm").unwrap();
    let passage = format!("0000000000000000-2:1+{}", usize::MAX);
    node.delete_passages(&BTreeSet::from([passage.parse().unwrap()]));
    assert_eq!(node.text(), "o[…] elm");
}

#[test]
fn the_deletion_of_a_shared_object_spares_later_objects_of_its_name() {
    let [mut node, after_a_restore] = TestNode::with_shared(SharedKind::OrSet);
    let before = node.clone();
    assert_eq!(shared_deletions(&node), BTreeSet::new());
    node.remove_shared();
    node.register(SharedKind::OrSet).unwrap();
    let deletions = shared_deletions(&node);
    assert!(before.crdt.is_deleted_by(&deletions));
    assert!(!node.crdt.is_deleted_by(&deletions));
    assert!(!after_a_restore.crdt.is_deleted_by(&deletions));
}

proptest! {
    #![proptest_config(seeded())]

    /// Each character is typed only once, so it shows whether its place was deleted.
    #[test]
    fn an_older_copy_keeps_exactly_the_characters_that_still_exist(
        edits in vec((any::<prop::sample::Index>(), 0..4_usize, 0..6_usize), 2..20),
        copied_after in any::<prop::sample::Index>(),
    ) {
        let [mut node] = TestNode::with_draft("");
        let (mut unused, mut older) = ('一'.., node.clone());
        for (number, (at, delete, insert)) in edits.iter().enumerate() {
            let len = node.text().chars().count();
            let at = at.index(len + 1);
            let insert: String = unused.by_ref().take(*insert).collect();
            let splices = vec![splice(at, (len - at).min(*delete), &insert)];
            node.edit("ada", &node.request(TextChange::Splices(splices))).unwrap();
            if number == copied_after.index(edits.len()) {
                older = node.clone();
            }
        }
        let (mut expected, present) = (String::new(), node.text());
        for character in older.text().chars() {
            if present.contains(character) {
                expected.push(character);
            } else if !expected.ends_with(']') {
                expected += "[…]";
            }
        }
        older.delete_passages(&passages(&node));
        prop_assert_eq!(older.text(), expected);
    }
}
