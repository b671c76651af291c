//! Removing deleted data from the files.

use aegis_crypto::Digest;
use aegis_ledger::{Archive as _, RowRange, Table};
use aegis_storage::CleanError;
use aegis_testkit::files::files_with;
use bytes::Bytes;
use proptest::prelude::*;

use crate::support::*;

fn all_rows() -> [RowRange; 2] {
    [Table::Texts, Table::Events].map(|table| RowRange::under(table, &[]))
}

#[test]
fn a_cleaning_rewrites_only_the_files_with_the_erased_keys() {
    let mut folder = DataFolder::new();
    folder.options.memtable_bytes = 4 << 20;
    let store = folder.open();
    append(&store, records(0..1));
    let (canary, key) = ("the canary 9f27c1", 10_u64.to_be_bytes());
    // The values cannot be compressed, so the canary stays readable in its file.
    let noise: Vec<_> = (0..2_048_u64).flat_map(|it| *Digest::of(it.to_be_bytes()).as_bytes()).collect();
    for number in 0..2_000_u64 {
        let mut value = noise.clone();
        value.extend(canary.bytes().filter(|_| number == 10));
        store.commit_state(&[put(Table::Ballots, &number.to_be_bytes(), &value)], &applied(0)).unwrap();
    }
    store.clean(0, &[]).unwrap();
    let before = folder.db_files("sst");
    assert_eq!(files_with(&folder.path(), canary).lines().count(), 1);

    let changes = [delete(Table::Ballots, &key), put(Table::Ballots, &2_000_u64.to_be_bytes(), b"new")];
    store.commit_state(&changes, &applied(0)).unwrap();
    store.clean(0, &[RowRange::under(Table::Ballots, &key)]).unwrap();
    assert_eq!(files_with(&folder.path(), canary), "");
    let after = folder.db_files("sst");
    let kept = before.iter().filter(|file| after.contains(file)).count();
    assert!(kept * 2 > before.len(), "{kept} of {} files were kept", before.len());
}

#[test]
fn a_deleted_text_is_in_no_file_after_the_cleaning() {
    let folder = DataFolder::new();
    let store = folder.open();
    let canary = "the canary 9f27c1";
    append(&store, records(0..10));
    append(&store, vec![record(10, canary)]);
    let text = [put(Table::Texts, b"key", canary.as_bytes())];
    store.commit_state(&text, &applied(10)).unwrap();
    drop(store.snapshots().save(&store.view()).unwrap());
    // The text reaches the table files.
    drop(store);
    let store = folder.open();
    append(&store, records(11..20));
    assert!(!files_with(&folder.path(), canary).is_empty());

    let reader = store.view();
    let deleted = [delete(Table::Texts, b"key")];
    store.commit_state(&deleted, &applied(11)).unwrap();
    store.purge(11, Bytes::from_static(b"log id 11")).unwrap();
    save_vote(&store, "vote");
    let busy = store.clean(11, &all_rows()).unwrap_err();
    assert!(matches!(busy, CleanError::ReadInProgress), "{busy}");
    assert!(!files_with(&folder.path(), canary).is_empty());
    drop(reader);

    store.clean(11, &all_rows()).unwrap();
    assert_eq!(files_with(&folder.path(), canary), "");
    assert_eq!(read_all(&store), records(12..20));
    drop(store);
    assert_eq!(read_all(&folder.open()), records(12..20));
}

#[test]
fn an_overwritten_event_is_in_no_file_after_the_cleaning() {
    let folder = DataFolder::new();
    let store = folder.open();
    let canary = "the canary 9f27c1";
    append(&store, records(0..2));
    let event = [put(Table::Events, b"key", canary.as_bytes())];
    store.commit_state(&event, &applied(0)).unwrap();
    store.clean(0, &all_rows()).unwrap();
    assert!(!files_with(&folder.path(), canary).is_empty());

    let erased = [put(Table::Events, b"key", b"(erased)")];
    store.commit_state(&erased, &applied(1)).unwrap();
    store.clean(1, &all_rows()).unwrap();
    assert_eq!(files_with(&folder.path(), canary), "");
}

