//! Two views with the same version of a group have the same rows in it.

use std::collections::BTreeMap;

use aegis_ledger::{Archive as _, RowGroup, Table};

use crate::support::*;

#[test]
fn a_write_changes_the_version_of_every_range_with_its_key() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..1));
    let numbers = [0, 1, 255, 256, u64::MAX].map(u64::to_be_bytes);
    let keys = Vec::from_iter(numbers.iter().flat_map(|it| [it[..7].to_vec(), it.to_vec(), [it, &b"a"[..]].concat()]));
    for key in &keys {
        let before = store.view();
        let ends = keys.iter().filter(|to| key < *to).map(|to| Some(&to[..])).chain([None]);
        let ranges = keys
            .iter()
            .filter(|from| *from <= key)
            .flat_map(|from| ends.clone().map(|to| RowGroup::of_range(Table::Texts, from, to)));
        let groups = ranges.chain([RowGroup::of_key(Table::Texts, key)]);
        let versions = Vec::from_iter(groups.map(|it| (it, before.version(it).unwrap())));
        store.commit_state(&[delete(Table::Texts, key)], &applied(0)).unwrap();
        for (group, old) in versions {
            assert_ne!(store.view().version(group).unwrap(), old, "{key:?} in {group:?}");
        }
        let other = RowGroup::of_key(Table::Texts, &7_u64.to_be_bytes());
        assert_eq!(store.view().version(other).unwrap(), before.version(other).unwrap());
    }
}

#[test]
fn a_view_during_a_write_has_no_wrong_version() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..1));
    let mut seen = BTreeMap::new();
    std::thread::scope(|scope| {
        let writer = scope.spawn(|| {
            for number in 0..5_000_u64 {
                store.commit_state(&[put(Table::Texts, b"k", &number.to_be_bytes())], &applied(0)).unwrap();
            }
        });
        while !writer.is_finished() {
            let view = store.view();
            if let Some(version) = view.version(RowGroup::of_key(Table::Texts, b"k")) {
                let row = view.get(Table::Texts, b"k").unwrap();
                assert_eq!(*seen.entry(version.write).or_insert(row.clone()), row);
            }
        }
    });
}
