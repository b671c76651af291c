//! The rules of drafts and threads.

use aegis_ledger::ProposalNo;

use super::*;
use crate::limits::*;

fn status<T>(result: Result<T, DraftRefusal>) -> u16 {
    result.map_or_else(|refusal| refusal.code().status(), |_| 200)
}

fn submitted(node: &TestNode) -> DraftChange {
    DraftChange::Submitted { proposal: ProposalNo(7), version: node.crdt.version() }
}

fn keep(request: &str) -> DraftChange {
    let (request, name) = (request.to_owned(), String::new());
    DraftChange::Keep { request, name }
}

#[test]
fn each_role_may_make_exactly_its_changes_and_few_after_the_submission() {
    let [mut node] = TestNode::with_draft("Buy two benches.");
    let by_cy = node.add("cy", DraftChange::Comment(comment("1", "Oak?")));
    let suggestion = node.suggest("cy", "two", "three");
    let (edit, note) = (node.replacing("Buy", "Rent"), String::new());
    let editors = DraftChange::Editors { add: vec![agent("dee")], remove: Vec::new() };
    let settings = DraftChange::Settings { method: Some("plurality".into()), period_s: None };
    let everybody = "ada ben cy dee manager";
    let mut ended = node.clone();
    ended.change("ada", submitted(&node)).unwrap();
    for (change, before, after) in [
        (DraftChange::Comment(comment("2", "Pine?")), everybody, ""),
        (DraftChange::Suggest { edit: edit.clone(), note }, everybody, ""),
        (DraftChange::Support(true), everybody, ""),
        (DraftChange::Accept(suggestion.clone()), "ada ben", ""),
        (DraftChange::Reject(suggestion), "ada ben", ""),
        (settings, "ada ben", ""),
        (keep("1"), "ada ben", ""),
        (editors, "ada", ""),
        (DraftChange::RenewJti, "ada", ""),
        (submitted(&node), "ada", "ada"),
        (DraftChange::RemoveNote(by_cy), "ada cy manager", "ada cy manager"),
        (DraftChange::Delete, "ada manager", "ada manager"),
    ] {
        for (node, expected) in [(&node, before), (&ended, after)] {
            let may = |name: &&str| node.clone().change(name, change.clone()).is_ok();
            let allowed: Vec<_> = everybody.split(' ').filter(may).collect();
            assert_eq!(allowed.join(" "), expected, "{change:?}");
        }
    }
    let statuses = ["ada", "ben", "cy", "manager"].map(|name| status(node.clone().edit(name, &edit)));
    assert_eq!(statuses, [200, 200, 403, 403]);
    assert_eq!(ended.edit("ada", &edit), Err(DraftRefusal::Submitted));
}

#[test]
fn whole_texts_from_two_editors_are_merged_by_words() {
    let text = "Buy two oak benches for the yard.";
    let [mut node] = TestNode::with_draft(text);
    let edits = ["Buy three oak benches for the yard.", "Buy two oak benches for the park."];
    for edit in edits.map(|new| node.replacing(text, new)) {
        node.edit("ben", &edit).unwrap();
    }
    assert_eq!(node.text(), "Buy three oak benches for the park.");
}

#[test]
fn a_retry_applies_once_on_any_node_and_against_any_version() {
    let [mut a, mut b] = TestNode::with_draft("Buy benches.");
    let mut edit = a.replacing("Buy benches", "Rent two benches");
    let (_, own) = a.edit("ada", &edit).unwrap();
    b.edit("ada", &edit).unwrap();
    assert_eq!(a.edit("ada", &edit).map(|(delta, own)| (delta.is_empty(), own)), Ok((true, own)));
    a.sync(&mut b);
    edit.base = a.crdt.version();
    a.edit("ada", &edit).unwrap();
    assert_eq!([a.text(), b.text()], ["Rent two benches."; 2]);
}

#[test]
fn an_id_that_is_used_again_loses_nothing() {
    let [mut node] = TestNode::with_draft("a b");
    for (old, new) in [("a", "1"), ("b", "2")] {
        let request = "same".to_owned();
        node.edit("ada", &TextEdit { request, ..node.replacing(old, new) }).unwrap();
    }
    assert_eq!(node.text(), "1 2");
    let mut send = |text| status(node.change("cy", DraftChange::Comment(comment("same", text))));
    assert_eq!(["Oak?", "Oak?", "Pine?"].map(&mut send), [200, 200, 409]);
    assert_eq!(node.draft().comments().len(), 1);
}