#[test]
fn a_deleted_committee_record_is_in_no_file_after_the_cleaning() {
    let folder = DataFolder::new();
    let store = folder.open();
    let secrets = ["in a table file 9f27", "in the log 51c0", "overwritten 77e3"];
    write_committee(&store, vec![keep("a", secrets[0]), keep("kept", "1")]);
    drop(store);
    let store = folder.open();
    write_committee(&store, vec![keep("b", secrets[1]), keep("c", secrets[2])]);
    let reader = store.view();
    write_committee(&store, vec![forget("a"), forget("b"), keep("c", "2")]);
    store.request_committee_cleaning();
    let busy = store.clean_committee().unwrap_err();
    assert!(matches!(busy, CleanError::ReadInProgress), "{busy}");
    drop(reader);
    for secret in secrets {
        assert!(!files_with(&folder.path(), secret).is_empty(), "{secret}");
    }

    store.clean_committee().unwrap();
    for secret in secrets {
        assert_eq!(files_with(&folder.path(), secret), "");
    }
    drop(store);
    let kept = [("c", "2"), ("kept", "1")].map(|(key, value)| (key.into(), value.into()));
    assert_eq!(committee(&folder.open()), kept);
}

#[test]
fn a_cleaning_that_would_go_below_the_floor_rewrites_nothing() {
    let mut folder = DataFolder::new();
    let store = folder.open();
    append(&store, vec![record(0, &"x".repeat(1 << 20))]);
    drop(store);
    let floor = u64::MAX / 2;
    folder.options.free_floor_bytes = floor;
    let store = folder.open();
    let files = folder.db_files("sst");
    assert_eq!(store.space_awaited_by_cleaning(), None);

    let Err(CleanError::NoSpace { needed, .. }) = store.clean(0, &all_rows()) else {
        panic!("the cleaning ignored the floor");
    };
    assert!(needed > floor + (1 << 20), "{needed}");
    assert_eq!(store.space_awaited_by_cleaning(), Some(needed));
    assert_eq!(folder.db_files("sst"), files);
}

#[test]
fn a_text_in_a_compressed_file_is_found_until_the_cleaning() {
    let (folder, canary) = (DataFolder::new(), "compressed canary 4d1e");
    let store = folder.open();
    append(&store, records(0..2));
    let text = format!("{}{canary}", (0..50).map(|n| Digest::of([n]).to_string()).collect::<String>());
    let rows = [put(Table::IndexProgress, b"", b""), put(Table::Texts, b"key", text.as_bytes())];
    store.commit_state(&rows, &applied(0)).unwrap();
    store.clean(0, &[]).unwrap();
    assert!(files_with(&folder.path(), canary).contains(".sst"));

    store.commit_state(&[put(Table::Texts, b"key", b"")], &applied(1)).unwrap();
    store.clean(1, &all_rows()).unwrap();
    assert_eq!(files_with(&folder.path(), canary), "");
}

/// Writes a text under each key of each group, with one table file or more for each group. A group with `true` is moved to the
/// last level. Then erases some keys, which need not exist.
fn erase_from_layout(groups: &[(Vec<u8>, bool)], erased: &[u8]) {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..1));
    let canary = |key: u8| Digest::of([key]).to_string();
    let rows = |keys: &[u8]| Vec::from_iter(keys.iter().map(|key| RowRange::under(Table::Ballots, &[*key])));
    for (keys, is_compacted) in groups {
        let texts = Vec::from_iter(keys.iter().map(|key| put(Table::Ballots, &[*key], canary(*key).as_bytes())));
        store.commit_state(&texts, &applied(0)).unwrap();
        store.clean(0, &rows(if *is_compacted { keys } else { &[] })).unwrap();
    }
    let written = Vec::from_iter(groups.iter().flat_map(|(keys, _)| keys.clone()));
    let (gone, kept): (Vec<u8>, Vec<u8>) = written.iter().partition(|key| erased.contains(key));
    store.commit_state(&Vec::from_iter(gone.iter().map(|key| delete(Table::Ballots, &[*key]))), &applied(0)).unwrap();
    store.clean(0, &rows(erased)).unwrap();
    for key in gone {
        assert_eq!(files_with(&folder.path(), &canary(key)), "");
    }
    let view = store.view();
    assert!(kept.into_iter().all(|key| view.get(Table::Ballots, &[key]).unwrap().is_some()));
}

#[test]
fn a_cleaning_ends_if_a_file_has_keys_only_around_the_erased_ones() {
    erase_from_layout(&[(vec![1, 5], false)], &[3]);
    erase_from_layout(&[(vec![1, 5], true)], &[3]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn a_cleaning_ends_and_removes_the_erased_bytes_from_any_layout(
        groups in prop::collection::vec((prop::collection::vec(0..24_u8, 1..5), any::<bool>()), 1..7),
        erased in prop::collection::vec(0..24_u8, 1..5),
    ) {
        erase_from_layout(&groups, &erased);
    }
}
