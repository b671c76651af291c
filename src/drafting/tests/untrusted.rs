//! Fuzz tests: no message and no file makes a node panic, or leaves it with a file that it cannot read.

use std::fs;

use aegis_drafts::{DraftChange, DraftState, NewDraft, Splice, TextChange, TextEdit, Texts, draft};
use aegis_drafts::{DraftText, VersionVector};
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::RngSeed;
use tempfile::TempDir;

use super::network::{actor, comment, key};
use crate::protocol::{self, SyncRequest};
use crate::{Objects, record};

/// Writes a draft with an edit and a comment. Returns its deltas.
fn history(objects: &mut Objects) -> Vec<Vec<u8>> {
    let (a, ada, writer) = (key("a"), actor("ada"), objects.writer());
    let new = NewDraft {
        owner: ada.agent.clone(),
        texts: Texts { text: "oak and elm".to_owned(), ..Texts::default() },
        editors: vec![actor("ben").agent],
        method: None,
        period_s: Some(60),
    };
    let mut deltas = Vec::new();
    for step in 0..3 {
        let crdt = objects.get(&a).unwrap();
        let delta = match (step, DraftState::of(crdt)) {
            (_, Err(_)) => draft::create(&writer, new.clone()).unwrap(),
            (1, Ok(draft)) => {
                let (at, delete, insert) = (4, 3, "ör".to_owned());
                let edit = TextEdit {
                    request: "1".to_owned(),
                    base: crdt.version(),
                    field: DraftText::Text,
                    change: TextChange::Splices(vec![Splice { at, delete, insert }]),
                };
                draft.edit(&writer, &ada, &edit).unwrap().0
            }
            (_, Ok(draft)) => {
                let change = DraftChange::Comment(comment("why?"));
                draft.change(&writer, &ada, change).unwrap().0
            }
        };
        objects.commit(&a, &delta).unwrap();
        assert!(objects.flush().failed.is_empty());
        deltas.push(delta.encode());
    }
    deltas
}

/// The positions and new values of bytes, and perhaps a new length.
type ByteDamage = (Vec<(Index, u8)>, Option<Index>);

fn damage() -> impl Strategy<Value = ByteDamage> {
    let byte = prop_oneof![any::<u8>(), 0..4_u8];
    let bytes = prop::collection::vec((any::<Index>(), byte), 1..4);
    (bytes, prop::option::weighted(0.2, any::<Index>()))
}

fn damaged(mut bytes: Vec<u8>, (changes, cut): &ByteDamage) -> Vec<u8> {
    let len = bytes.len();
    changes.iter().for_each(|(at, byte)| bytes[at.index(len)] = *byte);
    bytes.truncate(cut.map_or(len, |cut| cut.index(len)));
    bytes
}

/// Checks that everything in memory can be written, and read again.
fn assert_survives_restart(mut objects: Objects, dir: &TempDir) {
    objects.compact().unwrap();
    assert!(objects.flush().failed.is_empty());
    let mut reopened = Objects::open(dir.path().to_owned()).unwrap();
    assert_eq!(reopened.tree().root(), objects.tree().root());
    let content = |objects: &mut Objects| {
        let draft = DraftState::of(objects.get(&key("a")).unwrap()).ok();
        draft.map(|draft| (draft.texts(), draft.comments(), draft.suggestions()))
    };
    assert_eq!(content(&mut reopened), content(&mut objects));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(45), ..ProptestConfig::default() })]

    #[test]
    fn damaged_messages_are_refused_or_stored(damages in prop::collection::vec(damage(), 16), known in 0..3_usize) {
        let [theirs, ours] = [(); 2].map(|()| TempDir::new().unwrap());
        let deltas = history(&mut Objects::open(theirs.path().to_owned()).unwrap());
        let mut objects = Objects::open(ours.path().to_owned()).unwrap();
        let merge = |deltas: &[Vec<u8>]| {
            let deltas = deltas.iter().map(|delta| (key("a"), delta.clone())).collect();
            protocol::encode(&SyncRequest::Merge { deltas, is_repair: false })
        };
        protocol::answer(&mut objects, &merge(&deltas[..known])).unwrap();
        let others = [
            SyncRequest::Compare(objects.tree().root()),
            SyncRequest::List(7),
            SyncRequest::Fetch(key("a"), VersionVector::default()),
        ];
        for damage in &damages {
            for message in others.iter().map(protocol::encode).chain([merge(&deltas[known..])]) {
                // Some damaged messages are valid.
                drop(protocol::answer(&mut objects, &damaged(message, damage)));
            }
        }
        assert_survives_restart(objects, &ours);
    }

    #[test]
    fn a_damaged_file_has_an_earlier_state_or_none(damage in damage()) {
        let dir = TempDir::new().unwrap();
        history(&mut Objects::open(dir.path().to_owned()).unwrap());
        let file = dir.path().join(format!("{}.deltas", key("a")));
        fs::write(&file, damaged(fs::read(&file).unwrap(), &damage)).unwrap();
        let mut objects = Objects::open(dir.path().to_owned()).unwrap();
        if let Ok(draft) = DraftState::of(objects.get(&key("a")).unwrap()) {
            prop_assert!(["oak and elm", "oak ör elm"].contains(&&*draft.text(DraftText::Text)));
        }
        assert_survives_restart(objects, &dir);
    }

    #[test]
    fn a_record_with_a_valid_checksum_can_have_any_content(damage in damage()) {
        let [theirs, dir] = [(); 2].map(|()| TempDir::new().unwrap());
        let deltas = history(&mut Objects::open(theirs.path().to_owned()).unwrap());
        let mut content = b"AEGISDR1".to_vec();
        for delta in [key("a").encode(), deltas[0].clone(), damaged(deltas[1].clone(), &damage)] {
            record::append(&mut content, &delta);
        }
        fs::write(dir.path().join(format!("{}.deltas", key("a"))), content).unwrap();
        assert_survives_restart(Objects::open(dir.path().to_owned()).unwrap(), &dir);
    }
}
