//! The tables and the applied position.

use std::ops::ControlFlow;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::thread;

use aegis_ledger::{Archive, ScanOrder, Table};
use aegis_storage::{AppliedReport, CommitError, StoreObserver};

use crate::support::{DataFolder, HeldWriter, append, applied, delete, dump, put, records};

#[test]
fn changes_and_the_applied_position_are_written_together() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..10));
    let before = store.view();
    let changes = [
        put(Table::Ballots, b"a", b"1"),
        put(Table::Ballots, b"b", b"2"),
        put(Table::Audit, b"a", b"3"),
        delete(Table::Ballots, b"a"),
    ];
    store.commit_state(&changes, &applied(4)).unwrap();

    let expected = vec![(Table::Ballots, b"b".to_vec(), b"2".to_vec()), (Table::Audit, b"a".to_vec(), b"3".to_vec())];
    assert_eq!(dump(&store.tables()), expected);
    let after = store.view();
    store.commit_state(&[delete(Table::Audit, b"a")], &applied(5)).unwrap();
    assert_eq!(dump(&before), []);
    assert_eq!(before.applied().unwrap(), None);
    assert_eq!(dump(&after), expected);
    assert_eq!(after.applied().unwrap(), Some(applied(4)));
    assert_eq!(dump(&store.tables()), expected[..1]);
    drop((store, before, after));

    let store = folder.open();
    assert_eq!(dump(&store.view()), expected[..1]);
    assert_eq!(store.read_applied().unwrap(), Some(applied(5)));
    assert_eq!(folder.reports.applied.lock().unwrap().len(), 2);
}

#[test]
fn a_killed_node_keeps_its_log_and_its_tables() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..10));
    store.commit_state(&[put(Table::Core, b"k", b"v")], &applied(9)).unwrap();
    let killed = folder.crash_copy();
    let copy = killed.open();
    assert_eq!(copy.read_applied().unwrap(), Some(applied(9)));
    assert_eq!(copy.log_bounds().last, Some(9));
    assert_eq!(dump(&copy.view()), dump(&store.view()));
}

/// Changes of applied entries must wait for their log entries. If they did not, a crash could leave the tables ahead of
/// the log.
#[test]
fn changes_are_not_written_before_their_log_entries() {
    struct WrittenInOrder {
        is_released: AtomicBool,
        is_early: AtomicBool,
    }
    impl StoreObserver for WrittenInOrder {
        fn applied(&self, _: &AppliedReport) {
            let is_released = self.is_released.load(SeqCst);
            self.is_early.store(!is_released, SeqCst);
        }
    }

    let mut folder = DataFolder::new();
    let order = Arc::new(WrittenInOrder { is_released: AtomicBool::new(false), is_early: AtomicBool::new(false) });
    folder.options.observer = Arc::clone(&order) as Arc<dyn StoreObserver>;
    let store = folder.open();
    let held = HeldWriter::hold(&store);
    store.append(records(0..5), Box::new(|_| {})).unwrap();
    thread::scope(|scope| {
        scope.spawn(|| store.commit_state(&[], &applied(4)).unwrap());
        // This gives a store that does not wait enough time to write the changes.
        for _ in 0..1000 {
            assert_eq!(store.read_applied().unwrap(), None);
            thread::yield_now();
        }
        order.is_released.store(true, SeqCst);
        held.release();
    });
    assert_eq!(store.read_applied().unwrap(), Some(applied(4)));
    assert!(!order.is_early.load(SeqCst));
}

#[test]
fn scans_stay_within_their_table_and_bounds() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..1));
    let mut changes = Vec::new();
    for table in Table::ALL {
        for key in [&b""[..], b"a", b"b", b"\xff", b"\xff\xff"] {
            changes.push(put(table, key, &[table.id()]));
        }
    }
    store.commit_state(&changes, &applied(0)).unwrap();
    let view = store.view();
    let scan = |table, from: &[u8], to: Option<&[u8]>, order| {
        let mut keys = Vec::new();
        view.scan(table, from, to, order, &mut |key, value| {
            assert_eq!(value, [table.id()]);
            keys.push(key.to_vec());
            ControlFlow::Continue(())
        })
        .unwrap();
        keys
    };
    for table in Table::ALL {
        let all = scan(table, b"", None, ScanOrder::Ascending);
        assert_eq!(all, [&b""[..], b"a", b"b", b"\xff", b"\xff\xff"]);
        let mut reversed = scan(table, b"", None, ScanOrder::Descending);
        reversed.reverse();
        assert_eq!(reversed, all);
        assert_eq!(scan(table, b"a", Some(b"\xff"), ScanOrder::Ascending), [b"a", b"b"]);
        assert_eq!(scan(table, b"a", Some(b"\xff"), ScanOrder::Descending), [b"b", b"a"]);
        assert_eq!(scan(table, b"b", Some(b"a"), ScanOrder::Ascending).len(), 0);
        assert_eq!(scan(table, b"b", Some(b"b"), ScanOrder::Descending).len(), 0);
        assert_eq!(view.get(table, b"\xff").unwrap(), Some(vec![table.id()]));
        assert_eq!(view.get(table, b"c").unwrap(), None);
    }
    let mut visited = 0;
    view.scan(Table::Audit, b"", None, ScanOrder::Ascending, &mut |_, _| {
        visited += 1;
        ControlFlow::Break(())
    })
    .unwrap();
    assert_eq!(visited, 1);
}

#[test]
fn a_record_that_is_too_large_for_snapshots_is_refused() {
    let folder = DataFolder::new();
    let store = folder.open();
    let long_key = vec![0; 4097];
    assert_eq!(
        store.commit_state(&[put(Table::Core, &long_key, b"")], &applied(0)),
        Err(CommitError::TooLarge { table: Table::Core, key_bytes: 4097, value_bytes: 0 })
    );
    let long_value = vec![0; (16 << 20) + 1];
    assert!(store.commit_state(&[put(Table::Core, b"", &long_value)], &applied(0)).is_err());
    assert_eq!(store.read_applied().unwrap(), None);
}

#[test]
fn a_store_reports_its_size_and_the_free_space() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..1000));
    assert!(store.disk_bytes().unwrap() > folder.options.ballast_bytes);
    let space = store.space().unwrap();
    assert!(space.free_bytes <= space.total_bytes);
}

/// The newest rows of some tables, and the absence of any, are known without the database.
#[test]
fn every_view_reads_the_rows_of_its_own_moment() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..10));
    let key = |number: u16| number.to_be_bytes();
    let values = [None, Some(vec![1]), Some(vec![2]), Some(vec![3; 10_000]), None, Some(vec![4])];
    let mut views = vec![store.view()];
    assert_eq!(store.tables().get(Table::Closings, &key(0)).unwrap(), None);
    for (index, value) in (1..).zip(&values[1..]) {
        let change = |number| match value {
            Some(value) => put(Table::Closings, &key(number), value),
            None => delete(Table::Closings, &key(number)),
        };
        store.commit_state(&Vec::from_iter((0..700).map(change)), &applied(index)).unwrap();
        views.push(store.view());
        for number in 0..700 {
            assert_eq!(&store.tables().get(Table::Closings, &key(number)).unwrap(), value);
            for (view, value) in views.iter().zip(&values) {
                assert_eq!(&view.get(Table::Closings, &key(number)).unwrap(), value);
            }
        }
    }
}
