//! Restores of a backup that is older than deletions, submissions and erasures.

use std::collections::BTreeSet;
use std::fs;

use aegis_crypto::Digest;
use aegis_drafts::{DraftChange, DraftState, NoteId, Shared, SharedChange, SharedKind, Thread, Version};
use aegis_ledger::{ErasureNo, ErasureRecord, ErasureState, ErasureSubject, ProposalNo};
use futures::TryStreamExt as _;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::network::*;
use crate::*;

async fn submit(node: &DraftNode, name: &str, proposal: u64) {
    let submitted = DraftChange::Submitted { proposal: ProposalNo(proposal), version: Version::default() };
    node.change(&key(name), "ada", submitted).await;
}

async fn ask(node: &DraftNode, proposal: u64, text: &'static str) {
    let thread = ObjectKey::Thread(ProposalNo(proposal));
    let asked = node.write(&thread, |crdt, writer| {
        let thread = Thread::of(crdt).unwrap();
        let asked = thread.comment(writer, &actor("cem"), comment(text));
        asked.unwrap().0
    });
    asked.await.unwrap();
}

async fn note_of(node: &DraftNode, name: &'static str, author: &'static str) -> NoteId {
    let found = node.drafting.read(move |objects: &mut Objects| {
        let comments = DraftState::of(objects.get(&key(name))?).unwrap().comments();
        let author = actor(author).agent;
        let found = comments.into_iter().find(|it| it.author == author);
        Ok::<_, DraftingError>(found.unwrap().id)
    });
    found.await.unwrap()
}

/// Registers a set with one item.
async fn share(node: &DraftNode, name: &str, item: &'static str) -> ObjectKey {
    let key = ObjectKey::Shared(None, name.parse().unwrap());
    let registered = node.write(&key, |crdt, writer| {
        let delta = Shared::of(crdt).register(writer, &actor("ada"), SharedKind::OrSet);
        delta.unwrap()
    });
    registered.await.unwrap();
    let added = node.write(&key, move |crdt, writer| {
        let change = SharedChange::Add(item.to_owned());
        let delta = Shared::of(crdt).change(writer, &actor("ada"), item, change);
        delta.unwrap()
    });
    added.await.unwrap();
    key
}

async fn lines_of(node: &DraftNode) -> String {
    let lines = node.drafting.clone().deletions().await.unwrap();
    lines.try_collect().await.unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_restore_leaves_out_what_was_deleted_or_erased_after_the_backup() {
    let (_, [node]) = start();
    for name in ["stays", "submitted", "lost before", "lost after"] {
        node.create(&key(name), "oak").await;
    }
    for name in ["deleted", "erased", "lost and erased", "lost and ordered"] {
        node.create(&key(name), "canary").await;
    }
    for (author, text) in [("ben", "canary"), ("cem", "stays"), ("dan", "canary")] {
        let change = DraftChange::Comment(comment(text));
        node.change(&key("stays"), author, change).await;
    }
    node.create(&key("shortened"), "oak canary elm").await;
    share(&node, "kept", "birch").await;
    let removed = share(&node, "removed", "canary").await;
    ask(&node, 1, "asked").await;
    ask(&node, 11, "canary").await;
    submit(&node, "lost before", 11).await;
    let (cluster, file) = (Digest::of("cluster"), node.dir().join("backup"));
    let pieces = node.drafting.clone().backup(cluster).await.unwrap();
    fs::write(&file, pieces.try_concat().await.unwrap()).unwrap();
    let backup = DraftsBackup::open(&file, cluster).unwrap();

    node.change(&key("deleted"), "ada", DraftChange::Delete).await;
    let shortened = key("shortened");
    node.replace(&shortened, "canary", "ash").await.unwrap();
    let remove = |crdt: &_, writer: &_| Shared::of(crdt).remove(writer, &actor("ada")).unwrap();
    node.write(&removed, remove).await.unwrap();
    share(&node, "removed", "pine").await;
    let removal = DraftChange::RemoveNote(note_of(&node, "stays", "dan").await);
    node.change(&key("stays"), "ada", removal).await;
    submit(&node, "submitted", 1).await;
    submit(&node, "erased", 2).await;
    submit(&node, "lost after", 12).await;
    submit(&node, "lost and erased", 13).await;
    submit(&node, "lost and ordered", 14).await;
    let done = |no| order(ErasureSubject::Proposal(ProposalNo(no)), 0);
    let waiting = |no| ErasureRecord { state: ErasureState::Waiting, ..done(no) };
    let of_ben = order(ErasureSubject::Agent(actor("ben").agent, None), 0);
    let orders = [of_ben, waiting(1), done(2), done(13), waiting(14)];
    let orders: Vec<_> = (1..).map(ErasureNo).zip(orders).collect();
    let lost: BTreeSet<_> = (11..=14).map(ProposalNo).collect();

    let (mut listed, mut in_folder) = (DeletionList::default(), DeletionList::default());
    listed.add_lines(&lines_of(&node).await).unwrap();
    let mut of_plan = DeletionList::default();
    of_plan.add_lines(&listed.to_string()).unwrap();
    let dir = node.dir();
    let _node = node.restart(|| in_folder.add_folder(dir).unwrap()).await;
    for deletions in [listed, of_plan, in_folder] {
        let dir = tempfile::tempdir().unwrap();
        let folder = dir.path().join(FOLDER);
        let restore = DraftsRestore::with_lost(&backup, &deletions, lost.clone(), &orders);
        assert_eq!(restore.write(folder.clone()).unwrap(), 7);
        let files = fs::read_dir(&folder).unwrap();
        let files = files.flat_map(|file| fs::read(file.unwrap().path()).unwrap());
        let content = String::from_utf8_lossy(&files.collect::<Vec<_>>()).into_owned();
        assert!(!content.contains("canary") && content.contains("stays"));
        assert!(content.contains("asked") && content.contains("birch"));
        let mut objects = Objects::open(folder).unwrap();
        let draft = DraftState::of(objects.get(&shortened).unwrap()).unwrap();
        assert_eq!(draft.texts().text, "oak […] elm");
        let proposals = ["submitted", "lost before", "lost after"].map(|name| {
            let summary = objects.summary(&key(name)).filter(|it| it.is_live);
            summary.unwrap().proposal
        });
        assert_eq!(proposals, [Some(ProposalNo(1)), None, None]);
    }
}

#[test]
fn merged_lists_keep_unknown_lines_and_drop_the_passages_of_deleted_drafts() {
    let earlier = "d-a cut 1-1:0+1\r\nd-b cut 1-1:0+1\r\nd-b renamed\r\n";
    let merged = merge_deletion_lists(earlier, "d-a deleted\nd-b cut 1-1:0+1\n");
    assert_eq!(merged, "d-a deleted\nd-b cut 1-1:0+1\nd-b renamed\n");
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(48), ..ProptestConfig::default() })]

    #[test]
    fn a_list_of_deletions_is_read_or_its_bad_line_is_named(
        line in "(d-7f3k9q2mx4ab|prop_[0-9]{0,22}|shared-[0-9a-f]{63,65}|.{0,3}) (deleted|submitted|cut)( c-1xw8n4p6hd0r| prop_1| a1[-:+0-9]{1,24}| [0-9]{1,22}| .){0,3}",
    ) {
        let lines = format!("prop_17 deleted c-1xw8n4p6hd0r\r\n\n{line}\n");
        if let Err(error) = DeletionList::default().add_lines(&lines) {
            prop_assert!(error.to_string().starts_with("line 3 "), "{}", error);
        }
    }
}
