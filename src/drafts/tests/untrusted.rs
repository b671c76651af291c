//! Damaged and forged input, and the stored format.

use aegis_crypto::Digest;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;

use super::convergence::{PlayedHistory, shown, steps};
use super::*;

/// Merges anything that decodes. The node must then be unchanged, or remain able to work and to load its own file.
fn receive(mut node: TestNode, bytes: &[u8]) {
    let before = node.whole_state();
    if Delta::decode(bytes).and_then(|delta| node.crdt.merge(&delta)).is_err() {
        return assert_eq!(node.whole_state(), before);
    }
    assert_eq!(Shared::of(&node.crdt).value().is_some(), Shared::of(&node.crdt).kind().is_some());
    if let Ok(draft) = DraftState::of(&node.crdt) {
        let (owner, suggestions) = (draft.owner().to_string(), draft.suggestions());
        for suggestion in suggestions {
            // The helper checks that an accepted change can be merged. A refusal is a correct answer too.
            node.change(&owner, DraftChange::Accept(suggestion.id)).ok();
        }
        let typed = node.request(TextChange::Splices(vec![splice(0, 0, "x")]));
        node.edit(&owner, &typed).ok();
    }
    let mut restarted = TestNode::new(200);
    restarted.repair_from(&node);
    assert_eq!(shown(&restarted), shown(&node));
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn damaged_deltas_never_break_a_node(
        steps in steps(40),
        damages in vec((any::<Index>(), any::<Index>(), prop_oneof![0..6_u8, any::<u8>()], 0..8_u8), 100),
    ) {
        let history = PlayedHistory::play(steps);
        let [a, b, c] = &history.nodes;
        let mut messages: Vec<_> = history.messages.iter().map(Delta::encode).collect();
        messages.extend([b.whole_state(), c.whole_state(), b.crdt.delta_since(a.crdt.clock()).encode()]);
        for (message, place, byte, kind) in damages {
            let mut bytes = message.get(&messages).clone();
            let place = place.index(bytes.len());
            match kind {
                0 => bytes.truncate(place),
                1 => bytes.insert(place, byte),
                // This is the largest number that can be encoded.
                2 => drop(bytes.splice(place..=place, [0xff; 9].into_iter().chain([1]))),
                _ => bytes[place] = byte,
            }
            receive(a.clone(), &bytes);
            receive(TestNode::new(100), &bytes);
        }
    }

    #[test]
    fn random_bytes_never_break_a_node(bytes in vec(prop_oneof![0..3_u8, any::<u8>()], 0..200)) {
        let [node] = TestNode::with_draft("abc");
        receive(node, &[&[1], &bytes[..]].concat());
    }

    #[test]
    fn a_version_has_one_text_form(text in "(0{15}[0-2+]-[0-3]{1,2}(_[0-9]){0,3}\\.?){0,3}|.{0,30}") {
        if let Ok(version) = text.parse::<Version>() {
            prop_assert_eq!(version.to_string(), text);
        }
    }

    #[test]
    fn any_splices_are_applied_exactly_or_refused(
        splices in vec((0..9_usize, prop_oneof![9 => 0..3_usize, 1 => Just(usize::MAX)], "[xé\\x00]{0,2}"), 0..4),
    ) {
        let [mut node] = TestNode::with_draft("añb😀cd");
        let splices: Vec<_> = splices.into_iter().map(|(at, delete, insert)| Splice { at, delete, insert }).collect();
        let expected = match node.edit("ada", &node.request(TextChange::Splices(splices.clone()))) {
            Ok(_) => spliced("añb😀cd", &splices),
            Err(_) => "añb😀cd".to_owned(),
        };
        prop_assert_eq!(node.text(), expected);
    }
}

#[test]
fn ids_cannot_name_other_files() {
    let id = DraftId::derive(&agent("ada"), "1");
    assert_eq!(id.as_str().parse(), Ok(id));
    for text in ["", "d-", "d-../../../etc", "../x", "a/b", ".", "é"] {
        assert!(text.parse::<DraftId>().is_err() && text.parse::<NoteId>().is_err(), "{text}");
    }
    for text in ["", "../x", "a/b", ".", "é", &"a".repeat(65)] {
        assert!(text.parse::<SharedName>().is_err(), "{text}");
    }
}

/// If this fails, stored drafts cannot be read any more. Add a format instead of changing the digest.
#[test]
fn the_encoding_is_stable() {
    let [mut node] = TestNode::with_draft("Buy two benches.");
    node.replace("two", "three").unwrap();
    let range = TextRange { field: DraftText::Text, start: 0, end: 3 };
    let place = Some((node.crdt.version(), range));
    let suggestion = node.suggest("cy", "Buy", "Rent");
    let mut bytes = Vec::new();
    for change in [
        DraftChange::Comment(NewComment { place, ..comment("1", "Why?") }),
        DraftChange::Reject(suggestion),
        DraftChange::Support(true),
        DraftChange::Settings { method: Some("approval".into()), period_s: Some(60) },
        DraftChange::Keep { request: "1".into(), name: "First".into() },
        DraftChange::RenewJti,
        DraftChange::Submitted { proposal: aegis_ledger::ProposalNo(7), version: node.crdt.version() },
    ] {
        bytes.extend(node.change("ada", change).unwrap().0.encode());
    }
    bytes.extend(node.whole_state());
    for (kind, change) in [
        (SharedKind::PnCounter, SharedChange::Increment(-2)),
        (SharedKind::OrSet, SharedChange::Add("a".into())),
        (SharedKind::LwwRegister, SharedChange::Set("1".into())),
    ] {
        let [mut node] = TestNode::with_shared(kind);
        node.change_shared(1, change).unwrap();
        bytes.extend(node.whole_state());
        bytes.extend(Shared::of(&node.crdt).remove(&node.writer, &actor("ada")).unwrap().encode());
    }
    assert_eq!(Digest::of(bytes).to_string(), "3a0b6f6f77af00df07e193388beba512802add05a6b752a6035ed090f3a6efa4");
}