#[test]
fn a_suggestion_follows_the_text_and_applies_once_when_both_sides_accept_it() {
    let mut nodes: [_; 3] = TestNode::with_draft("Buy two benches.");
    let id = nodes[0].suggest("cy", "two", "seventeen");
    nodes[0].replace("Buy", "Please buy").unwrap();
    let change = SuggestedChange { at: 11, old: "two".into(), new: "seventeen".into() };
    assert_eq!(nodes[0].draft().suggestions()[0].changes, [change]);
    heal(&mut nodes);
    let decisions = [DraftChange::Accept, DraftChange::Accept, DraftChange::Reject];
    for (node, decision) in nodes.iter_mut().zip(decisions) {
        node.change("ben", decision(id.clone())).unwrap();
    }
    heal(&mut nodes);
    let node = &mut nodes[2];
    assert_eq!(node.text(), "Please buy seventeen benches.");
    assert_eq!(node.draft().suggestions()[0].status, SuggestionStatus::Accepted);
    assert_eq!(status(node.change("ben", DraftChange::Reject(id))), 409);
    node.replace("seventeen", "2").unwrap();
    assert!(!node.stores("seventeen"));
}

#[test]
fn a_suggestion_shows_what_accepting_it_would_do() {
    let [mut node] = TestNode::with_draft("Buy two oak benches.");
    let id = node.suggest("cy", "Buy two oak", "Rent one pine");
    let changes = |node: &TestNode| node.draft().suggestions().remove(0).changes;
    assert_eq!(changes(&node)[0].new, "Rent one pine");
    node.replace("two", "two big").unwrap();
    let splices: Vec<_> = changes(&node).iter().map(|it| splice(it.at, it.old.len(), &it.new)).collect();
    let expected = spliced(&node.text(), &splices);
    node.change("ada", DraftChange::Accept(id)).unwrap();
    assert_eq!(node.text(), expected);
}

#[test]
fn a_comment_stays_with_its_words() {
    let [mut node] = TestNode::with_draft("Buy two bénches.");
    let range = |start, end| TextRange { field: DraftText::Text, start, end };
    let about = |node: &TestNode, request, range| {
        let place = Some((node.crdt.version(), range));
        DraftChange::Comment(NewComment { place, ..comment(request, "Oak?") })
    };
    node.add("cy", about(&node, "1", range(8, 15)));
    for outside in [range(8, 17), range(3, 3), range(4, 2)] {
        assert_eq!(status(node.change("cy", about(&node, "2", outside))), 422);
    }
    node.replace("two", "twenty").unwrap();
    assert_eq!(node.draft().comments()[0].place, Some(range(11, 18)));
    node.replace(" bénches", "").unwrap();
    assert_eq!(node.draft().comments()[0].place, Some(range(10, 10)));
}

#[test]
fn adding_wins_over_a_concurrent_removal_and_the_later_setting_wins() {
    let [mut a, mut b] = TestNode::with_draft("");
    let ben = || vec![agent("ben")];
    a.change("ada", DraftChange::Editors { add: Vec::new(), remove: ben() }).unwrap();
    b.change("ada", DraftChange::Editors { add: ben(), remove: Vec::new() }).unwrap();
    let period = |period_s| DraftChange::Settings { method: None, period_s: Some(period_s) };
    a.writer.now_ms = 9_000;
    a.change("ada", period(60)).unwrap();
    b.change("ada", period(90)).unwrap();
    a.sync(&mut b);
    assert_eq!((b.draft().role(&agent("ben")), b.draft().period_s()), (DraftRole::Editor, Some(60)));
    // A node whose clock is behind can still replace what it has seen.
    b.change("ada", period(30)).unwrap();
    a.sync(&mut b);
    assert_eq!(a.draft().period_s(), Some(30));
}

