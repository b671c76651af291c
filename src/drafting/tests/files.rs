//! Files and backups.

use std::fs;

use aegis_crypto::Digest;
use aegis_drafts::{Delta, DraftChange, Shared, SharedChange, SharedKind};
use aegis_ledger::ProposalNo;
use futures::TryStreamExt as _;

use super::network::*;
use crate::protocol::{SyncRequest, encode};
use crate::*;

#[tokio::test(start_paused = true)]
async fn the_formats_of_files_and_messages_stay_the_same() {
    let (_, [node]) = start();
    let thread = ObjectKey::Thread(ProposalNo(7));
    node.write(&thread, |_, _| Delta::deletion()).await.unwrap();
    let file = fs::read(node.dir().join("prop_7.deltas")).unwrap();
    assert_eq!(
        file.escape_ascii().to_string(),
        r"AEGISDR1\x02\x00\x00\x00\xd5 \xceK\x01\x07\x01\x00\x00\x00\x99\x19c}\x00"
    );
    let request =
        SyncRequest::Merge { deltas: vec![(ObjectKey::Shared(None, "n".parse().unwrap()), vec![0])], is_repair: true };
    assert_eq!(encode(&request), [0, 1, 2, 0, 1, b'n', 1, 0, 1]);
}

#[tokio::test(start_paused = true)]
async fn a_damaged_file_keeps_its_beginning_and_other_nodes_send_the_rest() {
    let (network, [one, mut two]) = start();
    let a = key("a");
    one.create(&a, "oak").await;
    for (cut, left) in [(3, Some("oak")), (usize::MAX, None)] {
        // The edit comes between two cleanings, so it is the last record of the file.
        seconds(12).await;
        let text = one.text(&a).await.unwrap();
        let longer = format!("{text} elm");
        one.replace(&a, &text, &longer).await.unwrap();
        network.lock().unwrap().cut_off = vec![2];
        let file = two.file(&a);
        let damage = || {
            let content = fs::read(&file).unwrap();
            fs::write(&file, &content[..content.len().saturating_sub(cut)]).unwrap();
        };
        two = two.restart(damage).await;
        assert_eq!(two.text(&a).await.as_deref(), left);
        network.lock().unwrap().cut_off.clear();
        seconds(10).await;
        network.lock().unwrap().cut_off = vec![2];
        two = two.restart(|| {}).await;
        assert_eq!(two.text(&a).await, Some(longer));
        network.lock().unwrap().cut_off.clear();
    }
}

#[tokio::test(start_paused = true)]
async fn a_write_that_is_not_on_disk_fails_until_the_disk_works_again() {
    let (_, [node]) = start();
    let a = key("a");
    node.create(&a, "oak").await;
    fs::remove_file(node.file(&a)).unwrap();
    fs::create_dir(node.file(&a)).unwrap();
    let failed = node.replace(&a, "oak", "oak elm").await;
    assert!(matches!(failed, Err(DraftingError::Disk(_))), "{failed:?}");
    let repeated = node.replace(&a, "oak", "oak elm").await;
    assert!(repeated.is_err() && node.drafting.erase().await.is_err());
    node.create(&key("b"), "ash").await;
    seconds(10).await;
    assert!(node.drafting.health().failure.is_some());

    fs::remove_dir(node.file(&a)).unwrap();
    seconds(10).await;
    assert!(node.drafting.health().failure.is_none());
    let node = node.restart(|| {}).await;
    assert_eq!(node.text(&a).await.unwrap(), "oak elm");
}

#[tokio::test(start_paused = true)]
async fn a_word_that_was_deleted_right_before_a_crash_leaves_the_file() {
    let (_, [node]) = start();
    node.create(&key("a"), "oak canary").await;
    seconds(1).await;
    node.replace(&key("a"), "canary", "elm").await.unwrap();
    assert!(node.stores("canary").await);
    let unfinished = node.dir().join("d-0.new");
    let node = node.restart(|| fs::write(unfinished, "canary").unwrap()).await;
    seconds(1).await;
    assert!(!node.stores("canary").await);
}

