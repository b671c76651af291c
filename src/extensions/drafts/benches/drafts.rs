//! Measures an edit of a full draft, a merge after a partition, loading a draft, and an increment.
#![allow(clippy::unwrap_used)]

use aegis_drafts::limits::{CHARACTERS_TYPED_MAX, EDITS_MAX};
use aegis_drafts::{
    Actor, Crdt, Delta, DraftState, DraftText, NewDraft, ReplicaId, Shared, SharedChange,
    SharedKind, Splice, TextChange, TextEdit, Texts, VersionVector, Writer, draft,
};
use criterion::{BatchSize, Criterion, criterion_group, criterion_main};

const TEXT_CHARS: usize = 32_000;

fn writer(number: u8) -> Writer {
    let replica = ReplicaId::new([number; 8]);
    Writer { replica, now_ms: 0 }
}

fn ada() -> Actor {
    Actor {
        agent: "ada".parse().unwrap(),
        is_manager: false,
    }
}

fn new_draft(chars: usize) -> Crdt {
    let new = NewDraft {
        owner: ada().agent,
        texts: Texts {
            text: "oak ".repeat(chars / 4),
            ..Texts::default()
        },
        editors: Vec::new(),
        method: None,
        period_s: None,
    };
    let mut crdt = Crdt::default();
    crdt.merge(&draft::create(&writer(0), new).unwrap())
        .unwrap();
    crdt
}

/// Does what a node does for an edit, apart from its file: prepares, encodes, merges, and finds the answer's splices.
fn edit(crdt: &mut Crdt, replica: u8, change: TextChange) {
    let base = crdt.version();
    let edit = TextEdit {
        request: base.to_string(),
        base,
        field: DraftText::Text,
        change,
    };
    let draft = DraftState::of(crdt).unwrap();
    let (delta, own) = draft.edit(&writer(replica), &ada(), &edit).unwrap();
    std::hint::black_box(delta.encode());
    crdt.merge(&delta).unwrap();
    let splices = DraftState::of(crdt)
        .unwrap()
        .splices_since(DraftText::Text, &own);
    assert!(splices.unwrap().is_empty());
}

/// Replaces `len` characters at a scattered position.
fn retype(number: usize, len: usize, text_chars: usize) -> TextChange {
    TextChange::Splices(vec![Splice {
        at: number * 7_919 % (text_chars - len),
        delete: len,
        insert: "elm ".chars().cycle().take(len).collect(),
    }])
}

/// Returns a draft at the limits of its text and of typed characters, after a tenth of the most edits.
fn full_draft() -> Crdt {
    let mut crdt = new_draft(TEXT_CHARS);
    let edits = EDITS_MAX / 10;
    let len = (CHARACTERS_TYPED_MAX - TEXT_CHARS) / edits;
    (0..edits).for_each(|number| edit(&mut crdt, 1, retype(number, len, TEXT_CHARS)));
    crdt
}

fn bench_full_draft(criterion: &mut Criterion) {
    let full = full_draft();
    let old = DraftState::of(&full).unwrap().text(DraftText::Text);
    let new = old.replacen("elm", "ash", 20);
    for (name, change) in [
        ("edit a full draft, by a splice", retype(3, 1, TEXT_CHARS)),
        (
            "edit a full draft, by its whole text",
            TextChange::Replace { old, new },
        ),
    ] {
        // A clone has no spare capacity, so its first edit moves all its characters.
        let warm = || {
            let mut crdt = full.clone();
            let space = Splice {
                insert: " ".to_owned(),
                ..Splice::default()
            };
            edit(&mut crdt, 1, TextChange::Splices(vec![space]));
            crdt
        };
        criterion.bench_function(name, |bencher| {
            bencher.iter_batched_ref(
                warm,
                |crdt| edit(crdt, 1, change.clone()),
                BatchSize::PerIteration,
            );
        });
    }
    let file = full.delta_since(&VersionVector::default()).encode();
    criterion.bench_function("load a full draft", |bencher| {
        bencher.iter(|| Crdt::default().merge(&Delta::decode(&file).unwrap()));
    });
}

fn bench_merge(criterion: &mut Criterion) {
    let (mut here, mut there) = (new_draft(16_000), new_draft(16_000));
    for number in 0..3_600 {
        edit(&mut here, 1, retype(number, 3, 16_000));
        edit(&mut there, 2, retype(number + 1, 2, 16_000));
    }
    let message = there.delta_since(here.clock()).encode();
    criterion.bench_function("merge 3,600 edits into 16 KB", |bencher| {
        let merge = |crdt: &mut Crdt| crdt.merge(&Delta::decode(&message).unwrap()).unwrap();
        bencher.iter_batched_ref(|| here.clone(), merge, BatchSize::PerIteration);
    });
}

fn bench_counter(criterion: &mut Criterion) {
    let (mut crdt, mut count) = (Crdt::default(), 0_u64);
    let first = Shared::of(&crdt).register(&writer(1), &ada(), SharedKind::GCounter);
    crdt.merge(&first.unwrap()).unwrap();
    criterion.bench_function("increment a counter", |bencher| {
        bencher.iter(|| {
            count += 1;
            let change = SharedChange::Increment(1);
            let delta = Shared::of(&crdt).change(&writer(1), &ada(), &count.to_string(), change);
            crdt.merge(&delta.unwrap())
        });
    });
}

criterion_group! {
    name = benches;
    config = Criterion::default().sample_size(20);
    targets = bench_full_draft, bench_merge, bench_counter
}
criterion_main!(benches);