#[test]
fn deleted_words_leave_a_node_that_was_absent_and_do_not_return() {
    let [mut a, mut absent] = TestNode::with_draft("The password is swordfish.");
    let id = a.add("cy", DraftChange::Comment(comment("1", "Or marlin?")));
    a.sync(&mut absent);
    a.replace("swordfish", "secret").unwrap();
    a.change("cy", DraftChange::RemoveNote(id)).unwrap();
    absent.replace("The", "Our").unwrap();
    a.merge(&Delta::decode(&absent.whole_state()).unwrap()).unwrap();
    assert!(absent.stores("swordfish") && absent.stores("marlin"));
    assert!(absent.repair_from(&a).dropped_content);
    for node in [a, absent] {
        assert_eq!(node.text(), "Our password is secret.");
        assert!(!node.stores("swordfish") && !node.stores("marlin"));
    }
}

#[test]
fn what_an_absent_node_accepted_too_stays_deleted() {
    let [mut a, mut absent] = TestNode::with_draft("Buy benches.");
    let edit = a.replacing("benches", "swordfish");
    let say = || DraftChange::Comment(comment("1", "Or marlin?"));
    let (edited, _) = absent.edit("ada", &edit).unwrap();
    let (said, _) = absent.change("cy", say()).unwrap();
    a.edit("ada", &edit).unwrap();
    let id = a.add("cy", say());
    a.replace("swordfish", "trees").unwrap();
    a.change("cy", DraftChange::RemoveNote(id)).unwrap();
    assert_eq!(status(a.change("cy", say())), 409);

    assert!(absent.repair_from(&a).dropped_content);
    for pushed in [edited, said] {
        assert!(a.merge(&pushed).unwrap().dropped_content);
    }
    assert_eq!(a.whole_state(), absent.whole_state());
    assert_eq!(a.text(), "Buy trees.");
    assert!(!a.stores("swordfish") && !a.stores("marlin"));
}

#[test]
fn an_edit_that_inserts_as_much_as_it_deletes_drops_content() {
    let [mut a, mut b] = TestNode::with_draft("one");
    a.replace("one", "three").unwrap();
    assert!(b.repair_from(&a).dropped_content);
    a.replace("three", "three more").unwrap();
    assert!(!b.repair_from(&a).dropped_content);
}

#[test]
fn an_erasure_removes_only_the_earlier_notes_of_its_agent() {
    let [mut node] = TestNode::with_draft("Buy benches.");
    node.add("cy", DraftChange::Comment(comment("1", "early")));
    node.suggest("cy", "benches", "hammocks");
    node.add("ben", DraftChange::Comment(comment("1", "other")));
    node.writer.now_ms += 1;
    node.add("cy", DraftChange::Comment(comment("2", "later")));
    let erase = |node: &TestNode| node.crdt.erase_author(&node.writer, &agent("cy"), 1_000);
    node.merge(&erase(&node)).unwrap();
    let stored = ["early", "hammocks", "other", "later"].map(|it| node.stores(it));
    assert_eq!(stored, [false, false, true, true]);
    assert!(erase(&node).is_empty());
}

#[test]
fn deleting_a_draft_wins_over_concurrent_edits() {
    let [mut a, mut b] = TestNode::with_draft("Buy benches.");
    a.change("ada", DraftChange::Delete).unwrap();
    b.replace("Buy", "Rent").unwrap();
    a.sync(&mut b);
    assert_eq!(DraftState::of(&b.crdt).err(), Some(DraftRefusal::Deleted));
    assert_eq!([a.whole_state(), b.whole_state()], [[0], [0]]);
}

#[test]
fn edits_that_arrive_after_the_submission_are_marked() {
    let [mut a, mut b] = TestNode::with_draft("Buy benches.");
    let id = DraftId::derive(&agent("ada"), "1");
    let jti = a.draft().jti(&id);
    a.change("ada", DraftChange::RenewJti).unwrap();
    assert_ne!(a.draft().jti(&id), jti);
    let day_ms = 86_400_000;
    let ends = [None, Some(7), Some(365)].map(|retention_days| a.draft().age().expires_at_ms(retention_days));
    assert_eq!(ends, [None, Some(1_000 + 180 * day_ms), Some(1_000 + 365 * day_ms)]);
    a.change("ada", submitted(&a)).unwrap();
    b.add("cy", DraftChange::Comment(comment("1", "Oak?")));
    a.repair_from(&b);
    assert!(!a.draft().has_unsubmitted_edits());
    b.replace("Buy", "Rent").unwrap();
    a.repair_from(&b);
    assert!(a.draft().has_unsubmitted_edits());
    assert_eq!(a.draft().age().expires_at_ms(None), Some(1_000 + KEPT_AFTER_SUBMISSION_MS));
}