#[test]
fn the_files_of_deleted_objects_count_towards_the_limit() {
    let dir = tempfile::tempdir().unwrap();
    let mut objects = Objects::open(dir.path().join(FOLDER)).unwrap();
    let bytes_max = 10_000;
    for name in ["a", "b", "c"] {
        objects.check_space_up_to(bytes_max).unwrap();
        objects.commit(&key(name), &Delta::deletion()).unwrap();
        assert!(objects.flush().failed.is_empty());
    }
    let refused = objects.check_space_up_to(bytes_max);
    assert!(matches!(refused, Err(DraftingError::Full { .. })));
}

#[test]
fn a_position_does_not_show_how_many_changes_there_were() {
    let positions = [&["a"][..], &["a", "b", "c"]].map(|names| {
        let dir = tempfile::tempdir().unwrap();
        let mut objects = Objects::open(dir.path().join(FOLDER)).unwrap();
        objects.begin(1, false);
        for name in names {
            let (_, before) = objects.position();
            objects.commit(&key(name), &Delta::deletion()).unwrap();
            assert!(objects.summary(&key(name)).unwrap().sequence > before);
        }
        objects.begin(2, false);
        objects.position().1
    });
    assert_eq!(positions[0], positions[1]);
}

#[tokio::test(start_paused = true)]
async fn cleaning_after_a_restart_keeps_no_object_in_memory_for_a_flush() {
    let (_, [node]) = start();
    let a = key("a");
    node.create(&a, "oak canary").await;
    seconds(1).await;
    node.replace(&a, "canary", "elm").await.unwrap();
    assert!(node.stores("canary").await);
    Objects::open(node.dir()).unwrap().compact().unwrap();
    assert!(!node.stores("canary").await);
}

#[tokio::test(start_paused = true)]
async fn the_file_of_a_counter_does_not_grow_with_its_increments() {
    let (_, [node]) = start();
    let counter = ObjectKey::Shared(None, "requests".parse().unwrap());
    let registered = node.write(&counter, |crdt, writer| {
        let registered = Shared::of(crdt).register(writer, &actor("ada"), SharedKind::GCounter);
        registered.unwrap()
    });
    registered.await.unwrap();
    for round in 0..5 {
        let increments = move |objects: &mut Objects, key: &ObjectKey| {
            (0..500).try_for_each(|number| {
                let (writer, request) = (objects.writer(), format!("{round}-{number}"));
                let (shared, step) = (Shared::of(objects.get(key)?), SharedChange::Increment(1));
                let delta = shared.change(&writer, &actor("ada"), &request, step);
                objects.commit(key, &delta.unwrap())
            })
        };
        node.drafting.write(counter.clone(), increments).await.unwrap();
        assert!(node.drafting.health().bytes < 100_000);
    }
}

#[tokio::test(start_paused = true)]
async fn objects_that_have_left_the_memory_are_read_again() {
    let (_, [node]) = start();
    let (long, count) = ("x".repeat(32_000), 30);
    for name in (0..count).map(|number| format!("{number}")) {
        node.create(&key(&name), &long).await;
        for request in (0..20).map(|number| format!("{number}")) {
            let keep = DraftChange::Keep { request, name: String::new() };
            node.change(&key(&name), "ada", keep).await;
        }
    }
    assert!(node.drafting.health().bytes > crate::cache::BYTES_MAX);
    node.replace(&key("0"), &long, "oak").await.unwrap();
    assert_eq!(node.text(&key("1")).await, Some(long));
    assert_eq!(node.text(&key("0")).await.unwrap(), "oak");
}

#[tokio::test(start_paused = true)]
async fn a_backup_is_opened_only_if_it_is_intact() {
    let (_, [node]) = start();
    let (a, cluster) = (key("a"), Digest::of("cluster"));
    node.create(&a, "oak").await;
    let pieces = node.drafting.clone().backup(cluster).await.unwrap();
    let content: Vec<u8> = pieces.try_concat().await.unwrap();
    let file = node.dir().join("backup");
    let open = |content: &[u8], cluster| {
        fs::write(&file, content).unwrap();
        DraftsBackup::open(&file, cluster)
    };
    assert!(open(&content, cluster).is_ok());
    for at in 0..content.len() {
        let mut flipped = content.clone();
        flipped[at] ^= 1 << (at % 8);
        assert!(open(&flipped, cluster).is_err() && open(&content[..at], cluster).is_err());
    }
    assert!(open(&[&content[..], b"x"].concat(), cluster).is_err());
    let other = open(&content, Digest::ZERO).err();
    assert!(matches!(other, Some(BackupError::OtherCluster { .. })));
}