#[test]
fn bad_edits_are_refused() {
    let [mut node] = TestNode::with_draft("a b a");
    for splices in [
        vec![splice(6, 0, "x")],
        vec![splice(1, usize::MAX, "")],
        vec![splice(2, 2, ""), splice(3, 0, "x")],
        vec![splice(0, 0, "\0")],
    ] {
        assert_eq!(status(node.edit("ada", &node.request(TextChange::Splices(splices)))), 422);
    }
    for old in ["a", "c", ""] {
        assert_eq!(status(node.replace(old, "x")), 422, "{old}");
    }
    let settings = DraftChange::Settings { method: Some("dice".into()), period_s: None };
    assert_eq!(status(node.change("ada", settings)), 422);
    assert_eq!(node.text(), "a b a");
}

#[test]
fn a_text_that_a_merge_has_made_too_large_can_only_be_shortened() {
    let [mut a, mut b] = TestNode::with_draft("");
    assert_eq!(status(a.replace("", &"é".repeat(TEXT_BYTES_MAX / 2 + 1))), 413);
    a.replace("", &"a".repeat(TEXT_BYTES_MAX)).unwrap();
    b.replace("", "one two three").unwrap();
    a.sync(&mut b);
    assert_eq!(status(a.replace("two", "twenty")), 413);
    assert_eq!(status(a.replace(" two", "")), 200);
}

#[test]
fn a_full_draft_refuses_more_but_can_be_shortened() {
    let [mut node] = TestNode::with_draft("");
    let mut rewrite = |len: usize| {
        let whole = splice(0, node.text().len(), &"x".repeat(len));
        status(node.edit("ada", &node.request(TextChange::Splices(vec![whole]))))
    };
    assert_eq!([CHARACTERS_TYPED_MAX / 8; 8].map(&mut rewrite), [200; 8]);
    assert_eq!([1, 0].map(rewrite), [409, 200]);

    let mut add = |change| status(node.change("ada", change));
    let long = "x".repeat(COMMENT_BYTES_MAX + 1);
    assert_eq!(add(DraftChange::Comment(comment("long", &long))), 413);
    let comments = (0..=COMMENTS_MAX).map(|it| DraftChange::Comment(comment(&it.to_string(), "x")));
    assert_eq!(comments.map(&mut add).position(|it| it == 409), Some(COMMENTS_MAX));
    let copies = (0..=KEPT_COPIES_MAX).map(|it| keep(&it.to_string()));
    assert_eq!(copies.map(add).position(|it| it == 409), Some(KEPT_COPIES_MAX));
}

#[test]
fn a_client_that_never_takes_the_merged_version_is_told_to() {
    let [mut node] = TestNode::with_draft("");
    let mut base = node.crdt.version();
    for count in 0..=SINGLE_TAGS_MAX {
        node.change("cy", DraftChange::Support(true)).unwrap();
        let typed = node.request(TextChange::Splices(vec![splice(count, 0, "x")]));
        match node.edit("ada", &TextEdit { base: base.clone(), ..typed }) {
            Ok((_, own)) => base = own,
            Err(refusal) => assert_eq!((count, refusal.code().status()), (SINGLE_TAGS_MAX, 422)),
        }
    }
    assert_eq!(node.text().len(), SINGLE_TAGS_MAX);
}

#[test]
fn authors_and_managers_remove_the_comments_of_a_thread() {
    let mut node = TestNode::new(1);
    let thread = Thread::of(&node.crdt).unwrap();
    let (delta, id) = thread.comment(&node.writer, &actor("cy"), comment("1", "When?")).unwrap();
    node.merge(&delta).unwrap();
    let thread = Thread::of(&node.crdt).unwrap();
    assert_eq!(thread.comments()[0].text, "When?");
    let statuses = ["cy", "manager", "ada"].map(|it| status(thread.remove(&node.writer, &actor(it), &id)));
    assert_eq!(statuses, [200, 200, 403]);
}
